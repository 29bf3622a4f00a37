//! Finding a wallet's accounts and its open reservations.

use super::openapi::Problems;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::wallet::{AllReservationsQuery, RESERVATIONS, ReservationPage, WALLET, Wallet};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::wallets;

/// Finds the accounts of a wallet's key.
///
/// These are the accounts that gift claims opened for this one key, so a wallet can be restored from its key alone. An
/// account whose number an institution chose is not found, nor is one that was opened for other keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = WALLET,
    tag = "accounts",
    params(("key" = String, Path, description = "The public key.")),
    responses((status = 200, description = "The accounts, if any.", body = Wallet), Problems)
))]
pub(crate) async fn get_wallet(
    State(service): State<Arc<Service>>,
    Segment(key): Segment,
) -> Result<Json<Wallet>, Failure> {
    wallets::get_wallet(service, key).await.map(Json)
}

/// Lists an account's open gifts, offers, auctions, presented vouchers, holds and other reservations.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RESERVATIONS,
    tag = "accounts",
    params(AllReservationsQuery),
    responses((status = 200, description = "A page of reservations.", body = ReservationPage), Problems)
))]
pub(crate) async fn list_reservations(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<AllReservationsQuery>,
) -> Result<Json<ReservationPage>, Failure> {
    wallets::list_reservations(service, query).await.map(Json)
}
