//! From the genesis to the file.

use super::{
    AccountEntry, AssetEntry, CandidateEntry, ElectionEntry, GENESIS_FORMAT, GenesisFile, HoldingEntry,
    InstitutionEntry, KeysEntry, ParametersEntry,
};
use crate::asset_kind::AssetKind;
use crate::keys::weighted_keys;
use crate::number::Whole;
use syndic_types::account::KeySet;
use syndic_types::asset::Power;
use syndic_types::genesis::{
    Candidate, ElectionMethod, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters,
};
use syndic_types::governance::Admission;

impl From<&Genesis> for GenesisFile {
    fn from(genesis: &Genesis) -> Self {
        Self {
            format: GENESIS_FORMAT.to_owned(),
            name: genesis.name.to_string(),
            created: Whole(genesis.created.get()),
            parameters: ParametersEntry::from(&genesis.parameters),
            institutions: genesis.institutions.iter().map(institution).collect(),
            assets: genesis.assets.iter().map(asset).collect(),
            accounts: genesis.accounts.iter().map(account).collect(),
        }
    }
}

impl From<&Parameters> for ParametersEntry {
    fn from(parameters: &Parameters) -> Self {
        Self {
            election: match parameters.election {
                ElectionMethod::Top => ElectionEntry::Top,
                ElectionMethod::Proportional => ElectionEntry::Proportional,
            },
            validators_min: parameters.validators_min,
            validators_max: parameters.validators_max,
            epoch_length: Whole(parameters.epoch_length),
            leader_timeout: Whole(parameters.leader_timeout),
            leader_timeout_short: Whole(parameters.leader_timeout_short),
            leader_timeout_max: Whole(parameters.leader_timeout_max),
            idle_interval: Whole(parameters.idle_interval),
            clock_drift_max: Whole(parameters.clock_drift_max),
            clock_lag_max: Whole(parameters.clock_lag_max),
            execution_lag_max: Whole(parameters.execution_lag_max),
            block_batches_max: parameters.block_batches_max,
            block_bytes_max: Whole(parameters.block_bytes_max),
            order_retention: Whole(parameters.order_retention),
            ids_per_institution_max: Whole(parameters.ids_per_institution_max),
            state_entries_max: Whole(parameters.state_entries_max),
            approval_share: parameters.approval_share,
            proposal_lifetime: Whole(parameters.proposal_lifetime),
            jail_share: parameters.jail_share,
            protocol: parameters.protocol,
            protocol_from: Whole(parameters.protocol_from.get()),
        }
    }
}

fn institution(institution: &GenesisInstitution) -> InstitutionEntry {
    InstitutionEntry {
        code: institution.code.to_string(),
        name: institution.name.to_string(),
        operator: KeysEntry::from(&institution.operator),
        node_key: institution.node_key.map(|key| key.to_string()),
        candidate: institution.candidate.as_ref().map(CandidateEntry::from),
        stake: Whole(institution.stake.get()),
        approvals: institution.approvals.iter().map(ToString::to_string).collect(),
    }
}

impl From<&Candidate> for CandidateEntry {
    fn from(candidate: &Candidate) -> Self {
        let Candidate { vote_key, reveal } = candidate;
        Self {
            vote_key: vote_key.to_string(),
            reveal_anchor: reveal.anchor.to_string(),
            reveal_links: reveal.links,
            reveal_epoch: (reveal.epoch.get() > 0).then(|| Whole(reveal.epoch.get())),
        }
    }
}

impl From<&Admission> for InstitutionEntry {
    fn from(admission: &Admission) -> Self {
        let Admission { institution, name, operator, node_key, candidate, stake } = admission;
        Self {
            code: institution.to_string(),
            name: name.to_string(),
            operator: KeysEntry::from(operator),
            node_key: node_key.map(|key| key.to_string()),
            candidate: candidate.as_ref().map(CandidateEntry::from),
            stake: Whole(stake.get()),
            approvals: Vec::new(),
        }
    }
}

fn asset(asset: &GenesisAsset) -> AssetEntry {
    AssetEntry {
        asset: asset.asset.to_string(),
        issuer: asset.issuer.to_string(),
        kind: AssetKind::from(asset.kind),
        decimals: asset.decimals,
        name: asset.name.to_string(),
        supply_max: asset.supply_max.map(|max| Whole(max.get())),
        can_freeze: asset.powers.freeze == Power::Now,
    }
}

fn account(account: &GenesisAccount) -> AccountEntry {
    AccountEntry {
        account: account.account.to_string(),
        keys: KeysEntry::from(&account.keys),
        label: account.label.to_string(),
        holdings: account
            .holdings
            .iter()
            .map(|(asset, amount)| HoldingEntry { asset: asset.to_string(), amount: Whole(amount.get()) })
            .collect(),
    }
}

impl From<&KeySet> for KeysEntry {
    fn from(keys: &KeySet) -> Self {
        Self { threshold: keys.threshold, keys: weighted_keys(keys) }
    }
}
