//! What a proposal would change if it took effect now, for those who decide about it.

use crate::context::BlockContext;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, StateRead, Unreadable};
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::hash::Digest;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// What changes would write at a moment; or why they can't take effect.
///
/// # Errors
/// The state could not be read.
pub fn preview(
    state: &impl StateRead,
    moment: BlockContext,
    changes: &[Change],
) -> Result<Result<Vec<(StateKey, StateValue)>, RefusalReason>, Unreadable> {
    let mut overlay = Overlay::new(state);
    overlay.begin();
    let mut execution = Execution::new(&mut overlay, moment, TransactionId(Digest::ZERO), &[])?;
    match execution.enact(changes) {
        Ok(()) => {}
        Err(Stop::Refused(reason)) => return Ok(Err(reason)),
        Err(Stop::Unreadable) => return Err(Unreadable),
    }
    let written = overlay.into_changes().into_iter().filter_map(|(key, value)| Some((key, value?)));
    Ok(Ok(written.collect()))
}

/// Whether an open proposal is void: the next vote on it only closes it.
///
/// # Errors
/// The state could not be read.
pub fn is_void(
    state: &impl StateRead,
    moment: BlockContext,
    number: ProposalNumber,
    changes: &[Change],
) -> Result<bool, Unreadable> {
    let mut overlay = Overlay::new(state);
    Execution::new(&mut overlay, moment, TransactionId(Digest::ZERO), &[])?
        .is_void(number, changes)
        .map_err(|_| Unreadable)
}
