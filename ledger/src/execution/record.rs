//! The ledger's own use of the payment record: counting payments towards the `paid` conditions of agreements.

use super::{Execution, Stop};
use crate::state::KeyGroup;
use syndic_types::families::agreement::Key;
use syndic_types::instruction::Instruction;
use syndic_types::payment_record::{Payment, PaymentKind, References};
use syndic_types::receipt::{Change, Place, Posting};

impl Execution<'_, '_> {
    /// Counts the payments of the postings from an index on.
    pub(crate) fn count_payments(&mut self, first_posting: usize) -> Result<(), Stop> {
        let (postings, instructions) = (self.postings.get(first_posting..).unwrap_or_default(), self.instructions);
        let may_have_id = |posting: &Posting| {
            let purpose = instructions.get(usize::from(posting.instruction)).and_then(Instruction::purpose);
            purpose.is_some_and(|purpose| {
                purpose.end_to_end_id.is_some() || purpose.order.is_some() || purpose.referenced.is_some()
            })
        };
        let mut firsts = postings.chunk_by(|one, next| one.instruction == next.instruction).filter_map(<[_]>::first);
        if !self.config.every_payment_counts_as_paid || !firsts.any(may_have_id) {
            return Ok(());
        }
        // A restarted node's filter can differ from a running node's, so this shortcut must not change the result. It does
        // not, because the originator of every payment is an account that the postings debit.
        let may_be_expected = |posting: &Posting| matches!((posting.place, posting.change), (Place::Account(payer), Change::Debit(_)) if self.overlay.may_have(KeyGroup::Expected(payer)));
        if !postings.iter().any(may_be_expected) {
            return Ok(());
        }
        let (overlay, mut is_unreadable) = (&mut *self.overlay, false);
        let mut read = |key| overlay.get(key).inspect_err(|_| is_unreadable = true).ok().flatten().cloned();
        let payments = Payment::all_of(self.transaction, postings, instructions, &mut read);
        if is_unreadable {
            return Err(Stop::Unreadable);
        }
        let ignores_customers = self.config.customer_payments_are_not_the_banks;
        let is_ignored = |payment: &Payment| {
            payment.kind.is_reversal() || (ignores_customers && (payment.is_from_customer || payment.is_to_customer))
        };
        for payment in payments.iter().filter(|payment| !is_ignored(payment)) {
            // Statements show the order id as the reference of a payment that has no end-to-end id.
            let References { end_to_end_id, order, .. } = &payment.references;
            let id = end_to_end_id.as_deref().or(order.as_ref().map(|order| order.id.as_str()));
            let (Some(from), Some(to), Some(id)) = (payment.originator, payment.beneficiary, id) else { continue };
            let key = Key::expected(from, to, payment.asset, id);
            if payment.kind != PaymentKind::DirectDebit || self.hold_refund_right(key, payment.id.instruction)? {
                self.count_expected(key, payment.amount)?;
            }
        }
        Ok(())
    }
}
