//! Requests to the bank: sign-ups, top-ups, pay-outs and recoveries. Personal fields go only to the bank's own staff.

use super::openapi::Problems;
use crate::access::allowances::Visitor;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::extract::State;
use axum::http::HeaderValue;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use std::sync::Arc;
use syndic_api_schema::bank::{BANK_REQUEST, BANK_REQUESTS, BankRequest, BankRequestsQuery, SignedBankRequest};
use syndic_api_schema::bank::{BankRequestStatus, reference_of};
use syndic_api_schema::bank_records::{MarkedRequestPage, PARTIAL_HEADER, REQUEST_BY_REFERENCE};
use syndic_api_schema::problem::ProblemKind;
use syndic_bank_store::{PAGE_LENGTH, Store};
use syndic_node_core::process::clock;
use syndic_service::access::caller::Caller;
use syndic_service::cases::checks;
use syndic_service::cases::follow;
use syndic_service::cases::listing::{check_staff, is_staff};
use syndic_service::cases::requests;
use syndic_service::failure::{Failure, parsed};
use syndic_service::state::ledger_view::LedgerView;
use syndic_types::hash::Digest;
use tokio::time::Instant;

/// Sends a request to the bank that runs this node.
///
/// The request waits in the bank store, off the chain. Sending the same signed request again is safe, and returns its status.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = BANK_REQUESTS,
    tag = "bank",
    request_body = SignedBankRequest,
    responses((status = 200, description = "The request is stored.", body = BankRequest), Problems)
))]
pub(crate) async fn send_bank_request(
    State(api): State<Arc<Api>>,
    visitor: Option<Extension<Visitor>>,
    JsonBody(signed): JsonBody<SignedBankRequest>,
) -> Result<Json<BankRequest>, Failure> {
    let send = move |api: &Api, store: &Store| {
        let (verified, now) = (checks::verify(api.shared.chain, &signed)?, clock::now());
        let reference = reference_of(&verified.id);
        if store.read(|session| session.request(&reference))?.is_some() {
            return find(api, &reference, false);
        }
        let request = checks::admit(api, verified, now)?;
        if let Some(Extension(Visitor(name))) = &visitor {
            let limits = &api.access.allowances;
            let limit = if request.holder().is_some() { &limits.account_requests } else { &limits.sign_ups };
            limit.take(name, Instant::now())?;
        }
        follow::add_request(api, &request.into_row(signed)?)?;
        find(api, &reference, false)
    };
    api.with_bank_store(send).await.map(Json)
}

/// Returns a request to the bank, without its personal fields.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BANK_REQUEST,
    tag = "bank",
    params(("request" = String, Path, description = "The request's id.")),
    responses((status = 200, description = "The request.", body = BankRequest), Problems)
))]
pub(crate) async fn get_bank_request(
    State(api): State<Arc<Api>>,
    Segment(id): Segment,
) -> Result<Json<BankRequest>, Failure> {
    let id: Digest = parsed("request", &id)?;
    api.with_bank_store(move |api, _| find(api, &reference_of(&id), false)).await.map(Json)
}

/// Returns a request with its personal fields, by its reference on the ledger.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = REQUEST_BY_REFERENCE,
    tag = "bank",
    params(("reference" = String, Path, description = "The request's reference.")),
    responses((status = 200, description = "The request.", body = BankRequest), Problems)
))]
pub(crate) async fn find_bank_request(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(reference): Segment,
) -> Result<Json<BankRequest>, Failure> {
    check_staff(&api, &caller)?;
    api.with_bank_store(move |api, _| find(api, &reference, true)).await.map(Json)
}

/// Lists the requests to the bank.
///
/// A caller whose scope has the whole bank sees all, with their personal fields. Any other sees those that the keys of one
/// of its accounts have sent.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BANK_REQUESTS,
    tag = "bank",
    params(BankRequestsQuery),
    responses((status = 200, description = "A page of requests.", body = MarkedRequestPage), Problems)
))]
pub(crate) async fn list_bank_requests(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<BankRequestsQuery>,
) -> Result<Response, Failure> {
    let is_staff = is_staff(&api, &caller, query.account.as_ref())?;
    let bad_cursor = || Failure::malformed("after: expected the `next` of a page").with_field("after");
    let after = query.after.as_deref().map(|text| read_cursor(text).ok_or_else(bad_cursor)).transpose()?;
    api.with_bank_store(move |api, _| page(api, &query, after, is_staff)).await.map(marked)
}

/// An answer that repeats its field `partial` as a header.
pub(super) fn marked(answer: impl serde::Serialize) -> Response {
    let answer = serde_json::json!(answer);
    let reason = answer.get("partial").and_then(|reason| HeaderValue::try_from(reason.as_str()?).ok());
    (reason.map(|reason| [(PARTIAL_HEADER, reason)]), Json(answer)).into_response()
}

fn find(api: &Api, reference: &str, is_for_staff: bool) -> Result<BankRequest, Failure> {
    let Some(row) = api.bank_store.read(|session| requests::named(session, reference))? else {
        let reason = api.unshared_records()?;
        let is_moving = api.bank_store.is_shared() && Store::found_in(&api.shared.data).is_some();
        let kind =
            if is_moving || api.bank_store.doubt()?.is_some() { ProblemKind::NotReady } else { ProblemKind::NotFound };
        let reason = reason.as_deref().unwrap_or("it does not exist, or its retention period has passed");
        return Err(Failure::new(kind, format!("request not found: {reason}")));
    };
    requests::describe(api, &LedgerView::of(api)?, &row, is_for_staff)?.ok_or_else(|| {
        Failure::new(
            ProblemKind::NotReady,
            "the bank has decided this request, but this node cannot read the transaction",
        )
        .with_hint("do not send a new request before you have checked the account's history")
    })
}

fn read_cursor(text: &str) -> Option<String> {
    let (received, id) = text.split_once('.')?;
    Some(format!("{:020}.{}", received.parse::<u64>().ok()?, id.parse::<Digest>().ok()?))
}

fn page(
    api: &Api,
    query: &BankRequestsQuery,
    mut after: Option<String>,
    is_staff: bool,
) -> Result<MarkedRequestPage, Failure> {
    let (view, account) = (LedgerView::of(api)?, query.account.as_ref().map(|account| account.0.to_string()));
    let open_at = (query.open == Some(true)).then(|| clock::now().get());
    let mut page = MarkedRequestPage { requests: Vec::new(), next: None, partial: api.unshared_records()? };
    loop {
        let (rows, next) =
            api.bank_store.read(|session| session.requests(account.as_deref(), open_at, after.as_deref()))?;
        for row in rows.iter().filter(|row| is_staff || row.sender == row.account) {
            let Some(request) = requests::describe(api, &view, row, is_staff)? else {
                let reason = "this node lacks the transactions that decided some requests, and leaves those out";
                page.partial = page.partial.or(open_at.is_none().then(|| reason.to_owned()));
                continue;
            };
            let is_open = matches!(request.status, BankRequestStatus::Pending | BankRequestStatus::AwaitingApproval);
            if (open_at.is_some() && !is_open) || (account.is_some() && request.is_new_account) {
                continue;
            }
            if page.requests.len() == PAGE_LENGTH {
                // The cursor names a request that the caller has seen, because an id lets anyone read its request.
                page.next = page.requests.last().map(|last| format!("{}.{}", last.received, last.id.0));
                return Ok(page);
            }
            page.requests.push(request);
        }
        if next.is_none() {
            return Ok(page);
        }
        after = next;
    }
}
