//! The rate over TLS with tokens, beside the plain one on the same nodes. The tokens have a scope and a rate limit, and the access
//! log is written, so every check runs.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::found;
use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::report::{Report, median, rounded};
use serde_json::json;
use std::sync::Arc;
use syndic_client::client::{Client, ClientOptions};

/// Measures both by turns, and reports the medians.
pub fn tls(extent: &Extent, report: &mut Report) {
    let founded = found(4, ACCOUNTS);
    let scope = (0..ACCOUNTS).map(|place| founded.accounts.id(place).to_string()).collect::<Vec<_>>().join(",");
    let (mut urls, mut options, mut authorities) = (Vec::new(), ClientOptions::default(), Vec::new());
    for node in &founded.network.nodes {
        let url = node.add_tls();
        options = options.token(&url, &node.token("bench", &["--role", "submitter", "--scope", &scope])).unwrap();
        authorities.extend(std::fs::read(node.directory.join("tls/ca.pem")).unwrap());
        urls.push(url);
    }
    let secure = Arc::new(Client::with_options(&urls, options.ca(authorities)).unwrap());
    let mut running = Running::start_founded(founded, Payees::Everybody, None);
    let (mut plain, mut protected) = (Vec::new(), Vec::new());
    for pair in 0..extent.pairs {
        // Each goes first as often as the other: the rate drifts as the stores grow.
        for is_protected in [pair % 2 == 0, pair % 2 != 0] {
            running.other_client = is_protected.then(|| secure.clone());
            let rate = running.rate(extent.transfers, Payees::Everybody).per_second;
            if is_protected { &mut protected } else { &mut plain }.push(rate);
        }
    }
    let ratio = median(protected.iter().zip(&plain).map(|(protected, plain)| protected / plain).collect());
    eprintln!("  over TLS with tokens: {ratio:.2} of the plain rate");
    let (plain, protected) = (median(plain).round(), median(protected).round());
    report.set("tls", json!({ "ratio": rounded(ratio, 2), "plain_per_second": plain, "tls_per_second": protected }));
}
