//! Offers: what can be had for what.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::{Path, State};
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::offer::{Leg, Offer, OfferList, OfferStatus, id_text, parse_id};
use syndic_api_schema::routes;
use syndic_node_core::process::clock;
use syndic_service::access::caller::Caller;
use syndic_service::banks::quotes::policy_of;
use syndic_service::failure::Failure;
use syndic_service::state::top_k::TopK;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::offer::{self, OfferState};
use syndic_types::state::{StateKey, StateValue};

/// The most offers of an answer.
const LISTED_MAX: usize = 1_000;

/// Lists the open offers.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::OFFERS,
    tag = "offers",
    responses((status = 200, description = "Up to 1000 open offers, newest first.", body = OfferList), Problems)
))]
pub(crate) async fn list_offers(State(api): State<Arc<Api>>, caller: Caller) -> Result<Json<OfferList>, Failure> {
    let read = move |api: &Api| {
        let (snapshot, now) = (api.shared.store.snapshot()?, clock::now());
        let newest = |(id, state): &(PaymentId, OfferState)| (Reverse(state.created), *id);
        let mut found = TopK::new(LISTED_MAX, newest);
        for entry in snapshot.scan(StatePrefix::Offers, None)? {
            if let (StateKey::Offer(id), StateValue::Offer(state)) = entry?
                && !state.left.is_empty()
                && now < state.offer.until
                && state.offer.to.is_none_or(|to| caller.scope.has(to) || caller.scope.has(state.offer.from))
                && !has_redeemed_leg(&snapshot, &state)?
            {
                found.add((id, *state));
            }
        }
        Ok(OfferList { offers: found.into_vec().iter().map(|(id, state)| describe(id, state)).collect() })
    };
    api.scan(read).await.map(Json)
}

/// Returns an offer.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::OFFER,
    tag = "offers",
    params(("offer" = String, Path, description = "The id, as `transaction:instruction-index`.")),
    responses((status = 200, description = "The offer.", body = Offer), Problems)
))]
pub(crate) async fn get_offer(State(api): State<Arc<Api>>, Path(id): Path<String>) -> Result<Json<Offer>, Failure> {
    let id = parse_id(&id).map_err(Failure::malformed)?;
    let read = move |api: &Api| match api.shared.store.state(&StateKey::Offer(id))? {
        Some(StateValue::Offer(state)) => {
            let mut offer = describe(&id, &state);
            if offer.status == OfferStatus::Open && has_redeemed_leg(&api.shared.store.snapshot()?, &state)? {
                offer.status = OfferStatus::Over;
            }
            Ok(offer)
        }
        _ => Err(Failure::not_found(
            "offer not found: it does not exist, or it ended and its retention period has passed",
        )),
    };
    api.long_read(read).await.map(Json)
}

/// Whether it gives or wants a security that was redeemed, so that it can never be taken.
fn has_redeemed_leg(snapshot: &StateSnapshot<'_>, state: &OfferState) -> Result<bool, Failure> {
    for leg in state.offer.give.iter().chain(&state.offer.want) {
        if policy_of(snapshot, leg.asset)?.is_some_and(|policy| policy.is_redeemed) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn describe(id: &PaymentId, state: &OfferState) -> Offer {
    let leg = |leg: &offer::Leg, amount: Amount| Leg { asset: leg.asset.to_string(), amount: Whole(amount.get()) };
    let legs = |legs: &[offer::Leg]| legs.iter().map(|each| leg(each, each.amount)).collect();
    let offer::Offer { from, give, want, to, is_divisible, until, note } = &state.offer;
    Offer {
        offer: id_text(id),
        status: match (state.left.is_empty(), state.taken) {
            (true, Some(_)) => OfferStatus::Taken,
            (true, None) => OfferStatus::Over,
            (false, _) if clock::now() >= *until => OfferStatus::Over,
            (false, _) => OfferStatus::Open,
        },
        from: from.to_string(),
        to: to.map(|to| to.to_string()),
        give: legs(give),
        want: legs(want),
        left: give.iter().zip(&state.left).map(|(each, left)| leg(each, *left)).collect(),
        is_divisible: *is_divisible,
        until: Whole(until.get()),
        note: Some(note.to_string()).filter(|note| !note.is_empty()),
        taken_by: state.taken.map(|(by, _)| by.to_string()),
    }
}
