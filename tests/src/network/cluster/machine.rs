//! One machine of a cluster, which starts, signals, freezes and kills its node as an operating system does a process.

use super::Cluster;
use axum::Router;
use axum::body::{Body, Bytes};
use axum::http::{Request, Response};
use futures::channel::mpsc::{Sender, channel};
use futures::channel::oneshot;
use futures::future::LocalBoxFuture;
use futures::{FutureExt, StreamExt};
use rustix::process::Signal;
use std::fs::File;
use std::io::Write;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::pin::{Pin, pin};
use std::process::ExitStatus;
use std::sync::{Arc, Once, OnceLock};
use std::time::Duration;
use syndic_node::config::Config;
use syndic_node::run::{Ended, RunError, run_virtual};
use syndic_node_core::process::host::{Scheduler, VirtualHost};
use tokio::runtime::{Builder, Handle, Runtime};
use tokio::time::Instant;
use tower::ServiceExt;

/// The step of virtual time, and the least latency between two nodes.
pub(super) const TICK: Duration = Duration::from_millis(10);

/// A runtime whose clock advances only inside [`Self::run_until`], and only while no task can run.
pub(super) struct PausedRuntime {
    runtime: Runtime,
    /// Its creation, by its own clock and by the cluster's.
    created: (Instant, Duration),
}

impl PausedRuntime {
    pub(super) fn new(now: Duration, on_thread_start: impl Fn() + Send + Sync + 'static) -> Self {
        let runtime = paused().enable_all().on_thread_start(on_thread_start).build().unwrap();
        let created = (runtime.block_on(async { Instant::now() }), now);
        Self { runtime, created }
    }

    pub(super) fn handle(&self) -> &Handle {
        self.runtime.handle()
    }

    /// Runs until a time of the cluster. Returns `true` earlier if `work` ends.
    pub(super) fn run_until(&self, time: Duration, work: Pin<&mut dyn Future<Output = ()>>) -> bool {
        let end = self.created.0 + (time - self.created.1);
        self.runtime.block_on(async {
            let tick = async {
                // After a freeze, all timers are late at once.
                #[cfg(feature = "virtual-time")]
                tokio::time::advance(end.duration_since(Instant::now()).saturating_sub(TICK)).await;
                // Polls the sockets again, so that a connection is accepted and read in the same tick.
                tokio::task::yield_now().await;
                tokio::time::sleep_until(end).await;
            };
            matches!(futures::future::select(work, pin!(tick)).await, futures::future::Either::Left(_))
        })
    }
}

#[cfg(feature = "virtual-time")]
fn paused() -> Builder {
    let mut builder = Builder::new_current_thread();
    builder.start_paused(true);
    builder
}

#[cfg(not(feature = "virtual-time"))]
fn paused() -> Builder {
    panic!("a cluster needs the feature `virtual-time` of syndic-tests")
}

pub(crate) struct Machine {
    port: u16,
    /// How far its wall clock is ahead of the cluster's, in milliseconds.
    clock_ahead: i64,
    run: Option<Run>,
    /// How the last run ended; `None` while the node runs.
    pub(crate) status: Option<ExitStatus>,
}

/// The counterpart of a node's process.
struct Run {
    directory: PathBuf,
    host: Arc<VirtualHost>,
    runtime: PausedRuntime,
    main: LocalBoxFuture<'static, Result<Ended, RunError>>,
    stop: Sender<()>,
    reload: Sender<()>,
    is_frozen: bool,
}

impl Machine {
    pub(super) const fn new(port: u16) -> Self {
        Self { port, clock_ahead: 0, run: None, status: None }
    }

    /// Starts the node whose `node.toml` is in `directory`.
    pub(crate) fn start(&mut self, cluster: &Cluster, directory: &Path) {
        log_panics();
        let shared: Arc<OnceLock<Arc<VirtualHost>>> = Arc::default();
        let inherited = shared.clone();
        let runtime = PausedRuntime::new(cluster.elapsed.get(), move || VirtualHost::enter(inherited.get().cloned()));
        let log = File::options().create(true).append(true).open(directory.join("node.log")).unwrap();
        let (interface, wall) =
            (cluster.switch.interface(self.port.into()), cluster.now().get() as i64 + self.clock_ahead);
        let host = shared.get_or_init(|| {
            let _entered = runtime.handle().enter();
            Arc::new(VirtualHost::new(interface, log, wall).replayable(cluster.is_replayable))
        });
        let ((stop, stops), (reload, reloads)) = (channel(1), channel(1));
        let config = Config::load(&directory.join("node.toml"), std::iter::empty(), &[]);
        let config = config.map_err(|error| RunError::Said(error.to_string()));
        let main = async { run_virtual(config?, stops.boxed(), reloads.boxed()).await }.boxed_local();
        let (directory, host) = (directory.to_owned(), host.clone());
        (self.run, self.status) = (Some(Run { directory, host, runtime, main, stop, reload, is_frozen: false }), None);
    }

    pub(crate) fn signal(&mut self, signal: Signal) {
        let Some(run) = &mut self.run else { return };
        match signal {
            Signal::TERM => _ = run.stop.try_send(()),
            Signal::HUP => _ = run.reload.try_send(()),
            Signal::STOP => run.is_frozen = true,
            Signal::CONT => run.is_frozen = false,
            other => self.end(ExitStatus::from_raw(other.as_raw())),
        }
    }

    pub(crate) fn set_clock_ahead(&mut self, milliseconds: i64) {
        self.run.iter().for_each(|run| run.host.step_wall_clock(milliseconds - self.clock_ahead));
        self.clock_ahead = milliseconds;
    }

    /// Replaces the scheduler of the running node.
    pub(crate) fn set_scheduler(&self, scheduler: Option<Scheduler>) {
        if let Some(run) = &self.run {
            run.host.set_scheduler(scheduler);
        }
    }

    /// Gives a request to the node's API without a socket; `None` if it does not serve one now. The receiver is cancelled if the
    /// node ends first.
    pub(crate) fn call(&self, request: Request<Body>) -> Option<oneshot::Receiver<Response<Bytes>>> {
        let run = self.run.as_ref()?;
        let (router, (answer, answered)) = (Router::clone(run.host.api()?.downcast_ref().unwrap()), oneshot::channel());
        run.runtime.handle().spawn(async move {
            let (head, body) = router.oneshot(request).await.unwrap().into_parts();
            let _ = answer.send(Response::from_parts(head, axum::body::to_bytes(body, usize::MAX).await.unwrap()));
        });
        Some(answered)
    }

    pub(super) fn suspend_for(&self, duration: Duration) {
        self.run.iter().for_each(|run| run.host.suspend_for(duration.as_millis() as i64));
    }

    /// Runs the node up to the cluster's time.
    pub(super) fn tick(&mut self, cluster: &Cluster) {
        let Some(run) = self.run.as_mut().filter(|run| !run.is_frozen) else { return };
        let mut ended = None;
        VirtualHost::enter(Some(run.host.clone()));
        run.runtime.run_until(cluster.elapsed.get(), pin!(async { ended = Some(run.main.as_mut().await) }));
        VirtualHost::enter(None);
        run.host.run_threads();
        let Some(ended) = ended else { return };
        let (host, directory) = (run.host.clone(), run.directory.clone());
        self.end(ExitStatus::from_raw(i32::from(ended.is_err()) << 8));
        match ended {
            Ok(Ended::Stopped) => {}
            Ok(Ended::ToStartAgain) => self.start(cluster, &directory),
            Err(error) => writeln!(host.log(), "error: {error}").unwrap(),
        }
    }

    /// Drops every task where it stands. Unless the node has closed its stores, its next start recovers from a crash.
    fn end(&mut self, status: ExitStatus) {
        let Some(Run { host, runtime, main, .. }) = self.run.take() else { return };
        drop((main, runtime));
        host.run_threads();
        self.status = Some(status);
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        self.signal(Signal::KILL);
    }
}

/// Writes a node's panics to its log, where a process has them too.
fn log_panics() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let print = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            let _ = VirtualHost::current().map(|host| writeln!(host.log(), "{panic}"));
            print(panic);
        }));
    });
}
