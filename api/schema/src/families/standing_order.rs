//! Standing orders as JSON.

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::payment_failure::PaymentFailure;
use crate::text::{AccountText, AssetText, DigestText, IdText, PeriodText, RemittanceText, given};
use syndic_api_schema_derive::json;
use syndic_types::families::payment_order::due;
use syndic_types::families::refusal::Money;
use syndic_types::families::standing_order::{
    Action, Change, Event, Instruction, Refusal, StandingOrderId, State, Terms,
};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// Lists an account's standing orders ([`StandingOrdersQuery`], [`StandingOrderPage`]).
pub const STANDING_ORDERS: &str = "/v1/standing-orders";

/// What a standing order pays, and when.
#[json]
#[serde(deny_unknown_fields)]
pub struct StandingOrderTerms {
    /// The account that is paid.
    pub payee: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount of each payment, in minor units.
    pub amount: Whole,
    /// When the first payment is due, in milliseconds since 1970.
    pub first: Whole,
    /// How far apart the payments are.
    pub period: PeriodText,
    /// The offset from UTC at which months are counted, in minutes.
    #[serde(default)]
    pub utc_offset: i16,
    /// The number of dates; absent for no end.
    pub count: Option<u32>,
    /// A text for the payee.
    pub remittance: Option<RemittanceText>,
}

impl From<&Terms> for StandingOrderTerms {
    fn from(terms: &Terms) -> Self {
        Self {
            payee: AccountText(terms.payee),
            asset: AssetText(terms.asset),
            amount: Whole(terms.amount.get()),
            first: Whole(terms.first.get()),
            period: PeriodText(terms.period),
            utc_offset: terms.utc_offset,
            count: terms.count,
            remittance: given(&terms.remittance).map(RemittanceText),
        }
    }
}

impl From<&StandingOrderTerms> for Terms {
    fn from(terms: &StandingOrderTerms) -> Self {
        Self {
            payee: terms.payee.0,
            asset: terms.asset.0,
            amount: Amount::new(terms.amount.0),
            first: Timestamp::new(terms.first.0),
            period: terms.period.0,
            utc_offset: terms.utc_offset,
            count: terms.count,
            remittance: terms.remittance.clone().map(|text| text.0).unwrap_or_default(),
        }
    }
}

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Sets up a standing order. The payer signs. Needs protocol 3.
    #[serde(rename = "standing-order-create")]
    #[schema(examples(json!({"kind": "standing-order-create", "payer": "AB11-1001", "reference": "rent", "terms": {
        "payee": "CD23-2002", "asset": "EUR", "amount": "90000", "first": "1798761600000", "period": "month"
    }})))]
    Create {
        /// The account that pays.
        payer: AccountText,
        /// The payer's reference for the standing order.
        reference: IdText,
        /// What is paid, and when.
        terms: StandingOrderTerms,
    },
    /// Ends a standing order. The payer signs.
    #[serde(rename = "standing-order-cancel")]
    #[schema(examples(json!({"kind": "standing-order-cancel", "payer": "AB11-1001", "reference": "rent"})))]
    Cancel {
        /// The account that pays.
        payer: AccountText,
        /// The payer's reference for the standing order.
        reference: IdText,
    },
    /// Makes a payment that is due. Any key may sign; nodes send it by themselves.
    #[serde(rename = "standing-order-run")]
    #[schema(examples(json!({"kind": "standing-order-run", "payer": "AB11-1001", "reference": "rent", "sequence": 1, "terms": {
        "payee": "CD23-2002", "asset": "EUR", "amount": "90000", "first": "1798761600000", "period": "month"
    }})))]
    Run {
        /// The account that pays.
        payer: AccountText,
        /// The payer's reference for the standing order.
        reference: IdText,
        /// The number of the payment, from 1.
        sequence: u32,
        /// The terms, as they were signed.
        terms: StandingOrderTerms,
    },
    /// Confirms a standing order that the payer has suspended. Dates that passed meanwhile are not paid. The payer signs.
    /// Needs protocol 4.
    #[serde(rename = "standing-order-resume")]
    #[schema(examples(json!({"kind": "standing-order-resume", "payer": "AB11-1001", "reference": "rent"})))]
    Resume {
        /// The account that pays.
        payer: AccountText,
        /// The payer's reference for the standing order.
        reference: IdText,
    },
}

/// What an event of a standing order says.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum StandingOrderOutcome {
    /// It was set up.
    Created,
    /// Payment `sequence` was made.
    Paid,
    /// Payment `sequence` was not made, because of `failure`.
    Failed,
    /// It has ended.
    Ended,
}

/// The events.
#[json]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum EventJson {
    /// A standing order changed.
    StandingOrder {
        /// What became of the standing order.
        outcome: StandingOrderOutcome,
        /// The account that pays.
        payer: AccountText,
        /// The reference of the hold, mandate or standing order.
        reference: String,
        /// The number of the capture, return or payment, from 1.
        sequence: Option<u32>,
        /// Why a payment was not made.
        failure: Option<PaymentFailure>,
    },
}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        let (payer, reference, action) = match self {
            Self::Create { payer, reference, terms } => (payer, reference, Action::Create(terms.into())),
            Self::Cancel { payer, reference } => (payer, reference, Action::Cancel),
            Self::Resume { payer, reference } => (payer, reference, Action::Resume),
            Self::Run { payer, reference, sequence, terms } => (payer, reference, Action::Run(*sequence, terms.into())),
        };
        Ok(Instruction { order: StandingOrderId { payer: payer.0, reference: reference.0.clone() }, action })
    }

    fn write(Instruction { order, action }: &Instruction) -> Self {
        let (payer, reference) = (AccountText(order.payer), IdText(order.reference.clone()));
        match action {
            Action::Create(terms) => Self::Create { payer, reference, terms: terms.into() },
            Action::Cancel => Self::Cancel { payer, reference },
            Action::Resume => Self::Resume { payer, reference },
            Action::Run(sequence, terms) => Self::Run { payer, reference, sequence: *sequence, terms: terms.into() },
        }
    }

    fn event(Event { order, change }: &Event) -> Option<EventJson> {
        let (outcome, sequence, failure) = match *change {
            Change::Created => (StandingOrderOutcome::Created, None, None),
            Change::Paid(number) => (StandingOrderOutcome::Paid, Some(number), None),
            Change::Failed(number, failure) => (StandingOrderOutcome::Failed, Some(number), Some(failure.into())),
            Change::Ended => (StandingOrderOutcome::Ended, None, None),
        };
        let (payer, reference) = (AccountText(order.payer), order.reference.to_string());
        Some(EventJson::StandingOrder { outcome, payer, reference, sequence, failure })
    }

    fn describe(Instruction { order, action }: &Instruction, money: &Money<'_>) -> String {
        let StandingOrderId { payer, reference } = order;
        match action {
            Action::Create(Terms { payee, asset, amount, first, period, count, .. }) => format!(
                "standing order {reference:?}: {payer} pays {} to {payee} every {period} from {}, {}",
                money.of(*amount, *asset),
                utc(*first),
                count.map_or_else(|| "until it is cancelled".to_owned(), |count| format!("{count} time(s)"))
            ),
            Action::Cancel => format!("cancel standing order {reference:?} of {payer}"),
            Action::Resume => format!("{payer} resumes the payments of its suspended standing order {reference:?}"),
            Action::Run(number, Terms { payee, asset, amount, .. }) => {
                format!(
                    "payment {number} of standing order {reference:?}: {} from {payer} to {payee}",
                    money.of(*amount, *asset)
                )
            }
        }
    }

    fn details(instruction: &Instruction, _: Lookup<'_>) -> Details {
        let Action::Run(_, terms) = &instruction.action else { return Details::default() };
        Details { pays_in: Some(terms.asset), ..Details::default() }
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}

/// Whose standing orders to list.
#[json(query)]
pub struct StandingOrdersQuery {
    /// The account that pays.
    pub payer: AccountText,
    /// The `next` of the page before.
    pub after: Option<DigestText>,
}

/// A standing order that has not ended.
#[json]
pub struct StandingOrder {
    /// The payer's reference for it.
    pub reference: IdText,
    /// What is paid, and when.
    pub terms: StandingOrderTerms,
    /// The number of the next payment, from 1.
    pub next_sequence: u32,
    /// When that is due, in milliseconds since 1970.
    pub next_due: Whole,
    /// How many payments failed.
    pub failed: u32,
}

impl From<&State> for StandingOrder {
    fn from(state: &State) -> Self {
        Self::with_dates(state, &[])
    }
}

impl StandingOrder {
    /// A standing order with its explicit dates, if it has any. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn with_dates(state: &State, dates: &[Timestamp]) -> Self {
        Self {
            reference: IdText(state.id.reference.clone()),
            terms: (&state.terms).into(),
            next_sequence: state.next,
            next_due: Whole(due(&state.terms, dates, state.next).get()),
            failed: state.failed,
        }
    }
}

/// A page of standing orders, in no particular order.
#[json]
pub struct StandingOrderPage {
    /// The standing orders.
    pub standing_orders: Vec<StandingOrder>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<DigestText>,
}
