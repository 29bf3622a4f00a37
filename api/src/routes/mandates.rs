//! Mandates and standing orders: lists by payer or creditor.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::mandate::{MANDATES, MandatePage, MandatesQuery};
use syndic_api_schema::families::standing_order::{STANDING_ORDERS, StandingOrderPage, StandingOrdersQuery};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::mandates;

/// Lists mandates, with what is left of their limits and what is announced.
///
/// With `payer` only that account's mandates are read; otherwise all mandates are read through, page by page.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = MANDATES,
    tag = "mandates",
    params(MandatesQuery),
    responses((status = 200, description = "A page of mandates.", body = MandatePage), Problems)
))]
pub(crate) async fn list_mandates(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<MandatesQuery>,
) -> Result<Json<MandatePage>, Failure> {
    mandates::list_mandates(service, query).await.map(Json)
}

/// Lists an account's standing orders.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = STANDING_ORDERS,
    tag = "mandates",
    params(StandingOrdersQuery),
    responses((status = 200, description = "A page of standing orders.", body = StandingOrderPage), Problems)
))]
pub(crate) async fn list_standing_orders(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<StandingOrdersQuery>,
) -> Result<Json<StandingOrderPage>, Failure> {
    mandates::list_standing_orders(service, query).await.map(Json)
}
