//! Payments from a private ledger to customers of other banks. The node checks access, and a gateway answers.
//!
//! Only a caller with the payer in its scope learns anything about a payment, even that it exists.

use super::openapi::Problems;
use crate::access::caller::{Caller, Scope};
use crate::access::gateways::{Forwarded, Gateways};
use crate::query::other_banks::other_banks;
use crate::query::{Api, WAITS_MAX, outbound_deposits};
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::Json;
use axum::extract::State;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::gateway::{
    GATEWAY, GATEWAY_WAIT_MILLISECONDS_MAX, GatewayInfo, OUTBOUND, OUTBOUND_PER_REQUEST_MAX, OUTBOUND_PROOF,
    OUTBOUND_QUERY, OutboundAnswer, OutboundId, OutboundPayment, OutboundProof, OutboundQuery, OutboundRequest, PAYEES,
    PayeeAnswer, PayeeQuery, PayeeRequest,
};
use syndic_api_schema::name::NAME_CHARACTERS_MAX;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes::path;
use syndic_node_core::context::freshness::Stale;
use syndic_types::instruction::Actor;
use tokio_util::sync::CancellationToken;

/// Lists the banks that this ledger's customers pay through a gateway.
///
/// Every node of a private ledger answers from the ledger's state, even without a gateway. Others return `not-found`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = GATEWAY,
    tag = "gateway",
    responses((status = 200, description = "The bank that owns this ledger, and the others.", body = GatewayInfo), Problems)
))]
pub(crate) async fn get_gateway(State(api): State<Arc<Api>>) -> Result<Json<GatewayInfo>, Failure> {
    // The state of a node with gateways may be older than their registration.
    let stale = api.access.gateways.as_ref().and_then(|_| Stale::of(&api.shared));
    other_banks(&api)?.map(Json).ok_or_else(|| stale.map_or_else(not_private, Failure::from))
}

fn not_private() -> Failure {
    Failure::not_found("this ledger pays no other bank through a gateway: it is not a private ledger")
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
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<PayeeRequest>,
) -> Result<Json<PayeeAnswer>, Failure> {
    caller.scope.check(Actor::Account(request.payer.0))?;
    if request.name.as_ref().is_some_and(|name| name.chars().count() > NAME_CHARACTERS_MAX) {
        let detail = format!("name: at most {NAME_CHARACTERS_MAX} characters are allowed");
        return Err(Failure::malformed(detail).with_field("name"));
    }
    forward(&api, PAYEES.to_owned(), Some(json!(request)), request.wait).await.map(Json)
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
    api: State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<PayeeQuery>,
) -> Result<Json<PayeeAnswer>, Failure> {
    let mut request = PayeeRequest::new(parsed("payer", &query.payer)?, parsed("payee", &query.payee)?, query.name);
    request.wait = query.wait;
    add_payee(api, caller, JsonBody(request)).await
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
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(id): Segment,
    Arguments(query): Arguments<OutboundQuery>,
) -> Result<Json<OutboundPayment>, Failure> {
    let id = parsed("payment", &id)?;
    if api.access.gateways.is_none()
        && let Some(deposit) = outbound_deposits::awaited(&api, &caller.scope, vec![id], query.wait).await?.pop()
    {
        return Ok(Json(deposit));
    }
    // The wait itself would reveal a payment outside the scope.
    if !caller.scope.is_all() {
        let payment = visible(&api, &caller.scope, id, None).await?;
        if payment.state.is_final() || query.wait.unwrap_or_default() == 0 {
            return Ok(Json(payment));
        }
    }
    visible(&api, &caller.scope, id, query.wait).await.map(Json)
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
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(mut request): JsonBody<OutboundRequest>,
) -> Result<Json<OutboundAnswer>, Failure> {
    if request.payments.len() > OUTBOUND_PER_REQUEST_MAX {
        let detail = format!("payments: at most {OUTBOUND_PER_REQUEST_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("payments"));
    }
    if api.access.gateways.is_none() {
        let ids = request.payments.iter().map(|payment| payment.0).collect();
        let deposits = outbound_deposits::awaited(&api, &caller.scope, ids, request.wait).await?;
        if !deposits.is_empty() {
            return Ok(Json(OutboundAnswer::new(deposits)));
        }
    }
    if !caller.scope.is_all() {
        let known = all_visible(&api, &caller.scope, &request, None).await?;
        if known.payments.iter().all(|payment| payment.state.is_final()) || request.wait.unwrap_or_default() == 0 {
            return Ok(Json(known));
        }
        request.payments = known.payments.into_iter().map(|payment| payment.payment).collect();
    }
    all_visible(&api, &caller.scope, &request, request.wait).await.map(Json)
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
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(id): Segment,
) -> Result<Json<OutboundProof>, Failure> {
    let id: OutboundId = parsed("payment", &id)?;
    visible(&api, &caller.scope, id, None).await?;
    forward(&api, path(OUTBOUND_PROOF, &id.to_string()), None, None).await.map(Json)
}

/// A payment whose payer is in the scope. Any other gets the same problem as an unknown id.
pub(super) async fn visible(
    api: &Api,
    scope: &Scope,
    id: OutboundId,
    wait: Option<u32>,
) -> Result<OutboundPayment, Failure> {
    match forward::<OutboundPayment>(api, path(OUTBOUND, &id.to_string()), None, wait).await {
        Ok(payment) if payment.payment.0 != id => Err(Failure::failed("the gateway answered about another payment")),
        Ok(payment) if scope.has(payment.payer.0) => Ok(payment),
        Err(failure) if failure.0.code != ProblemKind::NotFound => Err(failure),
        _ => Err(Failure::not_found(format!("there is no payment {id} to another bank"))),
    }
}

async fn all_visible(
    api: &Api,
    scope: &Scope,
    request: &OutboundRequest,
    wait: Option<u32>,
) -> Result<OutboundAnswer, Failure> {
    let mut answer: OutboundAnswer = forward(api, OUTBOUND_QUERY.to_owned(), Some(json!(request)), wait).await?;
    answer.payments.retain(|payment| scope.has(payment.payer.0));
    Ok(answer)
}

/// A private ledger's node without gateways cannot tell an outcome, which must not look like an unknown payment.
pub(super) fn gateways(api: &Api) -> Result<&Gateways, Failure> {
    if let Some(gateways) = &api.access.gateways {
        return Ok(gateways);
    }
    other_banks(api)?.ok_or_else(not_private)?;
    Err(Failure::new(ProblemKind::NotReady, "this node is not connected to the bank's gateway").with_hint(
        "set `gateways` in its configuration, or ask another node; a payment that was already made is pending",
    ))
}

/// Asks a gateway. A wait ends early, with the present state, if the node stops or needs its place for a newer one.
pub(super) async fn forward<T: DeserializeOwned>(
    api: &Api,
    path: String,
    body: Option<Value>,
    wait: Option<u32>,
) -> Result<T, Failure> {
    let height = *api.shared.executed.borrow();
    let (gateways, request) = (gateways(api)?, Forwarded { path, body, height });
    let wait = Duration::from_millis(wait.unwrap_or_default().min(GATEWAY_WAIT_MILLISECONDS_MAX).into());
    if !wait.is_zero() {
        let (must_go, mut stopping) = (CancellationToken::new(), api.shared.stopping.clone());
        let _place = api.waits.enter_within(WAITS_MAX, must_go.clone());
        let stopped = async move { stopping.wait_for(|stops| *stops).await.is_ok() };
        tokio::select! {
            answer = gateways.ask::<T>(&request, wait) => return answer,
            () = must_go.cancelled() => {}
            true = stopped => {}
        }
    }
    gateways.ask(&request, Duration::ZERO).await
}
