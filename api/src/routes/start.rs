//! The start page of a test network. The page creates its roles itself, so the node gives it the bank's operator key.
//!
//! - No configuration key enables it. It needs a genesis with a test network's name, and an unprotected key file that
//!   `syndic-node dev` or `syndic testnet` names.
//! - The key files of the network's other banks lie beside that one. The page gets one of them, for a second shop.
//! - Only the loopback listener serves it, and not to a request that shows a proxy. Only its own origin gets the key.

use super::{guarded, pages};
use crate::access::Listener;
use crate::server::answers::answering;
use crate::server::answers::respond;
use crate::server::guard::{Hosts, no_such_method};
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderName, Version, header};
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{get, post};
use axum::{Json, Router};
use serde_json::{Value, json};
use std::path::Path;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::test_network;
use syndic_service::failure::Failure;
use syndic_types::institution::InstitutionCode;

/// The routes to add to a listener of the network with this name: none, unless all conditions hold.
pub(crate) fn routes(listener: Listener, network: &str, key_file: Option<&Path>) -> Router {
    let Some(key_file) = key_file.filter(|_| listener == Listener::Local && network == test_network::NAME) else {
        return Router::new();
    };
    let Some(text) = unprotected(key_file) else {
        tracing::warn!("there is no start page: {} is not a readable, unprotected key file", key_file.display());
        return Router::new();
    };
    let keys = json!({ "key_file": text, "partner": partner_of(key_file) });
    // For the commands that other pages print.
    let network = json!({ "operator_key_path": key_file.to_string_lossy() });
    let routes = pages::start_routes::<Value>()
        .route("/start/network", get(move || std::future::ready(Json(network.clone()))))
        .route("/start/operator", post(answering(operator)));
    let routes = routes.method_not_allowed_fallback(answering(no_such_method)).route_layer(from_fn(refuse_proxies));
    guarded(routes.with_state(keys), Hosts::loopback())
}

fn unprotected(key_file: &Path) -> Option<String> {
    let text = std::fs::read_to_string(key_file).ok()?;
    text.lines().any(|line| line.starts_with("protection: none")).then_some(text)
}

/// The code and the key file of the first other bank. An operator's key file is named after its bank.
fn partner_of(own: &Path) -> Option<Value> {
    let bank_of = |file: &Path| {
        let name = file.file_name()?.to_str()?.strip_suffix(".key")?;
        name.parse::<InstitutionCode>().ok().filter(|code| code.to_string() == name)
    };
    let bank = bank_of(own)?;
    let files = std::fs::read_dir(own.parent()?).ok()?.filter_map(|entry| Some(entry.ok()?.path()));
    let others = files.filter_map(|file| Some((bank_of(&file).filter(|other| *other != bank)?, unprotected(&file)?)));
    others.min().map(|(code, text)| json!({ "institution": code.to_string(), "key_file": text }))
}

async fn operator(State(keys): State<Value>, headers: HeaderMap) -> Result<Json<Value>, Failure> {
    let text = |name: HeaderName| headers.get(name).and_then(|value| value.to_str().ok());
    // A proxy that rewrites the Host header leaves its own address in the origin.
    let origin = text(header::ORIGIN).and_then(|origin| origin.strip_prefix("http://"));
    if origin.is_none() || origin != text(header::HOST) {
        return Err(not_local());
    }
    Ok(Json(keys))
}

async fn refuse_proxies(request: Request, next: Next) -> Response {
    let is_of_proxy =
        |name: &str| name.starts_with("x-forwarded-") || ["forwarded", "via", "x-real-ip"].contains(&name);
    // By default nginx adds no header, but speaks HTTP/1.0.
    if request.version() == Version::HTTP_10 || request.headers().keys().any(|name| is_of_proxy(name.as_str())) {
        return respond(not_local());
    }
    next.run(request).await
}

fn not_local() -> Failure {
    Failure::new(ProblemKind::NotAllowed, "the start page works only in a browser on the node's machine")
        .with_hint("open the address that the test network printed, without a proxy")
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::body::Body;
    use axum::http::HeaderValue;
    use tower::ServiceExt;

    const UNPROTECTED: &str = "syndic key 1\nprotection: none, for test networks only\n";

    fn router(listener: Listener, network: &str, key: &str) -> Router {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), key).unwrap();
        routes(listener, network, Some(file.path()))
    }

    fn request_of_the_page() -> Request {
        let request = axum::http::Request::post("/start/operator").header("sec-fetch-site", "same-origin");
        request.header("host", "127.0.0.1:7100").header("origin", "http://127.0.0.1:7100").body(Body::empty()).unwrap()
    }

    async fn status(router: &Router, request: Request) -> u16 {
        router.clone().oneshot(request).await.unwrap().status().as_u16()
    }

    #[tokio::test]
    async fn only_the_loopback_listener_of_a_test_network_has_a_start_page() {
        let node = syndic_node_core::testing::TestNode::new().await;
        for (router, expected) in [
            (router(Listener::Local, test_network::NAME, UNPROTECTED), 200),
            (router(Listener::Public, test_network::NAME, UNPROTECTED), 404),
            (router(Listener::Protected, test_network::NAME, UNPROTECTED), 404),
            (router(Listener::Metrics, test_network::NAME, UNPROTECTED), 404),
            (router(Listener::Local, "Example consortium", UNPROTECTED), 404),
            (router(Listener::Local, test_network::NAME, "syndic key 1\nprotection: passphrase\n"), 404),
            (routes(Listener::Local, test_network::NAME, None), 404),
            (crate::router(node.shared.clone()), 404),
        ] {
            assert_eq!(status(&router, request_of_the_page()).await, expected);
            for path in ["/start", "/start/network", "/pages/start.js", "/start/profile/wallet", "/start/profile/"] {
                let request = axum::http::Request::get(path).header("host", "localhost").body(Body::empty()).unwrap();
                assert_eq!(status(&router, request).await, expected, "{path}");
            }
        }
    }

    #[tokio::test]
    async fn a_proxy_a_foreign_host_and_another_origin_get_no_key() {
        let router = router(Listener::Local, test_network::NAME, UNPROTECTED);
        for headers in [
            vec![("x-forwarded-for", "192.0.2.1")],
            vec![("forwarded", "for=192.0.2.1")],
            vec![("via", "1.1 proxy")],
            vec![("origin", "http://127.0.0.1:8080")],
            vec![("sec-fetch-site", "cross-site")],
            vec![("host", "bank.example"), ("origin", "http://bank.example")],
        ] {
            let mut request = request_of_the_page();
            for &(name, value) in &headers {
                request.headers_mut().insert(name, HeaderValue::from_static(value));
            }
            assert_eq!(status(&router, request).await, 403, "{headers:?}");
        }
        let (mut old, mut anonymous) = (request_of_the_page(), request_of_the_page());
        *old.version_mut() = Version::HTTP_10;
        anonymous.headers_mut().remove("origin");
        assert_eq!([status(&router, old).await, status(&router, anonymous).await], [403, 403]);
    }
}
