use super::*;
use crate::testing::{START, Script, account, amount, asset, check_recorded, payment_of_step};
use syndic_types::instruction::Instruction as Any;

/// The payment is the first instruction of step 1, of 30 CZK from A to B, unless `of STEP AMOUNT` follows:
/// `return 10 1` returns 10 as number 1; `recall`.
const SCRIPT: Script = Script { protocol: 3, verbs };

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    let action = match *words {
        ["return", units, sequence, ..] => Action::Return { amount: amount(units), sequence: sequence.parse().ok()? },
        ["recall"] => Action::Recall,
        _ => return None,
    };
    let (step, paid) = if let [.., "of", step, units] = *words { (step, units) } else { ("1", "30") };
    let original = Original {
        id: payment_of_step(step),
        payer: account("A"),
        payee: account("B"),
        asset: asset("CZK"),
        amount: amount(paid),
        time: Timestamp::new(START + 1_000),
        end_to_end_id: None,
    };
    Some(Instruction { original, action, code: "AC04".parse().unwrap(), reason: Default::default() }.into())
}

#[test]
fn a_plain_payment_is_returned_by_its_payee_at_most_once_in_full() {
    SCRIPT.check(
        "pay A B 30 CZK | by A return 10 1 | return 31 1 | return 10 2 | by B return 10 1 | return 10 1 \
         | return 10 2 of 1 99 | return 21 2 | return 20 2 | return 1 3 | recall | show A CZK",
        "applied | refused 0 unauthorised | refused 0 return_exceeds_payment | refused 0 return_sequence | applied \
         | refused 0 return_repeated | refused 0 return_original_differs | refused 0 return_exceeds_payment | applied \
         | refused 0 already_returned | refused 0 already_returned | 100",
    );
    Script { protocol: 2, ..SCRIPT }.check("pay A B 30 CZK | return 30 1", "applied | refused 0 protocol_not_active");
}

#[test]
fn refunds_and_returns_share_one_bound_also_after_the_refund_period() {
    SCRIPT.check(
        "pay A B 30 CZK refundable 9000 | return 5 1 | refund 20 number 2 | at +9000 return 6 3 | return 5 3 | show A CZK",
        "applied | applied | applied | refused 0 return_exceeds_payment | applied | 100",
    );
}

#[test]
fn a_recall_reaches_the_payee_and_stores_nothing() {
    SCRIPT.check(
        "pay A B 30 CZK | by B recall | by A recall | show history B",
        "applied | refused 0 unauthorised | applied | [1, 3]",
    );
    let has_entry = |program| SCRIPT.history(program).1.keys().any(|key| matches!(key, StateKey::PaymentReturn(_)));
    assert!(!has_entry("pay A B 30 CZK | recall") && has_entry("pay A B 30 CZK | return 1 1"));
    assert!(!has_entry("pay A B 30 CZK | return 1 1 | at +4900000000 pay A B 1 CZK"));
}

#[test]
fn a_return_ends_with_the_retention_and_obeys_freezes() {
    SCRIPT.check(
        "pay A B 30 CZK | freeze B new | return 1 1 | unfreeze B | at +60999 return 1 1 | at +61000 return 1 2",
        "applied | applied | refused 0 account_frozen | applied | applied | refused 0 return_too_late",
    );
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(SCRIPT, page, &[("recall and return", "pay A B 30 CZK | recall | return 30 1")]);
}
