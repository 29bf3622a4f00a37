//! `syndic-node take-over`: makes the running standby its institution's candidate, for maintenance of the other machine.

use crate::output::say;
use crate::tasks::duties::take_over::request;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::ChainStore;

/// Asks the node, waits until the chain has recorded the take-over, and says when it takes effect.
///
/// # Errors
/// The node is not running, is not the standby, is not in sync, or the ledger refuses.
pub fn execute(config: &Config) -> Result<(), RunError> {
    if config.observe || !config.setting("upstream").is_empty() {
        return Err(said("an observer or a replica never votes: run this command on the standby"));
    }
    if !ChainStore::is_in_use(&config.data) {
        return Err(said(format!(
            "no node is running on {}: start the standby, and run this command once it is synced",
            config.data.display()
        )));
    }
    say!("{}", request::ask(&config.data)?);
    Ok(())
}
