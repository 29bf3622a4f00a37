//! Offers: what can be had for what.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::{Path, State};
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::offer::{Offer, OfferList, OfferStatus, parse_id};
use syndic_api_schema::routes;
use syndic_node_core::process::clock;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::market::offers::{describe, has_redeemed_leg};
use syndic_service::state::top_k::TopK;
use syndic_storage::StatePrefix;
use syndic_types::instruction::PaymentId;
use syndic_types::offer::OfferState;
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
