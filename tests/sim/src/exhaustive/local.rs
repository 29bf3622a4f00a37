//! The states of one honest node, each with what its core does next.

use super::rules::{Ballots, Book};
use crate::simulation::disk::{Disk, FinalBlock, Record};
use crate::simulation::members::{self, BEGIN, PARAMETERS};
use std::collections::BTreeMap;
use syndic_consensus::agreement::{
    BatchInfo, Config, Fetch, Input, Me, Output, Promise, Recovered, Simplex, Sketch, Timer,
};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::vote::{Start, StartRecord};

/// The clock stands still: how long something took decides nothing here, and timers are another input.
const NOW: Timestamp = BEGIN;
/// What the clock shows when a timer fires: later than any deadline.
const LATER: Timestamp = Timestamp::new(BEGIN.get() + 1_000_000);
/// The genesis block is of a later time than any clock shows, so each block has the time of its parent and a millisecond.
const FIRST_BLOCK: Timestamp = Timestamp::new(BEGIN.get() + 10_000_000);

/// Every block lists one batch, and there is always another one.
pub const SEARCHED: Parameters = Parameters {
    block_batches_max: 1,
    clock_drift_max: 100_000_000,
    clock_lag_max: 100_000_000,
    execution_lag_max: 1_000,
    ..PARAMETERS
};

/// What may happen to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    /// A proposal arrives, by its number in the book.
    Proposal(usize),
    /// A certificate arrives, by its subject's number.
    Certificate(usize),
    /// The leader had its time.
    Timer,
    /// The process is killed and starts again.
    Restart,
}

/// A state of a node.
#[derive(Clone)]
struct Local {
    core: Simplex,
    disk: Disk,
    ballots: Ballots,
}

/// All states of one validator that were met.
pub struct Locals {
    own: ValidatorIndex,
    set: ValidatorSet,
    batches: Vec<BatchInfo>,
    states: Vec<Local>,
    known: BTreeMap<(Sketch, Ballots), u32>,
    /// What follows from a state and an action, as far as it was asked for.
    next: Vec<Vec<u32>>,
}

const UNKNOWN: u32 = u32::MAX;

/// The genesis block of every search.
pub fn genesis() -> Block {
    Block::genesis(members::chain(), FIRST_BLOCK)
}

/// So many batches that everybody holds.
pub fn batches(count: u8) -> Vec<BatchInfo> {
    let batch = |number| BatchInfo {
        digest: Digest::from_bytes([number; 32]),
        author: members::code(0),
        created: FIRST_BLOCK.saturating_sub(1_000),
        epoch: Epoch::ZERO,
        bytes: 1_000,
    };
    (1..=count).map(batch).collect()
}

impl Locals {
    /// A validator that has started and may vote.
    pub fn new(own: u16, set: &ValidatorSet, batches: Vec<BatchInfo>, book: &mut Book) -> Self {
        let validators = set.content().clone();
        let (authors, jailed, ends) = (List::new(), List::new(), Timestamp::new(u64::MAX));
        let terms = EpochTerms {
            version: Version,
            validators,
            authors,
            jailed,
            parameters: SEARCHED,
            after: Height::ZERO,
            ends,
        };
        let mut disk = Disk::new(genesis(), terms);
        disk.batches.clone_from(&batches);
        let mut locals = Self {
            own: ValidatorIndex(own),
            set: set.clone(),
            batches,
            states: Vec::new(),
            known: BTreeMap::new(),
            next: Vec::new(),
        };
        let first = locals.start(disk, Ballots::default(), book);
        locals.number(first, book);
        locals
    }

    /// How many states were met.
    pub fn count(&self) -> usize {
        self.states.len()
    }

    /// What the validator had said in a state.
    pub fn ballots(&self, state: u32) -> &Ballots {
        &self.states[state as usize].ballots
    }

    /// What an action makes of a state.
    pub fn after(&mut self, state: u32, action: Action, book: &mut Book) -> u32 {
        let place = match action {
            Action::Timer => 0,
            Action::Restart => 1,
            Action::Proposal(number) => 2 + 2 * number,
            Action::Certificate(number) => 3 + 2 * number,
        };
        let known = self.next[state as usize].get(place).copied().unwrap_or(UNKNOWN);
        if known != UNKNOWN {
            return known;
        }
        let mut local = self.states[state as usize].clone();
        match action {
            Action::Proposal(number) => {
                let input = Input::Proposal(book.proposal(number).clone());
                self.step(&mut local, NOW, input, book);
            }
            Action::Certificate(number) => {
                let input = Input::Certificate(book.certificate(number, &self.set));
                self.step(&mut local, NOW, input, book);
            }
            Action::Timer => self.step(&mut local, LATER, Input::Timer(Timer::Leader), book),
            Action::Restart => {
                local.disk.process_ended(None);
                local = self.start(local.disk, local.ballots, book);
            }
        }
        let number = self.number(local, book);
        let next = &mut self.next[state as usize];
        if next.len() <= place {
            next.resize(place + 1, UNKNOWN);
        }
        next[place] = number;
        number
    }

    fn number(&mut self, local: Local, book: &mut Book) -> u32 {
        let key = (local.core.sketch(), local.ballots);
        let fresh = u32::try_from(self.states.len()).unwrap();
        let number = *self.known.entry(key).or_insert(fresh);
        if number == fresh {
            if let Some((one, other)) = local.ballots.votes.pair(|one, other| !book.go_together(one, other)) {
                let (one, other) = (book.describe(one), book.describe(other));
                book.note(format!("validator {} says both: {one} and {other}", self.own.0));
            }
            self.states.push(local);
            self.next.push(Vec::new());
        }
        number
    }

    /// Starts from a disk; everybody records the start, and announces the batches.
    fn start(&self, disk: Disk, ballots: Ballots, book: &mut Book) -> Local {
        let (vote_key, reveal) = members::keys()[usize::from(self.own.0)].clone();
        let (start_counter, start_nonce) = (1, [1; 16]);
        let start = Start::sign(start_counter, start_nonce, self.own, &self.set, &vote_key);
        let config = Config {
            set: self.set.clone(),
            parameters: SEARCHED,
            after: Height::ZERO,
            ends: Timestamp::new(u64::MAX),
            me: Some(Me { index: self.own, vote_key, reveal }),
            start_counter,
            start_nonce,
        };
        let recovered: Recovered = disk.recover();
        let (core, outputs) = Simplex::new(config, recovered, NOW);
        let mut local = Local { core, disk, ballots };
        self.obey(&mut local, outputs, book);
        let digests: Vec<Digest> = self.batches.iter().map(|batch| batch.digest).collect();
        for other in self.set.indices().filter(|other| *other != self.own) {
            let announced = Input::Announced { epoch: Epoch::ZERO, from: other, batches: digests.clone() };
            self.step(&mut local, NOW, announced, book);
        }
        for other in self.set.indices().filter(|other| *other != self.own) {
            let record = StartRecord::sign(&start, other, &self.set, &members::keys()[usize::from(other.0)].0);
            self.step(&mut local, NOW, Input::StartRecord(record), book);
        }
        local
    }

    fn step(&self, local: &mut Local, now: Timestamp, input: Input, book: &mut Book) {
        let outputs = local.core.step(now, input);
        self.obey(local, outputs, book);
    }

    fn obey(&self, local: &mut Local, outputs: Vec<Output>, book: &mut Book) {
        for output in outputs {
            match output {
                Output::Promise(promise) => {
                    match &promise {
                        Promise::Proposal(proposal) => local.ballots.proposes(book.propose(proposal.clone())),
                        Promise::Vote(vote) => local.ballots.votes(book.subject(vote.view, vote.subject)),
                        Promise::Attestation(_) | Promise::Start(_) | Promise::StartRecord(_) => continue,
                    }
                    local.disk.write(Record::Promise(promise));
                    local.disk.sync();
                }
                Output::KeepBlock(block) => local.disk.write(Record::Block(block.digest(), block)),
                Output::KeepCertificate(certificate) => local.disk.write(Record::Certificate(certificate)),
                Output::Finalized { block, finalization } => {
                    let digest = block.digest();
                    local.disk.chain.push(FinalBlock { block, digest, finalization });
                }
                Output::Fetch(Fetch::Block(digest)) => {
                    // Who signed for it has it.
                    if let Some(block) = book.block(&digest) {
                        self.step(local, NOW, Input::Block(block), book);
                    }
                }
                Output::StopVoting { reason } => book.note(format!("{} gives up: {reason}", self.own.0)),
                Output::Diverged { .. } => book.note(format!("{} found another result", self.own.0)),
                Output::KeepStart(_)
                | Output::Send(..)
                | Output::Fetch(_)
                | Output::SetTimer(..)
                | Output::NewAttested(_)
                | Output::Evidence(_) => {}
            }
        }
    }
}
