//! What a node says at its start of the chain that it found.

use syndic_storage::{ChainStart, ChainStore, StorageError};

/// Logs how the chain was found; gives whether it has blocks that this node executed.
///
/// # Errors
/// The disk fails.
pub(crate) fn report(chain: &ChainStore, start: &ChainStart) -> Result<bool, StorageError> {
    match start {
        ChainStart::Created { entries, took } => {
            tracing::info!(entries, took_ms = took.as_millis() as u64, "new chain: wrote the genesis state");
            Ok(false)
        }
        ChainStart::Resumed { head, entries, clean, took } => {
            let is_snapshot = chain.origin()?.is_some_and(|origin| origin.height == head.height);
            let found = match (is_snapshot, clean) {
                (true, _) => "it was imported from a snapshot",
                (false, true) => "the last shutdown was clean",
                (false, false) => "the last process was killed or crashed, or this is a backup",
            };
            tracing::info!(
                height = head.height.get(),
                entries,
                state_root = %head.state_root,
                took_ms = took.as_millis() as u64,
                "chain found: {found}; the state tree matches the recorded root"
            );
            Ok(!is_snapshot)
        }
    }
}
