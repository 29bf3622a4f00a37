//! Agreements: signing, and what parties, approvers and arbiters do afterwards.
//!
//! - the last signature reserves enough for either branch of every clause, or is refused;
//! - every step also decides the clauses that it makes due, so a treasury's last approval pays at once.

mod checks;
mod clauses;
mod collections;
mod history;
mod parties;
mod terms;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::approvals::Signing;
use crate::execution::expiry::{self, Expires, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, listed};
use crate::state::{Overlay, Unreadable};
use std::collections::BTreeSet;
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::families::agreement::{
    Agreement, Change, Condition, Event, Instruction, Key, Outcome, Progress, Refusal, State, Terms, sha256,
};
use syndic_types::families::approval::Status;
use syndic_types::families::attestation;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::clauses_are_decided_once)];
    const USES_WORK_BUDGET: bool = true;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(instruction, Instruction::Sign { .. }) { Class::Ordinary } else { Class::Releases };
        Profile { class, long_entry: Some(StateKey::Agreement(Key::Agreement(instruction.agreement()))) }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Sign { party, keys, .. } => signers.keys_of(*party, keys),
            Instruction::Withdraw { party, .. } => signers.any_key_of(*party),
            Instruction::Approve { by, .. }
            | Instruction::Divide { by, .. }
            | Instruction::Cancel { by, .. }
            | Instruction::Refund { by, .. } => signers.account(*by),
            Instruction::Reveal { .. } | Instruction::Run { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let id = instruction.agreement();
        let stored = stored(execution.overlay, id)?;
        let state = match (instruction, expiry::known(execution.overlay, stored, execution.now)?) {
            (_, Some(state)) => state,
            (Instruction::Sign { terms, .. }, None) => execution.draft_agreement(id, terms)?,
            (_, None) => return Err(refused(Refusal::Unknown)),
        };
        execution.add_work(state.terms.clauses.len().saturating_mul(4));
        let is_for_draft = matches!(instruction, Instruction::Sign { .. } | Instruction::Withdraw { .. });
        let withdraws_consent = execution.config.cancellation_can_be_withdrawn
            && matches!(instruction, Instruction::Withdraw { party, .. } if state.cancelled_by.contains(party));
        match state.status {
            Status::Completed | Status::Cancelled => return Err(refused(Refusal::Ended)),
            Status::Draft if is_over(state.terms.sign_by, execution.now) => return Err(refused(Refusal::Ended)),
            Status::Draft if !is_for_draft => return Err(refused(Refusal::NotActive)),
            Status::Active if withdraws_consent => {}
            Status::Active if is_for_draft => return Err(refused(Refusal::NoDraft)),
            Status::Draft | Status::Active => {}
        }
        let mut open = Open { id, state, execution };
        match *instruction {
            Instruction::Sign { party, ref keys, .. } => open.sign(party, keys)?,
            Instruction::Withdraw { party, .. } if withdraws_consent => {
                open.state.cancelled_by = listed(open.state.cancelled_by.iter().copied().filter(|each| *each != party));
                open.execution.concerned.extend(open.state.terms.stakeholders());
            }
            Instruction::Withdraw { party, .. } => {
                check_role(open.state.terms.parties.contains(&party), party)?;
                open.state.status = Status::Cancelled;
                open.report(Change::Cancelled, Some(party), None);
            }
            Instruction::Approve { clause, by, .. } => open.approve(clause, by)?,
            Instruction::Reveal { preimage, .. } => open.reveal(preimage)?,
            Instruction::Divide { clause, by, basis_points, .. } => open.divide(clause, by, basis_points)?,
            Instruction::Cancel { by, .. } => open.cancel(by)?,
            Instruction::Refund { by, .. } => open.refund(by)?,
            Instruction::Run { .. } => {}
        }
        let (due, events) = (open.state.due, open.execution.events.len());
        open.advance()?;
        let is_idle =
            open.execution.events.len() == events && !is_over(due, open.execution.now) && open.state.due >= due;
        if is_idle && matches!(instruction, Instruction::Run { .. }) {
            return Err(refused(Refusal::NotDue(due)));
        }
        open.settle_refund_rights()?;
        let Open { state, execution, .. } = open;
        execution.put_agreement_entry(Key::Agreement(id), Some(State::Agreement(Box::new(state))))
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Agreement(refusal))
}

const fn check_role(has_role: bool, account: AccountId) -> Result<(), Stop> {
    if has_role { Ok(()) } else { Err(refused(Refusal::NoRole(account))) }
}

fn stored(overlay: &mut Overlay<'_>, id: Digest) -> Result<Option<Agreement>, Unreadable> {
    Ok(if let Some(State::Agreement(state)) = overlay.agreement(Key::Agreement(id))? {
        Some((**state).clone())
    } else {
        None
    })
}

/// The entry in which the ledger counts the payments that a condition waits for.
fn expected(condition: &Condition) -> Option<Key> {
    let Condition::Paid { payment, end_to_end_id } = condition else { return None };
    Some(Key::expected(payment.from, payment.to, payment.asset, end_to_end_id.as_str()))
}

impl Execution<'_, '_> {
    fn put_agreement_entry(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Agreement(key), state.map(|state| StateValue::Agreement(Box::new(state))))?)
    }

    fn draft_agreement(&mut self, id: Digest, terms: &Terms) -> Result<Agreement, Stop> {
        self.check_agreement(terms)?;
        let progress = Progress { outcome: Outcome::Open, met: None, approvals: List::new() };
        let state = Agreement {
            version: Version,
            terms: terms.clone(),
            created: self.now,
            signed: self.now,
            signatures: List::new(),
            status: Status::Draft,
            clauses: listed(terms.clauses.iter().map(|_| progress.clone())),
            preimages: List::new(),
            cancelled_by: List::new(),
            due: terms.sign_by,
        };
        // Queued now, so that ending it needs no room in the state.
        expiry::forget(self.overlay, &state, self.now, EndingKey::Entry(StateKey::Agreement(Key::Agreement(id))))?;
        Ok(state)
    }
}

/// An agreement while an instruction works on it.
struct Open<'e, 'o, 'a> {
    id: Digest,
    state: Agreement,
    execution: &'e mut Execution<'o, 'a>,
}

impl Open<'_, '_, '_> {
    fn report(&mut self, change: Change, account: Option<AccountId>, clause: Option<u8>) {
        self.execution.concerned.extend(self.state.terms.accounts());
        let accounts = listed(self.state.terms.stakeholders());
        self.execution.emit(EventKind::Agreement(Event::Changed {
            agreement: self.id,
            accounts,
            change,
            account,
            clause,
        }));
    }

    fn change_progress(&mut self, number: u8, change: impl FnOnce(&mut Progress)) {
        let mut all = self.state.clauses.to_vec();
        all.get_mut(usize::from(number).wrapping_sub(1)).map(change);
        self.state.clauses = listed(all);
    }

    fn sign(&mut self, party: AccountId, keys: &[PublicKey]) -> Result<(), Stop> {
        let Agreement { terms, signatures, .. } = &mut self.state;
        check_role(terms.parties.contains(&party), party)?;
        let signing = self.execution.add_signatures(signatures, &terms.parties, party, keys)?;
        self.state.signed = self.execution.now;
        self.report(Change::Signed, Some(party), None);
        match signing {
            Signing::Repeated => Err(refused(Refusal::Repeated)),
            Signing::Incomplete => Ok(()),
            Signing::Complete => self.activate(),
        }
    }

    fn approve(&mut self, number: u8, by: AccountId) -> Result<(), Stop> {
        let (clause, progress) = self.live_clause(number)?;
        check_role(clause.is_approver(by), by)?;
        if progress.approvals.iter().any(|(account, _)| *account == by) {
            return Err(refused(Refusal::Repeated));
        }
        self.execution.standing(by)?.not_closed()?.may_act()?;
        let approvals = listed(progress.approvals.iter().copied().chain([(by, self.execution.now)]));
        self.change_progress(number, |progress| progress.approvals = approvals);
        self.report(Change::Approved, Some(by), Some(number));
        Ok(())
    }

    fn reveal(&mut self, preimage: [u8; 32]) -> Result<(), Stop> {
        if self.state.preimages.iter().any(|(known, _)| *known == preimage) {
            return Err(refused(Refusal::Repeated));
        }
        let wanted = Condition::Preimage { sha256: sha256(&preimage) };
        let waits =
            |number| self.live_clause(number).is_ok_and(|(clause, _)| clause.conditions().any(|each| *each == wanted));
        if !self.numbers().any(waits) {
            return Err(refused(Refusal::WrongPreimage));
        }
        self.state.preimages.push((preimage, self.execution.now)).map_err(|_| refused(Refusal::WrongPreimage))?;
        self.report(Change::Revealed, None, None);
        Ok(())
    }

    fn cancel(&mut self, by: AccountId) -> Result<(), Stop> {
        let stakeholders = self.state.terms.stakeholders();
        check_role(stakeholders.contains(&by), by)?;
        if self.state.cancelled_by.contains(&by) {
            // The last of the others may have been closed since.
            if !self.have_all_agreed(&stakeholders)? {
                return Err(refused(Refusal::Repeated));
            }
        } else {
            self.state.cancelled_by.push(by).map_err(|_| refused(Refusal::Repeated))?;
        }
        self.execution.standing(by)?.not_closed()?.may_act()?;
        self.report(Change::CancelRequested, Some(by), None);
        // What is due already is not undone by it.
        self.advance()?;
        if self.state.status == Status::Active && self.have_all_agreed(&stakeholders)? {
            self.return_all()?;
        }
        Ok(())
    }

    /// Whether all have agreed to cancel. A closed account can neither agree nor be paid, so it does not count.
    fn have_all_agreed(&mut self, stakeholders: &BTreeSet<AccountId>) -> Result<bool, Stop> {
        for account in stakeholders.iter().filter(|account| !self.state.cancelled_by.contains(account)) {
            let is_closed = self.execution.standing(*account)?.not_closed().is_err();
            if !is_closed || !self.execution.config.cancellation_can_be_withdrawn {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

impl Expires for Agreement {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.terms.until()
    }

    fn is_open(&self) -> bool {
        self.status == Status::Active
    }

    #[expect(clippy::indexing_slicing, reason = "terms without a party are never stored")]
    fn owner(&self) -> AccountId {
        self.terms.parties[0]
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Agreement];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Agreement(Key::Agreement(id)), StateValue::Agreement(state)) = (key, value) else {
            return None;
        };
        let State::Agreement(state) = &**state else { return None };
        let owner = *state.terms.parties.first().filter(|_| state.is_open())?;
        let open =
            state.terms.clauses.iter().zip(&state.clauses).filter(|(_, progress)| progress.outcome == Outcome::Open);
        let watched = open.flat_map(|(clause, _)| clause.conditions()).filter_map(|condition| match condition {
            Condition::Attested { institution, topic, .. } => {
                Some(StateKey::Attestation(attestation::Key::of(*institution, topic)))
            }
            other => expected(other).map(StateKey::Agreement),
        });
        let clauses = state.terms.clauses.iter().zip(&state.clauses);
        let blocked = clauses.filter(|(_, progress)| progress.outcome == Outcome::Blocked);
        let obstacles = blocked.flat_map(|(clause, _)| clause.payments()).flat_map(|payment| {
            let payer = [StateKey::Account(payment.from), StateKey::Holding(payment.from, payment.asset)];
            expiry::payee_watches(payment.to, payment.asset).into_iter().chain(payer)
        });
        let watched = watched.chain(obstacles.take(expiry::WATCHES_MAX));
        let due =
            Reservation::at(state.due, owner, format!("agreement {id}"), Instruction::Run { agreement: id }.into());
        Some(Reservation { others: state.terms.parties.to_vec(), is_alone: true, watches: watched.collect(), ..due })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Agreement(Key::Agreement(id)) = key else { return Ok(false) };
        let stored = stored(overlay, id)?;
        expiry::is_forgotten(overlay, stored, now)
    }

    fn check_closing(overlay: &mut Overlay<'_>, account: AccountId) -> Result<(), Stop> {
        match parties::count(overlay, account)? {
            0 => Ok(()),
            count => Err(refused(Refusal::Party(count))),
        }
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, holding: HoldingKey) -> Result<(), Stop> {
        let StateKey::Agreement(Key::Agreement(id)) = key else { return Ok(()) };
        let mut open = Open { id, state: stored(execution.overlay, id)?.ok_or(Unreadable)?, execution };
        open.return_reserving(holding)?;
        open.settle_refund_rights()?;
        let Open { state, execution, .. } = open;
        execution.put_agreement_entry(Key::Agreement(id), Some(State::Agreement(Box::new(state))))
    }
}

#[cfg(test)]
mod tests;
