//! Certificates: the signatures of a quorum under one statement, with a bitmap of the signers.
//!
//! - each signer counts once, and only members of exactly the set of the statement's epoch count;
//! - a certificate has one encoding: the bitmap is as long as the set needs, signatures follow in its order.

use crate::codec::{Decode, Encode, List};
use crate::hash::Digest;
use crate::institution::INSTITUTIONS_MAX;
use crate::numbers::{Epoch, View};
use crate::schema::Schema;
use crate::signature::{self, Claim, Signature};
use crate::validator_set::{ValidatorIndex, ValidatorSet};
use crate::verified::Verified;
use crate::vote::{self, Attestation, AttestationVote, Subject, Vote};
use std::collections::BTreeMap;

const BITMAP_BYTES_MAX: usize = INSTITUTIONS_MAX / 8;

/// Who signed, and the signatures in ascending order of the signers.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Signatures {
    /// Bit `i % 8` of byte `i / 8` stands for validator `i`.
    signers: List<u8, BITMAP_BYTES_MAX>,
    signatures: List<Signature, INSTITUTIONS_MAX>,
}

/// Why a certificate proves nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum CertificateError {
    /// It is of another epoch than the set.
    #[error("the certificate is of epoch {found}, the set of epoch {expected}")]
    OtherEpoch {
        /// The certificate's.
        found: Epoch,
        /// The set's.
        expected: Epoch,
    },
    /// It is of another chain than the set.
    #[error("the certificate is of another chain")]
    OtherChain,
    /// The bitmap does not fit the set or the signatures.
    #[error("the certificate's signer bitmap does not fit the set or the number of signatures")]
    Bitmap,
    /// Not enough weight.
    #[error("the certificate's signers weigh {weight} of {total}: more than two thirds are needed")]
    NoQuorum {
        /// What the signers weigh.
        weight: u64,
        /// What the set weighs.
        total: u64,
    },
    /// A signature does not hold.
    #[error("a signature of the certificate does not hold")]
    BadSignature,
}

impl CertificateError {
    /// Whether whoever sent the certificate lies: what is of another epoch or chain may be nobody's fault, but nobody
    /// honest passes on a certificate that does not hold.
    pub const fn is_forgery(&self) -> bool {
        matches!(self, Self::Bitmap | Self::NoQuorum { .. } | Self::BadSignature)
    }
}

impl Signatures {
    /// Puts signatures together; indices outside the set are left out.
    fn collect(set: &ValidatorSet, signed: &BTreeMap<ValidatorIndex, Signature>) -> Self {
        let mut bitmap = vec![0u8; set.len().div_ceil(8)];
        let mut signatures = Vec::new();
        for (index, signature) in signed {
            let place = usize::from(index.0 / 8);
            if set.get(*index).is_none() {
                continue;
            }
            if let Some(byte) = bitmap.get_mut(place) {
                *byte |= 1u8.checked_shl(u32::from(index.0 % 8)).unwrap_or_default();
                signatures.push(*signature);
            }
        }
        Self {
            signers: List::try_from(bitmap).unwrap_or_default(),
            signatures: List::try_from(signatures).unwrap_or_default(),
        }
    }

    /// The signers, ascending.
    pub fn signers(&self) -> impl Iterator<Item = ValidatorIndex> + '_ {
        (0u16..)
            .zip(
                self.signers
                    .iter()
                    .flat_map(|byte| (0..8u32).map(move |bit| byte.checked_shr(bit).unwrap_or_default() & 1 == 1)),
            )
            .filter(|(_, is_signer)| *is_signer)
            .map(|(index, _)| ValidatorIndex(index))
    }

    /// Each signer with its signature.
    pub fn pairs(&self) -> impl Iterator<Item = (ValidatorIndex, Signature)> + '_ {
        self.signers().zip(self.signatures.iter().copied())
    }

    fn check(&self, set: &ValidatorSet, digest: &Digest) -> Result<(), CertificateError> {
        if self.signers.len() != set.len().div_ceil(8) || self.signers().count() != self.signatures.len() {
            return Err(CertificateError::Bitmap);
        }
        if self.signers().any(|index| set.get(index).is_none()) {
            return Err(CertificateError::Bitmap);
        }
        let weight = set.weight_of(self.signers());
        if !weight.is_quorum_of(set.total()) {
            return Err(CertificateError::NoQuorum { weight: weight.get(), total: set.total().get() });
        }
        let claims: Vec<Claim<'_>> = self
            .pairs()
            .filter_map(|(index, signature)| {
                Some(Claim { key: set.get(index)?.vote_key, message: digest.as_bytes(), signature })
            })
            .collect();
        signature::verify_bulk_with_dalek(&claims).map_err(|_| CertificateError::BadSignature)
    }
}

/// A quorum of votes with one subject in one view: a notarization, nullification or finalization.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Certificate {
    /// The epoch.
    pub epoch: Epoch,
    /// The view.
    pub view: View,
    /// What the quorum says.
    pub subject: Subject,
    /// The quorum.
    pub signatures: Signatures,
}

impl Certificate {
    /// Makes a certificate of votes with one view and subject, or `None` as long as they are no quorum. Votes
    /// with another view or subject than the first, and repeated ones, are left out.
    pub fn collect<'a>(
        set: &ValidatorSet,
        votes: impl IntoIterator<Item = &'a Verified<Vote>>,
    ) -> Option<Verified<Self>> {
        let mut signed = BTreeMap::new();
        let mut statement = None;
        for vote in votes {
            let (view, subject) = *statement.get_or_insert((vote.view, vote.subject));
            if (vote.view, vote.subject) == (view, subject) && vote.epoch == set.epoch() {
                signed.insert(vote.validator, vote.signature);
            }
        }
        let (view, subject) = statement?;
        if !set.is_quorum(signed.keys().copied()) {
            return None;
        }
        let signatures = Signatures::collect(set, &signed);
        Some(Verified::new(Self { epoch: set.epoch(), view, subject, signatures }))
    }

    /// Checks quorum and signatures against the set of its epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, CertificateError> {
        if self.epoch != set.epoch() {
            return Err(CertificateError::OtherEpoch { found: self.epoch, expected: set.epoch() });
        }
        self.signatures.check(set, &vote::vote_digest(set.digest(), self.view, &self.subject))?;
        Ok(Verified::new(self))
    }
}

/// What proves that a block, and so every block below it, is final.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Finality {
    /// A quorum voted to finalize it.
    Finalization(Certificate),
    /// A quorum attested its result, which nobody honest does before it is final: so the last block of an epoch is proven,
    /// of which only an empty block after it may have a finalization.
    Attested(AttestationCertificate),
}

impl Finality {
    /// The block.
    pub const fn block(&self) -> Option<Digest> {
        match self {
            Self::Finalization(Certificate { subject: Subject::Finalize(block), .. }) => Some(*block),
            Self::Finalization(_) => None,
            Self::Attested(certificate) => Some(certificate.attestation.block),
        }
    }
}

/// A quorum of attestations of one result: what light clients and proofs rest on.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct AttestationCertificate {
    /// What the quorum found.
    pub attestation: Attestation,
    /// The quorum.
    pub signatures: Signatures,
}

impl AttestationCertificate {
    /// Makes a certificate of equal attestations, or `None` as long as they are no quorum. Attestations that
    /// differ from the first, and repeated ones, are left out.
    pub fn collect<'a>(
        set: &ValidatorSet,
        votes: impl IntoIterator<Item = &'a Verified<AttestationVote>>,
    ) -> Option<Verified<Self>> {
        let mut signed = BTreeMap::new();
        let mut statement = None;
        for vote in votes {
            let attestation = *statement.get_or_insert(vote.attestation);
            if vote.attestation == attestation && attestation.epoch == set.epoch() {
                signed.insert(vote.validator, vote.signature);
            }
        }
        if !set.is_quorum(signed.keys().copied()) {
            return None;
        }
        let signatures = Signatures::collect(set, &signed);
        Some(Verified::new(Self { attestation: statement?, signatures }))
    }

    /// Checks quorum and signatures against the set of its epoch.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, set: &ValidatorSet) -> Result<Verified<Self>, CertificateError> {
        self.check(set)?;
        Ok(Verified::new(self))
    }

    pub(crate) fn check(&self, set: &ValidatorSet) -> Result<(), CertificateError> {
        if self.attestation.chain != set.chain() {
            return Err(CertificateError::OtherChain);
        }
        if self.attestation.epoch != set.epoch() {
            return Err(CertificateError::OtherEpoch { found: self.attestation.epoch, expected: set.epoch() });
        }
        self.signatures.check(set, &vote::attestation_digest(set, &self.attestation))
    }
}
