//! Payment requests.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// The status of a payment request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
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
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaymentRequest {
    /// The id: the id of the creating transaction, a colon, and the instruction index.
    pub request: String,
    /// The current status.
    pub status: RequestStatus,
    /// The payee's account.
    pub to: String,
    /// The label of that account, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to_label: Option<String>,
    /// The asset code.
    pub asset: String,
    /// The asset's number of decimal places.
    pub decimals: u8,
    /// The amount, in minor units; absent if the payer chooses it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub amount: Option<Whole>,
    /// The only account that may pay the request. If absent, any account may.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<String>,
    /// The maximum number of payments; absent if unlimited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub times: Option<u32>,
    /// The number of payments so far.
    pub paid: u32,
    /// The account that made the latest payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub paid_by: Option<String>,
    /// The time of the latest payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub paid_at: Option<Whole>,
    /// The expiry time (exclusive).
    pub until: Whole,
    /// The invoice number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reference: Option<String>,
    /// A note from the payee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub note: Option<String>,
}

/// The account whose payment requests to list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct RequestsQuery {
    /// The account, as payee or as payer.
    pub account: String,
}

/// The open payment requests from or to an account, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RequestList {
    /// At most 1000 entries.
    pub requests: Vec<PaymentRequest>,
}
