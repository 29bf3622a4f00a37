//! Sending a transaction whose outcome needs no report, and reading what may be hidden.

use crate::clock::valid_for;
use crate::failure::Failure;
use crate::signing_key::SigningKey;
use std::time::Duration;
use syndic_client::api::transaction::TransactionStatus;
use syndic_client::client::{Client, ClientError};
use syndic_client::signer::Signer;
use syndic_client::submission::{VALIDITY_DEFAULT, fresh_reference};
use syndic_client::tasks::keys;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TransactionId;

/// Signs one instruction and waits for its outcome, without printing anything.
pub async fn send(
    client: &Client,
    keys: &[SigningKey],
    instruction: Instruction,
    patience: Duration,
) -> Result<TransactionStatus, Failure> {
    send_all(client, keys, vec![instruction], patience).await
}

/// The same for several instructions in one transaction.
pub async fn send_all(
    client: &Client,
    keys: &[SigningKey],
    instructions: Vec<Instruction>,
    patience: Duration,
) -> Result<TransactionStatus, Failure> {
    let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
    let until = valid_for(VALIDITY_DEFAULT);
    let signed = client.build_and_sign(instructions, &signers, fresh_reference(until), until).await?;
    let status = client.submit(&signed, patience).await?;
    client.require_height(status.height.unwrap_or_default().0);
    Ok(status)
}

/// Takes a refusal with this code as success: an earlier attempt or another command has done the step.
pub(crate) fn unless_done(result: Result<(), Failure>, code: &str) -> Result<(), Failure> {
    match result {
        Err(failure) if failure.code.as_deref() == Some(code) => Ok(()),
        other => other,
    }
}

/// An answer, or none if its subject or route does not exist, or is outside the scope of the credential or listener.
pub fn visible<T>(answer: Result<T, ClientError>) -> Result<Option<T>, Failure> {
    match answer {
        Err(error) if error.problem().is_some_and(|problem| matches!(problem.status, 403 | 404)) => Ok(None),
        other => Ok(Some(other?)),
    }
}

/// The instructions of a transaction; none if the node no longer has them.
pub async fn instructions_of(client: &Client, transaction: TransactionId) -> Result<Vec<Instruction>, Failure> {
    Ok(keys::instructions_in(&client.transaction(transaction, None, Duration::ZERO).await?))
}
