//! Whoever signs for a key: a key in memory now, a device later.

use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::signature::{PublicKey, SecretKey, Signature};
use syndic_types::transaction::{SignedTransaction, Transaction};

/// Why a transaction could not be signed.
#[derive(Debug, thiserror::Error)]
pub enum SignError {
    /// A listed key has no signer here.
    #[error("no signer for key {key}: provide its key file too")]
    NoSigner {
        /// The key.
        key: PublicKey,
    },
    /// The signer did not sign.
    #[error("signing with key {key} failed: {reason}")]
    Failed {
        /// The key.
        key: PublicKey,
        /// What it said.
        reason: String,
    },
}

/// Signs for one key.
pub trait Signer: Send + Sync {
    /// The public key.
    fn public(&self) -> PublicKey;

    /// Signs a digest.
    ///
    /// # Errors
    /// The device is gone, or its holder declined.
    fn sign(&self, digest: &Digest) -> Result<Signature, SignError>;
}

impl Signer for SecretKey {
    fn public(&self) -> PublicKey {
        Self::public(self)
    }

    fn sign(&self, digest: &Digest) -> Result<Signature, SignError> {
        Ok(self.sign_digest(digest))
    }
}

/// Signs a transaction with every key that it lists.
///
/// # Errors
/// A key without a signer, or a signer that did not sign.
pub fn sign(transaction: Transaction, signers: &[&dyn Signer]) -> Result<SignedTransaction, SignError> {
    let id = transaction.id();
    let sign_for = |key: &PublicKey| {
        let signer = signers.iter().find(|signer| signer.public() == *key);
        signer.ok_or(SignError::NoSigner { key: *key })?.sign(&id.0)
    };
    let signatures = transaction.signers.iter().map(sign_for).collect::<Result<Vec<_>, _>>()?;
    // As many as there are signers, of which there are at most as many.
    Ok(SignedTransaction { content: transaction, signatures: List::try_from(signatures).unwrap_or_default() })
}
