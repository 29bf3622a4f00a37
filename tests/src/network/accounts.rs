//! Networks whose accounts stand in the genesis: any number of them is there when the nodes start, and no transaction
//! was needed to open them.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use crate::network::processes::Network;
use rayon::prelude::*;
use std::fs;
use std::io::{BufWriter, Write};
use syndic_client::genesis_file::{self, GenesisFile};
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::asset::{AssetCode, AssetKind, AssetName, Power, Powers};
use syndic_types::codec::List;
use syndic_types::genesis::{ChainId, Genesis, GenesisAccount, GenesisAsset};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;

/// The asset that is moved.
pub const ASSET: &str = "DEM";
/// What each account holds, more than it can ever send.
const FUNDS: u64 = 1_000_000_000;

/// A founded network that was not started, and its accounts.
#[derive(Debug)]
pub struct Founded {
    /// The network.
    pub network: Network,
    /// Its chain.
    pub chain: ChainId,
    /// Its accounts.
    pub accounts: Accounts,
}

/// The accounts of a network: spread over its institutions, each with a key of its own.
#[derive(Debug, Clone)]
pub struct Accounts {
    institutions: Vec<InstitutionCode>,
    /// How many there are.
    pub count: u32,
}

impl Accounts {
    /// So many accounts at the institutions of a genesis.
    pub fn of(genesis: &Genesis, count: u32) -> Self {
        Self { institutions: genesis.institutions.iter().map(|institution| institution.code).collect(), count }
    }

    /// Puts them and their asset into a genesis, each with these funds.
    pub(crate) fn add_to(&self, genesis: &mut Genesis, funds: u64) {
        genesis.assets = List::try_from(vec![asset(self)]).unwrap();
        genesis.accounts = genesis_accounts(self, funds);
    }

    /// The account at a place; places beyond the last begin anew.
    ///
    /// # Panics
    /// There is no institution.
    pub fn id(&self, place: u32) -> AccountId {
        let place = place % self.count;
        let institutions = u32::try_from(self.institutions.len()).unwrap();
        let institution = *self.institutions.get(usize::try_from(place % institutions).unwrap()).unwrap();
        AccountId { institution, number: u64::from(place / institutions + 1).into() }
    }

    /// Its key.
    pub fn key(&self, place: u32) -> SecretKey {
        let place = u64::from(place % self.count).to_le_bytes();
        let mut seed = [7; 32];
        seed.iter_mut().zip(place).for_each(|(byte, number)| *byte = number);
        SecretKey::from_seed(&seed)
    }
}

/// Founds a network of so many nodes with so many accounts.
///
/// # Panics
/// It can't be founded.
pub fn found(nodes: usize, count: u32) -> Founded {
    found_with(nodes, count, |_| {})
}

/// The same, with a genesis that is changed before it is used.
///
/// # Panics
/// It can't be founded.
pub fn found_with(nodes: usize, count: u32, change: impl FnOnce(&mut Genesis)) -> Founded {
    let codes: Vec<String> = ('A'..='Z').take(nodes).map(|letter| format!("{letter}{letter}")).collect();
    let network = Network::found(&codes.iter().map(String::as_str).collect::<Vec<_>>());
    let path = network.path("genesis.json");
    let mut genesis = genesis_file::parse(&fs::read_to_string(&path).unwrap()).unwrap();
    let accounts = Accounts::of(&genesis, count);
    genesis.parameters.idle_interval = syndic_types::genesis::Parameters::DEFAULT.idle_interval;
    accounts.add_to(&mut genesis, FUNDS);
    change(&mut genesis);
    let chain = genesis.chain();
    write(&genesis, &path);
    for node in &network.nodes {
        let own = node.directory.join("genesis.json");
        fs::remove_file(&own).unwrap();
        fs::hard_link(&path, own).unwrap();
    }
    Founded { network, chain, accounts }
}

fn asset(accounts: &Accounts) -> GenesisAsset {
    GenesisAsset {
        asset: ASSET.parse().unwrap(),
        issuer: accounts.id(0).institution,
        kind: AssetKind::Currency,
        decimals: 2,
        name: AssetName::try_from("Mark".to_owned()).unwrap(),
        supply_max: None,
        powers: Powers { freeze: Power::Never },
    }
}

fn genesis_accounts<const MAX: usize>(accounts: &Accounts, funds: u64) -> List<GenesisAccount, MAX> {
    let asset: AssetCode = ASSET.parse().unwrap();
    let account = |place: u32| GenesisAccount {
        account: accounts.id(place),
        keys: KeySet::single(accounts.key(place).public()),
        label: Label::default(),
        holdings: List::try_from(vec![(asset, Amount::new(funds))]).unwrap(),
    };
    let mut all: Vec<GenesisAccount> = (0..accounts.count).into_par_iter().map(account).collect();
    all.par_sort_by_key(|account| account.account);
    List::try_from(all).unwrap()
}

/// Without line breaks: a million accounts take half the space.
fn write(genesis: &Genesis, path: &std::path::Path) {
    let mut file = BufWriter::new(fs::File::create(path).unwrap());
    serde_json::to_writer(&mut file, &GenesisFile::from(genesis)).unwrap();
    file.flush().unwrap();
}
