//! Rights that belong to an account, whatever its keys are: a shop's grant, and the terms of its key recovery.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::account::{AccountId, KeySet, Label};
use crate::asset::ASSET_CODE_LENGTH_MAX;
use crate::calendar::DAY;
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::institution::InstitutionCode;
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;

/// How long an objection delays a recovery to which the holder had consented, in milliseconds.
pub const DISPUTE_DELAY: u64 = 30 * DAY;
/// How long a withdrawn consent stays in force, in milliseconds. The holder has this long to report a theft.
pub const CONSENT_NOTICE: u64 = 90 * DAY;

/// The first characters of asset codes.
pub type AssetPrefix = Text<ASSET_CODE_LENGTH_MAX>;

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// An institution gives its account a public name, and lets it issue vouchers and points. It replaces an earlier grant.
    Grant { account: AccountId, asset_prefix: AssetPrefix, name: Label, until: Timestamp },
    /// The institution ends that grant.
    Revoke { account: AccountId },
    /// The holder agrees that a recovery of the frozen account prevails over an objection, or gives notice of the end of that.
    Consent { account: AccountId, is_given: bool },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        5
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

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A shop's grant.
    Shop(AccountId),
    /// The shop to which an institution has granted the asset prefix with this hash.
    Prefix(InstitutionCode, Digest),
    /// A holder's consent.
    Consent(AccountId),
    /// An account's last key recovery.
    Recovery(AccountId),
    /// An account that is or was a settlement account.
    Settles(AccountId),
    /// What a staff key has used of its institution's state quota.
    Quota(InstitutionCode, PublicKey),
}

impl Key {
    /// The key of an institution's asset prefix.
    pub fn prefix(institution: InstitutionCode, prefix: &str) -> Self {
        Self::Prefix(institution, hash::hash_of(Context::Name, &("asset prefix", prefix)))
    }
}

/// A state entry, of the key with the same name.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// The grant.
    Shop(Shop),
    /// The shop.
    Prefix(AccountId),
    /// When it ends (exclusive), if it was withdrawn.
    Consent(Option<Timestamp>),
    /// The recovery.
    Recovery(Recovery),
    /// Since when it counts as one of the bank's own accounts.
    Settles(Timestamp),
    /// The entries that were added in the day that ends at `until`.
    Quota { entries: u64, until: Timestamp },
}

/// A shop's grant. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Shop {
    /// The format.
    pub version: Version<1>,
    /// The digest of the operator keys at the grant. The right to issue ends when they change.
    pub granted_by: Digest,
    /// How the codes of its assets begin.
    pub asset_prefix: AssetPrefix,
    /// Its public name; empty for none.
    pub name: Label,
    /// When it expires (exclusive).
    pub until: Timestamp,
}

/// An account's last key recovery. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Recovery {
    /// The format.
    pub version: Version<1>,
    /// The new keys.
    pub keys: KeySet,
    /// From when it can be completed.
    pub effective: Timestamp,
    /// Whether the holder's consent was in force at its start.
    pub has_consent: bool,
    /// How far it has come.
    pub stage: Stage,
}

impl Recovery {
    /// When it lapses (exclusive).
    pub fn until(&self) -> Timestamp {
        self.effective.saturating_add(super::key_recovery::COMPLETION_PERIOD)
    }

    /// Whether it has neither ended nor lapsed.
    pub fn is_pending(&self, now: Timestamp) -> bool {
        matches!(self.stage, Stage::Started | Stage::Disputed(_)) && now < self.until()
    }
}

/// How far a recovery has come. A started or disputed one may have lapsed since.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Stage {
    /// Nobody has objected.
    Started,
    /// The account's keys objected at this time, which only delayed it.
    Disputed(Timestamp),
    /// The account's keys ended it at this time.
    Stopped(Timestamp),
    /// The institution ended it.
    Withdrawn,
    /// The new keys took over.
    Completed,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// No asset code can begin with the prefix.
    Malformed,
    /// Another account has the prefix.
    PrefixTaken,
    /// The account has no grant.
    NoGrant,
    /// There is no consent to withdraw.
    NoConsent,
    /// The recovery was objected to before, and can be completed from this time.
    Disputed(Timestamp),
    /// Staff would give an account this staff key.
    StaffKey(PublicKey),
    /// A member's cash account would be closed.
    CashAccount,
}

refusals! { Refusal, _money;
    Malformed => "asset_prefix_malformed", Permanent, Public,
        "an asset prefix must be a capital letter, followed by capital letters or digits";
    PrefixTaken => "asset_prefix_taken", Transient, Public, "the institution has granted this asset prefix to another account";
    NoGrant => "no_shop_grant", Transient, Public, "the account has no grant to issue vouchers and points";
    NoConsent => "no_recovery_consent", Transient, Public, "the account has given no recovery consent, or has already withdrawn it";
    Disputed(effective) => "key_recovery_disputed", Transient, Public,
        "an objection is already recorded; while the account is frozen, the recovery can be completed from {effective}",
        effective = utc(*effective);
    StaffKey(key) => "staff_key_as_holder", Transient, Public, "{key} is a staff key, so staff cannot make it a key of an account";
    CashAccount => "cash_account_stays_open", Transient, Public, "a member's cash account cannot be closed";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
