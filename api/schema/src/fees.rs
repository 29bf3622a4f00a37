//! The fees that a bank charges its shops: offers, itemised payments and daily bills. Internal to Syndic's crates.

mod offer;
mod settlement;
mod tariff;

pub use offer::{MANDATE_PREFIX, OFFERS_MAX, Offer, SET_OFF_PREFIX, bill_order, read_bill_order};
pub use settlement::FeeSettlement;
pub use tariff::FeeTariff;

use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, IdText};
use syndic_api_schema_derive::json;

/// `GET`: the tariffs that an account's bank offers.
pub const FEE_TARIFFS: &str = "/v1/fee-tariffs";
/// `GET`: a shop's fees and bills.
pub const FEES: &str = "/v1/fees";

/// Whose tariffs to return.
#[json(query)]
pub struct FeeTariffsQuery {
    /// A shop's account, or a bank's code for its offers alone.
    pub account: String,
}

/// A bank's offers.
#[json]
pub struct FeeOffers {
    /// The newest offer in each asset.
    pub offers: Vec<FeeOffer>,
    /// The number of the bank's next offer.
    pub next_offer: u32,
    /// Whether the account has the bank's operator keys, as a fee account must.
    pub has_operator_keys: bool,
}

/// A bank's newest tariff in one asset, and what a shop has accepted.
#[json]
pub struct FeeOffer {
    /// The asset.
    pub asset: AssetText,
    /// The bank's account that collects.
    pub fee_account: AccountText,
    /// The closed accounts that collected before it.
    pub former_accounts: Vec<AccountText>,
    /// The offered tariff.
    pub tariff: FeeTariff,
    /// The most that the bank can collect in a calendar month.
    pub monthly_limit: Whole,
    /// The offset from UTC at which billing days begin, in minutes.
    pub utc_offset: i16,
    /// The tariff that applies to the shop now; absent without a mandate, or with an unreadable or a second one.
    pub accepted: Option<FeeTariff>,
    /// Whether the shop's only mandate is for this offer, and the bank can collect under it.
    pub is_accepted: bool,
    /// The shop's fee mandates that have not ended.
    pub mandates: Vec<FeeMandate>,
    /// The number of the shop's next mandate.
    pub next_mandate: u32,
    /// The instructions with which the shop accepts the offer and ends its other mandates. Empty if it has accepted, or while
    /// the fee account does not have the bank's operator keys.
    pub accept: Vec<InstructionFields>,
}

/// A shop's mandate for fees.
#[json]
pub struct FeeMandate {
    /// The fee account, or a former one.
    pub creditor: AccountText,
    /// Its reference.
    pub reference: IdText,
}

/// Which fees to list.
#[json(query)]
pub struct FeesQuery {
    /// The shop.
    pub account: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// A time in the first billing day; today by default.
    pub from: Option<Whole>,
    /// Only billing days that begin before this time.
    pub until: Option<Whole>,
    /// Begin after the last paid bill, if that is earlier than `from`.
    pub arrears: Option<bool>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of a shop's fees, oldest first.
#[json]
#[derive(Default)]
pub struct FeePage {
    /// The payments under a tariff, and their refunds.
    pub lines: Vec<FeeLine>,
    /// The bills of the days that end on this page. A day without lines and without a payment has none.
    pub bills: Vec<FeeBill>,
    /// The reference of the mandate under which the bank collects now.
    pub mandate: Option<IdText>,
    /// The cursor of the next page; absent on the last one.
    pub next: Option<String>,
}

/// A payment with its fee, or a refund with its credit.
#[json]
pub struct FeeLine {
    /// Its id in the payment record.
    pub payment: String,
    /// The time of its block.
    pub time: Whole,
    /// Its billing day, such as `2027-01-31`.
    pub date: String,
    /// The gross amount.
    pub amount: Whole,
    /// The fee; for a refund, the credit.
    pub fee: Whole,
    /// The text of the tariff; absent if the sale's day has a fault.
    pub tariff: Option<String>,
    /// For a refund, the id of the payment that it gives back.
    pub returns: Option<String>,
    /// The end-to-end id.
    pub end_to_end_id: Option<String>,
}

/// One day's bill. The shop owes `fees` minus `credits`; if that is negative, the bank owes it.
#[json]
pub struct FeeBill {
    /// The billing day, such as `2027-01-31`.
    pub date: String,
    /// When it begins.
    pub from: Whole,
    /// The sum of the payments.
    pub gross: Whole,
    /// The sum of the refunds.
    pub refunds: Whole,
    /// The fees on the payments.
    pub fees: Whole,
    /// The fees credited for the refunds.
    pub credits: Whole,
    /// The status.
    pub status: FeeBillStatus,
    /// Why the day's payments have no fees.
    pub fault: Option<FeeFault>,
    /// The amount that the bank collected for the day.
    pub collected: Option<Whole>,
    /// The amount that the bank paid the shop for the day.
    pub credited: Option<Whole>,
    /// The part of `collected` that the bank has returned.
    pub returned: Option<Whole>,
    /// Set if the bank has settled the bill manually.
    pub manual: Option<FeeSettlement>,
    /// If one payment settled it together with other bills, the last day of those.
    pub set_off: Option<String>,
    /// The transaction that paid the bill.
    pub transaction: Option<DigestText>,
}

impl FeeBill {
    /// The calculated amount that the shop owes.
    pub fn owed(&self) -> i128 {
        i128::from(self.fees.0) - i128::from(self.credits.0)
    }

    /// The net amount that the shop has paid.
    pub fn paid(&self) -> i128 {
        i128::from(self.collected.unwrap_or_default().0) - i128::from(self.credited.unwrap_or_default().0)
    }
}

/// Where a bill stands.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum FeeBillStatus {
    /// The day has not ended.
    Open,
    /// It is not paid.
    Due,
    /// It is paid, written off or zero.
    Settled,
    /// It was paid with another amount than is now calculated.
    Differs,
}

/// A problem with a day's tariff.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum FeeFault {
    /// Two mandates were in force at the same time.
    Overlapping,
    /// A mandate does not state a tariff that the bank had offered, or has other terms.
    Unreadable,
}
