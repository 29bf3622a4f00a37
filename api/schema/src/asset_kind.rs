//! The kind of an asset, which both the genesis file and the answers about assets state.

use syndic_api_schema_derive::json;

/// The type of an asset.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum AssetKind {
    /// Money.
    Currency,
    /// Loyalty points.
    Points,
    /// Vouchers and coupons, with terms.
    Voucher,
}
