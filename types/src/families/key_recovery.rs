//! Key recovery: an institution replaces the lost keys of one of its accounts, after a delay in which the holder can object.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::account::{AccountId, KeySet};
use crate::codec::{Decode, Encode, Version};
use crate::families::refusal::refusals;
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::time_text::utc;

const DAY: u64 = 24 * 60 * 60 * 1000;

/// The shortest delay, in milliseconds: longer than a weekend.
pub const DELAY_MIN: u64 = 3 * DAY;
/// The longest delay, in milliseconds.
pub const DELAY_MAX: u64 = 90 * DAY;
/// How long after the delay a recovery can be completed, in milliseconds.
pub const COMPLETION_PERIOD: u64 = 30 * DAY;

/// An instruction about the recovery of an account.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Instruction {
    /// The account.
    pub account: AccountId,
    /// What is done.
    pub action: Action,
}

/// The steps of a recovery.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Action {
    /// The institution announces new keys.
    Start {
        /// The new keys.
        keys: KeySet,
        /// How long the holder can object, in milliseconds.
        delay: u64,
    },
    /// The holder ends the recovery with the present keys.
    Object,
    /// The institution ends the recovery.
    Withdraw,
    /// The new keys take over, which proves that somebody has them.
    Complete,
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

/// An account has at most one recovery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub AccountId);

/// A recovery that was started.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The new keys.
    pub keys: KeySet,
    /// From when it can be completed.
    pub effective: Timestamp,
}

impl State {
    /// When it lapses (exclusive).
    pub fn until(&self) -> Timestamp {
        self.effective.saturating_add(COMPLETION_PERIOD)
    }
}

/// Why a step is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// None is pending.
    Unknown(AccountId),
    /// One is pending already.
    Pending(AccountId),
    /// The delay is too short or too long.
    Delay,
    /// The delay ends at this time.
    TooEarly(Timestamp),
    /// The new keys did not sign.
    NewKeysMissing,
}

refusals! { Refusal, _money;
    Unknown(account) => "no_key_recovery", Transient, Public, "no key recovery is pending for account {account}";
    Pending(account) => "key_recovery_pending", Transient, Public, "a key recovery is already pending for account {account}";
    Delay => "key_recovery_delay", Permanent, Public, "the delay of a key recovery must be 3 to 90 days";
    TooEarly(effective) => "key_recovery_too_early", Transient, Public,
        "the key recovery cannot be completed before {effective}", effective = utc(*effective);
    NewKeysMissing => "key_recovery_unsigned", Permanent, Public,
        "not authorised: the new keys must sign to complete a key recovery";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
