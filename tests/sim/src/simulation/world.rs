//! The simulated world: a queue of events in the order of simulated time, the network between the nodes, and the
//! host that feeds each core and obeys it.

mod crashes;
mod epochs;
mod governance;
mod host;
mod network;
mod payments;
mod recovery;
mod snapshots;
mod standbys;

use super::byzantine::Kind;
use super::checkers::{Broken, Checkers, Standing, place};
use super::disk::{Disk, FinalBlock, Record};
use super::ledger::Ledger;
use super::members::{self, BEGIN, LARGE_SET_MAX};
use super::node::Node;
use super::plan::{EXECUTION_MAX, Imaged, Plan};
use super::random::Random;
use super::totals::{Fault, Totals};
use super::traffic::Traffic;
use super::wire::Wire;
use crashes::Image;
pub use epochs::{epoch_of_promise, first_terms};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_consensus::agreement::{BatchInfo, Fetch, Input, Output, Simplex, Timer};
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::recovery::SignedRecovery;
use syndic_types::validator_set::ValidatorSet;

/// How often the host asks another peer before it leaves it to the core to name the lack again.
const FETCH_ATTEMPTS: u32 = 12;
/// How often hosts look whether others are ahead, in milliseconds, as those of real nodes do.
const LOOK_EVERY: u64 = 500;
/// The most final blocks of one answer.
const ANSWER_BLOCKS: usize = 64;
/// The longest a message takes in a network that behaves, in milliseconds.
const CALM_DELAY: u64 = 5;
/// The validator that the checkers see in a machine whose partner has the seat.
const NO_VALIDATOR: usize = LARGE_SET_MAX - 1;

/// What happens at a moment. Inputs are large, and the queue moves its events.
enum Event {
    Deliver { from: usize, to: usize, epoch: usize, input: Arc<Input> },
    Fire { node: usize, timer: Timer, number: u64 },
    Boot { node: usize },
    Crash,
    Blackout,
    PowerBack,
    Pause,
    Image(Imaged),
    Restore(Imaged),
    Follow { node: usize },
    Split,
    Seal,
    Hold { node: usize, info: BatchInfo },
    Execute { node: usize, boot: u64 },
    Ask { node: usize, boot: u64, what: Fetch, attempt: u32 },
    Mislead { node: usize, boot: u64, input: Box<Input> },
    Answer { node: usize, boot: u64, what: Fetch, input: Box<Input> },
    Look,
}

/// Decides about a message: sender, receiver, content; false drops it.
pub type Filter = Box<dyn FnMut(usize, usize, &Input) -> bool + Send>;

/// The world of one schedule.
pub struct World {
    /// The validators of the first epoch.
    pub set: ValidatorSet,
    /// Those of every epoch.
    sets: BTreeMap<u64, ValidatorSet>,
    /// When who told whom last that an epoch is over.
    told: BTreeMap<(usize, usize), u64>,
    /// The nodes, by index.
    pub nodes: Vec<Node>,
    /// Milliseconds since the beginning.
    pub now: u64,
    /// What was counted.
    pub totals: Totals,
    /// Set while the traffic is measured.
    pub traffic: Option<Traffic>,
    /// For scenarios: which messages pass.
    pub filter: Option<Filter>,
    /// For scenarios: a validator that stops voting breaks no promise.
    pub may_stop: bool,
    /// For scenarios: whose nodes do not say that they are ready for the next epoch.
    pub unready: Vec<usize>,
    /// For scenarios: the nodes that take over whenever they are the standby.
    pub takes_over: Vec<usize>,
    /// What must hold.
    pub checkers: Checkers,
    /// Outputs that scenarios look at: evidence, stops and divergences, with the node.
    pub notable: Vec<(usize, Output)>,
    plan: Plan,
    random: Random,
    queue: BTreeMap<(u64, u64), Event>,
    events: u64,
    wire: Wire,
    batches: BTreeMap<Digest, BatchInfo>,
    /// The batches that only one node accepts.
    planted: BTreeMap<Digest, usize>,
    ledger: Ledger,
    /// The luck of those who decide about the consortium.
    decisions: Option<Random>,
    groups: Vec<u64>,
    /// Until then nobody reaches anybody.
    cut_off_until: u64,
    last_arrival: BTreeMap<(usize, usize), u64>,
    image: Option<Image>,
    /// The machines that are gone for good.
    lost: BTreeSet<usize>,
    /// What the operators signed then.
    recovery: Option<SignedRecovery>,
}

impl World {
    /// A world in which every node boots within the first moments.
    pub fn new(plan: Plan, random: Random) -> Self {
        let set = members::set(&plan.weights);
        let genesis = Block::genesis(members::chain(), BEGIN);
        let liar = |index| plan.liars.iter().find(|(liar, _)| *liar == index).map(|(_, kind)| *kind);
        let mut terms = first_terms(&set, plan.parameters);
        terms.parameters.protocol = plan.first_protocol();
        let node = |index| {
            let own_skew = liar(index).and_then(|kind: Kind| kind.skew(&plan.parameters));
            let skew = own_skew.unwrap_or_else(|| plan.skews.get(index).copied().unwrap_or(0));
            let mut disk = Disk::new(genesis.clone(), terms.clone());
            disk.forgets = plan.forgets == Some(index);
            // The copy of an imaged validator comes last.
            let own = if index < plan.weights.len() + plan.observers { index } else { plan.imaged.unwrap().node };
            Node::new(disk, own, liar(index), skew)
        };
        let copies = usize::from(plan.imaged.is_some_and(|imaged| imaged.is_beside));
        let checkers = Checkers::new(&plan, &genesis, &set);
        let mut nodes: Vec<Node> = (0..plan.weights.len() + plan.observers + copies).map(node).collect();
        for validator in &plan.standbys {
            nodes[*validator].machine = Some(0);
            let disk = Disk::new(genesis.clone(), terms.clone());
            nodes.push(Node { machine: Some(1), ..Node::new(disk, *validator, None, 0) });
        }
        let mut world = Self {
            sets: BTreeMap::from([(0, set.clone())]),
            told: BTreeMap::new(),
            set,
            groups: vec![0; nodes.len()],
            cut_off_until: 0,
            nodes,
            now: 1_000,
            totals: Totals::default(),
            traffic: None,
            filter: None,
            may_stop: false,
            unready: Vec::new(),
            takes_over: Vec::new(),
            notable: Vec::new(),
            queue: BTreeMap::new(),
            events: 0,
            wire: Wire::default(),
            batches: BTreeMap::new(),
            planted: BTreeMap::new(),
            ledger: Ledger::new(&genesis, &plan),
            decisions: plan.governance.map(Random::new),
            last_arrival: BTreeMap::new(),
            image: None,
            lost: BTreeSet::new(),
            recovery: None,
            checkers,
            plan,
            random,
        };
        world.begin();
        world
    }

    fn begin(&mut self) {
        for node in 0..self.nodes.len() {
            let at = self.random.between(0, 50);
            if !self.plan.absent.contains(&node) && !self.is_copy(node) {
                self.after(at, Event::Boot { node });
            }
            if self.nodes[node].skew != 0 {
                self.totals.count(Fault::Skew);
            }
        }
        if self.plan.execution_max > EXECUTION_MAX {
            self.totals.count(Fault::SlowLedger);
        }
        self.after(20, Event::Seal);
        self.after(LOOK_EVERY, Event::Look);
        self.plan_faults();
    }

    fn plan_faults(&mut self) {
        if let Some(every) = self.plan.partition_every {
            self.after(every, Event::Split);
        }
        if let Some(every) = self.plan.crash_every {
            self.after(every, Event::Crash);
        }
        if let Some(at) = self.plan.blackout_at {
            self.after(at, Event::Blackout);
        }
        if let Some(every) = self.plan.pause_every {
            self.after(every, Event::Pause);
        }
        if let Some(imaged) = self.plan.imaged {
            self.after(imaged.at, Event::Image(imaged));
        }
    }

    fn after(&mut self, milliseconds: u64, event: Event) {
        self.events += 1;
        self.queue.insert((self.now + milliseconds, self.events), event);
    }

    /// Whether the faults of the schedule are still going on.
    pub const fn is_faulty(&self) -> bool {
        self.now < self.plan.faults_until
    }

    /// The highest final height of any honest node.
    pub fn highest(&self) -> u64 {
        self.checkers.final_blocks.highest()
    }

    /// Whether this is a second process with a validator's keys.
    fn is_copy(&self, node: usize) -> bool {
        self.nodes[node].validator != node && self.nodes[node].machine.is_none()
    }

    /// The lowest height that an honest node has; 0 while one is down.
    pub fn lowest(&self) -> u64 {
        let counts = |node: &usize| self.nodes[*node].liar.is_none() && !self.is_copy(*node);
        let heights = (0..self.nodes.len()).filter(counts).map(|node| self.nodes[node].height());
        heights.min().unwrap_or_default()
    }

    /// Goes on until `is_enough` or a moment.
    ///
    /// # Errors
    /// A promise of the protocol was broken.
    pub fn run_until(&mut self, end: u64, mut is_enough: impl FnMut(&Self) -> bool) -> Result<(), Broken> {
        while !is_enough(self) {
            let Some(((at, _), _)) = self.queue.first_key_value() else { break };
            if *at > end {
                break;
            }
            let Some(((at, _), event)) = self.queue.pop_first() else { break };
            self.now = at;
            self.happen(event);
            if let Some(broken) = self.checkers.take_broken() {
                return Err(broken);
            }
        }
        Ok(())
    }

    /// Lets so many milliseconds pass.
    ///
    /// # Errors
    /// A promise of the protocol was broken.
    pub fn pass(&mut self, milliseconds: u64) -> Result<(), Broken> {
        let end = self.now + milliseconds;
        self.run_until(end, |_| false)?;
        self.now = end;
        Ok(())
    }

    fn clock(&self, node: usize) -> Timestamp {
        BEGIN.saturating_add(self.now.saturating_add_signed(self.nodes[node].skew))
    }

    fn happen(&mut self, event: Event) {
        if let Some(left) = self.is_put_off(&event) {
            return self.after(left, event);
        }
        match event {
            Event::Deliver { from, to, epoch, input } => self.deliver(from, to, epoch, Arc::unwrap_or_clone(input)),
            Event::Fire { node, timer, number } => {
                if self.nodes[node].timers.get(&timer).is_some_and(|(_, current)| *current == number) {
                    self.nodes[node].timers.remove(&timer);
                    self.step(node, Input::Timer(timer));
                }
            }
            Event::Boot { node } => self.boot(node),
            Event::Crash => self.plan_crash(),
            Event::Blackout => self.black_out(),
            Event::PowerBack => self.power_back(),
            Event::Pause => self.plan_pause(),
            Event::Image(imaged) => self.take_image(imaged),
            Event::Restore(imaged) => self.restore(imaged),
            Event::Follow { node } => self.follow(node),
            Event::Split => self.split(),
            Event::Seal => self.seal(),
            Event::Hold { node, info } => self.hold(node, info),
            Event::Execute { node, boot } => self.execute(node, boot),
            Event::Ask { node, boot, what, attempt } => self.ask(node, boot, what, attempt),
            Event::Mislead { node, boot, input } => {
                if self.nodes[node].boots == boot {
                    self.take_answer(node, *input);
                }
            }
            Event::Answer { node, boot, what, input } => {
                if self.nodes[node].boots == boot {
                    self.nodes[node].fetching.retain(|other| *other != what);
                    let height = self.nodes[node].height();
                    self.take_answer(node, *input);
                    if what == Fetch::FinalBlocks && self.nodes[node].height() > height {
                        self.catch_up(node);
                    }
                }
            }
            Event::Look => self.look(),
        }
    }

    /// Feeds a core and obeys it.
    pub fn step(&mut self, node: usize, input: Input) {
        let now = self.clock(node);
        let honest = self.standing(node).filter(|_| self.nodes[node].liar.is_none());
        if let Some(at) = honest {
            self.checkers.hears(at, &input);
        }
        let Some(core) = &mut self.nodes[node].core else { return };
        let measured = self.traffic.as_mut().map(|traffic| (traffic, input.clone()));
        let outputs = core.step(now, input);
        if let Some((traffic, input)) = measured {
            traffic.received(&input, &outputs);
        }
        self.obey(node, outputs);
        self.enter_next(node);
        if honest.is_some() {
            let at = self.standing(node);
            self.checkers.settled(at);
        }
    }

    /// Where a node that runs stands.
    fn standing(&self, node: usize) -> Option<Standing> {
        let host = &self.nodes[node];
        let (core, last) = (host.core.as_ref()?, host.disk.last());
        let ends = host.disk.terms_of(host.epoch).ends;
        Some(Standing {
            node,
            validator: if standbys::is_on_standby(host, host.epoch) { NO_VALIDATOR } else { host.validator },
            view: place(Epoch::new(host.epoch as u64), core.view()),
            last_final: place(last.epoch, last.view),
            is_closed: last.epoch.get() == host.epoch as u64 && last.timestamp >= ends && last.height.get() > 0,
        })
    }

    /// Starts a node.
    pub fn boot(&mut self, node: usize) {
        let now = self.clock(node);
        if self.nodes[node].is_up() || self.lost.contains(&node) {
            return;
        }
        self.reach_recovery(node);
        let host = &mut self.nodes[node];
        host.boots += 1;
        host.disk.starts += 1;
        host.nonce.copy_from_slice(&self.random.bytes()[..16]);
        host.epoch = host.disk.epoch();
        let config = self.config(node, self.nodes[node].epoch);
        let host = &mut self.nodes[node];
        let recovered = host.disk.recover();
        let height = recovered.last_final.height.get();
        let attested =
            recovered.attested.as_ref().map_or(config.after, |certificate| certificate.attestation.height).get();
        let (mut core, outputs) = Simplex::new(config, recovered, now);
        core.set_distance(self.distance_of(node));
        self.nodes[node].core = Some(core);
        if let Some(at) = self.standing(node).filter(|_| self.nodes[node].liar.is_none()) {
            self.checkers.booted(at, &self.nodes[node].disk);
        }
        self.obey(node, outputs);
        for executed in attested + 1..=height {
            self.tell_executed(node, executed);
        }
    }

    fn obey(&mut self, node: usize, outputs: Vec<Output>) {
        let honest = self.standing(node).filter(|_| self.nodes[node].liar.is_none());
        let mut has_promised = false;
        for output in &outputs {
            if self.nodes[node].dies_now() {
                return self.die(node);
            }
            let record = match output {
                Output::Promise(promise) => {
                    has_promised = true;
                    if let Some(at) = honest {
                        let now = self.clock(node);
                        self.checkers.writes(at, promise, &self.nodes[node].disk, &self.batches, now);
                    }
                    Record::Promise(promise.clone())
                }
                Output::KeepBlock(block) => Record::Block(block.digest(), block.clone()),
                Output::KeepCertificate(certificate) => {
                    self.wire.certificate(certificate);
                    Record::Certificate(certificate.clone())
                }
                Output::KeepStart(start) => Record::Start(start.clone()),
                Output::StopVoting { reason } => {
                    has_promised = true;
                    Record::Stopped(reason.clone())
                }
                _ => continue,
            };
            self.nodes[node].disk.write(record);
        }
        if has_promised {
            self.nodes[node].disk.sync();
        }
        for output in outputs {
            if self.nodes[node].dies_now() {
                return self.die(node);
            }
            if let Some(at) = honest {
                self.checkers.does(at, &output);
            }
            self.depart(node, output);
        }
    }

    fn depart(&mut self, node: usize, output: Output) {
        let is_honest = self.nodes[node].liar.is_none();
        match output {
            Output::Promise(promise) => self.send_promise(node, &promise),
            Output::Send(to, message) => self.send_message(node, to, message),
            Output::Fetch(what) => self.fetch(node, what),
            Output::SetTimer(timer, at) => self.set_timer(node, timer, at),
            Output::Finalized { block, finalization } => {
                let digest = block.digest();
                self.nodes[node].disk.chain.push(FinalBlock { block, digest, finalization });
                self.start_executing(node);
            }
            Output::NewAttested(certificate) => {
                self.wire.attested(&certificate);
                let disk = &mut self.nodes[node].disk;
                let epoch = usize::try_from(certificate.attestation.epoch.get()).unwrap();
                if certificate.attestation.next_terms.is_some() && disk.end_of(epoch).is_none() {
                    disk.ended.push(certificate.clone());
                }
                let attested = &mut disk.attested;
                let height = certificate.attestation.height;
                if attested.as_ref().is_none_or(|newest| newest.attestation.height < height) {
                    *attested = Some(certificate);
                }
            }
            Output::Evidence(evidence) => {
                self.totals.evidence += 1;
                self.remember(node, &evidence);
                self.notable.push((node, Output::Evidence(evidence)));
            }
            Output::Diverged { .. } | Output::StopVoting { .. } => {
                let is_imaged = self.plan.imaged.is_some_and(|imaged| imaged.node == self.nodes[node].validator);
                let may_stop = self.may_stop || is_imaged && matches!(output, Output::StopVoting { .. });
                if is_honest && !may_stop {
                    self.checkers.note(Err(format!("node {node} gave up: {output:?}")));
                }
                self.notable.push((node, output));
            }
            Output::KeepBlock(_) | Output::KeepCertificate(_) | Output::KeepStart(_) => {}
        }
    }
}
