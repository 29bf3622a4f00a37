//! Earning and spending a shop's points, and converting them between banks.

use crate::families::settlement::SettlementTariff;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, InstitutionText};
use syndic_api_schema_derive::json;

/// A shop's rule for points, and the awards that are due ([`PointsQuery`], [`ShopPoints`]).
pub const SHOP_POINTS: &str = "/v1/shop-points";
/// A customer's points at its shops ([`CustomerPointsQuery`], [`CustomerPoints`]).
pub const CUSTOMER_POINTS: &str = "/v1/customer-points";
/// The conversions of a customer's points ([`ConversionsQuery`], [`ConversionList`]).
pub const POINT_CONVERSIONS: &str = "/v1/point-conversions";
/// The tariffs and credit lines of a bank ([`PointTermsQuery`], [`PointTerms`]).
pub const POINT_TERMS: &str = "/v1/settlement/points";

/// The run label of an award's order key.
pub const AWARD_RUN: &str = "points";

/// Whose awards to list. With neither `customer` nor `from`, the answer has only the rule.
#[json(query)]
#[non_exhaustive]
pub struct PointsQuery {
    /// The shop's account.
    pub account: AccountText,
    /// This customer's.
    pub customer: Option<AccountText>,
    /// Those of every customer with a purchase whose wait has ended since this time, in milliseconds since 1970.
    pub from: Option<Whole>,
}

/// A purchase earns `points` for each whole `per`.
#[json]
#[non_exhaustive]
pub struct EarningRule {
    /// The points.
    pub asset: AssetText,
    /// How many, in minor units.
    pub points: Whole,
    /// The currency of the purchases.
    pub currency: AssetText,
    /// The amount that earns them, in minor units.
    pub per: Whole,
    /// For how many milliseconds an award waits, so that a void or a refund can cancel it. A rule with a wait covers every channel;
    /// one without covers only tills.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub wait: Option<Whole>,
}

impl EarningRule {
    /// A rule without a wait.
    pub const fn new(asset: AssetText, points: Whole, currency: AssetText, per: Whole) -> Self {
        Self { asset, points, currency, per, wait: None }
    }
}

/// What a shop's points pay of a bill. Amounts are in minor units.
#[json]
#[non_exhaustive]
pub struct PointsValue {
    /// The points.
    pub asset: AssetText,
    /// How many, as the shop has stated it.
    pub points: Whole,
    /// The currency of the bill.
    pub currency: AssetText,
    /// What they pay.
    pub amount: Whole,
    /// The fewest points that pay an exact amount. Points pay only in such steps.
    pub step_points: Whole,
    /// What one step pays.
    pub step_amount: Whole,
}

impl PointsValue {
    /// A value whose step is the stated one.
    pub const fn new(asset: AssetText, points: Whole, currency: AssetText, amount: Whole) -> Self {
        Self { asset, points, currency, amount, step_points: points, step_amount: amount }
    }
}

/// What one payment has earned. Amounts are in minor units of the points.
#[json]
#[non_exhaustive]
pub struct PointsAward {
    /// The customer.
    pub customer: AccountText,
    /// The points.
    pub asset: AssetText,
    /// The order id, under the run `points`, of the transfer that awards them.
    pub order: String,
    /// The sale number.
    pub sale: Option<String>,
    /// The time of the purchase.
    pub time: Whole,
    /// What it earns, less its own refunds.
    pub earned: Whole,
    /// The part of that which makes up for refunds of other purchases.
    pub set_off: Whole,
    /// What the shop has transferred.
    pub awarded: Whole,
    /// What the shop has to transfer.
    pub due: Whole,
    /// What it will have to transfer when the rule's wait has ended.
    #[serde(default)]
    pub pending: Whole,
    /// When that wait ends, in milliseconds since 1970.
    pub due_at: Option<Whole>,
    /// The id of the purchase's line in the shop's report.
    pub payment: Option<String>,
}

impl PointsAward {
    /// A purchase that has earned nothing.
    pub const fn new(customer: AccountText, asset: AssetText, order: String, time: Whole) -> Self {
        let none = Whole(0);
        Self {
            customer,
            asset,
            order,
            sale: None,
            time,
            earned: none,
            set_off: none,
            awarded: none,
            due: none,
            pending: none,
            due_at: None,
            payment: None,
        }
    }
}

/// A shop's rule and awards.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct ShopPoints {
    /// The rule in force.
    pub rule: Option<EarningRule>,
    /// The BLAKE3 document hash of the record that sets the next rule. Its topic is `earn POINTS ASSET per AMOUNT CURRENCY after SECONDS`,
    /// in minor units, or `earn nothing`. Without `after SECONDS`, the rule has no wait.
    pub next_record: String,
    /// What the points pay now.
    pub value: Option<PointsValue>,
    /// The hash of the record that sets the next value. Its topic is `worth POINTS ASSET AMOUNT CURRENCY`, or `worth nothing`.
    #[serde(default)]
    pub next_value_record: String,
    /// The awards that are due, oldest first. For one customer, also those that are pending, and the other purchases since `from`.
    pub awards: Vec<PointsAward>,
    /// Whether more are due than are listed. Make these, and ask again.
    pub has_more: bool,
}

/// Whose points to describe.
#[json(query)]
#[non_exhaustive]
pub struct CustomerPointsQuery {
    /// The customer's account.
    pub account: AccountText,
    /// Only this shop. By default, the shops whose points the customer holds, and those that its last 100 transactions paid.
    pub shop: Option<AccountText>,
    /// The time of `value`, in milliseconds since 1970, such as that of a payment. By default, now.
    pub at: Option<Whole>,
}

/// A shop's points, as one customer sees them.
#[json]
#[non_exhaustive]
pub struct PointsAtShop {
    /// The shop's account.
    pub shop: AccountText,
    /// Its public name.
    pub shop_name: Option<String>,
    /// The rule in force.
    pub rule: Option<EarningRule>,
    /// What the points pay now.
    pub value: Option<PointsValue>,
    /// The customer's awards that are pending or due, and its other purchases of the last day; oldest first.
    pub awards: Vec<PointsAward>,
}

impl PointsAtShop {
    /// A shop without terms.
    pub const fn new(shop: AccountText) -> Self {
        Self { shop, shop_name: None, rule: None, value: None, awards: Vec::new() }
    }
}

/// A customer's points at the shops that have ever set a rule or a value.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct CustomerPoints {
    /// At most 50, those that were paid last first. Only the first 5 have `awards`: ask for another by `shop`.
    pub shops: Vec<PointsAtShop>,
}

/// Whose conversions to list.
#[json(query)]
#[non_exhaustive]
pub struct ConversionsQuery {
    /// The customer's account.
    pub account: AccountText,
}

/// Each block of `takes` gives `gives`, in minor units.
#[json]
#[non_exhaustive]
pub struct PointConversion {
    /// The points that the customer has.
    pub from_asset: AssetText,
    /// The points that it gets.
    pub to_asset: AssetText,
    /// The size of a block.
    pub takes: Whole,
    /// What a block gives.
    pub gives: Whole,
}

impl PointConversion {
    /// A conversion with all its values.
    pub const fn new(from_asset: AssetText, to_asset: AssetText, takes: Whole, gives: Whole) -> Self {
        Self { from_asset, to_asset, takes, gives }
    }
}

/// The tariffs from the points that a customer holds, without their prices.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct ConversionList {
    /// At most 1,000.
    pub conversions: Vec<PointConversion>,
}

/// Which bank's terms to list.
#[json(query)]
#[non_exhaustive]
pub struct PointTermsQuery {
    /// The bank's code. The caller's scope must cover the whole bank.
    pub institution: InstitutionText,
}

/// A tariff that is in force or proposed.
#[json]
#[non_exhaustive]
pub struct ListedTariff {
    /// The points that are given.
    pub from_asset: AssetText,
    /// Their issuer, which owes the price.
    pub from_issuer: InstitutionText,
    /// The points that are received.
    pub to_asset: AssetText,
    /// Their issuer, which must grant the first a credit line.
    pub to_issuer: InstitutionText,
    /// The currency of the price.
    pub currency: AssetText,
    /// Its terms.
    pub tariff: SettlementTariff,
    /// The issuer that has proposed it; absent if it is in force.
    pub proposed_by: Option<InstitutionText>,
}

impl ListedTariff {
    /// A tariff in force, from some points and their issuer to others.
    pub const fn new(
        (from_asset, from_issuer): (AssetText, InstitutionText),
        (to_asset, to_issuer): (AssetText, InstitutionText),
        currency: AssetText,
        tariff: SettlementTariff,
    ) -> Self {
        Self { from_asset, from_issuer, to_asset, to_issuer, currency, tariff, proposed_by: None }
    }
}

/// The credit lines between a bank and another member of a clearing, in minor units.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct CreditLines {
    /// The clearing's currency.
    pub currency: String,
    /// The other member.
    pub counterparty: String,
    /// The line that the bank grants it.
    pub granted: Whole,
    /// What it owes the bank in queued obligations.
    pub receivable: Whole,
    /// What the bank owes it.
    pub payable: Whole,
}

/// A bank's terms for converting points.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PointTerms {
    /// The currencies of the clearings that the bank has joined.
    pub currencies: Vec<AssetText>,
    /// The tariffs from and to points that it issues.
    pub tariffs: Vec<ListedTariff>,
    /// An entry for each other member of its clearings.
    pub credit_lines: Vec<CreditLines>,
}
