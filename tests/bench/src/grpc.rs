//! The rate of transfers over gRPC streams, beside that of HTTP batches on the same nodes.
//!
//! A stream also returns every outcome, which an HTTP batch does not.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::found;
use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::report::{Report, median, rounded};
use serde_json::json;
use syndic_tests::network::ports;

/// Measures both by turns, and reports the medians.
pub fn grpc(extent: &Extent, report: &mut Report) {
    let founded = found(4, ACCOUNTS);
    let mut urls = Vec::new();
    for node in &founded.network.nodes {
        urls.push(format!("http://127.0.0.1:{}", ports::lease()));
        node.configure(&format!("grpc = {:?}", urls.last().unwrap()));
    }
    let mut running = Running::start_founded(founded, Payees::Everybody, None);
    let (mut http, mut grpc) = (Vec::new(), Vec::new());
    for pair in 0..extent.pairs {
        // Each goes first as often as the other: the rate drifts as the stores grow.
        for is_grpc in [pair % 2 == 0, pair % 2 != 0] {
            running.grpc_urls = if is_grpc { urls.clone() } else { Vec::new() };
            let rate = running.rate(extent.transfers, Payees::Everybody).per_second;
            if is_grpc { &mut grpc } else { &mut http }.push(rate);
        }
    }
    let ratio = median(grpc.iter().zip(&http).map(|(grpc, http)| grpc / http).collect());
    eprintln!("  over gRPC: {ratio:.2} of the rate over HTTP");
    let (http, grpc) = (median(http).round(), median(grpc).round());
    report.set("grpc", json!({ "ratio": rounded(ratio, 2), "http_per_second": http, "grpc_per_second": grpc }));
}
