//! Startup recovery: reads and verifies the consensus state on disk, for the `Simplex` core to resume from.

use std::collections::BTreeMap;
use syndic_consensus::agreement::{BatchInfo, Recovered};
use syndic_node_core::process::clock;
use syndic_storage::{BatchStore, ChainStore, JournalContent, JournalError, RecoveredPromises, StorageError};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::validator_set::ValidatorSet;

/// Converts a stored batch's metadata to the form that the core takes.
pub fn known_batch(digest: Digest, info: &syndic_storage::BatchInfo) -> BatchInfo {
    let syndic_storage::BatchInfo { author, created, epoch, bytes } = *info;
    BatchInfo { digest, author, created, epoch, bytes }
}

/// An author's batches that no block has listed, oldest first.
fn unlisted(recovered: &Recovered, author: InstitutionCode) -> Vec<&BatchInfo> {
    let own = recovered.batches.iter().filter(|batch| batch.author == author);
    let mut unlisted: BTreeMap<Digest, &BatchInfo> = own.map(|batch| (batch.digest, batch)).collect();
    recovered.ordered.iter().for_each(|(digest, _)| _ = unlisted.remove(digest));
    let mut oldest_first = Vec::from_iter(unlisted.into_values());
    oldest_first.sort_by_key(|batch| batch.created);
    oldest_first
}

/// Those of them that no block can list from `epoch` on.
pub(super) fn expired_batches(recovered: &Recovered, author: InstitutionCode, epoch: Epoch) -> Vec<Digest> {
    let expired = unlisted(recovered, author).into_iter().filter(|batch| epoch.since(batch.epoch) > 1);
    expired.map(|batch| batch.digest).collect()
}

/// The others.
pub(super) fn live_batches(recovered: &Recovered, author: InstitutionCode, epoch: Epoch) -> Vec<Digest> {
    let live = unlisted(recovered, author).into_iter().filter(|batch| epoch.since(batch.epoch) <= 1);
    live.map(|batch| batch.digest).collect()
}

/// Why the state on disk cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum RecoverError {
    /// The disk fails.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The journal is damaged.
    #[error(transparent)]
    Journal(#[from] JournalError),
    /// The newest attestation certificate is damaged.
    #[error(
        "the newest stored attestation certificate is invalid, so the chain is damaged; move the chain directory aside \
         and restart the node to fetch it again"
    )]
    Attested,
    /// The chain's head block is missing.
    #[error(
        "the chain's last block {0} is missing, so the chain is damaged; move the chain directory aside and restart \
         the node to fetch it again"
    )]
    NoHead(Height),
}

/// Reads the core's starting state from the chain store, the batch store and the journal. An observer has no journal.
///
/// # Errors
/// The disk fails, or the stored data is damaged.
pub fn recover(
    genesis: &Genesis,
    set: &ValidatorSet,
    store: &ChainStore,
    batches: &BatchStore,
    journal: Option<JournalContent>,
) -> Result<Recovered, RecoverError> {
    let head = store.head();
    let last_final = match head.height {
        Height::ZERO => Block::genesis(set.chain(), genesis.created),
        height => store.block(height)?.ok_or(RecoverError::NoHead(height))?,
    };
    let last_final_digest = last_final.digest();
    let mut recovered = Recovered::genesis(set.chain(), genesis.created);
    recovered.last_final = last_final;
    recovered.last_final_digest = last_final_digest;
    recovered.ordered = store.ordered_batches()?;
    let newest = store.newest_attested()?;
    // At the start of an epoch, the newest certificate still belongs to the previous one.
    let newest = newest.filter(|certificate| certificate.attestation.epoch == set.epoch());
    recovered.attested =
        newest.map(|certificate| certificate.verify(set)).transpose().map_err(|_| RecoverError::Attested)?;
    let since = clock::now().saturating_sub(BATCH_WINDOW_MILLISECONDS);
    let held = batches.recent(since)?;
    recovered.batches = held.into_iter().map(|(digest, info)| known_batch(digest, &info)).collect();
    if let Some(journal) = journal {
        recall(&mut recovered, journal.verify(set)?);
    }
    Ok(recovered)
}

/// Adds the journal's records of one epoch to `recovered`.
pub fn recall(recovered: &mut Recovered, journal: RecoveredPromises) {
    let RecoveredPromises { promises, certificates, blocks, starts, forgotten_below, stopped } = journal;
    recovered.promises = promises;
    recovered.certificates = certificates;
    recovered.blocks = blocks;
    recovered.starts = starts;
    recovered.forgotten_below = forgotten_below;
    recovered.stopped = stopped.or(recovered.stopped.take());
}
