//! Signing with a key of any scheme, in memory or in a device.

use syndic_types::hash::Digest;
use syndic_types::scheme::{AnySecretKey, FullKey, FullSignature, Scheme};
use syndic_types::signature::{PublicKey, SecretKey, Signature};
use syndic_types::transaction::{SIGNERS_MAX, SignedTransaction, Transaction, TransactionError};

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
    /// The public key. For P-256 and SM2, this is the fingerprint that [`FullKey::public`] returns.
    fn public(&self) -> PublicKey;

    /// The full public key. A P-256 or SM2 signer must implement this.
    fn full_key(&self) -> Option<FullKey> {
        FullKey::try_from(self.public()).ok()
    }

    /// Signs the 32 bytes of a digest as a message, which P-256 hashes again with SHA-256 and SM2 with SM3. These two
    /// return `r` and `s`; [`FullSignature::from_der`] converts them from DER.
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

impl Signer for AnySecretKey {
    fn public(&self) -> PublicKey {
        Self::public(self)
    }

    fn full_key(&self) -> Option<FullKey> {
        Some(Self::full_key(self))
    }

    fn sign(&self, digest: &Digest) -> Result<Signature, SignError> {
        Ok(Self::sign(self, digest.as_bytes()).signature())
    }
}

/// Signs the message that `message_for` returns for the signer's scheme. A P-256 or SM2 signature is verified.
///
/// # Errors
/// The signer has no full key, did not sign, or returned an invalid signature.
pub fn sign_message(
    signer: &dyn Signer,
    message_for: impl FnOnce(Scheme) -> Digest,
) -> Result<FullSignature, SignError> {
    let key = signer.public();
    let failed = |reason: &str| SignError::Failed { key, reason: reason.to_owned() };
    let full = signer.full_key().filter(|full| full.public() == key);
    let full = full.ok_or_else(|| failed("`Signer::full_key` must return the key that has this fingerprint"))?;
    let message = message_for(full.scheme());
    let signature = FullSignature::new(full, signer.sign(&message)?);
    if key.is_fingerprint() && signature.verify(message.as_bytes()).is_err() {
        return Err(failed(
            "the signature is invalid: P-256 must hash the message with SHA-256, and SM2 with SM3 and the user id \
             1234567812345678",
        ));
    }
    Ok(signature)
}

/// One signer's signature of a transaction. The signer is not asked if the signatures of all could not fit.
pub(crate) fn sign_as(signer: &dyn Signer, transaction: &Transaction) -> Result<FullSignature, SignError> {
    let entries = transaction.signature_entries();
    if entries > SIGNERS_MAX {
        let reason = TransactionError::TooManyEntries { entries }.to_string();
        return Err(SignError::Failed { key: signer.public(), reason });
    }
    sign_message(signer, |scheme| transaction.message(scheme))
}

/// Signs a transaction with every key that it lists.
///
/// # Errors
/// A key without a signer, a signer that did not sign, or more P-256 and SM2 signers than a transaction has room for.
pub fn sign(transaction: Transaction, signers: &[&dyn Signer]) -> Result<SignedTransaction, SignError> {
    let sign_for = |key: &PublicKey| {
        let signer = signers.iter().find(|signer| signer.public() == *key);
        sign_as(*signer.ok_or(SignError::NoSigner { key: *key })?, &transaction)
    };
    let signatures = transaction.signers.iter().map(sign_for).collect::<Result<Vec<_>, _>>()?;
    #[expect(clippy::expect_used, reason = "every signer has signed, and `sign_as` has counted the entries")]
    let signed = transaction.with_signatures(&signatures).expect("the signatures are complete and fit");
    Ok(signed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::submission::build;
    use syndic_types::genesis::ChainId;
    use syndic_types::instruction::Instruction;
    use syndic_types::numbers::Timestamp;

    fn key(scheme: Scheme, seed: u8) -> AnySecretKey {
        AnySecretKey::from_bytes(scheme, &[seed; 32]).unwrap()
    }

    fn signed_by(signers: &[&dyn Signer]) -> Result<SignedTransaction, SignError> {
        let keys: Vec<PublicKey> = signers.iter().map(|signer| signer.public()).collect();
        let instructions = vec![Instruction::Unjail { by: "AB".parse().unwrap() }];
        sign(build(ChainId(Digest::ZERO), instructions, &keys, [7; 16], Timestamp::new(1)).unwrap(), signers)
    }

    /// Names one key, and signs with another.
    struct Device {
        public: PublicKey,
        full: Option<FullKey>,
        secret: AnySecretKey,
    }

    impl Signer for Device {
        fn public(&self) -> PublicKey {
            self.public
        }

        fn full_key(&self) -> Option<FullKey> {
            self.full
        }

        fn sign(&self, digest: &Digest) -> Result<Signature, SignError> {
            Signer::sign(&self.secret, digest)
        }
    }

    #[test]
    fn keys_of_every_scheme_sign_one_transaction() {
        let signed =
            signed_by(&[&key(Scheme::Sm2, 1), &SecretKey::from_seed(&[1; 32]), &key(Scheme::P256, 1)]).unwrap();
        assert_eq!(signed.signatures.len(), 5);
        for signature in signed.full_signatures().unwrap() {
            signature.verify(signed.content.message(signature.key().scheme()).as_bytes()).unwrap();
        }
    }

    #[test]
    fn a_signer_with_a_missing_or_wrong_key_is_an_error() {
        let (named, other) = (key(Scheme::P256, 1), key(Scheme::P256, 2));
        for (full, expected) in [
            (None, "`Signer::full_key`"),
            (Some(other.full_key()), "`Signer::full_key`"),
            (Some(named.full_key()), "the signature is invalid"),
        ] {
            let error = signed_by(&[&Device { public: named.public(), full, secret: other.clone() }]).unwrap_err();
            assert!(error.to_string().contains(expected), "{error}");
        }
    }

    #[test]
    fn a_transaction_has_room_for_eight_p256_signers() {
        let keys: Vec<AnySecretKey> = (1..=9).map(|seed| key(Scheme::P256, seed)).collect();
        let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
        assert_eq!(signed_by(&signers[..8]).unwrap().signatures.len(), SIGNERS_MAX);
        assert!(signed_by(&signers).unwrap_err().to_string().contains("use fewer signers"));
    }
}
