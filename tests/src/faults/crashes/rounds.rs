//! Crashes of whole networks, many on one chain: SIGKILL under load, SIGKILL during the start-up, power cuts.
//!
//! Each function goes through so many rounds and checks, in each round and at the end, what `crashes` promises. Random
//! instants come from the seed; when they hit depends on the machine. Meanwhile epochs end, and the institutions decide on
//! their stakes and are elected by them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what this can't do ends the test that asked for it")]

use super::backups::{self, Backup};
use super::disks::{self, Disk, PowerSwitch};
use super::journals::Journals;
use super::payer::{Load, Payer};
use crate::network::members::decide;
use crate::network::processes::{Network, Node, PATIENCE, Said, programs, until};
use std::process::Command;
use std::time::{Duration, Instant};
use syndic_client::api::block::Block;
use syndic_client::api::page::BeforeQuery;
use syndic_client::client::Client;
use syndic_sim::simulation::random::Random;

/// The institutions.
pub const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// So many orders at least are unanswered whenever all nodes crash.
pub const UNANSWERED_MIN: usize = 100;
/// So many orders at least are paid between two crashes.
const PAID_MIN: u64 = 100;
/// Reports that are compared again after each crash; after the last one all are.
const CHECKED_EACH_ROUND: usize = 500;
/// So many votes of journals at least are compared for each round, on average.
const VOTES_MIN: u64 = 10;
/// Of a node that is killed again and again the journal is read so often, in rounds; a number by which each has its turn.
const READ_EVERY: u64 = 5;
/// The longest random wait under load before a crash, in milliseconds.
const LOAD_MAX: u64 = 300;
/// The longest that a node outlives its disk, in milliseconds.
const NOTICE_MAX: u64 = 100;
/// Each request of the payers rests so long.
const PAUSE: Duration = Duration::from_millis(50);
/// The same where nothing must be unanswered at a crash: of every order the ledger remembers the key, and each start reads
/// them all.
const PAUSE_STARTING: Duration = Duration::from_millis(500);
const DISK_MEGABYTES: u64 = 512;
/// Epochs are so short that most rounds see one end.
const PARAMETERS: &str = "idle_interval = 1000\nepoch_length = 4000";
/// The institutions decide on their stakes after the first round, and then after every so many.
const DECIDE_EVERY: u64 = 10;
/// What they decide in turn. Three of them are always a quorum.
const STAKES: [[u64; 4]; 2] = [[9, 10, 11, 12], [12, 11, 10, 9]];

/// What was done.
#[derive(Debug, Clone)]
pub struct Summary {
    /// Crashes of all nodes, or of one during its start-up.
    pub rounds: u64,
    /// Orders, each paid once.
    pub orders: u64,
    /// The fewest orders that were unanswered at a crash.
    pub unanswered_min: usize,
    /// Votes in journals that were compared.
    pub votes: usize,
    /// The height of the chain at the end.
    pub height: u64,
    /// The longest time from the start of all nodes, or of the one, until all vote, in milliseconds.
    pub ready_max: u128,
    /// How often the institutions decided on their stakes.
    pub decisions: usize,
    /// How long it took in all, in seconds.
    pub seconds: u64,
}

impl std::fmt::Display for Summary {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { rounds, orders, unanswered_min, votes, height, ready_max, decisions, seconds } = self;
        write!(
            formatter,
            "{rounds} rounds in {seconds} s: {orders} orders each paid once, at least {unanswered_min} unanswered at \
             each crash, {votes} votes of journals compared, {height} blocks with equal roots, all voting again after \
             at most {ready_max} ms, {decisions} decisions about stakes"
        )
    }
}

/// A network under load that crashes.
struct Crashing {
    network: Network,
    disks: Vec<Disk>,
    journals: Journals,
    random: Random,
    begun: Instant,
    summary: Summary,
}

impl Drop for Crashing {
    fn drop(&mut self) {
        // The disks can be unmounted only after that.
        self.network.nodes.iter_mut().for_each(Node::end);
    }
}

impl Crashing {
    fn begin(seed: u64, pause: Duration, with_disks: bool) -> (Self, Payer) {
        println!("seed {seed}");
        let mut network = Network::found_with(&CODES, PARAMETERS);
        // Some make table files all the time, some hardly ever.
        network.nodes.iter().step_by(2).for_each(|node| node.configure("table_every = \"16\""));
        // One keeps its state tree on the disk, and writes it with every block.
        network.nodes.iter().take(1).for_each(|node| node.configure("state_cache = \"0\""));
        let folder = network.path("");
        let disks = if with_disks { disks::for_each(&folder, &network.nodes, DISK_MEGABYTES) } else { Vec::new() };
        network.start_all();
        let payer = Payer::begin(&network, &Load::of_orders(seed, pause));
        let summary = Summary {
            rounds: 0,
            orders: 0,
            unanswered_min: usize::MAX,
            votes: 0,
            height: 0,
            ready_max: 0,
            decisions: 0,
            seconds: 0,
        };
        let (journals, random) = (Journals::new(&network), Random::new(seed));
        (Self { network, disks, journals, random, begun: Instant::now(), summary }, payer)
    }

    /// Waits until payments go on, and a random while more. Then lets `crash` hit while enough orders are unanswered.
    fn crash(&mut self, payer: &Payer, crash: impl FnOnce(&mut Network)) {
        let before = payer.answered();
        self.network.wait("payments go on", || (payer.answered() >= before + PAID_MIN).then_some(()));
        std::thread::sleep(Duration::from_millis(self.random.between(0, LOAD_MAX)));
        let unanswered = payer.crash_with_unanswered(UNANSWERED_MIN, || crash(&mut self.network));
        self.summary.unanswered_min = self.summary.unanswered_min.min(unanswered);
        self.summary.rounds += 1;
    }

    /// Reads the journals of the dead nodes, and starts them.
    fn start(&mut self, payer: &Payer) {
        self.summary.votes += self.journals.read(&self.network.nodes);
        let started = Instant::now();
        self.network.start_all();
        self.summary.ready_max = self.summary.ready_max.max(started.elapsed().as_millis());
        payer.check_newest(&self.network.nodes, CHECKED_EACH_ROUND);
        self.govern();
        self.tell(payer);
    }

    /// Lets the institutions decide on their stakes now and then.
    fn govern(&mut self) {
        let Summary { rounds, decisions, .. } = &mut self.summary;
        if *rounds % DECIDE_EVERY != 1 {
            return;
        }
        let stakes = CODES.iter().zip(STAKES[*decisions % STAKES.len()]);
        let stakes: Vec<String> = stakes.map(|(code, stake)| format!("--stake={code}={stake}")).collect();
        decide(&self.network, &stakes.iter().map(String::as_str).collect::<Vec<_>>(), &["CD", "EF"]);
        *decisions += 1;
    }

    /// The next election but one at the latest has counted what was decided.
    fn check_elected(&self) {
        let total = format!("\"weight_total\":\"{}\"", STAKES[0].iter().sum::<u64>());
        let elected = until(3 * self.journals.epoch_length() + PATIENCE, || {
            let (_, body) = self.network.nodes[0].get("/v1/validators").ok()?;
            body.contains(&total).then_some(())
        });
        assert!(elected.is_some(), "no election counts the stakes:\n{}", self.network.logs());
    }

    /// Says how far it is, now and then.
    fn tell(&self, payer: &Payer) {
        let summary = &self.summary;
        if summary.rounds.is_multiple_of(10) {
            let (height, seconds) = (self.network.height(), self.begun.elapsed().as_secs());
            println!("round {}: height {height}, {} orders paid, {seconds} s", summary.rounds, payer.answered());
        }
    }

    /// Starts one node and waits until all vote; gives how long that took.
    fn start_one(&mut self, place: usize) -> Duration {
        let started = Instant::now();
        self.network.nodes[place].start();
        self.network.wait_ready();
        started.elapsed()
    }

    /// All checks at the end. A log may tell of a fault only where the disk had one.
    fn finish(mut self, payer: Payer) -> Summary {
        // Candidates have two seconds to declare readiness here. Under load, a slow disk needs as long for one block.
        payer.stop();
        if self.summary.rounds > 0 {
            self.check_elected();
        }
        (self.summary.orders, self.summary.height) = check_all(&self.network, payer);
        if self.disks.is_empty() {
            for node in &self.network.nodes {
                let log = node.log();
                assert!(!log.contains("ERROR"), "{}:\n{log}", node.code);
            }
        }
        for node in &mut self.network.nodes {
            assert!(node.stop().success(), "{}", node.log());
        }
        self.summary.votes += self.journals.read(&self.network.nodes);
        let Summary { votes, rounds, .. } = self.summary;
        assert!(votes as u64 >= VOTES_MIN * rounds, "only {votes} votes were compared in {rounds} rounds");
        for node in &self.network.nodes {
            verify(node);
        }
        self.summary.seconds = self.begun.elapsed().as_secs();
        self.summary.clone()
    }
}

/// Kills all four nodes at once, so many times, while orders are paid.
///
/// # Panics
/// Something does not hold.
pub fn all_killed(rounds: u64, seed: u64) -> Summary {
    let (mut crashing, payer) = Crashing::begin(seed, PAUSE, false);
    while crashing.summary.rounds < rounds {
        crashing.crash(&payer, |network| Node::kill_all(&mut network.nodes));
        crashing.start(&payer);
    }
    crashing.finish(payer)
}

/// Cuts the power of all four nodes' disks, so many times, while orders are paid.
///
/// # Panics
/// Something does not hold.
pub fn power_cuts(rounds: u64, seed: u64) -> Summary {
    power_cuts_with(rounds, seed, false)
}

/// The same, if asked while one node makes an incremental backup.
///
/// # Panics
/// Something does not hold.
pub fn power_cuts_with(rounds: u64, seed: u64, backs_up: bool) -> Summary {
    let (mut crashing, payer) = Crashing::begin(seed, PAUSE, true);
    let mut backup_takes = Duration::ZERO;
    while crashing.summary.rounds < rounds {
        // In another order each time; now and then a node lives long enough to notice.
        let first = crashing.random.below(CODES.len());
        crashing.disks.rotate_left(first);
        let switch = PowerSwitch::of(&crashing.disks);
        let backup = backs_up.then(|| Backup::begin(&crashing.network.nodes[0]));
        if backs_up {
            // So that the cut meets every step of a backup, and about half of them have ended.
            std::thread::sleep(backup_takes * u32::try_from(crashing.random.below(200)).unwrap() / 100);
        }
        crashing.crash(&payer, |_| switch.cut());
        let has_succeeded = backup.map(Backup::end);
        std::thread::sleep(Duration::from_millis(crashing.random.between(0, NOTICE_MAX)));
        crashing.network.nodes.iter_mut().for_each(Node::end);
        crashing.disks.iter().for_each(Disk::start_again);
        crashing.start(&payer);
        if let Some(has_succeeded) = has_succeeded {
            println!("the backup {}", if has_succeeded { "had succeeded" } else { "was interrupted" });
            let kept = usize::from(crashing.summary.rounds > 1);
            backup_takes = backups::check(&crashing.network.nodes[0], kept + usize::from(has_succeeded));
        }
    }
    crashing.finish(payer)
}

/// Kills one node at a random instant of its start-up, so many times, each node in turn, while orders are paid.
///
/// # Panics
/// Something does not hold.
pub fn killed_starting(rounds: u64, seed: u64) -> Summary {
    let (mut crashing, payer) = Crashing::begin(seed, PAUSE_STARTING, false);
    crashing.network.nodes[0].kill();
    let mut start_up = crashing.start_one(0);
    for round in 0..rounds {
        let place = usize::try_from(round).unwrap() % CODES.len();
        let height = crashing.network.height();
        crashing.network.nodes[place].kill();
        crashing.network.nodes[place].start();
        let instant = crashing.random.between(0, u64::try_from(start_up.as_micros()).unwrap());
        std::thread::sleep(Duration::from_micros(instant));
        crashing.network.nodes[place].kill();
        if round.is_multiple_of(READ_EVERY) {
            crashing.summary.votes += crashing.journals.read(&crashing.network.nodes[place..=place]);
        }
        let other = &crashing.network.nodes[(place + 1) % CODES.len()];
        crashing.network.wait("the chain goes on without it", || (other.height() > height).then_some(()));
        start_up = start_up.max(crashing.start_one(place));
        crashing.summary.rounds += 1;
        crashing.summary.ready_max = start_up.as_millis();
        if round % 10 == 9 || round + 1 == rounds {
            payer.check_newest(&crashing.network.nodes, CHECKED_EACH_ROUND);
        }
        crashing.govern();
        crashing.tell(&payer);
    }
    crashing.summary.unanswered_min = 0;
    crashing.finish(payer)
}

/// Ends the payments and checks what the faults may not have touched: each order is paid once, every report is true at every
/// node, all have the same blocks and roots, and nobody has contradicted itself. Gives the numbers of orders and blocks.
///
/// # Panics
/// Something does not hold.
pub fn check_all(network: &Network, payer: Payer) -> (u64, u64) {
    let orders = payer.finish(network);
    let height = check_roots(network);
    check_no_contradiction(network);
    network.check_logs();
    (orders, height)
}

/// Every node has every block, with the same digest and the same roots. Gives their number.
fn check_roots(network: &Network) -> u64 {
    let height = network.height();
    network.wait_height(height);
    let mut before = Some((height + 1).to_string());
    while let Some(end) = before.take() {
        let query = BeforeQuery { before: Some(end.clone()), limit: Some(1000) };
        let pages: Vec<_> = network
            .nodes
            .iter()
            .map(|node| crate::network::time::block_on(Client::new(&node.url()).unwrap().blocks(&query)).unwrap())
            .collect();
        let facts = |block: &Block| {
            assert!(block.height.0 == 0 || !block.state_root.is_empty(), "{block:?} has no state root");
            [&block.height.to_string(), &block.digest, &block.state_root, &block.receipts_root].map(String::clone)
        };
        let first: Vec<_> = pages[0].blocks.iter().map(facts).collect();
        for (node, page) in network.nodes.iter().zip(&pages) {
            for (expected, block) in first.iter().zip(&page.blocks) {
                assert_eq!(*expected, facts(block), "{} has another block or other roots", node.code);
            }
            assert_eq!(page.blocks.len(), first.len(), "{} before {end}", node.code);
        }
        before.clone_from(&pages[0].next);
    }
    height
}

/// No node has seen another contradict itself.
fn check_no_contradiction(network: &Network) {
    for node in &network.nodes {
        let (_, metrics) = node.get("/metrics").unwrap();
        let line = metrics.lines().find(|line| !line.starts_with('#') && line.contains("evidence_seen"));
        let count = line.and_then(|line| line.rsplit(' ').next());
        assert_eq!(count, Some("0"), "{}: {line:?}", node.code);
        assert!(!node.log().contains("equivocated"), "{}", node.code);
    }
}

/// The whole chain, executed again from the genesis, has the roots that are stored and attested.
fn verify(node: &Node) {
    let mut command = Command::new(programs().join("syndic-node"));
    command.arg("verify").arg("--config").arg(node.directory.join("node.toml"));
    let said = Said::of(&mut command).done();
    assert!(said.out.starts_with("verified "), "{said:?}");
}
