//! Authority that outlives a signature: an account's standing consents, and the successors of removed institutions.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::authority::{CONSENTS, ConsentPage, ConsentsQuery, SUCCESSORS, Successors};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::authority;

/// Lists the mandates, standing orders and ordinary quotes that let others debit an account.
///
/// These are what `authority-suspend` covers. All quotes are read through, so a page can be empty although more follow.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CONSENTS,
    tag = "accounts",
    params(ConsentsQuery),
    responses((status = 200, description = "A page of consents.", body = ConsentPage), Problems)
))]
pub(crate) async fn list_consents(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<ConsentsQuery>,
) -> Result<Json<ConsentPage>, Failure> {
    authority::list_consents(service, query).await.map(Json)
}

/// Lists the successors of removed institutions.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SUCCESSORS,
    tag = "institutions",
    responses((status = 200, description = "The successors.", body = Successors), Problems)
))]
pub(crate) async fn list_successors(State(service): State<Arc<Service>>) -> Result<Json<Successors>, Failure> {
    authority::list_successors(service).await.map(Json)
}
