//! `syndic-node doctor`: shows the running node's conditions, and checks what it needs from its machine, whether it runs or not.

pub(super) mod asking;
mod bank_store;
mod key_files;
mod stopped;

use super::init::network_file::lacked_node_key;
use crate::output::say;
use serde::Serialize;
use std::io::Write;
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_api::access::{Access, real_time};
use syndic_api::conditions;
use syndic_api_schema::health::{HealthCondition, HealthVerdict as Verdict};
use syndic_api_schema::if_stopped::by_role;
use syndic_api_schema::node::NodeRole;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::journal::{check_place, check_present};
use syndic_node_core::process::backfill::DUPLICATE_WINDOW;
use syndic_node_core::process::free_space::free_bytes;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::ChainStore;
use syndic_types::time_text::utc;

/// The check of a separate journal volume, which needs little space.
const JOURNAL_DISK: &str = "journal disk";
/// Every vote waits for a durable write, so a slower disk slows the chain.
const SLOW_SYNC: Duration = Duration::from_millis(50);
const NOT_ANSWERING: &str = "the data directory is in use, but not by a node of this release";

#[derive(Serialize)]
struct Finding {
    check: String,
    result: Verdict,
    /// The cause, and what to do.
    detail: String,
    /// Absent from the checks that only this command makes.
    #[serde(skip_serializing_if = "Option::is_none")]
    condition: Option<HealthCondition>,
}

struct Doctor<'a> {
    config: &'a Config,
    is_running: bool,
    /// Known once the running node has a chain.
    role: Option<NodeRole>,
    findings: Vec<Finding>,
}

/// Prints a line for each check, or one JSON object.
///
/// # Errors
/// A check failed. A warning is no error, and neither is a check that a stopped node does not allow.
pub fn execute(config: &Config, is_json: bool) -> Result<(), RunError> {
    examine(config).report(is_json)
}

/// The same, but every check must be `ok`. Internal to Syndic's crates.
///
/// # Errors
/// One is not.
#[doc(hidden)]
pub fn execute_strictly(config: &Config, is_json: bool) -> Result<(), RunError> {
    let doctor = examine(config);
    doctor.report(is_json)?;
    match doctor.findings.iter().filter(|finding| finding.result != Verdict::Ok).count() {
        0 => Ok(()),
        count => Err(said(format!("{count} check(s) are not ok"))),
    }
}

fn examine(config: &Config) -> Doctor<'_> {
    let answer = asking::ask(&config.data);
    let is_running = answer.is_some() || ChainStore::is_in_use(&config.data);
    let role = answer.as_ref().and_then(|answer| answer.as_ref().ok()?.node.as_ref()).map(|node| node.role);
    let mut doctor = Doctor { config, is_running, role, findings: Vec::new() };
    let identity = Identity::read(config);
    doctor.note("configuration", identity.as_ref().map(|identity| format!("chain {}", identity.set.chain())));
    if let Ok(identity) = &identity
        && let Err(error) = check_present(config, identity)
    {
        doctor.add("vote journal", Verdict::Failed, error.to_string());
    }
    if let Some(lack) = identity.as_ref().ok().and_then(|identity| lacked_node_key(config, identity)) {
        doctor.add("node key", Verdict::Warning, lack);
    }
    role.inspect(|role| doctor.add("role", Verdict::Ok, role.name()));
    let node = |verdict, cause: &str, step: &str| vec![HealthCondition::new("node", verdict, cause, step)];
    let has_answered = matches!(answer, Some(Ok(_)));
    let conditions = match answer {
        Some(Ok(answer)) => answer.health.conditions,
        Some(Err(cause)) => node(Verdict::Failed, &cause, "check its log, its disk and its load"),
        None if is_running => {
            node(Verdict::Unknown, NOT_ANSWERING, "use `syndic status`, and restart the node after an upgrade")
        }
        None => node(
            Verdict::Unknown,
            "not running, so this machine does not vote",
            "start it, and run this command again; if it has stopped by itself, its log says why",
        ),
    };
    conditions.into_iter().for_each(|condition| doctor.show(condition));
    doctor.ports();
    doctor.clock(identity.as_ref().ok());
    doctor.disks();
    doctor.indexes();
    doctor.certificates();
    doctor.key_files();
    doctor.bank_store();
    if !has_answered {
        conditions::noted_damage(&config.data).into_iter().for_each(|damage| doctor.show(damage));
        doctor.probe_links(identity.as_ref().ok());
    }
    if let Some(identity) = identity.as_ref().ok().filter(|_| config.is_replica()) {
        let detail = format!("{}, which each upstream must list in `replicas`", identity.node_key.public());
        doctor.add("replica key", Verdict::Ok, detail);
    }
    doctor
}

/// Says whether the other validators keep a quorum without this machine. Internal to Syndic's crates.
///
/// # Errors
/// They do not, or the node cannot tell.
#[doc(hidden)]
pub fn if_stopped(config: &Config, is_json: bool) -> Result<(), RunError> {
    let cannot_tell = |reason: &str| said(format!("cannot tell whether the quorum needs this machine: {reason}"));
    let answer = asking::ask(&config.data).unwrap_or_else(|| {
        Err(match ChainStore::is_in_use(&config.data) {
            true => format!("{NOT_ANSWERING}; use `syndic status --if-stopped` with this machine's own API"),
            false => "its node is not running".to_owned(),
        })
    });
    let answer = answer.map_err(|reason| cannot_tell(&reason))?;
    let (json, text, is_safe) = match answer.node.and_then(|node| by_role(config.institution.as_str(), &node)) {
        Some((json, text)) => (json, text, true),
        None => {
            let left = answer.if_stopped.map_err(|reason| cannot_tell(&reason))?;
            (serde_json::json!(left), left.text(), left.is_quorum)
        }
    };
    say!("{}", if is_json { json.to_string() } else { text });
    if is_safe { Ok(()) } else { Err(said("the quorum needs this machine")) }
}

impl Doctor<'_> {
    fn report(&self, is_json: bool) -> Result<(), RunError> {
        let count = |verdict| self.findings.iter().filter(|finding| finding.result == verdict).count();
        let (failed, unknown, warnings) = (count(Verdict::Failed), count(Verdict::Unknown), count(Verdict::Warning));
        if is_json {
            let verdict = self.findings.iter().map(|finding| finding.result).max();
            say!(
                "{}",
                serde_json::json!({"is_healthy": failed + unknown == 0, "verdict": verdict, "checks": self.findings})
            );
        } else {
            for Finding { check, result, detail, condition } in &self.findings {
                let (cause, step) =
                    condition.as_ref().map_or((detail, None), |own| (&own.cause, own.next_step.as_ref()));
                say!("{:<8} {check:<20} {cause}", result.label());
                step.inspect(|step| say!("{:<29} next: {step}", ""));
            }
            let unknown = if unknown == 0 { String::new() } else { format!(", {unknown} could not be made") };
            say!("\n{} checks: {failed} failed, {warnings} with a warning{unknown}", self.findings.len());
        }
        if failed == 0 { Ok(()) } else { Err(said(format!("{failed} check(s) failed"))) }
    }

    fn add(&mut self, check: impl Into<String>, result: Verdict, detail: impl Into<String>) {
        self.findings.push(Finding { check: check.into(), result, detail: detail.into(), condition: None });
    }

    /// Adds a condition, under the name that programs know its check by.
    fn show(&mut self, condition: HealthCondition) {
        let check = match (condition.name.as_str(), &condition.subject, self.role) {
            ("link", Some(code), _) => format!("link to {code}"),
            ("certificate", Some(listener), _) => format!("certificate `{listener}`"),
            ("authority", Some(authority), _) => format!("{authority} CA"),
            ("partner", _, Some(NodeRole::Standby)) => "validator".to_owned(),
            ("partner", _, Some(NodeRole::Validator)) => "standby".to_owned(),
            (
                name @ ("seat" | "membership" | "quorum" | "partner" | "upstream" | "replica" | "clock" | "disk"
                | "history" | "backfill" | "credential"),
                ..,
            ) => name.to_owned(),
            _ => "node".to_owned(),
        };
        let detail =
            Vec::from_iter([condition.cause.as_str()].into_iter().chain(condition.next_step.as_deref())).join("; ");
        self.findings.push(Finding { check, result: condition.verdict, detail, condition: Some(condition) });
    }

    fn has(&self, check: &str) -> bool {
        self.findings.iter().any(|finding| finding.check == check)
    }

    fn note(&mut self, check: impl Into<String>, found: Result<String, impl ToString>) {
        match found {
            Ok(detail) => self.add(check, Verdict::Ok, detail),
            Err(error) => self.add(check, Verdict::Failed, error.to_string()),
        }
    }

    fn ports(&mut self) {
        if let Err(error) = super::check_config::check_listeners(self.config) {
            self.add("ports", Verdict::Failed, error.to_string());
        }
        for (key, address) in super::check_config::listeners(self.config) {
            // No connection is made: the node would log it as a stranger's.
            let found = match (TcpListener::bind(address), self.is_running) {
                (Ok(_), false) => Ok(format!("{address} is free")),
                // The node opens its stores before it listens.
                (Ok(_), true) if self.role.is_none() => continue,
                (Ok(_), true) => Err(format!("nothing listens on {address}: restart the node if `{key}` was changed")),
                (Err(error), true) if error.kind() == std::io::ErrorKind::AddrInUse => {
                    Ok(format!("{address} is listening"))
                }
                (Err(error), true) if error.kind() == std::io::ErrorKind::PermissionDenied => {
                    TcpStream::connect(address)
                        .map(|_| format!("{address} is listening"))
                        .map_err(|error| format!("{address}: {error}"))
                }
                (Err(error), _) => Err(format!("cannot listen on {address}: {error}")),
            };
            self.note(format!("port `{key}`"), found);
        }
        super::check_config::unreachable_listener(self.config)
            .inspect(|text| self.add("advertise", Verdict::Warning, text));
    }

    fn clock(&mut self, identity: Option<&Identity>) {
        let Some(genesis) = identity.map(|identity| &identity.genesis).filter(|_| !self.has("clock")) else { return };
        let allowed = genesis.parameters.clock_drift_max;
        let now = utc(real_time());
        let asked =
            std::process::Command::new("timedatectl").args(["show", "--value", "-p", "NTPSynchronized"]).output();
        if genesis.created.since(real_time()) > allowed {
            let detail = format!(
                "it shows {now}, which is before the genesis ({}): synchronise it with NTP",
                utc(genesis.created)
            );
            self.add("clock", Verdict::Failed, detail);
        } else if asked.is_ok_and(|output| output.stdout.starts_with(b"yes")) {
            self.add("clock", Verdict::Ok, format!("{now}, synchronised by NTP"));
        } else {
            self.add("clock", Verdict::Warning, format!("{now}; neither NTP nor a peer confirms it"));
        }
    }

    fn disks(&mut self) {
        let (config, journal) = (self.config, self.config.journal_directory());
        self.disk("disk", &config.data);
        if (1..DUPLICATE_WINDOW / 1000).contains(&config.keep) {
            let detail = "`keep` is less than five days, which the check for duplicate payments needs: raise it if \
                          `syndic` pays through this node";
            self.add("retention", Verdict::Warning, detail);
        }
        if journal != config.data && !config.observe && !config.is_replica() {
            match check_place(config) {
                Ok(()) => self.disk(JOURNAL_DISK, &journal),
                Err(error) => self.add(JOURNAL_DISK, Verdict::Failed, error.to_string()),
            }
        }
    }

    fn indexes(&mut self) {
        match (self.config.has_indexes(), ChainStore::lacks_indexes(&self.config.data)) {
            (true, Ok(true)) => {
                let detail =
                    "the chain has none, so the node refuses to start: set `indexes = false`, or fetch the chain again";
                self.add("indexes", Verdict::Failed, detail);
            }
            (false, Ok(true)) => self.add("indexes", Verdict::Ok, "off; clients need another node for histories"),
            (false, Ok(false)) => self.add("indexes", Verdict::Warning, "the next start disables them permanently"),
            _ => {}
        }
    }

    fn disk(&mut self, check: &str, data: &Path) {
        // An observer has no data directory before its first start.
        let directory = data.ancestors().find(|path| path.exists()).unwrap_or(Path::new("."));
        let probe = directory.join(format!("doctor-probe-{}", std::process::id()));
        let measure = || {
            let (mut file, mut times) = (std::fs::File::create_new(&probe)?, Vec::new());
            for _ in 0..9 {
                let begun = Instant::now();
                file.write_all(&[0; 4096]).and_then(|()| file.sync_data())?;
                times.push(begun.elapsed());
            }
            times.sort();
            Ok::<_, std::io::Error>((free_bytes(directory)?, times.get(4).copied().unwrap_or_default()))
        };
        let measured = measure();
        let _ = std::fs::remove_file(&probe);
        let (free, sync) = match measured {
            Ok(measured) => measured,
            Err(error) => {
                return self.add(check, Verdict::Failed, format!("cannot write in {}: {error}", directory.display()));
            }
        };
        let mut space = conditions::disk(free);
        if check == JOURNAL_DISK {
            space.verdict = if space.verdict == Verdict::Failed { Verdict::Failed } else { Verdict::Ok };
            let advice = if space.verdict == Verdict::Failed { ": free some space now" } else { "" };
            self.add(check, space.verdict, space.cause + advice);
        } else if !self.has(check) {
            self.show(space);
        }
        let detail = format!("a durable write takes {:.1} ms", sync.as_secs_f64() * 1e3);
        if sync > SLOW_SYNC {
            self.add(format!("{check} speed"), Verdict::Warning, detail + ": every vote waits for one, so use an SSD");
        } else {
            self.add(format!("{check} speed"), Verdict::Ok, detail);
        }
    }

    fn certificates(&mut self) {
        let access = match Access::load_for(self.config) {
            Ok(access) => access,
            Err(error) => return self.add("access", Verdict::Failed, error.to_string()),
        };
        if let Err(error) = access.load_names(self.config) {
            self.add("customer names", Verdict::Failed, error.to_string());
        }
        // A running node has judged what it serves, and the files count only if the next reload would make that worse.
        for condition in conditions::expiries(&access, true) {
            let mut shown = self.findings.iter().filter_map(|finding| finding.condition.as_ref());
            let is_covered = |own: &HealthCondition| {
                (&own.name, &own.subject) == (&condition.name, &condition.subject) && own.verdict >= condition.verdict
            };
            if !shown.any(is_covered) {
                self.show(condition);
            }
        }
    }
}
