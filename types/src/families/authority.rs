//! Authority that outlives a signature: what ends when keys change, the suspension of an account's standing consents, and
//! the successor of a removed institution.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::account::AccountId;
use crate::codec::{Decode, Encode};
use crate::families::refusal::refusals;
use crate::hash::Digest;
use crate::ids::Actor;
use crate::institution::InstitutionCode;
use crate::schema::Schema;

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// The holder suspends all mandates, standing orders and quotes that its account has now, until it confirms them one by
    /// one. Reservations are not affected.
    Suspend { account: AccountId },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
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
    /// How often an account or an institution has changed its keys under protocol 4 or later.
    KeyChanges(Actor),
    /// How often an account has suspended its consents.
    Suspensions(AccountId),
    /// The number of an account's suspensions when it last confirmed the consent whose state key has this hash.
    Confirmed(AccountId, Digest),
    /// The successor of a removed institution.
    Successor(InstitutionCode),
}

/// A state entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of the first three keys; zero is not stored.
    Count(u64),
    /// Of [`Key::Successor`].
    Successor(InstitutionCode),
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// This account has suspended the mandate, standing order or quote.
    Suspended(AccountId),
    /// This institution has not been removed.
    NotRemoved(InstitutionCode),
}

refusals! { Refusal, _money;
    Suspended(account) => "consent_suspended", Transient, Public,
        "account {account} has suspended its mandates, standing orders and quotes, and has not confirmed this one";
    NotRemoved(code) => "institution_not_removed", Transient, Public, "institution {code} has not been removed";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
