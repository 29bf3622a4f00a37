//! Limits the number of API connections, and how long one may stay idle. An admitted connection holds a `Seat`.
//!
//! - There are [`Bounds::connections`] seats. A connection that gets none is closed, after a 503 response if the
//!   listener does not use TLS.
//! - When all seats are taken, the connection that has kept the node waiting longest for a request, or for the rest of
//!   one, is evicted. Idle and slow connections therefore cannot lock out active ones.
//! - A connection on which a request has waited for an outcome moves to one of the further seats, which listeners share. It is never
//!   evicted from there, so a client with thousands of payments in flight keeps its connections between them.
//! - At most [`DOORWAY_MAX`] connections wait for a seat or for their refusal. Further ones are closed without a
//!   response, so that a connection flood cannot use up the file descriptors that the stores need.
//! - A client that does not read its response is disconnected too.

use axum::body::HttpBody;
use axum::http::{Request, header};
use axum::response::Response;
use axum_server::accept::Accept;
use std::future::Future;
use std::io;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::task::{Context, Poll};
use std::time::Duration;
use syndic_api_schema::problem::{PROBLEM_MEDIA_TYPE, Problem, ProblemKind};
use syndic_node_core::process::status::{StatusBoard, add};
use syndic_service::limits::eviction::{Place, Places};
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf};
use tokio::net::TcpStream;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Sleep;
use tokio_util::sync::{CancellationToken, WaitForCancellationFutureOwned};
use tower::Service;

/// The connection limit and timeouts.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Bounds {
    /// The most concurrent connections.
    pub(crate) connections: usize,
    /// How long a request's headers may take to arrive, counted from when the connection is ready for a request. It is
    /// therefore also the idle timeout.
    pub(crate) head_deadline: Duration,
    /// How long a response write may make no progress.
    pub(crate) write_stall: Duration,
}

/// The most concurrent client connections.
const CONNECTIONS_MAX: u64 = 1024;

impl Bounds {
    /// The bounds that a node uses. Clients keep a few connections each and reuse them within seconds. A reverse proxy
    /// must close idle connections sooner than `head_deadline`.
    pub(crate) const NODE: Self = Self {
        connections: CONNECTIONS_MAX as usize,
        head_deadline: Duration::from_secs(30),
        write_stall: Duration::from_secs(20),
    };
}

/// The most connections without a seat: about as many as clients open at once when they reconnect after an outage.
const DOORWAY_MAX: u64 = 128;
/// An allowance for sockets that the listener has accepted but whose tasks have not run yet. The listener accepts at
/// most 128 per poll, and under load it can be polled two or three times first; 180 have been observed.
const ACCEPTED_AT_ONCE_MAX: u64 = 384;
/// The most file descriptors that client connections use, with or without a seat, besides those that wait for outcomes.
pub const HANDLES_MAX: u64 = CONNECTIONS_MAX + DOORWAY_MAX + ACCEPTED_AT_ONCE_MAX;

/// How long a new connection waits for an evicted one to give up its seat.
const SEAT_WAIT: Duration = Duration::from_secs(1);

/// Admits connections up to the limit. Cheap to clone.
#[derive(Clone)]
pub(crate) struct ConnectionLimit {
    bounds: Bounds,
    free: Arc<Semaphore>,
    further: Arc<Semaphore>,
    doorway: Arc<Semaphore>,
    /// The eviction candidates: connections on which the node is waiting for the client, oldest first.
    waited_for: Places,
    /// Counts evicted and refused connections.
    board: Arc<StatusBoard>,
    /// Whether a refusal can be written without a TLS handshake.
    is_plain: bool,
}

/// The client's IP address, stored in each request's extensions.
#[derive(Clone, Copy)]
pub(crate) struct PeerAddress(pub(crate) std::net::IpAddr);

/// The connection that carries a request, stored in each request's extensions. It does not keep the connection open.
#[derive(Clone, Default)]
pub(crate) struct Connection(Weak<Seat>);

impl Connection {
    /// Makes all further reads and writes fail, as eviction does.
    pub(crate) fn close(&self) {
        if let Some(seat) = self.0.upgrade() {
            seat.closed.cancel();
        }
    }

    /// Moves it to one of the further seats, if one is free. Returns whether it leaves the ordinary seats to others.
    pub(crate) fn waits(&self) -> bool {
        let Some(seat) = self.0.upgrade() else { return true };
        let Ok(mut permit) = seat.permit.lock() else { return false };
        if !Arc::ptr_eq(permit.semaphore(), &seat.further) {
            let Ok(further) = Arc::clone(&seat.further).try_acquire_owned() else { return false };
            *permit = further;
            seat.keep();
        }
        true
    }

    pub(crate) fn is_open(&self) -> bool {
        self.0.strong_count() > 0
    }

    pub(crate) fn is_same(&self, other: &Self) -> bool {
        self.0.ptr_eq(&other.0)
    }
}

impl ConnectionLimit {
    pub(crate) fn new(bounds: Bounds, further: Arc<Semaphore>, board: Arc<StatusBoard>, is_plain: bool) -> Self {
        let free = Arc::new(Semaphore::new(bounds.connections));
        let doorway = Arc::new(Semaphore::new(DOORWAY_MAX as usize));
        Self { bounds, free, further, doorway, waited_for: Places::default(), board, is_plain }
    }

    /// Gets a seat for a connection, by eviction if necessary, or refuses the connection.
    async fn admit(&self, stream: &mut TcpStream) -> io::Result<OwnedSemaphorePermit> {
        if let Ok(permit) = Arc::clone(&self.free).try_acquire_owned() {
            return Ok(permit);
        }
        let all_taken = || {
            add(&self.board.tallies.connections_dropped, 1);
            io::Error::other("connection limit reached")
        };
        let _waiting = self.doorway.try_acquire().map_err(|_| all_taken())?;
        if let Some(permit) = self.take().await {
            return Ok(permit);
        }
        if self.is_plain {
            refuse(stream, self.bounds.connections).await;
        }
        Err(all_taken())
    }

    /// Evicts the connection that has kept the node waiting longest, and takes its seat.
    async fn take(&self) -> Option<OwnedSemaphorePermit> {
        if !self.waited_for.oldest_goes() {
            return None;
        }
        add(&self.board.tallies.connections_dropped, 1);
        tokio::time::timeout(SEAT_WAIT, Arc::clone(&self.free).acquire_owned()).await.ok()?.ok()
    }

    fn seat(&self, permit: OwnedSemaphorePermit) -> Arc<Seat> {
        let seat = Seat {
            waited_for: self.waited_for.clone(),
            place: Mutex::new(None),
            closed: CancellationToken::new(),
            is_kept: AtomicBool::new(false),
            permit: Mutex::new(permit),
            further: Arc::clone(&self.further),
        };
        seat.is_waited_for();
        Arc::new(seat)
    }
}

/// One connection's slot under the limit. A request with a body carries it in its extensions.
pub(crate) struct Seat {
    waited_for: Places,
    place: Mutex<Option<Place>>,
    closed: CancellationToken,
    is_kept: AtomicBool,
    permit: Mutex<OwnedSemaphorePermit>,
    further: Arc<Semaphore>,
}

impl Seat {
    /// Makes the connection an eviction candidate, because the node is now waiting for the client.
    fn is_waited_for(&self) {
        if let Ok(mut place) = self.place.lock()
            && !self.is_kept.load(Ordering::Relaxed)
        {
            *place = Some(self.waited_for.enter(self.closed.clone()));
        }
    }

    /// Exempts the connection from eviction permanently.
    pub(crate) fn keep(&self) {
        self.is_kept.store(true, Ordering::Relaxed);
        self.has_asked();
    }

    /// Suspends eviction, because the request is complete and the client is now waiting for the node.
    pub(crate) fn has_asked(&self) {
        if let Ok(mut place) = self.place.lock() {
            *place = None;
        }
    }
}

impl<S: Send + 'static> Accept<TcpStream, S> for ConnectionLimit {
    type Stream = Seated;
    type Service = Noted<S>;
    type Future = Pin<Box<dyn Future<Output = io::Result<(Seated, Noted<S>)>> + Send>>;

    fn accept(&self, mut stream: TcpStream, service: S) -> Self::Future {
        let seats = self.clone();
        Box::pin(async move {
            let permit = seats.admit(&mut stream).await?;
            stream.set_nodelay(true)?;
            let (peer, seat) = (PeerAddress(stream.peer_addr()?.ip()), seats.seat(permit));
            let closed = Box::pin(seat.closed.clone().cancelled_owned());
            let seated =
                Seated { stream, write_stall: seats.bounds.write_stall, stall: None, closed, _seat: Arc::clone(&seat) };
            Ok((seated, Noted { inner: service, seat, peer }))
        })
    }
}

/// Sends a 503 response, waiting at most `SEAT_WAIT` for the write.
async fn refuse(stream: &mut TcpStream, connections: usize) {
    let mut problem =
        Problem::new(ProblemKind::TryLater, format!("connection limit reached: {connections} connections are open"));
    problem.status = 503;
    let body = serde_json::to_string(&problem).unwrap_or_default();
    let answer = format!(
        "HTTP/1.1 503 Service Unavailable\r\ncontent-type: {PROBLEM_MEDIA_TYPE}\r\nretry-after: 1\r\n\
         connection: close\r\ncontent-length: {}\r\n\r\n{body}",
        body.len()
    );
    let say = async {
        stream.write_all(answer.as_bytes()).await?;
        stream.shutdown().await
    };
    // If the write fails or times out, the client just sees the connection close.
    let _ = tokio::time::timeout(SEAT_WAIT, say).await;
}

/// An admitted TCP stream. Its I/O fails after eviction, or when a write stalls.
pub(crate) struct Seated {
    stream: TcpStream,
    write_stall: Duration,
    stall: Option<Pin<Box<Sleep>>>,
    closed: Pin<Box<WaitForCancellationFutureOwned>>,
    _seat: Arc<Seat>,
}

impl Seated {
    /// Whether the connection was evicted.
    fn has_lost_its_seat(&mut self, context: &mut Context<'_>) -> bool {
        self.closed.as_mut().poll(context).is_ready()
    }

    /// Fails a write that has been pending for `write_stall`.
    fn watch_stall(&mut self, context: &mut Context<'_>, written: Poll<io::Result<usize>>) -> Poll<io::Result<usize>> {
        if written.is_ready() {
            self.stall = None;
            return written;
        }
        let patience = self.write_stall;
        let stall = self.stall.get_or_insert_with(|| Box::pin(tokio::time::sleep(patience)));
        stall.as_mut().poll(context).map(|()| Err(io::ErrorKind::TimedOut.into()))
    }
}

impl AsyncRead for Seated {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if self.has_lost_its_seat(context) {
            return Poll::Ready(Err(io::ErrorKind::ConnectionAborted.into()));
        }
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl AsyncWrite for Seated {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        // Check here too: while a client reads a response slowly, `poll_read` is not called.
        if self.has_lost_its_seat(context) {
            return Poll::Ready(Err(io::ErrorKind::ConnectionAborted.into()));
        }
        let written = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.watch_stall(context, written)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        if self.has_lost_its_seat(context) {
            return Poll::Ready(Err(io::ErrorKind::ConnectionAborted.into()));
        }
        let written = Pin::new(&mut self.stream).poll_write_vectored(context, slices);
        self.watch_stall(context, written)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

/// A service wrapper that tells the `Seat` whether the node is waiting for the client.
#[derive(Clone)]
pub(crate) struct Noted<S> {
    inner: S,
    peer: PeerAddress,
    seat: Arc<Seat>,
}

impl<B, S> Service<Request<B>> for Noted<S>
where
    B: HttpBody,
    S: Service<Request<B>, Response = Response, Future: Send + 'static>,
{
    type Response = S::Response;
    type Error = S::Error;
    type Future = Pin<Box<dyn Future<Output = Result<Response, S::Error>> + Send>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<B>) -> Self::Future {
        let seat = Arc::clone(&self.seat);
        request.extensions_mut().insert(self.peer);
        request.extensions_mut().insert(Connection(Arc::downgrade(&seat)));
        if request.body().is_end_stream() {
            seat.has_asked();
        } else {
            seat.is_waited_for();
            request.extensions_mut().insert(Arc::clone(&seat));
        }
        let answering = self.inner.call(request);
        Box::pin(async move {
            let answer = answering.await;
            let has_ended = answer.as_ref().map_or(true, |answer| !is_endless(answer));
            if has_ended {
                seat.is_waited_for();
            }
            answer
        })
    }
}

/// Whether a response is an event stream, which stays open indefinitely. Event streams have their own limit.
pub(crate) fn is_endless(answer: &Response) -> bool {
    answer.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/event-stream"))
}
