//! Tests of payment codes: a code pays once, within its limit and its lifetime.

use super::*;
use crate::testing::{Script, actor, after, check_recorded, invariant_holds, key};
use proptest::prelude::*;

const SCRIPT: Script = Script { protocol: 4, ..super::tests::SCRIPT };
/// A shows a code for up to 30, whose key is `scan`.
const SHOW: &str = "by A grant A scan payonce 30CZK until 50000";

#[test]
fn a_code_reserves_nothing_and_pays_once() {
    SCRIPT.play(SHOW).play(
        "show CZK of A => 100 | by scan pay A B 1 CZK; pay A B 1 CZK => payment_code_used
         by scan pay A B 10 CZK | by scan pay A B 1 CZK => payment_code_used
         by scan,C pay A C 1 CZK => payment_code_used | show CZK of A B C => 90 110 100",
    );
    Script { protocol: 3, ..SCRIPT }.play(&format!("{SHOW} => protocol_not_active"));
}

#[test]
fn a_code_does_not_pay_again_after_midnight() {
    SCRIPT.play(
        "at +86390000 grant A scan payonce 30CZK until 86500000 | by scan pay A B 30 CZK
         at +86400000 by scan pay A B 1 CZK => payment_code_used",
    );
}

#[test]
fn a_code_keeps_to_its_limit_and_tells_nothing_about_a_larger_balance() {
    SCRIPT.play(SHOW).play(
        "mint 5 PTS A | by scan pay A B 1 PTS => payment_code_limit | by scan pay A B 31 CZK => payment_code_limit
         by scan pay A B 101 CZK => payment_code_limit | by scan pay A B 30 CZK",
    );
}

#[test]
fn a_refused_payment_leaves_the_code_unused() {
    SCRIPT.play(SHOW).play(
        "pay A C 80 CZK | by scan pay A B 21 CZK => short | by scan pay A B 0 CZK => amount_zero
         freeze A new | by scan pay A B 20 CZK => account_frozen | unfreeze A | by scan pay A B 20 CZK",
    );
}

#[test]
fn a_code_signs_nothing_but_a_plain_transfer_of_an_exact_amount() {
    for instruction in [
        "pay A B 1..30 CZK",
        "pay A B all-99 CZK",
        "pay A B 5 CZK order rent 1",
        "split A 10 CZK B:5 C:rest",
        "hold A B 5CZK",
        "once A k",
        "revoke A scan",
        "grant A scan payonce 99CZK until 50000",
        "keys A scan",
    ] {
        SCRIPT.play(SHOW).play(&format!("by scan {instruction} => key_not_permitted"));
    }
    SCRIPT.play(SHOW).play("by scan pay B A 5 CZK => unauthorised");
}

#[test]
fn a_code_ends_with_its_expiry_its_revocation_or_new_keys() {
    SCRIPT.play(SHOW).play("at +49999 by scan pay A B 1 CZK");
    SCRIPT.play(SHOW).play("at +50000 by scan pay A B 1 CZK => key_expired");
    SCRIPT.play(SHOW).play("revoke A scan | by scan pay A B 1 CZK => unauthorised");
    SCRIPT.play(SHOW).play("keys A A2 | by scan pay A B 1 CZK => unauthorised");
    let (_, state) = SCRIPT.history(&format!("{SHOW} | by scan pay A B 1 CZK | at +3600000 pay A B 1 CZK"));
    assert!(!state.keys().any(|key| matches!(key, StateKey::RestrictedKey(_))), "it is deleted");
}

#[test]
fn a_paid_code_can_be_neither_granted_again_nor_revoked() {
    SCRIPT.play(SHOW).play(&format!(
        "by scan pay A B 5 CZK | {SHOW} => payment_code_used | revoke A scan => payment_code_used
         by scan pay A B 5 CZK => payment_code_used"
    ));
}

#[test]
fn either_the_code_or_the_customers_confirmation_pays() {
    let asked = format!("{SHOW} | by B ask B 50CZK of A times 1 until 50000");
    let (confirm, scan) = ("by A revoke A scan; answer A 50", "by scan pay A B 30 CZK");
    SCRIPT.play(&asked).play(&format!("{confirm} | {scan} => unauthorised | show CZK of A => 50"));
    SCRIPT.play(&asked).play(&format!("{scan} | {confirm} => payment_code_used | show CZK of A => 70"));
}

#[test]
fn a_refund_does_not_renew_the_code() {
    SCRIPT.play(SHOW).play(
        "by scan pay A B 20 CZK refundable 50000 | by B refund 20 number 1 | show CZK of A => 100
         by scan pay A B 20 CZK => payment_code_used",
    );
}

#[test]
fn a_code_has_one_limit_no_other_permission_and_at_most_15_minutes() {
    for terms in ["A scan payonce -", "A scan read,payonce 30CZK", "YZ scan payonce 30CZK", "YZ scan payonce -"] {
        SCRIPT.play(&format!("grant {terms} until 50000 => key_terms_malformed"));
    }
    SCRIPT.play("at +1000 grant A scan payonce 30CZK until 901000");
    SCRIPT.play("at +1000 grant A scan payonce 30CZK until 901001 => time_too_far");
}

#[test]
fn the_invariant_notices_a_paid_code_that_changes() {
    let entry = StateKey::RestrictedKey(Key { owner: actor("A"), key: key("scan") });
    let value = |program: &str| SCRIPT.history(program).1.remove(&entry).unwrap();
    let payment = format!("{SHOW} | by scan pay A B 5 CZK");
    let (shown, paid) = (value(SHOW), value(&payment));
    let holds = |time: &str, before: &StateValue, changed: Option<&StateValue>| {
        invariant_holds(codes_pay_once, after(time), entry, (Some(before), changed))
    };
    assert!(holds("9000", &shown, Some(&paid)) && holds("9000", &shown, None) && holds("50000", &paid, None));
    assert!(!holds("49999", &paid, Some(&shown)) && !holds("49999", &paid, None));
    assert_eq!(SCRIPT.audit_history(&payment, |_| {}), Vec::<String>::new());
}

proptest! {
    /// The model: the first attempt within the limit and the balance pays, and no other.
    #[test]
    fn a_photographed_code_pays_at_most_once_and_within_its_limit(
        limit in 1..130u64,
        attempts in proptest::collection::vec(1..140u64, 1..8),
    ) {
        let mut world = SCRIPT.play(&format!("grant A scan payonce {limit}CZK until 50000"));
        let mut paid = 0;
        for units in attempts {
            let outcome = if paid > 0 {
                "payment_code_used"
            } else if units > limit {
                "payment_code_limit"
            } else if units > 100 {
                "short"
            } else {
                paid = units;
                "applied"
            };
            world.play(&format!("by scan pay A C {units} CZK => {outcome}"));
        }
        prop_assert_eq!(world.held("A", "CZK"), 100 - paid);
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let program = format!("{SHOW} | by scan pay A B 31 CZK | by scan pay A B 20 CZK | by scan pay A B 1 CZK");
    check_recorded(SCRIPT, page, &[("payment code", &program)]);
}
