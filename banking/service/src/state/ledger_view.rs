//! A snapshot of the state, in the form in which the ledger's own functions read it.

use crate::Service;
use crate::failure::Failure;
use syndic_ledger::{StateRead, Unreadable};
use syndic_storage::StateSnapshot;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// For reads that can take too long for commits to wait. No transaction can be executed on it.
pub struct LedgerView<'a> {
    pub snapshot: StateSnapshot<'a>,
    entries: u64,
}

impl<'a> LedgerView<'a> {
    pub fn of(service: &'a Service) -> Result<Self, Failure> {
        Ok(Self { snapshot: service.shared.store.snapshot()?, entries: service.shared.store.state_entries() })
    }
}

impl StateRead for LedgerView<'_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.snapshot.get(key).map_err(|_| Unreadable)
    }

    fn entries(&self) -> u64 {
        self.entries
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Err(Unreadable)
    }
}
