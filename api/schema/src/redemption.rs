//! A merchant's redemptions of vouchers: for returns, a day's totals and a campaign's charts.

use crate::number::Whole;
use crate::text::{AccountText, AssetText, PublicKeyText};
use crate::voucher::ShownStatus;
use syndic_api_schema_derive::json;

/// Lists redemptions ([`RedemptionsQuery`], [`RedemptionPage`]).
pub const REDEMPTIONS: &str = "/v1/redemptions";

/// The redemptions to list.
#[json(query)]
pub struct RedemptionsQuery {
    /// The merchant that accepted them, or the account that funds them.
    pub account: AccountText,
    /// Only those with this sale number.
    pub sale: Option<String>,
    /// Only those of this voucher.
    pub asset: Option<AssetText>,
    /// Only those from this time on, in milliseconds since 1970.
    pub from: Option<Whole>,
    /// The `next` of the previous page.
    pub before: Option<String>,
    /// The approximate size of a page, at most 1000. The default is 100.
    pub limit: Option<u32>,
}

/// The redemption of a voucher.
#[json]
pub struct Redemption {
    /// The public key of the redemption code.
    pub code: PublicKeyText,
    /// `redeemed` or `reversed`.
    pub status: ShownStatus,
    /// The voucher asset.
    pub asset: AssetText,
    /// The voucher's name.
    pub name: String,
    /// The asset of `spend` and `paid`.
    pub currency: AssetText,
    /// The customer's account; for a printed gift card, the shop that issued it.
    pub holder: AccountText,
    /// The merchant's account.
    pub merchant: AccountText,
    /// The purchase amount, in minor units.
    pub spend: Whole,
    /// The discount, in minor units, less partial refunds.
    pub paid: Whole,
    /// The merchant's sale number.
    pub sale: Option<String>,
    /// The time of the redemption, in milliseconds since 1970.
    pub at: Whole,
    /// The deadline for reversing it (exclusive).
    pub reversible_until: Whole,
}

/// A page of redemptions, newest first. It can be empty even if more pages follow.
#[json]
pub struct RedemptionPage {
    /// The redemptions.
    pub redemptions: Vec<Redemption>,
    /// Pass it as `before` for the next page. Absent on the last page.
    pub next: Option<String>,
}
