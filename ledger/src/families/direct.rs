//! Direct credits and deposits: payments between an account and a customer in a bank's own books.
//!
//! - a credit shares the transaction of a bundle, whose sequence number makes it happen once;
//! - a deposit closes once: its bank accepts it, or it goes back to its payer;
//! - whatever a bank must book for a customer is a numbered delivery, so that its gateway notices a gap.

mod checks;
mod credit;
mod deposit;
mod history;

use super::{Class, Expiry, Family, HoldingKey, Profile, interbank, settlement};
use crate::checks::Rule;
use crate::execution::expiry::{Reservation, is_over, payee_watches};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::{
    Code, Credit, Deposit, Event, Instruction, Key, Refusal, SealedLine, State, Status, Subject, UetrBytes, uetr_of,
};
use syndic_types::families::interbank::CODE_BYTES;
use syndic_types::families::payment_return::{self, Action};
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

/// What a message declares that it collects. The ledger cannot read a sealed pull, so its receiver requires this declaration.
fn collected(instruction: &Instruction) -> Option<(AssetCode, Amount)> {
    let Instruction::Message { currency, reference, .. } = instruction else { return None };
    let digits = reference.as_str().strip_prefix("collect:").filter(|rest| !rest.starts_with('+'))?;
    Some((*currency, Amount::new(digits.parse().ok()?)))
}

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::deposits_close_once)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let closes =
            matches!(instruction, Instruction::Accept { .. } | Instruction::Reject { .. } | Instruction::Expire { .. });
        let long_entry =
            if let Instruction::Claim { gift, .. } = instruction { Some(StateKey::Gift(*gift)) } else { None };
        Profile { class: if closes { Class::Releases } else { Class::Ordinary }, long_entry }
    }

    fn permission(instruction: &Instruction) -> Need {
        match instruction {
            Instruction::Credit { .. } => Need::Permission(Permission::Direct),
            Instruction::Message { .. } if collected(instruction).is_some() => Need::Permission(Permission::Collect),
            Instruction::Deposit { .. } | Instruction::Message { .. } => Need::Permission(Permission::Transfer),
            Instruction::Accept { .. } | Instruction::Reject { .. } => Need::Permission(Permission::Interbank),
            Instruction::Refuse { .. } => Need::Permission(Permission::Refund),
            Instruction::Claim { .. } | Instruction::Expire { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Credit { payer, .. } | Instruction::Deposit { payer, .. } => signers.account(payer),
            Instruction::Message { payer, .. } if collected(instruction).is_some() => signers.account(payer),
            Instruction::Message { payer, .. } => {
                signers.further_rule = Some(|_, _, terms| {
                    Ok([Permission::Request, Permission::Collect].iter().any(|each| terms.permissions.contains(each)))
                });
                let checked = signers.account(payer);
                signers.further_rule = None;
                checked
            }
            Instruction::Claim { gift, .. } => signers.link(gift),
            Instruction::Accept { deposit, .. } | Instruction::Reject { deposit, .. } => {
                match stored_deposit(signers.overlay, uetr_of(deposit))? {
                    Some(found) => {
                        let account = present_account(signers.overlay, found.payee, found.currency)?;
                        signers.account(account)
                    }
                    None => signers.refuse(RefusalReason::Direct(Refusal::NoDeposit)),
                }
            }
            Instruction::Expire { .. } => Ok(()),
            Instruction::Refuse { by, .. } => signers.account(by),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Credit {
                payer,
                payee,
                currency,
                amount,
                uetr,
                subject,
                original,
                ref code,
                request,
                ref line,
            } => {
                let terms = credit::Terms {
                    payer,
                    payee,
                    currency,
                    amount,
                    uetr,
                    subject,
                    original,
                    code: code.as_ref(),
                    request,
                };
                execution.direct_credit(terms, line)
            }
            Instruction::Deposit { payer, payee, lasts, ref line } => {
                execution.deposit_transfer((payer, payee), lasts, line)
            }
            Instruction::Message { payer, payee, currency, ref reference, lasts, ref line } => {
                execution.standing(payer)?.not_closed()?.may_act()?;
                let deposit = execution.new_deposit((payer, payee), currency, lasts, line)?;
                execution.promised.extend(collected(instruction));
                execution.open_deposit(Deposit { reference: reference.clone(), ..deposit })
            }
            Instruction::Claim { gift, claimant, payee, lasts, ref line } => {
                execution.deposit_share((gift, claimant), payee, lasts, line)
            }
            Instruction::Accept { deposit } => execution.accept_deposit(deposit),
            Instruction::Reject { deposit, ref code } => {
                check_form(is_code(code))?;
                let deposit = execution.unanswered_deposit(deposit)?;
                execution.send_deposit_back(deposit, code.clone())
            }
            Instruction::Expire { deposit } => execution.expire_deposit(deposit),
            Instruction::Refuse { credit, by, ref code } => execution.refuse_recall(credit, by, code),
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Direct(refusal))
}

const fn check_form(is_valid: bool) -> Result<(), Stop> {
    if is_valid { Ok(()) } else { Err(refused(Refusal::Malformed)) }
}

fn is_code(code: &Code) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
    code.as_str().len() == CODE_BYTES && code.as_str().bytes().all(is_allowed)
}

fn stored_deposit(overlay: &mut Overlay<'_>, uetr: UetrBytes) -> Result<Option<Deposit>, Unreadable> {
    Ok(if let Some(State::Deposit(deposit)) = overlay.direct(Key::Deposit(uetr))? {
        Some(deposit.clone())
    } else {
        None
    })
}

fn stored_credit(overlay: &mut Overlay<'_>, id: PaymentId) -> Result<Option<Credit>, Unreadable> {
    Ok(if let Some(State::Credit(credit)) = overlay.direct(Key::Credit(id))? { Some(*credit) } else { None })
}

/// The present or last settlement account of the bank that once settled through `used`. Its gateway follows that account.
fn present_account(overlay: &mut Overlay<'_>, used: AccountId, currency: AssetCode) -> Result<AccountId, Unreadable> {
    let member = settlement::clearing(overlay, currency)?.and_then(|clearing| clearing.account_of(used.institution));
    Ok(member.or(interbank::sender_account(overlay, currency, used.institution)?).unwrap_or(used))
}

/// The deposit or credit that a delivery is about.
#[derive(Clone, Copy)]
struct Origin {
    payment: PaymentId,
    sealed: PaymentId,
    account: AccountId,
    settlement: AccountId,
    currency: AssetCode,
}

impl Origin {
    const fn of_deposit(own: &Deposit) -> Self {
        Self { payment: own.id, sealed: own.sealed, account: own.payer, settlement: own.payee, currency: own.currency }
    }

    const fn of_credit(id: PaymentId, own: &Credit) -> Self {
        Self { payment: id, sealed: id, account: own.payee, settlement: own.payer, currency: own.currency }
    }
}

impl Execution<'_, '_> {
    fn put_direct(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Direct(key), state.map(|state| StateValue::Direct(Box::new(state))))?)
    }

    fn put_deposit(&mut self, deposit: Deposit) -> Result<(), Stop> {
        self.put_direct(Key::Deposit(uetr_of(deposit.id)), Some(State::Deposit(deposit)))
    }

    /// Changes a counter, which has no entry at zero, and gives its new value.
    fn count_direct(&mut self, key: Key, change: i64) -> Result<u64, Stop> {
        let count = if let Some(State::Count(count)) = self.overlay.direct(key)? { *count } else { 0 };
        let count = count.saturating_add_signed(change);
        self.put_direct(key, (count > 0).then_some(State::Count(count))).map(|()| count)
    }

    /// Checks that an account settles for its bank, and that the bank and its auditor can read a line.
    fn check_bank_side(&mut self, account: AccountId, currency: AssetCode, line: &SealedLine) -> Result<(), Stop> {
        let bank = account.institution;
        if self.member_account(currency, bank)? != account {
            return Err(refused(Refusal::NotSettlementAccount(account)));
        }
        self.check_active(bank)?;
        let (key, auditor) = self.sealing_keys(bank)?;
        let is_reader = |key| line.note.envelopes.iter().any(|envelope| envelope.reader == key);
        if is_reader(key) && auditor.is_none_or(is_reader) { Ok(()) } else { Err(refused(Refusal::WrongReaders(bank))) }
    }

    fn deliver_to_bank(
        &mut self,
        origin: Origin,
        subject: Subject,
        amount: Amount,
        code: Option<Code>,
    ) -> Result<(), Stop> {
        let Origin { payment, sealed, account: payer, settlement: payee, currency } = origin;
        let delivery = self.count_direct(Key::Deliveries(payee.institution), 1)?;
        self.concerned.extend([payee, present_account(self.overlay, payee, currency)?]);
        self.emit(EventKind::Direct(Event::Delivered {
            delivery,
            subject,
            payment,
            sealed,
            payer,
            payee,
            currency,
            amount,
            code,
        }));
        Ok(())
    }

    /// Delivers the return of a credit, or the recall of a deposit, to the customer's bank.
    pub(super) fn forward_return(&mut self, instruction: &payment_return::Instruction) -> Result<(), Stop> {
        let payment_return::Instruction { original, action, code, .. } = instruction;
        let code = Some(code.clone()).filter(is_code);
        let check = |known| {
            let is_whole = !matches!(action, Action::ReturnPart { .. });
            if is_whole && known == (original.payer, original.payee, original.asset, original.amount) {
                Ok(())
            } else {
                Err(RefusalReason::PaymentReturn(payment_return::Refusal::Differs))
            }
        };
        if let Some(credit) = stored_credit(self.overlay, original.id)? {
            check((credit.payer, credit.payee, credit.currency, credit.amount))?;
            if let Action::Return { amount, .. } = *action {
                self.put_direct(
                    Key::Credit(original.id),
                    Some(State::Credit(Credit { is_recalled: false, ..credit })),
                )?;
                self.deliver_to_bank(Origin::of_credit(original.id, &credit), Subject::Return, amount, code)?;
            }
        } else if let Some(deposit) = stored_deposit(self.overlay, uetr_of(original.id))? {
            check((deposit.payer, deposit.payee, deposit.currency, deposit.amount))?;
            if deposit.status == Status::Open {
                return Err(refused(Refusal::StillOpen(deposit.expires)));
            }
            if *action == Action::Recall && deposit.status == Status::Accepted && !deposit.is_recalled {
                self.deliver_to_bank(Origin::of_deposit(&deposit), Subject::Recall, Amount::ZERO, code)?;
                self.put_deposit(Deposit { is_recalled: true, refusal: None, ..deposit })?;
            }
        }
        Ok(())
    }

    /// Counts an amount among the returns of a deposit's payment, like any other return.
    fn note_deposit_return(&mut self, deposit: &Deposit, amount: Amount) -> Result<(), Stop> {
        let Deposit { id, payer, payee, currency, .. } = *deposit;
        let key = payment_return::Key::of(id, payer, payee, currency);
        let (earlier, last) = self.returned(key)?.map_or((Amount::ZERO, 0), |state| (state.returned, state.sequence));
        let (left, sequence) = (deposit.amount.saturating_sub(earlier.get()), last.saturating_add(1));
        if amount > left {
            return Err(RefusalReason::PaymentReturn(payment_return::Refusal::Exceeds(currency, left)).into());
        }
        self.put_returned(key, deposit.amount, earlier.saturating_add(amount.get()), sequence)?;
        let action = Action::Return { amount, sequence };
        self.emit(EventKind::PaymentReturn(payment_return::Event { payment: id, payer, payee, action }));
        Ok(())
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Direct];

    fn reservation(_: &StateKey, value: &StateValue) -> Option<Reservation> {
        let StateValue::Direct(state) = value else { return None };
        let State::Deposit(own @ Deposit { status: Status::Open, .. }) = &**state else { return None };
        let (name, expire) = (format!("deposit {}", own.id), Instruction::Expire { deposit: own.id });
        let watches =
            payee_watches(own.payer, own.currency).into_iter().chain([StateKey::Account(own.payee)]).collect();
        Some(Reservation {
            others: vec![own.payer],
            watches,
            ..Reservation::at(own.expires, own.payee, name, expire.into())
        })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        if let StateKey::Direct(Key::Deposit(uetr)) = key {
            return Ok(stored_deposit(overlay, uetr)?.is_some_and(|deposit| is_over(deposit.until, now)));
        }
        let StateKey::Direct(Key::Credit(id)) = key else { return Ok(false) };
        let Some(credit) = stored_credit(overlay, id)?.filter(|own| is_over(own.until, now)) else { return Ok(false) };
        overlay.remove(StateKey::Direct(Key::Used(credit.payer.institution, credit.uetr)))?;
        Ok(true)
    }

    fn check_closing(overlay: &mut Overlay<'_>, account: AccountId) -> Result<(), Stop> {
        if overlay.direct(Key::Depositor(account))?.is_some() {
            Err(refused(Refusal::HasDeposits(account)))
        } else {
            Ok(())
        }
    }

    /// The deposit stays open, and the bank owes it from its available balance.
    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::Direct(Key::Deposit(uetr)) = key else { return Ok(()) };
        let Some(deposit) = stored_deposit(execution.overlay, uetr)? else { return Ok(()) };
        execution.release_to(deposit.payee, deposit.currency, deposit.reserved)?;
        execution.put_deposit(Deposit { reserved: Amount::ZERO, ..deposit })
    }
}

#[cfg(test)]
mod tests;
