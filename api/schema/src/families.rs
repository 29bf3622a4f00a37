//! The JSON of the added instruction families, and the dispatch to them from the list in `syndic_types::with_families!`.

pub mod agreement;
pub mod alias;
pub mod approval;
pub mod approvals;
pub mod attestation;
pub mod authority;
pub mod campaign;
pub mod card;
pub mod checkout;
pub mod contract;
pub mod direct;
#[doc(hidden)]
pub mod directory;
pub mod distribution;
pub mod entitlement;
pub mod firm_quote;
pub mod fx;
pub mod hold;
pub mod idempotency;
pub mod interbank;
pub mod key_recovery;
pub mod kyc;
pub mod mandate;
pub mod notice;
pub mod payment_order;
pub mod payment_return;
pub mod payout;
pub mod policy;
pub mod restricted_key;
pub mod rights;
pub mod sealed;
pub mod settlement;
pub mod standby;
pub mod standing_order;

use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use serde::{Deserialize, Serialize};
use syndic_api_schema_derive::json;
use syndic_types::families::refusal::Money;
use syndic_types::instruction::{FamilyInstruction, Instruction};
use syndic_types::receipt::{self, EventKind, RefusalReason};
use syndic_types::transaction::TransactionId;
use syndic_types::with_families;
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::{Object, ObjectBuilder, Type};
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::{RefOr, Schema};
#[cfg(any(test, feature = "openapi"))]
use utoipa::{PartialSchema, ToSchema};

/// The JSON form of a family's instructions. Its module implements this for an enum named `InstructionJson`, tagged by `kind`,
/// whose kinds begin with the module's name.
pub(crate) trait FamilyJson: Sized {
    type Instruction;
    type Refusal;
    type Event;
    /// The JSON form of its events, tagged by `kind`.
    type EventJson;

    fn read(&self) -> Result<Self::Instruction, FieldError>;

    fn write(instruction: &Self::Instruction) -> Self;

    fn event(event: &Self::Event) -> Option<Self::EventJson>;

    /// The instruction in words.
    fn describe(instruction: &Self::Instruction, money: &Money<'_>) -> String;

    /// The assets of the amounts that it names without one. References come from the payment record.
    fn details(instruction: &Self::Instruction, state: Lookup<'_>) -> Details;

    /// The earlier transaction that a refusal of a repeat names.
    fn first_transaction(refusal: &Self::Refusal) -> Option<TransactionId>;
}

/// Something that an instruction did and that postings do not show.
#[json]
pub struct ReceiptEvent {
    /// The index of the instruction, from 0.
    pub instruction: u8,
    /// What it did.
    pub detail: EventDetail,
}

impl ReceiptEvent {
    /// Whether clients of release 0.2.0 would refuse a whole answer for this event.
    pub(crate) const fn needs_newer_client(&self) -> bool {
        matches!(self.detail, EventDetail::Interbank(_)) || self.needs_protocol_5()
    }

    /// The same for clients of release 0.3.0.
    pub(crate) const fn needs_protocol_5(&self) -> bool {
        matches!(self.detail, EventDetail::Direct(_))
    }

    /// The events of a receipt.
    pub fn all_of(receipt: &receipt::Receipt) -> Vec<Self> {
        let event = |event: &receipt::Event| {
            Some(Self { instruction: event.instruction, detail: EventDetail::of(&event.kind)? })
        };
        receipt.events.iter().filter_map(event).collect()
    }
}

macro_rules! dispatch {
    ($released:tt [$($Name:ident $name:ident),*]) => {
        /// An instruction of a family that was added after release 0.1.0.
        #[derive(Debug, Clone, PartialEq, Eq, Serialize)]
        #[serde(untagged)]
        pub enum AddedInstruction {
            $(#[doc = concat!("Of [`", stringify!($name), "`].")] $Name($name::InstructionJson),)*
        }

        /// An event, by its `kind`.
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(untagged)]
        pub enum EventDetail {
            $(#[doc = concat!("Of [`", stringify!($name), "`].")] $Name($name::EventJson),)*
        }

        impl AddedInstruction {
            /// Parses an instruction, if its kind belongs to an added family.
            pub(crate) fn parse(kind: &str, json: &str) -> Option<Result<Self, serde_json::Error>> {
                let is_of = |family: &str| kind.starts_with(&format!("{}-", family.replace('_', "-")));
                $(if is_of(stringify!($name)) {
                    return Some(serde_json::from_str(json).map(Self::$Name));
                })*
                None
            }

            pub(crate) fn read(&self) -> Result<Instruction, FieldError> {
                match self {
                    $(Self::$Name(json) => json.read().map(Instruction::from),)*
                }
            }

            pub(crate) fn write(instruction: &Instruction) -> Option<Self> {
                match instruction.family() {
                    $(FamilyInstruction::$Name(own) => Some(Self::$Name(FamilyJson::write(own))),)*
                    _ => None,
                }
            }

            /// The schema of each kind, and into `parts` those that they refer to.
            #[cfg(any(test, feature = "openapi"))]
            pub(crate) fn schemas(parts: &mut Vec<(String, RefOr<Schema>)>) -> Vec<RefOr<Schema>> {
                $(<$name::InstructionJson as ToSchema>::schemas(parts);)*
                [$(kinds_of($name::InstructionJson::schema())),*].concat()
            }
        }

        impl EventDetail {
            fn of(event: &EventKind) -> Option<Self> {
                match event {
                    $(EventKind::$Name(event) => $name::InstructionJson::event(event).map(Self::$Name),)*
                }
            }
        }

        #[cfg(any(test, feature = "openapi"))]
        impl PartialSchema for EventDetail {
            fn schema() -> RefOr<Schema> {
                any_event([$(kinds_of($name::EventJson::schema())),*].concat())
            }
        }

        #[cfg(any(test, feature = "openapi"))]
        impl ToSchema for EventDetail {
            fn schemas(parts: &mut Vec<(String, RefOr<Schema>)>) {
                $(<$name::EventJson as ToSchema>::schemas(parts);)*
            }
        }

        pub(crate) fn describe(instruction: &Instruction, money: &Money<'_>) -> Option<String> {
            match instruction.family() {
                $(FamilyInstruction::$Name(own) => Some($name::InstructionJson::describe(own, money)),)*
                _ => None,
            }
        }

        pub(crate) fn details(instruction: &Instruction, state: Lookup<'_>) -> Option<Details> {
            match instruction.family() {
                $(FamilyInstruction::$Name(own) => Some($name::InstructionJson::details(own, state)),)*
                _ => None,
            }
        }

        pub(crate) fn first_transaction(reason: &RefusalReason) -> Option<TransactionId> {
            match reason {
                $(RefusalReason::$Name(own) => $name::InstructionJson::first_transaction(own),)*
                _ => None,
            }
        }
    };
}

with_families!(dispatch);

/// One object with the fields of every kind of event, because many client generators can't handle a union in a response.
#[cfg(any(test, feature = "openapi"))]
fn any_event(kinds: Vec<RefOr<Schema>>) -> RefOr<Schema> {
    let (mut event, mut names) = (Object::new(), Vec::new());
    for kind in kinds {
        let RefOr::T(Schema::Object(mut kind)) = kind else { continue };
        if let Some(RefOr::T(Schema::Object(name))) = kind.properties.remove("kind") {
            names.extend(name.enum_values.unwrap_or_default());
        }
        event.properties.extend(kind.properties);
    }
    // These names have different types in different kinds.
    let text = |description: &str| ObjectBuilder::new().schema_type(Type::String).description(Some(description));
    let changes =
        [agreement::AgreementChange::schema(), hold::HoldChange::schema()].into_iter().flat_map(
            |schema| match schema {
                RefOr::T(Schema::Object(change)) => change.enum_values.unwrap_or_default(),
                _ => Vec::new(),
            },
        );
    let mut values = Vec::new();
    for change in changes {
        values.extend((!values.contains(&change)).then_some(change));
    }
    let any = ObjectBuilder::new().schema_type(utoipa::openapi::schema::SchemaType::AnyValue);
    for (name, schema) in [
        ("by", text("An account or an institution, depending on `kind`.")),
        ("creditor", text("An account or an institution, depending on `kind`.")),
        ("change", text("What happened to an agreement or a hold.").enum_values(Some(values))),
        ("sequence", any.description(Some("A number, or for an interbank bundle a string of digits."))),
    ] {
        event.properties.insert(name.to_owned(), schema.into());
    }
    let kind = ObjectBuilder::new().schema_type(Type::String).enum_values(Some(names));
    let description = "An event. Its `kind` says which other fields it has. Later versions add kinds.";
    ObjectBuilder::from(event).property("kind", kind).required("kind").description(Some(description)).into()
}

/// The variants of a tagged enum.
#[cfg(any(test, feature = "openapi"))]
fn kinds_of(schema: RefOr<Schema>) -> Vec<RefOr<Schema>> {
    if let RefOr::T(Schema::OneOf(union)) = schema { union.items } else { Vec::new() }
}
