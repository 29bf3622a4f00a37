//! The state of height 0.
//!
//! - every supply is the sum of the holdings that the genesis gives out;
//! - a holding of nothing is not stored.

use std::collections::BTreeMap;
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{Genesis, GenesisAccount, GenesisAsset, GenesisInstitution};
use syndic_types::numbers::Amount;
use syndic_types::state::{
    AccountState, AccountStatus, AssetState, ChainState, HoldingState, InstitutionState, InstitutionStatus,
    ParametersState, RosterState, StateKey, StateValue,
};

use crate::execution::expiry::hour_of;

/// The state that a genesis founds. The genesis must have passed [`Genesis::check`].
pub fn genesis_state(genesis: &Genesis) -> BTreeMap<StateKey, StateValue> {
    let mut state = BTreeMap::new();
    let Ok(()) = found(genesis.clone(), |key, value| {
        state.insert(key, value);
        Ok::<(), std::convert::Infallible>(())
    });
    state
}

/// Gives each entry of the state that a genesis founds to `take`, one after the other: with millions of accounts the
/// whole of it is large. The genesis must have passed [`Genesis::check`].
///
/// # Errors
/// What `take` says; then nothing more is given.
pub fn found<E>(mut genesis: Genesis, mut take: impl FnMut(StateKey, StateValue) -> Result<(), E>) -> Result<(), E> {
    let parameters = ParametersState { version: Version, parameters: genesis.parameters };
    take(StateKey::Parameters, StateValue::Parameters(parameters))?;
    take(StateKey::Chain, StateValue::Chain(chain_state(&genesis)))?;
    for institution in &genesis.institutions {
        take(
            StateKey::Institution(institution.code),
            StateValue::Institution(Box::new(institution_state(institution))),
        )?;
    }
    let codes: Vec<_> = genesis.institutions.iter().map(|institution| institution.code).collect();
    // As many as the genesis can have.
    let institutions = List::try_from(codes).unwrap_or_default();
    take(StateKey::Roster, StateValue::Roster(RosterState { version: Version, institutions, proposals: 0 }))?;
    let mut supplies = BTreeMap::new();
    for account in std::mem::take(&mut genesis.accounts).into_vec() {
        let id = account.account;
        for (asset, amount) in account.holdings.iter().filter(|(_, amount)| !amount.is_zero()) {
            let supply: &mut Amount = supplies.entry(*asset).or_default();
            // `Genesis::check` has refused sums beyond 64 bits.
            *supply = supply.saturating_add(amount.get());
            let holding = HoldingState { version: Version, available: *amount, held: Amount::ZERO, frozen: None };
            take(StateKey::Holding(id, *asset), StateValue::Holding(holding))?;
        }
        take(StateKey::Account(id), StateValue::Account(account_state(&account, &genesis)))?;
    }
    for asset in &genesis.assets {
        let supply = supplies.get(&asset.asset).copied().unwrap_or_default();
        take(StateKey::Asset(asset.asset), StateValue::Asset(asset_state(asset, supply)))?;
    }
    Ok(())
}

fn chain_state(genesis: &Genesis) -> ChainState {
    let chain = genesis.chain();
    let block = Block::genesis(chain, genesis.created);
    ChainState {
        version: Version,
        height: block.height,
        block: block.digest(),
        timestamp: genesis.created,
        randomness: chain.0,
        ended_until: hour_of(genesis.created),
        growth: List::new(),
    }
}

fn institution_state(institution: &GenesisInstitution) -> InstitutionState {
    InstitutionState {
        version: Version,
        name: institution.name.clone(),
        operator: institution.operator.clone(),
        node_key: institution.node_key,
        candidate: institution.candidate,
        stake: institution.stake,
        approvals: institution.approvals.clone(),
        status: InstitutionStatus::Active,
        ready: None,
        unjailed: None,
        offence: None,
        settled: List::new(),
    }
}

fn account_state(account: &GenesisAccount, genesis: &Genesis) -> AccountState {
    let holdings = account.holdings.iter().filter(|(_, amount)| !amount.is_zero()).count();
    AccountState {
        version: Version,
        keys: account.keys.clone(),
        label: account.label.clone(),
        status: AccountStatus::Active,
        opened: genesis.created,
        // A genesis account has at most 64 holdings.
        holdings: u32::try_from(holdings).unwrap_or(u32::MAX),
    }
}

fn asset_state(asset: &GenesisAsset, supply: Amount) -> AssetState {
    AssetState {
        version: Version,
        issuer: asset.issuer,
        kind: asset.kind,
        decimals: asset.decimals,
        name: asset.name.clone(),
        supply,
        supply_max: asset.supply_max,
        powers: asset.powers,
    }
}
