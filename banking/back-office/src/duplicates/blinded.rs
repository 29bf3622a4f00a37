//! Finding a payment whose ids are blinded, for a client that does not have the account's secret.
//!
//! Such a payment shows only its run, its amount and its payee's bank, so a match is a question for the payer.

use syndic_client::api::duplicates::{ExistingPayment, IntendedPayment};
use syndic_client::api::text::IdText;
use syndic_client::routing::{PayerSecret, is_blinded};

/// Takes from a deposit's row the ids that would tell it apart from a blinded payment of the same invoice or salary.
pub fn remove_ids(row: &mut IntendedPayment) {
    let run = row.run.as_ref().map(|run| run.0.to_string()).unwrap_or_default();
    let id = row.order.take().map(|id| PayerSecret([0; 32]).blind(row.payer.0, &run, id.0.as_str()));
    (row.order, row.end_to_end_id, row.remittance) = (id.map(IdText), None, None);
}

/// Whether a payment's order id or end-to-end id is blinded.
pub fn has_blinded_ids(payment: &ExistingPayment) -> bool {
    payment.order.iter().chain(&payment.end_to_end_id).any(|id| is_blinded(id.as_str()))
}
