//! Payments from a private ledger to customers of other banks. The node checks access, and a gateway answers.
//!
//! Only a caller with the payer in its scope learns anything about a payment, even that it exists.

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::banks::gateways::{Forwarded, Gateways};
use crate::failure::{Failure, parsed};
use crate::history::bookings::BookingReader;
use crate::limits::WAITS_MAX;
use crate::statuses::other_banks::other_banks;
use crate::statuses::outbound_deposits;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::gateway::{
    GATEWAY_WAIT_MILLISECONDS_MAX, GatewayInfo, OUTBOUND, OUTBOUND_PER_REQUEST_MAX, OUTBOUND_PROOF, OUTBOUND_QUERY,
    OutboundAnswer, OutboundId, OutboundPayment, OutboundProof, OutboundQuery, OutboundRequest, PAYEES, PayeeAnswer,
    PayeeQuery, PayeeRequest,
};
use syndic_api_schema::name::NAME_CHARACTERS_MAX;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes::path;
use syndic_node_core::context::freshness::Stale;
use syndic_rules::findings;
use syndic_types::instruction::{Actor, Instruction};
use tokio_util::sync::CancellationToken;

/// Lists the banks that this ledger's customers pay through a gateway.
pub async fn get_gateway(service: Arc<Service>) -> Result<GatewayInfo, Failure> {
    // The state of a node with gateways may be older than their registration.
    let stale = service.gateways.as_ref().and_then(|_| Stale::of(&service.shared));
    other_banks(&service)?.ok_or_else(|| stale.map_or_else(not_private, Failure::from))
}

fn not_private() -> Failure {
    Failure::not_found("this ledger pays no other bank through a gateway: it is not a private ledger")
}

/// Opens the proxy account of a payee at another bank, and confirms the payee's name.
pub async fn add_payee(service: Arc<Service>, caller: Caller, request: PayeeRequest) -> Result<PayeeAnswer, Failure> {
    caller.scope.check(Actor::Account(request.payer.0))?;
    if request.name.as_ref().is_some_and(|name| name.chars().count() > NAME_CHARACTERS_MAX) {
        let detail = format!("name: at most {NAME_CHARACTERS_MAX} characters are allowed");
        return Err(Failure::malformed(detail).with_field("name"));
    }
    forward(&service, PAYEES.to_owned(), Some(json!(request)), request.wait).await
}

/// Does the same as `POST /v1/payees`, as a read that the payer can sign at the public listener.
pub async fn get_payee(service: Arc<Service>, caller: Caller, query: PayeeQuery) -> Result<PayeeAnswer, Failure> {
    let mut request = PayeeRequest::new(parsed("payer", &query.payer)?, parsed("payee", &query.payee)?, query.name);
    request.wait = query.wait;
    add_payee(service, caller, request).await
}

/// Returns the state of a payment to another bank.
pub async fn get_outbound(
    service: Arc<Service>,
    caller: Caller,
    id: String,
    query: OutboundQuery,
) -> Result<OutboundPayment, Failure> {
    let id = parsed("payment", &id)?;
    if service.gateways.is_none()
        && let Some(deposit) = outbound_deposits::awaited(&service, &caller.scope, vec![id], query.wait).await?.pop()
    {
        return advised(&service, deposit);
    }
    // The wait itself would reveal a payment outside the scope.
    if !caller.scope.is_all() {
        let payment = visible(&service, &caller.scope, id, None).await?;
        if payment.state.is_final() || query.wait.unwrap_or_default() == 0 {
            return Ok(payment);
        }
    }
    visible(&service, &caller.scope, id, query.wait).await
}

/// Returns the states of many payments to other banks.
pub async fn query_outbound(
    service: Arc<Service>,
    caller: Caller,
    mut request: OutboundRequest,
) -> Result<OutboundAnswer, Failure> {
    if request.payments.len() > OUTBOUND_PER_REQUEST_MAX {
        let detail = format!("payments: at most {OUTBOUND_PER_REQUEST_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("payments"));
    }
    if service.gateways.is_none() {
        let ids = request.payments.iter().map(|payment| payment.0).collect();
        let deposits = outbound_deposits::awaited(&service, &caller.scope, ids, request.wait).await?;
        if !deposits.is_empty() {
            let deposits = deposits.into_iter().map(|deposit| advised(&service, deposit));
            return Ok(OutboundAnswer::new(deposits.collect::<Result<_, _>>()?));
        }
    }
    if !caller.scope.is_all() {
        let known = all_visible(&service, &caller.scope, &request, None).await?;
        if known.payments.iter().all(|payment| payment.state.is_final()) || request.wait.unwrap_or_default() == 0 {
            return Ok(known);
        }
        request.payments = known.payments.into_iter().map(|payment| payment.payment).collect();
    }
    all_visible(&service, &caller.scope, &request, request.wait).await
}

/// Returns the proof of the outcome of a payment to another bank.
pub async fn prove_outbound(service: Arc<Service>, caller: Caller, id: String) -> Result<OutboundProof, Failure> {
    let id: OutboundId = parsed("payment", &id)?;
    visible(&service, &caller.scope, id, None).await?;
    forward(&service, path(OUTBOUND_PROOF, &id.to_string()), None, None).await
}

/// A payment with what its payer should do next.
fn advised(service: &Service, mut payment: OutboundPayment) -> Result<OutboundPayment, Failure> {
    if payment.state == syndic_api_schema::gateway::OutboundState::Returned {
        let is_return = service.gateways.is_some() && is_return(service, &payment)?;
        let advise = if is_return { findings::after_failed_return } else { findings::after_return };
        payment.findings = vec![advise(payment.reason_code.as_deref())];
    }
    Ok(payment)
}

/// Whether a payment to another bank is the return of one that came from there.
fn is_return(service: &Service, payment: &OutboundPayment) -> Result<bool, Failure> {
    let id = payment.payment.0.0.instruction;
    let Some(at) = service.locate(&id.transaction)? else { return Ok(false) };
    let found = BookingReader::new(service).at(
        (at.height, at.position),
        |account| account == payment.payer.0,
        |posted| {
            let instruction = posted.instructions.and_then(|all| all.get(usize::from(id.instruction)));
            matches!(instruction, Some(Instruction::PaymentReturn(_)))
        },
    )?;
    Ok(found == Some(true))
}

/// A payment whose payer is in the scope. Any other gets the same problem as an unknown id.
pub(crate) async fn visible(
    service: &Service,
    scope: &Scope,
    id: OutboundId,
    wait: Option<u32>,
) -> Result<OutboundPayment, Failure> {
    match forward::<OutboundPayment>(service, path(OUTBOUND, &id.to_string()), None, wait).await {
        Ok(payment) if payment.payment.0 != id => Err(Failure::failed("the gateway answered about another payment")),
        Ok(payment) if scope.has(payment.payer.0) => advised(service, payment),
        Err(failure) if failure.0.code != ProblemKind::NotFound => Err(failure),
        _ => Err(Failure::not_found(format!("there is no payment {id} to another bank")).with_instance(id)),
    }
}

async fn all_visible(
    service: &Service,
    scope: &Scope,
    request: &OutboundRequest,
    wait: Option<u32>,
) -> Result<OutboundAnswer, Failure> {
    let mut answer: OutboundAnswer = forward(service, OUTBOUND_QUERY.to_owned(), Some(json!(request)), wait).await?;
    answer.payments.retain(|payment| scope.has(payment.payer.0));
    answer.payments = answer.payments.into_iter().map(|payment| advised(service, payment)).collect::<Result<_, _>>()?;
    Ok(answer)
}

/// A private ledger's node without gateways cannot tell an outcome, which must not look like an unknown payment.
pub fn gateways(service: &Service) -> Result<&Gateways, Failure> {
    if let Some(gateways) = &service.gateways {
        return Ok(gateways);
    }
    other_banks(service)?.ok_or_else(not_private)?;
    Err(Failure::new(ProblemKind::NotReady, "this node is not connected to the bank's gateway").with_hint(
        "set `gateways` in its configuration, or ask another node; a payment that was already made is pending",
    ))
}

/// Asks a gateway. A wait ends early, with the present state, if the node stops or needs its place for a newer one.
pub async fn forward<T: DeserializeOwned>(
    service: &Service,
    path: String,
    body: Option<Value>,
    wait: Option<u32>,
) -> Result<T, Failure> {
    let height = *service.shared.executed.borrow();
    let gateways = gateways(service)?;
    let request = Forwarded { path, body, height };
    let wait = Duration::from_millis(wait.unwrap_or_default().min(GATEWAY_WAIT_MILLISECONDS_MAX).into());
    if !wait.is_zero() {
        let must_go = CancellationToken::new();
        let mut stopping = service.shared.stopping.clone();
        let _place = service.waits.enter_within(WAITS_MAX, must_go.clone());
        let stopped = async move { stopping.wait_for(|stops| *stops).await.is_ok() };
        tokio::select! {
            answer = gateways.ask::<T>(&request, wait) => return answer,
            () = must_go.cancelled() => {}
            true = stopped => {}
        }
    }
    gateways.ask(&request, Duration::ZERO).await
}
