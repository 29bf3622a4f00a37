//! Real processes in network namespaces, whose links are slow, lossy or cut, whose clocks are wrong and disks full, and which are
//! killed or stand still, while orders are paid and epochs end: no two results at a height, every report stays true, each order is
//! paid once, and payments go on soon after.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::time::{Duration, Instant};
use syndic_sim::simulation::random::Random;
use syndic_testkit::{assert_timing, suite_or_soak};
use syndic_tests::faults::crashes::disks::Disk;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::faults::crashes::rounds::check_all;
use syndic_tests::faults::links::{Condition, Links, can_make_namespaces};
use syndic_tests::faults::wrong_clock::Clock;
use syndic_tests::network::processes::{Network, Node, number};

const CODES: [&str; 10] = ["AB", "CD", "EF", "GH", "IJ", "KL", "MN", "OP", "QR", "ST"];
const PARAMETERS: &str = "idle_interval = 1000\nleader_timeout = 500\nleader_timeout_max = 2000";
/// Each request of the payers rests so long.
const PAUSE: Duration = Duration::from_millis(300);
const SEED: u64 = 0x0011_4b5e;
/// After the last fault payments go on within this: connections that ended are dialled again after 15 s at the latest.
const RECOVERS_WITHIN: Duration = Duration::from_secs(25);
/// And within this once all are connected, where only the nodes want the processors: two capped timeouts, for one node may have
/// started just then, the longest resend interval, and a second for the payments themselves.
const GOES_ON_WITHIN: Duration = Duration::from_secs(2 * 2 + 4 + 1);
/// While three are away that lead one after the other, nothing is final for no longer than this, by the same reckoning: four capped
/// timeouts (`docs/internals/consensus.md`, "The liveness bound").
const FINAL_WITHOUT_THREE_WITHIN: Duration = Duration::from_secs(4 * 2 + 4 + 1);

/// After an outage of any length a block is final within this. Linux repeats a request for a connection each second, before 6.5 after
/// two at most; the next attempt comes 0.6 s later than that; and then one leader timeout.
fn first_final_within() -> Duration {
    let is_linear = std::path::Path::new("/proc/sys/net/ipv4/tcp_syn_linear_timeouts").exists();
    Duration::from_millis(if is_linear { 1_000 } else { 2_000 } + 600 + 500)
}

/// Epochs end all the time. Every validator is needed for a set, so whoever fails keeps its seat and goes on costing the others.
fn found(nodes: usize) -> Network {
    Network::found_with(&CODES[..nodes], &format!("{PARAMETERS}\nepoch_length = 10000\nvalidators_min = {nodes}"))
}

/// Whether an established connection of a node's namespace has timed out more than once in a row (`proc_net_tcp` of Linux).
fn backs_off(node: &Node) -> bool {
    let table = std::fs::read_to_string(format!("/proc/{}/net/tcp", node.process_id().unwrap())).unwrap();
    table.lines().skip(1).any(|line| {
        let columns: Vec<&str> = line.split_whitespace().collect();
        columns[3] == "01" && u32::from_str_radix(columns[6], 16).unwrap() > 1
    })
}

struct Scene {
    network: Network,
    links: Links,
    payer: Payer,
    /// So many orders more are paid when "payments go on".
    more: u64,
}

impl Scene {
    fn of(nodes: usize, condition: Condition) -> Self {
        Self::on(found(nodes), condition)
    }

    fn on(mut network: Network, condition: Condition) -> Self {
        // Without root, relays cut and delay the links in place of the packet router. CI must have the real thing.
        let links = match can_make_namespaces() {
            Ok(()) => Links::between_namespaces(&mut network),
            Err(reason) if std::env::var("CI").is_ok_and(|value| value == "true") => panic!("{reason}"),
            Err(_) => Links::between(&network),
        };
        links.set_all(|link| *link = condition);
        network.start_all();
        // In the suite, seven or ten nodes get a light load, of which 64 orders are twice what can be on its way at once.
        let full = (Load::of_orders(SEED, PAUSE), 200);
        let (load, more) =
            if network.nodes.len() > 4 { suite_or_soak((Load::in_background(SEED), 64), full) } else { full };
        let payer = Payer::begin(&network, &load);
        let scene = Self { network, links, payer, more };
        scene.pays("payments go on at first");
        scene
    }

    /// Waits until some more orders are paid.
    #[track_caller]
    fn pays(&self, when: &str) {
        let before = self.payer.answered();
        self.network.wait(when, || (self.payer.answered() >= before + self.more).then_some(()));
    }

    /// The longest time in which nothing became final on the first node, until each validator has had a turn.
    fn longest_pause(&self) -> Duration {
        let (mut height, mut since, mut longest, mut last) = (0, Instant::now(), Duration::ZERO, None);
        self.network.wait("each has had a turn", || {
            let status = self.network.nodes[0].status()?;
            let (view, newest) = (number(&status, "view")?, number(&status, "final_height")?);
            longest = longest.max(since.elapsed());
            if newest > height {
                (height, since) = (newest, Instant::now());
            }
            (view > *last.get_or_insert(view + self.network.nodes.len() as u64)).then_some(())
        });
        longest
    }

    /// Of the foremost node: another may still catch up with it.
    fn final_height(&self) -> Option<u64> {
        self.network.nodes.iter().filter_map(|node| number(&node.status()?, "final_height")).max()
    }

    /// Nothing is final for a while: no side has a quorum.
    fn stands_still(&self, time: Duration) {
        let heights = || self.final_height();
        // What was on its way to being final still becomes it.
        let before = self.network.wait("no more blocks become final", || {
            let before = heights();
            std::thread::sleep(Duration::from_secs(1));
            (heights() == before).then_some(before)
        });
        std::thread::sleep(time);
        assert_eq!(heights(), before, "blocks became final without a quorum");
    }

    /// Whether every node is connected with every other, and TCP no longer waits to send again what a cut has cost.
    fn have_met(&self) -> bool {
        let is_connected = |node: &Node| {
            let status = node.status()?;
            Some(status["peers"].as_array()?.iter().all(|peer| peer["is_connected"] == true))
        };
        self.network.nodes.iter().all(|node| is_connected(node) == Some(true) && !backs_off(node))
    }

    /// Mends everything and checks all.
    fn ends(self, what: &str) -> Network {
        self.links.mend();
        let (begun, paid, mut met) = (Instant::now(), self.payer.answered(), None);
        let took = self.network.wait("payments go on after the last fault", || {
            if met.is_none() && self.have_met() {
                met = Some(begun.elapsed());
            }
            (self.payer.answered() >= paid + self.more).then(|| begun.elapsed())
        });
        assert_timing!(took < RECOVERS_WITHIN, "{what}: payments went on only after {took:?}");
        let since_met = took.saturating_sub(met.unwrap_or(took));
        assert_timing!(since_met < GOES_ON_WITHIN, "{what}: payments went on {since_met:?} after all had met");
        self.network.wait_ready();
        let (orders, height) = check_all(&self.network, self.payer);
        println!("{what}: {orders} orders, {height} blocks, payments went on after {} ms", took.as_millis());
        self.network
    }
}

#[test]
fn halves_that_cannot_hear_each_other_stand_still_and_go_on_together() {
    let scene = Scene::of(4, Condition::default());
    for halves in [[0, 0, 1, 1], [0, 1, 1, 0]] {
        scene.links.part(|node| halves[node]);
        scene.stands_still(Duration::from_secs(3));
        scene.links.mend();
        scene.pays("payments go on after the halves have met");
    }
    scene.ends("2 and 2");
}

/// The bound is the same however long the outage lasts. In `scripts/soak` it lasts until timeouts have backed off and peers that
/// met at the start are greeted again (`node/src/steps/resend.rs`), and in its step `outage` for ten minutes.
#[test]
fn payments_go_on_soon_after_an_outage_of_the_quorum() {
    let seconds =
        std::env::var("SYNDIC_OUTAGE_SECONDS").map_or(suite_or_soak(3, 20), |seconds| seconds.parse().unwrap());
    let scene = Scene::of(4, Condition::default());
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
fn three_go_on_without_the_one_that_is_cut_off_or_only_speaks_or_only_hears() {
    let scene = Scene::of(4, Condition::default());
    for (speaks, hears) in [(false, false), (true, false), (false, true)] {
        for other in 1..4 {
            scene.links.set(0, other, |link| link.is_cut = !speaks);
            scene.links.set(other, 0, |link| link.is_cut = !hears);
        }
        scene.pays("payments go on without one");
        scene.links.mend();
        scene.network.wait_ready();
    }
    scene.ends("3 and 1");
}

#[test]
fn links_that_come_and_go_while_a_node_dies_and_another_freezes_cost_only_time() {
    let mut scene = Scene::of(
        7,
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
    let scene =
        Scene::on(network, Condition { delay: Duration::from_millis(5), loss_permille: 5, ..Condition::default() });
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

/// Three of ten are less than a third. There is one epoch: a new one would begin the leaders' order anew.
#[test]
fn ten_go_on_with_three_of_them_gone_in_three_ways() {
    let mut scene = Scene::on(
        Network::found_with(&CODES, PARAMETERS),
        Condition { delay: Duration::from_millis(5), ..Condition::default() },
    );
    // Equal weights lead in the order of their places: each of the three costs a longer timeout than the one before.
    scene.links.set_of(4, |link| link.is_cut = true);
    scene.network.nodes[5].kill();
    scene.network.nodes[6].freeze(true);
    let pause = scene.longest_pause();
    let allowed = FINAL_WITHOUT_THREE_WITHIN;
    assert_timing!(pause < allowed, "without three nothing became final for {pause:?}, not within {allowed:?}");
    scene.pays("payments go on without three");
    scene.network.nodes[5].start();
    scene.network.nodes[6].freeze(false);
    scene.ends("10 without 3");
}
