//! A network that pays orders over bad links, in real or virtual time, and the checks after its last fault.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::time::Duration;
use syndic_testkit::suite_or_soak;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::faults::crashes::rounds::check_all;
use syndic_tests::faults::links::{Condition, Links};
use syndic_tests::network::processes::{Network, Node, number};

use syndic_tests::network::time;

pub(crate) const CODES: [&str; 10] = ["AB", "CD", "EF", "GH", "IJ", "KL", "MN", "OP", "QR", "ST"];
pub(crate) const PARAMETERS: &str = "idle_interval = 1000\nleader_timeout = 500\nleader_timeout_max = 2000";
/// Each request of the payers rests so long.
const PAUSE: Duration = Duration::from_millis(300);
pub(crate) const SEED: u64 = 0x0011_4b5e;
/// After the last fault payments go on within this: connections that ended are dialled again after 15 s at the latest.
const RECOVERS_WITHIN: Duration = Duration::from_secs(25);
/// And within this once all are connected, where only the nodes want the processors: two capped timeouts, for one node may have
/// started just then, the longest resend interval, and a second for the payments themselves.
const GOES_ON_WITHIN: Duration = Duration::from_secs(2 * 2 + 4 + 1);

/// Whether an established connection of a node's namespace has timed out more than once in a row (`proc_net_tcp` of Linux).
fn backs_off(node: &Node) -> bool {
    let Some(process) = node.process_id() else { return false };
    let table = std::fs::read_to_string(format!("/proc/{process}/net/tcp")).unwrap();
    table.lines().skip(1).any(|line| {
        let columns: Vec<&str> = line.split_whitespace().collect();
        columns[3] == "01" && u32::from_str_radix(columns[6], 16).unwrap() > 1
    })
}

pub(crate) struct Scene {
    pub(crate) network: Network,
    pub(crate) links: Links,
    payer: Payer,
    /// So many orders more are paid when "payments go on".
    more: u64,
}

impl Scene {
    pub(crate) fn start(mut network: Network, links: Links, condition: Condition) -> Self {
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
    pub(crate) fn pays(&self, when: &str) {
        let before = self.payer.answered();
        self.network.wait(when, || (self.payer.answered() >= before + self.more).then_some(()));
    }

    /// The longest time in which nothing became final on the first node, until each validator has had a turn.
    pub(crate) fn longest_pause(&self) -> Duration {
        let (mut height, mut since, mut longest, mut last) = (0, time::instant(), Duration::ZERO, None);
        self.network.wait("each has had a turn", || {
            let status = self.network.nodes[0].status()?;
            let (view, newest) = (number(&status, "view")?, number(&status, "final_height")?);
            longest = longest.max(time::instant() - since);
            if newest > height {
                (height, since) = (newest, time::instant());
            }
            (view > *last.get_or_insert(view + self.network.nodes.len() as u64)).then_some(())
        });
        longest
    }

    /// Of the foremost node: another may still catch up with it.
    pub(crate) fn final_height(&self) -> Option<u64> {
        self.network.nodes.iter().filter_map(|node| number(&node.status()?, "final_height")).max()
    }

    /// Nothing is final for a while: no side has a quorum.
    pub(crate) fn stands_still(&self, duration: Duration) {
        let heights = || self.final_height();
        // What was on its way to being final still becomes it.
        let before = self.network.wait("no more blocks become final", || {
            let before = heights();
            time::sleep(Duration::from_secs(1));
            (heights() == before).then_some(before)
        });
        time::sleep(duration);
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
    pub(crate) fn ends(self, what: &str) -> Network {
        self.links.mend();
        let (begun, paid, mut met) = (time::instant(), self.payer.answered(), None);
        let took = self.network.wait("payments go on after the last fault", || {
            if met.is_none() && self.have_met() {
                met = Some(time::instant() - begun);
            }
            (self.payer.answered() >= paid + self.more).then(|| time::instant() - begun)
        });
        assert!(!time::is_reliable() || took < RECOVERS_WITHIN, "{what}: payments went on only after {took:?}");
        let since_met = took.saturating_sub(met.unwrap_or(took));
        assert!(
            !time::is_reliable() || since_met < GOES_ON_WITHIN,
            "{what}: payments went on {since_met:?} after all had met"
        );
        self.network.wait_ready();
        let (orders, height) = check_all(&self.network, self.payer);
        println!("{what}: {orders} orders, {height} blocks, payments went on after {} ms", took.as_millis());
        self.network
    }
}

/// Epochs end all the time. Every validator is needed for a set, so one that fails keeps its seat and its leader slots.
pub(crate) fn with_epochs(nodes: usize) -> String {
    format!("{PARAMETERS}\nepoch_length = 10000\nvalidators_min = {nodes}")
}
