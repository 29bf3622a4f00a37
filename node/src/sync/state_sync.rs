//! Joining: a node without a chain begins with a snapshot of its peers, instead of executing everything since the genesis.
//!
//! - what a peer says of its snapshot is checked from the genesis on before anything is fetched;
//! - each part of the state is checked when it comes, whoever sent it; a peer that sends a false one is not asked again;
//! - ids and blocks are checked when all are there, and bounded until then, as is what is too much for a subtree's part;
//! - a peer that takes too long is asked after the others, and waited for longer;
//! - parts that are there stay there: a node that is killed meanwhile goes on where it was;
//! - whoever asks its API is told how far it is.

pub(crate) mod incoming;
mod progress;

use incoming::{Incoming, UNCOUNTED_BYTES_MAX, is_elsewhere};
use syndic_api::access::Access;
use syndic_api::{Listeners, Progress};
use syndic_node_core::process::host;
use syndic_node_core::process::run_error::said;

use crate::sync::resync;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_network::NetworkHandle;
use syndic_node_core::chain::members;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::node_key_rotation::OwnKey;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::{BLOCK_PARTS_MAX, ChainStore, StorageError, part_path};
use syndic_types::codec;
use syndic_types::epoch::EpochTerms;
use syndic_types::message::{ASKED_PARTS_MAX, Request, Response};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use syndic_types::snapshot::{PART_BYTES_MAX, SUBTREES, Snapshot, SnapshotPart};
use tokio::time::Instant;

/// A founder's chain that is younger than this, in milliseconds, begins with its genesis.
const NEW_CHAIN: u64 = 5 * 60 * 1000;
/// How long a founder waits for a peer that has a snapshot; who joins waits until it is admitted.
const FOUNDER_PATIENCE: Duration = Duration::from_secs(15);
/// How often it is said that nobody has answered yet.
const SAY_EVERY: Duration = Duration::from_secs(30);
/// How often progress is said.
const PROGRESS_EVERY: Duration = Duration::from_secs(2);
/// Fewer blocks than this are executed as fast.
pub(crate) const BLOCKS_MIN: u64 = 256;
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
const PAUSE: Duration = Duration::from_millis(500);
/// How long a peer has for parts that are asked for together, and how often that doubles for one that was late: then it is more than
/// the network waits for an answer.
const TURN: Duration = Duration::from_secs(2);
const TURN_DOUBLINGS_MAX: u32 = 3;
/// Each byte that it gives adds so much to its turn: large parts come in several answers.
const TURN_PER_BYTE: Duration = Duration::from_micros(1);
/// How often it is looked whether a first peer is connected.
const FIRST_PEER_PAUSE: Duration = Duration::from_millis(20);
/// How long peers that have not answered are waited for while others say that they have no snapshot.
const OTHERS_PATIENCE: Duration = Duration::from_secs(5);
/// More parts with ids no honest snapshot has: nothing attests their number.
const ID_PARTS_MAX: u32 = 1024;
/// The most parts with used keys, until the state tells their number: 8 billion keys.
const KEY_PARTS_MAX: u32 = 1 << 19;

/// Gives a data directory without a chain that of a snapshot, if the peers have one.
///
/// # Errors
/// The disk fails, or the addresses can't be used.
pub(crate) async fn join(config: &Config, identity: &Identity, access: &Arc<Access>) -> Result<(), RunError> {
    let terms = &identity.terms;
    // What an attempt left that was killed.
    end_aside(config)?;
    let is_new_chain = config.founder && clock::now().since(identity.genesis.created) < NEW_CHAIN;
    let is_there = ChainStore::is_there(&config.data)?;
    // Noted by the process that ended so that this one begins; later ones start as usual.
    let replaced_from = resync::begin(&config.data).map_err(said)?.filter(|_| is_there);
    let rejoins = replaced_from.is_some();
    if sources(config) == 0
        || terms.parameters.epoch_length == 0
        || is_there != rejoins
        || config.from_genesis && !rejoins
        || is_new_chain && !rejoins
    {
        // Of no use to a chain that goes on, and they may have filled its disk.
        let _ = std::fs::remove_dir_all(config.data.join("joining"));
        return Ok(());
    }
    let allowed = if config.is_replica() { Vec::new() } else { members::allowed_to_join(config, terms) };
    let mut own_key = OwnKey::of(config, identity, None)?;
    let listeners = Listeners::bind(access).await?;
    // What agreement says is not for a node without a chain: it waits in its queues.
    let (network, _incoming) = host::start_network(own_key.network(allowed.clone())).await.map_err(said)?;
    network.set_upstreams(config.upstreams());
    network.set_replicas(config.replicas());
    let progress = Arc::new(Progress::new("looking for a peer with a snapshot".to_owned()));
    let answering = tokio::spawn(listeners.serve_joining(progress.clone()));
    // State sync can take hours, or wait days for the institution's admission.
    crate::systemd::ready("state sync");
    let joining = Joining {
        config,
        terms,
        replaced_from,
        network: network.clone(),
        uncounted_bytes_max: UNCOUNTED_BYTES_MAX,
        shunned: Mutex::default(),
        withheld: Mutex::default(),
        late: Mutex::default(),
        highest_offer: AtomicU64::new(0),
        progress,
    };
    let mut run = std::pin::pin!(joining.run());
    let joined = loop {
        tokio::select! {
            joined = &mut run => break joined,
            key = own_key.next(&network, None), if !config.is_replica() => own_key.show(key, &network, &allowed).await,
        }
    };
    // The address must be free for the API of the running node.
    answering.abort();
    let _ = answering.await;
    network.shutdown().await;
    end_aside(config)?;
    joined
}

/// How many institutions, or on a replica upstream nodes, the configuration has addresses of.
pub(crate) fn sources(config: &Config) -> usize {
    config.peers.len() + config.upstreams().len()
}

/// Ends what a process was killed at that replaced its chain with a snapshot: the chain is back, or deleted; a node that keeps
/// everything keeps it too.
///
/// # Errors
/// Another process is about it, or the disk fails.
pub(crate) fn end_aside(config: &Config) -> Result<(), RunError> {
    if let Some(kept) = ChainStore::restore_aside(&config.data, config.keep == 0)? {
        tracing::info!(
            "{}: the chain from before the resync was moved here; the node no longer needs it",
            kept.display()
        );
    }
    Ok(())
}

struct Joining<'a> {
    config: &'a Config,
    terms: &'a EpochTerms,
    /// If there is a chain that is to be replaced: the least height of the snapshot for which that is worth it.
    replaced_from: Option<Height>,
    network: NetworkHandle,
    /// What a peer may send of ids and blocks beyond the ids that the state counts, in bytes.
    uncounted_bytes_max: u64,
    /// Who sent what is false.
    shunned: Mutex<BTreeSet<PublicKey>>,
    /// Whose snapshot of which height could not be had whole.
    withheld: Mutex<BTreeSet<(PublicKey, Height)>>,
    /// How often each peer's turn has doubled.
    late: Mutex<BTreeMap<PublicKey, u32>>,
    /// The height of the newest valid snapshot that was offered; 0 if none was.
    highest_offer: AtomicU64,
    progress: Arc<Progress>,
}

impl Joining<'_> {
    async fn run(&self) -> Result<(), RunError> {
        loop {
            let Some((source, snapshot)) = self.newest().await else {
                let cause = match Height::new(self.highest_offer.load(Ordering::Relaxed)) {
                    height if height == Height::ZERO => "no peer has a snapshot".to_owned(),
                    height if is_worth_it(height, self.replaced_from) => {
                        "no peer delivered a complete snapshot".to_owned()
                    }
                    height => format!("the peers' newest snapshot, of block {height}, is too early to save time"),
                };
                tracing::info!("{cause}: fetching the missing blocks one by one");
                let _ = std::fs::remove_dir_all(self.config.data.join("joining"));
                return Ok(());
            };
            let (height, parts) = (snapshot.block.height.get(), snapshot.parts());
            tracing::info!(height, parts, "starting state sync from a snapshot");
            let directory = self.config.data.join("joining").join(snapshot.attested.attestation.state_root.short());
            std::fs::create_dir_all(&directory).map_err(|error| said(format!("{}: {error}", directory.display())))?;
            let place = (source, snapshot.block.height);
            if !self.fetch(&source, &snapshot, &directory).await? {
                self.withheld.lock().unwrap_or_else(PoisonError::into_inner).insert(place);
                continue;
            }
            tracing::info!("downloaded all parts of the snapshot; importing them");
            if self.adopt(&source, snapshot, &directory).await? {
                let _ = std::fs::remove_dir_all(self.config.data.join("joining"));
                tracing::info!(height, "state sync complete: the chain starts from the snapshot");
                return Ok(());
            }
        }
    }

    /// Those who can be asked, with their institutions.
    fn present(&self) -> Vec<(PublicKey, String)> {
        let shunned = self.shunned.lock().unwrap_or_else(PoisonError::into_inner);
        let connected = self.network.peers().into_iter().filter(|peer| peer.connected);
        connected.filter(|peer| !shunned.contains(&peer.key)).map(|peer| (peer.key, peer.name)).collect()
    }

    fn peers(&self) -> Vec<PublicKey> {
        self.present().into_iter().map(|(key, _)| key).collect()
    }

    fn shun(&self, peer: &PublicKey, reason: &str) {
        tracing::warn!(%peer, "excluding a peer from state sync: {reason}");
        self.shunned.lock().unwrap_or_else(PoisonError::into_inner).insert(*peer);
    }

    /// The newest snapshot that any peer can prove, once one has answered.
    async fn newest(&self) -> Option<(PublicKey, Snapshot)> {
        let begun = Instant::now();
        // Who is not asked again has answered: else a node whose peers have false ones would wait for ever.
        let mut answered = self.shunned.lock().unwrap_or_else(PoisonError::into_inner).clone();
        loop {
            let best = self.best_offer(&mut answered).await;
            let is_over = (self.config.founder || self.replaced_from.is_some()) && begun.elapsed() > FOUNDER_PATIENCE;
            let have_answered =
                answered.len() >= sources(self.config) || !answered.is_empty() && begun.elapsed() > OTHERS_PATIENCE;
            if best.is_some() || have_answered || is_over {
                return best;
            }
            let is_alone = self.peers().is_empty();
            let waits_for = if is_alone && self.config.is_replica() {
                "no upstream has accepted a connection from this replica yet: check `upstream` here, and `replicas` there".to_owned()
            } else if is_alone {
                format!(
                    "no peer has accepted a connection from this node yet: has {} been admitted? A standby must also be \
                     registered with `syndic institution standby set`",
                    self.config.institution
                )
            } else {
                "no peer has offered a snapshot yet".to_owned()
            };
            self.progress.say(SAY_EVERY, waits_for);
            tokio::time::sleep(if is_alone { FIRST_PEER_PAUSE } else { PAUSE }).await;
        }
    }

    /// Asks all peers at once for their snapshots, and notes who answers. Once one has a good one, the others have a turn's time.
    async fn best_offer(&self, answered: &mut BTreeSet<PublicKey>) -> Option<(PublicKey, Snapshot)> {
        let ask = async |peer| (peer, self.network.request(&peer, Request::Snapshot).await);
        let mut answers: FuturesUnordered<_> = self.peers().into_iter().map(ask).collect();
        let (mut best, mut found): (Option<(PublicKey, Snapshot)>, Option<Instant>) = (None, None);
        loop {
            let left = found.map_or(Duration::MAX, |found| TURN.saturating_sub(found.elapsed()));
            let Ok(Some((peer, answer))) = tokio::time::timeout(left, answers.next()).await else { return best };
            let Ok(Response::Snapshot(offered)) = answer else { continue };
            answered.insert(peer);
            let Some(offered) = offered else { continue };
            let offered = match checked(offered, self.terms).await {
                Ok(offered) => offered,
                Err(reason) => {
                    self.shun(&peer, &reason);
                    continue;
                }
            };
            if offered.id_parts > ID_PARTS_MAX + KEY_PARTS_MAX || offered.block_parts > BLOCK_PARTS_MAX {
                self.shun(&peer, "its snapshot has too many parts");
                continue;
            }
            let height = offered.block.height;
            self.highest_offer.fetch_max(height.get(), Ordering::Relaxed);
            let is_withheld = self.withheld.lock().unwrap_or_else(PoisonError::into_inner).contains(&(peer, height));
            // Of equal ones that of the same peer each time: what it gave of ids and blocks goes with no other's.
            let is_better = best
                .as_ref()
                .is_none_or(|(other, known)| (height, Reverse(peer)) > (known.block.height, Reverse(*other)));
            if is_better && !is_withheld && is_worth_it(height, self.replaced_from) {
                (best, found) = (Some((peer, *offered)), found.or(Some(Instant::now())));
            }
        }
    }

    /// Fetches all parts that are not there; `false` if the peers no longer have them.
    async fn fetch(&self, source: &PublicKey, snapshot: &Snapshot, directory: &Path) -> Result<bool, RunError> {
        let (begun, done) = (Instant::now(), AtomicU32::new(0));
        Self::begin_with(source, directory)?;
        let say = |done: u32| {
            let (total, height) = (snapshot.parts(), snapshot.block.height);
            let names: Vec<String> = self.present().into_iter().map(|(_, name)| name).collect();
            let (names, left) = (names.join(", "), progress::left(done, total, begun.elapsed()));
            let text = format!("fetched {done} of {total} parts of the snapshot of block {height} from {names}{left}");
            self.progress.say(PROGRESS_EVERY, text);
        };
        say(0);
        let (incoming, total) = (Incoming::new(self.uncounted_bytes_max), snapshot.parts());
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
    fn begin_with(source: &PublicKey, directory: &Path) -> Result<(), RunError> {
        if let Some(Ok(all)) = directory.parent().map(std::fs::read_dir) {
            for other in all.flatten().filter(|other| other.path() != directory) {
                let _ = std::fs::remove_dir_all(other.path());
            }
        }
        let (note, name) = (directory.join("source"), source.to_string());
        if std::fs::read_to_string(&note).is_ok_and(|noted| noted == name) {
            return Ok(());
        }
        // The names of parts are in the order of their numbers.
        let first = part_path(directory, SUBTREES as u32);
        let files = std::fs::read_dir(directory).into_iter().flatten().flatten().map(|file| file.path());
        for path in files.filter(|path| *path >= first) {
            let _ = std::fs::remove_file(path);
        }
        std::fs::write(&note, name).map_err(|error| said(format!("{}: {error}", note.display())))
    }

    /// Fetches consecutive parts of one kind; `false` if the peers no longer have them.
    async fn parts(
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
        }
        let turn = wanted.start as usize / ASKED_PARTS_MAX;
        let mut rounds = 0;
        while rounds < ROUNDS {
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
            }
        }
        Ok(false)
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

    fn lateness(&self, peer: &PublicKey) -> u32 {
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
            // Whole or not at all: what is there is not fetched again.
            let path = part_path(directory, number);
            let new = path.with_extension("new");
            std::fs::write(&new, &**bytes)
                .and_then(|()| std::fs::rename(&new, &path))
                .map_err(|error| said(format!("{}: {error}", path.display())))?;
            wanted.start = number.saturating_add(1);
        }
        // What was not asked for earns no time.
        Ok((!parts.is_empty()).then(|| parts.iter().take(count as usize).map(|part| part.len()).sum()))
    }

    /// Makes the chain; `false` if the source had lied about what only shows now.
    async fn adopt(&self, source: &PublicKey, snapshot: Snapshot, directory: &Path) -> Result<bool, RunError> {
        let (data, chain, directory) = (self.config.data.clone(), self.terms.validators.chain, directory.to_owned());
        let (parts, rejoins) = (snapshot.parts(), self.replaced_from.is_some());
        let (begun, progress) = (Instant::now(), self.progress.clone());
        let work = tokio::task::spawn_blocking(move || {
            let tell = |done| {
                let left = progress::left(done, parts, begun.elapsed());
                progress.say(PROGRESS_EVERY, format!("imported {done} of {parts} parts of the snapshot{left}"));
                if done == parts {
                    // This has no parts any more, and takes a while with millions of accounts.
                    progress.say(Duration::ZERO, "verifying the complete snapshot and writing it to disk".to_owned());
                }
            };
            let part = |number| load(&directory, number);
            if rejoins && ChainStore::is_there(&data)? {
                ChainStore::set_aside(&data)?;
            }
            let adopted = ChainStore::adopt(&data, chain, &snapshot, part, tell);
            if adopted.is_err() {
                let _ = std::fs::remove_dir_all(&directory);
            }
            adopted
        });
        match work.await.map_err(said)? {
            Ok(()) => Ok(true),
            Err(StorageError::Damaged { cause, .. }) => {
                self.shun(source, &cause);
                Ok(false)
            }
            Err(error) => Err(error.into()),
        }
    }
}

/// A snapshot that was checked from the genesis on, or why it does not hold. A peer can put so many signatures into one that this
/// takes seconds: not for the threads that wait on sockets.
pub(crate) async fn checked(offered: Box<Snapshot>, first: &EpochTerms) -> Result<Box<Snapshot>, String> {
    let first = first.clone();
    let checked = tokio::task::spawn_blocking(move || offered.verify(&first).map(|()| offered));
    checked.await.map_err(|error| error.to_string())?.map_err(|error| error.to_string())
}

/// Whether a node begins with a snapshot of this height: a chain gives way to none that is older than the one for which it was to
/// be replaced, however few peers answer and whatever they offer.
fn is_worth_it(height: Height, replaced_from: Option<Height>) -> bool {
    height >= replaced_from.unwrap_or(Height::new(BLOCKS_MIN))
}

fn load(directory: &Path, number: u32) -> Result<SnapshotPart, StorageError> {
    let path: PathBuf = part_path(directory, number);
    let damaged = |cause: String| StorageError::Damaged { path: path.clone(), cause, cure: "start the node again" };
    // What this machine's disk does is no fault of who sent the part.
    let bytes =
        std::fs::read(&path).map_err(|error| StorageError::Disk { path: path.clone(), cause: error.to_string() })?;
    codec::decode(&bytes, PART_BYTES_MAX).map_err(|error| damaged(error.to_string()))
}

#[cfg(test)]
mod tests;
