//! Restricted keys: further keys of an account or institution that sign only some kinds of instructions, up to an amount a
//! day and until an expiry.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::asset::{ASSET_CODE_LENGTH_MAX, AssetCode};
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::Digest;
use crate::ids::Actor;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;

/// The most permissions of a key.
pub const PERMISSIONS_MAX: usize = 32;
/// The most assets that a key can spend.
pub const DAILY_LIMITS_MAX: usize = 8;
/// The longest label, in bytes of UTF-8.
pub const LABEL_BYTES_MAX: usize = 64;
/// Restricted keys count only in a transaction with at most so many signers: each signer costs a read of the state.
pub const SIGNERS_MAX: usize = 4;
/// The period of a daily limit, which begins at midnight UTC.
pub const DAY_MILLISECONDS: u64 = 24 * 60 * 60 * 1000;
/// How long a payment code can be valid, in milliseconds.
pub const PAYMENT_CODE_MILLISECONDS_MAX: u64 = 15 * 60 * 1000;

/// A kind of instructions that a key may sign.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Permission {
    /// No instruction: signed read requests for the account.
    Read,
    /// Transfers and splits.
    Transfer,
    /// Refunds of payments that the account received.
    Refund,
    /// Holds, as payer or payee.
    Hold,
    /// Creating, pausing and returning gifts.
    Gift,
    /// Creating, taking and returning offers.
    Offer,
    /// Auctions, except sealed bids.
    Auction,
    /// Creating and cancelling payment requests. Paying one is a transfer.
    Request,
    /// Presenting and withdrawing the account's vouchers.
    Present,
    /// Redeeming vouchers as a merchant.
    Redeem,
    /// Reversing the account's redemptions.
    Reverse,
    /// Notarising documents.
    Record,
    /// For an institution: creating and minting vouchers and points whose codes begin with the key's prefix.
    Campaign,
    /// For a settlement account: sending, accepting and rejecting interbank bundles. From protocol 4.
    Interbank,
    /// A payment code: one transfer within the key's only limit. From protocol 4.
    PayOnce,
    /// For an institution's staff: opening and freezing accounts, and signing up shops. From protocol 4.
    Teller,
    /// For staff: approving requests together with a second officer. From protocol 4.
    Officer,
    /// Beside `Officer`: the requests that the key approves count against its daily limits. From protocol 5.
    Capped,
    /// Announcing and collecting direct debits, and surrendering mandates. From protocol 5.
    Collect,
    /// Opening payouts that pay line by line, and end within two hours. From protocol 5.
    Payout,
    /// Beside `Interbank`: paying accounts of this ledger by direct credits. From protocol 5.
    Direct,
}

impl Permission {
    /// The first protocol version in which it can be granted. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn since(self) -> u32 {
        if matches!(self, Self::Capped | Self::Collect | Self::Payout | Self::Direct) {
            return 5;
        }
        if matches!(self, Self::Interbank | Self::PayOnce | Self::Teller | Self::Officer) { 4 } else { 3 }
    }
}

/// An amount of an asset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Limit {
    /// The asset.
    pub asset: AssetCode,
    /// The amount.
    pub amount: Amount,
}

/// What a key may do.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// In ascending order, each once.
    pub permissions: List<Permission, PERMISSIONS_MAX>,
    /// What it may spend or reserve in a day, in ascending order of the assets; nothing of any other asset.
    pub daily_limits: List<Limit, DAILY_LIMITS_MAX>,
    /// How the asset codes of its campaigns begin; empty without [`Permission::Campaign`].
    pub asset_prefix: Text<ASSET_CODE_LENGTH_MAX>,
    /// When it expires (exclusive).
    pub until: Timestamp,
    /// What the owner calls it, such as `till 3`.
    pub label: Text<LABEL_BYTES_MAX>,
}

/// The instructions. The owner's own keys sign both.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Adds a key, or replaces its terms.
    Grant(Key, Terms),
    /// Removes a key.
    Revoke(Key),
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        match self {
            Self::Grant(_, terms) => terms.permissions.iter().map(|each| each.since()).max().unwrap_or(3),
            Self::Revoke(_) => 3,
        }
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

/// Names a restricted key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key {
    /// For whom it signs.
    pub owner: Actor,
    /// The public key.
    pub key: PublicKey,
}

/// A key that was granted.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The digest of the owner's keys at the grant. It is void while the owner has other keys.
    pub granted_by: Digest,
    /// What it may do.
    pub terms: Terms,
    /// The day of `spent`, counted from 1970.
    pub day: u64,
    /// What it spent on that day.
    pub spent: List<Limit, DAILY_LIMITS_MAX>,
}

impl State {
    /// The day in which a time lies.
    pub fn day_of(time: Timestamp) -> u64 {
        time.get().checked_div(DAY_MILLISECONDS).unwrap_or_default()
    }

    /// What the key has spent of an asset on the day of a time.
    pub fn spent_on(&self, time: Timestamp, asset: AssetCode) -> Amount {
        let spent = self.spent.iter().find(|spent| spent.asset == asset).filter(|_| self.day == Self::day_of(time));
        spent.map_or(Amount::ZERO, |spent| spent.amount)
    }
}

/// Why a restricted key can't be used, granted or revoked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The key lacks the permission.
    NotPermitted,
    /// The key expired at this time.
    Expired(Timestamp),
    /// The instruction spends more than is left for today.
    DailyLimit {
        /// The asset.
        asset: AssetCode,
        /// What is left.
        left: Amount,
        /// What it spends.
        wanted: Amount,
    },
    /// The terms contradict themselves or the owner.
    Malformed,
    /// The owner has no such key.
    Unknown,
    /// The payment code has paid.
    CodeUsed,
    /// The transfer exceeds the payment code's limit, or is in another asset.
    CodeLimit {
        /// The asset of the code.
        asset: AssetCode,
        /// The most that it pays.
        limit: Amount,
    },
}

refusals! { Refusal, money;
    NotPermitted => "key_not_permitted", Transient, Public,
        "not authorised: the restricted key is not permitted to sign this instruction";
    Expired(until) => "key_expired", Transient, Public,
        "not authorised: the restricted key expired at {until}", until = utc(*until);
    DailyLimit { asset, left, wanted } => "key_daily_limit", Transient, Public,
        "daily limit exceeded: the restricted key can spend {left} more today (UTC), {wanted} required",
        left = money.of(*left, *asset), wanted = money.of(*wanted, *asset);
    Malformed => "key_terms_malformed", Permanent, Public,
        "invalid terms: a restricted key needs sorted permissions and limits without repeats; `campaign` and `teller` \
         are for institutions, and `campaign` needs an asset prefix; an institution's key can otherwise have only \
         `record`, `officer` and `capped`, and limits only with `capped`, which needs `officer`; \
         `payonce` stands alone, with one limit";
    Unknown => "no_restricted_key", Transient, Public, "the owner has no such restricted key";
    CodeUsed => "payment_code_used", Permanent, Public, "the payment code has already paid";
    CodeLimit { asset, limit } => "payment_code_limit", Permanent, Public,
        "the payment code pays at most {limit}; the customer must confirm any other payment",
        limit = money.of(*limit, *asset);
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
