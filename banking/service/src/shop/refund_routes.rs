//! The routes that give the plan of a refund in another form.

use super::invalid;
use super::refund_plan::{self, CLOSED, Planned, TOO_LATE, unknown_payment};
use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use std::sync::Arc;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::duplicates::LACKS_HISTORY_STATUS;
use syndic_api_schema::prepare::PrepareReturnRequest;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::Refusal;
use syndic_api_schema::review::Finding;
use syndic_api_schema::tenders::{RefundDelivery, RefundPlan, RefundPlanQuery, RefundPlanStatus, RefundQuery};
use syndic_api_schema::text::AccountText;
use syndic_types::instruction::Instruction;

/// The plan for all parts of a payment. A payment that this node lacks is not found.
pub async fn plan_payments_refund(
    service: Arc<Service>,
    caller: Caller,
    asked: RefundPlanQuery,
) -> Result<RefundPlan, Failure> {
    let mut query = RefundQuery::new(asked.account);
    query.payment = Some(asked.payment.0.to_string());
    (query.amount, query.idempotency_key, query.key_date) = (asked.amount, asked.idempotency_key, asked.key_date);
    refund_plan::plan_refund(service, caller, query).await.map_err(|failure| match failure.0.status {
        LACKS_HISTORY_STATUS => unknown_payment().with_hint(MISSING_HISTORY_HINT),
        _ => failure,
    })
}

/// The instructions that return one payment, and what its payee should know. Any plan that is not ready is a failure.
pub async fn plan_return(
    service: Arc<Service>,
    caller: Caller,
    request: &PrepareReturnRequest,
) -> Result<(Vec<Instruction>, Vec<Finding>), Failure> {
    service.await_current().await?;
    let (id, scope) = (request.payment.clone(), caller.scope.clone());
    let (_, payment) =
        service.long_read(move |service| refund_plan::find(service, &id, |payee| scope.has(payee))).await?;
    let payee = payment.and_then(|payment| payment.beneficiary).ok_or_else(unknown_payment)?;
    let mut query = RefundQuery::new(AccountText(payee));
    (query.payment, query.only_payment, query.amount) = (Some(request.payment.clone()), Some(true), request.amount);
    (query.idempotency_key, query.key_date) = (Some(request.idempotency_key.clone()), request.key_date.clone());
    (query.reason_code, query.reason) = (request.reason_code.clone(), request.reason.clone());
    let Planned { plan, instructions } = refund_plan::plan(service, caller, query).await?;
    if plan.status == RefundPlanStatus::Ready {
        return Ok((instructions, plan.findings));
    }
    Err(failure_of(plan, request))
}

fn failure_of(plan: RefundPlan, request: &PrepareReturnRequest) -> Failure {
    let (code, message) = (plan.code.unwrap_or_default(), plan.message.unwrap_or_default());
    let first = plan.transaction.map(|id| id.0.to_string());
    let refused = |instruction| {
        let mut failure = Failure::new(ProblemKind::RefusedDryRun, message.clone());
        let (code, message, payment_transaction) = (code.clone(), message.clone(), first.clone());
        failure.0.refusal =
            Some(Refusal { code, instruction, message, payment_transaction, first_payment: None, differs: None });
        failure
    };
    let instance = first.as_deref().unwrap_or_default();
    match (plan.status, request.amount.map(|amount| amount.0)) {
        (RefundPlanStatus::Done, _) if plan.delivery == Some(RefundDelivery::Returned) => {
            let advice = plan.findings.last().and_then(|finding| finding.advice.as_deref()).unwrap_or_default();
            invalid("idempotency_key", &message).with_instance(instance).with_hint(format!("{message}; {advice}"))
        }
        (RefundPlanStatus::Done, _) => Failure::new(ProblemKind::Duplicate, message.clone())
            .with_instance(instance)
            .with_hint("nothing is left to send; do not repeat it under another key"),
        (RefundPlanStatus::KeyConflict, _) => refused(0)
            .with_field("idempotency_key")
            .with_hint("check that transaction; use a new key only for a further return"),
        (_, Some(0)) => invalid("amount", "it must be more than zero"),
        // The return follows the two claims.
        _ if [TOO_LATE, CLOSED].contains(&code.as_str()) => refused(2),
        (_, amount) => invalid(if amount.is_some() { "amount" } else { "payment" }, &message),
    }
}
