//! The duplicate check, and the identities that it takes.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{BATCH_BODY_BYTES_MAX, MediaType, read_body, read_json};
use axum::Json;
use axum::extract::{Request, State};
use std::sync::Arc;
use syndic_api_schema::duplicates::declared_rows::{
    IDENTITY_ROWS_MAX, IdentitiesAnswer, IdentitiesRequest, PAYMENT_IDENTITIES,
};
use syndic_api_schema::duplicates::{PAYMENT_CHECKS, PAYMENT_CHECKS_MAX, PaymentChecksAnswer, PaymentChecksRequest};
use syndic_service::access::caller::Caller;
use syndic_service::duplicates::checks::check_count;
use syndic_service::failure::Failure;
use syndic_types::instruction::Actor;

const REFERENCE_BYTES_MAX: usize = 256;

/// Checks whether intended payments are new, paid, pending or cancelled, or resemble other payments.
///
/// Any node confirms a payment under its own key. For other answers, a node that is not current refuses with status 503, and
/// one that lacks the history with status 409.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYMENT_CHECKS,
    tag = "orders",
    request_body = PaymentChecksRequest,
    responses((status = 200, description = "The result for each payment, in request order.", body = PaymentChecksAnswer), Problems)
))]
pub(crate) async fn check_payments(
    State(api): State<Arc<Api>>,
    caller: Caller,
    request: Request,
) -> Result<Json<PaymentChecksAnswer>, Failure> {
    let (parts, body) = request.into_parts();
    MediaType::of(&parts.headers)?;
    let body = read_body(&parts, body, BATCH_BODY_BYTES_MAX).await?;
    let stale = api.await_current().await.err();
    let check = move |api: &Api| {
        let request: PaymentChecksRequest = read_json(&body.bytes)?;
        drop(body);
        check_count("payments", request.payments.len(), PAYMENT_CHECKS_MAX)?;
        check_count("ignore", request.ignore.len(), PAYMENT_CHECKS_MAX)?;
        for (index, payment) in request.payments.iter().enumerate() {
            caller.scope.check(Actor::Account(payment.owner().0))?;
            let (field, reason) = if payment.run.is_some() != payment.order.is_some() {
                ("order", "an order key needs both `run` and `order`")
            } else if payment.payee.is_none() && (payment.run.is_some() || payment.amount.is_some()) {
                ("payee", "only a distribution, which has neither an amount nor an order key, has no payee")
            } else if payment.key_date.is_some() && payment.idempotency_key.is_none() {
                ("key_date", "it needs `idempotency_key`")
            } else if payment.creditor.is_some() && payment.idempotency_key.is_some() {
                ("idempotency_key", "name a collection by its order key; for the task `collect`, `run` is `tasks`")
            } else if payment.end_to_end_id.as_ref().is_some_and(|id| id.len() > REFERENCE_BYTES_MAX) {
                ("end_to_end_id", "it is longer than 256 bytes")
            } else if let Some(fault) = payment.declaration_fault(&request) {
                fault
            } else {
                continue;
            };
            let field = format!("payments[{index}].{field}");
            return Err(Failure::malformed(format!("{field}: {reason}")).with_field(&field));
        }
        api.check_payments(&caller.scope, &request, stale)
    };
    api.long_read(check).await.map(Json)
}

/// Derives the identities of all rows of a declared source, for the duplicate check and for a stored file. It reads no ledger data.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYMENT_IDENTITIES,
    tag = "orders",
    request_body = IdentitiesRequest,
    responses((status = 200, description = "The result for each row, in request order.", body = IdentitiesAnswer), Problems)
))]
pub(crate) async fn identify_payments(
    State(api): State<Arc<Api>>,
    request: Request,
) -> Result<Json<IdentitiesAnswer>, Failure> {
    let (parts, body) = request.into_parts();
    MediaType::of(&parts.headers)?;
    let body = read_body(&parts, body, BATCH_BODY_BYTES_MAX).await?;
    let identify = move |_: &Api| {
        let request: IdentitiesRequest = read_json(&body.bytes)?;
        check_count("rows", request.rows.len(), IDENTITY_ROWS_MAX)?;
        if request.source.as_ref().is_some_and(|name| name.len() > REFERENCE_BYTES_MAX) {
            return Err(Failure::malformed("source: it is longer than 256 bytes").with_field("source"));
        }
        Ok(request.answer())
    };
    api.long_read(identify).await.map(Json)
}
