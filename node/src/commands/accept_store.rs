//! `syndic-node accept-store`: makes a restored, emptied or other database the bank's store, and lists what it lacks.

use super::move_records::has_other_machines;
use crate::output::say;
use syndic_api::access::bank_store::store_of;
use syndic_bank_store::Missing;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::{RunError, said};

/// Accepts the database that the configuration names, or with `is_dry_run` only lists what it lacks.
///
/// # Errors
/// The database cannot be reached, is being restored, or belongs to another bank.
pub fn execute(config: &Config, is_dry_run: bool) -> Result<(), RunError> {
    let store = store_of(config)?;
    let is_blind = store.is_shared() && has_other_machines(config) && !store.has_current_claims();
    if is_blind && !is_dry_run && matches!(store.accept(true), Ok(Some(_))) {
        return Err(said(
            "nothing was accepted: this node is not running, so it cannot tell whether the bank's other machines use a better \
             database; check `bank_database`, start the node, wait until it is connected, and run this command again",
        ));
    }
    let Some(Missing { count, is_unrelated, own }) =
        store.accept(is_dry_run).map_err(|error| said(format!("nothing was accepted: {error}")))?
    else {
        say!("nothing to accept: the store has every change that this machine knows of");
        if let Some(path) = store.missing_list() {
            say!(
                "stores that were accepted earlier lacked these changes of this machine; delete {} once they are made good:",
                path.display()
            );
            say!("{}", std::fs::read_to_string(&path).map_err(said)?.trim_end());
        }
        return Ok(());
    };
    say!("changes that the store lacks: {count}");
    if is_unrelated {
        say!("it is empty or another store, so it also lacks any records from before release 0.5.0");
    }
    if !own.is_empty() {
        say!("made on this machine:");
        own.iter().for_each(|line| say!("  {line}"));
    }
    if count > own.len() as u64 {
        say!("for the others, run `syndic-node accept-store --dry-run` on each of the bank's other machines");
    }
    if is_dry_run {
        say!("nothing was accepted: to go on with this store, run the command again without --dry-run");
    } else if store.is_shared() {
        say!("accepted the store: the bank's machines use it within seconds, without a restart");
    } else {
        say!("accepted the embedded store: this machine has forgotten the database");
    }
    if count > 0 {
        say!("\"Back up and restore\" in docs/operate/bank-store.md says how each kind of record comes back");
    }
    Ok(())
}
