//! Customer checks, and the consents by which another institution relies on one.
//!
//! - only an account's own institution records its check;
//! - reliance is one link long, and counts only while the check at its other end does, with the same documents.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::codec::Version;
use syndic_types::families::kyc::{Check, Event, Instruction, Key, Refusal, State};
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

/// The longest validity of a check or a consent: ten years.
const VALIDITY_MAX: u64 = 3_653 * DAY;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks_are_valid)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let ends = matches!(instruction, Instruction::Revoke { .. } | Instruction::Withdraw { .. });
        Profile { class: if ends { Class::Releases } else { Class::Ordinary }, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Attest { account, .. }
            | Instruction::Rely { account, .. }
            | Instruction::Revoke { account } => signers.administrator_of(account.institution),
            Instruction::Consent { account, .. } | Instruction::Withdraw { account, .. } => signers.account(account),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let now = execution.now;
        let (account, key, state, event) = match *instruction {
            Instruction::Attest { account, level, expires, documents } => {
                execution.standing(account)?.not_closed()?;
                check_form(level > 0, expires, now)?;
                checked(account, Check { version: Version, level, recorded: now, expires, documents, relies_on: None })
            }
            Instruction::Rely { account, on, documents } => checked(account, execution.relied(account, on, documents)?),
            Instruction::Revoke { account } => {
                execution
                    .kyc_check(account)?
                    .filter(|check| !is_over(check.expires, now))
                    .ok_or(refused(Refusal::NoCheck(account)))?;
                (account, Key::Check(account), None, Event::Revoked { account })
            }
            Instruction::Consent { account, to, expires } => {
                execution.standing(account)?.not_closed()?.may_act()?;
                execution.standing(to)?.not_closed()?;
                check_form(account != to, expires, now)?;
                (
                    account,
                    Key::Consent(account, to),
                    Some(State::Consent(expires)),
                    Event::Consented { account, to, expires: Some(expires) },
                )
            }
            Instruction::Withdraw { account, to } => {
                execution.check_consent(account, to)?;
                (account, Key::Consent(account, to), None, Event::Consented { account, to, expires: None })
            }
        };
        if let Some(state) = &state {
            expiry::note(execution.overlay, expires(state), EndingKey::Entry(StateKey::Kyc(key)))?;
        }
        execution.concerned.push(account);
        execution.emit(EventKind::Kyc(event));
        Ok(execution.overlay.set(StateKey::Kyc(key), state.map(|state| StateValue::Kyc(Box::new(state))))?)
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Kyc(refusal))
}

fn check_form(is_valid: bool, time: Timestamp, now: Timestamp) -> Result<(), Stop> {
    if !is_valid {
        return Err(refused(Refusal::Malformed));
    }
    let latest = now.saturating_add(VALIDITY_MAX);
    if time > latest {
        return Err(RefusalReason::TimeTooFar { time, latest }.into());
    }
    if is_over(time, now) { Err(RefusalReason::TimePassed { time, now }.into()) } else { Ok(()) }
}

const fn checked(account: AccountId, check: Check) -> (AccountId, Key, Option<State>, Event) {
    let Check { level, expires, relies_on, .. } = check;
    (account, Key::Check(account), Some(State::Check(check)), Event::Checked { account, level, expires, relies_on })
}

const fn expires(state: &State) -> Timestamp {
    let (State::Check(Check { expires, .. }) | State::Consent(expires)) = state;
    *expires
}

impl Execution<'_, '_> {
    fn check_consent(&mut self, account: AccountId, to: AccountId) -> Result<(), Stop> {
        let until = self.overlay.kyc(Key::Consent(account, to))?.map(expires);
        if until.is_none_or(|until| is_over(until, self.now)) { Err(refused(Refusal::NoConsent)) } else { Ok(()) }
    }

    fn relied(&mut self, account: AccountId, on: AccountId, documents: Digest) -> Result<Check, Stop> {
        self.standing(account)?.not_closed()?;
        self.check_consent(on, account)?;
        let source = self
            .kyc_check(on)?
            .filter(|check| check.level_at(self.now, None) > 0)
            .ok_or(refused(Refusal::NoCheck(on)))?;
        if source.documents != documents {
            return Err(refused(Refusal::OtherDocuments));
        }
        self.concerned.push(on);
        Ok(Check { recorded: self.now, relies_on: Some(on), ..source })
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Kyc(key) = key else { return Ok(false) };
        Ok(overlay.kyc(key)?.is_some_and(|state| is_over(expires(state), now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// A check is recorded with a level, as of now, unexpired, and not relying on itself.
fn checks_are_valid(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let (StateKey::Kyc(Key::Check(account)), Some(StateValue::Kyc(state))) = (touched.key, touched.after) else { return true };
        matches!(**state, State::Check(check)
            if check.level > 0 && check.recorded == change.now && check.expires > change.now && check.relies_on != Some(*account))
    })
}

#[cfg(test)]
mod tests;
