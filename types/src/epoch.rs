//! Epochs: who agrees in one, by which parameters and until when; and how somebody who trusts the validators of one epoch
//! comes to trust those of a later one.
//!
//! - the last block of an epoch is the first one whose time reaches the epoch's end; the attestation of that block names
//!   the next epoch's terms;
//! - a set is trusted because a quorum of a trusted set named it, or because a quorum of its own signed something and
//!   among the signers are keys of more than two thirds of a trusted set's weight.

use crate::certificate::{AttestationCertificate, CertificateError};
use crate::codec::{Decode, Encode, List, Version};
use crate::genesis::Parameters;
use crate::hash::{self, Context, Digest};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Epoch, Height, Timestamp, Weight};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::validator_set::{ValidatorSet, ValidatorSetContent, ValidatorSetError};

/// What holds in an epoch from its first view to its last.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct EpochTerms {
    /// The format.
    pub version: Version<1>,
    /// Its validators.
    pub validators: ValidatorSetContent,
    /// Who makes batches, and the node keys that sign them; in ascending order of the codes.
    pub authors: List<(InstitutionCode, PublicKey), INSTITUTIONS_MAX>,
    /// Whose validators are kept out of elections for missed turns, and the epochs in which they missed them; in ascending
    /// order of the codes.
    pub jailed: List<(InstitutionCode, Epoch), INSTITUTIONS_MAX>,
    /// The parameters by which they agree.
    pub parameters: Parameters,
    /// The height of the last block of the epoch before; zero for the first epoch.
    pub after: Height,
    /// The first block at or after this time is the epoch's last.
    pub ends: Timestamp,
}

impl EpochTerms {
    /// The epoch.
    pub const fn epoch(&self) -> Epoch {
        self.validators.epoch
    }

    /// From when on nodes say that they are ready for the next epoch.
    pub const fn second_half(&self) -> Timestamp {
        self.ends.saturating_sub(self.parameters.epoch_length / 2)
    }

    /// The node key of an author of batches.
    pub fn node_key_of(&self, author: &InstitutionCode) -> Option<PublicKey> {
        let place = self.authors.binary_search_by(|(code, _)| code.cmp(author)).ok()?;
        self.authors.get(place).map(|(_, key)| *key)
    }

    /// The author whose batches a node key signs.
    pub fn author_of(&self, node_key: &PublicKey) -> Option<InstitutionCode> {
        self.authors.iter().find(|(_, key)| key == node_key).map(|(code, _)| *code)
    }

    /// The digest by which the attestation of the last block before names the terms.
    pub fn digest(&self) -> Digest {
        terms_digest(&hash::hash_of(Context::ValidatorSet, &self.validators), &self.besides())
    }

    /// The digest of all but the validators.
    pub fn besides(&self) -> Digest {
        let Self { version, validators: _, authors, jailed, parameters, after, ends } = self;
        let besides = (*version, authors.clone(), jailed.clone(), *parameters, *after, *ends);
        hash::hash_of(Context::EpochTerms, &besides)
    }

    /// The validators as a set.
    ///
    /// # Errors
    /// The content makes no set, which an election never gives.
    pub fn set(&self) -> Result<ValidatorSet, ValidatorSetError> {
        ValidatorSet::new(self.validators.clone())
    }
}

/// In two parts, so that whoever needs the validators alone is shown no more than them.
fn terms_digest(set: &Digest, besides: &Digest) -> Digest {
    hash::hash_of(Context::EpochTerms, &(*set, *besides))
}

/// The way from a trusted set to a later one.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct EpochStep {
    /// The later set.
    pub validators: ValidatorSetContent,
    /// The digest of what else the later epoch's terms say. A jump proves nothing about that: see [`Self::with_checksum`].
    pub besides: Digest,
    /// Of the trusted epoch's last block, which names the later terms; or of any block of the later epoch.
    pub proof: AttestationCertificate,
}

/// Why a set is not to be trusted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum EpochStepError {
    /// It is no set.
    #[error("the validators of epoch {epoch} make no set: {reason}")]
    NoSet {
        /// The epoch it names.
        epoch: Epoch,
        /// Why.
        reason: ValidatorSetError,
    },
    /// It is of another chain.
    #[error("the validators of epoch {0} are of another chain")]
    OtherChain(Epoch),
    /// It is not of a later epoch.
    #[error("epoch {to} does not follow epoch {from}")]
    Backwards {
        /// The trusted one.
        from: Epoch,
        /// The one to be trusted.
        to: Epoch,
    },
    /// The certificate does not hold.
    #[error("what is to prove the validators of epoch {epoch} does not hold: {reason}")]
    Certificate {
        /// The epoch to be trusted.
        epoch: Epoch,
        /// Why.
        reason: CertificateError,
    },
    /// The trusted validators named others.
    #[error("the validators of epoch {0} are not those that the epoch before named")]
    OtherSet(Epoch),
    /// Too few of those who are trusted signed.
    #[error(
        "validators that are trusted signed for epoch {epoch} with a weight of {weight} of {total}: more than two \
         thirds are needed"
    )]
    FewTrusted {
        /// The epoch to be trusted.
        epoch: Epoch,
        /// What they weigh in the trusted set.
        weight: u64,
        /// What that weighs.
        total: u64,
    },
    /// Its checksum does not hold.
    #[error("the step to epoch {0} was changed")]
    Damaged(Epoch),
}

impl EpochStep {
    /// The step as proofs carry it. Nobody signs the `besides` of a jump, so a checksum takes its place.
    #[must_use]
    pub fn with_checksum(self) -> Self {
        let is_jump = self.proof.attestation.epoch == self.validators.epoch;
        if is_jump { Self { besides: self.checksum(), ..self } } else { self }
    }

    fn checksum(&self) -> Digest {
        hash::hash_of(Context::Document, &self.validators)
    }

    /// Release 0.1.0 wrote a digest here that cannot be checked, and its proofs still hold. Such a digest shares eight
    /// bytes with the checksum once in 10^12 times, so a value that shares as many is an edited checksum.
    fn is_checksum_damaged(&self) -> bool {
        let checksum = self.checksum();
        let common = checksum.as_bytes().iter().zip(self.besides.as_bytes()).filter(|(left, right)| left == right);
        self.besides != checksum && common.count() >= 8
    }

    /// The later set, if the trusted one leads there.
    ///
    /// # Errors
    /// The first fault.
    pub fn follow(&self, trusted: &ValidatorSet) -> Result<ValidatorSet, EpochStepError> {
        let epoch = self.validators.epoch;
        let next =
            ValidatorSet::new(self.validators.clone()).map_err(|reason| EpochStepError::NoSet { epoch, reason })?;
        if next.chain() != trusted.chain() {
            return Err(EpochStepError::OtherChain(epoch));
        }
        if epoch <= trusted.epoch() {
            return Err(EpochStepError::Backwards { from: trusted.epoch(), to: epoch });
        }
        let certificate = |reason| EpochStepError::Certificate { epoch, reason };
        if self.proof.attestation.epoch == trusted.epoch() {
            self.proof.check(trusted).map_err(certificate)?;
            let is_named = self.proof.attestation.next_terms == Some(terms_digest(next.digest(), &self.besides));
            return if is_named { Ok(next) } else { Err(EpochStepError::OtherSet(epoch)) };
        }
        if self.is_checksum_damaged() {
            return Err(EpochStepError::Damaged(epoch));
        }
        self.proof.check(&next).map_err(certificate)?;
        let (weight, total) = (trusted_weight(&self.proof, &next, trusted), trusted.total());
        if !weight.is_quorum_of(total) {
            return Err(EpochStepError::FewTrusted { epoch, weight: weight.get(), total: total.get() });
        }
        Ok(next)
    }
}

/// What the signers of a later set's certificate weigh in a trusted set, by their keys. Whether they did sign is for others
/// to check.
pub fn trusted_weight(proof: &AttestationCertificate, signed_by: &ValidatorSet, trusted: &ValidatorSet) -> Weight {
    let keys = proof.signatures.signers().filter_map(|index| signed_by.get(index)).map(|validator| validator.vote_key);
    trusted.weight_of(keys.filter_map(|key| trusted.index_of_key(key)))
}

#[cfg(test)]
mod tests;
