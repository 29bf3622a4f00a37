//! Notarised documents.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::booked::position_account;
use syndic_api_schema::instruction::{FieldError, actor_text, document_text, parse_actor, parse_document};
use syndic_api_schema::number::Whole;
use syndic_api_schema::record::{Record, RecordQuery};
use syndic_api_schema::routes;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_types::instruction::Actor;
use syndic_types::state::{StateKey, StateValue};

/// Returns the record of a notarised document.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::RECORDS,
    tag = "records",
    params(RecordQuery),
    responses((status = 200, description = "The record.", body = Record), Problems)
))]
pub(crate) async fn get_record(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<RecordQuery>,
) -> Result<Json<Record>, Failure> {
    let fault = |error: FieldError| Failure::malformed(error.to_string()).with_field(error.field());
    let author = parse_actor(&query.author).map_err(fault)?;
    let document = parse_document(&query.document).map_err(fault)?;
    // A gateway's records show which payments screening holds.
    if matches!(author, Actor::Account(account) if account == position_account(account.institution)) {
        caller.scope.check(author)?;
    }
    match api.shared.store.state(&StateKey::Record(author, document))? {
        Some(StateValue::Record(record)) => Ok(Json(Record {
            author: actor_text(&author),
            document: document_text(&document),
            recorded: Whole(record.recorded.get()),
            transaction: record.transaction.to_string(),
            topic: record.topic.to_string(),
            supersedes: record.supersedes.as_ref().map(document_text),
            count: Whole(record.count),
        })),
        _ => Err(Failure::not_found(format!("{} has not recorded document {}", query.author, query.document))),
    }
}
