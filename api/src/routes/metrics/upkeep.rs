//! The metrics of an institution's machines, history, backups and credentials.
//!
//! Every family always has a sample, so that an alert can tell "none" from a node that does not export it.

use super::Page;
use crate::access::{Access, real_time};
use crate::routes::conditions::upkeep::EXPIRED_SHOWN_FOR;
use crate::routes::node;
use prometheus::proto::MetricType;
use syndic_api_schema::health::HealthReport;
use syndic_api_schema::node::{LinkedMachine, Membership, NodeRole};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::backfill::Phase;
use syndic_types::numbers::{Height, Timestamp};

/// The text.
pub(crate) fn render(shared: &NodeContext, access: &Access) -> String {
    let mut page = Page(Vec::new());
    machines(&mut page, shared);
    history(&mut page, shared);
    let seconds = |time: Option<Timestamp>| time.map_or(0, |time| time.get() / 1000);
    page.gauge(
        "backup_last_success_timestamp_seconds",
        "Unix time of the newest block in the last successful backup of this node; 0 if there was none.",
        seconds(syndic_storage::last_backup(&shared.data)),
    );
    let credentials = access.credential_expiries().into_iter().map(|(_, expires)| expires);
    page.gauge(
        "credential_expiry_timestamp_seconds",
        "Unix time at which the next credential expires, or one expired in the last 24 hours; 0 if there is none.",
        seconds(credentials.filter(|expires| real_time().since(*expires) < EXPIRED_SHOWN_FOR).min()),
    );
    page.gauge(
        "tls_ca_expiry_timestamp_seconds",
        "Unix time at which the first of the node's CA and the client CA expires; 0 if there is neither.",
        seconds(access.authority_expiries().into_iter().map(|(_, expires)| expires).min()),
    );
    page.text()
}

/// The text for the node's conditions.
pub(crate) fn render_health(report: &HealthReport) -> String {
    let mut page = Page(Vec::new());
    let help = "Always 1; the labels give a health condition, its subject if it has one, and its present verdict.";
    page.family("condition", MetricType::GAUGE, help);
    for condition in &report.conditions {
        let subject = condition.subject.as_deref().unwrap_or_default();
        page.sample(
            &[("condition", &condition.name), ("subject", subject), ("verdict", condition.verdict.name())],
            1.0,
        );
    }
    page.text()
}

fn machines(page: &mut Page, shared: &NodeContext) {
    let info = node::describe(shared, false);
    page.family("role", MetricType::GAUGE, "1 for the node's current role, 0 for the others.");
    for role in [NodeRole::Validator, NodeRole::Standby, NodeRole::Replica, NodeRole::Observer] {
        page.sample(&[("role", role.name())], u8::from(role == info.role).into());
    }
    let is_jailed = u8::from(info.membership == Membership::Jailed);
    page.gauge("jailed", "1 if the institution's validator is jailed, otherwise 0.", is_jailed);
    let connected = |links: &[LinkedMachine]| links.iter().filter(|link| link.is_connected).count() as u64;
    page.gauge("upstreams_configured", "Upstream nodes of this replica.", info.upstreams.len() as u64);
    page.gauge("upstreams_connected", "Upstream nodes that are connected.", connected(&info.upstreams));
    page.gauge("replicas_configured", "Replicas that may follow this node.", info.replicas.len() as u64);
    page.gauge("replicas_connected", "Replicas that are connected.", connected(&info.replicas));
    let lag = info.replicas.iter().filter_map(|link| link.blocks_behind).map(|blocks| blocks.0).max();
    page.gauge("replica_lag_blocks", "Blocks by which the slowest connected replica is behind.", lag.unwrap_or(0));
    let is_registered = u8::from(info.partner.is_some());
    page.gauge("standby_registered", "1 if the institution has a standby, otherwise 0.", is_registered);
    page.gauge(
        "standby_connected",
        "1 if the validator and its standby are connected to each other, otherwise 0.",
        u8::from(info.partner.is_some_and(|link| link.is_connected)),
    );
}

fn history(page: &mut Page, shared: &NodeContext) {
    if let Ok(origin) = shared.store.history_start() {
        let first = origin.map_or(0, |origin| origin.height.get().saturating_add(1));
        page.gauge("history_first_height", "First block of the node's history; 0 if the history is complete.", first);
    }
    let report = shared.board.backfill.report();
    let executed = report.executed.unwrap_or(Height::ZERO).get();
    page.gauge("backfill_executed_height", "Last block that the running backfill has executed.", executed);
    let is_stuck = u8::from(report.phase == Phase::Stuck);
    page.gauge("backfill_stuck", "1 if the backfill's last attempt failed, otherwise 0.", is_stuck);
}
