//! A key that a command signs with, wherever its secret half is.
//!
//! No secret is derived from a P-256 or SM2 signature, because devices make a different one each time.

use crate::failure::Failure;
use std::sync::Arc;
use syndic_client::routing::PayerSecret;
use syndic_client::signer::{SignError, Signer};
use syndic_types::hash::Digest;
use syndic_types::scheme::{AnySecretKey, FullKey};
use syndic_types::signature::{PublicKey, SecretKey, Signature};

#[derive(Clone)]
pub enum SigningKey {
    Present(Arc<PresentKey>),
    /// On another machine: it signs a transaction file later.
    Absent(PublicKey),
}

/// A key that can sign here.
pub struct PresentKey {
    full: FullKey,
    /// Its name on the ledger, which costs a hash and more to compute.
    public: PublicKey,
    sign: Sign,
    derivation: Option<Derivation>,
}

/// Signs a message with the secret half, or says why it cannot.
pub type Sign = Box<dyn Fn(&[u8]) -> Result<Signature, String> + Send + Sync>;

/// Returns a key file's derivation secret. It is called only when needed, because it may ask for a passphrase.
pub type Derivation = Box<dyn Fn() -> Result<[u8; 32], Failure> + Send + Sync>;

impl SigningKey {
    pub fn new(full: FullKey, sign: Sign, derivation: Option<Derivation>) -> Self {
        Self::Present(Arc::new(PresentKey { full, public: full.public(), sign, derivation }))
    }

    pub fn public(&self) -> PublicKey {
        match self {
            Self::Present(key) => key.public,
            Self::Absent(key) => *key,
        }
    }

    fn sign_bytes(&self, message: &[u8]) -> Result<Signature, SignError> {
        match self {
            Self::Present(key) => (key.sign)(message).map_err(|reason| SignError::Failed { key: key.public, reason }),
            Self::Absent(key) => Err(SignError::NoSigner { key: *key }),
        }
    }

    /// Secret material that is always the same for a text: its Ed25519 signature, by the derivation secret if the key
    /// file has one.
    pub fn derive(&self, text: &[u8]) -> Result<Signature, Failure> {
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
        Self::new(key.full_key(), Box::new(move |message| Ok(AnySecretKey::sign(&key, message).signature())), None)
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
pub fn random<const N: usize>() -> Result<[u8; N], Failure> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes)
        .map_err(|error| Failure::usage(format!("cannot get random bytes from the operating system: {error}")))?;
    Ok(bytes)
}

/// The secret with which some signers seal deposits, whatever their order.
pub fn secret_of(keys: &[SigningKey]) -> Result<Option<PayerSecret>, Failure> {
    let key = keys.iter().min_by_key(|key| (key.public().is_fingerprint(), key.public()));
    key.map(|key| Ok(PayerSecret::of(&key.derive(PayerSecret::challenge().as_bytes())?))).transpose()
}
