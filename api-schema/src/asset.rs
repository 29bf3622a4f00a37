//! Assets.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What kind of thing an asset is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum AssetKind {
    /// Money.
    Currency,
    /// Loyalty points.
    Points,
    /// Vouchers and coupons, with terms.
    Voucher,
}

/// An asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Asset {
    /// Its code, such as `CZK`.
    pub asset: String,
    /// The institution to which it belongs.
    pub issuer: String,
    /// What kind of thing it is.
    pub kind: AssetKind,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// A name for people.
    pub name: String,
    /// How much there is, in minor units.
    pub supply: Whole,
    /// The most there may ever be at a time, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub supply_max: Option<Whole>,
    /// Whether the issuer may freeze a holder's holding.
    pub can_freeze: bool,
}

/// Assets, in ascending order of their codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AssetList {
    /// The assets.
    pub assets: Vec<Asset>,
    /// Give it as `after` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}
