//! What only virtual time can show: days pass, and the speed of the machine does not count.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::time::Duration;
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::epoch;
use syndic_tests::network::processes::number;
use syndic_tests::network::time;
use syndic_types::codec::encode;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const DAY: Duration = Duration::from_secs(86_400);

#[test]
fn a_week_passes_with_a_payment_each_day_and_a_crashed_node_returns_after_it() {
    let mut network = Cluster::always_virtual(&CODES, "epoch_length = 60000");
    network.start_all();
    let mut payments = Payments::prepare(&network);
    let (first_day, stale) = (time::now(), payments.unsigned().sign(std::slice::from_ref(&payments.key)));
    network.nodes[3].kill();
    for day in 1..=7 {
        Cluster::skip(DAY);
        let node = &network.nodes[0];
        network.wait("a new epoch begins", || (epoch(node) >= day && node.is_ready()).then_some(()));
        payments.pay(node);
    }
    let block_time = number(&network.nodes[0].status().unwrap(), "block_time").unwrap();
    assert_eq!((block_time - first_day.get()) / DAY.as_millis() as u64, 7);
    assert_eq!(network.nodes[0].post("/v1/transactions", "application/octet-stream", &encode(&stale)).unwrap().0, 410);
    // The command line dates its transaction by the cluster's clock too.
    network.open("AB", 7, &network.new_key("late.key"));

    network.nodes[3].start();
    network.wait_ready();
    assert!(network.nodes[3].log().contains("was killed or crashed"));
    payments.check(&network, &network.nodes);
    network.check_same_chain();
    network.check_logs();
}

#[test]
fn an_idle_chain_grows_at_its_configured_interval_on_any_machine() {
    let mut network = Cluster::always_virtual(&CODES, "idle_interval = 2000");
    network.start_all();
    network.wait_height(2);
    let before = network.nodes[0].height();
    time::sleep(Duration::from_secs(40));
    let blocks = network.nodes[0].height() - before;
    assert!((19..=21).contains(&blocks), "{blocks}");
}
