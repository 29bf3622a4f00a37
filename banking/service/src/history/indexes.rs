//! Refusals of a node whose indexes are switched off. It must never report as absent what it cannot look up.

use crate::Service;
use crate::failure::Failure;
use http::StatusCode;
use syndic_api_schema::coverage::{NO_INDEXES_HINT, NO_INDEXES_STATUS};
use syndic_storage::{ChainStore, TransactionLocation};
use syndic_types::transaction::TransactionId;

fn refusal(detail: &str) -> Failure {
    Failure::malformed(format!("this node runs with `indexes = false`, so it {detail}"))
        .with_status(StatusCode::from_u16(NO_INDEXES_STATUS).unwrap_or(StatusCode::BAD_REQUEST))
        .with_hint(NO_INDEXES_HINT)
}

impl Service {
    /// The chain, for a read that needs account histories or all transactions.
    pub fn indexed_store(&self) -> Result<&ChainStore, Failure> {
        let store = &*self.shared.store;
        store.has_indexes().then_some(store).ok_or_else(|| refusal("has no account histories and no payment search"))
    }

    /// Where a transaction is; none only if it is in none of this node's blocks.
    pub fn locate(&self, id: &TransactionId) -> Result<Option<TransactionLocation>, Failure> {
        let store = &self.shared.store;
        match store.transaction_location(id)? {
            None if !store.has_indexes() => Err(refusal(&format!(
                "finds only the transactions of the last three hours, and {id} is not among them"
            ))),
            found => Ok(found),
        }
    }
}
