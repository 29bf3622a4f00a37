//! Holds: one by its name, and lists by payer or payee.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::hold::{HOLD, HOLDS, Hold, HoldDetails, HoldPage, HoldQuery, HoldsQuery};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::holds;

/// Lists holds.
///
/// With `payer` only that account's holds are read; any other filter reads through all holds, page by page. At the public
/// listener, `payer` must be the account that signs the read.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HOLDS,
    tag = "holds",
    params(HoldsQuery),
    responses((status = 200, description = "A page of holds.", body = HoldPage), Problems)
))]
pub(crate) async fn list_holds(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<HoldsQuery>,
) -> Result<Json<HoldPage>, Failure> {
    holds::list_holds(service, caller, query).await.map(Json)
}

/// Returns a hold, or the fence in its place.
///
/// While a capture is deferred, the answer also has `deferred_capture`: its amount in minor units, as a string.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HOLD,
    tag = "holds",
    params(HoldQuery),
    responses((status = 200, description = "The hold.", body = Hold), Problems)
))]
pub(crate) async fn get_hold(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<HoldQuery>,
) -> Result<Json<HoldDetails>, Failure> {
    holds::get_hold(service, query).await.map(Json)
}
