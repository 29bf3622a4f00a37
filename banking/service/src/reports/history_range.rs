//! The range of history that this node holds, and the progress of its backfill.

use crate::Service;
use crate::failure::Failure;
use std::sync::Arc;
use syndic_api_schema::history::{BackfillProgress, HistoryPoint, HistoryRange};
use syndic_api_schema::number::Whole;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_types::numbers::{Height, Timestamp};

/// Returns the range of history that the node holds, and the progress of its backfill.
pub async fn get_history_range(service: Arc<Service>) -> Result<HistoryRange, Failure> {
    service.long_read(|service: &Service| read(&service.shared)).await
}

/// The same on the caller's thread. It reads two records.
pub fn read(shared: &NodeContext) -> Result<HistoryRange, Failure> {
    // The report is read first, so that `done` never comes with an older range.
    let report = shared.board.backfill.report();
    let (origin, head) = (shared.store.history_start()?, shared.store.head());
    Ok(HistoryRange {
        is_complete: origin.is_none() && Stale::of(shared).is_none(),
        missing_through: origin.map(|origin| point(origin.height, origin.timestamp)),
        has_indexes: shared.store.has_indexes(),
        head: point(head.height, head.timestamp),
        backfill: BackfillProgress {
            target: report.target.to_string(),
            state: report.phase.name().to_owned(),
            executed_height: report.executed.map(|height| Whole(height.get())),
            reason: report.reason,
            is_limited_by_keep: report.is_limited_by_keep,
        },
    })
}

fn point(height: Height, time: Timestamp) -> HistoryPoint {
    HistoryPoint { height: Whole(height.get()), time: Whole(time.get()) }
}
