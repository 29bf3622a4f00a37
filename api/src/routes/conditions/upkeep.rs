//! The conditions of a node's clock, disk, history, certificates and credentials. `syndic-node doctor` judges a stopped node's
//! files with the same functions. Internal to Syndic's crates.

use crate::access::{Access, real_time};
use crate::context::Api;
use std::path::{Path, PathBuf};
use syndic_api_schema::health::HealthCondition;
use syndic_api_schema::health::HealthVerdict::{self, Failed, Unknown, Warning};
use syndic_api_schema::node::NodeRole;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::backfill::{DUPLICATE_WINDOW, Phase};
use syndic_node_core::process::{clock, free_space};
use syndic_service::reports::history_range;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

const DAY: u64 = 24 * 60 * 60 * 1000;
/// Certificates and credentials that expire sooner get a warning.
const EXPIRY_NOTICE: u64 = 21 * DAY;
/// The same for a certificate authority, whose successor must reach every client.
const AUTHORITY_NOTICE: u64 = 90 * DAY;
/// After so many milliseconds an expired credential is no longer reported.
pub(crate) const EXPIRED_SHOWN_FOR: u64 = DAY;
const GIGABYTE: u64 = 1_000_000_000;

pub(super) const RESTORE: &str = "see \"Restore the chain\" in docs/operate/backup-and-restore.md";
pub(super) const RENEW: &str = "renew it, and reload the node";
pub(super) const WRONG_CLOCK: &str = "see \"A wrong clock\" in docs/operate/troubleshooting.md";

pub(super) fn of_running_node(api: &Api, shows_names: bool) -> Vec<HealthCondition> {
    let shared = &*api.shared;
    let mut all = Vec::from_iter(clock_offset(shared));
    all.push(match free_space::free_bytes(&shared.data) {
        Ok(free) => disk(free),
        Err(error) => HealthCondition::new("disk", Unknown, format!("cannot read its size: {error}"), "check the disk"),
    });
    all.extend(noted_damage(&shared.data));
    all.extend(history(shared));
    all.extend(expiries(&api.access, shows_names));
    all
}

/// A replica hears no other member's clock.
fn clock_offset(shared: &NodeContext) -> Option<HealthCondition> {
    if shared.board.is_simulating() || crate::routes::node::role(shared) == NodeRole::Replica {
        return None;
    }
    let Some(offset) = shared.board.measured_clock_offset(clock::now()) else {
        let cause = "no peer's report has arrived quickly enough to compare clocks";
        return Some(HealthCondition::new(
            "clock",
            Unknown,
            cause,
            "check the links, and that NTP synchronises the clock",
        ));
    };
    let (away, tolerated) = (offset.unsigned_abs(), shared.epoch().terms.parameters.clock_drift_max);
    let verdict = match away {
        _ if away <= tolerated / 2 => HealthVerdict::Ok,
        _ if away <= tolerated => Warning,
        _ => Failed,
    };
    let side = if offset < 0 { "behind" } else { "ahead of" };
    let cause = format!("{away} ms {side} the peers' median; validators tolerate {tolerated} ms");
    Some(HealthCondition::new("clock", verdict, cause, "synchronise the clock with NTP"))
}

/// The condition of a disk with so many free bytes.
pub fn disk(free: u64) -> HealthCondition {
    let (verdict, step) = match free {
        _ if free < GIGABYTE / 4 => (Failed, "free some space now"),
        _ if free < 5 * GIGABYTE => (Warning, "add space, or set `keep`"),
        _ => (HealthVerdict::Ok, ""),
    };
    HealthCondition::new("disk", verdict, format!("{:.1} GB free", free as f64 / 1e9), step)
}

/// Where a backup notes the damage that it has found. A repair moves one of the stores aside, and a note with it.
pub fn damage_notes(data: &Path) -> [PathBuf; 2] {
    ["chain", "batches"].map(|store| data.join(store).join("damage-found"))
}

/// The damage that the last backup has found, in files that the node itself may not have read since.
pub fn noted_damage(data: &Path) -> Option<HealthCondition> {
    let [first, second] = damage_notes(data);
    let cause = std::fs::read_to_string(first).ok().filter(|_| second.exists())?;
    Some(HealthCondition::new("damage", Failed, cause, RESTORE).about("backup"))
}

fn history(shared: &NodeContext) -> Vec<HealthCondition> {
    let range = match history_range::read(shared) {
        Ok(range) => range,
        Err(failure) => {
            return vec![HealthCondition::new("history", Unknown, failure.0.detail.clone(), "check the disk")];
        }
    };
    let Some((start, progress)) = range.missing_through.as_ref().zip(range.backfill_text()) else {
        return vec![HealthCondition::ok("history", range.held_text())];
    };
    let (start, head) = (Timestamp::new(start.time.0), Timestamp::new(range.head.time.0));
    let (repair, phase) = (shared.board.backfill.repair(), shared.board.backfill.report().phase);
    let mut lacks = Vec::new();
    if range.has_indexes && head.since(start) < DUPLICATE_WINDOW && !(1..DUPLICATE_WINDOW).contains(&repair.keep) {
        lacks.push(
            "the check for duplicate payments needs five days, so `syndic` refuses payments through this node"
                .to_owned(),
        );
    }
    lacks.extend(repair.lost_after(start, head).map(|after| {
        let from = if after == Timestamp::ZERO { "the genesis".to_owned() } else { utc(after) };
        format!("this node once had the history from {from} on")
    }));
    let step = if matches!(phase, Phase::Fetching | Phase::Executing | Phase::Storing) {
        "wait for the backfill, and keep any old copy of the chain until it ends"
    } else {
        "set `backfill`, or restore a backup, and keep any old copy of the chain; `backfill = \"off\"` gives up the older \
         blocks; see docs/operate/history.md"
    };
    let verdict = if lacks.is_empty() { HealthVerdict::Ok } else { Warning };
    lacks.insert(0, range.held_text());
    let backfill = if phase == Phase::Stuck { Warning } else { HealthVerdict::Ok };
    vec![
        HealthCondition::new("history", verdict, lacks.join("; "), step),
        HealthCondition::new("backfill", backfill, progress, "see docs/operate/history.md"),
    ]
}

/// The conditions of the certificates, their authorities and the credentials.
pub fn expiries(access: &Access, shows_names: bool) -> Vec<HealthCondition> {
    let certificates = access.certificate_expiries().into_iter();
    let certificates =
        certificates.map(|(listener, at)| expiry("certificate", at, EXPIRY_NOTICE, RENEW).about(listener));
    let authorities = access.authority_expiries().into_iter().map(|(authority, at)| {
        let step = match authority {
            "node" => "run `syndic-node renew-ca`, and give the new ca.pem to the clients",
            _ => "replace it, and reload the node",
        };
        expiry("authority", at, AUTHORITY_NOTICE, step).about(authority)
    });
    let mut ending = access.credential_expiries();
    ending.retain(|(_, at)| at.since(real_time()) < EXPIRY_NOTICE && real_time().since(*at) < EXPIRED_SHOWN_FOR);
    let describe = |(name, at): &(String, Timestamp)| {
        format!("{} is valid only until {}", if shows_names { name } else { "a credential" }, utc(*at))
    };
    let cause = Vec::from_iter(ending.iter().map(describe)).join("; ");
    let credentials =
        (!ending.is_empty()).then(|| HealthCondition::new("credential", Warning, cause, "replace and revoke it"));
    certificates.chain(authorities).chain(credentials).collect()
}

fn expiry(name: &str, expires: Timestamp, notice: u64, step: &str) -> HealthCondition {
    match (expires.since(real_time()), utc(expires)) {
        (0, at) => HealthCondition::new(name, Failed, format!("expired at {at}"), step),
        (left, at) if left < notice => HealthCondition::new(name, Warning, format!("expires at {at}"), step),
        (left, at) => HealthCondition::ok(name, format!("valid for {} more days, until {at}", left / DAY)),
    }
}
