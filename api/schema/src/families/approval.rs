//! What the JSON of agreements and contracts shares.

use crate::mirror::mirror;
use crate::text::{AccountText, DigestText, PublicKeyText};
use syndic_api_schema_derive::json;
use syndic_types::families::approval::{Signed, Status};
use syndic_types::numbers::Timestamp;

mirror! { out
    /// One key has signed for a party.
    struct PartySignature = Signed {
        /// The party's account.
        party: AccountText,
        /// The key.
        key: PublicKeyText,
    }
}

/// The stage of an agreement or a contract.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    /// A signature is missing. Nothing is reserved.
    Draft,
    /// Not all parties signed in time.
    Expired,
    /// All parties have signed.
    Active,
    /// It has run its course.
    Completed,
    /// It was withdrawn as a draft, or ended early.
    Cancelled,
}

impl Stage {
    /// The stage at a time.
    pub fn at(now: Timestamp, status: Status, sign_by: Timestamp) -> Self {
        match status {
            Status::Draft if now >= sign_by => Self::Expired,
            Status::Draft => Self::Draft,
            Status::Active => Self::Active,
            Status::Completed => Self::Completed,
            Status::Cancelled => Self::Cancelled,
        }
    }
}

/// Items in words, such as `A, B and C`.
pub(crate) fn joined<T: ToString>(items: impl IntoIterator<Item = T>, conjunction: &str) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} {conjunction} {last}", others.join(", ")),
        _ => items.concat(),
    }
}

/// Which agreements or contracts to list. A credential sees only those that name one of its accounts.
#[json(query)]
pub struct SignedTermsQuery {
    /// Only the one with this id.
    pub id: Option<DigestText>,
    /// Only those that name this account.
    pub account: Option<AccountText>,
    /// The `next` of the page before.
    pub after: Option<DigestText>,
}
