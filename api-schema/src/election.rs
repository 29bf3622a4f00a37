//! The next election, held on trial: who would validate if the epoch ended now, and whether enough of them are there.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// Optional changes to assume before the trial election.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ElectionQuery {
    /// An institution that stands no longer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub withdraws: Option<String>,
    /// An institution that registers another vote key, with which its node has not said yet that it is ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub renews: Option<String>,
    /// An institution that delegates its stake to the candidates of `to`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub delegates: Option<String>,
    /// With `delegates`: the candidates' codes, separated by commas; nobody if missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub to: Option<String>,
}

/// An election held on trial, over the newest state or what a change would make of it. Who is heard counts as ready as long
/// as there is time to say so.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TrialElection {
    /// The epoch for which it elects.
    pub epoch: Whole,
    /// Those who would validate, in ascending order of their codes.
    pub validators: Vec<Elected>,
    /// What they would weigh together.
    pub weight_total: Whole,
    /// What those of them would weigh whose nodes this node hears now, itself included.
    pub weight_heard: Whole,
    /// Whether these are a quorum: more than two thirds.
    pub is_quorum: bool,
    /// Whether too few candidates would be ready, so that the sitting validators go on.
    pub sitting_go_on: bool,
    /// Why the election would fail and leave the sitting validators in place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub failure: Option<String>,
    /// The candidates that would not validate, in ascending order of their codes.
    pub left_out: Vec<LeftOut>,
}

/// Who would validate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Elected {
    /// Its institution.
    pub institution: String,
    /// What its vote would weigh.
    pub weight: Whole,
    /// Whether this node hears its node now.
    pub is_heard: bool,
}

/// A candidate that would not validate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LeftOut {
    /// Its institution.
    pub institution: String,
    /// Why.
    pub reason: LeftOutReason,
    /// The same in one sentence that says what to do.
    pub advice: String,
}

/// Why a candidate would not validate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum LeftOutReason {
    /// The chain has one epoch only.
    NoElections,
    /// Its institution is suspended.
    Suspended,
    /// Evidence bars it.
    Barred,
    /// It missed too many of its turns.
    Jailed,
    /// Its node has not said that it is ready.
    NotReady,
    /// Its node does not know the version of the protocol.
    OldProtocol,
    /// Too few are ready, and the sitting validators go on.
    SittingGoOn,
    /// Nobody with stake delegates to it.
    NoStake,
    /// Others have more stake behind them.
    LessStake,
}

impl TrialElection {
    /// What the election would give, in one line.
    pub fn summary(&self) -> String {
        let mut text = format!(
            "epoch {} would have {} validators; this node hears a weight of {} of {}, {}",
            self.epoch,
            self.validators.len(),
            self.weight_heard,
            self.weight_total,
            if self.is_quorum { "a quorum" } else { "NO quorum" }
        );
        let away = self.away();
        if !away.is_empty() {
            text += &format!("; not heard: {}", away.join(", "));
        }
        let is_late = |each: &&LeftOut| each.reason == LeftOutReason::NotReady;
        let late: Vec<&str> = self.left_out.iter().filter(is_late).map(|each| each.institution.as_str()).collect();
        if !late.is_empty() {
            text += &format!("; not ready: {}", late.join(", "));
        }
        if self.sitting_go_on {
            text += &format!("; {}, so the sitting validators go on", self.failure_reason());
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
                "of the validators of epoch {} this node would hear a weight of {} of {}, which is no quorum: unless the \
                 nodes of {} come back, the chain stands still",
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
        assert!(warning.contains("2 of 4, which is no quorum: unless the nodes of CD, JK come back"), "{warning}");
        let summary = election.summary();
        assert!(summary.ends_with("2 of 4, NO quorum; not heard: CD, JK; not ready: EF"), "{summary}");
        (election.weight_heard, election.is_quorum) = (Whole(3), true);
        assert_eq!(election.warning(), None);
    }
}
