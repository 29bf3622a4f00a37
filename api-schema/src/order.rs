//! Order keys: whether an order was paid, and by which transaction.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// The most orders of one [`OrdersRequest`].
pub const ORDERS_QUERY_MAX: usize = 1_000;

/// An order key of a payer.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct OrderQuery {
    /// The payer's account.
    pub payer: String,
    /// The label of the run.
    pub run: String,
    /// The order's id in it.
    pub id: String,
}

/// Many order keys, at most 1000.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OrdersRequest {
    /// The order keys.
    pub orders: Vec<OrderQuery>,
}

/// The answer to [`OrdersRequest`], in its order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrdersAnswer {
    /// After which height.
    pub height: Whole,
    /// The orders.
    pub orders: Vec<OrderState>,
}

/// Whether an order was paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderState {
    /// The payer's account.
    pub payer: String,
    /// The label of the run.
    pub run: String,
    /// The order's id in it.
    pub id: String,
    /// Whether it was.
    pub is_paid: bool,
    /// By which transaction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub transaction: Option<String>,
    /// By which of its instructions, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub instruction: Option<u8>,
    /// The height of that transaction's block.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub height: Option<Whole>,
    /// Until when the ledger remembers it, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub remembered_until: Option<Whole>,
}

/// An order that the ledger paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaidOrder {
    /// The label of the run.
    pub run: String,
    /// The order's id in it.
    pub id: String,
    /// The account that was paid.
    pub payee: String,
    /// The asset.
    pub asset: String,
    /// What moved, in minor units.
    pub amount: Whole,
    /// The payer's own id of the payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub end_to_end_id: Option<String>,
    /// The text for the payee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub remittance: Option<String>,
    /// The transaction that paid it.
    pub transaction: String,
    /// The height of that transaction's block.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
}

/// Orders that an account paid and that the ledger still remembers, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaidOrderPage {
    /// The orders. A page may be empty and not be the last.
    pub orders: Vec<PaidOrder>,
    /// Give it as `before` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
    /// Set if this node lacks history: orders in blocks up to this height may be missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub missing_through: Option<Whole>,
}
