//! Account holders' names, from the institution's own records. A caller outside an account's scope never gets its name.

use super::openapi::Problems;
use crate::access::enforce::CredentialName;
use crate::context::Api;
use crate::server::extract::JsonBody;
use axum::extract::State;
use axum::{Extension, Json};
use std::sync::Arc;
use syndic_api_schema::name::{
    AccountName, NAME_CHARACTERS_MAX, NAMES_CHECK, NAMES_PER_REQUEST_MAX, NAMES_QUERY, NameCheckAnswer,
    NameCheckRequest, NameMatch, NamesAnswer, NamesRequest,
};
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use tokio::time::Instant;

/// Checks payee names against the records of this node's institution.
///
/// Any credential may ask about any account. Outside its scope, it may try 10,000 names an hour that do not match.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = NAMES_CHECK,
    tag = "accounts",
    request_body = NameCheckRequest,
    responses((status = 200, description = "The result for each payee.", body = NameCheckAnswer), Problems)
))]
pub(crate) async fn check_names(
    State(api): State<Arc<Api>>,
    caller: Caller,
    credential: Option<Extension<CredentialName>>,
    JsonBody(request): JsonBody<NameCheckRequest>,
) -> Result<Json<NameCheckAnswer>, Failure> {
    check_count("payees", request.payees.len())?;
    if let Some(place) = request.payees.iter().position(|payee| payee.name.chars().count() > NAME_CHARACTERS_MAX) {
        let field = format!("payees[{place}].name");
        let detail = format!("{field}: at most {NAME_CHARACTERS_MAX} characters are allowed");
        return Err(Failure::malformed(detail).with_field(field));
    }
    // The local operator has no credential, and every account in its scope.
    let credential = credential.map(|Extension(CredentialName(name))| name).unwrap_or_default();
    let read = move |api: &Api| {
        let (names, now) = (&api.access.names, Instant::now());
        let is_foreign = |payee: &AccountName| !caller.scope.has(payee.account.0);
        if request.payees.iter().any(is_foreign) {
            names.admit(&credential, now)?;
        }
        let (records, mut results, mut guesses) = (names.records(), Vec::new(), 0);
        for payee in &request.payees {
            let result =
                records.as_ref().map_or(NameMatch::NotAvailable, |records| records.check(payee.account.0, &payee.name));
            guesses += usize::from(is_foreign(payee) && matches!(result, NameMatch::CloseMatch | NameMatch::NoMatch));
            results.push(result);
        }
        if guesses > 0 {
            names.count_guesses(&credential, guesses, now);
        }
        Ok(NameCheckAnswer { institution: api.shared.institution.to_string(), has_records: records.is_some(), results })
    };
    api.long_read(read).await.map(Json)
}

/// Returns the holders' names of accounts in the caller's scope, from the records of this node's institution.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = NAMES_QUERY,
    tag = "accounts",
    request_body = NamesRequest,
    responses((status = 200, description = "The names that the caller may see.", body = NamesAnswer), Problems)
))]
pub(crate) async fn query_names(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<NamesRequest>,
) -> Result<Json<NamesAnswer>, Failure> {
    check_count("accounts", request.accounts.len())?;
    let records = api.access.names.records();
    let names = request.accounts.into_iter().filter(|account| caller.scope.has(account.0)).filter_map(|account| {
        let name = records.as_ref()?.name_of(account.0)?.to_owned();
        Some(AccountName { account, name })
    });
    Ok(Json(NamesAnswer { names: names.collect() }))
}

fn check_count(field: &str, count: usize) -> Result<(), Failure> {
    if count <= NAMES_PER_REQUEST_MAX {
        return Ok(());
    }
    Err(Failure::malformed(format!("{field}: at most {NAMES_PER_REQUEST_MAX} are allowed per request"))
        .with_field(field))
}
