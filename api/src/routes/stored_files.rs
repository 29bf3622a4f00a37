//! Stored payment files: a payer's list, and the lines of one.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::payout::stored::{
    IdentifiedLinePage, STORED_FILES, STORED_LINES, StoredFilePage, StoredFilesQuery, StoredLinesQuery,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::stored_files;

/// Lists an account's stored files: payouts whose lines are kept in the ledger while they wait for approval or for their date.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = STORED_FILES,
    tag = "orders",
    params(StoredFilesQuery),
    responses((status = 200, description = "A page of stored files.", body = StoredFilePage), Problems)
))]
pub(crate) async fn list_stored_files(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<StoredFilesQuery>,
) -> Result<Json<StoredFilePage>, Failure> {
    stored_files::list_stored_files(service, caller, query).await.map(Json)
}

/// Lists the lines of a stored file, each with its status.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = STORED_LINES,
    tag = "orders",
    params(StoredLinesQuery),
    responses((status = 200, description = "A page of lines.", body = IdentifiedLinePage), Problems)
))]
pub(crate) async fn list_stored_lines(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<StoredLinesQuery>,
) -> Result<Json<IdentifiedLinePage>, Failure> {
    stored_files::list_stored_lines(service, query).await.map(Json)
}
