//! Firm quotes: a provider reserves the limit of a quote, and can't change or withdraw it before it expires.
//!
//! Payers see it and use it like any other quote of [`super::fx`].

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use super::fx::Quote;
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Version};
use crate::families::refusal::refusals;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// A provider publishes a firm quote for a pair, in place of an ordinary one.
    Publish { provider: AccountId, from_asset: AssetCode, to_asset: AssetCode, quote: Quote },
    /// Releases what an expired quote still reserves. No party signs: nodes send it.
    Expire { provider: AccountId, from_asset: AssetCode, to_asset: AssetCode },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
    }

    fn steps(&self) -> usize {
        2
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key, which has the fields of the quote's own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub AssetCode, pub AssetCode, pub AccountId);

/// The funds behind a firm quote. It is deleted when they are used up or released.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The provider.
    pub provider: AccountId,
    /// The asset that it pays.
    pub asset: AssetCode,
    /// What is reserved.
    pub reserved: Amount,
    /// When the quote expires.
    pub expires: Timestamp,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The provider has no firm quote for the pair.
    Unknown,
    /// The quote is firm until this time.
    Firm(Timestamp),
}

refusals! { Refusal, _money;
    Unknown => "no_firm_quote", Transient, Public, "the provider has no firm quote for this pair";
    Firm(until) => "quote_is_firm", Transient, Public,
        "the quote is firm, and cannot be changed or withdrawn before {until}", until = utc(*until);
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
