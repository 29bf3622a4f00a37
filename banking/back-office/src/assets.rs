//! The decimals of the ledger's assets, by which amounts are read and written.

use crate::failure::Failure;
use std::collections::BTreeMap;
use syndic_client::api::instruction::describe;
use syndic_client::client::Client;
use syndic_rules::assets::Decimals;
use syndic_types::asset::AssetCode;
use syndic_types::families::refusal::Money;
use syndic_types::genesis::Genesis;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;

/// The decimals of all assets.
#[derive(Debug, Clone, Default)]
pub struct AssetBook {
    pub decimals: Decimals,
    /// The asset of amounts that the command's instruction names without one.
    pays_in: Option<AssetCode>,
}

impl AssetBook {
    /// Asks the node for all assets.
    pub async fn load(client: &Client) -> Result<Self, Failure> {
        let list = client.assets().await?;
        Ok(Self {
            decimals: Decimals(list.assets.into_iter().map(|asset| (asset.asset, asset.decimals)).collect()),
            pays_in: None,
        })
    }

    /// The assets that a genesis defines, for a caller without a node.
    pub fn of(genesis: &Genesis) -> Self {
        Self {
            decimals: Decimals(
                genesis.assets.iter().map(|founding| (founding.asset.to_string(), founding.decimals)).collect(),
            ),
            pays_in: None,
        }
    }

    /// Adds an asset whose decimals the user stated.
    pub fn add(&mut self, asset: AssetCode, decimals: u8) {
        self.decimals.0.entry(asset.to_string()).or_insert(decimals);
    }

    /// The decimals of an asset.
    pub fn decimals(&self, asset: &str) -> Result<u8, Failure> {
        self.decimals.of(asset).ok_or_else(|| {
            Failure::usage(format!("unknown asset {asset}")).hint("`syndic asset list` lists all assets")
        })
    }

    /// Reads an amount of an asset as people write it.
    pub fn amount(&self, text: &str, asset: &str) -> Result<Amount, Failure> {
        let decimals = self.decimals(asset)?;
        Amount::from_decimal(text, decimals, '.').map_err(|reason| Failure::usage(format!("amount {text:?}: {reason}")))
    }

    /// Writes an amount of an asset as people write it.
    pub fn text(&self, units: u64, asset: &str) -> String {
        self.decimals.text(units, asset)
    }

    /// The same for an instruction that pays in an asset without naming it.
    pub fn paying_in(&self, asset: &str) -> Self {
        Self { pays_in: asset.parse().ok(), ..self.clone() }
    }

    /// Those of some assets.
    pub fn with(assets: &BTreeMap<AssetCode, u8>) -> Self {
        Self {
            decimals: Decimals(assets.iter().map(|(asset, decimals)| (asset.to_string(), *decimals)).collect()),
            pays_in: None,
        }
    }

    /// Writes something with amounts in it.
    pub fn writing<T>(&self, write: impl FnOnce(&Money<'_>) -> T) -> T {
        write(&Money::new(&|asset| self.known_decimals(asset.as_str())))
    }

    /// An instruction in words.
    pub fn describe(&self, instruction: &Instruction) -> String {
        let decimals_of = |asset: AssetCode| self.known_decimals(asset.as_str());
        let mut money = Money::new(&decimals_of);
        money.pays_in = self.pays_in;
        describe(instruction, &money)
    }

    /// The decimals, where they are known.
    pub fn known_decimals(&self, asset: &str) -> Option<u8> {
        self.decimals.of(asset)
    }
}
