//! Blocks and proposals. A block is a header: it lists batches by digest.

use crate::certificate::{AttestationCertificate, CertificateError};
use crate::codec::{self, Decode, DecodeError, Encode, List, Version};
use crate::genesis::ChainId;
use crate::hash::{self, Context, Digest};
use crate::numbers::{Epoch, Height, Timestamp, View};
use crate::schema::Schema;
use crate::signature::{self, SecretKey, Signature};
use crate::validator_set::{ValidatorIndex, ValidatorSet};
use crate::verified::Verified;

/// The most batches that a block can list; genesis may set a lower bound.
pub const BLOCK_BATCHES_MAX: usize = 256;
/// The largest encoded block or proposal, in bytes.
pub const PROPOSAL_BYTES_MAX: usize = 64 * 1024;

/// A block.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Block {
    /// The format, which is also the protocol version by which it is executed.
    pub version: Version<1>,
    /// The chain.
    pub chain: ChainId,
    /// The epoch whose validators agree on it.
    pub epoch: Epoch,
    /// The view in which it was proposed; it fixes the leader.
    pub view: View,
    /// Its height, one above its parent's.
    pub height: Height,
    /// The digest of the block below.
    pub parent: Digest,
    /// The leader's clock, later than the parent's.
    pub timestamp: Timestamp,
    /// The batches that it orders.
    pub batches: List<Digest, BLOCK_BATCHES_MAX>,
    /// The link of the leader's reveal chain for this turn.
    pub reveal: Digest,
}

impl Block {
    /// The block's digest.
    pub fn digest(&self) -> Digest {
        hash::hash_of(Context::Block, self)
    }

    /// The block of height 0: nobody proposed it, it stands for the genesis.
    pub fn genesis(chain: ChainId, created: Timestamp) -> Self {
        Self {
            version: Version,
            chain,
            epoch: Epoch::ZERO,
            view: View::ZERO,
            height: Height::ZERO,
            parent: Digest::ZERO,
            timestamp: created,
            batches: List::new(),
            reveal: Digest::ZERO,
        }
    }
}

/// A leader's signed proposal of a block.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Proposal {
    /// The block.
    pub block: Block,
    /// The newest attested height that the leader knows, which bounds how far agreement runs ahead of execution.
    /// It proves itself; the leader's signature does not cover it.
    pub attested: Option<AttestationCertificate>,
    /// The leader.
    pub leader: ValidatorIndex,
    /// The leader's signature over set and block.
    pub signature: Signature,
}

/// Why a proposal is not taken in.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProposalError {
    /// It does not decode.
    #[error("the proposal does not decode: {0}")]
    Decode(#[from] DecodeError),
    /// It is of another chain or epoch than the set.
    #[error("the proposal is of another chain or epoch")]
    OtherEpoch,
    /// No validator has this index.
    #[error("the set has no validator {0:?}")]
    UnknownLeader(ValidatorIndex),
    /// The leader's signature does not hold.
    #[error("the leader's signature does not hold")]
    BadSignature,
    /// The attestation certificate does not hold.
    #[error("the attestation in the proposal does not hold: {0}")]
    BadAttestation(CertificateError),
}

impl ProposalError {
    /// Whether whoever sent the message lies: what is of another epoch may be nobody's fault, but nobody honest passes
    /// on a signature that does not hold.
    pub const fn is_forgery(&self) -> bool {
        match self {
            Self::UnknownLeader(_) | Self::BadSignature => true,
            Self::BadAttestation(error) => error.is_forgery(),
            Self::Decode(_) | Self::OtherEpoch => false,
        }
    }
}

/// The digest that a leader's signature covers.
pub(crate) fn signed_digest(set: &Digest, block: &Digest) -> Digest {
    hash::hash_of(Context::Proposal, &(*set, *block))
}

impl Verified<Proposal> {
    /// The newest attested height that the leader knew: its certificate was checked with the proposal.
    pub fn attested(&self) -> Option<Verified<AttestationCertificate>> {
        self.attested.clone().map(Verified::new)
    }
}

impl Proposal {
    /// Signs a proposal with the leader's vote key.
    pub fn sign(
        block: Block,
        attested: Option<AttestationCertificate>,
        leader: ValidatorIndex,
        set: &ValidatorSet,
        vote_key: &SecretKey,
    ) -> Verified<Self> {
        let signature = vote_key.sign_digest(&signed_digest(set.digest(), &block.digest()));
        Verified::new(Self { block, attested, leader, signature })
    }

    /// Decodes one proposal.
    ///
    /// # Errors
    /// Bytes that are too many or not the canonical encoding of one.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        codec::decode(bytes, PROPOSAL_BYTES_MAX)
    }

    /// Checks the leader's signature, and the attestation certificate if there is one. Whether this validator
    /// leads the view is the schedule's to say.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, ProposalError> {
        if self.block.chain != set.chain() || self.block.epoch != set.epoch() {
            return Err(ProposalError::OtherEpoch);
        }
        let leader = set.get(self.leader).ok_or(ProposalError::UnknownLeader(self.leader))?;
        let digest = signed_digest(set.digest(), &self.block.digest());
        signature::verify_digest(leader.vote_key, &digest, self.signature).map_err(|_| ProposalError::BadSignature)?;
        if let Some(attested) = &self.attested {
            attested.check(set).map_err(ProposalError::BadAttestation)?;
        }
        Ok(Verified::new(self))
    }
}
