//! The range of history that this node holds, and the progress of its backfill.

use super::openapi::Problems;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::history::{HISTORY_RANGE, HistoryRange};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::reports::history_range;

/// Returns the range of history that the node holds, and the progress of its backfill.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HISTORY_RANGE,
    tag = "blocks",
    responses((status = 200, description = "The range and the backfill.", body = HistoryRange), Problems)
))]
pub(crate) async fn get_history_range(State(service): State<Arc<Service>>) -> Result<Json<HistoryRange>, Failure> {
    history_range::get_history_range(service).await.map(Json)
}
