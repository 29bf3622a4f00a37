//! Payment requests: create, pay, cancel.
//!
//! - a request holds no value, so nothing has to be returned when its time is over;
//! - it is paid as often as it says, by whom it says, and with what it says.

mod checks;

use crate::checks::Rule;
use crate::execution::expiry::{self, is_over};
use crate::execution::expiry::{Expires, Reservation};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Expiry, Family, HoldingKey, Profile};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::checkout;
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::PaymentId;
use syndic_types::instruction::RequestInstruction;
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::request::{PaymentRequest, RequestState};
use syndic_types::state::KeyPrefix;
use syndic_types::state::{EndingKey, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = RequestInstruction<'a>;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = checks::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::RequestsAreKept, checks::requests_are_kept)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: RequestInstruction<'_>) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(instruction: RequestInstruction<'_>) -> Need {
        match instruction {
            RequestInstruction::RequestPay { .. } => Need::Permission(Permission::Transfer),
            RequestInstruction::RequestCreate(_) | RequestInstruction::RequestCancel { .. } => {
                Need::Permission(Permission::Request)
            }
        }
    }

    fn authorise(instruction: RequestInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            RequestInstruction::RequestCreate(request) => signers.account(request.to),
            RequestInstruction::RequestPay { by, .. } => signers.account(*by),
            RequestInstruction::RequestCancel { request } => {
                match known_request(signers.overlay, *request, signers.now)? {
                    Some(state) => signers.account(state.request.to),
                    None => signers.refuse(RefusalReason::NoRequest(*request)),
                }
            }
        }
    }

    fn apply(instruction: RequestInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            RequestInstruction::RequestCreate(request) => execution.request_create(request),
            RequestInstruction::RequestPay { request, by, amount } => execution.request_pay(*request, *by, *amount),
            RequestInstruction::RequestCancel { request } => execution.request_cancel(*request),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Request(key) = key else { return Ok(false) };
        let stored = overlay.request(key)?.cloned();
        let is_forgotten = expiry::is_forgotten(overlay, stored, now)?;
        if is_forgotten {
            overlay.remove(StateKey::Checkout(checkout::Key(key)))?;
        }
        Ok(is_forgotten)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

impl Expires for RequestState {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.request.until
    }

    fn is_open(&self) -> bool {
        false
    }

    fn owner(&self) -> AccountId {
        self.request.to
    }
}

fn known_request(
    overlay: &mut Overlay<'_>,
    key: PaymentId,
    now: Timestamp,
) -> Result<Option<RequestState>, Unreadable> {
    let stored = overlay.request(key)?.cloned();
    expiry::known(overlay, stored, now)
}

impl Execution<'_, '_> {
    fn request_create(&mut self, request: &PaymentRequest) -> Result<(), Stop> {
        self.existing_asset(request.asset)?;
        let payee = self.standing(request.to)?;
        if let Some(from) = request.from {
            self.standing(from)?;
            self.concerned.push(from);
        }
        payee.not_closed()?;
        if request.from == Some(request.to) {
            return Err(RefusalReason::SelfTransfer(request.to).into());
        }
        if request.amount == Some(Amount::ZERO) || request.times == Some(0) {
            return Err(RefusalReason::AmountZero.into());
        }
        self.check_deadline(request.until)?;
        payee.may_act()?;
        let (id, request) = (self.payment_id(), request.clone());
        let (paid, last, is_cancelled) = (0, None, false);
        let state = RequestState { version: Version, request, created: self.now, paid, last, is_cancelled };
        expiry::forget(self.overlay, &state, self.now, EndingKey::Request(id))?;
        self.overlay.set_new(StateKey::Request(id), StateValue::Request(Box::new(state)));
        Ok(())
    }

    pub(super) fn request_pay(&mut self, id: PaymentId, by: AccountId, amount: Amount) -> Result<(), Stop> {
        let mut state = self.request(id)?;
        let (payer, payee) = (self.standing(by)?, self.standing(state.request.to)?);
        if let (Some(times), Some((by, at))) = (state.request.times, state.last)
            && state.paid >= times
        {
            return Err(RefusalReason::RequestPaid { by, at }.into());
        }
        if state.is_cancelled || is_over(state.request.until, self.now) {
            return Err(RefusalReason::RequestOver(state.request.until).into());
        }
        payer.not_closed()?;
        payee.not_closed()?;
        if by == state.request.to {
            return Err(RefusalReason::SelfTransfer(by).into());
        }
        if let Some(from) = state.request.from.filter(|from| *from != by) {
            return Err(RefusalReason::RequestForAnother(from).into());
        }
        let covered = self.paid_by_vouchers(id, &state.request, by)?;
        let due = state.request.amount.map(|total| total.saturating_sub(covered.get()));
        if let Some(amount) = due.filter(|wanted| *wanted != amount) {
            return Err(RefusalReason::RequestAmount { amount }.into());
        }
        self.pay_checkout(id, by)?;
        if covered.is_zero() || !amount.is_zero() {
            self.pay((by, state.request.to), state.request.asset, amount)?;
        }
        state.paid = state.paid.saturating_add(1);
        state.last = Some((by, self.now));
        self.put_request(id, state)
    }

    pub(super) fn request_cancel(&mut self, id: PaymentId) -> Result<(), Stop> {
        let mut state = self.request(id)?;
        let is_paid = state.request.times.is_some_and(|times| state.paid >= times);
        if self.config.cancellations_report_payments
            && let Some((by, at)) = self.checkout_completion(id)?.or(state.last.filter(|_| is_paid))
        {
            return Err(RefusalReason::RequestPaid { by, at }.into());
        }
        if state.is_cancelled || is_paid || is_over(state.request.until, self.now) {
            return Err(RefusalReason::RequestOver(state.request.until).into());
        }
        state.is_cancelled = true;
        self.concerned.extend(state.request.from);
        self.put_request(id, state)
    }

    pub(super) fn request(&mut self, id: PaymentId) -> Result<RequestState, Stop> {
        Ok(known_request(self.overlay, id, self.now)?.ok_or(RefusalReason::NoRequest(id))?)
    }

    fn put_request(&mut self, id: PaymentId, state: RequestState) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Request(id), Some(StateValue::Request(Box::new(state))))?)
    }
}
