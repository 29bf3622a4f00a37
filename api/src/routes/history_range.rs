//! The range of history that this node holds, and the progress of its backfill.

use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::Failure;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::history::{BackfillProgress, HISTORY_RANGE, HistoryPoint, HistoryRange};
use syndic_api_schema::number::Whole;
use syndic_node_core::context::freshness::Stale;
use syndic_types::numbers::{Height, Timestamp};

/// Returns the range of history that the node holds, and the progress of its backfill.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HISTORY_RANGE,
    tag = "blocks",
    responses((status = 200, description = "The range and the backfill.", body = HistoryRange), Problems)
))]
pub(crate) async fn get_history_range(State(api): State<Arc<Api>>) -> Result<Json<HistoryRange>, Failure> {
    let read = |api: &Api| {
        // The report is read first, so that `done` never comes with an older range.
        let report = api.shared.board.backfill.report();
        let (origin, head) = (api.shared.store.history_start()?, api.shared.store.head());
        Ok(HistoryRange {
            is_complete: origin.is_none() && Stale::of(&api.shared).is_none(),
            missing_through: origin.map(|origin| point(origin.height, origin.timestamp)),
            has_indexes: api.shared.store.has_indexes(),
            head: point(head.height, head.timestamp),
            backfill: BackfillProgress {
                target: report.target.to_string(),
                state: report.phase.name().to_owned(),
                executed_height: report.executed.map(|height| Whole(height.get())),
                reason: report.reason,
                is_limited_by_keep: report.is_limited_by_keep,
            },
        })
    };
    api.long_read(read).await.map(Json)
}

fn point(height: Height, time: Timestamp) -> HistoryPoint {
    HistoryPoint { height: Whole(height.get()), time: Whole(time.get()) }
}
