//! Checkouts: the return address of a payment request, and requests for a hold or a mandate.
//!
//! - a checkout is made together with its request, so no payer ever sees the request without it;
//! - it is completed at most once, before the request ends, and only with what it asks for;
//! - it moves no value: a refused acceptance undoes the hold or the mandate of the same transaction.

mod history;
mod vouchers;

use super::{Class, Family, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::checkout::{Completion, Instruction, Key, Kind, Refusal, ReturnUrl, State};
use syndic_types::families::mandate;
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::{Instruction as Any, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    // A checkout is deleted with its request.
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checkouts_complete_once)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(instruction: &Instruction) -> Need {
        match instruction {
            Instruction::Offer { .. } => Need::Permission(Permission::Request),
            Instruction::Accept { .. } => Need::Permission(Permission::Hold),
        }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let (Instruction::Offer { payee: signer, .. } | Instruction::Accept { by: signer, .. }) = instruction;
        signers.account(*signer)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            Instruction::Offer { payee, kind, return_url } => execution.checkout_offer(*payee, *kind, return_url),
            Instruction::Accept { request, by } => execution.checkout_accept(*request, *by),
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Checkout(refusal))
}

impl Execution<'_, '_> {
    fn checkout_offer(&mut self, payee: AccountId, kind: Kind, return_url: &ReturnUrl) -> Result<(), Stop> {
        let Some(Any::RequestCreate(request)) = self.previous() else { return Err(refused(Refusal::Malformed)) };
        let may_name_payer = kind == Kind::WithVouchers;
        let is_single =
            request.times == Some(1) && request.amount.is_some() && (request.from.is_none() || may_name_payer);
        let fits_kind = kind.is_payment() || kind.acceptance::<Any>(request, self.now, payee).is_some();
        if request.to != payee || !is_single || !fits_kind {
            return Err(refused(Refusal::Malformed));
        }
        if !return_url.as_str().is_empty() && !is_return_url(return_url.as_str()) {
            return Err(refused(Refusal::ReturnUrlInvalid));
        }
        if let Kind::Hold { lasts } = kind {
            self.check_deadline(request.until.saturating_add(lasts))?;
        }
        let id = PaymentId { transaction: self.transaction, instruction: self.instruction.saturating_sub(1) };
        let return_url = return_url.clone();
        self.put_checkout(id, State { version: Version, kind, return_url, until: request.until, completion: None })
    }

    fn checkout_accept(&mut self, id: PaymentId, by: AccountId) -> Result<(), Stop> {
        let asked = self.request(id)?;
        let checkout = self.stored_checkout(id)?.ok_or(refused(Refusal::TermsDiffer))?;
        if let Some(Completion { by, at, .. }) = checkout.completion {
            return Err(RefusalReason::RequestPaid { by, at }.into());
        }
        // The request ends unpaid, so nothing that knows only requests takes a hold or a mandate for money received.
        self.request_cancel(id)?;
        let wanted = checkout.kind.acceptance::<Any>(&asked.request, asked.created, by);
        let change = checkout
            .kind
            .change_of_plan(&asked.request, by)
            .map(Any::from)
            .filter(|_| self.config.checkouts_change_plans);
        let given = self.previous().filter(|given| [&wanted, &change].iter().any(|each| each.as_ref() == Some(given)));
        if let Any::Mandate(given) = given.ok_or(refused(Refusal::TermsDiffer))?
            && let mandate::Instruction::Mandate(mandate, _) = &**given
        {
            let arrears = if let Kind::Subscription { arrears, .. } = checkout.kind { arrears } else { 0 };
            // An amendment keeps the mandate's asset.
            if self.accept_plan(mandate, arrears)? != asked.request.asset {
                return Err(refused(Refusal::TermsDiffer));
            }
        }
        self.complete_checkout(id, checkout, by)
    }

    /// Who paid or accepted a checkout, and when.
    pub(super) fn checkout_completion(&mut self, id: PaymentId) -> Result<Option<(AccountId, Timestamp)>, Unreadable> {
        Ok(self.stored_checkout(id)?.and_then(|checkout| checkout.completion).map(|done| (done.by, done.at)))
    }

    /// Records the payment of a request that is a checkout, or refuses it if that asks for something else.
    pub(super) fn pay_checkout(&mut self, id: PaymentId, by: AccountId) -> Result<(), Stop> {
        match self.stored_checkout(id)? {
            None => Ok(()),
            Some(checkout) if checkout.kind.is_payment() => self.complete_checkout(id, checkout, by),
            Some(_) => Err(refused(Refusal::TermsDiffer)),
        }
    }

    fn complete_checkout(&mut self, id: PaymentId, checkout: State, by: AccountId) -> Result<(), Stop> {
        let completion = Some(Completion { by, at: self.now, instruction: self.payment_id() });
        self.put_checkout(id, State { completion, ..checkout })
    }

    fn stored_checkout(&mut self, id: PaymentId) -> Result<Option<State>, Unreadable> {
        match self.overlay.get(StateKey::Checkout(Key(id)))? {
            None => Ok(None),
            Some(StateValue::Checkout(state)) => Ok(Some((**state).clone())),
            Some(_) => Err(Unreadable),
        }
    }

    fn put_checkout(&mut self, id: PaymentId, state: State) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Checkout(Key(id)), Some(StateValue::Checkout(Box::new(state))))?)
    }
}

/// Only addresses whose host every reader finds in the same place: no user name, backslash or escape precedes the path.
fn is_return_url(url: &str) -> bool {
    let Some((scheme, rest)) = url.split_once("://") else { return false };
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let is_port = |text: &str| !text.starts_with('+') && text.parse::<u16>().is_ok();
    let host = authority.rsplit_once(':').filter(|(_, port)| is_port(port)).map_or(authority, |(host, _)| host);
    let is_label =
        |label: &str| !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let is_allowed = match host {
        "localhost" | "127.0.0.1" | "[::1]" => matches!(scheme, "http" | "https"),
        _ => scheme == "https" && host.split('.').all(is_label),
    };
    is_allowed && url.bytes().all(|byte| byte.is_ascii_graphic())
}

/// A checkout changes only once, by being completed before its deadline.
fn checkouts_complete_once(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (None, Some(StateValue::Checkout(after))) => after.completion.is_none(),
        (Some(StateValue::Checkout(before)), Some(StateValue::Checkout(after))) => {
            let is_in_time = after.completion.is_some_and(|done| done.at == change.now && done.at < before.until);
            is_in_time && **before == State { completion: None, ..(**after).clone() }
        }
        (Some(StateValue::Checkout(_)), _) => false,
        _ => true,
    })
}

#[cfg(test)]
mod subscription_tests;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod voucher_tests;
