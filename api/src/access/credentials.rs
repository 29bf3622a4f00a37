//! The credentials file: API tokens by their SHA-256 hashes, and the names of client certificates.
//!
//! - the file is replaced as a whole, so a reader never sees half of it. Only on a full disk is it shortened in place;
//! - a running node notices a change at the next request. While the file is damaged, it keeps what it last read;
//! - deleting the file revokes every credential.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};
use std::fs::{File, OpenOptions};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::{FileExt, MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use syndic_api_schema::number::Whole;
use syndic_service::access::caller::{Role, Scope};
use syndic_types::numbers::Timestamp;

const FORMAT: &str = "syndic credentials 1";
const REPAIR: &str =
    "restore it, or move it aside and run `syndic-node token create`, which ends all earlier credentials";
/// Every token begins with this, so that secret scanners can recognise one.
pub const TOKEN_PREFIX: &str = "syndic_";

/// How a credential is proved.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Proof {
    /// By the token with this hash, in hexadecimal digits.
    TokenSha256(String),
    /// By a certificate of `tls_client_ca` with this common name or DNS name.
    CertificateName(String),
}

impl Proof {
    /// That of a token. A token has 256 random bits, so a fast hash without salt is enough.
    pub fn of_token(token: &str) -> Self {
        Self::TokenSha256(hex::encode(ring::digest::digest(&ring::digest::SHA256, token.as_bytes())))
    }
}

/// A credential.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Credential {
    /// Its name in the access log.
    pub name: String,
    /// How it is proved.
    pub proof: Proof,
    /// What it may do.
    pub role: Role,
    /// With whose accounts.
    pub scope: Scope,
    /// When it was created, in milliseconds since 1970.
    pub created: Whole,
    /// When it expires, in milliseconds since 1970.
    pub expires: Whole,
    /// Requests per second, if not the node's `rate_limit`; 0 for no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate_limit: Option<u32>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Content {
    format: String,
    credentials: Vec<Credential>,
}

/// Why the file can't be read or changed.
#[derive(Debug, thiserror::Error)]
#[error("{}: {reason}", path.display())]
pub struct CredentialsError {
    path: PathBuf,
    reason: String,
}

fn fault(path: &Path, reason: impl ToString) -> CredentialsError {
    CredentialsError { path: path.to_owned(), reason: reason.to_string() }
}

/// The credentials in a file; none if it does not exist.
///
/// # Errors
/// It can't be read, or is no credentials file.
pub fn read(path: &Path) -> Result<Vec<Credential>, CredentialsError> {
    let text = match std::fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        other => other.map_err(|error| fault(path, error))?,
    };
    let content: Content = serde_json::from_str(text.trim_start_matches('\u{feff}'))
        .map_err(|error| fault(path, format!("not a credentials file: {error}; {REPAIR}")))?;
    if content.format != FORMAT {
        return Err(fault(path, format!("its format is {:?}, but this release reads {FORMAT:?}", content.format)));
    }
    Ok(content.credentials)
}

/// Changes the file durably, one process at a time.
///
/// # Errors
/// The change refuses, or the file can't be read or written. It is then as before.
pub fn update(
    path: &Path,
    change: impl FnOnce(&mut Vec<Credential>) -> Result<(), String>,
) -> Result<(), CredentialsError> {
    let failed = |error: std::io::Error| fault(path, error);
    let directory = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let directory = File::open(directory).map_err(failed)?;
    directory.lock().map_err(failed)?;
    let mut content = Content { format: FORMAT.to_owned(), credentials: read(path)? };
    change(&mut content.credentials).map_err(|reason| fault(path, reason))?;
    let text = serde_json::to_string_pretty(&content).map_err(|error| fault(path, error))?;
    let (text, next) = (text + "\n", path.with_extension("new"));
    let written = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&next);
    let written = written.and_then(|mut file| file.write_all(text.as_bytes()).and_then(|()| file.sync_all()));
    let Err(error) = written else {
        return std::fs::rename(&next, path).and_then(|()| directory.sync_all()).map_err(failed);
    };
    let _ = std::fs::remove_file(&next);
    if !matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded) {
        return Err(failed(error));
    }
    shorten_in_place(path, &text).map_err(|_| {
        let advice = "free some space, for example by deleting old logs, and run this command again; to lock a credential \
                      out until then, stop the node";
        fault(path, format!("{error}; {advice}"))
    })
}

/// Needs no free block, so that a credential can be revoked on a full disk. The padding keeps the file valid until it is cut.
fn shorten_in_place(path: &Path, text: &str) -> std::io::Result<()> {
    let file = OpenOptions::new().write(true).open(path)?;
    let length = usize::try_from(file.metadata()?.len()).ok().filter(|length| *length > text.len());
    let mut padded = text.as_bytes().to_vec();
    padded.resize(length.ok_or(ErrorKind::StorageFull)?, b' ');
    file.write_all_at(&padded, 0)?;
    file.sync_data()?;
    file.set_len(text.len() as u64)?;
    file.sync_all()
}

/// What tells one version of the file from the next: inode, length and time of the last change.
type Stamp = Option<(u64, u64, i64, i64)>;

/// The file as a running node sees it.
#[derive(Default)]
pub(super) struct CredentialStore {
    path: PathBuf,
    known: Mutex<Known>,
}

#[derive(Default)]
struct Known {
    /// Of the version that was last read successfully.
    stamp: Stamp,
    credentials: HashMap<Proof, Arc<Credential>>,
    /// Why the file could not be read since.
    fault: Option<String>,
}

impl CredentialStore {
    pub(super) fn at(path: &Path) -> Self {
        Self { path: path.to_owned(), known: Mutex::default() }
    }

    pub(super) fn reload(&self) -> Result<(), CredentialsError> {
        self.read_into(&mut self.known.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn read_into(&self, known: &mut Known) -> Result<(), CredentialsError> {
        let stamp = self.stamp();
        let all = read(&self.path).inspect_err(|error| known.fault = Some(error.to_string()))?;
        if stamp.is_none() && !known.credentials.is_empty() {
            tracing::warn!("{} was deleted, which revokes all its credentials", self.path.display());
        }
        let credentials = all.into_iter().map(|credential| (credential.proof.clone(), Arc::new(credential))).collect();
        *known = Known { stamp, credentials, fault: None };
        Ok(())
    }

    /// The credentials, read again if the file has changed.
    fn current(&self) -> MutexGuard<'_, Known> {
        let stamp = self.stamp();
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        let had_fault = known.fault.is_some();
        if (had_fault || known.stamp != stamp)
            && let Err(error) = self.read_into(&mut known)
            && !had_fault
        {
            tracing::error!("the node keeps the credentials that it last read: {error}");
        }
        known
    }

    pub(super) fn find(&self, proof: &Proof) -> Option<Arc<Credential>> {
        self.current().credentials.get(proof).cloned()
    }

    pub(super) fn fault(&self) -> Option<String> {
        self.current().fault.clone()
    }

    /// The name and expiry of each credential, by name.
    pub(super) fn expiries(&self) -> Vec<(String, Timestamp)> {
        let known = self.current();
        let all = known.credentials.values().map(|each| (each.name.clone(), Timestamp::new(each.expires.0)));
        // One for each name, also in a file that was edited by hand.
        all.collect::<BTreeMap<_, _>>().into_iter().collect()
    }

    fn stamp(&self) -> Stamp {
        std::fs::metadata(&self.path).ok().map(|file| (file.ino(), file.len(), file.ctime(), file.ctime_nsec()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn store_with_two_tokens(path: &Path) -> CredentialStore {
        let credential = |name: &str| Credential {
            name: name.to_owned(),
            proof: Proof::of_token(name),
            role: Role::Reader,
            scope: Scope::All,
            created: Whole(0),
            expires: Whole(5),
            rate_limit: None,
        };
        let add = |all: &mut Vec<Credential>| {
            all.extend(["a", "b"].map(credential));
            Ok(())
        };
        update(path, add).unwrap();
        let store = CredentialStore::at(path);
        store.reload().unwrap();
        store
    }

    fn accepted(store: &CredentialStore) -> [bool; 2] {
        ["a", "b"].map(|token| store.find(&Proof::of_token(token)).is_some())
    }

    fn revoke_last(path: &Path) {
        let revoke = |all: &mut Vec<Credential>| all.pop().map(drop).ok_or_else(String::new);
        update(path, revoke).unwrap();
    }

    #[test]
    fn a_damaged_file_is_reported_and_locks_nobody_out_but_a_revocation_does() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("credentials.json");
        let store = store_with_two_tokens(&path);
        let good = std::fs::read_to_string(&path).unwrap();
        for damaged in ["", good.get(..40).unwrap()] {
            std::fs::write(&path, damaged).unwrap();
            assert_eq!(accepted(&store), [true; 2]);
            assert!(store.fault().is_some() && store.reload().is_err());
        }
        std::fs::write(&path, good).unwrap();
        assert_eq!((store.fault(), store.expiries().len()), (None, 2));
        revoke_last(&path);
        revoke_last(&path);
        assert_eq!((accepted(&store), store.fault()), ([false; 2], None));
    }

    #[test]
    fn a_credential_is_revoked_on_a_full_disk() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("credentials.json");
        let store = store_with_two_tokens(&path);
        let fill_disk = || std::os::unix::fs::symlink("/dev/full", path.with_extension("new")).unwrap();
        fill_disk();
        revoke_last(&path);
        assert_eq!((accepted(&store), store.fault()), ([true, false], None));
        fill_disk();
        let grow = |all: &mut Vec<Credential>| {
            all.extend_from_within(..);
            Ok(())
        };
        assert!(update(&path, grow).unwrap_err().to_string().contains("free some space"));
        assert_eq!(read(&path).unwrap().len(), 1);
    }

    #[test]
    fn deleting_the_file_revokes_every_credential_even_after_damage() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("credentials.json");
        for is_damaged in [false, true] {
            let store = store_with_two_tokens(&path);
            if is_damaged {
                std::fs::write(&path, "").unwrap();
            }
            assert_eq!(accepted(&store), [true; 2]);
            std::fs::remove_file(&path).unwrap();
            assert_eq!((accepted(&store), store.fault()), ([false; 2], None));
        }
    }
}
