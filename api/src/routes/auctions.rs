//! Auctions: what goes to whoever bids most.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::auction::{Auction, AuctionList};
use syndic_api_schema::offer::parse_id;
use syndic_api_schema::routes;
use syndic_node_core::process::clock;
use syndic_service::failure::Failure;
use syndic_service::market::auctions::describe;
use syndic_service::state::top_k::TopK;
use syndic_storage::StatePrefix;
use syndic_types::auction::AuctionState;
use syndic_types::instruction::PaymentId;
use syndic_types::state::{StateKey, StateValue};

/// The most auctions of an answer.
const LISTED_MAX: usize = 1_000;

/// Lists the auctions that accept bids or reveals.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::AUCTIONS,
    tag = "auctions",
    responses((status = 200, description = "Up to 1000 open auctions, earliest end first.", body = AuctionList), Problems)
))]
pub(crate) async fn list_auctions(State(api): State<Arc<Api>>) -> Result<Json<AuctionList>, Failure> {
    let read = |api: &Api| {
        let (snapshot, now) = (api.shared.store.snapshot()?, clock::now());
        let mut found = TopK::new(LISTED_MAX, |(id, state): &(PaymentId, AuctionState)| (state.end(), *id));
        for entry in snapshot.scan(StatePrefix::Auctions, None)? {
            if let (StateKey::Auction(id), StateValue::Auction(state)) = entry?
                && !state.is_settled
                && now < state.end()
            {
                found.add((id, *state));
            }
        }
        let listed = found.into_vec();
        Ok(AuctionList { auctions: listed.iter().map(|(id, state)| describe(&api.shared, id, state)).collect() })
    };
    api.scan(read).await.map(Json)
}

/// Returns an auction.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::AUCTION,
    tag = "auctions",
    params(("auction" = String, Path, description = "The id, as `transaction:instruction-index`.")),
    responses((status = 200, description = "The auction.", body = Auction), Problems)
))]
pub(crate) async fn get_auction(State(api): State<Arc<Api>>, Path(id): Path<String>) -> Result<Json<Auction>, Failure> {
    let id = parse_id(&id).map_err(Failure::malformed)?;
    let read = move |api: &Api| match api.shared.store.state(&StateKey::Auction(id))? {
        Some(StateValue::Auction(state)) => Ok(describe(&api.shared, &id, &state)),
        _ => Err(Failure::not_found(
            "auction not found: it does not exist, or it ended and its retention period has passed",
        )),
    };
    api.long_read(read).await.map(Json)
}
