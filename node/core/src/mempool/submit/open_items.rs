//! Lists the balances and reservations that keep an account from being closed. The ledger only counts them.

use super::SubmitError;
use syndic_api_schema::lookup::Lookup;
use syndic_ledger::{reservation, reservation_prefixes};
use syndic_storage::{ChainStore, StatePrefix, StorageError};
use syndic_types::account::AccountId;
use syndic_types::families::refusal::Money;
use syndic_types::families::{agreement, hold, payout};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::time_text::utc;
use syndic_types::transaction::Transaction;

/// The most items in a message.
const LISTED_MAX: usize = 20;
/// The most state entries scanned per kind of reservation.
const READ_MAX: usize = 100_000;

/// Appends the open items to the refusal message of an `AccountClose` that the account's institution signed.
pub(super) fn with_open_items(mut error: SubmitError, transaction: &Transaction, store: &ChainStore) -> SubmitError {
    if let SubmitError::DryRun { refusal, message, .. } = &mut error
        && let Some(Instruction::AccountClose { account }) =
            transaction.instructions.get(usize::from(refusal.instruction))
        // Only these refusals come after the signer check, so an unauthorised caller never sees the list.
        && matches!(
            refusal.reason,
            RefusalReason::AccountNotEmpty { .. }
                | RefusalReason::Hold(_)
                | RefusalReason::Agreement(agreement::Refusal::Party(_))
        )
        && let Ok(mut items) = open_items(store, *account)
        && !items.is_empty()
    {
        let more = if items.len() > LISTED_MAX { "; and more" } else { "" };
        items.truncate(LISTED_MAX);
        *message = format!("{message}. Still open: {}{more}", items.join("; "));
    }
    error
}

fn open_items(store: &ChainStore, account: AccountId) -> Result<Vec<String>, StorageError> {
    let snapshot = store.snapshot()?;
    let decimals_of = |asset| Lookup(&|key| snapshot.get(key).ok().flatten()).decimals(asset);
    let (money, mut items) = (Money::new(&decimals_of), Vec::new());
    for entry in snapshot.scan(StatePrefix::HoldingsOf(account), None)?.take(LISTED_MAX + 1) {
        if let (StateKey::Holding(_, asset), StateValue::Holding(holding)) = entry? {
            let parts = [(holding.available, "available"), (holding.held, "reserved")];
            let parts = parts.into_iter().filter(|(amount, _)| !amount.is_zero());
            items.extend(parts.map(|(amount, state)| format!("{} {state}", money.of(amount, asset))));
        }
    }
    for prefix in reservation_prefixes() {
        for entry in snapshot.scan(StatePrefix::Of(prefix), None)?.take(READ_MAX) {
            let (key, value) = entry?;
            // Its hold is listed.
            if matches!(key, StateKey::Hold(hold::Key::Deferred(..))) {
                continue;
            }
            // These keep no account from closing.
            if matches!(key, StateKey::Approvals(_) | StateKey::Payout(payout::Key::File(_) | payout::Key::Stored(..)))
            {
                continue;
            }
            let open = reservation(&key, &value).filter(|open| open.owner == account || open.others.contains(&account));
            items.extend(open.map(|open| {
                if open.until == Timestamp::MAX {
                    open.name
                } else {
                    format!("{} until {}", open.name, utc(open.until))
                }
            }));
            if items.len() > LISTED_MAX {
                return Ok(items);
            }
        }
    }
    Ok(items)
}
