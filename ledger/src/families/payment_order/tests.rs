//! Order keys with details, dated and ended standing orders, and idempotency keys that compare details.

use super::checks::nothing_is_paid_twice;
use crate::execution::listed;
use crate::testing::{COMBINED, Script, account, actor, after, amount, asset, check_recorded, invariant_holds, option};
use syndic_types::calendar::Period;
use syndic_types::families::idempotency;
use syndic_types::families::payment_order::{Instruction, Key, Paid, State};
use syndic_types::families::standing_order::{self, Action, StandingOrderId, Terms};
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

/// `dated 20000,3d` makes A pay B 5 CZK on these dates, and takes `count N` and `first TIME`. `due 1 20000,3d` runs a date, and
/// `unschedule` cancels. The reference is that of `schedule`. `once` claims an idempotency key of A.
const SCRIPT: Script = Script { protocol: 4, verbs };
const V3: Script = Script { protocol: 3, verbs };

fn verbs(words: &[&str]) -> Option<Any> {
    let order = StandingOrderId { payer: account("A"), reference: "r".parse().unwrap() };
    let terms = |dates: &str| Terms {
        payee: account("B"),
        asset: asset("CZK"),
        amount: amount("5"),
        first: after(option(words, "first").or(dates.split(',').next()).unwrap()),
        period: Period::Month,
        utc_offset: 0,
        count: Some(option(words, "count").map_or(dates.split(',').count() as u32, |count| count.parse().unwrap())),
        remittance: "rent".parse().unwrap(),
    };
    Some(match *words {
        ["dated", dates, ..] => {
            Instruction::CreateDated { order, terms: terms(dates), dates: listed(dates.split(',').map(after)) }.into()
        }
        ["due", number, dates] => {
            standing_order::Instruction { order, action: Action::Run(number.parse().unwrap(), terms(dates)) }.into()
        }
        ["unschedule"] => standing_order::Instruction { order, action: Action::Cancel }.into(),
        ["once"] => idempotency::Instruction::Claim { by: actor("A"), key: "k".parse().unwrap() }.into(),
        _ => return (COMBINED.verbs)(words),
    })
}

/// The entries of this family after a program.
fn entries(script: Script, program: &str) -> Vec<(StateKey, State)> {
    let own = |(key, value): (StateKey, StateValue)| match value {
        StateValue::PaymentOrder(state) => Some((key, *state)),
        _ => None,
    };
    script.history(program).1.into_iter().filter_map(own).collect()
}

fn paid(program: &str) -> (StateKey, Paid) {
    match &entries(SCRIPT, program)[..] {
        [(key, State::Paid(paid)), (_, State::Day(day))] if day.keys == 1 => (*key, paid.clone()),
        other => panic!("{program}: {other:?}"),
    }
}

fn tampered(change: impl Fn(&mut State)) -> impl Fn(&mut StateValue) {
    move |value| {
        if let StateValue::PaymentOrder(state) = value {
            change(state);
        }
    }
}

#[test]
fn a_paid_order_keeps_its_key_and_the_details_of_its_payment() {
    let (_, transfer) = paid("pay A B 1..500 CZK order May 007");
    assert_eq!((transfer.order.run.as_str(), transfer.order.id.as_str()), ("May", "007"));
    assert_eq!((transfer.details.counterparty, transfer.details.amount), (account("B"), amount("100")));

    let (_, line) = paid("payout A B 5CZK each until 50000 | chunk A B 5CZK pay; line A B 5CZK");
    assert_eq!((line.payment.instruction, line.details.end_to_end_id.as_str()), (1, "r"));

    let (key, collection) = paid("mandate A B 5CZK grant | mandate A B 5CZK collect 1");
    assert!(matches!(key, StateKey::PaymentOrder(Key::Paid(owner, _)) if owner == account("B")));
    assert_eq!((collection.details.counterparty, collection.details.collected_for), (account("A"), Some(account("B"))));
    assert_eq!(entries(V3, "pay A B 5 CZK order May 007"), []);
}

#[test]
fn a_key_of_either_format_pays_once_and_another_spelling_is_another_key() {
    V3.play(
        "pay A B 5 CZK order r 2 | protocol 4 | pay A B 5 CZK order r 2 => order_repeated
         pay A B 5 CZK order r 02 | pay A C 6 CZK order r 02 => order_repeated
         payout A B 5CZK each | chunk A B 5CZK pay; line A B 5CZK | pay A B 5 CZK order r 1 => order_repeated
         show CZK of B => 115",
    );
}

#[test]
fn a_key_is_free_after_its_retention_and_then_leaves_nothing_in_the_tree() {
    SCRIPT.check(
        "pay A B 5 CZK order r 1 | at +60999 pay A B 5 CZK order r 1 | at +61000 pay A B 5 CZK order r 1",
        "applied | refused 0 order_repeated | applied",
    );
    let in_tree = |program: &str| entries(SCRIPT, program).iter().filter(|(key, _)| key.is_in_tree()).count();
    // The digest of a day's keys stays until that day ends. The store drops the keys themselves.
    for (program, later) in [
        ("pay A B 5 CZK order r 1", "2d"),
        ("payout A B 5CZK each until 50000 | chunk A B 5CZK pay; line A B 5CZK", "2d"),
        ("dated 0 | due 1 0", "7200000"),
    ] {
        assert_eq!(in_tree(program), 1, "{program}");
        assert_eq!(in_tree(&format!("{program} | at +{later} pay A B 1 CZK")), 0, "{program}");
    }
}

#[test]
fn a_dated_standing_order_pays_on_its_dates_and_never_early() {
    SCRIPT.play(
        "dated 20000,3d,4d ~ Created | dated 20000,3d,4d => standing_order_exists | show due => 20000
         schedule A B 5CZK 1d => standing_order_exists
         at +19999 due 1 20000,3d,4d => standing_order_not_due | at +20000 due 1 20000,3d,4d
         show due => 259200000 | at +3d-1 due 2 20000,3d,4d => standing_order_not_due
         wait 4d | nodes | show CZK of B => 115 | show due => none",
    );
}

#[test]
fn a_dated_standing_order_is_suspended_resumed_and_cancelled_like_any_other() {
    SCRIPT.play(
        "dated 1d,2d,3d | suspend A | at +1d due 1 1d,2d,3d ~ Failed | confirm A | at +2d due 2 1d,2d,3d ~ Paid
         unschedule ~ Ended | show due => none | show CZK of B => 105",
    );
}

#[test]
fn dates_must_ascend_and_agree_with_the_terms() {
    for wrong in ["2d,1d", "1d,1d", "1d,2d count 3", "1d,2d first 2d"] {
        SCRIPT.play(&format!("dated {wrong} => standing_order_dates_malformed"));
    }
    SCRIPT.play("by B dated 1d => unauthorised | at +1d dated 0,2d => standing_order_malformed");
    V3.play("dated 1d => protocol_not_active");
}

#[test]
fn a_standing_order_that_has_ended_pays_no_date_again() {
    let once = "schedule A B 5CZK 20000 | wait 20000 | nodes";
    SCRIPT.play(once).play(
        "schedule A B 5CZK 20000 => standing_order_repeated | schedule A B 6CZK 20000 => standing_order_conflict
         dated 20000,1d => standing_order_conflict
         schedule A B 5CZK 1d | unschedule | schedule A B 5CZK 20000 => standing_order_repeated
         schedule A B 5CZK 20001 | nodes | show CZK of B => 110",
    );
    SCRIPT.play("dated 0,2d,3d | nodes | unschedule | dated 0,2d,3d => standing_order_repeated | dated 2d,3d");
    V3.play(once).play("schedule A B 5CZK 20000 | nodes | show CZK of B => 110");
}

#[test]
fn a_date_that_failed_can_be_ordered_again() {
    SCRIPT.play("schedule A B 500CZK 0 | nodes | schedule A B 50CZK 0 | nodes | show CZK of B => 150");
    SCRIPT.play("dated 0,1d | nodes | pay A C 95 CZK | wait 1d | nodes | show due => none | dated 1d");
}

#[test]
fn a_full_quota_does_not_stop_the_last_payment() {
    SCRIPT.play("dated 20000 | room 1 | wait 20000 | nodes | show CZK of B => 105");
}

#[test]
fn an_idempotency_key_ignores_the_route_the_limit_and_the_refund_deadline() {
    let converted = "mint 4 PTS A | quote B 1PTS 5CZK limit 50 | send A C 2PTS 10CZK B:CZK; once";
    SCRIPT.play(converted).play(
        "send A C 2PTS 9CZK D:CZK; once => idempotency_key_repeated
         send A C 1PTS 10CZK B:CZK; once => idempotency_key_conflict
         send A C 2PTS 10PTS B:PTS; once => idempotency_key_conflict
         send A D 2PTS 10CZK B:CZK; once => idempotency_key_conflict
         deliver A C 2PTS 10CZK B:CZK; once => idempotency_key_conflict",
    );
    V3.play(converted).play(
        "protocol 4 | send A C 2PTS 9CZK B:CZK; once => idempotency_key_conflict
         send A C 2PTS 10CZK B:CZK; once => idempotency_key_repeated",
    );
    SCRIPT.play(
        "pay A B 5 CZK refundable 50000; once | pay A B 5 CZK refundable 60000; once => idempotency_key_repeated",
    );
}

#[test]
fn the_invariant_and_the_audits_notice_tampering() {
    let (key, order) = paid("pay A B 5 CZK order r 1");
    let (until, value) = (order.until, StateValue::PaymentOrder(Box::new(State::Paid(order))));
    let holds = |now: Timestamp, after| invariant_holds(nothing_is_paid_twice, now, key, (Some(&value), after));
    assert!(!holds(until.saturating_sub(1), Some(&value)) && !holds(until, None) && holds(until, Some(&value)));

    let renamed = tampered(|state| {
        if let State::Paid(paid) = state {
            paid.order.id = "01".parse().unwrap();
        }
    });
    assert!(SCRIPT.play("pay A B 5 CZK order r 1").audit_after(renamed).contains("stored under another key"));

    let change = tampered(|state| match state {
        State::Dated(dated) => dated.dates = listed([after("2d"), after("1d")]),
        State::Ended(ended) => ended.terms.amount = amount("6"),
        State::Paid(_) | State::Identified(..) | State::Day(_) | State::Window(_) => {}
    });
    assert!(SCRIPT.play("dated 1d,2d").audit_after(&change).contains("are invalid"));
    for program in ["dated 1d,2d", "dated 0 | due 1 0"] {
        assert_eq!(SCRIPT.audit_history(program, |_| {}), Vec::<String>::new(), "{program}");
        assert!(!SCRIPT.audit_history(program, &change).is_empty(), "{program}");
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let programs = [
        ("order key with details", "pay A B 5 CZK order May 007 | pay A B 5 CZK order May 7"),
        ("dated standing order", "dated 0,20000 | due 1 0,20000 | at +20000 due 2 0,20000 | dated 0,20000"),
    ];
    check_recorded(SCRIPT, include_str!("../../../../docs/reference/ledger/effect-digests.md"), &programs);
}
