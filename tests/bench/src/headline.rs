//! The figures by which releases and other ledgers are compared, in about three minutes.

use super::cases::{ACCOUNTS, Extent, FULL, Running, SMALL};
use super::file;
use super::load::{Offer, Payees, prepare_keyed};
use super::report::{Report, quantile, rounded};
use serde_json::{Value, json};
use syndic_client::submission::now;
use syndic_types::dated_keys::KeyDate;

/// One payment in each request, as fast as they become final.
const SINGLES: Offer = Offer { in_request: 1, requests: 256, ..FULL };

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    quantile(&values, 0.5)
}

/// The payment that users send: alone, with a key, and on the largest ledger.
fn real_payments(extent: &Extent) -> Value {
    let accounts = extent.accounts.iter().copied().max().unwrap_or(ACCOUNTS);
    let mut running = Running::start(4, accounts, Payees::Everybody);
    let steady = prepare_keyed(&running.founded, 300 * extent.steady_seconds / 2, 0, None);
    let at_300 = median(running.steady_of(&steady, 300.0, SINGLES));
    let all = prepare_keyed(&running.founded, extent.transfers / 4, 1, None);
    let per_second = running.rate_of(&all, SINGLES).per_second;
    running.founded.network.check_logs();
    json!({"accounts": accounts, "per_second": per_second.round(), "p50_ms_at_300": rounded(at_300, 1)})
}

/// Single payments, one payer's file, and transfers without a key, with a plain one and with a dated one by turns.
pub fn headline(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let [at_100, at_300] = [100.0, 300.0]
        .map(|rate| median(running.steady(rate, extent.steady_seconds / 2, Offer { in_request: 1, ..SMALL })));
    let (mut plain, mut keyed, mut dated, mut singles) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for round in 0..extent.rounds {
        let rate = running.rate(extent.transfers, Payees::Everybody).per_second;
        plain.push(rate);
        for (ratios, date) in [(&mut keyed, None), (&mut dated, Some(KeyDate::of(now())))] {
            let transfers = prepare_keyed(&running.founded, extent.transfers, round, date);
            ratios.push(running.rate_of(&transfers, FULL).per_second / rate);
        }
        let alone = running.prepare(extent.transfers / 4, Payees::Everybody);
        singles.push(running.rate_of(&alone, SINGLES).per_second / rate);
    }
    running.founded.network.check_logs();
    drop(running);
    // A node's first duplicate check indexes its history, which is not the file's cost.
    let orders = file::rate_of_one_payer(&Running::start(4, ACCOUNTS, Payees::Everybody), extent.orders);
    report.set(
        "headline",
        json!({
            "transfers_per_second": median(plain).round(),
            "keyed_ratio": rounded(median(keyed), 2),
            "dated_ratio": rounded(median(dated), 2),
            "singles_ratio": rounded(median(singles), 2),
            "orders_per_second": orders.round(),
            "p50_ms_at_100": rounded(at_100, 1),
            "p50_ms_at_300": rounded(at_300, 1),
            "single_keyed": real_payments(extent),
        }),
    );
}
