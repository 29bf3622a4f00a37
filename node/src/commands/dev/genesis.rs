//! The genesis of a test network, and the description of its members that the command prints.

use super::directory::{Directory, Keys, at};
use serde_json::{Map, Value, json};
use std::fmt::Display;
use std::net::SocketAddr;
use std::str::FromStr;
use syndic_api_schema::{genesis_file, test_network};
use syndic_client::test_network::first_payment::{ASSET, ASSET_NAME, PAYEE, PAYER};
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{
    Candidate, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, PROTOCOL_NEWEST, Parameters,
};
use syndic_types::numbers::{Amount, Epoch, Weight};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::SecretKey;

/// The institution that runs the node and issues the assets.
pub(super) const HOST: &str = "AB";
pub(super) const INSTITUTIONS: [&str; 4] = [HOST, "CD", "EF", "GH"];

pub(super) struct Asset {
    pub(super) code: &'static str,
    name: &'static str,
    kind: AssetKind,
    pub(super) decimals: u8,
    /// The starting balance of an account.
    pub(super) funds: Amount,
}

pub(super) const MONEY: Asset =
    Asset { code: ASSET, name: ASSET_NAME, kind: AssetKind::Currency, decimals: 2, funds: Amount::new(100_000_000) };
const POINTS: Asset = Asset {
    code: "PTS",
    name: "Demonstration points",
    kind: AssetKind::Points,
    decimals: 0,
    funds: Amount::new(1_000_000),
};

/// An account's institution, and its key name, label and number.
type Account = (&'static str, (&'static str, &'static str, u64));

pub(super) const ALICE: Account = (HOST, PAYER);
pub(super) const BOB: Account = ("CD", PAYEE);

pub(super) fn account_id((institution, (_, _, number)): Account) -> Result<AccountId, RunError> {
    Ok(AccountId { institution: parse(institution)?, number: number.into() })
}

/// The assets and accounts with which a chain begins.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Preset {
    /// Four accounts that the genesis funds.
    Funded,
    /// Those of `syndic testnet up`. The accounts are empty until the first payment.
    Testnet,
}

impl Preset {
    /// Only the default genesis has the points.
    pub(super) fn of(genesis: &Genesis) -> Self {
        if genesis.assets.iter().any(|asset| asset.kind == POINTS.kind) { Self::Funded } else { Self::Testnet }
    }

    pub(super) fn assets(self) -> &'static [Asset] {
        match self {
            Self::Funded => &[MONEY, POINTS],
            Self::Testnet => &[MONEY],
        }
    }

    /// In ascending order, as the genesis requires.
    fn accounts(self) -> &'static [Account] {
        match self {
            Self::Funded => &[ALICE, (HOST, ("shop", "Shop", 3003)), BOB, ("EF", ("carol", "Carol", 3003))],
            Self::Testnet => &[ALICE, BOB],
        }
    }
}

/// An empty block follows after so many milliseconds, because a transaction counts as expired only after a later block.
const IDLE_INTERVAL: u64 = 1_000;
/// A candidate must register a reveal chain, but without consensus no block opens it.
const REVEAL_LINKS: u32 = 64;

pub(super) fn parse<T: FromStr<Err: Display>>(text: &str) -> Result<T, RunError> {
    text.parse().map_err(said)
}

/// Reads the directory's genesis, or creates one together with its keys.
pub(super) fn read_or_create(
    directory: &Directory,
    protocol: Option<u32>,
    wants_testnet: bool,
) -> Result<Genesis, RunError> {
    let path = directory.genesis_file();
    if !path.exists() {
        let preset = if wants_testnet { Preset::Testnet } else { Preset::Funded };
        let genesis = create(&directory.keys(), protocol.unwrap_or(PROTOCOL_NEWEST), preset)?;
        let partial = path.with_extension("partial");
        std::fs::write(&partial, genesis_file::to_text(&genesis)).map_err(at(&partial))?;
        std::fs::rename(&partial, &path).map_err(at(&path))?;
        return Ok(genesis);
    }
    let (text, shown) = (std::fs::read_to_string(&path).map_err(at(&path))?, path.display());
    let genesis = genesis_file::parse(&text).map_err(|error| said(format!("{shown}: {error}")))?;
    let found = genesis.parameters.protocol;
    match protocol {
        Some(wanted) if wanted != found => Err(said(format!(
            "{shown}: the chain has protocol {found}, not {wanted}; leave out --protocol, or pass another --dir"
        ))),
        _ if wants_testnet && Preset::of(&genesis) != Preset::Testnet => Err(said(format!(
            "{shown}: the chain has the default accounts; leave out --testnet-accounts, or pass another --dir"
        ))),
        _ => Ok(genesis),
    }
}

fn create(keys: &Keys, protocol: u32, preset: Preset) -> Result<Genesis, RunError> {
    let institutions = INSTITUTIONS.iter().map(|code| institution(keys, code)).collect::<Result<Vec<_>, _>>()?;
    let assets = preset.assets().iter().map(|each| asset(each, preset)).collect::<Result<Vec<_>, _>>()?;
    let holdings: Vec<_> = match preset {
        Preset::Funded => assets.iter().zip(preset.assets()).map(|(made, asset)| (made.asset, asset.funds)).collect(),
        Preset::Testnet => Vec::new(),
    };
    let mut accounts = Vec::new();
    for &account in preset.accounts() {
        let (_, (name, label, _)) = account;
        accounts.push(GenesisAccount {
            account: account_id(account)?,
            keys: KeySet::single(keys.create(name)?.public()),
            label: parse(label)?,
            holdings: List::try_from(holdings.clone()).map_err(said)?,
        });
    }
    if preset == Preset::Testnet {
        INSTITUTIONS.into_iter().chain([PAYER.0, PAYEE.0]).try_for_each(|name| keys.write_public(name))?;
    }
    let genesis = Genesis {
        version: Version,
        name: parse(test_network::NAME)?,
        created: clock::now(),
        parameters: Parameters { epoch_length: 0, idle_interval: IDLE_INTERVAL, protocol, ..Parameters::DEFAULT },
        institutions: List::try_from(institutions).map_err(said)?,
        assets: List::try_from(assets).map_err(said)?,
        accounts: List::try_from(accounts).map_err(said)?,
    };
    genesis.check().map_err(said)?;
    Ok(genesis)
}

fn institution(keys: &Keys, code: &str) -> Result<GenesisInstitution, RunError> {
    let vote_key = keys.create(&format!("{code}.vote"))?;
    let reveal = RevealChain::of_vote_key(&vote_key, Epoch::ZERO, REVEAL_LINKS).anchor();
    Ok(GenesisInstitution {
        code: parse(code)?,
        name: parse(&format!("Bank {code}"))?,
        operator: KeySet::single(keys.create(code)?.public()),
        node_key: Some(keys.create(&format!("{code}.node"))?.public()),
        candidate: Some(Candidate { vote_key: vote_key.public(), reveal }),
        stake: Weight::new(100),
        approvals: List::try_from(vec![parse(code)?]).map_err(said)?,
    })
}

fn asset(asset: &Asset, preset: Preset) -> Result<GenesisAsset, RunError> {
    Ok(GenesisAsset {
        asset: parse(asset.code)?,
        issuer: parse(HOST)?,
        kind: asset.kind,
        decimals: asset.decimals,
        name: parse(asset.name)?,
        supply_max: None,
        powers: Powers { freeze: if preset == Preset::Funded { Power::Now } else { Power::Never } },
    })
}

/// The JSON object that the command prints when it is ready.
pub(super) fn describe(
    directory: &Directory,
    genesis: &Genesis,
    (http, grpc): (SocketAddr, SocketAddr),
) -> Result<Value, RunError> {
    let (keys, preset) = (directory.keys(), Preset::of(genesis));
    let (mut assets, mut institutions, mut accounts) = (Map::new(), Map::new(), Map::new());
    for &Asset { code, kind, decimals, .. } in preset.assets() {
        let entry = json!({ "asset": code, "kind": kind.to_string(), "decimals": decimals, "issuer": HOST });
        assets.insert(code.to_owned(), entry);
    }
    for code in INSTITUTIONS {
        let public_key = keys.read(code)?.public().to_string();
        let entry =
            json!({ "institution": code, "public_key": public_key, "key_file": keys.path(code).to_string_lossy() });
        institutions.insert(code.to_owned(), entry);
    }
    for &account in preset.accounts() {
        let (_, (name, _, _)) = account;
        accounts.insert(name.to_owned(), describe_account(&keys, name, account_id(account)?, &keys.read(name)?));
    }
    Ok(json!({
        "url": format!("http://{http}"),
        "grpc_url": format!("http://{grpc}"),
        "chain": genesis.chain().to_string(),
        "protocol": genesis.parameters.protocol,
        "pid": std::process::id(),
        "directory": directory.path.to_string_lossy(),
        "genesis_file": directory.genesis_file().to_string_lossy(),
        "assets": assets,
        "institutions": institutions,
        "accounts": accounts,
    }))
}

pub(super) fn describe_account(keys: &Keys, name: &str, account: AccountId, key: &SecretKey) -> Value {
    json!({
        "account": account.to_string(),
        "public_key": key.public().to_string(),
        "key_file": keys.path(name).to_string_lossy(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_genesis_elects_four_validators_in_every_protocol_and_is_found_again() {
        for protocol in 1..=PROTOCOL_NEWEST {
            let directory = Directory::open(None).unwrap();
            let genesis = read_or_create(&directory, Some(protocol), false).unwrap();
            assert_eq!(syndic_consensus::election::genesis_set(&genesis).unwrap().len(), 4);
            assert_eq!(read_or_create(&directory, None, false).unwrap().chain(), genesis.chain());
            let error = read_or_create(&directory, Some(protocol + 1), false).unwrap_err().to_string();
            assert!(error.contains(&format!("the chain has protocol {protocol}")), "{error}");
        }
    }

    #[test]
    fn a_stored_chain_keeps_its_accounts() {
        let accounts = |directory: &Directory, wants_testnet: bool| {
            let genesis = read_or_create(directory, None, wants_testnet).unwrap();
            assert_eq!(Preset::of(&genesis).accounts().len(), genesis.accounts.len());
            genesis.accounts.iter().map(|each| each.account.to_string()).collect::<Vec<_>>()
        };
        let (funded, testnet) = (Directory::open(None).unwrap(), Directory::open(None).unwrap());
        assert_eq!(accounts(&funded, false), ["AB11-1001", "AB83-3003", "CD23-2002", "EF35-3003"]);
        assert!(read_or_create(&funded, None, true).unwrap_err().to_string().contains("has the default accounts"));
        for wants_testnet in [true, false, true] {
            assert_eq!(accounts(&testnet, wants_testnet), ["AB11-1001", "CD23-2002"]);
        }
    }
}
