//! Recognising a payment that was already made with an idempotency key. Quotes change, so a repeated command may find
//! another route, or none.

use crate::clock::valid_for;
use crate::submission::acting::{Signed, parse};
use crate::terminal::failure::Failure;
use std::time::Duration;
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::submission::{VALIDITY_DEFAULT, fresh_reference};
use syndic_types::instruction::Instruction;

/// Fails with the ledger's conflict if the idempotency key was used. No route reads keys, so this submits a transaction that
/// only names the key twice, which the ledger never applies.
pub(super) async fn check_unused(client: &Client, signed: &Signed<'_>) -> Result<(), Failure> {
    let Some(key) = signed.signing.idempotency_key.clone() else { return Ok(()) };
    let signers: Vec<&dyn Signer> = signed.keys.iter().map(|key| key as &dyn Signer).collect();
    let (twice, until) = (vec![Instruction::from(key); 2], valid_for(VALIDITY_DEFAULT));
    let probe = client.build_and_sign(twice, &signers, fresh_reference(until), until).await?;
    match client.submit(&probe, Duration::from_secs(signed.signing.timeout)).await.map_err(Failure::from) {
        Err(failure) if failure.code.as_deref() != Some("idempotency_key_malformed") => Err(failure),
        _ => Ok(()),
    }
}

/// If a failure is a conflict over an idempotency key, the only instruction that was applied with that key.
pub(super) async fn applied_before(client: &Client, failure: &Failure) -> Result<Option<Instruction>, Failure> {
    let is_conflict = failure.code.as_deref() == Some("idempotency_key_conflict");
    let Some(first) = failure.payment_transaction.as_deref().filter(|_| is_conflict) else { return Ok(None) };
    let status = client.transaction(parse("transaction", first)?, None, Duration::ZERO).await?;
    Ok(match status.content.as_ref().map(|content| content.instructions.as_slice()) {
        Some([only, _key]) => Instruction::try_from(only).ok(),
        _ => None,
    })
}
