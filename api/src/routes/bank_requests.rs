//! Requests to the bank: sign-ups, top-ups, pay-outs and recoveries. Personal fields go only to the bank's own staff.

mod checks;
mod outcome;
mod status;

use super::openapi::Problems;
use crate::access::allowances::Visitor;
use crate::access::caller::{Caller, forbidden};
use crate::query::Api;
use crate::query::ledger_view::LedgerView;
use crate::query::request_queue::Entry;
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::extract::State;
use axum::{Extension, Json};
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::bank::{
    BANK_REQUEST, BANK_REQUESTS, BankRequest, BankRequestPage, BankRequestsQuery, SignedBankRequest,
};
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::process::clock;
use syndic_types::hash::Digest;
use syndic_types::instruction::Actor;
use tokio::time::Instant;

const PAGE_LENGTH: usize = 100;

/// Sends a request to the bank that runs this node.
///
/// The request waits at this node, off the chain. Sending the same signed request again is safe, and returns its status.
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
    let store = move |api: &Api| {
        let (verified, now) = (checks::verify(api.shared.chain, &signed)?, clock::now());
        let known = api.bank_requests.get(&verified.id, now)?;
        let view = LedgerView::of(api)?;
        if let Some(known) = known {
            return status::describe(api, &view, &known, now)?.ok_or_else(unknown_outcome);
        }
        let request = checks::admit(api, verified, now)?;
        if let Some(Extension(Visitor(name))) = &visitor {
            let limits = &api.access.allowances;
            let limit = if request.holder().is_some() { &limits.account_requests } else { &limits.sign_ups };
            limit.take(name, Instant::now())?;
        }
        let stored = api.bank_requests.add(request, signed, |earlier| status::is_open(&view, earlier, now))?;
        status::describe(api, &view, &stored, now)?.ok_or_else(unknown_outcome)
    };
    api.long_read(store).await.map(Json)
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
    let read = move |api: &Api| {
        let now = clock::now();
        let missing = || Failure::not_found("request not found: it does not exist, or its retention period has passed");
        let entry = api.bank_requests.get(&id, now)?.ok_or_else(missing)?;
        status::describe(api, &LedgerView::of(api)?, &entry, now)?.ok_or_else(unknown_outcome)
    };
    api.long_read(read).await.map(Json)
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
    responses((status = 200, description = "A page of requests.", body = BankRequestPage), Problems)
))]
pub(crate) async fn list_bank_requests(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<BankRequestsQuery>,
) -> Result<Json<BankRequestPage>, Failure> {
    let is_staff = caller.scope.covers(Actor::Institution(api.access.bank(&api.shared)?));
    match &query.account {
        Some(account) => caller.scope.check(Actor::Account(account.0))?,
        None if is_staff => {}
        None => return Err(forbidden("`account` must name an account in the scope of this credential")),
    }
    let bad_cursor = || Failure::malformed("after: expected the `next` of a page").with_field("after");
    let after = query.after.as_deref().map(|text| read_cursor(text).ok_or_else(bad_cursor)).transpose()?;
    api.scan(move |api| page(api, &query, after, is_staff)).await.map(Json)
}

fn unknown_outcome() -> Failure {
    Failure::new(ProblemKind::NotReady, "the bank has decided this request, but this node cannot read the transaction")
        .with_hint("do not send a new request before you have checked the account's history")
}

/// A request's place in the list: when it was received, and its id.
type Place = (u64, Digest);

fn place_of(entry: &Entry) -> Place {
    (entry.received.0, entry.id.0)
}

fn read_cursor(text: &str) -> Option<Place> {
    let (received, id) = text.split_once('.')?;
    Some((received.parse().ok()?, id.parse().ok()?))
}

fn page(
    api: &Api,
    query: &BankRequestsQuery,
    after: Option<Place>,
    is_staff: bool,
) -> Result<BankRequestPage, Failure> {
    let now = clock::now();
    let mut entries = api.bank_requests.all(now)?;
    entries.retain(|entry| {
        after.is_none_or(|after| place_of(entry) < after)
            && (query.account.is_none() || query.account == entry.content.account)
            && (is_staff || entry.holder().is_some())
    });
    entries.sort_unstable_by_key(|entry| Reverse(place_of(entry)));
    let (view, mut requests) = (LedgerView::of(api)?, Vec::<BankRequest>::new());
    for entry in &entries {
        if query.open == Some(true) && !status::is_open(&view, entry, now)? {
            continue;
        }
        if requests.len() == PAGE_LENGTH {
            let next = requests.last().map(|last| format!("{}.{}", last.received, last.id.0));
            return Ok(BankRequestPage { requests, next });
        }
        let Some(mut request) = status::describe(api, &view, entry, now)? else { continue };
        if is_staff {
            let content = entry.content.clone();
            (request.name, request.contact, request.note) = (content.name, content.contact, content.note);
        }
        requests.push(request);
    }
    Ok(BankRequestPage { requests, next: None })
}
