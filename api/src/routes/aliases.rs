//! Aliases: those of an owner, and the owners of some.

use super::openapi::Problems;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::alias::{
    ALIASES, ALIASES_QUERY, AliasOwners, AliasOwnersQuery, Aliases, AliasesQuery,
};
use syndic_service::Service;
use syndic_service::banks::aliases;
use syndic_service::failure::Failure;

/// Lists the aliases of an account or institution, oldest first.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ALIASES,
    tag = "accounts",
    params(AliasesQuery),
    responses((status = 200, description = "The aliases.", body = Aliases), Problems)
))]
pub(crate) async fn list_aliases(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<AliasesQuery>,
) -> Result<Json<Aliases>, Failure> {
    aliases::list_aliases(service, query).await.map(Json)
}

/// Resolves BICs, IBANs and domestic account numbers. An account that a bank's IBAN pattern names may be on another ledger.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = ALIASES_QUERY,
    tag = "accounts",
    request_body = Aliases,
    responses((status = 200, description = "The owners of each alias.", body = AliasOwners), Problems)
))]
pub(crate) async fn query_aliases(
    State(service): State<Arc<Service>>,
    JsonBody(request): JsonBody<Aliases>,
) -> Result<Json<AliasOwners>, Failure> {
    aliases::query_aliases(service, request).await.map(Json)
}

/// Does the same as `POST /v1/aliases/query`, as a read that a payer can sign at the public listener. If a bank resolves its own
/// IBANs and has several patterns, this route gives each IBAN an id of its own, where `POST` gives the number that they share.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ALIASES_QUERY,
    tag = "accounts",
    params(AliasOwnersQuery),
    responses((status = 200, description = "The owners of each alias.", body = AliasOwners), Problems)
))]
pub(crate) async fn resolve_aliases(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<AliasOwnersQuery>,
) -> Result<Json<AliasOwners>, Failure> {
    aliases::resolve_aliases(service, query).await.map(Json)
}
