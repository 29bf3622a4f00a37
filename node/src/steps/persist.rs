//! Makes batches durable, several per write, before consensus is told that they are available. This node's own batches
//! are gossiped before the write, so that peers verify and store them in parallel.

use super::consensus::Event;
use std::sync::Arc;
use syndic_consensus::agreement::{BatchInfo, Input};
use syndic_network::NetworkHandle;
use syndic_node_core::mempool::author_quota::AuthorQuota;
use syndic_node_core::mempool::batch_cache::BatchCache;
use syndic_node_core::mempool::in_flight::InFlight;
use syndic_node_core::mempool::references::References;
use syndic_node_core::process::status::{StatusBoard, add};
use syndic_storage::{BatchStore, StorageError};
use syndic_types::batch::CheckedBatch;
use syndic_types::codec::encode;
use syndic_types::verified::Verified;
use tokio::sync::mpsc;

/// The capacity of the `BatchWriter`'s queue, in batches. Senders wait when it is full.
pub const KEEP_QUEUE_MAX: usize = 256;
/// The most batches in one write.
pub(crate) const GROUP_MAX: usize = 64;

/// Where a batch came from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// This node sealed it.
    Own,
    /// A peer sent it.
    Peer,
}

/// A verified batch to store.
pub struct Keep {
    /// The batch.
    pub batch: Verified<CheckedBatch>,
    /// Where it came from.
    pub origin: Origin,
}

/// Writes batches to the batch store and reports them to consensus.
pub struct BatchWriter {
    /// The batches on disk.
    pub store: Arc<BatchStore>,
    /// The batches that are being verified or stored.
    pub arriving: Arc<InFlight>,
    /// Batches in memory, for execution.
    pub cache: Arc<BatchCache>,
    /// The per-institution quota of unexecuted batches.
    pub outstanding: Arc<AuthorQuota>,
    /// The references of recent transactions.
    pub references: Arc<References>,
    /// The consensus thread's queue, which is told of each stored batch.
    pub agreement: std::sync::mpsc::SyncSender<Event>,
    /// The network, for gossiping this node's batches.
    pub network: NetworkHandle,
    /// The runtime on which gossip is published.
    pub runtime: tokio::runtime::Handle,
    /// Status and metrics.
    pub board: Arc<StatusBoard>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use BatchWriter as Keeper;

impl BatchWriter {
    /// Stores batches until all senders are dropped or the node enters read-only mode. Runs on its own thread, because
    /// it blocks on the disk.
    ///
    /// # Errors
    /// The disk fails.
    pub fn run(self, mut incoming: mpsc::Receiver<Keep>) -> Result<(), StorageError> {
        let mut group = Vec::new();
        while incoming.blocking_recv_many(&mut group, GROUP_MAX) > 0 && self.step(&mut group)? {}
        Ok(())
    }

    /// Stores a group of batches in one write, and empties it. Returns `false` in read-only mode.
    pub(crate) fn step(&self, group: &mut Vec<Keep>) -> Result<bool, StorageError> {
        if self.board.is_resting() {
            return Ok(false);
        }
        group.iter().filter(|keep| keep.origin == Origin::Own).for_each(|keep| self.gossip(&keep.batch));
        let batches: Vec<&Verified<CheckedBatch>> = group.iter().map(|keep| &keep.batch).collect();
        // Charge the quota before the write. A stored batch can be executed at once, and a charge made after its
        // execution would stay until the batch expires.
        batches.iter().for_each(|batch| self.outstanding.keep(batch));
        self.store.put_all(&batches)?;
        for Keep { batch, origin } in group.drain(..) {
            self.announce(batch, origin);
        }
        Ok(true)
    }

    fn gossip(&self, batch: &CheckedBatch) {
        // A faster peer may announce the batch before it is stored here, so keep the fetcher from requesting it.
        self.arriving.begin(&batch.digest);
        let (network, bytes) = (self.network.clone(), encode(&batch.batch));
        // A peer that gossip does not reach fetches the batch when it is announced.
        self.runtime.spawn(async move {
            let _ = network.publish_batch(bytes).await;
        });
    }

    fn announce(&self, batch: Verified<CheckedBatch>, origin: Origin) {
        let info = BatchInfo {
            digest: batch.digest,
            author: batch.batch.content.author,
            created: batch.batch.content.created,
            epoch: batch.batch.content.epoch,
            bytes: batch.counted_bytes(),
        };
        if origin == Origin::Peer {
            let contents = batch.batch.content.transactions.iter().map(|signed| &signed.content);
            self.references.note(batch.ids.iter().copied().zip(contents));
        }
        self.arriving.end(&batch.digest);
        add(&self.board.tallies.batches_received, u64::from(origin == Origin::Peer));
        self.cache.insert(Arc::new(batch.into_inner()));
        // The send fails only at shutdown.
        let _ = self.agreement.send(Event::Input(Box::new(Input::BatchHeld(info))));
    }
}
