//! What transactions asked for: read from the batches that this node still has, and put into words.

use crate::Service as Api;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::instruction::{InstructionFields, explain, summary};
use syndic_api_schema::lookup::Lookup;
use syndic_api_schema::number::Whole;
use syndic_api_schema::transaction::TransactionContent;
use syndic_storage::{StoredBatch, TransactionLocation};
use syndic_types::asset::AssetCode;
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::receipt::{Receipt, Refusal};
use syndic_types::transaction::{SignedTransaction, Transaction, TransactionId};

impl Api {
    /// Reads the present state for the words and fields of an answer.
    pub fn looking_up<T>(&self, read: impl FnOnce(Lookup<'_>) -> T) -> T {
        read(Lookup(&|key| self.shared.store.state(key).ok().flatten()))
    }

    /// The decimals of an asset, if it exists.
    pub fn decimals_of(&self, asset: AssetCode) -> Option<u8> {
        self.looking_up(|state| state.decimals(asset))
    }

    /// The message of a refusal in a receipt.
    pub(crate) fn message_of(&self, id: &TransactionId, refusal: &Refusal) -> String {
        let message = self.looking_up(|state| explain(&refusal.reason, None, state));
        // Only then is the batch worth reading: the instruction tells the asset.
        let mut batches = BatchReader::new(self);
        let instructions = if needs_asset(&refusal.reason) { batches.instructions(id) } else { None };
        match instructions.and_then(|all| all.get(usize::from(refusal.instruction))) {
            Some(refused) => self.looking_up(|state| explain(&refusal.reason, Some(refused), state)),
            None => message,
        }
    }

    /// The transactions of a block, as far as its batches are still here.
    pub fn contents_of(&self, block: &Block, wanted: &[(u32, &Receipt)]) -> BTreeMap<TransactionId, Transaction> {
        let wanted: BTreeSet<TransactionId> = wanted.iter().map(|(_, receipt)| receipt.transaction).collect();
        let mut batches = BatchReader::new(self);
        let mut contents = BTreeMap::new();
        for digest in &block.batches {
            let Some(batch) = batches.batch(digest) else { continue };
            for (id, signed) in batch.ids.iter().zip(&batch.batch.content.transactions) {
                if wanted.contains(id) {
                    contents.entry(*id).or_insert_with(|| signed.content.clone());
                }
            }
        }
        contents
    }

    /// Each instruction in words.
    pub fn meaning_of(&self, transaction: &Transaction) -> Vec<String> {
        self.looking_up(|state| {
            transaction.instructions.iter().map(|instruction| summary(instruction, state)).collect()
        })
    }

    /// What a transaction asks for.
    pub fn content_of(&self, transaction: &Transaction) -> TransactionContent {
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
pub struct BatchReader<'a> {
    api: &'a Api,
    last: Option<(Digest, Option<StoredBatch>)>,
}

impl<'a> BatchReader<'a> {
    pub const fn new(api: &'a Api) -> Self {
        Self { api, last: None }
    }

    /// A batch; none if this node has it no longer.
    pub fn batch(&mut self, digest: &Digest) -> Option<&StoredBatch> {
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

    /// The instructions of a transaction; none if this node lacks them.
    pub fn instructions(&mut self, id: &TransactionId) -> Option<&[Instruction]> {
        let at = self.api.shared.store.transaction_location(id).ok()??;
        self.transaction(id, &at).map(|signed| &*signed.content.instructions)
    }

    /// The transaction at a place.
    pub fn transaction(&mut self, id: &TransactionId, at: &TransactionLocation) -> Option<&SignedTransaction> {
        let batch = self.batch(&at.batch)?;
        let place = usize::from(at.place);
        (batch.ids.get(place) == Some(id)).then(|| batch.batch.content.transactions.get(place)).flatten()
    }
}

/// Whether a refusal's message has an amount whose asset only the refused instruction names.
fn needs_asset(reason: &syndic_types::receipt::RefusalReason) -> bool {
    let without = syndic_types::families::refusal::Money::new(&|_| None);
    let mut with = syndic_types::families::refusal::Money::new(&|_| None);
    with.pays_in = "ANY".parse().ok();
    with.receives_in = with.pays_in;
    reason.message(&with) != reason.message(&without)
}
