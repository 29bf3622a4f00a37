//! Idempotency keys as JSON.

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, Written, mirror, mirrored_family};
use crate::text::{Format, texts};
use syndic_api_schema_derive::json;
use syndic_types::codec::Text;
use syndic_types::dated_keys::{self, KeyDate};
use syndic_types::families::idempotency::{Event, IDEMPOTENCY_KEY_BYTES_MAX, Instruction, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::identity::Identity;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::transaction::TransactionId;

/// The code of the refusal of a transaction whose instructions were applied before with the same key.
pub const REPEATED: &str = "idempotency_key_repeated";
/// The code of the refusal of a transaction whose key was used for another request.
pub const CONFLICT: &str = "idempotency_key_conflict";
/// The code of the refusal of a dated key that the ledger has forgotten.
pub const TOO_OLD: &str = "idempotency_key_too_old";
/// The code of the refusal of a dated key that is more than one day ahead.
pub const TOO_NEW: &str = "idempotency_key_too_new";
/// The window of dated keys ([`KeyWindowQuery`], [`KeyWindow`]).
pub const KEY_WINDOW: &str = "/v1/key-window";

/// Whether a refusal's code says that a key's date is outside the window. Unlike other refusals, it does not say that the key is free.
pub fn is_outside_window(code: &str) -> bool {
    matches!(code, TOO_OLD | TOO_NEW)
}

/// A date to check against the window.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct KeyWindowQuery {
    /// If this date is outside the window, the answer is the refusal that a transaction would get.
    pub date: Option<KeyDateText>,
}

/// The dates of the keys that the ledger takes and remembers now.
#[json]
#[non_exhaustive]
pub struct KeyWindow {
    /// A key lasts through so many days after its date.
    pub days: u16,
    /// The oldest date. After the window has been widened, it is later than `days` alone would make it.
    pub oldest: KeyDateText,
    /// The newest date, which is tomorrow in UTC.
    pub newest: KeyDateText,
}

impl KeyWindow {
    /// The ledger's window at a time.
    pub fn at(window: dated_keys::KeyWindow, now: Timestamp) -> Self {
        let (oldest, newest) = (window.oldest(now), dated_keys::KeyWindow::newest(now));
        Self { days: window.days, oldest: KeyDateText(oldest), newest: KeyDateText(newest) }
    }
}

texts! {
    /// The date of a dated key, such as `2027-01-05`.
    KeyDateText(KeyDate) as Format::Named("date", "^[0-9]{4}-[0-9]{2}-[0-9]{2}$");
    /// An idempotency key, such as a UUID.
    IdempotencyKeyText(Text<IDEMPOTENCY_KEY_BYTES_MAX>) as Format::Text(IDEMPOTENCY_KEY_BYTES_MAX);
    /// An account id or an institution code.
    ActorText(String) as Format::ACTOR;
}

impl ActorText {
    /// The account or institution.
    ///
    /// # Errors
    /// The text is neither.
    pub fn read(&self, field: &'static str) -> Result<Actor, FieldError> {
        let actor = self.0.parse().map(Actor::Institution).or_else(|_| self.0.parse().map(Actor::Account));
        actor.map_err(|reason| FieldError::Invalid { field, reason: reason.to_string() })
    }
}

impl From<Actor> for ActorText {
    fn from(actor: Actor) -> Self {
        Self(match actor {
            Actor::Account(account) => account.to_string(),
            Actor::Institution(code) => code.to_string(),
        })
    }
}

impl Written<Actor> for ActorText {
    fn of(own: &Actor) -> Self {
        Self::from(*own)
    }
}

impl Read<Actor> for ActorText {
    fn read_as(&self, field: &'static str) -> Result<Actor, FieldError> {
        self.read(field)
    }
}

mirror! {
    /// The instructions.
    enum InstructionJson = Instruction {
        /// Makes the transaction idempotent: the ledger applies at most one with this key and owner. Needs protocol 3.
        #[schema(examples(json!({"kind": "idempotency-key", "by": "AB11-1001", "key": "invoice-2026-117"})))]
        "idempotency-key" Claim {
            /// The key's owner, who must sign.
            by: ActorText,
            /// The key.
            key: IdempotencyKeyText,
        }
        /// The same for a key that has a date. The ledger remembers it while that date is in the window of `GET /v1/key-window`,
        /// and refuses it outside. Needs protocol 7.
        #[schema(examples(json!({"kind": "idempotency-dated-key", "by": "AB11-1001", "date": "2027-01-05", "key": "till-4-117"})))]
        "idempotency-dated-key" ClaimDated {
            /// The key's owner, who must sign.
            by: ActorText,
            /// The key's date. It is part of the key, so store it and repeat it in every retry.
            date: KeyDateText,
            /// The key's text.
            key: IdempotencyKeyText,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events, with repeats);

    fn describe(claim: &Instruction, _: &Money<'_>) -> String {
        let (by, key) = (claim.owner(), claim.text());
        if let Some(date) = claim.date() {
            return format!("idempotency key {key:?} of {by}, dated {date}");
        }
        match key.as_str().parse::<Identity>() {
            Ok(Identity { attempt: 0, .. }) => format!("{by} pays this invoice or period only once"),
            Ok(_) => format!("{by} pays this invoice or period AGAIN, after an earlier payment of it"),
            Err(_) => format!("idempotency key {key:?} of {by}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }

    fn first_transaction(refusal: &Refusal) -> Option<TransactionId> {
        match refusal {
            Refusal::Repeated(first) | Refusal::Conflict(first) | Refusal::IdentityPaid(first) => Some(*first),
            Refusal::Malformed
            | Refusal::IdentityMalformed
            | Refusal::TooOld(_)
            | Refusal::TooNew(_)
            | Refusal::DatedKeyCannotWait => None,
        }
    }
}
