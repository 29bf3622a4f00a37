//! A merchant's campaigns: its permission to run them, its pauses, and the redemptions.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::campaign::{CAMPAIGNS, Campaigns, CampaignsQuery};
use syndic_api_schema::redemption::{REDEMPTIONS, RedemptionPage, RedemptionsQuery};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::reports::campaigns;

/// Returns a merchant's permission to run campaigns, and its paused campaigns.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CAMPAIGNS,
    tag = "vouchers",
    params(CampaignsQuery),
    responses((status = 200, description = "The permission and the pauses.", body = Campaigns), Problems)
))]
pub(crate) async fn get_campaigns(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<CampaignsQuery>,
) -> Result<Json<Campaigns>, Failure> {
    campaigns::get_campaigns(service, query).await.map(Json)
}

/// Lists the redemptions that an account accepted or funded, newest first.
///
/// A redemption is listed for as long as the ledger retains its code, and only if this node has its block.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = REDEMPTIONS,
    tag = "vouchers",
    params(RedemptionsQuery),
    responses((status = 200, description = "A page of redemptions.", body = RedemptionPage), Problems)
))]
pub(crate) async fn list_redemptions(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<RedemptionsQuery>,
) -> Result<Json<RedemptionPage>, Failure> {
    campaigns::list_redemptions(service, query).await.map(Json)
}
