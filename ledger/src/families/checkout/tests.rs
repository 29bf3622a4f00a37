//! Tests of checkouts.

use crate::testing::{Script, check_recorded};
use syndic_types::state::{StateKey, StateValue};

const SCRIPT: Script = Script::of(5);
const ASK: &str = "ask A 5CZK of anybody times 1 until 50000";

#[test]
fn a_hold_or_a_mandate_is_accepted_once_and_never_paid() {
    for (kind, balances) in [("9000", "95+5"), ("month", "100")] {
        SCRIPT.play(&format!(
            "{ASK}; checkout A {kind} | answer B 5 => checkout_terms_differ
             at +49998 by B offered {kind} B; check-out B | at +49999 offered {kind} C; check-out C => request_paid
             answer C 5 => request_over | show CZK of B => {balances} | show CZK of A => 100 | offered {kind} C"
        ));
    }
}

#[test]
fn a_late_or_different_acceptance_reserves_nothing() {
    SCRIPT.play(&format!(
        "{ASK}; checkout A 9000 | check-out B => checkout_terms_differ | offered 8999 B; check-out B => checkout_terms_differ
         offered month B; check-out B => checkout_terms_differ | offered 9000 B; check-out C => checkout_terms_differ
         at +50000 offered 9000 B; check-out B => request_over | show CZK of B => 100"
    ));
    SCRIPT.play(&format!("{ASK}; checkout A day | cancel | offered day B; check-out B => request_over"));
    SCRIPT.play(&format!("{ASK}; checkout A payment | check-out B => checkout_terms_differ | answer B 5"));
    SCRIPT.play(&format!("{ASK} | offered 9000 B; check-out B => checkout_terms_differ"));
}

#[test]
fn only_the_payee_makes_a_checkout_and_only_of_a_single_request() {
    SCRIPT.play(&format!(
        "checkout A payment => checkout_malformed | {ASK}; checkout B payment => checkout_malformed
         {ASK}; checkout A 0 => checkout_malformed | {ASK}; checkout A 999999999999 => time_too_far
         {ASK}; checkout A payment; checkout A day => checkout_malformed
         ask A 5CZK of anybody times 2 until 50000; checkout A payment => checkout_malformed
         ask A anyCZK of anybody times 1 until 50000; checkout A payment => checkout_malformed
         ask A 5CZK of B times 1 until 50000; checkout A day => checkout_malformed"
    ));
    Script::of(4).play(&format!("{ASK}; checkout A payment => protocol_not_active"));
}

#[test]
fn a_return_address_is_https_or_on_loopback() {
    let allowed =
        "https://shop.example https://a-b.example:8443/x?to=a@b#c http://127.0.0.1:80/ http://[::1] http://localhost?a";
    let refused = "http://shop.example http://localhost.example http://localhost:1@shop.example https://a.example@b.example \
                   https://a.example\\b javascript://localhost https:// https:///a https://a:99999 https://a/\u{e9} /orders";
    for (urls, outcome) in [(allowed, "applied"), (refused, "return_url_invalid")] {
        for url in urls.split_whitespace() {
            SCRIPT.play(&format!("{ASK}; checkout A payment {url} => {outcome}"));
        }
    }
}

#[test]
fn a_checkout_is_audited_and_then_deleted_with_its_request() {
    for steps in ["checkout A payment | answer B 5", "checkout A month | offered month B; check-out B"] {
        let program = format!("{ASK}; {steps}");
        assert_eq!(SCRIPT.audit_history(&program, |_| {}), Vec::<String>::new());
        let forge = |value: &mut StateValue| {
            if let StateValue::Checkout(state) = value {
                state.completion = None;
            }
        };
        assert_eq!(SCRIPT.audit_history(&program, forge).len(), 1);
        let (_, state) = SCRIPT.history(&format!("{program} | at +3600000 pay A B 1 CZK"));
        assert!(!state.keys().any(|key| matches!(key, StateKey::Checkout(_) | StateKey::Request(_))));
    }
}

#[test]
fn from_protocol_6_cancelling_a_completed_checkout_says_so() {
    for (protocol, code) in [(5, "request_over"), (6, "request_paid")] {
        for steps in [" | answer B 5", "; checkout A 9000 | offered 9000 B; check-out B"] {
            Script::of(protocol).play(&format!("{ASK}{steps} | cancel => {code}"));
        }
        Script::of(protocol).play(&format!("{ASK} | cancel | cancel => request_over"));
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let payment = format!("{ASK}; checkout A payment https://shop.example | answer B 5");
    let hold = format!("{ASK}; checkout A 9000 | offered 9000 B; check-out B");
    let mandate = format!("{ASK}; checkout A month | offered month B; check-out B");
    check_recorded(
        SCRIPT,
        page,
        &[("checkout payment", &payment), ("checkout hold", &hold), ("checkout mandate", &mandate)],
    );
}
