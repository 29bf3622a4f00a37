//! What else can sign for an account, now or soon: restricted keys, and a pending key recovery.

use super::openapi::Problems;
use crate::query::Api;
use crate::query::ledger_view::LedgerView;
use crate::query::pagination::{PageLimit, scan_page};
use crate::server::error::{Failure, parsed, unreadable};
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::key_recovery::{KEY_RECOVERY, KeyRecovery};
use syndic_api_schema::families::restricted_key::{
    RESTRICTED_KEYS, RestrictedKey, RestrictedKeyPage, RestrictedKeysQuery,
};
use syndic_api_schema::text::PublicKeyText;
use syndic_node_core::process::clock;
use syndic_types::families::{key_recovery, restricted_key};
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// Lists the restricted keys that can sign for an account or institution.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RESTRICTED_KEYS,
    tag = "accounts",
    params(RestrictedKeysQuery),
    responses((status = 200, description = "A page of restricted keys.", body = RestrictedKeyPage), Problems)
))]
pub(crate) async fn list_restricted_keys(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<RestrictedKeysQuery>,
) -> Result<Json<RestrictedKeyPage>, Failure> {
    let owner = query.owner.read("owner").map_err(|error| Failure::malformed(error.to_string()).with_field("owner"))?;
    let after = query.after.map(|after| StateKey::RestrictedKey(restricted_key::Key { owner, key: after.0 }));
    let read = move |api: &Api| {
        let (view, now) = (LedgerView::of(api)?, clock::now());
        let own_keys = syndic_ledger::keys_digest(&view, owner).map_err(unreadable)?;
        match owner {
            Actor::Account(account) => _ = api.account_state(account)?,
            Actor::Institution(code) if api.shared.members.present().contains_key(&code) => {}
            Actor::Institution(code) => return Err(Failure::not_found(format!("there is no institution {code}"))),
        }
        let (keys, next) =
            scan_page(&view.snapshot, KeyPrefix::RestrictedKey.then(&owner), after, PageLimit::DENSE, |key, value| {
                let (StateKey::RestrictedKey(key), StateValue::RestrictedKey(state)) = (key, value) else {
                    return None;
                };
                let can_sign = Some(state.granted_by) == own_keys && now < state.terms.until;
                Some((PublicKeyText(key.key), can_sign.then(|| RestrictedKey::of(key, &state, now))))
            })?;
        Ok(RestrictedKeyPage { keys, next })
    };
    api.long_read(read).await.map(Json)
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
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
) -> Result<Json<KeyRecovery>, Failure> {
    let account = parsed("account", &account)?;
    api.account_state(account)?;
    match api.shared.store.state(&StateKey::KeyRecovery(key_recovery::Key(account)))? {
        Some(StateValue::KeyRecovery(state)) if clock::now() < state.until() => Ok(Json(KeyRecovery::from(&*state))),
        _ => Err(Failure::not_found(format!("no key recovery is pending for account {account}"))),
    }
}
