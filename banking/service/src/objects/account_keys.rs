//! What else can sign for an account, now or soon: restricted keys, and a pending key recovery.

use crate::Service;
use crate::failure::{Failure, parsed, unreadable};
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, scan_page};
use std::sync::Arc;
use syndic_api_schema::families::key_recovery::KeyRecovery;
use syndic_api_schema::families::restricted_key::{RestrictedKey, RestrictedKeyPage, RestrictedKeysQuery};
use syndic_api_schema::families::rights::{RecoveryProgress, RecoveryQuery, RecoveryTerms};
use syndic_api_schema::number::Whole;
use syndic_api_schema::tenders::{PaymentCodeQuery, PaymentCodeTerms};
use syndic_api_schema::text::PublicKeyText;
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::families::rights::Recovery;
use syndic_types::families::{key_recovery, restricted_key};
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// Lists the restricted keys that can sign for an account or institution.
pub async fn list_restricted_keys(
    service: Arc<Service>,
    query: RestrictedKeysQuery,
) -> Result<RestrictedKeyPage, Failure> {
    let owner = query.owner.read("owner").map_err(|error| Failure::malformed(error.to_string()).with_field("owner"))?;
    let after = query.after.map(|after| StateKey::RestrictedKey(restricted_key::Key { owner, key: after.0 }));
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let now = clock::now();
        let own_keys = syndic_ledger::keys_digest(&view, owner).map_err(unreadable)?;
        match owner {
            Actor::Account(account) => _ = service.account_state(account)?,
            Actor::Institution(code) if service.shared.members.present().contains_key(&code) => {}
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
        let moment = service.shared.epoch().moment(now);
        let mut keys = Vec::new();
        for each in found {
            let key = restricted_key::Key { owner, key: each.key.0 };
            if !syndic_ledger::is_dismissed(&view, moment, key).map_err(unreadable)? {
                keys.push(each);
            }
        }
        Ok(RestrictedKeyPage { keys, next })
    };
    service.long_read(read).await
}

/// Returns the terms of a payment code to a caller who knows its key. The answer does not reveal whether the account exists.
pub async fn get_payment_code(
    service: Arc<Service>,
    key: String,
    query: PaymentCodeQuery,
) -> Result<PaymentCodeTerms, Failure> {
    let key = restricted_key::Key { owner: Actor::Account(query.account.0), key: parsed("key", &key)? };
    let unknown = || Failure::not_found("the account has no payment code with this key");
    let Some(StateValue::RestrictedKey(state)) = service.shared.store.state(&StateKey::RestrictedKey(key))? else {
        return Err(unknown());
    };
    let is_code = state.terms.permissions.contains(&restricted_key::Permission::PayOnce);
    let limit = state.terms.daily_limits.first().filter(|_| is_code).ok_or_else(unknown)?;
    let mut terms = PaymentCodeTerms::default();
    terms.asset = limit.asset.to_string();
    terms.limit = Whole(limit.amount.get());
    terms.until = Whole(state.terms.until.get());
    terms.is_used = !state.spent.is_empty();
    Ok(terms)
}

/// Returns the pending key recovery of an account, or 404 if there is none.
pub async fn get_key_recovery(service: Arc<Service>, account: String) -> Result<KeyRecovery, Failure> {
    let account = parsed("account", &account)?;
    service.account_state(account)?;
    let pending = last_recovery(&service, account)?.filter(|recovery| recovery.is_pending(clock::now()));
    let Recovery { version, keys, effective, .. } =
        pending.ok_or_else(|| Failure::not_found(format!("no key recovery is pending for account {account}")))?;
    Ok(KeyRecovery::from(&key_recovery::State { version, keys, effective }))
}

/// Returns whether an account's holder has consented to recoveries, and how its last recovery stands.
pub async fn get_recovery_terms(service: Arc<Service>, account: String) -> Result<RecoveryTerms, Failure> {
    let account = parsed("account", &account)?;
    let now = clock::now();
    service.account_state(account)?;
    let consent = service
        .shared
        .store
        .with_state(|state| syndic_ledger::consent_until(state, account, now))
        .map_err(unreadable)?;
    let recovery = last_recovery(&service, account)?.map(|recovery| RecoveryProgress::of(&recovery, now));
    Ok(RecoveryTerms::of(consent, recovery))
}

/// Returns how an account's last key recovery stands, to a caller who knows one of its new keys.
pub async fn get_recovery_progress(service: Arc<Service>, query: RecoveryQuery) -> Result<RecoveryProgress, Failure> {
    let account = query.account.0;
    let found = last_recovery(&service, account)?
        .filter(|recovery| recovery.keys.keys.iter().any(|each| each.key == query.key.0));
    let recovery =
        found.ok_or_else(|| Failure::not_found(format!("no recovery of {account} to this key is recorded")))?;
    Ok(RecoveryProgress::of(&recovery, clock::now()))
}

fn last_recovery(service: &Service, account: AccountId) -> Result<Option<Recovery>, Failure> {
    service.shared.store.with_state(|state| syndic_ledger::last_recovery(state, account)).map_err(unreadable)
}
