//! Latency against load: steady rates from a small share of the maximum to most of it.

use super::cases::{ACCOUNTS, Extent, FULL, Running};
use super::load::{Offer, Payees};
use super::report::{Report, quantile, rounded};
use serde_json::{Value, json};

/// The shares of the maximum rate that are offered.
const SHARES: [f64; 7] = [0.02, 0.1, 0.25, 0.4, 0.55, 0.7, 0.85];

fn series(extent: &Extent, offer: Offer, transfers: u32) -> Value {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let all = running.prepare(transfers, Payees::Everybody);
    let most = running.rate_of(&all, offer).per_second;
    let points = SHARES.map(|share| {
        let latencies = running.steady(most * share, extent.steady_seconds / 2, offer);
        let [p50, p99] = [0.5, 0.99].map(|part| rounded(quantile(&latencies, part), 1));
        json!({"per_second": (most * share).round(), "p50_ms": p50, "p99_ms": p99})
    });
    running.founded.network.check_logs();
    json!({"in_request": offer.in_request, "max_per_second": most.round(), "points": points})
}

/// One series for single payments, and one for full requests.
pub fn curve(extent: &Extent, report: &mut Report) {
    let singles = series(extent, Offer { in_request: 1, requests: 256, ..FULL }, extent.transfers / 4);
    report.set("curve", json!([singles, series(extent, FULL, extent.transfers)]));
}
