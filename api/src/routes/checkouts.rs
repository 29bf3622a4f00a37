//! The outcomes of payment requests and checkouts.
//!
//! A status follows from one snapshot and the time of its block, never from the node's clock or from history. Block times only
//! increase, so every status but `open` is final.

use super::openapi::Problems;
use super::payment_requests::{LISTED_MAX, checkout_of, label_of, no_request};
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::families::checkout::{
    CHECKOUT, CHECKOUTS, Checkout, CheckoutList, CheckoutStatus, CheckoutsQuery,
};
use syndic_api_schema::offer::parse_id;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::checkouts::last_payment;
use syndic_service::state::top_k::TopK;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::instruction::PaymentId;
use syndic_types::request::RequestState;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{INSTRUCTIONS_MAX, TransactionId};

/// Returns the terms and the outcome of a checkout, or of any other payment request.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUT,
    tag = "requests",
    params(("request" = String, Path, description = "The request's id, or a transaction's id for its first request.")),
    responses((status = 200, description = "The terms and the outcome.", body = Checkout), Problems)
))]
pub(crate) async fn get_checkout(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<Checkout>, Failure> {
    let candidates: Vec<PaymentId> = match id.parse::<TransactionId>() {
        Ok(transaction) => {
            (0..u8::MAX).take(INSTRUCTIONS_MAX).map(|instruction| PaymentId { transaction, instruction }).collect()
        }
        Err(_) => vec![parse_id(&id).map_err(Failure::malformed)?],
    };
    api.await_current().await?;
    let read = move |api: &Api| -> Result<Checkout, Failure> {
        let snapshot = api.shared.store.snapshot()?;
        for id in candidates {
            let Some(StateValue::Request(state)) = snapshot.get(&StateKey::Request(id))? else { continue };
            let mut checkout = describe(api, &snapshot, id, &state)?;
            if !caller.scope.has(state.request.to) && !caller.scope.has_named(checkout.payer.as_deref()) {
                (checkout.payer, checkout.payment) = (None, None);
            } else if let (CheckoutStatus::Done, None, Some((by, at))) =
                (checkout.status, &checkout.payment, state.last)
            {
                checkout.payment = last_payment(api, id, by, at)?.map(|payment| payment.to_string());
            }
            return Ok(checkout);
        }
        Err(no_request())
    };
    api.long_read(read).await.map(Json)
}

/// Lists a payee's requests that can be paid once, with their outcomes.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUTS,
    tag = "requests",
    params(CheckoutsQuery),
    responses((status = 200, description = "Up to 1000 requests.", body = CheckoutList), Problems)
))]
pub(crate) async fn list_checkouts(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<CheckoutsQuery>,
) -> Result<Json<CheckoutList>, Failure> {
    let (payee, lifetime_min) = (query.account.0, query.lifetime_min.map_or(0, |least| least.0));
    let read = move |api: &Api| -> Result<CheckoutList, Failure> {
        let snapshot = api.shared.store.snapshot()?;
        let order =
            |(has_ended, id, state): &(bool, PaymentId, RequestState)| (*has_ended, Reverse(state.created), *id);
        let mut found = TopK::new(LISTED_MAX, order);
        for entry in snapshot.scan(StatePrefix::Requests, None)? {
            if let (StateKey::Request(id), StateValue::Request(state)) = entry?
                && state.request.to == payee
                && state.request.times == Some(1)
                && state.request.until.since(state.created) >= lifetime_min
            {
                let has_ended = CheckoutStatus::at(snapshot.head().timestamp, &state, None) != CheckoutStatus::Open;
                found.add((has_ended, id, *state));
            }
        }
        let listed = found.into_vec().into_iter().map(|(_, id, state)| describe(api, &snapshot, id, &state));
        let checkouts = listed.collect::<Result<Vec<_>, Failure>>()?;
        Ok(checkouts.into())
    };
    api.scan(read).await.map(Json)
}

fn describe(api: &Api, snapshot: &StateSnapshot<'_>, id: PaymentId, state: &RequestState) -> Result<Checkout, Failure> {
    let (offered, decimals) = (checkout_of(snapshot, id)?, api.decimals_of(state.request.asset).unwrap_or_default());
    let mut checkout = Checkout::at(snapshot.head().timestamp, id, state, offered.as_ref(), decimals);
    checkout.to_label = label_of(snapshot, state.request.to)?;
    checkout.link = api.access.config.public.as_ref().map(|public| format!("{}/checkout#pay={id}", public.url));
    Ok(checkout)
}
