//! Tests of the console's table of roles, of revocations, and of officers' limits.

use super::tests::SCRIPT;
use crate::testing::{World, key};
use syndic_types::families::approvals::Instruction as Step;

/// The number of this account ends in 903.
const CASH: &str = "C99999999999999999";
const DENIED: &str = "key_not_permitted";

/// `tom` is a teller; `ann`, `bob` and `eve` are officers; `cap` is one with 10 CZK a day. A is the settlement account.
fn bank() -> World {
    let mut world = SCRIPT.play(&format!(
        "by YZ,{CASH} open {CASH}; keys {CASH} YZ; mint 100 CZK {CASH}
         clearing 60000 | join A | grant YZ tom teller - until 200000000"
    ));
    for (name, terms) in
        [("ann", "officer -"), ("bob", "officer -"), ("eve", "officer -"), ("cap", "officer,capped 10CZK")]
    {
        world.play(&format!(
            "grant YZ {name} teller,{terms} until 200000000; grant {CASH} {name} {terms} until 200000000"
        ));
    }
    world
}

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Needs {
    Teller,
    Officer,
    Two,
    Operator,
}

#[test]
fn each_action_needs_its_role_and_no_less() {
    use Needs::{Officer, Operator, Teller, Two};
    for (before, owner, action, needs) in [
        ("", "YZ", "open D10000; shop D10000 YZ1000004", Teller),
        ("", "YZ", "once YZ request-1; once YZ handover-1; once YZ dispute-1", Teller),
        ("", "YZ", "freeze B all", Teller),
        ("recover B new", "YZ", "recovery B withdraw", Teller),
        ("", "YZ", "once YZ officer-1", Officer),
        ("hold B $ 5CZK", CASH, "once $ request-1; unhold B $", Officer),
        ("", "YZ", "mint 5 CZK B", Two),
        ("", CASH, "pay $ B 5 CZK", Two),
        ("hold B $ 5CZK", CASH, "charge B $ 5; burn 5 CZK $", Two),
        ("freeze B all", "YZ", "unfreeze B", Two),
        ("", "YZ", "recover B new", Two),
        ("open D", "YZ", "close D", Two),
        ("", "YZ", "freeze $ new", Two),
        ("", "YZ", "freeze A all", Two),
        ("open B99999999999999999", "YZ", "freeze B99999999999999999 all", Two),
        ("recover A new", "YZ", "recovery A withdraw", Two),
        ("open D10000", "YZ", "shop D10000 YZ1000004", Two),
        ("", "YZ", "open D10000; shop D10000 TEA", Two),
        ("shop B TEA", "YZ", "unshop B", Two),
        ("propose BK stake:YZ:5", "YZ", "vote YZ 1 yes", Two),
        ("freeze $ all", "YZ", "revoke YZ eve", Two),
        ("freeze $ all", CASH, "revoke $ eve", Two),
        ("", "YZ", "open D99999999999999999", Operator),
        ("", "YZ", "open A99999999999999999", Operator),
        ("open B99999999999999999", "YZ", "close B99999999999999999", Operator),
        ("", "YZ", "grant YZ friend teller - until 60000", Operator),
        ("", "YZ", "propose YZ stake:YZ:5", Operator),
    ] {
        let (before, action) = (before.replace('$', CASH), action.replace('$', CASH));
        let outcome = |role: Needs| if role >= needs { "applied" } else { DENIED };
        let of_teller = if owner == CASH { "unauthorised" } else { outcome(Teller) };
        for (by, expected) in [("tom", of_teller), ("ann", outcome(Officer)), ("YZ", "applied")] {
            bank().play(&before).play(&format!("by {by} {action} => {expected}"));
        }
        bank().play(&before).ask(owner, "ann,bob", &action, outcome(Two));
    }
}

#[test]
fn staff_neither_pay_out_of_a_frozen_account_nor_become_holders() {
    bank()
        .play(&format!(
            "hold B {CASH} 5CZK | freeze B new | grant YZ D teller - until 60000 | by tom open D => staff_key_as_holder"
        ))
        .ask(CASH, "ann,bob", &format!("charge B {CASH} 5"), "account_frozen")
        .ask("YZ", "ann,bob", "recover B tom", "staff_key_as_holder");
}

#[test]
fn no_single_key_blocks_a_revocation_and_it_ends_the_power_over_cash() {
    let mut world = bank();
    let terms = world.request("YZ", "revoke YZ eve");
    assert_eq!(
        world.outcome(vec![Step::Submit { terms: terms.clone(), by: key("eve") }.into()], key("eve")),
        "applied"
    );
    for by in ["eve", "cap", "tom"].map(key) {
        let reject = Step::Reject { owner: terms.owner, reference: terms.reference.clone(), by };
        assert_eq!(world.outcome(vec![reject.into()], by), DENIED);
    }
    world.play("room 640");
    let claims = |round: u32| Vec::from_iter((0..20).map(|number| format!("once YZ {round}.{number}"))).join(";");
    let refusal = (0..33).find_map(|round| world.attempt(&format!("by eve {}", claims(round))));
    assert!(refusal.unwrap().ends_with("state_full"));
    world
        .ask("YZ", "ann,bob", "revoke YZ eve", "applied")
        .ask(CASH, "eve,ann", &format!("pay {CASH} B 1 CZK"), "unauthorised")
        .play("room 1 | by ann,tom revoke YZ cap => key_not_permitted | by ann,bob revoke YZ cap");
}

#[test]
fn the_cash_account_stays_open_and_follows_the_operator() {
    let change = "propose BK keys:YZ:next | vote YZ 1 yes";
    bank().play(&format!(
        "close {CASH} => cash_account_stays_open | keys {CASH} thief | recover {CASH} thief | {change}
         by thief pay {CASH} B 1 CZK => unauthorised | by next pay {CASH} B 1 CZK
         at +4d by thief recovery {CASH} complete => unauthorised"
    ));
    assert_eq!(SCRIPT.audit_history(&format!("open {CASH} | {change}"), |_| {}), Vec::<String>::new());
}

#[test]
fn a_pay_out_is_charged_once_whether_or_not_it_burns() {
    bank()
        .play(&format!("hold B {CASH} 6CZK | hold C {CASH} 6CZK"))
        .ask(CASH, "cap,ann", &format!("charge B {CASH} 6; burn 6 CZK {CASH}"), "applied")
        .ask(CASH, "cap,ann", &format!("charge C {CASH} 6"), "key_daily_limit");
}

#[test]
fn a_request_is_charged_in_full_to_the_first_two_officers_with_room() {
    let limit = "key_daily_limit";
    bank()
        .play("currency EUR YZ | grant YZ x capped 1CZK until 60000 => key_terms_malformed")
        .play("grant YZ x officer 1CZK until 60000 => key_terms_malformed")
        .ask("YZ", "cap,ann", "mint 6 CZK B; mint 5 CZK C", limit)
        .ask("YZ", "cap,ann", "mint 1 EUR B", limit)
        .ask("YZ", "cap,ann", "revoke YZ cap; mint 11 CZK B", "no_restricted_key")
        .ask("YZ", "cap,ann,bob", "mint 11 CZK B", "applied")
        .ask("YZ", "ann,bob,cap", "mint 10 CZK B", "applied")
        .ask("YZ", "cap,ann", "mint 10 CZK B", "applied")
        .ask("YZ", "cap,ann", "mint 1 CZK C", limit)
        .ask("YZ", "cap,ann,YZ", "mint 50 CZK B", "applied")
        .ask("YZ", "cap,ann", "revoke YZ tom; freeze B new", "applied")
        .ask("YZ", "cap,ann", "recover A new", DENIED)
        .ask(CASH, "cap,ann", &format!("pay {CASH} C 6 CZK; burn 5 CZK {CASH}"), limit)
        .play("nodes | show CZK of C => 100 | wait 1d | nodes | show CZK of C => 101");
}
