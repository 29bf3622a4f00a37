//! Payments between banks: how many the shared ledger carries in bundles, and how long one takes between private ledgers.
//! Each is compared with signed transfers in the same run. The rate between two core systems is compared with that
//! between private ledgers.

mod bundles;
mod cores;
mod private;

use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::meters;
use super::report::{Report, median, quantile, rounded};
use bundles::{Banks, Carried};
use serde_json::{Value, json};

/// The bundles hold this many times the number of transfers, so that both take equally long if the goal is just reached.
const PAYMENTS_PER_TRANSFER: u32 = 10;

/// Measures both.
pub fn interbank(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let transfers = running.lone(extent.lone);
    let bundles = throughput(&mut running, extent);
    running.founded.network.check_logs();
    // The private ledgers get the machine to themselves, as the lone transfers did.
    drop(running);
    rustix::fs::sync();
    let (payments, rate) = private::payments(extent.lone, gateway_payments_max(extent));
    eprintln!("  {rate:.0} payments/s between private ledgers, on one lane");
    let (transfer, payment) = (quantile(&transfers, 0.5), quantile(&payments, 0.5));
    eprintln!("  a lone payment between private ledgers: {payment:.1} ms; a lone transfer: {transfer:.1} ms (p50)");
    let lone = json!({
        "payments": payments.len(), "payment_p50_ms": rounded(payment, 1),
        "payment_p99_ms": rounded(quantile(&payments, 0.99), 1), "transfer_p50_ms": rounded(transfer, 1),
        "ratio": rounded(payment / transfer, 2),
    });
    report.set(
        "interbank",
        json!({ "bundles": bundles, "lone": lone, "gateway": { "payments_per_second": rate.round() } }),
    );
}

/// Measures only the rate between two private ledgers, and returns it.
pub fn private_gateways(extent: &Extent, report: &mut Report) -> f64 {
    let (_, rate) = private::payments(0, gateway_payments_max(extent));
    eprintln!("  {rate:.0} payments/s between private ledgers, on one lane");
    report.set("private", json!({ "payments_per_second": rate.round() }));
    rate
}

/// Measures the rate between two private ledgers, and then that between two core systems.
pub fn core_gateways(extent: &Extent, report: &mut Report) {
    let private = private_gateways(extent, report);
    rustix::fs::sync();
    let rate = cores::payments(gateway_payments_max(extent));
    eprintln!("  {rate:.0} payments/s between core systems, on one lane: {:.2} times that", rate / private);
    report.set("core", json!({ "payments_per_second": rate.round(), "ratio": rounded(rate / private, 2) }));
}

/// By default, a gateway's load ends by its time limit long before this count.
fn gateway_payments_max(extent: &Extent) -> u64 {
    2 * u64::from(extent.transfers)
}

/// Measures transfers and bundles by turns. Each figure is the median of the rounds.
fn throughput(running: &mut Running, extent: &Extent) -> Value {
    let mut banks = Banks::join(running);
    let round = |_| {
        let transfers = running.rate(extent.transfers, Payees::Everybody).per_second;
        let carried = banks.exchange(running, extent.transfers.saturating_mul(PAYMENTS_PER_TRANSFER));
        let rate = carried.per_second();
        eprintln!("  {rate:.0} payments/s in {} bundles, {:.1} times the transfers", carried.bundles, rate / transfers);
        (transfers, carried)
    };
    let rounds: Vec<(f64, Carried)> = (0..extent.pairs.div_ceil(5)).map(round).collect();
    let figure = |of: fn(&Carried) -> f64| median(rounds.iter().map(|(_, carried)| of(carried)).collect());
    let ratio = median(rounds.iter().map(|(transfers, carried)| carried.per_second() / transfers).collect());
    json!({
        "payments": figure(|carried| carried.payments as f64),
        "payments_per_second": figure(Carried::per_second).round(),
        "transfers_per_second": median(rounds.iter().map(|(transfers, _)| *transfers).collect()).round(),
        "ratio": rounded(ratio, 2),
        "bytes_per_payment": figure(|carried| carried.bytes as f64 / carried.payments as f64).round(),
        "node_cpu_microseconds_per_payment":
            rounded(figure(|carried| carried.node_cpu_seconds * 1e6 / carried.payments as f64), 2),
        "peak_rss_mb": meters::peak_memory(&running.founded.network.nodes),
    })
}
