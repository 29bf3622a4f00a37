//! The one list of conditions by which a node's health is judged. The readiness probe, the metrics, the pages, `syndic status`
//! and `syndic-node doctor` all show it.
//!
//! - A condition that could not be checked is `unknown`, and one that does not apply is absent. Neither is ever `ok`.
//! - `docs/reference/health-conditions.md` lists every name.

pub(crate) mod links;
pub mod upkeep;
mod voting;

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::health::HealthVerdict::{Failed, Warning};
use syndic_api_schema::health::{HEALTH, HealthCondition, HealthReport};
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::context::health::presence;
use syndic_node_core::mempool::invalid_batches;
use syndic_node_core::process::clock;
use syndic_node_core::process::status::Health;
use syndic_service::access::caller::{Caller, Role};

const TROUBLESHOOTING: &str = "see docs/operate/troubleshooting.md";

/// Returns the node's judgement of its own health.
///
/// The condition `node` is `ok` exactly if the readiness probe passes. Only an operator is shown addresses and the names of
/// credentials.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HEALTH,
    tag = "node",
    responses((status = 200, description = "The conditions, each with its verdict.", body = HealthReport), Problems)
))]
pub(crate) async fn get_health(State(api): State<Arc<Api>>, caller: Caller) -> Json<HealthReport> {
    Json(judge(&api, caller.role == Some(Role::Operator)))
}

pub(crate) fn judge(api: &Api, is_operator: bool) -> HealthReport {
    let (shared, now) = (&*api.shared, clock::now());
    let (info, neighbours) = (super::node::describe(shared, is_operator), presence::neighbours(shared, now));
    let voting = super::status::voting(shared, &Health::of(shared), &neighbours);
    let mut all = vec![node(api, &voting.reason)];
    all.extend(voting::conditions(shared, &info, &voting, &neighbours));
    all.extend(links::of_members(shared, &info, &neighbours, is_operator));
    all.extend(links::of_own_machines(shared, &info, is_operator));
    all.extend(upkeep::of_running_node(api, is_operator));
    all.extend(shared.board.findings().iter().filter_map(|(key, text)| of_finding(key, text)));
    all.extend(evidence(shared));
    HealthReport::of(all)
}

fn node(api: &Api, activity: &str) -> HealthCondition {
    let shared = &*api.shared;
    let Err(failure) = super::health::readiness(api) else {
        return HealthCondition::ok("node", format!("running, at block {}; {activity}", shared.store.head().height));
    };
    let is_broken = shared.board.lack().is_some()
        || Stale::of(shared).is_some()
        || shared.node_key_fault().is_some()
        || shared.data_fault() != shared.board.backfill.awaited();
    if is_broken {
        return HealthCondition::new("node", Failed, failure.0.detail.clone(), TROUBLESHOOTING);
    }
    let cause = format!("not ready yet: {}", failure.0.detail);
    HealthCondition::new("node", Warning, cause, "wait, and send payments to another node meanwhile")
}

/// The condition for a finding of the health monitor; `None` if another condition covers it.
fn of_finding(key: &str, text: &str) -> Option<HealthCondition> {
    let (kind, subject) = key.split_once(" of ").map_or((key, None), |(kind, subject)| (kind, Some(subject)));
    let (name, verdict, next_step) = match kind {
        "stalled" | "no upstream" | "no peers" | "chain time" | "halt" | "no quorum" | "clock" | "history" => {
            return None;
        }
        "damage" => ("damage", Failed, upkeep::RESTORE),
        "failover" => ("failover", Failed, "see docs/operate/standby.md"),
        "node key" => ("node-key", Failed, "see \"Rotate the node key\" in docs/operate/keys.md"),
        "bank store" => ("bank-store", Failed, "see docs/operate/bank-store.md"),
        "certificate" => ("certificate", Failed, upkeep::RENEW),
        "links" => ("relaying", Warning, "ask those members to run `syndic-node doctor`"),
        "standby links" => ("standby-links", Warning, "see docs/operate/standby.md"),
        "duplicate" => ("duplicate", Warning, "if nobody has started a copy, rotate the node key"),
        "clock jump" => ("clock-jump", Warning, upkeep::WRONG_CLOCK),
        "chain time ahead" => ("chain-time", Warning, "see docs/operate/disaster-recovery.md"),
        "reveal chain" => ("reveal-chain", Warning, "agree on new vote keys with the other members"),
        "signature backend" => ("signature-backend", Warning, "change the setting, and restart the node"),
        "reload" => ("reload", Warning, "correct it, run `syndic-node check-config`, and reload again"),
        "restart" => ("restart", Warning, "run `syndic-node doctor --if-stopped`, and then restart the node"),
        "credentials" => ("credentials-file", Warning, "repair the file, or restore it from the key backup"),
        "gateway" => ("gateway", Warning, "see docs/operate/gateway.md"),
        "oidc" => ("oidc", Warning, "see docs/operate/remote-access.md"),
        other => (other, Warning, TROUBLESHOOTING),
    };
    let condition = HealthCondition::new(&name.replace(' ', "-"), verdict, text, next_step);
    Some(match subject {
        Some(subject) => condition.about(subject),
        None => condition,
    })
}

fn evidence(shared: &NodeContext) -> impl Iterator<Item = HealthCondition> {
    invalid_batches::authors(&shared.data).into_iter().map(|code| {
        let step = format!("in the data directory, run `syndic evidence check invalid-batches/{code}.batch`");
        HealthCondition::new("evidence", Warning, format!("the node of {code} signed an invalid batch"), &step)
            .about(code)
    })
}
