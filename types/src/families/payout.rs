//! Payouts: the payer signs one header with the Merkle root of many payments, and any key can submit them in chunks.
//!
//! A chunk is one transaction: a [`Chunk`] instruction, followed by its lines. Each line is an instruction of its own, so it has
//! its own postings and its own [`PaymentId`].
//!
//! A *stored file* is a payout whose lines wait in the state: it is prepared, its chunks are stored, and the payer releases it.
//! Nodes then submit the chunks when they are due.

mod debit;
mod refusal;

pub use debit::{Debit, MandateReference, Mandates, debits_root};
pub use refusal::Refusal;

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, optional};
use super::payment::{Failure, ORDER_ID_BYTES_MAX, Order, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::hash::{self, Context, Digest};
use crate::identity::Identity;
use crate::ids::{Actor, PaymentId, TransactionId};
use crate::numbers::{Amount, Timestamp};
use crate::receipt_tree::ReceiptPath;
use crate::schema::Schema;
use crate::signature::PublicKey;

/// The lines of every chunk but the last.
pub const CHUNK_LINES: usize = 63;
/// The most assets of one payout.
pub const TOTALS_MAX: usize = 8;
/// The most lines of a stored file, however large the state quota is.
pub const STORED_LINES_MAX: u32 = 100_000;
/// The most chunks of a stored file that are due at once.
pub const DUE_CHUNKS_MAX: usize = 16;
/// A stored file and its lines are kept for so many milliseconds after the end of its window: 35 days.
pub const STORED_RETENTION: u64 = 35 * 24 * 60 * 60 * 1000;

/// The most lines of a stored file under a state quota. A line takes up to four entries, and an account gets half of the quota.
pub fn stored_lines_max(state_entries_max: u64) -> u32 {
    u32::try_from(state_entries_max / 8).unwrap_or(u32::MAX).min(STORED_LINES_MAX)
}

/// An amount of each asset, in ascending order of the assets.
pub type Totals = List<(AssetCode, Amount), TOTALS_MAX>;

/// The name of a payout.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct PayoutId {
    /// The account that pays.
    pub payer: AccountId,
    /// The instruction that opened it.
    pub opened: PaymentId,
}

/// What happens if a line can't be paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Mode {
    /// That line is refused, and the others are paid.
    LineByLine,
    /// No line is paid. The totals are reserved at once, and every chunk is staged before any is paid.
    AllOrNothing,
    /// Line by line, and each line is a direct debit that the header's account collects under a mandate.
    Collect,
}

/// What the payer signs.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Header {
    /// The account that pays, or that collects.
    pub payer: AccountId,
    /// The run of every line's order key.
    pub run: Text<RUN_LABEL_BYTES_MAX>,
    /// The Merkle root over the roots of the chunks.
    pub root: Digest,
    /// Random bytes from which each line's salt is derived.
    pub salt: [u8; 16],
    /// The number of lines.
    pub count: u32,
    /// What the lines add up to.
    pub totals: Totals,
    /// From when chunks are accepted.
    pub from: Timestamp,
    /// Until when (exclusive).
    pub until: Timestamp,
    /// What happens if a line can't be paid.
    pub mode: Mode,
}

impl Header {
    /// The number of chunks.
    pub const fn chunks(&self) -> u32 {
        self.count.div_ceil(CHUNK_LINES as u32)
    }
}

/// One payment of a payout.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Line {
    /// The payer of the header; for a direct debit, the debtor.
    pub payer: AccountId,
    /// The payee.
    pub payee: AccountId,
    /// What is paid.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
    /// The same order key as a transfer's: an order is paid once, by either.
    pub order: Order,
    /// The payer's reference, carried to the payee unchanged.
    pub end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    /// A text for the payee.
    pub remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
}

impl Line {
    /// The line as a leaf of its chunk's Merkle tree.
    pub fn leaf(&self, salt: &Digest) -> Digest {
        hash::hash_of(Context::Name, &self.leaf_input(*salt))
    }

    fn leaf_input(&self, salt: Digest) -> impl Encode {
        ("payout line", salt, self)
    }
}

/// The salt of a line, which keeps the holder of a neighbour's proof from guessing it.
pub fn line_salt(salt: &[u8; 16], chunk: u32, place: u8) -> Digest {
    hash::hash_of(Context::Name, &salt_input(salt, chunk, place))
}

fn salt_input(salt: &[u8; 16], chunk: u32, place: u8) -> impl Encode {
    ("payout salt", salt, chunk, place)
}

/// The leaves of a chunk's lines.
pub fn leaves<'a>(salt: &[u8; 16], chunk: u32, lines: impl Iterator<Item = &'a Line>) -> Vec<Digest> {
    let lines: Vec<_> = (0..u8::MAX).zip(lines).collect();
    let salts = hash::hash_of_each(Context::Name, lines.iter().map(|(place, _)| salt_input(salt, chunk, *place)));
    hash::hash_of_each(Context::Name, lines.iter().zip(salts).map(|((_, line), salt)| line.leaf_input(salt)))
}

/// The identity of each line of a chunk.
pub type Identities = List<Identity, CHUNK_LINES>;

/// What stands for a chunk in the header's Merkle tree: the root of its lines, bound to their identities if they have any.
pub fn chunk_leaf(root: Digest, identities: &[Identity]) -> Digest {
    if identities.is_empty() { root } else { hash::hash_of(Context::Name, &("payout identities", root, identities)) }
}

/// What to do with the lines of a chunk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Step {
    /// Line by line: pay those that can be paid.
    Pay,
    /// All or nothing: check them, and claim their order keys.
    Stage,
    /// All or nothing: pay a staged chunk of a committed payout, or discard one of a cancelled or expired payout.
    Settle,
}

/// The first instruction of a chunk's transaction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Chunk {
    /// The payout.
    pub payout: PayoutId,
    /// The chunk's number, from 0, and the way from its root to the header's.
    pub path: ReceiptPath,
    /// What to do.
    pub step: Step,
}

/// A chunk of a stored file, with its lines.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
#[parties(by_hand)]
pub struct FileChunk {
    /// The file.
    pub payout: PayoutId,
    /// The chunk's number, from 0, and the way from its root to the header's.
    pub path: ReceiptPath,
    /// Its lines.
    pub lines: List<Line, CHUNK_LINES>,
}

/// The instructions.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Authorises the lines. The payer signs.
    Open(Header),
    /// Proves that the lines after it belong to a payout, and runs them. No party signs.
    Chunk(Chunk),
    /// A payment of the chunk with which its transaction begins.
    Line(Line),
    /// Ends a payout that is not committed, and releases its funds. The payer signs, until it has expired.
    Cancel(PayoutId),
    /// Begins a stored file, and authorises nothing. `by` signs: any one key of the payer, or a restricted key that may transfer.
    Prepare { header: Header, by: PublicKey },
    /// Stores a chunk of a prepared file. No party signs.
    Store(FileChunk),
    /// Authorises the lines of a file whose chunks are all stored, as `Open` does. The payer signs.
    Release { payout: PayoutId, header: Header },
    /// `Chunk` for lines that claim identities. Once they are staged or stored, `Chunk` does too.
    IdentifiedChunk { chunk: Chunk, identities: List<Identity, CHUNK_LINES> },
    /// `Store` for lines that claim identities.
    IdentifiedStore { chunk: FileChunk, identities: List<Identity, CHUNK_LINES> },
    /// `Store` for direct debits. Each line has the reference of its mandate, and may claim an identity.
    StoreDebits {
        chunk: FileChunk,
        mandates: List<MandateReference, CHUNK_LINES>,
        identities: List<Identity, CHUNK_LINES>,
    },
    /// A direct debit of the chunk with which its transaction begins.
    Debit(Debit),
}

impl Instruction {
    /// The instruction that runs a chunk, whose lines may have no identities.
    pub fn running(chunk: Chunk, identities: Identities) -> Self {
        if identities.is_empty() { Self::Chunk(chunk) } else { Self::IdentifiedChunk { chunk, identities } }
    }

    /// The instruction that stores a chunk, whose lines may have no identities.
    pub fn storing(chunk: FileChunk, identities: Identities) -> Self {
        if identities.is_empty() { Self::Store(chunk) } else { Self::IdentifiedStore { chunk, identities } }
    }

    /// The chunk that it runs.
    pub const fn chunk(&self) -> Option<&Chunk> {
        if let Self::Chunk(chunk) | Self::IdentifiedChunk { chunk, .. } = self { Some(chunk) } else { None }
    }

    /// The identities that it states.
    pub fn identities(&self) -> &[Identity] {
        if let Self::IdentifiedChunk { identities, .. }
        | Self::IdentifiedStore { identities, .. }
        | Self::StoreDebits { identities, .. } = self
        {
            identities
        } else {
            &[]
        }
    }

    /// The chunk that it stores, with the mandates of its lines if they are direct debits.
    pub fn stored(&self) -> Option<(&FileChunk, &[MandateReference])> {
        if let Self::StoreDebits { chunk, mandates, .. } = self {
            return Some((chunk, mandates));
        }
        if let Self::Store(chunk) | Self::IdentifiedStore { chunk, .. } = self { Some((chunk, &[])) } else { None }
    }

    /// The line that it pays or collects.
    pub const fn line(&self) -> Option<&Line> {
        if let Self::Line(line) | Self::Debit(Debit { line, .. }) = self { Some(line) } else { None }
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        match self {
            Self::Open(header) | Self::Prepare { header, .. } | Self::Release { header, .. }
                if header.mode == Mode::Collect =>
            {
                6
            }
            Self::Open(_) | Self::Chunk(_) | Self::Line(_) | Self::Cancel(_) => 3,
            Self::Prepare { .. } | Self::Store(_) | Self::Release { .. } => 4,
            Self::IdentifiedChunk { .. } | Self::IdentifiedStore { .. } | Self::StoreDebits { .. } | Self::Debit(_) => {
                6
            }
        }
    }

    fn steps(&self) -> usize {
        match self {
            Self::Open(_) | Self::Cancel(_) | Self::Prepare { .. } | Self::Release { .. } => TOTALS_MAX,
            Self::Store(chunk) | Self::IdentifiedStore { chunk, .. } | Self::StoreDebits { chunk, .. } => {
                chunk.lines.len().saturating_add(2)
            }
            // A second key is about a third of a line's cost.
            Self::IdentifiedChunk { identities, .. } => identities.len().div_ceil(3).saturating_add(2),
            Self::Chunk(_) => 2,
            Self::Line(_) => 1,
            Self::Debit(_) => 3,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        let Instruction::Debit(debit) = self else { return Visibility::Bilateral };
        Visibility::Only(vec![Actor::Account(debit.line.payer), Actor::Account(debit.creditor)])
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        let line = self.line()?;
        let bare = if let Instruction::Debit(debit) = self {
            Purpose { mandate: Some(debit.mandate.as_str()), ..Purpose::of(PaymentKind::DirectDebit) }
        } else {
            Purpose::of(PaymentKind::Payout)
        };
        let (end_to_end_id, remittance) = (optional(&line.end_to_end_id), optional(&line.remittance));
        Some(Purpose { order: Some(&line.order), end_to_end_id, remittance, ..bare })
    }
}

/// The state keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A payout.
    Payout(PayoutId),
    /// A chunk that was staged or run, by the instruction that opened its payout.
    Chunk(PaymentId, u32),
    /// An order key of a payer that a staged line claims.
    Claim(AccountId, Digest),
    /// The number of staged lines in favour of an account.
    Incoming(AccountId),
    /// A stored file.
    File(PayoutId),
    /// A chunk of a stored file, by the instruction that prepared the file.
    Stored(PaymentId, u32),
    /// The identities of a stored or staged chunk.
    Identities(PaymentId, u32),
}

/// The state values. A later format is a further variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// A payout.
    Payout(Payout),
    /// A chunk that waits for its payout's outcome.
    Staged(Staged),
    /// A chunk that was run.
    Done(Done),
    /// The payout that claims an order key. The claim is void once that is cancelled or has expired.
    Claim(PaymentId),
    /// The number of staged lines in favour of an account; zero is not stored.
    Incoming(u64),
    /// A stored file. Once it is released, it also has a payout of the same name.
    File(Box<File>),
    /// A chunk of a stored file.
    Stored(Box<Stored>),
    /// The identities of a stored or staged chunk.
    Identities(ChunkIdentities),
    /// A chunk of a stored file of direct debits, with the mandate of each line.
    StoredDebits(Box<Stored>, List<MandateReference, CHUNK_LINES>),
}

impl State {
    /// The stored chunk that it is, with the mandates of its lines if they are direct debits.
    pub fn stored(&self) -> Option<(&Stored, &[MandateReference])> {
        if let Self::StoredDebits(stored, mandates) = self {
            return Some((stored, mandates));
        }
        if let Self::Stored(stored) = self { Some((stored, &[])) } else { None }
    }
}

/// The identities of the lines of a stored or staged chunk. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ChunkIdentities {
    /// The format.
    pub version: Version<1>,
    /// The payout.
    pub payout: PayoutId,
    /// One for each line.
    pub identities: List<Identity, CHUNK_LINES>,
    /// Until when a stored chunk is kept (exclusive); zero if the chunk is only staged. They outlast it while it is staged.
    pub until: Timestamp,
}

/// A stored file.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct File {
    /// The format.
    pub version: Version<1>,
    /// What was prepared.
    pub header: Header,
    /// The digest of the payer's keys at that time. The file is void once they change.
    pub keys: Digest,
    /// The key that prepared it.
    pub prepared_by: PublicKey,
    /// When.
    pub prepared: Timestamp,
    /// The totals, less the lines that are stored.
    pub left: Totals,
    /// How many chunks are stored.
    pub stored: u32,
    /// The first chunk that has not been made due.
    pub next: u32,
    /// The chunks that are due and have not run, in ascending order.
    pub due: List<u32, DUE_CHUNKS_MAX>,
    /// The lines that were paid.
    pub paid: u32,
    /// The lines that were refused.
    pub refused: u32,
    /// How far it has come.
    pub status: FileStatus,
}

/// How far a stored file has come. A prepared or released one may have expired or become void since.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum FileStatus {
    /// It authorises nothing.
    Prepared,
    /// Its payout is open.
    Released,
    /// Its payout is committed.
    Committed,
    /// Every chunk was run.
    Completed,
    /// It was cancelled.
    Cancelled,
    /// It was ended after its window had closed.
    Expired,
    /// It was ended after the payer's keys had changed.
    Void,
}

/// A chunk of a stored file.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Stored {
    /// The format.
    pub version: Version<1>,
    /// The chunk.
    pub chunk: FileChunk,
    /// Whether it waits, is due, or has run.
    pub progress: Progress,
    /// Until when it is kept (exclusive).
    pub until: Timestamp,
}

/// Whether a stored chunk waits, is due, or has run.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Progress {
    /// Nodes do not submit it.
    Waiting,
    /// Nodes submit it with this step from this time on.
    Due { step: Step, at: Timestamp },
    /// This transaction ran it, and refused the lines with these places, counted from 0.
    Ran { transaction: TransactionId, refused: List<(u8, Failure), CHUNK_LINES> },
}

/// A payout.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Payout {
    /// The format.
    pub version: Version<1>,
    /// What the payer signed.
    pub header: Header,
    /// The digest of the payer's keys at that time. No further chunk is accepted once they change.
    pub keys: Digest,
    /// The totals, less the lines that were accepted.
    pub left: Totals,
    /// What it still reserves.
    pub reserved: Totals,
    /// The chunks that were accepted: run line by line, or staged.
    pub chunks: u32,
    /// The lines that were paid.
    pub paid: u32,
    /// Whether it is open, or how it ended.
    pub status: Status,
}

/// Whether a payout is open, or how it ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Status {
    /// It accepts chunks within its window.
    Open,
    /// All or nothing: every chunk is staged, so every line will be paid.
    Committed,
    /// Every chunk was run.
    Completed,
    /// It was cancelled, or released after it had expired.
    Cancelled,
}

/// A chunk that waits for its payout's outcome, with all that a node needs to finish it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Staged {
    /// Its instruction.
    pub chunk: Chunk,
    /// Its lines.
    pub lines: List<Line, CHUNK_LINES>,
    /// The transaction that staged it.
    pub transaction: TransactionId,
    /// When.
    pub time: Timestamp,
}

/// A chunk that was run.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Done {
    /// The transaction that ran it.
    pub transaction: TransactionId,
    /// When.
    pub time: Timestamp,
    /// The Merkle root of its lines.
    pub root: Digest,
    /// Bit `n` is set if line `n`, from 0, was paid.
    pub paid: u64,
    /// The payer.
    pub payer: AccountId,
    /// The order keys of the paid lines. They are deleted with this entry, so they need no place in the deletion queue.
    pub orders: List<Digest, CHUNK_LINES>,
    /// Until when it is kept (exclusive).
    pub until: Timestamp,
}

impl Done {
    /// Whether a line, counted from 0, was paid.
    pub fn is_paid(&self, place: u32) -> bool {
        self.paid.checked_shr(place).is_some_and(|bits| bits & 1 == 1)
    }
}

/// What happened to a payout, or to one of its lines.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Event {
    /// The payout.
    pub payout: PayoutId,
    /// What happened.
    pub change: Change,
}

/// What happened. A line that is paid has postings, and no event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Change {
    /// The payout has this status now.
    Status(Status),
    /// The line was refused.
    LineRefused(Failure),
    /// The staged chunk was discarded.
    Discarded,
}
