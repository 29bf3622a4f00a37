//! Mandates and standing orders: lists by payer or creditor.

use crate::Service;
use crate::billing::fees::offers::MANDATES_TAG;
use crate::failure::{Failure, unreadable};
use crate::state::cursor::ScanCursor;
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, dotted_cursor, scan_page};
use std::sync::Arc;
use syndic_api_schema::families::checkout::orders::{Allowance, AllowanceQuery};
use syndic_api_schema::families::mandate::{Ceiling, LimitUsage, Mandate, MandatePage, MandateStatus, MandatesQuery};
use syndic_api_schema::families::standing_order::{StandingOrder, StandingOrderPage, StandingOrdersQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AssetText, DigestText, PeriodText};
use syndic_node_core::process::clock;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::calendar::Series;
use syndic_types::families::mandate::{self, Key, MandateId};
use syndic_types::families::standing_order;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The most ceilings that the first page lists.
const CEILINGS_MAX: usize = 1_000;
/// The tag of `Key::Ceiling`.
const CEILINGS_TAG: u8 = 2;

/// Lists mandates, with what is left of their limits and what is announced.
pub async fn list_mandates(service: Arc<Service>, query: MandatesQuery) -> Result<MandatePage, Failure> {
    let cursor = ScanCursor::read(query.after.as_deref());
    let after = dotted_cursor(cursor.position(), |[payer, digest]| {
        Some(StateKey::Mandate(Key::Mandate(payer.parse().ok()?, digest.parse().ok()?)))
    })?;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let snapshot = &view.snapshot;
        let mut page = MandatePage { mandates: Vec::new(), ceilings: Vec::new(), next: None };
        let [payer, creditor] = [&query.payer, &query.creditor].map(|given| given.as_ref().map(|account| account.0));
        if let (Some(payer), Some(creditor), Some(reference)) = (payer, creditor, &query.reference) {
            let key = MandateId { payer, creditor, reference: reference.0.clone() }.key();
            if let Some(found) = snapshot.get(&StateKey::Mandate(key))?.and_then(mandate_of) {
                page.mandates.push(listed(&view, &found)?);
            }
            return Ok(page);
        }
        // A query that also names a creditor may be that creditor's, who must not learn what the others collect.
        if let (Some(payer), None, None) = (payer, creditor, &query.after) {
            page.ceilings = ceilings_of(snapshot, payer)?;
        }
        let all = KeyPrefix::Mandate.then(&MANDATES_TAG);
        let prefix = payer.map_or(all, |payer| all.then(&payer));
        let (found, next) = scan_page(snapshot, prefix, after, PageLimit::SPARSE, |_, value| {
            let found = mandate_of(value)?;
            let is_wanted = creditor.is_none_or(|wanted| wanted == found.id.creditor)
                && query.reference.as_ref().is_none_or(|wanted| wanted.0 == found.id.reference);
            Some((found.id.clone(), is_wanted.then_some(found)))
        })?;
        let mandates = found.iter().map(|found| listed(&view, found)).collect::<Result<_, _>>()?;
        let position = |id: &MandateId| format!("{}.{}", id.payer, id.digest());
        let next = cursor.next(found.last().map(|last| position(&last.id)), next.as_ref().map(position))?;
        Ok(MandatePage { mandates, next, ..page })
    };
    service.scan(read).await
}

/// What a mandate's periodic limits allow now.
pub async fn get_allowance(service: Arc<Service>, query: AllowanceQuery) -> Result<Allowance, Failure> {
    let id = MandateId { payer: query.payer.0, creditor: query.creditor.0, reference: query.reference.0 };
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let found = snapshot.get(&StateKey::Mandate(id.key()))?.and_then(mandate_of);
        let mandate = found.ok_or_else(|| Failure::not_found("there is no such mandate"))?;
        let (mut allowance, now) = (Allowance::default(), clock::now());
        if let Some(StateValue::Mandate(state)) = snapshot.get(&StateKey::Mandate(id.arrears_key()))?
            && let mandate::State::Arrears(arrears) = *state
        {
            allowance.arrears = Whole(arrears.at(&mandate, now).total().get());
            allowance.arrears_periods = arrears.periods;
        }
        let present = |meter: &mandate::Meter| {
            let series = meter.series(mandate.terms.from, mandate.terms.utc_offset);
            let meter = meter.in_period(series.index_at(now));
            let is_exhausted = meter.limit.count.is_some_and(|most| meter.count >= most);
            let left = if is_exhausted { 0 } else { meter.limit.amount?.saturating_sub(meter.amount.get()).get() };
            Some((left, series, meter.index))
        };
        if let Some((left, series, index)) = mandate.meters.iter().filter_map(present).min_by_key(|(left, ..)| *left) {
            allowance.period = Some(PeriodText(series.period));
            allowance.period_start = Some(Whole(series.start(index).get()));
            allowance.period_end = Some(Whole(series.start(index.saturating_add(1)).get()));
            allowance.left = Some(Whole(left));
        }
        Ok(allowance)
    };
    service.long_read(read).await
}

/// A mandate that its payer has suspended is reported as paused: the same instruction resumes both.
fn listed(view: &LedgerView<'_>, state: &mandate::Mandate) -> Result<Mandate, Failure> {
    let mut json = Mandate::of(state, clock::now());
    let key = StateKey::Mandate(state.id.key());
    if json.status == MandateStatus::Active
        && syndic_ledger::is_suspended(view, state.id.payer, key).map_err(unreadable)?
    {
        json.status = MandateStatus::Paused;
    }
    Ok(json)
}

pub(crate) fn mandate_of(value: StateValue) -> Option<Box<mandate::Mandate>> {
    let StateValue::Mandate(state) = value else { return None };
    if let mandate::State::Mandate(found) = *state { Some(found) } else { None }
}

fn ceilings_of(snapshot: &StateSnapshot<'_>, payer: AccountId) -> Result<Vec<Ceiling>, Failure> {
    let mut ceilings = Vec::new();
    for entry in
        snapshot.scan(StatePrefix::Of(KeyPrefix::Mandate.then(&CEILINGS_TAG).then(&payer)), None)?.take(CEILINGS_MAX)
    {
        if let (StateKey::Mandate(Key::Ceiling(_, asset)), StateValue::Mandate(state)) = entry?
            && let mandate::State::Ceiling(meter, offset) = *state
        {
            let usage = LimitUsage::of(&meter, Series::of_calendar(meter.limit.period, offset), clock::now());
            ceilings.push(Ceiling { asset: AssetText(asset), usage });
        }
    }
    Ok(ceilings)
}

/// Lists an account's standing orders.
pub async fn list_standing_orders(
    service: Arc<Service>,
    query: StandingOrdersQuery,
) -> Result<StandingOrderPage, Failure> {
    let payer = query.payer.0;
    let after = query.after.map(|after| StateKey::StandingOrder(standing_order::Key(payer, after.0)));
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let prefix = KeyPrefix::StandingOrder.then(&payer);
        let (standing_orders, next) = scan_page(&snapshot, prefix, after, PageLimit::DENSE, |key, value| {
            let StateKey::StandingOrder(key) = key else { return None };
            let (state, dates) = syndic_ledger::standing_order_of(&value)?;
            Some((DigestText(key.1), Some(StandingOrder::with_dates(state, dates))))
        })?;
        Ok(StandingOrderPage { standing_orders, next })
    };
    service.scan(read).await
}
