//! Saying what an answer leaves out: history that the node lacks, data outside the credential's scope, and blocks that a
//! stale node has not seen.

use crate::terminal::failure::Failure;
use std::time::Duration;
use syndic_client::api::coverage::{MISSING_HISTORY_HINT, MissingHistory};
use syndic_client::client::{Client, Coverage};
use syndic_types::numbers::Height;

/// With the default `idle_interval`, a node calls the chain halted when its newest block is older than this.
const STALE_AFTER: Duration = Duration::from_secs(65);

/// The lines that follow an answer which is filtered or stale.
pub(crate) fn notes(coverage: &Coverage) -> Vec<String> {
    let filtered =
        coverage.filter.map(|filter| format!("note:  this view is filtered: the credential sees only {filter}"));
    let stale = coverage.block_age.filter(|age| *age > STALE_AFTER).map(|age| {
        format!("warning: the node's newest block is {} seconds old, so this answer may be out of date", age.as_secs())
    });
    let cut_off = coverage
        .is_cut_off
        .then(|| "warning: the replica is not connected to any upstream, so this answer may be out of date".to_owned());
    filtered.into_iter().chain(stale).chain(cut_off).collect()
}

/// The text of an empty list, which claims no more than the credential can see.
pub(crate) fn none_visible(client: &Client, none: &str) -> String {
    if client.coverage().filter.is_some() { format!("{none} in this credential's view") } else { none.to_owned() }
}

/// The gap that an answer states by its height, with its time if the node told that.
pub(crate) fn missing_through(client: &Client, height: u64) -> MissingHistory {
    let told = client.coverage().missing_history.filter(|missing| missing.through.get() == height);
    told.unwrap_or(MissingHistory::new(Height::new(height), None))
}

/// The failure of a command that did not find something which may be older than the node's history.
pub(crate) fn not_in_history(subject: &str, missing: MissingHistory) -> Failure {
    Failure::usage(format!("{subject} is not in this node's history: {missing}"))
        .hint(format!("check the id; if it is older, {MISSING_HISTORY_HINT}"))
        .code("history_missing")
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::coverage::Filter;

    #[test]
    fn only_a_filtered_or_stale_answer_gets_a_note() {
        let mut coverage = Coverage::default();
        coverage.block_age = Some(STALE_AFTER);
        assert_eq!(notes(&coverage), Vec::<String>::new());
        (coverage.filter, coverage.block_age) = (Some(Filter::Accounts(1)), Some(Duration::from_secs(90)));
        let said = notes(&coverage).join("\n");
        assert!(said.contains("sees only the data of one account") && said.contains("90 seconds old"), "{said}");
        coverage.is_cut_off = true;
        assert!(notes(&coverage).concat().contains("not connected to any upstream"));
    }
}
