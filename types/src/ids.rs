//! The ids of transactions and instructions, and of the parties that sign them.

use crate::account::AccountId;
use crate::codec::{Decode, Encode};
use crate::hash::Digest;
use crate::institution::InstitutionCode;
use crate::schema::Schema;
use std::fmt;

/// The id of a transaction: the hash of its unsigned content.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct TransactionId(pub Digest);

impl fmt::Display for TransactionId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl fmt::Debug for TransactionId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl std::str::FromStr for TransactionId {
    type Err = crate::hash::NotADigest;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

/// The id of one instruction, and so of the payment, offer, auction or request that it made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct PaymentId {
    /// The transaction.
    pub transaction: TransactionId,
    /// The instruction's place in it, from 0.
    pub instruction: u8,
}

/// Who acts: an account by its keys, or an institution by its operator keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Actor {
    /// An account.
    Account(AccountId),
    /// An institution.
    Institution(InstitutionCode),
}

impl fmt::Display for PaymentId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.transaction, self.instruction)
    }
}

impl fmt::Display for Actor {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Account(account) => write!(formatter, "account {account}"),
            Self::Institution(code) => write!(formatter, "institution {code}"),
        }
    }
}

/// Without an index it is the first instruction.
impl std::str::FromStr for PaymentId {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (transaction, place) = text.split_once(':').unwrap_or((text, "0"));
        let parts = transaction.parse().ok().zip(place.parse().ok());
        let (transaction, instruction) = parts.ok_or("expected a transaction id, a colon and an instruction index")?;
        Ok(Self { transaction, instruction })
    }
}
