//! The check of returns and recalls at submission: the ledger keeps nothing about most payments, but this node's history does.

use crate::access::caller::{Caller, forbidden};
use crate::query::Api;
use crate::query::bookings::BookingReader;
use crate::server::error::Failure;
use syndic_api_schema::booking::Booking;
use syndic_types::families::payment_return::{Action, Instruction, Original};
use syndic_types::instruction::Instruction as AnyInstruction;
use syndic_types::transaction::SignedTransaction;

/// The returns and recalls of a transaction.
pub(crate) fn returns_of(signed: &SignedTransaction) -> impl Iterator<Item = &Instruction> {
    signed
        .content
        .instructions
        .iter()
        .filter_map(|each| if let AnyInstruction::PaymentReturn(own) = each { Some(&**own) } else { None })
}

impl Api {
    /// Refuses a transaction that returns or recalls a payment which was not made as it says.
    pub(crate) fn check_returns(&self, caller: &Caller, signed: &SignedTransaction) -> Result<(), Failure> {
        for Instruction { original, action, .. } in returns_of(signed) {
            // The answer confirms a guess about a payment. A credential's scope has the signer; a visitor must show the keys.
            if caller.role.is_none() {
                let signer = if *action == Action::Recall { original.payer } else { original.payee };
                let is_signed =
                    self.account_state(signer).is_ok_and(|state| state.keys.is_met_by(&signed.content.signers));
                if !is_signed || signed.clone().verify(self.shared.chain).is_err() {
                    return Err(forbidden(
                        "the public listener accepts a return only with the account's own signatures",
                    ));
                }
            }
            if !self.was_made(original)? {
                return Err(Failure::malformed(format!(
                    "this node's history has no payment {} with these details",
                    original.id
                ))
                .with_hint("copy the details from the payment's booking, and use a node that retains its block")
                .with_instance(signed.content.id()));
            }
        }
        Ok(())
    }

    fn was_made(&self, original: &Original) -> Result<bool, Failure> {
        let Some(at) = self.shared.store.transaction_location(&original.id.transaction)? else { return Ok(false) };
        let bookings = BookingReader::new(self).at((at.height, at.position), |account| account == original.payee)?;
        let is_it = |found: Original| found == *original || Original { end_to_end_id: None, ..found } == *original;
        Ok(bookings.iter().filter_map(Booking::original).any(is_it))
    }
}
