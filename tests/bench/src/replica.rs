//! What a stalled replica costs its validator: payment latency with no replica, and with one frozen by SIGSTOP.
#![allow(clippy::indexing_slicing, reason = "what this can't do ends the measurement that asked for it")]

use super::cases::{ACCOUNTS, Extent, Running, SMALL};
use super::load::Payees;
use super::report::{Report, median, quantile, rounded};
use serde_json::json;

const VALIDATORS: usize = 4;
/// Transfers a second. At a rate that saturates a slow machine, the wait for the CPU would hide a delayed vote.
const PER_SECOND: f64 = 250.0;

/// Measures both by turns, so that whatever else the machine does meets both.
pub fn stalled(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(VALIDATORS, ACCOUNTS, Payees::Everybody);
    running.asks_only(VALIDATORS);
    let network = &mut running.founded.network;
    // Every validator is an upstream, so that no quorum can leave out the affected ones.
    let upstreams: Vec<String> = (0..VALIDATORS).map(|place| network.as_upstream(place)).collect();
    let replica = network.add_replica(&upstreams);
    network.nodes[..VALIDATORS].iter().for_each(|node| node.serve_replicas(&[&replica]));
    let (mut without, mut with) = (Vec::new(), Vec::new());
    for _ in 0..extent.pairs.div_ceil(3) {
        without.push(running.steady(PER_SECOND, extent.steady_seconds, SMALL));
        // It starts again each time, because an upstream drops a frozen connection within half a minute.
        let network = &mut running.founded.network;
        network.nodes[replica.place].start();
        network.wait_height(network.height());
        let node = &network.nodes[replica.place];
        network.wait("the replica is ready", || node.passes_readiness_probe().then_some(()));
        node.freeze(true);
        with.push(running.steady(PER_SECOND, extent.steady_seconds, SMALL));
        running.founded.network.nodes[replica.place].kill();
    }
    let figure = |rounds: &[Vec<f64>], part| median(rounds.iter().map(|latencies| quantile(latencies, part)).collect());
    let [(without_p50, without_p99), (with_p50, with_p99)] =
        [&without, &with].map(|rounds| (figure(rounds, 0.5), figure(rounds, 0.99)));
    eprintln!("  final after {without_p50:.1} ms with no replica, and after {with_p50:.1} ms with a stalled one (p50)");
    let figures = |p50: f64, p99: f64| json!({ "final_p50_ms": rounded(p50, 1), "final_p99_ms": rounded(p99, 1) });
    let all = json!({
        "without": figures(without_p50, without_p99),
        "stalled": figures(with_p50, with_p99),
        "ratio": rounded(with_p50 / without_p50, 2),
    });
    report.set("replica", all);
    running.founded.network.check_logs();
}
