//! Payment requests.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// Where a request stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum RequestStatus {
    /// It can be paid.
    Open,
    /// It was paid as often as it can be.
    Paid,
    /// Its time is over, or it was taken back.
    Over,
}

/// Somebody asks for a payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaymentRequest {
    /// Its id: the transaction that made it, a colon, and the place of the instruction.
    pub request: String,
    /// Where it stands.
    pub status: RequestStatus,
    /// Who is paid.
    pub to: String,
    /// The label of that account, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to_label: Option<String>,
    /// In what.
    pub asset: String,
    /// The asset's digits after the decimal sign.
    pub decimals: u8,
    /// How much, in minor units; missing if the payer decides.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub amount: Option<Whole>,
    /// Who may pay it; anybody if it is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<String>,
    /// How often it can be paid; as often as anybody wants if it is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub times: Option<u32>,
    /// How often it was paid.
    pub paid: u32,
    /// Who paid it last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub paid_by: Option<String>,
    /// When.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub paid_at: Option<Whole>,
    /// Until when it can be paid (exclusive).
    pub until: Whole,
    /// The number of the invoice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reference: Option<String>,
    /// What it is for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub note: Option<String>,
}

/// Whose requests are wanted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct RequestsQuery {
    /// The account that asks, or is asked.
    pub account: String,
}

/// What an account asks for, and is asked for, now; newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RequestList {
    /// At most a thousand.
    pub requests: Vec<PaymentRequest>,
}
