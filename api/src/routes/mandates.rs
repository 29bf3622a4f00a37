//! Mandates and standing orders: lists by payer or creditor.

use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::mandate::{Ceiling, LimitUsage, MANDATES, Mandate, MandatePage, MandatesQuery};
use syndic_api_schema::families::standing_order::{STANDING_ORDERS, StandingOrderPage, StandingOrdersQuery};
use syndic_api_schema::text::{AssetText, DigestText};
use syndic_node_core::process::clock;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::calendar::Series;
use syndic_types::families::mandate::{self, Key, MandateId};
use syndic_types::families::standing_order;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The most entries that one page reads, and the most that it lists.
const READ_MAX: usize = 50_000;
const PAGE_MAX: usize = 1_000;
/// The tags of `Key::Mandate` and `Key::Ceiling`.
const MANDATES_TAG: u8 = 0;
const CEILINGS_TAG: u8 = 2;

/// Lists mandates, with what is left of their limits and what is announced.
///
/// With `payer` only that account's mandates are read; otherwise all mandates are read through, page by page.
#[utoipa::path(
    get,
    path = MANDATES,
    tag = "mandates",
    params(MandatesQuery),
    responses((status = 200, description = "A page of mandates.", body = MandatePage), Problems)
)]
pub(crate) async fn list_mandates(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<MandatesQuery>,
) -> Result<Json<MandatePage>, Failure> {
    let after = query.after.as_deref().map(read_cursor).transpose()?;
    let read = move |api: &Api| {
        let (snapshot, now) = (api.shared.store.snapshot()?, clock::now());
        let mut page = MandatePage { mandates: Vec::new(), ceilings: Vec::new(), next: None };
        let [payer, creditor] = [&query.payer, &query.creditor].map(|given| given.as_ref().map(|account| account.0));
        if let (Some(payer), Some(creditor), Some(reference)) = (payer, creditor, &query.reference) {
            let key = MandateId { payer, creditor, reference: reference.0.clone() }.key();
            page.mandates.extend(
                snapshot.get(&StateKey::Mandate(key))?.and_then(mandate_of).map(|found| Mandate::of(&found, now)),
            );
            return Ok(page);
        }
        // A query that also names a creditor may be that creditor's, who must not learn what the others collect.
        if let (Some(payer), None, None) = (payer, creditor, after) {
            page.ceilings = ceilings_of(&snapshot, payer)?;
        }
        let all = KeyPrefix::Mandate.then(&MANDATES_TAG);
        let prefix = StatePrefix::Of(payer.map_or(all, |payer| all.then(&payer)));
        for (read, entry) in (1..).zip(snapshot.scan(prefix, after.as_ref())?) {
            let Some(found) = mandate_of(entry?.1) else { continue };
            if creditor.is_none_or(|wanted| wanted == found.id.creditor)
                && query.reference.as_ref().is_none_or(|wanted| wanted.0 == found.id.reference)
            {
                page.mandates.push(Mandate::of(&found, now));
            }
            if page.mandates.len() >= PAGE_MAX || read >= READ_MAX {
                return Ok(MandatePage { next: Some(format!("{}.{}", found.id.payer, found.id.digest())), ..page });
            }
        }
        Ok(page)
    };
    api.scan(read).await.map(Json)
}

fn mandate_of(value: StateValue) -> Option<Box<mandate::Mandate>> {
    let StateValue::Mandate(state) = value else { return None };
    if let mandate::State::Mandate(found) = *state { Some(found) } else { None }
}

fn ceilings_of(snapshot: &StateSnapshot<'_>, payer: AccountId) -> Result<Vec<Ceiling>, Failure> {
    let mut ceilings = Vec::new();
    for entry in
        snapshot.scan(StatePrefix::Of(KeyPrefix::Mandate.then(&CEILINGS_TAG).then(&payer)), None)?.take(PAGE_MAX)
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

fn read_cursor(text: &str) -> Result<StateKey, Failure> {
    let key =
        text.split_once('.').and_then(|(payer, digest)| Some(Key::Mandate(payer.parse().ok()?, digest.parse().ok()?)));
    key.map(StateKey::Mandate)
        .ok_or_else(|| Failure::malformed("after: expected the `next` of a page").with_field("after"))
}

/// Lists an account's standing orders.
#[utoipa::path(
    get,
    path = STANDING_ORDERS,
    tag = "mandates",
    params(StandingOrdersQuery),
    responses((status = 200, description = "A page of standing orders.", body = StandingOrderPage), Problems)
)]
pub(crate) async fn list_standing_orders(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<StandingOrdersQuery>,
) -> Result<Json<StandingOrderPage>, Failure> {
    let payer = query.payer.0;
    let after = query.after.map(|after| StateKey::StandingOrder(standing_order::Key(payer, after.0)));
    let read = move |api: &Api| {
        let (snapshot, mut standing_orders) = (api.shared.store.snapshot()?, Vec::new());
        for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::StandingOrder.then(&payer)), after.as_ref())? {
            let (StateKey::StandingOrder(key), StateValue::StandingOrder(state)) = entry? else { continue };
            standing_orders.push((&*state).into());
            if standing_orders.len() >= PAGE_MAX {
                return Ok(StandingOrderPage { standing_orders, next: Some(DigestText(key.1)) });
            }
        }
        Ok(StandingOrderPage { standing_orders, next: None })
    };
    api.scan(read).await.map(Json)
}
