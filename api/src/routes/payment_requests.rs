//! Payment requests: who asks whom for what.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::families::checkout::CheckoutStatus;
use syndic_api_schema::number::Whole;
use syndic_api_schema::offer::{id_text, parse_id};
use syndic_api_schema::request::{PaymentRequest, RequestList, RequestStatus, RequestsQuery};
use syndic_api_schema::routes;
use syndic_service::access::caller::Caller;
use syndic_service::failure::{Failure, parsed};
use syndic_service::objects::checkouts::{LISTED_MAX, checkout_of, label_of, no_request};
use syndic_service::state::top_k::TopK;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;
use syndic_types::request::RequestState;
use syndic_types::state::{StateKey, StateValue};

/// Lists the open payment requests from or to an account.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::REQUESTS,
    tag = "requests",
    params(RequestsQuery),
    responses((status = 200, description = "Up to 1000 open payment requests, newest first.", body = RequestList), Problems)
))]
pub(crate) async fn list_requests(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<RequestsQuery>,
) -> Result<Json<RequestList>, Failure> {
    let account: AccountId = parsed("account", &query.account)?;
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let newest = |(id, state): &(PaymentId, RequestState)| (Reverse(state.created), *id);
        let mut found = TopK::new(LISTED_MAX, newest);
        for entry in snapshot.scan(StatePrefix::Requests, None)? {
            if let (StateKey::Request(id), StateValue::Request(state)) = entry?
                && (state.request.to == account || state.request.from == Some(account))
                && status_of(&snapshot, &state) == RequestStatus::Open
                && checkout_of(&snapshot, id)?.is_none_or(|own| own.kind.is_payment())
            {
                found.add((id, *state));
            }
        }
        let listed = found.into_vec();
        let requests = listed.iter().map(|(id, state)| describe(api, &snapshot, id, state));
        Ok(RequestList { requests: requests.collect::<Result<_, Failure>>()? })
    };
    api.scan(read).await.map(Json)
}

/// Returns a payment request.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::REQUEST,
    tag = "requests",
    params(("request" = String, Path, description = "The id, as `transaction:instruction-index`.")),
    responses((status = 200, description = "The request.", body = PaymentRequest), Problems)
))]
pub(crate) async fn get_request(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<PaymentRequest>, Failure> {
    let id = parse_id(&id).map_err(Failure::malformed)?;
    let read = move |api: &Api| -> Result<PaymentRequest, Failure> {
        let snapshot = api.shared.store.snapshot()?;
        let Some(StateValue::Request(state)) = snapshot.get(&StateKey::Request(id))? else { return Err(no_request()) };
        let mut request = describe(api, &snapshot, &id, &state)?;
        let Some(offered) = checkout_of(&snapshot, id)? else { return Ok(request) };
        if !offered.kind.is_payment() {
            return Err(Failure::not_found("this request asks for a hold or a mandate, not for a payment").with_hint(
                "read it with `syndic request outcome` or at /v1/checkouts, and accept it with `syndic request accept`",
            ));
        }
        if !caller.scope.has(state.request.to) && !caller.scope.has_named(request.paid_by.as_deref()) {
            request.paid_by = None;
        }
        Ok(request)
    };
    api.long_read(read).await.map(Json)
}

fn status_of(snapshot: &StateSnapshot<'_>, state: &RequestState) -> RequestStatus {
    match CheckoutStatus::at(snapshot.head().timestamp, state, None) {
        CheckoutStatus::Open => RequestStatus::Open,
        CheckoutStatus::Done => RequestStatus::Paid,
        _ => RequestStatus::Over,
    }
}

fn describe(
    api: &Api,
    snapshot: &StateSnapshot<'_>,
    id: &PaymentId,
    state: &RequestState,
) -> Result<PaymentRequest, Failure> {
    let request = &state.request;
    let not_empty = |text: String| Some(text).filter(|text| !text.is_empty());
    Ok(PaymentRequest {
        request: id_text(id),
        status: status_of(snapshot, state),
        to: request.to.to_string(),
        to_label: label_of(snapshot, request.to)?,
        asset: request.asset.to_string(),
        decimals: api.decimals_of(request.asset).unwrap_or_default(),
        amount: request.amount.map(|amount| Whole(amount.get())),
        from: request.from.map(|from| from.to_string()),
        times: request.times,
        paid: state.paid,
        paid_by: state.last.map(|(by, _)| by.to_string()),
        paid_at: state.last.map(|(_, at)| Whole(at.get())),
        until: Whole(request.until.get()),
        reference: not_empty(request.reference.to_string()),
        note: not_empty(request.note.to_string()),
    })
}
