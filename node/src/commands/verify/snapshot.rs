//! The state that a chain had earlier, from a snapshot that this node wrote for those who join.

use super::replay::{Replay, Scratch};
use super::{Stored, said};
use std::path::Path;
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::{ChainStore, StorageError};
use syndic_types::codec::{self, List, Version};
use syndic_types::numbers::Height;
use syndic_types::snapshot::{PART_BYTES_MAX, Snapshot};

/// The oldest snapshot from which blocks can be executed again, and its height. `begins` is where the chain does.
///
/// # Errors
/// The disk fails.
pub(super) fn oldest(stored: &Stored<'_>, begins: Height) -> Result<Option<(Height, Replay)>, RunError> {
    let head = stored.store.head().height;
    for (height, directory) in syndic_node_core::chain::snapshots::listed(&stored.config.data) {
        if let Some(height) = height.filter(|height| (begins..head).contains(height))
            && let Some(replay) = read(stored, &directory, height)?
        {
            return Ok(Some((height, replay)));
        }
    }
    Ok(None)
}

/// Reads a snapshot, if it is whole and of the state that a quorum attested: the process may have ended while it wrote.
fn read(stored: &Stored<'_>, directory: &Path, height: Height) -> Result<Option<Replay>, RunError> {
    let store = &stored.store;
    let (block, next) = (store.block(height).map_err(said)?, store.block(height.saturating_add(1)).map_err(said)?);
    let (Some(block), Some(next), Some(attested)) = (block, next, store.attested(height).map_err(said)?) else {
        return Ok(None);
    };
    let Some(terms) = store.epoch(next.epoch).map_err(said)?.filter(|terms| terms.after == height) else {
        return Ok(None);
    };
    let skip = |cause: &str| {
        eprintln!("warning: skipped the snapshot {}, which is {cause}; delete that directory", directory.display());
        Ok(None)
    };
    let Some(files) = store.exported(directory, height)? else { return skip("incomplete or damaged") };
    // The import checks the parts against the attested root. It does not need the proof of the validators.
    let snapshot = Snapshot {
        version: Version,
        block,
        present: terms.clone(),
        next: terms.clone(),
        steps: List::new(),
        attested,
        subtrees: List::try_from(files.subtrees.clone()).map_err(said)?,
        id_parts: files.id_parts,
        block_parts: files.block_parts,
    };
    let part = |number| {
        let bytes = files.part(number)?.unwrap_or_default();
        codec::decode(&bytes, PART_BYTES_MAX).map_err(|error| store.damaged(error.to_string()))
    };
    let scratch = Scratch::new(stored)?;
    match ChainStore::adopt(&scratch.0, snapshot.block.chain, &snapshot, part, |_| {}) {
        Ok(()) => Replay::new(scratch, &stored.genesis, EpochInForce::of(terms).map_err(said)?).map(Some),
        Err(StorageError::Damaged { cause, .. }) => skip(&format!("damaged ({cause})")),
        Err(error) => Err(error.into()),
    }
}
