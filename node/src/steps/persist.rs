//! Keeping: batches become durable, several in one write, before anybody is told that they are held. Own ones are given to the
//! others before that, who verify and store them meanwhile.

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

/// Batches that wait to be stored; beyond that whoever brings them waits.
pub const KEEP_QUEUE_MAX: usize = 256;
/// Batches stored in one write.
const GROUP_MAX: usize = 64;

/// Where a batch came from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// This node sealed it.
    Own,
    /// A peer sent it.
    Peer,
}

/// A batch to keep.
pub struct Keep {
    /// The batch.
    pub batch: Verified<CheckedBatch>,
    /// Where it came from.
    pub origin: Origin,
}

/// Who keeps.
pub struct BatchWriter {
    /// The store.
    pub store: Arc<BatchStore>,
    /// Batches that are not stored yet.
    pub arriving: Arc<InFlight>,
    /// Batches in memory, for execution.
    pub cache: Arc<BatchCache>,
    /// The batches that are not executed yet.
    pub outstanding: Arc<AuthorQuota>,
    /// The references of recent transactions.
    pub references: Arc<References>,
    /// Where to say that a batch is held.
    pub agreement: std::sync::mpsc::SyncSender<Event>,
    /// Where own batches are gossiped.
    pub network: NetworkHandle,
    /// For gossip.
    pub runtime: tokio::runtime::Handle,
    /// Counts.
    pub board: Arc<StatusBoard>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use BatchWriter as Keeper;

impl BatchWriter {
    /// Keeps until nobody brings batches any more, or the node rests. Runs on a thread of its own: it waits for the disk.
    ///
    /// # Errors
    /// The disk fails.
    pub fn run(self, mut incoming: mpsc::Receiver<Keep>) -> Result<(), StorageError> {
        let mut group = Vec::new();
        while incoming.blocking_recv_many(&mut group, GROUP_MAX) > 0 && !self.board.is_resting() {
            group.iter().filter(|keep| keep.origin == Origin::Own).for_each(|keep| self.gossip(&keep.batch));
            let batches: Vec<&Verified<CheckedBatch>> = group.iter().map(|keep| &keep.batch).collect();
            // What is stored may be executed at once: counted after that, it would count until nobody can order it any more.
            batches.iter().for_each(|batch| self.outstanding.keep(batch));
            self.store.put_all(&batches)?;
            for Keep { batch, origin } in group.drain(..) {
                self.announce(batch, origin);
            }
        }
        Ok(())
    }

    fn gossip(&self, batch: &CheckedBatch) {
        // Whoever is faster announces it before it is stored here: it is not to be asked for.
        self.arriving.begin(&batch.digest);
        let (network, bytes) = (self.network.clone(), encode(&batch.batch));
        // Whoever gossip does not reach fetches the batch when it is announced.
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
        // The agreement thread ends only when the node does.
        let _ = self.agreement.send(Event::Input(Box::new(Input::BatchHeld(info))));
    }
}
