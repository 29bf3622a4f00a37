//! How long a payer waits when the validators are far from each other: from its request until the node that took the payment
//! has executed it. Delays are one-way.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::found_with;
use super::cases::{ACCOUNTS, Extent, Running};
use super::load::{Payees, Prepared};
use super::report::{Report, quantile, rounded};
use serde_json::{Value, json};
use std::time::Duration;
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::Client;
use syndic_tests::faults::links::Links;
use syndic_tests::network::members::epoch;
use tokio::time::Instant;

const VALIDATORS: usize = 4;
const DELAY: Duration = Duration::from_millis(100);
const DISTANT: Duration = Duration::from_millis(300);
/// The delays between regions A and B, A and C, and B and C, in milliseconds. The validators are in A, B, C and A.
const REGIONS: [u64; 3] = [40, 110, 80];
/// Nodes take the shortest of their last three probes, one a second, as a link's round trip.
const SETTLING: Duration = Duration::from_secs(4);
/// An epoch outlasts a measurement by so much.
const EPOCH_SPARE_SECONDS: u64 = 4;
/// Between two lone payments, so that the chain comes to rest.
const LONE_PAUSE: Duration = Duration::from_millis(800);
/// Payments in a request at the high rate.
const GROUP: usize = 10;
const PATIENCE: Duration = Duration::from_secs(30);

/// Measures each case.
pub fn distance(extent: &Extent, report: &mut Report) {
    let seconds = extent.steady_seconds * 3 / 2;
    let [local, one_distant, regions] = uneven(seconds);
    let mut running = Running::start_with_links(VALIDATORS, ACCOUNTS);
    connect(&running, |_, _| DELAY);
    let lone = lone(&mut running, seconds);
    let low_rate = steady(&mut running, "100 ms apart", 20, seconds);
    let high_rate = steady(&mut running, "100 ms apart", 1000, seconds);
    running.founded.network.nodes.last_mut().unwrap().kill();
    running.pay_until_missed();
    let one_dead = steady(&mut running, "100 ms apart, with one validator dead", 20, seconds);
    let all = json!({
        "local": local, "one_distant": one_distant, "regions": regions, "lone": lone, "low_rate": low_rate,
        "high_rate": high_rate, "one_dead": one_dead,
    });
    report.set("distance", all);
    running.founded.network.check_logs();
}

/// The cases in which one validator is farther than the others, and the same network on loopback. A validator declines to lead
/// from the next epoch on, so epochs are short, and each case is measured in one of its own.
fn uneven(seconds: u32) -> [Value; 3] {
    let epoch_length = (u64::from(seconds) + EPOCH_SPARE_SECONDS) * 1000;
    let founded = found_with(VALIDATORS, ACCOUNTS, |genesis| genesis.parameters.epoch_length = epoch_length);
    let links = Links::between(&founded.network);
    let mut running = Running::start_founded(founded, Payees::Everybody, Some(links));
    let mut measure = |what: &str, asked: usize, delay: fn(usize, usize) -> Duration| {
        running.asks_only(asked);
        connect(&running, delay);
        // Readiness in the present epoch may have been declared already.
        let network = &running.founded.network;
        let present = || epoch(network.nodes.first().unwrap());
        let wanted = present() + 2;
        network.wait("two epochs end", || (present() >= wanted).then_some(()));
        std::thread::sleep(LONE_PAUSE);
        steady(&mut running, what, 20, seconds)
    };
    let last_is_distant = |one: usize, other| if one.max(other) == VALIDATORS - 1 { DISTANT } else { Duration::ZERO };
    let figures = [
        measure("on loopback", VALIDATORS - 1, |_, _| Duration::ZERO),
        measure("with one validator 300 ms away", VALIDATORS - 1, last_is_distant),
        measure("in three regions", VALIDATORS, between_regions),
    ];
    running.founded.network.check_logs();
    figures
}

fn between_regions(one: usize, other: usize) -> Duration {
    let (one, other) = (one % 3, other % 3);
    Duration::from_millis(if one == other { 0 } else { *REGIONS.get(one + other - 1).unwrap() })
}

/// Sets the delay of each link, and waits until the nodes have measured it.
fn connect(running: &Running, delay: impl Fn(usize, usize) -> Duration) {
    for one in 0..VALIDATORS {
        for other in (0..VALIDATORS).filter(|other| *other != one) {
            running.links().set(one, other, |link| link.delay = delay(one, other));
        }
    }
    std::thread::sleep(SETTLING);
}

/// One payment at a time. Each node takes three in a row, so that it is seldom the leader for its own.
fn lone(running: &mut Running, count: u32) -> Value {
    let (payments, client) = (running.prepare(count, Payees::Everybody), running.client());
    let times = running.runtime.block_on(async {
        let mut times = Vec::new();
        for (number, payment) in payments.chunks(1).enumerate() {
            times.push(answer(&client, number / 3, payment, Instant::now() + LONE_PAUSE).await);
        }
        times
    });
    figures(times, "100 ms apart, a lone payment")
}

/// Requests at a steady rate, to the nodes in turn.
fn steady(running: &mut Running, what: &str, per_second: u32, seconds: u32) -> Value {
    let (payments, client) = (running.prepare(per_second * seconds, Payees::Everybody), running.client());
    let group = if per_second > 100 { GROUP } else { 1 };
    let interval = Duration::from_secs(group as u64) / per_second;
    let times = running.runtime.block_on(async {
        let begun = Instant::now();
        let requests = payments.chunks(group).enumerate().map(|(number, some)| {
            // Evenly spaced requests could keep step with the views.
            let place = number as f64 + (number as f64 * std::f64::consts::SQRT_2).fract();
            answer(&client, number, some, begun + interval.mul_f64(place))
        });
        futures::future::join_all(requests).await
    });
    figures(times, &format!("{what}, {per_second} a second"))
}

/// Submits payments at a time, and gives the milliseconds from then until that node has applied them.
async fn answer(client: &Client, turn: usize, payments: &[Prepared], due: Instant) -> f64 {
    let nodes = client.nodes();
    let node = nodes.get(turn % nodes.len()).unwrap();
    tokio::time::sleep_until(due).await;
    let bodies: Vec<Vec<u8>> = payments.iter().map(|payment| payment.bytes.clone()).collect();
    let accepted = client.send_batch_to(node, &bodies).await.unwrap();
    assert!(accepted.items.iter().all(|item| item.problem.is_none()), "{node} refused a payment: {accepted:?}");
    let ids = payments.iter().map(|payment| payment.id.clone()).collect();
    let statuses = client.transactions_of(node, ids, PATIENCE).await.unwrap();
    assert!(statuses.transactions.iter().all(|status| status.state == TransactionState::Applied), "{statuses:?}");
    due.elapsed().as_secs_f64() * 1000.0
}

fn figures(mut times: Vec<f64>, what: &str) -> Value {
    times.sort_by(f64::total_cmp);
    let mean = times.iter().sum::<f64>() / times.len() as f64;
    let (p50, p99) = (quantile(&times, 0.5), quantile(&times, 0.99));
    eprintln!("  {what}: answered after {mean:.0} ms (mean), {p50:.0} ms (p50), {p99:.0} ms (p99)");
    json!({ "answer_mean_ms": rounded(mean, 1), "answer_p50_ms": rounded(p50, 1), "answer_p99_ms": rounded(p99, 1) })
}
