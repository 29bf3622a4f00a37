//! A bank's grants to shops: those to accounts, and those to keys, whose accounts the node must infer.

use super::shops::grant_label;
use crate::Service;
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, scan_prefixes};
use std::collections::BTreeSet;
use std::sync::Arc;
use syndic_api_schema::families::rights::{ShopGrant, ShopGrantPage, ShopGrantsQuery};
use syndic_api_schema::text::AccountText;
use syndic_node_core::process::clock;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::Permission;
use syndic_types::families::rights;
use syndic_types::families::staff::shop_prefix;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{AccountState, InstitutionStatus, KeyPrefix, StateKey, StateValue};

/// The tag of `rights::Key::Shop`.
pub(crate) const SHOPS_TAG: u8 = 0;
/// An account's list has no pages, because a cursor would name another shop's key.
const WHOLE: PageLimit = PageLimit { listed: usize::MAX, read: usize::MAX };

/// Lists the rights to issue vouchers and points that a bank has granted, or those of one account.
pub async fn list_shop_grants(service: Arc<Service>, query: ShopGrantsQuery) -> Result<ShopGrantPage, Failure> {
    let owner = query.owner.read("owner").map_err(|error| Failure::malformed(error.to_string()).with_field("owner"))?;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let shops = KeyPrefix::Rights.then(&SHOPS_TAG);
        match owner {
            Actor::Institution(bank) => {
                let mut page = stored(&view, bank, shops.then(&bank), query.after.as_deref(), PageLimit::DENSE)?;
                infer(&view, bank, searches(&view, bank, &mut page.grants)?)?;
                Ok(page)
            }
            Actor::Account(account) => {
                let page = stored(&view, account.institution, shops.then(&account), None, WHOLE)?;
                of_account(&view, account, &service.account_state(account)?, page.grants)
            }
        }
    };
    service.scan(read).await
}

/// The grants to the accounts under a prefix, and all valid grants to keys. Of these, only standard ones have an account yet.
fn stored(
    view: &LedgerView<'_>,
    bank: InstitutionCode,
    shops: KeyPrefix,
    after: Option<&str>,
    limit: PageLimit,
) -> Result<ShopGrantPage, Failure> {
    let Some(StateValue::Institution(member)) = view.snapshot.get(&StateKey::Institution(bank))? else {
        return Err(Failure::not_found(format!("there is no institution {bank}")));
    };
    let owner = Actor::Institution(bank);
    let now = clock::now();
    let operator = syndic_ledger::keys_digest(view, owner)
        .map_err(unreadable)?
        .filter(|_| member.status != InstitutionStatus::Removed);
    let prefixes = [shops, KeyPrefix::RestrictedKey.then(&owner)];
    let (mut grants, next) = scan_prefixes(&view.snapshot, &prefixes, after, limit, |key, value| match (key, value) {
        (StateKey::Rights(rights::Key::Shop(account)), StateValue::Rights(state)) => {
            let rights::State::Shop(shop) = *state else { return None };
            let is_valid = Some(shop.granted_by) == operator && now < shop.until;
            Some(ShopGrant::of_account(account, shop, is_valid))
        }
        (StateKey::RestrictedKey(key), StateValue::RestrictedKey(state))
            if Some(state.granted_by) == operator
                && now < state.terms.until
                && state.terms.permissions.contains(&Permission::Campaign) =>
        {
            Some(ShopGrant::of_key(key.key, state.terms))
        }
        _ => None,
    })?;
    for grant in grants.iter_mut().filter(|grant| grant.account.is_none()) {
        let prefix = grant.asset_prefix.0.as_str();
        let Some(number) = prefix.get(2..).and_then(|digits| digits.parse::<u64>().ok()) else { continue };
        let account = AccountId { institution: bank, number: number.into() };
        if shop_prefix(account).as_deref() == Some(prefix) && view.snapshot.get(&StateKey::Account(account))?.is_some()
        {
            grant.account = Some(AccountText(account));
        }
    }
    Ok(ShopGrantPage::new(grants, next))
}

fn of_account(
    view: &LedgerView<'_>,
    account: AccountId,
    state: &AccountState,
    mut grants: Vec<ShopGrant>,
) -> Result<ShopGrantPage, Failure> {
    let own = Some(AccountText(account));
    grants.retain(|grant| grant.account.is_none() || grant.account == own);
    // Most accounts fit no grant, and then no other account is read.
    let mut fitting = Vec::new();
    for search in searches(view, account.institution, &mut grants)? {
        if search.fit(view, account, state)? != Fit::default() {
            fitting.push(search);
        }
    }
    infer(view, account.institution, fitting)?;
    grants.retain(|grant| grant.account == own || has_key(state, grant));
    grants.iter_mut().filter(|grant| grant.account != own).for_each(|grant| grant.account = None);
    Ok(ShopGrantPage::new(grants, None))
}

fn has_key(state: &AccountState, grant: &ShopGrant) -> bool {
    grant.key.as_ref().is_some_and(|key| state.keys.keys.iter().any(|own| own.key == key.0))
}

/// How well an account fits a grant. Any account can take a key or a name, but funding a voucher needs the issuer's signature.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    is_fund: bool,
    has_key: bool,
    has_name: bool,
}

/// The search for the account of a grant.
struct Search<'a> {
    grant: &'a mut ShopGrant,
    funds: BTreeSet<AccountId>,
    best: Fit,
}

impl Search<'_> {
    fn fit(&self, view: &LedgerView<'_>, account: AccountId, state: &AccountState) -> Result<Fit, Failure> {
        let name = self.grant.name.as_str();
        let has_key = has_key(state, self.grant);
        let has_name = !name.is_empty()
            && name == grant_label(state.label.as_str())
            && (has_key
                || syndic_ledger::keys_digest(view, Actor::Account(account)).map_err(unreadable)?
                    != Some(state.keys.digest()));
        Ok(Fit { is_fund: self.funds.contains(&account), has_key, has_name })
    }
}

/// One search for each grant without an account.
fn searches<'a>(
    view: &LedgerView<'_>,
    bank: InstitutionCode,
    grants: &'a mut [ShopGrant],
) -> Result<Vec<Search<'a>>, Failure> {
    let unknown = grants.iter_mut().filter(|grant| grant.account.is_none());
    let mut all: Vec<_> = unknown.map(|grant| Search { grant, funds: BTreeSet::new(), best: Fit::default() }).collect();
    if all.is_empty() {
        return Ok(all);
    }
    for entry in view.snapshot.scan(StatePrefix::Of(KeyPrefix::VoucherTerms), None)? {
        let (StateKey::VoucherTerms(asset), StateValue::VoucherTerms(voucher)) = entry? else { continue };
        for search in all.iter_mut().filter(|search| asset.as_str().starts_with(search.grant.asset_prefix.0.as_str())) {
            if matches!(view.snapshot.get(&StateKey::Asset(asset))?, Some(StateValue::Asset(own)) if own.issuer == bank)
            {
                search.funds.insert(voucher.terms.fund);
            }
        }
    }
    Ok(all)
}

/// Reads the bank's accounts once, and gives each grant the account that fits it better than all others.
fn infer(view: &LedgerView<'_>, bank: InstitutionCode, mut searches: Vec<Search<'_>>) -> Result<(), Failure> {
    if searches.is_empty() {
        return Ok(());
    }
    for entry in view.snapshot.scan(StatePrefix::Of(KeyPrefix::Account.then(&bank)), None)? {
        let (StateKey::Account(account), StateValue::Account(state)) = entry? else { continue };
        for search in &mut searches {
            let fit = search.fit(view, account, &state)?;
            if fit >= search.best {
                search.grant.account = (fit > search.best).then_some(AccountText(account));
                search.best = fit;
            }
        }
    }
    Ok(())
}
