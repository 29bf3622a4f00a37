//! Standing orders with explicit dates as JSON.

use super::FamilyJson;
use super::standing_order::StandingOrderTerms;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::{AccountText, IdText, listed};
use syndic_api_schema_derive::json;
use syndic_types::families::payment_order::{Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::families::standing_order::StandingOrderId;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// The code of the refusal of a standing order that has already run with the same terms.
pub const REPEATED: &str = "standing_order_repeated";
/// The code of the refusal of a standing order whose reference has already paid its first date, with other terms.
pub const CONFLICT: &str = "standing_order_conflict";

/// The instructions. They need protocol 4.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Sets up a standing order that pays on the given dates. It is run, resumed and cancelled like any other. The payer signs.
    /// Needs protocol 4.
    #[serde(rename = "payment-order-create-dated")]
    #[schema(examples(json!({"kind": "payment-order-create-dated", "payer": "AB11-1001", "reference": "rent", "terms": {
        "payee": "CD23-2002", "asset": "EUR", "amount": "90000", "first": "1799049600000", "period": "month", "count": 2
    }, "dates": ["1799049600000", "1801468800000"]})))]
    CreateDated {
        /// The account that pays.
        payer: AccountText,
        /// The payer's reference for the standing order.
        reference: IdText,
        /// The terms of the standing order.
        terms: StandingOrderTerms,
        /// Up to 520 ascending dates, in milliseconds since 1970. `first` and `count` of the terms must agree with them.
        dates: Vec<Whole>,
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
        let Self::CreateDated { payer, reference, terms, dates } = self;
        Ok(Instruction::CreateDated {
            order: StandingOrderId { payer: payer.0, reference: reference.0.clone() },
            terms: terms.into(),
            dates: listed("dates", dates.iter().map(|date| Timestamp::new(date.0)))?,
        })
    }

    fn write(instruction: &Instruction) -> Self {
        let Instruction::CreateDated { order, terms, dates } = instruction;
        Self::CreateDated {
            payer: AccountText(order.payer),
            reference: IdText(order.reference.clone()),
            terms: terms.into(),
            dates: dates.iter().map(|date| Whole(date.get())).collect(),
        }
    }

    fn event(_: &Event) -> Option<EventJson> {
        None
    }

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        let Instruction::CreateDated { order: StandingOrderId { payer, reference }, terms, dates } = instruction;
        format!(
            "standing order {reference:?}: {payer} pays {} to {} on {} date(s) from {} to {}",
            money.of(terms.amount, terms.asset),
            terms.payee,
            dates.len(),
            utc(terms.first),
            utc(dates.last().copied().unwrap_or(terms.first))
        )
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}
