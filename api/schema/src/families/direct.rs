//! Direct credits and deposits as JSON.

pub mod views;

use super::payment_return::ReasonCode;
use super::sealed::SealedNote;
use crate::families::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, HexText, IdText, PaymentText, PublicKeyText, UetrText};
use syndic_types::families::direct::{Event, Instruction, Refusal, SealedLine, Subject};
use syndic_types::families::refusal::Money;

mirror! {
    /// The encrypted parties and texts of a direct payment.
    #[non_exhaustive]
    struct DirectLine = SealedLine {
        /// The body's key, sealed at least to the customer's bank and its auditor.
        note: SealedNote,
        /// The ciphertext, at most 48 KiB.
        body: HexText,
    }
}

mirror! {
    /// The kind of a direct credit or a delivery.
    #[non_exhaustive]
    names DirectSubject = Subject {
        /// A payment; in a delivery, any accepted deposit.
        Payment,
        /// Gives back all or part of a payment.
        Return,
        /// Asks for a payment back.
        Recall,
        /// Declines a recall or a pull.
        Refusal,
    }
}

#[cfg(any(test, feature = "openapi"))]
fn example_line() -> serde_json::Value {
    let envelope = serde_json::json!({"reader": "a2".repeat(32), "ciphertext": "a3".repeat(48)});
    serde_json::json!({"note": {"commitment": "a1".repeat(32), "envelopes": [envelope]}, "body": "c3".repeat(32)})
}

mirror! {
    /// The instructions. They need protocol 5.
    #[non_exhaustive]
    enum InstructionJson = Instruction {
        /// Pays an account for a customer in a bank's own books. The transaction begins with that bank's `interbank-send`. Its
        /// `direct-credited` event says whether it was paid. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "direct-credit", "payer": "AB11-1001", "payee": "CD23-2002", "currency": "EUR", "amount": "1250",
            "uetr": "8a562c67-ca16-48ba-b074-65581be6f011", "subject": "payment", "line": example_line()
        })))]
        "direct-credit" Credit {
            /// The bank's settlement account, which signs.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The currency.
            currency: AssetText,
            /// The amount, in minor units; zero for a recall or a refusal.
            amount: Whole,
            /// The line's UETR. A bank pays each once.
            uetr: UetrText,
            /// The kind of credit.
            subject: DirectSubject,
            /// The deposit that it returns, answers or declines, or the credit that it recalls.
            original: Option<UetrText>,
            /// The reason for a return, recall or refusal.
            code: Option<ReasonCode>,
            /// The payee's payment request that it pays.
            request: Option<PaymentText>,
            /// The customer and the texts.
            line: DirectLine,
        }
        /// Directs the transfer before it to a customer in a bank's own books. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "direct-deposit", "payer": "CD23-2002", "payee": "AB11-1001", "lasts": "60000", "line": example_line()
        })))]
        "direct-deposit" Deposit {
            /// The transfer's payer, which signs.
            payer: AccountText,
            /// The transfer's payee: the bank's settlement account.
            payee: AccountText,
            /// How long the bank has to accept it, in milliseconds; at most 7 days.
            lasts: Whole,
            /// The customer and the texts.
            line: DirectLine,
        }
        /// A deposit without an amount: a payee enquiry or a pull. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "direct-message", "payer": "CD23-2002", "payee": "AB11-1001", "currency": "EUR", "reference": "sale-17",
            "lasts": "60000", "line": example_line()
        })))]
        "direct-message" Message {
            /// The sender, which signs.
            payer: AccountText,
            /// The bank's settlement account.
            payee: AccountText,
            /// The currency.
            currency: AssetText,
            /// The end-to-end id for a credit that answers it; may be empty.
            reference: IdText,
            /// How long the bank has to accept it, in milliseconds; at most 7 days.
            lasts: Whole,
            /// The customer and the question.
            line: DirectLine,
        }
        /// Claims a share of a gift for a customer in a bank's own books. The link's key signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "direct-claim", "gift": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
            "claimant": "7a".repeat(32), "payee": "AB11-1001", "lasts": "60000", "line": example_line()
        })))]
        "direct-claim" Claim {
            /// The gift's key.
            gift: PublicKeyText,
            /// Stands for the customer. Each claims once.
            claimant: DigestText,
            /// The bank's settlement account.
            payee: AccountText,
            /// How long the bank has to accept it, in milliseconds; at most 7 days.
            lasts: Whole,
            /// The customer.
            line: DirectLine,
        }
        /// Takes an open deposit for the bank's customer. The settlement account signs. Needs protocol 5.
        #[schema(examples(json!({"kind": "direct-accept", "deposit": "7a".repeat(32) + ":0"})))]
        "direct-accept" Accept {
            /// The deposit's transfer, claim or message.
            deposit: PaymentText,
        }
        /// Sends an open deposit back. The settlement account signs. Needs protocol 5.
        #[schema(examples(json!({"kind": "direct-reject", "deposit": "7a".repeat(32) + ":0", "code": "AC04"})))]
        "direct-reject" Reject {
            /// The deposit's transfer, claim or message.
            deposit: PaymentText,
            /// The reason, which every member can read.
            code: ReasonCode,
        }
        /// Sends an expired deposit back. Any key may sign; nodes send it by themselves. Needs protocol 5.
        #[schema(examples(json!({"kind": "direct-expire", "deposit": "7a".repeat(32) + ":0"})))]
        "direct-expire" Expire {
            /// The deposit's transfer, claim or message.
            deposit: PaymentText,
        }
        /// Declines the recall of a direct credit. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "direct-refuse", "credit": "7a".repeat(32) + ":1", "by": "CD23-2002", "code": "CUST"
        })))]
        "direct-refuse" Refuse {
            /// The credit.
            credit: PaymentText,
            /// Its payee, which signs.
            by: AccountText,
            /// The reason.
            code: ReasonCode,
        }
    }
}

mirror! { out
    /// The events.
    #[non_exhaustive]
    enum EventJson = Event {
        /// A direct credit was made, or failed if there is a `code`.
        "direct-credited" Credited {
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The ISO 20022 reason code.
            code: Option<ReasonCode>,
        }
        /// A deposit was opened.
        "direct-opened" Opened {
            /// The deposit.
            deposit: PaymentText,
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The currency.
            currency: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// When it expires, in milliseconds since 1970.
            expires: Whole,
        }
        /// A deposit was accepted, or went back if there is a `code`.
        "direct-closed" Closed {
            /// The deposit.
            deposit: PaymentText,
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The currency.
            currency: AssetText,
            /// The ISO 20022 reason code.
            code: Option<ReasonCode>,
        }
        /// The bank of the settlement account `payee` must book something for a customer.
        "direct-delivered" Delivered {
            /// Its number among the bank's deliveries, from 1.
            delivery: Whole,
            /// The kind of delivery.
            subject: DirectSubject,
            /// The payment that it is about.
            payment: PaymentText,
            /// The instruction with the payment's sealed line.
            sealed: PaymentText,
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The currency.
            currency: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// The ISO 20022 reason code.
            code: Option<ReasonCode>,
        }
    }
}

impl EventJson {
    /// The event in the ledger's types.
    ///
    /// # Errors
    /// A field is beyond a bound of the ledger.
    pub fn read(&self) -> Result<Event, FieldError> {
        macro_rules! kinds {
            ($($Kind:ident { $($field:ident),* })*) => {
                match self {
                    $(Self::$Kind { $($field),* } => Event::$Kind { $($field: $field.read_as(stringify!($field))?),* },)*
                }
            };
        }
        Ok(kinds! {
            Credited { payer, payee, code }
            Opened { deposit, payer, payee, currency, amount, expires }
            Closed { deposit, payer, payee, currency, code }
            Delivered { delivery, subject, payment, sealed, payer, payee, currency, amount, code }
        })
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Credit { payer, payee, currency, amount, subject, code, .. } => {
                let (bank, amount) = (payer.institution, money.of(*amount, *currency));
                let code = code.as_ref().map_or("", |code| code.as_str());
                match subject {
                    Subject::Payment => format!("a customer of {bank} sends {amount} to {payee}"),
                    Subject::Return => format!("a customer of {bank} returns {amount} to {payee}: {code}"),
                    Subject::Recall => format!("a customer of {bank} recalls a payment to {payee}: {code}"),
                    Subject::Refusal => format!("a customer of {bank} declines a request of {payee}: {code}"),
                }
            }
            Instruction::Deposit { payer, payee, .. } => {
                format!("the transfer of {payer} is for a sealed customer of {}", payee.institution)
            }
            Instruction::Message { payer, payee, .. } => {
                format!("{payer} sends {} a sealed message", payee.institution)
            }
            Instruction::Claim { gift, payee, .. } => {
                format!("a customer of {} claims a share of gift {gift}", payee.institution)
            }
            Instruction::Accept { deposit } => format!("the payee's bank accepts deposit {deposit}"),
            Instruction::Reject { deposit, code } => format!("the payee's bank sends deposit {deposit} back: {code}"),
            Instruction::Expire { deposit } => format!("send the expired deposit {deposit} back"),
            Instruction::Refuse { credit, by, code } => format!("{by} declines the recall of payment {credit}: {code}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}
