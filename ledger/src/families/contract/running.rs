//! Running a contract's code, and carrying out its commands: all of them, or none.
//!
//! - a call that fails is refused;
//! - a run that nodes start is applied even if it fails. It is tried again after 1, 4, 16 and 64 seconds, and then stalls;
//! - from protocol 4 on, a stalled contract is still tried, at most an hour apart, and a run that succeeds need not wait.

use super::{Open, key_of, refused};
use crate::execution::expiry::{self, is_over};
use crate::execution::{Stop, attempted, listed, not_zero};
use crate::state::Unreadable;
use std::collections::BTreeSet;
use syndic_contract::abi::{Command, Context, Trigger};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::codec::{Bytes, List};
use syndic_types::families::approval::Status;
use syndic_types::families::contract::Contract;
use syndic_types::families::contract::{
    Call, Change, Deposit, Event, FAILURES_MAX, Failure, INPUT_RUNS_PER_DAY, Key, LOGS_MAX, Log, RECORD_BYTES_MAX,
    RUNS_PER_DAY, Refusal, Spent, State,
};
use syndic_types::families::payment::Failure as PaymentFailure;
use syndic_types::families::policy;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::EventKind;
use syndic_types::state::{EndingKey, StateKey, StateValue};

/// So much fuel takes about as long as a transfer.
const FUEL_PER_STEP: u32 = 2_000;
/// A timer expires no sooner than this after it was set, in milliseconds.
const TIMER_MIN: u64 = 1_000;

/// The longest wait of a stalled contract, in milliseconds.
const RETRY_MAX: u64 = expiry::HOUR_MILLISECONDS;

/// The assets that a contract can pay.
fn assets(contract: &Contract) -> BTreeSet<AssetCode> {
    let deposited = contract.deposits.iter().map(|(_, deposit)| deposit.asset);
    contract.terms.caps.iter().map(|cap| cap.asset).chain(deposited).collect()
}

/// The entries whose change may let a blocked payment through: first the assets' policies, then those of the parties.
pub(super) fn obstacles(contract: &Contract) -> Vec<StateKey> {
    let assets = assets(contract);
    let policies = assets.iter().map(|asset| StateKey::Policy(policy::Key::Policy(*asset)));
    let parties =
        contract.terms.parties.iter().flat_map(|party| {
            assets.iter().flat_map(|asset| expiry::payee_watches(*party, *asset).into_iter().skip(1))
        });
    policies.chain(parties).take(expiry::WATCHES_MAX).collect()
}

/// Why commands were not carried out.
enum Fault {
    Failed(Failure),
    Unreadable,
}

impl From<Stop> for Fault {
    fn from(stop: Stop) -> Self {
        match attempted(Err(stop)) {
            Ok(Err(failure)) => Self::Failed(Failure::Payment(failure)),
            Ok(Ok(())) | Err(Unreadable) => Self::Unreadable,
        }
    }
}

const OVER_CAP: Fault = Fault::Failed(Failure::OverCap);
const BAD_OUTPUT: Fault = Fault::Failed(Failure::BadOutput);

impl Open<'_, '_, '_> {
    pub(super) fn call(&mut self, call: &Call) -> Result<(), Stop> {
        if !self.state.terms.is_public {
            self.check_party(call.by)?;
        }
        self.execution.standing(call.by)?.not_closed()?.may_act()?;
        if let Some(subject) = call.subject {
            self.execution.standing(subject)?.not_closed()?;
            self.execution.concerned.push(subject);
        }
        if let Some(Deposit { asset, amount }) = call.deposit {
            self.execution.existing_asset(asset)?;
            not_zero(amount)?;
            self.execution.reserve_for_payment(call.by, asset, amount)?;
            let mut deposits = self.state.deposits.to_vec();
            match deposits.iter_mut().find(|(owner, own)| (*owner, own.asset) == (call.by, asset)) {
                Some((_, own)) => own.amount = own.amount.saturating_add(amount.get()),
                None => deposits.push((call.by, Deposit { asset, amount })),
            }
            self.state.deposits = List::try_from(deposits).map_err(|_| refused(Refusal::DepositsFull))?;
        }
        if self.state.failures > 0 {
            (self.state.failures, self.state.retry) = (0, None);
        }
        self.run_or_refuse(Trigger::Call(call))
    }

    pub(super) fn run_or_refuse(&mut self, trigger: Trigger<'_>) -> Result<(), Stop> {
        self.run(trigger)?.map_err(|(failure, fuel)| refused(Refusal::Failed(failure, fuel)))
    }

    pub(super) fn run_by_itself(&mut self) -> Result<(), Stop> {
        let now = self.execution.now;
        let (retry, was_limited) = (self.state.retry.take(), self.state.runs_today >= INPUT_RUNS_PER_DAY);
        self.begin_day();
        let is_limited = self.state.runs_today >= INPUT_RUNS_PER_DAY;
        let is_early = retry.is_some_and(|time| !is_over(time, now));
        let keeps_trying = self.execution.config.pauses_only_delay;
        let may_be_early = keeps_trying && self.state.failures >= FAILURES_MAX && self.state.runs_today < RUNS_PER_DAY;
        let trigger = match retry {
            Some(_) if is_early && !may_be_early => return Err(refused(Refusal::NotDue)),
            _ if self.state.timer.is_some_and(|time| is_over(time, now)) => Trigger::Timer,
            _ if !is_limited && self.inputs()? != *self.state.seen => Trigger::Input,
            // The input has changed back since the run that failed.
            Some(_) => return Ok(()),
            None if was_limited && !is_limited => return Ok(()),
            None => return Err(refused(Refusal::NotDue)),
        };
        if self.state.runs_today >= RUNS_PER_DAY {
            self.state.retry = Some(Timestamp::new(self.state.day.saturating_add(1).saturating_mul(DAY)));
            return Ok(());
        }
        self.state.runs_today = self.state.runs_today.saturating_add(1);
        let Err((failure, fuel)) = self.run(trigger)? else {
            self.state.failures = 0;
            return Ok(());
        };
        if is_early {
            return Err(refused(Refusal::Failed(failure, fuel)));
        }
        self.tell(None, fuel, List::new(), Some(failure));
        let wait = 4u64.saturating_pow(self.state.failures.into()).saturating_mul(1_000).min(RETRY_MAX);
        self.state.failures = self.state.failures.saturating_add(1);
        let gives_up = !keeps_trying && self.state.failures >= FAILURES_MAX;
        self.state.retry = Some(if gives_up { self.state.terms.until } else { now.saturating_add(wait) });
        if gives_up || self.state.failures == FAILURES_MAX {
            self.report(Change::Stalled, None);
        }
        Ok(())
    }

    /// Ends a contract whose last run failed, after one more try. It is refused while a pause blocks that run's payments, for
    /// at most the retention.
    pub(super) fn run_last(&mut self) -> Result<(), Stop> {
        let until = self.state.terms.until;
        let trigger = match self.state.timer {
            Some(time) if time < until => Some(Trigger::Timer),
            _ => (self.inputs()? != *self.state.seen).then_some(Trigger::Input),
        };
        let outcome = trigger.map(|trigger| self.run(trigger)).transpose()?;
        let may_wait = !is_over(until.saturating_add(self.execution.parameters.order_retention), self.execution.now);
        if let (Some(Err((failure @ Failure::Payment(PaymentFailure::NotAllowed), fuel))), true) = (outcome, may_wait) {
            for asset in assets(&self.state) {
                if self.execution.is_paused(asset)? {
                    return Err(refused(Refusal::Failed(failure, fuel)));
                }
            }
        }
        if self.state.status == Status::Active { self.end(Status::Completed, None) } else { Ok(()) }
    }

    fn begin_day(&mut self) {
        let (state, day) = (&mut self.state, self.execution.now.get().div_euclid(DAY));
        if state.day != day {
            state.spent = listed(state.spent.iter().map(|spent| Spent { today: Amount::ZERO, ..*spent }));
            (state.day, state.runs_today) = (day, 0);
        }
    }

    fn tell(&mut self, account: Option<AccountId>, fuel: u32, logs: List<Log, LOGS_MAX>, error: Option<Failure>) {
        let accounts = self.state.terms.parties.clone();
        if account.is_none() {
            self.execution.concerned.extend(&accounts);
        }
        self.execution.emit(EventKind::Contract(Event::Ran {
            contract: self.id,
            accounts,
            account,
            fuel,
            logs,
            error,
        }));
    }

    fn inputs(&mut self) -> Result<Vec<Option<u64>>, Unreadable> {
        let (now, end, overlay) = (self.execution.now, self.state.terms.until, &mut *self.execution.overlay);
        let read = |key| {
            Ok(match overlay.get(key)? {
                Some(StateValue::Holding(holding)) => Some(holding.available.get().saturating_add(holding.held.get())),
                // The last run can come after the end, but what was published since decides nothing.
                Some(StateValue::Attestation(found)) => {
                    (found.published < end && !is_over(found.until, now)).then_some(found.value)
                }
                _ => matches!(key, StateKey::Holding(..)).then_some(0),
            })
        };
        self.state.terms.inputs.iter().map(key_of).map(read).collect()
    }

    /// Runs the code and carries out its commands. If that fails, nothing has changed.
    fn run(&mut self, trigger: Trigger<'_>) -> Result<Result<(), (Failure, u32)>, Stop> {
        self.begin_day();
        let call = if let Trigger::Call(call) = trigger { Some(call) } else { None };
        let (subject, inputs) = (call.map(|call| call.subject.unwrap_or(call.by)), self.inputs()?);
        let record = subject.map(|subject| self.record(subject)).transpose()?.flatten().unwrap_or_default();
        let context =
            Context { trigger, now: self.execution.now, contract: &self.state, record: &record, inputs: &inputs };
        let Some(State::Code(_, code)) = self.execution.overlay.contract(Key::Code(self.state.terms.code))? else {
            return Err(Stop::Unreadable);
        };
        let run = syndic_contract::run(self.state.terms.code, code, self.state.terms.fuel, &context)
            .map_err(|_| Unreadable)?;
        // A node may have to compile the module again, so a large one costs more.
        let steps = code.len().div_euclid(1024).saturating_add(run.fuel.div_ceil(FUEL_PER_STEP) as usize);
        self.execution.add_work(steps);
        let commands = match run.commands {
            Ok(commands) => commands,
            Err(failure) => return Ok(Err((failure, run.fuel))),
        };
        let (id, mut state) = (self.id, self.state.clone());
        if trigger == Trigger::Timer {
            state.timer = None;
        }
        let carried_out = self.execution.attempt(|execution| {
            let (mut open, mut logs) = (Open { id, state, execution }, List::new());
            let finishes = commands.contains(&Command::Finish);
            commands.into_iter().try_for_each(|command| open.carry_out(command, subject, &mut logs))?;
            if matches!(trigger, Trigger::Start | Trigger::Input) {
                open.state.seen = listed(open.inputs().map_err(Stop::from)?);
            }
            open.tell(call.map(|call| call.by), run.fuel, logs, None);
            if finishes {
                open.end(Status::Completed, None)?;
            }
            Ok(open.state)
        });
        match carried_out {
            Ok(state) => self.state = state,
            Err(Fault::Failed(failure)) => return Ok(Err((failure, run.fuel))),
            Err(Fault::Unreadable) => return Err(Stop::Unreadable),
        }
        Ok(Ok(()))
    }

    fn record(&mut self, subject: AccountId) -> Result<Option<Bytes<RECORD_BYTES_MAX>>, Stop> {
        let stored = self.execution.overlay.contract(Key::Record(self.id, subject))?;
        Ok(if let Some(State::Record(_, record)) = stored { Some(record.clone()) } else { None })
    }

    fn carry_out(
        &mut self,
        command: Command,
        subject: Option<AccountId>,
        logs: &mut List<Log, LOGS_MAX>,
    ) -> Result<(), Fault> {
        self.execution.add_work(1);
        match command {
            Command::Store(store) => self.state.store = store,
            Command::Record(record) => self.put_record(subject.ok_or(BAD_OUTPUT)?, record)?,
            Command::Pay { from, to, asset, amount } => self.pay_under_cap((from, to), asset, amount)?,
            Command::Collect { from, to, asset, amount } => {
                self.check_party(to).map_err(|_| OVER_CAP)?;
                self.take_deposit(from, asset, amount)?;
                match from == to {
                    true => self.execution.release_to(to, asset, amount)?,
                    false => self.execution.pay_reserved((from, to), asset, amount)?,
                }
            }
            Command::Refund { to, asset, amount } => {
                self.take_deposit(to, asset, amount)?;
                self.execution.release_to(to, asset, amount)?;
                self.execution.concerned.push(to);
            }
            Command::Timer(Timestamp::ZERO) => self.state.timer = None,
            Command::Timer(time) => self.state.timer = Some(time.max(self.execution.now.saturating_add(TIMER_MIN))),
            Command::Log(log) => logs.push(log).map_err(|_| BAD_OUTPUT)?,
            Command::Finish => {}
        }
        Ok(())
    }

    fn put_record(&mut self, subject: AccountId, record: Bytes<RECORD_BYTES_MAX>) -> Result<(), Fault> {
        let (key, until) = (Key::Record(self.id, subject), self.state.terms.until);
        if self.record(subject)?.is_none() {
            self.state.records = self
                .state
                .records
                .checked_add(1)
                .filter(|count| *count <= self.state.terms.records_max)
                .ok_or(BAD_OUTPUT)?;
            expiry::note(self.execution.overlay, until, EndingKey::Entry(StateKey::Contract(key)))
                .map_err(Stop::from)?;
        }
        Ok(self.execution.put_contract_entry(key, State::Record(until, record))?)
    }

    fn take_deposit(&mut self, owner: AccountId, asset: AssetCode, amount: Amount) -> Result<(), Fault> {
        let mut deposits = std::mem::take(&mut self.state.deposits).into_vec();
        let (_, own) =
            deposits.iter_mut().find(|(account, own)| (*account, own.asset) == (owner, asset)).ok_or(OVER_CAP)?;
        own.amount = own.amount.minus(amount).ok_or(OVER_CAP)?;
        self.state.deposits = listed(deposits.into_iter().filter(|(_, own)| !own.amount.is_zero()));
        Ok(())
    }

    fn pay_under_cap(
        &mut self,
        (from, to): (AccountId, AccountId),
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Fault> {
        let mut all = self.state.spent.to_vec();
        let found = self.state.terms.caps.iter().zip(&mut all).find(|(cap, _)| (cap.party, cap.asset) == (from, asset));
        let (cap, spent) =
            found.filter(|(cap, _)| cap.payees.is_empty() || cap.payees.contains(&to)).ok_or(OVER_CAP)?;
        let within = |spent: Amount, most: Amount| spent.plus(amount).filter(|sum| *sum <= most).ok_or(OVER_CAP);
        *spent = Spent { total: within(spent.total, cap.total)?, today: within(spent.today, cap.per_day)? };
        match cap.is_reserved {
            true => self.execution.pay_reserved((from, to), asset, amount)?,
            false => self.execution.pay((from, to), asset, amount)?,
        }
        self.state.spent = listed(all);
        Ok(())
    }
}
