//! `syndic institution`: who belongs to the consortium, and what each decides about its own validator.
//!
//! - who gives up a vote key hears first what the others have without it; if that is no quorum, nothing is sent;
//! - another vote key is not registered just before an epoch ends: its node could not say any more that it is ready, and the
//!   validator would have no seat in the next.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::output;
use crate::terminal::showing::key_text;
use clap::{Args, Subcommand};
use serde::Serialize;
use std::path::PathBuf;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::reading;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::election::{ElectionQuery, TrialElection};
use syndic_client::api::families::authority::{SUCCESSORS, Successors};
use syndic_client::api::families::standby::{STANDBYS, StandbyFile, Standbys};
use syndic_client::api::institution::{Institution, InstitutionStatus};
use syndic_client::client::Client;
use syndic_client::genesis_file::InstitutionEntry;
use syndic_types::genesis::Candidate;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Weight;

/// A node that follows the chain has said within so many milliseconds that it is ready with another vote key. In the first half
/// of an epoch there is time enough, however short it is.
const READY_WITHIN: u64 = 10_000;
/// Between two looks at whether the next epoch has begun.
const LOOK_AGAIN: Duration = Duration::from_millis(200);
/// It has after so many, or the chain stands still: then there is nothing to wait for.
const LOOKS_MAX: u32 = 100;

/// Inspect institutions and manage their validator candidacy
#[derive(Debug, Subcommand)]
pub(crate) enum InstitutionCommand {
    /// List all institutions
    List,
    /// Show an institution and its keys
    Show {
        /// Institution code
        institution: String,
    },
    /// Register a validator candidate with a new vote key, or withdraw the candidacy
    #[command(visible_alias = "register-candidate")]
    Stand(Stand),
    /// Register, remove and list standby machines
    #[command(subcommand)]
    Standby(super::standby::StandbyCommand),
    /// Allow gifts to open accounts at this institution for recipients who have none
    Sponsor {
        /// Institution code; its operator key signs
        institution: String,
        /// Number of accounts that gifts may open from now on; 0 allows none
        accounts: u32,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Make a validator eligible for election again after it was jailed for missed proposals
    Unjail {
        /// Institution code; its operator key signs
        institution: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Register a validator candidate with a new vote key, or withdraw the candidacy
#[derive(Debug, Args)]
pub(crate) struct Stand {
    /// Institution code; its operator key signs
    institution: String,
    /// The node's institution.json, which contains the public vote key
    #[arg(long, value_name = "FILE", required_unless_present = "withdraw", conflicts_with = "withdraw")]
    file: Option<PathBuf>,
    /// Withdraw the candidacy
    #[arg(long)]
    withdraw: bool,
    /// With a standby: confirm that the file is from the validator's machine, and not from the standby
    #[arg(long, conflicts_with = "withdraw")]
    validator: bool,
    /// Skip the election dry run and submit despite its warnings
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

/// An institution, with its successor if it has been removed and has one.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    institution: &'a Institution,
    #[serde(skip_serializing_if = "Option::is_none")]
    successor: Option<&'a str>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &InstitutionCommand) -> Result<(), Failure> {
    let client = global.client()?;
    match command {
        InstitutionCommand::List => {
            let list = client.institutions().await?;
            global.answer(&list, || {
                let mut rows = table(["institution", "name", "status", "stake", "node", "validator"]);
                for institution in &list.institutions {
                    rows.add_row([
                        institution.code.clone(),
                        institution.name.clone(),
                        status(institution).to_owned(),
                        institution.stake.to_string(),
                        if institution.node_key.is_some() { "yes" } else { "-" }.to_owned(),
                        standing(institution),
                    ]);
                }
                text(&rows)
            });
            Ok(())
        }
        InstitutionCommand::Show { institution } => {
            let code = parse::<InstitutionCode>("institution", institution)?.to_string();
            let found = client.institutions().await?.institutions.into_iter().find(|other| other.code == code);
            let found = found.ok_or_else(|| Failure::usage(format!("there is no institution {code}")))?;
            let (is_removed, mut successor) = (found.status == InstitutionStatus::Removed, None);
            if is_removed && has_protocol_4(&client).await? {
                let all = client.fetch::<Successors>(SUCCESSORS, &()).await?.successors;
                successor = all.into_iter().find(|each| each.institution == code).map(|each| each.successor);
            }
            let successor = successor.as_deref();
            let line = is_removed.then(|| format!("\nsuccessor      {}", successor.unwrap_or("none")));
            global.answer(&Shown { institution: &found, successor }, || describe(&found) + &line.unwrap_or_default());
            Ok(())
        }
        InstitutionCommand::Sponsor { institution, accounts, signing } => {
            let instruction = Instruction::Sponsor { by: parse("institution", institution)?, accounts: *accounts };
            act(global, &client, signing, &AssetBook::default(), vec![instruction]).await
        }
        InstitutionCommand::Stand(stand) => {
            let by = parse::<InstitutionCode>("institution", &stand.institution)?;
            let candidate = stand.file.as_deref().map(read_candidate).transpose()?.map(|(_, candidate)| candidate);
            note_lost_quorum(global, &client).await;
            if !stand.force {
                if let Some(candidate) = candidate.as_ref().filter(|_| !stand.validator) {
                    check_no_standby(&client, by, candidate).await?;
                }
                look_ahead(global, &client, by, candidate.as_ref()).await?;
            }
            let withdraws = candidate.is_none();
            let instruction = Instruction::Stand { by, candidate };
            act(global, &client, &stand.signing, &AssetBook::default(), vec![instruction]).await?;
            if withdraws {
                note_remaining_duty(global, &client, by).await;
            }
            Ok(())
        }
        InstitutionCommand::Standby(command) => super::standby::run(global, &client, command).await,
        InstitutionCommand::Unjail { institution, signing } => {
            let by = parse::<InstitutionCode>("institution", institution)?;
            note_lost_quorum(global, &client).await;
            note_if_not_jailed(global, &client, by).await;
            act(global, &client, signing, &AssetBook::default(), vec![Instruction::Unjail { by }]).await
        }
    }
}

/// A file does not tell which machine wrote it, and registering the standby's leaves the validator's machine without a key.
async fn check_no_standby(client: &Client, by: InstitutionCode, candidate: &Candidate) -> Result<(), Failure> {
    if !has_protocol_4(client).await? {
        return Ok(());
    }
    let all = client.fetch::<Standbys>(STANDBYS, &()).await?;
    let Some(standby) = all.standbys.iter().find(|each| each.institution.0 == by) else { return Ok(()) };
    if standby.vote_key.0 == candidate.vote_key {
        return Err(Failure::usage(format!(
            "this vote key is already registered for the standby of {by}; nothing was sent"
        ))
        .hint("to make it the candidate, run `syndic-node take-over` on that machine"));
    }
    // A disaster recovery has given this key the seat, so its machine is the validator.
    let vote_key = candidate.vote_key.to_string();
    if client.validators().await?.validators.iter().any(|seat| seat.vote_key == vote_key) {
        return Ok(());
    }
    Err(Failure::usage(format!(
        "{by} has a standby, and this command replaces the validator's vote key; nothing was sent"
    ))
    .hint(format!(
        "pass the standby's file to `syndic institution standby set {by}`; if the file is from the validator's machine, \
         add --validator"
    )))
}

/// A new vote key or an unjail request cannot restore a quorum, because executing it needs one.
async fn note_lost_quorum(global: &GlobalArguments, client: &Client) {
    let Ok(status) = client.status().await else { return };
    let (heard, total) = (Weight::new(status.voting.weight_heard.0), Weight::new(status.voting.weight_total.0));
    // A replica lists no peers, and cannot tell.
    if !global.json && status.problem.is_some() && !status.peers.is_empty() && !heard.is_quorum_of(total) {
        output::note(
            "note:  the node hears no quorum, and this transaction needs one; if validators with a third or more of the \
             weight lost their vote keys or data, see `syndic recovery` and docs/operate/disaster-recovery.md",
        );
    }
}

/// The ledger accepts an unjail request from any candidate, so "done" alone would suggest that it solved a problem.
async fn note_if_not_jailed(global: &GlobalArguments, client: &Client, by: InstitutionCode) {
    let Ok(list) = client.institutions().await else { return };
    if !global.json && list.institutions.iter().any(|each| each.code == by.as_str() && each.jailed_since.is_none()) {
        output::note(format_args!(
            "note:  {by} is not jailed, so this request has no effect; if `syndic candidates` says that it will be jailed, \
             repeat this in the next epoch"
        ));
    }
}

/// Tells a validator that has withdrawn that it keeps its seat for now.
async fn note_remaining_duty(global: &GlobalArguments, client: &Client, by: InstitutionCode) {
    let Ok(list) = client.validators().await else { return };
    if !global.json && list.validators.iter().any(|validator| validator.institution == by.as_str()) {
        output::note(format_args!(
            "note:  {by} remains a validator and votes until epoch {} ends, or longer if no election succeeds; keep its \
             node running until `syndic validators` no longer lists it",
            list.epoch
        ));
    }
}

/// Says what the others have without a validator that gives up its vote key; fails if that is too little.
async fn look_ahead(
    global: &GlobalArguments,
    client: &Client,
    by: InstitutionCode,
    candidate: Option<&Candidate>,
) -> Result<(), Failure> {
    let code = by.to_string();
    let institutions = client.institutions().await?.institutions;
    let given_up = institutions.into_iter().find(|other| other.code == code).and_then(|other| other.vote_key);
    let new = candidate.map(|candidate| candidate.vote_key.to_string());
    if given_up.is_none() || given_up == new {
        return Ok(());
    }
    let named = Some(code.clone());
    let query = match new {
        None => ElectionQuery { withdraws: named, ..ElectionQuery::default() },
        Some(_) => ElectionQuery { renews: named, ..ElectionQuery::default() },
    };
    let election = client.trial_election(&query).await?;
    if let Some(warning) = against(&election, &code, candidate.is_none()) {
        return Err(Failure::usage(warning).hint("resolve this first, or add --force to submit anyway"));
    }
    if !global.json {
        output::note(format_args!("note:  without this validator's current vote key, {}", election.summary()));
        output::note(match candidate {
            Some(_) => {
                "note:  the old vote key is retired; the validator can be elected once its node signals readiness \
                 with the new key"
            }
            None => "note:  to register again, run this command with --file institution.json instead of --withdraw",
        });
    }
    if new.is_some() { wait_for_time(global, client).await } else { Ok(()) }
}

/// Waits for the next epoch if too little is left of this one.
async fn wait_for_time(global: &GlobalArguments, client: &Client) -> Result<(), Failure> {
    let epoch_length = client.parameters().await?.epoch_length.0;
    for look in 0..LOOKS_MAX {
        let status = client.status().await?;
        if leaves_time(epoch_length, status.block_time.0, status.node_time.0) {
            break;
        }
        if look == 0 && !global.json {
            output::note(
                "note:  this epoch is about to end; waiting to register the new key in the next one, so that the \
                 validator misses no votes",
            );
        }
        tokio::time::sleep(LOOK_AGAIN).await;
    }
    Ok(())
}

/// Whether enough is left of an epoch, by the time of the newest block and by the clock: the epoch's last block is the first one
/// that is not before its end.
fn leaves_time(epoch_length: u64, newest_block: u64, now: u64) -> bool {
    let enough = READY_WITHIN.min(epoch_length / 2);
    epoch_length == 0
        || (newest_block / epoch_length == now / epoch_length && epoch_length - now % epoch_length >= enough)
}

/// What speaks against going on without a validator's present vote key.
fn against(election: &TrialElection, code: &str, withdraws: bool) -> Option<String> {
    let sits_on = withdraws && election.validators.iter().any(|validator| validator.institution == code);
    let stays = || {
        format!("{code} would remain a validator because no other candidate can replace it; its node must keep running")
    };
    election.warning().or_else(|| sits_on.then(stays))
}

fn status(institution: &Institution) -> &'static str {
    match institution.status {
        InstitutionStatus::Active => "active",
        InstitutionStatus::Suspended => "suspended",
        InstitutionStatus::Removed => "removed",
    }
}

/// What elections make of it.
fn standing(institution: &Institution) -> String {
    match institution {
        Institution { vote_key: None, .. } => "not a candidate".to_owned(),
        Institution { barred_by: Some(_), .. } => "banned for equivocation".to_owned(),
        Institution { jailed_since: Some(epoch), .. } => format!("jailed since epoch {epoch}"),
        Institution { ready_in: Some(epoch), .. } => format!("ready in epoch {epoch}"),
        Institution { ready_in: None, .. } => "not ready yet".to_owned(),
    }
}

fn describe(institution: &Institution) -> String {
    let none = || "none".to_owned();
    let keys: Vec<String> =
        institution.operator_keys.iter().map(|key| format!("{} (weight {})", key_text(&key.key), key.weight)).collect();
    let mut lines = vec![
        format!("{} \"{}\", {}, stake {}", institution.code, institution.name, status(institution), institution.stake),
        format!("operator keys  {}; threshold {}", keys.join(", "), institution.threshold),
        format!("node key       {}", institution.node_key.clone().unwrap_or_else(none)),
        format!("vote key       {}", institution.vote_key.clone().unwrap_or_else(none)),
        format!("validator      {}", standing(institution)),
        format!(
            "delegates to   {}",
            if institution.approvals.is_empty() { none() } else { institution.approvals.join(", ") }
        ),
    ];
    if let Some(transaction) = &institution.barred_by {
        lines.push(format!("evidence       syndic tx {transaction}"));
    }
    lines.join("\n")
}

/// The institution and the vote key in an institution.json or a standby.json.
pub(super) fn read_candidate(file: &std::path::Path) -> Result<(InstitutionCode, Candidate), Failure> {
    let fault = |reason: String| Failure::usage(format!("{}: {reason}", file.display()));
    let bytes = reading::bytes(file, reading::SMALL_BYTES_MAX).map_err(|error| fault(error.to_string()))?;
    if let Ok(standby) = serde_json::from_slice::<StandbyFile>(&bytes) {
        let registration = standby.registration().map_err(|error| fault(error.to_string()))?;
        return Ok((standby.institution.0, registration.candidate));
    }
    let entry: InstitutionEntry = serde_json::from_slice(&bytes).map_err(|error| {
        fault(error.to_string()).hint("expected an institution.json or standby.json written by `syndic-node`")
    })?;
    let candidate = entry.candidate.ok_or_else(|| {
        fault("no vote key: this file belongs to an observer node".to_owned())
            .hint("run `syndic-node new-vote-key` there")
    })?;
    Ok((parse("code", &entry.code)?, candidate.read("candidate").map_err(|error| fault(error.to_string()))?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::election::Elected;
    use syndic_client::api::number::Whole;

    #[test]
    fn who_would_be_missed_or_has_to_stay_anyway_is_told_so_before_it_gives_up_its_vote_key() {
        let check = |codes: &[&str], heard: u64, withdraws: bool, expected: Option<&str>| {
            let elected =
                |code: &&str| Elected { institution: (*code).to_owned(), weight: Whole(1), is_heard: *code != "CD" };
            let election = TrialElection {
                failure: None,
                epoch: Whole(8),
                validators: codes.iter().map(elected).collect(),
                weight_total: Whole(4),
                weight_heard: Whole(heard),
                is_quorum: heard > 2,
                sitting_go_on: false,
                left_out: Vec::new(),
            };
            let said = against(&election, "AB", withdraws);
            assert_eq!(said.is_some(), expected.is_some(), "{said:?}");
            assert!(said.unwrap_or_default().contains(expected.unwrap_or_default()));
        };
        check(&["CD", "EF", "GH", "JK"], 3, true, None);
        check(&["AB", "CD", "EF", "GH"], 3, false, None);
        check(&["AB", "CD", "EF", "GH"], 3, true, Some("AB would remain a validator"));
        check(&["CD", "EF", "GH", "JK"], 2, true, Some("unless the nodes of CD reconnect"));
    }

    #[test]
    fn another_vote_key_waits_for_the_next_epoch_where_its_node_could_not_say_in_time_that_it_is_ready() {
        let hour = 3_600_000;
        assert!(leaves_time(hour, 2 * hour + 20, 3 * hour - 10_000));
        assert!(!leaves_time(hour, 2 * hour + 20, 3 * hour - 9_999));
        // The last block of the epoch is yet to come, and would take the key in.
        assert!(!leaves_time(hour, 3 * hour - 50, 3 * hour + 1));
        assert!(leaves_time(hour, 3 * hour, 3 * hour + 1));
        // A short epoch, and a chain that has one only.
        assert!(leaves_time(4_000, 8_020, 10_000) && !leaves_time(4_000, 8_020, 10_001));
        assert!(leaves_time(0, 0, hour));
    }
}
