//! The credentials file: API tokens by their SHA-256 hashes, and the names of client certificates.
//!
//! - the file is replaced as a whole, so a reader never sees half of it;
//! - a running node notices a change at the next request. While the file can't be read, it accepts none of its credentials.

use super::caller::{Role, Scope};
use serde::{Deserialize, Serialize};
use std::collections::HashMap;
use std::fs::{File, OpenOptions};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use syndic_api_schema::number::Whole;

const FORMAT: &str = "syndic credentials 1";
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
        .map_err(|error| fault(path, format!("not a credentials file: {error}")))?;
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
    let next = path.with_extension("new");
    let mut file =
        OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&next).map_err(failed)?;
    writeln!(file, "{text}").and_then(|()| file.sync_all()).map_err(failed)?;
    std::fs::rename(&next, path).and_then(|()| directory.sync_all()).map_err(failed)
}

/// What tells one version of the file from the next: inode, length and time of the last change.
type Stamp = Option<(u64, u64, i64, i64)>;

/// The file as a running node sees it.
#[derive(Default)]
pub(super) struct CredentialStore {
    path: PathBuf,
    known: Mutex<(Stamp, HashMap<Proof, Arc<Credential>>)>,
}

impl CredentialStore {
    pub(super) fn at(path: &Path) -> Self {
        Self { path: path.to_owned(), known: Mutex::default() }
    }

    pub(super) fn reload(&self) -> Result<(), CredentialsError> {
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        *known = (self.stamp(), HashMap::new());
        known
            .1
            .extend(read(&self.path)?.into_iter().map(|credential| (credential.proof.clone(), Arc::new(credential))));
        Ok(())
    }

    pub(super) fn find(&self, proof: &Proof) -> Option<Arc<Credential>> {
        let known = || self.known.lock().unwrap_or_else(PoisonError::into_inner);
        let is_current = known().0 == self.stamp();
        if !is_current && let Err(error) = self.reload() {
            tracing::error!("{error}; no token or client certificate is accepted until the file is repaired");
        }
        known().1.get(proof).cloned()
    }

    fn stamp(&self) -> Stamp {
        std::fs::metadata(&self.path).ok().map(|file| (file.ino(), file.len(), file.ctime(), file.ctime_nsec()))
    }
}
