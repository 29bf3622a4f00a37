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
use syndic_api_schema::families::rights::{
    RECOVERY_PROGRESS, RECOVERY_TERMS, RecoveryProgress, RecoveryQuery, RecoveryTerms,
};
use syndic_api_schema::text::PublicKeyText;
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::families::rights::Recovery;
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
        let (found, next) =
            scan_page(&view.snapshot, KeyPrefix::RestrictedKey.then(&owner), after, PageLimit::DENSE, |key, value| {
                let (StateKey::RestrictedKey(key), StateValue::RestrictedKey(state)) = (key, value) else {
                    return None;
                };
                let can_sign = Some(state.granted_by) == own_keys && now < state.terms.until;
                Some((PublicKeyText(key.key), can_sign.then(|| RestrictedKey::of(key, &state, now))))
            })?;
        let (moment, mut keys) = (api.shared.epoch().moment(now), Vec::new());
        for each in found {
            let key = restricted_key::Key { owner, key: each.key.0 };
            if !syndic_ledger::is_dismissed(&view, moment, key).map_err(unreadable)? {
                keys.push(each);
            }
        }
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
    let pending = last_recovery(&api, account)?.filter(|recovery| recovery.is_pending(clock::now()));
    let Recovery { version, keys, effective, .. } =
        pending.ok_or_else(|| Failure::not_found(format!("no key recovery is pending for account {account}")))?;
    Ok(Json(KeyRecovery::from(&key_recovery::State { version, keys, effective })))
}

/// Returns whether an account's holder has consented to recoveries, and how its last recovery stands.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECOVERY_TERMS,
    tag = "accounts",
    params(("account" = String, Path, description = "The account.")),
    responses((status = 200, description = "The consent and the recovery.", body = RecoveryTerms), Problems)
))]
pub(crate) async fn get_recovery_terms(
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
) -> Result<Json<RecoveryTerms>, Failure> {
    let (account, now) = (parsed("account", &account)?, clock::now());
    api.account_state(account)?;
    let consent =
        api.shared.store.with_state(|state| syndic_ledger::consent_until(state, account, now)).map_err(unreadable)?;
    let recovery = last_recovery(&api, account)?.map(|recovery| RecoveryProgress::of(&recovery, now));
    Ok(Json(RecoveryTerms::of(consent, recovery)))
}

/// Returns how an account's last key recovery stands, to a caller who knows one of its new keys.
///
/// Any other key, and an unknown account, get the same 404.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECOVERY_PROGRESS,
    tag = "accounts",
    params(RecoveryQuery),
    responses((status = 200, description = "The recovery.", body = RecoveryProgress), Problems)
))]
pub(crate) async fn get_recovery_progress(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<RecoveryQuery>,
) -> Result<Json<RecoveryProgress>, Failure> {
    let account = query.account.0;
    let found =
        last_recovery(&api, account)?.filter(|recovery| recovery.keys.keys.iter().any(|each| each.key == query.key.0));
    let recovery =
        found.ok_or_else(|| Failure::not_found(format!("no recovery of {account} to this key is recorded")))?;
    Ok(Json(RecoveryProgress::of(&recovery, clock::now())))
}

fn last_recovery(api: &Api, account: AccountId) -> Result<Option<Recovery>, Failure> {
    api.shared.store.with_state(|state| syndic_ledger::last_recovery(state, account)).map_err(unreadable)
}
