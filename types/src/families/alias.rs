//! Aliases: the BIC of an institution, and the IBAN or domestic number of an account.
//!
//! An alias is registered per institution. From protocol 4 on, a bank code belongs to its first registrant unless governance
//! assigns it, and only that institution registers numbers under it. An alias that several institutions claim is ambiguous,
//! and clients do not resolve it without a BIC.

mod bank_code;

pub use bank_code::bank_codes;

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::codec::{Decode, Encode, List, Text};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::Actor;
use crate::institution::InstitutionCode;
use crate::schema::Schema;

/// The longest alias, in characters: that of an IBAN.
pub const ALIAS_BYTES_MAX: usize = 34;
/// The most aliases of one account or institution.
pub const ALIASES_MAX: usize = 8;

/// An alias in the form that [`normalised`] gives.
pub type Alias = Text<ALIAS_BYTES_MAX>;

/// An identifier without spaces and in capitals, a number without leading zeros, and a head office's BIC without its branch
/// code. None unless 1 to 34 letters, digits, `-`, `/` and `.` remain.
pub fn normalised(text: &str) -> Option<Alias> {
    let text: String = text.split_whitespace().collect::<String>().to_ascii_uppercase();
    let is_head_office = |(bic, branch): &(&str, &str)| is_bic(bic) && branch.as_bytes() == [b'X'; 3];
    let text = match text.split_at_checked(8).filter(is_head_office) {
        Some((bic, _)) => bic,
        None if text.bytes().all(|byte| byte.is_ascii_digit()) => text.trim_start_matches('0'),
        None => &text,
    };
    let is_valid = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-/.".contains(&byte));
    text.parse().ok().filter(|_| is_valid)
}

/// Whether a text has the form of a BIC (ISO 9362).
pub fn is_bic(text: &str) -> bool {
    let is_allowed =
        |(place, byte): (usize, u8)| byte.is_ascii_uppercase() || byte.is_ascii_digit() && !matches!(place, 4 | 5);
    matches!(text.len(), 8 | 11) && text.bytes().enumerate().all(is_allowed)
}

/// An instruction. The owner's institution signs.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Instruction {
    /// The account or institution.
    pub owner: Actor,
    /// Its alias.
    pub alias: Alias,
    /// What to do.
    pub action: Action,
}

impl Instruction {
    /// The institution that signs.
    pub const fn institution(&self) -> InstitutionCode {
        match self.owner {
            Actor::Account(account) => account.institution,
            Actor::Institution(code) => code,
        }
    }
}

/// What to do with an alias.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Action {
    /// Register it. A repeat changes nothing.
    Add,
    /// Remove it.
    Remove,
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

/// The hash under which the state keeps an alias.
pub fn digest(alias: &Alias) -> Digest {
    hash::hash_of(Context::Name, &("alias", alias))
}

/// The state keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// An alias at one institution.
    Alias(Digest, InstitutionCode),
    /// The aliases of an account or institution.
    Owner(Actor),
    /// The institution to which governance has assigned a bank code.
    BankCode(Digest),
}

/// The state values. A later format is a further variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Whom an alias names.
    Alias(Actor),
    /// The aliases of an owner, oldest first; an empty list is not stored.
    Owner(List<Alias, ALIASES_MAX>),
    /// The owner of a bank code.
    BankCode(InstitutionCode),
}

/// Why an instruction about an alias is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// It is not in normal form.
    Malformed,
    /// It names somebody else at this institution.
    Taken(Actor),
    /// The owner has as many as it may.
    TooMany,
    /// The owner does not have it.
    Unknown,
    /// The alias is, or lies under, a bank code of this institution.
    ForeignBankCode(InstitutionCode),
}

refusals! { Refusal, _money;
    Malformed => "alias_malformed", Permanent, Public,
        "an alias has 1 to 34 capital letters, digits, `-`, `/` and `.`, and a number has no leading zeros";
    Taken(owner) => "alias_taken", Transient, Public, "the alias already names {owner}";
    TooMany => "too_many_aliases", Transient, Public, "an account or institution can have at most 8 aliases";
    Unknown => "no_alias", Transient, Public, "the account or institution does not have this alias";
    ForeignBankCode(owner) => "foreign_bank_code", Transient, Public,
        "the bank code belongs to institution {owner}; only a proposal can assign it to another";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
