//! The names, addresses and structured remittance information of payments to and from other banks.

use super::openapi::Problems;
use crate::server::extract::JsonBody;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::payment_details::{PAYMENT_DETAILS, PaymentDetailsAnswer, PaymentDetailsRequest};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::payment_details;

/// Returns the details of payments to and from other banks.
///
/// On a private ledger, it reads the open note of a payment, or the pages of a payout. On the shared ledger, a node
/// with its bank's sealing keys opens the lines of that bank's accounts. A node that lacks history answers `not-ready`
/// if it cannot tell.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYMENT_DETAILS,
    tag = "accounts",
    request_body = PaymentDetailsRequest,
    responses((status = 200, description = "The payments that have details.", body = PaymentDetailsAnswer), Problems)
))]
pub(crate) async fn query_payment_details(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<PaymentDetailsRequest>,
) -> Result<Json<PaymentDetailsAnswer>, Failure> {
    payment_details::query_payment_details(service, caller, request).await.map(Json)
}
