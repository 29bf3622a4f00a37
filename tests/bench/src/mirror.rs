//! How fast the bridge fills an empty PostgreSQL mirror, beside the rate at which the ledger made those transfers.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::meters::peak_memory_of;
use super::report::{Report, median, rounded};
use serde_json::json;
use std::os::unix::fs::PermissionsExt;
use std::process::{Child, Command};
use std::time::{Duration, Instant};
use syndic_tests::network::ports;
use syndic_tests::network::processes::{Said, programs, until};
use syndic_tests::network::shell::checkout;

const PATIENCE: Duration = Duration::from_secs(600);

/// PostgreSQL and the bridge, which end with this.
struct Services {
    directory: tempfile::TempDir,
    bridge: Option<Child>,
}

impl Services {
    fn postgres(&self, command: &str) -> Command {
        let mut script = Command::new(checkout().join("scripts/services.sh"));
        script.arg(command).arg(self.directory.path().join("postgres"));
        script
    }
}

impl Drop for Services {
    fn drop(&mut self) {
        self.bridge.iter_mut().for_each(|bridge| _ = bridge.kill().and_then(|()| bridge.wait()));
        Said::of(&mut self.postgres("postgres-stop"));
    }
}

/// Makes transfers at the full rate, then starts the bridge and times it until it has written all their postings.
pub fn mirror(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let rates = (0..extent.pairs).map(|_| running.rate(extent.transfers, Payees::Everybody).per_second);
    let (ledger, transfers) = (median(rates.collect()), u64::from(extent.pairs) * u64::from(extent.transfers));
    let mut services = Services { directory: tempfile::tempdir().unwrap(), bridge: None };
    // Under root, the server runs as another user.
    std::fs::set_permissions(services.directory.path(), PermissionsExt::from_mode(0o755)).unwrap();
    let url = Said::of(services.postgres("postgres-start").arg(ports::lease().to_string())).done().out;
    let (node, metrics) =
        (running.founded.network.nodes.first().unwrap().url(), format!("127.0.0.1:{}", ports::lease()));
    let config = services.directory.path().join("bridge.toml");
    let text =
        format!("nodes = [{node:?}]\nmetrics = {metrics:?}\n[[postgres]]\nname = 'mirror'\nurl = {:?}", url.trim());
    std::fs::write(&config, text).unwrap();

    let (begun, mut command) = (Instant::now(), Command::new(programs().join("syndic-bridge")));
    let bridge = services.bridge.insert(command.arg("run").arg("--config").arg(config).spawn().unwrap()).id();
    let http = reqwest::Client::builder().no_proxy().build().unwrap();
    let postings = || {
        let page = running
            .runtime
            .block_on(async { http.get(format!("http://{metrics}/metrics")).send().await?.text().await });
        page.ok()?
            .lines()
            .find_map(|line| line.strip_prefix("syndic_bridge_delivered_total{sink=\"mirror\"} ")?.parse::<u64>().ok())
    };
    // The transfers that warmed the network up come first, and take time without counting.
    let wanted = 2 * (transfers + u64::from(super::cases::WARM_UP));
    until(PATIENCE, || postings().filter(|written| *written >= wanted)).unwrap();
    let (rate, memory) = (transfers as f64 / begun.elapsed().as_secs_f64(), peak_memory_of(bridge));
    eprintln!(
        "  the mirror caught up at {rate:.0} transfers a second, {:.2} of the ledger's rate, in {memory} MB",
        rate / ledger
    );
    report.set(
        "mirror",
        json!({
            "transfers": transfers, "transfers_per_second": rate.round(), "ledger_per_second": ledger.round(),
            "ratio": rounded(rate / ledger, 2), "peak_rss_mb": memory,
        }),
    );
}
