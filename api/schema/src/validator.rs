//! The validators of the present epoch.

use crate::number::Whole;
use syndic_api_schema_derive::json;
use syndic_consensus::election::{self, ElectionError, Elector};
use syndic_types::genesis::Genesis;
use syndic_types::validator_set::ValidatorSet;

/// The validators of an epoch.
#[json]
pub struct ValidatorList {
    /// The epoch.
    pub epoch: Whole,
    /// The digest of the validator set.
    pub digest: String,
    /// The total voting weight.
    pub weight_total: Whole,
    /// Whether the voting weights follow from the stakes and delegations shown here, with each weight capped below a
    /// third of the total. If false, stakes or delegations have changed since the election, or the previous validator
    /// set stayed in place.
    pub is_explained: bool,
    /// The leaders of the current view and of the next views.
    pub next_leaders: Vec<String>,
    /// The validators, by index.
    pub validators: Vec<Validator>,
}

impl ValidatorList {
    /// The validators of a set, explained by what institutions have and delegate now; without leaders and turns.
    pub fn of(set: &ValidatorSet, electors: &[Elector]) -> Self {
        Self::in_protocol(2, set, electors)
    }

    /// The same by the election rules of a protocol version.
    pub fn in_protocol(protocol: u32, set: &ValidatorSet, electors: &[Elector]) -> Self {
        let (behind, parts) = election::stake_behind_in(protocol, set, electors);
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
                .map(|(by, stake)| StakeShare {
                    by: by.to_string(),
                    stake: Whole(stake / parts),
                    hundredths: u8::try_from(stake % parts).ok().filter(|rest| *rest > 0),
                })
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
        Ok(Self::in_protocol(
            genesis.parameters.protocol,
            &election::genesis_set(genesis)?,
            &election::founders(genesis),
        ))
    }
}

/// The answer of [`crate::routes::VALIDATORS`], with the field that the released struct cannot take.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct Seats {
    /// The validators.
    #[serde(flatten)]
    pub list: ValidatorList,
    /// The validators that have declined their leader slots in this epoch. They still vote.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub not_leading: Vec<String>,
}

impl Seats {
    /// Adds to the list of a set.
    pub fn of(list: ValidatorList, set: &ValidatorSet) -> Self {
        let declined = set.validators().iter().filter(|seat| seat.reveal.declines_to_lead());
        Self { list, not_leading: declined.map(|seat| seat.institution.to_string()).collect() }
    }
}

/// A validator.
#[json]
pub struct Validator {
    /// The validator's index in the set.
    pub index: u16,
    /// The institution code.
    pub institution: String,
    /// The key with which the validator signs consensus messages.
    pub vote_key: String,
    /// The validator's voting weight.
    pub weight: Whole,
    /// The stake delegated to the validator, sorted by institution code.
    pub stake_behind: Vec<StakeShare>,
    /// The validator's leader slots in this epoch, up to the last executed block. Absent until this node has executed a
    /// block since it started.
    pub views_led: Option<Whole>,
    /// The number of those slots that ended without a block.
    pub views_missed: Option<Whole>,
    /// The number of missed slots among the validator's last 16. A validator is jailed if it misses more than
    /// `jail_share` both of these and of all its slots in the epoch.
    pub recent_missed: Option<Whole>,
}

/// The stake that an institution delegates to a validator.
#[json]
pub struct StakeShare {
    /// The delegating institution.
    pub by: String,
    /// The part of its stake that goes to this validator.
    pub stake: Whole,
    /// Hundredths of a unit of stake beyond `stake`, rounded down: protocol 3 divides stake in fractions.
    pub hundredths: Option<u8>,
}
