//! Aliases: those of an owner, and the owners of some.

use crate::Service;
use crate::banks::directory::{assigned, directory, is_overruled};
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::families::alias::{ALIASES_QUERY_MAX, AliasOwners, AliasOwnersQuery, Aliases, AliasesQuery};
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::instruction::parse_actor;
use syndic_storage::StatePrefix;
use syndic_types::families::alias::{self, Key};
use syndic_types::families::directory::Directory;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Alias`.
const ALIAS_TAG: u8 = 0;
/// The most aliases in a URL.
const ALIASES_IN_URL_MAX: usize = 100;

/// Lists the aliases of an account or institution, oldest first.
pub async fn list_aliases(service: Arc<Service>, query: AliasesQuery) -> Result<Aliases, Failure> {
    let owner = parse_actor(&query.owner)
        .map_err(|reason| Failure::malformed(format!("owner: {reason}")).with_field("owner"))?;
    let mut aliases = Vec::new();
    if let Some(StateValue::Alias(state)) = service.shared.store.state(&StateKey::Alias(Key::Owner(owner)))?
        && let alias::State::Owner(all) = *state
    {
        aliases.extend(all.iter().map(ToString::to_string));
    }
    Ok(Aliases { aliases })
}

/// Resolves BICs, IBANs and domestic account numbers. An account that a bank's IBAN pattern names may be on another ledger.
pub async fn query_aliases(service: Arc<Service>, request: Aliases) -> Result<AliasOwners, Failure> {
    if request.aliases.len() > ALIASES_QUERY_MAX {
        let detail = format!("aliases: at most {ALIASES_QUERY_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("aliases"));
    }
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let directory = directory(service)?;
        let owners = request.aliases.iter().map(|text| owners_of(&view, &directory, text));
        Ok(AliasOwners { owners: owners.collect::<Result<_, _>>()? })
    };
    service.long_read(read).await
}

/// Does the same as `POST /v1/aliases/query`, as a read that a payer can sign at the public listener.
pub async fn resolve_aliases(service: Arc<Service>, query: AliasOwnersQuery) -> Result<AliasOwners, Failure> {
    let aliases: Vec<String> = query.aliases.split(',').map(str::to_owned).collect();
    if aliases.len() > ALIASES_IN_URL_MAX {
        let detail = format!("aliases: at most {ALIASES_IN_URL_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("aliases"));
    }
    query_aliases(service, Aliases { aliases }).await
}

/// A registration under another institution's bank code names nobody. Beside a rightful one it keeps the alias ambiguous,
/// unless governance has assigned the code.
fn owners_of(view: &LedgerView<'_>, directory: &Directory, text: &str) -> Result<Vec<String>, Failure> {
    let Some(alias) = alias::normalised(text) else { return Ok(Vec::new()) };
    let prefix = KeyPrefix::Alias.then(&ALIAS_TAG).then(&alias::digest(&alias));
    let mut owners = Vec::new();
    let mut has_rightful_owner = false;
    for entry in view.snapshot.scan(StatePrefix::Of(prefix), None)? {
        if let (_, StateValue::Alias(state)) = entry?
            && let alias::State::Alias(owner) = *state
            && !is_overruled(view, &alias, owner)?
        {
            has_rightful_owner |= syndic_ledger::foreign_bank_code(view, &alias, owner).map_err(unreadable)?.is_none();
            owners.push(ActorText::from(owner).0);
        }
    }
    if !has_rightful_owner {
        owners.clear();
    }
    // An assigned code names its institution, which need not have registered it.
    let assignee = assigned(view, std::slice::from_ref(&alias))?.map(|code| code.to_string());
    for owner in assignee.into_iter().chain(directory.owners(&alias).map(|owner| ActorText::from(owner).0)) {
        if !owners.contains(&owner) {
            owners.push(owner);
        }
    }
    Ok(owners)
}
