//! What other banks sent with an account's payments: from open notes on a private ledger, and from the sealed lines of
//! direct payments on the shared ledger.

use crate::customers::{Customer, Customers};
use crate::failure::Failure;
use crate::feedback;
use std::collections::BTreeMap;
use syndic_client::api::booking::Booking;
use syndic_client::api::payment_details::{PaymentDetails, SEALED_TEXT, UnsealedLine};
use syndic_client::api::text::AccountText;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::sealing::Opener;
use syndic_rules::direct::{HOW_TO_UNSEAL, unnamed};
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;

/// Shows a customer in place of the settlement account.
fn describe(booking: &mut Booking, settlement: AccountId, line: Option<UnsealedLine>) -> PaymentDetails {
    let is_debit = booking.direction == Direction::Debit;
    let is_deposit = is_debit && booking.returns.is_none();
    // A deposit's public text is only a hash.
    booking.remittance.take_if(|text| is_deposit && text.starts_with(SEALED_TEXT));
    let (mut details, name, iban) = if let Some(line) = line {
        booking.counterparty = Some(line.counterparty);
        // A deposit's public id may be blinded. That of a credit is the reference of the account's own request.
        let public = booking.end_to_end_id.take();
        booking.end_to_end_id = if is_deposit { line.end_to_end_id.or(public) } else { public.or(line.end_to_end_id) };
        booking.remittance = line.remittance.or(booking.remittance.take());
        (line.details, line.name.unwrap_or_default(), line.iban.unwrap_or_default())
    } else {
        let name = unnamed(settlement);
        let way = if is_debit { "to" } else { "from" };
        booking.remittance.get_or_insert_with(|| format!("{way} {name}"));
        (PaymentDetails::default(), name, String::new())
    };
    if is_debit {
        (details.payee_name, details.payee_iban) = (name, iban);
    } else {
        (details.payer_name, details.payer_iban) = (name, iban);
    }
    details
}

/// The customer behind a booking. A return without a line of its own has the party of its original.
async fn customer_of(
    customers: &mut Customers<'_>,
    booking: &Booking,
    other: AccountId,
) -> Result<Option<Customer>, Failure> {
    let (id, account, asset) = (booking.payment.0, booking.account.0, booking.asset.0);
    let own = customers.behind(other, asset, (id, account)).await?;
    let Some(original) = booking.returns.as_ref().filter(|_| own.is_none()) else { return Ok(own) };
    let earlier = customers.behind(other, asset, (original.0, account)).await?;
    Ok(earlier.map(|customer| Customer { line: customer.line.map(|line| line.returned_by(id)) }))
}

/// The details of those bookings that have any, by payment. Bookings with evidence stay as the ledger proves them.
/// `unsealed` has the lines that the node has opened.
pub(super) async fn read(
    client: &Client,
    bookings: &mut [Booking],
    unsealed: &BTreeMap<PaymentId, UnsealedLine>,
    openers: &[Opener],
    with_evidence: bool,
) -> Result<BTreeMap<String, PaymentDetails>, Failure> {
    let has_notes = bookings.iter().any(|booking| booking.sealed.is_some());
    let gateway = if has_notes { client.gateway().await? } else { None };
    let mut found = BTreeMap::new();
    let mut customers = Customers::new(client, openers);
    let mut has_sealed_lines = false;
    for booking in bookings {
        let (Some(AccountText(other)), id) = (booking.counterparty.clone(), booking.payment.0) else { continue };
        if let Some(details) = booking.sealed.as_ref().and_then(PaymentDetails::of_sealed) {
            // Any other payer could give itself any name.
            let is_of_gateway = gateway.as_ref().is_some_and(|gateway| gateway.is_proxy(other));
            found.extend(details.ok().filter(|_| is_of_gateway).map(|details| (id.to_string(), details)));
        } else if !with_evidence {
            let customer = match unsealed.get(&id) {
                Some(line) => Some(Customer { line: Some(line.clone()) }),
                None => customer_of(&mut customers, booking, other).await?,
            };
            let Some(Customer { line }) = customer else { continue };
            has_sealed_lines |= line.is_none();
            found.insert(id.to_string(), describe(booking, other, line));
        }
    }
    if has_sealed_lines {
        feedback::note(format_args!("note:  {HOW_TO_UNSEAL}"));
    }
    Ok(found)
}
