//! `syndic keys`: make and look at key files.

use crate::context::GlobalArguments;
use crate::failure::Failure;
use crate::key_file::{self, KeyFile, Protection};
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
        Keys::New { out, unprotected } => {
            let protection = if *unprotected { Protection::None } else { Protection::Passphrase };
            let file = key_file::create(out, protection)?;
            if *unprotected {
                key_file::note_unprotected(1);
            }
            (out, file)
        }
        Keys::Show { file } => (file, KeyFile::read(file)?),
    };
    let is_protected = file.protection == Protection::Passphrase;
    let report = Report { public: file.public.to_string(), file: path, is_protected };
    global.answer(&report, || file.public.to_string());
    Ok(())
}
