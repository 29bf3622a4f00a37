//! Key recovery: start, object, withdraw, complete.
//!
//! - the keys change only after the whole delay, and only if the holder neither objected nor changed them meanwhile;
//! - with the holder's earlier consent, an objection from a frozen account only lengthens the delay, once;
//! - the institution can't keep the holder from objecting: neither a freeze nor a full state refuses that;
//! - every step shows in the account's history and events.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::rights::{consent_until, last_recovery, put, started_recovery};
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::codec::Version;
use syndic_types::families::key_recovery::{Action, DELAY_MAX, DELAY_MIN, Instruction, Key, Refusal, State};
use syndic_types::families::rights::{self, DISPUTE_DELAY, Recovery, Stage};
use syndic_types::families::staff::is_cash;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, holders_have_time_to_object)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = match instruction.action {
            Action::Start { .. } => Class::Ordinary,
            Action::Object | Action::Withdraw | Action::Complete => Class::Releases,
        };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let account = instruction.account;
        match instruction.action {
            Action::Start { .. } | Action::Withdraw => signers.administrator_of(account.institution),
            Action::Object => signers.account(account),
            Action::Complete => match pending(signers.overlay, account, signers.now)? {
                None => signers.refuse(RefusalReason::KeyRecovery(Refusal::Unknown(account))),
                Some(state) if !state.keys.is_met_by(signers.keys) => {
                    signers.refuse(RefusalReason::KeyRecovery(Refusal::NewKeysMissing))
                }
                // Operator keys that were replaced since may have started it.
                Some(_) if signers.config.cash_follows_operator && is_cash(account) => {
                    signers.administrator_of(account.institution)
                }
                Some(_) => Ok(()),
            },
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (account, refuse) = (instruction.account, |refusal| Err(RefusalReason::KeyRecovery(refusal).into()));
        execution.concerned.push(account);
        let (is_frozen, now) = (execution.standing(account)?.not_closed()?.may_act().is_err(), execution.now);
        let Some(mut recovery) = pending(execution.overlay, account, now)? else {
            let Action::Start { keys, delay } = &instruction.action else { return refuse(Refusal::Unknown(account)) };
            return start(execution, account, keys, *delay);
        };
        let is_disputed = matches!(recovery.stage, Stage::Disputed(_));
        recovery.stage = match instruction.action {
            Action::Start { .. } => return refuse(Refusal::Pending(account)),
            Action::Object if is_frozen && is_disputed => {
                return Err(RefusalReason::Rights(rights::Refusal::Disputed(recovery.effective)).into());
            }
            Action::Object if is_frozen && recovery.has_consent => {
                recovery.effective = recovery.effective.max(now.saturating_add(DISPUTE_DELAY));
                Stage::Disputed(now)
            }
            Action::Object => Stage::Stopped(now),
            Action::Withdraw => Stage::Withdrawn,
            Action::Complete if now < recovery.effective => return refuse(Refusal::TooEarly(recovery.effective)),
            Action::Complete if is_disputed && !is_frozen => return Err(RefusalReason::NotFrozen(account).into()),
            Action::Complete => {
                execution.replace_keys(account, &recovery.keys)?;
                Stage::Completed
            }
        };
        record(execution, account, recovery)?;
        Ok(execution.overlay.remove(StateKey::KeyRecovery(Key(account)))?)
    }
}

fn start(execution: &mut Execution<'_, '_>, account: AccountId, keys: &KeySet, delay: u64) -> Result<(), Stop> {
    execution.check_keys(keys)?;
    if !(DELAY_MIN..=DELAY_MAX).contains(&delay) {
        return Err(RefusalReason::KeyRecovery(Refusal::Delay).into());
    }
    let state = State { version: Version, keys: keys.clone(), effective: execution.now.saturating_add(delay) };
    let has_consent = consent_until(execution.overlay, account, execution.now)?.is_some();
    let recovery = Recovery {
        version: Version,
        keys: keys.clone(),
        effective: state.effective,
        has_consent,
        stage: Stage::Started,
    };
    record(execution, account, recovery)?;
    let (key, until) = (StateKey::KeyRecovery(Key(account)), state.until());
    execution.overlay.set(key, Some(StateValue::KeyRecovery(Box::new(state))))?;
    Ok(expiry::note(execution.overlay, until, EndingKey::Entry(key))?)
}

fn record(execution: &mut Execution<'_, '_>, account: AccountId, recovery: Recovery) -> Result<(), Unreadable> {
    if execution.config.recoveries_are_recorded {
        put(execution.overlay, rights::Key::Recovery(account), rights::State::Recovery(recovery))?;
    }
    Ok(())
}

fn pending(overlay: &mut Overlay<'_>, account: AccountId, now: Timestamp) -> Result<Option<Recovery>, Unreadable> {
    Ok(last_recovery(overlay, account)?.filter(|recovery| recovery.is_pending(now)))
}

/// Ends the recovery of an account whose holder has shown that the keys are not lost.
pub(super) fn end(execution: &mut Execution<'_, '_>, account: AccountId) -> Result<(), Unreadable> {
    let now = execution.now;
    if let Some(recovery) = pending(execution.overlay, account, now)? {
        record(execution, account, Recovery { stage: Stage::Stopped(now), ..recovery })?;
    }
    // Without one nothing is written, as in the protocols that have no recoveries.
    execution.overlay.remove(StateKey::KeyRecovery(Key(account)))
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::KeyRecovery(Key(account)) = key else { return Ok(false) };
        Ok(started_recovery(overlay, account)?.is_some_and(|state| is_over(state.until(), now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// Whatever recovery a transaction writes leaves the holder the shortest delay at least.
fn holders_have_time_to_object(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match touched.after {
        Some(StateValue::KeyRecovery(state)) => state.effective.since(change.now) >= DELAY_MIN,
        _ => true,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Script, account, check_recorded, key};

    /// `recover A new 259200000`, `object A`, `abandon A`, `complete A`.
    const SCRIPT: Script = Script {
        protocol: 3,
        verbs: |words| {
            let (name, action) = match *words {
                ["recover", name, new, delay] => {
                    (name, Action::Start { keys: KeySet::single(key(new)), delay: delay.parse().unwrap() })
                }
                ["object", name] => (name, Action::Object),
                ["abandon", name] => (name, Action::Withdraw),
                ["complete", name] => (name, Action::Complete),
                _ => return None,
            };
            Some(Instruction { account: account(name), action }.into())
        },
    };
    const START: &str = "at +1000 by YZ recover A new 259200000";
    const COMPLETE: &str = "at +259201000 by new complete A";

    #[test]
    fn the_new_keys_take_over_after_the_delay_and_the_old_ones_sign_until_then() {
        SCRIPT.check(
            &format!(
                "{START} | by A pay A B 1 CZK | by new pay A B 1 CZK | at +259200999 by new complete A | {COMPLETE} \
                 | by A pay A B 1 CZK | by new pay A B 1 CZK | by new complete A"
            ),
            "applied | applied | refused 0 unauthorised | refused 0 key_recovery_too_early | applied \
             | refused 0 unauthorised | applied | refused 0 no_key_recovery",
        );
        SCRIPT.check(&format!("{START} | show history A"), "applied | [1]");
    }

    #[test]
    fn the_holder_stops_it_by_objecting_even_when_frozen_or_by_changing_the_keys() {
        for stop in ["by A object A", "freeze A all; object A", "by A keys A A2; keys A A", "by YZ abandon A"] {
            SCRIPT.check(&format!("{START} | {stop} | {COMPLETE}"), "applied | applied | refused 0 no_key_recovery");
        }
    }

    #[test]
    fn each_step_needs_its_own_signer() {
        SCRIPT.check("by BK,A recover A new 259200000", "refused 0 unauthorised");
        SCRIPT.check(
            &format!("{START} | by YZ,new object A | by A abandon A | at +259201000 by YZ,A complete A"),
            "applied | refused 0 unauthorised | refused 0 unauthorised | refused 0 key_recovery_unsigned",
        );
    }

    #[test]
    fn an_institution_cannot_swap_the_keys_or_shorten_the_delay() {
        SCRIPT.check(
            "recover A new 259199999 | recover A new 7776000001",
            "refused 0 key_recovery_delay | refused 0 key_recovery_delay",
        );
        SCRIPT.check(
            &format!("{START} | recover A other 259200000 | at +259201000 by YZ,new abandon A; recover A other 259200000; complete A"),
            "applied | refused 0 key_recovery_pending | refused 2 key_recovery_too_early",
        );
        Script { protocol: 2, ..SCRIPT }.check(START, "refused 0 protocol_not_active");
    }

    #[test]
    fn a_recovery_lapses_thirty_days_after_its_delay() {
        SCRIPT.check(&format!("{START} | at +2851200999 by new complete A"), "applied | applied");
        SCRIPT.check(&format!("{START} | at +2851201000 by new complete A"), "applied | refused 0 no_key_recovery");
        let (_, state) = SCRIPT.history(&format!("{START} | at +2860000000 pay A B 1 CZK"));
        assert!(!state.keys().any(|key| matches!(key, StateKey::KeyRecovery(_))), "it is deleted");
    }

    #[test]
    fn the_effects_are_the_recorded_ones() {
        let page = include_str!("../../../docs/reference/ledger/effect-digests.md");
        let (complete, object) = (format!("{START} | {COMPLETE}"), format!("{START} | by A object A"));
        check_recorded(SCRIPT, page, &[("key recovery complete", &complete), ("key recovery object", &object)]);
    }
}
