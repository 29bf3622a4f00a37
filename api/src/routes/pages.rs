//! The web pages. They are the same for everybody but for the bank's brand, and get their data from the API.

use crate::brand::{self, Brand};
use crate::server::steps::Rest;
use axum::Router;
use axum::body::Bytes;
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, Uri, header};
use axum::middleware::map_response;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;
use std::sync::{Arc, LazyLock, OnceLock};
use syndic_types::hash::{self, Context};
use syndic_web::{ASSETS, Asset, CONTENT_SECURITY_POLICY, MODULES, TREASURY_POLICY};

const PROFILE: &str = "/start/{profile}";

/// An asset and its content. The entity tag and the compressed content are computed for its first request.
struct Served(Asset, Bytes, OnceLock<(String, Option<Bytes>)>);

static SERVED: LazyLock<Vec<Arc<Served>>> = LazyLock::new(|| {
    let texts = ASSETS.iter().map(|asset| (*asset, asset.text.as_bytes()));
    let modules =
        MODULES.iter().map(|&(path, bytes)| (Asset { path, content_type: "application/wasm", text: "" }, bytes));
    texts.chain(modules).map(|(asset, content)| Served::new(asset, Bytes::from_static(content))).collect()
});

/// The pages, what they load, and redirects from the spellings that chat applications make of a page's path.
pub(crate) fn routes<S: Clone + Send + Sync + 'static>(brand: &Brand) -> Router<S> {
    let branded = |served: &Arc<Served>| match served.0.content_type.starts_with("text/html") {
        true => Served::new(served.0, brand.with_preview(served.0.text).into()),
        false => served.clone(),
    };
    let own = |(path, (content_type, content))| Served::new(Asset { path, content_type, text: "" }, content);
    let description = (brand::DESCRIPTION, ("application/json", Bytes::from(brand.description())));
    let of_brand = brand.logo.clone().map(|logo| (brand::LOGO, logo)).into_iter().chain([description]).map(own);
    let assets = files::<S>("", SERVED.iter().filter(|served| is_for_all(&served.0)).map(branded).chain(of_brand));
    redirects().fold(assets, |router, (from, to)| router.route(&from, get(async move || Redirect::permanent(&to))))
}

/// The start page, and every page again under each of its profiles, for which the pages keep separate browser stores. The start
/// page shows those in frames.
pub(super) fn start_routes<S: Clone + Send + Sync + 'static>() -> Router<S> {
    let start = files::<S>("", SERVED.iter().filter(|served| !is_for_all(&served.0)).cloned());
    let profiles = [brand::DESCRIPTION, brand::LOGO]
        .into_iter()
        .fold(files::<S>(PROFILE, SERVED.iter().cloned()), |router, path| {
            router.route(&format!("{PROFILE}{path}"), get(async move || Redirect::temporary(path)))
        });
    let framing =
        |policy: &'static str| map_response(move |response| std::future::ready(with_frame_policy(response, policy)));
    start
        .route_layer(framing("frame-src 'self'; frame-ancestors 'none'"))
        .merge(profiles.route_layer(framing("frame-ancestors 'self'")))
}

fn with_frame_policy(mut response: Response, frames: &str) -> Response {
    if let Some(own) = response.headers_mut().get_mut(header::CONTENT_SECURITY_POLICY)
        && let Ok(policy) = own.to_str()
        && let Ok(changed) = HeaderValue::try_from(policy.replace("frame-ancestors 'none'", frames))
    {
        *own = changed;
    }
    response
}

fn files<S: Clone + Send + Sync + 'static>(prefix: &str, all: impl Iterator<Item = Arc<Served>>) -> Router<S> {
    all.fold(Router::new(), |router, served| {
        let path = format!("{prefix}{}", served.0.path);
        router.route(&path, get(move |headers: HeaderMap| std::future::ready(served.answer(&headers))))
    })
}

/// Whether every node serves it. The start page's files are for test networks.
fn is_for_all(asset: &Asset) -> bool {
    asset.path != "/start" && !asset.path.starts_with("/pages/start")
}

pub(crate) fn is_page(route: &str) -> bool {
    let path = if route == "/" { route } else { route.trim_end_matches('/') };
    [brand::DESCRIPTION, brand::LOGO].contains(&path)
        || SERVED.iter().any(|served| served.0.path.eq_ignore_ascii_case(path))
}

pub(super) fn asset_at(path: &str) -> Option<&'static Asset> {
    ASSETS.iter().find(|asset| asset.path.eq_ignore_ascii_case(path))
}

/// Redirects a page's link in which a chat has percent-encoded the `#`.
pub(super) async fn repair_link(request: Request, next: impl Rest) -> Response {
    let target = repaired(request.uri()).filter(|_| request.method().is_safe());
    match target {
        Some(target) => Redirect::temporary(&target).into_response(),
        None => next.run(request).await,
    }
}

fn repaired(uri: &Uri) -> Option<String> {
    let link = uri.path_and_query().map(|link| link.as_str()).filter(|link| link.is_ascii())?;
    let (before, fragment) = link.split_once("%23")?;
    let (path, query) = before.split_at_checked(before.find('?').unwrap_or(before.len()))?;
    let page = asset_at(path.trim_end_matches('/')).filter(|asset| asset.content_type.starts_with("text/html"))?;
    // A chat may also add an encoded `#` of its own to the query. A gift's secret is the only fragment that follows a query.
    let is_secret = fragment.get(..64).is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()));
    if !query.is_empty() && !is_secret {
        return None;
    }
    let fragment =
        if fragment.contains('=') { fragment.to_owned() } else { fragment.replace("%3D", "=").replace("%3A", ":") };
    let up = "../".repeat(uri.path().matches('/').count().saturating_sub(1));
    Some(format!("{up}{}{query}#{fragment}", page.path.trim_start_matches('/')))
}

pub(super) fn page_headers(asset: &Asset) -> [(HeaderName, &'static str); 5] {
    [
        (header::CONTENT_TYPE, asset.content_type),
        (
            header::CONTENT_SECURITY_POLICY,
            if asset.path == "/treasury" { TREASURY_POLICY } else { CONTENT_SECURITY_POLICY },
        ),
        (header::REFERRER_POLICY, "no-referrer"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
        (header::CACHE_CONTROL, "no-cache"),
    ]
}

/// The targets are relative, because the pages may be under a path prefix. Browsers keep the fragment.
fn redirects() -> impl Iterator<Item = (String, String)> {
    let pages = ASSETS.iter().filter(|asset| is_for_all(asset) && asset.content_type.starts_with("text/html"));
    pages.filter_map(|asset| asset.path.get(1..)?.split_at_checked(1)).flat_map(|(first, rest)| {
        let name = format!("{first}{rest}");
        let (capitalised, upper) = (first.to_uppercase() + rest, name.to_uppercase());
        let with_slash = [&name, &capitalised, &upper].map(|spelling| (format!("/{spelling}/"), format!("../{name}")));
        [capitalised, upper].map(|spelling| (format!("/{spelling}"), name.clone())).into_iter().chain(with_slash)
    })
}

impl Served {
    fn new(asset: Asset, content: Bytes) -> Arc<Self> {
        Arc::new(Self(asset, content, OnceLock::new()))
    }

    fn answer(&self, request: &HeaderMap) -> Response {
        let Self(asset, content, prepared) = self;
        let (tag, compressed) = prepared.get_or_init(|| {
            let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
            let compressed = encoder.write_all(content).and_then(|()| encoder.finish());
            (format!("W/\"{}\"", hash::hash(Context::Document, content)), compressed.ok().map(Bytes::from))
        });
        let lists = |name: HeaderName, wanted: &str| {
            let values = request.get_all(name).into_iter().filter_map(|value| value.to_str().ok());
            values.flat_map(|value| value.split(',')).any(|item| item.trim() == wanted)
        };
        let (headers, caching) =
            (page_headers(asset), [(header::VARY, "accept-encoding"), (header::ETAG, tag.as_str())]);
        match compressed {
            _ if lists(header::IF_NONE_MATCH, tag) => (StatusCode::NOT_MODIFIED, headers, caching, ()).into_response(),
            Some(bytes) if lists(header::ACCEPT_ENCODING, "gzip") => {
                (headers, caching, [(header::CONTENT_ENCODING, "gzip")], bytes.clone()).into_response()
            }
            _ => (headers, caching, content.clone()).into_response(),
        }
    }
}
