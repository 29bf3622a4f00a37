//! What one bad node costs the others: finality under a steady load, as the other three see it, with all well, with one
//! validator's link slow, and with it cut; and how soon a block is final after nobody had a quorum.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::cases::{ACCOUNTS, Extent, Running, SMALL};
use super::load::Payees;
use super::report::{Report, quantile, rounded};
use serde_json::{Value, json};
use std::time::Duration;

/// The other nodes; the last one has the bad link.
const OTHERS: usize = 3;
/// Transfers a second, which a slow machine bears too.
const PER_SECOND: f64 = 1000.0;
/// The same under load: about half of what four nodes and their relays make final on two cores.
const PER_SECOND_UNDER_LOAD: f64 = 2500.0;
const DELAY: Duration = Duration::from_millis(super::goals::DELAY_MILLISECONDS as u64);
/// One-way delays between distant nodes, in milliseconds.
const DISTANCES: [u64; 2] = [50, 150];
/// How many payments come before all else.
const FIRST_PAYMENTS: u32 = 16;
/// How long nobody has a quorum, in seconds.
const OUTAGES: [u64; 2] = [1, 20];

/// Measures it.
pub fn links(extent: &Extent, report: &mut Report) {
    let mut running = Running::start_with_links(OTHERS + 1, ACCOUNTS);
    running.asks_only(OTHERS);
    // Nodes that have just begun are no measure of those that run.
    running.lone(FIRST_PAYMENTS);
    let (well, slow) = well_and_slow(&mut running, PER_SECOND, extent);
    let (well_under_load, slow_under_load) = well_and_slow(&mut running, PER_SECOND_UNDER_LOAD, extent);
    running.links().set_of(OTHERS, |link| link.is_cut = true);
    running.pay_until_missed();
    let cut = [running.steady(PER_SECOND, extent.steady_seconds, SMALL)];
    let cut = figures(&cut, PER_SECOND, "with one validator cut off");
    running.links().mend();
    running.founded.network.wait_ready();
    let outages: Vec<_> = OUTAGES.iter().map(|seconds| after_outage(&mut running, *seconds)).collect();
    let rate = running.rate(extent.transfers.min(5_000), Payees::Everybody).json();
    let under_load = json!({ "well": well_under_load, "slow": slow_under_load });
    let all = json!({
        "well": well, "slow": slow, "cut": cut, "under_load": under_load, "after_outages": outages, "rate": rate,
    });
    report.set("links", all);
    running.founded.network.check_logs();
}

/// Latencies and the rate of four nodes that are all far from each other.
pub fn distant(extent: &Extent, report: &mut Report) {
    let mut running = Running::start_with_links(4, ACCOUNTS);
    let measure = |delay: u64| {
        running.links().set_all(|link| link.delay = Duration::from_millis(delay));
        let lone = quantile(&running.lone(FIRST_PAYMENTS), 0.5);
        let steady = [running.steady(PER_SECOND, extent.steady_seconds, SMALL)];
        let steady = figures(&steady, PER_SECOND, &format!("with {delay} ms one way (lone payments {lone:.0} ms)"));
        let rate = running.rate(extent.transfers, Payees::Everybody).json();
        json!({ "one_way_ms": delay, "lone_p50_ms": rounded(lone, 1), "steady": steady, "rate": rate })
    };
    report.set("distant", json!(DISTANCES.map(measure)));
    running.founded.network.check_logs();
}

/// Latencies with all well and with one slow validator, by turns: whatever else the machine does meets both.
fn well_and_slow(running: &mut Running, per_second: f64, extent: &Extent) -> (Value, Value) {
    let (mut well, mut slow) = (Vec::new(), Vec::new());
    for _ in 0..extent.pairs.div_ceil(3) {
        well.push(running.steady(per_second, extent.steady_seconds, SMALL));
        running.links().set_of(OTHERS, |link| link.delay = DELAY);
        slow.push(running.steady(per_second, extent.steady_seconds, SMALL));
        running.links().set_of(OTHERS, |link| link.delay = Duration::ZERO);
        // What is still on the slow link must not count against those who are well.
        running.lone(FIRST_PAYMENTS);
    }
    (figures(&well, per_second, "with all well"), figures(&slow, per_second, "with one validator 300 ms away"))
}

/// The medians over some rounds of latencies.
fn figures(rounds: &[Vec<f64>], per_second: f64, what: &str) -> Value {
    let [p50, p99] = [0.5, 0.99].map(|part| {
        let mut each: Vec<f64> = rounds.iter().map(|latencies| quantile(latencies, part)).collect();
        each.sort_by(f64::total_cmp);
        each
    });
    let (each, p50, p99) = (&p99, quantile(&p50, 0.5), quantile(&p99, 0.5));
    eprintln!("  {what}, {per_second} a second: final after {p50:.1} ms (p50), {p99:.1} ms (p99, of {each:.0?})");
    json!({ "final_p50_ms": rounded(p50, 1), "final_p99_ms": rounded(p99, 1) })
}

/// Parts the nodes into halves and pays once, which nobody can order; gives how long it takes until that payment is final
/// after they have met again.
fn after_outage(running: &mut Running, seconds: u64) -> Value {
    running.links().part(|node| node % 2);
    let took = running.pay_in_outage(Duration::from_secs(seconds)).as_millis();
    eprintln!("  after {seconds} s without a quorum: a payment of that time is final after {took} ms");
    json!({ "outage_seconds": seconds, "first_final_after_ms": took })
}
