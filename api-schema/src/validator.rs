//! The validators of the present epoch.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use syndic_consensus::election::{self, ElectionError, Elector};
use syndic_types::genesis::Genesis;
use syndic_types::validator_set::ValidatorSet;
use utoipa::ToSchema;

/// The validators of an epoch.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ValidatorList {
    /// The epoch.
    pub epoch: Whole,
    /// The digest of the set.
    pub digest: String,
    /// The weight of all.
    pub weight_total: Whole,
    /// Whether the weights follow from the stakes and delegations that stand here, each cut down so that none reaches a third of
    /// all. If not, these have changed since the election, or there was none: the sitting validators went on.
    pub is_explained: bool,
    /// The institutions whose validators lead the present view and those after it.
    pub next_leaders: Vec<String>,
    /// The validators, by index.
    pub validators: Vec<Validator>,
}

impl ValidatorList {
    /// The validators of a set, explained by what institutions have and delegate now; without leaders and turns.
    pub fn of(set: &ValidatorSet, electors: &[Elector]) -> Self {
        let behind = election::stake_behind(set, electors);
        let validators = set.indices().zip(set.validators()).map(|(index, validator)| Validator {
            index: index.0,
            institution: validator.institution.to_string(),
            vote_key: validator.vote_key.to_string(),
            weight: Whole(validator.weight.get()),
            stake_behind: behind
                .shares
                .get(&validator.institution)
                .into_iter()
                .flatten()
                .filter(|(_, stake)| **stake > 0)
                .map(|(by, stake)| StakeShare { by: by.to_string(), stake: Whole(*stake) })
                .collect(),
            views_led: None,
            views_missed: None,
            recent_missed: None,
        });
        Self {
            epoch: Whole(set.epoch().get()),
            digest: set.digest().to_string(),
            weight_total: Whole(set.total().get()),
            is_explained: behind.is_exact,
            next_leaders: Vec::new(),
            validators: validators.collect(),
        }
    }

    /// The validators that a genesis elects, with their weights.
    ///
    /// # Errors
    /// It elects too few.
    pub fn of_genesis(genesis: &Genesis) -> Result<Self, ElectionError> {
        Ok(Self::of(&election::genesis_set(genesis)?, &election::founders(genesis)))
    }
}

/// A validator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Validator {
    /// Its index in the set.
    pub index: u16,
    /// Its institution.
    pub institution: String,
    /// The key that signs its votes.
    pub vote_key: String,
    /// What its vote weighs.
    pub weight: Whole,
    /// Whose stake makes up its weight, in ascending order of the codes.
    pub stake_behind: Vec<StakeShare>,
    /// How many views it led in this epoch, up to the last executed block; missing until this node has executed one since its
    /// start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub views_led: Option<Whole>,
    /// How many of them ended without a block.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub views_missed: Option<Whole>,
    /// How many of the newest 16 of them did: who misses more than the share `jail_share` of these and of all is jailed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub recent_missed: Option<Whole>,
}

/// What an institution delegates to a validator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StakeShare {
    /// The institution.
    pub by: String,
    /// The part of its stake.
    pub stake: Whole,
}
