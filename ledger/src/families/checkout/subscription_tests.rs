//! Tests of subscriptions: local days, arrears and changes of plan.

use crate::testing::{Script, account, amount, asset, check_recorded};
use syndic_types::families::mandate::{Action, Collect, Instruction, Limits, MandateId};
use syndic_types::instruction::{Instruction as Any, Order};

/// A is the shop and B its customer: `collect ID UNITS`, `pause`, `resume`, and `amend UNITS`, which leaves no periodic limit.
const SCRIPT: Script = Script { protocol: 6, verbs };

fn verbs(words: &[&str]) -> Option<Any> {
    let action = match *words {
        ["collect", id, units] => Action::Collect(Collect {
            payee: account("A"),
            asset: asset("CZK"),
            amount: amount(units),
            order: Order { run: "r".parse().unwrap(), id: id.parse().unwrap() },
            end_to_end_id: None,
            remittance: None,
        }),
        ["pause"] => Action::Pause,
        ["resume"] => Action::Resume,
        ["amend", units] => Action::Amend(Limits { each: amount(units), periodic: Default::default() }),
        _ => return None,
    };
    let reference = REFERENCE.parse().unwrap();
    Some(Instruction::Mandate(MandateId { payer: account("B"), creditor: account("A"), reference }, action).into())
}

const REFERENCE: &str = "17";

/// Offers so much in each period, and B accepts it by granting (`offered`) or amending (`replanned`) its mandate.
fn plan(units: &str, kind: &str, how: &str) -> String {
    format!("ask A {units} of anybody times 1 until 2000000000; checkout A {kind} | {how} {kind} B; check-out B")
}

#[test]
fn periods_begin_at_local_midnight() {
    // The start is 02:00 there.
    SCRIPT.play(&format!(
        "wait 3600000 | {} | collect 1 5 | at +79199999 collect 2 5 => mandate_period_limit | at +79200000 collect 2 5",
        plan("5CZK", "day/120/0", "offered")
    ));
}

#[test]
fn a_subscription_needs_protocol_6_and_valid_terms() {
    let ask = "ask A 5CZK of anybody times 1 until 50000; checkout A";
    SCRIPT.play(&format!(
        "{ask} day/841/0 => checkout_malformed | {ask} day/0/13 => checkout_malformed | {ask} day/-840/12"
    ));
    Script { protocol: 5, ..SCRIPT }.play(&format!("{ask} day/0/0 => protocol_not_active"));
}

#[test]
fn arrears_are_collected_first_and_only_for_the_periods_that_the_customer_allowed() {
    SCRIPT.play(&format!(
        "{} | collect 0 2 | wait 1d | collect 1 5 | collect 2 3 | collect 3 1 => mandate_period_limit
         wait 9d | collect 4 5 | collect 5 5 | collect 6 5 | collect 7 1 => mandate_period_limit | show CZK of B => 75",
        plan("5CZK", "day/0/2", "offered")
    ));
}

#[test]
fn no_arrears_accrue_during_a_pause_and_the_customer_s_own_amendment_ends_them() {
    let start = plan("5CZK", "day/0/3", "offered");
    SCRIPT.play(&format!(
        "{start} | wait 1d | pause | wait 3d | resume | collect 1 5 | collect 2 5 | collect 3 1 => mandate_period_limit"
    ));
    SCRIPT.play(&format!(
        "{start} | wait 2d | amend 5 | {} | collect 1 5 | collect 2 1 => mandate_period_limit",
        plan("5CZK", "day/0/3", "replanned")
    ));
}

#[test]
fn a_change_of_plan_keeps_the_period_its_usage_and_the_old_amount_of_arrears() {
    SCRIPT.play(&format!(
        "{} | wait 2d | collect 1 5 | {} | collect 2 8 | collect 3 5 | collect 4 1 => mandate_period_limit
         wait 3d | collect 5 8 | collect 6 1 => mandate_period_limit",
        plan("5CZK", "day/0/2", "offered"),
        plan("8CZK", "day/0/2", "replanned")
    ));
}

#[test]
fn a_change_of_plan_needs_the_mandate_its_asset_and_protocol_6() {
    let (start, change) = (plan("5CZK", "month", "offered"), plan("8CZK", "month", "replanned"));
    SCRIPT.play(&format!(
        "{change} => no_mandate | {start} | {} => checkout_terms_differ",
        plan("8PTS", "month", "replanned")
    ));
    SCRIPT.play(&format!("{start} | collect 1 5 | {change} | collect 2 4 => mandate_period_limit | collect 2 3"));
    Script { protocol: 5, ..SCRIPT }.play(&format!("{start} | {change} => checkout_terms_differ"));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let program = "ask A 5CZK of anybody times 1 until 50000; checkout A day/60/2 | offered day/60/2 B; check-out B | at +2d collect 1 4";
    check_recorded(SCRIPT, page, &[("checkout subscription", program)]);
}
