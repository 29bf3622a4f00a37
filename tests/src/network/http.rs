//! Blocking HTTP calls for tests, which also work inside an async test.
#![allow(clippy::unwrap_used, reason = "a test without a runtime or an HTTP client can't go on")]

use crate::network::processes::PATIENCE;
use std::sync::LazyLock;
use tokio::runtime::{Builder, Runtime};

static RUNTIME: LazyLock<Runtime> =
    LazyLock::new(|| Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap());

/// Each request has a connection of its own, since tests kill nodes and count connections.
static CLIENT: LazyLock<reqwest::Client> = LazyLock::new(|| {
    let _ = rustls::crypto::ring::default_provider().install_default();
    reqwest::Client::builder().no_proxy().pool_max_idle_per_host(0).timeout(PATIENCE).build().unwrap()
});

/// Runs a future to its end.
pub(crate) fn block_on<T: Send + 'static>(future: impl Future<Output = T> + Send + 'static) -> T {
    let (sender, receiver) = std::sync::mpsc::sync_channel(1);
    RUNTIME.spawn(async move { sender.send(future.await).is_ok() });
    receiver.recv().unwrap()
}

/// The status and the body of the response to a request.
pub(crate) fn call(
    request: impl FnOnce(&reqwest::Client) -> reqwest::RequestBuilder,
) -> std::io::Result<(u16, String)> {
    let request = request(&CLIENT);
    let response = block_on(async move {
        let response = request.send().await?;
        Ok::<_, reqwest::Error>((response.status().as_u16(), response.text().await?))
    });
    response.map_err(std::io::Error::other)
}
