//! Fetches missing data from peers: batches, single blocks, and the finalized blocks needed to catch up. Peers are
//! asked in turn, a peer that fails is asked last for a while, and every response is verified.

mod followed;
mod peer_score;

use super::consensus::Event;
use super::fetch::peer_score::{ALONE_MAX, Asked, Cause};
use super::persist::{Keep, Origin};
use crate::steps::consensus::restart::known_batch;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc::{SyncSender, TrySendError};
use std::sync::{Arc, Once};
use std::time::Duration;
use syndic_consensus::agreement::{Fetch, Input, Proven};
use syndic_consensus::received::{can_be_ordered, lead_up_to};
use syndic_node_core::chain::disaster_recovery::{self, LostQuorumError, Recoveries};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_node_core::process::host;
use syndic_node_core::process::status::add;
use syndic_types::batch::Batch;
use syndic_types::block::Block;
use syndic_types::certificate::Finality;
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::message::{ANSWER_BLOCKS_MAX, ASKED_BATCHES_MAX, Request, Response};
use syndic_types::numbers::{Epoch, Height};
use syndic_types::signature::PublicKey;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::Instant;

/// The capacity of the fetcher's queue, in requests.
pub const WANTED_MAX: usize = 1024;
/// How long to wait for gossip to deliver an announced batch before fetching it.
const GOSSIP_PATIENCE: Duration = Duration::from_millis(1000);
/// How long to wait for a batch that is being verified before fetching it anyway.
const VERIFY_PATIENCE: Duration = Duration::from_secs(5);
/// How often to poll whether that verification has finished.
const LOOK_AT_ARRIVING: Duration = Duration::from_millis(10);
/// Backpressure: catch-up pauses while more finalized blocks than this are waiting to be executed.
const EXECUTE_AHEAD_MAX: u64 = 1024;
/// How long to wait for this node to enter the next epoch after a peer has returned that epoch's first blocks.
const EPOCH_PATIENCE: Duration = Duration::from_secs(2);
/// During catch-up, a peer that failed is skipped for this multiple of the time spent waiting for it. Otherwise it
/// would cost that wait again for every few epochs fetched from the others.
const LEFT_OUT_TIMES: u32 = 8;
/// How often to check whether peers are ahead.
const LOOK_EVERY: Duration = Duration::from_millis(500);

/// A request to the fetcher.
pub enum Wanted {
    /// The consensus core or the executor needs data.
    Fetch(Fetch),
    /// A peer announced batches.
    Announced {
        /// The peer's node key.
        from: PublicKey,
        /// The digests of the batches.
        batches: Vec<Digest>,
    },
}

/// Fetches missing batches and blocks from peers. Cheap to clone.
#[derive(Clone)]
pub struct Fetcher {
    shared: Arc<NodeContext>,
    keep: mpsc::Sender<Keep>,
    agreement: SyncSender<Event>,
    recoveries: Arc<Recoveries>,
    /// Logs only once that a disaster recovery has too few signatures.
    unvouched: Arc<Once>,
    asked: Asked,
    catching_up: Arc<Semaphore>,
    /// Set in a clone that fetches batches known only from a leader's proposal. They get the same age, membership and
    /// quota checks as gossiped batches.
    is_unvouched: bool,
    /// Set in a clone that fetches batches for a vote. An honest leader has them all, whereas their author chose who else does.
    leader: Option<InstitutionCode>,
}

impl Fetcher {
    /// Creates a fetcher that sends batches to `keep` and blocks to `agreement`.
    pub fn new(
        shared: Arc<NodeContext>,
        keep: mpsc::Sender<Keep>,
        agreement: SyncSender<Event>,
        recoveries: Recoveries,
    ) -> Self {
        let (recoveries, unvouched) = (Arc::new(recoveries), Arc::new(Once::new()));
        Self {
            shared,
            keep,
            agreement,
            recoveries,
            unvouched,
            asked: Asked::default(),
            catching_up: Arc::new(Semaphore::new(1)),
            is_unvouched: false,
            leader: None,
        }
    }

    /// Handles requests until all senders are dropped.
    pub async fn run(self, mut wanted: mpsc::Receiver<Wanted>) {
        let mut look = tokio::time::interval(LOOK_EVERY);
        let mut final_before = Height::ZERO;
        loop {
            tokio::select! {
                next = wanted.recv() => match next {
                    Some(wanted) => self.begin(wanted),
                    None => return,
                },
                _ = look.tick() => {
                    let now_final = self.final_height();
                    // Peers are ahead and this node made no progress since the last tick, so it has missed something.
                    if now_final == final_before && self.is_behind() {
                        self.begin(Wanted::Fetch(Fetch::FinalBlocks));
                    }
                    final_before = now_final;
                }
            }
        }
    }

    fn final_height(&self) -> Height {
        self.shared.board.agreement().map_or(self.shared.store.head().height, |report| report.final_height)
    }

    fn is_behind(&self) -> bool {
        let now = clock::now();
        let own = self.final_height();
        self.shared.board.peers().values().any(|peer| now.since(peer.heard) < 15_000 && peer.status.height > own)
    }

    fn begin(&self, wanted: Wanted) {
        // In read-only mode nothing can be stored, and peers must not be penalised for that.
        if self.shared.board.is_resting() {
            return;
        }
        let this = self.clone();
        match wanted {
            Wanted::Fetch(Fetch::FinalBlocks) => {
                if let Ok(permit) = self.catching_up.clone().try_acquire_owned() {
                    tokio::spawn(async move {
                        let _permit = permit;
                        this.final_blocks().await;
                        this.vouched_blocks().await;
                    });
                }
            }
            Wanted::Fetch(Fetch::Block(digest)) => {
                tokio::spawn(async move {
                    if this.asked.claim(Cause::Wanted, &digest) {
                        if let Some(block) = this.block(digest).await {
                            this.tell(Input::Block(block)).await;
                        }
                        this.asked.release(Cause::Wanted, &[digest]);
                    }
                });
            }
            Wanted::Fetch(Fetch::Batches(digests)) => this.begin_batches(digests),
            Wanted::Fetch(Fetch::Proposed(digests)) => Self { is_unvouched: true, ..this }.begin_batches(digests),
            Wanted::Announced { from, batches } => {
                // If the peer's institution is over its quota, its batches are fetched only when a block lists them.
                if !self.has_room_for(&from) {
                    return;
                }
                let missing: Vec<Digest> = batches.into_iter().filter(|digest| !self.is_held(digest)).collect();
                if !missing.is_empty() {
                    tokio::spawn(async move { this.batches(missing, Cause::Announced(from), ALONE_MAX).await });
                }
            }
        }
    }

    fn begin_batches(mut self, digests: Vec<Digest>) {
        self.leader = self.shared.board.leader();
        let (held, missing) = digests.into_iter().partition(|digest| self.is_held(digest));
        tokio::spawn(async move {
            self.tell_held(held).await;
            self.batches(missing, Cause::Wanted, ALONE_MAX).await;
        });
    }

    /// Tells the core about batches that are already on disk. It can lack those whose timestamps were too old or too
    /// new for this node's clock at startup.
    async fn tell_held(&self, digests: Vec<Digest>) {
        for digest in digests {
            if let Ok(Some(info)) = self.shared.batches.info(&digest) {
                self.tell(Input::BatchHeld(known_batch(digest, &info))).await;
            }
        }
    }

    fn has_room_for(&self, peer: &PublicKey) -> bool {
        let institution = self.shared.institution_of(peer);
        institution.is_none_or(|code| self.shared.outstanding.has_room(&code, clock::now()))
    }

    fn is_held(&self, digest: &Digest) -> bool {
        self.shared.batches.contains(digest).unwrap_or(true)
    }

    /// The connected peers, with those that failed recently at the end.
    fn helpers(&self) -> Vec<PublicKey> {
        let now = clock::now();
        let mut keys: Vec<PublicKey> =
            self.shared.network.peers().into_iter().filter(|peer| peer.connected).map(|peer| peer.key).collect();
        // Each node starts with a different peer, to spread the load.
        let turn =
            usize::from(self.shared.institution.as_str().bytes().fold(0u8, u8::wrapping_add)) % keys.len().max(1);
        keys.rotate_left(turn);
        let is_leader = |key: &PublicKey| self.leader.is_some() && self.shared.institution_of(key) == self.leader;
        keys.sort_by_cached_key(|key| (self.asked.is_shunned(key, now), !is_leader(key)));
        keys
    }

    fn shun(&self, key: PublicKey) {
        self.asked.failed(key, clock::now());
    }

    /// Sends a request to a peer. A peer that fails or times out is asked last for a while.
    async fn ask(&self, cause: Cause, key: &PublicKey, request: Request) -> Option<Response> {
        let _job = self.asked.job(cause, *key).await?;
        let answer = self.shared.network.request(key, request);
        let answer = tokio::time::timeout(self.asked.patience(key), answer).await;
        if !matches!(answer, Ok(Ok(_))) {
            self.shun(*key);
        }
        answer.ok()?.ok()
    }

    /// Fetches batches. `alone` is how long to wait for one peer before also asking the next.
    async fn batches(&self, digests: Vec<Digest>, cause: Cause, alone: Duration) {
        let mine: Vec<Digest> = digests.into_iter().filter(|digest| self.asked.claim(cause, digest)).collect();
        if let Cause::Announced(_) = cause {
            tokio::time::sleep(GOSSIP_PATIENCE).await;
        }
        let is_here = |digest: &Digest| self.is_held(digest) || self.shared.arriving.contains(digest);
        self.ask_for(&mine, cause, alone, is_here).await;
        // A batch that is being verified will be stored soon unless it is invalid, so wait before fetching it.
        let arriving = |digest: &&Digest| self.shared.arriving.contains(digest);
        let verified_here: Vec<Digest> = mine.iter().filter(arriving).copied().collect();
        let deadline = Instant::now() + VERIFY_PATIENCE;
        while verified_here.iter().any(|digest| arriving(&digest)) && Instant::now() < deadline {
            tokio::time::sleep(LOOK_AT_ARRIVING).await;
        }
        self.ask_for(&verified_here, cause, alone, |digest| self.is_held(digest)).await;
        self.asked.release(cause, &mine);
    }

    /// Asks peers in turn for the batches for which `is_here` is false.
    async fn ask_for(&self, digests: &[Digest], cause: Cause, alone: Duration, is_here: impl Fn(&Digest) -> bool) {
        for chunk in digests.chunks(ASKED_BATCHES_MAX) {
            if chunk.iter().all(&is_here) {
                continue;
            }
            // For an announcement, only the announcing peer has claimed to hold the batches.
            let helpers = match cause {
                Cause::Wanted => self.helpers(),
                Cause::Announced(from) => vec![from],
            };
            let mut helpers = self.asked.in_turn(helpers, alone);
            while !helpers.is_over() {
                let missing: Vec<Digest> = chunk.iter().filter(|digest| !is_here(digest)).copied().collect();
                if missing.is_empty() {
                    break;
                }
                let Ok(missing) = List::try_from(missing) else { break };
                let this = self.clone();
                let ask = move |key: PublicKey| async move { this.ask(cause, &key, Request::Batches(missing)).await };
                if let Some((key, answer)) = helpers.answer(ask).await {
                    // One blocking task for the whole response: on a busy machine, a thread switch costs more than
                    // verifying a small batch.
                    let (this, asked) = (self.clone(), chunk.to_vec());
                    self.storing(move |unqueued| this.take_batches(cause, &key, answer, &asked, unqueued)).await;
                }
            }
        }
    }

    /// Runs `verify`, which blocks, and then queues the batches for which it found no room in the writer's queue. Returns `None`
    /// after a panic, or at shutdown.
    async fn storing<T: Send + 'static>(&self, verify: impl FnOnce(&mut Vec<Keep>) -> T + Send + 'static) -> Option<T> {
        let (mut unqueued, keep) = (Vec::new(), self.keep.clone());
        let verifying = host::blocking(move || (catch_unwind(AssertUnwindSafe(|| verify(&mut unqueued))), unqueued));
        // A task of its own: the batches count as arriving, so nobody would fetch them again if the caller were cancelled.
        let queue = tokio::spawn(async move {
            let (result, unqueued) = verifying.await.ok()?;
            for batch in unqueued {
                // The send fails in read-only mode, which is not the peer's fault.
                let _ = keep.send(batch).await;
            }
            result.ok()
        });
        queue.await.ok()?
    }

    /// Verifies a peer's response to a request for batches among `asked`, and queues them for storage or adds them to `unqueued`.
    fn take_batches(
        &self,
        cause: Cause,
        key: &PublicKey,
        answer: Response,
        asked: &[Digest],
        unqueued: &mut Vec<Keep>,
    ) {
        let Response::Batches(batches) = answer else { return self.shun(*key) };
        // A peer that announced the batches must have them; any other peer need not.
        if batches.is_empty() && cause != Cause::Wanted {
            return self.shun(*key);
        }
        let is_checked = self.is_unvouched || cause != Cause::Wanted;
        for batch in batches.into_vec() {
            let digest = batch.content.digest();
            if is_checked && !can_be_ordered(&batch.content, clock::now(), self.shared.epoch().terms.epoch()) {
                return self.shun(*key);
            }
            let author = &batch.content.author;
            let is_welcome =
                || self.shared.members.takes_part(author) && self.shared.outstanding.has_room(author, clock::now());
            if is_checked && !is_welcome() {
                continue;
            }
            if !asked.contains(&digest) || !self.take_batch(digest, batch, unqueued) {
                return self.shun(*key);
            }
        }
        self.asked.helped(key);
    }

    fn take_batch(&self, digest: Digest, batch: Batch, unqueued: &mut Vec<Keep>) -> bool {
        if self.is_held(&digest) || !self.shared.arriving.begin(&digest) {
            // Gossip or another peer delivered it meanwhile.
            return true;
        }
        let Ok(Some(Ok(batch))) = catch_unwind(AssertUnwindSafe(|| self.shared.verify(batch))) else {
            self.shared.arriving.end(&digest);
            return false;
        };
        add(&self.shared.board.tallies.batches_fetched, 1);
        // Charge the quota now, because the `BatchWriter`'s queue can hold many times the quota.
        self.shared.outstanding.keep(&batch);
        // Storing and executing it overlap with verifying the rest of the response.
        if let Err(mpsc::error::TrySendError::Full(keep)) = self.keep.try_send(Keep { batch, origin: Origin::Peer }) {
            unqueued.push(keep);
        }
        true
    }

    async fn block(&self, digest: Digest) -> Option<Block> {
        let mut helpers = self.asked.in_turn(self.helpers(), ALONE_MAX);
        while !helpers.is_over() {
            let this = self.clone();
            let ask = move |key: PublicKey| async move { this.ask(Cause::Wanted, &key, Request::Block(digest)).await };
            match helpers.answer(ask).await {
                Some((key, Response::Block(Some(block)))) if block.digest() == digest => {
                    self.asked.helped(&key);
                    return Some(block);
                }
                // An honest peer may not have the block.
                Some((_, Response::Block(None))) | None => {}
                Some((key, _)) => self.shun(key),
            }
        }
        None
    }

    async fn tell(&self, input: Input) {
        let Err(TrySendError::Full(event)) = self.agreement.try_send(Event::Input(Box::new(input))) else { return };
        // This send waits for the consensus thread, so it needs a thread of its own, also on a replayable host.
        let agreement = self.agreement.clone();
        let _ = tokio::task::spawn_blocking(move || agreement.send(event).is_ok()).await;
    }

    /// Catches up: requests finalized blocks until no peer has more.
    async fn final_blocks(&self) {
        let mut left_out: BTreeMap<PublicKey, Instant> = BTreeMap::new();
        loop {
            let mut moved = false;
            for key in self.helpers() {
                let begun = Instant::now();
                if left_out.get(&key).is_some_and(|until| begun < *until) {
                    continue;
                }
                match self.ask_final_blocks(&key).await {
                    Some(0) => {}
                    // Rotate even after a success: a peer with slow, short responses would stall catch-up.
                    Some(_) => {
                        self.asked.helped(&key);
                        moved = true;
                    }
                    None => {
                        left_out.insert(key, Instant::now() + begun.elapsed() * LEFT_OUT_TIMES);
                        self.shun(key);
                    }
                }
            }
            if !moved {
                return;
            }
        }
    }

    /// Fetches the last blocks before a disaster recovery, which have no finalization certificate. They are
    /// authenticated by following parent hashes down from the block that the recovery names.
    async fn vouched_blocks(&self) -> Option<()> {
        let own = self.final_height();
        let recovery = self.recoveries.first_above(own)?;
        let lacking =
            usize::try_from(recovery.content.height.since(own)).ok().filter(|count| *count <= ANSWER_BLOCKS_MAX)?;
        let warn = |error: &LostQuorumError| {
            // Disk errors are reported by the steps that write to the disk.
            let LostQuorumError::Recovery(error) = error else { return };
            self.unvouched.call_once(|| {
                tracing::warn!(
                    "this node needs the recovery to sync past block {own}, but according to its state {error}; if the \
                     node makes no progress, collect more operator signatures and run `syndic-node recover FILE` again"
                );
            });
        };
        let vouched = disaster_recovery::vouched(&self.shared.store, recovery).inspect_err(warn).ok()?;
        let mut blocks: Vec<Block> = Vec::new();
        while blocks.len() < lacking {
            blocks.push(self.block(blocks.last().map_or(vouched.block(), |above| above.parent)).await?);
        }
        blocks.reverse();
        self.prefetch(&blocks);
        self.tell(Input::FinalBlocks { blocks, finality: Proven::Recovery(vouched) }).await;
        Some(())
    }

    fn present_epoch(&self) -> Epoch {
        self.shared.epoch().terms.epoch()
    }

    /// Waits up to `EPOCH_PATIENCE` for this node to enter `epoch`, and returns whether it did.
    async fn epoch_comes(&self, epoch: Epoch) -> bool {
        let deadline = Instant::now() + EPOCH_PATIENCE;
        while self.present_epoch() < epoch && Instant::now() < deadline {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        self.present_epoch() >= epoch
    }

    async fn ask_for_blocks(&self, key: &PublicKey, after: Height) -> Option<(Vec<Block>, Option<Finality>)> {
        match self.ask(Cause::Wanted, key, Request::FinalBlocks { after }).await? {
            Response::FinalBlocks { blocks, finality } => Some((blocks.into_vec(), finality)),
            _ => None,
        }
    }

    /// Fetches finalized blocks from one peer and returns their number; `None` if the response was invalid or missing.
    async fn ask_final_blocks(&self, key: &PublicKey) -> Option<usize> {
        let mut after = self.final_height();
        let (mut blocks, mut finality) = self.ask_for_blocks(key, after).await?;
        let is_of_next = |blocks: &[Block]| blocks.first().is_some_and(|first| first.epoch > self.present_epoch());
        if is_of_next(&blocks) && !self.epoch_comes(blocks.first()?.epoch).await {
            // This node has the epoch's last block but lacks the certificate that ends the epoch. Request that block
            // again to get it.
            after = after.saturating_sub(1);
            (blocks, finality) = self.ask_for_blocks(key, after).await?;
        }
        let Some((last, finality)) = blocks.last().map(|block| block.height).zip(finality) else {
            return Some(0);
        };
        // An honest peer returns the blocks that follow `after`. With a gap, the wait below would time out.
        if last <= after || blocks.first()?.height.since(after) > 1 {
            return None;
        }
        if is_of_next(&blocks) {
            // The request starts within this epoch, and an honest peer does not skip the rest of an epoch.
            return None;
        }
        let epoch = self.shared.epoch();
        let checked =
            host::blocking(move || Proven::check(finality.clone(), &epoch.set).map(|proven| (proven, finality)));
        let (proven, finality) = checked.await.ok()?.ok()?;
        // Check that the certificate proves these blocks before fetching their batches.
        if !lead_up_to(&blocks, &finality) {
            return None;
        }
        let count = blocks.len();
        self.prefetch(&blocks);
        self.tell(Input::FinalBlocks { blocks, finality: proven }).await;
        let deadline = Instant::now() + Duration::from_secs(5);
        while self.final_height() < last {
            // No more blocks will be finalized on this node.
            if self.shared.board.is_resting() || *self.shared.stopping.borrow() {
                return Some(0);
            }
            if Instant::now() > deadline {
                return None;
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        while self.shared.board.waiting_to_execute.load(std::sync::atomic::Ordering::Relaxed) > EXECUTE_AHEAD_MAX
            && !*self.shared.stopping.borrow()
        {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        Some(count)
    }

    /// Fetches the batches of all these blocks together, rather than block by block as the executor needs them.
    fn prefetch(&self, blocks: &[Block]) {
        let listed: Vec<Digest> = blocks.iter().flat_map(|block| block.batches.iter().copied()).collect();
        let missing: Vec<Digest> = listed.into_iter().filter(|digest| !self.is_held(digest)).collect();
        if !missing.is_empty() {
            let this = self.clone();
            // Ask one peer at a time: no vote waits for this, and parallel responses would saturate a slow link.
            tokio::spawn(async move { this.batches(missing, Cause::Wanted, Duration::MAX).await });
        }
    }
}
