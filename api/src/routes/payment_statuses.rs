//! The statuses of payments, and the lists of those that were returned, were refused or are pending.

use super::openapi::Problems;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::payment_status::{
    PAYMENT_STATUSES, PENDING_PAYMENTS, PaymentStatusRequest, REFUSED_PAYMENTS, RETURNED_PAYMENTS, TrackedPaymentPage,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::payment_statuses;

/// Returns the statuses of the payments that some instructions made or were refused.
///
/// The answer leaves out the payments that the credential may not see, and those that this node's history lacks. It may be
/// `not-ready` while the node builds its search index; repeat the request.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYMENT_STATUSES,
    tag = "accounts",
    request_body = PaymentStatusRequest,
    responses((status = 200, description = "The payments, in no particular order.", body = TrackedPaymentPage), Problems)
))]
pub(crate) async fn query_payment_statuses(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<PaymentStatusRequest>,
) -> Result<Json<TrackedPaymentPage>, Failure> {
    payment_statuses::query_payment_statuses(service, caller, request).await.map(Json)
}

/// Lists the payments that were returned, refunded or recalled in a period, with their own references.
///
/// The period and the order are those of the returns and recalls. A payment is listed once, at the last of them, and with its
/// present status. The other filters and the paging are those of bookings.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RETURNED_PAYMENTS,
    tag = "accounts",
    params(BookingsQuery),
    responses((status = 200, description = "A page of payments.", body = TrackedPaymentPage), Problems)
))]
pub(crate) async fn list_returned_payments(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<TrackedPaymentPage>, Failure> {
    payment_statuses::list_returned_payments(service, caller, query).await.map(Json)
}

/// Lists the transfers, collections, lines of files and payments of standing orders that the ledger refused.
///
/// Only the payer sees them, or the creditor of a collection. A transaction that a node refuses at submission never reaches the
/// ledger, and is not listed. The filters and the paging are those of bookings.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = REFUSED_PAYMENTS,
    tag = "accounts",
    params(BookingsQuery),
    responses((status = 200, description = "A page of payments.", body = TrackedPaymentPage), Problems)
))]
pub(crate) async fn list_refused_payments(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<TrackedPaymentPage>, Failure> {
    payment_statuses::list_refused_payments(service, caller, query).await.map(Json)
}

/// Lists the lines that prepared and scheduled files may still pay, in no particular order.
///
/// Only the payer sees them. The filters are those of bookings, and the period is that of the due time.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PENDING_PAYMENTS,
    tag = "accounts",
    params(BookingsQuery),
    responses((status = 200, description = "A page of payments.", body = TrackedPaymentPage), Problems)
))]
pub(crate) async fn list_pending_payments(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<TrackedPaymentPage>, Failure> {
    payment_statuses::list_pending_payments(service, caller, query).await.map(Json)
}
