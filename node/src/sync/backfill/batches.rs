//! Fetches and verifies the batches of past blocks.

use super::StepError;
use super::sources::{Checked, Link, Sources, wrong_kind};
use syndic_storage::{BatchStore, ChainStore};
use syndic_types::batch::{Batch, CheckedBatch};
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::message::{ASKED_BATCHES_MAX, Request, Response};
use syndic_types::verified::Verified;

/// Fetches and stores those of some batches that are missing. `chain` has the terms of their epochs.
pub(super) fn complete(
    sources: &mut Sources<impl Link>,
    chain: &ChainStore,
    batches: &BatchStore,
    digests: impl IntoIterator<Item = Digest>,
) -> Result<(), StepError> {
    let mut missing = Vec::new();
    for digest in digests {
        if !batches.contains(&digest)? {
            missing.push(digest);
        }
    }
    while !missing.is_empty() {
        let fetched = fetch(sources, chain, &missing)?;
        batches.put_all(&fetched.iter().collect::<Vec<_>>())?;
        missing.retain(|digest| fetched.iter().all(|batch| batch.digest != *digest));
    }
    Ok(())
}

/// Fetches at least one of the first of some batches.
pub(super) fn fetch(
    sources: &mut Sources<impl Link>,
    chain: &ChainStore,
    missing: &[Digest],
) -> Result<Vec<Verified<CheckedBatch>>, StepError> {
    let asked = missing.get(..ASKED_BATCHES_MAX).unwrap_or(missing);
    let Some(first) = asked.first() else { return Ok(Vec::new()) };
    let request = Request::Batches(List::try_from(asked.to_vec()).unwrap_or_default());
    sources.require(&format!("batch {first}"), &request, |response| match response {
        Response::Batches(batches) => check(chain, batches.into_vec(), asked),
        _ => Ok(wrong_kind()),
    })
}

fn check(
    chain: &ChainStore,
    batches: Vec<Batch>,
    asked: &[Digest],
) -> Result<Checked<Vec<Verified<CheckedBatch>>>, StepError> {
    let mut checked = Vec::new();
    for batch in batches {
        let (digest, epoch) = (batch.content.digest(), batch.content.epoch);
        if !asked.contains(&digest) {
            return Ok(Checked::False("it sent a batch that was not requested".to_owned()));
        }
        let unknown = || StepError::Contradiction(format!("batch {digest} names the unknown epoch {epoch}"));
        let terms = chain.epoch(epoch)?.ok_or_else(unknown)?;
        // The digest does not cover the author's signature, and this node will serve the batch to others.
        match batch.verify_in(terms.validators.chain, terms.parameters.protocol, |code| terms.node_key_of(code)) {
            Ok(batch) => checked.push(batch),
            Err(invalid) => return Ok(Checked::False(format!("its batch {digest} is invalid: {invalid}"))),
        }
    }
    Ok(if checked.is_empty() { Checked::Lacking } else { Checked::Good(checked) })
}
