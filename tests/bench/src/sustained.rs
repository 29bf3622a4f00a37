//! Full load for a long time, on the most accounts, while epochs end and snapshots are written: what grows with the number of
//! transfers does not show in a measurement of seconds.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::found_with;
use super::cases::{Extent, Running};
use super::load::Payees;
use super::meters;
use super::report::{Report, quantile, rounded};
use serde_json::json;
use std::time::Instant;
use syndic_tests::network::processes::Node;

/// In milliseconds; each ends with a snapshot.
const EPOCH: u64 = 180_000;
/// Transfers between two looks at the nodes.
const STRETCH: u32 = 250_000;
/// Look-ups after each stretch.
const LOOK_UPS: u64 = 200;

/// Measures it.
pub fn sustained(extent: &Extent, report: &mut Report) {
    let accounts = *extent.accounts.last().unwrap();
    eprintln!("  founding 4 nodes with {accounts} accounts");
    let founded = found_with(4, accounts, |genesis| genesis.parameters.epoch_length = EPOCH);
    founded.network.nodes.iter().for_each(|node| node.configure("snapshot_every = \"60\""));
    let mut running = Running::start_founded(founded, Payees::Everybody, None);
    let (mut made, mut stretches) = (0, Vec::new());
    while made < extent.sustained {
        let (count, begun) = (STRETCH.min(extent.sustained - made), Instant::now());
        running.pay(count, Payees::Everybody);
        made += count;
        let rate = f64::from(count) / begun.elapsed().as_secs_f64();
        let nodes = &running.founded.network.nodes;
        let (present, peak) = (meters::present_memory(nodes), meters::peak_memory(nodes));
        let look_up = look_up_milliseconds(nodes.first().unwrap());
        eprintln!(
            "  {made} transfers: {rate:.0}/s with their signing; {present} MB, {peak} at most; a look-up takes {look_up:.2} ms"
        );
        stretches.push(json!({
            "transfers": made,
            "signed_and_final_per_second": rate.round(),
            "rss_mb": present,
            "peak_rss_mb": peak,
            "look_up_p50_ms": rounded(look_up, 2),
        }));
    }
    report.set("sustained", stretches.into());
    running.founded.network.check_logs();
}

/// How long a node takes to say that it has not executed a transaction, as it must for each one that a client waits for.
fn look_up_milliseconds(node: &Node) -> f64 {
    let look_up = |number: u64| {
        // Spread over the whole index.
        let id = format!("{:016x}", number.wrapping_mul(0x9e37_79b9_7f4a_7c15)).repeat(4);
        let begun = Instant::now();
        let (_, body) = node.get(&format!("/v1/transactions/{id}")).unwrap();
        assert!(body.contains("unknown"), "{body}");
        begun.elapsed().as_secs_f64() * 1000.0
    };
    let mut times: Vec<f64> = (1..=LOOK_UPS).map(look_up).collect();
    times.sort_by(f64::total_cmp);
    quantile(&times, 0.5)
}
