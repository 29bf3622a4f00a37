//! `syndic-node backup`: chain and batches as they are now, in a directory of their own, also while the node runs. Neither the
//! vote journal nor a key is ever in it.

use super::copying::{self, STORES, at};
use super::encrypted_backup;
use crate::tasks::backup::manifest::{self, Manifest};
use crate::tasks::backup::{self, Request};
use age::x25519::Recipient;
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt;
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
    execute_for(config, directory, &[])
}

/// The same, encrypted to some age recipients unless there are none.
///
/// # Errors
/// As for [`execute`].
pub fn execute_for(config: &Config, directory: &Path, recipients: &[Recipient]) -> Result<(), RunError> {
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
    // Without them nobody can follow a chain that went on after a lost quorum.
    let recoveries = Some(data.join(RECOVERIES)).filter(|path| path.exists());
    let is_on_same_disk = if recipients.is_empty() {
        let is_on_same_disk = take(&copy, directory)?;
        request.check_standing()?;
        if recoveries.is_some() {
            copying::copy(data, directory, &[RECOVERIES])?;
        }
        manifest.write(directory).map_err(at(directory))?;
        is_on_same_disk
    } else {
        let parts = STORES.into_iter().chain([manifest::NAME]).map(|name| copy.join(name)).chain(recoveries);
        encrypted_backup::write(directory, &parts.collect::<Vec<_>>(), recipients, || request.check_standing())?;
        let disk = |path: &Path| std::fs::metadata(path).map(|found| found.dev()).ok();
        disk(directory) == disk(data)
    };
    drop(request);
    println!("backed up the chain and its batches up to block {} to {place}", manifest.height);
    if is_on_same_disk {
        println!("the backup is on the same disk as the node's data: copy it to another disk");
    }
    println!("the backup contains neither the keys nor the vote journal; an old vote journal must never be restored");
    println!(
        "to restore the backup, stop the node, move {0}/chain and {0}/batches aside, and run\n  syndic-node restore \
         {place}{1} --config node.toml",
        data.display(),
        if recipients.is_empty() { "" } else { " --identity FILE" }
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
