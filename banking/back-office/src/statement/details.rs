//! What other banks sent with an account's payments: from open notes on a private ledger, and from the sealed lines of
//! direct payments on the shared ledger.

use crate::customers::{Customer, Customers};
use crate::failure::Failure;
use std::collections::BTreeMap;
use syndic_client::api::booking::Booking;
use syndic_client::api::payment_details::{PaymentDetails, SEALED_TEXT};
use syndic_client::api::text::AccountText;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::interbank::Uetr;
use syndic_client::sealing::Opener;
use syndic_iso20022::interbank::read_attachment;
use syndic_rules::direct::unnamed;
use syndic_types::account::AccountId;
use syndic_types::families::direct::uetr_of;

/// Shows a customer in place of the settlement account. A return gets only the party from its original's line.
fn describe(booking: &mut Booking, settlement: AccountId, customer: Customer, is_own_line: bool) -> PaymentDetails {
    let mut details = PaymentDetails::default();
    let is_debit = booking.direction == Direction::Debit;
    // A deposit's public text is only a hash.
    booking.remittance.take_if(|text| is_own_line && is_debit && text.starts_with(SEALED_TEXT));
    let name = if let Some((party, line)) = customer.opened {
        booking.counterparty = Some(AccountText(party.account));
        if is_own_line {
            details = line.payment_details();
            if let Some(attachment) = read_attachment(&line.details.attachment).and_then(|own| own.attachment) {
                details.structured_remittance = attachment.structured_remittance();
                details.further_elements = attachment.further_elements().to_xml();
            }
            if is_debit {
                details.uetr = Uetr(uetr_of(booking.payment.0)).to_string();
            }
            let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
            booking.end_to_end_id = booking.end_to_end_id.take().or(given(line.end_to_end_id.as_str()));
            booking.remittance = given(line.remittance.as_str()).or(booking.remittance.take());
        }
        party.name.to_string()
    } else {
        let name = unnamed(settlement);
        let way = if is_debit { "to" } else { "from" };
        booking.remittance.get_or_insert_with(|| format!("{way} {name}"));
        name
    };
    if is_debit {
        details.payee_name = name;
    } else {
        details.payer_name = name;
    }
    details
}

/// The details of those bookings that have any, by payment. Bookings with evidence stay as the ledger proves them.
pub(super) async fn read(
    client: &Client,
    bookings: &mut [Booking],
    openers: &[Opener],
    with_evidence: bool,
) -> Result<BTreeMap<String, PaymentDetails>, Failure> {
    let has_notes = bookings.iter().any(|booking| booking.sealed.is_some());
    let gateway = if has_notes { client.gateway().await? } else { None };
    let mut found = BTreeMap::new();
    let mut customers = Customers::new(client, openers);
    for booking in bookings {
        let (Some(AccountText(other)), id) = (booking.counterparty.clone(), booking.payment.0) else { continue };
        if let Some(details) = booking.sealed.as_ref().and_then(PaymentDetails::of_sealed) {
            // Any other payer could give itself any name.
            let is_of_gateway = gateway.as_ref().is_some_and(|gateway| gateway.is_proxy(other));
            found.extend(details.ok().filter(|_| is_of_gateway).map(|details| (id.to_string(), details)));
        } else if !with_evidence {
            for payment in [Some(id), booking.returns.as_ref().map(|original| original.0)].into_iter().flatten() {
                if let Some(customer) = customers.behind(other, booking.asset.0, payment).await? {
                    found.insert(id.to_string(), describe(booking, other, customer, payment == id));
                    break;
                }
            }
        }
    }
    Ok(found)
}
