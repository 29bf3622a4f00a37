//! `syndic keys`: make and look at key files.

use crate::context::GlobalArguments;
use crate::signing::key_file::{self, KeyFile, Protection};
use crate::signing::pkcs11::{Token, Uri};
use crate::terminal::failure::Failure;
use clap::Subcommand;
use serde::Serialize;
use std::path::{Path, PathBuf};

/// Create and inspect key files.
#[derive(Debug, Subcommand)]
pub(crate) enum Keys {
    /// Generate a new key
    New {
        /// Key file to write; an existing file is never overwritten
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
        /// Store the key without a passphrase (for test networks only)
        #[arg(long)]
        unprotected: bool,
        /// Generate the key inside a PKCS#11 token, such as an HSM: pkcs11:token=LABEL;object=LABEL?module-path=LIBRARY.
        /// The key file then only says where the key is
        #[arg(long, value_name = "URI", conflicts_with = "unprotected")]
        pkcs11: Option<Uri>,
    },
    /// Write a key file for an Ed25519 key that already exists in a PKCS#11 token
    Import {
        /// Where the key is: pkcs11:token=LABEL;object=LABEL?module-path=LIBRARY
        #[arg(long, value_name = "URI")]
        pkcs11: Uri,
        /// Key file to write; an existing file is never overwritten
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Print the public key of a key file
    Show {
        /// Key file
        file: PathBuf,
    },
}

#[derive(Serialize)]
struct Report<'a> {
    public: String,
    file: &'a Path,
    is_protected: bool,
}

pub(crate) fn run(global: &GlobalArguments, keys: &Keys) -> Result<(), Failure> {
    let (path, file) = match keys {
        Keys::New { out, pkcs11: Some(uri), .. } => (out, key_file::create_for_token(out, uri, Token::generate)?),
        Keys::Import { out, pkcs11 } => (out, key_file::create_for_token(out, pkcs11, Token::key)?),
        Keys::New { out, unprotected, pkcs11: None } => {
            let file = key_file::create(out, !unprotected)?;
            if *unprotected {
                key_file::note_unprotected(1);
            }
            (out, file)
        }
        Keys::Show { file } => (file, KeyFile::read(file)?),
    };
    let is_protected = file.protection != Protection::None;
    let report = Report { public: file.public.to_string(), file: path, is_protected };
    global.answer(&report, || file.public.to_string());
    Ok(())
}
