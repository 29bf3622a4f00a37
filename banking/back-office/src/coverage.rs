//! Saying what an answer leaves out: history that the node lacks, data outside the credential's scope, and blocks that a
//! stale node has not seen.

use crate::failure::Failure;
use syndic_client::api::coverage::{MISSING_HISTORY_HINT, MissingHistory};
use syndic_client::client::{Client, Coverage};
use syndic_types::numbers::Height;

/// The lines that follow an answer which is filtered or stale.
pub fn notes(coverage: &Coverage) -> Vec<String> {
    let filtered =
        coverage.filter.map(|filter| format!("note:  this view is filtered: the credential sees only {filter}"));
    filtered
        .into_iter()
        .chain(staleness(coverage).map(|reason| format!("warning: {reason}, so this answer may be out of date")))
        .collect()
}

/// Why the answers so far may lack the newest blocks.
pub fn staleness(coverage: &Coverage) -> Option<String> {
    if coverage.is_cut_off {
        return Some("the replica is not connected to any upstream".to_owned());
    }
    let age = coverage.block_age.map(|age| format!(" (its newest block is {} seconds old)", age.as_secs()));
    coverage.is_stale.then(|| format!("the node is not current{}", age.unwrap_or_default()))
}

/// The text of an empty list, which claims no more than the credential can see.
pub fn none_visible(client: &Client, none: &str) -> String {
    if client.coverage().filter.is_some() { format!("{none} in this credential's view") } else { none.to_owned() }
}

/// The gap that an answer states by its height, with its time if the node told that.
pub fn missing_through(client: &Client, height: u64) -> MissingHistory {
    let told = client.coverage().missing_history.filter(|missing| missing.through.get() == height);
    told.unwrap_or(MissingHistory::new(Height::new(height), None))
}

/// The failure of a command that did not find something which may be older than the node's history.
pub fn not_in_history(subject: &str, missing: MissingHistory) -> Failure {
    Failure::usage(format!("{subject} is not in this node's history: {missing}"))
        .hint(format!("check the id; if it is older, {MISSING_HISTORY_HINT}"))
        .code("history_missing")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use syndic_client::api::coverage::Filter;

    #[test]
    fn only_a_filtered_or_stale_answer_gets_a_note() {
        let mut coverage = Coverage::default();
        coverage.block_age = Some(Duration::from_secs(90));
        assert_eq!(notes(&coverage), Vec::<String>::new());
        coverage.filter = Some(Filter::Accounts(1));
        coverage.is_stale = true;
        let said = notes(&coverage).join("\n");
        assert!(said.contains("sees only the data of one account") && said.contains("90 seconds old"), "{said}");
        coverage.is_cut_off = true;
        assert!(notes(&coverage).concat().contains("not connected to any upstream"));
    }
}
