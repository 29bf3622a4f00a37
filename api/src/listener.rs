//! Listening: connections in, until the node stops.
//!
//! Each listener has its own connections, memory for bodies and queues for reads. The public one also has its own threads,
//! of a lower priority: no flood of visitors takes what the API or consensus needs.

mod syncing;

use crate::access::{Access, Listener};
use crate::context::Api;
use crate::inspection::Inspector;
use crate::progress::Progress;
use crate::routes::{router_for, start};
use crate::server::connection_limit::{Bounds, ConnectionLimit, HANDLES_MAX};
use crate::server::guard::Hosts;
use axum::Router;
use axum::http::{Request, Uri};
use axum_server::tls_rustls::{RustlsAcceptor, RustlsConfig};
use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::test_network::START_KEY_VARIABLE;
use syndic_node_core::config::{AccessConfig, Endpoint};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_node_core::process::status::StatusBoard;
use syndic_node_core::process::{fd_limit, host};
use syndic_service::limits::waiting::PLACES;
use tokio::net::TcpListener;
use tokio::runtime::{Handle, Runtime};
use tokio::sync::{Semaphore, watch};
use tower::ServiceExt;

/// The largest head of a request, in bytes, and what is buffered of a body.
const HEAD_BYTES_MAX: usize = 32 * 1024;
/// The gRPC calls of one connection at a time.
const CALLS_MAX: u32 = 128;
/// How long answers that were begun may take when the node stops.
const STOP_PATIENCE: Duration = Duration::from_secs(5);
/// The nice value of the public listener's threads.
const PUBLIC_NICENESS: i32 = 10;
/// The threads that read and verify for the public listener.
const PUBLIC_READERS_MAX: usize = 4;

/// The sockets of a node's listeners.
pub struct Listeners {
    access: Arc<Access>,
    sockets: Vec<(Listener, std::net::TcpListener)>,
    grpc: Option<(Listener, std::net::TcpListener)>,
    inspector: Arc<Inspector>,
}

const fn of_api(endpoint: Endpoint) -> (Listener, Endpoint) {
    (if endpoint.has_tls { Listener::Protected } else { Listener::Local }, endpoint)
}

async fn bind(what: &str, address: SocketAddr) -> Result<std::net::TcpListener, RunError> {
    let taken =
        |error| said(format!("cannot listen on the {what} address {address}: {error}; is another process using it?"));
    // A listener wakes the runtime that it was made in, so it changes hands as one of the standard library.
    TcpListener::bind(address).await.and_then(TcpListener::into_std).map_err(taken)
}

/// Those that speak HTTP/1.1.
fn endpoints(config: &AccessConfig) -> Vec<(Listener, Endpoint)> {
    let api = config.api.iter().copied().map(of_api);
    let public = config.public.iter().map(|public| (Listener::Public, public.endpoint));
    api.chain(public).chain(config.metrics.map(|endpoint| (Listener::Metrics, endpoint))).collect()
}

impl Listeners {
    /// How many connections the listeners of a configuration may have open at a time.
    pub fn handles_max(config: &AccessConfig) -> u64 {
        HANDLES_MAX * (endpoints(config).len() as u64 + u64::from(config.grpc.is_some()))
    }

    /// Takes the addresses.
    ///
    /// # Errors
    /// One is in use, or is not of this machine.
    pub async fn bind(access: &Arc<Access>) -> Result<Self, RunError> {
        let mut sockets = Vec::new();
        for (listener, Endpoint { address, .. }) in endpoints(&access.config) {
            let what = if matches!(listener, Listener::Local | Listener::Protected) { "API" } else { listener.name() };
            sockets.push((listener, bind(what, address).await?));
        }
        let grpc = match access.config.grpc.map(of_api) {
            Some((listener, endpoint)) => Some((listener, bind("gRPC", endpoint.address).await?)),
            None => None,
        };
        Ok(Self { access: access.clone(), sockets, grpc, inspector: Arc::default() })
    }

    /// Lets an inspector answer for the node once it serves. Internal to Syndic's crates.
    #[doc(hidden)]
    #[must_use]
    pub fn inspected_by(self, inspector: Arc<Inspector>) -> Self {
        Self { inspector, ..self }
    }

    /// Serves on some workers until `stopping` turns true; then no connection is taken any more, and what was begun ends
    /// within a few seconds.
    ///
    /// # Errors
    /// A listener fails.
    pub async fn serve(
        self,
        workers: &Handle,
        shared: Arc<NodeContext>,
        stopping: watch::Receiver<bool>,
    ) -> io::Result<()> {
        let Self { access, sockets, grpc, inspector } = self;
        let (own_api, mut visitors, mut tasks) = (Arc::new(Api::new(shared.clone(), access.clone())), None, Vec::new());
        inspector.runs(&own_api);
        workers.spawn(syndic_service::search_index::maintain(Arc::downgrade(&own_api)));
        workers.spawn(crate::bank::upkeep::run(Arc::downgrade(&own_api)));
        let mut spawn = |workers: &Handle, service: Service, socket| {
            let (stopping, board) = (stopping.clone(), shared.board.clone());
            let task = workers.spawn(async move {
                service.serve(TcpListener::from_std(socket)?, stopping, Bounds::NODE, board).await
            });
            tasks.push(async { task.await? });
        };
        let start_key = std::env::var_os(START_KEY_VARIABLE).map(PathBuf::from);
        let (mut local, further) = (None, Arc::new(Semaphore::new(waiting_connections())));
        for (listener, socket) in sockets {
            let (api, workers, prefix) = match access.config.public.as_ref().filter(|_| listener == Listener::Public) {
                Some(public) => {
                    (Arc::new(own_api.for_visitors()), visitors.insert(public_runtime()?).handle(), public.prefix())
                }
                None => (own_api.clone(), workers, ""),
            };
            let router = router_for(api, listener, hosts_of(listener, socket.local_addr()?));
            let router = router.merge(start::routes(listener, shared.genesis.name.as_str(), start_key.as_deref()));
            if listener == Listener::Local {
                host::lend_api(local.insert(Arc::new(router.clone())));
            }
            let tls = access.server_tls(listener);
            let further = matches!(listener, Listener::Local | Listener::Protected).then(|| Arc::clone(&further));
            spawn(workers, Service { router, prefix: prefix.to_owned(), tls, is_grpc: false, further }, socket);
        }
        if let Some((listener, socket)) = grpc {
            let (router, tls) = (crate::grpc::router(own_api, listener).await?, access.grpc_tls(listener));
            spawn(workers, Service { router, prefix: String::new(), tls, is_grpc: true, further: None }, socket);
        }
        let served = futures::future::try_join_all(tasks).await;
        if let Some(runtime) = visitors {
            host::blocking(move || runtime.shutdown_timeout(STOP_PATIENCE)).await?;
        }
        served.map(drop)
    }

    /// Tells how far state sync is, until it is dropped.
    ///
    /// # Errors
    /// A listener fails.
    pub async fn serve_joining(self, progress: Arc<Progress>) -> io::Result<()> {
        let (_goes_on, stopping) = watch::channel(false);
        let serve = async |(listener, socket): (Listener, std::net::TcpListener)| {
            // Nobody is authenticated yet, so the details are for the operator's own listeners.
            let progress = matches!(listener, Listener::Local | Listener::Metrics).then(|| progress.clone());
            let router = syncing::router(progress, hosts_of(listener, socket.local_addr()?));
            let service = Service {
                router,
                prefix: String::new(),
                tls: self.access.server_tls(listener),
                is_grpc: false,
                further: None,
            };
            service.serve(TcpListener::from_std(socket)?, stopping.clone(), Bounds::NODE, Arc::default()).await
        };
        futures::future::try_join_all(self.sockets.into_iter().map(serve)).await.map(drop)
    }
}

/// How many further connections of waiting clients the API listeners can have together, by the limit of open files.
fn waiting_connections() -> usize {
    let granted = fd_limit::reserve_more(PLACES as u64) as usize;
    if granted < PLACES {
        tracing::info!(
            "the open file limit allows only {granted} of {PLACES} further connections that wait for outcomes"
        );
    }
    granted
}

const fn hosts_of(listener: Listener, address: SocketAddr) -> Hosts {
    if matches!(listener, Listener::Local) { Hosts::bound_to(address) } else { Hosts::any() }
}

fn public_runtime() -> io::Result<Runtime> {
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .max_blocking_threads(PUBLIC_READERS_MAX)
        .thread_name("public")
        // On Linux this is the priority of the calling thread alone.
        .on_thread_start(|| {
            let _ = rustix::process::setpriority_process(None, PUBLIC_NICENESS);
        })
        .enable_all()
        .build()
}

/// Serves the API without credentials on a socket of the caller's, which should be on loopback. [`Listeners`] serves what a
/// configuration names.
///
/// # Errors
/// The listener fails.
pub async fn serve(
    workers: &Handle,
    listener: TcpListener,
    shared: Arc<NodeContext>,
    stopping: watch::Receiver<bool>,
) -> io::Result<()> {
    let sockets = vec![(Listener::Local, listener.into_std()?)];
    Listeners { access: Arc::default(), sockets, grpc: None, inspector: Arc::default() }
        .serve(workers, shared, stopping)
        .await
}

/// What one socket serves.
pub(crate) struct Service {
    pub(crate) router: Router,
    /// The path of the public URL. A proxy may pass it on or remove it.
    pub(crate) prefix: String,
    pub(crate) tls: Option<RustlsConfig>,
    /// Whether it speaks HTTP/2 instead of HTTP/1.1.
    pub(crate) is_grpc: bool,
    /// The seats for connections that wait for outcomes.
    pub(crate) further: Option<Arc<Semaphore>>,
}

impl Service {
    pub(crate) async fn serve(
        self,
        socket: TcpListener,
        mut stopping: watch::Receiver<bool>,
        bounds: Bounds,
        board: Arc<StatusBoard>,
    ) -> io::Result<()> {
        let further = self.further.unwrap_or_else(|| Arc::new(Semaphore::new(0)));
        let seats = ConnectionLimit::new(bounds, further, board, self.tls.is_none() && !self.is_grpc);
        let handle = axum_server::Handle::new();
        let server = axum_server::Server::<SocketAddr>::from_listener(socket)
            .handle(handle.clone())
            .first_request_timeout(bounds.head_deadline);
        let mut server = if self.is_grpc { server.http2_only() } else { server.http1_only() };
        server.http_builder().http2().max_concurrent_streams(CALLS_MAX).keep_alive_interval(bounds.head_deadline);
        server.http_builder().http1().header_read_timeout(bounds.head_deadline).max_buf_size(HEAD_BYTES_MAX);
        let prefix: Arc<str> = self.prefix.into();
        let service =
            tower::make::Shared::new(self.router.map_request(move |request| without_prefix(request, &prefix)));
        let serving = async {
            match self.tls {
                // The seat comes first, so that a handshake that takes long is evicted like any other slow request.
                Some(tls) => server.acceptor(RustlsAcceptor::new(tls).acceptor(seats)).serve(service).await,
                None => server.acceptor(seats).serve(service).await,
            }
        };
        let ending = async {
            // A sender that is gone means that the node is going too.
            let _ = stopping.wait_for(|stops| *stops).await;
            handle.graceful_shutdown(Some(STOP_PATIENCE));
            std::future::pending::<Infallible>().await
        };
        tokio::select! {
            result = serving => result,
            never = ending => match never {},
        }
    }
}

fn without_prefix<B>(mut request: Request<B>, prefix: &str) -> Request<B> {
    let rest = request.uri().path_and_query().and_then(|path| path.as_str().strip_prefix(prefix));
    if let Some(uri) =
        rest.filter(|rest| !prefix.is_empty() && rest.starts_with('/')).and_then(|rest| rest.parse::<Uri>().ok())
    {
        *request.uri_mut() = uri;
    }
    request
}
