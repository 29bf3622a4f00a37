//! `syndic candidates`: who stands for election, by whose stake, and why somebody would not be elected now.

use crate::context::GlobalArguments;
use serde::Serialize;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::election::{ElectionQuery, LeftOut, TrialElection};
use syndic_client::api::institution::{Institution, InstitutionStatus};
use syndic_client::api::number::Whole;
use syndic_client::api::validator::ValidatorList;

/// A candidate and what stands behind it.
#[derive(Debug, Serialize)]
struct Candidate<'a> {
    institution: &'a str,
    name: &'a str,
    /// The stake of all who approve it and take part; those who approve several share theirs among the elected.
    standing: Whole,
    approved_by: Vec<&'a str>,
    /// What its vote weighs in the present epoch, if it validates.
    #[serde(skip_serializing_if = "Option::is_none")]
    weight: Option<Whole>,
    /// What it would weigh in the next one if the present one ended now, if it would validate.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_weight: Option<Whole>,
    /// Why it would not.
    #[serde(skip_serializing_if = "Option::is_none")]
    left_out: Option<&'a LeftOut>,
}

pub(crate) async fn run(global: &GlobalArguments) -> Result<(), Failure> {
    let client = global.client()?;
    let (institutions, validators) = (client.institutions().await?.institutions, client.validators().await?);
    let election = client.trial_election(&ElectionQuery::default()).await?;
    let candidates = candidates(&institutions, &validators, &election);
    global.answer(&candidates, || describe(&candidates, &election, validators.epoch));
    Ok(())
}

/// The candidates, those with the most stake behind them first.
fn candidates<'a>(
    institutions: &'a [Institution],
    validators: &ValidatorList,
    election: &'a TrialElection,
) -> Vec<Candidate<'a>> {
    let approving = |code: &String| {
        let counts = |other: &&Institution| other.status == InstitutionStatus::Active && other.approvals.contains(code);
        institutions.iter().filter(counts).collect::<Vec<_>>()
    };
    let candidate = |institution: &'a Institution| {
        let (code, by) = (&institution.code, approving(&institution.code));
        let sitting = validators.validators.iter().find(|found| found.institution == *code);
        let elected = election.validators.iter().find(|found| found.institution == *code);
        Candidate {
            institution: code,
            name: &institution.name,
            standing: Whole(by.iter().fold(0u64, |sum, other| sum.saturating_add(other.stake.0))),
            approved_by: by.iter().map(|other| other.code.as_str()).collect(),
            weight: sitting.map(|validator| validator.weight),
            next_weight: elected.map(|validator| validator.weight),
            left_out: election.left_out.iter().find(|found| found.institution == *code),
        }
    };
    let standing = institutions.iter().filter(|institution| institution.vote_key.is_some());
    let mut candidates: Vec<Candidate<'a>> = standing.map(candidate).collect();
    candidates
        .sort_by(|left, right| right.standing.0.cmp(&left.standing.0).then(left.institution.cmp(right.institution)));
    candidates
}

fn describe(candidates: &[Candidate<'_>], election: &TrialElection, epoch: Whole) -> String {
    let mut rows = table(["institution", "name", "backing stake", "delegators", "current weight", "next weight"]);
    let weight = |weight: Option<Whole>| weight.map_or_else(|| "-".to_owned(), |weight| weight.to_string());
    for candidate in candidates {
        rows.add_row([
            candidate.institution.to_owned(),
            candidate.name.to_owned(),
            candidate.standing.to_string(),
            if candidate.approved_by.is_empty() { "none".to_owned() } else { candidate.approved_by.join(", ") },
            weight(candidate.weight),
            weight(candidate.next_weight),
        ]);
    }
    let mut lines = vec![
        format!("epoch {epoch}; the next election uses the stakes and delegations in effect when it is held"),
        text(&rows),
    ];
    if election.sitting_go_on {
        lines.push(format!(
            "an election held now would fail, and the current validator set would remain: {}",
            election.failure_reason()
        ));
    }
    for left_out in candidates.iter().filter_map(|candidate| candidate.left_out) {
        lines.push(format!("{} would not be elected now: {}", left_out.institution, left_out.advice));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::election::LeftOutReason;

    fn institution(code: &str, status: InstitutionStatus, stake: u64, approvals: &[&str]) -> Institution {
        Institution {
            code: code.to_owned(),
            name: format!("Bank {code}"),
            status,
            threshold: 1,
            operator_keys: Vec::new(),
            node_key: None,
            vote_key: Some("key".to_owned()),
            stake: Whole(stake),
            approvals: approvals.iter().map(|code| (*code).to_owned()).collect(),
            ready_in: None,
            protocol: None,
            jailed_since: None,
            barred_by: None,
        }
    }

    #[test]
    fn only_stake_that_elections_count_stands_behind_a_candidate_and_who_is_left_out_knows_why() {
        let institutions = [
            institution("AB", InstitutionStatus::Active, 10, &["AB"]),
            institution("CD", InstitutionStatus::Suspended, 500, &["AB", "CD"]),
        ];
        let validators = ValidatorList {
            epoch: Whole(7),
            digest: String::new(),
            weight_total: Whole(0),
            is_explained: true,
            next_leaders: Vec::new(),
            validators: Vec::new(),
        };
        let advice = "it is suspended".to_owned();
        let election = TrialElection {
            epoch: Whole(8),
            validators: Vec::new(),
            weight_total: Whole(0),
            weight_heard: Whole(0),
            is_quorum: false,
            sitting_go_on: false,
            failure: None,
            left_out: vec![LeftOut { institution: "CD".to_owned(), reason: LeftOutReason::Suspended, advice }],
        };
        let found = candidates(&institutions, &validators, &election);
        let standing = |each: &Candidate<'_>| {
            format!("{} has {} by {}", each.institution, each.standing, each.approved_by.join(" "))
        };
        let standing: Vec<String> = found.iter().map(standing).collect();
        assert_eq!(standing, ["AB has 10 by AB", "CD has 0 by "]);
        let said = describe(&found, &election, validators.epoch);
        assert!(said.ends_with("CD would not be elected now: it is suspended"), "{said}");
    }
}
