//! What every family declares about each of its instructions: who may see it, and what its payments are for. Internal to
//! Syndic's crates, except for [`PaymentKind`], which `payment_record` exports.

use super::hold;
use super::payment::Order;
use crate::codec::Text;
use crate::hash::Digest;
use crate::ids::{Actor, PaymentId};
use crate::signature::PublicKey;
use std::borrow::Cow;

/// The declarations of a borrowed instruction. Nothing has a default.
pub trait Declared<'a> {
    /// Who may see it.
    fn visibility(self) -> Visibility;

    /// What its payments are for; none if it never moves value.
    fn purpose(self) -> Option<Purpose<'a>>;
}

/// Who may see an instruction, besides a caller whose scope has every party that it names, and an account that it debits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Visibility {
    /// Any party, if it names at most two accounts. One payee of several must not learn of the others.
    Bilateral,
    /// Any party that it names or pays.
    AllParties,
    /// Only these.
    Only(Vec<Actor>),
}

/// The kind of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum PaymentKind {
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

/// The state entry that has an instruction's references.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Referenced {
    /// A hold.
    Hold(hold::Key),
    /// An agreement.
    Agreement(Digest),
    /// A contract.
    Contract(Digest),
    /// A payment request.
    Request(PaymentId),
    /// An offer.
    Offer(PaymentId),
    /// A gift.
    Gift(PublicKey),
    /// A deposit, by its UETR.
    Deposit([u8; 16]),
}

/// What the payments of an instruction are for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Purpose<'a> {
    /// The kind of its payments between accounts.
    pub kind: PaymentKind,
    /// The order key.
    pub order: Option<&'a Order>,
    /// The end-to-end id.
    pub end_to_end_id: Option<Cow<'a, str>>,
    /// The remittance information.
    pub remittance: Option<Cow<'a, str>>,
    /// The reference of the mandate.
    pub mandate: Option<&'a str>,
    /// The instruction whose payment it gives back, and the part if the instruction names one.
    pub original: Option<(PaymentId, Option<u16>)>,
    /// The ISO 20022 reason code.
    pub reason_code: Option<&'a str>,
    /// The entry that has the references which the instruction lacks.
    pub referenced: Option<Referenced>,
}

impl Purpose<'_> {
    /// A purpose without references.
    pub const fn of(kind: PaymentKind) -> Self {
        Self {
            kind,
            order: None,
            end_to_end_id: None,
            remittance: None,
            mandate: None,
            original: None,
            reason_code: None,
            referenced: None,
        }
    }

    /// A purpose whose references are in the state.
    pub fn stored(kind: PaymentKind, entry: Referenced) -> Self {
        Self { referenced: Some(entry), ..Self::of(kind) }
    }
}

/// A text, unless it is empty.
pub(crate) fn given<const MAX: usize>(text: &Text<MAX>) -> Option<Cow<'_, str>> {
    Some(text.as_str()).filter(|text| !text.is_empty()).map(Cow::Borrowed)
}

/// A text, if there is one.
pub(crate) fn optional<const MAX: usize>(text: &Option<Text<MAX>>) -> Option<Cow<'_, str>> {
    text.as_ref().map(|text| Cow::Borrowed(text.as_str()))
}
