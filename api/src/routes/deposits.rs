//! Deposits, and the sealed lines of direct payments.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::families::direct::views::{
    DEPOSIT, DEPOSIT_ADDRESS, DEPOSITS, DIRECT, DIRECT_RECALLS, DepositAddress, DepositAddressQuery, DepositPage,
    DepositStatus, DepositsQuery, DirectInstructions,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::deposits;
use syndic_service::failure::Failure;

/// Returns the account and the keys for a deposit.
///
/// To pay a customer in a bank's own books, transfer to this account, and seal the payee to these keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DEPOSIT_ADDRESS,
    tag = "settlement",
    params(DepositAddressQuery),
    responses((status = 200, description = "The account and the keys.", body = DepositAddress), Problems)
))]
pub(crate) async fn get_deposit_address(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<DepositAddressQuery>,
) -> Result<Json<DepositAddress>, Failure> {
    deposits::get_deposit_address(service, caller, query).await.map(Json)
}

/// Returns a deposit.
///
/// Like a payment request, it can be read by anybody who knows its id. It does not name the customer.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DEPOSIT,
    tag = "settlement",
    params(("deposit" = String, Path, description = "The id of its transfer, claim or message; or its UETR.")),
    responses((status = 200, description = "The deposit.", body = DepositStatus), Problems)
))]
pub(crate) async fn get_deposit(
    State(service): State<Arc<Service>>,
    Path(deposit): Path<String>,
) -> Result<Json<DepositStatus>, Failure> {
    deposits::get_deposit(service, deposit).await.map(Json)
}

/// Lists a bank's open deposits.
///
/// A credential sees those whose payer or settlement account it may see.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DEPOSITS,
    tag = "settlement",
    params(DepositsQuery),
    responses((status = 200, description = "A page of open deposits.", body = DepositPage), Problems)
))]
pub(crate) async fn list_deposits(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<DepositsQuery>,
) -> Result<Json<DepositPage>, Failure> {
    deposits::list_deposits(service, caller, query).await.map(Json)
}

/// Returns the direct payments of an applied transaction.
///
/// A bank reads the sealed lines here, because it may not see the other instructions of a payer's transaction. A payee
/// reads those that it opens with its account's key.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DIRECT,
    tag = "settlement",
    params(("id" = String, Path, description = "The transaction id.")),
    responses((status = 200, description = "The instructions.", body = DirectInstructions), Problems)
))]
pub(crate) async fn get_direct_instructions(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<DirectInstructions>, Failure> {
    deposits::get_direct_instructions(service, caller, id).await.map(Json)
}

/// Returns the recalls of a direct credit, oldest first. Their sealed lines have the payer's reason in words.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DIRECT_RECALLS,
    tag = "settlement",
    params(("id" = String, Path, description = "The credit, as `TRANSACTION:INDEX`.")),
    responses((status = 200, description = "The instructions.", body = DirectInstructions), Problems)
))]
pub(crate) async fn get_direct_recalls(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<DirectInstructions>, Failure> {
    deposits::get_direct_recalls(service, caller, id).await.map(Json)
}
