//! Payments that the bank's screening holds. Only its staff learn of them, and only an officer decides.

use super::openapi::Problems;
use crate::access::author::Authored;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::bank_records::BodyDigest;
use syndic_api_schema::held::{HELD_DECISION, HELD_PAYMENTS, HeldDecision, HeldPayment, HeldPayments};
use syndic_api_schema::problem::ProblemKind;
use syndic_service::access::caller::Caller;
use syndic_service::banks::gateways::Forwarded;
use syndic_service::banks::outbound::gateways;
use syndic_service::cases::listing::check_staff;
use syndic_service::failure::Failure;

/// Lists the payments between banks that screening holds for review.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HELD_PAYMENTS,
    tag = "bank",
    responses((status = 200, description = "The held payments.", body = HeldPayments), Problems)
))]
pub(crate) async fn list_held_payments(
    State(api): State<Arc<Api>>,
    caller: Caller,
) -> Result<Json<HeldPayments>, Failure> {
    check_staff(&api, &caller)?;
    Ok(Json(ask(&api, HELD_PAYMENTS, None).await?.unwrap_or_default()))
}

/// Releases or rejects a held payment. It needs an officer or the operator.
///
/// The status is 409 if the payment has the other decision, or no longer waits for one.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = HELD_DECISION,
    tag = "bank",
    params(BodyDigest),
    request_body = HeldDecision,
    responses((status = 200, description = "The payment with its decision.", body = HeldPayment), Problems)
))]
pub(crate) async fn decide_held_payment(
    State(api): State<Arc<Api>>,
    Authored(author, body): Authored<Value>,
) -> Result<Json<HeldPayment>, Failure> {
    check_staff(&api, &author.caller)?;
    author.check_officer(&api.shared, api.bank()?)?;
    let decision: HeldDecision = serde_json::from_value(body).map_err(|error| Failure::malformed(error.to_string()))?;
    let body = json!({"id": decision.id, "release": decision.release, "by": author.name});
    let unconnected = || Failure::not_found("this node is not connected to a gateway: set `core_gateways`");
    ask(&api, HELD_DECISION, Some(body)).await?.map(Json).ok_or_else(unconnected)
}

/// A gateway's answer; none on a shared ledger's node that has no gateway.
async fn ask<T: DeserializeOwned>(api: &Api, path: &str, body: Option<Value>) -> Result<Option<T>, Failure> {
    let gateways = match api.access.core_gateways.as_ref().map_or_else(|| gateways(api), Ok) {
        Err(failure) if failure.0.code == ProblemKind::NotFound => return Ok(None),
        found => found?,
    };
    // A height of the shared ledger means nothing to the gateway's books.
    let height = if api.access.core_gateways.is_some() { 0 } else { *api.shared.executed.borrow() };
    gateways.ask(&Forwarded { path: path.to_owned(), body, height }, Duration::ZERO).await.map(Some)
}
