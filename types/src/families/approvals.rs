//! Approval requests: instructions that wait in the state until enough keys of their owner have approved them.
//!
//! An approved request runs as one transaction: [`Instruction::Execute`], followed by exactly the approved instructions. They
//! therefore have their own postings and payment ids, as if the owner had signed that transaction.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use super::payment::REASON_BYTES_MAX;
use crate::account::KEYS_MAX;
use crate::codec::{Bytes, Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::{Actor, TransactionId};
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;

/// The longest reference, in bytes of UTF-8.
pub const REFERENCE_BYTES_MAX: usize = 64;
/// The most instructions of a request. With `Execute` they fill a transaction.
pub const INSTRUCTIONS_MAX: usize = 63;
/// The longest encoding of a request's instructions, in bytes.
pub const INSTRUCTIONS_BYTES_MAX: usize = 16 * 1024;
/// Storing or comparing so many bytes of instructions costs one step.
const BYTES_PER_STEP: usize = 256;

/// The owner's name for a request.
pub type Reference = Text<REFERENCE_BYTES_MAX>;
/// Some keys of an owner.
pub type Keys = List<PublicKey, KEYS_MAX>;

/// The terms to approve.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// The account or institution whose keys approve, and for which the instructions act.
    pub owner: Actor,
    /// The owner's name for the request. It is not empty, and serves once.
    pub reference: Reference,
    /// A text for the approvers; empty for none.
    pub note: Text<REASON_BYTES_MAX>,
    /// The encoded list of 1 to 63 instructions, none of this family.
    pub instructions: Bytes<INSTRUCTIONS_BYTES_MAX>,
    /// Until when it can be approved and executed (exclusive).
    pub expires: Timestamp,
}

impl Terms {
    /// The key of the request.
    pub fn key(&self) -> Key {
        Key::of(self.owner, &self.reference)
    }

    /// The instruction that executes the request.
    pub fn execute(&self) -> Instruction {
        Instruction::Execute { owner: self.owner, reference: self.reference.clone() }
    }
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Stores a request, and approves nothing. `by` signs: any one key of the owner, or a restricted key of it.
    Submit { terms: Terms, by: PublicKey },
    /// Some keys of the owner approve. The terms are repeated, so that an offline signer sees them.
    Approve { terms: Terms, keys: Keys },
    /// Ends a request that has not executed. `by` signs: any one key of the owner, or the key that submitted it.
    Reject { owner: Actor, reference: Reference, by: PublicKey },
    /// Lets the instructions after it act for the owner. It stands first, and no party signs: nodes send it.
    Execute { owner: Actor, reference: Reference },
}

impl Instruction {
    /// The key of the request that it is about.
    pub fn key(&self) -> Key {
        match self {
            Self::Submit { terms, .. } | Self::Approve { terms, .. } => terms.key(),
            Self::Reject { owner, reference, .. } | Self::Execute { owner, reference } => Key::of(*owner, reference),
        }
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
    }

    fn steps(&self) -> usize {
        match self {
            Self::Submit { terms, .. } | Self::Approve { terms, .. } => {
                terms.instructions.len().div_ceil(BYTES_PER_STEP).saturating_add(2)
            }
            Self::Reject { .. } | Self::Execute { .. } => 2,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    /// It names only the owner: a payee learns of a payment when it is made.
    fn visibility(self) -> Visibility {
        Visibility::Only(vec![self.key().owner])
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key {
    /// The owner.
    pub owner: Actor,
    /// The digest of the reference.
    pub reference: Digest,
}

impl Key {
    /// The key of an owner's request.
    pub fn of(owner: Actor, reference: &Reference) -> Self {
        Self { owner, reference: hash::hash_of(Context::Name, &("approval request", reference)) }
    }
}

/// A request.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The terms to approve.
    pub terms: Terms,
    /// The digest of the owner's keys at submission. The request is void once they change.
    pub keys: Digest,
    /// The key that submitted it.
    pub submitted_by: PublicKey,
    /// The transaction that submitted it.
    pub transaction: TransactionId,
    /// When.
    pub submitted: Timestamp,
    /// The keys that have approved, in the order of their approval.
    pub approvals: Keys,
    /// How far it has come.
    pub status: Status,
    /// Until when it is remembered (exclusive).
    pub until: Timestamp,
}

/// How far a request has come. A pending or approved one may have expired or become void since.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Status {
    /// Approvals are missing.
    Pending,
    /// Since this time the approvals meet the owner's keys.
    Approved(Timestamp),
    /// This transaction executed it.
    Executed(TransactionId),
    /// This key rejected it.
    Rejected(PublicKey),
    /// It was approved, but expired before it could execute.
    Expired,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The reference is empty, or the instructions cannot wait for approval.
    Malformed,
    /// There is no such request.
    Unknown,
    /// This transaction submitted the same instructions under the reference.
    Repeated(TransactionId),
    /// This transaction submitted other terms under the reference.
    Conflict(TransactionId),
    /// This transaction executed the request.
    Executed(TransactionId),
    /// This key rejected the request.
    Rejected(PublicKey),
    /// The request expired at this time.
    Expired(Timestamp),
    /// The owner's keys have changed.
    Void,
    /// Every key has approved before.
    AlreadyGiven,
    /// Approvals are missing.
    Incomplete,
    /// The transaction is not `Execute` followed by exactly the approved instructions.
    NotAsApproved,
}

refusals! { Refusal, _money;
    Malformed => "approval_malformed", Permanent, Public,
        "an approval request needs a reference and 1 to 63 instructions, none of which concerns an approval request";
    Unknown => "no_approval_request", Transient, Public, "there is no such approval request";
    Repeated(first) => "approval_repeated", Permanent, Public,
        "the request was already submitted, in transaction {first}";
    Conflict(first) => "approval_conflict", Permanent, Public,
        "the reference names a request with other terms, submitted in transaction {first}";
    Executed(by) => "approval_executed", Permanent, Public, "the request was already executed, in transaction {by}";
    Rejected(key) => "approval_rejected", Permanent, Public, "the request was rejected by {key}";
    Expired(at) => "approval_expired", Permanent, Public, "the request expired at {at}", at = utc(*at);
    Void => "approval_void", Permanent, Public, "the request is void: the owner's keys have changed since it was submitted";
    AlreadyGiven => "approval_already_given", Permanent, Public, "these keys have already approved the request";
    Incomplete => "approval_incomplete", Transient, Public, "the approvals do not reach the owner's threshold yet";
    NotAsApproved => "approval_instructions_differ", Permanent, Public,
        "the transaction must be one `approvals-execute` followed by exactly the approved instructions";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
