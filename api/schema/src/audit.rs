//! The whole state, added up by the node, and the whole history, read again.

use crate::extended::extended;
use crate::number::Whole;
use serde::{Deserialize, Serialize, Serializer};
use std::fmt;
use syndic_api_schema_derive::json;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{Context, Digest, hash};
use syndic_types::numbers::Height;

/// The scope of an audit.
#[json(query)]
#[derive(Default)]
pub struct AuditQuery {
    /// Also audit the history: every block, receipt and order.
    pub history: Option<bool>,
}

/// The query of [`crate::routes::AUDIT`], with the parameter that the released struct cannot take.
#[json(query)]
#[non_exhaustive]
pub struct AuditScope {
    /// Also audit the history: every block, receipt and order.
    pub history: Option<bool>,
    /// The `checkpoint` of an earlier audit, by any node. The audit then reads the state and only the later blocks, whatever
    /// `history` says. It skips the stored order keys of earlier blocks, and does not rebuild the families' entries.
    pub since: Option<String>,
}

/// An audit with the fields of its JSON that [`Audit`] cannot hold.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(from = "AuditJson")]
#[non_exhaustive]
pub struct AuditResult {
    /// What was found.
    pub audit: Audit,
    /// The height of the earlier audit, if only the blocks after it were audited.
    pub since: Option<Whole>,
    /// Where a later audit can begin, if this one is sound.
    pub checkpoint: Option<String>,
}

impl From<AuditJson> for AuditResult {
    fn from(mut json: AuditJson) -> Self {
        Self { since: json.since, checkpoint: json.checkpoint.take(), audit: json.released() }
    }
}

impl Serialize for AuditResult {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (since, checkpoint) = (self.since.as_ref(), self.checkpoint.as_ref());
        AuditView { since, checkpoint, ..AuditView::of(&self.audit) }.serialize(serializer)
    }
}

impl AuditResult {
    /// The result of an audit of the blocks after `since`. Only a sound one gets the checkpoint.
    pub fn new(audit: Audit, since: Option<Height>, checkpoint: AuditCheckpoint) -> Self {
        let checkpoint = audit.is_sound.then(|| checkpoint.to_string());
        Self { audit, since: since.map(|height| Whole(height.get())), checkpoint }
    }
}

/// Where a sound audit ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct AuditCheckpoint {
    /// The audited chain.
    pub chain: ChainId,
    /// The audited height.
    pub height: Height,
    /// The digest of that block.
    pub block: Digest,
    /// A checksum of all balances and supplies after it.
    pub balances: u128,
}

impl AuditCheckpoint {
    /// The checkpoint after a block.
    pub const fn new(chain: ChainId, height: Height, block: Digest, balances: u128) -> Self {
        Self { chain, height, block, balances }
    }

    /// Reads what [`fmt::Display`] wrote, with any white space or byte order mark around it.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim_start_matches('\u{feff}').trim();
        let ["audit1", chain, height, block, balances, _] = text.split('-').collect::<Vec<_>>()[..] else {
            return None;
        };
        let balances = u128::from_str_radix(balances, 16).ok()?;
        let read =
            Self::new(ChainId(chain.parse().ok()?), Height::new(height.parse().ok()?), block.parse().ok()?, balances);
        (read.to_string() == text).then_some(read)
    }
}

/// It ends with a checksum, so that a damaged text does not look like a finding.
impl fmt::Display for AuditCheckpoint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("audit1-{}-{}-{}-{:032x}", self.chain, self.height, self.block, self.balances);
        write!(formatter, "{text}-{}", hash(Context::Document, text.as_bytes()).short())
    }
}

extended! {
    /// The result of auditing the whole state at one height.
    pub struct Audit {
        /// The block height at which the state was read.
        pub height: Whole,
        /// The state root recorded at that height.
        pub state_root: String,
        /// The state root recomputed from every entry.
        pub recomputed_root: String,
        /// Whether the audit found no inconsistencies.
        pub is_sound: bool,
        /// The number of accounts.
        pub accounts: Whole,
        /// The number of state entries.
        pub entries: Whole,
        /// Totals per asset.
        pub assets: Vec<AssetAudit>,
        /// Totals of the audited history; absent unless `history` was requested.
        pub history: Option<HistoryTotals>,
        /// A description of each inconsistency; empty if there are none.
        pub findings: Vec<String>,
    }
    struct AuditJson = "AuditJson" {
        /// The height of the earlier audit, if only the blocks after it were audited. `history` then counts only those.
        since: Option<Whole>,
        /// An opaque text for the parameter `since` of a later audit; absent unless this one is sound.
        checkpoint: Option<String>,
    }
    struct AuditView;
}

impl From<AuditJson> for Audit {
    fn from(json: AuditJson) -> Self {
        json.released()
    }
}

impl Serialize for Audit {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        AuditView::of(self).serialize(serializer)
    }
}

/// Totals of the audited history.
#[json]
#[derive(Default)]
pub struct HistoryTotals {
    /// The number of blocks, including the genesis block.
    pub blocks: Whole,
    /// The number of receipts. The audit checks that no transaction has more than one.
    pub receipts: Whole,
    /// The number of postings. The audit checks that they add up to every balance and supply.
    pub postings: Whole,
    /// The number of payments with an idempotency key. The audit checks that no retained key was paid twice.
    pub orders: Whole,
}

/// The totals of one asset.
#[json]
pub struct AssetAudit {
    /// The asset.
    pub asset: String,
    /// Number of decimal places.
    pub decimals: u8,
    /// The recorded supply, in minor units.
    pub supply: Whole,
    /// The sum of all holdings, in minor units.
    pub holdings: Whole,
    /// The number of accounts that hold the asset.
    pub holders: Whole,
    /// Totals per institution, sorted by institution code.
    pub institutions: Vec<InstitutionTotal>,
}

/// The total that an institution's accounts hold of one asset.
#[json]
pub struct InstitutionTotal {
    /// The institution.
    pub institution: String,
    /// The sum, in minor units.
    pub amount: Whole,
}
