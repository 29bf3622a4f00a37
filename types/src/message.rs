//! Messages between nodes: what travels on the direct streams, and the questions of those who catch up.

pub use crate::codec::ANSWER_BYTES_MAX;

use crate::batch::Batch;
use crate::block::{Block, Proposal};
use crate::certificate::{AttestationCertificate, Certificate, Finality};
use crate::codec::{Bytes, Decode, ENCODED_BYTES_MAX, Encode, List};
use crate::hash::Digest;
use crate::numbers::{Epoch, Height, Timestamp, View};
use crate::proof::Statement;
use crate::schema::Schema;
use crate::snapshot::{PART_BYTES_MAX, Snapshot};
use crate::state::StateKey;
use crate::vote::{AttestationVote, Start, StartRecord, Vote};

/// The largest encoded message of the direct streams, in bytes (128 KiB).
pub const MESSAGE_BYTES_MAX: usize = ENCODED_BYTES_MAX / 128;
/// The most digests of one announcement.
pub const ANNOUNCED_MAX: usize = 1024;
/// The most blocks of one answer.
pub const ANSWER_BLOCKS_MAX: usize = 256;
/// The most batches that can be asked for at once.
pub const ASKED_BATCHES_MAX: usize = 64;
/// The most parts of a snapshot that can be asked for at once.
pub const ASKED_PARTS_MAX: usize = 16;

/// What travels between nodes on the direct streams, outside batches. Everything but `Announce` and `Status`
/// is signed; those two rest on the authenticated connection.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Message {
    /// A leader's proposal.
    Proposal(Proposal),
    /// A vote.
    Vote(Vote),
    /// A notarization, nullification or finalization.
    Certificate(Certificate),
    /// An attestation.
    Attestation(AttestationVote),
    /// A quorum of attestations.
    Attested(AttestationCertificate),
    /// A validator starts.
    Start(Start),
    /// A start was recorded, or one newer than the one announced is known.
    StartRecord(StartRecord),
    /// The sender holds these batches durably.
    Announce {
        /// The epoch by whose set it counts.
        epoch: Epoch,
        /// The batches.
        batches: List<Digest, ANNOUNCED_MAX>,
    },
    /// Where the sender is, about once a second. A hint, never a reason to believe anything.
    Status(NodeStatus),
}

impl Message {
    /// The epoch by whose set it counts; none of a status.
    pub const fn epoch(&self) -> Option<Epoch> {
        Some(match self {
            Self::Proposal(proposal) => proposal.block.epoch,
            Self::Vote(vote) => vote.epoch,
            Self::Certificate(certificate) => certificate.epoch,
            Self::Attestation(vote) => vote.attestation.epoch,
            Self::Attested(certificate) => certificate.attestation.epoch,
            Self::Start(start) => start.epoch,
            Self::StartRecord(record) => record.epoch,
            Self::Announce { epoch, .. } => *epoch,
            Self::Status(_) => return None,
        })
    }
}

/// Where a node is, by its own word.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct NodeStatus {
    /// The epoch.
    pub epoch: Epoch,
    /// The view it is in.
    pub view: View,
    /// The height of its last final block.
    pub height: Height,
    /// Its clock when it sent this.
    pub clock: Timestamp,
}

/// A question of a node that lacks something.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Request {
    /// The final blocks above a height, ascending, up to one with a finalization.
    FinalBlocks {
        /// The height below the first wanted.
        after: Height,
    },
    /// One block, final or not.
    Block(Digest),
    /// Batches, whole.
    Batches(List<Digest, ASKED_BATCHES_MAX>),
    /// The attestation certificate of the lowest height that has one, at or above a height.
    Attested {
        /// The least height.
        from: Height,
    },
    /// The newest snapshot, without its parts.
    Snapshot,
    /// Consecutive parts of it.
    SnapshotParts {
        /// The height of its block.
        height: Height,
        /// The number of the first one, from 0.
        first: u32,
        /// How many at most.
        count: u32,
    },
    /// A receipt of a block, proven by the root of all of them.
    Receipt {
        /// The height of the block.
        height: Height,
        /// The place of the receipt in it, from 0.
        position: u32,
    },
    /// What the state says about a key, proven by its root, if it is still that after a block.
    State {
        /// The height of the block.
        height: Height,
        /// The key.
        key: StateKey,
    },
    /// An encoded query for past blocks and their results. Releases up to 0.3.0 must not be sent one.
    History(Option<Bytes<256>>),
}

/// The answer to a request; empty where the asked node does not have it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Response {
    /// To `FinalBlocks`: consecutive blocks of one epoch and the proof that the last one is final.
    FinalBlocks {
        /// The blocks, ascending by height.
        blocks: List<Block, ANSWER_BLOCKS_MAX>,
        /// Of the last of them.
        finality: Option<Finality>,
    },
    /// To `Block`.
    Block(Option<Block>),
    /// To `Batches`: those of the asked that the node has and that fit into an answer.
    Batches(List<Batch, ASKED_BATCHES_MAX>),
    /// To `Attested`.
    Attested(Option<AttestationCertificate>),
    /// To `Snapshot`.
    Snapshot(Option<Box<Snapshot>>),
    /// To `SnapshotParts`: the encoded parts from the first on that fit into an answer.
    SnapshotParts(List<Bytes<PART_BYTES_MAX>, ASKED_PARTS_MAX>),
    /// To `Receipt` and `State`.
    Statement(Option<Box<Statement>>),
    /// To `History`: the encoded answer.
    History(Option<Bytes<ANSWER_BYTES_MAX>>),
}
