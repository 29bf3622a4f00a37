//! What transactions asked for: read from the batches that this node still has, and put into words.

use super::Api;
use syndic_api_schema::instruction::{InstructionFields, meaning};
use syndic_api_schema::number::Whole;
use syndic_api_schema::transaction::TransactionContent;
use syndic_storage::{StoredBatch, TransactionLocation};
use syndic_types::asset::AssetCode;
use syndic_types::hash::Digest;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, Transaction, TransactionId};

impl Api {
    /// The decimals of an asset, if it exists.
    pub(crate) fn decimals_of(&self, asset: AssetCode) -> Option<u8> {
        match self.shared.store.state(&StateKey::Asset(asset)) {
            Ok(Some(StateValue::Asset(state))) => Some(state.decimals),
            _ => None,
        }
    }

    /// Each instruction in words.
    pub(crate) fn meaning_of(&self, transaction: &Transaction) -> Vec<String> {
        let decimals_of = |asset| self.decimals_of(asset);
        transaction.instructions.iter().map(|instruction| meaning(instruction, &decimals_of)).collect()
    }

    /// What a transaction asks for.
    pub(crate) fn content_of(&self, transaction: &Transaction) -> TransactionContent {
        TransactionContent {
            signers: transaction.signers.iter().map(ToString::to_string).collect(),
            valid_until: Whole(transaction.valid_until.get()),
            reference: hex::encode(transaction.reference),
            instructions: transaction.instructions.iter().map(InstructionFields::from).collect(),
            meaning: self.meaning_of(transaction),
        }
    }
}

/// Batches read for their transactions; the last one stays, since neighbours in a list are neighbours in a batch.
pub(crate) struct BatchReader<'a> {
    api: &'a Api,
    last: Option<(Digest, Option<StoredBatch>)>,
}

impl<'a> BatchReader<'a> {
    pub(crate) const fn new(api: &'a Api) -> Self {
        Self { api, last: None }
    }

    /// A batch; none if this node has it no longer.
    pub(crate) fn batch(&mut self, digest: &Digest) -> Option<&StoredBatch> {
        if self.last.as_ref().is_none_or(|(last, _)| last != digest) {
            // Without the batch an answer lacks the content, which is no reason not to answer.
            let batch = self.api.shared.batches.get(digest).unwrap_or_else(|error| {
                tracing::warn!("failed to read a batch for an API response: {error}");
                None
            });
            self.last = Some((*digest, batch));
        }
        self.last.as_ref()?.1.as_ref()
    }

    /// The transaction at a place.
    pub(crate) fn transaction(&mut self, id: &TransactionId, at: &TransactionLocation) -> Option<&SignedTransaction> {
        let batch = self.batch(&at.batch)?;
        let place = usize::from(at.place);
        (batch.ids.get(place) == Some(id)).then(|| batch.batch.content.transactions.get(place)).flatten()
    }

    /// A transaction's instructions in words; nothing if its batch is gone.
    pub(crate) fn meaning(&mut self, id: &TransactionId, at: &TransactionLocation) -> Vec<String> {
        let api = self.api;
        self.transaction(id, at).map(|signed| api.meaning_of(&signed.content)).unwrap_or_default()
    }
}
