//! Finding and verifying a backup, for the commands that make, check and restore one.

use super::encrypted_backup::{self, ARCHIVE, STANDARD_INPUT};
use super::incremental::Saved;
use crate::tasks::backup::manifest::Manifest;
use std::io::IsTerminal;
use std::path::{Path, PathBuf};
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{StorageError, verify_backup};

/// Progress is reported after so many entries of a store.
const ENTRIES_BETWEEN_LINES: u64 = 1_000_000;

/// A backup that is named on the command line.
pub(super) struct Source<'a> {
    /// Its name in messages.
    pub(super) name: &'a Path,
    /// `None` for a directory that has the stores themselves.
    pub(super) packed: Option<Packed<'a>>,
}

/// A backup that must be unpacked, with the identity file that decrypts it.
pub(super) enum Packed<'a> {
    Archive(PathBuf, &'a Path),
    Incremental(Saved, Option<&'a Path>),
}

impl Packed<'_> {
    pub(super) fn unpack(&self, into: &Path) -> Result<(), RunError> {
        match self {
            Self::Archive(archive, identity) => encrypted_backup::read(archive, identity, into),
            Self::Incremental(saved, identity) => saved.fetch(*identity, into),
        }
    }
}

impl<'a> Source<'a> {
    /// Takes a directory, an archive, a repository or one of its lists, or `-` for standard input.
    pub(super) fn of(path: &'a Path, identity: Option<&'a Path>) -> Result<Self, RunError> {
        if let Some(saved) = Saved::find(path)? {
            return Ok(Self { name: path, packed: Some(Packed::Incremental(saved, identity)) });
        }
        let is_stream = encrypted_backup::is_stream(path);
        let name = if is_stream { Path::new(STANDARD_INPUT) } else { path };
        let archive = if is_stream || path.is_file() { path.to_owned() } else { path.join(ARCHIVE) };
        if !is_stream && !archive.exists() {
            return Ok(Self { name, packed: None });
        }
        let Some(identity) = identity else {
            let what = if is_stream { "a streamed backup".to_owned() } else { archive.display().to_string() };
            return Err(said(format!(
                "{what} is encrypted: add --identity FILE, with the age key; for a key backup, use `syndic-node restore-keys`"
            )));
        };
        if is_stream && std::io::stdin().is_terminal() {
            return Err(said("standard input is a terminal: pipe the backup into this command"));
        }
        Ok(Self { name, packed: Some(Packed::Archive(archive, identity)) })
    }

    /// The error for damage to this backup.
    pub(super) fn unusable(&self, cause: &str, advice: &str) -> RunError {
        said(format!("{}: the backup cannot be used: {cause}; {advice}", self.name.display()))
    }
}

/// Reads all of the stores in a directory without changing them, and compares them with their manifest. Returns the manifest
/// with the history that they hold. `damaged` makes the error from a description of the damage.
pub(super) fn verify(
    stores: &Path,
    manifest: &Manifest,
    scratch: &Path,
    damaged: impl Fn(&str) -> RunError,
) -> Result<Manifest, RunError> {
    eprintln!("verifying the state at block {} and reading all blocks and batches", manifest.height);
    let tell = |store: &'static str, entries: u64| {
        if entries.is_multiple_of(ENTRIES_BETWEEN_LINES) {
            eprintln!("read {entries} entries of the {store}");
        }
    };
    if manifest.bank_store.is_some() && syndic_bank_store::Store::digest_in(stores).ok() != manifest.bank_store {
        return Err(damaged("its bank store is missing or was changed"));
    }
    let content = verify_backup(stores, manifest.chain(stores)?, scratch, tell);
    manifest.confirmed_by(&content.map_err(|error| explain(error, stores, &damaged))?).map_err(|cause| damaged(&cause))
}

/// The error for what a check of a backup's stores has found.
pub(super) fn explain(error: StorageError, stores: &Path, damaged: impl Fn(&str) -> RunError) -> RunError {
    let cause = match error {
        // The advice that comes with these errors is for the stores of a node.
        StorageError::Damaged { path, cause, .. } => format!("{}: {cause}", path.display()),
        StorageError::Stray { path } => format!("{} does not belong to a backup", path.display()),
        StorageError::WrongChain { path, found, .. } => format!("{} belongs to chain {found}", path.display()),
        error => return error.into(),
    };
    // The stores may be a temporary copy, so files are named from the top of the backup.
    damaged(&cause.replace(&stores.join("").display().to_string(), ""))
}
