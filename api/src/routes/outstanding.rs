//! Outstanding payments, within the caller's scope and with the reasons why those that are due are blocked.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::outstanding::{OUTSTANDING_PAYMENTS, OutstandingPage, OutstandingQuery};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::outstanding;

/// Lists the payments that the ledger may still make: those of stored files, approval requests, holds, standing orders,
/// agreements, distributions and every other entry that pays later.
///
/// Those of stored files and approval requests are listed only for their sender, and a standing order only if the scope has its
/// payer. For a credential, the incoming payments include the distributions of the securities that the account holds, or that
/// the institution has issued.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = OUTSTANDING_PAYMENTS,
    tag = "accounts",
    params(OutstandingQuery),
    responses((status = 200, description = "A page of outstanding payments.", body = OutstandingPage), Problems)
))]
pub(crate) async fn list_outstanding_payments(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<OutstandingQuery>,
) -> Result<Json<OutstandingPage>, Failure> {
    outstanding::list_outstanding_payments(service, caller, query).await.map(Json)
}
