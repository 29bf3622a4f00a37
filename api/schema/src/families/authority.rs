//! The suspension of consents, and the successors of removed institutions, as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::text::AccountText;
use syndic_api_schema_derive::json;
use syndic_types::families::authority::{Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;

/// Lists what lets others debit an account later ([`ConsentsQuery`], [`ConsentPage`]).
pub const CONSENTS: &str = "/v1/consents";
/// Lists the successors of removed institutions ([`Successors`]).
pub const SUCCESSORS: &str = "/v1/successors";

mirror! {
    /// The instructions. They need protocol 4.
    enum InstructionJson = Instruction {
        /// Suspends all mandates, standing orders and ordinary quotes that an account has now, until it confirms them one by
        /// one. Reservations are not affected. The account's keys sign. Needs protocol 4.
        #[schema(examples(json!({"kind": "authority-suspend", "account": "AB11-1001"})))]
        "authority-suspend" Suspend {
            /// The account.
            account: AccountText,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        let Instruction::Suspend { account } = instruction;
        format!("{account} suspends all its mandates, standing orders and ordinary quotes until it confirms each")
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// Whose consents to list.
#[json(query)]
pub struct ConsentsQuery {
    /// The account.
    pub account: AccountText,
    /// The `next` of the previous page.
    pub after: Option<String>,
    /// The page size.
    pub limit: Option<u32>,
}

/// A kind of consent.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ConsentKind {
    /// A direct debit mandate. `mandate-resume` confirms it.
    Mandate,
    /// A standing order. `standing-order-resume` confirms it.
    StandingOrder,
    /// A quote that is not firm. Quoting again confirms it.
    Quote,
}

/// Something that lets others debit an account without a further signature.
#[json]
pub struct Consent {
    /// Its kind.
    pub kind: ConsentKind,
    /// A description for people.
    pub description: String,
    /// Whether the account has suspended it and not confirmed it since.
    pub is_suspended: bool,
}

/// A page of consents.
#[json]
pub struct ConsentPage {
    /// The consents that have not ended. A page can be empty although more follow.
    pub consents: Vec<Consent>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

/// A removed institution and its successor.
#[json]
pub struct Succession {
    /// The removed institution.
    pub institution: String,
    /// The institution that governance has named. If that was removed too, its own successor signs.
    pub successor: String,
}

/// The successors of removed institutions.
#[json]
pub struct Successors {
    /// One entry for each removed institution that has a successor, sorted by its code.
    pub successors: Vec<Succession>,
}
