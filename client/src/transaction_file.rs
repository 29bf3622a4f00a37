//! A transaction on its way to its signers, who may be on other machines and offline.
//!
//! - the file holds the encoded transaction, so whoever signs decodes what is signed, and trusts no description of it;
//! - every signature in a file is verified when it is read.

use crate::signer::{SignError, Signer, sign_as};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use syndic_api_schema::transaction::KeySignature;
use syndic_types::asset::{AssetCode, DECIMALS_MAX};
use syndic_types::codec;
use syndic_types::scheme::FullSignature;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{SignedTransaction, TRANSACTION_BYTES_MAX, Transaction};

const FORMAT: &str = "syndic transaction 1";
/// The longest file, in bytes.
pub const TRANSACTION_FILE_BYTES_MAX: usize = 8 * TRANSACTION_BYTES_MAX;

/// A transaction with the signatures that it has so far.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TransactionFile {
    content: Transaction,
    /// The decimals of its assets, as its author states them. They are not signed.
    pub decimals: BTreeMap<AssetCode, u8>,
    signatures: BTreeMap<PublicKey, FullSignature>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    format: String,
    content: String,
    decimals: BTreeMap<String, u8>,
    signatures: Vec<KeySignature>,
}

/// Why a file can't be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TransactionFileError {
    /// It is none, or is damaged.
    #[error("not a transaction file: {0}")]
    Malformed(String),
    /// A signature is not of this transaction.
    #[error("the signature of {0} is invalid: the file was changed after it was signed")]
    Signature(PublicKey),
    /// Two files are of different transactions.
    #[error(
        "the files hold different transactions or state different decimals, so their signatures cannot be combined"
    )]
    Different,
}

impl TransactionFile {
    /// One without signatures.
    pub const fn new(content: Transaction, decimals: BTreeMap<AssetCode, u8>) -> Self {
        Self { content, decimals, signatures: BTreeMap::new() }
    }

    /// The transaction.
    pub const fn content(&self) -> &Transaction {
        &self.content
    }

    /// Reads the bytes of a file.
    ///
    /// # Errors
    /// It is none, or a signature is invalid.
    pub fn parse(bytes: &[u8]) -> Result<Self, TransactionFileError> {
        fn malformed(reason: impl ToString) -> TransactionFileError {
            TransactionFileError::Malformed(reason.to_string())
        }
        if bytes.len() > TRANSACTION_FILE_BYTES_MAX {
            return Err(malformed(format!("it has more than {TRANSACTION_FILE_BYTES_MAX} bytes")));
        }
        let written: Written =
            serde_json::from_slice(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes)).map_err(malformed)?;
        if written.format != FORMAT {
            return Err(malformed(format!("its format is {:?}, but this release reads {FORMAT:?}", written.format)));
        }
        let encoded = hex::decode(&written.content).map_err(malformed)?;
        let mut file = Self::new(codec::decode(&encoded, TRANSACTION_BYTES_MAX).map_err(malformed)?, BTreeMap::new());
        for (asset, decimals) in written.decimals {
            if decimals > DECIMALS_MAX {
                return Err(malformed(format!("an asset has at most {DECIMALS_MAX} decimals")));
            }
            file.decimals.insert(asset.parse().map_err(malformed)?, decimals);
        }
        for KeySignature { key, signature } in written.signatures {
            let signature = FullSignature::parse(&key, &signature).map_err(malformed)?;
            let (key, message) = (signature.key().public(), file.content.message(signature.key().scheme()));
            if !file.content.signers.contains(&key) || signature.verify(message.as_bytes()).is_err() {
                return Err(TransactionFileError::Signature(key));
            }
            file.signatures.insert(key, signature);
        }
        Ok(file)
    }

    /// The text of the file.
    pub fn to_text(&self) -> String {
        let signature = |signature: &FullSignature| KeySignature {
            key: signature.key().to_string(),
            signature: signature.to_string(),
        };
        let written = Written {
            format: FORMAT.to_owned(),
            content: hex::encode(codec::encode(&self.content)),
            decimals: self.decimals.iter().map(|(asset, decimals)| (asset.to_string(), *decimals)).collect(),
            signatures: self.signatures.values().map(signature).collect(),
        };
        serde_json::to_string_pretty(&written).unwrap_or_default() + "\n"
    }

    /// Adds a signature.
    ///
    /// # Errors
    /// The transaction does not list the key, or the signer does not sign.
    pub fn sign(&mut self, signer: &dyn Signer) -> Result<(), SignError> {
        let key = signer.public();
        if !self.content.signers.contains(&key) {
            return Err(SignError::Failed { key, reason: "the transaction does not list it as a signer".to_owned() });
        }
        self.signatures.insert(key, sign_as(signer, &self.content)?);
        Ok(())
    }

    /// Adds the signatures of another copy.
    ///
    /// # Errors
    /// It is of another transaction.
    pub fn combine(&mut self, other: Self) -> Result<(), TransactionFileError> {
        if (&other.content, &other.decimals) != (&self.content, &self.decimals) {
            return Err(TransactionFileError::Different);
        }
        self.signatures.extend(other.signatures);
        Ok(())
    }

    /// The keys that have not signed yet.
    pub fn missing(&self) -> Vec<PublicKey> {
        self.content.signers.iter().filter(|key| !self.signatures.contains_key(key)).copied().collect()
    }

    /// The transaction to submit, once all have signed.
    pub fn signed(&self) -> Option<SignedTransaction> {
        let signatures: Vec<FullSignature> = self.signatures.values().copied().collect();
        self.content.clone().with_signatures(&signatures).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::submission::build;
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::instruction::Instruction;
    use syndic_types::numbers::Timestamp;
    use syndic_types::scheme::{AnySecretKey, Scheme};

    #[test]
    fn copies_that_were_signed_apart_combine_and_a_changed_one_is_refused() {
        Scheme::ALL.iter().copied().for_each(check_copies);
    }

    /// The first signer has an Ed25519 key, and the second a key of this scheme.
    fn check_copies(scheme: Scheme) {
        let keys = [(Scheme::Ed25519, 1), (scheme, 2), (scheme, 3)]
            .map(|(scheme, seed)| AnySecretKey::from_bytes(scheme, &[seed; 32]).unwrap());
        let file = |reference| {
            let instruction = Instruction::Unjail { by: "AB".parse().unwrap() };
            let signers = [keys[0].public(), keys[1].public()];
            let content = build(ChainId(Digest::ZERO), vec![instruction], &signers, [reference; 16], Timestamp::new(1));
            TransactionFile::new(content.unwrap(), BTreeMap::from([("EUR".parse().unwrap(), 2)]))
        };
        let [mut first, mut second] = [file(7), file(7)];
        first.sign(&keys[0]).unwrap();
        second.sign(&keys[1]).unwrap();
        assert!(first.sign(&keys[2]).is_err() && first.signed().is_none());
        assert_eq!(first.missing(), [keys[1].public()]);
        assert_eq!(first.combine(file(8)), Err(TransactionFileError::Different));

        let changed = second.to_text().replace(&"07".repeat(16), &"08".repeat(16));
        assert_eq!(TransactionFile::parse(changed.as_bytes()), Err(TransactionFileError::Signature(keys[1].public())));
        let saved = format!("\u{feff}{}", second.to_text().replace('\n', "\r\n"));
        first.combine(TransactionFile::parse(saved.as_bytes()).unwrap()).unwrap();
        assert_eq!(first.signed().unwrap(), crate::signer::sign(file(7).content, &[&keys[0], &keys[1]]).unwrap());
    }
}
