//! Gifts: value that whoever has a link may claim. The link holds the secret half of a key; the ledger knows the public half,
//! which names the gift.

use crate::account::{AccountId, AccountNumber, KeySet};
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::hash::{self, Context, Digest};
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;

/// The most shares of a gift.
pub const GIFT_SHARES_MAX: usize = 100;
/// The longest note of a gift, in bytes of UTF-8.
pub const GIFT_NOTE_BYTES_MAX: usize = 140;

/// How a gift is divided among those who claim it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum GiftDivision {
    /// Everybody gets the same; what can't be divided goes one unit each to the first.
    Equal,
    /// By chance, everybody at least one unit: a red packet.
    Random,
}

/// What somebody gives away.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Gift {
    /// Who gives; its keys sign.
    pub from: AccountId,
    /// Of what.
    pub asset: AssetCode,
    /// How much in all.
    pub amount: Amount,
    /// For how many.
    pub shares: u16,
    /// How it is divided.
    pub division: GiftDivision,
    /// The public half of the link's key: it names the gift, and is used once.
    pub key: PublicKey,
    /// Until when it can be claimed (exclusive); what is left then returns to the giver.
    pub until: Timestamp,
    /// A line for those who claim it; empty for none.
    pub note: Text<GIFT_NOTE_BYTES_MAX>,
}

/// Where a share goes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Receiver {
    /// Into an account that is open.
    Account(AccountId),
    /// Into a new account of an institution that lets gifts open some. Its number follows from its keys.
    New {
        /// The institution.
        institution: InstitutionCode,
        /// The keys that will act for the account.
        keys: KeySet,
    },
}

impl Receiver {
    /// The account that receives.
    pub fn account(&self) -> AccountId {
        match self {
            Self::Account(account) => *account,
            Self::New { institution, keys } => {
                let digest = hash::hash_of(Context::AccountOfKeys, keys);
                let number = digest.as_bytes().iter().take(8).fold(0u64, |sum, byte| sum << 8 | u64::from(*byte));
                // 18 digits, so that it is as long as the longest that people choose themselves.
                let number = number.checked_rem(NUMBERS).unwrap_or_default().saturating_add(NUMBERS);
                AccountId { institution: *institution, number: AccountNumber::from(number) }
            }
        }
    }
}

pub(super) const NUMBERS: u64 = 100_000_000_000_000_000;

/// One share of a gift that was claimed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Claimed {
    /// By whom.
    pub by: AccountId,
    /// How much.
    pub amount: Amount,
    /// When.
    pub at: Timestamp,
}

/// A gift as the ledger keeps it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct GiftState {
    /// The format.
    pub version: Version<1>,
    /// Who gives.
    pub from: AccountId,
    /// Of what.
    pub asset: AssetCode,
    /// How much in all.
    pub amount: Amount,
    /// For how many.
    pub shares: u16,
    /// How it is divided.
    pub division: GiftDivision,
    /// When it was made.
    pub created: Timestamp,
    /// Until when it can be claimed (exclusive).
    pub until: Timestamp,
    /// A line for those who claim it.
    pub note: Text<GIFT_NOTE_BYTES_MAX>,
    /// The shares that nobody has claimed; the giver's holding keeps them reserved.
    pub left: List<Amount, GIFT_SHARES_MAX>,
    /// The shares that were claimed, in their order.
    pub claimed: List<Claimed, GIFT_SHARES_MAX>,
    /// What went back to the giver.
    pub returned: Amount,
}

/// A number below `bound`, drawn from a value that nobody knew beforehand; 0 if the bound is 0. Off from even by less than one in
/// 2^64 over the bound.
pub fn draw(randomness: &Digest, key: &PublicKey, place: u32, bound: u64) -> u64 {
    let digest = hash::hash_of(Context::Draw, &(*randomness, *key, place));
    let drawn = digest.as_bytes().iter().take(8).fold(0u64, |sum, byte| sum << 8 | u64::from(*byte));
    // The product of two 64-bit numbers fits, and its upper half is below either.
    let product = u128::from(drawn).saturating_mul(u128::from(bound));
    u64::try_from(product >> 64).unwrap_or_default()
}
