//! Idempotency keys as JSON.

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, Written, mirror, mirrored_family};
use crate::text::{Format, texts};
use syndic_api_schema_derive::json;
use syndic_types::codec::Text;
use syndic_types::families::idempotency::{Event, IDEMPOTENCY_KEY_BYTES_MAX, Instruction, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::identity::Identity;
use syndic_types::instruction::Actor;
use syndic_types::transaction::TransactionId;

/// The code of the refusal of a transaction whose instructions were applied before with the same key.
pub const REPEATED: &str = "idempotency_key_repeated";
/// The code of the refusal of a transaction whose key was used for another request.
pub const CONFLICT: &str = "idempotency_key_conflict";

texts! {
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
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events, with repeats);

    fn describe(Instruction::Claim { by, key }: &Instruction, _: &Money<'_>) -> String {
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
            Refusal::Malformed | Refusal::IdentityMalformed => None,
        }
    }
}
