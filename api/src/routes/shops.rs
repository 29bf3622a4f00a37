//! The public names of shops. No other account's name is shown to a caller outside its scope.

use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::{Failure, parsed, unreadable};
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::bank::{SHOPS, SHOPS_PER_REQUEST_MAX, ShopList, ShopsQuery};
use syndic_api_schema::voucher::Shop;
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::{Key, LABEL_BYTES_MAX, Permission};
use syndic_types::families::rights;
use syndic_types::families::staff::shop_prefix;
use syndic_types::instruction::Actor;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

/// Returns the public names of those accounts that are shops.
///
/// A shop's name is the one that its institution granted to the account. With a grant to its key, it is the account's label,
/// while the label of that grant repeats it. Other accounts are left out, whether or not they exist.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SHOPS,
    tag = "bank",
    params(ShopsQuery),
    responses((status = 200, description = "The shops.", body = ShopList), Problems)
))]
pub(crate) async fn list_shops(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<ShopsQuery>,
) -> Result<Json<ShopList>, Failure> {
    if query.accounts.split(',').count() > SHOPS_PER_REQUEST_MAX {
        let detail = format!("accounts: at most {SHOPS_PER_REQUEST_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("accounts"));
    }
    let read = move |api: &Api| {
        let mut shops = Vec::new();
        for text in query.accounts.split(',') {
            let account: AccountId = parsed("accounts", text)?;
            let name = public_name(api, account)?;
            shops.extend(name.map(|name| Shop { account: account.to_string(), label: Some(name) }));
        }
        Ok(ShopList { shops })
    };
    api.long_read(read).await.map(Json)
}

/// Any account can list a shop's key among its own, and choose its own label. So a grant to a key must repeat the label. It must
/// also name the account by its prefix, or else the account must never have been able to act without granted keys.
pub(super) fn public_name(api: &Api, account: AccountId) -> Result<Option<String>, Failure> {
    let Some(StateValue::Account(state)) = api.shared.store.state(&StateKey::Account(account))? else {
        return Ok(None);
    };
    if let Some(StateValue::Rights(granted)) = api.shared.store.state(&StateKey::Rights(rights::Key::Shop(account)))?
        && let rights::State::Shop(shop) = *granted
        && clock::now() < shop.until
    {
        return Ok(Some(shop.name.to_string()).filter(|name| !name.is_empty() && state.status != AccountStatus::Closed));
    }
    let (owner, own_prefix) = (Actor::Institution(account.institution), shop_prefix(account));
    let (mut is_named, mut other_keys) = (false, Vec::new());
    for own in &state.keys.keys {
        match api.shared.store.state(&StateKey::RestrictedKey(Key { owner, key: own.key }))? {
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
    let digest = api.shared.store.with_state(|all| syndic_ledger::keys_digest(all, Actor::Account(account)));
    let has_first_keys = digest.map_err(unreadable)? == Some(state.keys.digest());
    let is_shop = is_named || (has_first_keys && !state.keys.is_met_by(&other_keys));
    Ok(Some(state.label.to_string()).filter(|label| is_shop && !label.is_empty()))
}

/// As much of a name as a grant's label holds.
pub(super) fn grant_label(name: &str) -> &str {
    (0..=LABEL_BYTES_MAX).rev().find_map(|end| name.get(..end)).unwrap_or_default()
}

/// Whether a prefix has the form of [`shop_prefix`].
fn names_an_account(prefix: &str) -> bool {
    prefix.get(2..).is_some_and(|number| number.len() == 7 && number.bytes().all(|digit| digit.is_ascii_digit()))
}
