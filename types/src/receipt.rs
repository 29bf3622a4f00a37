//! Receipts: what a transaction did, or why the ledger refused it. Exactly one per executed id.
//!
//! Receipts hold codes and values, never texts, so that a better message changes no root.

mod invariant;
mod key_fault;
mod messages;
mod reason;

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{
    self, BorrowDecode, BorrowDecoder, Decode, Decoder, Encode, Encoder, List, RawDecodeError, RawEncodeError, Version,
};
use crate::families::{Unboxed, extend_enum};
use crate::hash::{self, Context, Digest};
use crate::ids::TransactionId;
use crate::numbers::Amount;
use crate::schema::{Body, Definition, Field, Schema, Shape, Variant};
use crate::with_families;
pub use invariant::Invariant;
pub use key_fault::KeyFault;
pub use reason::RefusalReason;

/// The most postings of a receipt: 64 instructions of 64 parts each, and the payers.
pub const POSTINGS_MAX: usize = 64 * 65;
/// The most events of a receipt: four for each instruction.
pub const EVENTS_MAX: usize = 64 * 4;
/// The largest encoded receipt, in bytes.
pub const RECEIPT_BYTES_MAX: usize = 512 * 1024;

/// Where units come from or go to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Place {
    /// An account's holding.
    Account(AccountId),
    /// The issuer: minted from, burned to.
    Issue,
}

/// One side of a movement. Per asset, a receipt's credits and debits are equal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Posting {
    /// The place in the transaction of the instruction that caused it.
    pub instruction: u8,
    /// Whose side.
    pub place: Place,
    /// Of what.
    pub asset: AssetCode,
    /// Added or taken.
    pub change: Change,
    /// What the place has afterwards: the account's whole holding, or the asset's supply.
    pub after: Amount,
}

/// Added or taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Change {
    /// Added to the place.
    Credit(Amount),
    /// Taken from the place.
    Debit(Amount),
}

/// What became of a transaction.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Outcome {
    /// It happened, with these movements in order.
    Applied {
        /// The movements.
        postings: List<Posting, POSTINGS_MAX>,
    },
    /// The ledger refused it; nothing happened, and its id is consumed.
    Refused(Refusal),
}

/// A receipt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Receipt {
    /// The format. A receipt with events is encoded with version 2 instead, and its events last.
    pub version: Version<1>,
    /// The transaction.
    pub transaction: TransactionId,
    /// What became of it.
    pub outcome: Outcome,
    /// What the instructions of added families did, in order.
    pub events: List<Event, EVENTS_MAX>,
}

impl Encode for Receipt {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), RawEncodeError> {
        let Self { version, transaction, outcome, events } = self;
        if events.is_empty() {
            (version, transaction, outcome).encode(encoder)
        } else {
            (Version::<2>, transaction, outcome, events).encode(encoder)
        }
    }
}

impl<C> Decode<C> for Receipt {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, RawDecodeError> {
        let version = u8::decode(decoder)?;
        if !matches!(version, 1 | 2) {
            return Err(codec::refused(format!("format version {version}, this software knows versions 1 and 2")));
        }
        let (transaction, outcome) = Decode::decode(decoder)?;
        let events = if version == 2 { Decode::decode(decoder)? } else { List::new() };
        Ok(Self { version: Version, transaction, outcome, events })
    }
}

impl<'de, C> BorrowDecode<'de, C> for Receipt {
    fn borrow_decode<D: BorrowDecoder<'de, Context = C>>(decoder: &mut D) -> Result<Self, RawDecodeError> {
        Self::decode(decoder)
    }
}

/// On the wire the version byte acts as the tag of an enum.
impl Schema for Receipt {
    const SHAPE: Shape = Shape::Named(|| {
        const ID: Field = Field { name: "transaction", doc: "The transaction.", shape: TransactionId::SHAPE };
        const OUTCOME: Field = Field { name: "outcome", doc: "Its outcome.", shape: Outcome::SHAPE };
        const EVENTS: Field = Field { name: "events", doc: "Its events.", shape: List::<Event, EVENTS_MAX>::SHAPE };
        const BODY: Body = Body::Enum(&[
            Variant { name: "Version1", doc: "A receipt without events.", tag: 1, fields: &[ID, OUTCOME] },
            Variant {
                name: "Version2",
                doc: "A receipt with at least one event.",
                tag: 2,
                fields: &[ID, OUTCOME, EVENTS],
            },
        ]);
        &Definition { module: module_path!(), name: "Receipt", doc: "A receipt.", body: BODY }
    });
}

/// Something that an instruction did and that postings do not show.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Event {
    /// The place of the instruction in the transaction, from 0.
    pub instruction: u8,
    /// What it did.
    pub kind: EventKind,
}

with_families! { extend_enum Unboxed<Event> in
/// An event, by its family.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum EventKind {}
}

/// Why and where the ledger refused a transaction.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Encode, Decode, Schema)]
#[error("instruction {instruction}: {reason}")]
pub struct Refusal {
    /// The place of the instruction in the transaction, from 0.
    pub instruction: u8,
    /// Why.
    pub reason: RefusalReason,
}

impl Receipt {
    /// Whether release 0.1.0 can decode it.
    pub fn is_of_first_release(&self) -> bool {
        match &self.outcome {
            Outcome::Applied { .. } => self.events.is_empty(),
            Outcome::Refused(Refusal { reason: RefusalReason::InvariantViolated(invariant), .. }) => {
                *invariant < Invariant::FamilyRulesHold
            }
            Outcome::Refused(refusal) => codec::is_declared_before(&refusal.reason, &RefusalReason::NotActive(0)),
        }
    }

    /// The receipt as a leaf of its block's receipt tree.
    pub fn leaf(&self) -> Digest {
        hash::hash_of(Context::Receipt, self)
    }
}
