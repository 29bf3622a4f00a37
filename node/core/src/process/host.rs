//! The machine under a node: the real one, or a [`VirtualHost`] on which a test runs the node in virtual time. Internal
//! to Syndic's crates.
//!
//! A running node starts its network, its threads and its blocking work here, and its threads wait here. It measures
//! intervals with `tokio::time::Instant`.
//!
//! Virtual time stands still while any of them works, so none may block on something that takes time to happen, except through
//! [`sleep`] and [`block_on`]. On a replayable host only one runs at a time, in an order that the operating system does not
//! influence, so none may block on another either.

use super::clock::Adjustments;
use std::any::Any;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::fmt::Debug;
use std::fs::File;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak, mpsc};
use std::thread::JoinHandle;
use std::time::Duration;
use syndic_network::memory::Interface;
use syndic_network::{Network, NetworkConfig, NetworkError, NetworkEvents, NetworkHandle};
use tokio::runtime::Handle;
use tokio::time::Instant;

thread_local! {
    static CURRENT: RefCell<Option<Arc<VirtualHost>>> = const { RefCell::new(None) };
    static WORKING: RefCell<Option<Working>> = const { RefCell::new(None) };
}

/// A step of the pipeline that has its own thread in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Step {
    /// Stores batches.
    Keep,
    /// Verifies consensus messages.
    Listen,
    /// Runs the consensus core, and writes the vote journal.
    Agree,
    /// Executes blocks.
    Execute,
}

/// Says whether a step loses its turn. It gets another within 10 ms.
pub type Scheduler = Box<dyn FnMut(Step) -> bool + Send>;

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The clock, network interface and log of one run of a node on a paused Tokio runtime.
pub struct VirtualHost {
    pub(super) adjustments: Adjustments,
    interface: Interface,
    log: File,
    started: Instant,
    /// The wall clock minus the time since boot, in milliseconds.
    booted_at: AtomicI64,
    /// How long the host was suspended, in milliseconds.
    suspended: AtomicI64,
    working: (Mutex<usize>, Condvar),
    /// The threads whose wait is over, in the order in which they will run.
    woken: Mutex<VecDeque<mpsc::SyncSender<Working>>>,
    scheduler: Mutex<Option<Scheduler>>,
    api: Mutex<Option<Weak<dyn Any + Send + Sync>>>,
    is_replayable: bool,
}

impl VirtualHost {
    /// A host whose wall clock reads `wall`, in milliseconds since 1970. Call it inside the node's runtime.
    pub fn new(interface: Interface, log: File, wall: i64) -> Self {
        let (suspended, working, woken, scheduler, api) = Default::default();
        let (adjustments, started) = (Adjustments::new(), Instant::now());
        Self {
            adjustments,
            interface,
            log,
            started,
            booted_at: wall.into(),
            suspended,
            working,
            woken,
            scheduler,
            api,
            is_replayable: false,
        }
    }

    /// The same host, on which [`blocking`] uses no other thread. A bank store in PostgreSQL cannot run there, because it blocks on
    /// a runtime of its own.
    #[must_use]
    pub fn replayable(self, is_replayable: bool) -> Self {
        Self { is_replayable, ..self }
    }

    /// The host of the calling thread; `None` in production.
    pub fn current() -> Option<Arc<Self>> {
        CURRENT.try_with(|current| current.borrow().clone()).ok().flatten()
    }

    /// Puts the calling thread on a host, or back on the real machine.
    pub fn enter(host: Option<Arc<Self>>) {
        CURRENT.set(host);
    }

    /// The node's log.
    pub const fn log(&self) -> &File {
        &self.log
    }

    /// Steps the wall clock, as an operator or NTP would.
    pub fn step_wall_clock(&self, milliseconds: i64) {
        self.booted_at.fetch_add(milliseconds, Ordering::Relaxed);
    }

    /// Lets time pass as on a suspended machine: the date advances, and timers do not.
    pub fn suspend_for(&self, milliseconds: i64) {
        self.suspended.fetch_add(milliseconds, Ordering::Relaxed);
    }

    /// Replaces the scheduler. Without one, no step loses its turn.
    pub fn set_scheduler(&self, scheduler: Option<Scheduler>) {
        *lock(&self.scheduler) = scheduler;
    }

    /// Whether a step loses its present turn.
    pub fn postpones(&self, step: Step) -> bool {
        lock(&self.scheduler).as_mut().is_some_and(|postpones| postpones(step))
    }

    /// What [`lend_api`] was given, while the node serves it.
    pub fn api(&self) -> Option<Arc<dyn Any + Send + Sync>> {
        lock(&self.api).as_ref()?.upgrade()
    }

    /// Runs the woken threads one after another, each until it ends or waits in [`sleep`] or [`block_on`].
    pub fn run_threads(self: &Arc<Self>) {
        let next = || lock(&self.woken).pop_front();
        while let Some(thread) = next() {
            drop(thread.send(Working::on(self.clone())));
            self.wait_for_threads();
        }
    }

    fn wait_for_threads(&self) {
        let (count, changed) = &self.working;
        drop(changed.wait_while(lock(count), |count| *count > 0));
    }

    pub(super) fn since_boot(&self) -> i64 {
        self.started.elapsed().as_millis() as i64 + self.suspended.load(Ordering::Relaxed)
    }

    pub(super) fn wall(&self) -> i64 {
        self.booted_at.load(Ordering::Relaxed) + self.since_boot()
    }
}

/// Counts a thread as working until it is dropped.
struct Working(Arc<VirtualHost>);

impl Working {
    fn on(host: Arc<VirtualHost>) -> Self {
        *lock(&host.working.0) += 1;
        Self(host)
    }
}

impl Drop for Working {
    fn drop(&mut self) {
        *lock(&self.0.working.0) -= 1;
        self.0.working.1.notify_all();
    }
}

/// Queues a waiting thread for [`VirtualHost::run_threads`] when it is dropped.
struct Wake(Arc<VirtualHost>, mpsc::SyncSender<Working>);

impl Drop for Wake {
    fn drop(&mut self) {
        lock(&self.0.woken).push_back(self.1.clone());
    }
}

/// Starts the node's network.
///
/// # Errors
/// As for [`Network::start`].
pub async fn start_network(config: NetworkConfig) -> Result<(NetworkHandle, NetworkEvents), NetworkError> {
    match VirtualHost::current() {
        None => Network::start(config).await,
        Some(host) => Network::start_in_memory(config, host.interface.clone()).await,
    }
}

/// Lets the clients of a virtual host call the API's router without a socket, for as long as the caller keeps it.
pub fn lend_api(router: &Arc<impl Any + Send + Sync>) {
    if let Some(host) = VirtualHost::current() {
        *lock(&host.api) = Some(Arc::downgrade(router) as _);
    }
}

/// Adds a write of the vote journal to the fingerprint of a run in virtual time.
pub fn note_write(records: &dyn Debug) {
    if let Some(host) = VirtualHost::current() {
        host.interface.note(records);
    }
}

/// Like Tokio's `spawn_blocking`. On a replayable host the work is a task of the node's one runtime thread.
pub fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> tokio::task::JoinHandle<T> {
    // Boxed, so that Tokio's task code is compiled once for each type of result, and not for each caller.
    spawn_boxed(Box::new(work))
}

fn spawn_boxed<T: Send + 'static>(work: Box<dyn FnOnce() -> T + Send>) -> tokio::task::JoinHandle<T> {
    match VirtualHost::current().filter(|host| host.is_replayable) {
        None => tokio::task::spawn_blocking(work),
        Some(_) => tokio::spawn(async move { work() }),
    }
}

/// Starts a thread on the caller's host. On a virtual host, it returns once that thread has ended or waits.
///
/// # Errors
/// The operating system cannot create the thread.
pub fn spawn(name: &str, work: Box<dyn FnOnce() + Send>) -> std::io::Result<JoinHandle<()>> {
    let host = VirtualHost::current();
    let inherited = host.clone().map(|host| (Working::on(host), Handle::current()));
    let thread = std::thread::Builder::new().name(name.to_owned()).spawn(move || {
        let Some((working, runtime)) = inherited else { return work() };
        let _entered = runtime.enter();
        VirtualHost::enter(Some(working.0.clone()));
        WORKING.set(Some(working));
        work();
    });
    host.inspect(|host| host.wait_for_threads());
    thread
}

/// Sleeps, on a thread from [`spawn`].
pub fn sleep(duration: Duration) {
    match VirtualHost::current() {
        None => std::thread::sleep(duration),
        Some(_) => _ = block_on(&Handle::current(), async move { tokio::time::sleep(duration).await }),
    }
}

/// Waits for a future, on a thread from [`spawn`]. Returns `None` if a test has crashed the node.
pub fn block_on<T: Send + 'static>(runtime: &Handle, future: impl Future<Output = T> + Send + 'static) -> Option<T> {
    let Some(host) = VirtualHost::current() else { return Some(runtime.block_on(future)) };
    let ((wake, woken), (result, received)) = (mpsc::sync_channel(1), mpsc::sync_channel(1));
    let wake = Wake(host, wake);
    runtime.spawn(async move {
        let _ = result.send(future.await);
        drop(wake);
    });
    WORKING.set(None);
    WORKING.set(woken.recv().ok());
    received.try_recv().ok()
}
