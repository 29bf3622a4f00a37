//! Checkouts and the outcomes of payment requests, as JSON.

pub mod orders;

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, Written, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, Format, PaymentText, PeriodText, given, texts};
use syndic_api_schema_derive::json;
use syndic_types::families::checkout::{Event, Instruction, Kind, RETURN_URL_BYTES_MAX, Refusal, ReturnUrl, State};
use syndic_types::families::refusal::Money;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;
use syndic_types::request::RequestState;

/// A payee's requests with their outcomes ([`CheckoutsQuery`], [`CheckoutList`]).
pub const CHECKOUTS: &str = "/v1/checkouts";
/// The terms and the outcome of one request ([`Checkout`]).
pub const CHECKOUT: &str = "/v1/checkouts/{request}";

texts! {
    /// An HTTPS URL, or an HTTP URL on loopback.
    ReturnUrlText(ReturnUrl) as Format::Text(RETURN_URL_BYTES_MAX);
}

/// The instructions. They need protocol 5.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Makes a checkout of the request that the previous instruction creates. The payee signs. Needs protocol 5.
    #[serde(rename = "checkout-offer")]
    #[schema(examples(json!({
        "kind": "checkout-offer", "payee": "AB11-1001", "return_url": "https://shop.example/orders/17"
    })))]
    Offer {
        /// The request's payee.
        payee: AccountText,
        /// Where the customer goes afterwards. Every member can read it.
        return_url: Option<ReturnUrlText>,
        /// Asks for a hold that lasts this many milliseconds beyond the request's deadline.
        hold_for: Option<Whole>,
        /// Asks for a mandate for at most the request's amount in each such period.
        mandate_period: Option<PeriodText>,
    },
    /// Completes a checkout with the hold or the mandate that the previous instruction makes. The payer signs. Needs protocol 5.
    #[serde(rename = "checkout-accept")]
    #[schema(examples(json!({
        "kind": "checkout-accept", "by": "AB11-1001",
        "request": "b40f5c1e9a7d3b2c8e6f4a1d0c9b8a7f6e5d4c3b2a1908f7e6d5c4b3a2918070:0"
    })))]
    Accept {
        /// The checkout's request.
        request: PaymentText,
        /// The payer.
        by: AccountText,
    },
    /// `checkout-offer` for a mandate whose periods begin at local midnight. The payee signs. Needs protocol 6.
    #[serde(rename = "checkout-subscription")]
    #[schema(examples(json!({
        "kind": "checkout-subscription", "payee": "AB11-1001", "period": "month", "utc_offset": 120, "arrears": 2
    })))]
    Subscription {
        /// The request's payee.
        payee: AccountText,
        /// Where the customer goes afterwards. Every member can read it.
        return_url: Option<ReturnUrlText>,
        /// The period, in each of which at most the request's amount is collected.
        period: PeriodText,
        /// The offset of the local day from UTC, in minutes.
        utc_offset: i16,
        /// For how many later periods an amount that was not collected can still be; at most 12.
        arrears: u8,
    },
    /// `checkout-offer` for a payment of which the payer's vouchers and gift cards may pay any part. The payee signs. Needs
    /// protocol 6.
    #[serde(rename = "checkout-with-vouchers")]
    #[schema(examples(json!({
        "kind": "checkout-with-vouchers", "payee": "AB11-1001", "return_url": "https://shop.example/orders/17"
    })))]
    WithVouchers {
        /// The request's payee.
        payee: AccountText,
        /// Where the customer goes afterwards. Every member can read it.
        return_url: Option<ReturnUrlText>,
    },
}

impl Written<Instruction> for InstructionJson {
    fn of(own: &Instruction) -> Self {
        match own {
            &Instruction::Offer { payee, kind: Kind::Subscription { period, utc_offset, arrears }, ref return_url } => {
                let return_url = given(return_url).map(ReturnUrlText);
                Self::Subscription {
                    payee: AccountText(payee),
                    return_url,
                    period: PeriodText(period),
                    utc_offset,
                    arrears,
                }
            }
            Instruction::Offer { payee, kind: Kind::WithVouchers, return_url } => {
                Self::WithVouchers { payee: AccountText(*payee), return_url: given(return_url).map(ReturnUrlText) }
            }
            Instruction::Offer { payee, kind, return_url } => Self::Offer {
                payee: AccountText(*payee),
                return_url: given(return_url).map(ReturnUrlText),
                hold_for: if let Kind::Hold { lasts } = kind { Some(Whole(*lasts)) } else { None },
                mandate_period: if let Kind::Mandate { period } = kind { Some(PeriodText(*period)) } else { None },
            },
            Instruction::Accept { request, by } => {
                Self::Accept { request: PaymentText(*request), by: AccountText(*by) }
            }
        }
    }
}

impl Read<Instruction> for InstructionJson {
    fn read_as(&self, _: &'static str) -> Result<Instruction, FieldError> {
        Ok(match self {
            Self::Offer { payee, return_url, hold_for, mandate_period } => {
                let kind = match (hold_for, mandate_period) {
                    (None, None) => Kind::Payment,
                    (Some(lasts), None) => Kind::Hold { lasts: lasts.0 },
                    (None, Some(period)) => Kind::Mandate { period: period.0 },
                    (Some(_), Some(_)) => {
                        let reason = "a checkout asks for a hold or for a mandate, not both".to_owned();
                        return Err(FieldError::Invalid { field: "mandate_period", reason });
                    }
                };
                let return_url = return_url.as_ref().map(|url| url.0.clone()).unwrap_or_default();
                Instruction::Offer { payee: payee.0, kind, return_url }
            }
            Self::Accept { request, by } => Instruction::Accept { request: request.0, by: by.0 },
            Self::WithVouchers { payee, return_url } => Instruction::Offer {
                payee: payee.0,
                kind: Kind::WithVouchers,
                return_url: return_url.as_ref().map(|url| url.0.clone()).unwrap_or_default(),
            },
            Self::Subscription { payee, return_url, period, utc_offset, arrears } => Instruction::Offer {
                payee: payee.0,
                kind: Kind::Subscription { period: period.0, utc_offset: *utc_offset, arrears: *arrears },
                return_url: return_url.as_ref().map(|url| url.0.clone()).unwrap_or_default(),
            },
        })
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Offer { payee, kind, return_url } => {
                let wanted = match kind {
                    Kind::Payment => "a payment".to_owned(),
                    Kind::WithVouchers => "a payment in money, vouchers or both".to_owned(),
                    Kind::Hold { lasts } => format!("a hold until {} seconds after the deadline", lasts / 1000),
                    Kind::Mandate { period } | Kind::Subscription { period, arrears: 0, .. } => {
                        format!("a mandate for that amount each {period}")
                    }
                    Kind::Subscription { period, arrears, .. } => {
                        format!(
                            "a mandate for that amount each {period}, which can be collected up to {arrears} periods late"
                        )
                    }
                };
                let back = given(return_url).map(|url| format!(", leading back to {url:?}")).unwrap_or_default();
                format!("{payee} makes that request a checkout for {wanted}{back}")
            }
            Instruction::Accept { request, by } => {
                format!("{by} completes checkout {request} with that hold or mandate")
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The outcome of a request, by the time of the last block. Only `open` can change.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CheckoutStatus {
    /// No block has ended it yet.
    Open,
    /// It was paid as often as it can be, it had no count and has ended with a payment, or its hold or mandate was made.
    Done,
    /// Its deadline passed first.
    Expired,
    /// The payee cancelled it first.
    Cancelled,
}

impl CheckoutStatus {
    /// The status after the block with this time. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn at(block_time: Timestamp, state: &RequestState, checkout: Option<&State>) -> Self {
        let is_paid = state.request.times.is_some_and(|times| state.paid >= times);
        if is_paid || checkout.is_some_and(|own| own.completion.is_some()) {
            Self::Done
        } else if state.is_cancelled {
            Self::Cancelled
        } else if block_time >= state.request.until {
            Self::Expired
        } else {
            Self::Open
        }
    }
}

/// What a request asks for.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CheckoutKind {
    /// A payment.
    Payment,
    /// A hold, which is named by `payer`, `to` and `reference`.
    Hold,
    /// A mandate, which is named in the same way.
    Mandate,
}

/// The terms and the outcome of a payment request.
#[json]
#[non_exhaustive]
pub struct Checkout {
    /// The request's id.
    pub request: String,
    /// The outcome.
    pub status: CheckoutStatus,
    /// What it asks for.
    pub kind: CheckoutKind,
    /// The payee's account.
    pub to: String,
    /// The label of that account, if it has one.
    pub to_label: Option<String>,
    /// The asset code.
    pub asset: String,
    /// The asset's number of decimal places.
    pub decimals: u8,
    /// What is paid, held, or at most collected in a period, in minor units; absent if the payer chooses it.
    pub amount: Option<Whole>,
    /// The order or invoice number.
    pub reference: Option<String>,
    /// A note from the payee.
    pub note: Option<String>,
    /// When it was created. A mandate's periods count from this time.
    pub created: Whole,
    /// The deadline (exclusive).
    pub until: Whole,
    /// Where the customer goes afterwards, as the payee signed it.
    pub return_url: Option<String>,
    /// The page for the customer, if the node has a public URL.
    pub link: Option<String>,
    /// When the hold expires.
    pub hold_expires: Option<Whole>,
    /// The mandate's period, such as `month`.
    pub mandate_period: Option<String>,
    /// For a subscription: the offset of its days from UTC, in minutes. Its periods count from the start of the day of `created`.
    pub utc_offset: Option<i16>,
    /// For a subscription: for how many later periods an amount that was not collected can still be.
    pub arrears: Option<u8>,
    /// True if the payer's vouchers and gift cards may pay any part of `amount`.
    pub accepts_vouchers: Option<bool>,
    /// How often it was paid, unless it can be paid only once.
    pub times_paid: Option<u32>,
    /// When it was done.
    pub done_at: Option<Whole>,
    /// The account that completed it. Only for a caller who may read that account or the payee's.
    pub payer: Option<String>,
    /// The payment to refund, for the same callers. Without a `checkout-offer`, it is absent from lists, and at a node
    /// that no longer has the transaction.
    pub payment: Option<String>,
}

impl Checkout {
    /// What the two entries say, without the label and the link. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn at(
        block_time: Timestamp,
        id: PaymentId,
        state: &RequestState,
        checkout: Option<&State>,
        decimals: u8,
    ) -> Self {
        let request = &state.request;
        let status = match CheckoutStatus::at(block_time, state, checkout) {
            // A request without a count is never used up, so it is done when it ends with a payment.
            CheckoutStatus::Expired | CheckoutStatus::Cancelled if request.times.is_none() && state.paid > 0 => {
                CheckoutStatus::Done
            }
            status => status,
        };
        let (kind, hold_expires, mandate_period) = match checkout.map_or(Kind::Payment, |own| own.kind) {
            Kind::Payment | Kind::WithVouchers => (CheckoutKind::Payment, None, None),
            Kind::Hold { lasts } => (CheckoutKind::Hold, Some(Whole(request.until.saturating_add(lasts).get())), None),
            Kind::Mandate { period } | Kind::Subscription { period, .. } => {
                (CheckoutKind::Mandate, None, Some(period.to_string()))
            }
        };
        let (utc_offset, arrears) = match checkout.map(|own| own.kind) {
            Some(Kind::Subscription { utc_offset, arrears, .. }) => (Some(utc_offset), Some(arrears)),
            _ => (None, None),
        };
        let completion = checkout.and_then(|own| own.completion);
        let done = completion.map(|own| (own.by, own.at)).or(state.last).filter(|_| status == CheckoutStatus::Done);
        Self {
            request: id.to_string(),
            status,
            kind,
            to: request.to.to_string(),
            to_label: None,
            asset: request.asset.to_string(),
            decimals,
            amount: request.amount.map(|amount| Whole(amount.get())),
            reference: given(&request.reference).map(|text| text.to_string()),
            note: given(&request.note).map(|text| text.to_string()),
            created: Whole(state.created.get()),
            until: Whole(request.until.get()),
            return_url: checkout.and_then(|own| given(&own.return_url)).map(|url| url.to_string()),
            link: None,
            hold_expires,
            mandate_period,
            utc_offset,
            arrears,
            accepts_vouchers: checkout.is_some_and(|own| own.kind == Kind::WithVouchers).then_some(true),
            times_paid: (request.times != Some(1)).then_some(state.paid),
            done_at: done.map(|(_, at)| Whole(at.get())),
            payer: done.map(|(by, _)| by.to_string()),
            payment: completion.filter(|_| kind == CheckoutKind::Payment).map(|own| own.instruction.to_string()),
        }
    }
}

/// Whose requests to list.
#[json(query)]
#[non_exhaustive]
pub struct CheckoutsQuery {
    /// The payee.
    pub account: AccountText,
    /// Leaves out requests that were made for fewer milliseconds than this, such as those of tills.
    pub lifetime_min: Option<Whole>,
    /// The `next` of the previous page.
    pub after: Option<String>,
    /// The page size: 1 to 1000, and 1000 by default.
    pub limit: Option<u32>,
}

/// A payee's requests that can be paid once: open ones first, and then the newest.
#[json]
#[non_exhaustive]
pub struct CheckoutList {
    /// At most 1000 entries.
    pub checkouts: Vec<Checkout>,
    /// Pass it as `after` for the next page. Absent on the last page. A request that ends between two pages can be listed twice.
    pub next: Option<String>,
}

impl From<Vec<Checkout>> for CheckoutList {
    fn from(checkouts: Vec<Checkout>) -> Self {
        Self { checkouts, next: None }
    }
}
