//! The messages by which a machine copies recent history from another one of its institution. Internal to Syndic's crates.
//!
//! They travel encoded in [`Request::History`] and [`Response::History`]. Releases up to 0.3.0 ban the sender of an unknown
//! request, so a peer gets one only after it has answered [`PROBE`] with [`Response::History`].

use crate::account::AccountId;
use crate::block::Block;
use crate::certificate::{AttestationCertificate, Certificate};
use crate::codec::{self, ANSWER_BYTES_MAX, Bytes, Decode, Encode, List};
use crate::epoch::{EpochStep, EpochTerms};
use crate::hash::Digest;
use crate::message::{Request, Response};
use crate::numbers::{Epoch, Height, Timestamp};
use crate::proof::EPOCH_STEPS_MAX;
use crate::receipt::Receipt;

/// A request for nothing, which older releases answer with an empty list.
pub const PROBE: Request = Request::SnapshotParts { height: Height::ZERO, first: u32::MAX, count: 0 };
/// A page ends with the item that takes it over this size.
pub const PAGE_BYTES: usize = 1024 * 1024;

/// A list that only the size of its message bounds.
pub type Page<T> = List<T, ANSWER_BYTES_MAX>;
/// The terms of an epoch, with the certificate of the block before it.
pub type NamedTerms = (EpochTerms, Option<AttestationCertificate>);
/// An account and a block that concerns it.
pub type IndexKey = (AccountId, Height);

/// A request for a part of the history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum Query {
    /// The [`Start`] of a copy.
    Start {
        /// The time from which blocks are wanted.
        from: Timestamp,
        /// The last block that the asker lacks.
        through: Height,
    },
    /// A page of the [`NamedTerms`] after an epoch.
    Epochs(Epoch),
    /// A page of [`PastBlock`]s, newest first. Only the last one may lack some of its receipts.
    Blocks {
        /// The height below the oldest one.
        after: Height,
        /// The height of the newest one.
        through: Height,
    },
    /// A page of a block's receipts, from a position on.
    Receipts(Height, u32),
    /// An [`IndexPage`].
    Index {
        /// The height below the oldest block.
        after: Height,
        /// The height of the newest block.
        through: Height,
        /// The `next` of the previous page.
        from: Option<IndexKey>,
    },
}

impl Query {
    /// The request that carries it.
    pub fn request(self) -> Request {
        Request::History(Bytes::try_from(codec::encode(&self)).ok())
    }
}

/// The response that carries an answer, or says that the node has none.
pub fn response<T: Encode>(answer: Option<T>) -> Response {
    Response::History(answer.and_then(|answer| Bytes::try_from(codec::encode(&answer)).ok()))
}

/// The block after which a copy begins: the genesis, or the last block of an epoch.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Start {
    /// The block, without receipts.
    pub floor: PastBlock,
    /// The terms of its epoch.
    pub terms: EpochTerms,
    /// The epoch-change proof from the genesis to that epoch; empty if there is none.
    pub steps: List<EpochStep, EPOCH_STEPS_MAX>,
}

/// A block with its results.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PastBlock {
    /// The block.
    pub block: Block,
    /// Its state root and its receipts root.
    pub roots: (Digest, Digest),
    /// Its own finalization, if it has one.
    pub finalization: Option<Certificate>,
    /// Its attestation certificate, if it has one.
    pub attested: Option<AttestationCertificate>,
    /// Its first receipts.
    pub receipts: Page<Receipt>,
    /// The number of all its receipts.
    pub receipt_count: u32,
}

/// A part of the account histories.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct IndexPage {
    /// The positions of the receipts that concern each account in each block.
    pub entries: Page<(IndexKey, Page<u32>)>,
    /// Where the next page begins, unless this is the last one.
    pub next: Option<IndexKey>,
    /// The height up to which the sender may have pruned entries.
    pub pruned_through: Height,
}
