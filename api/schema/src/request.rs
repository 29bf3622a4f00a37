//! Payment requests.

use crate::number::Whole;
use serde::Deserialize;
use syndic_api_schema_derive::json;

/// The status of a payment request.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum RequestStatus {
    /// The request can be paid.
    Open,
    /// The request has been paid the maximum number of times.
    Paid,
    /// The request has expired or was cancelled.
    Over,
}

/// A payment request.
#[json]
pub struct PaymentRequest {
    /// The id: the id of the creating transaction, a colon, and the instruction index.
    pub request: String,
    /// The current status.
    pub status: RequestStatus,
    /// The payee's account.
    pub to: String,
    /// The label of that account, if it has one.
    pub to_label: Option<String>,
    /// The asset code.
    pub asset: String,
    /// The asset's number of decimal places.
    pub decimals: u8,
    /// The amount, in minor units; absent if the payer chooses it.
    pub amount: Option<Whole>,
    /// The only account that may pay the request. If absent, any account may.
    pub from: Option<String>,
    /// The maximum number of payments; absent if unlimited.
    pub times: Option<u32>,
    /// The number of payments so far.
    pub paid: u32,
    /// The account that made the latest payment.
    pub paid_by: Option<String>,
    /// The time of the latest payment.
    pub paid_at: Option<Whole>,
    /// The expiry time (exclusive).
    pub until: Whole,
    /// The invoice number.
    pub reference: Option<String>,
    /// A note from the payee.
    pub note: Option<String>,
}

/// The account whose payment requests to list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(any(test, feature = "openapi"), derive(utoipa::IntoParams), into_params(parameter_in = Query))]
#[serde(deny_unknown_fields)]
pub struct RequestsQuery {
    /// The account, as payee or as payer.
    pub account: String,
}

/// The open payment requests from or to an account, newest first.
#[json]
pub struct RequestList {
    /// At most 1000 entries.
    pub requests: Vec<PaymentRequest>,
}
