//! Things that end: order keys that are no longer remembered, payments that can no longer be refunded, old proposals.
//!
//! - whatever ends at a time is over at that time, for every reader, whether or not it was cleared away;
//! - the lane that clears away runs before a block's transactions, in the order (hour, place), bounded per
//!   block, and changes no outcome: it only frees space;
//! - a thing that was noted again for a later hour stays until then.

use crate::long_entries;
use crate::state::{Overlay, StateRead, Unreadable};
use syndic_types::auction::AuctionState;
use syndic_types::codec::Version;
use syndic_types::gift::GiftState;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;
use syndic_types::offer::OfferState;
use syndic_types::request::RequestState;
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingItemState, EndingKey, EndingState, StateKey, StateValue};
use syndic_types::voucher::{Shown, ShownCode, ShownState};

/// The most things and empty hours that the lane clears in a block. It has to exceed, on average, the order keys
/// and refundable payments that a block adds; a lag costs space, never correctness. A long one counts once more for each
/// kibibyte, since it is read.
pub(crate) const ENDINGS_PER_BLOCK_MAX: u32 = 10_000;

const HOUR_MILLISECONDS: u64 = 60 * 60 * 1000;

/// The hour in which a time lies, counted from 1970.
pub(crate) const fn hour_of(time: Timestamp) -> u64 {
    match time.get().checked_div(HOUR_MILLISECONDS) {
        Some(hour) => hour,
        None => 0,
    }
}

/// Whether something that ends at a time is over now: its window is half open.
pub(crate) fn is_over(until: Timestamp, now: Timestamp) -> bool {
    now >= until
}

/// What is kept as long as it holds something, or for so long after its end that whoever looks again sees what became of it.
fn known<S: StateRead, T>(
    overlay: &mut Overlay<'_, S>,
    found: Option<T>,
    now: Timestamp,
    end: impl Fn(&T) -> (Timestamp, bool),
) -> Result<Option<T>, Unreadable> {
    let Some(state) = found else { return Ok(None) };
    let retention = overlay.parameters()?.ok_or(Unreadable)?.parameters.order_retention;
    let (until, holds_value) = end(&state);
    Ok((holds_value || !is_over(until.saturating_add(retention), now)).then_some(state))
}

macro_rules! known {
    ($($name:ident: $read:ident($key:ty) => $state:ty, $end:expr;)*) => {
        $(pub(crate) fn $name<S: StateRead>(
            overlay: &mut Overlay<'_, S>,
            key: $key,
            now: Timestamp,
        ) -> Result<Option<$state>, Unreadable> {
            let found = overlay.$read(key)?.cloned();
            known(overlay, found, now, $end)
        })*
    };
}

known! {
    known_gift: gift(PublicKey) => GiftState, |gift| (gift.until, !gift.left.is_empty());
    known_offer: offer(PaymentId) => OfferState, |state| (state.offer.until, !state.left.is_empty());
    known_shown: shown(ShownCode) => ShownState, |state| (state.until, state.shown == Shown::Open);
    known_auction: auction(PaymentId) => AuctionState, |state| (state.end(), !state.is_settled);
    known_request: request(PaymentId) => RequestState, |state| (state.request.until, false);
}

/// Notes that something that ends at a time, and holds nothing any more, can be cleared away a while after its end.
pub(crate) fn forget<S: StateRead>(
    overlay: &mut Overlay<'_, S>,
    until: Timestamp,
    now: Timestamp,
    key: EndingKey,
) -> Result<(), Unreadable> {
    let retention = overlay.parameters()?.ok_or(Unreadable)?.parameters.order_retention;
    // It may have held value for long after that: hours before this one are cleared already.
    note(overlay, until.saturating_add(retention).max(now), key)
}

/// Notes that a key can be cleared away once a time has come.
pub(crate) fn note<S: StateRead>(
    overlay: &mut Overlay<'_, S>,
    until: Timestamp,
    key: EndingKey,
) -> Result<(), Unreadable> {
    let hour = hour_of(until);
    let mut ending = overlay.ending(hour)?.copied().unwrap_or(EndingState { version: Version, noted: 0, cleared: 0 });
    let item = EndingItemState { version: Version, key };
    overlay.set_new(StateKey::EndingItem(hour, ending.noted), StateValue::EndingItem(item));
    // An hour has fewer than 2^64 endings.
    ending.noted = ending.noted.saturating_add(1);
    overlay.set(StateKey::Ending(hour), Some(StateValue::Ending(ending)))
}

/// Clears away what has ended, from the hour up to which that was done before; gives the hour up to which it is
/// done now. Only whole hours that are over are cleared.
pub(crate) fn clear<S: StateRead>(
    overlay: &mut Overlay<'_, S>,
    ended_until: u64,
    now: Timestamp,
) -> Result<u64, Unreadable> {
    let mut budget = ENDINGS_PER_BLOCK_MAX;
    let mut hour = ended_until;
    while hour < hour_of(now) && budget > 0 {
        budget = budget.saturating_sub(1);
        if let Some(ending) = overlay.ending(hour)?.copied() {
            let ending = clear_hour(overlay, hour, ending, now, &mut budget)?;
            if ending.cleared < ending.noted {
                overlay.set(StateKey::Ending(hour), Some(StateValue::Ending(ending)))?;
                return Ok(hour);
            }
            overlay.set(StateKey::Ending(hour), None)?;
        }
        hour = hour.saturating_add(1);
    }
    Ok(hour)
}

fn clear_hour<S: StateRead>(
    overlay: &mut Overlay<'_, S>,
    hour: u64,
    mut ending: EndingState,
    now: Timestamp,
    budget: &mut u32,
) -> Result<EndingState, Unreadable> {
    while ending.cleared < ending.noted && *budget > 0 {
        *budget = budget.saturating_sub(1);
        let item = overlay.ending_item(hour, ending.cleared)?.copied().ok_or(Unreadable)?;
        overlay.set(StateKey::EndingItem(hour, ending.cleared), None)?;
        ending.cleared = ending.cleared.saturating_add(1);
        let (key, until) = match item.key {
            EndingKey::Order(payer, order) => {
                (StateKey::Order(payer, order), overlay.order(payer, order)?.map(|state| state.until))
            }
            EndingKey::Payment(payment) => {
                (StateKey::Payment(payment), overlay.payment(payment)?.map(|state| state.until))
            }
            // Noted for the time at which it is forgotten.
            EndingKey::Proposal(number) => (StateKey::Proposal(number), Some(now)),
            // The same, unless the key serves a new one since.
            EndingKey::Gift(key) => {
                let is_over = overlay.gift(key)?.is_some() && known_gift(overlay, key, now)?.is_none();
                (StateKey::Gift(key), is_over.then_some(now))
            }
            EndingKey::Auction(id) => {
                let is_over = overlay.auction(id)?.is_some() && known_auction(overlay, id, now)?.is_none();
                (StateKey::Auction(id), is_over.then_some(now))
            }
            EndingKey::Shown(code) => {
                let is_over = overlay.shown(code)?.is_some() && known_shown(overlay, code, now)?.is_none();
                (StateKey::Shown(code), is_over.then_some(now))
            }
            EndingKey::Offer(id) => {
                let is_over = overlay.offer(id)?.is_some() && known_offer(overlay, id, now)?.is_none();
                (StateKey::Offer(id), is_over.then_some(now))
            }
            EndingKey::Request(id) => {
                let is_over = overlay.request(id)?.is_some() && known_request(overlay, id, now)?.is_none();
                (StateKey::Request(id), is_over.then_some(now))
            }
            EndingKey::Sale(by, sale) => (StateKey::Sale(by, sale), overlay.sale(by, sale)?.map(|state| state.until)),
            EndingKey::VoucherHolder(account, asset) => {
                let is_there = overlay.voucher_holder(account, asset)?.is_some();
                let until = overlay.voucher_terms(asset)?.map(|state| state.terms.until);
                (StateKey::VoucherHolder(account, asset), until.filter(|_| is_there))
            }
        };
        *budget = budget.saturating_sub(overlay.get(key)?.map_or(0, long_entries::kibibytes));
        if until.is_some_and(|until| is_over(until, now)) {
            overlay.set(key, None)?;
        }
    }
    Ok(ending)
}

#[cfg(test)]
mod tests;
