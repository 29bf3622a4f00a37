//! What the ledger knows about the idempotency key or the order key of a command that may have run before.

use crate::terminal::failure::{Exit, Failure, NEW_ID_HINT};
use std::time::Duration;
use syndic_client::api::families::idempotency::IdempotencyKeyText;
use syndic_client::api::instruction::InstructionFields;
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::{KeyCheck, KeyStatus, KeyToCheck, OrderDetails};
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::text::{AccountText, AssetText, IdText, RemittanceText, RunText};
use syndic_client::client::{Client, ClientError};
use syndic_client::submission::valid_until_of;
use syndic_types::families::{idempotency, mandate};
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TransactionId;

/// The code of the refusal of a transaction whose idempotency key was used for other instructions.
pub(crate) const CONFLICT: &str = "idempotency_key_conflict";

/// Whether a node lacks a route, as an older release does, or does not offer it to this caller.
pub(crate) fn is_unavailable(error: &ClientError) -> bool {
    error.problem().is_some_and(|problem| matches!(problem.status, 401 | 403..=405))
}

/// The check of a key that is in use; none if it is free, or the node cannot tell.
pub(crate) async fn used(client: &Client, key: KeyToCheck) -> Result<Option<KeyCheck>, Failure> {
    match client.check_keys(&[key], false).await {
        Err(error) if is_unavailable(&error) => Ok(None),
        checks => Ok(checks?.pop().filter(|check| check.status != KeyStatus::New)),
    }
}

/// The transaction that has used the command's idempotency key, as far as the node can tell.
pub(crate) async fn first_use(
    client: &Client,
    claim: Option<&idempotency::Instruction>,
) -> Result<Option<TransactionId>, Failure> {
    let Some(claim) = claim else { return Ok(None) };
    let key = key_of(claim, &[Instruction::from(claim.clone())]);
    Ok(used(client, key).await?.and_then(|check| check.transaction).map(|id| TransactionId(id.0)))
}

/// The instructions of a transaction; none if the node no longer has them.
pub(crate) async fn instructions_of(client: &Client, transaction: TransactionId) -> Result<Vec<Instruction>, Failure> {
    let status = client.transaction(transaction, None, Duration::ZERO).await?;
    let fields = status.content.iter().flat_map(|content| &content.instructions);
    Ok(fields.filter_map(|each| Instruction::try_from(each).ok()).collect())
}

/// The reference of the transaction that has used an idempotency key, if it holds that transaction's expiry time.
pub(crate) async fn first_reference(
    client: &Client,
    claim: Option<&idempotency::Instruction>,
) -> Result<Option<[u8; 16]>, Failure> {
    let Some(first) = first_use(client, claim).await? else { return Ok(None) };
    let Some(content) = client.transaction(first, None, Duration::ZERO).await?.content else { return Ok(None) };
    Ok(parse_hex::<16>(&content.reference).filter(|reference| valid_until_of(reference).get() == content.valid_until.0))
}

fn key_of(claim: &idempotency::Instruction, instructions: &[Instruction]) -> KeyToCheck {
    let idempotency::Instruction::Claim { by, key } = claim;
    let instructions = instructions.iter().map(InstructionFields::from).collect();
    KeyToCheck::IdempotencyKey { by: (*by).into(), key: IdempotencyKeyText(key.clone()), instructions }
}

/// The order key of a direct debit.
fn collection_key(instruction: &Instruction) -> Option<KeyToCheck> {
    let Instruction::Mandate(own) = instruction else { return None };
    let own: &mandate::Instruction = own;
    let mandate::Instruction::Mandate(name, mandate::Action::Collect(collect)) = own else { return None };
    Some(KeyToCheck::Collection {
        creditor: AccountText(name.creditor),
        run: RunText(collect.order.run.clone()),
        id: IdText(collect.order.id.clone()),
        details: OrderDetails {
            counterparty: AccountText(name.payer),
            asset: AssetText(collect.asset),
            amount: Whole(collect.amount.get()),
            end_to_end_id: collect.end_to_end_id.clone().map(IdText),
            remittance: collect.remittance.clone().map(RemittanceText),
        },
        payee: Some(AccountText(collect.payee)),
    })
}

/// The transaction that has used a key, and whether its details were the same.
async fn applied(client: &Client, key: KeyToCheck) -> Option<(TransactionId, bool)> {
    let check = used(client, key).await.ok().flatten().filter(|check| check.status != KeyStatus::Pending)?;
    Some((TransactionId(check.transaction?.0), check.status == KeyStatus::Same))
}

/// The transaction that applied these refused instructions before. The ledger checks the signers first, so its refusal
/// hides a used key once they are replaced or revoked. Fails if a key was used, but not for this repeat.
pub(crate) async fn applied_before(
    client: &Client,
    claim: Option<&idempotency::Instruction>,
    instructions: &[Instruction],
) -> Result<Option<TransactionId>, Failure> {
    let naming =
        |failure: Failure, first: TransactionId| Failure { payment_transaction: Some(first.to_string()), ..failure };
    if let Some(claim) = claim
        && let Some((first, is_same)) = applied(client, key_of(claim, instructions)).await
    {
        if is_same {
            return Ok(Some(first));
        }
        let error = format!("transaction {first} already used this idempotency key, for other instructions");
        return Err(naming(Failure::usage(error).code(CONFLICT), first));
    }
    if let Some(key) = instructions.iter().find_map(collection_key)
        && let Some((first, _)) = applied(client, key).await
    {
        let error = format!("the order was already paid, by transaction {first}; no new payment was made");
        return Err(naming(Failure::new(Exit::Refused, error).hint(NEW_ID_HINT).code(ORDER_REPEATED), first));
    }
    Ok(None)
}
