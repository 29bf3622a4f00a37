//! How a store's rate and memory change over millions of payments with order ids, with and without indexes.

use super::blocks::{Load, Node};
use crate::cases::ACCOUNTS;
use crate::meters;
use crate::report::{median, rounded};
use serde_json::{Map, Value, json};
use std::path::Path;
use syndic_storage::ChainStore;
use syndic_types::genesis::Genesis;

/// Rate and memory are reported so many times during the payments.
const STRETCHES: u32 = 10;
/// Afterwards the old stores and new ones take so many turns, because a machine's speed drifts.
const TURNS: u32 = 7;

pub(super) fn measure(directory: &Path, genesis: &Genesis, orders: u32) -> Map<String, Value> {
    let open = |name: &str| Node::open(&directory.join(name), genesis, ACCOUNTS);
    for name in ["lean", "lean-new"] {
        ChainStore::switch_off_indexes(&directory.join(name), genesis.chain()).unwrap();
    }
    let [default, lean] = ["small", "lean"].map(|name| stretches(&open(name), orders));
    // Only one store is open at a time, so that its compactions do not slow the others.
    let turn = |_| {
        let rates = ["new", "small", "lean", "lean-new"].map(|name| open(name).pay(orders / 100, Load::Orders));
        eprintln!("  new, old, old without indexes and new without indexes: {rates:.0?} a second");
        rates
    };
    let turns: Vec<_> = (0..TURNS).map(turn).collect();
    let ratio = |of: fn([f64; 4]) -> f64| json!(rounded(median(turns.iter().copied().map(of).collect()), 2));
    let figures = [
        ("orders", default),
        ("orders_ratio", ratio(|[new, old, ..]| old / new)),
        ("lean_orders", lean),
        ("lean_orders_ratio", ratio(|[.., old, new]| old / new)),
        ("lean_to_default", ratio(|[_, default, lean, _]| lean / default)),
    ];
    figures.into_iter().map(|(name, figure)| (name.to_owned(), figure)).collect()
}

fn stretches(node: &Node, orders: u32) -> Value {
    let kind = if node.store.has_indexes() { "with" } else { "without" };
    let stretch = |number: u32| {
        let (made, rate) = (orders / STRETCHES * number, node.pay(orders / STRETCHES, Load::Orders));
        let memory = meters::present_memory_of(std::process::id());
        let disk = node.store.disk_usage().unwrap().total_bytes >> 20;
        eprintln!(
            "  {made} payments with order ids, {kind} indexes: {rate:.0} a second, {memory} MB, {disk} MB on disk"
        );
        json!({ "payments": made, "per_second": rate.round(), "rss_mb": memory, "disk_mb": disk })
    };
    (1..=STRETCHES).map(stretch).collect()
}
