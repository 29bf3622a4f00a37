//! The details that a payment on the ledger has no fields for: read from the payer's note, and written for the payee.

use crate::attachment::{further_elements, ibans, instructs_creditor_agent, structured_remittance};
use syndic_client::api::addressing::{digest_start, is_iban_id_of};
use syndic_client::api::booked::ReturnText;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::interbank::{Line, LineKind, Party, Reason, clean_text};
use syndic_types::instruction::{Instruction, ORDER_ID_BYTES_MAX};

/// Adds a payer's details to its line. Malformed ones make the line fail its check, so the payment goes back with FF01.
pub(super) fn describe(line: &mut Line, details: Option<&PaymentDetails>) {
    let mut described = line.clone();
    if details.is_none_or(|details| described.describe(details).is_err()) {
        line.payee.address.country = clean_text("?");
        return;
    }
    if described.remittance != line.remittance {
        described.remittance = ReturnText::escape(described.remittance);
    }
    // Only the bank says who the payer is.
    *line = Line { payer: Party::new(line.payer.account, ""), ..described };
}

fn details_of(line: &Line) -> PaymentDetails {
    let mut details = line.payment_details();
    details.structured_remittance = structured_remittance(line);
    details.further_elements = further_elements(line).to_xml();
    if digest_start(line.payer.account).is_some() {
        let [iban, _] = ibans(line);
        details.payer_iban = Some(iban).filter(|iban| is_iban_id_of(line.payer.account, iban)).unwrap_or_default();
    }
    details
}

/// Why the details of an incoming payment could not reach its payee whole.
pub(super) fn objection(line: &Line, has_notes: bool) -> Option<Reason> {
    let own = (line.kind == LineKind::Payment).then(|| details_of(line))?;
    if !has_notes && own.end_to_end_id.len() > ORDER_ID_BYTES_MAX {
        return Some(Reason::CH15);
    }
    if instructs_creditor_agent(line) || (!has_notes && !own.further_elements.is_empty()) {
        return Some(Reason::CH17);
    }
    let is_plain =
        [&own.ultimate_payer, &own.ultimate_payee, &own.structured_remittance].iter().all(|text| text.is_empty());
    let fits = if has_notes { own.check().is_ok() } else { is_plain };
    (!fits).then_some(Reason::ERIN)
}

/// Adds the line's details to each way to book it that ends by paying its payee.
pub(super) fn attach(ways: &mut [Vec<Instruction>], line: &Line) {
    let (proxy, payee) = (line.payer.account, line.payee.account);
    let Ok(Some(note)) = details_of(line).attach(proxy, payee) else { return };
    for way in ways {
        let pays_payee = match way.last() {
            Some(Instruction::Transfer(own)) => (own.from, own.to) == (proxy, payee),
            Some(Instruction::RequestPay { by, .. }) => *by == proxy,
            Some(Instruction::PaymentReturn(own)) => (own.original.payee, own.original.payer) == (proxy, payee),
            _ => false,
        };
        way.extend(pays_payee.then(|| note.clone()));
    }
}
