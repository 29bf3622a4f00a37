//! Customer checks (KYC): an institution attests that it has identified an account's holder. Only a salted hash of the
//! documents is on the ledger.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::account::AccountId;
use crate::codec::{Decode, Encode, Version};
use crate::families::refusal::refusals;
use crate::hash::Digest;
use crate::numbers::Timestamp;
use crate::schema::Schema;

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// The account's institution records its check, in place of any earlier one.
    Attest { account: AccountId, level: u8, expires: Timestamp, documents: Digest },
    /// The account's institution adopts the check of the same customer's account `on`, with the customer's consent.
    Rely { account: AccountId, on: AccountId, documents: Digest },
    /// The account's institution revokes its check. Checks that rely on it stop counting too.
    Revoke { account: AccountId },
    /// The holder lets the institution of its other account `to` have the documents and rely on the check.
    Consent { account: AccountId, to: AccountId, expires: Timestamp },
    /// The holder withdraws a consent.
    Withdraw { account: AccountId, to: AccountId },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        2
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
    /// The check of an account.
    Check(AccountId),
    /// The consent of an account's holder, in favour of the institution of the second account.
    Consent(AccountId, AccountId),
}

/// A check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Check {
    /// The format.
    pub version: Version<1>,
    /// How thorough it was, from 1. The consortium agrees on what the levels mean.
    pub level: u8,
    /// When it was recorded.
    pub recorded: Timestamp,
    /// When it expires.
    pub expires: Timestamp,
    /// The salted hash of the documents.
    pub documents: Digest,
    /// The account whose check it adopts.
    pub relies_on: Option<AccountId>,
}

impl Check {
    /// The level that counts at a time, given the check that it relies on; 0 for none.
    pub fn level_at(&self, now: Timestamp, source: Option<&Self>) -> u8 {
        let own = if now < self.expires { self.level } else { 0 };
        match (self.relies_on, source) {
            (None, _) => own,
            (Some(_), Some(source)) if source.documents == self.documents => own.min(source.level_at(now, None)),
            (Some(_), _) => 0,
        }
    }
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Check`].
    Check(Check),
    /// Of [`Key::Consent`]: when it expires.
    Consent(Timestamp),
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The level is 0, or both accounts are the same.
    Malformed,
    /// This account has no valid check of its own.
    NoCheck(AccountId),
    /// There is no valid consent.
    NoConsent,
    /// The documents are not those of the check.
    OtherDocuments,
    /// This account needs a check of this level.
    LevelTooLow(AccountId, u8),
}

refusals! { Refusal, _money;
    Malformed => "kyc_malformed", Permanent, Public, "a customer check needs a level of at least 1, and a consent needs two different accounts";
    NoCheck(account) => "no_kyc_check", Transient, Public, "account {account} has no valid customer check of its own";
    NoConsent => "no_kyc_consent", Transient, Public, "the customer has given no consent, or it has expired";
    OtherDocuments => "kyc_documents_differ", Transient, Public, "the documents do not match the hash of the customer check";
    LevelTooLow(account, level) => "kyc_level_too_low", Transient, Public,
        "account {account} needs a valid customer check of level {level} or higher";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A check was recorded.
    Checked { account: AccountId, level: u8, expires: Timestamp, relies_on: Option<AccountId> },
    /// A check was revoked.
    Revoked { account: AccountId },
    /// A consent was given until a time, or withdrawn.
    Consented { account: AccountId, to: AccountId, expires: Option<Timestamp> },
}
