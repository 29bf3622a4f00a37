//! Reads the entries of payments before they execute. It never affects an outcome.
//!
//! A host with several threads reads those of a whole block in parallel, so that its payments execute without I/O. On one thread,
//! a few payments at a time are faster, because their entries are still in the processor's cache when they execute.

use crate::execution::orders::OrderKey;
use crate::state::{Overlay, Unreadable};
use syndic_types::batch::CheckedBatch;
use syndic_types::families::{idempotency, payout};
use syndic_types::identity::Identity;
use syndic_types::instruction::Instruction;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::StateKey;
use syndic_types::transaction::SignedTransaction;
use syndic_types::used_keys;

/// So many transactions are read at a time on one thread, and are one job on several.
pub(super) const TRANSACTIONS: usize = 64;
/// A payment is a transfer, with an idempotency key before or after it, and perhaps an identity.
const PAYMENT_INSTRUCTIONS: usize = 3;

/// Reads the entries of all payments of a block, including the lines of files.
pub(super) fn block(
    overlay: &mut Overlay<'_>,
    batches: &[&CheckedBatch],
    config: &ProtocolConfig,
) -> Result<(), Unreadable> {
    let groups: Vec<_> =
        batches.iter().flat_map(|batch| batch.batch.content.transactions.chunks(TRANSACTIONS)).collect();
    let keys = overlay.map_chunks(&groups, 1, |groups| {
        groups.iter().flat_map(|group| [payment_keys(group, config), line_keys(group, config)]).collect::<Vec<_>>()
    });
    overlay.read_ahead(keys.into_iter().flatten().flatten())
}

/// Reads the entries of the next few payments. A file's chunk reads those of its lines itself.
pub(super) fn next(
    overlay: &mut Overlay<'_>,
    rest: &[SignedTransaction],
    config: &ProtocolConfig,
) -> Result<(), Unreadable> {
    overlay.read_ahead(payment_keys(rest.get(..TRANSACTIONS).unwrap_or(rest), config).into_iter())
}

fn payment_keys(transactions: &[SignedTransaction], config: &ProtocolConfig) -> Vec<StateKey> {
    let (mut transfers, mut claims, mut keys) =
        (Vec::new(), Vec::new(), Vec::with_capacity(transactions.len().saturating_mul(5)));
    for instruction in
        transactions.iter().flat_map(|signed| signed.content.instructions.iter().take(PAYMENT_INSTRUCTIONS))
    {
        if let Instruction::Transfer(transfer) = instruction {
            transfers.push(transfer);
            for account in [transfer.from, transfer.to] {
                keys.extend([StateKey::Account(account), StateKey::Holding(account, transfer.asset)]);
            }
        } else if let Some((owner, identity)) = Identity::claimed_by(instruction) {
            keys.push(used_keys::paid(owner, identity.slot()));
        } else if let Instruction::Idempotency(claim) = instruction {
            claims.push(&**claim);
        }
    }
    let hashed = claims.iter().zip(idempotency::Key::of_each(&claims));
    keys.extend(hashed.map(|(claim, key)| used_keys::claimed_on(claim.date(), key)));
    let orders = transfers.iter().filter_map(|transfer| Some((transfer.from, transfer.order.as_ref()?)));
    keys.extend(OrderKey::entries(&OrderKey::of_payments(orders, config)));
    keys
}

fn line_keys(transactions: &[SignedTransaction], config: &ProtocolConfig) -> Vec<StateKey> {
    let (mut lines, mut keys) = (Vec::new(), Vec::new());
    for signed in transactions {
        let Some((Instruction::Payout(first), rest)) = signed.content.instructions.split_first() else { continue };
        if let payout::Instruction::IdentifiedChunk { chunk, identities } = &**first {
            keys.extend(identities.iter().map(|identity| used_keys::paid(chunk.payout.payer, identity.slot())));
        }
        for instruction in rest {
            let Instruction::Payout(own) = instruction else { continue };
            let payout::Instruction::Line(line) = &**own else { continue };
            lines.push((line.payer, &line.order));
            keys.extend([StateKey::Account(line.payee), StateKey::Holding(line.payee, line.asset)]);
        }
    }
    keys.extend(OrderKey::entries(&OrderKey::of_payments(lines.into_iter(), config)));
    keys
}
