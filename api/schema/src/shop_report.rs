//! A shop's books for a period. Amounts are in minor units; a text amount can be negative.

use crate::number::Whole;
use crate::text::{AccountText, AssetText};
use syndic_api_schema_derive::json;

/// A shop's report ([`ShopReportQuery`], [`ShopReport`]).
pub const SHOP_REPORT: &str = "/v1/shop-report";

/// The longest period of a report, in days.
pub const REPORT_DAYS_MAX: u64 = 400;
/// The most transactions, and the most records of tills, that one report reads.
pub const REPORT_READS_MAX: usize = 200_000;

/// The period of a report.
#[json(query)]
#[non_exhaustive]
pub struct ShopReportQuery {
    /// The shop's account.
    pub account: AccountText,
    /// The first day, such as `2027-01-01`, or a time in milliseconds since 1970. Today by default.
    pub from: Option<String>,
    /// The last day, or the time before which the period ends. Today by default. A period has at most 400 days.
    pub to: Option<String>,
    /// The shop's time zone, such as `Europe/Berlin` or `+08:00`; UTC by default.
    pub time_zone: Option<String>,
    /// How many of the newest lines to list; none by default.
    pub lines: Option<u32>,
}

/// What a line records.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ShopLineKind {
    /// A customer paid, or another shop paid for its voucher or gift card. It counts in gross sales.
    Sale,
    /// A sale was refunded or taken back.
    Refund,
    /// A refund came back to the shop.
    RefundReturned,
    /// The shop redeemed one of its own vouchers. No money moved.
    Discount,
    /// It gave such a voucher back.
    DiscountReturned,
    /// It sold a gift card. The tender that paid for the card is the sale.
    CardSold,
    /// A till issued a gift card, but the record of its sale has not reached the bank.
    CardUnrecorded,
    /// A sold gift card was taken back.
    CardCancelled,
    /// One of its own gift cards paid. That was a sale when the card was sold.
    CardSpent,
    /// It refunded to such a card.
    CardRefund,
    /// It paid another shop for redeeming its voucher or gift card.
    PaidToPartner,
    /// That shop paid it back.
    ReturnedByPartner,
    /// It awarded points for a purchase.
    PointsAwarded,
    /// A till voided a sale. Its refunds have lines of their own.
    Void,
    /// Its bank collected fees.
    FeesPaid,
    /// Its bank paid fees back.
    FeesCredited,
    /// Money was paid in at its bank.
    Deposit,
    /// Any other credit.
    Received,
    /// Any other debit.
    Paid,
}

/// How a sale was paid.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum SaleTender {
    /// Money or points on the ledger.
    Wallet,
    /// Cash.
    Cash,
    /// The shop's card terminal.
    Terminal,
    /// Another shop's voucher or gift card, for which that shop pays.
    Partner,
}

/// Where a sale was made.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum SaleChannel {
    /// At a till.
    Till,
    /// By a checkout, a payment link or a hold.
    Online,
    /// By an offer or an auction.
    Market,
    /// By a collection under a mandate.
    DirectDebit,
    /// By any other payment, such as one to a counter code or for an invoice.
    Transfer,
}

/// An event in a shop's books.
#[json]
#[non_exhaustive]
pub struct ShopLine {
    /// Unique in the shop's books. For a payment on the ledger, its id in the payment record.
    pub id: String,
    /// When it happened, in milliseconds since 1970.
    pub time: Whole,
    /// What it records.
    pub kind: ShopLineKind,
    /// The asset of the amounts.
    pub asset: AssetText,
    /// The amount.
    pub amount: Whole,
    /// For a sale or a refund: how it was paid.
    pub tender: Option<SaleTender>,
    /// For a sale, a redemption or the refund of either: where the sale was made.
    pub channel: Option<SaleChannel>,
    /// What it adds to sales: negative for a refund, and absent for anything else.
    pub gross: Option<String>,
    /// Its fee, or the negative credit of a refund. Absent without `gross`, and if the fees are unknown.
    pub fee: Option<String>,
    /// `gross` less `fee`.
    pub net: Option<String>,
    /// The customer, or the other party of a payment that is no sale.
    pub customer: Option<AccountText>,
    /// The other shop that owes or redeemed the voucher.
    pub partner: Option<AccountText>,
    /// The sale number, invoice number or reference.
    pub sale: Option<String>,
    /// The payment's end-to-end id.
    pub end_to_end_id: Option<String>,
    /// The payer's text, or the description of a payment link.
    pub text: Option<String>,
    /// The order id of an award of points.
    pub order: Option<String>,
    /// The voucher or gift card.
    pub voucher: Option<AssetText>,
    /// Its name.
    pub name: Option<String>,
    /// Whether it is a stored balance.
    pub is_gift_card: Option<bool>,
    /// The public key of the redemption code, or of the card that was sold.
    pub code: Option<String>,
    /// The purchase for which the voucher was redeemed.
    pub bill: Option<Whole>,
    /// The tag of the till: the last four characters of its key, in capitals. A refund names the till that made it.
    pub till: Option<String>,
    /// The `id` of the line that it gives back.
    pub returns: Option<String>,
    /// For a sale on the ledger: what can be refunded of it now.
    pub refundable: Option<Whole>,
    /// The instruction to ask `GET /v1/refund-plan` about, if this is a part of a payment with vouchers or points.
    pub combined_payment: Option<String>,
    /// For points that paid a part of a bill, or went back: what they stood for.
    pub worth: Option<PointsWorth>,
}

/// The part of a bill that some points stood for.
#[json]
#[non_exhaustive]
pub struct PointsWorth {
    /// The currency of the bill.
    pub currency: AssetText,
    /// The amount, in its minor units.
    pub amount: Whole,
}

impl PointsWorth {
    /// An amount in a currency.
    pub const fn new(currency: AssetText, amount: Whole) -> Self {
        Self { currency, amount }
    }
}

impl ShopLine {
    /// A line without details.
    pub const fn new(id: String, time: Whole, kind: ShopLineKind, asset: AssetText, amount: Whole) -> Self {
        Self {
            id,
            time,
            kind,
            asset,
            amount,
            tender: None,
            channel: None,
            gross: None,
            fee: None,
            net: None,
            customer: None,
            partner: None,
            sale: None,
            end_to_end_id: None,
            text: None,
            order: None,
            voucher: None,
            name: None,
            is_gift_card: None,
            code: None,
            bill: None,
            till: None,
            returns: None,
            refundable: None,
            combined_payment: None,
            worth: None,
        }
    }
}

/// The sales with one tender, in one channel, or in one step of the period.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct SalesShare {
    /// The tender, in `by_tender`.
    pub tender: Option<SaleTender>,
    /// The channel, in `by_channel`.
    pub channel: Option<SaleChannel>,
    /// When the step begins, in `by_time`.
    pub from: Option<Whole>,
    /// The number of sales.
    pub count: u32,
    /// Their sum.
    pub gross: String,
    /// The refunds, less those that came back.
    pub refunds: String,
}

/// A period's totals in one currency, or in one kind of points.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct SalesTotals {
    /// The asset.
    pub asset: String,
    /// Its name.
    pub name: String,
    /// Its number of decimal places.
    pub decimals: u8,
    /// Whether it is a currency.
    pub is_currency: bool,
    /// The sales.
    pub gross: String,
    /// The refunds, less those that came back.
    pub refunds: String,
    /// The fees of the sales, less the credits of the refunds; absent if they are unknown.
    pub fees: Option<String>,
    /// `gross` less `refunds` and `fees`.
    pub net: Option<String>,
    /// The discounts of the shop's own vouchers, less those given back.
    pub discounts: String,
    /// The gift cards sold, less those taken back.
    pub cards_sold: String,
    /// What the shop's own gift cards paid, less the refunds to them.
    pub cards_spent: String,
    /// The balances of its unexpired gift cards in customers' hands now, whatever the period is.
    pub cards_owed: String,
    /// What it paid other shops for its vouchers and gift cards, less what came back.
    pub paid_to_partners: String,
    /// The points that it awarded.
    pub points_awarded: String,
    /// The sales by tender.
    pub by_tender: Vec<SalesShare>,
    /// The sales by channel.
    pub by_channel: Vec<SalesShare>,
    /// The sales in each step of the period.
    pub by_time: Vec<SalesShare>,
}

/// One of a shop's gift card campaigns.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct CardTotals {
    /// Its asset.
    pub asset: String,
    /// Its name.
    pub name: String,
    /// The currency of its balances.
    pub currency: String,
    /// The cards sold in the period, less those taken back.
    pub sold: String,
    /// The balances in customers' hands now; zero once it has expired.
    pub owed: String,
}

/// One of a shop's campaigns of vouchers that have not expired.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct VoucherTotals {
    /// Its asset.
    pub asset: String,
    /// Its name.
    pub name: String,
    /// The currency of its value.
    pub currency: String,
    /// The number of vouchers in customers' hands now.
    pub outstanding: String,
    /// The most that they can cost the shop.
    pub cost: String,
}

/// One of a shop's kinds of points.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PointTotals {
    /// Its asset.
    pub asset: String,
    /// Its name.
    pub name: String,
    /// Its number of decimal places.
    pub decimals: u8,
    /// The points in customers' hands now, whatever the period is.
    pub outstanding: String,
    /// The points that customers got for other points in the period; absent if the node cannot search its history now.
    pub converted_in: Option<String>,
    /// Those that they gave for other points.
    pub converted_out: Option<String>,
    /// The currency of `cost`.
    pub currency: Option<String>,
    /// What the outstanding points would pay at their present value; absent if they have none.
    pub cost: Option<String>,
}

/// The count of a till's drawer in one currency.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct DrawerCount {
    /// The currency.
    pub asset: String,
    /// Its number of decimal places.
    pub decimals: u8,
    /// The opening cash and the cash sales, less the cash refunds.
    pub expected: String,
    /// The cash that was counted.
    pub counted: String,
    /// `counted` less `expected`.
    pub difference: String,
}

/// The close of a till's day.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct TillClose {
    /// The till's tag.
    pub till: String,
    /// When its period began.
    pub from: Whole,
    /// When it was closed.
    pub until: Whole,
    /// The counts of its drawer.
    pub drawers: Vec<DrawerCount>,
}

/// A till.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct TillName {
    /// Its tag.
    pub till: String,
    /// Its name.
    pub name: String,
}

/// What a report may lack.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ReportGap {
    /// This node lacks transactions of the period.
    History,
    /// Cash and card terminal sales: the node is another bank's, or its bank store is unavailable, is not shared by the bank's
    /// machines, or no longer has records of that age.
    TillRecords,
    /// A till stored a record that cannot be read.
    UnreadableRecord,
    /// The fees cannot be calculated.
    Fees,
}

/// The length of the steps of `by_time`.
#[json]
#[derive(Copy, Default)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ReportStep {
    /// For a period of one day.
    Hour,
    /// For up to 62 days.
    #[default]
    Day,
    /// For a longer one.
    Month,
}

/// A shop's report. Each event counts at its own time, so a later refund does not change an earlier period.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct ShopReport {
    /// When the period begins.
    pub from: Whole,
    /// When it ends (exclusive).
    pub until: Whole,
    /// The time zone of its days.
    pub time_zone: String,
    /// What may be missing. The report is complete if this is empty.
    pub gaps: Vec<ReportGap>,
    /// The length of the steps of `by_time`.
    pub step: ReportStep,
    /// The totals in each asset that has lines or unspent gift cards; currencies first.
    pub totals: Vec<SalesTotals>,
    /// The shop's gift card campaigns.
    pub cards: Vec<CardTotals>,
    /// Its other vouchers.
    #[serde(default)]
    pub vouchers: Vec<VoucherTotals>,
    /// Its points.
    #[serde(default)]
    pub points: Vec<PointTotals>,
    /// The closes of its tills, newest first.
    pub closes: Vec<TillClose>,
    /// The names of its present tills, and of former ones with records in the period.
    pub tills: Vec<TillName>,
    /// How many lines the period has.
    pub line_count: u32,
    /// The newest of them, newest first.
    pub lines: Vec<ShopLine>,
}
