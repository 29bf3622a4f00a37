//! What can be asked of the chain.
//!
//! - what a block left is readable once the block is committed, and not before;
//! - a finalization is that of the block at its height; ranges of blocks end with one, or with the attested last block of an
//!   epoch, so that the receiver can verify them;
//! - histories leave out the entries of pruned blocks, which compaction has not discarded yet. After a backfill, the block at the
//!   origin is one of those.

use crate::chain::lean;
use crate::chain::store::{ChainStore, Head};
use crate::engine::database::{Durability, KeyRange, Writes};
use crate::engine::error::StorageError;
use crate::engine::table::Table;
use crate::tables;
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::election_failures::ElectionFailures;
use crate::tables::epochs::Epochs;
use crate::tables::finalizations::Finalizations;
use crate::tables::histories::Histories;
use crate::tables::receipts::Receipts;
use crate::tables::roots::Roots;
use crate::tables::transactions::{ELSEWHERE, Transactions};
use rocksdb::Direction;
use syndic_types::account::AccountId;
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate, Finality};
use syndic_types::codec::{self, Bytes, List};
use syndic_types::epoch::EpochTerms;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::proof::{StateProof, key_digest};
use syndic_types::receipt::Receipt;
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// Where a transaction is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TransactionLocation {
    /// The height of its block.
    pub height: Height,
    /// The position of its receipt in the block.
    pub position: u32,
    /// Its batch.
    pub batch: Digest,
    /// Its place in the batch.
    pub place: u16,
}

impl ChainStore {
    /// One value of the state after the last executed block.
    ///
    /// # Errors
    /// The disk fails.
    pub fn state(&self, key: &StateKey) -> Result<Option<StateValue>, StorageError> {
        self.with_state(|view| view.value(key))
    }

    /// Proves what the state after the last executed block says about a key.
    ///
    /// # Errors
    /// The disk fails; or the key's bucket has more entries than a proof can carry, which takes a deliberate search
    /// for keys; or the key is not one of the state tree.
    pub fn prove(&self, key: &StateKey) -> Result<(Head, StateProof), StorageError> {
        if !key.is_in_tree() {
            return Err(StorageError::defect("a used key has no Merkle proof: prove the receipt of its payment"));
        }
        let published = self.read_published();
        let digest = key_digest(key);
        let (bucket, siblings) = published.state.tree.path_in(&published.state.pages, &digest)?;
        let value = crate::chain::view::StateView::new(self, &published).value(key)?;
        let head = published.head;
        drop(published);
        let value = value.map(|value| Bytes::try_from(codec::encode(&value))).transpose();
        let value = value.map_err(|error| StorageError::defect(format!("state value: {error}")))?;
        let bucket =
            List::try_from(bucket).map_err(|error| StorageError::defect(format!("state tree bucket: {error}")))?;
        let siblings =
            List::try_from(siblings).map_err(|error| StorageError::defect(format!("state tree path: {error}")))?;
        Ok((head, StateProof { key: *key, value, bucket, siblings }))
    }

    /// Whether a transaction was executed and is not yet expired.
    ///
    /// # Errors
    /// The disk fails.
    pub fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, StorageError> {
        self.with_state(|view| view.executed(id, valid_until))
    }

    /// The block at a height.
    ///
    /// # Errors
    /// The disk fails.
    pub fn block(&self, height: Height) -> Result<Option<Block>, StorageError> {
        self.database.get::<Blocks>(&height)
    }

    /// The executed block of a digest.
    ///
    /// # Errors
    /// The disk fails.
    pub fn block_by_digest(&self, digest: &Digest) -> Result<Option<Block>, StorageError> {
        match self.database.get::<BlockHeights>(digest)? {
            Some(height) => self.block(height),
            None => Ok(None),
        }
    }

    /// The state root and the receipts root that this node found after the block at a height; none for heights that
    /// it has not executed.
    ///
    /// # Errors
    /// The disk fails.
    pub fn roots(&self, height: Height) -> Result<Option<(Digest, Digest)>, StorageError> {
        self.database.get::<Roots>(&height)
    }

    /// The finalization of the block at a height, if it has one of its own.
    ///
    /// # Errors
    /// The disk fails.
    pub fn finalization(&self, height: Height) -> Result<Option<Certificate>, StorageError> {
        self.database.get::<Finalizations>(&height)
    }

    /// The lowest height above one whose block is here.
    ///
    /// # Errors
    /// The disk fails.
    pub fn first_block_above(&self, height: Height) -> Result<Option<Height>, StorageError> {
        let range = KeyRange { from: height.next().map(|next| tables::encode_height(&next)), ..KeyRange::default() };
        let first = self.database.scan::<Blocks>(&range, Direction::Forward)?.next().transpose()?;
        Ok(first.map(|(height, _)| height))
    }

    /// The blocks of one epoch above a height, at most `limit`, ending with the last one among them that can be proven
    /// final: by a finalization, else by attestations. If none of them can, there are none.
    ///
    /// # Errors
    /// The disk fails.
    pub fn final_blocks_after(
        &self,
        height: Height,
        limit: usize,
    ) -> Result<(Vec<Block>, Option<Finality>), StorageError> {
        let nothing = || Ok((Vec::new(), None));
        let Some(first) = height.next() else { return nothing() };
        let Some(epoch) = self.block(first)?.map(|block| block.epoch) else { return nothing() };
        let end_of_epoch = self.epoch_after(epoch)?.map(|next| next.after);
        let above = first.saturating_add(u64::try_from(limit).unwrap_or(u64::MAX));
        // A height may be attested before it is executed here.
        let above = above.min(end_of_epoch.unwrap_or(self.head().height).saturating_add(1));
        let range = KeyRange {
            from: Some(tables::encode_height(&first)),
            to: Some(tables::encode_height(&above)),
            ..KeyRange::default()
        };
        let attested = match end_of_epoch.filter(|end| *end < above) {
            Some(end) => self.attested(end)?.map(|certificate| (end, Finality::Attested(certificate))),
            None => None,
        };
        let newest = self.database.scan::<Finalizations>(&range, Direction::Reverse)?.next().transpose()?;
        let newest = newest.map(|(height, certificate)| (height, Finality::Finalization(certificate)));
        let (last, finality) = match attested.or(newest) {
            Some(proven) => proven,
            // Blocks can become final by one far above them.
            None => match self.database.scan::<Attestations>(&range, Direction::Reverse)?.next().transpose()? {
                Some((height, certificate)) => (height, Finality::Attested(certificate)),
                None => return nothing(),
            },
        };
        let mut blocks = Vec::new();
        for entry in self.database.scan::<Blocks>(&range, Direction::Forward)? {
            let (height, block) = entry?;
            if height > last {
                break;
            }
            blocks.push(block);
        }
        Ok((blocks, Some(finality)))
    }

    /// The receipts of a block, in order.
    ///
    /// # Errors
    /// The disk fails.
    pub fn receipts(&self, height: Height) -> Result<Option<Vec<Receipt>>, StorageError> {
        let Some(receipts) = self.database.get::<Receipts>(&height)? else { return Ok(None) };
        receipts.all().map(Some).map_err(|cause| self.database.damaged(format!("a receipt of block {height}: {cause}")))
    }

    /// One receipt of a block.
    ///
    /// # Errors
    /// The disk fails.
    pub fn receipt(&self, height: Height, position: u32) -> Result<Option<Receipt>, StorageError> {
        let Some(receipts) = self.database.get::<Receipts>(&height)? else { return Ok(None) };
        let receipt = receipts.receipt(position).transpose();
        receipt.map_err(|cause| self.database.damaged(format!("receipt {position} of block {height}: {cause}")))
    }

    /// The way from a receipt to its block's receipts root.
    ///
    /// # Errors
    /// The disk fails.
    pub fn receipt_path(&self, height: Height, position: u32) -> Result<Option<ReceiptPath>, StorageError> {
        let receipts = self.database.get::<Receipts>(&height)?;
        Ok(receipts.and_then(|receipts| ReceiptPath::new(&receipts.leaves(), position)))
    }

    /// Where an executed transaction is. A chain without indexes finds only recent ones.
    ///
    /// # Errors
    /// The disk fails.
    pub fn transaction_location(&self, id: &TransactionId) -> Result<Option<TransactionLocation>, StorageError> {
        let runs = self.read_published().runs.clone();
        let found = runs.value::<Transactions>(&self.database, id)?.filter(|place| *place != ELSEWHERE);
        let Some((height, position, batch, place)) = found else { return Ok(None) };
        let block = self.block(height)?;
        if !self.has_indexes() && !block.as_ref().is_some_and(|block| lean::is_recent(block, &self.head())) {
            return Ok(None);
        }
        let batch = block.and_then(|block| block.batches.get(usize::from(batch)).copied());
        let batch = batch
            .ok_or_else(|| self.database.damaged(format!("the block of transaction {id} does not list its batch")))?;
        Ok(Some(TransactionLocation { height, position, batch, place }))
    }

    /// Heights and positions of the receipts that concern an account, newest first, of blocks below `before`: at
    /// least `limit` if there are so many, and always all of a block.
    ///
    /// # Errors
    /// The disk fails.
    pub fn history(
        &self,
        account: &AccountId,
        before: Option<Height>,
        limit: usize,
    ) -> Result<Vec<(Height, u32)>, StorageError> {
        self.check_histories()?;
        let mut range = KeyRange::prefix(&codec::encode(account));
        let first = self.origin_height()?;
        if before.is_some_and(|before| before <= first) {
            return Ok(Vec::new());
        }
        range.from = Some(Histories::encode_key(&(*account, first)));
        if let Some(before) = before {
            range.to = Some(Histories::encode_key(&(*account, before)));
        }
        let runs = self.read_published().runs.clone();
        let newer = runs.range::<Histories>(&range);
        // What the table has of these blocks already is the same.
        range.to = newer.first().map(|(key, _)| key.to_vec()).or(range.to);
        let newer = newer.into_iter().rev().filter_map(|(key, value)| Some(Ok((key.into(), value?.into()))));
        let mut found = Vec::new();
        for entry in newer.chain(self.database.scan_raw::<Histories>(&range, Direction::Reverse)?) {
            if found.len() >= limit {
                break;
            }
            let (key, value) = entry?;
            let (_, height) = self.database.decode_key::<Histories>(&key)?;
            if height == first && !self.has_receipts(first)? {
                break;
            }
            let positions = self.database.decode::<Histories>(&value)?;
            found.extend(positions.into_iter().rev().map(|position| (height, position)));
        }
        Ok(found)
    }

    /// The same oldest first, from a height on.
    ///
    /// # Errors
    /// The disk fails.
    pub fn history_from(
        &self,
        account: &AccountId,
        from: Height,
        limit: usize,
    ) -> Result<Vec<(Height, u32)>, StorageError> {
        self.check_histories()?;
        let mut range = KeyRange::prefix(&codec::encode(account));
        let first = self.origin_height()?;
        range.from = Some(Histories::encode_key(&(*account, from.max(first))));
        let runs = self.read_published().runs.clone();
        let mut found = Vec::new();
        for entry in runs.over::<Histories, _>(&range, self.database.scan_raw::<Histories>(&range, Direction::Forward)?)
        {
            let (key, value) = entry?;
            let (_, height) = self.database.decode_key::<Histories>(&key)?;
            if height == first && !self.has_receipts(first)? {
                continue;
            }
            found.extend(self.database.decode::<Histories>(&value)?.into_iter().map(|position| (height, position)));
            if found.len() >= limit {
                break;
            }
        }
        Ok(found)
    }

    /// The positions of the receipts of one block that concern an account.
    ///
    /// # Errors
    /// The disk fails.
    pub fn positions(&self, account: AccountId, height: Height) -> Result<Vec<u32>, StorageError> {
        self.check_histories()?;
        let runs = self.read_published().runs.clone();
        Ok(runs.value::<Histories>(&self.database, &(account, height))?.into_iter().flatten().collect())
    }

    /// Stores the terms of an epoch that was elected.
    ///
    /// # Errors
    /// The disk fails.
    pub fn save_epoch(&self, terms: &EpochTerms) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        writes.put::<Epochs>(&self.database, &terms.epoch(), terms)?;
        self.database.write(writes, Durability::Process)
    }

    /// Notes why the election of an epoch failed.
    ///
    /// # Errors
    /// The disk fails.
    pub fn save_election_failure(&self, epoch: Epoch, reason: &str) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        writes.put::<ElectionFailures>(&self.database, &epoch, &reason.to_owned())?;
        self.database.write(writes, Durability::Process)
    }

    /// Why the election of an epoch failed; none if it did not, or if it was not executed here.
    ///
    /// # Errors
    /// The disk fails.
    pub fn election_failure(&self, epoch: Epoch) -> Result<Option<String>, StorageError> {
        self.database.get::<ElectionFailures>(&epoch)
    }

    /// Deletes the terms of an epoch of which the chain has no block, and will have none.
    ///
    /// # Errors
    /// The disk fails.
    pub fn forget_epoch(&self, epoch: Epoch) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        writes.delete::<Epochs>(&self.database, &epoch)?;
        writes.delete::<ElectionFailures>(&self.database, &epoch)?;
        self.database.write(writes, Durability::Process)
    }

    /// The terms of an epoch, if it has been elected here.
    ///
    /// # Errors
    /// The disk fails.
    pub fn epoch(&self, epoch: Epoch) -> Result<Option<EpochTerms>, StorageError> {
        self.database.get::<Epochs>(&epoch)
    }

    /// The terms of the epoch that followed one: the next, or that of a recovery, whose number is far higher.
    ///
    /// # Errors
    /// The disk fails.
    pub fn epoch_after(&self, epoch: Epoch) -> Result<Option<EpochTerms>, StorageError> {
        let from = epoch.checked_add(1).map(|next| Epochs::encode_key(&next));
        let range = KeyRange { from, ..KeyRange::default() };
        let next = self.database.scan::<Epochs>(&range, Direction::Forward)?.next().transpose()?;
        Ok(next.map(|(_, terms)| terms))
    }

    /// Stores a quorum of attestations.
    ///
    /// # Errors
    /// The disk fails.
    pub fn save_attested(&self, certificate: &AttestationCertificate) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        writes.put::<Attestations>(&self.database, &certificate.attestation.height, certificate)?;
        self.database.write(writes, Durability::Process)
    }

    /// The attestations of a height.
    ///
    /// # Errors
    /// The disk fails.
    pub fn attested(&self, height: Height) -> Result<Option<AttestationCertificate>, StorageError> {
        self.database.get::<Attestations>(&height)
    }

    /// The attestations of the lowest height that has them, at or above a height.
    ///
    /// # Errors
    /// The disk fails.
    pub fn attested_from(&self, height: Height) -> Result<Option<AttestationCertificate>, StorageError> {
        let range = KeyRange { from: Some(Attestations::encode_key(&height)), ..KeyRange::default() };
        let first = self.database.scan::<Attestations>(&range, Direction::Forward)?.next();
        Ok(first.transpose()?.map(|(_, certificate)| certificate))
    }

    /// The attestations of the newest height that has them.
    ///
    /// # Errors
    /// The disk fails.
    pub fn newest_attested(&self) -> Result<Option<AttestationCertificate>, StorageError> {
        let newest = self.database.scan::<Attestations>(&KeyRange::default(), Direction::Reverse)?.next();
        Ok(newest.transpose()?.map(|(_, certificate)| certificate))
    }

    /// The batches that were ordered within the last window, each with the time until which it must be
    /// remembered, for the agreement to begin with.
    ///
    /// # Errors
    /// The disk fails.
    pub fn ordered_batches(&self) -> Result<Vec<(Digest, Timestamp)>, StorageError> {
        let now = self.head().timestamp;
        let mut ordered = Vec::new();
        for entry in self.database.scan::<Blocks>(&KeyRange::default(), Direction::Reverse)? {
            let (_, block) = entry?;
            let remember_until = block.timestamp.saturating_add(BATCH_WINDOW_MILLISECONDS);
            if remember_until <= now {
                break;
            }
            ordered.extend(block.batches.iter().map(|digest| (*digest, remember_until)));
        }
        Ok(ordered)
    }
}
