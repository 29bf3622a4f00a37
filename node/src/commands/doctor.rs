//! `syndic-node doctor`: checks what a node needs from its machine and its network, whether it runs or not.

mod bank_store;
mod key_files;
pub(super) mod running;

use crate::output::say;
use serde::Serialize;
use std::io::Write;
use std::net::{SocketAddr, TcpListener, TcpStream, ToSocketAddrs};
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_api::access::{Access, credentials, real_time};
use syndic_api_schema::node::{Membership, NodeInfo};
use syndic_api_schema::status::Status;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::journal::{check_place, check_present};
use syndic_node_core::process::free_space::free_bytes;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::ChainStore;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
const DAY: u64 = 24 * 60 * 60 * 1000;
/// Certificates and credentials that expire sooner get a warning.
const EXPIRY_NOTICE: u64 = 21 * DAY;
/// `syndic` compares a new payment with those of this period, and pays nothing if it cannot.
const DUPLICATE_WINDOW: u64 = 5 * DAY;
const GIGABYTE: u64 = 1_000_000_000;
/// The check of a separate journal volume, which needs little space.
const JOURNAL_DISK: &str = "journal disk";
/// Every vote waits for a durable write, so a slower disk slows the chain.
const SLOW_SYNC: Duration = Duration::from_millis(50);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Verdict {
    Ok,
    Warning,
    Failed,
}

#[derive(Serialize)]
struct Finding {
    check: String,
    result: Verdict,
    detail: String,
}

struct Doctor<'a> {
    config: &'a Config,
    is_running: bool,
    /// Whether a joining replica says that no upstream accepts it.
    is_refused: bool,
    status: Option<Status>,
    info: Option<NodeInfo>,
    findings: Vec<Finding>,
}

/// Prints a line for each check, or one JSON object.
///
/// # Errors
/// A check failed. Warnings are no error.
pub fn execute(config: &Config, is_json: bool) -> Result<(), RunError> {
    let is_running = ChainStore::is_in_use(&config.data);
    let mut doctor = Doctor { config, is_running, is_refused: false, status: None, info: None, findings: Vec::new() };
    let identity = Identity::read(config);
    doctor.note("configuration", identity.as_ref().map(|identity| format!("chain {}", identity.set.chain())));
    if let Ok(identity) = &identity
        && let Err(error) = check_present(config, identity)
    {
        doctor.add("vote journal", Verdict::Failed, error.to_string());
    }
    doctor.node();
    doctor.ports();
    doctor.clock(identity.as_ref().ok());
    doctor.disks();
    doctor.indexes();
    doctor.certificates();
    doctor.key_files();
    doctor.bank_store();
    doctor.links(identity.as_ref().ok());
    let count = |verdict| doctor.findings.iter().filter(|finding| finding.result == verdict).count();
    let (failed, warnings) = (count(Verdict::Failed), count(Verdict::Warning));
    if is_json {
        say!("{}", serde_json::json!({"is_healthy": failed == 0, "checks": doctor.findings}));
    } else {
        for Finding { check, result, detail } in &doctor.findings {
            let result = match result {
                Verdict::Ok => "ok",
                Verdict::Warning => "warning",
                Verdict::Failed => "FAILED",
            };
            say!("{result:<8} {check:<20} {detail}");
        }
        say!("\n{} checks: {failed} failed, {warnings} with a warning", doctor.findings.len());
    }
    if failed == 0 { Ok(()) } else { Err(said(format!("{failed} check(s) failed"))) }
}

impl Doctor<'_> {
    fn add(&mut self, check: impl Into<String>, result: Verdict, detail: impl Into<String>) {
        self.findings.push(Finding { check: check.into(), result, detail: detail.into() });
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
    }

    fn clock(&mut self, identity: Option<&Identity>) {
        let Some(genesis) = identity.map(|identity| &identity.genesis) else { return };
        let allowed = genesis.parameters.clock_drift_max;
        if let Some(offset) = self.status.as_ref().and_then(|status| status.clock_offset_milliseconds) {
            let (away, side) = (u64::from(offset.unsigned_abs()), if offset < 0 { "behind" } else { "ahead of" });
            let detail = format!("{away} ms {side} the peers' median; validators tolerate {allowed} ms");
            return match away {
                _ if away <= allowed / 2 => self.add("clock", Verdict::Ok, detail),
                _ if away <= allowed => self.add("clock", Verdict::Warning, detail + ": synchronise it with NTP"),
                _ => self.add("clock", Verdict::Failed, detail + ": synchronise it with NTP"),
            };
        }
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
        let detail =
            format!("{:.1} GB free; a durable write takes {:.1} ms", free as f64 / 1e9, sync.as_secs_f64() * 1e3);
        match free {
            _ if free < GIGABYTE / 4 => self.add(check, Verdict::Failed, detail + ": free some space now"),
            _ if free < 5 * GIGABYTE && check != JOURNAL_DISK => {
                self.add(check, Verdict::Warning, detail + ": add space, or set `keep`")
            }
            _ if sync > SLOW_SYNC => {
                self.add(check, Verdict::Warning, detail + ": every vote waits for one, so use an SSD")
            }
            _ => self.add(check, Verdict::Ok, detail),
        }
    }

    fn certificates(&mut self) {
        let config = &self.config.access;
        match Access::load_for(self.config) {
            Ok(access) => {
                if let Err(error) = access.load_names(self.config) {
                    self.add("customer names", Verdict::Failed, error.to_string());
                }
                for (listener, expires) in access.certificate_expiries() {
                    self.expiry(format!("certificate `{listener}`"), expires, "renew it, and reload the node");
                }
                for (authority, expires) in access.authority_expiries() {
                    let cure = match authority {
                        "node" => "run `syndic-node renew-ca`, and give the new ca.pem to the clients",
                        _ => "replace it, and reload the node",
                    };
                    self.expiry(format!("{authority} CA"), expires, cure);
                }
            }
            Err(error) => return self.add("access", Verdict::Failed, error.to_string()),
        }
        if !config.is_protected() {
            return;
        }
        for credential in credentials::read(&config.credentials).unwrap_or_default() {
            let until = Timestamp::new(credential.expires.0);
            if until.since(real_time()) < EXPIRY_NOTICE {
                let detail = format!("{} is valid only until {}: replace and revoke it", credential.name, utc(until));
                self.add("credential", Verdict::Warning, detail);
            }
        }
    }

    fn expiry(&mut self, check: String, expires: Timestamp, cure: &str) {
        match (expires.since(real_time()), utc(expires)) {
            (0, at) => self.add(check, Verdict::Failed, format!("expired at {at}: {cure}")),
            (..EXPIRY_NOTICE, at) => self.add(check, Verdict::Warning, format!("expires at {at}: {cure}")),
            (left, at) => self.add(check, Verdict::Ok, format!("valid for {} more days, until {at}", left / DAY)),
        }
    }

    fn links(&mut self, identity: Option<&Identity>) {
        let config = self.config;
        if config.is_replica() {
            return self.upstreams(identity);
        }
        // The other members refuse such a node, so no firewall is to blame.
        if self.info.as_ref().is_some_and(|info| matches!(info.membership, Membership::Suspended | Membership::Removed))
        {
            return;
        }
        let members: std::collections::BTreeMap<String, Option<bool>> = match &self.status {
            Some(status) => {
                status.peers.iter().map(|peer| (peer.institution.clone(), Some(peer.is_connected))).collect()
            }
            None => {
                let founders = identity.iter().flat_map(|identity| &identity.genesis.institutions);
                let codes = founders.filter(|member| member.node_key.is_some()).map(|member| &member.code);
                let others = codes.chain(config.peers.keys()).filter(|code| **code != config.institution);
                others.map(|code| (code.to_string(), None)).collect()
            }
        };
        let found: Vec<_> = std::thread::scope(|scope| {
            let probes =
                members.iter().map(|(code, is_connected)| scope.spawn(move || link(config, code, *is_connected)));
            probes.collect::<Vec<_>>().into_iter().filter_map(|probe| probe.join().ok()).collect()
        });
        self.findings.extend(found);
    }

    /// Probes the upstreams that a replica has not reported as connected.
    fn upstreams(&mut self, identity: Option<&Identity>) {
        if let Some(identity) = identity {
            let detail = format!("{}, which each upstream must list in `replicas`", identity.node_key.public());
            self.add("replica key", Verdict::Ok, detail);
        }
        let is_link_down = self.is_refused || self.info.is_some();
        let links = self.info.iter().flat_map(|info| &info.upstreams);
        let connected: Vec<String> = links.filter(|link| link.is_connected).map(|link| link.key.clone()).collect();
        let failure = if connected.is_empty() { Verdict::Failed } else { Verdict::Warning };
        for upstream in self.config.upstreams().iter().filter(|peer| !connected.contains(&peer.key.to_string())) {
            match upstream.addresses.iter().map(|address| reach(address)).reduce(Result::or) {
                Some(Ok(address)) if is_link_down => {
                    let detail = format!(
                        "not connected, although {address} accepts connections: check that its key is {}, and that its \
                         `replicas` setting lists this replica's key; this node's log names any other key that answers",
                        upstream.key
                    );
                    self.add("upstream", failure, detail);
                }
                Some(Ok(address)) => {
                    self.add(
                        "upstream",
                        Verdict::Ok,
                        format!("{address} accepts connections; the keys were not tested"),
                    );
                }
                Some(Err(reason)) => {
                    self.add("upstream", failure, format!("{reason}; check that its node runs, and the firewalls"));
                }
                None => {}
            }
        }
    }
}

/// The link to a member, of which the running node may have said whether it is up.
fn link(config: &Config, code: &str, is_connected: Option<bool>) -> Finding {
    let addresses = code.parse().ok().and_then(|code| config.peers.get(&code)).map_or(&[][..], Vec::as_slice);
    let tried =
        addresses.iter().filter(|_| is_connected != Some(true)).map(|address| reach(address)).reduce(Result::or);
    let (result, detail) = match (is_connected, tried) {
        (Some(true), _) => (Verdict::Ok, "connected".to_owned()),
        (None, Some(Ok(address))) => (Verdict::Ok, format!("{address} accepts connections")),
        (Some(false), Some(Ok(address))) => {
            let causes = "it may be another program, or have another genesis or node key; see the node's log";
            (Verdict::Failed, format!("not connected, although {address} accepts connections: {causes}"))
        }
        (None, Some(Err(reason))) => {
            let cure =
                "check that its node runs, and the firewalls; if it is no longer a member, delete it from `peers`";
            (Verdict::Failed, format!("{reason}; {cure}"))
        }
        (_, Some(Err(reason))) => (Verdict::Failed, format!("{reason}; check that its node runs, and the firewalls")),
        (None, None) => (Verdict::Warning, "`peers` has no address for it, so it must connect to this node".to_owned()),
        (Some(false), None) => (Verdict::Failed, "not connected: check that its node runs, and the firewalls; `peers` has no address for it, so this node's log \
             names the published one that it dials, if there is one".to_owned()),
    };
    Finding { check: format!("link to {code}"), result, detail }
}

fn reach(address: &str) -> Result<&str, String> {
    let resolved: Vec<SocketAddr> =
        address.to_socket_addrs().map_err(|error| format!("cannot resolve {address}: {error}"))?.collect();
    let mut reason = "it has no IP address".to_owned();
    for candidate in resolved {
        match TcpStream::connect_timeout(&candidate, CONNECT_TIMEOUT) {
            Ok(_) => return Ok(address),
            Err(error) => reason = error.to_string(),
        }
    }
    Err(format!("cannot connect to {address}: {reason}"))
}
