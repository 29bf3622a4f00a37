//! Whether a recall on a private ledger has stopped its payment, which then never leaves the bank.

use crate::terminal::output;
use std::time::{Duration, Instant};
use syndic_back_office::failure::Failure;
use syndic_client::api::gateway::{OutboundId, OutboundState};
use syndic_client::client::Client;
use syndic_client::interbank::Reason;
use syndic_client::outbound::Delivery;
use syndic_types::families::payment_return::Original;
use syndic_types::payment_record::PaymentRecordId;

const PAUSE: Duration = Duration::from_millis(250);

/// Waits until a recalled payment to another bank is cancelled or has left, and says so if it is cancelled. Otherwise gives the
/// seconds of `timeout` that remain for the recall's own way to that bank.
pub(crate) async fn await_cancellation(
    client: &Client,
    (original, part): (&Original, Option<u16>),
    timeout: u64,
) -> Result<Option<u64>, Failure> {
    let (started, payee) = (Instant::now(), original.payee);
    if !client.gateway_for(&[(original.payer, payee)]).await?.is_some_and(|gateway| gateway.is_proxy(payee)) {
        return Ok(Some(timeout));
    }
    let id = OutboundId(PaymentRecordId { instruction: original.id, part: part.unwrap_or_default() });
    let mut deliveries = [Delivery::new(id, payee)];
    loop {
        client.await_deliveries(&mut deliveries, Duration::ZERO).await;
        let ([payment], left) = (&deliveries, timeout.saturating_sub(started.elapsed().as_secs()));
        if payment.reason() == Some(Reason::CUST) {
            output::note(format_args!(
                "note:  the payment had not left, so the recall has cancelled it (CUST), and its amount goes back to {}",
                original.payer
            ));
            return Ok(None);
        }
        let is_sent = payment.answer.as_ref().is_some_and(|answer| answer.state == OutboundState::Sent);
        if is_sent || !payment.is_pending() || left == 0 {
            return Ok(Some(left));
        }
        tokio::time::sleep(PAUSE).await;
    }
}
