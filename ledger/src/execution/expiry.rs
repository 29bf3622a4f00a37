//! Expiry: the one mechanism for "reserved until a time", and the queue of entries to delete later.
//!
//! - whatever ends at a time is over at that time, for every reader, whether or not it was released or deleted;
//! - an entry that still reserves value is never deleted: an instruction that needs no signature releases it;
//! - a closed one stays readable for a retention after its end, so that whoever asks again learns what became of it.

use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::{kyc, policy};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{EndingItemState, EndingKey, EndingState, StateKey, StateValue};

pub(crate) const HOUR_MILLISECONDS: u64 = 60 * 60 * 1000;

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

/// A state entry that ends at a time.
pub(crate) trait Expires: Clone {
    /// It is retained for at least so many milliseconds after its end, however short `order_retention` is.
    const RETENTION_MIN: u64;

    /// When it ends (exclusive).
    fn expires(&self) -> Timestamp;

    /// Whether it still reserves value.
    fn is_open(&self) -> bool;

    /// The account that made it.
    fn owner(&self) -> AccountId;

    /// When its retention ends.
    fn forgotten_at(&self, overlay: &mut Overlay<'_>) -> Result<Timestamp, Unreadable> {
        let retention = overlay.parameters()?.ok_or(Unreadable)?.parameters.order_retention;
        Ok(self.expires().saturating_add(retention.max(Self::RETENTION_MIN)))
    }
}

/// Value that an entry reserves until a time, and how it is released afterwards; or a payment that is due at a time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reservation {
    /// What it is called, such as `offer ID`.
    pub name: String,
    /// When it expires.
    pub until: Timestamp,
    /// The account that made it. The node of its institution is the first to send the release.
    pub owner: AccountId,
    /// Other accounts that can't be closed while it is open.
    pub others: Vec<AccountId>,
    /// The instruction that releases it once it has expired. No party has to sign it.
    pub release: Instruction,
    /// The instructions that must follow it.
    pub followed_by: Vec<Instruction>,
    /// Whether that instruction needs a transaction of its own.
    pub is_alone: bool,
    /// The entries whose change may make that instruction due before its time.
    pub watches: Vec<StateKey>,
}

impl Reservation {
    /// That of an entry, if it is open.
    pub(crate) fn of(entry: &impl Expires, name: impl FnOnce() -> String, release: Instruction) -> Option<Self> {
        entry.is_open().then(|| Self::at(entry.expires(), entry.owner(), name(), release))
    }

    /// One instruction that is due at a time.
    pub fn at(until: Timestamp, owner: AccountId, name: String, release: Instruction) -> Self {
        Self {
            name,
            until,
            owner,
            others: Vec::new(),
            release,
            followed_by: Vec::new(),
            is_alone: false,
            watches: Vec::new(),
        }
    }
}

/// The most entries that a blocked payment watches. Its retries notice a change of any other.
pub(crate) const WATCHES_MAX: usize = 32;

/// The entries whose change may let a blocked payment to an account through, apart from the payer's.
pub(crate) const fn payee_watches(payee: AccountId, asset: AssetCode) -> [StateKey; 5] {
    [
        StateKey::Policy(policy::Key::Policy(asset)),
        StateKey::Account(payee),
        StateKey::Holding(payee, asset),
        StateKey::Policy(policy::Key::Holder(asset, payee)),
        StateKey::Kyc(kyc::Key::Check(payee)),
    ]
}

/// An entry as instructions see it: none once it is closed and its retention has ended, whether or not it was deleted.
pub(crate) fn known<T: Expires>(
    overlay: &mut Overlay<'_>,
    stored: Option<T>,
    now: Timestamp,
) -> Result<Option<T>, Unreadable> {
    let Some(entry) = stored else { return Ok(None) };
    let is_retained = !is_over(entry.forgotten_at(overlay)?, now);
    Ok((entry.is_open() || is_retained).then_some(entry))
}

/// Whether an entry is stored, and no instruction can see it any more.
pub(crate) fn is_forgotten<T: Expires>(
    overlay: &mut Overlay<'_>,
    stored: Option<T>,
    now: Timestamp,
) -> Result<bool, Unreadable> {
    Ok(stored.is_some() && known(overlay, stored, now)?.is_none())
}

/// Queues an entry for deletion at the end of its retention.
pub(crate) fn forget(
    overlay: &mut Overlay<'_>,
    entry: &impl Expires,
    now: Timestamp,
    key: EndingKey,
) -> Result<(), Unreadable> {
    // It may have stayed open for long after that: hours before this one are cleared already.
    let at = entry.forgotten_at(overlay)?.max(now);
    note(overlay, at, key)
}

/// Notes that a key can be cleared away once a time has come.
pub(crate) fn note(overlay: &mut Overlay<'_>, until: Timestamp, key: EndingKey) -> Result<(), Unreadable> {
    let hour = hour_of(until);
    let mut ending = overlay.ending(hour)?.copied().unwrap_or(EndingState { version: Version, noted: 0, cleared: 0 });
    let item = EndingItemState { version: Version, key };
    overlay.set_new(StateKey::EndingItem(hour, ending.noted), StateValue::EndingItem(item));
    // An hour has fewer than 2^64 endings.
    ending.noted = ending.noted.saturating_add(1);
    overlay.set(StateKey::Ending(hour), Some(StateValue::Ending(ending)))
}
