//! `syndic keys`: make and look at key files.

use crate::context::GlobalArguments;
use crate::signing::command::{SigningCommand, TIMEOUT_SECONDS_MAX};
use crate::signing::encodings;
use crate::signing::key_file::{self, KeyFile, Protection};
use crate::signing::pkcs11::Uri;
use crate::terminal::output;
use clap::Subcommand;
use serde::Serialize;
use std::path::{Path, PathBuf};
use syndic_back_office::failure::Failure;
use syndic_back_office::reading;
use syndic_types::scheme::{FullKey, Scheme};

/// Create and inspect key files.
#[derive(Debug, Subcommand)]
pub(crate) enum Keys {
    /// Generate a new key
    New {
        /// Key file to write; an existing file is never overwritten
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
        /// Signature scheme: ed25519, p256 or sm2. The last two need protocol 4
        #[arg(long, value_name = "SCHEME", default_value = "ed25519")]
        scheme: Scheme,
        /// Store the key without a passphrase (for test networks only)
        #[arg(long)]
        unprotected: bool,
        /// Generate the key inside a PKCS#11 token, such as an HSM: pkcs11:token=LABEL;object=LABEL?module-path=LIBRARY.
        /// The key file then says where the key is
        #[arg(long, value_name = "URI", conflicts_with = "unprotected")]
        pkcs11: Option<Uri>,
        /// For a P-256 key in a token: encrypt the file's derivation secret with a passphrase. Gift links, voucher codes,
        /// sealed bids and sealing keys are derived from this secret
        #[arg(long, requires = "pkcs11", conflicts_with = "unprotected")]
        encrypt_derivation: bool,
    },
    /// Write a key file for a key that exists in a PKCS#11 token, or behind an external signing command
    Import {
        /// Where the key is: pkcs11:token=LABEL;object=LABEL?module-path=LIBRARY
        #[arg(long, value_name = "URI", required_unless_present = "public", conflicts_with_all = ["public", "program"])]
        pkcs11: Option<Uri>,
        /// The signing command's public key: a PEM or DER file, or a text such as `sm2:HEX`
        #[arg(long, value_name = "KEY", requires = "program")]
        public: Option<PathBuf>,
        /// Key file to write; an existing file is never overwritten
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
        /// Seconds that the signing command may take for each signature
        #[arg(long, value_name = "SECONDS", default_value_t = 30)]
        #[arg(value_parser = clap::value_parser!(u64).range(1..=TIMEOUT_SECONDS_MAX))]
        command_timeout: u64,
        /// Encrypt the file's derivation secret with a passphrase. Gift links, voucher codes, sealed bids and sealing
        /// keys are derived from this secret. An Ed25519 key in a token has none
        #[arg(long)]
        encrypt_derivation: bool,
        /// The signing command and its arguments. It runs without a shell in the key file's directory, reads 32 bytes
        /// from standard input, and writes their signature to standard output
        #[arg(last = true, value_name = "COMMAND")]
        program: Vec<String>,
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
    scheme: &'static str,
    /// The name of a P-256 or SM2 key on the ledger.
    #[serde(skip_serializing_if = "Option::is_none")]
    fingerprint: Option<String>,
    file: &'a Path,
    is_protected: bool,
}

pub(crate) fn run(global: &GlobalArguments, keys: &Keys) -> Result<(), Failure> {
    let (path, file) = match keys {
        Keys::New { out, scheme, pkcs11: Some(uri), encrypt_derivation, .. } => {
            (out, key_file::create_for_token(out, uri, Some(*scheme), *encrypt_derivation)?)
        }
        Keys::New { out, scheme, unprotected, pkcs11: None, .. } => {
            let file = key_file::create(out, *scheme, !unprotected)?;
            if *unprotected {
                key_file::note_unprotected(1);
            }
            (out, file)
        }
        Keys::Import { out, pkcs11: Some(uri), encrypt_derivation, .. } => {
            (out, key_file::create_for_token(out, uri, None, *encrypt_derivation)?)
        }
        Keys::Import { out, pkcs11: None, public, command_timeout, encrypt_derivation, program } => {
            let public = public.as_deref().ok_or_else(|| Failure::usage("give --pkcs11, or --public and a command"))?;
            let command = SigningCommand { command: program.clone(), timeout_seconds: *command_timeout };
            (out, key_file::create_for_command(out, full_key(public)?, &command, *encrypt_derivation)?)
        }
        Keys::Show { file } => (file, KeyFile::read(file)?),
    };
    if file.has_derivation_line() && !matches!(keys, Keys::Show { .. }) {
        output::note(format_args!(
            "note:  back up {} and keep it private: gift links, voucher codes, sealed bids and sealing keys are derived \
             from a secret in it",
            path.display()
        ));
    }
    let (scheme, on_ledger) = (file.public.scheme(), file.public.public());
    let fingerprint = on_ledger.is_fingerprint().then(|| on_ledger.to_string());
    if let Some(fingerprint) = &fingerprint {
        output::note(format_args!("note:  the ledger shows this {} key as {fingerprint}", scheme.title()));
    }
    let is_protected = file.protection != Protection::None;
    let public = file.public.to_string();
    let report = Report { public, scheme: scheme.name(), fingerprint, file: path, is_protected };
    global.answer(&report, || file.public.to_string());
    Ok(())
}

/// Reads `--public`.
fn full_key(given: &Path) -> Result<FullKey, Failure> {
    let fault = |reason: &dyn std::fmt::Display| Failure::usage(format!("--public {}: {reason}", given.display()));
    if let Some(text) = key_file::written_out(given) {
        return text.parse::<FullKey>().map_err(|error| fault(&error));
    }
    let bytes = reading::bytes(given, reading::SMALL_BYTES_MAX).map_err(|error| fault(&error))?;
    encodings::public_key(&bytes)
        .map_err(|error| fault(&error).hint("`openssl pkey -in PRIVATE.pem -pubout` prints a key's public half"))
}
