//! The catalogue, and whether a voucher can be used.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::catalogue::{AvailabilityQuery, CataloguePage, CatalogueQuery, VoucherCard};
use syndic_service::access::caller::Caller;
use syndic_service::failure::{Failure, parsed};
use syndic_service::market::{cards, catalogue};

/// Lists and searches vouchers, points, currencies, offers or auctions.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::catalogue::CATALOGUE,
    tag = "vouchers",
    params(CatalogueQuery),
    responses((status = 200, description = "A page of the section.", body = CataloguePage), Problems)
))]
pub(crate) async fn list_catalogue(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<CatalogueQuery>,
) -> Result<Json<CataloguePage>, Failure> {
    catalogue::list_catalogue(api.service.clone(), caller, query).await.map(Json)
}

/// Says whether a voucher can be used now, later or never, at which shops, and why not.
///
/// The node tries a redemption on a copy of the state. Nothing is changed.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::catalogue::VOUCHER_AVAILABILITY,
    tag = "vouchers",
    params(("asset" = String, Path, description = "The asset whose units are the vouchers."), AvailabilityQuery),
    responses((status = 200, description = "The voucher's card.", body = VoucherCard), Problems)
))]
pub(crate) async fn get_voucher_availability(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(asset): Path<String>,
    Arguments(query): Arguments<AvailabilityQuery>,
) -> Result<Json<VoucherCard>, Failure> {
    cards::get_availability(api.service.clone(), caller, parsed("asset", &asset)?, query).await.map(Json)
}
