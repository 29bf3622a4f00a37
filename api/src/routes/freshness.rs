//! Whether the node may answer, and the headers that say what an answer leaves out: newer blocks, history that this node
//! lacks, and data outside the caller's scope.
//!
//! Every HTTP route and gRPC method declares its [`Need`], so that no handler can forget it. [`judge`] runs before
//! admission and [`enforce`] after it, so that only admitted requests wait.

use crate::access;
use crate::access::enforce::Gate;
use crate::access::policy::{Data, Right, Rule};
use crate::context::Api;
use crate::server::answers::Rejection;
use crate::server::answers::respond;
use crate::server::steps::Rest;
use axum::body::Body;
use axum::extract::{MatchedPath, Query, Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use serde::Deserialize;
use std::sync::Arc;
use syndic_api_schema::coverage::{FILTERED_HEADER, Filter, MISSING_HISTORY_HEADER};
use syndic_api_schema::node::{BLOCK_AGE_HEADER, CUT_OFF_HEADER, REQUIRE_CURRENT_HEADER, STALE_HEADER};
use syndic_api_schema::order::{OrderState, OrdersAnswer};
use syndic_api_schema::prepare::RETURNS_PREPARE;
use syndic_api_schema::routes;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::process::clock;
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::failure::Failure;
use syndic_service::history::missing::missing_history;
use syndic_service::limits::recovery::{admits_keys, is_outage_short, recovered};

/// What a route needs from the node. Whatever a stale node does answer is marked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    /// The answer is about the node itself or its configuration.
    Nothing,
    /// The ledger's state. A stale node shows what it has, but never says "not found".
    State,
    /// The same, and past blocks. The node answers only if it can tell which of them it lacks.
    History,
    /// A stale node confirms paid orders, but calls none unpaid.
    Orders,
    /// The handler authenticates a key by the state, which a stale node does only for a bounded time.
    Keys,
    /// New blocks as they come. A stale node opens a stream only during a short outage.
    Stream,
    /// Callers act on what the answer does not contain, so a stale node refuses.
    Current,
}

/// The declaration of a method and route.
pub(crate) type Declarations = fn(&Method, &str) -> Option<(Rule, Need)>;

/// Tags the response of a request that waited until the node was current.
#[derive(Clone, Copy)]
struct Recovered;

/// Judges the node's state, admits the request through the gate, and then enforces its need.
pub(crate) async fn admit(
    State((api, gate, declarations)): State<(Arc<Api>, Arc<Gate>, Declarations)>,
    request: Request,
    next: Next,
) -> Response {
    let shared = api.shared.clone();
    let needs = move |request| enforce(api, declarations, request, next).map(IntoResponse::into_response);
    judge(shared, request, move |request| access::enforce::enforce(gate, request, needs)).await
}

/// Leaves [`Stale`] in the request of a stale node and marks the answer, or refuses if the caller asked for that.
async fn judge(shared: Arc<NodeContext>, mut request: Request, next: impl Rest) -> Response {
    let (stale, age) = (Stale::of(&shared), clock::now().since(shared.store.head().timestamp));
    let required = request.headers().get(REQUIRE_CURRENT_HEADER);
    let requires_current = required.is_some_and(|value| value.as_bytes().eq_ignore_ascii_case(b"true"));
    let mut response = match stale {
        Some(stale) if requires_current => respond(stale.into()),
        Some(stale) => {
            request.extensions_mut().insert(stale);
            next.run(request).await
        }
        None => next.run(request).await,
    };
    let stale = stale.filter(|_| response.extensions().get::<Recovered>().is_none());
    let (is_success, headers) = (response.status().is_success(), response.headers_mut());
    headers.append(header::VARY, HeaderValue::from_static(REQUIRE_CURRENT_HEADER));
    set(headers, STALE_HEADER, stale.map(|stale| stale.to_string()));
    if is_success {
        headers.insert(BLOCK_AGE_HEADER, HeaderValue::from(age));
        set(headers, CUT_OFF_HEADER, (stale == Some(Stale::NoUpstream)).then(|| "true".to_owned()));
    }
    response
}

/// Answers an admitted request as far as its route's need allows.
async fn enforce(
    api: Arc<Api>,
    declarations: Declarations,
    request: Request,
    next: Next,
) -> Result<Response, Rejection> {
    let route = request.extensions().get::<MatchedPath>().cloned();
    let route = route.as_ref().map_or("", MatchedPath::as_str);
    let Some((Rule(right, data, _), need)) = declarations(request.method(), route) else {
        return Ok(next.run(request).await);
    };
    let is_read = matches!(right, Right::Read | Right::Audit) && route != routes::STATUS;
    let filter = filter_of(&request).filter(|_| is_read && data == Data::Scoped);
    // A return is built from its payment, which is in the history.
    let reads_history = is_read || route == RETURNS_PREPARE;
    let gap = || match reads_history.then(|| missing_history(&api.shared.store)) {
        Some(read) if need == Need::History || read.is_ok() => read,
        _ => Ok(None),
    };
    // The bound may move in either direction while the handler reads, and the larger gap is the true one.
    let (before, stale) = (gap()?, request.extensions().get::<Stale>().copied());
    let mut response = match stale.filter(|_| need != Need::Nothing) {
        // Boxed, so that the requests of a current node need no room for it.
        Some(stale) => Box::pin(answer_stale(&api, need, stale, request, next)).await.unwrap_or_else(respond),
        None => next.run(request).await,
    };
    let missing = before.into_iter().chain(gap()?).max_by_key(|missing| missing.through);
    set(response.headers_mut(), MISSING_HISTORY_HEADER, missing.map(|missing| missing.to_header()));
    set(response.headers_mut(), FILTERED_HEADER, filter.map(|filter| filter.to_header()));
    Ok(response)
}

async fn answer_stale(
    api: &Api,
    need: Need,
    stale: Stale,
    mut request: Request,
    next: Next,
) -> Result<Response, Failure> {
    let (shared, waits) = (&*api.shared, &api.recovery_waits);
    let uses_old_state = match need {
        Need::Nothing | Need::State | Need::History => true,
        Need::Orders => recovered(shared, waits).await.is_err(),
        Need::Keys => admits_keys(shared),
        Need::Stream => is_outage_short(shared),
        Need::Current => false,
    };
    if uses_old_state {
        let (parts, body) = request.into_parts();
        let response = next.clone().run(Request::from_parts(parts.clone(), body)).await;
        if need == Need::Orders && response.status().is_success() {
            return if_all_paid(response).await.ok_or_else(|| stale.into());
        } else if need == Need::Keys && matches!(response.status().as_u16(), 400 | 401) {
            // The account, the key or the asset may be newer than this node's state.
            return Err(stale.into());
        } else if !is_not_found(&response) {
            return Ok(response);
        } else if parts.method != Method::GET {
            return Err(stale.into());
        }
        request = Request::from_parts(parts, Body::empty());
    }
    recovered(shared, waits).await?;
    let mut response = next.run(request).await;
    response.extensions_mut().insert(Recovered);
    Ok(response)
}

fn is_not_found(response: &Response) -> bool {
    let grpc = response.headers().get("grpc-status").map(|code| tonic::Code::from_bytes(code.as_bytes()));
    response.status() == StatusCode::NOT_FOUND || grpc == Some(tonic::Code::NotFound)
}

async fn if_all_paid(response: Response) -> Option<Response> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Answer {
        Many(OrdersAnswer),
        One(OrderState),
    }
    let (parts, body) = response.into_parts();
    let bytes = axum::body::to_bytes(body, usize::MAX).await.ok()?;
    let is_paid = match serde_json::from_slice::<Answer>(&bytes).ok()? {
        Answer::Many(answer) => answer.orders.iter().all(|order| order.is_paid),
        Answer::One(order) => order.is_paid,
    };
    is_paid.then(|| Response::from_parts(parts, Body::from(bytes)))
}

fn set(headers: &mut HeaderMap, name: &'static str, text: Option<String>) {
    if let Some(value) = text.and_then(|text| HeaderValue::try_from(text).ok()) {
        headers.insert(name, value);
    }
}

/// The caller's scope, unless it has everybody, or the one account to which the query is limited.
fn filter_of(request: &Request) -> Option<Filter> {
    let scope = &request.extensions().get::<Caller>()?.scope;
    let filter = match scope {
        Scope::All => return None,
        Scope::Institution(code) => Filter::Institution(*code),
        Scope::Accounts(accounts) => Filter::Accounts(accounts.len()),
    };
    let pairs = Query::<Vec<(String, String)>>::try_from_uri(request.uri()).map(|query| query.0).unwrap_or_default();
    let is_own = pairs.iter().any(|(name, value)| name == "account" && scope.has_named(Some(value.as_str())));
    (!is_own).then_some(filter)
}
