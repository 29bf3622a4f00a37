//! `syndic-node move-records`: merging embedded bank stores into the one that the configuration names.

use crate::output::say;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use syndic_api::access::bank_store::store_of;
use syndic_api::bank::{FILES, import_files, move_embedded};
use syndic_bank_store::{Error, Store};
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::ChainStore;

/// Whether the configuration names another machine of the node's own institution.
pub(super) fn has_other_machines(config: &Config) -> bool {
    let mut keys = config.replicas().into_iter().chain(config.upstreams().into_iter().map(|peer| peer.key));
    keys.any(|key| !config.setting("bank_outsiders").contains(&key.to_string()))
        || !config.setting("link_key").is_empty()
        || (!config.setting("gateways").is_empty() && !config.peers.is_empty())
        || config
            .setting("standby_peers")
            .split(',')
            .any(|peer| peer.trim().starts_with(&format!("{}=", config.institution)))
}

/// Moves the node's own records, and copies those of other data directories and backups.
///
/// # Errors
/// There is nothing to move to or from, or a disk or the database fails.
pub fn execute(config: &Config, others: &[PathBuf]) -> Result<(), RunError> {
    let (store, data) = (store_of(config)?, &config.data);
    if !store.is_shared() && others.is_empty() {
        return Err(said(
            "`bank_database` is not set: set it to the PostgreSQL database that the records should move to",
        ));
    }
    if let Some(empty) = others.iter().find(|other| Store::found_in(other).is_none() && !other.join(FILES).exists()) {
        return Err(said(format!(
            "{} has no bank store: name a data directory or a decrypted backup",
            empty.display()
        )));
    }
    let failed = |error| said(format!("{error}; nothing is lost, and this command can be run again"));
    store.read(|_| Ok(())).map_err(failed)?;
    for other in others {
        say!("copied {} records from {}, which is unchanged", copy(&store, other).map_err(failed)?, other.display());
    }
    if store.is_shared() && ChainStore::is_in_use(data) {
        say!("copied {} records from {}", copy(&store, data).map_err(failed)?, data.display());
        say!("the node is running: unless it was started with `bank_database`, restart it, and it moves the rest");
    } else if store.is_shared() {
        let count = import_files(&store, data, true).map_err(failed)?
            + move_embedded(&store, data, &mut progress()).map_err(failed)?;
        say!("moved {count} records from {} to PostgreSQL", data.display());
    }
    Ok(())
}

fn copy(store: &Store, data: &Path) -> Result<usize, Error> {
    let merged = Store::found_in(data).map_or(Ok(0), |source| store.merge(&source, &mut progress()))?;
    Ok(merged + import_files(store, data, false)?)
}

pub(super) fn progress() -> impl FnMut(usize) -> Result<(), Error> {
    let mut told = Instant::now();
    move |count| {
        if told.elapsed() >= Duration::from_secs(2) {
            told = Instant::now();
            eprintln!("merged {count} records");
        }
        Ok(())
    }
}
