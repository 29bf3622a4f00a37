//! The rate of a network whose nodes have `indexes = false`, beside that of a network with the default configuration.

use super::accounts::found;
use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::report::{Report, median, rounded};
use serde_json::json;

/// Measures both by turns, and reports the medians.
pub fn lean(extent: &Extent, report: &mut Report) {
    let founded = found(4, ACCOUNTS);
    founded.network.nodes.iter().for_each(|node| node.configure("indexes = false"));
    let mut lean = (Running::start_founded(founded, Payees::Everybody, None), Vec::new());
    let mut default = (Running::start(4, ACCOUNTS, Payees::Everybody), Vec::new());
    for pair in 0..extent.pairs {
        for is_lean in [pair % 2 == 0, pair % 2 != 0] {
            let (running, rates) = if is_lean { &mut lean } else { &mut default };
            rates.push(running.rate(extent.transfers, Payees::Everybody).per_second);
        }
    }
    let ratio = median(lean.1.iter().zip(&default.1).map(|(lean, default)| lean / default).collect());
    eprintln!("  without indexes: {ratio:.2} of the default rate");
    let (default, lean) = (median(default.1).round(), median(lean.1).round());
    report.set("lean", json!({ "ratio": rounded(ratio, 2), "default_per_second": default, "lean_per_second": lean }));
}
