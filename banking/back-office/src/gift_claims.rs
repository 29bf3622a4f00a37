//! Gift claims that leave a private ledger. A claimant may not read the sender's payments, so it asks by the gift's key.

use serde_json::json;
use std::time::Duration;
use syndic_client::api::families::notice::GIFT_DELIVERY;
use syndic_client::api::routes::path;
use syndic_client::client::{Client, ClientError};
use syndic_client::outbound::Delivery;
use syndic_types::account::AccountId;
use syndic_types::gift::Receiver;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::TransactionId;
use tokio::time::{Instant, sleep};

const POLL_INTERVAL: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub(crate) struct Claim {
    pub index: u8,
    gift: PublicKey,
    to: AccountId,
}

impl Claim {
    pub(crate) async fn all_of(client: &Client, instructions: &[Instruction]) -> Result<Vec<Self>, ClientError> {
        let mut claims = Vec::new();
        for (index, instruction) in (0..=u8::MAX).zip(instructions) {
            if let Instruction::GiftClaim { gift, to: Receiver::Account(to) } = *instruction
                && client.gateway().await?.is_some_and(|gateway| gateway.is_proxy(to))
            {
                claims.push(Self { index, gift, to });
            }
        }
        Ok(claims)
    }

    /// Waits for its outcome.
    pub(crate) async fn follow(&self, client: &Client, transaction: TransactionId, timeout: Duration) -> Delivery {
        let id = PaymentId { transaction, instruction: self.index };
        let route = path(GIFT_DELIVERY, &self.gift.to_string());
        let query = json!({"payment": id.to_string()});
        let started = Instant::now();
        let mut delivery = Delivery::new(id.into(), self.to);
        loop {
            let answer = match client.fetch(&route, &query).await {
                // A node of release 0.3.0 lacks the route.
                Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => {
                    client.outbound(delivery.payment, Duration::ZERO).await
                }
                answer => answer,
            };
            delivery.error = answer.as_ref().err().map(ToString::to_string);
            delivery.answer = answer.ok();
            if !delivery.is_pending() || started.elapsed() >= timeout {
                return delivery;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}
