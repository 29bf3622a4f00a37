//! Interbank channels and bundles on the shared ledger.

use super::{Client, ClientError};
use std::time::Duration;
use syndic_api_schema::families::interbank::views::{BUNDLES, BundlePage, CHANNELS, ChannelPage, InterbankQuery};
use syndic_api_schema::families::{EventDetail, ReceiptEvent};
use syndic_api_schema::transaction::TransactionState;
use syndic_types::families::interbank::{Event, Instruction};
use syndic_types::instruction::{Instruction as Any, PaymentId};

impl Client {
    /// The channels that a query selects. Beyond a thousand, some may be of a later height than the answer says.
    ///
    /// # Errors
    /// No answer.
    pub async fn interbank_channels(&self, query: &InterbankQuery) -> Result<ChannelPage, ClientError> {
        self.pages(CHANNELS, query).all().await
    }

    /// The open bundles of the channels that a query selects.
    ///
    /// # Errors
    /// No answer.
    pub async fn interbank_bundles(&self, query: &InterbankQuery) -> Result<BundlePage, ClientError> {
        self.pages(BUNDLES, query).all().await
    }

    /// An interbank instruction that was applied, with its note and body. None if the node has not executed its transaction yet,
    /// no longer has the content, or may not show it to this credential.
    ///
    /// # Errors
    /// No answer, or the id names a refused transaction or another kind of instruction.
    pub async fn interbank_instruction(&self, id: PaymentId) -> Result<Option<Instruction>, ClientError> {
        let status = self.transaction(id.transaction, None, Duration::ZERO).await?;
        let Some(content) = status.content.filter(|_| status.state != TransactionState::Unknown) else {
            return Ok(None);
        };
        match content.instructions.get(usize::from(id.instruction)).map(Any::try_from) {
            Some(Ok(Any::Interbank(instruction))) if status.state == TransactionState::Applied => {
                Ok(Some(*instruction))
            }
            _ => Err(self.unreadable(&format!("{id} is not an applied interbank instruction"))),
        }
    }

    /// The interbank events among those of a transaction, each with the index of its instruction.
    ///
    /// # Errors
    /// One of them is beyond a bound of the ledger.
    pub fn interbank_events(&self, events: &[ReceiptEvent]) -> Result<Vec<(u8, Event)>, ClientError> {
        let read = |event: &ReceiptEvent| {
            let EventDetail::Interbank(json) = &event.detail else { return None };
            Some(json.read().map(|own| (event.instruction, own)).map_err(|error| self.unreadable(&error.to_string())))
        };
        events.iter().filter_map(read).collect()
    }
}
