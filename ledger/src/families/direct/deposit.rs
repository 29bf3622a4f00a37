//! Opening and closing deposits.

use super::{Origin, check_form, present_account, refused, stored_deposit};
use crate::execution::expiry::{self, is_over};
use crate::execution::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{Text, Version};
use syndic_types::families::direct::{
    Code, Deposit, EXPIRED_CODE, Event, Key, LIFETIME_MAX, Refusal, SealedLine, State, Status, Subject, pseudonym,
    uetr_of,
};
use syndic_types::gift::Receiver;
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, PaymentId, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingKey, StateKey};

impl Execution<'_, '_> {
    pub(super) fn deposit_transfer(
        &mut self,
        parties: (AccountId, AccountId),
        lasts: u64,
        line: &SealedLine,
    ) -> Result<(), Stop> {
        let Some(Instruction::Transfer(transfer)) = self.previous() else { return check_form(false) };
        let TransferAmount::Exact(amount) = transfer.amount else { return check_form(false) };
        check_form((transfer.from, transfer.to) == parties && transfer.refundable_until.is_none())?;
        let deposit = self.new_deposit(parties, transfer.asset, lasts, line)?;
        let id = PaymentId { transaction: self.transaction, instruction: self.instruction.saturating_sub(1) };
        self.open_deposit(Deposit {
            id,
            amount,
            reference: transfer.end_to_end_id.clone().unwrap_or_default(),
            ..deposit
        })
    }

    pub(super) fn deposit_share(
        &mut self,
        (gift, claimant): (PublicKey, Digest),
        payee: AccountId,
        lasts: u64,
        line: &SealedLine,
    ) -> Result<(), Stop> {
        let found = self.overlay.gift(gift)?.map(|state| (state.from, state.asset));
        let (giver, currency) = found.ok_or(RefusalReason::NoGift(gift))?;
        let deposit = self.new_deposit((giver, payee), currency, lasts, line)?;
        let amount = self.gift_claim(gift, &Receiver::Account(payee), pseudonym(payee.institution, claimant))?;
        self.open_deposit(Deposit { amount, ..deposit })
    }

    /// Checks the present instruction's deposit, and gives it without an amount.
    pub(super) fn new_deposit(
        &mut self,
        (payer, payee): (AccountId, AccountId),
        currency: AssetCode,
        lasts: u64,
        line: &SealedLine,
    ) -> Result<Deposit, Stop> {
        check_form(payer != payee && (1..=LIFETIME_MAX).contains(&lasts))?;
        self.check_bank_side(payee, currency, line)?;
        Ok(Deposit {
            version: Version,
            id: self.payment_id(),
            sealed: self.payment_id(),
            payer,
            payee,
            currency,
            amount: Amount::ZERO,
            reserved: Amount::ZERO,
            reference: Text::default(),
            expires: self.now.saturating_add(lasts),
            status: Status::Open,
            code: None,
            returned: Amount::ZERO,
            is_recalled: false,
            refusal: None,
            answer: None,
            until: Timestamp::MAX,
        })
    }

    /// Stores a deposit whose amount has reached the settlement account, and reserves it there.
    pub(super) fn open_deposit(&mut self, deposit: Deposit) -> Result<(), Stop> {
        let Deposit { id, payer, payee, currency, amount, expires, .. } = deposit;
        // A UETR has only 122 bits, so a collision can be searched for.
        check_form(stored_deposit(self.overlay, uetr_of(id))?.is_none())?;
        if !amount.is_zero() {
            self.reserve_for_payment(payee, currency, amount)?;
        }
        self.put_deposit(Deposit { reserved: amount, ..deposit })?;
        self.put_direct(Key::Open(payee.institution, uetr_of(id)), Some(State::Open))?;
        self.count_direct(Key::Depositor(payer), 1)?;
        self.concerned.push(payee);
        self.emit(EventKind::Direct(Event::Opened { deposit: id, payer, payee, currency, amount, expires }));
        Ok(())
    }

    pub(super) fn unanswered_deposit(&mut self, id: PaymentId) -> Result<Deposit, Stop> {
        let found = stored_deposit(self.overlay, uetr_of(id))?.filter(|deposit| deposit.id == id);
        let deposit = found.ok_or(refused(Refusal::NoDeposit))?;
        if deposit.status == Status::Open { Ok(deposit) } else { Err(refused(Refusal::Closed)) }
    }

    pub(super) fn accept_deposit(&mut self, id: PaymentId) -> Result<(), Stop> {
        let deposit = self.unanswered_deposit(id)?;
        if is_over(deposit.expires, self.now) {
            return Err(refused(Refusal::Expired(deposit.expires)));
        }
        // The bank may no longer control an account that it has replaced.
        if present_account(self.overlay, deposit.payee, deposit.currency)? != deposit.payee {
            return Err(refused(Refusal::NotSettlementAccount(deposit.payee)));
        }
        self.release_to(deposit.payee, deposit.currency, deposit.reserved)?;
        let (origin, amount) = (Origin::of_deposit(&deposit), deposit.amount);
        self.close_deposit(Deposit { status: Status::Accepted, ..deposit })?;
        self.deliver_to_bank(origin, Subject::Payment, amount, None)
    }

    pub(super) fn expire_deposit(&mut self, id: PaymentId) -> Result<(), Stop> {
        let deposit = self.unanswered_deposit(id)?;
        if !is_over(deposit.expires, self.now) {
            return Err(refused(Refusal::StillOpen(deposit.expires)));
        }
        self.send_deposit_back(deposit, EXPIRED_CODE.parse().unwrap_or_default())
    }

    pub(super) fn send_deposit_back(&mut self, deposit: Deposit, code: Code) -> Result<(), Stop> {
        let Deposit { payer, payee, currency, amount, reserved, .. } = deposit;
        if !amount.is_zero() {
            if reserved.is_zero() {
                self.reimburse((payee, payer), currency, amount)?;
            } else {
                self.pay_committed((payee, payer), currency, amount)?;
            }
            self.note_deposit_return(&deposit, amount)?;
        }
        self.close_deposit(Deposit { status: Status::Rejected, code: Some(code), ..deposit })
    }

    fn close_deposit(&mut self, deposit: Deposit) -> Result<(), Stop> {
        let Deposit { id, payer, payee, currency, .. } = deposit;
        let (uetr, until) = (uetr_of(id), self.now.saturating_add(self.parameters.order_retention));
        self.put_direct(Key::Open(payee.institution, uetr), None)?;
        self.count_direct(Key::Depositor(payer), -1)?;
        expiry::note(self.overlay, until, EndingKey::Entry(StateKey::Direct(Key::Deposit(uetr))))?;
        self.concerned.extend([payer, payee, present_account(self.overlay, payee, currency)?]);
        self.emit(EventKind::Direct(Event::Closed { deposit: id, payer, payee, currency, code: deposit.code.clone() }));
        self.put_deposit(Deposit { reserved: Amount::ZERO, until, ..deposit })
    }
}
