//! Direct credits. A fault of the sending bank refuses the transaction; any other fails only its own credit.

use super::{Origin, check_form, is_code, refused, stored_credit, stored_deposit};
use crate::execution::{Execution, Stop, expiry};
use crate::state::Unreadable;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::direct::{
    Code, Credit, Deposit, Event, Key, Refusal, SealedLine, State, Status, Subject, UetrBytes, version_4,
};
use syndic_types::families::{interbank, payment_return};
use syndic_types::instruction::{FamilyInstruction, Instruction, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::receipt::{EventKind, RefusalReason};
use syndic_types::state::{EndingKey, StateKey};

/// The public fields of a credit.
#[derive(Clone, Copy)]
pub(super) struct Terms<'a> {
    pub(super) payer: AccountId,
    pub(super) payee: AccountId,
    pub(super) currency: AssetCode,
    pub(super) amount: Amount,
    pub(super) uetr: UetrBytes,
    pub(super) subject: Subject,
    pub(super) original: Option<UetrBytes>,
    pub(super) code: Option<&'a Code>,
    pub(super) request: Option<PaymentId>,
}

impl Terms<'_> {
    fn fit_subject(self) -> bool {
        let is_explained = self.original.is_some() && self.code.is_some_and(is_code) && self.request.is_none();
        match self.subject {
            Subject::Payment => !self.amount.is_zero() && self.code.is_none(),
            Subject::Return => !self.amount.is_zero() && is_explained,
            Subject::Recall | Subject::Refusal => self.amount.is_zero() && is_explained,
        }
    }
}

/// Why a credit is not made.
enum Fault {
    /// It fails with this ISO 20022 reason code.
    Line(&'static str),
    Transaction(Stop),
}

impl From<Unreadable> for Fault {
    fn from(_: Unreadable) -> Self {
        Self::Transaction(Stop::Unreadable)
    }
}

impl From<Stop> for Fault {
    fn from(stop: Stop) -> Self {
        let Stop::Refused(reason) = &stop else { return Self::Transaction(stop) };
        #[allow(clippy::wildcard_enum_match_arm, reason = "a payment has only a few of all refusals")]
        Self::Line(match reason {
            RefusalReason::Short { .. } => return Self::Transaction(stop),
            RefusalReason::NoAccount(_) => "AC01",
            RefusalReason::AccountClosed(_) => "AC04",
            RefusalReason::AccountFrozen { .. } | RefusalReason::HoldingFrozen { .. } => "AC06",
            RefusalReason::NoRequest(_) | RefusalReason::RequestOver(_) | RefusalReason::RequestPaid { .. } => "TM01",
            RefusalReason::RequestAmount { .. } | RefusalReason::PaymentReturn(_) => "AM09",
            _ => "AG01",
        })
    }
}

impl Execution<'_, '_> {
    pub(super) fn direct_credit(&mut self, terms: Terms<'_>, line: &SealedLine) -> Result<(), Stop> {
        let Terms { payer, payee, currency, .. } = terms;
        let follows_bundle = matches!(
            self.instructions.first().map(Instruction::family),
            Some(FamilyInstruction::Interbank(interbank::Instruction::Send { channel, .. }))
                if (channel.currency, channel.from, channel.to) == (currency, payer.institution, payee.institution)
        );
        let are_uetrs = terms.original.into_iter().chain([terms.uetr]).all(|uetr| uetr == version_4(uetr));
        check_form(follows_bundle && are_uetrs && terms.fit_subject())?;
        self.check_bank_side(payer, currency, line)?;
        self.standing(payer)?.not_closed()?.may_act()?;
        self.holding(payer, currency)?.may_pay()?;
        let made = self.attempt(|execution| match terms.subject {
            Subject::Payment | Subject::Return => execution.pay_credit(terms),
            Subject::Recall => execution.recall_credit(terms),
            Subject::Refusal => {
                let deposit = execution.answered_deposit(terms)?.ok_or(Fault::Line("NOOR"))?;
                execution.concerned.push(payee);
                Ok(execution.put_deposit(Deposit { is_recalled: false, refusal: terms.code.cloned(), ..deposit })?)
            }
        });
        let code = match made {
            Ok(()) => None,
            Err(Fault::Line(code)) => Some(code.parse().unwrap_or_default()),
            Err(Fault::Transaction(stop)) => return Err(stop),
        };
        self.emit(EventKind::Direct(Event::Credited { payer, payee, code }));
        Ok(())
    }

    /// The deposit that a credit names. One that the state lacks is no fault: a bank can also send back a refund.
    fn answered_deposit(&mut self, terms: Terms<'_>) -> Result<Option<Deposit>, Fault> {
        let Some(original) = terms.original else { return Ok(None) };
        let Some(own) = stored_deposit(self.overlay, original)? else { return Ok(None) };
        let is_theirs =
            (own.payer, own.payee.institution, own.currency) == (terms.payee, terms.payer.institution, terms.currency);
        if is_theirs && own.status == Status::Accepted { Ok(Some(own)) } else { Err(Fault::Line("NOOR")) }
    }

    fn pay_credit(&mut self, terms: Terms<'_>) -> Result<(), Fault> {
        let Terms { payer, payee, currency, amount, uetr, .. } = terms;
        let (id, used) = (self.payment_id(), Key::Used(payer.institution, uetr));
        if self.overlay.direct(used)?.is_some() {
            return Err(Fault::Line("AM05"));
        }
        if let Some(mut deposit) = self.answered_deposit(terms)? {
            if terms.subject == Subject::Return {
                self.note_deposit_return(&deposit, amount)?;
                deposit.returned = deposit.returned.saturating_add(amount.get());
                (deposit.code, deposit.is_recalled) = (terms.code.cloned(), false);
            }
            self.put_deposit(Deposit { answer: Some(id), ..deposit })?;
        }
        match terms.request {
            Some(request) => {
                let asked = self.request(request)?.request;
                // A request that names its payer can only be addressed to the bank itself, not to one of its customers.
                let is_for_bank = self.config.customer_payments_are_not_the_banks && asked.from.is_some();
                if (asked.to, asked.asset) != (payee, currency) || is_for_bank {
                    return Err(Fault::Line("AG01"));
                }
                self.request_pay(request, payer, amount)?;
            }
            None if terms.subject == Subject::Return => self.reimburse((payer, payee), currency, amount)?,
            None => self.pay((payer, payee), currency, amount)?,
        }
        let until = self.now.saturating_add(self.parameters.order_retention);
        let credit = Credit { version: Version, payer, payee, currency, amount, uetr, is_recalled: false, until };
        self.put_direct(Key::Credit(id), Some(State::Credit(credit)))?;
        self.put_direct(used, Some(State::Used(id)))?;
        Ok(expiry::note(self.overlay, until, EndingKey::Entry(StateKey::Direct(Key::Credit(id))))?)
    }

    /// The payee sees the event of an ordinary recall.
    fn recall_credit(&mut self, terms: Terms<'_>) -> Result<(), Fault> {
        let used = Key::Used(terms.payer.institution, terms.original.unwrap_or_default());
        let Some(&State::Used(payment)) = self.overlay.direct(used)? else { return Err(Fault::Line("NOOR")) };
        let credit = stored_credit(self.overlay, payment)?.filter(|credit| credit.payee == terms.payee);
        let credit @ Credit { payer, payee, currency, .. } = credit.ok_or(Fault::Line("NOOR"))?;
        let returns = self.returned(payment_return::Key::of(payment, payer, payee, currency))?;
        if returns.is_some_and(|state| state.returned == state.amount) {
            return Err(Fault::Line("ARDT"));
        }
        self.concerned.push(payee);
        let action = payment_return::Action::Recall;
        self.emit(EventKind::PaymentReturn(payment_return::Event { payment, payer, payee, action }));
        Ok(self.put_direct(Key::Credit(payment), Some(State::Credit(Credit { is_recalled: true, ..credit })))?)
    }

    pub(super) fn refuse_recall(&mut self, id: PaymentId, by: AccountId, code: &Code) -> Result<(), Stop> {
        check_form(is_code(code))?;
        let credit = stored_credit(self.overlay, id)?.filter(|credit| credit.payee == by && credit.is_recalled);
        let credit = credit.ok_or(refused(Refusal::NoRecall))?;
        self.put_direct(Key::Credit(id), Some(State::Credit(Credit { is_recalled: false, ..credit })))?;
        self.deliver_to_bank(Origin::of_credit(id, &credit), Subject::Refusal, Amount::ZERO, Some(code.clone()))
    }
}
