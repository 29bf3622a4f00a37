//! Returns and recalls as JSON.

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, Format, IdText, PaymentText, ReasonText, given, texts};
use syndic_api_schema_derive::json;
use syndic_types::codec::Text;
use syndic_types::families::payment_return::{Action, Event, Instruction, Original, REASON_CODE_BYTES_MAX, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

texts! {
    /// An ISO 20022 reason code, such as `AC04`.
    ReasonCode(Text<REASON_CODE_BYTES_MAX>) as Format::Text(REASON_CODE_BYTES_MAX);
}

/// A payment that was made, as `GET /v1/bookings` gives it.
#[json]
#[serde(deny_unknown_fields)]
pub struct OriginalPayment {
    /// The instruction that made it.
    pub payment: PaymentText,
    /// Who paid.
    pub payer: AccountText,
    /// Who was paid.
    pub payee: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// Its amount, in minor units.
    pub amount: Whole,
    /// The time of its block, in milliseconds since 1970.
    pub time: Whole,
    /// Its end-to-end id, if that has at most 36 bytes.
    pub end_to_end_id: Option<IdText>,
}

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Gives back some or all of a payment. Its payee signs. Needs protocol 3.
    #[serde(rename = "payment-return-send")]
    #[schema(examples(json!({"kind": "payment-return-send", "amount": "2500", "sequence": 1, "code": "AM05", "original": {
        "payment": format!("{}:0", "7a".repeat(32)), "payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR",
        "amount": "2500", "time": "1798761600000"
    }})))]
    Send {
        /// The payment.
        original: OriginalPayment,
        /// How much to give back, in minor units.
        amount: Whole,
        /// The number of this return among the payment's returns and refunds, from 1.
        #[schema(minimum = 1)]
        sequence: u32,
        /// Why, as a code.
        code: Option<ReasonCode>,
        /// Why, in words.
        reason: Option<ReasonText>,
    },
    /// Asks the payee to return a payment. Its payer signs. Needs protocol 3.
    #[serde(rename = "payment-return-recall")]
    #[schema(examples(json!({"kind": "payment-return-recall", "code": "DUPL", "original": {
        "payment": format!("{}:0", "7a".repeat(32)), "payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR",
        "amount": "2500", "time": "1798761600000"
    }})))]
    Recall {
        /// The payment.
        original: OriginalPayment,
        /// Why, as a code.
        code: Option<ReasonCode>,
        /// Why, in words.
        reason: Option<ReasonText>,
    },
    /// Gives back some or all of one of several payments that an instruction made between the same accounts in the same asset.
    /// Its payee signs. Needs protocol 4.
    #[serde(rename = "payment-return-part")]
    #[schema(examples(json!({"kind": "payment-return-part", "part": 1, "amount": "2500", "sequence": 1, "original": {
        "payment": format!("{}:0", "7a".repeat(32)), "payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR",
        "amount": "2500", "time": "1798761600000"
    }})))]
    Part {
        /// The payment.
        original: OriginalPayment,
        /// The payment's index among those of its instruction, from 0: the number after the dot in its id.
        part: u16,
        /// How much to give back, in minor units.
        amount: Whole,
        /// The number of this return among the payment's returns, from 1.
        #[schema(minimum = 1)]
        sequence: u32,
        /// Why, as a code.
        code: Option<ReasonCode>,
        /// Why, in words.
        reason: Option<ReasonText>,
    },
}

/// The events.
#[json]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum EventJson {
    /// Some or all of a payment was returned.
    PaymentReturned {
        /// The payment concerned.
        payment: PaymentText,
        /// The account that pays.
        payer: AccountText,
        /// The account that is paid.
        payee: AccountText,
        /// The amount, in minor units.
        amount: Whole,
        /// The number of the capture, return or payment, from 1.
        sequence: u32,
    },
    /// The payer asked for a payment back.
    PaymentRecalled {
        /// The payment concerned.
        payment: PaymentText,
        /// The account that pays.
        payer: AccountText,
        /// The account that is paid.
        payee: AccountText,
    },
}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        let (Self::Send { original, code, reason, .. }
        | Self::Part { original, code, reason, .. }
        | Self::Recall { original, code, reason }) = self.clone();
        Ok(Instruction {
            original: Original {
                id: original.payment.0,
                payer: original.payer.0,
                payee: original.payee.0,
                asset: original.asset.0,
                amount: Amount::new(original.amount.0),
                time: Timestamp::new(original.time.0),
                end_to_end_id: original.end_to_end_id.map(|id| id.0),
            },
            action: match self {
                Self::Send { amount, sequence, .. } => {
                    Action::Return { amount: Amount::new(amount.0), sequence: *sequence }
                }
                Self::Part { part, amount, sequence, .. } => {
                    Action::ReturnPart { part: *part, amount: Amount::new(amount.0), sequence: *sequence }
                }
                Self::Recall { .. } => Action::Recall,
            },
            code: code.map(|code| code.0).unwrap_or_default(),
            reason: reason.map(|reason| reason.0).unwrap_or_default(),
        })
    }

    fn write(Instruction { original, action, code, reason }: &Instruction) -> Self {
        let original = OriginalPayment {
            payment: PaymentText(original.id),
            payer: AccountText(original.payer),
            payee: AccountText(original.payee),
            asset: AssetText(original.asset),
            amount: Whole(original.amount.get()),
            time: Whole(original.time.get()),
            end_to_end_id: original.end_to_end_id.clone().map(IdText),
        };
        let (code, reason) = (given(code).map(ReasonCode), given(reason).map(ReasonText));
        match *action {
            Action::Return { amount, sequence } => {
                Self::Send { original, amount: Whole(amount.get()), sequence, code, reason }
            }
            Action::ReturnPart { part, amount, sequence } => {
                Self::Part { original, part, amount: Whole(amount.get()), sequence, code, reason }
            }
            Action::Recall => Self::Recall { original, code, reason },
        }
    }

    fn event(event: &Event) -> Option<EventJson> {
        let (payment, payer, payee) = (PaymentText(event.payment), AccountText(event.payer), AccountText(event.payee));
        Some(match event.action {
            Action::Return { amount, sequence } | Action::ReturnPart { amount, sequence, .. } => {
                EventJson::PaymentReturned { payment, payer, payee, amount: Whole(amount.get()), sequence }
            }
            Action::Recall => EventJson::PaymentRecalled { payment, payer, payee },
        })
    }

    fn describe(Instruction { original, action, code, reason }: &Instruction, money: &Money<'_>) -> String {
        let Original { id, payer, payee, asset, amount, .. } = original;
        let why = format!("{code} {reason}");
        let why = if why.trim().is_empty() { String::new() } else { format!(": {}", why.trim()) };
        match action {
            Action::Return { amount, .. } => {
                format!("{payee} returns {} of payment {id} to {payer}{why}", money.of(*amount, *asset))
            }
            Action::ReturnPart { part, amount, .. } => {
                format!("{payee} returns {} of payment {id}.{part} to {payer}{why}", money.of(*amount, *asset))
            }
            Action::Recall => {
                format!("{payer} asks {payee} to return payment {id} of {}{why}", money.of(*amount, *asset))
            }
        }
    }

    fn details(instruction: &Instruction, _: Lookup<'_>) -> Details {
        Details { pays_in: Some(instruction.original.asset), ..Details::default() }
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}
