//! Idempotency keys on the ledger, for the tasks and the command line alike. Internal to Syndic's crates.

use super::error::TaskError;
use super::result::{TaskOutcome, TaskResult};
use crate::client::{Client, ClientError};
use crate::submission::SubmitError;
use std::time::Duration;
use syndic_api_schema::families::idempotency::{CONFLICT, IdempotencyKeyText, REPEATED, TOO_NEW, TOO_OLD};
use syndic_api_schema::families::mandate::COLLECTIONS_QUERY;
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::order::{ORDERS_QUERY_MAX, OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_api_schema::payment_check::{KeyCheck, KeyStatus, KeyToCheck, OrderDetails};
use syndic_api_schema::refusal::{ORDER_REPEATED, Refusal};
use syndic_api_schema::routes::ORDERS_QUERY;
use syndic_api_schema::text::{AccountText, AssetText, IdText, RemittanceText, RunText};
use syndic_api_schema::transaction::TransactionStatus;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency::{self, task_order};
use syndic_types::families::mandate::{self, Collect, MandateId};
use syndic_types::families::payout::Line;
use syndic_types::instruction::{Actor, Instruction, Order};
use syndic_types::receipt::RefusalReason;
use syndic_types::transaction::{SignedTransaction, TransactionId};

/// Whether a node lacks a route, as an older release does, or does not offer it to this caller.
pub fn is_unavailable(error: &ClientError) -> bool {
    error.problem().is_some_and(|problem| matches!(problem.status, 401 | 403..=405))
}

/// The check of a key that is in use; none if it is free, or the node cannot tell.
pub async fn used(client: &Client, key: KeyToCheck) -> Result<Option<KeyCheck>, ClientError> {
    match client.check_keys(&[key], false).await {
        Err(error) if is_unavailable(&error) => Ok(None),
        checks => Ok(checks?.pop().filter(|check| check.status != KeyStatus::New)),
    }
}

/// The state of each order key, in order. The keys of collections belong to their creditors.
pub async fn order_states(
    client: &Client,
    orders: &[OrderQuery],
    are_collections: bool,
) -> Result<Vec<OrderState>, ClientError> {
    let (route, mut states) =
        (if are_collections { COLLECTIONS_QUERY } else { ORDERS_QUERY }, Vec::<OrderState>::new());
    for some in orders.chunks(ORDERS_QUERY_MAX) {
        states.extend(client.query::<OrdersAnswer>(route, &OrdersRequest { orders: some.to_vec() }).await?.orders);
    }
    if states.len() != orders.len() || states.iter().zip(orders).any(|(state, order)| state.id != order.id) {
        return Err(client.unreadable("the results are not those of the requested orders"));
    }
    Ok(states)
}

/// The order key of a payment, with its details. A payment with a creditor is a collection.
pub fn order_key(line: Line, creditor: Option<AccountId>) -> KeyToCheck {
    let details = OrderDetails {
        counterparty: AccountText(if creditor.is_some() { line.payer } else { line.payee }),
        asset: AssetText(line.asset),
        amount: Whole(line.amount.get()),
        end_to_end_id: line.end_to_end_id.map(IdText),
        remittance: line.remittance.map(RemittanceText),
    };
    let (run, id) = (RunText(line.order.run), IdText(line.order.id));
    match creditor.map(AccountText) {
        Some(creditor) => KeyToCheck::Collection { creditor, run, id, details, payee: Some(AccountText(line.payee)) },
        None => KeyToCheck::Order { payer: AccountText(line.payer), run, id, details },
    }
}

fn key_of(claim: &idempotency::Instruction, instructions: &[Instruction]) -> KeyToCheck {
    let instructions = instructions.iter().map(InstructionFields::from).collect();
    KeyToCheck::IdempotencyKey { by: claim.owner().into(), key: IdempotencyKeyText(claim.text().clone()), instructions }
}

/// The transaction that has used an idempotency key, as far as the node can tell.
pub async fn first_use(
    client: &Client,
    claim: &idempotency::Instruction,
) -> Result<Option<TransactionId>, ClientError> {
    let key = key_of(claim, &[Instruction::from(claim.clone())]);
    Ok(used(client, key).await?.and_then(|check| check.transaction).map(|id| TransactionId(id.0)))
}

/// The instructions of a transaction; none if the node no longer has them.
pub fn instructions_in(status: &TransactionStatus) -> Vec<Instruction> {
    let fields = status.content.iter().flat_map(|content| &content.instructions);
    fields.filter_map(|each| Instruction::try_from(each).ok()).collect()
}

/// The index of the first instruction that is no idempotency key.
pub fn place_of_request(instructions: &[Instruction]) -> Option<u8> {
    u8::try_from(instructions.iter().position(|each| !matches!(each, Instruction::Idempotency(_)))?).ok()
}

/// Adds a command's key to its instructions. It stands last, so that what they make keeps its id.
pub fn attach(instructions: &mut Vec<Instruction>, claim: idempotency::Instruction) {
    let must_be_last = matches!(instructions[..], [Instruction::GiftClaim { .. } | Instruction::AuctionSettle { .. }]);
    instructions.insert(if must_be_last { 0 } else { instructions.len() }, claim.into());
}

/// The order key of a command's collection: that of a task which has collected under its idempotency key, or else its own.
pub async fn order_of_command(
    client: &Client,
    claim: &idempotency::Instruction,
    mandate: &MandateId,
    collect: &Collect,
) -> Result<Order, ClientError> {
    let idempotency::Instruction::Claim { by, key } = claim else { return Ok(collect.order.clone()) };
    let order = task_order(key);
    let details = OrderDetails {
        counterparty: AccountText(mandate.payer),
        asset: AssetText(collect.asset),
        amount: Whole(collect.amount.get()),
        end_to_end_id: None,
        remittance: None,
    };
    let (creditor, run, id) = (AccountText(mandate.creditor), RunText(order.run.clone()), IdText(order.id.clone()));
    let of_task = KeyToCheck::Collection { creditor, run, id, details, payee: None };
    let is_used = *by == Actor::Account(mandate.creditor) && used(client, of_task).await?.is_some();
    Ok(if is_used { order } else { collect.order.clone() })
}

/// The order key of a task's collection: that of a command which has collected under its idempotency key, or else its own.
pub(super) async fn order_of_task(client: &Client, claim: &idempotency::Instruction) -> Result<Order, TaskError> {
    let key = claim.text();
    let Some(first) = first_use(client, claim).await? else { return Ok(task_order(key)) };
    let status = client.transaction(first, None, Duration::ZERO).await?;
    if status.content.is_none() {
        let reason = format!("this node lacks transaction {first}, which used the key: call an archive node");
        return Err(TaskError::input("idempotency_key", reason));
    }
    let collected = instructions_in(&status).into_iter().find_map(|instruction| {
        let Instruction::Mandate(own) = instruction else { return None };
        let mandate::Instruction::Mandate(_, mandate::Action::Collect(collect)) = *own else { return None };
        Some(collect.order)
    });
    Ok(collected.unwrap_or_else(|| task_order(key)))
}

/// Submits a transaction until its outcome is known. `is_again` says that it may have been submitted before.
///
/// The ledger checks the signers first, so its refusal can hide a used key. This reports the used key instead.
pub async fn submit(
    client: &Client,
    signed: &SignedTransaction,
    timeout: Duration,
    is_again: bool,
) -> Result<TransactionStatus, SubmitError> {
    let mut outcome =
        if is_again { client.submit_again(signed, timeout).await } else { client.submit(signed, timeout).await };
    let instructions = &*signed.content.instructions;
    match &mut outcome {
        Ok(status) => client.require_height(status.height.unwrap_or_default().0),
        Err(SubmitError::RefusedBeforeSending(problem)) => {
            if let Some(used) = Box::pin(hidden_key(client, instructions, problem.refusal.as_ref())).await {
                problem.detail.clone_from(&used.message);
                problem.refusal = Some(used);
            }
        }
        Err(SubmitError::Refused(status)) => {
            if let Some(used) = Box::pin(hidden_key(client, instructions, status.refusal.as_ref())).await {
                status.refusal = Some(used);
            }
        }
        Err(_) => {}
    }
    outcome
}

/// The refusal for the last used key of a transaction that was refused for another reason.
async fn hidden_key(client: &Client, instructions: &[Instruction], refusal: Option<&Refusal>) -> Option<Refusal> {
    if matches!(refusal?.code.as_str(), REPEATED | CONFLICT | ORDER_REPEATED | TOO_OLD | TOO_NEW) {
        return None;
    }
    for (place, instruction) in instructions.iter().enumerate().rev() {
        let Instruction::Idempotency(claim) = instruction else { continue };
        let Ok(Some(check)) = used(client, key_of(claim, instructions)).await else { continue };
        let first = TransactionId(check.transaction?.0);
        let reason = RefusalReason::Idempotency(match check.status {
            KeyStatus::Same => idempotency::Refusal::Repeated(first),
            _ => idempotency::Refusal::Conflict(first),
        });
        return Some(Refusal::from(&syndic_types::receipt::Refusal { instruction: u8::try_from(place).ok()?, reason }));
    }
    None
}

/// Whether a refused transaction without a fingerprint is a repeat or a conflict, with the refusal's code; none if it is neither.
pub fn earlier_use(error: &SubmitError) -> Option<(TaskResult, &str)> {
    let refusal = match error {
        SubmitError::RefusedBeforeSending(problem) => problem.refusal.as_ref()?,
        SubmitError::Refused(status) => status.refusal.as_ref()?,
        _ => return None,
    };
    let result = TaskResult::of_refusal(refusal, false);
    (result.outcome != TaskOutcome::Refused).then_some((result, refusal.code.as_str()))
}
