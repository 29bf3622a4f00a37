//! The four banks and their accounts.

use std::fmt;
use syndic_types::account::AccountId;

/// Has a standby and two replicas.
pub(crate) const AB: &str = "AB";
/// Has a private ledger.
pub(crate) const CD: &str = "CD";
/// Has a core system, and sends its bundles through the clearing.
pub(crate) const EF: &str = "EF";
pub(crate) const GH: &str = "GH";
pub(crate) const BANKS: [&str; 4] = [AB, CD, EF, GH];
pub(crate) const LEDGER_BANKS: [&str; 3] = [AB, CD, GH];

/// Where an account is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Home {
    Shared,
    Private,
    Core,
}

/// The value is the account number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u64)]
pub(crate) enum Role {
    Alice = 101,
    Bob = 102,
    /// Never has any money.
    Broke = 103,
    /// Gets an account from a new teller.
    Newcomer = 104,
    /// A mistyped number, without an account.
    Nobody = 199,
    /// Has two officers and a clerk.
    Firm = 201,
    Shop = 301,
    /// Pays for vouchers.
    Sponsor = 401,
    Fees = 501,
    Settlement = 9000,
    Position = 9_999_999_999_999_999_901,
    Suspense = 9_999_999_999_999_999_902,
    Guarantee = 9_999_999_999_999_999_904,
}

impl Role {
    pub(crate) const fn at(self, bank: &'static str) -> Party {
        Party { bank, role: self }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Party {
    pub(crate) bank: &'static str,
    pub(crate) role: Role,
}

impl Party {
    /// The accounts that exist on the first day.
    pub(crate) fn all() -> Vec<Self> {
        let roles: [(&[Role], &[&'static str]); 4] = [
            (&[Role::Alice, Role::Bob, Role::Firm, Role::Settlement], &BANKS),
            (&[Role::Shop, Role::Fees], &LEDGER_BANKS),
            (&[Role::Broke, Role::Sponsor], &[AB, CD]),
            (&[Role::Position, Role::Suspense, Role::Guarantee], &[CD]),
        ];
        let mut all = Vec::new();
        for (roles, banks) in roles {
            all.extend(roles.iter().flat_map(|role| banks.iter().map(|bank| role.at(bank))));
        }
        all
    }

    pub(crate) fn home(self) -> Home {
        match self.bank {
            CD if self.role != Role::Settlement => Home::Private,
            EF if self.role != Role::Settlement => Home::Core,
            _ => Home::Shared,
        }
    }

    pub(crate) const fn opening_cents(self) -> i64 {
        match self.role {
            Role::Broke | Role::Newcomer | Role::Nobody | Role::Fees | Role::Suspense => 0,
            Role::Settlement | Role::Position => 100_000_000,
            _ => 10_000_000,
        }
    }

    /// The file of its bank's operator key on its ledger.
    pub(crate) fn operator(self) -> String {
        format!("{}/{}.key", if self.home() == Home::Private { "private" } else { "shared" }, self.bank)
    }

    /// The options with which it signs.
    pub(crate) fn keys(self) -> String {
        match self.role {
            Role::Firm => format!("--key {self}.key --key {self}-second.key"),
            Role::Fees => format!("--key {}", self.operator()),
            _ => format!("--key {self}.key"),
        }
    }
}

impl fmt::Display for Party {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            formatter,
            "{}",
            AccountId { institution: self.bank.parse().unwrap(), number: (self.role as u64).into() }
        )
    }
}

impl fmt::Debug for Party {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?} {self}", self.role)
    }
}

pub(crate) fn decimal(cents: i64) -> String {
    format!("{}.{:02}", cents / 100, cents % 100)
}

/// An empty text is zero.
pub(crate) fn cents_of(decimal: &str) -> i64 {
    let (whole, part) = decimal.split_once('.').unwrap_or((decimal, ""));
    format!("{whole}{part:0<2}").parse().unwrap()
}
