//! The routes of payment requests' and checkouts' outcomes.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::families::checkout::{CHECKOUT, CHECKOUTS, Checkout, CheckoutList, CheckoutsQuery};
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::checkouts;

/// Returns the terms and the outcome of a checkout, or of any other payment request.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUT,
    tag = "requests",
    params(("request" = String, Path, description = "The request's id, or a transaction's id for its first request.")),
    responses((status = 200, description = "The terms and the outcome.", body = Checkout), Problems)
))]
pub(crate) async fn get_checkout(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<Checkout>, Failure> {
    checkouts::get_checkout(api.service.clone(), caller, &id, public_url(&api)).await.map(Json)
}

/// Lists a payee's requests that can be paid once, with their outcomes.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUTS,
    tag = "requests",
    params(CheckoutsQuery),
    responses((status = 200, description = "Up to 1000 requests.", body = CheckoutList), Problems)
))]
pub(crate) async fn list_checkouts(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<CheckoutsQuery>,
) -> Result<Json<CheckoutList>, Failure> {
    checkouts::list_checkouts(api.service.clone(), query, public_url(&api)).await.map(Json)
}

fn public_url(api: &Api) -> Option<String> {
    api.access.config.public.as_ref().map(|public| public.url.to_string())
}
