//! The machine under a node: the real one, or a [`VirtualHost`] on which a test runs the node in virtual time. Internal
//! to Syndic's crates.
//!
//! A running node starts its network and its threads here, and its threads wait here. It measures intervals with
//! `tokio::time::Instant`. Virtual time stands still while any thread or blocking task of the node works, so none of
//! them may block on something that takes time to happen, except through [`sleep`] and [`block_on`].

use super::clock::Adjustments;
use std::cell::RefCell;
use std::fs::File;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError, mpsc};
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
}

impl VirtualHost {
    /// A host whose wall clock reads `wall`, in milliseconds since 1970. Call it inside the node's runtime.
    pub fn new(interface: Interface, log: File, wall: i64) -> Self {
        let (suspended, working) = Default::default();
        let (adjustments, started) = (Adjustments::new(), Instant::now());
        Self { adjustments, interface, log, started, booted_at: wall.into(), suspended, working }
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

    /// Blocks until each thread of the node has ended, or waits in [`sleep`] or [`block_on`].
    pub fn wait_for_threads(&self) {
        let (count, changed) = &self.working;
        drop(changed.wait_while(count.lock().unwrap_or_else(PoisonError::into_inner), |count| *count > 0));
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
        *host.working.0.lock().unwrap_or_else(PoisonError::into_inner) += 1;
        Self(host)
    }
}

impl Drop for Working {
    fn drop(&mut self) {
        *self.0.working.0.lock().unwrap_or_else(PoisonError::into_inner) -= 1;
        self.0.working.1.notify_all();
    }
}

/// Wakes a waiting thread when it is dropped. The thread counts as working from then on, however late it is scheduled.
struct Wake(Arc<VirtualHost>, mpsc::SyncSender<Working>);

impl Drop for Wake {
    fn drop(&mut self) {
        let _ = self.1.send(Working::on(self.0.clone()));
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

/// Starts a thread on the caller's host.
///
/// # Errors
/// The operating system cannot create the thread.
pub fn spawn(name: &str, work: Box<dyn FnOnce() + Send>) -> std::io::Result<JoinHandle<()>> {
    let inherited = VirtualHost::current().map(|host| (Working::on(host), Handle::current()));
    std::thread::Builder::new().name(name.to_owned()).spawn(move || {
        let Some((working, runtime)) = inherited else { return work() };
        let _entered = runtime.enter();
        VirtualHost::enter(Some(working.0.clone()));
        WORKING.set(Some(working));
        work();
    })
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
