//! Batches: transactions that one node collected, and signed as their author.
//!
//! Whether a batch is valid depends only on its bytes and the list of authors: one transaction that is malformed
//! or has a bad signature makes the whole batch invalid, and its author accountable. All else about a
//! transaction (time, replay, money) is judged at execution.

use crate::codec::{self, Decode, DecodeError, Encode, List, TooMany, Version};
use crate::genesis::ChainId;
use crate::hash::{self, Context, Digest};
use crate::ids::TransactionId;
use crate::institution::InstitutionCode;
use crate::instruction::Instruction;
use crate::numbers::{Epoch, Timestamp};
use crate::protocol::PROTOCOL_NEWEST;
use crate::schema::Schema;
use crate::signature::{self, PublicKey, SecretKey, Signature};
use crate::transaction::{self, IdentifiedTransaction, SignedTransaction, TRANSACTION_BYTES_MAX, TransactionError};
use crate::verified::Verified;

/// The most transactions of a batch.
pub const BATCH_TRANSACTIONS_MAX: usize = 2048;
/// The largest encoded signed batch, in bytes; a batch of one largest transaction always fits.
pub const BATCH_BYTES_MAX: usize = 256 * 1024;
/// What a step of an instruction counts for at least, in bytes: less than a signed transfer has.
pub const STEP_BYTES: usize = 128;
/// What each unit of weight of a P-256 or SM2 signature adds to a transaction's size in limits and quotas, in bytes.
pub const WEIGHT_BYTES: usize = 128;
/// The largest total weight of the signatures in a batch's transactions. Ed25519 signatures alone cannot reach it.
pub const BATCH_WEIGHT_MAX: usize = 2_700;
/// How long after its creation a batch may be ordered, in milliseconds: `created <= t < created + this`.
pub const BATCH_WINDOW_MILLISECONDS: u64 = 60 * 60 * 1000;

const _: () = assert!(TRANSACTION_BYTES_MAX * 2 < BATCH_BYTES_MAX);
// An encoded key has 33 bytes and a signature 65, so the limit changes nothing for protocols that have only Ed25519.
const _: () = assert!(BATCH_BYTES_MAX < BATCH_WEIGHT_MAX * (33 + 65));

/// What the author of a batch signs.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct BatchContent {
    /// The format.
    pub version: Version<1>,
    /// The chain.
    pub chain: ChainId,
    /// The epoch in which its author made it.
    pub epoch: Epoch,
    /// The institution whose node made it.
    pub author: InstitutionCode,
    /// The author's clock when it was sealed.
    pub created: Timestamp,
    /// The author's own count, so that two batches never have the same bytes.
    pub sequence: u64,
    /// The transactions, in the order in which they will be executed.
    pub transactions: List<SignedTransaction, BATCH_TRANSACTIONS_MAX>,
}

/// A batch with its author's signature by the node key.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Batch {
    /// What is signed.
    pub content: BatchContent,
    /// The author's signature.
    pub signature: Signature,
}

/// A batch whose signatures all hold, with what was computed on the way.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckedBatch {
    /// The digest by which blocks list it.
    pub digest: Digest,
    /// The ids of its transactions, in order.
    pub ids: Vec<TransactionId>,
    /// The batch.
    pub batch: Batch,
    /// The size of its encoding, in bytes.
    pub bytes: usize,
}

impl CheckedBatch {
    /// What it counts for in a block, in bytes: its encoding, or [`STEP_BYTES`] for each step of its instructions if that is more.
    /// A few bytes can ask for a step, and a node has what each step touches in memory until the block is stored.
    /// [`BatchContent::weight_bytes`] come on top.
    pub fn counted_bytes(&self) -> u64 {
        let instructions = self.batch.content.transactions.iter().flat_map(|signed| &signed.content.instructions);
        // A batch has fewer steps than eight times its bytes.
        let steps = instructions.map(Instruction::steps).fold(0, usize::saturating_add);
        self.bytes.max(steps.saturating_mul(STEP_BYTES)).saturating_add(self.batch.content.weight_bytes()) as u64
    }
}

/// Why a batch is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BatchError {
    /// It does not decode.
    #[error("the batch does not decode: {0}")]
    Decode(#[from] DecodeError),
    /// It is for another chain.
    #[error("the batch is for chain {found}, this is chain {expected}")]
    WrongChain {
        /// The chain it names.
        found: ChainId,
        /// This chain.
        expected: ChainId,
    },
    /// Its author runs no node.
    #[error("{author} is no author of batches in this epoch")]
    UnknownAuthor {
        /// The author it names.
        author: InstitutionCode,
    },
    /// Its author did not sign it.
    #[error("the signature of {author} does not hold for the batch")]
    BadAuthorSignature {
        /// The author it names.
        author: InstitutionCode,
    },
    /// It has no transaction.
    #[error("the batch has no transaction")]
    Empty,
    /// A transaction is malformed: the author should not have taken it.
    #[error("transaction {place} of the batch: {error}")]
    Transaction {
        /// Its place in the batch, from 0.
        place: usize,
        /// What is wrong with it.
        error: TransactionError,
    },
    /// Its signatures would take too long to verify.
    #[error("the signatures of the batch have a weight of {weight}, but the limit is {BATCH_WEIGHT_MAX}")]
    TooHeavy {
        /// Their total weight.
        weight: usize,
    },
}

/// A batch that is invalid, and why.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{error}")]
pub struct InvalidBatch {
    /// The batch.
    pub batch: Batch,
    /// The first fault.
    pub error: BatchError,
}

impl InvalidBatch {
    /// Whether it proves by itself that its author's node is at fault, which has signed what breaks a rule. For a batch of another
    /// chain, of nobody or with a forged signature its author can't be blamed.
    pub const fn accuses_author(&self) -> bool {
        match self.error {
            BatchError::Empty | BatchError::Transaction { .. } | BatchError::TooHeavy { .. } => true,
            BatchError::Decode(_)
            | BatchError::WrongChain { .. }
            | BatchError::UnknownAuthor { .. }
            | BatchError::BadAuthorSignature { .. } => false,
        }
    }
}

impl BatchContent {
    /// The digest by which blocks list the batch.
    pub fn digest(&self) -> Digest {
        hash::hash(Context::Batch, &self.encoded())
    }

    fn encoded(&self) -> Vec<u8> {
        // Enough for plain transfers.
        let mut bytes = Vec::with_capacity(self.transactions.len().saturating_mul(256));
        codec::append(self, &mut bytes);
        bytes
    }

    /// What its P-256 and SM2 signatures add to its size in limits and quotas: [`WEIGHT_BYTES`] for each unit of weight.
    pub fn weight_bytes(&self) -> usize {
        let weights = self.transactions.iter().map(|signed| signed.content.fingerprint_weight());
        weights.fold(0, usize::saturating_add).saturating_mul(WEIGHT_BYTES)
    }

    /// Signs the batch with the author's node key; its transactions' signatures have not been checked.
    pub fn sign(self, node_key: &SecretKey) -> Batch {
        let signature = node_key.sign_digest(&self.digest());
        Batch { content: self, signature }
    }
}

/// What a sealed batch says besides its transactions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BatchLabel {
    /// The chain.
    pub chain: ChainId,
    /// The epoch in which it is made.
    pub epoch: Epoch,
    /// The institution whose node makes it.
    pub author: InstitutionCode,
    /// The author's clock.
    pub created: Timestamp,
    /// The author's own count.
    pub sequence: u64,
}

/// Seals transactions, each verified when it came in, into a batch of this node's: nothing is verified twice.
///
/// # Errors
/// Too many transactions for one batch; the caller bounds their number and size.
pub fn seal(
    label: BatchLabel,
    transactions: Vec<Verified<IdentifiedTransaction>>,
    node_key: &SecretKey,
) -> Result<Verified<CheckedBatch>, TooMany> {
    let ids = transactions.iter().map(|transaction| transaction.id).collect();
    let signed: Vec<SignedTransaction> =
        transactions.into_iter().map(|transaction| transaction.into_inner().signed).collect();
    let BatchLabel { chain, epoch, author, created, sequence } = label;
    let transactions = List::try_from(signed)?;
    let content = BatchContent { version: Version, chain, epoch, author, created, sequence, transactions };
    let digest = content.digest();
    let batch = Batch { signature: node_key.sign_digest(&digest), content };
    let bytes = codec::encoded_length(&batch);
    Ok(Verified::new(CheckedBatch { digest, ids, batch, bytes }))
}

impl Batch {
    /// Decodes one batch.
    ///
    /// # Errors
    /// Bytes that are too many or not the canonical encoding of one.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        codec::decode(bytes, BATCH_BYTES_MAX)
    }

    /// [`Self::verify_in`] the newest protocol version. A node must use the version of the batch's epoch instead.
    ///
    /// # Errors
    /// The batch, with its first fault.
    pub fn verify(
        self,
        chain: ChainId,
        node_key_of: impl Fn(&InstitutionCode) -> Option<PublicKey>,
    ) -> Result<Verified<CheckedBatch>, Box<InvalidBatch>> {
        self.verify_in(chain, PROTOCOL_NEWEST, node_key_of)
    }

    /// Checks the batch: chain, author, the author's signature, then protocol version, form and signatures of every
    /// transaction, those of Ed25519 in one bulk. The signatures' weight is checked before any of them is verified.
    /// `protocol` and `node_key_of` are those of the batch's epoch.
    ///
    /// # Errors
    /// The batch, with the first fault in that order.
    pub fn verify_in(
        self,
        chain: ChainId,
        protocol: u32,
        node_key_of: impl Fn(&InstitutionCode) -> Option<PublicKey>,
    ) -> Result<Verified<CheckedBatch>, Box<InvalidBatch>> {
        match self.check(chain, protocol, node_key_of) {
            Ok((digest, ids, bytes)) => Ok(Verified::new(CheckedBatch { digest, ids, batch: self, bytes })),
            Err(error) => Err(Box::new(InvalidBatch { batch: self, error })),
        }
    }

    /// Its digest, the ids of its transactions, and its size.
    fn check(
        &self,
        chain: ChainId,
        protocol: u32,
        node_key_of: impl Fn(&InstitutionCode) -> Option<PublicKey>,
    ) -> Result<(Digest, Vec<TransactionId>, usize), BatchError> {
        let content = &self.content;
        if content.chain != chain {
            return Err(BatchError::WrongChain { found: content.chain, expected: chain });
        }
        let author = content.author;
        let key = node_key_of(&author).ok_or(BatchError::UnknownAuthor { author })?;
        let encoded = content.encoded();
        let digest = hash::hash(Context::Batch, &encoded);
        signature::verify_digest(key, &digest, self.signature)
            .map_err(|_| BatchError::BadAuthorSignature { author })?;
        if content.transactions.is_empty() {
            return Err(BatchError::Empty);
        }
        for (place, signed) in content.transactions.iter().enumerate() {
            signed.content.check_protocol(protocol).map_err(|error| BatchError::Transaction { place, error })?;
        }
        let ids = verify_transactions(&content.transactions, &encoded, chain)?;
        let bytes = encoded.len().saturating_add(codec::encoded_length(&self.signature));
        if bytes > BATCH_BYTES_MAX {
            return Err(BatchError::Decode(DecodeError::TooLong { bytes, limit: BATCH_BYTES_MAX }));
        }
        Ok((digest, ids, bytes))
    }
}

/// The encoded content and the whole size of each transaction, from an encoding that ends with them.
fn split<'a>(transactions: &[SignedTransaction], mut encoded: &'a [u8]) -> Vec<(&'a [u8], usize)> {
    let mut parts = Vec::with_capacity(transactions.len());
    for signed in transactions.iter().rev() {
        let content = codec::encoded_length(&signed.content);
        let size = content.saturating_add(codec::encoded_length(&signed.signatures));
        let (before, own) = encoded.split_at(encoded.len().saturating_sub(size));
        parts.push((own.get(..content).unwrap_or_default(), size));
        encoded = before;
    }
    parts.reverse();
    parts
}

fn ids_of(parts: &[(&[u8], usize)]) -> Vec<TransactionId> {
    let contents: Vec<_> = parts.iter().map(|(content, _)| *content).collect();
    hash::hash_each(Context::Transaction, &contents).into_iter().map(TransactionId).collect()
}

impl CheckedBatch {
    /// Internal: decodes a batch that was verified before it was stored. The caller must compare its digest, which is that of
    /// these very bytes.
    ///
    /// # Errors
    /// The bytes are malformed.
    #[doc(hidden)]
    pub fn decode_stored(bytes: &[u8]) -> Result<Self, DecodeError> {
        let batch: Batch = codec::decode_trusted(bytes)?;
        let (content, _) = bytes.split_at(bytes.len().saturating_sub(codec::encoded_length(&batch.signature)));
        let ids = ids_of(&split(&batch.content.transactions, content));
        Ok(Self { digest: hash::hash(Context::Batch, content), ids, batch, bytes: bytes.len() })
    }
}

fn verify_transactions(
    transactions: &[SignedTransaction],
    encoded: &[u8],
    chain: ChainId,
) -> Result<Vec<TransactionId>, BatchError> {
    let parts = split(transactions, encoded);
    for (place, (transaction, &(_, size))) in transactions.iter().zip(&parts).enumerate() {
        if size > TRANSACTION_BYTES_MAX {
            let error = TransactionError::Decode(DecodeError::TooLong { bytes: size, limit: TRANSACTION_BYTES_MAX });
            return Err(BatchError::Transaction { place, error });
        }
        transaction.check_form(chain).map_err(|error| BatchError::Transaction { place, error })?;
    }
    let signers = transactions.iter().flat_map(|transaction| &transaction.content.signers);
    let weight = signers.map(|signer| signer.scheme().weight()).fold(0, usize::saturating_add);
    if weight > BATCH_WEIGHT_MAX {
        return Err(BatchError::TooHeavy { weight });
    }
    let ids = ids_of(&parts);
    if let Some((place, signer)) = transaction::invalid_signers(transactions.iter().zip(&ids).enumerate()).pop_first() {
        return Err(BatchError::Transaction { place, error: TransactionError::BadSignature { signer } });
    }
    for (place, (signed, id)) in transactions.iter().zip(&ids).enumerate() {
        signed.verify_fingerprints(id).map_err(|error| BatchError::Transaction { place, error })?;
    }
    Ok(ids)
}
