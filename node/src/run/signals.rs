//! The signals that ask a node to stop or to reload.

use futures::StreamExt;
use futures::stream::{self, BoxStream};
use tokio::signal::unix::{SignalKind, signal};

/// Yields each time a signal arrives, also for one that came before it was polled.
pub(super) type Signals = BoxStream<'static, ()>;

/// SIGTERM and SIGINT. Process 1 of a container ignores both unless it handles them, so a node does from its start.
pub(super) fn stops() -> std::io::Result<Signals> {
    Ok(stream::select(listen(SignalKind::terminate())?, listen(SignalKind::interrupt())?).boxed())
}

/// SIGHUP, which from now on does not end the process.
pub(super) fn reloads() -> std::io::Result<Signals> {
    listen(SignalKind::hangup())
}

fn listen(kind: SignalKind) -> std::io::Result<Signals> {
    let mut signal = signal(kind)?;
    Ok(stream::poll_fn(move |context| signal.poll_recv(context)).boxed())
}

/// Waits for a stop signal, and reports that the node is stopping.
pub(super) async fn stop_requested(stops: &mut Signals) {
    stops.next().await;
    tracing::info!("stopping");
    crate::systemd::stopping();
}
