//! The machine's durable copy of the bank's revoked credentials. Internal to Syndic's crates.
//!
//! Authentication reads only this copy, and never waits for the bank store. The file is only appended to, a line for each.

use super::credentials::{self, Credential, Proof};
use super::shared_credentials;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_api_schema::problem::ProblemKind;
use syndic_bank_store::{Error, Store};
use syndic_node_core::config::Config;
use syndic_service::failure::Failure;

/// A proof, and the time up to which the credentials that were created with it are revoked.
type Revocation = (String, u64);

/// The revocations that a machine knows.
#[derive(Default)]
pub struct Revocations {
    path: Option<PathBuf>,
    known: Mutex<BTreeSet<Revocation>>,
    /// Set while a store may have revocations, and the machine has never had a copy.
    lacks_copy: AtomicBool,
}

fn name_of(proof: &Proof) -> String {
    match proof {
        Proof::TokenSha256(hash) => format!("token {hash}"),
        Proof::CertificateName(name) => format!("certificate {name}"),
    }
}

/// Stands for every shared credential of a name, also those that the revoking machine has never seen.
fn shared_name(name: &str) -> String {
    format!("shared {name}")
}

impl Revocations {
    /// Reads those of a data directory.
    ///
    /// # Errors
    /// The disk fails.
    pub fn read(data: &Path) -> io::Result<Self> {
        let own = Self { path: Some(data.join("revoked-credentials")), ..Self::default() };
        own.reread().map(|_| own)
    }

    /// Reads those of a node that is about to serve.
    pub(super) fn for_node(config: &Config) -> io::Result<Self> {
        let has_store = !config.setting("bank_database").is_empty() || Store::found_in(&config.data).is_some();
        Self::read(&config.data).map(|own| Self { lacks_copy: (has_store && !own.exist()).into(), ..own })
    }

    /// Refuses to authenticate on a new or restored machine that has not reached the store yet.
    pub(super) fn check_known(&self) -> Result<(), Failure> {
        if self.lacks_copy.load(Ordering::SeqCst) {
            let detail = "this machine has not yet read from the bank store which credentials are revoked";
            return Err(Failure::new(ProblemKind::NotReady, detail).with_hint("retry, or use another node"));
        }
        Ok(())
    }

    fn known(&self) -> MutexGuard<'_, BTreeSet<Revocation>> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns those in the file.
    fn reread(&self) -> io::Result<BTreeSet<Revocation>> {
        let Some(path) = &self.path else { return Ok(BTreeSet::new()) };
        let bytes = match std::fs::read(path) {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => Vec::new(),
            read => read.map_err(|error| io::Error::other(format!("{}: {error}", path.display())))?,
        };
        // A line that a crash has cut was never acknowledged.
        let stored = BTreeSet::from_iter(
            bytes.split(|byte| *byte == b'\n').filter_map(|line| serde_json::from_slice(line).ok()),
        );
        self.known().extend(stored.iter().cloned());
        Ok(stored)
    }

    fn append(&self, new: &[Revocation]) -> io::Result<()> {
        self.known().extend(new.iter().cloned());
        let Some(path) = self.path.as_ref().filter(|path| !new.is_empty() || !path.exists()) else { return Ok(()) };
        let lines: String = new.iter().map(|each| format!("\n{}", serde_json::json!(each))).collect();
        let mut file = File::options().append(true).create(true).mode(0o600).open(path)?;
        file.write_all(lines.as_bytes()).and_then(|()| file.sync_all())?;
        path.parent().map_or(Ok(()), |data| File::open(data)?.sync_all())
    }

    /// Whether the machine has a copy.
    pub fn exist(&self) -> bool {
        self.path.as_deref().is_some_and(Path::exists)
    }

    /// Whether a credential is revoked. A certificate's name can be granted again afterwards.
    pub fn has(&self, credential: &Credential) -> bool {
        self.covers(name_of(&credential.proof), credential)
    }

    /// Whether the name of a shared credential was revoked since it was created.
    pub(super) fn has_shared_name(&self, credential: &Credential) -> bool {
        self.covers(shared_name(&credential.name), credential)
    }

    fn covers(&self, name: String, credential: &Credential) -> bool {
        self.known().range((name.clone(), credential.created.0)..=(name, u64::MAX)).next().is_some()
    }

    /// Revokes every shared credential that has this one's name, on each machine that has a copy. After a restore of the store,
    /// a name can have several.
    ///
    /// # Errors
    /// As for [`Self::add`].
    pub fn add_shared_name(&self, credential: &Credential) -> io::Result<()> {
        self.append(&[(shared_name(&credential.name), super::real_time().get().max(credential.created.0))])
    }

    /// Revokes this machine's copies of the shared credentials whose names are revoked.
    fn apply_shared_names(&self) -> io::Result<()> {
        let Some(data) = self.path.as_deref().and_then(Path::parent) else { return Ok(()) };
        // A damaged file is reported where it is used.
        let copies = credentials::read(&shared_credentials::file(data)).unwrap_or_default();
        let ended = copies.iter().filter(|each| self.has_shared_name(each) && !self.has(each));
        self.append(&Vec::from_iter(ended.map(|each| (name_of(&each.proof), each.created.0))))
    }

    /// Revokes a credential on this machine.
    ///
    /// # Errors
    /// The disk fails. [`Self::exchange`] still sends it.
    pub fn add(&self, credential: &Credential) -> io::Result<()> {
        self.append(&[(name_of(&credential.proof), super::real_time().get().max(credential.created.0))])
    }

    /// Sends this machine's revocations to the store, and takes over those of the others.
    ///
    /// # Errors
    /// The disk or the store fails.
    pub fn exchange(&self, store: &Store) -> Result<(), Error> {
        let (stored, known) = (self.reread()?, self.known().clone());
        let mut new = store.exchange_revocations(&known)?;
        new.extend(known.difference(&stored).cloned());
        let appended = self.append(&new).and(self.apply_shared_names());
        self.lacks_copy.store(false, Ordering::SeqCst);
        Ok(appended?)
    }
}
