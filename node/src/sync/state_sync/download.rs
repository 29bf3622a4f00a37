//! The download of a snapshot's parts into a directory, where they survive a restart.

use super::incoming::{Incoming, UNCOUNTED_BYTES_MAX, is_elsewhere};
use super::{FROM_BACKUP, ID_PARTS_MAX, Joining, PAUSE, PROGRESS_EVERY, SAY_EVERY, progress};
use futures::StreamExt;
use std::ops::Range;
use std::path::Path;
use std::sync::PoisonError;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use syndic_node_core::chain::demand::{HOLD_MAX, LEASE};
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::part_path;
use syndic_types::codec;
use syndic_types::message::{ANSWER_BYTES_MAX, ASKED_PARTS_MAX, Request, Response};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use syndic_types::snapshot::{PART_BYTES_MAX, SUBTREES, Snapshot};
use tokio::time::Instant;

/// The file that has a download's source and snapshot.
const OFFER: &str = "offer";
/// Requests for parts that are answered at once.
const REQUESTS_AT_ONCE: usize = 6;
/// Parts that are asked for together are of one kind.
const _: () = assert!(SUBTREES.is_multiple_of(ASKED_PARTS_MAX));
/// Parts with ids or blocks that are fetched beside the state; the others wait for all of it, which counts the ids.
const PARTS_BESIDE_STATE: usize = REQUESTS_AT_ONCE * ASKED_PARTS_MAX;
/// However large these are, they have room before any id is counted.
const _: () = assert!((PARTS_BESIDE_STATE * PART_BYTES_MAX) as u64 <= UNCOUNTED_BYTES_MAX);
/// How often a part is asked for from all peers before another snapshot is looked for.
const ROUNDS: u32 = 5;
/// A round that brings so many bytes does not count: the link is slow, and the parts are large.
const ROUND_BYTES_MIN: u32 = 1024 * 1024;
/// Each byte that it gives adds so much to its turn: large parts come in several answers.
const TURN_PER_BYTE: Duration = Duration::from_micros(1);
/// How long a peer has for parts that are asked for together, and how often that doubles for one that was late: then it is more than
/// the network waits for an answer.
pub(super) const TURN: Duration = Duration::from_secs(2);
const TURN_DOUBLINGS_MAX: u32 = 3;
/// A download that stalls is waited for as long as its bytes would take again at 4 MB/s, up to the source's lease.
const PATIENCE_PER_BYTE: Duration = Duration::from_nanos(250);

/// The source and the snapshot of a directory's download. The snapshot is not verified.
pub(super) fn offer_in(directory: &Path) -> Option<(PublicKey, Box<Snapshot>)> {
    codec::decode(&std::fs::read(directory.join(OFFER)).ok()?, 2 * ANSWER_BYTES_MAX).ok()
}

/// Writes a file whole or not at all: what is there is not fetched again.
fn write(path: &Path, bytes: &[u8]) -> Result<(), RunError> {
    let new = path.with_extension("new");
    let written = std::fs::write(&new, bytes).and_then(|()| std::fs::rename(&new, path));
    written.map_err(|error| {
        said(format!(
            "{}: {error}; state sync needs room for the snapshot twice: make room, or {FROM_BACKUP}",
            path.display()
        ))
    })
}

impl Joining<'_> {
    /// Fetches all parts that are not there; `false` if the peers no longer have them.
    pub(super) async fn fetch(
        &self,
        source: &PublicKey,
        snapshot: &Snapshot,
        directory: &Path,
    ) -> Result<bool, RunError> {
        let (begun, done) = (Instant::now(), AtomicU32::new(0));
        Self::begin_with(source, snapshot, directory)?;
        let (incoming, total) = (Incoming::new(self.uncounted_bytes_max), snapshot.parts());
        let say = |done: u32| {
            let (height, names) = (snapshot.block.height, self.present().into_iter().map(|(_, name)| name));
            let names = names.collect::<Vec<_>>().join(", ");
            // Parts of an earlier process tell nothing of the pace.
            let kept = incoming.kept_parts().min(done);
            let (fetched, wanted, elapsed) = (done - kept, total.saturating_sub(kept), begun.elapsed());
            let mut left = progress::left(fetched, wanted, elapsed);
            if elapsed > LEASE && progress::rest(fetched, wanted, elapsed) > Some(HOLD_MAX) {
                left += &format!(
                    "; at this rate it cannot finish, because peers keep a snapshot for 7 days: {FROM_BACKUP}"
                );
            }
            let text = format!("fetched {done} of {total} parts of the snapshot of block {height} from {names}{left}");
            self.progress.say(PROGRESS_EVERY, text);
        };
        say(0);
        let beside_state = total.min((SUBTREES + PARTS_BESIDE_STATE) as u32);
        for numbers in [0..beside_state, beside_state..total] {
            let parts = futures::stream::iter(numbers.step_by(ASKED_PARTS_MAX)).map(|first| {
                let (done, say, incoming) = (&done, &say, &incoming);
                let wanted = first..total.min(first.saturating_add(ASKED_PARTS_MAX as u32));
                async move {
                    let count = wanted.len() as u32;
                    let are_there = self.parts(source, snapshot, wanted, directory, incoming).await?;
                    say(done.fetch_add(count, Ordering::Relaxed) + count);
                    Ok::<bool, RunError>(are_there)
                }
            });
            let mut parts = parts.buffer_unordered(REQUESTS_AT_ONCE);
            while let Some(are_there) = parts.next().await {
                if !are_there? {
                    return Ok(false);
                }
                // Parts that are there already are checked without any wait.
                tokio::task::yield_now().await;
            }
            if u64::from(snapshot.id_parts.saturating_sub(ID_PARTS_MAX)) > incoming.key_parts() {
                self.shun(source, "its snapshot has too many parts");
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Ids and blocks are checked as a whole, at the end: what an earlier source gave of them does not go with those of this one.
    /// Of other snapshots nothing stays: each takes as much as the state, and who never gives all of one may offer the next.
    pub(super) fn begin_with(source: &PublicKey, snapshot: &Snapshot, directory: &Path) -> Result<(), RunError> {
        if let Some(Ok(all)) = directory.parent().map(std::fs::read_dir) {
            for other in all.flatten().filter(|other| other.path() != directory) {
                let _ = std::fs::remove_dir_all(other.path());
            }
        }
        if offer_in(directory).is_some_and(|(noted, _)| noted == *source) {
            return Ok(());
        }
        // The names of parts are in the order of their numbers.
        let first = part_path(directory, SUBTREES as u32);
        let files = std::fs::read_dir(directory).into_iter().flatten().flatten().map(|file| file.path());
        for path in files.filter(|path| *path >= first) {
            let _ = std::fs::remove_file(path);
        }
        write(&directory.join(OFFER), &codec::encode(&(*source, snapshot.clone())))
    }

    /// Fetches consecutive parts of one kind; `false` if the peers no longer have them.
    pub(super) async fn parts(
        &self,
        source: &PublicKey,
        snapshot: &Snapshot,
        mut wanted: Range<u32>,
        directory: &Path,
        incoming: &Incoming,
    ) -> Result<bool, RunError> {
        let is_there = |number: u32| {
            std::fs::read(part_path(directory, number)).is_ok_and(|bytes| incoming.admits(&bytes, snapshot, number))
        };
        while !wanted.is_empty() && is_there(wanted.start) {
            wanted.start += 1;
            incoming.count_kept();
        }
        let turn = wanted.start as usize / ASKED_PARTS_MAX;
        let (mut rounds, mut moved) = (0, Instant::now());
        while rounds < ROUNDS || self.waits_for(source, snapshot.block.height, incoming, moved).await {
            let mut peers = self.peers();
            // What the state alone can't check comes from whom it is checked by at the end.
            if wanted.start as usize >= snapshot.subtrees.len() {
                peers.retain(|peer| peer == source);
            }
            let first = turn % peers.len().max(1);
            peers.rotate_left(first);
            peers.sort_by_cached_key(|peer| self.lateness(peer));
            let mut bytes = 0;
            for peer in peers {
                bytes += self.turn((&peer, peer == *source), snapshot, &mut wanted, directory, incoming).await?;
            }
            if wanted.is_empty() {
                return Ok(true);
            }
            // Without its source a snapshot can't be whole. What there is of the state serves the next one that offers it.
            if self.shunned.lock().unwrap_or_else(PoisonError::into_inner).contains(source) {
                break;
            }
            if bytes < ROUND_BYTES_MIN {
                rounds += 1;
                tokio::time::sleep(PAUSE).await;
            } else {
                moved = Instant::now();
            }
        }
        Ok(false)
    }

    /// Whether a stalled download is worth waiting for: its source may only be restarting.
    async fn waits_for(&self, source: &PublicKey, height: Height, incoming: &Incoming, moved: Instant) -> bool {
        let patience = PATIENCE_PER_BYTE.mul_f64(incoming.bytes() as f64).min(LEASE);
        let Some(left) = patience.checked_sub(moved.elapsed()) else { return false };
        let text =
            format!("the download of the snapshot of block {height} has stalled; waiting {} s more", left.as_secs());
        self.progress.say(SAY_EVERY, text);
        self.has_snapshot(source, height).await != Some(false)
    }

    /// Fetches parts from one peer until it has no more or is late; gives their bytes.
    async fn turn(
        &self,
        from: (&PublicKey, bool),
        snapshot: &Snapshot,
        wanted: &mut Range<u32>,
        directory: &Path,
        incoming: &Incoming,
    ) -> Result<u32, RunError> {
        let (begun, lateness, mut bytes) = (Instant::now(), self.lateness(from.0), 0u32);
        let turn = TURN * (1 << lateness);
        while !Range::is_empty(wanted) {
            let has_time = begun.elapsed() < turn + TURN_PER_BYTE * bytes;
            let some = tokio::time::timeout(turn, self.some_parts(from, snapshot, wanted, directory, incoming));
            let Some(some) = (if has_time { some.await.ok() } else { None }) else {
                let doubled = TURN_DOUBLINGS_MAX.min(lateness + 1);
                self.late.lock().unwrap_or_else(PoisonError::into_inner).insert(*from.0, doubled);
                break;
            };
            let Some(more) = some? else { break };
            bytes = bytes.saturating_add(u32::try_from(more).unwrap_or(u32::MAX));
        }
        Ok(bytes)
    }

    pub(super) fn lateness(&self, peer: &PublicKey) -> u32 {
        self.late.lock().unwrap_or_else(PoisonError::into_inner).get(peer).copied().unwrap_or_default()
    }

    /// Fetches the first of some parts, as many as a peer gives at once, who may be the source; gives their bytes, unless it has
    /// no more to give.
    async fn some_parts(
        &self,
        (peer, is_source): (&PublicKey, bool),
        snapshot: &Snapshot,
        wanted: &mut Range<u32>,
        directory: &Path,
        incoming: &Incoming,
    ) -> Result<Option<usize>, RunError> {
        let (height, first, count) = (snapshot.block.height, wanted.start, wanted.len() as u32);
        let answer = self.network.request(peer, Request::SnapshotParts { height, first, count }).await;
        let Ok(Response::SnapshotParts(parts)) = answer else { return Ok(None) };
        for (number, bytes) in wanted.clone().zip(&parts) {
            let is_elsewhere = is_elsewhere(bytes, snapshot, number);
            if is_elsewhere && !is_source {
                // Whether that is true shows at the end, and then the source answers for it.
                return Ok(None);
            }
            if !is_elsewhere && !incoming.admits(bytes, snapshot, number) {
                self.shun(peer, &format!("its part {number} does not belong to the snapshot that a quorum attested"));
                return Ok(None);
            }
            write(&part_path(directory, number), bytes)?;
            wanted.start = number.saturating_add(1);
        }
        // What was not asked for earns no time.
        Ok((!parts.is_empty()).then(|| parts.iter().take(count as usize).map(|part| part.len()).sum()))
    }

    /// Whether a peer has the snapshot of a height, if it answers. Asking also makes it keep that.
    pub(super) async fn has_snapshot(&self, peer: &PublicKey, height: Height) -> Option<bool> {
        match self.network.request(peer, Request::SnapshotParts { height, first: 0, count: 1 }).await {
            Ok(Response::SnapshotParts(parts)) => Some(!parts.is_empty()),
            _ => None,
        }
    }
}
