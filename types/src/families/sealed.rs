//! Sealed fields: the encryption keys of institutions, and payment details that only they and their auditors can read.
//!
//! The ledger checks nothing about a ciphertext.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::account::AccountId;
use crate::codec::{Bytes, Decode, Encode, List, Version};
use crate::families::refusal::refusals;
use crate::hash::Digest;
use crate::institution::InstitutionCode;
use crate::schema::Schema;

/// The most readers of a note: two institutions and their auditors.
pub const READERS_MAX: usize = 4;
/// The longest ciphertext, in bytes.
pub const CIPHERTEXT_BYTES_MAX: usize = 2048;

/// An X25519 public key.
pub type SealingKey = [u8; 32];

/// A note, encrypted for one reader.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Envelope {
    /// The reader's key.
    pub reader: SealingKey,
    /// The encapsulated key of HPKE, followed by the ciphertext.
    pub ciphertext: Bytes<CIPHERTEXT_BYTES_MAX>,
}

/// The sealed details of a payment.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Note {
    /// The hash of the salted plaintext, so that all readers know that they read the same.
    pub commitment: Digest,
    /// One for each reader.
    pub envelopes: List<Envelope, READERS_MAX>,
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// An institution publishes its key, and that of its auditor.
    Register { institution: InstitutionCode, key: SealingKey, auditor: Option<SealingKey> },
    /// Attaches a note to the transfer that is the instruction before it.
    Attach { payer: AccountId, payee: AccountId, note: Note },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        1
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key of an institution's keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub InstitutionCode);

/// An institution's keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// Its own.
    pub key: SealingKey,
    /// Its auditor's.
    pub auditor: Option<SealingKey>,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The note has no reader, or follows no transfer between its accounts.
    Misplaced,
}

refusals! { Refusal, _money;
    Misplaced => "sealed_note_misplaced", Permanent, Public,
        "a sealed note needs a reader, and must directly follow a transfer between the same accounts";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// An institution published keys.
    Registered { institution: InstitutionCode },
}
