//! The claim of a payment identity by a single payment. Payout lines claim theirs in `payout::chunk`.

use crate::execution::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::families::idempotency::Refusal;
use syndic_types::families::payment_order::Paid;
use syndic_types::identity::Identity;
use syndic_types::instruction::{Order, PaymentId};
use syndic_types::payment_record::PaymentKind;
use syndic_types::receipt::RefusalReason;

impl Execution<'_, '_> {
    /// Records the transaction's payment under an identity. It runs last, so a repeat under its own key is refused as that.
    pub(super) fn claim_identity(&mut self, owner: AccountId, identity: Identity) -> Result<(), Stop> {
        let malformed = || Stop::from(RefusalReason::Idempotency(Refusal::IdentityMalformed));
        let earlier = Identity::strip(self.instructions);
        let intended =
            (0u8..).zip(earlier).flat_map(|(place, each)| each.intended().into_iter().map(move |own| (place, own)));
        let mut own = intended.filter(|(_, payment)| payment.sender() == owner);
        let (place, payment) = own.next().ok_or_else(malformed)?;
        let pays_at_once =
            matches!(payment.kind, PaymentKind::Transfer | PaymentKind::Conversion | PaymentKind::DirectDebit);
        if usize::from(self.instruction) != earlier.len() || own.next().is_some() || !pays_at_once {
            return Err(malformed());
        }
        self.check_identity(owner, identity)?;
        let details = payment.details().ok_or_else(malformed)?;
        let order = payment.order.unwrap_or(Order { run: Default::default(), id: Default::default() });
        let payment = PaymentId { transaction: self.transaction, instruction: place };
        self.put_identity(owner, identity, Paid { payment, ..self.paid_record(order, details) })
    }
}

#[cfg(test)]
mod tests;
