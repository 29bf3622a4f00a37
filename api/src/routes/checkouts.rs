//! The outcomes of payment requests and checkouts.
//!
//! A status follows from one snapshot and the time of its block, never from the node's clock or from history. Block times only
//! increase, so every status but `open` is final.

use super::openapi::Problems;
use super::payment_requests::{LISTED_MAX, checkout_of, label_of, no_request};
use crate::access::caller::Caller;
use crate::query::Api;
use crate::query::content::BatchReader;
use crate::query::outcome::postings_of;
use crate::query::top_k::TopK;
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::families::checkout::{
    CHECKOUT, CHECKOUTS, Checkout, CheckoutList, CheckoutStatus, CheckoutsQuery,
};
use syndic_api_schema::offer::parse_id;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::families::declared::Referenced;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Place;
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

/// The last payment of a request that stores only its payer and time; none if this node lacks the transaction.
fn last_payment(api: &Api, id: PaymentId, by: AccountId, at: Timestamp) -> Result<Option<PaymentId>, Failure> {
    let heights = api.heights_kept()?;
    let height = api.first_height_from(at, &heights)?;
    if !heights.contains(&height) {
        return Ok(None);
    }
    let (mut block, mut batches) = (None, BatchReader::new(api));
    let pays =
        |each: &Instruction| each.purpose().is_some_and(|purpose| purpose.referenced == Some(Referenced::Request(id)));
    for receipt in api.executed_after(&mut block, height)?.receipts.iter().rev() {
        // By postings, because a direct credit can name a request and fail.
        for posting in postings_of(receipt).iter().rev().filter(|posting| posting.place == Place::Account(by)) {
            let (transaction, instruction) = (receipt.transaction, posting.instruction);
            if batches.instructions(&transaction).and_then(|all| all.get(usize::from(instruction))).is_some_and(pays) {
                return Ok(Some(PaymentId { transaction, instruction }));
            }
        }
    }
    Ok(None)
}
