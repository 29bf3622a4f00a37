//! Long and late links, a broken link, and wrong clocks. Time is virtual, so the figures count message delays.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::time::Duration;
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::faults::links::Links;
use syndic_tests::faults::wrong_clock::Clock;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::http::CLIENT;
use syndic_tests::network::members::{epoch, vote_key_of};
use syndic_tests::network::processes::{Network, Node};
use syndic_tests::network::time;
use syndic_types::codec::encode;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const DELAY: Duration = Duration::from_millis(200);
/// Longer than a node needs to notice a cut link, or to measure a slow one.
const SETTLING: Duration = Duration::from_secs(15);

fn start(parameters: &str) -> (Network, Links, Payments) {
    let mut network = Cluster::always_virtual(&CODES, parameters);
    let links = Links::between(&network);
    network.start_all();
    let payments = Payments::prepare(&network);
    (network, links, payments)
}

/// Submits a payment, and gives its id once the node has accepted it or, with `wait`, applied it.
fn submit(payments: &mut Payments, node: &Node, wait: u32) -> String {
    let signed = payments.unsigned().sign(std::slice::from_ref(&payments.key));
    let path = format!("/v1/transactions?wait={wait}");
    let (status, body) = node.post(&path, "application/octet-stream", &encode(&signed)).unwrap();
    assert_eq!(status, if wait == 0 { 202 } else { 200 }, "{body}");
    payments.note_paid();
    signed.content.id().to_string()
}

/// How long a lone payment takes, and how much longer its proof does.
fn pay_and_prove(payments: &mut Payments, node: &Node) -> (Duration, Duration) {
    time::sleep(Duration::from_secs(2));
    let begun = time::instant();
    let id = submit(payments, node, 20_000);
    let answered = time::instant();
    let (status, body) = node.get(&format!("/v1/proofs/receipt?transaction={id}")).unwrap();
    assert_eq!(status, 200, "{body}");
    (answered - begun, time::instant() - answered)
}

fn metric(node: &Node, name: &str) -> u64 {
    let (_, text) = node.get("/metrics").unwrap();
    text.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok()).unwrap()
}

#[test]
fn over_long_links_a_payment_takes_four_delays_and_its_proof_one_more_also_with_a_dead_validator() {
    let (mut network, links, mut payments) = start("epoch_length = 0\nidle_interval = 60000");
    links.set_all(|link| link.delay = DELAY);
    time::sleep(SETTLING);
    let check = |payments: &mut Payments, network: &Network| {
        for turn in 0..8 {
            let (answer, proof) = pay_and_prove(payments, &network.nodes[turn / 3]);
            assert!(answer < DELAY * 5 && proof <= DELAY + Duration::from_millis(30), "{answer:?}, then {proof:?}");
        }
    };
    check(&mut payments, &network);
    assert_eq!(metric(&network.nodes[0], "syndic_batches_fetched_total"), 0);
    network.nodes[3].kill();
    // Its first slot takes the whole timeout.
    (0..4).for_each(|_| _ = pay_and_prove(&mut payments, &network.nodes[0]));
    check(&mut payments, &network);
    payments.check(&network, &network.nodes[..3]);
}

/// The institutions that have no leader slots.
fn not_leading(network: &Network) -> String {
    let answer: serde_json::Value = serde_json::from_str(&network.nodes[0].get("/v1/validators").unwrap().1).unwrap();
    answer["not_leading"].as_array().into_iter().flatten().map(|code| code.as_str().unwrap()).collect()
}

fn wait_for_next_epoch(network: &Network) {
    let present = epoch(&network.nodes[0]);
    network.wait("the next epoch begins", || (epoch(&network.nodes[0]) > present).then_some(()));
}

#[test]
fn a_distant_validator_declines_to_lead_until_it_is_near_again() {
    let (network, links, mut payments) = start("epoch_length = 30000\nidle_interval = 15000");
    links.set_of(3, |link| link.delay = DELAY);
    network.wait("GH has no slots", || (not_leading(&network) == "GH").then_some(()));
    for turn in 0..8 {
        let (answer, _) = pay_and_prove(&mut payments, &network.nodes[turn % 3]);
        assert!(answer < DELAY / 2, "{answer:?}");
    }
    let offset = network.nodes[3].status().unwrap()["clock_offset_milliseconds"].as_i64().unwrap();
    assert!(offset.abs() < 20, "the distance is taken for a clock offset of {offset} ms");
    // Its own payment travels to the others, and their votes travel back.
    assert!(pay_and_prove(&mut payments, &network.nodes[3]).0 < DELAY * 3);
    links.set_all(|link| link.delay = DELAY);
    network.wait("all lead, since they are equally far", || not_leading(&network).is_empty().then_some(()));
    payments.check(&network, &network.nodes);
}

/// Sleeps until so many seconds of the present epoch are left.
fn sleep_until_left(network: &Network, seconds: u64) {
    let answer: serde_json::Value =
        serde_json::from_str(&network.nodes[1].get("/v1/epochs?limit=1").unwrap().1).unwrap();
    let ends: u64 = answer["epochs"][0]["ends"].as_str().unwrap().parse().unwrap();
    time::sleep(Duration::from_millis(ends - seconds * 1000 - time::now().get()));
}

#[test]
fn neither_a_restart_nor_a_slow_moment_decides_who_leads() {
    let (mut network, links, _) = start("epoch_length = 40000\nidle_interval = 10000");
    links.set_of(3, |link| link.delay = DELAY);
    network.wait("GH has no slots", || (not_leading(&network) == "GH").then_some(()));
    // Both happen when readiness is declared, in the middle of an epoch.
    sleep_until_left(&network, 23);
    network.nodes[3].kill();
    sleep_until_left(&network, 19);
    network.nodes[3].start();
    wait_for_next_epoch(&network);
    assert_eq!(not_leading(&network), "GH");
    sleep_until_left(&network, 26);
    links.set_of(3, |link| link.delay = Duration::ZERO);
    sleep_until_left(&network, 18);
    links.set_of(3, |link| link.delay = DELAY);
    wait_for_next_epoch(&network);
    assert_eq!(not_leading(&network), "GH");
}

#[test]
fn a_clock_within_the_tolerance_costs_no_slot_and_delays_a_payment_only_by_its_error() {
    let mut network = Cluster::always_virtual(&CODES, "epoch_length = 0\nidle_interval = 60000");
    let clock = Clock::of(&mut network.nodes[3]);
    network.start_all();
    let mut payments = Payments::prepare(&network);
    for ahead in [-30, -450, 450] {
        clock.set_milliseconds_ahead(ahead);
        for turn in 0..8 {
            let (answer, _) = pay_and_prove(&mut payments, &network.nodes[turn / 2]);
            assert!(answer < Duration::from_millis(ahead.unsigned_abs() + 100), "{answer:?} with {ahead} ms");
        }
    }
    let missed = |network: &Network| {
        CODES.map(|code| {
            metric(&network.nodes[0], &format!("syndic_validator_missed_proposals{{validator=\"{code}\"}}"))
        })
    };
    assert_eq!(missed(&network), [0; 4]);
    // After a slot that it really missed, its timeout is shorter than the error.
    clock.set_milliseconds_ahead(-450);
    network.nodes[3].kill();
    (0..4).for_each(|_| _ = pay_and_prove(&mut payments, &network.nodes[0]));
    network.nodes[3].start();
    time::sleep(Duration::from_secs(5));
    let before = missed(&network);
    (0..16).for_each(|_| _ = pay_and_prove(&mut payments, &network.nodes[0]));
    assert!(before[3] > 0 && missed(&network) == before, "{before:?}, then {:?}", missed(&network));
}

#[test]
fn a_seat_that_announces_batches_but_does_not_vote_is_skipped() {
    let (mut network, _, mut payments) = start("epoch_length = 0\nidle_interval = 60000");
    assert!(network.nodes[3].stop().success());
    network.nodes[3].configure("observe = true");
    network.nodes[3].start();
    time::sleep(SETTLING);
    // Its first slot takes the whole timeout.
    let times = Vec::from_iter((0..12).map(|_| pay_and_prove(&mut payments, &network.nodes[0]).0));
    assert!(times[4..].iter().all(|time| *time < Duration::from_millis(100)), "{times:?}");
}

#[test]
fn a_node_whose_reports_come_late_is_stale_and_one_with_a_wrong_clock_is_not() {
    let mut network = Cluster::always_virtual(&CODES, "epoch_length = 0\nidle_interval = 60000");
    let clock = Clock::of(&mut network.nodes[3]);
    network.start_all();
    let mut payments = Payments::prepare(&network);
    let replica = network.add_replica(&[network.as_upstream(0)]);
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes[4].start();
    let links = Links::between(&network);
    let is_stale = |place: usize| {
        let request = CLIENT.get(format!("{}/v1/assets", network.nodes[place].url()));
        time::block_on(async { request.send().await }).unwrap().headers().contains_key("syndic-stale")
    };
    network.wait("the replica is current", || network.nodes[4].passes_readiness_probe().then_some(()));
    let delay = |seconds: u64| {
        for (from, to) in [(0, 3), (1, 3), (2, 3), (0, 4)] {
            links.set(from, to, |link| link.delay = Duration::from_secs(seconds));
        }
    };
    // In two steps, so that the connections last. Reports and blocks then keep arriving.
    for seconds in [6, 12] {
        delay(seconds);
        time::sleep(Duration::from_secs(12));
    }
    for second in 0..24 {
        submit(&mut payments, &network.nodes[1], 0);
        assert!(is_stale(3) && is_stale(4), "after {second} s");
        let warnings = network.nodes[3].status().unwrap()["warnings"].to_string();
        assert!(!warnings.contains("clock"), "{warnings}");
        time::sleep(Duration::from_secs(1));
    }
    delay(0);
    time::sleep(Duration::from_secs(5));
    clock.set_milliseconds_ahead(20_000);
    time::sleep(Duration::from_secs(2));
    for second in 0..12 {
        assert!(!is_stale(3) && !is_stale(4), "after {second} s: {:?}", network.nodes[3].status());
        time::sleep(Duration::from_secs(1));
    }
    assert!(network.nodes[3].status().unwrap()["warnings"].to_string().contains("clock"));
}

#[test]
fn the_standby_of_a_validator_without_slots_takes_over_on_silence_and_not_on_one_broken_link() {
    let mut network = Cluster::always_virtual(&CODES, "epoch_length = 30000\nidle_interval = 2000");
    network.start_all();
    network.add_standby(3);
    let links = Links::between(&network);
    [3, 4].into_iter().for_each(|machine| links.set_of(machine, |link| link.delay = DELAY));
    network.wait("GH has no slots", || (not_leading(&network) == "GH").then_some(()));
    let first_key = vote_key_of(&network.nodes[0], "GH");
    for (from, to) in [(3, 4), (4, 3), (3, 0), (0, 3)] {
        links.set(from, to, |link| link.is_cut = true);
    }
    let cut_in = epoch(&network.nodes[0]);
    while epoch(&network.nodes[0]) == cut_in {
        let (seen, own) = (network.nodes[1].status().unwrap(), network.nodes[3].status().unwrap());
        assert_eq!(seen["peers"][2]["is_voting"], true, "{}\n{own}", seen["peers"]);
        time::sleep(Duration::from_secs(1));
    }
    assert_eq!((not_leading(&network).as_str(), vote_key_of(&network.nodes[0], "GH")), ("GH", first_key.clone()));

    network.nodes[3].kill();
    wait_for_next_epoch(&network);
    assert_ne!(vote_key_of(&network.nodes[0], "GH"), first_key);
    assert!(network.nodes[4].log().contains("a quorum reports that it does not vote"), "{}", network.nodes[4].log());
}

#[test]
fn three_validators_of_which_two_have_no_link_pay_and_prove_through_the_third() {
    let (mut network, links, mut payments) = start("epoch_length = 30000\nidle_interval = 15000");
    network.nodes[3].kill();
    [(0, 1), (1, 0)].into_iter().for_each(|(from, to)| links.set(from, to, |link| link.is_cut = true));
    time::sleep(SETTLING);
    // Its start needs the record of the validator that it cannot reach.
    network.nodes[0].kill();
    network.nodes[0].start();
    time::sleep(SETTLING);
    let (first_epoch, mut times) = (epoch(&network.nodes[0]), Vec::new());
    while epoch(&network.nodes[0]) < first_epoch + 2 {
        let node = &network.nodes[times.len() % 3];
        times.push(pay_and_prove(&mut payments, node).0);
    }
    times.sort();
    // The dead validator's first slot in each epoch takes the whole timeout.
    assert!(times[times.len() * 3 / 4] < Duration::from_millis(300), "{times:?}");
    assert!(times[times.len() - 1] < Duration::from_secs(3), "{times:?}");
    for node in &network.nodes[..3] {
        assert!(metric(node, "syndic_quorum_weight_connected") >= metric(node, "syndic_quorum_weight_required"));
        let warnings = node.status().unwrap()["warnings"].to_string();
        assert!(warnings.contains("(AB and CD)") || warnings.contains("(CD and AB)"), "{}: {warnings}", node.code);
        let election: serde_json::Value = serde_json::from_str(&node.get("/v1/election").unwrap().1).unwrap();
        assert_eq!(election["is_quorum"], true, "{}: {election}", node.code);
    }
    payments.check(&network, &network.nodes[..3]);
}

#[test]
fn a_link_to_a_standby_does_not_hide_the_broken_link_to_its_validator() {
    let mut network = Cluster::always_virtual(&CODES, "epoch_length = 600000\nidle_interval = 2000");
    network.start_all();
    let mut payments = Payments::prepare(&network);
    network.add_standby(3);
    let links = Links::between(&network);
    [(0, 3), (3, 0)].into_iter().for_each(|(from, to)| links.set(from, to, |link| link.is_cut = true));
    time::sleep(SETTLING * 2);
    let warnings = network.nodes[0].status().unwrap()["warnings"].to_string();
    assert!(warnings.contains("(AB and GH)"), "{warnings}");
    assert_eq!(network.nodes[0].status().unwrap()["peers"][2]["is_connected"], false);
    // The others are connected with each other, so GH may stop.
    let said = network.syndic(&["status", "--if-stopped", "--node", &network.nodes[3].url()]);
    assert!(said.out.contains("a quorum: the chain continues"), "{said:?}");
    network.nodes[2].kill();
    // The validators at both ends of the broken link know that they have a quorum.
    for _ in 0..SETTLING.as_secs() {
        time::sleep(Duration::from_secs(1));
        assert!(network.nodes[0].is_ready() && network.nodes[3].is_ready());
    }
    for node in [0, 1, 3, 0, 1, 3] {
        let (answer, _) = pay_and_prove(&mut payments, &network.nodes[node]);
        assert!(answer < Duration::from_secs(3), "{answer:?}");
    }
}
