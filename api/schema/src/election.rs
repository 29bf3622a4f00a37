//! The next election, held on trial: who would validate if the epoch ended now, and whether enough of them are there.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// Optional changes to assume for the election dry run.
#[json(query)]
#[derive(Default)]
pub struct ElectionQuery {
    /// Assume that this institution withdraws its candidacy.
    pub withdraws: Option<String>,
    /// Assume that this institution registers a new vote key, and that its node has not yet reported ready with it.
    pub renews: Option<String>,
    /// Assume that this institution delegates its stake to the candidates in `to`.
    pub delegates: Option<String>,
    /// With `delegates`: comma-separated candidate codes. If omitted, the institution delegates to no candidate.
    pub to: Option<String>,
}

/// A dry run of the next election, on the latest state with any assumed changes. A connected node counts as ready while
/// it still has time to report ready.
#[json]
pub struct TrialElection {
    /// The epoch for which the validators would be elected.
    pub epoch: Whole,
    /// The validators that would be elected, sorted by institution code.
    pub validators: Vec<Elected>,
    /// Their total voting weight.
    pub weight_total: Whole,
    /// The voting weight of those that are connected to this node, including this node itself.
    pub weight_heard: Whole,
    /// Whether the connected weight is a quorum: more than two thirds of the total.
    pub is_quorum: bool,
    /// Whether the election would fail, for example for lack of ready candidates, so that the current validator set
    /// stays in place.
    pub sitting_go_on: bool,
    /// The reason why the election would fail.
    pub failure: Option<String>,
    /// The candidates that would not be elected, sorted by institution code.
    pub left_out: Vec<LeftOut>,
}

/// A validator that would be elected.
#[json]
pub struct Elected {
    /// The institution code.
    pub institution: String,
    /// The voting weight that the validator would have.
    pub weight: Whole,
    /// Whether the validator's node is connected to this node.
    pub is_heard: bool,
}

/// A candidate that would not be elected.
#[json]
pub struct LeftOut {
    /// The institution code.
    pub institution: String,
    /// The reason, as a code.
    pub reason: LeftOutReason,
    /// The reason and its remedy, in one sentence.
    pub advice: String,
}

/// The reason why a candidate would not be elected.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum LeftOutReason {
    /// The chain has a single epoch and holds no elections.
    NoElections,
    /// The institution is suspended.
    Suspended,
    /// The candidate is banned for equivocation.
    Barred,
    /// The candidate missed too many leader slots.
    Jailed,
    /// The candidate's node has not reported ready.
    NotReady,
    /// The candidate's node does not support the required protocol version.
    OldProtocol,
    /// The election would fail, so the current validator set stays in place.
    SittingGoOn,
    /// No stake is delegated to the candidate.
    NoStake,
    /// Other candidates have more delegated stake.
    LessStake,
}

impl TrialElection {
    /// What the election would give, in one line.
    pub fn summary(&self) -> String {
        let mut text = format!(
            "epoch {} would have {} validators; connected voting weight {} of {}, {}",
            self.epoch,
            self.validators.len(),
            self.weight_heard,
            self.weight_total,
            if self.is_quorum { "a quorum" } else { "NO quorum" }
        );
        let away = self.away();
        if !away.is_empty() {
            text += &format!("; not connected: {}", away.join(", "));
        }
        let is_late = |each: &&LeftOut| each.reason == LeftOutReason::NotReady;
        let late: Vec<&str> = self.left_out.iter().filter(is_late).map(|each| each.institution.as_str()).collect();
        if !late.is_empty() {
            text += &format!("; not ready: {}", late.join(", "));
        }
        if self.sitting_go_on {
            text += &format!("; {}, so the current validator set would stay in place", self.failure_reason());
        }
        text
    }

    /// Why the sitting validators would go on, also from a node that does not say.
    pub fn failure_reason(&self) -> &str {
        self.failure.as_deref().unwrap_or("too few candidates would be ready")
    }

    /// What speaks against letting it come to this: that no quorum would be there.
    pub fn warning(&self) -> Option<String> {
        (!self.is_quorum).then(|| {
            format!(
                "the validators of epoch {} would have no quorum (connected voting weight {} of {}): the \
                 chain will halt unless the nodes of {} reconnect",
                self.epoch,
                self.weight_heard,
                self.weight_total,
                self.away().join(", ")
            )
        })
    }

    /// Those who would validate and are not heard.
    fn away(&self) -> Vec<&str> {
        let away = self.validators.iter().filter(|validator| !validator.is_heard);
        away.map(|validator| validator.institution.as_str()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_election_without_a_quorum_names_who_is_away() {
        let elected = |(institution, is_heard): (&str, bool)| Elected {
            institution: institution.to_owned(),
            weight: Whole(1),
            is_heard,
        };
        let late =
            LeftOut { institution: "EF".to_owned(), reason: LeftOutReason::NotReady, advice: "start it".to_owned() };
        let mut election = TrialElection {
            epoch: Whole(8),
            validators: [("AB", true), ("CD", false), ("GH", true), ("JK", false)].map(elected).to_vec(),
            weight_total: Whole(4),
            weight_heard: Whole(2),
            is_quorum: false,
            sitting_go_on: false,
            failure: None,
            left_out: vec![late],
        };
        let warning = election.warning().unwrap();
        assert!(
            warning.contains(
                "no quorum (connected voting weight 2 of 4): the chain will halt unless the nodes of CD, JK reconnect"
            ),
            "{warning}"
        );
        let summary = election.summary();
        assert!(summary.ends_with("2 of 4, NO quorum; not connected: CD, JK; not ready: EF"), "{summary}");
        (election.weight_heard, election.is_quorum) = (Whole(3), true);
        assert_eq!(election.warning(), None);
    }
}
