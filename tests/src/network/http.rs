//! Blocking HTTP calls for tests, which also work inside an async test.
#![allow(clippy::unwrap_used, reason = "a test without a runtime or an HTTP client can't go on")]

use crate::network::processes::PATIENCE;
use crate::network::time::block_on;
use std::sync::LazyLock;

/// Each request has a connection of its own, since tests kill nodes and count connections.
pub static CLIENT: LazyLock<reqwest::Client> = LazyLock::new(|| {
    syndic_client::tls::install_provider();
    reqwest::Client::builder().no_proxy().pool_max_idle_per_host(0).timeout(PATIENCE).build().unwrap()
});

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
