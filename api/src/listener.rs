//! Listening: connections in, until the node stops.

mod syncing;

pub use syncing::{Progress, serve_joining};

use crate::server::connection_limit::{Bounds, Seats};
use crate::server::guard::Hosts;
use axum::Router;
use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::config::Config;
use syndic_node_core::context::Shared;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_node_core::process::status::Board;
use tokio::net::TcpListener;
use tokio::runtime::Handle;
use tokio::sync::watch;

/// The largest head of a request, in bytes, and what is buffered of a body.
const HEAD_BYTES_MAX: usize = 32 * 1024;
/// How long answers that were begun may take when the node stops.
const STOP_PATIENCE: Duration = Duration::from_secs(5);

/// Serves the API on some workers until `stopping` turns true; then no connection is taken any more, and what was begun ends within
/// a few seconds.
///
/// # Errors
/// The listener fails.
pub async fn serve(
    workers: &Handle,
    listener: TcpListener,
    shared: Arc<Shared>,
    stopping: watch::Receiver<bool>,
) -> io::Result<()> {
    let (hosts, board) = (Hosts::bound_to(listener.local_addr()?), shared.board.clone());
    // A listener wakes the runtime that it was made in.
    let listener = listener.into_std()?;
    let serving = workers.spawn(async move {
        serve_router(
            TcpListener::from_std(listener)?,
            crate::routes::router_for(shared, hosts),
            stopping,
            Bounds::NODE,
            board,
        )
        .await
    });
    serving.await?
}

pub(super) async fn serve_router(
    listener: TcpListener,
    router: Router,
    mut stopping: watch::Receiver<bool>,
    bounds: Bounds,
    board: Arc<Board>,
) -> io::Result<()> {
    let handle = axum_server::Handle::new();
    let mut server = axum_server::Server::<SocketAddr>::from_listener(listener)
        .acceptor(Seats::new(bounds, board))
        .handle(handle.clone())
        .first_request_timeout(bounds.head_deadline)
        .http1_only();
    server.http_builder().http1().header_read_timeout(bounds.head_deadline).max_buf_size(HEAD_BYTES_MAX);
    let ending = async {
        // A sender that is gone means that the node is going too.
        let _ = stopping.wait_for(|stops| *stops).await;
        handle.graceful_shutdown(Some(STOP_PATIENCE));
        std::future::pending::<Infallible>().await
    };
    tokio::select! {
        result = server.serve(router.into_make_service()) => result,
        never = ending => match never {},
    }
}

/// Takes the address of the API.
pub async fn bind(config: &Config) -> Result<TcpListener, RunError> {
    let taken =
        |error| said(format!("cannot listen on the API address {}: {error}; is another process using it?", config.api));
    TcpListener::bind(config.api).await.map_err(taken)
}
