//! Holds: an amount reserved until it is captured, released or expired.
//!
//! - what is reserved stays in the payer's holding, so it is there for the capture and never escapes a freeze;
//! - a capture in order and within the amount fails only at expiry or under a `hold-all` freeze: the payee can't be closed
//!   while a hold is open;
//! - a release never fails for a freeze; one that comes before its reserve leaves a fence that refuses the reserve;
//! - a closed hold and a fence outlive every transaction that could still name them.

mod checks;
mod deferral;
mod history;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::expiry::{self, Expires, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::hold::{
    Action, Change, Event, Fence, Hold, HoldId, Instruction, Key, Party, Refusal, State, Status, Terms,
};
use syndic_types::families::restricted_key::Permission;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};
use syndic_types::transaction::VALIDITY_MILLISECONDS_MAX;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::holds_keep_their_terms)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = match instruction.action {
            Action::Capture { sequence: 1, .. } | Action::Capture { is_final: true, .. } | Action::Expire => {
                Class::Releases
            }
            // The quota refuses a release only where it would add a fence.
            Action::Release { .. } | Action::Defer { .. } => Class::Corrects,
            Action::Reserve { .. } | Action::Increase { .. } | Action::Capture { .. } => Class::Ordinary,
        };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::Permission(Permission::Hold)
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction.action {
            Action::Reserve { .. } | Action::Increase { .. } | Action::Release { by: Party::Payer } => {
                signers.account(instruction.hold.payer)
            }
            Action::Capture { .. } | Action::Defer { .. } | Action::Release { by: Party::Payee } => {
                signers.account(instruction.hold.payee)
            }
            Action::Expire => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let id = &instruction.hold;
        if id.reference.as_str().is_empty() {
            return Err(refused(Refusal::NoReference));
        }
        let stored = stored(execution.overlay, id.key())?;
        let found = expiry::known(execution.overlay, stored, execution.now)?;
        execution.concerned.extend([id.payer, id.payee]);
        match (&instruction.action, found) {
            (Action::Reserve { amount, terms }, None) => execution.hold_reserve(id, *amount, terms),
            (Action::Reserve { .. }, Some(Entry::Hold(first))) => Err(refused(Refusal::Exists(first.transaction))),
            (Action::Release { .. }, None) => execution.hold_fence(id),
            (_, None) => Err(refused(Refusal::Unknown)),
            (_, Some(Entry::Fence(fence))) => Err(refused(Refusal::ReleasedBefore(fence.created))),
            (Action::Increase { total }, Some(Entry::Hold(hold))) => execution.hold_increase(hold, *total),
            (Action::Capture { sequence, amount, is_final }, Some(Entry::Hold(hold))) => {
                execution.hold_capture(hold, *sequence, *amount, *is_final)
            }
            (Action::Release { by }, Some(Entry::Hold(hold))) => execution.hold_release(hold, Some(*by)),
            (Action::Expire, Some(Entry::Hold(hold))) => execution.hold_finish(hold),
            (Action::Defer { sequence, amount }, Some(Entry::Hold(hold))) => {
                execution.hold_defer(&hold, *sequence, *amount)
            }
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Hold];

    fn reservation(_: &StateKey, value: &StateValue) -> Option<Reservation> {
        let StateValue::Hold(state) = value else { return None };
        if let State::Deferred(id, asset, _) = &**state {
            return Some(deferral::reservation(id, *asset));
        }
        let State::Hold(hold) = &**state else { return None };
        let HoldId { payer, payee, reference } = &hold.id;
        let release = Instruction { hold: hold.id.clone(), action: Action::Expire }.into();
        let open = Reservation::of(
            &Entry::Hold(hold.clone()),
            || format!("hold {reference:?} from {payer} to {payee}"),
            release,
        )?;
        Some(Reservation { others: vec![*payee], ..open })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Hold(key) = key else { return Ok(false) };
        let stored = stored(overlay, key)?;
        expiry::is_forgotten(overlay, stored, now)
    }

    fn check_closing(overlay: &mut Overlay<'_>, account: AccountId) -> Result<(), Stop> {
        match incoming(overlay, account)? {
            0 => Ok(()),
            count => Err(refused(Refusal::Incoming(count))),
        }
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::Hold(key @ Key::Hold(..)) = key else { return Ok(()) };
        let Some(Entry::Hold(hold)) = stored(execution.overlay, key)? else { return Ok(()) };
        execution.concerned.extend([hold.id.payer, hold.id.payee]);
        execution.close_hold(hold, Status::Released)
    }
}

/// What the key of a hold can have.
#[derive(Clone)]
enum Entry {
    Hold(Hold),
    Fence(Fence),
}

impl Expires for Entry {
    /// A transaction is valid for an hour at most; the second hour is for a reserve that is signed late.
    const RETENTION_MIN: u64 = 2 * VALIDITY_MILLISECONDS_MAX;

    fn expires(&self) -> Timestamp {
        match self {
            Self::Hold(hold) => hold.terms.expires,
            Self::Fence(fence) => fence.created,
        }
    }

    fn is_open(&self) -> bool {
        matches!(self, Self::Hold(Hold { status: Status::Open, .. }))
    }

    fn owner(&self) -> AccountId {
        let (Self::Hold(Hold { id, .. }) | Self::Fence(Fence { id, .. })) = self;
        id.payer
    }
}

fn state<'o>(overlay: &'o mut Overlay<'_>, key: Key) -> Result<Option<&'o State>, Unreadable> {
    match overlay.get(StateKey::Hold(key))? {
        None => Ok(None),
        Some(StateValue::Hold(state)) => Ok(Some(state)),
        Some(_) => Err(Unreadable),
    }
}

fn stored(overlay: &mut Overlay<'_>, key: Key) -> Result<Option<Entry>, Unreadable> {
    match state(overlay, key)? {
        None => Ok(None),
        Some(State::Hold(hold)) => Ok(Some(Entry::Hold(hold.clone()))),
        Some(State::Fence(fence)) => Ok(Some(Entry::Fence(fence.clone()))),
        Some(State::Incoming(_) | State::Deferred(..)) => Err(Unreadable),
    }
}

/// How many open holds an account is the payee of.
fn incoming(overlay: &mut Overlay<'_>, payee: AccountId) -> Result<u64, Unreadable> {
    match state(overlay, Key::Incoming(payee))? {
        None => Ok(0),
        Some(State::Incoming(count)) => Ok(*count),
        Some(State::Hold(_) | State::Fence(_) | State::Deferred(..)) => Err(Unreadable),
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Hold(refusal))
}

const fn check_open(hold: &Hold) -> Result<(), Stop> {
    match hold.status {
        Status::Open => Ok(()),
        Status::Captured => Err(refused(Refusal::Captured)),
        Status::Released => Err(refused(Refusal::Released)),
        Status::Expired => Err(refused(Refusal::Expired(hold.terms.expires))),
    }
}

impl Execution<'_, '_> {
    fn hold_reserve(&mut self, id: &HoldId, amount: Amount, terms: &Terms) -> Result<(), Stop> {
        self.existing_asset(terms.asset)?;
        self.check_parties(id)?;
        self.standing(id.payer)?.not_closed()?;
        let payee = self.standing(id.payee)?.not_closed()?;
        not_zero(amount)?;
        self.check_deadline(terms.expires)?;
        payee.may_receive()?;
        self.holding(id.payee, terms.asset)?.may_receive()?;
        self.reserve_more(id, terms, amount)?;
        let hold = Hold {
            version: Version,
            id: id.clone(),
            terms: terms.clone(),
            transaction: self.transaction,
            created: self.now,
            total: amount,
            captured: Amount::ZERO,
            captures: 0,
            last_capture: None,
            status: Status::Open,
        };
        // Queued now, so that closing it needs no room in the state.
        self.queue_deletion(id, &Entry::Hold(hold.clone()))?;
        self.count_incoming(id.payee, 1)?;
        self.report(id, Change::Reserved(terms.asset, amount, terms.expires));
        self.put_hold(id.key(), Some(State::Hold(hold)))
    }

    fn hold_fence(&mut self, id: &HoldId) -> Result<(), Stop> {
        self.check_parties(id)?;
        let fence = Fence { version: Version, id: id.clone(), created: self.now };
        self.queue_deletion(id, &Entry::Fence(fence.clone()))?;
        self.report(id, Change::Fenced);
        self.put_hold(id.key(), Some(State::Fence(fence)))
    }

    fn hold_increase(&mut self, hold: Hold, total: Amount) -> Result<(), Stop> {
        self.check_live(&hold)?;
        if !hold.terms.allow_increase {
            return Err(refused(Refusal::FixedAmount));
        }
        let more = total.minus(hold.total).filter(|more| !more.is_zero());
        let more = more.ok_or(refused(Refusal::TotalNotHigher(hold.terms.asset, hold.total)))?;
        self.reserve_more(&hold.id, &hold.terms, more)?;
        self.report(&hold.id, Change::Increased(hold.terms.asset, more));
        self.put_hold(hold.id.key(), Some(State::Hold(Hold { total, ..hold })))
    }

    fn hold_capture(&mut self, hold: Hold, sequence: u32, amount: Amount, is_final: bool) -> Result<(), Stop> {
        let is_deferred = self.check_capture(&hold, sequence, amount)?;
        self.pay_hold(hold, amount, is_final || is_deferred)
    }

    /// Refuses all but the next capture of a live hold, and says whether that capture was deferred.
    fn check_capture(&mut self, hold: &Hold, sequence: u32, amount: Amount) -> Result<bool, Stop> {
        // First, so that a repeated confirm learns that it was made, whatever became of the hold since.
        if (1..=hold.captures).contains(&sequence) {
            return Err(refused(Refusal::CaptureRepeated(sequence)));
        }
        let deferred = self.deferred(&hold.id)?;
        if deferred.is_some_and(|deferred| deferred != amount || is_over(hold.terms.expires, self.now)) {
            return Err(refused(Refusal::CaptureDeferred));
        }
        self.check_live(hold)?;
        if hold.captures.checked_add(1) != Some(sequence) {
            return Err(refused(Refusal::CaptureMissing(hold.captures.saturating_add(1))));
        }
        not_zero(amount)?;
        if amount > hold.left() {
            return Err(refused(Refusal::CaptureExceeds(hold.terms.asset, hold.left())));
        }
        Ok(deferred.is_some())
    }

    /// Makes the next capture, in place of a deferred one.
    fn pay_hold(&mut self, mut hold: Hold, amount: Amount, is_final: bool) -> Result<(), Stop> {
        let (asset, sequence) = (hold.terms.asset, hold.captures.saturating_add(1));
        self.pay_reserved((hold.id.payer, hold.id.payee), asset, amount)?;
        self.forget_deferral(&hold.id)?;
        self.report(&hold.id, Change::Captured(asset, amount, sequence));
        // At most the total.
        (hold.captured, hold.captures, hold.last_capture) =
            (hold.captured.saturating_add(amount.get()), sequence, Some((self.transaction, amount)));
        // One that is used up stays open only if the payer can add to it.
        if is_final || !hold.terms.multiple_captures || hold.left().is_zero() && !hold.terms.allow_increase {
            self.forgone = Some((asset, hold.left()));
            return self.close_hold(hold, Status::Captured);
        }
        self.put_hold(hold.id.key(), Some(State::Hold(hold)))
    }

    /// Releases it for a party, or for nobody because it has expired.
    fn hold_release(&mut self, hold: Hold, by: Option<Party>) -> Result<(), Stop> {
        check_open(&hold)?;
        let expires = hold.terms.expires;
        if by == Some(Party::Payer) && self.deferred(&hold.id)?.is_some() {
            return Err(refused(Refusal::CaptureDeferred));
        }
        if by == Some(Party::Payee) && (!is_over(expires, self.now) || self.deferred(&hold.id)?.is_some()) {
            self.forgone = Some((hold.terms.asset, hold.left()));
        }
        match by {
            _ if is_over(expires, self.now) => self.close_hold(hold, Status::Expired),
            None => Err(refused(Refusal::NotExpired(expires))),
            Some(Party::Payer) if !hold.terms.payer_may_release => Err(refused(Refusal::PayeeReleases(expires))),
            Some(Party::Payer | Party::Payee) => self.close_hold(hold, Status::Released),
        }
    }

    /// Returns what is left to the payer.
    fn close_hold(&mut self, hold: Hold, status: Status) -> Result<(), Stop> {
        let (left, asset) = (hold.left(), hold.terms.asset);
        self.release_to(hold.id.payer, asset, left)?;
        self.forget_deferral(&hold.id)?;
        match status {
            Status::Captured if left.is_zero() => {}
            Status::Expired => self.report(&hold.id, Change::Expired(asset, left)),
            Status::Open | Status::Captured | Status::Released => self.report(&hold.id, Change::Released(asset, left)),
        }
        self.count_incoming(hold.id.payee, -1)?;
        let entry = Entry::Hold(hold.clone());
        // Garbage collection has passed it by while it was open.
        if is_over(entry.forgotten_at(self.overlay)?, self.now) {
            self.queue_deletion(&hold.id, &entry)?;
        }
        self.put_hold(hold.id.key(), Some(State::Hold(Hold { status, ..hold })))
    }

    fn check_parties(&mut self, id: &HoldId) -> Result<(), Stop> {
        self.standing(id.payer)?;
        self.standing(id.payee)?;
        if id.payer == id.payee { Err(RefusalReason::SelfTransfer(id.payer).into()) } else { Ok(()) }
    }

    /// Refuses a hold that is closed, or has expired and is not released yet.
    fn check_live(&self, hold: &Hold) -> Result<(), Stop> {
        check_open(hold)?;
        if is_over(hold.terms.expires, self.now) { Err(refused(Refusal::Expired(hold.terms.expires))) } else { Ok(()) }
    }

    fn reserve_more(&mut self, id: &HoldId, terms: &Terms, amount: Amount) -> Result<(), Stop> {
        self.reserve_for_payment(id.payer, terms.asset, amount)?;
        self.check_future_payee(id.payee, terms.asset)
    }

    fn count_incoming(&mut self, payee: AccountId, change: i64) -> Result<(), Stop> {
        let count = incoming(self.overlay, payee)?.saturating_add_signed(change);
        self.put_hold(Key::Incoming(payee), (count > 0).then_some(State::Incoming(count)))
    }

    fn queue_deletion(&mut self, id: &HoldId, entry: &Entry) -> Result<(), Unreadable> {
        expiry::forget(self.overlay, entry, self.now, EndingKey::Entry(StateKey::Hold(id.key())))
    }

    fn put_hold(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Hold(key), state.map(|state| StateValue::Hold(Box::new(state))))?)
    }

    fn report(&mut self, id: &HoldId, change: Change) {
        self.emit(EventKind::Hold(Event { hold: id.clone(), change }));
    }
}

#[cfg(test)]
mod tests;
