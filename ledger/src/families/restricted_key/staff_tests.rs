//! Tests of staff keys: what a teller may do alone, and what needs two officers.

use crate::execution::listed;
use crate::testing::{Script, account, actor, after, amount, asset, check_recorded, key};
use syndic_types::account::KeySet;
use syndic_types::families::approvals::{Instruction as Step, Terms};
use syndic_types::families::governance::ProposalNumber;
use syndic_types::families::{hold, key_recovery};
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};

/// `submit NAME KEY`, `approve NAME KEY`, `reject NAME KEY` and `execute NAME` are about the requests of [`terms`].
/// `unrecover A` withdraws a key recovery. The verbs of settlement follow the word `clear`.
const SCRIPT: Script = Script { protocol: 4, verbs };
/// At YZ, `ann` and `bob` are tellers and officers, `eve` is only an officer and `tom` only a teller. A is the bank's cash
/// account, of which `ann` and `bob` are officers.
const STAFF: &str = "grant YZ ann teller,officer - until 60000; grant YZ bob teller,officer - until 60000; \
                     grant YZ eve officer - until 60000; grant YZ tom teller - until 60000; \
                     grant A ann read,officer - until 60000; grant A bob read,officer - until 60000";
/// The number of this account is 1000004.
const SHOP: &str = "open D10000";

fn key_verb(text: &str) -> Instruction {
    (super::tests::SCRIPT.verbs)(&text.split(' ').collect::<Vec<_>>()).unwrap()
}

fn settlement_verb(text: &str) -> Instruction {
    crate::testing::families::settlement::verbs(&text.split(' ').collect::<Vec<_>>()).unwrap()
}

fn terms(name: &str) -> Terms {
    let mint = || Instruction::AssetMint { asset: asset("CZK"), to: account("C"), amount: amount("7") };
    let (owner, instructions) = match name {
        "cash-in" => ("YZ", vec![key_verb("once YZ request"), mint()]),
        "unfreeze" => ("YZ", vec![Instruction::AccountUnfreeze { account: account("B") }]),
        "vote" => {
            ("YZ", vec![Instruction::Vote { by: "YZ".parse().unwrap(), proposal: ProposalNumber(1), approves: true }])
        }
        "dismiss" => ("YZ", vec![key_verb("revoke YZ eve")]),
        "renew" => ("YZ", vec![key_verb("grant YZ shop campaign TEA* until 60000")]),
        "hire" => ("YZ", vec![mint(), key_verb("grant YZ friend officer - until 60000")]),
        "stand" => ("YZ", vec![Instruction::Stand { by: "YZ".parse().unwrap(), candidate: None }]),
        "seize" => ("A", vec![Instruction::AccountSetKeys { account: account("A"), keys: KeySet::single(key("ann")) }]),
        "tariff" => ("YZ", vec![settlement_verb("offer-tariff YZ 10 3 2"), settlement_verb("credit-line YZ BK 9")]),
        "untariff" => ("YZ", vec![settlement_verb("untariff YZ")]),
        "pay" => ("A", vec![payment("A")]),
        "theft" => ("A", vec![payment("B")]),
        "cash-out" => {
            let hold = hold::HoldId { payer: account("B"), payee: account("A"), reference: "r".parse().unwrap() };
            let action = hold::Action::Capture { sequence: 1, amount: amount("30"), is_final: true };
            let burn = Instruction::AssetBurn { asset: asset("CZK"), from: account("A"), amount: amount("30") };
            ("A", vec![key_verb("once A request"), hold::Instruction { hold, action }.into(), burn])
        }
        _ => panic!("no request {name}"),
    };
    Terms {
        owner: actor(owner),
        reference: name.parse().unwrap(),
        note: "".parse().unwrap(),
        instructions: Terms::encode_instructions(&instructions).unwrap(),
        expires: after("55000"),
    }
}

fn payment(from: &str) -> Instruction {
    Instruction::Transfer(Transfer {
        from: account(from),
        to: account("C"),
        asset: asset("CZK"),
        amount: TransferAmount::Exact(amount("9")),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    })
}

fn verbs(words: &[&str]) -> Option<Instruction> {
    let step = match *words {
        ["submit", name, by] => Step::Submit { terms: terms(name), by: key(by) },
        ["approve", name, by] => Step::Approve { terms: terms(name), keys: listed([key(by)]) },
        ["reject", name, by] => {
            let Terms { owner, reference, .. } = terms(name);
            Step::Reject { owner, reference, by: key(by) }
        }
        ["execute", name] => terms(name).execute(),
        ["clear", ref rest @ ..] => return crate::testing::families::settlement::verbs(rest),
        ["unrecover", name] => {
            let action = key_recovery::Action::Withdraw;
            return Some(key_recovery::Instruction { account: account(name), action }.into());
        }
        _ => return (super::tests::SCRIPT.verbs)(words),
    };
    Some(step.into())
}

/// `ann` submits and approves a request, and `bob` approves it.
fn approved(name: &str) -> String {
    format!("by ann submit {name} ann; approve {name} ann | by bob approve {name} bob")
}

#[test]
fn a_teller_opens_and_freezes_accounts_of_the_own_bank() {
    SCRIPT.play(STAFF).play(
        "by tom once YZ k; open D; sponsor YZ 5 | by tom once YZ k; open D; sponsor YZ 5 => idempotency_key_repeated
         by tom freeze B new | by tom freeze B all | by tom freeze B new => key_not_permitted
         recover C C2 | by tom unrecover C | by tom open E => unauthorised | by eve open D1 => key_not_permitted",
    );
    Script { protocol: 3, ..SCRIPT }.play(
        "grant YZ tom teller - until 60000 => protocol_not_active | grant A eve officer - until 60000 => protocol_not_active",
    );
    SCRIPT.play("grant A tom teller - until 60000 => key_terms_malformed");
}

#[test]
fn a_teller_does_not_open_the_banks_internal_accounts() {
    // The numbers end in 901, 902 and 903.
    for letter in ["A", "B", "C"] {
        let open = format!("open {letter}99999999999999999");
        SCRIPT.play(STAFF).play(&format!("by tom {open} => key_not_permitted | by YZ {open}"));
    }
    SCRIPT.play(STAFF).play("by tom open D99999999999999999");
}

#[test]
fn one_member_of_staff_does_nothing_sensitive() {
    for instruction in [
        "mint 1 CZK C",
        "unfreeze B",
        "close C",
        "recover C C2",
        "freeze C CZK all",
        "vote YZ 1 yes",
        "propose YZ stake:YZ:5",
        "create TEA YZ 0 voucher",
        "grant YZ friend officer - until 60000",
        "grant YZ ann campaign TEA* until 60000",
        "revoke YZ bob",
        "pay A C 1 CZK",
        "burn 1 CZK A",
        "charge B A 30",
        "hold A C 1CZK",
    ] {
        // Two signatures on one transaction are no approval either.
        SCRIPT.play(STAFF).play(&format!(
            "hold B A 30CZK | by ann {instruction} => key_not_permitted | by ann,bob {instruction} => key_not_permitted"
        ));
    }
}

#[test]
fn a_teller_grants_a_new_shop_the_prefix_of_its_account_and_no_other() {
    let grant = "grant YZ D10000 campaign YZ1000004* until 60000";
    for instructions in [
        grant.to_owned(),
        format!("{SHOP}; grant YZ D10000 campaign YZ100000* until 60000"),
        format!("{SHOP}; grant YZ friend campaign YZ1000004* until 60000"),
        format!("{SHOP}; grant YZ D10000 campaign,officer YZ1000004* until 60000"),
        "open D1000; grant YZ D1000 campaign YZ100004* until 60000".to_owned(),
    ] {
        SCRIPT.play(STAFF).play(&format!("by tom {instructions} => key_not_permitted"));
    }
    SCRIPT.play(STAFF).play(&format!(
        "by tom {SHOP}; {grant} | by D10000 create YZ10000041 YZ 0 voucher
         by D10000 create YZ10000051 YZ 0 voucher => key_not_permitted | by D10000 once YZ k => key_not_permitted
         revoke YZ D10000 | by tom {grant} => key_not_permitted | by tom {SHOP}; {grant} => account_exists"
    ));
}

#[test]
fn a_teller_does_not_replace_the_terms_of_another_key() {
    SCRIPT.play(STAFF).play(&format!(
        "grant YZ D10000 officer - until 60000
         by tom {SHOP}; grant YZ D10000 campaign YZ1000004* until 60000 => key_not_permitted"
    ));
}

#[test]
fn two_different_officers_approve_a_request_and_it_executes_once() {
    SCRIPT.play(STAFF).play(
        "by tom submit cash-in tom | by tom approve cash-in tom => key_not_permitted | by ann approve cash-in ann
         by ann approve cash-in ann => approval_already_given | show due => none
         by ann execute cash-in; once YZ request; mint 7 CZK C => approval_incomplete
         by eve approve cash-in eve | nodes | show CZK of C => 107
         by bob approve cash-in bob => approval_executed | nodes | show CZK of C => 107",
    );
}

#[test]
fn officers_unfreeze_vote_and_grant_campaigns() {
    let (unfreeze, vote, renew) = (approved("unfreeze"), approved("vote"), approved("renew"));
    SCRIPT.play(STAFF).play(&format!(
        "by tom freeze B all | {unfreeze} | nodes | pay B C 1 CZK
         propose BK stake:YZ:5 | {vote} | show proposal 1 => open | nodes | show proposal 1 => enacted
         {renew} | nodes | by shop create TEA YZ 0 voucher"
    ));
}

#[test]
fn from_protocol_6_officers_without_a_limit_set_tariffs_and_credit_lines() {
    let points = "open E; clear clearing 100000; create GEM YZ 0; create ORE BK 0 | clear join A; clear join E";
    let (propose, end) = (approved("tariff"), approved("untariff"));
    Script { protocol: 6, ..SCRIPT }.play(STAFF).play(points).play(&format!(
        "grant YZ cap officer,capped 10CZK until 60000 | {propose} | by cap approve tariff cap => key_not_permitted | nodes
         by BK clear take-tariff BK 10 3 2 | {end} | nodes | clear untariff BK => no_tariff"
    ));
    Script { protocol: 5, ..SCRIPT }
        .play(STAFF)
        .play("by ann submit untariff ann | by ann approve untariff ann => key_not_permitted");
}

#[test]
fn officers_neither_add_staff_nor_act_for_the_validator_nor_change_keys() {
    for (name, owner) in [("hire", "YZ"), ("stand", "YZ"), ("seize", "A")] {
        SCRIPT.play(STAFF).play(&format!(
            "by ann submit {name} ann | by ann approve {name} ann => key_not_permitted
             by bob reject {name} bob => key_not_permitted | show due => none | by {owner} approve {name} {owner}"
        ));
    }
}

#[test]
fn an_approval_stops_counting_when_its_key_ends() {
    let execute = "by C execute cash-in; once YZ request; mint 7 CZK C";
    SCRIPT
        .play(STAFF)
        .play(&approved("cash-in"))
        .play(&format!("revoke YZ ann | {execute} => approval_incomplete | by eve approve cash-in eve | {execute}"));
    SCRIPT.play(STAFF).play(&approved("cash-in")).play(&format!(
        "grant YZ ann officer - until 20000 | at +20000 {execute} => approval_incomplete | show CZK of C => 100"
    ));
}

#[test]
fn an_officer_rejects_a_request_unless_it_revokes_that_officers_key() {
    SCRIPT.play(STAFF).play(
        "by ann submit cash-in ann | by tom reject cash-in tom => key_not_permitted | by eve reject cash-in eve
         by bob approve cash-in bob => approval_rejected | by tom submit vote tom | by tom reject vote tom",
    );
    SCRIPT
        .play(STAFF)
        .play(&approved("dismiss"))
        .play("by eve reject dismiss eve => key_not_permitted | nodes | by eve submit vote eve => unauthorised");
}

#[test]
fn two_officers_pay_from_the_cash_account_and_from_no_other() {
    SCRIPT.play(STAFF).play(&approved("pay")).play("nodes | show CZK of A C => 91 109");
    SCRIPT.play(STAFF).play(&approved("theft")).play("by C execute theft; pay B C 9 CZK => unauthorised");
    SCRIPT.play(STAFF).play("by ann submit pay ann; approve pay ann | by eve approve pay eve => unauthorised");
}

#[test]
fn a_cash_out_is_either_approved_by_two_or_declined_by_one() {
    let (reserve, decline) = ("by B hold B A 30CZK", "by ann once A request; unhold B A");
    SCRIPT
        .play(STAFF)
        .play(reserve)
        .play(&approved("cash-out"))
        .play(&format!("nodes | show CZK of A B => 100 70 | show CZK => 270 | {decline} => idempotency_key_conflict"));
    SCRIPT
        .play(STAFF)
        .play(reserve)
        .play(decline)
        .play(&approved("cash-out"))
        .play("nodes | show CZK of A B => 100 100 | show CZK => 300");
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let staff = "grant YZ ann teller,officer - until 60000; grant YZ bob officer - until 60000";
    let teller = format!("{staff} | by ann {SHOP}; grant YZ D10000 campaign YZ1000004* until 60000");
    let officers = format!("{staff} | {} | by C execute cash-in; once YZ request; mint 7 CZK C", approved("cash-in"));
    check_recorded(SCRIPT, page, &[("teller signs up a shop", &teller), ("officers approve", &officers)]);
}
