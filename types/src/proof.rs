//! The hashing rules of the state tree, and proofs that anybody can check offline.
//!
//! The state is a set of entries, each a key digest and a value digest. The first [`BUCKET_BITS`] bits of the key
//! digest name one of `2^BUCKET_BITS` buckets; a bucket's entries are sorted by key digest; the buckets are the
//! leaves of a complete binary tree. A bucket that lists everything in it proves absence as well as presence.
//!
//! A state with the entry [`StateKey::DeepTree`] has a *deep* tree. There a bucket with more than [`LEAF_ENTRIES_MAX`] entries
//! is split by the next [`BRANCH_BITS`] bits into a binary subtree of smaller buckets, and so on, down to [`DEPTH_MAX`].
//!
//! Leaf and inner nodes are plain BLAKE3 over a fixed prefix of their own, so that a verifier of others (ICS 23's
//! `ProofSpec` with `HashOp::BLAKE3`) can follow a path.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::certificate::{AttestationCertificate, CertificateError};
use crate::codec::{self, Bytes, Decode, DecodeError, Encode, List, Version};
use crate::epoch::{EpochStep, EpochStepError};
use crate::families::payout;
use crate::genesis::ChainId;
use crate::hash::{self, Context, Digest};
use crate::ids::TransactionId;
use crate::receipt::Receipt;
use crate::receipt_tree::ReceiptPath;
use crate::schema::Schema;
use crate::state::{HoldingState, STATE_ENTRY_BYTES_MAX, StateKey, StateValue};
use crate::validator_set::ValidatorSet;

/// The depth of the tree of buckets.
pub const BUCKET_BITS: u32 = 18;
/// A bucket of a deep tree with more entries than this is split.
pub const LEAF_ENTRIES_MAX: u32 = 32;
/// A split adds so many levels.
pub const BRANCH_BITS: u32 = 3;
/// A bucket at this depth is not split. Nobody can find enough keys whose digests share so many bits.
pub const DEPTH_MAX: u32 = 63;
/// The most entries of one bucket that a proof can carry.
pub const BUCKET_ENTRIES_MAX: usize = 4096;
/// The most steps from the set that a verifier trusts to that of a proof's epoch: a change of the set costs one as a rule,
/// two at most. A longer way is followed in pieces, and the proof begins with a later set.
pub const EPOCH_STEPS_MAX: usize = 1024;
/// The largest encoded proof, in bytes: with 64 validators it has room for about a hundred steps.
pub const PROOF_BYTES_MAX: usize = 1024 * 1024;

const BUCKET_PREFIX: &[u8] = b"syndic state bucket v1:";
const NODE_PREFIX: &[u8] = b"syndic state node v1:";

/// The digest of a state key.
pub fn key_digest(key: &StateKey) -> Digest {
    hash::hash_of(Context::StateKey, key)
}

/// The digest of a state value.
pub fn value_digest(value: &StateValue) -> Digest {
    hash::hash_of(Context::StateValue, value)
}

/// The bucket of a key digest.
#[inline]
pub fn bucket_of(key: &Digest) -> u32 {
    let [first, second, third, fourth, ..] = *key.as_bytes();
    u32::from_be_bytes([first, second, third, fourth])
        .checked_shr(32u32.saturating_sub(BUCKET_BITS))
        .unwrap_or_default()
}

/// The first `depth` bits of a key digest, at most 64.
#[inline]
pub fn prefix_of(key: &Digest, depth: u32) -> u64 {
    let first = key.as_bytes().first_chunk().copied().unwrap_or_default();
    u64::from_be_bytes(first).checked_shr(u64::BITS.saturating_sub(depth)).unwrap_or_default()
}

/// The hash of a bucket, whose entries must be in ascending order of their keys.
pub fn bucket_hash(entries: &[(Digest, Digest)]) -> Digest {
    let mut bytes = Vec::with_capacity(size_of_val(entries).saturating_add(BUCKET_PREFIX.len()));
    append_bucket(entries, &mut bytes);
    Digest::from_bytes(*blake3::hash(&bytes).as_bytes())
}

/// [`bucket_hash`] of each of some buckets, sooner than one by one.
pub fn bucket_hashes<'a>(buckets: impl Iterator<Item = &'a [(Digest, Digest)]>) -> Vec<Digest> {
    hash::plain_each(&crate::codec::Encodings::written(buckets, append_bucket).slices())
}

#[inline]
fn append_bucket(entries: &[(Digest, Digest)], bytes: &mut Vec<u8>) {
    bytes.extend_from_slice(BUCKET_PREFIX);
    entries.iter().for_each(|pair| bytes.extend_from_slice(pair_bytes(pair).as_flattened()));
}

/// The hash of an inner node.
pub fn node_hash(left: &Digest, right: &Digest) -> Digest {
    Digest::from_bytes(*blake3::hash(&node_bytes(&(*left, *right))).as_bytes())
}

/// [`node_hash`] of each of some pairs of children, sooner than one by one.
pub fn node_hashes(children: &[(Digest, Digest)]) -> Vec<Digest> {
    let pairs: Vec<_> = children.iter().map(pair_bytes).collect();
    syndic_blake3::Mode::PLAIN.hash_pairs(NODE_PREFIX, &pairs).into_iter().map(Digest::from_bytes).collect()
}

#[inline]
fn node_bytes(children: &(Digest, Digest)) -> [u8; NODE_PREFIX.len() + 64] {
    let mut bytes = [0; NODE_PREFIX.len() + 64];
    let (prefix, rest) = bytes.split_at_mut(NODE_PREFIX.len());
    prefix.copy_from_slice(NODE_PREFIX);
    rest.copy_from_slice(pair_bytes(children).as_flattened());
    bytes
}

#[inline]
const fn pair_bytes((first, second): &(Digest, Digest)) -> [[u8; 32]; 2] {
    [*first.as_bytes(), *second.as_bytes()]
}

/// What the state says about one key, and the way to the state root.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct StateProof {
    /// The key.
    pub key: StateKey,
    /// Its encoded value, or none if the state has none.
    pub value: Option<Bytes<STATE_ENTRY_BYTES_MAX>>,
    /// All entries of the key's bucket.
    pub bucket: List<(Digest, Digest), BUCKET_ENTRIES_MAX>,
    /// The siblings from the bucket upwards, 18 of them, and 3 more for each split in a deep tree.
    pub siblings: List<Digest, { DEPTH_MAX as usize }>,
}

/// Why a proof proves nothing.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProofError {
    /// It does not decode.
    #[error("the proof does not decode: {0}")]
    Decode(#[from] DecodeError),
    /// It is about another chain.
    #[error("the proof is about chain {found}, the genesis is of chain {expected}")]
    WrongChain {
        /// The proof's chain.
        found: ChainId,
        /// The genesis' chain.
        expected: ChainId,
    },
    /// The quorum's signatures do not hold.
    #[error("the attestation does not hold: {0}")]
    Certificate(#[from] CertificateError),
    /// The way to the validators of its epoch does not hold.
    #[error("{0}")]
    Epoch(#[from] EpochStepError),
    /// The shape of the path is wrong.
    #[error("the path has {found} siblings, but must have {BUCKET_BITS}, and {BRANCH_BITS} more for each split")]
    Shape {
        /// How many siblings there are.
        found: usize,
    },
    /// The bucket is not sorted, or has entries of another bucket.
    #[error("the bucket's entries are not in order, or not of this bucket")]
    Bucket,
    /// The value is not what the bucket says.
    #[error("the value is not the one in the state")]
    Value,
    /// The path does not lead to the attested root.
    #[error("the path leads to another root than the attested one")]
    Root,
    /// The value is of another kind than the key.
    #[error("the value does not belong to the key")]
    Kind,
    /// The receipt is not of the transaction.
    #[error("the receipt is of another transaction")]
    Receipt,
}

impl StateProof {
    /// The value, decoded.
    ///
    /// # Errors
    /// Bytes that are no value.
    pub fn decoded_value(&self) -> Result<Option<StateValue>, ProofError> {
        let decode = |bytes: &Bytes<STATE_ENTRY_BYTES_MAX>| codec::decode(bytes, STATE_ENTRY_BYTES_MAX);
        Ok(self.value.as_ref().map(decode).transpose()?)
    }

    /// Whether release 0.1.0 can verify it.
    pub fn is_of_first_release(&self) -> bool {
        self.key.is_of_first_release() && self.siblings.len() <= BUCKET_BITS as usize
    }

    /// The root to which the proof leads.
    ///
    /// # Errors
    /// What is wrong with its shape, bucket or value.
    pub fn root(&self) -> Result<Digest, ProofError> {
        // The tree would show every used key as absent.
        if !self.key.is_in_tree() {
            return Err(ProofError::Kind);
        }
        let key = key_digest(&self.key);
        // Buckets and inner nodes are hashed with different prefixes, so a path can't end above or below its bucket.
        let depth = u32::try_from(self.siblings.len()).unwrap_or_default();
        if !depth.checked_sub(BUCKET_BITS).is_some_and(|more| more.is_multiple_of(BRANCH_BITS)) {
            return Err(ProofError::Shape { found: self.siblings.len() });
        }
        let mut index = prefix_of(&key, depth);
        let in_order = self.bucket.is_sorted_by(|left, right| left.0 < right.0);
        if !in_order || self.bucket.iter().any(|(entry, _)| prefix_of(entry, depth) != index) {
            return Err(ProofError::Bucket);
        }
        let stored = self.bucket.iter().find(|(entry, _)| *entry == key).map(|(_, value)| *value);
        if stored != self.decoded_value()?.map(|value| value_digest(&value)) {
            return Err(ProofError::Value);
        }
        let mut root = bucket_hash(&self.bucket);
        for sibling in &self.siblings {
            root = if index & 1 == 0 { node_hash(&root, sibling) } else { node_hash(sibling, &root) };
            index = index.checked_shr(1).unwrap_or_default();
        }
        Ok(root)
    }
}

/// What a proof is about.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Statement {
    /// An entry of the state, or its absence.
    State(StateProof),
    /// A transaction's receipt.
    Receipt {
        /// The transaction.
        transaction: TransactionId,
        /// Its receipt.
        receipt: Receipt,
        /// The way to the receipts' root.
        path: ReceiptPath,
    },
    /// One line of a payout, without the other lines of its chunk.
    Line(Box<LineProof>),
}

/// One line of a payout, and the way to the state entry of the chunk that ran it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct LineProof {
    /// The line.
    pub line: payout::Line,
    /// Its salt.
    pub salt: Digest,
    /// The way to the root of its chunk's lines.
    pub path: ReceiptPath,
    /// The chunk's entry.
    pub chunk: StateProof,
}

impl LineProof {
    /// The chunk's entry.
    ///
    /// # Errors
    /// The entry is no chunk that was run, or does not have the line.
    pub fn done(&self) -> Result<payout::Done, ProofError> {
        let Some(StateValue::Payout(state)) = self.chunk.decoded_value()? else { return Err(ProofError::Kind) };
        let payout::State::Done(done) = *state else { return Err(ProofError::Kind) };
        if self.path.root(self.line.leaf(&self.salt)) == Some(done.root) { Ok(done) } else { Err(ProofError::Root) }
    }
}

/// A statement about the ledger at one height, and the quorum that attests it. It has one canonical form.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Proof {
    /// The format.
    pub version: Version<1>,
    /// The way from a set that the verifier trusts to that of the epoch; none where it trusts that one.
    pub steps: List<EpochStep, EPOCH_STEPS_MAX>,
    /// The quorum's word on the roots.
    pub attested: AttestationCertificate,
    /// What it is about.
    pub statement: Statement,
}

impl Proof {
    /// Decodes a proof.
    ///
    /// # Errors
    /// Bytes that are too many or not the canonical encoding of one.
    pub fn decode(bytes: &[u8]) -> Result<Self, ProofError> {
        Ok(codec::decode(bytes, PROOF_BYTES_MAX)?)
    }

    /// Checks that the validators of the proof's epoch attest what the statement says, and that whoever trusts `trusted` can
    /// trust them; gives these validators. The way may begin before the trusted set: what leads there is passed over.
    ///
    /// # Errors
    /// The first fault.
    pub fn verify(&self, trusted: &ValidatorSet) -> Result<ValidatorSet, ProofError> {
        let attestation = &self.attested.attestation;
        if attestation.chain != trusted.chain() {
            return Err(ProofError::WrongChain { found: attestation.chain, expected: trusted.chain() });
        }
        let mut set = trusted.clone();
        for step in self.steps.iter().filter(|step| step.validators.epoch > trusted.epoch()) {
            set = step.follow(&set)?;
        }
        self.attested.check(&set)?;
        match &self.statement {
            Statement::State(proof) if proof.root()? != attestation.state_root => Err(ProofError::Root),
            Statement::State(_) => Ok(set),
            Statement::Line(proof) if proof.chunk.root()? != attestation.state_root => Err(ProofError::Root),
            Statement::Line(proof) => proof.done().map(|_| set),
            Statement::Receipt { transaction, receipt, .. } if receipt.transaction != *transaction => {
                Err(ProofError::Receipt)
            }
            Statement::Receipt { receipt, path, .. } => {
                let root = path.root(receipt.leaf()).ok_or(ProofError::Root)?;
                if root == attestation.receipts_root { Ok(set) } else { Err(ProofError::Root) }
            }
        }
    }

    /// The holding that the proof is about, if it is about one: nothing held is a holding of zero.
    ///
    /// # Errors
    /// A value of another kind.
    pub fn holding(&self) -> Result<Option<(AccountId, AssetCode, HoldingState)>, ProofError> {
        let Statement::State(proof) = &self.statement else { return Ok(None) };
        let StateKey::Holding(account, asset) = proof.key else { return Ok(None) };
        let nothing = HoldingState {
            version: Version,
            available: crate::numbers::Amount::ZERO,
            held: crate::numbers::Amount::ZERO,
            frozen: None,
        };
        match proof.decoded_value()? {
            None => Ok(Some((account, asset, nothing))),
            Some(StateValue::Holding(holding)) => Ok(Some((account, asset, holding))),
            Some(_) => Err(ProofError::Kind),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_that_is_cut_off_leads_to_no_root() {
        let proof = |siblings: usize| StateProof {
            key: StateKey::Chain,
            value: None,
            bucket: List::new(),
            siblings: List::try_from(vec![Digest::ZERO; siblings]).unwrap(),
        };
        let depth = BUCKET_BITS as usize;
        assert!(proof(depth).root().is_ok());
        // Each SDK tests the same root.
        let deepest = proof(DEPTH_MAX as usize).root().unwrap();
        assert_eq!(deepest.to_string(), "8b565d2643445795ad78992c9887a2cb9de078d64917f1c1a4d126b99885c159");
        for found in (0..depth).chain([depth + 1, depth + 2]) {
            assert_eq!(proof(found).root(), Err(ProofError::Shape { found }));
        }
    }

    #[test]
    fn a_bucket_is_no_inner_node() {
        let (left, right) = (Digest::from_bytes([1; 32]), Digest::from_bytes([2; 32]));
        assert_ne!(bucket_hash(&[(left, right)]), node_hash(&left, &right));
    }
}
