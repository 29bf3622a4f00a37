//! Notices as JSON, and the routes that list them.

use super::FamilyJson;
use super::payment_return::ReasonCode;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::reason::Reason;
use crate::text::{
    AccountText, AssetText, Hex, HexText, IdText, PaymentText, ReasonText, RemittanceText, RunText, UetrText,
};
use crate::uetr::Uetr;
use syndic_api_schema_derive::json;
use syndic_types::block::Block;
use syndic_types::codec;
use syndic_types::families::notice::{Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::families::{mandate, payment_return};
use syndic_types::instruction::{Instruction as Any, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::receipt::{EventKind, Outcome, Receipt};

/// Lists pulls, recalls and their refusals ([`crate::booking::BookingsQuery`], [`NoticePage`]).
pub const NOTICES: &str = "/v1/notices";
/// Whether a pull was refused ([`PullQuery`], [`PullStatus`]).
pub const PULL: &str = "/v1/pulls/{pull}";
/// `POST`: lets a customer of another bank claim a private ledger's gift ([`Claimant`], [`crate::gateway::PayeeAnswer`]).
pub const GIFT_CLAIMANTS: &str = "/v1/gifts/{gift}/claimants";
/// The outcome of such a claim ([`GiftDeliveryQuery`], [`crate::gateway::OutboundPayment`]).
pub const GIFT_DELIVERY: &str = "/v1/gifts/{gift}/delivery";

mirror! {
    /// The instructions. They need protocol 5.
    enum InstructionJson = Instruction {
        /// Asks another bank to pay a request with its customer's payment code. The shop signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "notice-pull-code", "from": "AB11-1001", "to": "CD23-2002", "asset": "EUR", "amount": "420",
            "request": "b40f5c1e9a7d3b2c8e6f4a1d0c9b8a7f6e5d4c3b2a1908f7e6d5c4b3a2918070:0", "transfer": "01a1"
        })))]
        "notice-pull-code" PullCode {
            /// The shop.
            from: AccountText,
            /// The customer.
            to: AccountText,
            /// The currency.
            asset: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// The shop's payment request.
            request: PaymentText,
            /// The transaction for the customer's ledger, signed by the code's key.
            transfer: HexText,
        }
        /// Asks another bank to pay a request under its customer's mandate. The creditor signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "notice-pull-mandate", "from": "AB11-1001", "to": "CD23-2002", "asset": "EUR", "amount": "3500",
            "request": "b40f5c1e9a7d3b2c8e6f4a1d0c9b8a7f6e5d4c3b2a1908f7e6d5c4b3a2918070:0", "mandate": "gym-17",
            "run": "2026-11", "order": "17"
        })))]
        "notice-pull-mandate" PullMandate {
            /// The creditor.
            from: AccountText,
            /// The customer.
            to: AccountText,
            /// The currency.
            asset: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// The creditor's payment request.
            request: PaymentText,
            /// The mandate's reference.
            mandate: IdText,
            /// The run of the collection's order key.
            run: RunText,
            /// The order id.
            order: IdText,
            /// The creditor's reference.
            end_to_end_id: Option<IdText>,
            /// A text for the customer.
            remittance: Option<RemittanceText>,
        }
        /// Declines a recall or a pull from another bank. The account that was asked signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "notice-refuse", "from": "AB11-1001", "to": "CD23-2002", "asset": "EUR",
            "original": "8a562c67-ca16-48ba-b074-65581be6f011", "code": "CUST", "reason": "the goods were delivered"
        })))]
        "notice-refuse" Refuse {
            /// The account that was asked.
            from: AccountText,
            /// The account that asked.
            to: AccountText,
            /// The currency.
            asset: AssetText,
            /// The UETR of the recalled payment, or of the pull.
            original: UetrText,
            /// The ISO 20022 reason code.
            code: ReasonCode,
            /// The explanation; empty for none.
            reason: ReasonText,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        let (from, to, asset) = instruction.heading();
        match instruction {
            Instruction::PullCode { amount, request, .. } => {
                format!(
                    "{from} asks for {} with a payment code of {to}, for request {request}",
                    money.of(*amount, asset)
                )
            }
            Instruction::PullMandate { amount, request, mandate, .. } => {
                let amount = money.of(*amount, asset);
                format!("{from} asks for {amount} under mandate {mandate:?} of {to}, for request {request}")
            }
            Instruction::Refuse { original, code, .. } => {
                format!("{from} declines the recall or pull {} of {to} with the code {code:?}", Uetr(*original))
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The kind of a notice.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NoticeKind {
    /// It asks for a payment by code or under a mandate.
    Pull,
    /// It asks for a payment back. A refund that a guarantee paid is a recall with the code `MD06`.
    Recall,
    /// It declines a pull or a recall.
    Refusal,
}

/// A message from one account to another.
#[json]
#[non_exhaustive]
pub struct Notice {
    /// The instruction that sent it.
    pub id: PaymentText,
    /// The height of its block.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
    /// Its kind.
    pub kind: NoticeKind,
    /// The sender.
    pub from: AccountText,
    /// The recipient.
    pub to: AccountText,
    /// The currency.
    pub asset: AssetText,
    /// The amount that it asks for, in minor units; 0 for a refusal.
    pub amount: Whole,
    /// The instruction whose payment a recall asks back.
    pub payment: Option<PaymentText>,
    /// For a refusal, the UETR of the recalled payment or of the pull.
    pub original: Option<String>,
    /// The ISO 20022 reason code.
    pub reason_code: Option<String>,
    /// The sender's explanation.
    pub text: Option<String>,
    /// A pull's encoded instruction.
    pub object: Option<HexText>,
}

impl Notice {
    /// The notices of a transaction. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn all_of(block: &Block, receipt: &Receipt, instructions: &[Any]) -> Vec<Self> {
        if !matches!(receipt.outcome, Outcome::Applied { .. }) {
            return Vec::new();
        }
        (0..=u8::MAX).zip(instructions).filter_map(|(index, each)| Self::of(block, receipt, index, each)).collect()
    }

    fn of(block: &Block, receipt: &Receipt, index: u8, instruction: &Any) -> Option<Self> {
        let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let new = |kind, (from, to, asset), amount: Amount, code: &str, text: &str| Self {
            id: PaymentText(PaymentId { transaction: receipt.transaction, instruction: index }),
            height: Whole(block.height.get()),
            time: Whole(block.timestamp.get()),
            kind,
            from: AccountText(from),
            to: AccountText(to),
            asset: AssetText(asset),
            amount: Whole(amount.get()),
            payment: None,
            original: None,
            reason_code: given(code),
            text: given(text),
            object: None,
        };
        match instruction {
            Any::Notice(own) => Some(match &**own {
                Instruction::PullCode { amount, .. } | Instruction::PullMandate { amount, .. } => Self {
                    object: Some(HexText(Hex(codec::encode(&**own)))),
                    ..new(NoticeKind::Pull, own.heading(), *amount, "", "")
                },
                Instruction::Refuse { original, code, reason, .. } => Self {
                    original: Some(Uetr(*original).to_string()),
                    ..new(NoticeKind::Refusal, own.heading(), Amount::ZERO, code.as_str(), reason.as_str())
                },
            }),
            Any::PaymentReturn(own) if own.action == payment_return::Action::Recall => {
                let payment_return::Original { id, payer, payee, asset, amount, .. } = own.original;
                let recall =
                    new(NoticeKind::Recall, (payer, payee, asset), amount, own.code.as_str(), own.reason.as_str());
                Some(Self { payment: Some(PaymentText(id)), ..recall })
            }
            Any::Mandate(_) => receipt.events.iter().filter(|event| event.instruction == index).find_map(|event| {
                let EventKind::Mandate(event) = &event.kind else { return None };
                let mandate::Change::Guaranteed(asset, amount, id, _) = event.change else { return None };
                let heading = (event.mandate.payer, event.mandate.creditor, asset);
                let recall =
                    new(NoticeKind::Recall, heading, amount, Reason::MD06.as_str(), "refunded under a guarantee");
                Some(Self { payment: Some(PaymentText(id)), ..recall })
            }),
            _ => None,
        }
    }
}

/// A page of notices. It can be empty even if more pages follow.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct NoticePage {
    /// The notices.
    pub notices: Vec<Notice>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Set if this node lacks history in the range: notices in blocks up to this height are missing.
    pub missing_through: Option<Whole>,
}

/// Whose pull is meant.
#[json(query)]
#[non_exhaustive]
pub struct PullQuery {
    /// The account that sent it.
    pub account: AccountText,
}

/// The negative answer to a pull. Only its payment request tells whether it was paid.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PullStatus {
    /// The ISO 20022 reason code, once the pull is refused.
    pub reason_code: Option<String>,
}

/// A customer of another bank that wants to claim a gift.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Claimant {
    /// Its account.
    pub account: AccountText,
}

/// Which claim of a gift is meant.
#[json(query)]
#[non_exhaustive]
pub struct GiftDeliveryQuery {
    /// The claim's instruction, as `transaction:index`.
    pub payment: String,
}
