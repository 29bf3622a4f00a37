//! The catalogue of vouchers, points, offers and auctions, and whether a voucher can be used.

use crate::asset::AssetKind;
use crate::auction::Auction;
use crate::families::idempotency::IdempotencyKeyText;
use crate::number::Whole;
use crate::offer::Offer;
use crate::text::{AccountText, AssetText, PaymentText};
use crate::voucher::{Shop, VoucherTerms};
use syndic_api_schema_derive::json;

/// A page of the catalogue ([`CatalogueQuery`], [`CataloguePage`]).
pub const CATALOGUE: &str = "/v1/catalogue";
/// Whether a voucher can be used ([`AvailabilityQuery`], [`VoucherCard`]).
pub const VOUCHER_AVAILABILITY: &str = "/v1/vouchers/{asset}/availability";

/// The longest search, in bytes.
pub const SEARCH_BYTES_MAX: usize = 100;
/// The most words of a search.
pub const SEARCH_WORDS_MAX: usize = 8;
/// The most items of a page.
pub const CATALOGUE_LIMIT_MAX: u32 = 100;

/// A section of the catalogue.
#[json]
#[derive(Copy, Default, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CatalogueSection {
    /// Voucher campaigns and gift cards.
    #[default]
    Vouchers,
    /// Loyalty points.
    Points,
    /// Currencies.
    Currencies,
    /// Offers that can be taken.
    Offers,
    /// Auctions that accept bids or reveals.
    Auctions,
}

/// The order of a section.
#[json]
#[derive(Copy, Default)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CatalogueOrder {
    /// The newest first. A voucher's age counts from the start of its period.
    #[default]
    Newest,
    /// The earliest end first.
    Ending,
    /// By the asset of the price, and then the lowest unit price first. A voucher's price is its value.
    Price,
    /// By the name of the first asset.
    Name,
}

/// What to list.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct CatalogueQuery {
    /// The section; `vouchers` by default.
    pub section: Option<CatalogueSection>,
    /// With the section `offers`: whether to list the auctions among them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with_auctions: Option<bool>,
    /// Only this offer or auction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sale: Option<PaymentText>,
    /// Up to 8 words in 100 bytes. Each must occur in an asset's name or code, its kind in English or Chinese, the public name
    /// of its shop or of the seller, or the note.
    pub search: Option<String>,
    /// Only vouchers that this account owes or has agreed to accept, its points, and the offers and auctions of those.
    pub shop: Option<AccountText>,
    /// Only vouchers whose terms name this account as a shop, whether it has agreed or not.
    pub redeemer: Option<AccountText>,
    /// Only vouchers that this account owes, its points, and the offers and auctions that it made.
    pub seller: Option<AccountText>,
    /// Only this asset, or the offers and auctions that give or want it.
    pub includes: Option<AssetText>,
    /// Whether to include vouchers that have expired, and vouchers, offers and auctions that a budget no longer covers.
    pub ended: Option<bool>,
    /// The order; `newest` by default.
    pub sort: Option<CatalogueOrder>,
    /// The `next` of the page before, with the same other parameters.
    pub after: Option<String>,
    /// The most items: 20 by default, and up to 100.
    pub limit: Option<u32>,
}

/// Whose voucher to ask about, and how many units. A caller cannot choose an amount, which would reveal the fund's balance.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct AvailabilityQuery {
    /// The account that holds the voucher, or means to buy it. It must be in the caller's scope. Without it, the answer is for an
    /// account that has redeemed none.
    pub holder: Option<AccountText>,
    /// The units are those of this offer or auction. Otherwise they are the holder's, or one.
    pub sale: Option<PaymentText>,
}

/// When a voucher can be used.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum VoucherStatus {
    /// At least one shop's redemption would be applied.
    Now,
    /// None would, but that can change.
    Later,
    /// None would, and waiting does not help.
    Never,
}

/// Why a redemption would be refused.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum VoucherObstacle {
    /// Its period has not begun.
    NotYetValid,
    /// The funding account lacks the money, or cannot pay for another reason.
    FundCannotPay,
    /// The shop cannot be paid at present.
    ShopUnavailable,
    /// The holder, or its holding of the voucher, is frozen or closed.
    HolderRestricted,
    /// Its period has ended.
    Expired,
    /// The rest of the budget is too small.
    BudgetSpent,
    /// The holder has redeemed as many as one account may.
    HolderLimit,
    /// The shop's account is closed.
    ShopClosed,
    /// The funding account is closed.
    FundClosed,
}

/// A shop that a voucher's terms name.
#[json]
#[non_exhaustive]
pub struct NamedShop {
    /// Its account.
    pub account: AccountText,
    /// Its name. Outside the caller's scope, only a name that its bank has approved.
    pub label: Option<String>,
    /// Whether it owes the voucher, or has agreed to accept it. Show no other shop to customers.
    pub has_agreed: bool,
    /// Until when its agreement lasts, in milliseconds since 1970. Absent for the shop that owes the voucher.
    pub agreed_until: Option<Whole>,
    /// What would refuse even the smallest purchase there.
    pub obstacle: Option<VoucherObstacle>,
    /// For a shop in the caller's scope: the idempotency key that it claims to agree, or to renew its agreement.
    pub agreement_key: Option<IdempotencyKeyText>,
    /// The same, to withdraw its agreement.
    pub withdrawal_key: Option<IdempotencyKeyText>,
}

impl NamedShop {
    /// A shop that has not agreed.
    pub const fn new(account: AccountText, label: Option<String>) -> Self {
        Self {
            account,
            label,
            has_agreed: false,
            agreed_until: None,
            obstacle: None,
            agreement_key: None,
            withdrawal_key: None,
        }
    }
}

/// All that a voucher's card shows.
#[json]
#[non_exhaustive]
pub struct VoucherCard {
    /// The asset whose units are the vouchers.
    pub asset: AssetText,
    /// Its name.
    pub name: String,
    /// Its decimal places: 0, except for a stored balance.
    pub decimals: u8,
    /// Its terms.
    pub terms: VoucherTerms,
    /// The decimal places of its currency.
    pub currency_decimals: u8,
    /// The funding account, which owes the voucher.
    pub owed_by: Shop,
    /// When it can be used.
    pub status: VoucherStatus,
    /// Why not now. With the status `now`: why only a part of its value can be used.
    pub obstacle: Option<VoucherObstacle>,
    /// The shops of its terms.
    pub shops: Vec<NamedShop>,
    /// The current supply, in minor units.
    pub supply: Whole,
    /// The number of redemptions. Absent for a visitor of the public listener who has not signed for the funding account.
    pub redeemed: Option<Whole>,
    /// The total that was paid for them, in minor units of the currency. Absent whenever `redeemed` is.
    pub paid: Option<Whole>,
}

impl VoucherCard {
    /// A card that can be used, without shops or totals.
    pub const fn new(asset: AssetText, name: String, terms: VoucherTerms, owed_by: Shop) -> Self {
        Self {
            asset,
            name,
            decimals: 0,
            terms,
            currency_decimals: 0,
            owed_by,
            status: VoucherStatus::Now,
            obstacle: None,
            shops: Vec::new(),
            supply: Whole(0),
            redeemed: None,
            paid: None,
        }
    }
}

/// An asset of an item.
#[json]
#[non_exhaustive]
pub struct CatalogueAsset {
    /// Its code.
    pub asset: AssetText,
    /// Its name.
    pub name: String,
    /// Its kind.
    pub kind: AssetKind,
    /// Its decimal places.
    pub decimals: u8,
    /// Its issuing institution.
    pub issuer: String,
    /// Its supply, in minor units.
    pub supply: Whole,
    /// The shop that owes a voucher, or issues points.
    pub shop: Option<Shop>,
    /// For a voucher: its card, for the units of the item and for a holder that has redeemed none.
    pub voucher: Option<VoucherCard>,
}

impl CatalogueAsset {
    /// An asset without a shop.
    pub const fn new(asset: AssetText, name: String, kind: AssetKind, issuer: String) -> Self {
        Self { asset, name, kind, decimals: 0, issuer, supply: Whole(0), shop: None, voucher: None }
    }
}

/// A row of the catalogue.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct CatalogueItem {
    /// The asset itself; for an offer or an auction, those that it gives, and then those that it wants.
    pub assets: Vec<CatalogueAsset>,
    /// The offer, in that section.
    pub offer: Option<Offer>,
    /// The auction, in that section.
    pub auction: Option<Auction>,
    /// The public name of the seller, if it is a shop.
    pub seller_name: Option<String>,
    /// The quantity that `unit_price` buys, in minor units of the first asset: one voucher, gift card or whole unit of a
    /// divisible offer, and otherwise all.
    pub unit: Option<Whole>,
    /// Its price, or the least next bid, in minor units of the first asset that is wanted.
    pub unit_price: Option<Whole>,
}

/// A page of the catalogue.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct CataloguePage {
    /// The items, as they are now.
    pub items: Vec<CatalogueItem>,
    /// Pass it as `after` for the next page. Absent on the last page. A page can be short, or empty, and still have it.
    pub next: Option<String>,
}
