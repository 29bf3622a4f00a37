//! Seals mempool transactions into signed batches.
//!
//! A batch is sealed when it is full, or when it holds every accepted transaction. As in Nagle's algorithm, a batch that
//! is not full waits until the previous one is executed. Each batch has a fixed cost on every node, so batches must become
//! fewer and fuller as the network slows down. A lone payment on an idle node does not wait.
//!
//! On long links, the longest wait follows from the round trip: see [`syndic_consensus::distance`].

use super::persist::{Keep, Origin};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use syndic_node_core::chain::epochs::Epochs;
use syndic_node_core::chain::members::Members;
use syndic_node_core::keys::node_key::NodeKeys;
use syndic_node_core::mempool::pending::Pending;
use syndic_node_core::mempool::submit::Waiting;
use syndic_node_core::process::clock;
use syndic_node_core::process::status::{StatusBoard, add};
use syndic_types::batch::{BATCH_TRANSACTIONS_MAX, BATCH_WEIGHT_MAX, BatchLabel, WEIGHT_BYTES, seal};
use syndic_types::codec::TooMany;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use tokio::sync::mpsc;
use tokio::time::Instant;

/// A batch is sealed at this many bytes of transactions: well below the size at which gossip slows down, and enough for
/// bulk verification to pay off.
const SEAL_BYTES: usize = 96 * 1024;
/// A batch is sealed when it has this many transactions.
const SEAL_TRANSACTIONS: usize = 400;
/// How long after its first transaction a batch waits for others that are accepted but not in the queue yet.
const SEAL_AFTER: Duration = Duration::from_millis(1);
/// The longest wait for the previous batch: about the time to finality on a saturated network.
const PAUSE_MAX: Duration = Duration::from_millis(150);
/// The same after a batch that is full, or has so many transactions that its fixed cost is small.
const PAUSE_AFTER_LARGE: Duration = Duration::from_millis(40);
const LARGE_TRANSACTIONS: u32 = 100;

const _: () = assert!(SEAL_TRANSACTIONS <= BATCH_TRANSACTIONS_MAX);
// Each unit of signature weight counts for more than 64 bytes, so a sealed batch is never too heavy.
const _: () = assert!(WEIGHT_BYTES > 64 && SEAL_BYTES / 64 <= BATCH_WEIGHT_MAX);

/// Collects transactions from the mempool into batches, and signs them.
pub struct Sealer {
    /// The chain id.
    pub chain: ChainId,
    /// The source of the current epoch.
    pub epochs: Arc<Epochs>,
    /// This node's institution.
    pub author: InstitutionCode,
    /// The member institutions, to check that the author is still active.
    pub members: Arc<Members>,
    /// This node's keys. Each epoch's terms say which one signs.
    pub node_keys: Arc<NodeKeys>,
    /// The `BatchWriter`'s queue.
    pub keep: mpsc::Sender<Keep>,
    /// The pending set. Dropped transactions are removed from it, so that they can be resubmitted.
    pub pending: Arc<Pending>,
    /// Status and metrics.
    pub board: Arc<StatusBoard>,
}

impl Sealer {
    /// Seals batches until every `Submitter` is dropped or the `BatchWriter` stops.
    ///
    /// # Errors
    /// A batch has too many transactions. The limits above rule this out, so it would be a bug.
    pub async fn run(self, mut waiting: mpsc::Receiver<Waiting>) -> Result<(), TooMany> {
        // The clock, in milliseconds, is above every sequence number of an earlier run, so batches never repeat.
        let mut sequence = clock::now().get();
        let mut carried = None;
        let (mut next_at, mut previous) = (Instant::now(), None);
        loop {
            let first = match carried.take() {
                Some(first) => first,
                None => match waiting.recv().await {
                    Some(first) => first,
                    None => return Ok(()),
                },
            };
            let pause = async {
                if let Some(id) = previous.filter(|_| Instant::now() < next_at) {
                    let _ = tokio::time::timeout_at(next_at, self.pending.forgotten(&id)).await;
                }
            };
            let (collected, next) = collect(first, &mut waiting, pause, &self.board.waiting_to_seal).await;
            carried = next;
            let count = u32::try_from(collected.len()).unwrap_or(u32::MAX);
            self.board.waiting_to_seal.fetch_sub(collected.len() as u64, Ordering::Relaxed);
            let transactions: Vec<_> = collected.into_iter().map(|waiting| waiting.transaction).collect();
            sequence += 1;
            let epoch = self.epochs.present();
            let signs = epoch.terms.node_key_of(&self.author).filter(|_| self.members.takes_part(&self.author));
            let Some(node_key) = signs.and_then(|key| self.node_keys.secret_of(key)) else {
                // After these transactions were accepted, a new epoch began or the institution was suspended or
                // removed. Peers would reject the batch.
                tracing::warn!(
                    transactions = count,
                    "dropped transactions from the mempool because peers do not accept this institution's batches now: \
                     submit them to another node"
                );
                self.pending.forget(transactions.iter().map(|transaction| &transaction.id));
                continue;
            };
            let label = BatchLabel {
                chain: self.chain,
                epoch: epoch.terms.epoch(),
                author: self.author,
                created: clock::now(),
                sequence,
            };
            previous = transactions.first().map(|transaction| transaction.id);
            let batch = seal(label, transactions, &node_key)?;
            add(&self.board.tallies.batches_sealed, 1);
            let is_large = carried.is_some() || count >= LARGE_TRANSACTIONS;
            let on_short_links = if is_large { PAUSE_AFTER_LARGE } else { PAUSE_MAX };
            next_at = Instant::now() + self.board.seal_interval().unwrap_or(on_short_links);
            if self.keep.send(Keep { batch, origin: Origin::Own }).await.is_err() {
                return Ok(());
            }
        }
    }
}

/// Collects transactions until the batch is full, or until `pause` has ended and no more are expected. `taken_in`
/// counts the accepted transactions. Also returns a transaction that did not fit, for the next batch.
async fn collect(
    first: Waiting,
    waiting: &mut mpsc::Receiver<Waiting>,
    pause: impl Future<Output = ()>,
    taken_in: &AtomicU64,
) -> (Vec<Waiting>, Option<Waiting>) {
    let (latest, mut pause, mut is_paused) = (Instant::now() + SEAL_AFTER, std::pin::pin!(pause), true);
    let mut bytes = counted_bytes(&first);
    let mut collected = vec![first];
    while bytes < SEAL_BYTES && collected.len() < SEAL_TRANSACTIONS {
        let next = if is_paused {
            tokio::select! {
                biased;
                () = &mut pause => {
                    is_paused = false;
                    continue;
                }
                next = waiting.recv() => next,
            }
        } else if taken_in.load(Ordering::Relaxed) > collected.len() as u64 {
            // `timeout_at` still returns an already queued transaction after the deadline.
            tokio::time::timeout_at(latest, waiting.recv()).await.ok().flatten()
        } else {
            // No more transactions are expected, so skip the timer: even the shortest one takes 2 ms.
            None
        };
        let Some(next) = next else { break };
        bytes += counted_bytes(&next);
        if bytes > SEAL_BYTES {
            return (collected, Some(next));
        }
        collected.push(next);
    }
    (collected, None)
}

/// A transaction's size, plus what its P-256 and SM2 signatures count for.
fn counted_bytes(waiting: &Waiting) -> usize {
    waiting.bytes + waiting.transaction.signed.content.fingerprint_weight() * WEIGHT_BYTES
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::FutureExt;
    use syndic_types::codec::{List, Version};
    use syndic_types::hash::Digest;
    use syndic_types::instruction::Instruction;
    use syndic_types::numbers::Timestamp;
    use syndic_types::scheme::{AnySecretKey, Scheme};
    use syndic_types::signature::SecretKey;
    use syndic_types::transaction::{Transaction, signers_of};

    fn waiting() -> Waiting {
        let (chain, keys) = (ChainId(Digest::ZERO), [SecretKey::from_seed(&[1; 32])]);
        let content = Transaction {
            version: Version,
            chain,
            valid_until: Timestamp::MAX,
            reference: [0; 16],
            signers: signers_of(&keys),
            instructions: List::try_from(vec![Instruction::GiftReturn { gift: keys[0].public() }]).unwrap(),
        };
        Waiting { transaction: content.sign(&keys).verify(chain).unwrap(), bytes: 200 }
    }

    #[tokio::test]
    async fn who_pays_alone_waits_for_nobody() {
        let (_queue, mut queued) = mpsc::channel(1);
        for (taken_in, is_sealed) in [(1, true), (2, false)] {
            let collected = collect(waiting(), &mut queued, async {}, &AtomicU64::new(taken_in)).now_or_never();
            assert_eq!(collected.is_some(), is_sealed, "of {taken_in} that were taken in one has come");
        }
    }

    #[tokio::test]
    async fn payments_gather_in_one_batch_until_the_previous_one_is_executed() {
        let (pending, previous, taken_in) = (Pending::default(), waiting().transaction.id, AtomicU64::new(3));
        pending.add(previous, Timestamp::MAX, Epoch::ZERO, Timestamp::ZERO);
        let (queue, mut queued) = mpsc::channel(1);
        let mut batch = std::pin::pin!(collect(waiting(), &mut queued, pending.forgotten(&previous), &taken_in));
        for _ in 0..2 {
            assert!(queue.try_send(waiting()).is_ok());
            pending.forget([].iter());
            assert!((&mut batch).now_or_never().is_none());
        }
        pending.forget([previous].iter());
        assert_eq!(batch.now_or_never().unwrap().0.len(), 3);
    }

    #[tokio::test]
    async fn a_batch_of_sm2_signatures_is_sealed_below_the_weight_limit() {
        let key = AnySecretKey::from_bytes(Scheme::Sm2, &[1; 32]).unwrap();
        let mut content = waiting().transaction.signed.content.clone();
        content.signers = List::try_from(vec![key.public()]).unwrap();
        let (chain, signature) = (content.chain, key.sign(content.message(Scheme::Sm2).as_bytes()));
        let transaction = content.with_signatures(&[signature]).unwrap().verify(chain).unwrap();
        let heavy = || Waiting { transaction: transaction.clone(), bytes: 200 };
        let (queue, mut queued) = mpsc::channel(SEAL_TRANSACTIONS);
        for _ in 0..SEAL_TRANSACTIONS {
            assert!(queue.try_send(heavy()).is_ok());
        }
        let later = std::future::pending();
        let (collected, next) = collect(heavy(), &mut queued, later, &AtomicU64::new(u64::MAX)).await;
        assert!(next.is_some());
        assert!((2..=BATCH_WEIGHT_MAX / Scheme::Sm2.weight()).contains(&collected.len()), "{}", collected.len());
    }

    use syndic_node_core::testing::{TestNode, five_banks, key};
    use syndic_types::numbers::Epoch;

    #[tokio::test]
    async fn the_sealer_of_a_suspended_institution_drops_what_waits() {
        let mut node = TestNode::of(five_banks()).await;
        node.suspend().await;
        // This transaction arrives just before the node notices the suspension.
        let late = node.pay(10, None);
        node.submit_directly(late.clone()).await;
        node.shared.members.refresh(&node.shared.store).unwrap();
        let (keep, mut sealed) = mpsc::channel(1);
        let pending = node.shared.submitter.pending();
        let sealer = Sealer {
            chain: node.shared.chain,
            epochs: node.shared.epochs.clone(),
            author: node.shared.institution,
            members: node.shared.members.clone(),
            node_keys: Arc::new(NodeKeys::new("node.key".into(), key(50 + b'A'))),
            keep,
            pending: pending.clone(),
            board: node.shared.board.clone(),
        };
        let sealing = tokio::spawn(sealer.run(std::mem::replace(&mut node.waiting, mpsc::channel(1).1)));
        let deadline = Instant::now() + Duration::from_secs(20);
        while pending.contains(&late.content.id(), Epoch::ZERO) {
            assert!(Instant::now() < deadline, "a dropped transaction is still reported as pending");
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        assert!(sealed.try_recv().is_err());
        sealing.abort();
    }
}
