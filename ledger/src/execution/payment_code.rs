//! What a payment code may sign. A code is a restricted key with `payonce`.
//!
//! - a code signs one transfer, of at most its limit, and from protocol 5 on that transfer's note;
//! - the transfer is charged to the key like any other, and a code that has been charged is used.

use super::expiry::is_over;
use super::signers::Signers;
use syndic_types::families::restricted_key::{Key, Limit, Permission, Refusal, State, Terms};
use syndic_types::families::sealed;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};

pub(crate) fn is_payment_code(terms: &Terms) -> bool {
    terms.permissions.contains(&Permission::PayOnce)
}

/// Whether a key is a payment code that has paid, on whichever day.
pub(crate) fn is_used_code(state: &State) -> bool {
    is_payment_code(&state.terms) && !state.spent.is_empty()
}

impl Signers<'_, '_> {
    /// Checks that a payment code may sign the present instruction. The limit is checked here, before the balance, so that a
    /// code's holder cannot measure the balance with larger amounts.
    pub(super) fn check_payment_code(&self, key: Key, state: &State) -> Result<(), Refusal> {
        if self.config.notes_carry_details
            && let Some(Instruction::Sealed(note)) = self.present()
            && matches!(**note, sealed::Instruction::Attach { payer, payee, .. } if payer != payee)
            && self.place.checked_sub(1).is_some_and(|before| self.restricted.contains(&(before, key)))
        {
            return Ok(());
        }
        if is_used_code(state) || self.restricted.iter().any(|(_, earlier)| *earlier == key) {
            return Err(Refusal::CodeUsed);
        }
        if is_over(state.terms.until, self.now) {
            return Err(Refusal::Expired(state.terms.until));
        }
        // With an order key, the code's holder could make one of the owner's later payments look like a repeat.
        let Some(Instruction::Transfer(Transfer { asset, amount: TransferAmount::Exact(wanted), order: None, .. })) =
            self.present()
        else {
            return Err(Refusal::NotPermitted);
        };
        let Limit { asset: allowed, amount: limit } = *state.terms.daily_limits.first().ok_or(Refusal::Malformed)?;
        if *asset == allowed && *wanted <= limit { Ok(()) } else { Err(Refusal::CodeLimit { asset: allowed, limit }) }
    }
}
