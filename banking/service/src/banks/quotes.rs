//! Quotes: those that a payer can use, and how far one can be relied on.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::{Failure, unreadable};
use crate::state::cursor::ScanCursor;
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, dotted_cursor, scan_page};
use std::sync::Arc;
use syndic_api_schema::families::firm_quote::{QuoteStatus, QuoteStatusQuery};
use syndic_api_schema::families::fx::{ListedQuote, ProviderQuotesQuery, QuotePage};
use syndic_api_schema::mirror::Written;
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::account::{AccountId, FreezeGrade};
use syndic_types::asset::AssetCode;
use syndic_types::families::{firm_quote, fx, kyc, policy};
use syndic_types::numbers::Amount;
use syndic_types::state::{AccountStatus, HoldingState, KeyPrefix, StateKey, StateValue};

/// Lists the quotes that have not expired.
pub async fn list_quotes(
    service: Arc<Service>,
    caller: Caller,
    query: ProviderQuotesQuery,
) -> Result<QuotePage, Failure> {
    let read = move |service: &Service| {
        let cursor = ScanCursor::read(query.after.as_deref());
        let after = dotted_cursor(cursor.position(), |[from, to, provider]| {
            Some(StateKey::Fx(fx::Key(from.parse().ok()?, to.parse().ok()?, provider.parse().ok()?)))
        })?;
        let prefix = query.from_asset.map_or(KeyPrefix::Fx, |asset| KeyPrefix::Fx.then(&asset.0));
        let wanted = query.provider.map(|provider| provider.0);
        let view = LedgerView::of(service)?;
        let now = clock::now();
        let (found, next) = scan_page(&view.snapshot, prefix, after, PageLimit::DENSE, |key, value| {
            let (StateKey::Fx(key), StateValue::Fx(state)) = (key, value) else { return None };
            let is_wanted = now < state.quote.expires && wanted.is_none_or(|wanted| wanted == key.2);
            Some((key, is_wanted.then_some((key, state.quote))))
        })?;
        let is_own = wanted.is_some_and(|provider| caller.scope.has(provider));
        let mut quotes = Vec::new();
        let mut last = None;
        for (key, quote) in found {
            if is_own || payable(&view, key)?.is_some_and(|amount| !amount.is_zero()) {
                last = Some(key);
                quotes.push(ListedQuote {
                    provider: AccountText(key.2),
                    from_asset: AssetText(key.0),
                    to_asset: AssetText(key.1),
                    quote: Written::of(&quote),
                });
            }
        }
        let position = |fx::Key(from, to, provider)| format!("{from}.{to}.{provider}");
        Ok(QuotePage { quotes, next: cursor.next(last.map(position), next.map(position))? })
    };
    service.scan(read).await
}

/// Returns whether a quote is firm, and whether its provider can pay the whole remaining limit now.
pub async fn get_quote_status(service: Arc<Service>, query: QuoteStatusQuery) -> Result<QuoteStatus, Failure> {
    let from = query.from_asset.0;
    let to = query.to_asset.0;
    let provider = query.provider.0;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let key = fx::Key(from, to, provider);
        match view.snapshot.get(&StateKey::Fx(key))? {
            Some(StateValue::Fx(state)) if clock::now() < state.quote.expires => Ok(QuoteStatus {
                is_firm: reserved_for(&view.snapshot, key)?.is_some(),
                is_funded: payable(&view, key)?.is_some_and(|amount| amount >= state.quote.limit),
            }),
            _ => Err(Failure::not_found(format!("{provider} has no valid quote from {from} to {to}"))),
        }
    };
    service.long_read(read).await
}

/// The reservation of a quote; none unless it is firm.
pub(crate) fn reserved_for(
    snapshot: &StateSnapshot<'_>,
    fx::Key(from, to, provider): fx::Key,
) -> Result<Option<Amount>, Failure> {
    Ok(match snapshot.get(&StateKey::FirmQuote(firm_quote::Key(from, to, provider)))? {
        Some(StateValue::FirmQuote(firm)) if clock::now() < firm.expires => Some(firm.reserved),
        _ => None,
    })
}

/// The funds with which the provider could pay under a quote now; none if something else would stop every payment.
fn payable(view: &LedgerView<'_>, key: fx::Key) -> Result<Option<Amount>, Failure> {
    let fx::Key(from, to, provider) = key;
    let snapshot = &view.snapshot;
    let Some(StateValue::Account(account)) = snapshot.get(&StateKey::Account(provider))? else { return Ok(None) };
    let frozen = match account.status {
        AccountStatus::Active => None,
        AccountStatus::Frozen { grade, .. } => Some(grade),
        _ => return Ok(None),
    };
    let taken = holding(snapshot, provider, from)?;
    let given = holding(snapshot, provider, to)?;
    let [taking, giving] = [taken, given].map(|own| frozen.max(own.and_then(|own| own.frozen)));
    let from_policy = policy_of(snapshot, from)?;
    let to_policy = policy_of(snapshot, to)?;
    if taking.max(giving) == Some(FreezeGrade::HoldAll)
        || from_policy.iter().chain(&to_policy).any(|policy| policy.is_paused || policy.is_redeemed)
    {
        return Ok(None);
    }
    if let Some(policy) = &from_policy
        && !is_eligible(snapshot, provider, from, &policy.terms)?
    {
        return Ok(None);
    }
    if let Some(reserved) = reserved_for(snapshot, key)? {
        return Ok(Some(reserved));
    }
    let is_suspended = syndic_ledger::is_suspended(view, provider, StateKey::Fx(key)).map_err(unreadable)?;
    Ok((giving.is_none() && !is_suspended).then(|| given.map_or(Amount::ZERO, |own| own.available)))
}

fn holding(
    snapshot: &StateSnapshot<'_>,
    account: AccountId,
    asset: AssetCode,
) -> Result<Option<HoldingState>, Failure> {
    let found = snapshot.get(&StateKey::Holding(account, asset))?;
    Ok(if let Some(StateValue::Holding(holding)) = found { Some(holding) } else { None })
}

fn policy_entry(snapshot: &StateSnapshot<'_>, key: policy::Key) -> Result<Option<policy::State>, Failure> {
    Ok(if let Some(StateValue::Policy(state)) = snapshot.get(&StateKey::Policy(key))? { Some(*state) } else { None })
}

pub fn policy_of(snapshot: &StateSnapshot<'_>, asset: AssetCode) -> Result<Option<policy::Policy>, Failure> {
    let found = policy_entry(snapshot, policy::Key::Policy(asset))?;
    Ok(if let Some(policy::State::Policy(own)) = found { Some(own) } else { None })
}

/// Whether an asset's allow-list and its rules on customer checks let an account receive it.
fn is_eligible(
    snapshot: &StateSnapshot<'_>,
    account: AccountId,
    asset: AssetCode,
    terms: &policy::Terms,
) -> Result<bool, Failure> {
    if terms.has_allow_list {
        let holder = policy_entry(snapshot, policy::Key::Holder(asset, account))?;
        if !matches!(holder, Some(policy::State::Holder(holder)) if holder.is_allowed) {
            return Ok(false);
        }
    }
    if terms.kyc_level == 0 {
        return Ok(true);
    }
    let Some(check) = check_of(snapshot, account)? else { return Ok(false) };
    let source = check.relies_on.map(|source| check_of(snapshot, source)).transpose()?.flatten();
    let is_trusted = match policy_entry(snapshot, policy::Key::Attesters(asset))? {
        Some(policy::State::Attesters(trusted)) => trusted.contains(&check.relies_on.unwrap_or(account).institution),
        _ => true,
    };
    Ok(is_trusted && check.level_at(clock::now(), source.as_ref()) >= terms.kyc_level)
}

fn check_of(snapshot: &StateSnapshot<'_>, account: AccountId) -> Result<Option<kyc::Check>, Failure> {
    let Some(StateValue::Kyc(state)) = snapshot.get(&StateKey::Kyc(kyc::Key::Check(account)))? else { return Ok(None) };
    Ok(if let kyc::State::Check(check) = *state { Some(check) } else { None })
}
