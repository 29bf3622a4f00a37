//! A shop's orders, each of which has at most one payable link, and the allowance of a subscription.

use super::{Checkout, ReturnUrlText};
use crate::families::idempotency::IdempotencyKeyText;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, PaymentText, PeriodText, RemittanceText};
use syndic_api_schema_derive::json;

/// The state of an order ([`ShopOrderQuery`], [`ShopOrder`]).
pub const SHOP_ORDER: &str = "/v1/shop-order";
/// The plan for a checkout's transaction ([`CheckoutPlanQuery`], [`CheckoutPlan`]).
pub const CHECKOUT_PLAN: &str = "/v1/checkout-plan";
/// The present allowance of a mandate ([`AllowanceQuery`], [`Allowance`]).
pub const MANDATE_ALLOWANCE: &str = "/v1/mandates/allowance";

/// The longest name of an order, in bytes.
pub const ORDER_BYTES_MAX: usize = 128;

/// The query for an order.
#[json(query)]
#[non_exhaustive]
pub struct ShopOrderQuery {
    /// The shop's account.
    pub account: AccountText,
    /// The shop's name for the order: 1 to 128 bytes, compared exactly.
    pub order: String,
}

impl ShopOrderQuery {
    /// An order of an account.
    pub const fn new(account: AccountText, order: String) -> Self {
        Self { account, order }
    }
}

/// The status of an order.
#[json]
#[derive(Copy, Default)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ShopOrderStatus {
    /// It has no link that can be paid: none was made, or the last one expired or was cancelled.
    #[default]
    Unpaid,
    /// Its link can be paid.
    Open,
    /// The customer has reserved the amount, or granted the mandate.
    Authorised,
    /// It was paid or captured, and not all of that was refunded.
    Paid,
    /// All that was paid was refunded.
    Refunded,
    /// Its hold was released or has expired, and nothing was captured.
    Released,
}

/// The state of an order. Amounts are in minor units, and in its checkout's asset.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct ShopOrder {
    /// Its status.
    pub status: ShopOrderStatus,
    /// Its newest checkout. Every earlier one ended unpaid.
    pub checkout: Option<Checkout>,
    /// The amount still on hold.
    pub held: Whole,
    /// The amount paid or captured, with the parts that vouchers and gift cards paid. The collections under a mandate do not count.
    pub paid: Whole,
    /// The amount refunded.
    pub refunded: Whole,
    /// The amount left to refund, including `refund_returned`.
    pub refundable: Whole,
    /// The refunds that are on their way to another bank. They are neither in `refunded` nor in `refundable`.
    #[serde(default)]
    pub refund_pending: Whole,
    /// The refunds that came back from another bank, and were not sent again.
    #[serde(default)]
    pub refund_returned: Whole,
    /// The payment or the capture to refund.
    pub payment: Option<String>,
}

/// The checkout that a shop wants.
#[json(query)]
#[non_exhaustive]
pub struct CheckoutPlanQuery {
    /// The shop's account.
    pub account: AccountText,
    /// The shop's name for the order: 1 to 128 bytes. Without it, the plan is always for a new link.
    pub order: Option<String>,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The reference that the customer sees.
    pub reference: IdText,
    /// A text for the customer.
    pub note: Option<RemittanceText>,
    /// The customer's return address.
    pub return_url: Option<ReturnUrlText>,
    /// For a hold: how many milliseconds it lasts beyond the deadline.
    pub hold_for: Option<Whole>,
    /// For a mandate: its period.
    pub period: Option<PeriodText>,
    /// For a subscription: the IANA time zone whose days begin its periods. Needs protocol 6.
    pub time_zone: Option<String>,
    /// With `time_zone`: the number of later periods in which an uncollected amount can still be collected; at most 12.
    pub arrears: Option<u8>,
    /// For a payment: whether the customer's vouchers and gift cards may pay any part of it. Needs protocol 6.
    pub accept_vouchers: Option<bool>,
}

impl CheckoutPlanQuery {
    /// The query for a payment without an order.
    pub const fn new(account: AccountText, asset: AssetText, amount: Whole, reference: IdText) -> Self {
        Self {
            account,
            order: None,
            asset,
            amount,
            reference,
            note: None,
            return_url: None,
            hold_for: None,
            period: None,
            time_zone: None,
            arrears: None,
            accept_vouchers: None,
        }
    }
}

/// The shop's next transaction: `request-cancel` if there is `cancels`, then `request-create`, the offer, and the
/// claim of `key`. If that is refused with `request_paid`, `request_over` or a used key, the shop asks again.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct CheckoutPlan {
    /// Whether to send anything. If not, `checkout` is open with these terms, or done.
    pub needs_link: bool,
    /// The order's newest checkout.
    pub checkout: Option<Checkout>,
    /// The open request that the new one replaces.
    pub cancels: Option<PaymentText>,
    /// The idempotency key that makes the new request the order's link.
    pub key: Option<IdempotencyKeyText>,
    /// For a subscription: the offset of its days from UTC, in minutes.
    pub utc_offset: Option<i16>,
}

/// The query for a mandate's allowance.
#[json(query)]
#[non_exhaustive]
pub struct AllowanceQuery {
    /// The account that is debited.
    pub payer: AccountText,
    /// The account that collects.
    pub creditor: AccountText,
    /// The mandate's reference.
    pub reference: IdText,
}

impl AllowanceQuery {
    /// A mandate by its name.
    pub const fn new(payer: AccountText, creditor: AccountText, reference: IdText) -> Self {
        Self { payer, creditor, reference }
    }
}

/// The present allowance under a mandate's periodic limits. Amounts are in minor units. A mandate without a limit on the amount of a period
/// has only `arrears` and `arrears_periods`.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct Allowance {
    /// The period of the limit that has least left, such as `month`.
    pub period: Option<PeriodText>,
    /// The start of the present period, in milliseconds since 1970.
    pub period_start: Option<Whole>,
    /// The start of the next period.
    pub period_end: Option<Whole>,
    /// The amount left in the present period.
    pub left: Option<Whole>,
    /// The uncollected amount of earlier periods. A collection uses it first.
    pub arrears: Whole,
    /// The number of later periods in which an uncollected amount can still be collected.
    pub arrears_periods: u8,
}
