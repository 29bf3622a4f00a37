//! Whether a recall on a private ledger has stopped its payment before that reached the other bank.

use crate::terminal::output;
use std::time::Duration;
use syndic_client::api::gateway::OutboundId;
use syndic_client::client::Client;
use syndic_client::interbank::Reason;
use syndic_client::outbound::Delivery;
use syndic_types::account::AccountId;

/// The gateway may report the end of a recall a moment before that of its payment.
const PATIENCE: Duration = Duration::from_secs(2);

/// Tells the user if a recalled payment is cancelled, and says whether it is.
pub(crate) async fn note_cancelled(client: &Client, id: OutboundId, (payer, payee): (AccountId, AccountId)) -> bool {
    let mut deliveries = [Delivery::new(id, payee)];
    client.await_deliveries(&mut deliveries, PATIENCE).await;
    let is_cancelled = deliveries.iter().any(|payment| payment.reason() == Some(Reason::CUST));
    if is_cancelled {
        output::note(format_args!(
            "note:  the payment was waiting, so the recall has cancelled it (CUST); its amount goes back to {payer}"
        ));
    }
    is_cancelled
}
