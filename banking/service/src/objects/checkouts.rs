//! The outcomes of payment requests and checkouts.
//!
//! A status follows from one snapshot and the time of its block, never from the node's clock or from history. Block times only
//! increase, so every status but `open` is final.

use crate::Service;
use crate::failure::Failure;
use crate::history::content::BatchReader;
use crate::history::outcome::postings_of;
use syndic_types::account::AccountId;
use syndic_types::families::declared::Referenced;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Place;

/// The last payment of a request that stores only its payer and time; none if this node lacks the transaction.
pub fn last_payment(
    service: &Service,
    id: PaymentId,
    by: AccountId,
    at: Timestamp,
) -> Result<Option<PaymentId>, Failure> {
    let heights = service.heights_kept()?;
    let height = service.first_height_from(at, &heights)?;
    if !heights.contains(&height) {
        return Ok(None);
    }
    let (mut block, mut batches) = (None, BatchReader::new(service));
    let pays =
        |each: &Instruction| each.purpose().is_some_and(|purpose| purpose.referenced == Some(Referenced::Request(id)));
    for receipt in service.executed_after(&mut block, height)?.receipts.iter().rev() {
        // By postings, because a direct credit can name a request and fail.
        for posting in postings_of(receipt).iter().rev().filter(|posting| posting.place == Place::Account(by)) {
            let (transaction, instruction) = (receipt.transaction, posting.instruction);
            if batches.instructions(&transaction).and_then(|all| all.get(usize::from(instruction))).is_some_and(pays) {
                return Ok(Some(PaymentId { transaction, instruction }));
            }
        }
    }
    Ok(None)
}
