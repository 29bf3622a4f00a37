//! Snapshots: the state after an epoch's last block, for a node that joins without executing the chain.
//!
//! - whoever trusts the validators of the genesis can check it from front to back before fetching anything else: a quorum
//!   attested the block's result and named the next epoch's terms;
//! - the state comes in parts, one for each subtree of the state tree, and each is checked by itself against the attested root;
//!   what is too much for a subtree's part comes in others, beside the ids, and is checked with the whole;
//! - besides the state it has what execution and voting read of the last hour: the ids that are not expired, to which the state
//!   commits minute by minute, and the blocks, which name each other;
//! - the used keys of protocol 4 come as entries before the ids, and are checked against their digests in the state.

use crate::block::Block;
use crate::certificate::{AttestationCertificate, CertificateError};
use crate::codec::ANSWER_BYTES_MAX;
use crate::codec::{Bytes, Decode, Encode, List, Version};
use crate::epoch::{EpochStep, EpochStepError, EpochTerms};
use crate::hash::Digest;
use crate::ids::TransactionId;
use crate::proof::{BUCKET_BITS, EPOCH_STEPS_MAX, node_hash};
use crate::schema::Schema;
use crate::state::STATE_ENTRY_BYTES_MAX;

/// The depth at which the state tree is cut into parts.
pub const SUBTREE_BITS: u32 = 10;
/// How many parts the state has.
pub const SUBTREES: usize = 1 << SUBTREE_BITS;
/// The largest encoded part, in bytes: it travels as one answer.
pub const PART_BYTES_MAX: usize = ANSWER_BYTES_MAX - 1024;
/// The most entries of a part.
pub const PART_ENTRIES_MAX: usize = 1 << 18;
/// The most ids of a part.
pub const PART_IDS_MAX: usize = 1 << 17;
/// The used keys of each part but their last. None has 500 bytes with its value.
#[doc(hidden)]
pub const PART_USED_KEYS: usize = 1 << 14;
/// The most blocks of a part.
pub const PART_BLOCKS_MAX: usize = 1 << 10;

const _: () = assert!(SUBTREE_BITS < BUCKET_BITS);

/// An entry of the state: encoded key and value.
pub type StateEntry = (Bytes<STATE_ENTRY_BYTES_MAX>, Bytes<STATE_ENTRY_BYTES_MAX>);

/// A part of a snapshot.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum SnapshotPart {
    /// The entries of one subtree, in any order, or some of one that has too many for a part: then its own part is empty.
    Entries(List<StateEntry, PART_ENTRIES_MAX>),
    /// Executed ids that are not expired, in the order of their execution, with the minutes of their ends of validity.
    Ids(List<(u64, TransactionId), PART_IDS_MAX>),
    /// Blocks below that of the snapshot, ascending.
    Blocks(List<Block, PART_BLOCKS_MAX>),
}

/// What a snapshot is of, and what proves it. Parts are numbered: first one for each subtree of the state, then what was too much
/// for these, then ids, then blocks.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Snapshot {
    /// The format.
    pub version: Version<1>,
    /// The last block of an epoch.
    pub block: Block,
    /// The terms of that epoch.
    pub present: EpochTerms,
    /// The terms of the next one.
    pub next: EpochTerms,
    /// The way from the validators of the genesis to those of the epoch; the last step is the word of the epoch before.
    pub steps: List<EpochStep, EPOCH_STEPS_MAX>,
    /// A quorum's word on the block's result and on the next terms.
    pub attested: AttestationCertificate,
    /// The roots of the state's subtrees.
    pub subtrees: List<Digest, SUBTREES>,
    /// How many parts have ids, or what is too much for a subtree's own part.
    pub id_parts: u32,
    /// How many parts have blocks.
    pub block_parts: u32,
}

/// Why a snapshot is not to be trusted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SnapshotError {
    /// The way to its validators does not hold.
    #[error("the way from the genesis to its validators does not hold: {0}")]
    Step(#[from] EpochStepError),
    /// A quorum's signatures do not hold.
    #[error("the attestation does not hold: {0}")]
    Certificate(#[from] CertificateError),
    /// Terms that nobody named.
    #[error("the terms of epoch {0} are not those that the validators before named")]
    Terms(u64),
    /// The attestation is of another block.
    #[error("the attestation is of another block")]
    Block,
    /// The subtrees do not make the attested root.
    #[error("the parts of the state do not make the attested root")]
    Root,
}

impl Snapshot {
    /// How many parts there are.
    pub fn parts(&self) -> u32 {
        let state = u32::try_from(self.subtrees.len()).unwrap_or(u32::MAX);
        state.saturating_add(self.id_parts).saturating_add(self.block_parts)
    }

    /// Checks everything but the parts, for somebody who trusts the terms of the first epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(&self, genesis: &EpochTerms) -> Result<(), SnapshotError> {
        let present = self.present.epoch();
        let mut set = genesis.set().map_err(|_| SnapshotError::Terms(0))?;
        for step in &self.steps {
            set = step.follow(&set)?;
        }
        let named = self.steps.last().map_or(self.present == *genesis, |step| {
            step.proof.attestation.epoch.checked_add(1) == Some(present)
                && step.validators == self.present.validators
                && step.besides == self.present.besides()
        });
        if !named {
            return Err(SnapshotError::Terms(present.get()));
        }
        self.attested.check(&set)?;
        let attestation = &self.attested.attestation;
        if attestation.next_terms != Some(self.next.digest()) {
            return Err(SnapshotError::Terms(self.next.epoch().get()));
        }
        if attestation.block != self.block.digest() || attestation.height != self.block.height {
            return Err(SnapshotError::Block);
        }
        if self.subtrees.len() != SUBTREES || root_of(&self.subtrees) != attestation.state_root {
            return Err(SnapshotError::Root);
        }
        Ok(())
    }
}

/// The root over the nodes of one level.
fn root_of(nodes: &[Digest]) -> Digest {
    let mut level = nodes.to_vec();
    while level.len() > 1 {
        let pairs = level.chunks(2).map(|pair| match pair {
            [left, right] => node_hash(left, right),
            _ => Digest::ZERO,
        });
        level = pairs.collect();
    }
    level.first().copied().unwrap_or_default()
}
