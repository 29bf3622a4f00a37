//! Joining: a node without a chain begins with a snapshot of its peers, instead of executing everything since the genesis.
//!
//! - what a peer says of its snapshot is checked from the genesis on before anything is fetched;
//! - each part of the state is checked when it comes, whoever sent it; a peer that sends a false one is not asked again;
//! - ids and blocks are checked when all are there, and bounded until then, as is what is too much for a subtree's part;
//! - a peer that takes too long is asked after the others, and waited for longer;
//! - parts that are there stay there: a node that is stopped meanwhile goes on with the same snapshot, though newer ones are
//!   offered by then;
//! - whoever asks its API is told how far it is, and a reload changes whom it asks.

mod contacts;
mod download;
pub(crate) mod incoming;
mod progress;

use download::TURN;
use incoming::UNCOUNTED_BYTES_MAX;
use syndic_api::access::Access;
use syndic_api::inspection::{Inspector, joining_failures};
use syndic_api::{Listeners, Progress};
use syndic_node_core::process::host;
use syndic_node_core::process::run_error::said;

use crate::sync::backfill::former;
use crate::sync::resync;
use futures::StreamExt;
use futures::stream::{BoxStream, FuturesUnordered};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_network::NetworkHandle;
use syndic_node_core::chain::demand::LEASE;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::node_key_rotation::OwnKey;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::{BLOCK_PARTS_MAX, ChainStore, StorageError, part_path, stored_height};
use syndic_types::codec;
use syndic_types::epoch::EpochTerms;
use syndic_types::message::{Request, Response};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use syndic_types::snapshot::{PART_BYTES_MAX, Snapshot, SnapshotPart};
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
const PAUSE: Duration = Duration::from_millis(500);
/// How often it is looked whether a first peer is connected.
const FIRST_PEER_PAUSE: Duration = Duration::from_millis(20);
/// How long peers that have not answered are waited for while others say that they have no snapshot.
const OTHERS_PATIENCE: Duration = Duration::from_secs(5);
/// More parts with ids no honest snapshot has: nothing attests their number.
const ID_PARTS_MAX: u32 = 1024;
/// The most parts with used keys, until the state tells their number: 137 billion keys.
const KEY_PARTS_MAX: u32 = 1 << 23;
/// What an operator can do when state sync does not finish.
pub(crate) const FROM_BACKUP: &str =
    "stop the node and restore a recent backup of any member's chain (`syndic-node restore`)";

/// Gives a data directory without a chain that of a snapshot, if the peers have one. Returns whether the configuration was
/// reloaded meanwhile.
///
/// # Errors
/// The disk fails, or the addresses can't be used.
pub(crate) async fn join(
    config: &Config,
    identity: &Identity,
    (access, inspector): (&Arc<Access>, &Inspector),
    reloads: &mut BoxStream<'static, ()>,
) -> Result<bool, RunError> {
    let terms = &identity.terms;
    // What an attempt left that was killed.
    end_aside(config)?;
    let is_new_chain = config.founder && clock::now().since(identity.genesis.created) < NEW_CHAIN;
    let is_there = ChainStore::is_there(&config.data)?;
    // The chain may have been replaced since, by this sync or by its operator.
    let stored = || stored_height(&config.data, terms.validators.chain).ok().flatten();
    let replaced_from = resync::pending(&config.data).filter(|least| stored().is_some_and(|height| height < *least));
    let rejoins = replaced_from.is_some();
    if sources(config) == 0
        || terms.parameters.epoch_length == 0
        || is_there != rejoins
        || config.from_genesis && !rejoins
        || is_new_chain && !rejoins
    {
        return abandon(config).map(|()| false);
    }
    former::assume_for_founder(config, terms.validators.chain);
    let mut allowed = contacts::allowed(config, terms);
    let mut own_key = OwnKey::of(config, identity, None)?;
    let listeners = Listeners::bind(access).await?;
    // What agreement says is not for a node without a chain: it waits in its queues.
    let (network, _incoming) = host::start_network(own_key.network(allowed.clone())).await.map_err(said)?;
    contacts::apply(&network, config, terms);
    let progress = Arc::new(Progress::new("looking for a peer with a snapshot".to_owned()));
    let answering = tokio::spawn(listeners.serve_joining(progress.clone()));
    // Commands ask a joining node through its data directory.
    std::fs::create_dir_all(&config.data).map_err(|error| said(format!("{}: {error}", config.data.display())))?;
    inspector.joins(progress.clone(), network.clone());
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
    let (mut run, mut was_reloaded) = (std::pin::pin!(joining.run()), false);
    let joined = loop {
        tokio::select! {
            joined = &mut run => break joined,
            key = own_key.next(&network, None), if !config.is_replica() => own_key.show(key, &network, &allowed).await,
            Some(()) = reloads.next() => {
                was_reloaded = true;
                allowed = contacts::reload(&network, config, terms, access).await.unwrap_or(allowed);
            }
        }
    };
    inspector.starts();
    // The address must be free for the API of the running node.
    answering.abort();
    let _ = answering.await;
    network.shutdown().await;
    // Also after an error, so that the next start goes on with the chain that it has.
    let ended = if joined.is_ok() || rejoins { abandon(config) } else { Ok(()) };
    end_aside(config)?;
    joined.and(ended).map(|()| was_reloaded)
}

/// Where downloads lie.
fn downloads(config: &Config) -> PathBuf {
    config.data.join("joining")
}

/// Ends an unfinished state sync: it is of no use to a chain that goes on or is restored, and it may have filled the disk.
///
/// # Errors
/// The disk fails.
pub(crate) fn abandon(config: &Config) -> Result<(), RunError> {
    // On a full disk, the note can be written only afterwards.
    let ended = resync::end(&config.data);
    let _ = std::fs::remove_dir_all(downloads(config));
    ended.or_else(|_| resync::end(&config.data)).map_err(said)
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
        let mut newest = self.newest().await;
        let mut begun = self.begun().await;
        while let Some((source, snapshot)) = begun.take().or_else(|| newest.take()) {
            let (height, parts) = (snapshot.block.height, snapshot.parts());
            let directory = downloads(self.config).join(snapshot.attested.attestation.state_root.short());
            let verb = if directory.exists() { "resuming" } else { "starting" };
            tracing::info!(height = height.get(), parts, "{verb} state sync from a snapshot");
            std::fs::create_dir_all(&directory).map_err(|error| said(format!("{}: {error}", directory.display())))?;
            if self.renewing(&source, height, self.fetch(&source, &snapshot, &directory)).await? {
                tracing::info!("downloaded all parts of the snapshot; importing them");
                if self.renewing(&source, height, self.adopt(&source, snapshot, &directory)).await? {
                    tracing::info!(height = height.get(), "state sync complete: the chain starts from the snapshot");
                    return Ok(());
                }
            } else {
                tracing::warn!(
                    "the peers no longer deliver the snapshot of block {height}: looking for another; if this repeats, \
                     {FROM_BACKUP}"
                );
                self.withheld.lock().unwrap_or_else(PoisonError::into_inner).insert((source, height));
            }
            newest = self.newest().await;
        }
        let replay = "fetching the missing blocks one by one";
        match Height::new(self.highest_offer.load(Ordering::Relaxed)) {
            height if height == Height::ZERO => tracing::info!("no peer has a snapshot: {replay}"),
            height if is_worth_it(height, self.replaced_from) => {
                tracing::warn!(
                    "no peer delivered a complete snapshot: {replay}; if that takes too long, {FROM_BACKUP}"
                );
            }
            height => {
                tracing::info!("the peers' newest snapshot, of block {height}, is too early to save time: {replay}")
            }
        }
        Ok(())
    }

    /// Renews the lease of the source's snapshot during some work. Checking the parts that are there, and importing them, can take
    /// hours without a request.
    async fn renewing<T>(&self, source: &PublicKey, height: Height, work: impl Future<Output = T>) -> T {
        let renew = async {
            loop {
                tokio::time::sleep(LEASE / 10).await;
                self.has_snapshot(source, height).await;
            }
        };
        tokio::select! {
            done = work => done,
            never = renew => never,
        }
    }

    /// The snapshot that an earlier process began to download, and its source, unless nobody has the blocks after it any more.
    async fn begun(&self) -> Option<(PublicKey, Snapshot)> {
        let mut directories = std::fs::read_dir(downloads(self.config)).ok()?.flatten();
        let (source, offered) = directories.find_map(|directory| download::offer_in(&directory.path()))?;
        let snapshot = checked(offered, self.terms).await.ok()?;
        let height = snapshot.block.height;
        let is_useful = is_worth_it(height, self.replaced_from)
            && !resync::stalled::is_gone(&self.network, &self.peers(), height).await;
        is_useful.then_some((source, *snapshot))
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
            let failures = joining_failures(&self.network);
            let waits_for = match (is_alone, self.config.is_replica()) {
                (true, true) => format!("no upstream has accepted a connection from this replica yet. {failures}"),
                (true, false) => format!("no peer has accepted a connection from this node yet. {failures}"),
                (false, _) => format!("no peer has offered a snapshot yet. {failures}"),
            };
            let waits_for = waits_for.trim_end_matches(['.', ' ']).to_owned();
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
            let height = offered.block.height;
            self.highest_offer.fetch_max(height.get(), Ordering::Relaxed);
            if offered.id_parts > ID_PARTS_MAX + KEY_PARTS_MAX || offered.block_parts > BLOCK_PARTS_MAX {
                self.shun(&peer, "its snapshot has too many parts");
                continue;
            }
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

    /// Makes the chain; `false` if the source had lied about what only shows now.
    async fn adopt(&self, source: &PublicKey, snapshot: Snapshot, directory: &Path) -> Result<bool, RunError> {
        let (data, chain, directory) = (self.config.data.clone(), self.terms.validators.chain, directory.to_owned());
        let (parts, rejoins) = (snapshot.parts(), self.replaced_from.is_some());
        let (begun, progress) = (Instant::now(), self.progress.clone());
        let work = host::blocking(move || {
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
    let checked = host::blocking(move || offered.verify(&first).map(|()| offered));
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
