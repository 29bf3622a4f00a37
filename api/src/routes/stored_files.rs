//! Stored payment files: a payer's list, and the lines and the review of one.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::payout::stored::{
    DirectedFilePage, IdentifiedLinePage, STORED_FILES, STORED_LINES, StoredFilesQuery, StoredLinesQuery,
};
use syndic_api_schema::file_review::{FileReview, FileReviewQuery, STORED_REVIEW};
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
    responses((status = 200, description = "A page of stored files.", body = DirectedFilePage), Problems)
))]
pub(crate) async fn list_stored_files(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<StoredFilesQuery>,
) -> Result<Json<DirectedFilePage>, Failure> {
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

/// Reviews the lines of a stored file that have not run: which are new, changed, removed, paid or in question.
///
/// It makes the duplicate check, so a node that is not current refuses with status 503, and one that lacks the history with 409.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = STORED_REVIEW,
    tag = "orders",
    params(FileReviewQuery),
    responses((status = 200, description = "A page of the review.", body = FileReview), Problems)
))]
pub(crate) async fn review_stored_file(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<FileReviewQuery>,
) -> Result<Json<FileReview>, Failure> {
    let stale = api.await_current().await.err();
    api.long_read(move |api: &Api| api.review_file(&caller.scope, &query, stale)).await.map(Json)
}
