//! One core alone, and a hand that signs for everybody else: for scenarios that need exact messages in exact order.

use super::members::{self, BEGIN, PARAMETERS};
use std::collections::BTreeMap;
use syndic_consensus::agreement::{BatchInfo, Config, Fetch, Input, Me, Output, Promise, Recovered, Simplex, Timer};
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_types::block::{Block, Proposal};
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::{List, Version};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp, View};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Start, StartRecord, Subject, Vote};

/// A core of four equal validators, and the others' keys.
pub struct Stage {
    /// The set.
    pub set: ValidatorSet,
    /// The core.
    pub core: Simplex,
    /// The clock.
    pub now: Timestamp,
    /// All that it has promised since it started.
    pub promised: Vec<Promise>,
    /// All that it has asked for.
    pub fetched: Vec<Fetch>,
    /// When its timers fire.
    pub timers: BTreeMap<Timer, Timestamp>,
    own: ValidatorIndex,
    counter: u64,
}

/// The genesis block of all stages.
pub fn genesis() -> Block {
    Block::genesis(members::chain(), BEGIN)
}

impl Stage {
    /// Starts validator `own` from a disk, as its start number `counter`. It may not vote yet.
    pub fn start(own: u16, counter: u64, recovered: Recovered) -> Self {
        Self::start_until(Timestamp::new(u64::MAX), own, counter, recovered)
    }

    /// The same in an epoch that ends.
    pub fn start_until(ends: Timestamp, own: u16, counter: u64, recovered: Recovered) -> Self {
        let set = members::set(&[1; 4]);
        let own = ValidatorIndex(own);
        let (vote_key, reveal) = members::keys()[usize::from(own.0)].clone();
        let me = Some(Me { index: own, vote_key, reveal });
        let config = Config {
            set: set.clone(),
            parameters: PARAMETERS,
            after: Height::ZERO,
            ends,
            me,
            start_counter: counter,
            start_nonce: [1; 16],
        };
        let now = BEGIN.saturating_add(1_000);
        let (core, outputs) = Simplex::new(config, recovered, now);
        let mut stage =
            Self { set, core, now, promised: Vec::new(), fetched: Vec::new(), timers: BTreeMap::new(), own, counter };
        stage.note(&outputs);
        stage
    }

    /// Starts it from the genesis, and lets everybody record the start.
    pub fn voting(own: u16) -> Self {
        let mut stage = Self::start(own, 1, Recovered::genesis(members::chain(), BEGIN));
        stage.confirm();
        stage
    }

    /// Everybody records the start.
    pub fn confirm(&mut self) -> Vec<Output> {
        let key = &members::keys()[usize::from(self.own.0)].0;
        let start = Start::sign(self.counter, [1; 16], self.own, &self.set, key);
        let indices: Vec<ValidatorIndex> = self.set.indices().filter(|index| *index != self.own).collect();
        let mut outputs = Vec::new();
        for index in indices {
            let record = StartRecord::sign(&start, index, &self.set, &members::keys()[usize::from(index.0)].0);
            outputs.extend(self.step(Input::StartRecord(record)));
        }
        outputs
    }

    fn note(&mut self, outputs: &[Output]) {
        for output in outputs {
            match output {
                Output::Promise(promise) => self.promised.push(promise.clone()),
                Output::Fetch(what) => self.fetched.push(what.clone()),
                Output::SetTimer(timer, at) => {
                    self.timers.insert(*timer, *at);
                }
                _ => {}
            }
        }
    }

    /// Feeds the core.
    pub fn step(&mut self, input: Input) -> Vec<Output> {
        let outputs = self.core.step(self.now, input);
        self.note(&outputs);
        outputs
    }

    /// Lets time pass, and the timers that are due fire in their order.
    pub fn wait(&mut self, milliseconds: u64) {
        let end = self.now.saturating_add(milliseconds);
        while let Some((timer, at)) = self.timers.iter().min_by_key(|(_, at)| **at).map(|(timer, at)| (*timer, *at)) {
            if at > end {
                break;
            }
            self.timers.remove(&timer);
            self.now = self.now.max(at);
            self.step(Input::Timer(timer));
        }
        self.now = end;
    }

    /// The votes that it has promised in a view.
    pub fn votes(&self, view: u64) -> Vec<Subject> {
        let votes = self.promised.iter().filter_map(|promise| match promise {
            Promise::Vote(vote) if vote.view == View::new(view) => Some(vote.subject),
            _ => None,
        });
        votes.collect()
    }

    /// A vote of anybody.
    pub fn vote(&self, by: u16, view: u64, subject: Subject) -> Verified<Vote> {
        let key = &members::keys()[usize::from(by)].0;
        Vote::sign(View::new(view), subject, ValidatorIndex(by), &self.set, key)
    }

    /// A certificate of the three others.
    pub fn certificate(&self, view: u64, subject: Subject) -> Verified<Certificate> {
        let others = (0..4).filter(|index| *index != self.own.0);
        let votes: Vec<Verified<Vote>> = others.map(|index| self.vote(index, view, subject)).collect();
        Certificate::collect(&self.set, &votes).unwrap()
    }

    /// The leader of a view.
    pub fn leader(&self, view: u64) -> ValidatorIndex {
        LeaderSchedule::new(&self.set).leader(View::new(view))
    }

    /// An empty block of a view on a parent, stamped with the core's clock.
    pub fn block(&self, view: u64, parent: &Block) -> Block {
        let turn = LeaderSchedule::new(&self.set).turn(View::new(view));
        let reveal = members::keys()[usize::from(self.leader(view).0)].1.open(turn).unwrap();
        Block {
            version: Version,
            chain: members::chain(),
            epoch: Epoch::ZERO,
            view: View::new(view),
            height: Height::new(parent.height.get() + 1),
            parent: parent.digest(),
            timestamp: self.now.max(parent.timestamp.saturating_add(1)),
            batches: List::new(),
            reveal,
        }
    }

    /// The leader's proposal of a block.
    pub fn proposal(&self, block: Block) -> Verified<Proposal> {
        let leader = self.leader(block.view.get());
        Proposal::sign(block, None, leader, &self.set, &members::keys()[usize::from(leader.0)].0)
    }

    /// A small batch of an institution.
    pub fn batch(&self, author: usize, digest: Digest, created: Timestamp) -> BatchInfo {
        BatchInfo { digest, author: members::code(author), created, epoch: Epoch::ZERO, bytes: 1_000 }
    }

    /// The result of a height, attested by the three others.
    pub fn attested(&self, height: u64) -> Verified<AttestationCertificate> {
        let attestation = Attestation {
            version: Version,
            chain: members::chain(),
            epoch: Epoch::ZERO,
            height: Height::new(height),
            block: Self::other(),
            state_root: Self::other(),
            receipts_root: Self::other(),
            next_terms: None,
        };
        let others = self.set.indices().filter(|index| *index != self.own);
        let sign = |index: ValidatorIndex| {
            AttestationVote::sign(attestation, index, &self.set, &members::keys()[usize::from(index.0)].0)
        };
        let votes: Vec<Verified<AttestationVote>> = others.map(sign).collect();
        AttestationCertificate::collect(&self.set, &votes).unwrap()
    }

    /// The digest of nothing in particular.
    pub const fn other() -> Digest {
        Digest::from_bytes([0xee; 32])
    }
}
