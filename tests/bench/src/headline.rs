//! The figures by which releases and other ledgers are compared, in about a minute.

use super::cases::{ACCOUNTS, Extent, FULL, Running, SMALL};
use super::file;
use super::load::{Offer, Payees, prepare_keyed};
use super::report::{Report, quantile, rounded};
use serde_json::json;

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    quantile(&values, 0.5)
}

/// Single payments, one payer's file, and transfers with and without idempotency keys by turns.
pub fn headline(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let [at_100, at_300] = [100.0, 300.0]
        .map(|rate| median(running.steady(rate, extent.steady_seconds / 2, Offer { in_request: 1, ..SMALL })));
    let (mut plain, mut ratios) = (Vec::new(), Vec::new());
    for round in 0..extent.rounds {
        let rate = running.rate(extent.transfers, Payees::Everybody).per_second;
        let keyed = prepare_keyed(&running.founded, extent.transfers, round);
        plain.push(rate);
        ratios.push(running.rate_of(&keyed, FULL).per_second / rate);
    }
    running.founded.network.check_logs();
    drop(running);
    // A node's first duplicate check indexes its history, which is not the file's cost.
    let orders = file::rate_of_one_payer(&Running::start(4, ACCOUNTS, Payees::Everybody), extent.orders);
    report.set(
        "headline",
        json!({
            "transfers_per_second": median(plain).round(),
            "keyed_ratio": rounded(median(ratios), 2),
            "orders_per_second": orders.round(),
            "p50_ms_at_100": rounded(at_100, 1),
            "p50_ms_at_300": rounded(at_300, 1),
        }),
    );
}
