//! Real nodes in one process, in virtual time. `docs/internals/testing.md` says how to write a test with them.
//!
//! - Each node has a paused Tokio runtime, and the test's HTTP clients share another. The test's thread runs each of
//!   them for one tick in turn, until it has nothing left to do. So computing takes no virtual time.
//! - Time passes only while the test waits: for a condition, a response or a command.
//! - The cluster belongs to the thread that founded it. [`super::time`], `Node`, `Links` and `Clock` find it there.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

mod commands;
mod machine;

pub use commands::is_waiting;
pub(crate) use machine::Machine;

use super::processes::{Network, REVEAL_LINKS, usual_parameters};
use machine::{PausedRuntime, TICK};
use std::cell::{Cell, RefCell, RefMut};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::time::Duration;
use syndic_client::genesis_file;
use syndic_network::memory::Switch;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Timestamp;

thread_local! {
    static CURRENT: RefCell<Option<Rc<Cluster>>> = const { RefCell::new(None) };
}

/// The latency between two nodes, which are named by their peer ports; `None` while that direction is cut.
type Latency = Box<dyn FnMut(u16, u16) -> Option<Duration>>;

/// The machines, links and clock of a network in virtual time.
pub struct Cluster {
    /// By peer port.
    machines: RefCell<BTreeMap<u16, Machine>>,
    clients: PausedRuntime,
    switch: Switch,
    latency: RefCell<Latency>,
    pacer: RefCell<Option<Box<dyn Fn() -> bool>>>,
    elapsed: Cell<Duration>,
    /// The date minus `elapsed`.
    origin: Cell<Timestamp>,
    directory: PathBuf,
    /// Whether time stands still during commands, and each node does its blocking work on its runtime's thread.
    is_replayable: bool,
}

impl Cluster {
    /// Like [`Network::found`].
    pub fn found(codes: &[&str]) -> Network {
        Self::found_with(codes, &usual_parameters())
    }

    /// Like [`Network::found_with`].
    pub fn found_with(codes: &[&str], parameters: &str) -> Network {
        Self::found_with_reveal_links(codes, parameters, REVEAL_LINKS)
    }

    /// Like [`Network::running`].
    pub fn running(codes: &[&str]) -> Network {
        let mut network = Self::found(codes);
        network.start_all();
        network
    }

    /// Like [`Network::found_with_reveal_links`]. With `SYNDIC_REAL_TIME` set it is just that, so that the soak can run
    /// the same tests on processes and libp2p.
    pub fn found_with_reveal_links(codes: &[&str], parameters: &str, links: u32) -> Network {
        match std::env::var_os("SYNDIC_REAL_TIME") {
            Some(_) => Network::found_with_reveal_links(codes, parameters, links),
            None => Self::create(codes, parameters, links),
        }
    }

    /// Like [`Self::found_with`], for a test that cannot run in real time.
    pub fn always_virtual(codes: &[&str], parameters: &str) -> Network {
        Self::create(codes, parameters, REVEAL_LINKS)
    }

    /// Founds a second ledger in this thread's cluster. Drop it before the first.
    pub fn found_another(codes: &[&str], parameters: &str) -> Network {
        let network = Network::found_in(scratch_directory(), codes, parameters, REVEAL_LINKS);
        let ahead =
            change_genesis(&network, date_at_full_minute).get().saturating_sub(Self::current().unwrap().now().get());
        Self::skip(Duration::from_millis(ahead));
        network
    }

    /// Founds a cluster whose run depends on nothing but its entropy and the test's calls, with a genesis that `change` dates.
    /// Its commands must not need a running node, and its clients use [`Machine::call`].
    pub(crate) fn replayable(codes: &[&str], parameters: &str, change: impl FnOnce(&mut Genesis)) -> Network {
        let network = Network::found_in(scratch_directory(), codes, parameters, REVEAL_LINKS);
        Self::begin(&network, change_genesis(&network, change), true);
        network
    }

    fn create(codes: &[&str], parameters: &str, links: u32) -> Network {
        let network = Network::found_in(scratch_directory(), codes, parameters, links);
        super::preloaded_clock::install(&network.path(""));
        Self::begin(&network, change_genesis(&network, date_at_full_minute), false);
        network
    }

    fn begin(network: &Network, origin: Timestamp, is_replayable: bool) {
        assert!(Self::current().is_none(), "a test can have one cluster at a time");
        CURRENT.set(Some(Rc::new(Self {
            machines: RefCell::default(),
            clients: PausedRuntime::new(Duration::ZERO, || {}),
            switch: Switch::default(),
            latency: RefCell::new(Box::new(|_, _| Some(Duration::ZERO))),
            pacer: RefCell::default(),
            elapsed: Cell::default(),
            origin: Cell::new(origin),
            directory: network.path(""),
            is_replayable,
        })));
    }

    /// Lets hours or days pass at once, as if all machines were suspended: every clock advances, and no block is made
    /// meanwhile. Timers do not count this time; [`super::time::sleep`] runs them.
    ///
    /// # Panics
    /// This thread has no cluster.
    pub fn skip(duration: Duration) {
        let cluster = Self::current().expect("only a cluster can skip time");
        cluster.origin.set(cluster.origin.get().saturating_add(duration.as_millis() as u64));
        cluster.machines.borrow().values().for_each(|machine| machine.suspend_for(duration));
    }

    pub(crate) fn current() -> Option<Rc<Self>> {
        CURRENT.with_borrow(Clone::clone)
    }

    /// Ends this thread's cluster, if that is the one in `directory`.
    pub(super) fn end(directory: &Path) {
        drop(CURRENT.with_borrow_mut(|current| current.take_if(|cluster| cluster.directory == directory)));
    }

    pub(crate) fn machine(&self, port: u16) -> RefMut<'_, Machine> {
        RefMut::map(self.machines.borrow_mut(), |machines| machines.entry(port).or_insert_with(|| Machine::new(port)))
    }

    pub(crate) fn set_latency(&self, latency: Latency) {
        *self.latency.borrow_mut() = latency;
    }

    /// The virtual time since the founding, without what was skipped.
    pub(crate) fn elapsed(&self) -> Duration {
        self.elapsed.get()
    }

    /// A hash of all packets and writes of vote journals since the first call.
    pub(crate) fn fingerprint(&self) -> u64 {
        self.switch.fingerprint()
    }

    pub(crate) fn now(&self) -> Timestamp {
        self.origin.get().saturating_add(self.elapsed.get().as_millis() as u64)
    }

    pub(super) fn clients(&self) -> &tokio::runtime::Handle {
        self.clients.handle()
    }

    /// Lets time pass until a client's future is ready.
    pub(super) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        let mut output = None;
        let mut work = Box::pin(async { output = Some(future.await) });
        while !self.clients.run_until(self.elapsed.get() + TICK, work.as_mut()) {
            self.tick_nodes();
        }
        drop(work);
        output.unwrap()
    }

    fn tick(&self) {
        self.clients.run_until(self.elapsed.get() + TICK, std::pin::pin!(std::future::pending()));
        self.tick_nodes();
    }

    /// Lets one tick pass for the links and the nodes, but not for the HTTP clients.
    pub(crate) fn tick_nodes(&self) {
        self.await_pacer();
        let (mut machines, mut latency) = (self.machines.borrow_mut(), self.latency.borrow_mut());
        self.switch.deliver(self.elapsed.get(), &mut |from, to| latency(from as u16, to as u16));
        self.elapsed.set(self.elapsed.get() + TICK);
        machines.values_mut().for_each(|machine| machine.tick(self));
    }
}

/// Epochs end at multiples of their length, so every run of a test then has its epochs end at the same points.
fn date_at_full_minute(genesis: &mut Genesis) {
    genesis.created = Timestamp::new(genesis.created.get() / 60_000 * 60_000);
}

/// Changes every copy of the genesis, and returns its date.
fn change_genesis(network: &Network, change: impl FnOnce(&mut Genesis)) -> Timestamp {
    let mut genesis = genesis_file::parse(&std::fs::read_to_string(network.path("genesis.json")).unwrap()).unwrap();
    change(&mut genesis);
    for directory in network.nodes.iter().map(|node| &node.directory).chain([&network.path("")]) {
        std::fs::write(directory.join("genesis.json"), genesis_file::to_text(&genesis)).unwrap();
    }
    genesis.created
}

/// In memory if there is room, because the nodes take turns and each would wait for the others' fsyncs.
fn scratch_directory() -> tempfile::TempDir {
    const MEMORY: &str = "/dev/shm";
    const ROOM_BYTES: u64 = 8 << 30;
    let is_usable = rustix::fs::statvfs(MEMORY).is_ok_and(|found| {
        found.f_bavail * found.f_frsize >= ROOM_BYTES && !found.f_flag.contains(rustix::fs::StatVfsMountFlags::NOEXEC)
    });
    is_usable.then(|| tempfile::tempdir_in(MEMORY).ok()).flatten().unwrap_or_else(|| tempfile::tempdir().unwrap())
}
