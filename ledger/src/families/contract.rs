//! Contracts: upload, signing, calls, and their end.
//!
//! - the code never touches a balance. It returns commands, which the ledger carries out within the caps and deposits;
//! - at its end a contract gives back all that it reserves, without running any code.

mod checks;
mod history;
mod running;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::approvals::{Signing, are_distinct};
use crate::execution::expiry::{self, Expires, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, listed};
use crate::state::{Overlay, Unreadable};
use std::collections::BTreeSet;
use syndic_contract::abi::Trigger;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::codec::{Bytes, List, Version};
use syndic_types::families::approval::Status;
use syndic_types::families::attestation;
use syndic_types::families::contract::FAILURES_MAX;
use syndic_types::families::contract::{
    Change, Code, Contract, Event, FUEL_MAX, INPUT_RUNS_PER_DAY, Input, Instruction, Key, Parameter, Refusal, Spent,
    State, Terms, code_hash,
};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

/// Compiling so many bytes of a module takes about as long as a transfer.
const CODE_BYTES_PER_STEP: usize = 128;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::caps_are_kept)];
    const USES_WORK_BUDGET: bool = true;

    fn profile(instruction: &Instruction) -> Profile {
        let ends =
            matches!(instruction, Instruction::Withdraw { .. } | Instruction::Cancel { .. } | Instruction::Stop { .. });
        // The quota makes an exception for the run that ends a contract.
        let class = if ends { Class::Releases } else { Class::Ordinary };
        Profile { class, long_entry: id_of(instruction).map(|id| StateKey::Contract(Key::Contract(id))) }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Upload { by, .. } => signers.institution(*by),
            Instruction::Stop { by, .. } => signers.administrator_of(*by),
            Instruction::Sign { party, keys, .. } => signers.keys_of(*party, keys),
            Instruction::Withdraw { party, .. } => signers.any_key_of(*party),
            Instruction::Call { call, .. } => signers.account(call.by),
            Instruction::Cancel { party, .. } => signers.account(*party),
            Instruction::Run { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        if let Instruction::Upload { by, code } = instruction {
            return execution.upload(*by, code);
        }
        let id = id_of(instruction).ok_or(Unreadable)?;
        let stored = stored(execution.overlay, id)?;
        let state = match (instruction, expiry::known(execution.overlay, stored, execution.now)?) {
            (_, Some(state)) => state,
            (Instruction::Sign { terms, .. }, None) => execution.draft_contract(id, terms)?,
            (_, None) => return Err(refused(Refusal::Unknown)),
        };
        execution.add_work(state.deposits.len().div_ceil(4));
        let is_for_draft = matches!(instruction, Instruction::Sign { .. } | Instruction::Withdraw { .. });
        let is_late =
            is_over(if state.status == Status::Draft { state.terms.sign_by } else { state.terms.until }, execution.now);
        let withdraws_consent = execution.config.cancellation_can_be_withdrawn
            && matches!(instruction, Instruction::Withdraw { party, .. } if state.cancelled_by.contains(party));
        // One that waits for the end of a pause can still be ended.
        let may_outlast = execution.config.pauses_only_delay && state.failures > 0;
        let ends = matches!(instruction, Instruction::Cancel { .. } | Instruction::Stop { .. });
        match state.status {
            Status::Completed | Status::Cancelled => return Err(refused(Refusal::Ended)),
            Status::Active if matches!(instruction, Instruction::Run { .. }) => {}
            Status::Active if withdraws_consent || may_outlast && ends => {}
            _ if is_late => return Err(refused(Refusal::Ended)),
            Status::Draft if !is_for_draft => return Err(refused(Refusal::NotActive)),
            Status::Active if is_for_draft => return Err(refused(Refusal::NoDraft)),
            Status::Draft | Status::Active => {}
        }
        let mut open = Open { id, state, execution };
        match instruction {
            Instruction::Sign { party, keys, .. } => open.sign(*party, keys)?,
            Instruction::Withdraw { party, .. } if withdraws_consent => {
                open.state.cancelled_by = listed(open.state.cancelled_by.iter().copied().filter(|each| each != party));
                open.execution.concerned.extend(&open.state.terms.parties);
            }
            Instruction::Withdraw { party, .. } => {
                open.check_party(*party)?;
                open.end(Status::Cancelled, Some(*party))?;
            }
            Instruction::Call { call, .. } => open.call(call)?,
            Instruction::Cancel { party, .. } => open.cancel(*party)?,
            Instruction::Stop { by, .. } => {
                open.state
                    .terms
                    .parties
                    .iter()
                    .find(|party| party.institution == *by)
                    .ok_or(refused(Refusal::NoParty))?;
                open.end(Status::Cancelled, None)?;
            }
            Instruction::Run { .. } if is_late && may_outlast => open.run_last()?,
            Instruction::Run { .. } if is_late => open.end(Status::Completed, None)?,
            Instruction::Run { .. } => open.run_by_itself()?,
            Instruction::Upload { .. } => {}
        }
        let Open { state, execution, .. } = open;
        execution.put_contract_entry(Key::Contract(id), State::Contract(Box::new(state)))
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Contract(refusal))
}

fn id_of(instruction: &Instruction) -> Option<Digest> {
    match instruction {
        Instruction::Upload { .. } => None,
        Instruction::Sign { terms, .. } => Some(terms.id()),
        Instruction::Withdraw { contract, .. }
        | Instruction::Call { contract, .. }
        | Instruction::Cancel { contract, .. }
        | Instruction::Stop { contract, .. }
        | Instruction::Run { contract } => Some(*contract),
    }
}

fn stored(overlay: &mut Overlay<'_>, id: Digest) -> Result<Option<Contract>, Unreadable> {
    Ok(if let Some(State::Contract(state)) = overlay.contract(Key::Contract(id))? {
        Some((**state).clone())
    } else {
        None
    })
}

fn key_of(input: &Input) -> StateKey {
    match input {
        Input::Balance { account, asset } => StateKey::Holding(*account, *asset),
        Input::Attestation { institution, topic } => StateKey::Attestation(attestation::Key::of(*institution, topic)),
    }
}

fn is_well_formed(terms: &Terms) -> bool {
    let is_party = |account| terms.parties.contains(account);
    let caps: BTreeSet<_> = terms.caps.iter().map(|cap| (cap.party, cap.asset)).collect();
    let name = |(Parameter::Number { name, .. }
                | Parameter::Money { name, .. }
                | Parameter::Account { name, .. }
                | Parameter::Time { name, .. }): &Parameter| name.to_string();
    are_distinct(&terms.parties)
        && terms.parameters.iter().map(name).collect::<BTreeSet<_>>().len() == terms.parameters.len()
        && terms.sign_by <= terms.until
        && (1..=FUEL_MAX).contains(&terms.fuel)
        && caps.len() == terms.caps.len()
        && terms.caps.iter().all(|cap| is_party(&cap.party))
        && terms
            .inputs
            .iter()
            .all(|input| if let Input::Balance { account, .. } = input { is_party(account) } else { true })
}

impl Execution<'_, '_> {
    fn put_contract_entry(&mut self, key: Key, state: State) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Contract(key), Some(StateValue::Contract(Box::new(state))))?)
    }

    fn upload(&mut self, by: InstitutionCode, code: &Code) -> Result<(), Stop> {
        let module = code_hash(code);
        if self.overlay.contract(Key::Code(module))?.is_some() {
            return Err(refused(Refusal::CodeExists));
        }
        self.add_work(code.len().div_ceil(CODE_BYTES_PER_STEP));
        syndic_contract::verdict(code).map_err(|_| Unreadable)?.map_err(|_| refused(Refusal::InvalidCode))?;
        self.emit(EventKind::Contract(Event::Uploaded { by, module }));
        self.put_contract_entry(Key::Code(module), State::Code(by, code.clone()))
    }

    fn draft_contract(&mut self, id: Digest, terms: &Terms) -> Result<Contract, Stop> {
        if !is_well_formed(terms) {
            return Err(refused(Refusal::Malformed));
        }
        self.check_deadline(terms.sign_by)?;
        self.check_deadline(terms.until)?;
        self.overlay.contract(Key::Code(terms.code))?.ok_or(refused(Refusal::NoCode))?;
        terms.caps.iter().try_for_each(|cap| self.existing_asset(cap.asset).map(drop))?;
        let state = Contract {
            version: Version,
            terms: terms.clone(),
            signatures: List::new(),
            status: Status::Draft,
            spent: listed(terms.caps.iter().map(|_| Spent::default())),
            deposits: List::new(),
            store: Bytes::default(),
            records: 0,
            timer: None,
            seen: List::new(),
            retry: None,
            failures: 0,
            day: 0,
            runs_today: 0,
            cancelled_by: List::new(),
        };
        // Queued now, so that ending it needs no room in the state.
        expiry::forget(self.overlay, &state, self.now, EndingKey::Entry(StateKey::Contract(Key::Contract(id))))?;
        Ok(state)
    }
}

/// A contract while an instruction works on it.
struct Open<'e, 'o, 'a> {
    id: Digest,
    state: Contract,
    execution: &'e mut Execution<'o, 'a>,
}

impl Open<'_, '_, '_> {
    fn report(&mut self, stage: Change, account: Option<AccountId>) {
        let accounts = self.state.terms.parties.clone();
        self.execution.concerned.extend(&accounts);
        self.execution.emit(EventKind::Contract(Event::Changed { contract: self.id, accounts, stage, account }));
    }

    fn check_party(&self, account: AccountId) -> Result<(), Stop> {
        if self.state.terms.parties.contains(&account) { Ok(()) } else { Err(refused(Refusal::NoParty)) }
    }

    fn sign(&mut self, party: AccountId, keys: &[PublicKey]) -> Result<(), Stop> {
        self.check_party(party)?;
        let Contract { terms, signatures, .. } = &mut self.state;
        let signing = self.execution.add_signatures(signatures, &terms.parties, party, keys)?;
        self.report(Change::Signed, Some(party));
        match signing {
            Signing::Repeated => return Err(refused(Refusal::Repeated)),
            Signing::Incomplete => return Ok(()),
            Signing::Complete => {}
        }
        for cap in self.state.terms.caps.iter().filter(|cap| cap.is_reserved && !cap.total.is_zero()) {
            self.execution.reserve_for_payment(cap.party, cap.asset, cap.total)?;
            // The code chooses among the payees, so one that can be paid is enough.
            let mut verdict = Ok(());
            for payee in &cap.payees {
                verdict = self.execution.check_future_payee(*payee, cap.asset);
                if !matches!(verdict, Err(Stop::Refused(_))) {
                    break;
                }
            }
            verdict?;
        }
        self.execution.bind_parties(self.id, &self.state.terms.parties)?;
        self.state.status = Status::Active;
        self.report(Change::Activated, None);
        self.run_or_refuse(Trigger::Start)
    }

    fn cancel(&mut self, party: AccountId) -> Result<(), Stop> {
        self.check_party(party)?;
        if self.state.cancelled_by.contains(&party) {
            return Err(refused(Refusal::Repeated));
        }
        self.execution.standing(party)?.not_closed()?.may_act()?;
        self.state.cancelled_by.push(party).map_err(|_| refused(Refusal::Repeated))?;
        self.report(Change::CancelRequested, Some(party));
        if self.state.cancelled_by.len() == self.state.terms.parties.len() {
            self.end(Status::Cancelled, None)
        } else {
            Ok(())
        }
    }

    /// Gives back what it reserves of one holding. It can go on without a deposit, but not without a cap.
    fn release(&mut self, holding @ (owner, asset): HoldingKey) -> Result<(), Stop> {
        let mut caps = self.state.terms.caps.iter().zip(&self.state.spent);
        if caps.any(|(cap, spent)| cap.is_reserved && (cap.party, cap.asset) == holding && spent.total < cap.total) {
            return self.end(Status::Cancelled, None);
        }
        let deposits = std::mem::take(&mut self.state.deposits).into_vec();
        let (own, others): (Vec<_>, _) =
            deposits.into_iter().partition(|(by, deposit)| (*by, deposit.asset) == holding);
        self.state.deposits = listed(others);
        self.execution.concerned.extend(&self.state.terms.parties);
        own.iter().try_for_each(|(_, deposit)| self.execution.release_to(owner, asset, deposit.amount))
    }

    /// Gives back all that it reserves.
    fn end(&mut self, status: Status, by: Option<AccountId>) -> Result<(), Stop> {
        let Self { state, execution, id } = self;
        for (cap, spent) in state
            .terms
            .caps
            .iter()
            .zip(&state.spent)
            .filter(|(cap, _)| cap.is_reserved && state.status == Status::Active)
        {
            execution.release_to(cap.party, cap.asset, cap.total.saturating_sub(spent.total.get()))?;
        }
        for (owner, deposit) in &std::mem::take(&mut state.deposits) {
            execution.release_to(*owner, deposit.asset, deposit.amount)?;
            execution.concerned.push(*owner);
            execution.add_work(1);
        }
        execution.free_parties(*id)?;
        (state.status, state.timer, state.retry) = (status, None, None);
        // Garbage collection has passed it by while it was active.
        if is_over(state.forgotten_at(execution.overlay)?, execution.now) {
            expiry::forget(
                execution.overlay,
                state,
                execution.now,
                EndingKey::Entry(StateKey::Contract(Key::Contract(*id))),
            )?;
        }
        self.report(if status == Status::Cancelled { Change::Cancelled } else { Change::Completed }, by);
        Ok(())
    }
}

impl Expires for Contract {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.terms.until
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
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Contract];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Contract(Key::Contract(id)), StateValue::Contract(state)) = (key, value) else { return None };
        let State::Contract(state) = &**state else { return None };
        let (Terms { parties, inputs, until, .. }, run) = (&state.terms, Instruction::Run { contract: id }.into());
        let is_limited = state.runs_today >= INPUT_RUNS_PER_DAY && !inputs.is_empty();
        let tomorrow = is_limited.then(|| Timestamp::new(state.day.saturating_add(1).saturating_mul(DAY)));
        let time =
            state.retry.or(state.timer.into_iter().chain(tomorrow).min()).map_or(*until, |time| time.min(*until));
        let due = Reservation::at(time, *parties.first().filter(|_| state.is_open())?, format!("contract {id}"), run);
        let others = parties.iter().copied().chain(state.deposits.iter().map(|(owner, _)| *owner)).collect();
        let is_stalled = state.failures >= FAILURES_MAX;
        let inputs = inputs.iter().filter(|_| is_stalled || state.retry.is_none()).map(key_of);
        let obstacles = if is_stalled { running::obstacles(state) } else { Vec::new() };
        let watches = inputs.chain(obstacles).collect();
        Some(Reservation { others, is_alone: true, watches, ..due })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        match key {
            StateKey::Contract(Key::Contract(id)) => {
                let stored = stored(overlay, id)?;
                expiry::is_forgotten(overlay, stored, now)
            }
            StateKey::Contract(key) => {
                Ok(matches!(overlay.contract(key)?, Some(State::Record(until, _)) if is_over(*until, now)))
            }
            _ => Ok(false),
        }
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, holding: HoldingKey) -> Result<(), Stop> {
        let StateKey::Contract(Key::Contract(id)) = key else { return Ok(()) };
        let mut open = Open { id, state: stored(execution.overlay, id)?.ok_or(Unreadable)?, execution };
        open.release(holding)?;
        let Open { state, execution, .. } = open;
        execution.put_contract_entry(Key::Contract(id), State::Contract(Box::new(state)))
    }
}

#[cfg(test)]
mod tests;
