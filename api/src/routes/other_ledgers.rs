//! Lets a wallet or a till use the consortium's other ledgers.
//!
//! - Those pages may connect to the public listeners in the bank directory.
//! - Only a public listener answers another origin, and only a member's. It grants nothing for a cookie, a client
//!   certificate or an address, so such a page can do no more than any visitor.

use super::openapi::Problems;
use crate::access::Listener;
use crate::context::Api;
use crate::server::extract::Segment;
use crate::server::guard::MemberPage;
use crate::server::steps::Rest;
use axum::Json;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_api_schema::location::{AccountLocation, LOCATION};
use syndic_service::Service;
use syndic_service::banks::directory::directory;
use syndic_service::banks::locations;
use syndic_service::failure::Failure;
use syndic_web::CONTENT_SECURITY_POLICY;

const PAGES: [&str; 3] = ["/wallet", "/gift", "/cashier"];
/// Reverse proxies commonly take 4 KiB of headers. A longer list of origins is replaced by `https:`.
const SOURCES_BYTES_MAX: usize = 2560;
const LOOPBACK: &str = "http://127.0.0.1:";
const REQUEST_HEADERS: &str = "authorization, content-type, syndic-min-height, syndic-require-current";

/// Tells whether a payment from the shared ledger to an account id must be a deposit.
///
/// It does not say whether the bank's books have the account. A private ledger returns `not-found`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = LOCATION,
    tag = "accounts",
    params(("account" = String, Path, description = "The account id.")),
    responses((status = 200, description = "Where the id is.", body = AccountLocation), Problems)
))]
pub(crate) async fn get_location(
    State(service): State<Arc<Service>>,
    Segment(account): Segment,
) -> Result<Json<AccountLocation>, Failure> {
    locations::get_location(service, account).await.map(Json)
}

type Origins = Arc<BTreeSet<String>>;

/// The origins of the members' pages, for one listener.
pub(super) struct Members {
    api: Arc<Api>,
    listener: Listener,
    /// With the height at which they were read. They are needed before the rate limit applies.
    published: Mutex<Option<(u64, Origins)>>,
}

impl Members {
    pub(super) fn new(api: Arc<Api>, listener: Listener) -> Arc<Self> {
        Arc::new(Self { api, listener, published: Mutex::default() })
    }

    /// None if the directory cannot be read.
    fn published(&self) -> Origins {
        let height = *self.api.shared.executed.borrow();
        let mut known = self.published.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, origins)) = known.as_ref().filter(|(read_at, _)| *read_at == height) {
            return origins.clone();
        }
        let Ok(banks) = directory(&self.api) else { return Origins::default() };
        let urls = banks.iter().flat_map(|(_, profile)| profile.public_url.iter().chain(&profile.shared_url));
        let origins: Origins = Arc::new(urls.filter_map(|url| origin_of(url.as_str())).collect());
        *known = Some((height, origins.clone()));
        origins
    }

    fn admits(&self, origin: &str) -> bool {
        let access = &self.api.access;
        // A test network also serves its pages from the loopback APIs.
        let is_test = access.config.public.as_ref().is_some_and(|public| public.url.starts_with(LOOPBACK));
        self.listener == Listener::Public
            && ((is_test && origin.starts_with(LOOPBACK))
                || access.member_urls.iter().any(|(_, url)| origin_of(url).as_deref() == Some(origin))
                || self.published().contains(origin))
    }
}

/// A URL's origin as a browser writes it; none if a Content Security Policy cannot name it.
fn origin_of(url: &str) -> Option<String> {
    let (scheme, rest) = url.split_once("://")?;
    let host = rest.split('/').next()?;
    let host = host.strip_suffix(if scheme == "https" { ":443" } else { ":80" }).unwrap_or(host);
    let is_plain = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.:".contains(&byte));
    is_plain.then(|| format!("{scheme}://{}", host.to_ascii_lowercase()))
}

fn policy(origins: &BTreeSet<String>) -> String {
    let listed: String = origins.iter().flat_map(|origin| [" ", origin.as_str()]).collect();
    let sources = if listed.len() > SOURCES_BYTES_MAX { " https:" } else { listed.as_str() };
    CONTENT_SECURITY_POLICY.replace("connect-src 'self'", &format!("connect-src 'self'{sources}"))
}

/// Widens the policy of the pages that need it, and answers the members' pages with CORS.
pub(super) async fn connect(members: Arc<Members>, mut request: Request, next: impl Rest) -> Response {
    if PAGES.contains(&request.uri().path()) {
        let mut response = next.run(request).await;
        if let Some(own) = response.headers_mut().get_mut(header::CONTENT_SECURITY_POLICY)
            && let Ok(wider) = HeaderValue::try_from(policy(&members.published()))
        {
            *own = wider;
        }
        return response;
    }
    let origin = request.headers().get(header::ORIGIN).filter(|_| request.uri().path().starts_with("/v1/")).cloned();
    let Some(origin) = origin.filter(|origin| origin.to_str().is_ok_and(|origin| members.admits(origin))) else {
        return next.run(request).await;
    };
    let mut response = if request.method() == Method::OPTIONS {
        let allowed =
            [(header::ACCESS_CONTROL_ALLOW_HEADERS, REQUEST_HEADERS), (header::ACCESS_CONTROL_MAX_AGE, "600")];
        (StatusCode::NO_CONTENT, allowed).into_response()
    } else {
        request.extensions_mut().insert(MemberPage);
        next.run(request).await
    };
    let headers = response.headers_mut();
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    headers.insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static("*"));
    headers.append(header::VARY, HeaderValue::from_static("origin"));
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_published_url_adds_only_its_origin_to_a_policy_of_bounded_length() {
        assert_eq!(origin_of("https://Pay.CD.example:443/ledger").unwrap(), "https://pay.cd.example");
        assert_eq!(origin_of("https://cd.example; script-src *"), None);
        let of = |banks: u32| policy(&(0..banks).map(|bank| format!("https://{bank}.example")).collect());
        assert_eq!(of(0), CONTENT_SECURITY_POLICY);
        assert!(of(2).contains("connect-src 'self' https://0.example https://1.example;"));
        assert!(of(500).contains("connect-src 'self' https:;"));
    }
}
