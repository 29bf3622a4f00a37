//! Idempotency keys: any transaction can claim a key of an account or institution, and the ledger applies at most one
//! transaction with that key while it remembers it.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use super::payment::{Order, RUN_LABEL_BYTES_MAX};
use crate::codec::{Decode, Encode, Text, Version};
use crate::dated_keys::KeyDate;
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::{Actor, TransactionId};
use crate::numbers::Timestamp;
use crate::schema::Schema;

/// The longest idempotency key, in bytes of UTF-8.
pub const IDEMPOTENCY_KEY_BYTES_MAX: usize = 64;
/// The beginning of the keys that record a clerk's decisions. From protocol 5 on, any one key of the account can claim them.
pub const DECISION_PREFIX: &str = "decision:";
/// The run of the order keys that tasks give their collections.
pub const TASK_RUN: &str = "tasks";
/// The hexadecimal digits of the hash that stands for a key which is too long for an order key.
const SHORT_KEY_DIGITS: usize = 32;

/// A key as a run label or an order id: itself if it fits a run label, and otherwise its hash.
pub fn short_key(key: &Text<IDEMPOTENCY_KEY_BYTES_MAX>) -> String {
    if key.as_str().len() <= RUN_LABEL_BYTES_MAX {
        return key.as_str().to_owned();
    }
    hash::hash_of(Context::Name, &("task key", key)).to_string().chars().take(SHORT_KEY_DIGITS).collect()
}

/// The order key of the collection that a task makes under a key.
pub fn task_order(key: &Text<IDEMPOTENCY_KEY_BYTES_MAX>) -> Order {
    // Both texts fit.
    Order { run: TASK_RUN.parse().unwrap_or_default(), id: short_key(key).parse().unwrap_or_default() }
}

/// The second key of a task whose instructions differ between calls: the hash of its claim and its instructions at time zero.
pub fn fingerprint<I: Encode>(request: Vec<I>) -> Digest {
    hash::hash_of(Context::Name, &("task", request))
}

/// The instructions.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Claims a key for this transaction. Wherever it stands, a repeat is recognised before any instruction runs.
    Claim {
        /// The key's owner; its keys sign.
        by: Actor,
        /// The key.
        key: Text<IDEMPOTENCY_KEY_BYTES_MAX>,
    },
    /// The same for a [dated key](crate::dated_keys). The same text with another date, or with none, is another key.
    ClaimDated {
        /// The key's owner; its keys sign.
        by: Actor,
        /// The key's date.
        date: KeyDate,
        /// The key's text.
        key: Text<IDEMPOTENCY_KEY_BYTES_MAX>,
    },
}

impl Instruction {
    /// The claim of a key with or without a date.
    pub const fn new(by: Actor, date: Option<KeyDate>, key: Text<IDEMPOTENCY_KEY_BYTES_MAX>) -> Self {
        match date {
            Some(date) => Self::ClaimDated { by, date, key },
            None => Self::Claim { by, key },
        }
    }

    /// The key's owner.
    pub const fn owner(&self) -> Actor {
        let (Self::Claim { by, .. } | Self::ClaimDated { by, .. }) = self;
        *by
    }

    /// The key's date, if it has one.
    pub const fn date(&self) -> Option<KeyDate> {
        if let Self::ClaimDated { date, .. } = self { Some(*date) } else { None }
    }

    /// The key's text.
    pub const fn text(&self) -> &Text<IDEMPOTENCY_KEY_BYTES_MAX> {
        let (Self::Claim { key, .. } | Self::ClaimDated { key, .. }) = self;
        key
    }

    /// The text of a key without a date. Only such a key can have a further meaning, as a decision or an identity.
    pub const fn undated_text(&self) -> Option<&Text<IDEMPOTENCY_KEY_BYTES_MAX>> {
        if let Self::Claim { key, .. } = self { Some(key) } else { None }
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if self.date().is_some() { 7 } else { 3 }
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

/// The state key of an idempotency key: the hash of its owner and its text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub Digest);

impl Key {
    /// That of an owner's key.
    pub fn of(by: Actor, key: &Text<IDEMPOTENCY_KEY_BYTES_MAX>) -> Self {
        Self(hash::hash_of(Context::Name, &Self::input(by, key)))
    }

    /// Internal: those of some claims, faster than one by one.
    #[doc(hidden)]
    pub fn of_each(claims: &[&Instruction]) -> impl Iterator<Item = Self> {
        let inputs = claims.iter().map(|claim| Self::input(claim.owner(), claim.text()));
        hash::hash_of_each(Context::Name, inputs).into_iter().map(Self)
    }

    fn input(by: Actor, key: &Text<IDEMPOTENCY_KEY_BYTES_MAX>) -> impl Encode {
        ("idempotency", by, key)
    }
}

/// A key that was claimed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The transaction that claimed it.
    pub transaction: TransactionId,
    /// The hash of that transaction's instructions.
    pub instructions: Digest,
    /// Until when it is remembered (exclusive). For a dated key it is the end of time, because the window decides.
    pub until: Timestamp,
}

/// Why a key can't be claimed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// This transaction applied the same instructions with the key.
    Repeated(TransactionId),
    /// This transaction applied other instructions with the key.
    Conflict(TransactionId),
    /// The key is empty, or the transaction names it twice.
    Malformed,
    /// This transaction paid the identity.
    IdentityPaid(TransactionId),
    /// The claim of an identity is not the last instruction, or its owner does not make exactly one payment.
    IdentityMalformed,
    /// The key's date has left the window, so the ledger no longer knows whether the key was used.
    TooOld(KeyDate),
    /// The key's date is more than one day ahead.
    TooNew(KeyDate),
    /// An approval request or a payment file has a dated key.
    DatedKeyCannotWait,
}

refusals! { Refusal, _money;
    Repeated(first) => "idempotency_key_repeated", Permanent, Public,
        "transaction {first} already applied these instructions with this idempotency key";
    Conflict(first) => "idempotency_key_conflict", Permanent, Public,
        "transaction {first} already used this idempotency key, for other instructions";
    Malformed => "idempotency_key_malformed", Permanent, Public,
        "an idempotency key must not be empty, and must occur once in its transaction";
    IdentityPaid(first) => "identity_paid", Permanent, Public,
        "this invoice or pay period was already paid, in transaction {first}";
    IdentityMalformed => "identity_malformed", Permanent, Public,
        "the claim of a payment identity must be the last instruction, after exactly one transfer, conversion or collection of \
         its owner";
    TooOld(date) => "idempotency_key_too_old", Permanent, Public,
        "the ledger has forgotten the keys of {date}, so whether this one was used is unknown: look for the earlier transaction in \
         the owner's history from the day before that date on, and use a new key only if it is not there";
    TooNew(date) => "idempotency_key_too_new", Transient, Public,
        "the key's date {date} is more than one day ahead of the ledger's time: check the clock that made it, and look for an \
         earlier transaction in the owner's history before you use another key";
    DatedKeyCannotWait => "dated_key_not_allowed", Permanent, Public,
        "an approval request or a payment file needs a key without a date, because it can outlast the window. That is another key, \
         so first check that no earlier transaction has used the dated one";
}

/// There are none, so a key never keeps a receipt from being proved in proof format 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
