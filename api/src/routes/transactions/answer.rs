//! The status of one transaction, with the reason why this node cannot learn its outcome.

use crate::context::Api;
use serde::Serialize;
use syndic_api_schema::coverage::{MISSING_HISTORY_HINT, MissingHistory, NO_INDEXES_HINT};
use syndic_api_schema::number::Whole;
use syndic_api_schema::transaction::{TransactionState, TransactionStatus};
use syndic_service::failure::Failure;
use syndic_service::history::outcome::Asked;

/// A status with the fields that the released struct cannot take.
#[derive(Debug, Serialize)]
pub(crate) struct StatusAnswer {
    #[serde(flatten)]
    pub(crate) status: TransactionStatus,
    /// The last block that this node lacks, if the transaction has expired and may be in a missing block.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) missing_through: Option<Whole>,
    /// The same in words, with advice.
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<String>,
}

impl StatusAnswer {
    pub(crate) fn of(api: &Api, asked: Asked, status: TransactionStatus) -> Result<Self, Failure> {
        let missing = if status.state == TransactionState::Unknown { api.history_hiding(asked)? } else { None };
        let hint = |missing: MissingHistory| match api.shared.store.has_indexes() {
            true => format!("the transaction may be in a missing block: {missing}; {MISSING_HISTORY_HINT}"),
            false => format!(
                "the transaction may be in a block up to {}, which this node cannot search because it runs with \
                 `indexes = false`; {NO_INDEXES_HINT}",
                missing.through
            ),
        };
        Ok(Self {
            status,
            missing_through: missing.map(|missing| Whole(missing.through.get())),
            hint: missing.map(hint),
        })
    }
}
