//! Aliases: those of an owner, and the owners of some.

use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::Failure;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::alias::{
    ALIASES, ALIASES_QUERY, ALIASES_QUERY_MAX, AliasOwners, Aliases, AliasesQuery,
};
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::instruction::parse_actor;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::families::alias::{self, Key};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Alias`.
const ALIAS_TAG: u8 = 0;

/// Lists the aliases of an account or institution, oldest first.
#[utoipa::path(
    get,
    path = ALIASES,
    tag = "accounts",
    params(AliasesQuery),
    responses((status = 200, description = "The aliases.", body = Aliases), Problems)
)]
pub(crate) async fn list_aliases(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AliasesQuery>,
) -> Result<Json<Aliases>, Failure> {
    let owner = parse_actor(&query.owner)
        .map_err(|reason| Failure::malformed(format!("owner: {reason}")).with_field("owner"))?;
    let mut aliases = Vec::new();
    if let Some(StateValue::Alias(state)) = api.shared.store.state(&StateKey::Alias(Key::Owner(owner)))?
        && let alias::State::Owner(all) = *state
    {
        aliases.extend(all.iter().map(ToString::to_string));
    }
    Ok(Json(Aliases { aliases }))
}

/// Resolves BICs, IBANs and domestic account numbers.
#[utoipa::path(
    post,
    path = ALIASES_QUERY,
    tag = "accounts",
    request_body = Aliases,
    responses((status = 200, description = "The owners of each alias.", body = AliasOwners), Problems)
)]
pub(crate) async fn query_aliases(
    State(api): State<Arc<Api>>,
    JsonBody(request): JsonBody<Aliases>,
) -> Result<Json<AliasOwners>, Failure> {
    if request.aliases.len() > ALIASES_QUERY_MAX {
        let detail = format!("aliases: at most {ALIASES_QUERY_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("aliases"));
    }
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let owners = request.aliases.iter().map(|text| owners_of(&snapshot, text));
        Ok(AliasOwners { owners: owners.collect::<Result<_, _>>()? })
    };
    api.long_read(read).await.map(Json)
}

fn owners_of(snapshot: &StateSnapshot<'_>, text: &str) -> Result<Vec<String>, Failure> {
    let Some(alias) = alias::normalised(text) else { return Ok(Vec::new()) };
    let mut owners = Vec::new();
    for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Alias.then(&ALIAS_TAG).then(&alias::digest(&alias))), None)? {
        if let (_, StateValue::Alias(state)) = entry?
            && let alias::State::Alias(owner) = *state
        {
            owners.push(ActorText::from(owner).0);
        }
    }
    Ok(owners)
}
