//! `syndic-node backup`: chain and batches as they are now, in a directory of their own, also while the node runs. Neither the
//! vote journal nor a key is ever in it.

use super::copying::{self, STORES, at};
use crate::tasks::backup::manifest::Manifest;
use crate::tasks::backup::{self, Request};
use std::io::ErrorKind;
use std::path::Path;
use syndic_node_core::chain::disaster_recovery::RECOVERIES;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{BatchStore, ChainStart, ChainStore};

/// Makes a backup in a directory that is new or empty.
///
/// # Errors
/// There is no chain, the directory can't be used, the node does not answer, or a disk fails.
pub fn execute(config: &Config, directory: &Path) -> Result<(), RunError> {
    let (data, place) = (&config.data, directory.display());
    if !ChainStore::is_there(data)? {
        return Err(said(format!("{} has no chain yet, so there is nothing to back up", data.display())));
    }
    if !copying::is_free(directory)? {
        return Err(said(format!("{place} is not empty: use a new directory for each backup")));
    }
    copying::create(directory)?;
    let request = Request::place(data)?;
    if ChainStore::is_in_use(data) {
        request.wait()?
    } else {
        copy_stopped(config)?
    }
    let copy = backup::copy(data);
    let manifest = Manifest::read(&copy)?;
    let is_on_same_disk = take(&copy, directory)?;
    request.check_standing()?;
    // Without them nobody can follow a chain that went on after a lost quorum.
    if data.join(RECOVERIES).exists() {
        copying::copy(data, directory, &[RECOVERIES])?;
    }
    manifest.write(directory).map_err(at(directory))?;
    drop(request);
    println!("backed up the chain and its batches up to block {} to {place}", manifest.height);
    if is_on_same_disk {
        println!("the backup is on the same disk as the node's data: copy it to another disk");
    }
    println!("the backup contains neither the keys nor the vote journal; an old vote journal must never be restored");
    println!(
        "to restore the backup, stop the node, move {0}/chain and {0}/batches aside, and run\n  syndic-node restore \
         {place} --config node.toml",
        data.display()
    );
    Ok(())
}

/// No node has the stores open, so this process copies them.
fn copy_stopped(config: &Config) -> Result<(), RunError> {
    let chain = syndic_node_core::keys::identity::read_chain(config)?;
    let unfounded = || Err(said("the chain is not initialized: start the node first"));
    let (store, start) = ChainStore::open_or_found(&config.data, chain, unfounded)?;
    let made =
        BatchStore::open(&config.data, chain).and_then(|batches| backup::make(&config.data, chain, &store, &batches));
    // It is left as it was found: the next start must still see whether the last node had crashed.
    if matches!(start, ChainStart::Resumed { clean: true, .. }) {
        store.close()?;
    }
    made?;
    Ok(())
}

/// Takes the stores of a copy away; tells whether that was possible without copying them to another disk.
fn take(copy: &Path, directory: &Path) -> Result<bool, RunError> {
    for store in STORES {
        match std::fs::rename(copy.join(store), directory.join(store)) {
            Ok(()) => {}
            Err(error) if error.kind() == ErrorKind::CrossesDevices => {
                copying::copy(copy, directory, &STORES)?;
                return Ok(false);
            }
            Err(error) => return Err(at(&directory.join(store))(error)),
        }
    }
    Ok(true)
}
