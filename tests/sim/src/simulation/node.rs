//! A simulated node: a core, its disk, its timers, and the host's duties beside it.

use super::byzantine::{Kind, Overheard};
use super::disk::Disk;
use std::collections::{BTreeMap, BTreeSet};
use syndic_consensus::agreement::{BatchInfo, Fetch, Simplex, Timer};
use syndic_types::evidence::Evidence;
use syndic_types::hash::Digest;

/// One node.
pub struct Node {
    /// The validator that it is: its own number, or the one of which it is a copy.
    pub validator: usize,
    /// Where its institution has two machines: which of the validator's two vote keys it has. Any other node has both.
    pub machine: Option<usize>,
    /// The core, while the process runs.
    pub core: Option<Simplex>,
    /// The disk.
    pub disk: Disk,
    /// When each timer fires, with a number that an older setting does not have.
    pub timers: BTreeMap<Timer, (u64, u64)>,
    /// How it lies, if it does.
    pub liar: Option<Kind>,
    /// What it has heard, if it is to say it again.
    pub overheard: Overheard,
    /// Whom the present process has seen contradict itself, by validator.
    pub evidence: BTreeMap<usize, Evidence>,
    /// How far its clock is off, in milliseconds.
    pub skew: i64,
    /// The batches that it holds.
    pub held: BTreeSet<Digest>,
    /// The height that it had when its host last looked.
    pub seen_at: u64,
    /// What is being fetched.
    pub fetching: Vec<Fetch>,
    /// Whether an execution is under way.
    pub is_executing: bool,
    /// After so many outputs the process dies.
    pub dies_after: Option<u64>,
    /// Until when the process is stopped.
    pub paused_until: u64,
    /// The epoch of its core.
    pub epoch: usize,
    /// What the present process drew at its start.
    pub nonce: [u8; 16],
    /// Counts processes: what was meant for an earlier one is void.
    pub boots: u64,
}

impl Node {
    /// A node that has not started.
    pub fn new(disk: Disk, validator: usize, liar: Option<Kind>, skew: i64) -> Self {
        Self {
            validator,
            machine: None,
            core: None,
            disk,
            timers: BTreeMap::new(),
            liar,
            overheard: Overheard::default(),
            evidence: BTreeMap::new(),
            skew,
            held: BTreeSet::new(),
            seen_at: 0,
            fetching: Vec::new(),
            is_executing: false,
            dies_after: None,
            paused_until: 0,
            epoch: 0,
            nonce: [0; 16],
            boots: 0,
        }
    }

    /// Whether the process runs.
    pub const fn is_up(&self) -> bool {
        self.core.is_some()
    }

    /// Whether peers cannot tell it from another node.
    pub fn has_identity_of(&self, other: &Self) -> bool {
        (self.validator, self.machine) == (other.validator, other.machine)
    }

    /// The height of the last final block, 0 while the process is down.
    pub fn height(&self) -> u64 {
        self.core.as_ref().map_or(0, |core| core.last_final().0.get())
    }

    /// Takes a batch; false if it was held.
    pub fn hold(&mut self, info: BatchInfo) -> bool {
        let is_new = self.held.insert(info.digest);
        if is_new {
            self.disk.batches.push(info);
        }
        is_new
    }

    /// Counts an output towards a planned death; true if this is where the process dies.
    pub fn dies_now(&mut self) -> bool {
        match &mut self.dies_after {
            Some(0) => true,
            Some(outputs) => {
                *outputs -= 1;
                false
            }
            None => false,
        }
    }
}
