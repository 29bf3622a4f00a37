//! What holders of securities can still claim, and the funding of distributions.

use crate::Service;
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::page_limit;
use crate::state::pagination::{PageLimit, scan_prefixes};
use std::sync::Arc;
use syndic_api_schema::families::distribution::DistributionQuery;
use syndic_api_schema::families::entitlement::{ClaimPage, ClaimsQuery, Funding, UnpaidClaim};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::families::entitlement::{Claim, ClaimId, Key, State as Entry};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Claim`.
const CLAIMS_TAG: u8 = 3;

/// Lists the coupons, dividends and principal that an account could not be paid yet.
pub async fn list_claims(service: Arc<Service>, query: ClaimsQuery) -> Result<ClaimPage, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let prefix = KeyPrefix::Entitlement.then(&CLAIMS_TAG).then(&query.account.0);
        let limit = PageLimit { listed: page_limit(query.limit), ..PageLimit::DENSE };
        let (found, next) = scan_prefixes(&snapshot, &[prefix], query.after.as_deref(), limit, |_, value| {
            if let Some(Entry::Claim(claim)) = entry_of(value) { Some(claim) } else { None }
        })?;
        let claims = found.iter().map(|claim| unpaid(&snapshot, claim)).collect::<Result<_, _>>()?;
        Ok(ClaimPage { claims, next })
    };
    service.scan(read).await
}

/// Returns what the next date of a distribution needs, the payer's limit for it, and the delay of the payment.
pub async fn get_funding(service: Arc<Service>, query: DistributionQuery) -> Result<Funding, Failure> {
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let asset = query.asset.0;
        let (needed, limit) = syndic_ledger::distribution_need(&view, clock::now(), asset)
            .map_err(unreadable)?
            .ok_or_else(|| Failure::not_found(format!("no distribution of {asset} is announced")))?;
        let delay = if let Some(Entry::Delay(delay)) = entry(&view.snapshot, Key::Delay(asset))? { delay } else { 0 };
        let limit = limit.map(|limit| Whole(limit.get()));
        let (per_date_limit, last_date_limit) = match entry(&view.snapshot, Key::Limits(asset))? {
            Some(Entry::Limits(limits)) => (Some(Whole(limits.per_date.get())), Some(Whole(limits.last_date.get()))),
            _ => (None, None),
        };
        Ok(Funding { needed: Whole(needed.get()), limit, per_date_limit, last_date_limit, payment_delay: Whole(delay) })
    };
    service.long_read(read).await
}

fn entry_of(value: StateValue) -> Option<Entry> {
    if let StateValue::Entitlement(state) = value { Some(*state) } else { None }
}

fn entry(snapshot: &StateSnapshot<'_>, key: Key) -> Result<Option<Entry>, Failure> {
    Ok(snapshot.get(&StateKey::Entitlement(key))?.and_then(entry_of))
}

fn unpaid(snapshot: &StateSnapshot<'_>, claim: &Claim) -> Result<UnpaidClaim, Failure> {
    let ClaimId { asset, account, payer, currency } = claim.id;
    let mut units = 0;
    let mut principal = 0;
    if let Some(Entry::Principal(waiting)) = entry(snapshot, Key::Principal(asset))?
        && (waiting.payer, waiting.currency) == (payer, currency)
        && let Some(StateValue::Holding(holding)) = snapshot.get(&StateKey::Holding(account, asset))?
    {
        units = holding.available.get().saturating_add(holding.held.get()).min(waiting.units.get());
        let share = (u128::from(waiting.reserved.get()) * u128::from(units)).checked_div(waiting.units.get().into());
        principal = share.and_then(|share| u64::try_from(share).ok()).unwrap_or(0);
    }
    Ok(UnpaidClaim {
        asset: AssetText(asset),
        account: AccountText(account),
        payer: AccountText(payer),
        currency: AssetText(currency),
        coupons: Whole(claim.coupons.get()),
        units: Whole(units),
        principal: Whole(principal),
    })
}
