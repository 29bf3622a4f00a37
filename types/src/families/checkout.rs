//! Checkouts: a payment request that leads back to the shop, or that asks for a hold or a mandate instead of a payment.

use super::declared::{Declared, Purpose, Visibility};
use super::request::PaymentRequest;
use super::voucher::SALE_BYTES_MAX;
use super::{Described, hold, mandate};
use crate::account::AccountId;
use crate::calendar::{DAY, Period, Series, UTC_OFFSET_MAX};
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::ids::PaymentId;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// The longest return address, in bytes.
pub const RETURN_URL_BYTES_MAX: usize = 140;
/// After how long without a collection a checkout's mandate lapses, in milliseconds.
const DORMANT_AFTER: u64 = 1_096 * DAY;

/// Where the customer goes afterwards; empty for nowhere.
pub type ReturnUrl = Text<RETURN_URL_BYTES_MAX>;

/// What a checkout asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Kind {
    /// A payment of the request's amount.
    Payment,
    /// A hold of that amount.
    Hold {
        /// For how many milliseconds after the request's deadline it can be captured.
        lasts: u64,
    },
    /// A refundable mandate for at most that amount in each period.
    Mandate {
        /// Periods count from the creation of the request.
        period: Period,
    },
    /// The same with periods that begin at local midnight. Needs protocol 6.
    Subscription {
        /// Periods count from the start of the day on which the request was created.
        period: Period,
        /// The offset of that day from UTC, in minutes.
        utc_offset: i16,
        /// For how many later periods an amount that was not collected in its own can still be collected.
        arrears: u8,
    },
    /// A payment of the request's amount, of which the payer's vouchers and gift cards may pay any part. Needs protocol 6.
    WithVouchers,
}

/// The sale number of a checkout's redemptions if they do not use its reference. Internal to Syndic's crates.
#[doc(hidden)]
pub fn own_sale_number(request: PaymentId) -> Text<SALE_BYTES_MAX> {
    format!("{:.30}:{}", request.transaction.to_string(), request.instruction).parse().unwrap_or_default()
}

impl Kind {
    /// Whether `request-pay` completes it. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn is_payment(self) -> bool {
        matches!(self, Self::Payment | Self::WithVouchers)
    }

    /// The instruction with which a payer accepts a request of this kind; none for a payment, or if the request does not fit
    /// the kind. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn acceptance<I>(self, request: &PaymentRequest, created: Timestamp, payer: AccountId) -> Option<I>
    where
        I: From<hold::Instruction> + From<mandate::Instruction>,
    {
        let (asset, amount) = (request.asset, request.amount?);
        let reference = Some(request.reference.as_str()).filter(|text| !text.is_empty())?;
        match self {
            Self::Payment | Self::WithVouchers | Self::Hold { lasts: 0 } => None,
            Self::Hold { lasts } => {
                let terms = hold::Terms {
                    asset,
                    expires: request.until.saturating_add(lasts),
                    multiple_captures: false,
                    allow_increase: false,
                    payer_may_release: false,
                    remittance: request.note.clone(),
                };
                let id = hold::HoldId { payer, payee: request.to, reference: reference.parse().ok()? };
                Some(I::from(hold::Instruction { hold: id, action: hold::Action::Reserve { amount, terms } }))
            }
            Self::Mandate { period } | Self::Subscription { period, .. } => {
                let (from, utc_offset) = match self {
                    Self::Subscription { utc_offset, arrears, .. } => {
                        let is_valid = utc_offset.unsigned_abs() <= UTC_OFFSET_MAX.unsigned_abs()
                            && usize::from(arrears) <= mandate::ARREARS_MAX;
                        let days = is_valid.then(|| Series::of_calendar(Period::Day, utc_offset))?;
                        (days.start(days.index_at(created)), utc_offset)
                    }
                    Self::Payment | Self::WithVouchers | Self::Hold { .. } | Self::Mandate { .. } => (created, 0),
                };
                let terms = mandate::Terms {
                    asset,
                    payees: List::new(),
                    purpose: request.note.as_str().parse().ok()?,
                    scheme: mandate::Scheme::Core,
                    from,
                    until: Timestamp::MAX,
                    utc_offset,
                    notice: 0,
                    interval: 0,
                    dormant_after: DORMANT_AFTER,
                    kyc_level: 0,
                };
                let id = mandate::MandateId { payer, creditor: request.to, reference: reference.parse().ok()? };
                Some(I::from(mandate::Instruction::Mandate(id, mandate::Action::Grant(terms, limits(amount, period)?))))
            }
        }
    }

    /// The instruction with which a payer who has the mandate already accepts its new limits. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn change_of_plan(self, request: &PaymentRequest, payer: AccountId) -> Option<mandate::Instruction> {
        let (Self::Mandate { period } | Self::Subscription { period, .. }) = self else { return None };
        let id =
            mandate::MandateId { payer, creditor: request.to, reference: request.reference.as_str().parse().ok()? };
        Some(mandate::Instruction::Mandate(id, mandate::Action::Amend(limits(request.amount?, period)?)))
    }
}

/// At most an amount in each collection, and in each period.
fn limits(amount: Amount, period: Period) -> Option<mandate::Limits> {
    let limit = mandate::Limit { period, is_anchored: true, amount: Some(amount), count: None };
    Some(mandate::Limits { each: amount, periodic: List::try_from(vec![limit]).ok()? })
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Makes a checkout of the request that the previous instruction creates.
    Offer {
        /// The request's payee; its keys sign.
        payee: AccountId,
        /// What it asks for.
        kind: Kind,
        /// Where the customer goes afterwards.
        return_url: ReturnUrl,
    },
    /// Completes a checkout with the hold or the mandate that the previous instruction makes.
    Accept {
        /// The checkout's request.
        request: PaymentId,
        /// The payer; its keys sign.
        by: AccountId,
    },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if matches!(self, Self::Offer { kind: Kind::Subscription { .. } | Kind::WithVouchers, .. }) { 6 } else { 5 }
    }

    fn steps(&self) -> usize {
        1
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key of a checkout: the id of its request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub PaymentId);

/// A checkout, which is kept as long as its request. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// What it asks for.
    pub kind: Kind,
    /// Where the customer goes afterwards.
    pub return_url: ReturnUrl,
    /// The request's deadline.
    pub until: Timestamp,
    /// Set once it is paid or accepted.
    pub completion: Option<Completion>,
}

/// How a checkout was completed. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Completion {
    /// The payer.
    pub by: AccountId,
    /// The time of the block.
    pub at: Timestamp,
    /// The instruction that paid or accepted it.
    pub instruction: PaymentId,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The previous instruction creates no request that fits.
    Malformed,
    /// The return address is not allowed.
    ReturnUrlInvalid,
    /// The payer gives something other than what the checkout asks for.
    TermsDiffer,
}

refusals! { Refusal, _money;
    Malformed => "checkout_malformed", Permanent, Public,
        "a checkout must follow its payee's request, for a fixed amount that anybody can pay once; a hold or a mandate needs a \
         reference, a hold a duration, a mandate's note has at most 140 bytes, and a subscription at most 12 periods of arrears";
    ReturnUrlInvalid => "return_url_invalid", Permanent, Public,
        "a return address must be an HTTPS URL, or an HTTP URL on loopback, in printable ASCII and without a user name";
    TermsDiffer => "checkout_terms_differ", Permanent, Public,
        "this is not the payment, hold or mandate that the request asks for: open its link in a current wallet";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
