//! Assets.

pub use crate::asset_kind::AssetKind;
use crate::families::policy::AssetPolicy;
use crate::number::Whole;
use crate::text::AccountText;
use syndic_api_schema_derive::json;

/// An asset.
#[json]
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
    pub supply_max: Option<Whole>,
    /// Whether the issuer may freeze holdings of the asset.
    pub can_freeze: bool,
    /// Its further rules, if it has any. A security has the kind `points`, and says here what it is.
    pub policy: Option<AssetPolicy>,
}

/// A page of assets, sorted by code.
#[json]
pub struct AssetList {
    /// The assets.
    pub assets: Vec<Asset>,
    /// Cursor for the next page: pass it as `after`. Absent on the last page.
    pub next: Option<String>,
}

/// The number of holders to list.
#[json(query)]
pub struct AssetHoldersQuery {
    /// The most holders to return, up to 1000. The default is 100.
    pub limit: Option<u32>,
}

/// An account with a balance in an asset.
#[json]
pub struct AssetHolder {
    /// The account.
    pub account: AccountText,
    /// The account's name.
    pub label: Option<String>,
    /// Its balance, including what is reserved, in minor units.
    pub balance: Whole,
}

/// The largest holders of an asset.
#[json]
pub struct AssetHolders {
    /// The holders, largest first.
    pub holders: Vec<AssetHolder>,
    /// The number of all holders in the credential's scope.
    pub count: Whole,
}
