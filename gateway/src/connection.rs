//! Credentials from files, and clients of a network's nodes.

use crate::fault::Fault;
use age::secrecy::SecretString;
use icu_normalizer::ComposingNormalizerBorrowed;
use std::path::{Path, PathBuf};
use syndic_client::client::{Client, ClientOptions};
use syndic_client::sealing::Opener;
use syndic_types::scheme::{AnySecretKey, FullKey, Scheme};
use syndic_types::signature::SecretKey;

/// Names the file that holds the passphrase of protected key files.
const PASSPHRASE_FILE: &str = "SYNDIC_PASSPHRASE_FILE";
/// The highest scrypt work factor that `syndic` accepts.
const WORK_FACTOR_MAX: u8 = 22;

/// The nodes of one network, and the credentials for them.
#[derive(Debug, Clone, Default)]
pub struct NodeAccess {
    /// The URLs.
    pub nodes: Vec<String>,
    /// A file with a bearer token.
    pub token_file: Option<PathBuf>,
    /// A PEM file with the CA certificates to trust instead of the system's.
    pub ca: Option<PathBuf>,
    /// A PEM file with a client certificate and its key.
    pub client_certificate: Option<PathBuf>,
}

impl NodeAccess {
    /// A client that fails over among the nodes. It makes no request yet.
    ///
    /// # Errors
    /// A URL is invalid, or a file is unusable.
    pub fn client(&self) -> Result<Client, Fault> {
        if self.nodes.is_empty() {
            return Err(Fault::stopped("`nodes` must list the URL of at least one node"));
        }
        let mut options = ClientOptions::default();
        if let Some(path) = &self.token_file {
            let token = read_text(path)?;
            for node in &self.nodes {
                options =
                    options.token(node, &token).map_err(|error| Fault::stopped(format!("token_file: {error}")))?;
            }
        }
        if let Some(path) = &self.ca {
            options = options.ca(read_text(path)?.into_bytes());
        }
        if let Some(path) = &self.client_certificate {
            options = options.client_certificate(read_text(path)?.into_bytes());
        }
        Client::with_options(&self.nodes, options).map_err(|error| Fault::stopped(format!("nodes: {error}")))
    }
}

/// The text of a file, without a byte order mark or surrounding white space.
///
/// # Errors
/// The file cannot be read.
pub fn read_text(path: &Path) -> Result<String, Fault> {
    Ok(read_untrimmed(path)?.trim().to_owned())
}

fn read_untrimmed(path: &Path) -> Result<String, Fault> {
    let text = std::fs::read_to_string(path);
    let text = text.map_err(|error| Fault::stopped(format!("cannot read {}: {error}", path.display())))?;
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}

/// The signing key of a key file of `syndic keys new`. `SYNDIC_PASSPHRASE_FILE` names the passphrase of a protected one.
///
/// # Errors
/// The file is unreadable or damaged, the passphrase is missing or wrong, or the key is kept in a device.
pub fn read_key(path: &Path) -> Result<AnySecretKey, Fault> {
    read_secrets(path).map(|(key, _)| key)
}

/// The sealing key of a key file, as `syndic sealing-key publish` derives it.
///
/// # Errors
/// As for [`read_key`].
pub fn read_sealing_key(path: &Path) -> Result<Opener, Fault> {
    read_secrets(path).map(|(_, derivation)| Opener::of(&SecretKey::from_seed(&derivation)))
}

fn read_secrets(path: &Path) -> Result<(AnySecretKey, [u8; 32]), Fault> {
    let passphrase = || {
        let path = std::env::var_os(PASSPHRASE_FILE);
        let path =
            path.ok_or_else(|| format!("it is protected: set {PASSPHRASE_FILE} to a file with the passphrase"))?;
        let text = read_untrimmed(Path::new(&path)).map_err(|fault| fault.to_string())?;
        Ok(text.trim_end_matches(['\r', '\n']).to_owned())
    };
    let secrets = parse_key_file(&read_text(path)?, passphrase);
    secrets.map_err(|reason| Fault::stopped(format!("key file {}: {reason}", path.display())))
}

/// The key, and the Ed25519 seed from which its sealing key is derived.
fn parse_key_file(
    text: &str,
    passphrase: impl FnOnce() -> Result<String, String>,
) -> Result<(AnySecretKey, [u8; 32]), String> {
    let field = |name: &str| {
        let value = text.lines().find_map(|line| line.strip_prefix(name));
        value.map(str::trim).ok_or_else(|| format!("not a key file: no line starts with {name:?}"))
    };
    field("syndic key 1")?;
    let public = field("public: ")?.parse::<FullKey>().map_err(|error| format!("invalid public key: {error}"))?;
    let protection = field("protection: ")?;
    if !protection.starts_with("none") && !protection.starts_with("passphrase") {
        return Err("the gateway needs a key that is kept in its file; use a restricted key".to_owned());
    }
    let damaged = || "the secret key is damaged".to_owned();
    let mut bytes = hex::decode(field("secret: ")?).map_err(|_| damaged())?;
    if protection.starts_with("passphrase") {
        let passphrase = ComposingNormalizerBorrowed::new_nfkc().normalize(&passphrase()?).into_owned();
        let mut identity = age::scrypt::Identity::new(SecretString::from(passphrase));
        identity.set_max_work_factor(WORK_FACTOR_MAX);
        bytes = age::decrypt(&identity, &bytes).map_err(|_| "wrong passphrase, or the file is damaged".to_owned())?;
    }
    let (secret, rest) = bytes.split_first_chunk::<32>().ok_or_else(damaged)?;
    let derivation =
        if public.scheme() == Scheme::Ed25519 { *secret } else { <[u8; 32]>::try_from(rest).map_err(|_| damaged())? };
    let key = AnySecretKey::from_bytes(public.scheme(), secret).map_err(|_| damaged())?;
    if key.full_key() == public { Ok((key, derivation)) } else { Err(damaged()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(scheme: Scheme, protection: &str, secret: &[u8]) -> String {
        let public = AnySecretKey::from_bytes(scheme, &[7; 32]).unwrap().full_key();
        format!("syndic key 1\npublic: {public}\nprotection: {protection}\nsecret: {}\n", hex::encode(secret))
    }

    fn derivation(text: &str, passphrase: &str) -> Result<[u8; 32], String> {
        parse_key_file(text, || Ok(passphrase.to_owned())).map(|(_, derivation)| derivation)
    }

    #[test]
    fn a_key_file_opens_only_intact_and_with_its_passphrase() {
        assert_eq!(derivation(&file(Scheme::Ed25519, "none", &[7; 32]), ""), Ok([7; 32]));
        assert_eq!(derivation(&file(Scheme::P256, "none", &[[7u8; 32], [8; 32]].concat()), ""), Ok([8; 32]));
        let mut recipient = age::scrypt::Recipient::new(SecretString::from("caf\u{e9}".to_owned()));
        recipient.set_work_factor(2);
        let protected = file(Scheme::Ed25519, "passphrase (age, scrypt)", &age::encrypt(&recipient, &[7; 32]).unwrap());
        assert_eq!(derivation(&protected, "cafe\u{301}"), Ok([7; 32]));
        for (text, expected) in [
            (protected, "wrong passphrase"),
            (file(Scheme::Ed25519, "none", &[8; 32]), "damaged"),
            (file(Scheme::P256, "none", &[7; 32]), "damaged"),
            (file(Scheme::Ed25519, "pkcs11", &[]), "kept in its file"),
            ("a token".to_owned(), "not a key file"),
        ] {
            let error = derivation(&text, "cafe").unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}
