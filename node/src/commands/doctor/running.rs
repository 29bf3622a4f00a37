//! The checks that ask the node itself: its state, its role, its institution's standing and its history.

use super::{Doctor, Verdict};
use std::time::Duration;
use syndic_api_schema::history::{HISTORY_RANGE, HistoryRange};
use syndic_api_schema::institution::InstitutionStatus;
use syndic_api_schema::node::{Membership, NODE, NodeInfo};
use syndic_api_schema::status::Status;
use syndic_client::client::{Client, ClientError};
use syndic_node_core::config::{Config, Endpoint};
use syndic_node_core::context::two_machines::{NO_FAILOVER, NO_NODE_KEY};

/// A joining node answers at once, and another program on its port may never answer.
const JOINING_TIMEOUT: Duration = Duration::from_secs(3);
/// How a node in state sync begins every answer.
const JOINING: &str = "the node is joining";
/// What a joining replica says while it has no link.
const NO_UPSTREAM: &str = "no upstream has accepted";
/// How the warning about a damaged store begins.
const DAMAGED: &str = "damaged: ";

fn block_on<T>(work: impl Future<Output = Result<T, String>>) -> Result<T, String> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(|error| error.to_string())?.block_on(work)
}

/// The progress of a state sync, if a joining node answers at an endpoint.
fn joining(endpoint: &Endpoint) -> Option<String> {
    let ask = async {
        let client = Client::new(&endpoint.to_string()).map_err(|error| error.to_string())?;
        let answer = tokio::time::timeout(JOINING_TIMEOUT, client.status()).await.ok();
        Ok(answer.and_then(Result::err).map(|error| error.to_string()))
    };
    block_on(ask).ok().flatten().filter(|text| text.starts_with(JOINING))
}

/// A node of release 0.2.0, which may still run after an upgrade of the binary, serves only the status.
async fn ask(endpoint: &Endpoint) -> Result<(Status, Option<NodeInfo>, Option<HistoryRange>), ClientError> {
    let client = Client::new(&endpoint.to_string())?;
    let mut status = client.status().await?;
    // Suspended and removed members are refused, so no link to them is expected.
    let members = client.institutions().await.map(|list| list.institutions).unwrap_or_default();
    let is_out = |code: &str| members.iter().any(|each| each.code == code && each.status != InstitutionStatus::Active);
    status.peers.retain(|peer| peer.is_connected || !is_out(&peer.institution));
    Ok((status, client.fetch(NODE, &()).await.ok(), client.fetch(HISTORY_RANGE, &()).await.ok()))
}

/// What the running node says of itself, if it answers without a credential.
pub(in crate::commands) fn ask_locally(config: &Config) -> Option<(Status, Option<NodeInfo>)> {
    let local = config.access.api.iter().find(|endpoint| !endpoint.has_tls)?;
    let asked = async { tokio::time::timeout(JOINING_TIMEOUT, ask(local)).await.map_err(|error| error.to_string()) };
    let (status, info, _) = block_on(asked).ok()?.ok()?;
    Some((status, info))
}

/// Whether a node is configured to hold every block.
fn is_archive(config: &Config) -> bool {
    config.setting("begin") == "genesis" && config.keep == 0
}

impl Doctor<'_> {
    pub(super) fn node(&mut self) {
        let config = self.config;
        let local = config.access.api.iter().find(|endpoint| !endpoint.has_tls);
        // A joining node has no chain that it could lock.
        let plain = local.or(config.access.metrics.as_ref().filter(|endpoint| !endpoint.has_tls));
        if let Some(progress) = plain.and_then(joining) {
            self.is_running = true;
            self.is_refused = progress.contains(NO_UPSTREAM);
            return self.add("node", Verdict::Warning, format!("running; {progress}"));
        }
        if !self.is_running && plain.is_none() && self.may_be_joining() {
            self.is_running = true;
            let detail = "it has no chain yet and its port is in use, so it is probably joining: see its log";
            return self.add("node", Verdict::Warning, detail);
        }
        if !self.is_running {
            return self.add("node", Verdict::Ok, "not running, so links are only tested with a TCP connection");
        }
        let Some(local) = local else {
            let detail =
                "running, but its status needs a credential: add a loopback address to `api` for the full checks";
            return self.add("node", Verdict::Warning, detail);
        };
        let (status, info, history) = match block_on(async { ask(local).await.map_err(|error| error.to_string()) }) {
            Ok(answers) => answers,
            Err(error) => return self.add("node", Verdict::Failed, error),
        };
        let running = format!("running, at block {}; {}", status.height, status.voting.reason);
        self.note("node", status.lacks.clone().or(status.problem.clone()).map_or(Ok(running), Err));
        for warning in &status.warnings {
            let is_failure = [NO_FAILOVER, NO_NODE_KEY, DAMAGED].iter().any(|start| warning.starts_with(*start));
            self.add("node", if is_failure { Verdict::Failed } else { Verdict::Warning }, warning);
        }
        info.iter().for_each(|info| self.role(info));
        history.iter().for_each(|history| self.history(history));
        (self.status, self.info) = (Some(status), info);
    }

    fn may_be_joining(&self) -> bool {
        let is_taken = |error: std::io::Error| error.kind() == std::io::ErrorKind::AddrInUse;
        !self.config.data.join("chain").exists() && std::net::TcpListener::bind(self.config.listen).is_err_and(is_taken)
    }

    fn role(&mut self, info: &NodeInfo) {
        self.add("role", Verdict::Ok, info.role.name());
        let verdict = match info.membership {
            Membership::Elected | Membership::Candidate | Membership::NotCandidate => Verdict::Ok,
            Membership::NotAdmitted | Membership::Jailed | Membership::Banned => Verdict::Warning,
            Membership::Suspended | Membership::Removed => Verdict::Failed,
        };
        self.add("membership", verdict, &info.explanation);
        // One upstream is enough, and the check of the node itself fails without any.
        for (role, link) in info.links() {
            let is_behind = link.blocks_behind.is_some_and(|blocks| blocks.0 > self.config.ready.behind);
            let verdict = if link.is_connected && !is_behind { Verdict::Ok } else { Verdict::Warning };
            self.add(role, verdict, link.summary());
        }
    }

    fn history(&mut self, history: &HistoryRange) {
        if history.missing_through.is_some() && is_archive(self.config) {
            let cure = "`begin` and `keep` ask for the full history: set `backfill = \"genesis\"`, and let no peer prune \
                        until it is complete";
            self.add("history", Verdict::Warning, format!("{}; {cure}", history.held_text()));
        } else {
            self.add("history", Verdict::Ok, history.held_text());
        }
        if let Some(text) = history.backfill_text() {
            self.add("backfill", if history.backfill.reason.is_some() { Verdict::Warning } else { Verdict::Ok }, text);
        }
    }
}
