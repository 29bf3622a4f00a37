//! A key that a command signs with, wherever its secret half is.

use crate::signing::pkcs11::TokenKey;
use crate::terminal::failure::Failure;
use std::sync::Arc;
use syndic_client::signer::{SignError, Signer};
use syndic_types::hash::Digest;
use syndic_types::signature::{PublicKey, SecretKey, Signature};

#[derive(Clone)]
pub(crate) enum SigningKey {
    Memory(Arc<SecretKey>),
    /// In a hardware security module or on a smart card.
    Token(Arc<TokenKey>),
    /// On another machine: it signs a transaction file later.
    Absent(PublicKey),
}

impl SigningKey {
    pub(crate) fn public(&self) -> PublicKey {
        match self {
            Self::Memory(key) => key.public(),
            Self::Token(key) => key.public,
            Self::Absent(key) => *key,
        }
    }

    pub(crate) fn sign_bytes(&self, message: &[u8]) -> Result<Signature, SignError> {
        match self {
            Self::Memory(key) => Ok(key.sign(message)),
            Self::Token(key) => key.sign(message).map_err(|reason| SignError::Failed { key: key.public, reason }),
            Self::Absent(key) => Err(SignError::NoSigner { key: *key }),
        }
    }
}

impl From<SecretKey> for SigningKey {
    fn from(key: SecretKey) -> Self {
        Self::Memory(Arc::new(key))
    }
}

impl Signer for SigningKey {
    fn public(&self) -> PublicKey {
        Self::public(self)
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
