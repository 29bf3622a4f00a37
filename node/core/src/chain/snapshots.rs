//! Snapshots that this node has for those who join: the state after an epoch's last block, written now and then.
//!
//! - the executor waits only until the state is held fast; writing it goes on beside the next blocks;
//! - two are kept; a new one replaces the older, unless a peer is downloading that (`demand.rs`);
//! - a restart keeps the newest one that can be served, because no other is made while the chain waits for a validator that
//!   needs one, and one that a peer has begun to download;
//! - none is written, and nothing is left of one that was begun, where the disk has little room: votes come first.

use crate::chain::demand::Demand;
use crate::chain::epoch_proofs;
use crate::process::fd_limit::SNAPSHOTS_MAX;
use crate::process::free_space::free_bytes;
use std::fs::DirEntry;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;
use syndic_storage::{ChainStore, SnapshotFiles, StorageError};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::{List, Version};
use syndic_types::message::ANSWER_BYTES_MAX;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::signature::PublicKey;
use syndic_types::snapshot::Snapshot;
use tokio::time::Instant;

/// Where they lie in a data directory.
const SNAPSHOTS: &str = "snapshots";
/// The file in a snapshot's directory that says that a peer has asked for its parts.
const REQUESTED: &str = "requested";
/// What stays free on the disk beside a snapshot, in bytes.
const FREE_MIN: u64 = 1024 * 1024 * 1024;
/// What the way from the genesis may have, in encoded bytes: a snapshot without its parts is one answer, of which most of the
/// rest is left to terms and roots.
const STEPS_BYTES_MAX: usize = ANSWER_BYTES_MAX / 4 * 3;

/// The snapshots of a node.
pub struct Snapshots {
    directory: PathBuf,
    /// How often one is written at most; never if zero.
    every: Duration,
    begun: Mutex<Option<Instant>>,
    taken: Mutex<Vec<Arc<SnapshotFiles>>>,
    /// The newest one with its proof, once that was put together.
    proven: Mutex<Option<Snapshot>>,
    /// Who writes one, or did.
    writing: Mutex<Option<JoinHandle<()>>>,
    is_ending: AtomicBool,
    demand: Demand,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// What lies where a data directory has its snapshots, whole or not, ascending by the height that its name says.
pub fn listed(data: &Path) -> Vec<(Option<Height>, PathBuf)> {
    let height = |entry: &DirEntry| entry.file_name().to_str()?.parse().ok().map(Height::new);
    let entries = std::fs::read_dir(data.join(SNAPSHOTS)).into_iter().flatten().flatten();
    let mut found: Vec<_> = entries.map(|entry| (height(&entry), entry.path())).collect();
    found.sort_unstable();
    found
}

impl Snapshots {
    /// Takes over the newest whole snapshot of an earlier process, and deletes the rest. If no quorum has attested that one, the
    /// one before it stays too: the missing attestation may be that of the validator that needs a snapshot. So does one
    /// that a peer may still be downloading.
    pub fn open(data: &Path, every: Duration, store: &ChainStore) -> Self {
        let mut taken = Vec::new();
        let (mut has_attested, demand) = (false, Demand::default());
        for (height, path) in listed(data).into_iter().rev() {
            let is_requested = path.join(REQUESTED).exists();
            let has_place = taken.len() < SNAPSHOTS_MAX && !every.is_zero();
            let wanted = height.filter(|_| has_place && (is_requested || !has_attested));
            // One that can't be read serves nobody either.
            if let Some(files) = wanted.and_then(|height| store.exported(&path, height).ok()?) {
                has_attested |= matches!(store.attested(files.head.height), Ok(Some(_)));
                if is_requested {
                    demand.note(None, files.head.height);
                }
                taken.insert(0, Arc::new(files));
            } else if let Err(error) = std::fs::remove_dir_all(&path) {
                tracing::warn!("{}: failed to delete an old snapshot: {error}", path.display());
            }
        }
        Self {
            directory: data.join(SNAPSHOTS),
            every,
            begun: Mutex::default(),
            taken: Mutex::new(taken),
            proven: Mutex::default(),
            writing: Mutex::default(),
            is_ending: AtomicBool::new(false),
            demand,
        }
    }

    /// The last block of an epoch was executed: begins a snapshot if it is time for one and the last is finished. Returns
    /// when later blocks do not show in it any more.
    pub fn epoch_ended(self: &Arc<Self>, store: &Arc<ChainStore>) {
        if lock(&self.writing).as_ref().is_some_and(|thread| !thread.is_finished()) {
            return;
        }
        {
            let mut begun = lock(&self.begun);
            if self.every.is_zero() || begun.is_some_and(|begun| begun.elapsed() < self.every) {
                return;
            }
            *begun = Some(Instant::now());
        }
        let (this, store) = (Arc::clone(self), Arc::clone(store));
        let (held, is_held) = std::sync::mpsc::sync_channel(1);
        let write = move || match this.write(&store, || {
            let _ = held.send(());
        }) {
            Ok(Some(height)) => tracing::debug!(height = height.get(), "wrote a snapshot for state sync"),
            Ok(None) => tracing::debug!("skipped a snapshot: peers are downloading both earlier ones"),
            Err(_) if this.is_ending() => {}
            Err(error) => tracing::warn!("failed to write a snapshot: {error}"),
        };
        if let Ok(thread) = crate::process::host::spawn("snapshot", Box::new(write)) {
            *lock(&self.writing) = Some(thread);
            // It ends without a word if the disk fails before that.
            let _ = is_held.recv();
        }
    }

    fn is_ending(&self) -> bool {
        self.is_ending.load(Ordering::Relaxed)
    }

    /// Gives up the snapshot that is being written, and returns when nobody writes any more: the process must not end while
    /// the storage engine is in use.
    pub fn end(&self) {
        self.is_ending.store(true, Ordering::Relaxed);
        let writing = lock(&self.writing).take();
        // A panic in it concerned a snapshot only.
        let _ = writing.map(JoinHandle::join);
    }

    fn has_room(&self) -> std::io::Result<bool> {
        free_bytes(self.directory.parent().unwrap_or(&self.directory)).map(|free| free > FREE_MIN)
    }

    /// Deletes the oldest linked snapshot if disk space is low. Call it regularly: such a snapshot grows after it is written.
    pub fn make_room(&self) {
        if self.has_room().unwrap_or(true) {
            return;
        }
        let oldest = {
            let mut taken = lock(&self.taken);
            let Some(place) = taken.iter().position(|files| files.is_linked()) else { return };
            taken.remove(place)
        };
        match oldest.delete() {
            Ok(()) => tracing::warn!(height = oldest.head.height.get(), "deleted a snapshot: disk space is low"),
            Err(error) => tracing::warn!("failed to delete a snapshot: {error}"),
        }
    }

    /// Writes a snapshot and gives its height, unless peers are downloading all that it could replace.
    fn write(&self, store: &ChainStore, is_held: impl FnOnce()) -> Result<Option<Height>, StorageError> {
        let wanted = self.demand.held(store)?;
        let mut taken = lock(&self.taken);
        let replaced = match taken.iter().position(|files| !wanted.contains_key(&files.head.height)) {
            _ if taken.len() < SNAPSHOTS_MAX => None,
            Some(place) => Some(taken.remove(place)),
            None => return Ok(None),
        };
        drop(taken);
        replaced.map_or(Ok(()), |files| files.delete())?;
        let directory = self.directory.join(store.head().height.to_string());
        let goes_on = || !self.is_ending() && self.has_room().unwrap_or(false);
        match store.export(&directory, is_held, goes_on) {
            Ok(files) => {
                let height = files.head.height;
                lock(&self.taken).push(Arc::new(files));
                Ok(Some(height))
            }
            Err(error) => {
                let _ = std::fs::remove_dir_all(&directory);
                Err(error)
            }
        }
    }

    /// An encoded part of the snapshot of a height.
    ///
    /// # Errors
    /// The disk fails.
    pub fn part(&self, height: Height, number: u32) -> Result<Option<Vec<u8>>, StorageError> {
        let files = lock(&self.taken).iter().find(|files| files.head.height == height).cloned();
        files.map_or(Ok(None), |files| files.part(number))
    }

    /// Notes that a peer got parts of the snapshot of a height. Internal to Syndic's crates, as are the next two.
    #[doc(hidden)]
    pub fn note_download(&self, peer: PublicKey, height: Height) {
        self.demand.note(Some(peer), height);
        // Without the file, a restart only costs the peer its download.
        let _ = std::fs::File::create_new(self.directory.join(height.to_string()).join(REQUESTED));
    }

    /// Notes that a peer got the blocks after a height.
    #[doc(hidden)]
    pub fn note_replay(&self, peer: PublicKey, after: Height) {
        self.demand.note(Some(peer), after);
    }

    /// How many milliseconds of history peers that are catching up still need.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn history_needed(&self, store: &ChainStore) -> Result<u64, StorageError> {
        Ok(self.demand.held(store)?.into_values().max().unwrap_or(0))
    }

    /// The newest snapshot with what proves it.
    ///
    /// # Errors
    /// The disk fails.
    pub fn newest(&self, store: &ChainStore) -> Result<Option<Snapshot>, StorageError> {
        let taken: Vec<_> = lock(&self.taken).iter().rev().cloned().collect();
        // Who began with an older one could not get the blocks that follow it here.
        let first = store.origin()?.map_or(Height::ZERO, |origin| origin.height);
        for files in taken.into_iter().filter(|files| files.head.height >= first) {
            let known = lock(&self.proven).clone().filter(|known| known.block.height == files.head.height);
            if known.is_some() {
                return Ok(known);
            }
            match proven(store, &files)? {
                Proof::Whole(snapshot) => {
                    *lock(&self.proven) = Some((*snapshot).clone());
                    return Ok(Some(*snapshot));
                }
                Proof::NotYet => {}
                Proof::TooLong => {
                    tracing::warn!(
                        "this node cannot serve state sync: the validator set has changed so often that the \
                         epoch-change proof from the genesis is too long; new nodes must set `begin = \"genesis\"` or \
                         restore a backup"
                    );
                    lock(&self.taken).retain(|other| other.head.height != files.head.height);
                    // Whoever asks at the same time may have done it.
                    let _ = files.delete();
                }
            }
        }
        Ok(None)
    }
}

/// What proves a snapshot.
enum Proof {
    Whole(Box<Snapshot>),
    /// No quorum has attested it so far.
    NotYet,
    /// The way from the genesis to its validators has more steps than a snapshot can carry.
    TooLong,
}

/// Puts the proof of a snapshot together.
fn proven(store: &ChainStore, files: &SnapshotFiles) -> Result<Proof, StorageError> {
    let epoch = files.head.epoch;
    let (Some(attested), Some(block)) = (store.attested(files.head.height)?, store.block(files.head.height)?) else {
        return Ok(Proof::NotYet);
    };
    let (Some(present), Some(next)) = (store.epoch(epoch)?, store.epoch(epoch.saturating_add(1))?) else {
        return Ok(Proof::NotYet);
    };
    let mut steps = Vec::new();
    if epoch > Epoch::ZERO {
        // The operators named the validators of an epoch that begins with a recovery: no quorum's word leads to them.
        let is_named = |named: &AttestationCertificate| named.attestation.next_terms == Some(present.digest());
        let Some(named) = store.attested(present.after)?.filter(is_named) else { return Ok(Proof::NotYet) };
        let Some(way) = epoch_proofs::since(store, Epoch::ZERO, &named, STEPS_BYTES_MAX)? else {
            return Ok(Proof::NotYet);
        };
        if !way.is_whole {
            return Ok(Proof::TooLong);
        }
        steps = way.steps;
        steps.push(epoch_proofs::step_to(&present, named));
    }
    let Ok(steps) = List::try_from(steps) else { return Ok(Proof::TooLong) };
    let Ok(subtrees) = List::try_from(files.subtrees.clone()) else { return Ok(Proof::NotYet) };
    let (id_parts, block_parts) = (files.id_parts, files.block_parts);
    let snapshot =
        Snapshot { version: Version, block, present, next, steps, attested, subtrees, id_parts, block_parts };
    Ok(Proof::Whole(Box::new(snapshot)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{config, found};

    #[test]
    fn no_snapshot_begins_while_the_last_is_unfinished() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let genesis = crate::keys::identity::read_genesis(&config(directory.path())).unwrap();
        let store = Arc::new(ChainStore::open(directory.path(), &genesis).unwrap().0);
        let snapshots = Arc::new(Snapshots::open(directory.path(), Duration::from_secs(1), &store));
        let (finish, wait) = std::sync::mpsc::channel::<()>();
        *lock(&snapshots.writing) = Some(std::thread::spawn(move || wait.recv().unwrap()));
        snapshots.epoch_ended(&store);
        assert!(lock(&snapshots.begun).is_none() && listed(directory.path()).is_empty());
        finish.send(()).unwrap();
        snapshots.end();
    }

    #[test]
    fn nobody_reads_the_state_for_a_snapshot_once_the_node_has_ended() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let genesis = crate::keys::identity::read_genesis(&config(directory.path())).unwrap();
        let store = Arc::new(ChainStore::open(directory.path(), &genesis).unwrap().0);
        let snapshots = Arc::new(Snapshots::open(directory.path(), Duration::from_secs(1), &store));
        snapshots.epoch_ended(&store);
        snapshots.end();
        assert_eq!(Arc::strong_count(&store), 1);
    }

    #[test]
    fn a_whole_snapshot_outlasts_a_restart_and_one_that_was_begun_does_not() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let genesis = crate::keys::identity::read_genesis(&config(directory.path())).unwrap();
        let (store, _) = ChainStore::open(directory.path(), &genesis).unwrap();
        let [whole, begun] = ["snapshots/0", "snapshots/9"].map(|name| directory.path().join(name));
        store.export(&whole, || {}, || true).unwrap();
        std::fs::create_dir(&begun).unwrap();
        let snapshots = Snapshots::open(directory.path(), Duration::from_secs(1), &store);
        assert!(snapshots.part(Height::ZERO, 0).unwrap().is_some() && !begun.exists());
        Snapshots::open(directory.path(), Duration::ZERO, &store);
        assert!(!whole.exists(), "who is to have none has none");
    }

    #[test]
    fn a_restart_keeps_the_snapshot_before_one_that_is_not_attested() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let genesis = crate::keys::identity::read_genesis(&config(directory.path())).unwrap();
        let (store, _) = ChainStore::open(directory.path(), &genesis).unwrap();
        // Oldest first. Each name parses as the height of the genesis block, which nobody attests.
        let paths = ["snapshots/0", "snapshots/00", "snapshots/000"].map(|name| directory.path().join(name));
        for path in &paths {
            store.export(path, || {}, || true).unwrap();
        }
        Snapshots::open(directory.path(), Duration::from_secs(1), &store);
        assert_eq!(paths.map(|path| path.exists()), [false, true, true]);
    }
}
