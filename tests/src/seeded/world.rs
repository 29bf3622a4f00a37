//! The machines, links and time of a seeded run, and the tasks that act on them.
//!
//! Every task is polled once in each tick, in the order in which they were spawned, so nothing needs a waker.

use super::history::{ACCOUNTS, FUNDS, History, Loss, Reply, number};
use super::plan::{BANKS, CODES, Change, Distance, NEWCOMER, Plan};
use super::{Check, Failure, PATIENCE};
use crate::network::accounts::Accounts;
use crate::network::cluster::{self, Cluster};
use crate::network::processes::{Network, Node};
use axum::body::Body;
use axum::http::{Method, Request};
use futures::FutureExt;
use futures::future::{LocalBoxFuture, poll_fn};
use rustix::process::Signal;
use serde_json::Value;
use std::cell::{Cell, RefCell, RefMut};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::Path;
use std::rc::Rc;
use std::task::Poll;
use std::time::Duration;
use syndic_sim::simulation::random::Random;
use syndic_types::genesis::{ChainId, Genesis, Parameters};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::PROTOCOL_NEWEST;

/// The machine that never prunes or loses its chain, from which the checker gets the blocks.
pub(super) const ARCHIVE: usize = 0;
/// The date of every genesis: 2026-01-01.
const FOUNDED: u64 = 1_767_225_600_000;
/// How long an accepted transaction may be only in memory, in milliseconds.
const UNSTORED_FOR: u64 = 1_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Founder,
    Newcomer,
    Standby,
    Replica,
}

pub(super) struct Machine {
    pub(super) role: Role,
    /// The place of its institution's first machine.
    pub(super) institution: usize,
    /// Whether it has been started, and its institution is a member.
    pub(super) is_in_service: Cell<bool>,
    /// Whether a fault or a procedure has it to itself.
    pub(super) is_taken: Cell<bool>,
    should_run: Cell<bool>,
}

/// What a fault adds to the delay from one machine to another; `None` cuts the link.
type LinkFault = Box<dyn Fn(usize, usize) -> Option<u64>>;

struct Links {
    distance: Distance,
    faults: BTreeMap<u64, LinkFault>,
}

pub(super) struct World {
    pub(super) plan: Plan,
    pub(super) cluster: Rc<Cluster>,
    pub(super) network: Network,
    pub(super) chain: ChainId,
    pub(super) parameters: Parameters,
    pub(super) accounts: Accounts,
    /// At the places of the network's nodes.
    pub(super) machines: Vec<Machine>,
    pub(super) history: RefCell<History>,
    pub(super) random: RefCell<Random>,
    links: Rc<RefCell<Links>>,
    spawned: RefCell<Vec<LocalBoxFuture<'static, Result<(), Failure>>>>,
    kinds: RefCell<BTreeSet<String>>,
    is_verbose: bool,
}

impl World {
    /// Makes the keys and configurations of all machines; starts none.
    pub(super) fn found(plan: Plan, mut random: Random, is_verbose: bool) -> Rc<Self> {
        let protocol = PROTOCOL_NEWEST - u32::from(plan.changes.contains(&Change::Upgrade));
        let Plan { epoch_length, idle_interval, .. } = plan;
        let settings = format!("epoch_length = {epoch_length}\nidle_interval = {idle_interval}\nprotocol = {protocol}");
        let mut founded = None;
        let mut network = Cluster::replayable(&CODES[..plan.founders], &settings, |genesis| {
            genesis.created = Timestamp::new(FOUNDED);
            let institutions = genesis.institutions[..BANKS].to_vec().try_into().unwrap();
            let accounts = Accounts::of(&Genesis { institutions, ..genesis.clone() }, ACCOUNTS as u32);
            accounts.add_to(genesis, FUNDS);
            founded = Some((genesis.chain(), genesis.parameters, accounts));
        });
        let roles = add_machines(&mut network, &plan);
        for (place, node) in network.nodes.iter().enumerate() {
            node.configure("snapshot_every = \"8\"");
            if place != ARCHIVE && random.permille(700) {
                node.configure("keep = \"10800\"");
                node.configure("rejoin_after = \"10\"");
            }
        }
        let links =
            Rc::new(RefCell::new(Links { distance: Distance { usual: 0, far: None }, faults: BTreeMap::new() }));
        let cluster = Cluster::current().unwrap();
        let places = network.nodes.iter().enumerate().map(|(place, node)| (node.listen, (place, roles[place].1)));
        let (places, shared): (BTreeMap<u16, _>, _) = (places.collect(), links.clone());
        cluster.set_latency(Box::new(move |from, to| {
            let (links, (from, from_site), (to, to_site)) = (shared.borrow(), places[&from], places[&to]);
            let added: Option<u64> = links.faults.values().map(|fault| fault(from, to)).sum();
            Some(Duration::from_millis(links.distance.between(from_site, to_site) + added?))
        }));
        cluster.fingerprint();
        let machine = |(role, institution)| {
            let (is_in_service, is_taken, should_run) = Default::default();
            Machine { role, institution, is_in_service, is_taken, should_run }
        };
        let (chain, parameters, accounts) = founded.unwrap();
        let (machines, random) = (roles.into_iter().map(machine).collect(), RefCell::new(random));
        let (history, spawned, kinds) = Default::default();
        let world = Self {
            plan,
            cluster,
            network,
            chain,
            parameters,
            accounts,
            machines,
            history,
            random,
            links,
            spawned,
            kinds,
            is_verbose,
        };
        world.say(format_args!("{:?}", world.plan));
        Rc::new(world)
    }

    /// Runs until `main` ends, a task fails or a node ends by itself.
    pub(super) fn run(&self, main: impl Future<Output = Result<(), Failure>>) -> Result<(), Failure> {
        let (mut main, mut tasks) = (std::pin::pin!(main), Vec::new());
        let outcome = loop {
            let mut ended = main.as_mut().now_or_never();
            tasks.append(&mut self.spawned.borrow_mut());
            tasks.retain_mut(|task| {
                let result = task.now_or_never();
                ended = ended.take().or(result.clone().filter(Result::is_err));
                result.is_none()
            });
            let has_ended = |place: &usize| self.machines[*place].should_run.get() && !self.is_running(*place);
            if let Some(place) = (0..self.machines.len()).find(has_ended) {
                let log = self.node(place).log();
                break Check::Crash.failed(format!("{} ended: {}", self.name(place), log.lines().last().unwrap_or("")));
            }
            match ended {
                Some(outcome) => break outcome,
                None => self.cluster.tick_nodes(),
            }
        };
        self.spawned.borrow_mut().clear();
        outcome
    }

    pub(super) fn spawn(&self, task: impl Future<Output = Result<(), Failure>> + 'static) {
        self.spawned.borrow_mut().push(task.boxed_local());
    }

    /// The milliseconds since the founding, without those that were skipped.
    pub(super) fn now(&self) -> u64 {
        self.cluster.elapsed().as_millis() as u64
    }

    pub(super) async fn sleep(&self, milliseconds: u64) {
        let end = self.now() + milliseconds;
        poll_fn(|_| if self.now() >= end { Poll::Ready(()) } else { Poll::Pending }).await;
    }

    pub(super) async fn until(&self, what: &str, mut holds: impl AsyncFnMut() -> bool) -> Result<(), Failure> {
        let deadline = self.now() + PATIENCE;
        while !holds().await {
            if self.now() > deadline {
                return Check::Stuck.failed(format!("at {} ms, waited in vain until {what}", self.now()));
            }
            self.sleep(250).await;
        }
        Ok(())
    }

    /// Waits until the archive enters another epoch.
    pub(super) async fn next_epoch(&self) -> Result<(), Failure> {
        let present = number(&self.ask(ARCHIVE, "/v1/status").await?, "epoch");
        let has_begun = async || self.ask(ARCHIVE, "/v1/status").await.is_ok_and(|now| number(&now, "epoch") > present);
        self.until("the next epoch begins", has_begun).await
    }

    /// Gives a task random numbers of its own, so that what it draws does not depend on the timing of the others. A seed then keeps
    /// its faults when the nodes change a little.
    pub(super) async fn drawing_from<T>(&self, mut own: Random, task: impl Future<Output = T>) -> T {
        let mut task = std::pin::pin!(task);
        poll_fn(|context| {
            std::mem::swap(&mut own, &mut self.random.borrow_mut());
            let polled = task.as_mut().poll(context);
            std::mem::swap(&mut own, &mut self.random.borrow_mut());
            polled
        })
        .await
    }

    pub(super) fn draw(&self, low: u64, high: u64) -> u64 {
        self.random.borrow_mut().between(low, high)
    }

    pub(super) fn chance(&self, permille: u64) -> bool {
        self.random.borrow_mut().permille(permille)
    }

    pub(super) fn pick<T: Copy>(&self, among: &[T]) -> T {
        among[self.random.borrow_mut().below(among.len())]
    }

    pub(super) fn say(&self, what: fmt::Arguments<'_>) {
        if self.is_verbose {
            let (date, fingerprint) = (self.cluster.now().get(), self.cluster.fingerprint());
            eprintln!("{date} {fingerprint:016x} {:>7} ms  {what}", self.now());
        }
    }

    /// Records that a kind of fault or change happens.
    pub(super) fn note(&self, kind: &str, what: fmt::Arguments<'_>) {
        self.say(format_args!("{kind}: {what}"));
        self.kinds.borrow_mut().insert(kind.to_owned());
    }

    /// Those that were noted, and those that the nodes logged.
    pub(super) fn kinds(&self) -> BTreeSet<String> {
        let logs: String = self.network.nodes.iter().map(Node::log).collect();
        let logged = [
            ("state sync", "state sync complete"),
            ("pruning", "pruned history older"),
            ("take-over", "asks to take over"),
            ("re-batching", "queued transactions again"),
            ("declined slots", "declines its leader slots"),
        ];
        let found = logged.into_iter().filter(|(_, text)| logs.contains(text)).map(|(kind, _)| kind.to_owned());
        found.chain(self.kinds.borrow().iter().cloned()).collect()
    }

    /// Honest nodes never panic, ban each other or contradict themselves.
    pub(super) fn check_logs(&self) -> Result<(), Failure> {
        for (place, node) in self.network.nodes.iter().enumerate() {
            let is_alarming =
                |line: &&str| ["panicked", "banned a peer", "equivocated"].iter().any(|word| line.contains(word));
            if let Some(line) = node.log().lines().find(is_alarming) {
                return Check::Crash.failed(format!("{}: {line}", self.name(place)));
            }
        }
        Ok(())
    }

    pub(super) fn save_logs(&self, directory: &Path) {
        std::fs::create_dir_all(directory).unwrap();
        for (place, node) in self.network.nodes.iter().enumerate() {
            std::fs::write(directory.join(format!("{}.log", self.name(place))), node.log()).unwrap();
        }
        let calls: Vec<String> = self.history.borrow().calls.iter().map(|call| format!("{call:?}\n")).collect();
        std::fs::write(directory.join("history"), calls.concat()).unwrap();
    }

    pub(super) fn node(&self, place: usize) -> &Node {
        &self.network.nodes[place]
    }

    pub(super) fn name(&self, place: usize) -> String {
        self.node(place).directory.file_name().unwrap().to_string_lossy().into_owned()
    }

    pub(super) fn with_role(&self, role: Role) -> Option<usize> {
        self.machines.iter().position(|machine| machine.role == role)
    }

    pub(super) fn machines_in_service(&self) -> Vec<usize> {
        (0..self.machines.len()).filter(|place| self.machines[*place].is_in_service.get()).collect()
    }

    pub(super) fn host(&self, place: usize) -> RefMut<'_, cluster::Machine> {
        self.cluster.machine(self.node(place).listen)
    }

    fn is_running(&self, place: usize) -> bool {
        self.host(place).status.is_none()
    }

    /// Puts a machine into service.
    pub(super) fn start(&self, place: usize) {
        self.machines[place].is_in_service.set(true);
        self.restart(place);
    }

    pub(super) fn restart(&self, place: usize) {
        self.say(format_args!("{} starts", self.name(place)));
        self.machines[place].should_run.set(true);
        self.host(place).start(&self.cluster, &self.node(place).directory);
    }

    /// Sends SIGKILL or SIGTERM, and waits for the node's end.
    pub(super) async fn end(&self, place: usize, signal: Signal) -> Result<(), Failure> {
        // A replica stores nothing that it forwards.
        let is_replica = self.machines[place].role == Role::Replica;
        let since = if is_replica { 0 } else { self.now().saturating_sub(UNSTORED_FOR) };
        self.machines[place].should_run.set(false);
        self.host(place).signal(signal);
        self.until("a node stops", async || !self.is_running(place)).await?;
        self.may_lose(place, since..self.now() + 1);
        Ok(())
    }

    /// Excuses a machine for the transactions that it accepted in a period.
    pub(super) fn may_lose(&self, place: usize, times: std::ops::Range<u64>) {
        self.history.borrow_mut().losses.push(Loss { machine: self.name(place), times });
    }

    pub(super) fn set_distance(&self, distance: Distance) {
        self.links.borrow_mut().distance = distance;
    }

    pub(super) fn usual_delay(&self) -> u64 {
        self.links.borrow().distance.usual
    }

    /// Applies a fault to the links for so many milliseconds.
    pub(super) async fn disturb(&self, duration: u64, fault: impl Fn(usize, usize) -> Option<u64> + 'static) {
        let id = self.random.borrow_mut().next();
        self.links.borrow_mut().faults.insert(id, Box::new(fault));
        self.sleep(duration).await;
        self.links.borrow_mut().faults.remove(&id);
    }

    /// Gives the clocks new errors within the tolerance, and returns their largest difference.
    pub(super) fn skew_clocks(&self) -> u64 {
        let spread = self.pick(&[0, 30, 100, 450, 450]);
        let (odd, is_ahead, is_alone) = (self.pick(&self.machines_in_service()), self.chance(300), self.chance(700));
        for place in 0..self.machines.len() {
            let error = if place == odd { spread } else { self.draw(0, if is_alone { 0 } else { spread }) } as i64;
            self.host(place).set_clock_ahead(if is_ahead { error } else { -error });
        }
        spread
    }

    /// The answer of a machine's API; `None` if the node does not run, or ends first.
    pub(super) async fn call(&self, place: usize, method: Method, path: &str, body: Vec<u8>) -> Option<Reply> {
        let request = Request::builder().method(method).uri(path).header("host", "localhost");
        let request = request.header("content-type", "application/octet-stream").body(Body::from(body)).unwrap();
        let answer = self.host(place).call(request)?;
        let open = (self.now(), format!("{path} at {}", self.name(place)));
        self.history.borrow_mut().unanswered.insert(open.clone());
        let response = answer.await;
        self.history.borrow_mut().unanswered.remove(&open);
        let response = response.ok()?;
        let (status, is_stale) = (response.status().as_u16(), response.headers().contains_key("syndic-stale"));
        Some(Reply { status, is_stale, body: serde_json::from_slice(response.body()).unwrap() })
    }

    pub(super) async fn get(&self, place: usize, path: &str) -> Option<Reply> {
        self.call(place, Method::GET, path, Vec::new()).await
    }

    /// The answer to a read that must succeed.
    pub(super) async fn ask(&self, place: usize, path: &str) -> Result<Value, Failure> {
        match self.get(place, path).await {
            Some(Reply { status: 200, body, .. }) => Ok(body),
            other => Check::Stuck.failed(format!("{} answers {path} with {other:?}", self.name(place))),
        }
    }
}

/// Adds the plan's other machines to the founders'. Returns the role and the institution of each.
fn add_machines(network: &mut Network, plan: &Plan) -> Vec<(Role, usize)> {
    let mut roles: Vec<_> = (0..plan.founders).map(|founder| (Role::Founder, founder)).collect();
    if plan.changes.contains(&Change::Join) {
        roles.push((Role::Newcomer, network.join(NEWCOMER)));
    }
    if let Some(founder) = plan.standby_of {
        network.nodes.push(network.init_standby(founder));
        roles.push((Role::Standby, founder));
    }
    if let Some(founder) = plan.replica_of {
        let replica = network.add_replica_of(founder, &[network.as_upstream(founder)]);
        network.nodes[founder].serve_replicas(&[&replica]);
        roles.push((Role::Replica, founder));
    }
    roles
}
