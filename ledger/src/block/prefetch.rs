//! Reads the entries of several payments together, which a host does faster than one by one. It never affects an outcome.

use crate::execution::orders::OrderKey;
use crate::state::{Overlay, Unreadable};
use syndic_types::families::idempotency;
use syndic_types::instruction::Instruction;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::StateKey;
use syndic_types::transaction::Transaction;
use syndic_types::used_keys;

/// A payment is a transfer, with an idempotency key before or after it.
const PAYMENT_INSTRUCTIONS: usize = 2;

pub(super) fn payments<'a>(
    overlay: &mut Overlay<'_>,
    transactions: impl Iterator<Item = &'a Transaction>,
    config: &ProtocolConfig,
) -> Result<(), Unreadable> {
    let (mut transfers, mut claims) = (Vec::new(), Vec::new());
    for instruction in transactions.flat_map(|content| content.instructions.iter().take(PAYMENT_INSTRUCTIONS)) {
        if let Instruction::Transfer(transfer) = instruction {
            transfers.push(transfer);
        } else if let Instruction::Idempotency(claim) = instruction {
            claims.push(&**claim);
        }
    }
    let orders = transfers.iter().filter_map(|transfer| Some((transfer.from, transfer.order.as_ref()?)));
    let orders = OrderKey::of_payments(orders, config);
    let parties =
        transfers.iter().flat_map(|transfer| [(transfer.from, transfer.asset), (transfer.to, transfer.asset)]);
    let accounts = parties.clone().map(|(account, _)| StateKey::Account(account));
    let holdings = parties.map(|(account, asset)| StateKey::Holding(account, asset));
    let claims = idempotency::Key::of_each(&claims).map(used_keys::claimed);
    overlay.read_ahead(accounts.chain(holdings).chain(claims).chain(OrderKey::entries(&orders)))
}
