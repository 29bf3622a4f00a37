//! The readable genesis file, `genesis.json`, and the genesis that it stands for.
//!
//! - a key that is not known is an error, and so is a missing one: nothing is silently assumed. Older files lack
//!   `protocol_from`, which is 0 then;
//! - 64-bit numbers are strings, keys are `ed25519:` and hexadecimal digits;
//! - the chain id depends on the content only, never on the text's spacing.

mod read;
mod stream;
mod write;

use crate::asset::AssetKind;
use crate::keys::WeightedKey;
use crate::number::Whole;
use serde::{Deserialize, Serialize};
use std::fmt;
use stream::{EncodedAccounts, StreamedFile};
use syndic_types::genesis::{ChainId, Genesis, GenesisAccount, GenesisError};
use utoipa::ToSchema;

/// What stands in [`GenesisFile::format`].
pub const GENESIS_FORMAT: &str = "syndic genesis 1";

/// A genesis, readable.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GenesisFile {
    /// `syndic genesis 1`.
    pub format: String,
    /// The name of the consortium.
    pub name: String,
    /// When it was made, in milliseconds since 1970; the time of height 0.
    pub created: Whole,
    /// The parameters.
    pub parameters: ParametersEntry,
    /// The founders, in ascending order of their codes.
    pub institutions: Vec<InstitutionEntry>,
    /// Assets, in ascending order of their codes.
    pub assets: Vec<AssetEntry>,
    /// Accounts, in ascending order.
    pub accounts: Vec<AccountEntry>,
}

/// How an election picks validators.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ElectionEntry {
    /// The candidates with the most stake.
    Top,
    /// Seats in proportion to the stake that approves them.
    Proportional,
}

/// The parameters; times are milliseconds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ParametersEntry {
    /// How validators are picked.
    pub election: ElectionEntry,
    /// The fewest validators.
    pub validators_min: u16,
    /// The most validators.
    pub validators_max: u16,
    /// How long an epoch lasts; 0 for a chain of one epoch.
    pub epoch_length: Whole,
    /// How long a leader has.
    pub leader_timeout: Whole,
    /// The same for a leader that missed its last turn.
    pub leader_timeout_short: Whole,
    /// What doubling can make of the timeouts at most.
    pub leader_timeout_max: Whole,
    /// An empty block is proposed only after this long without one.
    pub idle_interval: Whole,
    /// How far a block's time may lie ahead of a voter's clock.
    pub clock_drift_max: Whole,
    /// How far a block's time may lie behind a voter's clock.
    pub clock_lag_max: Whole,
    /// How many heights a proposal with content may be above the newest attested one.
    pub execution_lag_max: Whole,
    /// The most batches of a block.
    pub block_batches_max: u16,
    /// The most bytes of batches of a block.
    pub block_bytes_max: Whole,
    /// How long an order key is remembered.
    pub order_retention: Whole,
    /// How many executed, not yet expired transaction ids an institution's batches may have; what they add to the state counts
    /// too, for an hour.
    pub ids_per_institution_max: Whole,
    /// How many entries (accounts, holdings, orders, records and so on) the state may have before nothing can be added.
    pub state_entries_max: Whole,
    /// The share of all stake that those who approve a proposal must exceed, in hundredths of a per cent.
    pub approval_share: u16,
    /// How long a proposal can be voted on.
    pub proposal_lifetime: Whole,
    /// The share of its turns in an epoch, and of the newest 16, that a leader may miss before it is jailed, in hundredths of a
    /// per cent.
    pub jail_share: u16,
    /// The version of the protocol.
    pub protocol: u32,
    /// The first epoch in which a new version of it can be in force; 0 for as soon as enough validators know it.
    #[serde(default)]
    pub protocol_from: Whole,
}

/// Keys with weights and a threshold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KeysEntry {
    /// The weight that has to sign.
    pub threshold: u32,
    /// The keys.
    pub keys: Vec<WeightedKey>,
}

/// What makes an institution electable.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CandidateEntry {
    /// The key that signs its votes.
    pub vote_key: String,
    /// The end of its reveal chain.
    pub reveal_anchor: String,
    /// How many turns the chain lasts.
    pub reveal_links: u32,
    /// The epoch in which it is registered; missing for a founder's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reveal_epoch: Option<Whole>,
}

/// A founding institution.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InstitutionEntry {
    /// Its code.
    pub code: String,
    /// Its name.
    pub name: String,
    /// Its governance keys.
    pub operator: KeysEntry,
    /// The identity of its node, if it runs one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub node_key: Option<String>,
    /// Set if it stands for election.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub candidate: Option<CandidateEntry>,
    /// Its stake.
    pub stake: Whole,
    /// The candidates to which it delegates its stake, ascending.
    pub approvals: Vec<String>,
}

/// An asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AssetEntry {
    /// Its code.
    pub asset: String,
    /// The institution to which it belongs.
    pub issuer: String,
    /// What kind of thing it is.
    pub kind: AssetKind,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// A name for people.
    pub name: String,
    /// The most there may ever be, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub supply_max: Option<Whole>,
    /// Whether the issuer may freeze a holder's holding.
    pub can_freeze: bool,
}

/// What an account holds of an asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoldingEntry {
    /// The asset.
    pub asset: String,
    /// How much, in minor units.
    pub amount: Whole,
}

/// An account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AccountEntry {
    /// The account.
    pub account: String,
    /// The keys that act for it.
    pub keys: KeysEntry,
    /// Its name; empty for none.
    pub label: String,
    /// What it holds, in ascending order of the assets' codes.
    pub holdings: Vec<HoldingEntry>,
}

/// Why a text is no genesis.
#[derive(Debug, thiserror::Error)]
pub enum GenesisFileError {
    /// It is no JSON of the right shape.
    #[error("the genesis file: {0}")]
    Json(#[from] serde_json::Error),
    /// It has another format.
    #[error("the genesis file has the format {found:?}, this software knows {GENESIS_FORMAT:?}")]
    Format {
        /// As written.
        found: String,
    },
    /// A value that is not possible.
    #[error("the genesis file: {place}: {reason}")]
    Value {
        /// Where, such as `institutions.YZ.stake`.
        place: String,
        /// What is wrong.
        reason: String,
    },
    /// It reads well, but founds no chain.
    #[error("the genesis: {0}")]
    Genesis(#[from] GenesisError),
}

/// Reads a genesis file and checks the genesis in it.
///
/// # Errors
/// The first fault.
pub fn parse(text: &str) -> Result<Genesis, GenesisFileError> {
    let genesis = serde_json::from_str::<StreamedFile<Vec<GenesisAccount>>>(text)?.read()?;
    genesis.check()?;
    Ok(genesis)
}

/// The same of a file that is read piece by piece: with millions of accounts neither its text nor its entries are ever
/// all in memory.
///
/// # Errors
/// The first fault, or the file can't be read.
pub fn read(file: impl std::io::Read) -> Result<Genesis, GenesisFileError> {
    let file = std::io::BufReader::with_capacity(READ_BYTES, file);
    let genesis = serde_json::from_reader::<_, StreamedFile<Vec<GenesisAccount>>>(file)?.read()?;
    genesis.check()?;
    Ok(genesis)
}

/// The same without the accounts, but with the id of the chain, which covers them. They are not checked: that is done when their
/// state is made.
///
/// # Errors
/// The first fault of what remains, or the file can't be read.
pub fn read_founders(file: impl std::io::Read) -> Result<(Genesis, ChainId), GenesisFileError> {
    let file = std::io::BufReader::with_capacity(READ_BYTES, file);
    let (genesis, chain) = serde_json::from_reader::<_, StreamedFile<EncodedAccounts>>(file)?.read()?;
    genesis.check_founders()?;
    Ok((genesis, chain))
}

/// Read at once.
const READ_BYTES: usize = 256 * 1024;

/// The text of a genesis, ending with a newline.
pub fn to_text(genesis: &Genesis) -> String {
    let mut text = serde_json::to_string_pretty(&GenesisFile::from(genesis)).unwrap_or_default();
    text.push('\n');
    text
}

fn fault(place: impl fmt::Display, reason: impl fmt::Display) -> GenesisFileError {
    GenesisFileError::Value { place: place.to_string(), reason: reason.to_string() }
}
