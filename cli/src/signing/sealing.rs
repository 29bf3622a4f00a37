//! Sealing keys from key files.
//!
//! A sealing key is derived from an ordinary key file, so passphrases and hardware tokens protect it too.

use crate::signing::key_file;
use std::path::Path;
use std::path::PathBuf;
use syndic_back_office::failure::Failure;
use syndic_client::sealing::{DERIVATION, Opener};
use syndic_types::signature::Signature;

/// The sealing key of a key file.
pub(crate) fn load_opener(path: &Path) -> Result<Opener, Failure> {
    let key = key_file::load_all(&[path])?.pop().ok_or_else(|| Failure::usage("no key file was given"))?;
    let Signature::Ed25519(material) = key.derive(DERIVATION)?;
    Ok(Opener::derive(&material))
}

pub(crate) fn load_keys(files: &[PathBuf]) -> Result<Vec<Opener>, Failure> {
    files.iter().map(|file| load_opener(file)).collect()
}
