//! Transactions: one to 64 instructions that happen together or not at all, signed by several keys.
//!
//! - the id is the hash of the unsigned content, which names the keys that sign: nobody can change a
//!   transaction by changing its signatures;
//! - a transaction without a valid signature of each listed key is malformed.

pub use crate::ids::TransactionId;

use crate::codec::{self, Decode, DecodeError, Encode, List, Version};
use crate::genesis::ChainId;
use crate::hash::{self, Context};
use crate::instruction::Instruction;
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::signature::{self, Claim, PublicKey, SecretKey, Signature};
use crate::verified::Verified;
use std::collections::BTreeSet;

/// The most instructions of a transaction.
pub const INSTRUCTIONS_MAX: usize = 64;
/// The most keys that sign a transaction.
pub const SIGNERS_MAX: usize = 16;
/// The largest encoded signed transaction, in bytes.
pub const TRANSACTION_BYTES_MAX: usize = 64 * 1024;
/// How far ahead `valid_until` may lie, in milliseconds.
pub const VALIDITY_MILLISECONDS_MAX: u64 = 60 * 60 * 1000;

/// The unsigned content of a transaction.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Transaction {
    /// The format.
    pub version: Version<1>,
    /// The chain it is meant for.
    pub chain: ChainId,
    /// It can be executed by blocks whose time is before this, and not longer than an hour before.
    pub valid_until: Timestamp,
    /// Random bytes of the client's: two transactions with the same content otherwise differ here.
    pub reference: [u8; 16],
    /// The keys that sign, in strictly ascending order.
    pub signers: List<PublicKey, SIGNERS_MAX>,
    /// What to do.
    pub instructions: List<Instruction, INSTRUCTIONS_MAX>,
}

/// A transaction and the signature of each listed key, in the same order.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct SignedTransaction {
    /// What is signed.
    pub content: Transaction,
    /// The signatures.
    pub signatures: List<Signature, SIGNERS_MAX>,
}

/// Why a transaction is malformed, whatever the state of the ledger.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TransactionError {
    /// It does not decode.
    #[error("the transaction does not decode: {0}")]
    Decode(#[from] DecodeError),
    /// It is meant for another chain.
    #[error("the transaction is for chain {found}, this is chain {expected}")]
    WrongChain {
        /// The chain it names.
        found: ChainId,
        /// This chain.
        expected: ChainId,
    },
    /// It asks for nothing.
    #[error("the transaction has no instruction")]
    NoInstruction,
    /// Nobody signs.
    #[error("the transaction lists no signer")]
    NoSigner,
    /// The keys are not in ascending order, or one occurs twice.
    #[error("the signers are not in strictly ascending order")]
    SignersNotAscending,
    /// There is not exactly one signature per key.
    #[error("{signers} signers, but {signatures} signatures")]
    SignatureCount {
        /// Keys listed.
        signers: usize,
        /// Signatures given.
        signatures: usize,
    },
    /// A signature does not hold.
    #[error("the signature of {signer} does not hold for this content")]
    BadSignature {
        /// The key.
        signer: PublicKey,
    },
    /// An instruction belongs to a later protocol version.
    #[error("instruction {instruction} needs protocol {needed}, but protocol {in_force} is in force")]
    NotActive {
        /// Its place, from 0.
        instruction: u8,
        /// Its first version.
        needed: u32,
        /// The version in force.
        in_force: u32,
    },
}

impl Transaction {
    /// The id.
    pub fn id(&self) -> TransactionId {
        TransactionId(hash::hash_of(Context::Transaction, self))
    }

    /// Checks that every instruction is valid in a protocol version.
    ///
    /// # Errors
    /// The first one that is not.
    pub fn check_protocol(&self, in_force: u32) -> Result<(), TransactionError> {
        let versions = (0u8..).zip(self.instructions.iter().map(Instruction::since));
        match versions.into_iter().find(|(_, needed)| *needed > in_force) {
            Some((instruction, needed)) => Err(TransactionError::NotActive { instruction, needed, in_force }),
            None => Ok(()),
        }
    }

    /// Signs with all listed keys, of which `keys` must hold the secret half, in any order. A key that is
    /// missing leaves its signature out, and the transaction malformed.
    pub fn sign(self, keys: &[SecretKey]) -> SignedTransaction {
        let id = self.id();
        let signatures: Vec<Signature> = self
            .signers
            .iter()
            .filter_map(|signer| keys.iter().find(|key| key.public() == *signer))
            .map(|key| key.sign_digest(&id.0))
            .collect();
        SignedTransaction { content: self, signatures: List::try_from(signatures).unwrap_or_default() }
    }
}

/// The keys in the order that a transaction wants, each once.
pub fn signers_of(keys: &[SecretKey]) -> List<PublicKey, SIGNERS_MAX> {
    let ordered: BTreeSet<PublicKey> = keys.iter().map(SecretKey::public).collect();
    List::try_from(ordered.into_iter().take(SIGNERS_MAX).collect::<Vec<_>>()).unwrap_or_default()
}

impl SignedTransaction {
    /// Decodes one signed transaction.
    ///
    /// # Errors
    /// Bytes that are too many or not the canonical encoding of one.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        codec::decode(bytes, TRANSACTION_BYTES_MAX)
    }

    /// Checks all that does not need the signatures: chain, counts, order of the keys.
    ///
    /// # Errors
    /// The first fault, in the order of [`TransactionError`]'s variants.
    pub fn check_form(&self, chain: ChainId) -> Result<(), TransactionError> {
        let content = &self.content;
        if content.chain != chain {
            return Err(TransactionError::WrongChain { found: content.chain, expected: chain });
        }
        if content.instructions.is_empty() {
            return Err(TransactionError::NoInstruction);
        }
        if content.signers.is_empty() {
            return Err(TransactionError::NoSigner);
        }
        if !content.signers.is_sorted_by(|left, right| left < right) {
            return Err(TransactionError::SignersNotAscending);
        }
        if content.signers.len() != self.signatures.len() {
            return Err(TransactionError::SignatureCount {
                signers: content.signers.len(),
                signatures: self.signatures.len(),
            });
        }
        Ok(())
    }

    /// Checks form and every signature.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(self, chain: ChainId) -> Result<Verified<IdentifiedTransaction>, TransactionError> {
        self.check_form(chain)?;
        let id = self.content.id();
        signature::verify_each(&claims(&self, &id)).map_err(|bad| TransactionError::BadSignature {
            signer: bad
                .first()
                .and_then(|place| self.content.signers.get(*place))
                .copied()
                .unwrap_or_else(unreachable_key),
        })?;
        Ok(Verified::new(IdentifiedTransaction { id, signed: self }))
    }
}

/// Checks form and every signature of many transactions, the signatures in one bulk. The results are in the order
/// of the transactions, each as [`SignedTransaction::verify`] would give it.
pub fn verify_all(
    transactions: Vec<SignedTransaction>,
    chain: ChainId,
) -> Vec<Result<Verified<IdentifiedTransaction>, TransactionError>> {
    let ids: Vec<TransactionId> = transactions.iter().map(|signed| signed.content.id()).collect();
    let bulk: Vec<Claim<'_>> = transactions
        .iter()
        .zip(&ids)
        .filter(|(signed, _)| signed.check_form(chain).is_ok())
        .flat_map(|(signed, id)| claims(signed, id))
        .collect();
    let all_hold = signature::verify_bulk(&bulk).is_ok();
    transactions
        .into_iter()
        .zip(ids)
        .map(|(signed, id)| {
            if all_hold {
                signed.check_form(chain)?;
                return Ok(Verified::new(IdentifiedTransaction { id, signed }));
            }
            signed.verify(chain)
        })
        .collect()
}

/// `verify_each` names at least one place, and each place is a signer's.
fn unreachable_key() -> PublicKey {
    PublicKey::Ed25519([0; 32])
}

/// A signed transaction together with its id, so that the id is computed once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdentifiedTransaction {
    /// The id of the content.
    pub id: TransactionId,
    /// The transaction.
    pub signed: SignedTransaction,
}

/// What a transaction's signatures claim; form must have been checked.
pub(crate) fn claims<'a>(transaction: &SignedTransaction, id: &'a TransactionId) -> Vec<Claim<'a>> {
    let keys = transaction.content.signers.iter();
    let pairs = keys.zip(transaction.signatures.iter());
    pairs.map(|(key, signature)| Claim { key: *key, message: id.0.as_bytes(), signature: *signature }).collect()
}

#[cfg(test)]
mod tests;
