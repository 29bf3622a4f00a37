//! Transactions: one to 64 instructions that happen together or not at all, signed by several keys.
//!
//! - the id is the hash of the unsigned content, which names the keys that sign: nobody can change a
//!   transaction by changing its signatures;
//! - a transaction without a valid signature of each listed key is malformed;
//! - the signatures are followed by a key entry for each signer that is a P-256 or SM2 fingerprint.

pub use crate::ids::TransactionId;

use crate::codec::{self, Decode, DecodeError, Encode, List, Version};
use crate::genesis::ChainId;
use crate::hash::{self, Context, Digest};
use crate::instruction::Instruction;
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::signature::scheme::{FullKey, FullSignature, Scheme};
use crate::signature::{self, Claim, PublicKey, SecretKey, Signature};
use crate::verified::Verified;
use std::collections::{BTreeMap, BTreeSet};

/// The most instructions of a transaction.
pub const INSTRUCTIONS_MAX: usize = 64;
/// The most keys that sign a transaction.
pub const SIGNERS_MAX: usize = 16;
/// The largest encoded signed transaction, in bytes.
pub const TRANSACTION_BYTES_MAX: usize = 64 * 1024;
/// How far ahead `valid_until` may lie, in milliseconds.
pub const VALIDITY_MILLISECONDS_MAX: u64 = 60 * 60 * 1000;

// `KeySet::check_in` counts on room for one entry per key.
const _: () = assert!(SIGNERS_MAX == crate::account::KEYS_MAX);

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
    /// The signatures, followed by a key entry for each P-256 or SM2 signer.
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
    /// A signer's scheme belongs to a later protocol version.
    #[error("{} signatures need protocol {needed}, but protocol {in_force} is in force", .scheme.title())]
    SchemeNotActive {
        /// The scheme.
        scheme: Scheme,
        /// Its first version.
        needed: u32,
        /// The version in force.
        in_force: u32,
    },
    /// A listed key has not signed.
    #[error("the signature of {signer} is missing")]
    MissingSignature {
        /// The key.
        signer: PublicKey,
    },
    /// The signatures and key entries cannot fit into a transaction.
    #[error(
        "the signers need {entries} signature entries, but the limit is {SIGNERS_MAX}: a P-256 or SM2 signer needs \
         two, so use fewer signers"
    )]
    TooManyEntries {
        /// The entries needed.
        entries: usize,
    },
    /// There is not exactly one signature per key and one key entry per fingerprint.
    #[error(
        "the signers need {expected} signature entries, but there are {found}: append a key entry for each P-256 or \
         SM2 signer"
    )]
    EntryCount {
        /// The entries needed.
        expected: usize,
        /// The entries given.
        found: usize,
    },
    /// A key entry is not the canonical entry of the key with the signer's fingerprint.
    #[error("the key entry of {signer} does not contain the key with this fingerprint")]
    BadKeyEntry {
        /// The fingerprint.
        signer: PublicKey,
    },
}

impl Transaction {
    /// The id.
    pub fn id(&self) -> TransactionId {
        TransactionId(hash::hash_of(Context::Transaction, self))
    }

    /// The 32 bytes that a signer of a scheme signs: the id, except for SM2.
    pub fn message(&self, scheme: Scheme) -> Digest {
        scheme.message(Context::Transaction, &codec::encode(self))
    }

    /// The length of its list of signatures: one entry for each signer, and a second one for P-256 and SM2.
    pub fn signature_entries(&self) -> usize {
        self.signers.len().saturating_add(self.fingerprints().count())
    }

    /// The cost of verifying its P-256 and SM2 signatures; see [`Scheme::weight`].
    pub fn fingerprint_weight(&self) -> usize {
        self.fingerprints().map(|signer| signer.scheme().weight()).fold(0, usize::saturating_add)
    }

    fn fingerprints(&self) -> impl Iterator<Item = &PublicKey> {
        self.signers.iter().filter(|signer| signer.is_fingerprint())
    }

    /// Checks that every instruction and every signer's scheme is valid in a protocol version.
    ///
    /// Keys inside instructions are not checked: every version decodes a fingerprint there and accepts it in a batch,
    /// and the ledger refuses to register it.
    ///
    /// # Errors
    /// The first one that is not.
    pub fn check_protocol(&self, in_force: u32) -> Result<(), TransactionError> {
        let versions = (0u8..).zip(self.instructions.iter().map(Instruction::since));
        if let Some((instruction, needed)) = versions.into_iter().find(|(_, needed)| *needed > in_force) {
            return Err(TransactionError::NotActive { instruction, needed, in_force });
        }
        match self.fingerprints().map(PublicKey::scheme).find(|scheme| scheme.since() > in_force) {
            Some(scheme) => Err(TransactionError::SchemeNotActive { scheme, needed: scheme.since(), in_force }),
            None => Ok(()),
        }
    }

    /// Attaches the signature of each signer, given in any order, and their key entries. It does not verify them, and
    /// ignores the signatures of other keys.
    ///
    /// # Errors
    /// A signature is missing, or the entries are too many.
    pub fn with_signatures(self, given: &[FullSignature]) -> Result<SignedTransaction, TransactionError> {
        let keys: Vec<PublicKey> = given.iter().map(|signature| signature.key().public()).collect();
        let (mut entries, mut key_entries) = (Vec::new(), Vec::new());
        for signer in &self.signers {
            let found = keys.iter().zip(given).find(|(key, _)| *key == signer);
            let (_, signature) = found.ok_or(TransactionError::MissingSignature { signer: *signer })?;
            entries.push(signature.signature());
            key_entries.extend(signature.key().entry());
        }
        entries.append(&mut key_entries);
        let signatures = List::<Signature, SIGNERS_MAX>::try_from(entries)
            .map_err(|error| TransactionError::TooManyEntries { entries: error.length })?;
        Ok(SignedTransaction { content: self, signatures })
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
        self.check_count()
    }

    fn check_count(&self) -> Result<(), TransactionError> {
        let (signers, expected) = (self.content.signers.len(), self.content.signature_entries());
        match self.signatures.len() {
            found if found == expected => Ok(()),
            found if signers == expected => Err(TransactionError::SignatureCount { signers, signatures: found }),
            _ if expected > SIGNERS_MAX => Err(TransactionError::TooManyEntries { entries: expected }),
            found => Err(TransactionError::EntryCount { expected, found }),
        }
    }

    /// Each signer's signature with its full key, in the order of the signers. It does not verify them.
    ///
    /// # Errors
    /// The number of entries is wrong, or a key entry is not that of its signer.
    pub fn full_signatures(&self) -> Result<Vec<FullSignature>, TransactionError> {
        self.check_count()?;
        let mut key_entries = self.signatures.iter().skip(self.content.signers.len());
        let mut all = Vec::new();
        for (signer, signature) in self.content.signers.iter().zip(self.signatures.iter()) {
            let key = FullKey::try_from(*signer).ok().or_else(|| FullKey::from_entry(key_entries.next()?, *signer));
            all.push(FullSignature::new(key.ok_or(TransactionError::BadKeyEntry { signer: *signer })?, *signature));
        }
        Ok(all)
    }

    /// Verifies the signatures that [`claims`] leaves out. They have no bulk verification.
    pub(crate) fn verify_fingerprints(&self, id: &TransactionId) -> Result<(), TransactionError> {
        if self.content.fingerprints().next().is_none() {
            return Ok(());
        }
        let mut sm2_message = None;
        for signature in self.full_signatures()? {
            let message = match signature.key().scheme() {
                Scheme::Ed25519 => continue,
                Scheme::P256 => id.0,
                Scheme::Sm2 => *sm2_message.get_or_insert_with(|| self.content.message(Scheme::Sm2)),
            };
            signature
                .verify(message.as_bytes())
                .map_err(|_| TransactionError::BadSignature { signer: signature.key().public() })?;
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
        if let Some(invalid) = claims(&self, &id).find(|claim| signature::verify(claim).is_err()) {
            return Err(TransactionError::BadSignature { signer: invalid.key });
        }
        self.verify_fingerprints(&id)?;
        Ok(Verified::new(IdentifiedTransaction { id, signed: self }))
    }
}

/// Internal: whether the Ed25519 signatures of some transactions with these ids are valid according to dalek. An audit thus does
/// not depend on the backend that accepted them.
#[doc(hidden)]
pub fn audit_signatures(transactions: &[SignedTransaction], ids: &[TransactionId]) -> bool {
    let all: Vec<_> = transactions.iter().zip(ids).flat_map(|(signed, id)| claims(signed, id)).collect();
    signature::verify_bulk_with_dalek(&all).is_ok()
}

/// Checks form and every signature of many transactions, those of Ed25519 in one bulk. The results are in the order
/// of the transactions, each as [`SignedTransaction::verify`] would give it.
pub fn verify_all(
    transactions: Vec<SignedTransaction>,
    chain: ChainId,
) -> Vec<Result<Verified<IdentifiedTransaction>, TransactionError>> {
    let ids = hash::hash_of_each(Context::Transaction, transactions.iter().map(|signed| &signed.content));
    let ids: Vec<_> = ids.into_iter().map(TransactionId).collect();
    let invalid = invalid_signers(
        transactions.iter().zip(&ids).enumerate().filter(|(_, (signed, _))| signed.check_form(chain).is_ok()),
    );
    let verify = |(index, (signed, id)): (usize, (SignedTransaction, TransactionId))| {
        signed.check_form(chain)?;
        if let Some(&signer) = invalid.get(&index) {
            return Err(TransactionError::BadSignature { signer });
        }
        signed.verify_fingerprints(&id)?;
        Ok(Verified::new(IdentifiedTransaction { id, signed }))
    };
    transactions.into_iter().zip(ids).enumerate().map(verify).collect()
}

/// Verifies the Ed25519 signatures of numbered, well-formed transactions. Gives the first invalid signer of each that has one.
pub(crate) fn invalid_signers<'a>(
    transactions: impl Iterator<Item = (usize, (&'a SignedTransaction, &'a TransactionId))>,
) -> BTreeMap<usize, PublicKey> {
    let (numbers, claims): (Vec<_>, Vec<_>) =
        transactions.flat_map(|(number, (signed, id))| claims(signed, id).map(move |claim| (number, claim))).unzip();
    let mut signers = BTreeMap::new();
    for index in signature::verify_each(&claims).err().into_iter().flatten() {
        if let Some((number, claim)) = numbers.get(index).zip(claims.get(index)) {
            signers.entry(*number).or_insert(claim.key);
        }
    }
    signers
}

/// A signed transaction together with its id, so that the id is computed once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdentifiedTransaction {
    /// The id of the content.
    pub id: TransactionId,
    /// The transaction.
    pub signed: SignedTransaction,
}

/// What a transaction's Ed25519 signatures claim; form must have been checked.
fn claims<'a>(transaction: &'a SignedTransaction, id: &'a TransactionId) -> impl Iterator<Item = Claim<'a>> {
    let keys = transaction.content.signers.iter();
    let pairs = keys.zip(transaction.signatures.iter()).filter(|(key, _)| !key.is_fingerprint());
    pairs.map(|(key, signature)| Claim { key: *key, message: id.0.as_bytes(), signature: *signature })
}

#[cfg(test)]
mod tests;
