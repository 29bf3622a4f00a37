//! Orders that were paid, read back from the chain: an account's list, and the first payment of a repeated order.
//!
//! Remittance texts come from the account's history, because the state keeps at most their digests.

use super::openapi::Problems;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::order::PaidOrderPage;
use syndic_api_schema::page::BeforeQuery;
use syndic_api_schema::routes;
use syndic_service::Service;
use syndic_service::admission::paid_orders;
use syndic_service::failure::Failure;

/// Lists the orders that an account has paid, newest first.
///
/// The list covers the retention period of idempotency keys. A page covers about `limit` transactions of the account's
/// history, in whole blocks.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ACCOUNT_ORDERS,
    tag = "orders",
    params(("account" = String, Path, description = "The payer's account."), BeforeQuery),
    responses((status = 200, description = "A page of orders.", body = PaidOrderPage), Problems)
))]
pub(crate) async fn list_paid_orders(
    State(service): State<Arc<Service>>,
    Segment(account): Segment,
    Arguments(query): Arguments<BeforeQuery>,
) -> Result<Json<PaidOrderPage>, Failure> {
    paid_orders::list_paid_orders(service, account, query).await.map(Json)
}
