//! Gifts.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The status of a gift.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum GiftStatus {
    /// Anyone with the link can claim a share.
    Open,
    /// All shares were claimed.
    Claimed,
    /// The gift has expired, or the sender has taken back the remainder.
    Over,
}

/// A share that was claimed.
#[json]
pub struct ClaimedShare {
    /// The account that received the share.
    pub by: String,
    /// The amount, in minor units.
    pub amount: Whole,
    /// When the share was claimed.
    pub at: Whole,
    /// The name of that account.
    pub label: Option<String>,
}

/// A gift, as shown to anyone who has its link.
#[json]
pub struct Gift {
    /// The public key that corresponds to the secret in the gift link.
    pub gift: String,
    /// The current status.
    pub status: GiftStatus,
    /// The sender's account.
    pub from: String,
    /// The label of the sender's account, if it has one.
    pub from_label: Option<String>,
    /// The asset code.
    pub asset: String,
    /// The asset's name.
    pub asset_name: String,
    /// The asset's number of decimal places.
    pub decimals: u8,
    /// The total amount, in minor units.
    pub amount: Whole,
    /// The total number of shares.
    pub shares: u32,
    /// The number of unclaimed shares.
    pub shares_left: u32,
    /// Whether the share amounts are random.
    pub is_random: bool,
    /// A note from the sender.
    pub note: Option<String>,
    /// The deadline for claims (exclusive).
    pub until: Whole,
    /// The claimed shares, in the order of the claims.
    pub claimed: Vec<ClaimedShare>,
    /// The amount returned to the sender, in minor units.
    pub returned: Whole,
    /// How many more accounts gift claims may open at the sender's institution.
    pub accounts_sponsored: u32,
    /// Whether the sender has paused the claims.
    #[serde(default)]
    pub is_paused: bool,
}
