//! Returns that are returned in turn.
//!
//! - a payment counts as returned only by the amount that its payer has kept;
//! - an amount that is on its way to the payee again does not count, and nor does one that cannot be followed.

use super::{REVERSALS_MAX, Tracked, Tracker};
use crate::failure::Failure;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_status::PaymentStatus;
use syndic_types::instruction::PaymentId;
use syndic_types::payment_record::PaymentRecordId;
use syndic_types::transaction::TransactionId;

/// The most returns that are followed from one payment.
const LINKS_MAX: usize = 2 * REVERSALS_MAX;

/// A return, and what became of it.
#[derive(Clone)]
pub(super) struct Link {
    instruction: PaymentId,
    part: Option<u16>,
    amount: u64,
    /// The sum of its own returns.
    returned: u64,
    /// Whether a further return of it waits for another bank.
    is_pending: bool,
    returns: Vec<PaymentRecordId>,
}

impl Link {
    fn of(Tracked { instruction, part, payment, returns, .. }: Tracked) -> Self {
        let (amount, returned) = (payment.amount.0, payment.returned.unwrap_or_default().0);
        let is_pending = payment.status == PaymentStatus::ReturnPending;
        Self { instruction, part, amount, returned, is_pending, returns }
    }

    fn has_id(&self, id: PaymentRecordId) -> bool {
        self.instruction == id.instruction && self.part.is_none_or(|part| part == id.part)
    }
}

/// The part of a payment's returns that its payer no longer has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct SentBack {
    amount: u64,
    /// Whether some of it waits for another bank.
    is_pending: bool,
}

/// Follows a payment's returns to the ends of their chains; none if those are too long. `link_of` gives none for a return
/// that was kept.
fn follow<E>(
    returns: &[PaymentRecordId],
    mut link_of: impl FnMut(PaymentRecordId) -> Result<Option<Link>, E>,
) -> Result<Option<SentBack>, E> {
    let mut open: Vec<(PaymentRecordId, bool)> = returns.iter().map(|id| (*id, true)).collect();
    let (mut to_payee, mut to_payer, mut is_pending) = (0_u128, 0_u128, false);
    for _ in 0..LINKS_MAX {
        let Some((id, went_to_payer)) = open.pop() else {
            let amount = u64::try_from(to_payee.saturating_sub(to_payer)).unwrap_or(u64::MAX);
            return Ok(Some(SentBack { amount, is_pending }));
        };
        let Some(link) = link_of(id)? else { continue };
        if went_to_payer {
            // A pending return may be of all that is left.
            to_payee += u128::from(if link.is_pending { link.amount } else { link.returned });
            is_pending |= link.is_pending;
        } else {
            to_payer += u128::from(link.returned);
        }
        open.extend(link.returns.into_iter().map(|next| (next, !went_to_payer)));
    }
    Ok(None)
}

impl Tracked {
    fn deduct(&mut self, sent_back: SentBack) {
        if sent_back.amount == 0 {
            return;
        }
        let payment = &mut self.payment;
        let kept = payment.returned.unwrap_or_default().0.saturating_sub(sent_back.amount);
        payment.returned = (kept > 0).then_some(Whole(kept));
        if kept == 0 && payment.status == PaymentStatus::Returned {
            payment.status = if sent_back.is_pending { PaymentStatus::Pending } else { PaymentStatus::Paid };
            (payment.changed, payment.reason_code, payment.reason) = (None, None, None);
            self.changes.clear();
        }
    }
}

impl Tracker<'_> {
    /// The payments that a transaction made, or only those that are returned or recalled. The caller applies the scope.
    pub(crate) fn payments(
        &mut self,
        transaction: TransactionId,
        only_reversed: bool,
    ) -> Result<Vec<Tracked>, Failure> {
        let mut all = self.gross_payments(transaction, only_reversed)?;
        for each in &mut all {
            let sent_back = follow(&each.returns, |id| self.link(id))?;
            if sent_back.is_none() {
                self.note_missing(self.kept.end.saturating_sub(1));
            }
            each.deduct(sent_back.unwrap_or(SentBack { amount: u64::MAX, is_pending: false }));
        }
        all.retain(|each| !only_reversed || !each.changes.is_empty());
        Ok(all)
    }

    fn link(&mut self, id: PaymentRecordId) -> Result<Option<Link>, Failure> {
        let transaction = id.instruction.transaction;
        let find = |all: &[Link]| all.iter().find(|link| link.has_id(id)).cloned();
        if let Some(all) = self.links.get(&transaction) {
            return Ok(find(all.as_slice()));
        }
        let missing_before = self.missing_through.take();
        let all: Vec<Link> = self.gross_payments(transaction, true)?.into_iter().map(Link::of).collect();
        let found = find(all.as_slice());
        // An incomplete answer is read again, so that its gap is noted each time.
        if self.missing_through.is_none() {
            self.links.insert(transaction, all);
        }
        self.missing_through = self.missing_through.max(missing_before);
        Ok(found)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: usize) -> PaymentRecordId {
        PaymentRecordId { instruction: format!("{number:064}:0").parse().unwrap(), part: 0 }
    }

    /// Return 1 gives back a payment, and each further one returns the one before it. `pending` has a return under way.
    fn sent_back(amounts: &[u64], pending: Option<usize>) -> Option<(u64, bool)> {
        let mut number = 0_usize;
        let link_of = |own: PaymentRecordId| -> Result<Option<Link>, ()> {
            number += 1;
            assert_eq!(own, id(number));
            let next = amounts.get(number).copied();
            Ok(Some(Link {
                instruction: own.instruction,
                part: None,
                amount: amounts[number - 1],
                returned: next.unwrap_or(0),
                is_pending: pending == Some(number),
                returns: next.map(|_| id(number + 1)).into_iter().collect(),
            }))
        };
        follow(&[id(1)], link_of).unwrap().map(|sent| (sent.amount, sent.is_pending))
    }

    #[test]
    fn each_return_of_a_chain_undoes_the_one_before_it() {
        let whole = [1, 2, 3, 4, 1001].map(|length| sent_back(&vec![30; length], None).unwrap().0);
        assert_eq!(whole, [0, 30, 0, 30, 0]);
        assert_eq!(sent_back(&[30, 10, 4], None), Some((6, false)));
        assert_eq!(sent_back(&[u64::MAX; 5], None), Some((0, false)));
        assert_eq!(sent_back(&vec![30; LINKS_MAX + 1], None), None);
    }

    #[test]
    fn a_pending_return_counts_only_if_it_goes_to_the_payee() {
        assert_eq!([sent_back(&[30], Some(1)), sent_back(&[30, 30], Some(2))], [Some((30, true)), Some((30, false))]);
    }
}
