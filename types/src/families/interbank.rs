//! Interbank bundles: one bank pays many customers of another with a public total and encrypted payments.
//!
//! The ledger checks nothing about a ciphertext. It knows a bundle's lines only through the root of their [`tree`].

pub mod tree;

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility};
use super::sealed::{Note, SealingKey};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Bytes, Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::Digest;
use crate::ids::PaymentId;
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;
use std::fmt;

/// How many lanes two banks have in each direction and currency. They are numbered from 0.
pub const LANES: u8 = 16;
/// The sequence number of a channel's first bundle.
pub const FIRST_SEQUENCE: u64 = 1;
/// The most open bundles of a channel.
pub const OPEN_BUNDLES_MAX: usize = 16;
/// The most lines of a bundle, and the number of leaves of its tree.
pub const LINES_MAX: usize = 128;
/// The number of hashes between a leaf and the root.
pub const PATH_LENGTH: usize = 7;
/// The longest bookmark, in bytes.
pub const BOOKMARK_BYTES_MAX: usize = 64;
/// The longest body, in bytes.
pub const BODY_BYTES_MAX: usize = 48 * 1024;
/// The length of an ISO 20022 reason code.
pub const CODE_BYTES: usize = 4;
/// How long a bundle stays open unless its sender chooses otherwise, in milliseconds.
pub const LIFETIME_DEFAULT: u64 = 20 * 1000;
/// The longest that a bundle stays open, in milliseconds.
pub const LIFETIME_MAX: u64 = 60 * 60 * 1000;

/// The sender's position in its own books. The ledger only stores it.
pub type Bookmark = Bytes<BOOKMARK_BYTES_MAX>;

/// An ordered series of bundles from one bank to another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Channel {
    /// The currency, which has a clearing.
    pub currency: AssetCode,
    /// The bank that sends.
    pub from: InstitutionCode,
    /// The bank that receives.
    pub to: InstitutionCode,
    /// The lane, from 0 to 15.
    pub lane: u8,
}

/// As in `EUR/AB/CD/0`.
impl fmt::Display for Channel {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}/{}/{}/{}", self.currency, self.from, self.to, self.lane)
    }
}

/// How an accepted bundle settles.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Mode {
    /// At once, from funds that were reserved when it was sent.
    Gross,
    /// As an obligation in the clearing, within the receiver's credit line.
    Net,
}

/// A line that the receiver rejects, with the proof of its amount.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct RejectedLine {
    /// Its position in the bundle, from 0.
    pub index: u8,
    /// Its amount.
    pub amount: Amount,
    /// The hash of everything else in the line.
    pub inner: Digest,
    /// The 7 siblings from its leaf upwards.
    pub path: List<Digest, PATH_LENGTH>,
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Opens the channel's next bundle. The sender's settlement account signs. A bundle without a body is empty: it has no note,
    /// a total and a root of zero, and only moves the bookmark.
    Send {
        channel: Channel,
        sequence: u64,
        total: Amount,
        root: Digest,
        mode: Mode,
        expires: Timestamp,
        bookmark: Bytes<BOOKMARK_BYTES_MAX>,
        note: Option<Note>,
        body: Bytes<BODY_BYTES_MAX>,
    },
    /// Settles a bundle without the rejected lines, which are in ascending order. The receiver's settlement account signs.
    Accept { channel: Channel, sequence: u64, rejected: List<RejectedLine, LINES_MAX>, note: Option<Note> },
    /// Releases a whole bundle, with an ISO 20022 reason code. The receiver's settlement account signs.
    Reject { channel: Channel, sequence: u64, code: Text<CODE_BYTES> },
    /// Releases a bundle that has expired. No party signs: nodes send it.
    Expire { channel: Channel, sequence: u64 },
}

impl Instruction {
    /// The channel and the sequence number of the bundle that it names.
    pub const fn bundle(&self) -> (Channel, u64) {
        match self {
            Self::Send { channel, sequence, .. }
            | Self::Accept { channel, sequence, .. }
            | Self::Reject { channel, sequence, .. }
            | Self::Expire { channel, sequence } => (*channel, *sequence),
        }
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
    }

    fn steps(&self) -> usize {
        match self {
            Self::Accept { rejected, .. } => rejected.len().saturating_add(8),
            Self::Send { .. } => 4,
            Self::Reject { .. } | Self::Expire { .. } => 2,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        match self {
            Instruction::Accept { channel: Channel { from, to, lane, .. }, sequence, .. } => Some(Purpose {
                end_to_end_id: Some(format!("{from}-{to}-{lane}-{sequence}").into()),
                remittance: Some("interbank bundle".into()),
                ..Purpose::of(PaymentKind::Settlement)
            }),
            Instruction::Send { .. } | Instruction::Reject { .. } | Instruction::Expire { .. } => None,
        }
    }
}

/// The readers that a note must have, given each bank's sealing key and that of its auditor. A key that occurs twice reads once.
pub fn readers(from: (SealingKey, Option<SealingKey>), to: (SealingKey, Option<SealingKey>)) -> Vec<SealingKey> {
    let mut readers = Vec::new();
    for key in [Some(from.0), from.1, Some(to.0), to.1].into_iter().flatten() {
        if !readers.contains(&key) {
            readers.push(key);
        }
    }
    readers
}

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A channel on which something was sent.
    Channel(Channel),
    /// An open bundle, by its sequence number.
    Bundle(Channel, u64),
    /// A bank that has sent a bundle in a currency.
    Sender(AssetCode, InstitutionCode),
    /// An open bundle that was charged to a restricted key. From protocol 5.
    Charge(Channel, u64),
    /// An account's restricted key that has such bundles since its last grant. From protocol 5.
    Spender(AccountId, PublicKey),
}

/// A channel. It is never deleted, so no sequence number is used twice.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ChannelState {
    /// The format.
    pub version: Version<1>,
    /// The sequence number of the next bundle.
    pub next_sequence: u64,
    /// The bookmark of the last bundle.
    pub bookmark: Bytes<BOOKMARK_BYTES_MAX>,
    /// The sequence numbers of the open bundles, in ascending order.
    pub open: List<u64, OPEN_BUNDLES_MAX>,
    /// How many bundles were accepted.
    pub accepted: u64,
    /// The number of the sender's obligation to which the last net bundle was added. It may have been settled since.
    pub obligation: Option<u64>,
}

/// A channel on which nothing was sent.
impl Default for ChannelState {
    fn default() -> Self {
        Self {
            version: Version,
            next_sequence: FIRST_SEQUENCE,
            bookmark: Bytes::default(),
            open: List::new(),
            accepted: 0,
            obligation: None,
        }
    }
}

/// An open bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Bundle {
    /// The format.
    pub version: Version<1>,
    /// The instruction that sent it, which has its note and body.
    pub sent: PaymentId,
    /// The settlement account that sent it.
    pub payer: AccountId,
    /// The channel's currency.
    pub currency: AssetCode,
    /// The sum of its lines.
    pub total: Amount,
    /// The root of the tree of its lines.
    pub root: Digest,
    /// How it settles.
    pub mode: Mode,
    /// When it expires (exclusive).
    pub expires: Timestamp,
}

/// A bank that has sent a bundle. The entry is never deleted, so the bank can give up on payments after it has left the
/// clearing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Sender {
    /// The format.
    pub version: Version<1>,
    /// Its settlement account, or the last one that it had.
    pub account: AccountId,
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Channel`].
    Channel(ChannelState),
    /// Of [`Key::Bundle`].
    Bundle(Bundle),
    /// Of [`Key::Sender`].
    Sender(Sender),
    /// Of [`Key::Charge`]: the payer's restricted key, and the day of the charge, counted from 1970. It is void unless the key's
    /// entry has the same `series`.
    Charge { key: PublicKey, day: u64, series: PaymentId },
    /// Of [`Key::Spender`]: the instruction that created the entry, and the number of charges that name it.
    Spender { series: PaymentId, open: u64 },
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The instruction can't work.
    Malformed,
    /// The channel's next sequence number is this one.
    WrongSequence(u64),
    /// The channel has its most open bundles.
    ChannelFull,
    /// This institution has published no sealing key.
    NoSealingKey(InstitutionCode),
    /// The note is not sealed to exactly the two banks and their auditors.
    WrongReaders,
    /// The bundle with this sequence number was not sent.
    NoBundle(u64),
    /// The bundle with this sequence number is closed.
    AlreadyClosed(u64),
    /// The bundle expired at this time.
    Expired(Timestamp),
    /// The bundle is open until this time.
    NotExpired(Timestamp),
    /// The rejected line with this index is repeated or out of order.
    LineRepeated(u8),
    /// The path of the rejected line with this index does not lead to the bundle's root.
    LineNotProved(u8),
    /// The rejected lines add up to more than the bundle's total.
    RejectedAboveTotal,
}

refusals! { Refusal, _money;
    Malformed => "interbank_malformed", Permanent, Public,
        "invalid interbank instruction: it needs two different banks and a lane from 0 to 15; a bundle has a body and a note, or else no total and no root; a reason code is four capital letters or digits";
    WrongSequence(next) => "interbank_wrong_sequence", Transient, Public, "the channel's next bundle is number {next}";
    ChannelFull => "interbank_channel_full", Transient, Public,
        "the channel already has 16 open bundles; retry when one has closed";
    NoSealingKey(institution) => "interbank_no_sealing_key", Transient, Public,
        "institution {institution} has not published a sealing key";
    WrongReaders => "interbank_wrong_readers", Transient, Public,
        "the note must be sealed once to each published key of both banks and their auditors, and to no other key";
    NoBundle(sequence) => "interbank_no_bundle", Transient, Public, "bundle {sequence} was not sent on this channel";
    AlreadyClosed(sequence) => "interbank_bundle_closed", Permanent, Public,
        "bundle {sequence} of this channel is already closed";
    Expired(expires) => "interbank_bundle_expired", Permanent, Public,
        "the bundle expired at {expires}", expires = utc(*expires);
    NotExpired(expires) => "interbank_bundle_not_expired", Transient, Public,
        "the bundle is open until {expires}", expires = utc(*expires);
    LineRepeated(index) => "interbank_line_repeated", Permanent, Public,
        "rejected line {index} is repeated or out of order; list each once, in ascending order";
    LineNotProved(index) => "interbank_line_not_proved", Permanent, Public,
        "the Merkle proof of rejected line {index} does not lead to the bundle's root";
    RejectedAboveTotal => "interbank_rejected_above_total", Permanent, Public,
        "the rejected lines add up to more than the bundle's total; reject the whole bundle instead";
}

/// How a bundle closed. Only an accepted one pays anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Closing {
    /// The receiver accepted every line that the event does not list as rejected.
    Accepted,
    /// The receiver rejected it as a whole.
    Rejected,
    /// The receiver did not answer in time.
    Expired,
    /// The currency's issuer ended its reservation for a claw-back.
    Cancelled,
    /// It had no lines.
    Empty,
}

/// An event. Every bundle has exactly one of each, an empty one both in the same instruction.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A bundle was sent. It covers the sender's books after `previous_bookmark`, up to `bookmark`. `payer` and `payee` are the
    /// settlement accounts. Only an empty bundle can go to a bank without one, or come from a bank's former one.
    Sent {
        channel: Channel,
        sequence: u64,
        payer: AccountId,
        payee: Option<AccountId>,
        total: Amount,
        root: Digest,
        mode: Mode,
        expires: Timestamp,
        previous_bookmark: Bytes<BOOKMARK_BYTES_MAX>,
        bookmark: Bytes<BOOKMARK_BYTES_MAX>,
    },
    /// The bundle of the instruction `sent` closed. `settled` was paid, or added to the sender's obligation with the number
    /// `obligation`. `accepted` counts the channel's accepted bundles so far, and `code` is the reason of a whole rejection.
    Closed {
        channel: Channel,
        sequence: u64,
        sent: PaymentId,
        payer: AccountId,
        payee: Option<AccountId>,
        total: Amount,
        root: Digest,
        mode: Mode,
        closing: Closing,
        settled: Amount,
        rejected: List<u8, LINES_MAX>,
        code: Option<Text<CODE_BYTES>>,
        obligation: Option<u64>,
        accepted: u64,
    },
}
