//! What other banks sent with an account's payments: from open notes on a private ledger, and from the sealed lines of
//! direct credits on the shared ledger.

use crate::terminal::failure::Failure;
use std::collections::BTreeMap;
use syndic_client::api::booking::Booking;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::text::AccountText;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::interbank::direct::open_credit;
use syndic_client::sealing::Opener;
use syndic_iso20022::interbank::read_attachment;
use syndic_types::families::direct::Instruction;

/// A direct credit follows its bank's bundle. Its payer may no longer be a settlement account.
fn may_be_direct_credit(booking: &Booking) -> bool {
    booking.direction == Direction::Credit
        && booking.payment.0.instruction > 0
        && booking.order.is_none()
        && booking.mandate.is_none()
}

/// The details of those bookings that have any, by payment. A direct credit that the keys open gets its payer and its texts.
pub(super) async fn read(
    client: &Client,
    bookings: &mut [Booking],
    openers: &[Opener],
) -> Result<BTreeMap<String, PaymentDetails>, Failure> {
    let has_notes = bookings.iter().any(|booking| booking.sealed.is_some());
    let gateway = if has_notes { client.gateway().await? } else { None };
    let (mut found, mut transaction) = (BTreeMap::new(), None);
    let mut all: Vec<(u8, Instruction)> = Vec::new();
    for booking in bookings {
        let (Some(AccountText(other)), id) = (booking.counterparty.clone(), booking.payment.0) else { continue };
        if let Some(details) = booking.sealed.as_ref().and_then(PaymentDetails::of_sealed) {
            // Any other payer could give itself any name.
            let is_of_gateway = gateway.as_ref().is_some_and(|gateway| gateway.is_proxy(other));
            found.extend(details.ok().filter(|_| is_of_gateway).map(|details| (id.to_string(), details)));
        } else if !openers.is_empty() && may_be_direct_credit(booking) {
            if transaction != Some(id.transaction) {
                let answer = crate::submission::approving::visible(client.direct_instructions(id.transaction).await)?;
                (transaction, all) = (Some(id.transaction), answer.flatten().unwrap_or_default());
            }
            if all.is_empty() {
                continue;
            }
            let chain = client.chain().await?;
            let credit = all.iter().find(|(place, _)| *place == id.instruction);
            let Some(line) = credit.and_then(|(_, credit)| open_credit(chain, credit, openers).ok()) else { continue };
            let mut details = line.payment_details();
            if let Some(attachment) = read_attachment(&line.details.attachment).and_then(|own| own.attachment) {
                details.structured_remittance = attachment.structured_remittance();
                details.further_elements = attachment.further_elements().to_xml();
            }
            let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
            booking.counterparty = Some(AccountText(line.payer.account));
            booking.end_to_end_id = booking.end_to_end_id.take().or(given(line.end_to_end_id.as_str()));
            booking.remittance = given(line.remittance.as_str()).or(booking.remittance.take());
            found.insert(id.to_string(), details);
        }
    }
    Ok(found)
}
