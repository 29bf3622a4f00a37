//! Copies of chain and batches for a backup. Only the process that has the stores open can make one: `syndic-node backup` asks
//! a running node for it, and takes it away.
//!
//! - it asks with a file in the data directory, where only the node's owner can write: the API answers every user of the machine;
//! - the node copies to one place in that directory, never to one that somebody names;
//! - a copy is there only while somebody waits for it, however the waiting ends: it holds on to files that the stores no longer need.

pub(crate) mod manifest;

use manifest::Manifest;
use rustix::fs::{FlockOperation, flock};
use std::fs::File;
use std::io::ErrorKind;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::host;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{BatchStore, ChainStore, Head, StorageError};
use syndic_types::genesis::ChainId;
use tokio::time::MissedTickBehavior;

/// How often the node looks whether somebody waits for a copy.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// How often whoever waits looks whether it is there.
const PAUSE: Duration = Duration::from_millis(50);
/// How long a node may take to begin with it. One that starts has to read its state first.
const PATIENCE: Duration = Duration::from_secs(60);
/// After this it is said that the node is waited for.
const SILENCE: Duration = Duration::from_secs(1);
/// How often it is tried to lock the request, which the node holds for a moment when it looks.
const TRIES: u32 = 10;

/// The file that asks for a copy. It is locked as long as somebody waits.
fn request(data: &Path) -> PathBuf {
    data.join("backup-request")
}

/// Where the copy is: a name that nobody gives to a backup of his own, for it is deleted.
pub(crate) fn copy(data: &Path) -> PathBuf {
    data.join("copy-for-backup")
}

/// Where it is as long as it is not whole.
fn unfinished(data: &Path) -> PathBuf {
    data.join("copy-for-backup.new")
}

/// Where a backup is checked before it takes the place of a lost chain.
pub(crate) fn restoring(data: &Path) -> PathBuf {
    data.join("restoring")
}

/// Deletes a directory, if it is there.
pub(crate) fn remove(directory: &Path) -> std::io::Result<()> {
    match std::fs::remove_dir_all(directory) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

/// Copies the stores to where the copy is taken from; gives its last block.
///
/// # Errors
/// The disk fails; then there is no copy.
pub(crate) fn make(data: &Path, id: ChainId, chain: &ChainStore, batches: &BatchStore) -> Result<Head, StorageError> {
    let unfinished = unfinished(data);
    let failed = |error: std::io::Error| StorageError::Disk { path: unfinished.clone(), cause: error.to_string() };
    let make = || {
        remove(&unfinished).map_err(failed)?;
        let head = chain.back_up(batches, &unfinished)?;
        Manifest::of(id, &head).write(&unfinished).map_err(failed)?;
        std::fs::rename(&unfinished, copy(data)).map_err(failed)?;
        Ok::<Head, StorageError>(head)
    };
    make().inspect_err(|_| {
        let _ = remove(&unfinished);
    })
}

/// Makes copies for those who ask, until the node ends.
pub(crate) async fn watch(shared: Arc<NodeContext>) {
    // What a process left that was killed over it.
    let _ = remove(&unfinished(&shared.data));
    let _ = remove(&restoring(&shared.data));
    let mut stopping = shared.stopping.clone();
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.wait_for(|stops| *stops) => return,
        }
        if !request(&shared.data).exists() && !copy(&shared.data).exists() {
            continue;
        }
        if shared.board.is_resting() {
            // It writes nothing, has said why, and may lack the room that a copy holds on to.
            refuse(&shared.data);
            let _ = remove(&copy(&shared.data));
            continue;
        }
        let looking = shared.clone();
        let look = move || answer(&looking.data, looking.chain, &looking.store, &looking.batches);
        let _ = host::blocking(look).await;
    }
}

/// Makes a copy if somebody waits for one; deletes one for which nobody waits any more.
fn answer(data: &Path, id: ChainId, chain: &ChainStore, batches: &BatchStore) {
    match (is_waited_for(data), copy(data).exists()) {
        (true, false) => {
            let begun = Instant::now();
            match make(data, id, chain, batches) {
                Ok(head) => tracing::info!(
                    height = head.height.get(),
                    took_ms = begun.elapsed().as_millis() as u64,
                    "copied the chain and the batches for a backup"
                ),
                Err(error) => {
                    tracing::warn!("failed to copy the chain for a backup: {error}");
                    refuse(data);
                }
            }
        }
        // What can't be deleted now is tried again at the next look.
        (false, true) => drop(remove(&copy(data))),
        (true, true) | (false, false) => {}
    }
}

fn is_waited_for(data: &Path) -> bool {
    File::open(request(data)).is_ok_and(|file| flock(&file, FlockOperation::NonBlockingLockShared).is_err())
}

/// Whoever waits sees by this that there will be no copy.
fn refuse(data: &Path) {
    let _ = std::fs::remove_file(request(data));
}

/// A request for a copy. When it is dropped, or its process is killed, the copy goes.
pub(crate) struct Request {
    data: PathBuf,
    _locked: File,
}

impl Request {
    /// Asks for a copy, also where no node runs: one that starts meanwhile leaves the copy alone.
    ///
    /// # Errors
    /// Somebody waits for one already, or the data directory can't be written to.
    pub(crate) fn place(data: &Path) -> Result<Self, RunError> {
        let path = request(data);
        let failed = |error: std::io::Error| said(format!("{}: {error}", path.display()));
        // Others on the machine must not be able to lock it.
        let file = File::options().write(true).create(true).truncate(true).mode(0o600).open(&path).map_err(failed)?;
        let is_locked = (0..TRIES).any(|_| {
            let is_locked = flock(&file, FlockOperation::NonBlockingLockExclusive).is_ok();
            if !is_locked {
                std::thread::sleep(PAUSE);
            }
            is_locked
        });
        // Who had it until now has deleted it.
        if !is_locked || !path.exists() {
            return Err(said("another backup of this node is in progress: wait until it has finished"));
        }
        let placed = Self { data: data.to_owned(), _locked: file };
        // That of somebody who was killed.
        remove(&copy(data)).map_err(failed)?;
        Ok(placed)
    }

    /// A node refuses before it deletes its copy: what was taken before this holds is whole.
    ///
    /// # Errors
    /// The node has refused.
    pub(crate) fn check_standing(&self) -> Result<(), RunError> {
        if !request(&self.data).exists() {
            return Err(said("the node cannot copy its chain now: see its log for the reason"));
        }
        Ok(())
    }

    /// Waits until the node has made the copy.
    ///
    /// # Errors
    /// It can't, ends, or does not answer.
    pub(crate) fn wait(&self) -> Result<(), RunError> {
        let (begun, mut is_said) = (Instant::now(), false);
        while !copy(&self.data).exists() {
            self.check_standing()?;
            if !ChainStore::is_in_use(&self.data) {
                return Err(said("the node stopped before its chain was copied: run this command again"));
            }
            if begun.elapsed() > PATIENCE && !unfinished(&self.data).exists() {
                return Err(said(format!(
                    "the process that uses {} does not respond: if the node is starting or pruning, or another command \
                     is running, try again later",
                    self.data.display()
                )));
            }
            if begun.elapsed() > SILENCE && !is_said {
                is_said = true;
                eprintln!("waiting for the node to copy its chain");
            }
            std::thread::sleep(PAUSE);
        }
        Ok(())
    }
}

impl Drop for Request {
    fn drop(&mut self) {
        // In this order, so that the node does not make another one.
        refuse(&self.data);
        let _ = remove(&copy(&self.data));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::{config, found};

    #[test]
    fn there_is_a_copy_exactly_as_long_as_somebody_waits_for_it() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let data = config(directory.path()).data;
        let genesis = syndic_node_core::keys::identity::read_genesis(&config(directory.path())).unwrap();
        let (chain, _) = ChainStore::open(&data, &genesis).unwrap();
        let batches = BatchStore::open(&data, genesis.chain()).unwrap();
        let is_there_after_a_look = || {
            answer(&data, genesis.chain(), &chain, &batches);
            copy(&data).exists()
        };
        assert!(!is_there_after_a_look());
        let first = Request::place(&data).unwrap();
        assert!(is_there_after_a_look() && is_there_after_a_look());
        assert!(Manifest::read(&copy(&data)).unwrap().ends_with(&chain.head()));
        assert!(Request::place(&data).is_err(), "two would take each other's copy away");
        // Its process is killed: the file stays, the lock does not.
        flock(&first._locked, FlockOperation::Unlock).unwrap();
        assert!(request(&data).exists() && !is_there_after_a_look());

        let second = Request::place(&data).unwrap();
        assert!(is_there_after_a_look());
        drop(second);
        assert!(!request(&data).exists() && !copy(&data).exists());
        // What can't be made is refused, and nobody waits in vain.
        std::fs::write(unfinished(&data), "").unwrap();
        let third = Request::place(&data).unwrap();
        assert!(third.check_standing().is_ok() && !is_there_after_a_look() && third.check_standing().is_err());
    }
}
