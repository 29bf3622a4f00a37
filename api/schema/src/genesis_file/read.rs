//! From the file to the genesis.

use super::{
    AccountEntry, AssetEntry, CandidateEntry, ElectionEntry, GENESIS_FORMAT, GenesisFile, GenesisFileError,
    InstitutionEntry, KeysEntry, ParametersEntry, fault,
};
use crate::asset_kind::AssetKind;
use std::fmt::Display;
use std::str::FromStr;
use syndic_types::account::{KeySet, WeightedKey};
use syndic_types::asset::{self, Power, Powers};
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{
    Candidate, ElectionMethod, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters,
};
use syndic_types::governance::Admission;
use syndic_types::numbers::{Amount, Epoch, Timestamp, Weight};
use syndic_types::reveal::RevealAnchor;

impl GenesisFile {
    /// The genesis that the file stands for, checked.
    ///
    /// # Errors
    /// The first fault.
    pub fn read(&self) -> Result<Genesis, GenesisFileError> {
        let genesis = self.read_with(self.accounts.iter().map(account).collect())?;
        genesis.check()?;
        Ok(genesis)
    }

    /// The same unchecked, with accounts that were read before, whatever the file's own list is.
    pub(super) fn read_with(
        &self,
        accounts: Result<Vec<GenesisAccount>, GenesisFileError>,
    ) -> Result<Genesis, GenesisFileError> {
        if self.format != GENESIS_FORMAT {
            return Err(GenesisFileError::Format { found: self.format.clone() });
        }
        let institutions = self.institutions.iter().map(institution).collect::<Result<Vec<_>, _>>()?;
        let assets = self.assets.iter().map(asset).collect::<Result<Vec<_>, _>>()?;
        Ok(Genesis {
            version: Version,
            name: parse("name", &self.name)?,
            created: Timestamp::new(self.created.0),
            parameters: parameters(&self.parameters),
            institutions: list("institutions", institutions)?,
            assets: list("assets", assets)?,
            accounts: list("accounts", accounts?)?,
        })
    }
}

impl ParametersEntry {
    /// The parameters that an entry stands for; their ranges are not checked.
    pub fn read(&self) -> Parameters {
        parameters(self)
    }
}

impl KeysEntry {
    /// The keys that an entry stands for; whether they can act is not checked.
    ///
    /// # Errors
    /// A text is no key, or there are too many.
    pub fn read(&self, place: &str) -> Result<KeySet, GenesisFileError> {
        keys(place.to_owned(), self)
    }
}

impl InstitutionEntry {
    /// What a consortium is asked to admit, by the file that `syndic-node init` made.
    ///
    /// # Errors
    /// The first fault.
    pub fn admission(&self) -> Result<Admission, GenesisFileError> {
        let GenesisInstitution { code, name, operator, node_key, candidate, stake, approvals: _ } = institution(self)?;
        operator.check().map_err(|reason| fault(format!("institutions.{code}.operator"), reason))?;
        Ok(Admission { institution: code, name, operator, node_key, candidate, stake })
    }
}

fn parameters(entry: &ParametersEntry) -> Parameters {
    Parameters {
        election: match entry.election {
            ElectionEntry::Top => ElectionMethod::Top,
            ElectionEntry::Proportional => ElectionMethod::Proportional,
        },
        validators_min: entry.validators_min,
        validators_max: entry.validators_max,
        epoch_length: entry.epoch_length.0,
        leader_timeout: entry.leader_timeout.0,
        leader_timeout_short: entry.leader_timeout_short.0,
        leader_timeout_max: entry.leader_timeout_max.0,
        idle_interval: entry.idle_interval.0,
        clock_drift_max: entry.clock_drift_max.0,
        clock_lag_max: entry.clock_lag_max.0,
        execution_lag_max: entry.execution_lag_max.0,
        block_batches_max: entry.block_batches_max,
        block_bytes_max: entry.block_bytes_max.0,
        order_retention: entry.order_retention.0,
        ids_per_institution_max: entry.ids_per_institution_max.0,
        state_entries_max: entry.state_entries_max.0,
        approval_share: entry.approval_share,
        proposal_lifetime: entry.proposal_lifetime.0,
        jail_share: entry.jail_share,
        protocol: entry.protocol,
        protocol_from: Epoch::new(entry.protocol_from.0),
    }
}

impl CandidateEntry {
    /// The candidate that an entry stands for.
    ///
    /// # Errors
    /// A text is no key or digest.
    pub fn read(&self, place: &str) -> Result<Candidate, GenesisFileError> {
        Ok(Candidate {
            vote_key: parse(format_args!("{place}.vote_key"), &self.vote_key)?,
            reveal: RevealAnchor {
                anchor: parse(format_args!("{place}.reveal_anchor"), &self.reveal_anchor)?,
                links: self.reveal_links,
                epoch: Epoch::new(self.reveal_epoch.map_or(0, |epoch| epoch.0)),
            },
        })
    }
}

fn institution(entry: &InstitutionEntry) -> Result<GenesisInstitution, GenesisFileError> {
    let place = |field: &str| format!("institutions.{}.{field}", entry.code);
    let candidate = entry.candidate.as_ref().map(|candidate| candidate.read(&place("candidate")));
    let approvals = entry.approvals.iter().map(|code| parse(place("approvals"), code));
    Ok(GenesisInstitution {
        code: parse(place("code"), &entry.code)?,
        name: parse(place("name"), &entry.name)?,
        operator: keys(place("operator"), &entry.operator)?,
        node_key: entry.node_key.as_ref().map(|key| parse(place("node_key"), key)).transpose()?,
        candidate: candidate.transpose()?,
        stake: Weight::new(entry.stake.0),
        approvals: list(place("approvals"), approvals.collect::<Result<Vec<_>, _>>()?)?,
    })
}

fn asset(entry: &AssetEntry) -> Result<GenesisAsset, GenesisFileError> {
    let place = |field: &str| format!("assets.{}.{field}", entry.asset);
    Ok(GenesisAsset {
        asset: parse(place("asset"), &entry.asset)?,
        issuer: parse(place("issuer"), &entry.issuer)?,
        kind: match entry.kind {
            AssetKind::Currency => asset::AssetKind::Currency,
            AssetKind::Points => asset::AssetKind::Points,
            AssetKind::Voucher => asset::AssetKind::Voucher,
        },
        decimals: entry.decimals,
        name: parse(place("name"), &entry.name)?,
        supply_max: entry.supply_max.map(|max| Amount::new(max.0)),
        powers: Powers { freeze: if entry.can_freeze { Power::Now } else { Power::Never } },
    })
}

pub(super) fn account(entry: &AccountEntry) -> Result<GenesisAccount, GenesisFileError> {
    // Places are written out only where there is a fault: there may be millions of accounts.
    let name = &entry.account;
    let holdings = entry.holdings.iter().map(|holding| {
        Ok::<_, GenesisFileError>((
            parse(format_args!("accounts.{name}.holdings"), &holding.asset)?,
            Amount::new(holding.amount.0),
        ))
    });
    Ok(GenesisAccount {
        account: parse(format_args!("accounts.{name}.account"), name)?,
        keys: keys(format_args!("accounts.{name}.keys"), &entry.keys)?,
        label: parse(format_args!("accounts.{name}.label"), &entry.label)?,
        holdings: list(format_args!("accounts.{name}.holdings"), holdings.collect::<Result<Vec<_>, _>>()?)?,
    })
}

fn keys(place: impl Display, entry: &KeysEntry) -> Result<KeySet, GenesisFileError> {
    let keys = entry.keys.iter().map(|key| {
        Ok::<_, GenesisFileError>(WeightedKey {
            key: parse(format_args!("{place}.keys"), &key.key)?,
            weight: key.weight,
        })
    });
    Ok(KeySet { threshold: entry.threshold, keys: list(&place, keys.collect::<Result<Vec<_>, _>>()?)? })
}

fn parse<T: FromStr<Err: Display>>(place: impl Display, text: &str) -> Result<T, GenesisFileError> {
    text.parse().map_err(|reason: T::Err| fault(place, format_args!("{text:?}: {reason}")))
}

fn list<T, const MAX: usize>(place: impl Display, mut elements: Vec<T>) -> Result<List<T, MAX>, GenesisFileError> {
    // A list of one has room for four: with a million accounts that is 180 MB.
    elements.shrink_to_fit();
    List::try_from(elements).map_err(|reason| fault(place, reason))
}
