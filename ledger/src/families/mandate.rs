//! Mandates: grant, amend, announce, refuse, pause, revoke; ceilings and guarantees. Collections and refunds are in `collect`.
//!
//! - whatever the payer does takes effect at once, also for announced collections, and no freeze or full state stops a revocation;
//! - an ended mandate is kept for the retention, so that a collection learns why it is refused.

mod arrears;
mod checks;
mod collect;
mod history;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::authority::forget_consent;
use crate::execution::expiry::{self, Expires, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::{Period, UTC_OFFSET_MAX};
use syndic_types::codec::{List, Version};
use syndic_types::families::mandate::{
    ANNOUNCEMENT_HORIZON, Action, Announcement, COLLECTION_WINDOW, Change, Collect, Event, Instruction, Key,
    LIMITS_MAX, Limit, Limits, Mandate, MandateId, Meter, Refusal, Scheme, State, Status, Terms,
};
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::{Instruction as AnyInstruction, Order};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] =
        &[(Invariant::FamilyRulesHold, checks::mandates_keep_their_limits)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let ends =
            matches!(instruction, Instruction::Mandate(_, Action::Revoke | Action::Surrender | Action::Refund(_)));
        Profile { class: if ends { Class::Releases } else { Class::Ordinary }, long_entry: None }
    }

    fn permission(instruction: &Instruction) -> Need {
        let is_creditors = matches!(
            instruction,
            Instruction::Mandate(_, Action::Announce(..) | Action::Collect(_) | Action::Surrender)
        );
        if is_creditors { Need::Permission(Permission::Collect) } else { Need::OwnKeys }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Mandate(id, Action::Announce(..) | Action::Collect(_) | Action::Surrender) => {
                signers.account(id.creditor)
            }
            Instruction::Mandate(id, _) => signers.account(id.payer),
            Instruction::Ceiling { account, .. } => signers.account(*account),
            Instruction::Guarantee { creditor, account, amount, .. } => {
                signers.administrator_of(creditor.institution)?;
                if amount.is_zero() { Ok(()) } else { signers.account(*account) }
            }
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        // The invariant compares usage with the limits that a transaction leaves.
        let sets_limits =
            matches!(instruction, Instruction::Mandate(_, Action::Amend(_)) | Instruction::Ceiling { .. });
        if sets_limits && execution.instructions.iter().any(is_collection) {
            return Err(refused(Refusal::LimitsWithCollection));
        }
        match instruction {
            Instruction::Mandate(id, action) => execution.act_on_mandate(id, action),
            Instruction::Ceiling { account, asset, limit, utc_offset } => {
                execution.set_ceiling(*account, *asset, *limit, *utc_offset)
            }
            &Instruction::Guarantee { creditor, account, asset, amount } => {
                execution.set_guarantee(creditor, account, asset, amount)
            }
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Mandate(key) = key else { return Ok(false) };
        match overlay.mandate(key)?.cloned() {
            Some(State::Mandate(mandate)) => {
                let (payer, arrears) = (mandate.id.payer, mandate.id.arrears_key());
                let is_forgotten = expiry::is_forgotten(overlay, Some(*mandate), now)?;
                if is_forgotten {
                    forget_consent(overlay, payer, StateKey::Mandate(key))?;
                    overlay.remove(StateKey::Mandate(arrears))?;
                }
                Ok(is_forgotten)
            }
            Some(State::Collection(collection)) => Ok(is_over(collection.until, now)),
            _ => Ok(false),
        }
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

impl Expires for Mandate {
    const RETENTION_MIN: u64 = 2 * expiry::HOUR_MILLISECONDS;

    fn expires(&self) -> Timestamp {
        if let Status::Revoked(at) = self.status { at } else { self.terms.until }
    }

    fn is_open(&self) -> bool {
        false
    }

    fn owner(&self) -> AccountId {
        self.id.payer
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Mandate(refusal))
}

fn is_collection(instruction: &AnyInstruction) -> bool {
    matches!(instruction, AnyInstruction::Mandate(own) if matches!(**own, Instruction::Mandate(_, Action::Collect(_))))
}

const fn is_offset(minutes: i16) -> bool {
    minutes.unsigned_abs() <= UTC_OFFSET_MAX.unsigned_abs()
}

/// The meters of limits. One for the same periods as an earlier meter keeps its usage.
fn meters(limits: &Limits, earlier: &[Meter]) -> Result<List<Meter, LIMITS_MAX>, Stop> {
    let periods = |limit: &Limit| (limit.period, limit.is_anchored);
    let mut meters: Vec<Meter> = Vec::new();
    for limit in &limits.periodic {
        let is_valid = (limit.amount.is_some() || limit.count.is_some())
            && limit.amount != Some(Amount::ZERO)
            && limit.count != Some(0)
            && meters.iter().all(|meter| periods(&meter.limit) != periods(limit));
        if !is_valid {
            return Err(refused(Refusal::Malformed));
        }
        let unused = Meter { limit: *limit, index: 0, amount: Amount::ZERO, count: 0 };
        let used = earlier.iter().find(|meter| periods(&meter.limit) == periods(limit));
        meters.push(used.map_or(unused, |meter| Meter { limit: *limit, ..*meter }));
    }
    List::try_from(meters).ok().filter(|_| !limits.each.is_zero()).ok_or(refused(Refusal::Malformed))
}

impl Execution<'_, '_> {
    /// Collects a line of a payout, whose header the creditor has signed.
    pub(crate) fn collect_for_payout(&mut self, id: &MandateId, collect: Collect) -> Result<(), Stop> {
        self.act_on_mandate(id, &Action::Collect(collect))
    }

    fn act_on_mandate(&mut self, id: &MandateId, action: &Action) -> Result<(), Stop> {
        self.concerned.extend([id.payer, id.creditor]);
        let change = self.mandate_action(id, action)?;
        self.emit(EventKind::Mandate(Event { mandate: id.clone(), change }));
        Ok(())
    }

    fn mandate_action(&mut self, id: &MandateId, action: &Action) -> Result<Change, Stop> {
        // A freeze may be the answer to stolen keys, which must not widen a mandate meanwhile.
        if matches!(action, Action::Amend(_) | Action::Resume) {
            self.standing(id.payer)?.may_act()?;
        }
        self.update_arrears(id, action)?;
        let (mut mandate, change) = match action {
            Action::Grant(terms, limits) => (self.grant(id, terms, limits)?, Change::Granted),
            Action::Collect(collect) => (self.collect(id, collect)?, Change::Collected(collect.asset, collect.amount)),
            // The right to a refund outlives the mandate.
            Action::Refund(payment) => return self.refund_collection(id, *payment),
            Action::Amend(limits) => {
                let mandate = self.mandate(id)?;
                (Mandate { each: limits.each, meters: meters(limits, &mandate.meters)?, ..mandate }, Change::Amended)
            }
            Action::Announce(order, amount, due) => {
                let mandate = self.announce(id, order, *amount, *due)?;
                let asset = mandate.terms.asset;
                (mandate, Change::Announced(asset, *amount, *due))
            }
            Action::Refuse(order) => {
                let mandate = self.mandate(id)?;
                let mut all = mandate.announcements.to_vec();
                let announced = all.iter_mut().find(|announced| announced.order == *order);
                announced.ok_or(refused(Refusal::NotAnnounced))?.is_refused = true;
                (Mandate { announcements: List::try_from(all).unwrap_or_default(), ..mandate }, Change::Refused)
            }
            Action::Pause => (Mandate { status: Status::Paused, ..self.mandate(id)? }, Change::Paused),
            Action::Resume => (Mandate { status: Status::Active, ..self.mandate(id)? }, Change::Resumed),
            Action::Revoke | Action::Surrender => {
                (Mandate { status: Status::Revoked(self.now), ..self.mandate(id)? }, Change::Revoked)
            }
        };
        if matches!(change, Change::Granted | Change::Resumed) {
            self.confirm_consent(id.payer, StateKey::Mandate(id.key()))?;
        }
        if change == Change::Revoked {
            mandate.announcements = List::new();
        }
        if matches!(change, Change::Granted | Change::Revoked) && mandate.expires() != Timestamp::MAX {
            expiry::forget(self.overlay, &mandate, self.now, EndingKey::Entry(StateKey::Mandate(id.key())))?;
        }
        self.put_mandate_entry(id.key(), Some(State::Mandate(Box::new(mandate))))?;
        Ok(change)
    }

    fn known_mandate(&mut self, id: &MandateId) -> Result<Option<Mandate>, Unreadable> {
        let stored = if let Some(State::Mandate(mandate)) = self.overlay.mandate(id.key())? {
            Some((**mandate).clone())
        } else {
            None
        };
        expiry::known(self.overlay, stored, self.now)
    }

    /// A mandate that has not ended, without the announcements whose window is over.
    fn mandate(&mut self, id: &MandateId) -> Result<Mandate, Stop> {
        let mandate = self.known_mandate(id)?.ok_or(refused(Refusal::Unknown))?;
        if let Status::Revoked(at) = mandate.status {
            return Err(refused(Refusal::Revoked(at)));
        }
        if is_over(mandate.terms.until, self.now) {
            return Err(refused(Refusal::Expired(mandate.terms.until)));
        }
        let mut announcements = mandate.announcements.to_vec();
        announcements.retain(|announced| !is_over(announced.due.saturating_add(COLLECTION_WINDOW), self.now));
        Ok(Mandate { announcements: List::try_from(announcements).unwrap_or_default(), ..mandate })
    }

    /// The same if the creditor can use it.
    fn usable_mandate(&mut self, id: &MandateId) -> Result<Mandate, Stop> {
        let mandate = self.mandate(id)?;
        self.standing(id.creditor)?.not_closed()?.may_act()?;
        if mandate.status == Status::Paused {
            return Err(refused(Refusal::Paused));
        }
        self.check_not_suspended(id.payer, StateKey::Mandate(id.key()))?;
        if mandate.terms.scheme == Scheme::Once && mandate.collected.is_some() {
            return Err(refused(Refusal::Used));
        }
        if is_over(mandate.dormant_from(), self.now) {
            return Err(refused(Refusal::Dormant(mandate.dormant_from())));
        }
        Ok(mandate)
    }

    fn grant(&mut self, id: &MandateId, terms: &Terms, limits: &Limits) -> Result<Mandate, Stop> {
        self.existing_asset(terms.asset)?;
        if self.known_mandate(id)?.is_some() {
            return Err(refused(Refusal::Exists));
        }
        for payee in terms.payees.iter().chain([&id.creditor]) {
            self.standing(*payee)?.not_closed()?;
            if *payee == id.payer {
                return Err(RefusalReason::SelfTransfer(id.payer).into());
            }
        }
        let is_valid = !id.reference.as_str().is_empty()
            && terms.from.max(self.now) < terms.until
            && terms.dormant_after > 0
            && is_offset(terms.utc_offset);
        if !is_valid {
            return Err(refused(Refusal::Malformed));
        }
        let meters = meters(limits, &[])?;
        self.standing(id.payer)?.not_closed()?.may_act()?;
        self.check_kyc(id.payer, terms.kyc_level)?;
        Ok(Mandate {
            version: Version,
            id: id.clone(),
            terms: terms.clone(),
            each: limits.each,
            meters,
            granted: self.now,
            collected: None,
            announcements: List::new(),
            status: Status::Active,
        })
    }

    fn announce(&mut self, id: &MandateId, order: &Order, amount: Amount, due: Timestamp) -> Result<Mandate, Stop> {
        let mut mandate = self.usable_mandate(id)?;
        not_zero(amount)?;
        let earliest = self.now.saturating_add(mandate.terms.notice);
        if due < earliest {
            return Err(refused(Refusal::NoticeTooShort(earliest)));
        }
        let latest = earliest.saturating_add(ANNOUNCEMENT_HORIZON);
        if due > latest {
            return Err(refused(Refusal::DueTooLate(latest)));
        }
        if amount > mandate.each {
            return Err(refused(Refusal::OverEach(mandate.terms.asset, mandate.each)));
        }
        let announcement = Announcement { order: order.clone(), amount, due, is_refused: false };
        if mandate.announcements.iter().any(|other| other.order == *order) {
            return Err(refused(Refusal::Announced));
        }
        mandate.announcements.push(announcement).map_err(|_| refused(Refusal::Announced))?;
        Ok(mandate)
    }

    fn set_ceiling(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        limit: Option<(Period, Amount)>,
        utc_offset: i16,
    ) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        self.standing(account)?.not_closed()?.may_act()?;
        if !is_offset(utc_offset) {
            return Err(refused(Refusal::Malformed));
        }
        let key = Key::Ceiling(account, asset);
        let Some((period, amount)) = limit else { return self.put_mandate_entry(key, None) };
        let limit = Limit { period, is_anchored: false, amount: Some(amount), count: None };
        let meter = match self.overlay.mandate(key)? {
            Some(State::Ceiling(meter, offset)) if (meter.limit.period, *offset) == (period, utc_offset) => {
                Meter { limit, ..*meter }
            }
            _ => Meter { limit, index: 0, amount: Amount::ZERO, count: 0 },
        };
        self.put_mandate_entry(key, Some(State::Ceiling(meter, utc_offset)))
    }

    fn set_guarantee(
        &mut self,
        creditor: AccountId,
        account: AccountId,
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        let key = Key::Guarantee(creditor, asset);
        self.concerned.push(account);
        if amount.is_zero() {
            return match self.overlay.mandate(key)? {
                Some(State::Guarantee(named, _)) if *named == account => self.put_mandate_entry(key, None),
                _ => Err(RefusalReason::NoChange.into()),
            };
        }
        self.existing_asset(asset)?;
        self.standing(creditor)?;
        self.standing(account)?.not_closed()?.may_act()?;
        self.put_mandate_entry(key, Some(State::Guarantee(account, amount)))
    }

    fn put_mandate_entry(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Mandate(key), state.map(|state| StateValue::Mandate(Box::new(state))))?)
    }
}

#[cfg(test)]
pub(super) mod tests;
