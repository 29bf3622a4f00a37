//! `syndic status`: the state of a node on one screen, and why it votes or does not.

use crate::context::GlobalArguments;
use clap::Args;
use serde::Serialize;
use serde::de::DeserializeOwned;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::election::ElectionQuery;
use syndic_client::api::health::{HEALTH, HealthReport, HealthVerdict};
use syndic_client::api::history::{HISTORY_RANGE, HistoryRange};
use syndic_client::api::if_stopped::{IfStopped, by_role};
use syndic_client::api::network::{NETWORK, NetworkReport};
use syndic_client::api::node::{Membership, NODE, NodeInfo, NodeRole};
use syndic_client::api::number::Whole;
use syndic_client::api::status::{ProtocolReport, Status, ViewOutcome, VotingState};
use syndic_client::client::{Client, ClientError};
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;

/// The JSON has all parts of the disk.
const DISK_PARTS_SHOWN: usize = 4;

/// Show a node's status, including whether it is voting and why
#[derive(Debug, Args)]
pub(crate) struct StatusCommand {
    /// Only report whether the other validators keep a quorum if the node that answers stops; exit status 1 if they do not.
    /// Behind a load balancer, use `syndic-node doctor --if-stopped` on the machine instead
    #[arg(long)]
    if_stopped: bool,
}

/// The status, with the parts that older nodes and the public listener do not serve.
#[derive(Serialize)]
struct Report {
    #[serde(flatten)]
    status: Status,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<NodeInfo>,
    #[serde(skip_serializing_if = "Option::is_none")]
    history: Option<HistoryRange>,
    #[serde(skip_serializing_if = "Option::is_none")]
    network: Option<NetworkReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    health: Option<HealthReport>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &StatusCommand) -> Result<(), Failure> {
    let client = global.client()?.accepting_stale();
    let status = client.status().await?;
    let node: Option<NodeInfo> = optional(&client, &status, NODE).await?;
    if command.if_stopped {
        if let Some((mut answer, text)) = node.and_then(|node| by_role(&status.institution, &node)) {
            // A load balancer or a list of nodes may have led to another machine than the one that is meant.
            let warning = format!(
                "this answer is about the machine that answered at {}, and says nothing about the validator of {}: run \
                 `syndic-node doctor --if-stopped` on the machine that you will stop",
                client.node(),
                status.institution
            );
            eprintln!("warning: {warning}");
            answer.as_object_mut().map(|fields| fields.insert("warning".to_owned(), warning.into()));
            global.answer(&answer, || text.clone());
            return Ok(());
        }
        let left = if_stopped(&client, &status).await?;
        global.answer(&left, || left.text());
        return if left.is_quorum { Ok(()) } else { Err(Failure::reported(Exit::Refused)) };
    }
    let history = optional(&client, &status, HISTORY_RANGE).await?;
    let network = optional(&client, &status, NETWORK).await?;
    let health = optional(&client, &status, HEALTH).await?;
    let report = Report { status, node, history, network, health };
    global.answer(&report, || screen(&report, client.node()));
    Ok(())
}

/// What is left of a quorum if the client's node stops.
pub(crate) async fn if_stopped(client: &Client, status: &Status) -> Result<IfStopped, ClientError> {
    let election = match client.trial_election(&ElectionQuery::default()).await {
        Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => None,
        answer => Some(answer?),
    };
    Ok(IfStopped::of(status, &client.validators().await?, election.as_ref()))
}

/// The answer of a route that older nodes or replicas lack, and that visitors may not call.
async fn optional<T: DeserializeOwned>(client: &Client, status: &Status, route: &str) -> Result<Option<T>, Failure> {
    if status.credential.is_none() {
        return Ok(None);
    }
    match client.fetch(route, &()).await {
        Ok(answer) => Ok(Some(answer)),
        Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

fn screen(report: &Report, node: &str) -> String {
    let status = &report.status;
    let is_replica = report.node.as_ref().is_some_and(|node| node.role == NodeRole::Replica);
    let mut lines = vec![
        format!("{} of {} at {node}, version {}", status.institution, status.name, status.version),
        format!("health     {}", health_text(report)),
        format!("chain      {}", status.chain),
        format!(
            "height     {} executed, {} final, {} attested; epoch {}, view {}",
            status.height, status.final_height, status.attested_height, status.epoch, status.view
        ),
        format!("block      {} at {}", status.block, utc(Timestamp::new(status.block_time.0))),
        format!("state root {}", status.state_root),
        format!("protocol   {}", protocol_text(&status.protocol)),
        format!("voting     {}: {}", voting_text(status.voting.state, report.node.as_ref()), status.voting.reason),
        format!("synced     {}", synced_text(status)),
        format!("clock      {}", clock_text(status.clock_offset_milliseconds)),
    ];
    if !is_replica {
        lines.extend([
            format!(
                "vote key   {}; last vote in view {}",
                status.voting.vote_key.as_deref().unwrap_or("none"),
                or_dash(status.voting.last_vote_view)
            ),
            format!(
                "weight     {} of {} reachable, including this node; a quorum needs more than two thirds",
                status.voting.weight_heard, status.voting.weight_total
            ),
        ]);
    }
    lines.extend(report.network.as_ref().map(|network| format!("failures   {}", failures_text(network))));
    if let Some(node) = &report.node {
        lines.push(format!("role       {}", node.role.name()));
        lines.push(format!("member     {}", node.explanation));
        lines.extend(node.links().into_iter().map(|(role, link)| format!("{role:<10} {}", link.summary())));
    }
    if let Some(history) = &report.history {
        lines.push(format!("history    {}", history.held_text()));
        lines.extend(history.backfill_text().map(|text| format!("backfill   {text}")));
    }
    lines.extend(findings(report));
    if !is_replica {
        lines.extend([String::new(), peers_text(status, report.network.as_ref()), String::new(), views_text(status)]);
    }
    let queues = status.queues.iter().map(|queue| format!("{} {}/{}", queue.name, queue.length, queue.limit));
    lines.push(format!("\nqueues     {}", joined(queues.collect())));
    let mut largest = Vec::from_iter(status.disk.iter().filter(|part| part.bytes.0 > 0));
    largest.sort_by_key(|part| std::cmp::Reverse(part.bytes.0));
    let disk = largest.iter().take(DISK_PARTS_SHOWN).map(|part| format!("{} {}", part.part, mebibytes(part.bytes)));
    let free = status.disk_free_bytes.map(|free| format!("; {} free", mebibytes(free))).unwrap_or_default();
    let used = Whole(status.disk.iter().fold(0, |sum: u64, part| sum.saturating_add(part.bytes.0)));
    lines.push(format!("disk       {} used{free}; largest: {}", mebibytes(used), joined(disk.collect())));
    lines.push(format!(
        "state      {}",
        state_text(status.state_entries.0, status.state_entries_max.0, status.protocol.in_force)
    ));
    lines.join("\n")
}

fn health_text(report: &Report) -> &'static str {
    match report.health.as_ref().map(|health| health.verdict) {
        None => "unknown: this listener does not report it",
        Some(HealthVerdict::Ok) => "ok",
        Some(HealthVerdict::Warning) => "warning: see below",
        Some(HealthVerdict::Failed) => "FAILED: see below",
        Some(_) => "unknown: see below",
    }
}

/// The lines for what needs attention.
fn findings(report: &Report) -> Vec<String> {
    let Some(health) = &report.health else {
        let Status { warnings, invalid_batches_of, .. } = &report.status;
        let evidence =
            invalid_batches_of.iter().map(|code| format!("evidence   the node of {code} signed an invalid batch"));
        return warnings.iter().map(|warning| format!("warning    {warning}")).chain(evidence).collect();
    };
    let lines = health.conditions.iter().filter_map(|condition| {
        let (name, step) = (&condition.name, condition.next_step.as_ref()?);
        // A machine's key begins the cause too.
        let subject = condition.subject.as_ref().filter(|subject| !condition.cause.starts_with(subject.as_str()));
        let subject = subject.map(|subject| format!(" {subject}")).unwrap_or_default();
        Some(format!("{:<10} {name}{subject}: {}\n           next: {step}", condition.verdict.label(), condition.cause))
    });
    lines.collect()
}

/// How full the state is, and from nine tenths on what to do.
fn state_text(entries: u64, most: u64, protocol: u32) -> String {
    if syndic_types::protocol::ProtocolConfig::for_version(protocol).state_quotas {
        return format!("{entries} entries; each institution may add {most} a day");
    }
    let is_nearly_full = entries >= most.saturating_sub(most / 10);
    let advice = if is_nearly_full {
        " - NEARLY FULL: make sure that all nodes have enough memory, then propose a larger `state_entries_max` \
         (syndic proposal create --set)"
    } else {
        ""
    };
    format!("{entries} of {most} entries{advice}")
}

fn protocol_text(protocol: &ProtocolReport) -> String {
    let mut text = format!("version {}", protocol.in_force);
    if let Some(wanted) = protocol.wanted {
        let time = protocol.wanted_time.map(|time| format!(", not before {}", utc(Timestamp::new(time.0))));
        let epoch = protocol.wanted_from.map(|epoch| format!(" from epoch {epoch}{}", time.unwrap_or_default()));
        text += &format!(
            "; upgrade to version {wanted} scheduled{}, once an election succeeds among candidates that support it \
             (see `syndic candidates`)",
            epoch.unwrap_or_default()
        );
        if wanted > protocol.known {
            text += &format!(" - THIS NODE ONLY SUPPORTS VERSIONS UP TO {}: INSTALL A NEWER RELEASE", protocol.known);
        }
        if !protocol.lacking.is_empty() {
            text += &format!("; support not yet reported by: {}", protocol.lacking.join(", "));
        }
    }
    text
}

fn voting_text(state: VotingState, node: Option<&NodeInfo>) -> &'static str {
    match (state, node.map(|node| (node.role, node.membership))) {
        (VotingState::Voting, _) => "yes",
        (VotingState::NotVoting, _) => "NO",
        (_, Some((NodeRole::Replica, _))) => "no (replica)",
        (_, Some((_, Membership::Jailed))) => "NO (jailed)",
        (_, Some((_, Membership::Banned))) => "NO (banned)",
        (_, Some((_, Membership::Suspended))) => "NO (suspended)",
        (_, Some((_, Membership::Removed))) => "NO (removed)",
        (_, Some((NodeRole::Standby, _))) => "no (standby)",
        (VotingState::Observer, _) => "no (observer)",
    }
}

fn synced_text(status: &Status) -> String {
    match status.lacks.as_ref().or(status.problem.as_ref()) {
        Some(lack) => format!("NO: {lack}"),
        None if status.is_synced => "yes".to_owned(),
        None => "no, catching up".to_owned(),
    }
}

fn clock_text(offset: Option<i32>) -> String {
    match offset {
        None => "unknown: no timely report of a peer to compare with".to_owned(),
        Some(offset) if offset >= 0 => format!("{offset} ms ahead of the peers' median"),
        Some(offset) => format!("{} ms behind the peers' median", offset.unsigned_abs()),
    }
}

fn failures_text(network: &NetworkReport) -> String {
    match network.failures_tolerated {
        _ if network.is_simulated => "none are possible: this process signs for all validators".to_owned(),
        _ if !network.is_quorum => "this node reaches no quorum".to_owned(),
        0 => "the chain can halt if one more validator fails".to_owned(),
        1 => "the chain continues if any one more validator fails".to_owned(),
        count => format!("the chain continues if any {count} more validators fail"),
    }
}

fn peers_text(status: &Status, network: Option<&NetworkReport>) -> String {
    let mut rows = table(["peer", "connected", "validator", "height", "clock offset ms", "address", "round trip ms"]);
    for peer in &status.peers {
        let link = network.and_then(|network| network.members.iter().find(|link| link.institution == peer.institution));
        let round_trip = link.and_then(|link| link.round_trip_microseconds);
        rows.add_row([
            peer.institution.clone(),
            yes_no(peer.is_connected).to_owned(),
            yes_no(peer.is_validator).to_owned(),
            or_dash(peer.height),
            peer.clock_offset_milliseconds.map_or_else(|| "-".to_owned(), |offset| offset.to_string()),
            peer.address.clone().unwrap_or_else(|| "-".to_owned()),
            round_trip.map_or_else(|| "-".to_owned(), |time| format!("{}.{}", time.0 / 1000, time.0 % 1000 / 100)),
        ]);
    }
    text(&rows)
}

fn views_text(status: &Status) -> String {
    let mut rows = table(["view", "leader", "outcome", "missing votes"]);
    for view in status.views.iter().take(8) {
        let outcome = match view.outcome {
            ViewOutcome::Open => "open",
            ViewOutcome::Notarized => "notarized",
            ViewOutcome::Finalized => "finalized",
            ViewOutcome::Nullified => "NULLIFIED",
        };
        let missing = if view.missing.is_empty() { "none".to_owned() } else { view.missing.join(" ") };
        rows.add_row([view.view.to_string(), view.leader.clone(), outcome.to_owned(), missing]);
    }
    text(&rows)
}

const fn yes_no(is_true: bool) -> &'static str {
    if is_true { "yes" } else { "NO" }
}

fn or_dash(number: Option<Whole>) -> String {
    number.map_or_else(|| "-".to_owned(), |number| number.to_string())
}

fn mebibytes(bytes: Whole) -> String {
    let tenths = bytes.0 / (1024 * 1024 / 10);
    format!("{}.{} MiB", tenths / 10, tenths % 10)
}

fn joined(parts: Vec<String>) -> String {
    if parts.is_empty() { "-".to_owned() } else { parts.join(", ") }
}
