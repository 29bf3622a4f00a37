//! Payments that combine vouchers, gift cards and money, and their refunds.

use crate::families::idempotency::{IdempotencyKeyText, KeyDateText};
use crate::families::payment_return::ReasonCode;
use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::review::Finding;
use crate::text::{AccountText, AssetText, DigestText, PaymentText, PublicKeyText, ReasonText};
use syndic_api_schema_derive::json;

/// How a customer's vouchers and money pay a request ([`PaymentPlanQuery`], [`PaymentPlan`]).
pub const PAYMENT_PLAN: &str = "/v1/payment-plan";
/// The plan and the delivery of any refund ([`RefundQuery`], [`RefundPlan`]).
pub const REFUND: &str = "/v1/refund";
/// The same for a payment, without a reason ([`RefundPlanQuery`], [`RefundPlan`]).
pub const REFUND_PLAN: &str = "/v1/refund-plan";
/// The terms of a payment code ([`PaymentCodeQuery`], [`PaymentCodeTerms`]).
pub const PAYMENT_CODE: &str = "/v1/payment-codes/{key}";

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

/// A refund of an order or of a payment.
#[json(query)]
#[non_exhaustive]
pub struct RefundQuery {
    /// The account that was paid.
    pub account: AccountText,
    /// The shop's name for the order. Give either this or `payment`.
    pub order: Option<String>,
    /// The payment, as `TRANSACTION`, `TRANSACTION:INDEX` or `TRANSACTION:INDEX.PART`. It must name exactly one.
    pub payment: Option<String>,
    /// Whether to leave out the vouchers and points that paid together with the payment.
    pub only_payment: Option<bool>,
    /// How much to give back, in minor units. By default, all that is left.
    pub amount: Option<Whole>,
    /// Names this refund, so that it is made once. Without it, the plan has no claims.
    pub idempotency_key: Option<IdempotencyKeyText>,
    /// The date of `idempotency_key`, if that is a dated key. Needs protocol 7.
    pub key_date: Option<KeyDateText>,
    /// Why, as an ISO 20022 code.
    pub reason_code: Option<ReasonCode>,
    /// Whether there is a reason in words. The plan then has `is_reason_public`, without the node seeing the words.
    pub has_reason: Option<bool>,
    /// The words. The plan leaves them out unless they may be public.
    pub reason: Option<ReasonText>,
    /// The public keys that will sign, separated by commas. They decide whether words can be sealed.
    pub signers: Option<String>,
    /// For a caller that numbers its returns: only the return with this number is sent again if it came back.
    pub sequence: Option<u32>,
}

impl RefundQuery {
    /// The query for a refund of all that is left. It still needs `order` or `payment`.
    pub const fn new(account: AccountText) -> Self {
        Self {
            account,
            order: None,
            payment: None,
            only_payment: None,
            amount: None,
            idempotency_key: None,
            key_date: None,
            reason_code: None,
            has_reason: None,
            reason: None,
            signers: None,
            sequence: None,
        }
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
    /// Money, or points, which are refunded before it.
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
    /// The name of the voucher, gift card or points.
    pub name: Option<String>,
    /// The code of its redemption.
    pub code: Option<PublicKeyText>,
    /// What has not been refunded of it.
    pub left: Whole,
    /// Whether its time for refunds has not ended.
    pub is_refundable: bool,
    /// What this refund gives back of it.
    pub amount: Whole,
    /// The points, if they paid it.
    pub points: Option<RefundPoints>,
}

/// The points that paid a part. Amounts are in minor units.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct RefundPoints {
    /// Their asset.
    pub asset: String,
    /// Its number of decimal places.
    pub decimals: u8,
    /// How many have not been refunded.
    pub left: Whole,
    /// How many this refund gives back.
    pub amount: Whole,
    /// They go back in steps of so many,
    pub step_points: Whole,
    /// each of which stands for this amount of the bill.
    pub step_amount: Whole,
}

impl RefundPart {
    /// A part that gets nothing back yet.
    pub const fn new(tender: RefundTender, left: Whole, is_refundable: bool) -> Self {
        Self { tender, name: None, code: None, left, is_refundable, amount: Whole(0), points: None }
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
    /// `transaction` has made this refund. `delivery` says whether it has arrived.
    Done,
    /// `transaction` has used the idempotency key for something else.
    KeyConflict,
    /// The amount is more than can be refunded, or nothing can be; `code` says why.
    TooMuch,
    /// The amount would take a part of a voucher, or of a step of points.
    SplitsVoucher,
}

/// How far a refund has come.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RefundDelivery {
    /// The customer has it.
    Delivered,
    /// It is on its way to the customer's bank.
    Pending,
    /// It came back, and the customer does not have it.
    Returned,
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
    /// The payment, as `TRANSACTION:INDEX`; absent if none has paid the order.
    pub payment: Option<String>,
    /// Unless the status is `ready` or `done`: why, as a code such as `return_exceeds_payment`.
    pub code: Option<String>,
    /// Unless the status is `ready`: the same in English.
    pub message: Option<String>,
    /// The proxy account of a customer on another ledger. A refund to it is complete only when its payment is settled.
    pub remote_payee: Option<AccountText>,
    /// With the status `done`: how far that refund has come.
    pub delivery: Option<RefundDelivery>,
    /// With the delivery `returned`: the ISO 20022 reason code.
    pub reason_code: Option<String>,
    /// The payment, as `TRANSACTION:INDEX`, in which an earlier attempt came back. The plan returns that one.
    pub resends: Option<String>,
    /// How many returns and refunds the money has had.
    pub returns: Option<u32>,
    /// With a reason: whether its words may be public. If not, seal them to `readers`; without readers, leave them out.
    pub is_reason_public: Option<bool>,
    /// The sealing keys of the customer's bank, in hexadecimal digits.
    #[serde(default)]
    pub readers: Vec<String>,
    /// What the caller should know, such as `words_left_out`.
    #[serde(default)]
    pub findings: Vec<Finding>,
}

/// Whose payment code it is.
#[json(query)]
#[non_exhaustive]
pub struct PaymentCodeQuery {
    /// The customer's account.
    pub account: AccountText,
}

/// What a payment code may pay.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PaymentCodeTerms {
    /// The currency or the points.
    pub asset: String,
    /// The most that it pays, in minor units.
    pub limit: Whole,
    /// When it expires, in milliseconds since 1970.
    pub until: Whole,
    /// Whether it has paid.
    pub is_used: bool,
}
