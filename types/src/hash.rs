//! The one hash: BLAKE3 in its key-derivation mode, with a context string for every use, so that what was
//! hashed for one purpose never passes for another. (State-tree nodes are plain BLAKE3 with a fixed prefix,
//! see [`crate::proof`], so that proof verifiers of others can check them.)
//!
//! Source: BLAKE3 specification, section 2.3 (`derive_key`).

use crate::codec::{self, Decode, Encode, Encodings};
use crate::schema::Schema;
use std::cmp::Ordering;
use std::fmt;
use std::sync::OnceLock;
use syndic_blake3::Mode;

/// A BLAKE3 hash of 32 bytes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Digest([u8; 32]);

impl Ord for Digest {
    /// The order of the bytes. Each half compares as one number.
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let half = |bytes: Option<&[u8; 16]>| bytes.copied().map(u128::from_be_bytes);
        let halves = |Self(bytes): &Self| (half(bytes.first_chunk()), half(bytes.last_chunk()));
        halves(self).cmp(&halves(other))
    }
}

impl PartialOrd for Digest {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Digest {
    /// Thirty-two zero bytes: stands where there is nothing to hash, such as the parent of the first block.
    pub const ZERO: Self = Self([0; 32]);

    /// A digest that was computed elsewhere.
    #[inline]
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// The 32 bytes.
    #[inline]
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// The first eight hexadecimal digits, for logs and tables.
    pub fn short(&self) -> String {
        self.to_string().chars().take(8).collect()
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digit = |nibble: u8| nibble.wrapping_add(if nibble < 10 { b'0' } else { b'a' - 10 });
        let digits = self.0.map(|byte| [digit(byte >> 4), digit(byte & 15)]);
        formatter.write_str(str::from_utf8(digits.as_flattened()).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.short())
    }
}

/// A text is not 64 hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a digest is 64 lower-case hexadecimal digits")]
pub struct NotADigest;

impl std::str::FromStr for Digest {
    type Err = NotADigest;

    fn from_str(text: &str) -> Result<Self, NotADigest> {
        parse_hex::<32>(text).map(Self).ok_or(NotADigest)
    }
}

/// Reads exactly `N` bytes of lower-case hexadecimal digits; anything else is `None`.
pub fn parse_hex<const N: usize>(text: &str) -> Option<[u8; N]> {
    let digits = text.as_bytes();
    if digits.len() != N.checked_mul(2)? {
        return None;
    }
    let mut bytes = [0; N];
    for (byte, [high, low]) in bytes.iter_mut().zip(digits.as_chunks::<2>().0) {
        *byte = hex_digit(*high)?.checked_shl(4)? | hex_digit(*low)?;
    }
    Some(bytes)
}

fn hex_digit(digit: u8) -> Option<u8> {
    match digit {
        b'0'..=b'9' => digit.checked_sub(b'0'),
        b'a'..=b'f' => digit.checked_sub(b'a')?.checked_add(10),
        _ => None,
    }
}

macro_rules! contexts {
    ($($(#[$doc:meta])* $name:ident = $text:literal,)*) => {
        /// What a hash is for; each use has its own context string.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Context { $($(#[$doc])* $name,)* }

        impl Context {
            /// Every context, in the order of the declaration.
            pub const ALL: &[Self] = &[$(Self::$name,)*];

            /// The context string, as BLAKE3's `derive_key` takes it.
            pub const fn text(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }
        }
    };
}

contexts! {
    /// The canonical genesis; the result is the chain id.
    Genesis = "syndic 2026 genesis v1",
    /// The unsigned content of a transaction; the result is its id.
    Transaction = "syndic 2026 transaction id v1",
    /// A batch's content.
    Batch = "syndic 2026 batch v1",
    /// A block's header.
    Block = "syndic 2026 block v1",
    /// A validator set.
    ValidatorSet = "syndic 2026 validator set v1",
    /// An epoch's terms.
    EpochTerms = "syndic 2026 epoch terms v1",
    /// What a proposal's signature covers.
    Proposal = "syndic 2026 proposal v1",
    /// What a vote's signature covers.
    Vote = "syndic 2026 vote v1",
    /// What an attestation's signature covers.
    Attestation = "syndic 2026 attestation v1",
    /// What a start announcement's signature covers.
    Start = "syndic 2026 start v1",
    /// What the record of another's start covers.
    StartRecord = "syndic 2026 start record v1",
    /// One link of a leader's reveal chain.
    RevealLink = "syndic 2026 reveal link v1",
    /// The secret start of a leader's reveal chain.
    RevealSeed = "syndic 2026 reveal seed v1",
    /// The mixing of a reveal into the chain's value.
    RevealMix = "syndic 2026 reveal mix v1",
    /// A key of the state tree.
    StateKey = "syndic 2026 state key v1",
    /// A value of the state tree.
    StateValue = "syndic 2026 state value v1",
    /// One receipt, as a leaf.
    Receipt = "syndic 2026 receipt v1",
    /// An inner node of a block's receipt tree.
    ReceiptNode = "syndic 2026 receipt node v1",
    /// The root over a block's receipts: their count and tree.
    ReceiptRoot = "syndic 2026 receipts root v1",
    /// The ids that were executed and not yet expired, slot by slot.
    TransactionIds = "syndic 2026 transaction ids v1",
    /// The batches that were ordered and could still be listed, slot by slot.
    BatchDigests = "syndic 2026 ordered batches v1",
    /// An order key (run and order id) of a payer.
    Order = "syndic 2026 order v1",
    /// A number drawn from the reveals.
    Draw = "syndic 2026 draw v1",
    /// The number of an account that follows from its keys.
    AccountOfKeys = "syndic 2026 account of keys v1",
    /// A bid that nobody can read yet.
    SealedBid = "syndic 2026 sealed bid v1",
    /// A merchant's number of a sale.
    Sale = "syndic 2026 sale v1",
    /// The name that users give an entry of an added family, after the name of the family.
    Name = "syndic 2026 name v1",
    /// The instructions of a transaction with an idempotency key.
    Instructions = "syndic 2026 instructions v1",
    /// The keys of an account or institution.
    KeySet = "syndic 2026 key set v1",
    /// What an account's key signs to read the account's data at a public listener.
    SignedRead = "syndic 2026 signed read v1",
    /// What operators sign to go on without a quorum.
    Recovery = "syndic 2026 recovery v1",
    /// Blinding factors of bulk signature verification.
    BulkVerification = "syndic 2026 bulk verification v1",
    /// What a person signs for a receipt, a proof or a file that is none of the above.
    Document = "syndic 2026 document v1",
    /// What a standby's link key signs to prove possession.
    LinkKey = "syndic 2026 link key v1",
    /// A line of an interbank bundle, without its amount.
    InterbankLine = "syndic 2026 interbank line v1",
    /// A leaf of an interbank bundle's tree: a line's amount and the hash of the rest.
    InterbankLeaf = "syndic 2026 interbank leaf v1",
    /// An inner node of an interbank bundle's tree.
    InterbankNode = "syndic 2026 interbank node v1",
    /// A used order key or idempotency key with its value, as an element of a multiset hash.
    UsedKey = "syndic 2026 used key v1",
}

pub(crate) fn mode(context: Context) -> Mode {
    static MODES: OnceLock<Vec<Mode>> = OnceLock::new();
    let derive = |context: &Context| Mode::derive_key(context.text());
    let modes = MODES.get_or_init(|| Context::ALL.iter().map(derive).collect());
    modes.get(context as usize).copied().unwrap_or_else(|| derive(&context))
}

pub(crate) fn hasher(context: Context) -> blake3::Hasher {
    mode(context).hasher()
}

/// Hashes bytes for one purpose.
pub fn hash(context: Context, bytes: &[u8]) -> Digest {
    Digest(mode(context).hash(bytes))
}

/// [`hash`] of each message, several times faster than one by one.
pub fn hash_each(context: Context, messages: &[&[u8]]) -> Vec<Digest> {
    mode(context).hash_each(messages).into_iter().map(Digest).collect()
}

/// [`hash_of`] each value, several times faster than one by one.
pub fn hash_of_each<T: Encode>(context: Context, values: impl IntoIterator<Item = T>) -> Vec<Digest> {
    hash_each(context, &Encodings::of(values).slices())
}

/// The plain BLAKE3 hash of each message.
pub(crate) fn plain_each(messages: &[&[u8]]) -> Vec<Digest> {
    Mode::PLAIN.hash_each(messages).into_iter().map(Digest).collect()
}

/// Hashes the encoding of a value for one purpose.
pub fn hash_of<T: Encode>(context: Context, value: &T) -> Digest {
    let mut short = [0; SHORT_BYTES];
    match codec::encode_short(value, &mut short) {
        Some(bytes) => hash(context, bytes),
        None => hash(context, &codec::encode(value)),
    }
}

/// Keys of the state, payments and most receipts have no more bytes, and are hashed without an allocation.
const SHORT_BYTES: usize = 256;

/// The same for a value whose encoding is too large to be made as a whole.
pub(crate) fn hash_of_large<T: Encode>(context: Context, value: &T) -> Digest {
    let mut hasher = hasher(context);
    let mut gathered = Vec::with_capacity(GATHERED_BYTES);
    codec::encode_into(value, &mut |bytes| {
        gathered.extend_from_slice(bytes);
        if gathered.len() >= GATHERED_BYTES {
            hasher.update(&gathered);
            gathered.clear();
        }
    });
    hasher.update(&gathered);
    Digest(*hasher.finalize().as_bytes())
}

/// Hashing is fast for pieces of this size.
const GATHERED_BYTES: usize = 64 * 1024;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_context_hash_is_blake3_derive_key() {
        for context in Context::ALL {
            let expected = blake3::derive_key(context.text(), b"content");
            assert_eq!(hash(*context, b"content"), Digest(expected));
        }
    }

    #[test]
    fn a_large_value_has_the_same_hash_piece_by_piece() {
        let value: Vec<u64> = (0..50_000).collect();
        assert_eq!(hash_of_large(Context::Document, &value), hash_of(Context::Document, &value));
        assert_eq!(codec::encoded_length(&value), codec::encode(&value).len());
    }

    #[test]
    fn a_value_has_the_hash_of_its_encoding_whatever_its_length() {
        for length in 0..2 * SHORT_BYTES {
            let value = vec![7u8; length];
            assert_eq!(hash_of(Context::Document, &value), hash(Context::Document, &codec::encode(&value)));
        }
    }

    #[test]
    fn digests_are_ordered_as_their_bytes() {
        let with = |place: usize, byte: u8| Digest(std::array::from_fn(|at| if at == place { byte } else { 1 }));
        let all: Vec<Digest> = (0..32).flat_map(|place| [0, 1, 255].map(|byte| with(place, byte))).collect();
        for left in &all {
            assert!(all.iter().all(|right| left.cmp(right) == left.0.cmp(&right.0)), "{left}");
        }
    }

    #[test]
    fn no_two_contexts_share_a_text() {
        let mut texts: Vec<_> = Context::ALL.iter().map(|context| context.text()).collect();
        texts.sort_unstable();
        texts.dedup();
        assert_eq!(texts.len(), Context::ALL.len());
    }

    #[test]
    fn a_digest_prints_and_parses_to_itself() {
        let digest = hash(Context::Block, b"x");
        assert_eq!(digest.to_string().parse(), Ok(digest));
        assert_eq!("zz".parse::<Digest>(), Err(NotADigest));
        assert_eq!(digest.to_string().to_uppercase().parse::<Digest>(), Err(NotADigest));
    }
}
