//! Order keys: whether an order was paid, and by which transaction.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use syndic_api_schema_derive::json;

/// The most orders of one [`OrdersRequest`].
pub const ORDERS_QUERY_MAX: usize = 1_000;

/// A payer and one of its idempotency keys (a run and an order id).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(any(test, feature = "openapi"), derive(utoipa::ToSchema, utoipa::IntoParams), into_params(parameter_in = Query))]
#[serde(deny_unknown_fields)]
pub struct OrderQuery {
    /// The payer's account.
    pub payer: String,
    /// The run label.
    pub run: String,
    /// The order id within the run.
    pub id: String,
}

/// A lookup of up to 1000 idempotency keys.
#[json]
#[serde(deny_unknown_fields)]
pub struct OrdersRequest {
    /// The idempotency keys to look up.
    pub orders: Vec<OrderQuery>,
}

/// The result for each idempotency key, in request order.
#[json]
pub struct OrdersAnswer {
    /// The block height at which the state was read.
    pub height: Whole,
    /// The orders.
    pub orders: Vec<OrderState>,
}

/// The payment status of an order.
#[json]
pub struct OrderState {
    /// The payer's account.
    pub payer: String,
    /// The run label.
    pub run: String,
    /// The order id within the run.
    pub id: String,
    /// Whether the order was paid within the retention period of idempotency keys.
    pub is_paid: bool,
    /// The transaction that paid the order.
    pub transaction: Option<String>,
    /// The zero-based index of the transfer in that transaction.
    pub instruction: Option<u8>,
    /// The height of that transaction's block.
    pub height: Option<Whole>,
    /// When the ledger's record of the idempotency key expires, in milliseconds since 1970.
    pub remembered_until: Option<Whole>,
}

/// An order that the ledger paid.
#[json]
pub struct PaidOrder {
    /// The run label.
    pub run: String,
    /// The order id within the run.
    pub id: String,
    /// The payee's account.
    pub payee: String,
    /// The asset.
    pub asset: String,
    /// The amount paid, in minor units.
    pub amount: Whole,
    /// The payer's own id for the payment.
    pub end_to_end_id: Option<String>,
    /// The remittance text for the payee.
    pub remittance: Option<String>,
    /// The transaction that paid the order.
    pub transaction: String,
    /// The height of that transaction's block.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
}

/// A page of an account's paid orders whose idempotency keys are still retained, newest first.
#[json]
pub struct PaidOrderPage {
    /// The orders. A page can be empty even if more pages follow.
    pub orders: Vec<PaidOrder>,
    /// Cursor for the next page: pass it as `before`. Absent on the last page.
    pub next: Option<String>,
    /// Set if this node lacks history: orders in blocks up to this height may be missing.
    pub missing_through: Option<Whole>,
}
