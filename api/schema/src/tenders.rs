//! Payments that combine vouchers, gift cards and money, and their refunds.

use crate::families::idempotency::{IdempotencyKeyText, KeyDateText};
use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, PaymentText, PublicKeyText};
use syndic_api_schema_derive::json;

/// How a customer's vouchers and money pay a request ([`PaymentPlanQuery`], [`PaymentPlan`]).
pub const PAYMENT_PLAN: &str = "/v1/payment-plan";
/// How a refund goes back to the parts of a payment ([`RefundPlanQuery`], [`RefundPlan`]).
pub const REFUND_PLAN: &str = "/v1/refund-plan";

/// The most vouchers and gift cards of one planned payment.
pub const VOUCHERS_PER_PAYMENT_MAX: usize = 3;

/// A customer's choice for a request.
#[json(query)]
#[non_exhaustive]
pub struct PaymentPlanQuery {
    /// The customer's account.
    pub account: AccountText,
    /// The request.
    pub request: PaymentText,
    /// The asset codes of up to 3 vouchers and gift cards, separated by commas. A voucher's code may be repeated.
    pub vouchers: Option<String>,
}

impl PaymentPlanQuery {
    /// The query for a payment in money alone.
    pub const fn new(account: AccountText, request: PaymentText) -> Self {
        Self { account, request, vouchers: None }
    }
}

/// A voucher or gift card, and what it pays.
#[json]
#[non_exhaustive]
pub struct VoucherPart {
    /// Its asset.
    pub asset: AssetText,
    /// Its name.
    pub name: String,
    /// Whether it is a stored balance.
    pub is_gift_card: bool,
    /// The units to present.
    pub units: Whole,
    /// What it pays, in minor units of the request's asset.
    pub pays: Whole,
}

impl VoucherPart {
    /// A part with all its values.
    pub const fn new(asset: AssetText, name: String, is_gift_card: bool, units: Whole, pays: Whole) -> Self {
        Self { asset, name, is_gift_card, units, pays }
    }
}

/// The customer's transaction: for each of `parts`, `voucher-show` and then `voucher-accept` with the request's payee, its whole
/// amount as `spend`, and `sale`; and last `request-pay` of `money`. The customer and the codes' keys sign.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PaymentPlan {
    /// Whether the shop accepts vouchers for this request.
    pub accepts_vouchers: bool,
    /// The customer's vouchers and gift cards that the shop can redeem now, each with what it would pay alone.
    pub usable: Vec<VoucherPart>,
    /// The chosen ones, in the order of their redemption.
    pub parts: Vec<VoucherPart>,
    /// The rest, which money pays. It can be zero.
    pub money: Whole,
    /// The sale number of the redemptions.
    pub sale: String,
}

/// A refund that a shop means to make.
#[json(query)]
#[non_exhaustive]
pub struct RefundPlanQuery {
    /// The shop's account.
    pub account: AccountText,
    /// The instruction that paid a request, or the transfer at a till.
    pub payment: PaymentText,
    /// How much to give back, in minor units. By default, all that is left.
    pub amount: Option<Whole>,
    /// Names this refund, so that it is made once. Without it, the plan has no claims.
    pub idempotency_key: Option<IdempotencyKeyText>,
    /// The date of `idempotency_key`, if that is a dated key. Needs protocol 7.
    pub key_date: Option<KeyDateText>,
}

impl RefundPlanQuery {
    /// The query for a refund of all that is left.
    pub const fn new(account: AccountText, payment: PaymentText) -> Self {
        Self { account, payment, amount: None, idempotency_key: None, key_date: None }
    }
}

/// What paid a part.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RefundTender {
    /// A stored balance, which is refunded first.
    GiftCard,
    /// Money.
    Money,
    /// A voucher, which goes back last, and only whole.
    Voucher,
}

/// A part of a payment, and its share of the refund. Amounts are in minor units.
#[json]
#[non_exhaustive]
pub struct RefundPart {
    /// What paid it.
    pub tender: RefundTender,
    /// The name of the voucher or gift card.
    pub name: Option<String>,
    /// The code of its redemption.
    pub code: Option<PublicKeyText>,
    /// What has not been refunded of it.
    pub left: Whole,
    /// Whether its time for refunds has not ended.
    pub is_refundable: bool,
    /// What this refund gives back of it.
    pub amount: Whole,
}

impl RefundPart {
    /// A part that gets nothing back yet.
    pub const fn new(tender: RefundTender, left: Whole, is_refundable: bool) -> Self {
        Self { tender, name: None, code: None, left, is_refundable, amount: Whole(0) }
    }
}

/// What to do with a plan for a refund.
#[json]
#[derive(Copy, Default)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RefundPlanStatus {
    /// Sign and send `instructions`.
    #[default]
    Ready,
    /// `transaction` has made this refund.
    Done,
    /// `transaction` has used the idempotency key for something else.
    KeyConflict,
    /// The amount is more than `refundable`, or nothing is left.
    TooMuch,
    /// The amount would take a part of a voucher.
    SplitsVoucher,
}

/// A refund of a payment's parts. Amounts are in minor units.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct RefundPlan {
    /// What to do.
    pub status: RefundPlanStatus,
    /// The transaction that has used the idempotency key.
    pub transaction: Option<DigestText>,
    /// The payment's asset.
    pub asset: String,
    /// Its number of decimal places.
    pub decimals: u8,
    /// What can still be refunded of all parts.
    pub refundable: Whole,
    /// The parts, in the order in which they are refunded.
    pub parts: Vec<RefundPart>,
    /// The transaction's instructions, if the status is `ready`. A restricted key needs `refund` for money, and `reverse` for the
    /// other parts.
    pub instructions: Vec<InstructionFields>,
    /// The same as a list in the wire format, in hexadecimal digits.
    pub encoded: Option<String>,
}
