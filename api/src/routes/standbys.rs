//! The standbys of institutions.

use super::openapi::Problems;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::standby::{STANDBYS, Standbys};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::standbys;

/// Lists the standbys of institutions.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = STANDBYS,
    tag = "institutions",
    responses((status = 200, description = "The standbys.", body = Standbys), Problems)
))]
pub(crate) async fn list_standbys(State(service): State<Arc<Service>>) -> Result<Json<Standbys>, Failure> {
    standbys::list_standbys(service).await.map(Json)
}
