//! A key that a command signs with, wherever its secret half is.
//!
//! No secret is derived from a P-256 or SM2 signature, because devices make a different one each time.

use crate::signing::command::SigningCommand;
use crate::signing::encodings::verified_signature;
use crate::signing::pkcs11::TokenKey;
use crate::terminal::failure::Failure;
use std::path::PathBuf;
use std::sync::Arc;
use syndic_client::signer::{SignError, Signer};
use syndic_types::hash::Digest;
use syndic_types::scheme::{AnySecretKey, FullKey};
use syndic_types::signature::{PublicKey, SecretKey, Signature};

#[derive(Clone)]
pub(crate) enum SigningKey {
    Present(Arc<PresentKey>),
    /// On another machine: it signs a transaction file later.
    Absent(PublicKey),
}

/// A key that can sign here.
pub(crate) struct PresentKey {
    full: FullKey,
    /// Its name on the ledger, which costs a hash and more to compute.
    public: PublicKey,
    store: KeyStore,
    derivation: Option<Derivation>,
}

/// Where a secret key is.
pub(crate) enum KeyStore {
    Memory(Box<AnySecretKey>),
    /// In a hardware security module or on a smart card.
    Token(TokenKey),
    /// Behind a command, which runs in a directory.
    Command(SigningCommand, PathBuf),
}

/// Returns a key file's derivation secret. It is called only when needed, because it may ask for a passphrase.
pub(crate) type Derivation = Box<dyn Fn() -> Result<[u8; 32], Failure> + Send + Sync>;

impl KeyStore {
    /// Signs a message. A signature from outside this program is verified.
    pub(crate) fn sign(&self, key: FullKey, message: &[u8]) -> Result<Signature, String> {
        match self {
            Self::Memory(secret) => Ok(AnySecretKey::sign(secret, message).signature()),
            Self::Token(token) => token.sign(message),
            Self::Command(command, directory) => verified_signature(key, message, &command.run(directory, message)?)
                .map_err(|fault| format!("the signing command wrote {fault}")),
        }
    }
}

impl SigningKey {
    pub(crate) fn new(full: FullKey, store: KeyStore, derivation: Option<Derivation>) -> Self {
        Self::Present(Arc::new(PresentKey { full, public: full.public(), store, derivation }))
    }

    pub(crate) fn public(&self) -> PublicKey {
        match self {
            Self::Present(key) => key.public,
            Self::Absent(key) => *key,
        }
    }

    fn sign_bytes(&self, message: &[u8]) -> Result<Signature, SignError> {
        match self {
            Self::Present(key) => {
                key.store.sign(key.full, message).map_err(|reason| SignError::Failed { key: key.public, reason })
            }
            Self::Absent(key) => Err(SignError::NoSigner { key: *key }),
        }
    }

    /// Secret material that is always the same for a text: its Ed25519 signature, by the derivation secret if the key
    /// file has one.
    pub(crate) fn derive(&self, text: &[u8]) -> Result<Signature, Failure> {
        let derivation = match self {
            Self::Present(key) => key.derivation.as_ref(),
            Self::Absent(_) => None,
        };
        match derivation {
            Some(seed) => Ok(SecretKey::from_seed(&seed()?).sign(text)),
            None if self.public().is_fingerprint() => {
                Err(Failure::usage(format!("the key {} has no derivation secret", self.public())))
            }
            None => self.sign_bytes(text).map_err(Failure::usage),
        }
    }
}

impl From<SecretKey> for SigningKey {
    fn from(key: SecretKey) -> Self {
        let key = AnySecretKey::from(key);
        Self::new(key.full_key(), KeyStore::Memory(Box::new(key)), None)
    }
}

impl Signer for SigningKey {
    fn public(&self) -> PublicKey {
        Self::public(self)
    }

    fn full_key(&self) -> Option<FullKey> {
        match self {
            Self::Present(key) => Some(key.full),
            Self::Absent(key) => FullKey::try_from(*key).ok(),
        }
    }

    fn sign(&self, digest: &Digest) -> Result<Signature, SignError> {
        self.sign_bytes(digest.as_bytes())
    }
}

/// Random bytes of the operating system.
pub(crate) fn random<const N: usize>() -> Result<[u8; N], Failure> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes)
        .map_err(|error| Failure::usage(format!("cannot get random bytes from the operating system: {error}")))?;
    Ok(bytes)
}
