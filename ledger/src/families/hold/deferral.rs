//! Deferred captures: a pause of the asset must not cost the payee a payment that it asked for in time.
//!
//! The hold's expiry does not move. Only the capture that was recorded before it can still be made, until the retention ends.

use super::{Refusal, check_open, refused, state};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::asset::AssetCode;
use syndic_types::families::hold::{Action, Hold, HoldId, Instruction, State};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::StateKey;

/// Nodes try the capture whenever an obstacle may have gone. From the expiry on, the hold's own reservation retries it too.
pub(super) fn reservation(id: &HoldId, asset: AssetCode) -> Reservation {
    let name = format!("deferred capture of hold {:?} from {} to {}", id.reference, id.payer, id.payee);
    let capture = Instruction { hold: id.clone(), action: Action::Expire }.into();
    let payer = [StateKey::Account(id.payer), StateKey::Holding(id.payer, asset)];
    let watches = expiry::payee_watches(id.payee, asset).into_iter().chain(payer).collect();
    Reservation { is_alone: true, watches, ..Reservation::at(Timestamp::MAX, id.payee, name, capture) }
}

impl Execution<'_, '_> {
    /// The amount of a hold's deferred capture.
    pub(super) fn deferred(&mut self, id: &HoldId) -> Result<Option<Amount>, Unreadable> {
        // Earlier protocols have none, and their captures need not pay for the read.
        if !self.config.pauses_only_delay {
            return Ok(None);
        }
        Ok(if let Some(State::Deferred(.., amount)) = state(self.overlay, id.deferred_key())? {
            Some(*amount)
        } else {
            None
        })
    }

    pub(super) fn forget_deferral(&mut self, id: &HoldId) -> Result<(), Unreadable> {
        self.deferred(id)?.map_or(Ok(()), |_| self.overlay.set(StateKey::Hold(id.deferred_key()), None))
    }

    /// Records a final capture.
    pub(super) fn hold_defer(&mut self, hold: &Hold, sequence: u32, amount: Amount) -> Result<(), Stop> {
        if self.check_capture(hold, sequence, amount)? {
            return Err(refused(Refusal::CaptureDeferred));
        }
        let (asset, rest) = (hold.terms.asset, hold.left().saturating_sub(amount.get()));
        if !self.is_paused(asset)? {
            return Err(refused(Refusal::NotPaused));
        }
        self.forgone = Some((asset, rest));
        self.put_hold(hold.id.deferred_key(), Some(State::Deferred(hold.id.clone(), asset, amount)))
    }

    /// Makes a deferred capture, or else releases a hold that has expired.
    pub(super) fn hold_finish(&mut self, hold: Hold) -> Result<(), Stop> {
        check_open(&hold)?;
        let Some(amount) = self.deferred(&hold.id)? else { return self.hold_release(hold, None) };
        let patience = if self.is_paused(hold.terms.asset)? { self.parameters.order_retention } else { 0 };
        match self.attempt(|execution| execution.pay_hold(hold.clone(), amount, true)) {
            Err(Stop::Refused(_)) if is_over(hold.terms.expires.saturating_add(patience), self.now) => {
                self.hold_release(hold, None)
            }
            outcome => outcome,
        }
    }
}
