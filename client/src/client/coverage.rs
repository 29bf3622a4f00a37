//! What the nodes' answers said about their own limits: missing history, a scope that filtered them, and their age.

use reqwest::header::{HeaderMap, VARY};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::coverage::{FILTERED_HEADER, Filter, MISSING_HISTORY_HEADER, MissingHistory};
use syndic_api_schema::node::{BLOCK_AGE_HEADER, CUT_OFF_HEADER, REQUIRE_CURRENT_HEADER, STALE_HEADER};

/// With the default `idle_interval`, a node calls the chain halted when its newest block is older than this, in milliseconds.
const HALTED_AFTER: u64 = 65_000;

/// Whether an answer is from a node that is not current.
pub(super) fn is_stale(headers: &HeaderMap) -> bool {
    // Release 0.3.0 does not judge itself, and only reports the age of its newest block.
    let mut varies = headers.get_all(VARY).iter().filter_map(|value| value.to_str().ok());
    let judges_itself = varies.any(|names| names.contains(REQUIRE_CURRENT_HEADER));
    let age = headers.get(BLOCK_AGE_HEADER).and_then(|age| age.to_str().ok()?.parse::<u64>().ok());
    headers.contains_key(STALE_HEADER)
        || headers.contains_key(CUT_OFF_HEADER)
        || (!judges_itself && age > Some(HALTED_AFTER))
}

/// The limits of the answers so far. Nodes of release 0.2.0 and earlier state none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Coverage {
    /// The largest part of the history that an answering node lacked.
    pub missing_history: Option<MissingHistory>,
    /// The scope to which an answer was narrowed.
    pub filter: Option<Filter>,
    /// The age of the node's newest block at the last answer.
    pub block_age: Option<Duration>,
    /// Whether an answer came from a replica that was not connected to any upstream.
    pub is_cut_off: bool,
    /// Whether an answer came from a node that was not current, for that or any other reason.
    pub is_stale: bool,
}

/// Collects the [`Coverage`] of the clients that were given it with [`super::ClientOptions::coverage`]. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct CoverageRecorder(Arc<Mutex<Coverage>>);

impl CoverageRecorder {
    /// The limits of the answers so far.
    pub fn get(&self) -> Coverage {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn record(&self, headers: &HeaderMap) {
        let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
        let missing = text(MISSING_HISTORY_HEADER).and_then(MissingHistory::from_header);
        let age = text(BLOCK_AGE_HEADER).and_then(|age| age.parse().ok()).map(Duration::from_millis);
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *known = Coverage {
            missing_history: known.missing_history.into_iter().chain(missing).max_by_key(|missing| missing.through),
            filter: text(FILTERED_HEADER).and_then(Filter::from_header).or(known.filter),
            block_age: age.or(known.block_age),
            is_cut_off: known.is_cut_off || headers.contains_key(CUT_OFF_HEADER),
            is_stale: known.is_stale || is_stale(headers),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use reqwest::header::HeaderValue;

    #[test]
    fn an_old_block_counts_only_against_a_node_that_does_not_judge_itself() {
        let mut headers = HeaderMap::new();
        headers.insert(BLOCK_AGE_HEADER, HeaderValue::from_static("90000"));
        assert!(is_stale(&headers));
        headers.insert(VARY, HeaderValue::from_static(REQUIRE_CURRENT_HEADER));
        assert!(!is_stale(&headers));
    }

    #[test]
    fn a_later_answer_does_not_hide_the_limits_of_an_earlier_one() {
        let recorder = CoverageRecorder::default();
        let record = |pairs: &[(&'static str, &'static str)]| {
            let mut headers = HeaderMap::new();
            for (name, value) in pairs {
                headers.insert(*name, HeaderValue::from_static(value));
            }
            recorder.record(&headers);
        };
        record(&[(MISSING_HISTORY_HEADER, "through=9"), (FILTERED_HEADER, "accounts=2"), (BLOCK_AGE_HEADER, "90000")]);
        record(&[(CUT_OFF_HEADER, "true")]);
        record(&[(MISSING_HISTORY_HEADER, "through=4"), (BLOCK_AGE_HEADER, "5")]);
        let Coverage { missing_history, filter, block_age, is_cut_off, is_stale } = recorder.get();
        assert!(is_cut_off && is_stale);
        assert_eq!(missing_history.map(|missing| missing.through.get()), Some(9));
        assert_eq!((filter, block_age), (Some(Filter::Accounts(2)), Some(Duration::from_millis(5))));
    }
}
