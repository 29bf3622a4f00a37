//! Gifts.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Where a gift stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum GiftStatus {
    /// Whoever has the link can claim a share.
    Open,
    /// All shares were claimed.
    Claimed,
    /// Its time is over, or the giver took back what was left.
    Over,
}

/// A share that was claimed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ClaimedShare {
    /// The account that has it.
    pub by: String,
    /// How much, in minor units.
    pub amount: Whole,
    /// When.
    pub at: Whole,
}

/// A gift, as everybody may see it who has its link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Gift {
    /// The public half of the key in its link.
    pub gift: String,
    /// Where it stands.
    pub status: GiftStatus,
    /// Who gives.
    pub from: String,
    /// The label of the giver's account, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from_label: Option<String>,
    /// Of what.
    pub asset: String,
    /// The asset's name.
    pub asset_name: String,
    /// The asset's digits after the decimal sign.
    pub decimals: u8,
    /// How much in all, in minor units.
    pub amount: Whole,
    /// For how many.
    pub shares: u32,
    /// How many shares are left.
    pub shares_left: u32,
    /// Whether the shares are drawn by chance.
    pub is_random: bool,
    /// A line from the giver.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub note: Option<String>,
    /// Until when it can be claimed (exclusive).
    pub until: Whole,
    /// Who claimed what, in order.
    pub claimed: Vec<ClaimedShare>,
    /// What went back to the giver, in minor units.
    pub returned: Whole,
    /// How many new accounts the giver's institution lets gifts open.
    pub accounts_sponsored: u32,
}
