//! The history that this node lacks. Pruning and a backfill move its bound while the node runs, so nothing remembers it.

use crate::failure::Failure;
use syndic_api_schema::coverage::{MISSING_HISTORY_HINT, MissingHistory};
use syndic_storage::ChainStore;

/// The blocks that this node lacks, or whose batches it has lost; none if it has the whole chain.
pub fn missing_history(store: &ChainStore) -> Result<Option<MissingHistory>, Failure> {
    Ok(store.history_start()?.map(|origin| MissingHistory::new(origin.height, Some(origin.timestamp))))
}

/// The failure for something that the history does not have. If blocks are missing, it says so instead of claiming absence.
pub fn unless_missing(store: &ChainStore, subject: &str, mut absent: Failure) -> Failure {
    match missing_history(store) {
        Ok(Some(missing)) => {
            absent.0.detail = format!("{subject} is not in this node's history: {missing}");
            let otherwise = absent.0.hint.take().map(|hint| format!("; otherwise {hint}")).unwrap_or_default();
            absent.with_hint(format!("if it may be older, {MISSING_HISTORY_HINT}{otherwise}"))
        }
        Ok(None) => absent,
        Err(failure) => failure,
    }
}
