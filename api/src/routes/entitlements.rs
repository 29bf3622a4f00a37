//! What holders of securities can still claim, and the funding of distributions.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::distribution::DistributionQuery;
use syndic_api_schema::families::entitlement::{CLAIMS, ClaimPage, ClaimsQuery, DISTRIBUTION_FUNDING, Funding};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::entitlements;

/// Lists the coupons, dividends and principal that an account could not be paid yet.
///
/// The funds stay reserved in the payer's account, and nodes pay them as soon as they can.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CLAIMS,
    tag = "assets",
    params(ClaimsQuery),
    responses((status = 200, description = "A page of claims.", body = ClaimPage), Problems)
))]
pub(crate) async fn list_claims(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<ClaimsQuery>,
) -> Result<Json<ClaimPage>, Failure> {
    entitlements::list_claims(service, query).await.map(Json)
}

/// Returns what the next date of a distribution needs, the payer's limit for it, and the delay of the payment.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DISTRIBUTION_FUNDING,
    tag = "assets",
    params(DistributionQuery),
    responses((status = 200, description = "The funding of the next date.", body = Funding), Problems)
))]
pub(crate) async fn get_funding(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<DistributionQuery>,
) -> Result<Json<Funding>, Failure> {
    entitlements::get_funding(service, query).await.map(Json)
}
