//! A node's range of history in words, for `syndic status` and `syndic-node doctor`.

use crate::history::HistoryRange;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

const NO_INDEXES_TEXT: &str =
    "no account histories, and only the transactions of three hours by id (`indexes = false`)";

impl HistoryRange {
    /// The range that the node holds.
    pub fn held_text(&self) -> String {
        let blocks = match &self.missing_through {
            None => format!("complete, from the genesis to block {}", self.head.height),
            Some(last) => format!(
                "after block {} ({}) to block {}; earlier blocks are missing",
                last.height,
                utc(Timestamp::new(last.time.0)),
                self.head.height
            ),
        };
        if self.has_indexes { blocks } else { format!("{NO_INDEXES_TEXT}; blocks: {blocks}") }
    }

    /// The progress of the backfill; `None` if the history is complete.
    pub fn backfill_text(&self) -> Option<String> {
        let (last, backfill) = (self.missing_through.as_ref()?, &self.backfill);
        let (target, executed) = (&backfill.target, backfill.executed_height.unwrap_or_default());
        let text = match (backfill.state.as_str(), &backfill.reason) {
            ("off", _) => return Some("off; set `backfill` in the node's configuration to fetch them".to_owned()),
            ("fetching" | "done", Some(reason)) => reason.clone(),
            ("executing", _) => format!("to {target}: executed {executed} of {} blocks", last.height),
            (state, Some(reason)) => format!("to {target}: {state}: {reason}"),
            (state, None) => format!("to {target}: {state}"),
        };
        Some(if backfill.is_limited_by_keep { text + "; `keep` limits it to a later date" } else { text })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::{BackfillProgress, HistoryPoint};
    use crate::number::Whole;

    #[test]
    fn missing_history_is_named_with_the_progress_of_its_backfill() {
        let point = |height| HistoryPoint { height: Whole(height), time: Whole(0) };
        let backfill = BackfillProgress {
            target: "genesis".to_owned(),
            state: "executing".to_owned(),
            executed_height: Some(Whole(30)),
            reason: None,
            is_limited_by_keep: false,
        };
        let missing_through = Some(point(80));
        let range = HistoryRange { is_complete: false, missing_through, has_indexes: true, head: point(99), backfill };
        assert!(range.held_text().starts_with("after block 80 (1970-01-01"), "{}", range.held_text());
        assert_eq!(range.backfill_text().unwrap(), "to genesis: executed 30 of 80 blocks");
        let complete = HistoryRange { is_complete: true, missing_through: None, ..range };
        assert_eq!(complete.held_text(), "complete, from the genesis to block 99");
        assert_eq!(complete.backfill_text(), None);
        assert!(HistoryRange { has_indexes: false, ..complete }.held_text().starts_with("no account histories"));
    }
}
