//! Real processes in network namespaces, whose links are slow, lossy or cut, whose clocks are wrong and disks full, and which are
//! killed or stand still, while orders are paid and epochs end: no two results at a height, every report stays true, each order is
//! paid once, and payments go on soon after.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::time::{Duration, Instant};
use syndic_sim::simulation::random::Random;
use syndic_testkit::{assert_timing, suite_or_soak};
use syndic_tests::faults::crashes::disks::Disk;
use syndic_tests::faults::links::{Condition, Links, can_make_namespaces};
use syndic_tests::faults::wrong_clock::Clock;
use syndic_tests::network::processes::{Network, Node};

use crate::bad_links::{CODES, SEED, Scene, with_epochs};

/// After an outage of any length a block is final within this. Linux repeats a request for a connection each second, before 6.5 after
/// two at most; the next attempt comes 0.6 s later than that; and then one leader timeout.
fn first_final_within() -> Duration {
    let is_linear = std::path::Path::new("/proc/sys/net/ipv4/tcp_syn_linear_timeouts").exists();
    Duration::from_millis(if is_linear { 1_000 } else { 2_000 } + 600 + 500)
}

fn found(nodes: usize) -> Network {
    Network::found_with(&CODES[..nodes], &with_epochs(nodes))
}

fn scene(mut network: Network, condition: Condition) -> Scene {
    // Without root, relays cut and delay the links in place of the packet router. CI must have the real thing.
    let links = match can_make_namespaces() {
        Ok(()) => Links::between_namespaces(&mut network),
        Err(reason) if std::env::var("CI").is_ok_and(|value| value == "true") => panic!("{reason}"),
        Err(_) => Links::between(&network),
    };
    Scene::start(network, links, condition)
}

/// The bound is the same however long the outage lasts. In `scripts/soak` it lasts until timeouts have backed off and peers that
/// met at the start are greeted again (`node/src/steps/resend.rs`), and in its step `outage` for ten minutes.
#[test]
fn payments_go_on_soon_after_an_outage_of_the_quorum() {
    let seconds =
        std::env::var("SYNDIC_OUTAGE_SECONDS").map_or(suite_or_soak(3, 20), |seconds| seconds.parse().unwrap());
    let scene = scene(found(4), Condition::default());
    scene.links.part(|node| node % 2);
    // Also where what waits for the others has filled the sockets: a connection that is kept is tried once in two minutes at last.
    scene.network.wait("each node gives up its dead connections", || {
        let has_one_peer = |node: &Node| {
            Some(node.status()?["peers"].as_array()?.iter().filter(|peer| peer["is_connected"] == true).count() == 1)
        };
        scene.network.nodes.iter().all(|node| has_one_peer(node) == Some(true)).then_some(())
    });
    scene.stands_still(Duration::from_secs(seconds));
    let (height, begun) = (scene.final_height(), Instant::now());
    scene.links.mend();
    let took = scene.network.wait("a block is final", || (scene.final_height() > height).then(|| begun.elapsed()));
    println!("{seconds} s without connections: the first block is final after {} ms", took.as_millis());
    assert_timing!(took < first_final_within(), "the first block is final only after {took:?}");
    scene.ends(&format!("{seconds} s without connections"));
}

#[test]
fn links_that_come_and_go_while_a_node_dies_and_another_freezes_cost_only_time() {
    let mut scene = scene(
        found(7),
        Condition {
            delay: Duration::from_millis(15),
            jitter: Duration::from_millis(25),
            loss_permille: 10,
            is_cut: false,
        },
    );
    let mut random = Random::new(SEED);
    for round in 0..12_usize {
        let groups: Vec<usize> = (0..7).map(|_| usize::from(random.permille(250))).collect();
        scene.links.part(|node| groups[node]);
        if round == 3 {
            scene.network.nodes[5].kill();
            scene.network.nodes[6].freeze(true);
        }
        std::thread::sleep(Duration::from_millis(random.between(200, 1_500)));
        if round == 9 {
            scene.network.nodes[5].start();
            scene.network.nodes[6].freeze(false);
        }
    }
    scene.ends("7, flapping");
}

#[test]
#[ignore = "needs root"]
fn seven_go_on_while_a_clock_jumps_and_a_disk_is_full() {
    let mut network = found(7);
    let clock = Clock::of(&mut network.nodes[5]);
    let disk = Disk::make(&network.path(""), "small", &network.nodes[6].directory.join("data"), 384).unwrap();
    let scene = scene(network, Condition { delay: Duration::from_millis(5), loss_permille: 5, ..Condition::default() });
    let (network, filler) = (&scene.network, disk.fill());
    network.wait("the node with the full disk votes no longer", || {
        (network.nodes[6].status()?["voting"]["state"] != "voting").then_some(())
    });
    for ahead in [20, -20] {
        clock.set_ahead(ahead);
        network.wait("the node is told of its clock", || {
            let told = network.nodes[5].status()?["clock_offset_milliseconds"].as_i64()?;
            ((told - 1_000 * ahead).abs() < 5_000).then_some(())
        });
        scene.pays("payments go on beside a wrong clock and a full disk");
    }
    clock.set_ahead(0);
    std::fs::remove_file(filler).unwrap();
    let mut network = scene.ends("7, a clock and a disk");
    // The disk goes after its node, and before the directory in which it is mounted.
    network.nodes[6].kill();
    drop(disk);
}
