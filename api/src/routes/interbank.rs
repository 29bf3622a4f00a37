//! Interbank channels and their open bundles.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::interbank::views::{BUNDLES, BundlePage, CHANNELS, ChannelPage, InterbankQuery};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::interbank;
use syndic_service::failure::Failure;

/// Lists interbank channels.
///
/// A channel exists from its first bundle on. A credential sees the channels of the banks whose settlement accounts it may see.
/// For a bank that has left the clearing, that is its last one.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHANNELS,
    tag = "settlement",
    params(InterbankQuery),
    responses((status = 200, description = "A page of channels.", body = ChannelPage), Problems)
))]
pub(crate) async fn list_interbank_channels(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<InterbankQuery>,
) -> Result<Json<ChannelPage>, Failure> {
    interbank::list_interbank_channels(service, caller, query).await.map(Json)
}

/// Lists open interbank bundles.
///
/// A closed bundle leaves nothing in the state: its outcome is in its `interbank-closed` event. The encrypted lines are in the
/// transaction that `sent` names.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BUNDLES,
    tag = "settlement",
    params(InterbankQuery),
    responses((status = 200, description = "A page of open bundles.", body = BundlePage), Problems)
))]
pub(crate) async fn list_interbank_bundles(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<InterbankQuery>,
) -> Result<Json<BundlePage>, Failure> {
    interbank::list_interbank_bundles(service, caller, query).await.map(Json)
}
