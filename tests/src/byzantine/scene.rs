//! Three honest nodes of four, and a liar with the keys of the fourth: as much as the agreement bears.
//!
//! With `SYNDIC_EPOCH_SECONDS` epochs end under the attacks, and the others decide something before each. The liar keeps its seat,
//! since three are too few for a set, and follows them from epoch to epoch.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a scene that can't be set ends the test")]

use crate::byzantine::liar::{Liar, Link};
use crate::byzantine::measure::{Peak, Watch, metric};
use crate::byzantine::payments::Payments;
use crate::network::members;
use crate::network::processes::{Network, Node};
use serde_json::Value;
use syndic_client::client::Client;
use syndic_client::submission::now;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_testkit::assert_timing;
use tokio::runtime::Runtime;
use tokio::task::{AbortHandle, JoinHandle};

/// The institutions; the last one lies.
pub const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// The liar's place.
pub const LIAR: usize = 3;
/// What an honest node may take here, whatever a member does that leaves the state as it is: it takes about 60 MiB when it is quiet.
const RESIDENT_MAX: u64 = 300 * 1024 * 1024;
/// What honest nodes may log in one of these tests, each: far below 10 MB an hour.
const LOG_BYTES_MAX: usize = 100 * 1024;

/// How much of one processor a member's attack may take at each node: half, which is what the quotas of the network let
/// through at most (`network/src/bounds.rs`).
const PROCESSOR_MAX: f64 = 0.5;

/// How long it may take to send a few forgeries.
const FORGING_MILLISECONDS: u64 = 3_000;

/// Tasks that attack until this is dropped.
#[derive(Debug)]
pub struct Attack(Vec<AbortHandle>);

impl Attack {
    /// Takes tasks that were begun.
    pub fn of<T>(tasks: impl IntoIterator<Item = JoinHandle<T>>) -> Self {
        Self(tasks.into_iter().map(|task| task.abort_handle()).collect())
    }
}

impl Drop for Attack {
    fn drop(&mut self) {
        self.0.iter().for_each(AbortHandle::abort);
    }
}

/// The scene.
#[derive(Debug)]
pub struct Scene {
    /// The network; its last node never runs.
    pub network: Network,
    /// Honest payments.
    pub payments: Payments,
    /// The liar.
    pub liar: Liar,
    /// What the liar's attacks run on.
    pub runtime: Runtime,
    /// Watches the honest nodes.
    pub watch: Watch,
    /// What an honest node may take, in bytes.
    pub resident_max: u64,
    /// That of each institution, about which they decide.
    stake: u64,
}

impl Scene {
    /// Sets it, and measures what a payment takes while the liar is silent.
    ///
    /// # Panics
    /// The honest three don't begin.
    pub fn set() -> Self {
        Self::set_with(&crate::network::processes::usual_parameters())
    }

    /// The same, with these parameters of the consortium.
    ///
    /// # Panics
    /// The honest three don't begin.
    pub fn set_with(parameters: &str) -> Self {
        let mut network = Network::found_with(&CODES, parameters);
        let liar = Liar::of(&network, LIAR);
        network.nodes.iter_mut().take(LIAR).for_each(Node::start);
        wait_voting(&network, &[0, 1, 2]);
        let mut payments = Payments::prepare(&network);
        payments.absent = Some((LeaderSchedule::new(&liar.set()), liar.index));
        let mut watch = Watch::of(network.nodes.iter().take(LIAR));
        payments.note_calm(&network.nodes[..LIAR], &mut watch);
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
        let scene = Self { network, payments, liar, runtime, watch, resident_max: RESIDENT_MAX, stake: 1 };
        if scene.has_epochs() {
            scene.runtime.spawn(scene.liar.clone().follow(Client::new(&scene.honest()[0].url()).unwrap()));
        }
        scene
    }

    const fn has_epochs(&self) -> bool {
        self.liar.genesis.parameters.epoch_length > 0
    }

    /// Waits until the last that a link heard is of the liar's epoch, and enough is left of that: nobody looks at a forgery of
    /// another one.
    pub fn wait_for_fresh_words(&self, link: &Link) {
        self.network.wait("the liar has heard a proposal of an epoch that goes on", || {
            let (block, epoch) = (link.proposal()?.block, self.liar.set().epoch());
            let left = self.liar.genesis.parameters.epoch_end(block.timestamp).since(now());
            let is_present = [block.epoch, link.certificate()?.epoch] == [epoch; 2];
            // An epoch's last block has a time of the next.
            let is_over = now().since(block.timestamp) < 500 || members::epoch(&self.honest()[0]) != epoch.get();
            (!self.has_epochs() || is_present && !is_over && left > FORGING_MILLISECONDS).then_some(())
        });
    }

    /// The honest nodes.
    pub fn honest(&self) -> &[Node] {
        self.network.nodes.get(..LIAR).unwrap_or_default()
    }

    /// The liar, connected with each honest node.
    pub fn links(&self) -> Vec<Link> {
        self.runtime.block_on(async {
            let mut links = Vec::new();
            for place in 0..LIAR {
                links.push(self.liar.connect(place).await);
            }
            links
        })
    }

    /// Stops an honest node, starts it again, and waits until it votes.
    ///
    /// # Panics
    /// It does not.
    pub fn restart(&mut self, place: usize) {
        let node = &mut self.network.nodes[place];
        assert!(node.stop().success(), "{}", node.log());
        node.start();
        wait_voting(&self.network, &[0, 1, 2]);
        self.watch = Watch::of(self.honest());
    }

    /// Payments take no longer than they may while something attacks, and no honest node works more for it than it may. What
    /// `begin` gives attacks until it is dropped.
    ///
    /// # Panics
    /// They do, or one does.
    #[track_caller]
    pub fn check_attack<A>(&mut self, what: &str, mut begin: impl FnMut(&Runtime) -> A) {
        if self.has_epochs() {
            self.stake += 1;
            let stakes = CODES.map(|code| format!("--stake={code}={}", self.stake));
            members::decide(&self.network, &stakes.each_ref().map(String::as_str), &["CD", "EF"]);
        }
        let Self { network, payments, runtime, watch, .. } = self;
        let (honest, runtime): (&[Node], &Runtime) = (network.nodes.get(..LIAR).unwrap_or_default(), runtime);
        let taken = payments.check_attack(what, honest, watch, || begin(runtime));
        assert_timing!(taken <= PROCESSOR_MAX, "{what}: it takes {taken:.2} of a processor at one node");
    }

    /// Payments take no longer than they did before anything happened.
    ///
    /// # Panics
    /// They do.
    #[track_caller]
    pub fn check_payments(&mut self, what: &str) {
        let honest = self.network.nodes.get(..LIAR).unwrap_or_default();
        self.payments.check_calm(what, honest, &mut self.watch);
    }

    /// The honest three have one history with every payment in it, took no more memory than they may, and did not fill
    /// their logs. Gives the most that one of them took.
    ///
    /// # Panics
    /// It is not so.
    pub fn check_end(&mut self) -> Peak {
        let peak = self.watch.look();
        println!("at most {} MiB, {} handles", peak.resident >> 20, peak.handles);
        assert!(peak.resident < self.resident_max, "{} MiB", peak.resident >> 20);
        self.payments.check(&self.network, self.network.nodes.get(..LIAR).unwrap_or_default());
        let honest = self.honest();
        let height = honest.iter().map(Node::height).min().unwrap_or_default();
        let first = honest[0].roots(height);
        for node in honest {
            let its = node.roots(height);
            for ([block, state, receipts], [its_block, its_state, its_receipts]) in first.iter().zip(&its) {
                // Of heights that are not attested yet a node does not know every state root.
                let are_known = !state.is_empty() && !its_state.is_empty();
                let is_same = block == its_block && receipts == its_receipts && (!are_known || state == its_state);
                assert!(is_same, "{} has another history from block {its_block} on", node.code);
            }
            let log = node.log();
            assert!(log.len() < LOG_BYTES_MAX, "{} logged {} bytes:\n{log}", node.code, log.len());
        }
        self.network.check_logs();
        peak
    }

    /// A figure of the metrics, of all honest nodes together.
    pub fn metric(&self, name: &str) -> u64 {
        self.honest().iter().map(|node| metric(node, name)).sum()
    }
}

/// Waits until some nodes vote.
///
/// # Panics
/// They don't.
pub fn wait_voting(network: &Network, places: &[usize]) {
    let votes = |place: &usize| {
        let status = network.nodes.get(*place).and_then(Node::status);
        status.is_some_and(|status| status["voting"]["state"] == "voting" && status["is_synced"] == true)
    };
    network.wait("the honest nodes vote", || places.iter().all(votes).then_some(()));
}

/// What a node says of its peer, by the peer's institution.
///
/// # Panics
/// It does not answer, or knows no such peer.
pub fn peer_of(node: &Node, code: &str) -> Value {
    let status = node.status().unwrap();
    let peers = status["peers"].as_array().unwrap();
    peers.iter().find(|peer| peer["institution"] == code).unwrap().clone()
}
