//! The state that a chain had earlier, from a snapshot that this node wrote for those who join.

use super::replay::Replay;
use super::{Stored, said};
use std::collections::{BTreeMap, HashSet};
use std::path::Path;
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::{IdDigests, part_path};
use syndic_types::codec::{self, ENCODED_BYTES_MAX};
use syndic_types::numbers::Height;
use syndic_types::snapshot::{PART_BYTES_MAX, SnapshotPart};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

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
    let Some((entries, ids)) = read_parts(directory) else { return Ok(None) };
    let replay = Replay::new(entries, ids, EpochInForce::of(terms).map_err(said)?, &block);
    Ok((replay.root() == attested.attestation.state_root).then_some(replay))
}

/// The state, and the executed ids that are not expired; nothing if a part is damaged or ids are missing.
fn read_parts(directory: &Path) -> Option<(BTreeMap<StateKey, StateValue>, HashSet<TransactionId>)> {
    let (mut entries, mut ids) = (BTreeMap::new(), HashSet::new());
    let (mut committed, mut found) = (IdDigests::default(), IdDigests::default());
    let paths = (0u32..).map(|number| part_path(directory, number)).take_while(|path| path.exists());
    for path in paths {
        let part: SnapshotPart = codec::decode(&std::fs::read(path).ok()?, PART_BYTES_MAX).ok()?;
        match part {
            SnapshotPart::Entries(part) => {
                for (key, value) in &part {
                    let key: StateKey = codec::decode(key, ENCODED_BYTES_MAX).ok()?;
                    let value: StateValue = codec::decode(value, ENCODED_BYTES_MAX).ok()?;
                    committed.note(&key, &value);
                    entries.insert(key, value);
                }
            }
            SnapshotPart::Ids(part) => {
                part.iter().for_each(|(minute, id)| found.add(*minute, id));
                ids.extend(part.iter().map(|(_, id)| *id));
            }
            SnapshotPart::Blocks(_) => {}
        }
    }
    (found == committed).then_some((entries, ids))
}
