//! Idempotency keys: any transaction can claim a key of an account or institution, and the ledger applies at most one
//! transaction with that key while it remembers it.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use super::payment::{Order, RUN_LABEL_BYTES_MAX};
use crate::codec::{Decode, Encode, Text, Version};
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
        let inputs = claims.iter().map(|Instruction::Claim { by, key }| Self::input(*by, key));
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
    /// Until when it is remembered (exclusive).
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
}

/// There are none, so a key never keeps a receipt from being proved in proof format 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
