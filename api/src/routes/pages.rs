//! The pages for people, served as they are: no build step, nothing from elsewhere.

use crate::query::Api;
use axum::Router;
use axum::http::{HeaderName, HeaderValue, header};
use axum::response::IntoResponse;
use axum::routing::get;
use std::sync::Arc;
use syndic_web::{ASSETS, CONTENT_SECURITY_POLICY};

/// The pages and what they load.
pub(crate) fn routes() -> Router<Arc<Api>> {
    ASSETS.iter().fold(Router::new(), |router, asset| {
        router.route(asset.path, get(async || page(asset.content_type, asset.text)))
    })
}

fn page(kind: &'static str, text: &'static str) -> impl IntoResponse {
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static(kind)),
        (header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(CONTENT_SECURITY_POLICY)),
        (header::REFERRER_POLICY, HeaderValue::from_static("no-referrer")),
        (HeaderName::from_static("cross-origin-opener-policy"), HeaderValue::from_static("same-origin")),
    ];
    (headers, text)
}
