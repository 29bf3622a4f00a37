//! Customer checks and sealing keys.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::kyc::{KYC, Kyc, KycQuery};
use syndic_api_schema::families::sealed::{SEALING_KEYS, SealingKeyList};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::kyc;
use syndic_service::failure::Failure;

/// Returns an account's customer check, and its holder's consents.
///
/// The credential of an account that a consent names may read it too, and sees only that consent.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = KYC,
    tag = "accounts",
    params(KycQuery),
    responses((status = 200, description = "The check.", body = Kyc), Problems)
))]
pub(crate) async fn get_kyc(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<KycQuery>,
) -> Result<Json<Kyc>, Failure> {
    kyc::get_kyc(service, caller, query).await.map(Json)
}

/// Lists the keys to which payment details and customer documents are sealed.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SEALING_KEYS,
    tag = "accounts",
    responses((status = 200, description = "The keys.", body = SealingKeyList), Problems)
))]
pub(crate) async fn list_sealing_keys(State(service): State<Arc<Service>>) -> Result<Json<SealingKeyList>, Failure> {
    kyc::list_sealing_keys(service).await.map(Json)
}
