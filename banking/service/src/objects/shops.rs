//! The public names of shops. No other account's name is shown to a caller outside its scope.

use crate::Service;
use crate::failure::{Failure, parsed, unreadable};
use std::sync::Arc;
use syndic_api_schema::bank::{SHOPS_PER_REQUEST_MAX, ShopList, ShopsQuery};
use syndic_api_schema::voucher::Shop;
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::{Key, LABEL_BYTES_MAX, Permission};
use syndic_types::families::rights;
use syndic_types::families::staff::shop_prefix;
use syndic_types::instruction::Actor;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

/// Returns the public names of those accounts that are shops.
pub async fn list_shops(service: Arc<Service>, query: ShopsQuery) -> Result<ShopList, Failure> {
    if query.accounts.split(',').count() > SHOPS_PER_REQUEST_MAX {
        let detail = format!("accounts: at most {SHOPS_PER_REQUEST_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("accounts"));
    }
    let read = move |service: &Service| {
        let mut shops = Vec::new();
        for text in query.accounts.split(',') {
            let account: AccountId = parsed("accounts", text)?;
            let name = public_name(service, account)?;
            shops.extend(name.map(|name| Shop { account: account.to_string(), label: Some(name) }));
        }
        Ok(ShopList { shops })
    };
    service.long_read(read).await
}

/// Any account can list a shop's key among its own, and choose its own label. So a grant to a key must repeat the label. It must
/// also name the account by its prefix, or else the account must never have been able to act without granted keys.
pub fn public_name(service: &Service, account: AccountId) -> Result<Option<String>, Failure> {
    let Some(StateValue::Account(state)) = service.shared.store.state(&StateKey::Account(account))? else {
        return Ok(None);
    };
    if let Some(StateValue::Rights(granted)) =
        service.shared.store.state(&StateKey::Rights(rights::Key::Shop(account)))?
        && let rights::State::Shop(shop) = *granted
        && clock::now() < shop.until
    {
        return Ok(Some(shop.name.to_string()).filter(|name| !name.is_empty() && state.status != AccountStatus::Closed));
    }
    let owner = Actor::Institution(account.institution);
    let own_prefix = shop_prefix(account);
    let mut is_named = false;
    let mut other_keys = Vec::new();
    for own in &state.keys.keys {
        match service.shared.store.state(&StateKey::RestrictedKey(Key { owner, key: own.key }))? {
            Some(StateValue::RestrictedKey(grant))
                if grant.terms.permissions.contains(&Permission::Campaign)
                    && grant.terms.label.as_str() == grant_label(state.label.as_str()) =>
            {
                let prefix = grant.terms.asset_prefix.as_str();
                is_named |= own_prefix.as_deref() == Some(prefix);
                if names_an_account(prefix) {
                    other_keys.push(own.key);
                }
            }
            _ => other_keys.push(own.key),
        }
    }
    // Earlier keys may have left a mandate or a standing order that empties the account.
    let digest = service.shared.store.with_state(|all| syndic_ledger::keys_digest(all, Actor::Account(account)));
    let has_first_keys = digest.map_err(unreadable)? == Some(state.keys.digest());
    let is_shop = is_named || (has_first_keys && !state.keys.is_met_by(&other_keys));
    Ok(Some(state.label.to_string()).filter(|label| is_shop && !label.is_empty()))
}

/// As much of a name as a grant's label holds.
pub(crate) fn grant_label(name: &str) -> &str {
    (0..=LABEL_BYTES_MAX).rev().find_map(|end| name.get(..end)).unwrap_or_default()
}

/// Whether a prefix has the form of [`shop_prefix`].
fn names_an_account(prefix: &str) -> bool {
    prefix.get(2..).is_some_and(|number| number.len() == 7 && number.bytes().all(|digit| digit.is_ascii_digit()))
}
