//! Holds: one by its name, and lists by payer or payee.

use crate::Service;
use crate::access::caller::{Caller, forbidden};
use crate::failure::Failure;
use crate::state::cursor::ScanCursor;
use crate::state::pagination::page_limit;
use crate::state::pagination::{PageLimit, dotted_cursor, scan_page};
use std::sync::Arc;
use syndic_api_schema::families::hold::{Hold, HoldDetails, HoldPage, HoldQuery, HoldStatus, HoldsQuery};
use syndic_api_schema::number::Whole;
use syndic_types::families::hold::{HoldId, Key, State as Entry};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Hold`.
const HOLDS_TAG: u8 = 0;

/// Lists holds.
pub async fn list_holds(service: Arc<Service>, caller: Caller, query: HoldsQuery) -> Result<HoldPage, Failure> {
    // Any other filter reads the holds of all payers.
    if caller.role.is_none() && query.payer.as_ref().is_none_or(|payer| !caller.scope.has(payer.0)) {
        return Err(forbidden("at the public listener, `payer` must be the account that signs the read"));
    }
    let cursor = ScanCursor::read(query.after.as_deref());
    let after = dotted_cursor(cursor.position(), |[payer, digest]| {
        Some(StateKey::Hold(Key::Hold(payer.parse().ok()?, digest.parse().ok()?)))
    })?;
    let read = move |service: &Service| {
        let all = KeyPrefix::Hold.then(&HOLDS_TAG);
        let prefix = query.payer.as_ref().map_or(all, |payer| all.then(&payer.0));
        let is_wanted = |hold: &Hold| {
            (query.closed == Some(true) || hold.status == HoldStatus::Open)
                && query.payee.as_ref().is_none_or(|payee| *payee == hold.payee)
        };
        let snapshot = service.shared.store.snapshot()?;
        let limit = PageLimit { listed: page_limit(query.limit), ..PageLimit::SPARSE };
        let (found, next) = scan_page(&snapshot, prefix, after, limit, |key, value| {
            let (StateKey::Hold(Key::Hold(payer, digest)), StateValue::Hold(state)) = (key, value) else { return None };
            Some(((payer, digest), Hold::of(&state).filter(is_wanted).map(|hold| (format!("{payer}.{digest}"), hold))))
        })?;
        let last = found.last().map(|(position, _)| position.clone());
        let next = cursor.next(last, next.map(|(payer, digest)| format!("{payer}.{digest}")))?;
        Ok(HoldPage { holds: found.into_iter().map(|(_, hold)| hold).collect(), next })
    };
    service.scan(read).await
}

/// Returns a hold, or the fence in its place.
pub async fn get_hold(service: Arc<Service>, query: HoldQuery) -> Result<HoldDetails, Failure> {
    let id = HoldId { payer: query.payer.0, payee: query.payee.0, reference: query.reference.0 };
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let found = match snapshot.get(&StateKey::Hold(id.key()))? {
            Some(StateValue::Hold(state)) => Hold::of(&state),
            _ => None,
        };
        let deferred_capture = match snapshot.get(&StateKey::Hold(id.deferred_key()))? {
            Some(StateValue::Hold(state)) => match *state {
                Entry::Deferred(_, _, amount) => Some(Whole(amount.get())),
                _ => None,
            },
            _ => None,
        };
        found.map(|hold| HoldDetails { hold, deferred_capture }).ok_or_else(|| {
            Failure::not_found(format!("there is no hold {:?} from {} to {}", id.reference, id.payer, id.payee))
        })
    };
    service.long_read(read).await
}
