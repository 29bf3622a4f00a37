//! Key recovery as JSON.

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::keys::{WeightedKey, key_set, keys_text, weighted_keys};
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::AccountText;
use syndic_api_schema_derive::json;
use syndic_types::families::key_recovery::{Action, Event, Instruction, Refusal, State};
use syndic_types::families::refusal::Money;
use syndic_types::transaction::TransactionId;

/// The pending key recovery of an account ([`KeyRecovery`]).
pub const KEY_RECOVERY: &str = "/v1/accounts/{account}/key-recovery";

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Announces new keys for an account whose keys are lost. The account's institution signs. Needs protocol 3.
    #[serde(rename = "key-recovery-start")]
    #[schema(examples(json!({
        "kind": "key-recovery-start", "account": "AB11-1001", "threshold": 1, "delay": "259200000",
        "keys": [{"key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29", "weight": 1}]
    })))]
    Start {
        /// The account.
        account: AccountText,
        /// The new keys.
        keys: Vec<WeightedKey>,
        /// The weight of the new keys that must sign.
        threshold: u32,
        /// How long the holder can object, in milliseconds: 3 to 90 days.
        delay: Whole,
    },
    /// Ends a key recovery. The account's present keys sign. Needs protocol 3.
    #[serde(rename = "key-recovery-object")]
    #[schema(examples(json!({"kind": "key-recovery-object", "account": "AB11-1001"})))]
    Object {
        /// The account.
        account: AccountText,
    },
    /// Ends a key recovery. The account's institution signs. Needs protocol 3.
    #[serde(rename = "key-recovery-withdraw")]
    #[schema(examples(json!({"kind": "key-recovery-withdraw", "account": "AB11-1001"})))]
    Withdraw {
        /// The account.
        account: AccountText,
    },
    /// Replaces the account's keys once the delay has passed. The new keys sign. Needs protocol 3.
    #[serde(rename = "key-recovery-complete")]
    #[schema(examples(json!({"kind": "key-recovery-complete", "account": "AB11-1001"})))]
    Complete {
        /// The account.
        account: AccountText,
    },
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        let (account, action) = match self {
            Self::Start { account, keys, threshold, delay } => {
                (account, Action::Start { keys: key_set(keys, *threshold)?, delay: delay.0 })
            }
            Self::Object { account } => (account, Action::Object),
            Self::Withdraw { account } => (account, Action::Withdraw),
            Self::Complete { account } => (account, Action::Complete),
        };
        Ok(Instruction { account: account.0, action })
    }

    fn write(instruction: &Instruction) -> Self {
        let account = AccountText(instruction.account);
        match &instruction.action {
            Action::Start { keys, delay } => {
                Self::Start { account, keys: weighted_keys(keys), threshold: keys.threshold, delay: Whole(*delay) }
            }
            Action::Object => Self::Object { account },
            Action::Withdraw => Self::Withdraw { account },
            Action::Complete => Self::Complete { account },
        }
    }

    fn event(_: &Event) -> Option<EventJson> {
        None
    }

    fn describe(Instruction { account, action }: &Instruction, _: &Money<'_>) -> String {
        let institution = account.institution;
        match action {
            Action::Start { keys, delay } => format!(
                "{institution} starts to replace the keys of {account} with {}; the holder has {} days to object",
                keys_text(keys),
                delay / 86_400_000
            ),
            Action::Object => format!("the holder of {account} objects to the key recovery"),
            Action::Withdraw => format!("{institution} withdraws the key recovery of {account}"),
            Action::Complete => format!("the new keys take over {account}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}

/// A pending key recovery.
#[json]
pub struct KeyRecovery {
    /// The new keys.
    pub keys: Vec<WeightedKey>,
    /// The weight of the new keys that must sign.
    pub threshold: u32,
    /// From when the new keys can complete it, in milliseconds since 1970. The holder can object until they do.
    pub effective: Whole,
    /// When it lapses, in milliseconds since 1970.
    pub until: Whole,
}

impl From<&State> for KeyRecovery {
    fn from(state: &State) -> Self {
        Self {
            keys: weighted_keys(&state.keys),
            threshold: state.keys.threshold,
            effective: Whole(state.effective.get()),
            until: Whole(state.until().get()),
        }
    }
}
