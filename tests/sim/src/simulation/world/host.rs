//! The host of each core: timers, batches, execution, and fetching what is lacking.

use super::{ANSWER_BLOCKS, Event, FETCH_ATTEMPTS, LOOK_EVERY, World};
use crate::simulation::byzantine::{Answer, Kind};
use crate::simulation::members;
use crate::simulation::plan::EXECUTION_MAX;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{BatchInfo, Fetch, Input, Proven, Timer};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp};

impl World {
    pub(super) fn set_timer(&mut self, node: usize, timer: Timer, at: Timestamp) {
        // A moment of the node's own clock.
        let wait = at.since(self.clock(node));
        self.after(wait, Event::Fire { node, timer, number: self.events + 1 });
        let number = self.events;
        self.nodes[node].timers.insert(timer, (self.now + wait, number));
    }

    pub(super) fn seal(&mut self) {
        let author = self.random.between(0, self.nodes.len() as u64 - 1) as usize;
        if self.nodes[author].is_up() && self.nodes[author].liar.is_none() {
            self.seal_by(author);
        }
        // Who can't reach the others soon pays by other means.
        let every = match self.cut_off_until.checked_sub(self.now) {
            Some(left) if left > 0 => left.min(self.plan.batch_every * 1_000),
            _ => self.plan.batch_every,
        };
        self.after(every, Event::Seal);
    }

    /// Lets a node seal a batch and gossip it.
    pub fn seal_by(&mut self, author: usize) -> Digest {
        let info = self.batch(author);
        self.fill(author, &info);
        self.batches.insert(info.digest, info);
        self.hold(author, info);
        for other in 0..self.nodes.len() {
            let is_lost = self.is_faulty() && self.random.permille(self.plan.loss_permille);
            if other != author && !is_lost && self.is_connected(author, other) {
                let delay = self.delay() + self.plan.distance_between(author, other);
                self.after(delay, Event::Hold { node: other, info });
            }
        }
        info.digest
    }

    /// Lets a Byzantine author give one node a batch that all others refuse, as they do when it is over its quota with them.
    pub fn plant_batch(&mut self, author: usize, victim: usize) {
        let info = self.batch(author);
        self.batches.insert(info.digest, info);
        self.planted.insert(info.digest, victim);
        self.hold(victim, info);
    }

    /// A batch of an author; a few are large, of another epoch, or of an author whose clock is wrong.
    fn batch(&mut self, author: usize) -> BatchInfo {
        let digest = Digest::from_bytes(self.random.bytes());
        let host = &self.nodes[author];
        let mut info = BatchInfo {
            digest,
            author: members::code(if host.machine.is_some() { host.validator } else { author }),
            created: self.clock(author),
            epoch: Epoch::new(host.epoch as u64),
            bytes: 1_000,
        };
        if self.plan.odd_permille == 0 || !self.random.permille(self.plan.odd_permille) {
            return info;
        }
        self.totals.count(Fault::OddBatch);
        let (now, a_little) = (info.created, self.random.between(0, 2_000));
        match self.random.between(0, 4) {
            0 => info.created = now.saturating_add(a_little),
            1 => info.created = now.saturating_sub(BATCH_WINDOW_MILLISECONDS).saturating_add(a_little),
            2 => info.created = now.saturating_sub(BATCH_WINDOW_MILLISECONDS + a_little),
            3 => info.epoch = info.epoch.saturating_add(1),
            _ => info.bytes = self.plan.parameters.block_bytes_max * 2 / 3,
        }
        info
    }

    pub(super) fn hold(&mut self, node: usize, info: BatchInfo) {
        let is_refused = self.planted.get(&info.digest).is_some_and(|victim| *victim != node);
        if !is_refused && self.nodes[node].is_up() && self.nodes[node].hold(info) {
            self.step(node, Input::BatchHeld(info));
        }
    }

    pub(super) fn start_executing(&mut self, node: usize) {
        let host = &mut self.nodes[node];
        if !host.is_executing && host.disk.chain_synced < host.disk.chain.len() {
            host.is_executing = true;
            let boot = host.boots;
            let slowest = if self.is_faulty() { self.plan.execution_max } else { EXECUTION_MAX };
            let time = self.random.between(1, slowest);
            self.after(time, Event::Execute { node, boot });
        }
    }

    pub(super) fn execute(&mut self, node: usize, boot: u64) {
        let host = &mut self.nodes[node];
        if host.boots != boot || !host.is_up() {
            return;
        }
        host.is_executing = false;
        let Some(next) = host.disk.chain.get(host.disk.chain_synced) else { return };
        let lacking: Vec<Digest> =
            next.block.batches.iter().filter(|batch| !host.held.contains(*batch)).copied().collect();
        if !lacking.is_empty() {
            host.is_executing = true;
            self.fetch(node, Fetch::Batches(lacking));
            return self.after(30, Event::Execute { node, boot });
        }
        self.apply(node);
        let host = &mut self.nodes[node];
        host.disk.chain_synced += 1;
        let height = host.disk.chain_synced as u64 - 1;
        host.disk.prune();
        self.tell_executed(node, height);
        if self.nodes[node].is_up() {
            self.reach_recovery(node);
            self.enter_next(node);
        }
        self.start_executing(node);
    }

    pub(super) fn tell_executed(&mut self, node: usize, height: u64) {
        let next_terms = self.elect_after(node, height as usize);
        let block = self.nodes[node].disk.chain[height as usize].digest;
        let state = self.ledger.state(&block);
        let (state_root, receipts_root) = (state.root, state.receipts_root);
        let height = Height::new(height);
        self.step(node, Input::Executed { height, block, state_root, receipts_root, next_terms });
    }

    pub(super) fn fetch(&mut self, node: usize, what: Fetch) {
        // Simulated batches are within every bound.
        let what = if let Fetch::Proposed(batches) = what { Fetch::Batches(batches) } else { what };
        if let Fetch::Batches(batches) = &what
            && batches.len() > 1
        {
            return batches.iter().for_each(|batch| self.fetch(node, Fetch::Batches(vec![*batch])));
        }
        let host = &mut self.nodes[node];
        if !host.fetching.contains(&what) {
            host.fetching.push(what.clone());
            let boot = host.boots;
            self.after(1, Event::Ask { node, boot, what, attempt: 0 });
        }
    }

    /// Has those hosts ask for final blocks that saw nothing move while others are ahead: they missed something, and who has no
    /// seat in an epoch that is over hears nothing of it.
    pub(super) fn look(&mut self) {
        for node in 0..self.nodes.len() {
            let height = self.nodes[node].height();
            if std::mem::replace(&mut self.nodes[node].seen_at, height) == height && !self.takes_snapshot(node) {
                self.catch_up(node);
            }
        }
        self.after(LOOK_EVERY, Event::Look);
    }

    /// Asks for final blocks, if somebody has more of them.
    pub(super) fn catch_up(&mut self, node: usize) {
        let own = &self.nodes[node];
        let is_ahead = |peer: usize| self.is_reachable(node, peer) && self.nodes[peer].height() > own.height();
        if own.is_up() && (0..self.nodes.len()).any(is_ahead) {
            self.fetch(node, Fetch::FinalBlocks);
        }
    }

    pub(super) fn is_reachable(&self, node: usize, peer: usize) -> bool {
        !self.nodes[peer].has_identity_of(&self.nodes[node])
            && self.nodes[peer].is_up()
            && self.is_connected(peer, node)
    }

    pub(super) fn ask(&mut self, node: usize, boot: u64, what: Fetch, attempt: u32) {
        let host = &self.nodes[node];
        if host.boots != boot || !host.fetching.contains(&what) {
            return;
        }
        if attempt >= FETCH_ATTEMPTS {
            return self.nodes[node].fetching.retain(|other| *other != what);
        }
        let peer = self.random.between(0, self.nodes.len() as u64 - 1) as usize;
        let is_lost = self.is_faulty() && self.random.permille(self.plan.loss_permille);
        let answers = self.nodes[peer].liar.is_none_or(Kind::answers);
        // Of batches there is nothing to lie about: each is known by its digest.
        let misleads = self.nodes[peer].liar == Some(Kind::FalseAnswers) && !matches!(what, Fetch::Batches(_));
        let blocks_max = if misleads { Answer::BLOCKS } else { ANSWER_BLOCKS };
        let may_answer = self.is_reachable(node, peer) && answers && !is_lost;
        let answer = if may_answer { self.answer(node, peer, &what, blocks_max) } else { None };
        let delay = self.delay() + self.delay() + 2 * self.plan.distance_between(node, peer);
        match answer {
            Some(truth) if misleads => {
                let Answer { says: input, is_true, later } = Answer::instead_of(truth, &mut self.random);
                let input = Box::new(input);
                self.totals.count(Fault::FalseAnswer);
                if is_true {
                    return self.after(delay + later, Event::Answer { node, boot, what, input });
                }
                // A host would notice it: the core must not need that. It asks the next one.
                self.after(delay, Event::Mislead { node, boot, input });
                self.after(delay + 40, Event::Ask { node, boot, what, attempt: attempt + 1 });
            }
            Some(input) => self.after(delay, Event::Answer { node, boot, what, input: Box::new(input) }),
            None => self.after(delay + 40, Event::Ask { node, boot, what, attempt: attempt + 1 }),
        }
    }

    fn answer(&self, node: usize, peer: usize, what: &Fetch, blocks_max: usize) -> Option<Input> {
        let (asker, peer) = (&self.nodes[node], &self.nodes[peer]);
        match what {
            Fetch::Block(digest) => peer.disk.block(digest).cloned().map(Input::Block),
            Fetch::Batches(batches) | Fetch::Proposed(batches) => {
                // Each is asked for alone.
                let found = batches.iter().find(|batch| peer.held.contains(*batch) && !asker.held.contains(*batch));
                found.map(|batch| Input::BatchHeld(self.batches[batch]))
            }
            Fetch::FinalBlocks => {
                let mut first = asker.height() as usize + 1;
                let epoch = peer.disk.chain.get(first)?.block.epoch;
                if epoch.get() > asker.epoch as u64 {
                    // It lacks the certificate that ended its epoch.
                    first -= 1;
                }
                let epoch = peer.disk.chain.get(first)?.block.epoch;
                let end = peer.disk.chain.len().min(first + blocks_max);
                let range = peer.disk.chain.get(first..end)?;
                let of_epoch = range.iter().position(|found| found.block.epoch != epoch).unwrap_or(range.len());
                let range = &range[..of_epoch];
                let attested = peer.disk.end_of(epoch.get() as usize).and_then(|end| {
                    let last = range.iter().position(|found| found.digest == end.attestation.block)?;
                    Some((last, Proven::Attested(end.clone())))
                });
                let finalized = || {
                    let last = range.iter().rposition(|found| found.finalization.is_some())?;
                    Some((last, Proven::Finalization(range[last].finalization.clone()?)))
                };
                let vouched = || {
                    let vouched = self.vouched(node)?;
                    Some((range.iter().position(|found| found.digest == vouched.block())?, Proven::Recovery(vouched)))
                };
                let (last, finality) = attested.or_else(finalized).or_else(vouched)?;
                let blocks = range[..=last].iter().map(|found| found.block.clone()).collect();
                Some(Input::FinalBlocks { blocks, finality })
            }
        }
    }

    pub(super) fn take_answer(&mut self, node: usize, input: Input) {
        match input {
            Input::BatchHeld(info) => self.hold(node, info),
            other => self.step(node, other),
        }
    }
}
