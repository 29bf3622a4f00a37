//! Order keys: whether an order was paid, and by which transaction.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::mandate::COLLECTIONS_QUERY;
use syndic_api_schema::order::{OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_api_schema::routes;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::orders::look_up;
use syndic_types::families::payment_order::OrderKind;

/// Looks up an order by its idempotency key.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ORDERS,
    tag = "orders",
    params(OrderQuery),
    responses((status = 200, description = "The payment status of the order.", body = OrderState), Problems)
))]
pub(crate) async fn get_order(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<OrderQuery>,
) -> Result<Json<OrderState>, Failure> {
    api.order(query, OrderKind::Payment, &api.shared.store.snapshot()?).map(Json)
}

/// Looks up many orders by their idempotency keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::ORDERS_QUERY,
    tag = "orders",
    request_body = OrdersRequest,
    responses((status = 200, description = "The payment status of each order, in request order.", body = OrdersAnswer), Problems)
))]
pub(crate) async fn query_orders(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<OrdersRequest>,
) -> Result<Json<OrdersAnswer>, Failure> {
    look_up(&api, &caller, request, OrderKind::Payment).await.map(Json)
}

/// Looks up many collections by their idempotency keys.
///
/// The key of a collection belongs to its creditor, so `payer` is the creditor's account here.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = COLLECTIONS_QUERY,
    tag = "mandates",
    request_body = OrdersRequest,
    responses((status = 200, description = "The status of each collection, in request order.", body = OrdersAnswer), Problems)
))]
pub(crate) async fn query_collections(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<OrdersRequest>,
) -> Result<Json<OrdersAnswer>, Failure> {
    look_up(&api, &caller, request, OrderKind::Collection).await.map(Json)
}
