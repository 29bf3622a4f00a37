//! What agreements and contracts share: parties that sign the same terms, key by key, over days.

use crate::account::{AccountId, KEYS_MAX};
use crate::codec::{Decode, Encode, List, Text};
use crate::schema::Schema;
use crate::signature::PublicKey;

/// The most parties of an agreement or a contract.
pub const PARTIES_MAX: usize = 8;
/// The longest title, in bytes of UTF-8.
pub const TITLE_BYTES_MAX: usize = 140;

/// What the terms are about, for people.
pub type Title = Text<TITLE_BYTES_MAX>;
/// The accounts that must sign.
pub type Parties = List<AccountId, PARTIES_MAX>;
/// The signatures so far.
pub type Signatures = List<Signed, { PARTIES_MAX * KEYS_MAX }>;

/// One key has signed for a party.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Signed {
    /// The party.
    pub party: AccountId,
    /// The key.
    pub key: PublicKey,
}

/// The stage of an agreement or a contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Status {
    /// A signature is missing. Nothing is reserved.
    Draft,
    /// All parties have signed.
    Active,
    /// It has run its course.
    Completed,
    /// It was withdrawn as a draft, or ended early.
    Cancelled,
}
