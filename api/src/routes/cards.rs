//! Gift cards, and the gifts that can become cards.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::families::card::{CARD, CARDS, Card, CardPage, CardsQuery};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::cards;

/// Returns a gift card.
///
/// A card is identified by the public key of its secret, which the node never sees.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CARD,
    tag = "vouchers",
    params(("card" = String, Path, description = "The card's public key.")),
    responses((status = 200, description = "The card.", body = Card), Problems)
))]
pub(crate) async fn get_card(
    State(service): State<Arc<Service>>,
    Path(card): Path<String>,
) -> Result<Json<Card>, Failure> {
    cards::get_card(service, card).await.map(Json)
}

/// Lists the gift cards that a shop issued.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CARDS,
    tag = "vouchers",
    params(CardsQuery),
    responses((status = 200, description = "A page of cards.", body = CardPage), Problems)
))]
pub(crate) async fn list_cards(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<CardsQuery>,
) -> Result<Json<CardPage>, Failure> {
    cards::list_cards(service, query).await.map(Json)
}
