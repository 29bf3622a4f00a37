//! What the ledger knows about the idempotency key or the order key of a command that may have run before.

use crate::submission::acting::{SigningArguments, parse};
use crate::terminal::failure::Failure;
use std::time::Duration;
use syndic_client::client::Client;
use syndic_client::submission::valid_until_of;
use syndic_client::tasks::keys;
pub(crate) use syndic_client::tasks::keys::is_unavailable;
use syndic_types::families::idempotency;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TransactionId;

/// The transaction that has used the command's idempotency key, as far as the node can tell.
pub(crate) async fn first_use(
    client: &Client,
    claim: Option<&idempotency::Instruction>,
) -> Result<Option<TransactionId>, Failure> {
    let Some(claim) = claim else { return Ok(None) };
    Ok(keys::first_use(client, claim).await?)
}

/// The instructions of a transaction; none if the node no longer has them.
pub(crate) async fn instructions_of(client: &Client, transaction: TransactionId) -> Result<Vec<Instruction>, Failure> {
    Ok(keys::instructions_in(&client.transaction(transaction, None, Duration::ZERO).await?))
}

/// The instructions that used the command's idempotency key; none if it is free.
pub(crate) async fn first_request(client: &Client, signing: &SigningArguments) -> Result<Vec<Instruction>, Failure> {
    let Some(first) = first_use(client, signing.idempotency_key.as_ref()).await? else { return Ok(Vec::new()) };
    let mut instructions = instructions_of(client, first).await?;
    instructions.retain(|each| !matches!(each, Instruction::Idempotency(_)));
    Ok(instructions)
}

/// The index of the command's instruction in the transaction that applied it. Another client may have put the key first.
pub(crate) async fn place_in(client: &Client, signing: &SigningArguments, transaction: &str) -> Result<u8, Failure> {
    if signing.idempotency_key.is_none() {
        return Ok(0);
    }
    Ok(keys::place_of_request(&instructions_of(client, parse("transaction", transaction)?).await?).unwrap_or_default())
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
