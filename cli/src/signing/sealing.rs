//! Sealing keys from key files.
//!
//! A sealing key is derived from an ordinary key file, so passphrases and hardware tokens protect it too.

use crate::signing::key_file;
use std::path::Path;
use std::path::PathBuf;
use syndic_back_office::failure::Failure;
use syndic_back_office::signing_key::SigningKey;
use syndic_client::sealing::{DERIVATION, Opener};
use syndic_types::signature::Signature;

/// The sealing key of a key file.
pub(crate) fn load_opener(path: &Path) -> Result<Opener, Failure> {
    opener_of(&key_file::load_all(&[path])?.pop().ok_or_else(|| Failure::usage("no key file was given"))?)
}

/// The sealing key of each file. A file also counts as an account's key, to which the account's direct credits are
/// sealed.
pub(crate) fn load_keys(files: &[PathBuf]) -> Result<Vec<Opener>, Failure> {
    let (mut openers, mut unprotected) = (Vec::new(), 0);
    for file in files {
        let (key, secret) = key_file::load_with_secret(file, &mut unprotected)?;
        openers.push(opener_of(&key)?);
        openers.extend(secret.as_ref().map(Opener::of_account_key));
    }
    key_file::note_unprotected(unprotected);
    Ok(openers)
}

fn opener_of(key: &SigningKey) -> Result<Opener, Failure> {
    let Signature::Ed25519(material) = key.derive(DERIVATION)?;
    Ok(Opener::derive(&material))
}
