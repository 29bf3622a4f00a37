//! Pulls, recalls and their refusals, read from the history.

use super::openapi::Problems;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::families::notice::{NOTICES, NoticePage, PULL, PullQuery, PullStatus};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::notices;

/// Lists pulls, recalls and their refusals, oldest first.
///
/// The paging is that of bookings. Only the filters by account, institution, transaction and time apply. A credential sees
/// the notices from or to its accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = NOTICES,
    tag = "gateway",
    params(BookingsQuery),
    responses((status = 200, description = "A page of notices.", body = NoticePage), Problems)
))]
pub(crate) async fn list_notices(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<NoticePage>, Failure> {
    notices::list_notices(service, caller, query).await.map(Json)
}

/// Returns why a pull was refused, if it was.
///
/// Only the pull's payment request tells whether it was paid. After a refusal or a timeout, cancel that request: a payment
/// that arrives later goes back.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PULL,
    tag = "gateway",
    params(("pull" = String, Path, description = "The pull's instruction, as `transaction:index`."), PullQuery),
    responses((status = 200, description = "The refusal, if any.", body = PullStatus), Problems)
))]
pub(crate) async fn get_pull(
    State(service): State<Arc<Service>>,
    Segment(id): Segment,
    Arguments(query): Arguments<PullQuery>,
) -> Result<Json<PullStatus>, Failure> {
    notices::get_pull(service, id, query).await.map(Json)
}
