//! A customer's documents with the salt of their hash, as a file; and the same, sealed for another institution.

use crate::failure::Failure;
use crate::signing_key::random;
use crate::terms::{fault, read_bytes};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use syndic_client::api::text::AccountText;
use syndic_client::api::text::{Hex, HexText};
use syndic_types::hash::Digest;
use syndic_types::hash::{self, Context};

const FORMAT: &str = "syndic dossier 1";
pub const SEALED_FORMAT: &str = "syndic sealed dossier 1";
/// The most bytes of all documents together.
const DOCUMENTS_BYTES_MAX: u64 = 32 * 1024 * 1024;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Dossier {
    format: String,
    salt: HexText,
    /// By their file names.
    pub documents: BTreeMap<String, HexText>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SealedDossier {
    pub format: String,
    /// The account that was checked.
    pub account: AccountText,
    /// The account that the consent names.
    pub to: AccountText,
    pub ciphertext: HexText,
}

/// Reads a JSON file of either kind. Hexadecimal digits double the size, and sealing doubles it again.
pub fn read_json<T: DeserializeOwned>(path: &Path, what: &str) -> Result<T, Failure> {
    let bytes = read_bytes(path, 5 * DOCUMENTS_BYTES_MAX)?;
    let json = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
    serde_json::from_slice(json).map_err(|error| fault(path, format_args!("not {what}: {error}")))
}

/// Writes a new file that only its owner can read.
pub fn write_private(path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    let mut file = std::fs::OpenOptions::new()
        .write(true)
        .create_new(true)
        .mode(0o600)
        .open(path)
        .map_err(|error| fault(path, error))?;
    let directory = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let written = file.write_all(bytes).and_then(|()| file.sync_all());
    written.and_then(|()| std::fs::File::open(directory)?.sync_all()).map_err(|error| {
        let _ = std::fs::remove_file(path);
        fault(path, error)
    })
}

impl Dossier {
    /// The dossier in a file; or a new one of some documents, which is written there first, so that its salt is never lost.
    pub fn kept_at(path: &Path, files: &[PathBuf]) -> Result<Self, Failure> {
        let mut documents = BTreeMap::new();
        let mut room = DOCUMENTS_BYTES_MAX;
        for file in files {
            let name = file
                .file_name()
                .and_then(|name| name.to_str())
                .ok_or_else(|| fault(file, "expected a file whose name is UTF-8"))?;
            let bytes = read_bytes(file, DOCUMENTS_BYTES_MAX)?;
            room = room
                .checked_sub(bytes.len() as u64)
                .ok_or_else(|| fault(file, "the documents are larger than 32 MiB together"))?;
            if documents.insert(name.to_owned(), HexText(Hex(bytes))).is_some() {
                return Err(fault(file, "two documents have this name"));
            }
        }
        if path.exists() || files.is_empty() {
            let kept = Self::read(path)?;
            return match files.is_empty() || kept.documents == documents {
                true => Ok(kept),
                false => Err(fault(path, "this dossier has other documents")
                    .hint("a dossier is never overwritten: choose another name")),
            };
        }
        let dossier = Self { format: FORMAT.to_owned(), salt: HexText(Hex(random::<32>()?.to_vec())), documents };
        write_private(path, &dossier.bytes()).map(|()| dossier)
    }

    pub fn read(path: &Path) -> Result<Self, Failure> {
        read_json(path, "a dossier").and_then(|dossier: Self| dossier.checked().map_err(|reason| fault(path, reason)))
    }

    /// Refuses a name that would be written outside the directory that is meant.
    pub fn checked(self) -> Result<Self, String> {
        if self.format != FORMAT {
            return Err(format!("the format is {:?}, and this version reads {FORMAT:?}", self.format));
        }
        match self.documents.keys().find(|name| Path::new(name).file_name().is_none_or(|own| own != name.as_str())) {
            Some(name) => Err(format!("the document {name:?} does not have a plain file name")),
            None => Ok(self),
        }
    }

    pub fn bytes(&self) -> Vec<u8> {
        serde_json::to_vec(self).unwrap_or_default()
    }

    /// What the ledger records.
    pub fn hash(&self) -> Digest {
        let documents: Vec<_> = self.documents.iter().map(|(name, content)| (name, &content.0.0)).collect();
        hash::hash_of(Context::Name, &("customer documents", &self.salt.0.0, documents))
    }
}
