//! What every request passes before it is looked at: whom it was meant for, where it comes from, how long it may
//! take.
//!
//! - the API on loopback needs no credential, so it refuses a name that somebody re-points to 127.0.0.1 (DNS rebinding)
//!   by the Host header;
//! - every listener refuses the POST of another site's page by its Origin, unless it is a [`MemberPage`];
//! - no answer but an audit's takes long, and no panic is more than one failed request.

use super::body_budget::Bodies;
use crate::server::answers::respond;
use crate::server::steps::Rest;
use axum::extract::Request;
use axum::http::uri::Authority;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri, header};
use axum::response::Response;
use futures::FutureExt;
use std::net::{IpAddr, SocketAddr};
use std::panic::AssertUnwindSafe;
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_service::failure::Failure;

/// How long an answer may take to begin; longer than the longest wait that a request can ask for.
const ANSWER_DEADLINE: Duration = Duration::from_secs(90);
/// An audit takes as long as the chain is: it ends with its connection, and only one runs.
const AUDIT_DEADLINE: Duration = Duration::MAX;

/// Marks a request to the public listener from a page of another member.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MemberPage;

/// The hosts under which the API may be addressed.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Hosts {
    bound: Option<IpAddr>,
    is_any: bool,
}

impl Hosts {
    /// The names and addresses of this machine's loopback.
    pub(crate) const fn loopback() -> Self {
        Self { bound: None, is_any: false }
    }

    /// For a listener that gives nothing to a request only because of where it comes from.
    pub(crate) const fn any() -> Self {
        Self { bound: None, is_any: true }
    }

    /// The same, and the address on which the API listens.
    pub(crate) const fn bound_to(address: SocketAddr) -> Self {
        Self { bound: Some(address.ip()), is_any: false }
    }

    /// Whether a Host header, with or without a port, names this node.
    pub(crate) fn allows(&self, host: &str) -> bool {
        let Ok(authority) = host.parse::<Authority>() else { return false };
        if host.contains('@') {
            return false;
        }
        let name = authority.host();
        let bare = name.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(name);
        self.is_any
            || name.eq_ignore_ascii_case("localhost")
            || bare.parse::<IpAddr>().is_ok_and(|address| address.is_loopback() || self.bound == Some(address))
    }

    fn check(&self, uri: &Uri, headers: &HeaderMap) -> Result<(), Failure> {
        let mut hosts = headers.get_all(header::HOST).iter();
        let (Some(host), None) = (hosts.next(), hosts.next()) else {
            return Err(Failure::malformed("the request needs exactly one Host header"));
        };
        let is_ours = host.to_str().is_ok_and(|host| self.allows(host));
        if !is_ours || uri.authority().is_some_and(|authority| !self.allows(authority.as_str())) {
            let detail = "the Host header is not allowed: this API accepts only loopback host names";
            return Err(Failure::new(ProblemKind::NotAllowed, detail)
                .with_hint("use http://127.0.0.1 and the port; a reverse proxy must set the Host header"));
        }
        Ok(())
    }
}

/// The guard itself.
pub(crate) async fn guard(hosts: Hosts, bodies: Bodies, mut request: Request, next: impl Rest) -> Response {
    request.extensions_mut().insert(bodies);
    let mut response = match check(hosts, &request) {
        Ok(()) => answer(request, next).await,
        Err(failure) => respond(failure),
    };
    let headers = response.headers_mut();
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
    headers.insert(HeaderName::from_static("cross-origin-resource-policy"), HeaderValue::from_static("same-origin"));
    response
}

fn check(hosts: Hosts, request: &Request) -> Result<(), Failure> {
    hosts.check(request.uri(), request.headers())?;
    let only_reads = matches!(*request.method(), Method::GET | Method::HEAD | Method::OPTIONS);
    // What no page can set itself: the browser says that the page is this node's own.
    let is_own_page = request.headers().get("sec-fetch-site").is_some_and(|site| site == "same-origin");
    // Safari before 16.4 says it only by the origin.
    let text = |name| request.headers().get(name).and_then(|value| value.to_str().ok());
    let origin = text(header::ORIGIN).and_then(|origin| origin.strip_prefix("https://"));
    let is_own_page = is_own_page || (hosts.is_any && origin.is_some() && origin == text(header::HOST));
    let is_known_page = is_own_page || request.extensions().get::<MemberPage>().is_some();
    if !only_reads && !is_known_page && request.headers().contains_key(header::ORIGIN) {
        let detail = "cross-origin requests are not allowed: the request has an Origin header and comes from another \
             site";
        return Err(Failure::new(ProblemKind::NotAllowed, detail));
    }
    Ok(())
}

/// Runs a handler within the deadline, and turns a panic into a problem.
pub(crate) async fn answer(request: Request, next: impl Rest) -> Response {
    let deadline = if request.uri().path() == routes::AUDIT { AUDIT_DEADLINE } else { ANSWER_DEADLINE };
    let work = AssertUnwindSafe(next.run(request)).catch_unwind();
    match tokio::time::timeout(deadline, work).await {
        Ok(Ok(response)) => response,
        Ok(Err(_)) => {
            tracing::error!("an API handler panicked; responding with status 500");
            respond(Failure::failed("internal error while handling the request"))
        }
        Err(_) => respond(
            Failure::failed(format!("the request timed out after {} seconds", deadline.as_secs()))
                .with_status(StatusCode::GATEWAY_TIMEOUT),
        ),
    }
}

/// Answers where no route is.
pub(crate) async fn no_such_path(uri: Uri) -> Failure {
    let path: String = uri.path().chars().take(200).collect();
    Failure::not_found(format!("unknown path {path}"))
        .with_hint("the paths are listed at /openapi.json")
        .with_instance(path)
}

/// Answers where a route is, but not with this method.
pub(crate) async fn no_such_method(method: Method, uri: Uri) -> Failure {
    let path: String = uri.path().chars().take(200).collect();
    Failure::malformed(format!("{path} does not support the method {method}"))
        .with_status(StatusCode::METHOD_NOT_ALLOWED)
        .with_hint("the Allow header lists the supported methods")
        .with_instance(path)
}
