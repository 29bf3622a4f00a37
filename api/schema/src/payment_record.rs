//! The payment record as JSON: parties, references and legs. It has no balances.

use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::block::Block;
use syndic_types::families::fx;
use syndic_types::families::payment_return::Original;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::{Leg, Payment, PaymentKind, PaymentRecordId};
use syndic_types::receipt::{EventKind, Receipt};

/// Lists and searches payments ([`crate::booking::BookingsQuery`], [`PaymentPage`]).
pub const PAYMENTS: &str = "/v1/payments";

/// The kind of a payment.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum PaymentRecordKind {
    /// A credit transfer.
    Transfer,
    /// One part of a split.
    Split,
    /// The payment of a request.
    Request,
    /// A line of a payout.
    Payout,
    /// A payment of a standing order.
    StandingOrder,
    /// A collection under a mandate.
    DirectDebit,
    /// A collection that the payer took back.
    DirectDebitRefund,
    /// A return or refund by the beneficiary.
    Return,
    /// The capture of a hold.
    Hold,
    /// A share of a gift.
    Gift,
    /// One side of an offer that was taken.
    Offer,
    /// The lot or the price of an auction, or a forfeited deposit.
    Auction,
    /// What a voucher's fund pays the merchant.
    Voucher,
    /// What the merchant pays back when it reverses a redemption.
    VoucherReversal,
    /// A payment of an agreement or an escrow.
    Agreement,
    /// A payment of a contract.
    Contract,
    /// A payment in one asset that arrives in another.
    Conversion,
    /// A net position of a clearing.
    Settlement,
    /// A dividend, a coupon or a principal.
    Distribution,
    /// Units that their issuer took.
    ClawBack,
    /// New units.
    Mint,
    /// Units that were burned, redeemed or abandoned, or that expired.
    Burn,
}

impl PaymentRecordKind {
    /// The JSON form of a kind, if it has one. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn of(kind: PaymentKind) -> Option<Self> {
        Some(match kind {
            PaymentKind::Transfer => Self::Transfer,
            PaymentKind::Split => Self::Split,
            PaymentKind::Request => Self::Request,
            PaymentKind::Payout => Self::Payout,
            PaymentKind::StandingOrder => Self::StandingOrder,
            PaymentKind::DirectDebit => Self::DirectDebit,
            PaymentKind::DirectDebitRefund => Self::DirectDebitRefund,
            PaymentKind::Return => Self::Return,
            PaymentKind::Hold => Self::Hold,
            PaymentKind::Gift => Self::Gift,
            PaymentKind::Offer => Self::Offer,
            PaymentKind::Auction => Self::Auction,
            PaymentKind::Voucher => Self::Voucher,
            PaymentKind::VoucherReversal => Self::VoucherReversal,
            PaymentKind::Agreement => Self::Agreement,
            PaymentKind::Contract => Self::Contract,
            PaymentKind::Conversion => Self::Conversion,
            PaymentKind::Settlement => Self::Settlement,
            PaymentKind::Distribution => Self::Distribution,
            PaymentKind::ClawBack => Self::ClawBack,
            PaymentKind::Mint => Self::Mint,
            PaymentKind::Burn => Self::Burn,
            _ => return None,
        })
    }
}

/// An amount that moved from one account to another as part of a payment.
#[json]
pub struct PaymentLeg {
    /// The debited account; missing for a mint.
    pub from: Option<AccountText>,
    /// The credited account; missing for a burn.
    pub to: Option<AccountText>,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// A payment.
#[json]
pub struct PaymentRecord {
    /// Its id, `TRANSACTION:INSTRUCTION.PART`.
    pub id: String,
    /// The height of its block.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
    /// Its kind.
    pub kind: PaymentRecordKind,
    /// The account whose funds were paid; missing for a mint.
    pub originator: Option<AccountText>,
    /// The account for which they were meant; missing for a burn.
    pub beneficiary: Option<AccountText>,
    /// The asset that the beneficiary received.
    pub asset: AssetText,
    /// The amount that the beneficiary received, in minor units.
    pub amount: Whole,
    /// Its movements, in order. A credential sees those that debit or credit one of its accounts.
    pub legs: Vec<PaymentLeg>,
    /// The run of the order key.
    pub run: Option<String>,
    /// The order id.
    pub order: Option<String>,
    /// The end-to-end id, or the reference of a hold, request, standing order, agreement or contract.
    pub end_to_end_id: Option<String>,
    /// The remittance information, or the reason for a return.
    pub remittance: Option<String>,
    /// The reference of the mandate.
    pub mandate: Option<String>,
    /// The payment that it gives back: `TRANSACTION:INSTRUCTION`, and `.PART` if the return names the part.
    pub returns: Option<String>,
    /// The ISO 20022 reason code of a return.
    pub reason_code: Option<String>,
    /// Whether payments like it can be returned. Issuance, claw-back, net settlement and a payment to oneself cannot.
    pub is_returnable: bool,
    /// Whether an earlier payment of its instruction has the same originator, beneficiary and asset. Its return must then
    /// name its part.
    pub is_repeat: bool,
}

impl PaymentRecord {
    /// A payment of a block, with the legs that are wanted; none if its kind has no JSON form. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of(block: &Block, payment: Payment, is_wanted: impl Fn(&Leg) -> bool) -> Option<Self> {
        let is_returnable = payment.original(block.timestamp).is_some();
        let references = payment.references;
        let (run, order) = references.order.map(|order| (order.run.to_string(), order.id.to_string())).unzip();
        let returns = references.original.map(|instruction| match references.original_part {
            Some(part) => PaymentRecordId { instruction, part }.to_string(),
            None => instruction.to_string(),
        });
        let written = |leg: Leg| PaymentLeg {
            from: leg.from.map(AccountText),
            to: leg.to.map(AccountText),
            asset: AssetText(leg.asset),
            amount: Whole(leg.amount.get()),
        };
        Some(Self {
            id: payment.id.to_string(),
            height: Whole(block.height.get()),
            time: Whole(block.timestamp.get()),
            kind: PaymentRecordKind::of(payment.kind)?,
            originator: payment.originator.map(AccountText),
            beneficiary: payment.beneficiary.map(AccountText),
            asset: AssetText(payment.asset),
            amount: Whole(payment.amount.get()),
            legs: payment.legs.into_iter().filter(is_wanted).map(written).collect(),
            run,
            order,
            end_to_end_id: references.end_to_end_id,
            remittance: references.remittance,
            mandate: references.mandate,
            returns,
            reason_code: references.reason_code,
            is_returnable,
            is_repeat: payment.is_repeat,
        })
    }

    /// Its id; none if that is malformed.
    pub fn record_id(&self) -> Option<PaymentRecordId> {
        self.id.parse().ok()
    }

    /// The payment as a return or a recall restates it; none if it cannot be returned.
    pub fn original(&self) -> Option<Original> {
        Some(Original {
            id: self.record_id().filter(|_| self.is_returnable)?.instruction,
            payer: self.originator.as_ref()?.0,
            payee: self.beneficiary.as_ref()?.0,
            asset: self.asset.0,
            amount: Amount::new(self.amount.0),
            time: Timestamp::new(self.time.0),
            end_to_end_id: self.end_to_end_id.as_ref().and_then(|id| id.parse().ok()),
        })
    }
}

/// A page of payments. It can be empty even if more pages follow.
#[json]
pub struct PaymentPage {
    /// The payments.
    pub payments: Vec<PaymentRecord>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Set if this node lacks history in the range: payments in blocks up to this height are missing.
    pub missing_through: Option<Whole>,
    /// The transactions whose payments are missing from this page, because this node lacks their content; and those whose
    /// payments lack references, because it lacks the transaction that created the request, hold or other object.
    pub incomplete: Vec<DigestText>,
}

/// A payment between currencies as its event tells it, which needs no content. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub struct Conversion {
    /// The index of its instruction.
    pub instruction: u8,
    /// The paying account.
    pub originator: AccountId,
    /// The account that was paid.
    pub beneficiary: AccountId,
    /// The asset that the beneficiary received.
    pub asset: AssetCode,
    /// The amount that the beneficiary received.
    pub amount: Amount,
}

impl Conversion {
    /// Those of a receipt.
    pub fn all_of(receipt: &Receipt) -> impl Iterator<Item = Self> {
        receipt.events.iter().filter_map(|event| match event.kind {
            EventKind::Fx(fx::Event::Paid { payer, payee, to_asset, received, .. }) => Some(Self {
                instruction: event.instruction,
                originator: payer,
                beneficiary: payee,
                asset: to_asset,
                amount: received,
            }),
            _ => None,
        })
    }
}

/// Whom the credit of one of an instruction's legs names. A conversion reaches its beneficiary from its originator.
pub(crate) fn payer_of(leg: &Leg, legs: &[Leg], is_conversion: bool) -> Option<AccountId> {
    let originator = legs.first().and_then(|first| first.from);
    if is_conversion && legs.last() == Some(leg) && originator != leg.to { originator } else { leg.from }
}
