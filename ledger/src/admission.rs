//! A shortcut for mempool admission. A line that fails does not refuse its chunk, so a file's lines need no dry run.

use crate::context::BlockContext;
use crate::execution::{Execution, passes};
use crate::quota;
use crate::state::{KeyGroup, Overlay, StateRead, Unreadable};
use syndic_types::families::Described;
use syndic_types::families::payout::{CHUNK_LINES, Chunk, Step};
use syndic_types::instruction::Instruction;
use syndic_types::transaction::{Transaction, TransactionId};

/// Several times the state entries that paying a chunk can add.
const CHUNK_ENTRIES_MAX: u64 = 16 * CHUNK_LINES as u64;

/// Internal: whether a transaction is a chunk that would be applied. `false` says nothing, and calls for a [`crate::dry_run`].
///
/// # Errors
/// The state could not be read.
pub fn is_acceptable_chunk(
    state: &impl StateRead,
    moment: BlockContext,
    id: TransactionId,
    content: &Transaction,
) -> Result<bool, Unreadable> {
    let Some(Instruction::Payout(first)) = content.instructions.first() else { return Ok(false) };
    let Some(chunk @ Chunk { step: Step::Pay, .. }) = first.chunk() else { return Ok(false) };
    // Direct debits touch the agreements of other accounts.
    if first.since() > moment.protocol || content.instructions.get(1).and_then(Instruction::collection).is_some() {
        return Ok(false);
    }
    let (mut overlay, payer) = (Overlay::new(state), chunk.payout.payer);
    // Only the conditions of agreements and the quota depend on which lines are paid.
    if overlay.may_have(KeyGroup::Expected(payer))
        || !quota::has_ample_room(&mut overlay, moment, payer.institution, CHUNK_ENTRIES_MAX)?
    {
        return Ok(false);
    }
    passes(Execution::new(&mut overlay, moment, id, &content.instructions)?.check_chunk(chunk, first.identities()))
}
