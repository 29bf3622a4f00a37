//! What else can sign for an account, now or soon: restricted keys, and a pending key recovery.

use super::openapi::Problems;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::key_recovery::{KEY_RECOVERY, KeyRecovery};
use syndic_api_schema::families::restricted_key::{RESTRICTED_KEYS, RestrictedKeyPage, RestrictedKeysQuery};
use syndic_api_schema::families::rights::{
    RECOVERY_PROGRESS, RECOVERY_TERMS, RecoveryProgress, RecoveryQuery, RecoveryTerms,
};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::account_keys;

/// Lists the restricted keys that can sign for an account or institution.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RESTRICTED_KEYS,
    tag = "accounts",
    params(RestrictedKeysQuery),
    responses((status = 200, description = "A page of restricted keys.", body = RestrictedKeyPage), Problems)
))]
pub(crate) async fn list_restricted_keys(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<RestrictedKeysQuery>,
) -> Result<Json<RestrictedKeyPage>, Failure> {
    account_keys::list_restricted_keys(service, query).await.map(Json)
}

/// Returns the pending key recovery of an account, or 404 if there is none.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = KEY_RECOVERY,
    tag = "accounts",
    params(("account" = String, Path, description = "The account.")),
    responses((status = 200, description = "The key recovery.", body = KeyRecovery), Problems)
))]
pub(crate) async fn get_key_recovery(
    State(service): State<Arc<Service>>,
    Segment(account): Segment,
) -> Result<Json<KeyRecovery>, Failure> {
    account_keys::get_key_recovery(service, account).await.map(Json)
}

/// Returns whether an account's holder has consented to recoveries, and how its last recovery stands.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECOVERY_TERMS,
    tag = "accounts",
    params(("account" = String, Path, description = "The account.")),
    responses((status = 200, description = "The consent and the recovery.", body = RecoveryTerms), Problems)
))]
pub(crate) async fn get_recovery_terms(
    State(service): State<Arc<Service>>,
    Segment(account): Segment,
) -> Result<Json<RecoveryTerms>, Failure> {
    account_keys::get_recovery_terms(service, account).await.map(Json)
}

/// Returns how an account's last key recovery stands, to a caller who knows one of its new keys.
///
/// Any other key, and an unknown account, get the same 404.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECOVERY_PROGRESS,
    tag = "accounts",
    params(RecoveryQuery),
    responses((status = 200, description = "The recovery.", body = RecoveryProgress), Problems)
))]
pub(crate) async fn get_recovery_progress(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<RecoveryQuery>,
) -> Result<Json<RecoveryProgress>, Failure> {
    account_keys::get_recovery_progress(service, query).await.map(Json)
}
