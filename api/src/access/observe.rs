//! What is recorded of every request: metrics, and a line in the access log.
//!
//! Both name the route and never the path, the query or a header: those may hold a token or the key to a gift.

use super::{Access, Listener, real_time};
use crate::server::connection_limit::PeerAddress;
use crate::server::steps::Rest;
use axum::extract::{MatchedPath, Request};
use axum::response::Response;
use prometheus::core::Collector;
use prometheus::proto::MetricFamily;
use prometheus::{HistogramOpts, HistogramVec, IntCounterVec, Opts};
use serde::Serialize;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use syndic_node_core::process::latencies::BUCKETS;
use syndic_types::time_text::utc;
use tokio::time::Instant;

pub(crate) struct RequestMetrics {
    requests: IntCounterVec,
    durations: HistogramVec,
}

impl Default for RequestMetrics {
    #[expect(clippy::expect_used, reason = "the names and buckets are constants")]
    fn default() -> Self {
        let requests = Opts::new("syndic_http_requests_total", "HTTP requests, by listener, route and status.");
        let help = "Time until an HTTP response begins, including any wait that the request asked for.";
        let durations = HistogramOpts::new("syndic_http_request_duration_seconds", help).buckets(BUCKETS.to_vec());
        Self {
            requests: IntCounterVec::new(requests, &["listener", "route", "status"]).expect("a valid counter"),
            durations: HistogramVec::new(durations, &["listener", "route"]).expect("a valid histogram"),
        }
    }
}

impl RequestMetrics {
    pub(crate) fn collect(&self) -> Vec<MetricFamily> {
        [self.requests.collect(), self.durations.collect()].concat()
    }
}

/// What [`super::enforce`] found out, among the extensions of the response.
#[derive(Clone, Default, Serialize)]
pub(super) struct Identified {
    /// The name of the credential.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) credential: Option<String>,
    /// The account or institution that the request asked about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) subject: Option<String>,
}

#[derive(Serialize)]
struct Line<'a> {
    time: String,
    listener: &'static str,
    client: Option<IpAddr>,
    #[serde(flatten)]
    identified: Option<&'a Identified>,
    method: &'a str,
    route: &'a str,
    status: u16,
    milliseconds: u128,
}

pub(crate) async fn observe(access: Arc<Access>, listener: Listener, request: Request, next: impl Rest) -> Response {
    let (begun, method, matched) =
        (Instant::now(), request.method().clone(), request.extensions().get::<MatchedPath>().cloned());
    let client = client_of(&access, listener, &request);
    let response = next.run(request).await;
    let (route, status) = (matched.as_ref().map_or("other", MatchedPath::as_str), response.status());
    access.requests.requests.with_label_values(&[listener.name(), route, status.as_str()]).inc();
    access.requests.durations.with_label_values(&[listener.name(), route]).observe(begun.elapsed().as_secs_f64());
    if let (Some(log), Listener::Protected | Listener::Public) = (&access.log, listener) {
        let line = Line {
            time: utc(real_time()),
            listener: listener.name(),
            client,
            identified: response.extensions().get(),
            method: method.as_str().get(..8).unwrap_or(method.as_str()),
            route,
            status: status.as_u16(),
            milliseconds: begun.elapsed().as_millis(),
        };
        log.write(serde_json::to_string(&line).unwrap_or_default());
    }
    response
}

/// The caller's address: the connection's, or what trusted proxies in front of the public listener report.
pub(super) fn client_of(access: &Access, listener: Listener, request: &Request) -> Option<IpAddr> {
    let mut client = request.extensions().get::<PeerAddress>()?.0.to_canonical();
    let public = access.config.public.as_ref().filter(|_| listener == Listener::Public);
    let lines = request.headers().get_all("x-forwarded-for").iter().rev();
    // Each proxy appends the address that it saw. What stands before the first stranger is that stranger's own claim.
    let mut hops = lines.flat_map(|line| line.as_bytes().rsplit(|byte| *byte == b','));
    while public.is_some_and(|public| public.proxies.contains(&client))
        && let Some(hop) = hops.next().and_then(forwarded_address)
    {
        client = hop.to_canonical();
    }
    Some(client)
}

/// An item of X-Forwarded-For. Some proxies, such as Azure Application Gateway, add the port.
fn forwarded_address(hop: &[u8]) -> Option<IpAddr> {
    let text = std::str::from_utf8(hop).ok()?.trim();
    let bare = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(text);
    bare.parse().ok().or_else(|| text.parse::<SocketAddr>().ok().map(|address| address.ip()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_forwarded_address_may_have_a_port() {
        let read = |text: &str| forwarded_address(text.as_bytes()).map(|address| address.to_string());
        for text in ["192.0.2.8", " 192.0.2.8:51234"] {
            assert_eq!(read(text).as_deref(), Some("192.0.2.8"));
        }
        for text in ["2001:db8::1", "[2001:db8::1]", "[2001:db8::1]:443"] {
            assert_eq!(read(text).as_deref(), Some("2001:db8::1"));
        }
        assert_eq!(["unknown", "192.0.2.8:x", ""].map(read), [None, None, None]);
    }
}
