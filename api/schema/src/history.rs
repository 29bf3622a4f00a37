//! The range of history that a node holds, and the progress of its backfill.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The route that returns [`HistoryRange`].
pub const HISTORY_RANGE: &str = "/v1/history";

/// The range of history that a node holds.
#[json]
pub struct HistoryRange {
    /// Whether the node is current and holds every block since the genesis.
    pub is_complete: bool,
    /// The last block whose transactions the node lacks; it holds all later ones. Absent if the history is complete.
    pub missing_through: Option<HistoryPoint>,
    /// Whether the node has account histories and finds old transactions. False if it runs with `indexes = false`.
    pub has_indexes: bool,
    /// The latest executed block.
    pub head: HistoryPoint,
    /// The backfill of missing history.
    pub backfill: BackfillProgress,
}

/// One end of a range of history.
#[json]
pub struct HistoryPoint {
    /// The block height.
    pub height: Whole,
    /// The block time, in milliseconds since 1970.
    pub time: Whole,
}

/// The progress of a backfill.
#[json]
pub struct BackfillProgress {
    /// The `backfill` setting: `off`, `genesis`, or a time in RFC 3339 format. While the node reports on recent history
    /// or missing batches, the time at which recent history begins.
    pub target: String,
    /// One of `off`, `fetching`, `executing`, `storing`, `stuck` and `done`.
    pub state: String,
    /// The last block that the backfill has executed, on its way from the genesis to `missing_through`.
    pub executed_height: Option<Whole>,
    /// The progress of `fetching`; otherwise why history is still missing, and what to do.
    pub reason: Option<String>,
    /// Whether the backfill stops short of its target because the `keep` setting would prune older blocks.
    pub is_limited_by_keep: bool,
}
