//! The payments that a payee got under an earlier id. A payer who names the same IBAN again cannot know of the change.

use crate::Service;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::statuses::other_banks::other_banks;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use syndic_api_schema::addressing::{SharedAccount, digest_start, moved_alias};
use syndic_api_schema::duplicates::{
    ExistingPayment, ExistingState, IntendedPayment, PaymentCheck, PaymentCheckReason as Reason,
    PaymentCheckStatus as Status, PaymentChecksAnswer, PaymentChecksRequest,
};
use syndic_api_schema::text::AccountText;
use syndic_rules::duplicates::periods;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::alias::{Key, State};
use syndic_types::instruction::Actor;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

impl Service {
    /// Checks payments. `stale` is the refusal of a node that is not current, which can only confirm what was paid.
    pub fn check_payments(
        &self,
        scope: &Scope,
        request: &PaymentChecksRequest,
        stale: Option<Failure>,
    ) -> Result<PaymentChecksAnswer, Failure> {
        if request.has_doubts() && !periods::are_few(&request.payments) {
            let reason =
                format!("payments: their different periods have more than {} days together", periods::DAYS_MAX);
            return Err(Failure::malformed(reason)
                .with_field("payments")
                .with_hint("check the periods, or split the file"));
        }
        let mut answer = self.check_as_stated(scope, request, stale)?;
        if request.recorded_only || !answer.checks.iter().any(is_new) || other_banks(self)?.is_none() {
            return Ok(answer);
        }
        for (row, check) in request.payments.iter().zip(&mut answer.checks) {
            if is_new(check) && may_have_new_iban_id(row, check) {
                check.status = Status::Resembles;
            }
        }
        let former_ids = self.former_ids(request)?;
        if former_ids.is_empty() {
            return Ok(answer);
        }
        let mut former = request.clone();
        for payee in former.payments.iter_mut().filter_map(|row| row.payee.as_mut()) {
            payee.0 = former_ids.get(&payee.0).copied().unwrap_or(payee.0);
        }
        for (own, found) in answer.checks.iter_mut().zip(self.check_as_stated(scope, &former, None)?.checks) {
            if is_new(own) && (found.status != Status::New || found.reason == Some(Reason::Decision)) {
                let (identity, free_order) = (own.identity.take(), own.free_order.take());
                *own = found;
                (own.identity, own.free_order) = (identity, free_order);
            }
        }
        Ok(answer)
    }

    /// The ids that some of a request's payees had on the shared ledger.
    fn former_ids(&self, request: &PaymentChecksRequest) -> Result<BTreeMap<AccountId, AccountId>, Failure> {
        let transfers = request.payments.iter().filter(|row| row.creditor.is_none());
        let payees: BTreeSet<AccountId> = transfers.filter_map(|row| Some(row.payee.as_ref()?.0)).collect();
        let mut found = BTreeMap::new();
        for payee in payees {
            let stored = self.shared.store.state(&StateKey::Alias(Key::Owner(Actor::Account(payee))))?;
            let Some(StateValue::Alias(state)) = stored else { continue };
            let State::Owner(aliases) = *state else { continue };
            let former = aliases.iter().find_map(|alias| {
                alias.as_str().split_once('.')?.1.parse::<AccountId>().ok().filter(|id| moved_alias(*id) == *alias)
            });
            found.extend(former.map(|former| (payee, former)));
        }
        Ok(found)
    }
}

/// Whether a row's invoice and amount were paid to another id that may be the same IBAN's. A bank's patterns decide whether
/// an IBAN has a number or an IBAN id, and the node cannot read the IBAN from that id.
fn may_have_new_iban_id(row: &IntendedPayment, check: &PaymentCheck) -> bool {
    let other = check.payment.as_ref().and_then(|payment| payment.payee.as_ref());
    let Some((AccountText(own), AccountText(other))) = row.payee.as_ref().zip(other) else { return false };
    check.reason == Some(Reason::Reference)
        && own.institution == other.institution
        && digest_start(*own).is_some() != digest_start(*other).is_some()
}

/// Asks about the new rows whose invoice and amount were paid to an account that has moved to the books of the row's bank.
/// The shared ledger does not know its new id.
pub(super) fn ask_about_moved_payees(
    snapshot: &StateSnapshot<'_>,
    rows: &[IntendedPayment],
    paid: &[ExistingPayment],
    checks: &mut [PaymentCheck],
) -> Result<(), Failure> {
    let mut moved = HashMap::new();
    for payment in paid.iter().filter(|own| own.was_paid() && own.state != ExistingState::Returned) {
        let (Some(identity), Some(payee)) = (&payment.identity, &payment.payee) else { continue };
        if let Some(StateValue::Account(state)) = snapshot.get(&StateKey::Account(payee.0))?
            && SharedAccount::new(state.opened, state.status == AccountStatus::Closed, state.label.as_str()).has_moved
        {
            let money = (payment.asset.0, payment.amount.map(|amount| amount.0));
            moved.insert((payment.payer.0, payee.0.institution, identity.0.subject, identity.0.part, money), payment);
        }
    }
    if moved.is_empty() {
        return Ok(());
    }
    for (row, check) in rows.iter().zip(checks).filter(|(_, check)| is_new(check)) {
        let (Some(identity), Some(payee)) = (row.declared_identity(), &row.payee) else { continue };
        let money = (row.asset.0, row.amount.map(|amount| amount.0));
        if let Some(payment) = moved.get(&(row.payer.0, payee.0.institution, identity.subject, identity.part, money)) {
            (check.status, check.reason) = (Status::Resembles, Some(Reason::Amount));
            (check.payment, check.differs) = (Some(Box::new((*payment).clone())), vec!["payee".to_owned()]);
        }
    }
    Ok(())
}

fn is_new(check: &PaymentCheck) -> bool {
    check.status == Status::New && check.reason != Some(Reason::Decision)
}
