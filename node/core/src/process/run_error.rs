//! The error with which a node refuses to start, or stops.

use syndic_storage::StorageError;

/// Why a node does not start, or ended.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    /// Something that has its own words.
    #[error("{0}")]
    Said(String),
    /// The configuration contradicts the genesis.
    #[error("{0}")]
    Contradiction(String),
}

impl From<StorageError> for RunError {
    fn from(error: StorageError) -> Self {
        said(error)
    }
}

/// An error that has its own message.
pub fn said(error: impl std::fmt::Display) -> RunError {
    RunError::Said(error.to_string())
}
