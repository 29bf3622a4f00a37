//! Payments from a private ledger to customers of other banks. The node checks access, and a gateway answers.
//!
//! Only a caller with the payer in its scope learns anything about a payment, even that it exists.

use super::openapi::Problems;
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::gateway::{
    GATEWAY, GatewayInfo, OUTBOUND, OUTBOUND_PROOF, OUTBOUND_QUERY, OutboundAnswer, OutboundPayment, OutboundProof,
    OutboundQuery, OutboundRequest, PAYEES, PayeeAnswer, PayeeQuery, PayeeRequest,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::outbound;
use syndic_service::failure::Failure;

/// Lists the banks that this ledger's customers pay through a gateway.
///
/// Every node of a private ledger answers from the ledger's state, even without a gateway. Others return `not-found`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = GATEWAY,
    tag = "gateway",
    responses((status = 200, description = "The bank that owns this ledger, and the others.", body = GatewayInfo), Problems)
))]
pub(crate) async fn get_gateway(State(service): State<Arc<Service>>) -> Result<Json<GatewayInfo>, Failure> {
    outbound::get_gateway(service).await.map(Json)
}

/// Opens the proxy account of a payee at another bank, and confirms the payee's name.
///
/// Repeating the request is safe. The payer must be in the credential's scope.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYEES,
    tag = "gateway",
    request_body = PayeeRequest,
    responses((status = 200, description = "The proxy account is open.", body = PayeeAnswer), Problems)
))]
pub(crate) async fn add_payee(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<PayeeRequest>,
) -> Result<Json<PayeeAnswer>, Failure> {
    outbound::add_payee(service, caller, request).await.map(Json)
}

/// Does the same as `POST /v1/payees`, as a read that the payer can sign at the public listener.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PAYEES,
    tag = "gateway",
    params(PayeeQuery),
    responses((status = 200, description = "The proxy account is open.", body = PayeeAnswer), Problems)
))]
pub(crate) async fn get_payee(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<PayeeQuery>,
) -> Result<Json<PayeeAnswer>, Failure> {
    outbound::get_payee(service, caller, query).await.map(Json)
}

/// Returns the state of a payment to another bank.
///
/// The receipt on this ledger is not the outcome: the payment is pending until it is `settled` or `returned`. On the
/// shared ledger it is a deposit, and `payee` is the settlement account of the sealed payee's bank.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = OUTBOUND,
    tag = "gateway",
    params(("payment" = String, Path, description = "The payment's id on this ledger."), OutboundQuery),
    responses((status = 200, description = "The state of the payment.", body = OutboundPayment), Problems)
))]
pub(crate) async fn get_outbound(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Segment(id): Segment,
    Arguments(query): Arguments<OutboundQuery>,
) -> Result<Json<OutboundPayment>, Failure> {
    outbound::get_outbound(service, caller, id, query).await.map(Json)
}

/// Returns the states of many payments to other banks.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = OUTBOUND_QUERY,
    tag = "gateway",
    request_body = OutboundRequest,
    responses((status = 200, description = "The payments that the caller may see.", body = OutboundAnswer), Problems)
))]
pub(crate) async fn query_outbound(
    State(service): State<Arc<Service>>,
    caller: Caller,
    JsonBody(request): JsonBody<OutboundRequest>,
) -> Result<Json<OutboundAnswer>, Failure> {
    outbound::query_outbound(service, caller, request).await.map(Json)
}

/// Returns the proof of the outcome of a payment to another bank.
///
/// `syndic verify` checks it against the shared ledger's genesis. It reveals no other payment.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = OUTBOUND_PROOF,
    tag = "gateway",
    params(("payment" = String, Path, description = "The payment's id on this ledger.")),
    responses((status = 200, description = "The proof.", body = OutboundProof), Problems)
))]
pub(crate) async fn prove_outbound(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Segment(id): Segment,
) -> Result<Json<OutboundProof>, Failure> {
    outbound::prove_outbound(service, caller, id).await.map(Json)
}
