//! Checks before paying, each for many payers at once: keys, the orders of a run, recent payments, and the payers' funds.

use super::openapi::Problems;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::payment_check::{
    KEY_CHECKS, KeyCheck, KeyChecksAnswer, KeyChecksRequest, ORDER_CHECK, OrderCheckQuery, PAYERS, PayersAnswer,
    PayersRequest, RECENT_PAYMENTS, RECENT_PAYMENTS_QUERY, RUN_ORDERS, RecentPaymentPage, RecentPaymentsQuery,
    RecentPaymentsRequest, RunOrderPage, RunOrdersQuery, RunOrdersRequest,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::duplicates::checks;
use syndic_service::failure::Failure;

/// Checks many keys against the payments for which they are meant.
///
/// The state has the details of every key of protocol 4, so a node without history can answer. Those of an older order key
/// come from the history, if this node has it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = KEY_CHECKS,
    tag = "orders",
    request_body = KeyChecksRequest,
    responses((status = 200, description = "The result for each key, in request order.", body = KeyChecksAnswer), Problems)
))]
pub(crate) async fn check_keys(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<KeyChecksRequest>,
) -> Result<Json<KeyChecksAnswer>, Failure> {
    checks::check_keys(service, caller, request).await.map(Json)
}

/// Checks one order key against the payment for which it is meant.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ORDER_CHECK,
    tag = "orders",
    params(OrderCheckQuery),
    responses((status = 200, description = "The result, with other spellings of the key.", body = KeyCheck), Problems)
))]
pub(crate) async fn check_order(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<OrderCheckQuery>,
) -> Result<Json<KeyCheck>, Failure> {
    checks::check_order(service, query).await.map(Json)
}

/// Lists the paid orders of a run, for many accounts.
///
/// The list comes from the state, so a node without history can answer.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = RUN_ORDERS,
    tag = "orders",
    request_body = RunOrdersRequest,
    responses((status = 200, description = "A page of orders.", body = RunOrderPage), Problems)
))]
pub(crate) async fn query_run_orders(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<RunOrdersRequest>,
) -> Result<Json<RunOrderPage>, Failure> {
    checks::query_run_orders(service, caller, request).await.map(Json)
}

/// Lists the paid orders of a run, for one account.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RUN_ORDERS,
    tag = "orders",
    params(RunOrdersQuery),
    responses((status = 200, description = "A page of orders.", body = RunOrderPage), Problems)
))]
pub(crate) async fn list_run_orders(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<RunOrdersQuery>,
) -> Result<Json<RunOrderPage>, Failure> {
    checks::list_run_orders(service, caller, query).await.map(Json)
}

/// Lists the pending payments and those of the last five days, for many accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = RECENT_PAYMENTS_QUERY,
    tag = "orders",
    request_body = RecentPaymentsRequest,
    responses((status = 200, description = "A page of payments.", body = RecentPaymentPage), Problems)
))]
pub(crate) async fn query_recent_payments(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<RecentPaymentsRequest>,
) -> Result<Json<RecentPaymentPage>, Failure> {
    checks::query_recent_payments(service, caller, request).await.map(Json)
}

/// Lists an account's pending payments and its outgoing ones of the last five days.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECENT_PAYMENTS,
    tag = "orders",
    params(RecentPaymentsQuery),
    responses((status = 200, description = "A page of payments.", body = RecentPaymentPage), Problems)
))]
pub(crate) async fn list_recent_payments(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<RecentPaymentsQuery>,
) -> Result<Json<RecentPaymentPage>, Failure> {
    checks::list_recent_payments(service, query).await.map(Json)
}

/// Returns the keys, the status and chosen balances of many accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYERS,
    tag = "accounts",
    request_body = PayersRequest,
    responses((status = 200, description = "The state of each account, in request order.", body = PayersAnswer), Problems)
))]
pub(crate) async fn query_payers(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<PayersRequest>,
) -> Result<Json<PayersAnswer>, Failure> {
    checks::query_payers(service, caller, request).await.map(Json)
}
