//! Fees: the tariffs that a bank offers, and a shop's bills.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::fees::{FEE_TARIFFS, FEES, FeeOffers, FeePage, FeeTariffsQuery, FeesQuery};
use syndic_service::Service;
use syndic_service::billing::listing;
use syndic_service::failure::Failure;

/// Returns the tariffs that an account's bank offers, and what the account has accepted.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = FEE_TARIFFS,
    tag = "bank",
    params(FeeTariffsQuery),
    responses((status = 200, description = "The offers.", body = FeeOffers), Problems)
))]
pub(crate) async fn get_fee_tariffs(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<FeeTariffsQuery>,
) -> Result<Json<FeeOffers>, Failure> {
    listing::get_fee_tariffs(service, query).await.map(Json)
}

/// Lists a shop's fees and daily bills, oldest first.
///
/// The answer covers whole billing days. A node that lacks history on which they depend refuses. The first request after many
/// new blocks may answer `not-ready` while it indexes them; repeat it.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = FEES,
    tag = "bank",
    params(FeesQuery),
    responses((status = 200, description = "A page of fees.", body = FeePage), Problems)
))]
pub(crate) async fn list_fees(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<FeesQuery>,
) -> Result<Json<FeePage>, Failure> {
    listing::list_fees(service, query).await.map(Json)
}
