//! The caller of a request: a role says what it may do, and a scope with whose accounts.

use crate::failure::Failure;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;
use std::ops::Bound;
use std::str::FromStr;
use std::sync::Arc;
use syndic_api_schema::problem::ProblemKind;
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;

/// The most accounts that a scope can name.
const ACCOUNTS_MAX: usize = 1_000;

/// What a credential may do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// Read the ledger.
    Reader,
    /// Read, and run audits.
    Auditor,
    /// Read, and prepare and submit transactions.
    Submitter,
    /// All of that, and see the node's metrics and peer addresses.
    Operator,
}

impl Role {
    /// Every role.
    pub const ALL: [Self; 4] = [Self::Reader, Self::Auditor, Self::Submitter, Self::Operator];
}

impl fmt::Display for Role {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(match self {
            Self::Reader => "reader",
            Self::Auditor => "auditor",
            Self::Submitter => "submitter",
            Self::Operator => "operator",
        })
    }
}

impl FromStr for Role {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let role = Self::ALL.into_iter().find(|role| role.to_string() == text);
        role.ok_or_else(|| "expected reader, submitter, auditor or operator".to_owned())
    }
}

/// Whose data a credential sees, and for whom it may submit. Written as `all`, an institution code, or accounts with commas.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Scope {
    /// Everybody.
    All,
    /// An institution and its accounts.
    Institution(InstitutionCode),
    /// These accounts; none for an anonymous visitor.
    Accounts(Arc<BTreeSet<AccountId>>),
}

impl Scope {
    pub fn of_accounts(accounts: impl IntoIterator<Item = AccountId>) -> Self {
        Self::Accounts(Arc::new(accounts.into_iter().collect()))
    }

    pub const fn is_all(&self) -> bool {
        matches!(self, Self::All)
    }

    pub fn has(&self, account: AccountId) -> bool {
        self.covers(Actor::Account(account))
    }

    /// Moves a lower bound past the accounts that are outside the scope, or not of `institution`. `None` if no account is left.
    pub fn skip(&self, institution: Option<InstitutionCode>, from: Bound<AccountId>) -> Option<Bound<AccountId>> {
        let code = match (self, institution) {
            (Self::Accounts(accounts), _) => {
                let mut rest = accounts.range((from, Bound::Unbounded)).copied();
                return rest.find(|each| institution.is_none_or(|code| code == each.institution)).map(Bound::Included);
            }
            (Self::All, None) => return Some(from),
            (Self::All, Some(code)) => code,
            (Self::Institution(own), asked) => Some(*own).filter(|own| asked.is_none_or(|code| code == *own))?,
        };
        match from {
            Bound::Included(account) | Bound::Excluded(account) if account.institution >= code => {
                (account.institution == code).then_some(from)
            }
            Bound::Included(_) | Bound::Excluded(_) | Bound::Unbounded => {
                Some(Bound::Included(AccountId { institution: code, number: 0.into() }))
            }
        }
    }

    pub fn covers(&self, actor: Actor) -> bool {
        match (self, actor) {
            (Self::All, _) => true,
            (
                Self::Institution(own),
                Actor::Account(AccountId { institution: code, .. }) | Actor::Institution(code),
            ) => *own == code,
            (Self::Accounts(accounts), Actor::Account(account)) => accounts.contains(&account),
            (Self::Accounts(_), Actor::Institution(_)) => false,
        }
    }

    /// Refuses an actor outside the scope, whether or not it exists.
    pub fn check(&self, actor: Actor) -> Result<(), Failure> {
        if self.covers(actor) {
            Ok(())
        } else {
            Err(forbidden(format!("{actor} is outside the scope of this credential")))
        }
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(&match self {
            Self::All => "all".to_owned(),
            Self::Institution(code) => code.to_string(),
            Self::Accounts(accounts) => accounts.iter().map(ToString::to_string).collect::<Vec<_>>().join(","),
        })
    }
}

impl FromStr for Scope {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text == "all" {
            return Ok(Self::All);
        }
        if let Ok(code) = text.parse() {
            return Ok(Self::Institution(code));
        }
        let account = |item: &str| {
            let expected = "expected `all`, an institution code, or accounts separated by commas";
            item.trim().parse().map_err(|reason| format!("{expected}; {item:?}: {reason}"))
        };
        let accounts = text.split(',').map(account).collect::<Result<Vec<AccountId>, String>>()?;
        if accounts.len() > ACCOUNTS_MAX {
            return Err(format!("a scope can name at most {ACCOUNTS_MAX} accounts"));
        }
        Ok(Self::of_accounts(accounts))
    }
}

impl TryFrom<String> for Scope {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

impl From<Scope> for String {
    fn from(scope: Scope) -> Self {
        scope.to_string()
    }
}

/// The sender of a request.
#[derive(Debug, Clone)]
pub struct Caller {
    /// None for a visitor of the public listener, except for the bank's staff.
    pub role: Option<Role>,
    pub scope: Scope,
}

/// The caller is known, and may not do this: status 403.
pub fn forbidden(detail: impl Into<String>) -> Failure {
    Failure::new(ProblemKind::NotAllowed, detail)
}

/// The credential is missing or invalid: status 401.
pub fn unauthenticated(detail: impl Into<String>) -> Failure {
    forbidden(detail).with_status(StatusCode::UNAUTHORIZED)
}

impl Caller {
    /// Whether this is a visitor of the public listener who has not signed the request.
    pub fn is_anonymous(&self) -> bool {
        self.role.is_none() && matches!(&self.scope, Scope::Accounts(accounts) if accounts.is_empty())
    }
}
