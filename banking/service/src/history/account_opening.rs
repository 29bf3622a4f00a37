//! The keys for which an account was opened. Its present keys do not show who controls it: an earlier key may have left a
//! mandate or a standing order that empties it.

use crate::Service;
use crate::failure::{Failure, unreadable};
use crate::history::content::BatchReader;
use crate::state::ledger_view::LedgerView;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::gift::Receiver;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::receipt::Outcome;
use syndic_types::state::{StateKey, StateValue};

/// Whether an account was opened for exactly these keys; none if this node lacks the block that opened it.
pub(crate) fn was_opened_for(
    service: &Service,
    view: &LedgerView<'_>,
    account: AccountId,
    keys: &KeySet,
) -> Result<Option<bool>, Failure> {
    let Some(StateValue::Account(state)) = view.snapshot.get(&StateKey::Account(account))? else {
        return Ok(Some(false));
    };
    // The digest also covers the number of key changes.
    if syndic_ledger::keys_digest(view, Actor::Account(account)).map_err(unreadable)? == Some(keys.digest()) {
        return Ok(Some(true));
    }
    let store = &service.shared.store;
    let mut batches = BatchReader::new(service);
    let height = service.first_height_from(state.opened, &service.heights_kept()?)?;
    if store.block(height)?.is_none_or(|block| block.timestamp != state.opened) {
        return Ok(None);
    }
    let receipts = store.receipts(height)?.unwrap_or_default();
    for receipt in receipts.iter().filter(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })) {
        let Some(at) = store.transaction_location(&receipt.transaction)? else { return Ok(None) };
        let Some(signed) = batches.transaction(&receipt.transaction, &at) else { return Ok(None) };
        if let Some(first) = signed.content.instructions.iter().find_map(|each| opening_keys(account, each)) {
            return Ok(Some(first == keys));
        }
    }
    Ok(None)
}

/// The keys with which an instruction opens an account.
fn opening_keys(account: AccountId, instruction: &Instruction) -> Option<&KeySet> {
    match instruction {
        Instruction::AccountOpen { account: opened, keys, .. } if *opened == account => Some(keys),
        Instruction::GiftClaim { to: to @ Receiver::New { keys, .. }, .. } if to.account() == account => Some(keys),
        _ => None,
    }
}
