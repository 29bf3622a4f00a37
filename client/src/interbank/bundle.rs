//! Sealing lines as a bundle, and opening and checking one.
//!
//! - the content key follows from the sender's sealing key and everything that it encrypts, so no key is used twice;
//! - salts and filler leaves follow from the content key, so the tree of an opened bundle hides no further line;
//! - a bundle that opens for one of its readers opens for all, with the same lines.

use super::Reason;
use super::envelopes::{self, LENGTH_BYTES, NoteFault, ReadersError, Secret, TAG_BYTES};
use super::line::{Line, LineFault};
use crate::sealing::Opener;
use std::collections::BTreeSet;
use std::fmt;
use syndic_types::codec::{self, Bytes, List, Version};
use syndic_types::families::interbank::tree::{self, Tree};
use syndic_types::families::interbank::{BODY_BYTES_MAX, Channel, Instruction, LINES_MAX};
use syndic_types::families::sealed::{Note, SealingKey};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::Amount;

/// The shortest body. Nearly every single payment fits, so its length says nothing about names and texts.
const BODY_BYTES_MIN: usize = 512;
/// The most bytes of the length in front of a line or the list of lines.
const PREFIX_BYTES_MAX: usize = 3;

/// The version and the encoded lines.
type Content = (Version<1>, List<Bytes<BODY_BYTES_MAX>, LINES_MAX>);

/// The place of a bundle. Its ciphertexts open nowhere else.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BundleId {
    /// The shared ledger.
    pub chain: ChainId,
    /// The channel.
    pub channel: Channel,
    /// Its number in the channel.
    pub sequence: u64,
}

impl BundleId {
    /// The associated data of one of the bundle's ciphertexts.
    pub(super) fn context(self, label: &str, root: Digest) -> Vec<u8> {
        codec::encode(&(label, self.chain, self.channel, self.sequence, root))
    }
}

/// The fields of `interbank-send` that depend on the lines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sealed {
    /// The sum of the lines.
    pub total: Amount,
    /// The root of their tree.
    pub root: Digest,
    /// The content key, for each reader.
    pub note: Note,
    /// The encrypted lines.
    pub body: Bytes<BODY_BYTES_MAX>,
}

/// Why lines are no valid bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum LinesError {
    /// There are none, or too many.
    #[error("a bundle has 1 to {LINES_MAX} lines, not {0}")]
    Count(usize),
    /// The line at this index is invalid.
    #[error("line {0} is invalid: {1}")]
    Line(usize, LineFault),
    /// The line at this index has the UETR of an earlier one.
    #[error("line {0} has the UETR of an earlier line")]
    Repeated(usize),
    /// The sum is no amount.
    #[error("the lines add up to more than the largest amount")]
    Overflow,
}

/// Why a bundle cannot be sealed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SealError {
    /// The lines are invalid.
    #[error(transparent)]
    Lines(#[from] LinesError),
    /// The body would be too long.
    #[error("the lines do not fit into {BODY_BYTES_MAX} bytes")]
    TooLarge,
    /// The line cannot be a direct credit.
    #[error("an account on the shared ledger takes no enquiry or pull")]
    NoCredit,
    /// The note cannot be sealed.
    #[error(transparent)]
    Readers(#[from] ReadersError),
}

/// Why a bundle does not open. Every fault but [`Self::NoKey`] is the sender's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// None of the keys is a reader.
    #[error("the bundle is sealed to none of these keys")]
    NoKey,
    /// The note or the body does not decrypt.
    #[error("the bundle does not decrypt")]
    Undecryptable,
    /// This reader, such as an auditor, could not be shown to read the same.
    #[error("the envelope for the reader {} does not hold the bundle's key", hex::encode(.0))]
    ExcludesReader(SealingKey),
    /// The plaintext is no list of lines.
    #[error("the bundle's lines cannot be decoded")]
    Malformed,
    /// The lines are invalid.
    #[error(transparent)]
    Lines(#[from] LinesError),
    /// The lines have another root.
    #[error("the bundle's lines do not match its root")]
    Root,
    /// The lines have another sum.
    #[error("the bundle's lines do not add up to its total")]
    Total,
}

impl OpenError {
    /// The code with which the receiver rejects the whole bundle. It is public.
    pub const fn reason(self) -> Reason {
        match self {
            Self::NoKey | Self::ExcludesReader(_) => Reason::DS0H,
            Self::Total | Self::Lines(LinesError::Overflow) => Reason::AM10,
            Self::Lines(LinesError::Repeated(_)) => Reason::AM05,
            Self::Undecryptable | Self::Malformed | Self::Root | Self::Lines(_) => Reason::FF01,
        }
    }
}

/// How many of the first lines fit into one bundle: at least one, if there is any. A line that
/// repeats a UETR or would overflow the total is left for the next bundle.
pub fn fitting(lines: &[Line]) -> usize {
    let mut bytes = LENGTH_BYTES + 1 + PREFIX_BYTES_MAX + TAG_BYTES;
    let (mut total, mut uetrs) = (Some(Amount::ZERO), BTreeSet::new());
    let fits = |line: &&Line| {
        bytes += PREFIX_BYTES_MAX + line.to_bytes().len();
        total = total.and_then(|total| total.plus(line.amount));
        bytes <= BODY_BYTES_MAX && total.is_some() && uetrs.insert(line.uetr)
    };
    lines.iter().take(LINES_MAX).take_while(fits).count()
}

/// Seals lines to the readers that the ledger requires. `own` is the sender's sealing key.
///
/// # Errors
/// A line fails [`Line::check`], there are more than [`fitting`] allows, or a reader's key is unusable.
pub fn seal<'a>(
    id: BundleId,
    lines: &[Line],
    readers: impl IntoIterator<Item = &'a SealingKey>,
    own: &Opener,
) -> Result<Sealed, SealError> {
    let total = total_of(id.channel, lines)?;
    seal_unchecked(id, lines, total, &readers.into_iter().copied().collect(), own)
}

fn seal_unchecked(
    id: BundleId,
    lines: &[Line],
    total: Amount,
    readers: &BTreeSet<SealingKey>,
    own: &Opener,
) -> Result<Sealed, SealError> {
    let encoded: Vec<Vec<u8>> = lines.iter().map(Line::to_bytes).collect();
    let key = own.own_key(&codec::encode(&("interbank content key", id.chain, id.channel, id.sequence, &encoded)));
    let root = tree_of(&key, lines).root();
    let content = codec::encode(&(Version::<1>, &encoded));
    let body = body_of(id, root, &key, &content).ok_or(SealError::TooLarge)?;
    let note = envelopes::seal_note(&id.context("interbank key", root), &key, &[], readers)?;
    Ok(Sealed { total, root, note, body })
}

fn body_of(id: BundleId, root: Digest, key: &Secret, content: &[u8]) -> Option<Bytes<BODY_BYTES_MAX>> {
    let bytes = (LENGTH_BYTES + content.len() + TAG_BYTES).next_power_of_two().clamp(BODY_BYTES_MIN, BODY_BYTES_MAX);
    let plaintext = envelopes::pad(content, bytes - TAG_BYTES)?;
    Bytes::try_from(envelopes::encrypt(key, &id.context("interbank body", root), &plaintext)?).ok()
}

impl Sealed {
    /// The bundle of an `interbank-send`; none for an empty bundle and for other instructions.
    pub fn of(instruction: &Instruction) -> Option<Self> {
        match instruction {
            Instruction::Send { total, root, note: Some(note), body, .. } => {
                Some(Self { total: *total, root: *root, note: note.clone(), body: body.clone() })
            }
            _ => None,
        }
    }

    /// Decrypts the bundle with one of the keys, and checks every envelope, every line, the root and the total. The ledger
    /// has checked who the readers are.
    ///
    /// # Errors
    /// The first fault.
    pub fn open(&self, id: BundleId, keys: &[Opener]) -> Result<Opened, OpenError> {
        let key = match envelopes::open_note(&id.context("interbank key", self.root), &self.note, keys) {
            Ok((key, rest)) if rest.is_empty() => key,
            Ok(_) => return Err(OpenError::Malformed),
            Err(NoteFault::NoKey) => return Err(OpenError::NoKey),
            Err(NoteFault::Damaged) => return Err(OpenError::Undecryptable),
            Err(NoteFault::Excludes(reader)) => return Err(OpenError::ExcludesReader(reader)),
        };
        let plaintext = envelopes::decrypt(&key, &id.context("interbank body", self.root), &self.body);
        let lines = decode(&plaintext.ok_or(OpenError::Undecryptable)?).ok_or(OpenError::Malformed)?;
        let total = total_of(id.channel, &lines)?;
        let tree = tree_of(&key, &lines);
        if tree.root() != self.root {
            return Err(OpenError::Root);
        }
        if total != self.total {
            return Err(OpenError::Total);
        }
        Ok(Opened { id, key, lines, total, tree })
    }
}

fn decode(plaintext: &[u8]) -> Option<Vec<Line>> {
    let (_, lines): Content = codec::decode(envelopes::unpad(plaintext)?, BODY_BYTES_MAX).ok()?;
    lines.iter().map(|bytes| Line::from_bytes(bytes)).collect()
}

/// A bundle that passed every check. Made only by [`Sealed::open`].
#[derive(Clone)]
pub struct Opened {
    id: BundleId,
    key: Secret,
    lines: Vec<Line>,
    total: Amount,
    tree: Tree,
}

impl Opened {
    /// Its place.
    pub const fn id(&self) -> BundleId {
        self.id
    }

    /// The root of its tree.
    pub const fn root(&self) -> Digest {
        self.tree.root()
    }

    /// The sum of its lines.
    pub const fn total(&self) -> Amount {
        self.total
    }

    /// Its 1 to 128 lines.
    pub fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// The line at an index, with its salt and its path.
    pub(super) fn branch(&self, index: u8) -> Option<(&Line, Secret, tree::Path)> {
        Some((self.lines.get(usize::from(index))?, salt(&self.key, usize::from(index)), self.tree.path(index)?))
    }
}

/// Leaves out the key and the customers.
impl fmt::Debug for Opened {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Opened({} number {}, {} lines)", self.id.channel, self.id.sequence, self.lines.len())
    }
}

fn total_of(channel: Channel, lines: &[Line]) -> Result<Amount, LinesError> {
    if !(1..=LINES_MAX).contains(&lines.len()) {
        return Err(LinesError::Count(lines.len()));
    }
    let (mut total, mut uetrs) = (Amount::ZERO, BTreeSet::new());
    for (index, line) in lines.iter().enumerate() {
        line.check(channel).map_err(|fault| LinesError::Line(index, fault))?;
        if !uetrs.insert(line.uetr) {
            return Err(LinesError::Repeated(index));
        }
        total = total.plus(line.amount).ok_or(LinesError::Overflow)?;
    }
    Ok(total)
}

fn tree_of(key: &Secret, lines: &[Line]) -> Tree {
    // A filler leaf is its own salt. Nobody knows an amount and an inner hash that lead to it, so it cannot be rejected.
    Tree::new(&std::array::from_fn(|index| match lines.get(index) {
        Some(line) => tree::leaf(line.amount, inner_of(line, &salt(key, index))),
        None => Digest::from_bytes(salt(key, index)),
    }))
}

pub(super) fn inner_of(line: &Line, salt: &Secret) -> Digest {
    tree::inner(&[salt.as_slice(), &line.to_bytes()].concat())
}

fn salt(key: &Secret, index: usize) -> Secret {
    blake3::derive_key("syndic 2026 interbank salt v1", &codec::encode(&(key, index as u64)))
}

#[cfg(test)]
mod tests;
