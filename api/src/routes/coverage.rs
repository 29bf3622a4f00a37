//! The headers that say what an answer leaves out: history that this node lacks, and data outside the caller's scope.
//!
//! They are set here for all HTTP routes and gRPC methods, so that no handler can forget them.

use crate::access::caller::{Caller, Scope};
use crate::access::enforce::Rules;
use crate::access::policy::{Data, Right, Rule};
use crate::query::history::missing_history;
use crate::server::error::Failure;
use axum::extract::{MatchedPath, Query, Request, State};
use axum::http::HeaderValue;
use axum::middleware::Next;
use axum::response::Response;
use std::sync::Arc;
use syndic_api_schema::coverage::{FILTERED_HEADER, Filter, MISSING_HISTORY_HEADER};
use syndic_api_schema::routes;
use syndic_node_core::context::NodeContext;

/// Adds the headers to the answer of an admitted read.
pub(crate) async fn describe(
    State((shared, rules)): State<(Arc<NodeContext>, Rules)>,
    request: Request,
    next: Next,
) -> Result<Response, Failure> {
    let route = request.extensions().get::<MatchedPath>().cloned();
    let route = route.as_ref().map(MatchedPath::as_str).filter(|route| *route != routes::STATUS);
    // Submissions, probes and the status do not depend on the history, and must work when it cannot be read.
    let Some(Rule(Right::Read | Right::Audit, data, _)) = route.and_then(|route| rules(request.method(), route)) else {
        return Ok(next.run(request).await);
    };
    let filter = filter_of(&request).filter(|_| data == Data::Scoped);
    // The bound may move in either direction while the handler reads, and the larger gap is the true one.
    let before = missing_history(&shared.store)?;
    let mut response = next.run(request).await;
    let missing = before.into_iter().chain(missing_history(&shared.store)?).max_by_key(|missing| missing.through);
    let headers = [
        (MISSING_HISTORY_HEADER, missing.map(|missing| missing.to_header())),
        (FILTERED_HEADER, filter.map(|filter| filter.to_header())),
    ];
    for (name, text) in headers {
        if let Some(value) = text.and_then(|text| HeaderValue::try_from(text).ok()) {
            response.headers_mut().insert(name, value);
        }
    }
    Ok(response)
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
