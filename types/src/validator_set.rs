//! The validators of one epoch and their weights.

use crate::codec::{Decode, Encode, List, Version};
use crate::genesis::ChainId;
use crate::hash::{self, Context, Digest};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Epoch, Weight};
use crate::reveal::RevealAnchor;
use crate::schema::Schema;
use crate::signature::PublicKey;
use std::fmt;

/// A validator's place in the set of its epoch.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct ValidatorIndex(pub u16);

impl fmt::Display for ValidatorIndex {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "V{}", self.0)
    }
}

/// A validator of an epoch.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Validator {
    /// Its institution.
    pub institution: InstitutionCode,
    /// The key that signs its proposals, votes and attestations.
    pub vote_key: PublicKey,
    /// What its vote weighs.
    pub weight: Weight,
    /// The end of its reveal chain.
    pub reveal: RevealAnchor,
    /// How many links of that chain were opened before the epoch: its first turn opens the next one.
    pub opened: u32,
}

impl Validator {
    /// Its weight in the leader schedule: zero if it has declined to lead.
    pub const fn leader_weight(&self) -> Weight {
        if self.reveal.declines_to_lead() { Weight::ZERO } else { self.weight }
    }
}

/// What a set's digest covers.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ValidatorSetContent {
    /// The format.
    pub version: Version<1>,
    /// The chain.
    pub chain: ChainId,
    /// The epoch.
    pub epoch: Epoch,
    /// The validators, in ascending order of their codes.
    pub validators: List<Validator, INSTITUTIONS_MAX>,
}

/// The validators of one epoch, with digest and total weight.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ValidatorSet {
    content: ValidatorSetContent,
    digest: Digest,
    total: Weight,
}

/// Why validators make no set.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ValidatorSetError {
    /// Not in ascending order of codes, or one twice.
    #[error("the validators are not in strictly ascending order of their codes")]
    NotAscending,
    /// Two validators share a vote key.
    #[error("{0} and another validator have the same vote key")]
    SharedVoteKey(InstitutionCode),
    /// A validator has no weight.
    #[error("{0} has weight 0")]
    WeightZero(InstitutionCode),
    /// The weights do not fit into 64 bits.
    #[error("the weights together exceed 64 bits")]
    TotalTooLarge,
    /// No validator at all.
    #[error("the set is empty")]
    Empty,
}

impl ValidatorSet {
    /// Makes a set.
    ///
    /// # Errors
    /// The first fault of the list.
    pub fn new(content: ValidatorSetContent) -> Result<Self, ValidatorSetError> {
        let validators = &content.validators;
        if validators.is_empty() {
            return Err(ValidatorSetError::Empty);
        }
        if !validators.is_sorted_by(|left, right| left.institution < right.institution) {
            return Err(ValidatorSetError::NotAscending);
        }
        let mut total = Weight::ZERO;
        for (place, validator) in validators.iter().enumerate() {
            if validator.weight == Weight::ZERO {
                return Err(ValidatorSetError::WeightZero(validator.institution));
            }
            if validators.iter().take(place).any(|other| other.vote_key == validator.vote_key) {
                return Err(ValidatorSetError::SharedVoteKey(validator.institution));
            }
            total = total.plus(validator.weight).ok_or(ValidatorSetError::TotalTooLarge)?;
        }
        let digest = hash::hash_of(Context::ValidatorSet, &content);
        Ok(Self { content, digest, total })
    }

    /// What the digest covers.
    pub const fn content(&self) -> &ValidatorSetContent {
        &self.content
    }

    /// The chain.
    pub const fn chain(&self) -> ChainId {
        self.content.chain
    }

    /// The epoch.
    pub const fn epoch(&self) -> Epoch {
        self.content.epoch
    }

    /// The digest to which every message of the epoch is bound.
    pub const fn digest(&self) -> &Digest {
        &self.digest
    }

    /// The weight of all together.
    pub const fn total(&self) -> Weight {
        self.total
    }

    /// The validators, by index.
    pub fn validators(&self) -> &[Validator] {
        &self.content.validators
    }

    /// How many there are.
    pub fn len(&self) -> usize {
        self.content.validators.len()
    }

    /// Never: a set has at least one validator.
    pub fn is_empty(&self) -> bool {
        self.content.validators.is_empty()
    }

    /// Every index, ascending.
    pub fn indices(&self) -> impl Iterator<Item = ValidatorIndex> + use<> {
        (0u16..).take(self.len()).map(ValidatorIndex)
    }

    /// The validator at an index.
    pub fn get(&self, index: ValidatorIndex) -> Option<&Validator> {
        self.content.validators.get(usize::from(index.0))
    }

    /// The weight at an index, zero for nobody.
    pub fn weight(&self, index: ValidatorIndex) -> Weight {
        self.get(index).map_or(Weight::ZERO, |validator| validator.weight)
    }

    /// The index of an institution's validator.
    pub fn index_of(&self, institution: InstitutionCode) -> Option<ValidatorIndex> {
        self.indices().find(|index| self.get(*index).is_some_and(|validator| validator.institution == institution))
    }

    /// The index of a vote key.
    pub fn index_of_key(&self, key: PublicKey) -> Option<ValidatorIndex> {
        self.indices().find(|index| self.get(*index).is_some_and(|validator| validator.vote_key == key))
    }

    /// The weight of several validators, each counted once whatever the repetitions.
    pub fn weight_of(&self, indices: impl IntoIterator<Item = ValidatorIndex>) -> Weight {
        let unique: std::collections::BTreeSet<ValidatorIndex> = indices.into_iter().collect();
        // A part of the total, which fits.
        unique.into_iter().fold(Weight::ZERO, |sum, index| sum.saturating_add(self.weight(index).get()))
    }

    /// Whether these validators are a quorum of the set.
    pub fn is_quorum(&self, indices: impl IntoIterator<Item = ValidatorIndex>) -> bool {
        self.weight_of(indices).is_quorum_of(self.total)
    }
}
