//! The measurements of `scripts/bench`, little of everything: that each runs, and that the one object of JSON says what
//! it must. How fast the machine is, is no test.
#![allow(clippy::unwrap_used, reason = "a test that can't read its measurement has failed")]

use serde_json::Value;
use std::process::Command;
use syndic_tests::network::processes::{Said, programs};

fn positive(object: &Value, name: &str) -> f64 {
    let value = object.get(name).and_then(Value::as_f64).unwrap_or_else(|| panic!("{name} is missing: {object}"));
    assert!(value > 0.0, "{name} is {value}: {object}");
    value
}

fn check_rate(object: &Value) {
    let (rate, ceiling) = (positive(object, "transfers_per_second"), positive(object, "ceiling_per_second"));
    assert!((positive(object, "ceiling_ratio") - rate / ceiling).abs() < 0.01, "{object}");
    for name in ["cpu_seconds_per_thousand", "peak_rss_mb"] {
        positive(object, name);
    }
}

#[test]
#[ignore = "soak"]
fn a_quick_measurement_has_every_figure() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bench"));
    let said = Said::of(command.args(["--quick", "--json"]).env("SYNDIC_BIN", programs())).done().json();
    check_rate(&said);
    for name in ["final_p50_ms", "final_p99_ms", "lone_p50_ms", "stored_bytes_per_thousand"] {
        positive(&said, name);
    }
    ["lean", "tls", "grpc", "mirror", "replica", "core"]
        .iter()
        .for_each(|case| _ = positive(said.get(*case).unwrap(), "ratio"));
    check_rate(said.get("merchant").unwrap());
    let small = said.get("small_requests").unwrap();
    check_rate(small);
    positive(small, "final_p99_ms");
    let dead = said.get("one_dead").unwrap();
    positive(dead, "ratio");
    check_rate(dead.get("with_one_dead").unwrap());
    let rows = |name: &str| said.get(name).and_then(Value::as_array).unwrap();
    assert_eq!((rows("accounts").len(), rows("nodes").len()), (2, 1));
    rows("accounts").iter().chain(rows("nodes")).for_each(check_rate);
    positive(&said, "accounts_ratio");
    positive(rows("singles").last().unwrap(), "final_p50_ms");
    positive(rows("sustained").last().unwrap(), "peak_rss_mb");
    positive(said.get("file").unwrap(), "orders_per_second");
    positive(said.get("contracts").unwrap(), "ratio");
    ["cycle", "dividend"].iter().for_each(|case| assert!(positive(said.get(*case).unwrap(), "payment_max_ms") > 0.0));
    let interbank = said.get("interbank").unwrap();
    ["bundles", "lone"].iter().for_each(|case| _ = positive(interbank.get(*case).unwrap(), "ratio"));
    let links = said.get("links").unwrap();
    check_rate(links.get("rate").unwrap());
    ["well", "slow", "cut"].iter().for_each(|case| assert!(positive(links.get(*case).unwrap(), "final_p99_ms") > 0.0));
}
