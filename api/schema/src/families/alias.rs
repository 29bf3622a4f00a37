//! Aliases as JSON.

use super::FamilyJson;
use super::idempotency::ActorText;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::text::{Format, texts};
use syndic_api_schema_derive::json;
use syndic_types::families::alias::{ALIAS_BYTES_MAX, Action, Alias, Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::transaction::TransactionId;

/// The aliases of an account or institution ([`AliasesQuery`], [`Aliases`]).
pub const ALIASES: &str = "/v1/aliases";
/// Whom some aliases name ([`Aliases`], [`AliasOwners`]).
pub const ALIASES_QUERY: &str = "/v1/aliases/query";
/// The most aliases of one request.
pub const ALIASES_QUERY_MAX: usize = 1_000;

texts! {
    /// A BIC, IBAN or domestic number: in capitals, without spaces, leading zeros or a head office's branch code.
    AliasText(Alias) as Format::Text(ALIAS_BYTES_MAX);
}

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Registers an alias. The owner's institution signs. Needs protocol 3.
    #[serde(rename = "alias-add")]
    #[schema(examples(json!({"kind": "alias-add", "owner": "AB11-1001", "alias": "DE89370400440532013000"})))]
    Add {
        /// The account or institution.
        owner: ActorText,
        /// The alias.
        alias: AliasText,
    },
    /// Removes an alias. The owner's institution signs.
    #[serde(rename = "alias-remove")]
    #[schema(examples(json!({"kind": "alias-remove", "owner": "AB", "alias": "COBADEFF"})))]
    Remove {
        /// The account or institution.
        owner: ActorText,
        /// The alias.
        alias: AliasText,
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
        let (owner, alias, action) = match self {
            Self::Add { owner, alias } => (owner, alias, Action::Add),
            Self::Remove { owner, alias } => (owner, alias, Action::Remove),
        };
        Ok(Instruction { owner: owner.read("owner")?, alias: alias.0.clone(), action })
    }

    fn write(instruction: &Instruction) -> Self {
        let (owner, alias) = (instruction.owner.into(), AliasText(instruction.alias.clone()));
        match instruction.action {
            Action::Add => Self::Add { owner, alias },
            Action::Remove => Self::Remove { owner, alias },
        }
    }

    fn event(_: &Event) -> Option<EventJson> {
        None
    }

    fn describe(Instruction { owner, alias, action }: &Instruction, _: &Money<'_>) -> String {
        match action {
            Action::Add => format!("register the alias {alias} for {owner}"),
            Action::Remove => format!("remove the alias {alias} of {owner}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}

/// Whose aliases to list.
#[json(query)]
pub struct AliasesQuery {
    /// The account or institution.
    pub owner: String,
}

/// The aliases to resolve.
#[json(query)]
pub struct AliasOwnersQuery {
    /// Up to 100 aliases in any spelling, separated by commas.
    pub aliases: String,
}

/// Some aliases.
#[json]
#[serde(deny_unknown_fields)]
pub struct Aliases {
    /// The aliases. A request can have 1000, in any spelling.
    pub aliases: Vec<String>,
}

/// Whom some aliases name.
#[json]
pub struct AliasOwners {
    /// For each alias, in request order, the accounts or institutions that it names: at most one per institution.
    pub owners: Vec<Vec<String>>,
}
