//! `syndic-node backup`: chain and batches as they are now, in a directory of their own, also while the node runs. Neither the
//! vote journal nor a key is ever in it.

use super::backup_records;
use super::backup_source;
use super::copying::{self, STORES, at};
use super::encrypted_backup;
use crate::output::say;
use crate::tasks::backup::manifest::{self, Manifest};
use crate::tasks::backup::{self, Request};
use age::x25519::Recipient;
use std::io::{ErrorKind, IsTerminal};
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use syndic_api_schema::health::HealthVerdict;
use syndic_node_core::chain::disaster_recovery::RECOVERIES;
use syndic_node_core::config::Config;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{BatchStore, ChainStart, ChainStore, record_backup, set_unrecorded_backup, unrecorded_backup};
use syndic_types::numbers::Timestamp;

/// How the error for damaged data begins.
const DAMAGED: &str = "no backup was made, because the data in";

/// Makes and verifies a backup in a directory that is new or empty.
///
/// # Errors
/// There is no chain or it is damaged, the directory can't be used, the node does not answer, or a disk fails.
pub fn execute(config: &Config, directory: &Path) -> Result<(), RunError> {
    execute_for(config, directory, &[])
}

/// The same, encrypted to some age recipients unless there are none. With recipients, `-` stands for standard output.
///
/// # Errors
/// As for [`execute`].
pub fn execute_for(config: &Config, directory: &Path, recipients: &[Recipient]) -> Result<(), RunError> {
    make(config, directory, recipients, true).map(|time| record_time(config, time))
}

/// The backup is good even if this fails, and monitoring will report it as overdue.
pub(super) fn record_time(config: &Config, time: Timestamp) {
    if let Err(error) = record_backup(&config.data, time).and_then(|()| set_unrecorded_backup(&config.data, None)) {
        eprintln!("warning: the time of this backup could not be recorded: {error}");
    }
}

/// Counts the backup of [`execute_unrecorded`] in the node's metrics. Without one, the operator has made a backup by other
/// means, and the present time is recorded.
///
/// # Errors
/// The disk fails.
pub fn record(config: &Config) -> Result<(), RunError> {
    Ok(record_backup(&config.data, unrecorded_backup(&config.data).unwrap_or_else(clock::now))?)
}

/// [`execute_for`] without [`record`], for a backup that counts only once it is uploaded.
///
/// # Errors
/// As for [`execute`].
pub fn execute_unrecorded(config: &Config, directory: &Path, recipients: &[Recipient]) -> Result<(), RunError> {
    let time = make(config, directory, recipients, true)?;
    Ok(set_unrecorded_backup(&config.data, Some(time))?)
}

/// Makes a backup without the bank's own records, which does not count as the node's last one. Internal to Syndic's crates.
///
/// # Errors
/// As for [`execute`].
#[doc(hidden)]
pub fn execute_for_chain(config: &Config, directory: &Path, recipients: &[Recipient]) -> Result<(), RunError> {
    make(config, directory, recipients, false).map(drop)
}

/// Returns the time of the backup's last block.
fn make(config: &Config, directory: &Path, recipients: &[Recipient], has_records: bool) -> Result<Timestamp, RunError> {
    noting_damage(&config.data, copy_and_check(config, directory, recipients, has_records))
}

/// Lets the node's health show damage that a backup has found, until a repair or a sound backup.
pub(super) fn noting_damage<T>(data: &Path, made: Result<T, RunError>) -> Result<T, RunError> {
    for note in syndic_api::conditions::damage_notes(data) {
        // The backup's own result says the same, if the disk does not take the note.
        let _ = match made.as_ref().map_err(ToString::to_string) {
            Ok(_) => std::fs::remove_file(note),
            Err(error) if error.starts_with(DAMAGED) => std::fs::write(note, error),
            Err(_) => Ok(()),
        };
    }
    made
}

fn copy_and_check(
    config: &Config,
    directory: &Path,
    recipients: &[Recipient],
    has_records: bool,
) -> Result<Timestamp, RunError> {
    let (data, is_stream) = (&config.data, encrypted_backup::is_stream(directory));
    check_chain(data)?;
    if directory.to_string_lossy().starts_with(super::incremental::RCLONE) {
        eprintln!("warning: {} is taken for a local directory: only --incremental uses rclone", directory.display());
    }
    if is_stream {
        check_stream(recipients)?;
    } else if copying::is_free(directory)? {
        copying::create(directory)?;
    } else {
        return Err(said(format!("{} is not empty: use a new directory for each backup", directory.display())));
    }
    let request = request_copy(config)?;
    let copy = backup::copy(data);
    let verified = Manifest::read(&copy)
        .and_then(|manifest| backup_source::verify(&copy, &manifest, data, |cause| data_is_damaged(data, cause)));
    // A node that turns read-only deletes the copy, which then looks damaged.
    request.check_standing()?;
    let mut manifest = verified?;
    if has_records {
        manifest.bank_store = backup_records::add(config, if recipients.is_empty() { directory } else { &copy })?;
    }
    // Without them nobody can follow a chain that went on after a lost quorum.
    let recoveries = Some(data.join(RECOVERIES)).filter(|path| path.exists());
    if recipients.is_empty() {
        let is_moved = take(&copy, directory)?;
        request.check_standing()?;
        drop(request);
        if !is_moved {
            backup_source::verify(directory, &manifest, directory, |cause| {
                said(format!(
                    "the copy in {} is damaged: {cause}; check that disk, and use another directory",
                    directory.display()
                ))
            })?;
        }
        if recoveries.is_some() {
            copying::copy(data, directory, &[RECOVERIES])?;
        }
        manifest.write(directory).map_err(at(directory))?;
        report(config, directory, &manifest, is_moved, "");
        return Ok(manifest.time());
    }
    std::fs::remove_file(copy.join(manifest::NAME)).and_then(|()| manifest.write(&copy)).map_err(at(&copy))?;
    let parts = STORES
        .into_iter()
        .chain(backup_records::parts_in(&copy))
        .chain([manifest::NAME])
        .map(|name| copy.join(name))
        .chain(recoveries);
    let parts: Vec<_> = parts.collect();
    if is_stream {
        encrypted_backup::stream(&parts, recipients, || request.check_standing())?;
        eprintln!("backed up the chain and its batches up to block {} to standard output", manifest.height);
        // `syndic-backup` names its object by these two lines.
        eprintln!("last block: {}", manifest.made);
        eprintln!("{}", manifest.history_text());
    } else {
        encrypted_backup::write(directory, &parts, recipients, || request.check_standing())?;
        let disk = |path: &Path| std::fs::metadata(path).map(|found| found.dev()).ok();
        report(config, directory, &manifest, disk(directory) == disk(data), " --identity FILE");
    }
    Ok(manifest.time())
}

fn check_chain(data: &Path) -> Result<(), RunError> {
    if !ChainStore::is_there(data)? {
        return Err(said(format!("{} has no chain yet, so there is nothing to back up", data.display())));
    }
    Ok(())
}

/// Has the node copy its stores, or does so itself if none runs. The copy lasts as long as the request.
pub(super) fn request_copy(config: &Config) -> Result<Request, RunError> {
    let data = &config.data;
    check_chain(data)?;
    let conditions = super::doctor::asking::ask(data).and_then(Result::ok).map(|answer| answer.health.conditions);
    if let Some(node) =
        conditions.iter().flatten().find(|each| each.name == "node" && each.verdict == HealthVerdict::Failed)
    {
        eprintln!("warning: this backup may lack the newest blocks: {}", node.cause);
    }
    let request = Request::place(data)?;
    if ChainStore::is_in_use(data) {
        request.wait()?
    } else {
        copy_stopped(config)?
    }
    Ok(request)
}

fn check_stream(recipients: &[Recipient]) -> Result<(), RunError> {
    if recipients.is_empty() {
        return Err(said(
            "a backup to standard output must be encrypted: add --encrypt-to with a public key from `age-keygen`",
        ));
    }
    if std::io::stdout().is_terminal() {
        return Err(said("standard output is a terminal: redirect it to a file or a pipe"));
    }
    Ok(())
}

/// The copy shares its table files with the node, so damage to it is damage to the node's data.
pub(super) fn data_is_damaged(data: &Path, cause: &str) -> RunError {
    said(format!(
        "{DAMAGED} {} is damaged: {cause}; check the disk, then stop the node, move chain \
         and batches aside, and either restore an earlier backup or let the node fetch the chain from its peers",
        data.display()
    ))
}

fn report(config: &Config, directory: &Path, manifest: &Manifest, is_on_same_disk: bool, restore_options: &str) {
    let place = directory.display();
    say!("backed up the chain and its batches up to block {} to {place}", manifest.height);
    say!("last block: {}", manifest.made);
    say!("{}", manifest.history_text());
    if is_on_same_disk {
        say!("the backup is on the same disk as the node's data: copy it to another disk");
    }
    say!("the backup contains neither the keys nor the vote journal; an old vote journal must never be restored");
    say!(
        "to restore the backup, stop the node, move {0}/chain and {0}/batches aside, and run\n  syndic-node restore \
         {place}{restore_options} --config {1}",
        config.data.display(),
        super::file_of(config).display()
    );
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
