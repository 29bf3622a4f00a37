//! Assets.

use crate::families::policy::AssetPolicy;
use crate::number::Whole;
use crate::text::AccountText;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// The type of an asset.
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
    /// The asset code, such as `CZK`.
    pub asset: String,
    /// The issuing institution.
    pub issuer: String,
    /// The asset type.
    pub kind: AssetKind,
    /// Number of decimal places.
    pub decimals: u8,
    /// The display name.
    pub name: String,
    /// The current supply, in minor units.
    pub supply: Whole,
    /// The supply cap, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub supply_max: Option<Whole>,
    /// Whether the issuer may freeze holdings of the asset.
    pub can_freeze: bool,
    /// Its further rules, if it has any. A security has the kind `points`, and says here what it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub policy: Option<AssetPolicy>,
}

/// A page of assets, sorted by code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AssetList {
    /// The assets.
    pub assets: Vec<Asset>,
    /// Cursor for the next page: pass it as `after`. Absent on the last page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// The number of holders to list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AssetHoldersQuery {
    /// The most holders to return, up to 1000. The default is 100.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub limit: Option<u32>,
}

/// An account with a balance in an asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AssetHolder {
    /// The account.
    pub account: AccountText,
    /// The account's name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub label: Option<String>,
    /// Its balance, including what is reserved, in minor units.
    pub balance: Whole,
}

/// The largest holders of an asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AssetHolders {
    /// The holders, largest first.
    pub holders: Vec<AssetHolder>,
    /// The number of all holders in the credential's scope.
    pub count: Whole,
}
