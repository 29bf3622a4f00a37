//! What only dated keys have: their window, and the requests that cannot have one.

use crate::execution::signers::Signers;
use crate::state::{Overlay, Unreadable};
use syndic_types::dated_keys::KeyWindow;
use syndic_types::families::idempotency::{Instruction, Refusal};
use syndic_types::families::payout;
use syndic_types::instruction::Instruction as AnyInstruction;
use syndic_types::receipt::{self, RefusalReason};
use syndic_types::used_keys::WINDOW;

pub(crate) fn window(overlay: &mut Overlay<'_>) -> Result<KeyWindow, Unreadable> {
    KeyWindow::stored(overlay.get(WINDOW)?).ok_or(Unreadable)
}

pub(crate) fn has_dated_key(instructions: &[AnyInstruction]) -> bool {
    instructions.iter().any(|each| matches!(each, AnyInstruction::Idempotency(claim) if claim.date().is_some()))
}

/// Why a key is refused without a lookup, if it is.
pub(super) fn refusal(claim: &Instruction, signers: &mut Signers<'_, '_>) -> Result<Option<Refusal>, Unreadable> {
    let Some(date) = claim.date() else { return Ok(None) };
    let is_of_file = |each: &AnyInstruction| matches!(each, AnyInstruction::Payout(own) if !matches!(**own, payout::Instruction::Cancel(_)));
    if signers.instructions.iter().any(is_of_file) {
        return Ok(Some(Refusal::DatedKeyCannotWait));
    }
    Ok(window(signers.overlay)?.refusal(date, signers.now))
}

/// Whether it is one of the refusals that [`refusal`] gives.
pub(super) const fn is_about_date(refusal: &receipt::Refusal) -> bool {
    use Refusal::{DatedKeyCannotWait, TooNew, TooOld};
    matches!(refusal.reason, RefusalReason::Idempotency(TooOld(_) | TooNew(_) | DatedKeyCannotWait))
}

#[cfg(test)]
mod tests;
