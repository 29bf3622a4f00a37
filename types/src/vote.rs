//! What validators sign: votes on blocks and views, attestations of results, and the announcements by which a
//! validator that starts makes sure that its disk was not rolled back.
//!
//! Every signature is bound to chain, epoch and the digest of the epoch's set. Source of the three kinds of
//! votes: Chan and Pass, "Simplex Consensus", section 2 (a vote for the dummy block is `Nullify` here).

use crate::codec::{Decode, Encode, Version};
use crate::genesis::ChainId;
use crate::hash::{self, Context, Digest};
use crate::numbers::{Epoch, Height, View};
use crate::schema::Schema;
use crate::signature::{self, SecretKey, Signature};
use crate::validator_set::{ValidatorIndex, ValidatorSet};
use crate::verified::Verified;

/// What a vote says about a view.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Subject {
    /// The block is a valid proposal of the view.
    Notarize(Digest),
    /// The view may end without a block.
    Nullify,
    /// The block was notarized and the voter did not nullify the view.
    Finalize(Digest),
}

/// A validator's signed vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Vote {
    /// The epoch.
    pub epoch: Epoch,
    /// The view.
    pub view: View,
    /// What is said.
    pub subject: Subject,
    /// Who says it.
    pub validator: ValidatorIndex,
    /// The signature by the vote key.
    pub signature: Signature,
}

/// Why a signed message of a validator is not taken in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum VoteError {
    /// It is of another epoch than the set.
    #[error("the message is of epoch {found}, the set of epoch {expected}")]
    OtherEpoch {
        /// The message's.
        found: Epoch,
        /// The set's.
        expected: Epoch,
    },
    /// It is of another chain than the set.
    #[error("the message is of another chain")]
    OtherChain,
    /// No validator has this index.
    #[error("the set has no validator {0}")]
    UnknownValidator(ValidatorIndex),
    /// The signature does not hold.
    #[error("the signature of {0} does not hold")]
    BadSignature(ValidatorIndex),
}

impl VoteError {
    /// Whether whoever sent the message lies: what is of another epoch or chain may be nobody's fault, but nobody honest
    /// passes on a signature that does not hold.
    pub const fn is_forgery(&self) -> bool {
        matches!(self, Self::UnknownValidator(_) | Self::BadSignature(_))
    }
}

/// The digest that a vote's signature covers.
pub(crate) fn vote_digest(set: &Digest, view: View, subject: &Subject) -> Digest {
    hash::hash_of(Context::Vote, &(*set, view, *subject))
}

fn check_signed(
    set: &ValidatorSet,
    epoch: Epoch,
    validator: ValidatorIndex,
    digest: impl FnOnce() -> Digest,
    signature: Signature,
) -> Result<(), VoteError> {
    if epoch != set.epoch() {
        return Err(VoteError::OtherEpoch { found: epoch, expected: set.epoch() });
    }
    let key = set.get(validator).ok_or(VoteError::UnknownValidator(validator))?.vote_key;
    signature::verify_digest(key, &digest(), signature).map_err(|_| VoteError::BadSignature(validator))
}

impl Vote {
    /// Signs a vote.
    pub fn sign(
        view: View,
        subject: Subject,
        validator: ValidatorIndex,
        set: &ValidatorSet,
        vote_key: &SecretKey,
    ) -> Verified<Self> {
        let signature = vote_key.sign_digest(&vote_digest(set.digest(), view, &subject));
        Verified::new(Self { epoch: set.epoch(), view, subject, validator, signature })
    }

    /// Checks the signature against the set of its epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, VoteError> {
        check_signed(
            set,
            self.epoch,
            self.validator,
            || vote_digest(set.digest(), self.view, &self.subject),
            self.signature,
        )?;
        Ok(Verified::new(self))
    }
}

/// What a validator found when it executed a final block.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Attestation {
    /// The format.
    pub version: Version<1>,
    /// The chain.
    pub chain: ChainId,
    /// The epoch of the block.
    pub epoch: Epoch,
    /// The block's height.
    pub height: Height,
    /// The block's digest.
    pub block: Digest,
    /// The root of the state after the block.
    pub state_root: Digest,
    /// The root of the block's receipts.
    pub receipts_root: Digest,
    /// At an epoch's last block, the digest of the next epoch's terms.
    pub next_terms: Option<Digest>,
}

/// The digest that an attestation's signature covers.
pub(crate) fn attestation_digest(set: &ValidatorSet, attestation: &Attestation) -> Digest {
    hash::hash_of(Context::Attestation, &(*set.digest(), *attestation))
}

/// A validator's signed attestation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct AttestationVote {
    /// What was found.
    pub attestation: Attestation,
    /// Who found it.
    pub validator: ValidatorIndex,
    /// The signature by the vote key.
    pub signature: Signature,
}

impl AttestationVote {
    /// Signs an attestation.
    pub fn sign(
        attestation: Attestation,
        validator: ValidatorIndex,
        set: &ValidatorSet,
        vote_key: &SecretKey,
    ) -> Verified<Self> {
        let signature = vote_key.sign_digest(&attestation_digest(set, &attestation));
        Verified::new(Self { attestation, validator, signature })
    }

    /// Checks the signature against the set of its epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, VoteError> {
        if self.attestation.chain != set.chain() {
            return Err(VoteError::OtherChain);
        }
        let digest = || attestation_digest(set, &self.attestation);
        check_signed(set, self.attestation.epoch, self.validator, digest, self.signature)?;
        Ok(Verified::new(self))
    }
}

/// A validator's announcement that its process started, against a disk that was rolled back: it votes only after
/// a quorum, itself included, has durably recorded it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Start {
    /// The epoch.
    pub epoch: Epoch,
    /// Who starts.
    pub validator: ValidatorIndex,
    /// One more at every start.
    pub counter: u64,
    /// Random bytes of this start, so that two starts with one counter are told apart.
    pub nonce: [u8; 16],
    /// The signature by the vote key.
    pub signature: Signature,
}

fn start_digest(set: &ValidatorSet, validator: ValidatorIndex, counter: u64, nonce: [u8; 16]) -> Digest {
    hash::hash_of(Context::Start, &(*set.digest(), validator, counter, nonce))
}

impl Start {
    /// Signs an announcement.
    pub fn sign(
        counter: u64,
        nonce: [u8; 16],
        validator: ValidatorIndex,
        set: &ValidatorSet,
        vote_key: &SecretKey,
    ) -> Verified<Self> {
        let signature = vote_key.sign_digest(&start_digest(set, validator, counter, nonce));
        Verified::new(Self { epoch: set.epoch(), validator, counter, nonce, signature })
    }

    /// Checks the signature against the set of its epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, VoteError> {
        let digest = || start_digest(set, self.validator, self.counter, self.nonce);
        check_signed(set, self.epoch, self.validator, digest, self.signature)?;
        Ok(Verified::new(self))
    }
}

/// A validator's word that it has durably recorded another's start (or its own), and nothing newer of it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct StartRecord {
    /// The epoch.
    pub epoch: Epoch,
    /// Whose start.
    pub starter: ValidatorIndex,
    /// The start's counter.
    pub counter: u64,
    /// The start's nonce.
    pub nonce: [u8; 16],
    /// Who recorded it.
    pub validator: ValidatorIndex,
    /// The recorder's signature by its vote key.
    pub signature: Signature,
}

fn start_record_digest(set: &ValidatorSet, starter: ValidatorIndex, counter: u64, nonce: [u8; 16]) -> Digest {
    hash::hash_of(Context::StartRecord, &(*set.digest(), starter, counter, nonce))
}

impl StartRecord {
    /// Signs the record of a start.
    pub fn sign(start: &Start, validator: ValidatorIndex, set: &ValidatorSet, vote_key: &SecretKey) -> Verified<Self> {
        let Start { validator: starter, counter, nonce, .. } = *start;
        let signature = vote_key.sign_digest(&start_record_digest(set, starter, counter, nonce));
        Verified::new(Self { epoch: set.epoch(), starter, counter, nonce, validator, signature })
    }

    /// Checks the signature against the set of its epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, VoteError> {
        let digest = || start_record_digest(set, self.starter, self.counter, self.nonce);
        check_signed(set, self.epoch, self.validator, digest, self.signature)?;
        Ok(Verified::new(self))
    }
}
