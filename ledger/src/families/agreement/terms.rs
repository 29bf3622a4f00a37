//! What the first signature checks: that the terms are bounded, and that each clause can be performed.

use super::refused;
use crate::execution::approvals::are_distinct;
use crate::execution::expiry::is_over;
use crate::execution::{Execution, Stop, not_zero};
use syndic_types::codec;
use syndic_types::families::agreement::{
    ALL_CONDITIONS_MAX, Clause, Condition, Fault, Payment, Refusal, TERMS_BYTES_MAX, Terms,
};
use syndic_types::families::attestation;
use syndic_types::numbers::Amount;
use syndic_types::receipt::RefusalReason;

fn paid(condition: &Condition) -> Option<&Payment> {
    if let Condition::Paid { payment, .. } = condition { Some(payment) } else { None }
}

fn payments(clause: &Clause) -> impl Iterator<Item = &Payment> {
    clause.payments().chain(clause.conditions().filter_map(paid))
}

fn can_hold(condition: &Condition, number: u8, clause: &Clause) -> bool {
    match condition {
        Condition::After { time } => *time < clause.deadline,
        Condition::Preimage { .. } => true,
        Condition::Approved { by, at_least } => are_distinct(by) && (1..=by.len()).contains(&usize::from(*at_least)),
        Condition::Attested { topic, min, max, .. } => !topic.as_str().is_empty() && min <= max,
        Condition::Paid { end_to_end_id, .. } => !end_to_end_id.as_str().is_empty(),
        Condition::Performed { clause: earlier } => (1..number).contains(earlier),
    }
}

fn fault(terms: &Terms) -> Option<Fault> {
    let clauses = || terms.clauses.iter();
    let overflows = |clause: &Clause| clause.reserved().values().any(|sum| *sum == Amount::MAX);
    if !are_distinct(&terms.parties) || terms.clauses.is_empty() {
        Some(Fault::Parties)
    } else if clauses().flat_map(Clause::conditions).count() > ALL_CONDITIONS_MAX
        || codec::encoded_length(terms) > TERMS_BYTES_MAX
        || clauses().any(overflows)
    {
        Some(Fault::TooLarge)
    } else if clauses().any(|clause| clause.deadline < terms.sign_by) {
        Some(Fault::Deadline)
    } else if clauses().flat_map(payments).any(|payment| !terms.parties.contains(&payment.from)) {
        Some(Fault::Payer)
    } else {
        let is_sound = |(number, clause): (u8, &Clause)| clause.conditions().all(|each| can_hold(each, number, clause));
        (!(1..).zip(clauses()).all(is_sound)).then_some(Fault::Condition)
    }
}

impl Execution<'_, '_> {
    pub(super) fn check_agreement(&mut self, terms: &Terms) -> Result<(), Stop> {
        if let Some(fault) = fault(terms) {
            return Err(refused(Refusal::Malformed(fault)));
        }
        self.check_deadline(terms.sign_by)?;
        self.check_deadline(terms.until())?;
        for account in terms.accounts() {
            self.standing(account)?.not_closed()?;
        }
        for payment in terms.clauses.iter().flat_map(payments) {
            self.existing_asset(payment.asset)?;
            if payment.from == payment.to {
                return Err(RefusalReason::SelfTransfer(payment.from).into());
            }
            not_zero(payment.amount)?;
        }
        for condition in terms.clauses.iter().flat_map(Clause::conditions) {
            let Condition::Attested { institution, topic, .. } = condition else { continue };
            self.overlay.institution(*institution)?.ok_or(RefusalReason::NoInstitution(*institution))?;
            let published = self.overlay.attestation(attestation::Key::of(*institution, topic))?;
            if published.is_some_and(|published| !is_over(published.until, self.now)) {
                return Err(refused(Refusal::AttestedBefore));
            }
        }
        Ok(())
    }
}
