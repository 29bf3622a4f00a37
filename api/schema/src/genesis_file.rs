//! The readable genesis file, `genesis.json`, and the genesis that it stands for.
//!
//! - a key that is not known is an error, and so is a missing one: nothing is silently assumed. Older files lack
//!   `protocol_from`, which is 0 then;
//! - 64-bit numbers are strings, keys are `ed25519:` and hexadecimal digits;
//! - the chain id depends on the content only, never on the text's spacing.

mod read;
mod stream;
mod write;

use crate::asset_kind::AssetKind;
use crate::keys::WeightedKey;
use crate::number::Whole;
use std::fmt;
use stream::{EncodedAccounts, StreamedFile};
use syndic_api_schema_derive::json;
use syndic_types::genesis::{ChainId, Genesis, GenesisAccount, GenesisError};

/// What stands in [`GenesisFile::format`].
pub const GENESIS_FORMAT: &str = "syndic genesis 1";

/// The genesis in JSON form.
#[json]
#[serde(deny_unknown_fields)]
pub struct GenesisFile {
    /// `syndic genesis 1`.
    pub format: String,
    /// The name of the consortium.
    pub name: String,
    /// The creation time, in milliseconds since 1970. It is also the time of block 0.
    pub created: Whole,
    /// The parameters.
    pub parameters: ParametersEntry,
    /// The genesis members, sorted by code.
    pub institutions: Vec<InstitutionEntry>,
    /// Assets, in ascending order of their codes.
    pub assets: Vec<AssetEntry>,
    /// Accounts, in ascending order.
    pub accounts: Vec<AccountEntry>,
}

/// The election method.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ElectionEntry {
    /// The candidates with the most stake.
    Top,
    /// Validator slots are allocated in proportion to delegated stake.
    Proportional,
}

/// The consortium's parameters. Durations are in milliseconds.
#[json]
#[serde(deny_unknown_fields)]
pub struct ParametersEntry {
    /// The election method.
    pub election: ElectionEntry,
    /// The minimum number of validators.
    pub validators_min: u16,
    /// The maximum number of validators.
    pub validators_max: u16,
    /// The epoch length; 0 for a chain with a single epoch.
    pub epoch_length: Whole,
    /// How long validators wait for a leader's proposal.
    pub leader_timeout: Whole,
    /// The timeout for a leader that missed its last leader slot.
    pub leader_timeout_short: Whole,
    /// The cap on the exponential backoff of the leader timeouts.
    pub leader_timeout_max: Whole,
    /// How long the chain must be idle before an empty block is proposed.
    pub idle_interval: Whole,
    /// How far a block's time may be ahead of a validator's clock.
    pub clock_drift_max: Whole,
    /// How far a block's time may be behind a validator's clock.
    pub clock_lag_max: Whole,
    /// How many blocks a proposed non-empty block may be ahead of the latest attested block.
    pub execution_lag_max: Whole,
    /// The maximum number of batches in a block.
    pub block_batches_max: u16,
    /// The maximum total size of a block's batches, in bytes.
    pub block_bytes_max: Whole,
    /// The retention period of idempotency keys.
    pub order_retention: Whole,
    /// Rate limit per institution: the maximum number of executed, unexpired transactions from its batches. State
    /// entries that these transactions add also count, for one hour.
    pub ids_per_institution_max: Whole,
    /// The maximum number of state entries (accounts, holdings, orders, records and so on). At this limit, no entries
    /// can be added.
    pub state_entries_max: Whole,
    /// The share of the total stake that approvals must exceed for a proposal to pass, in basis points.
    pub approval_share: u16,
    /// The voting period of a proposal.
    pub proposal_lifetime: Whole,
    /// The share of leader slots that a validator may miss, in basis points. A validator is jailed if it exceeds this
    /// share both over the epoch and over its last 16 slots.
    pub jail_share: u16,
    /// The protocol version.
    pub protocol: u32,
    /// The earliest epoch in which a new protocol version can activate; 0 activates it as soon as enough validators
    /// support it.
    #[serde(default)]
    pub protocol_from: Whole,
}

/// Keys with weights and a threshold.
#[json]
#[serde(deny_unknown_fields)]
pub struct KeysEntry {
    /// The total key weight required to authorize a transaction.
    pub threshold: u32,
    /// The keys.
    pub keys: Vec<WeightedKey>,
}

/// The keys that an institution registers to become a candidate.
#[json]
#[serde(deny_unknown_fields)]
pub struct CandidateEntry {
    /// The key with which the validator signs consensus messages.
    pub vote_key: String,
    /// The anchor (last hash) of the validator's reveal chain.
    pub reveal_anchor: String,
    /// The number of links in the reveal chain. Each block proposal uses one.
    pub reveal_links: u32,
    /// The epoch in which the reveal chain is registered; absent for a genesis member.
    pub reveal_epoch: Option<Whole>,
}

/// An institution, as listed in the genesis or in a proposal to admit it.
#[json]
#[serde(deny_unknown_fields)]
pub struct InstitutionEntry {
    /// The institution code.
    pub code: String,
    /// The institution's name.
    pub name: String,
    /// The institution's operator keys.
    pub operator: KeysEntry,
    /// The node key, if the institution runs a node.
    pub node_key: Option<String>,
    /// Set if the institution is a candidate in elections.
    pub candidate: Option<CandidateEntry>,
    /// The institution's stake.
    pub stake: Whole,
    /// The candidates to which the institution delegates its stake, sorted by code.
    pub approvals: Vec<String>,
}

/// An asset.
#[json]
#[serde(deny_unknown_fields)]
pub struct AssetEntry {
    /// The asset code.
    pub asset: String,
    /// The issuing institution.
    pub issuer: String,
    /// The asset type.
    pub kind: AssetKind,
    /// Number of decimal places.
    pub decimals: u8,
    /// The display name.
    pub name: String,
    /// The supply cap, in minor units.
    pub supply_max: Option<Whole>,
    /// Whether the issuer may freeze holdings of the asset.
    pub can_freeze: bool,
}

/// An account's initial balance of one asset.
#[json]
#[serde(deny_unknown_fields)]
pub struct HoldingEntry {
    /// The asset.
    pub asset: String,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// An account.
#[json]
#[serde(deny_unknown_fields)]
pub struct AccountEntry {
    /// The account.
    pub account: String,
    /// The keys that control the account.
    pub keys: KeysEntry,
    /// The account's display name; empty if it has none.
    pub label: String,
    /// The initial balances, sorted by asset code.
    pub holdings: Vec<HoldingEntry>,
}

/// Why a text is no genesis.
#[derive(Debug, thiserror::Error)]
pub enum GenesisFileError {
    /// It is no JSON of the right shape.
    #[error("invalid genesis file: {0}")]
    Json(#[from] serde_json::Error),
    /// It has another format.
    #[error("the genesis file has the unsupported format {found:?}; expected {GENESIS_FORMAT:?}")]
    Format {
        /// As written.
        found: String,
    },
    /// A value that is not possible.
    #[error("invalid genesis file: {place}: {reason}")]
    Value {
        /// Where, such as `institutions.YZ.stake`.
        place: String,
        /// What is wrong.
        reason: String,
    },
    /// It reads well, but founds no chain.
    #[error("invalid genesis: {0}")]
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
