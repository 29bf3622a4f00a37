//! Fetches the attestation certificates that a replica missed, which proofs of transactions need.
//!
//! Following and catching up deliver only the newest certificates. This thread goes through the executed blocks in order,
//! and asks the upstream nodes for the certificate of each one that has transactions.

use super::sources::{Link, NetworkLink};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread::JoinHandle;
use std::time::Duration;
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::{ChainStore, StorageError};
use syndic_types::block::Block;
use syndic_types::message::{Request, Response};
use syndic_types::numbers::Height;
use tokio::time::Instant;

/// The file with the first height that is still to be checked. It is in the chain's directory, so that a restore or a
/// resync starts again. Losing it only repeats the work.
const CURSOR_FILE: &str = "chain/CERTIFICATES";
const SAVE_EVERY: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(100);
/// The most blocks that one step checks.
const BLOCKS_PER_STEP: u64 = 256;
/// How long the upstream nodes may lack a certificate before it is given up: they may be about to get it themselves.
const PATIENCE: Duration = Duration::from_secs(5);

/// Starts the thread, which runs until shutdown.
///
/// # Errors
/// The operating system cannot create the thread.
pub(crate) fn start(shared: Arc<NodeContext>, stopper: &Supervisor) -> std::io::Result<JoinHandle<()>> {
    let mut link = NetworkLink::new(shared.network.clone(), tokio::runtime::Handle::current());
    stopper.thread("certificates", move |stopper| {
        let file = shared.data.join(CURSOR_FILE);
        let mut cursor = Cursor { next: read_cursor(&file).min(shared.store.head().height), lacking_since: None };
        let (mut limit, mut saved) = (Height::ZERO, Instant::now());
        while !*shared.stopping.borrow() {
            if !shared.board.is_resting() {
                let is_stopping = || *shared.stopping.borrow();
                if let Err(error) = cursor.step(&shared.store, &mut link, limit, PATIENCE, is_stopping) {
                    return stopper.meet(&error);
                }
                if saved.elapsed() >= SAVE_EVERY {
                    saved = Instant::now();
                    let _ = std::fs::write(&file, cursor.next.to_string());
                }
            }
            // Read before the pause, so that certificates which arrive out of order are not asked for.
            limit = Height::new(shared.board.attested.load(Ordering::Acquire)).min(shared.store.head().height);
            host::sleep(PAUSE);
        }
    })
}

fn read_cursor(file: &Path) -> Height {
    Height::new(std::fs::read_to_string(file).ok().and_then(|text| text.parse().ok()).unwrap_or_default())
}

pub(super) struct Cursor {
    pub(super) next: Height,
    /// Since when the upstream nodes have lacked the certificate of `next`.
    pub(super) lacking_since: Option<Instant>,
}

enum Fetched {
    Stored,
    /// The upstream nodes that answered have no usable certificate below this height.
    LackingBelow(Height),
    NoAnswer,
}

impl Cursor {
    /// Checks some blocks below `limit`, and stores the certificates that they lack.
    pub(super) fn step(
        &mut self,
        store: &ChainStore,
        link: &mut impl Link,
        limit: Height,
        patience: Duration,
        is_stopping: impl Fn() -> bool,
    ) -> Result<(), StorageError> {
        if let Some(origin) = store.origin()? {
            self.next = self.next.max(origin.height.saturating_add(1));
        }
        let end = limit.min(self.next.saturating_add(BLOCKS_PER_STEP));
        while self.next < end && !is_stopping() {
            let mut after = self.next.saturating_add(1);
            if store.attested(self.next)?.is_none()
                && let Some(block) = store.block(self.next)?.filter(|block| !block.batches.is_empty())
            {
                match fetch(store, link, &block)? {
                    Fetched::Stored => {}
                    Fetched::NoAnswer => break,
                    Fetched::LackingBelow(height) => {
                        if self.lacking_since.get_or_insert_with(Instant::now).elapsed() < patience {
                            break;
                        }
                        after = height.min(limit).max(after);
                    }
                }
            }
            (self.next, self.lacking_since) = (after, None);
        }
        Ok(())
    }
}

fn fetch(store: &ChainStore, link: &mut impl Link, block: &Block) -> Result<Fetched, StorageError> {
    let (height, mut lowest) = (block.height, None::<Height>);
    let (Some(terms), Some(roots)) = (store.epoch(block.epoch)?, store.roots(height)?) else {
        // The block has just been pruned.
        return Ok(Fetched::LackingBelow(height));
    };
    let epoch = EpochInForce::of(terms)?;
    for (peer, name) in link.peers() {
        let Some(Response::Attested(certificate)) = link.ask(&peer, Request::Attested { from: height }) else {
            continue;
        };
        let held = certificate.as_ref().map_or(height, |certificate| certificate.attestation.height);
        lowest = Some(lowest.map_or(held, |lowest| lowest.min(held)));
        let Some(certificate) = certificate.filter(|_| held == height) else { continue };
        let attested = certificate.attestation;
        let is_own = attested.block == block.digest() && (attested.state_root, attested.receipts_root) == roots;
        match certificate.verify(&epoch.set) {
            Ok(certificate) if is_own => return store.save_attested(&certificate).map(|()| Fetched::Stored),
            _ => tracing::debug!("{name} sent a certificate for block {height} that is invalid or for another result"),
        }
    }
    Ok(lowest.map_or(Fetched::NoAnswer, Fetched::LackingBelow))
}
