//! Sealing the reason of a return, a recall or a refusal that concerns a customer in a bank's own books.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use crate::submission::retrying::first_request;
use crate::terminal::output;
use syndic_back_office::failure::Failure;
use syndic_back_office::review::{self, Plan};
use syndic_back_office::signing_key::{random, secret_of};
use syndic_client::api::review::PUBLIC_WORDS;
use syndic_client::client::Client;
use syndic_client::interbank::words::{self, Words};
use syndic_types::families::payment_return;
use syndic_types::families::sealed::SealingKey;
use syndic_types::instruction::Instruction;

/// The instructions of a return or a recall, with its reason under seal if the review asks for that, or without it if the
/// keys cannot seal.
pub(crate) async fn with_sealed_reason(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    mut instruction: payment_return::Instruction,
) -> Result<Vec<Instruction>, Failure> {
    let Some(probe) = words::probe(&instruction) else { return Ok(vec![instruction.into()]) };
    let plan = Plan { instructions: vec![probe], signers: signing.signers()?.into_iter().collect(), ..Plan::default() };
    let found = review::findings(client, &plan).await?;
    if found.iter().all(|finding| finding.code != PUBLIC_WORDS) {
        return Ok(vec![instruction.into()]);
    }
    // The first attempt of an older client has published the words, and an older node recognises only an equal repeat.
    let first = first_request(client, signing).await.unwrap_or_default();
    if matches!(first.last(), Some(Instruction::PaymentReturn(first)) if first.reason == instruction.reason) {
        return Ok(vec![instruction.into()]);
    }
    let reason = std::mem::take(&mut instruction.reason);
    if let Some(readers) = words::readers(&found) {
        return with_note(client, signing, instruction.into(), &reason, &readers).await;
    }
    let (original, is_recall) = (&instruction.original, instruction.action == payment_return::Action::Recall);
    let left_out =
        syndic_rules::findings::words_left_out(if is_recall { original.payee } else { original.payer }.institution);
    global.list_findings([left_out.clone()]);
    output::note(format_args!("warning: {}; {}", left_out.message, left_out.advice.unwrap_or_default()));
    Ok(vec![instruction.into()])
}

/// An instruction, followed by its words under seal.
pub(crate) async fn with_note(
    client: &Client,
    signing: &SigningArguments,
    about: Instruction,
    reason: &Words,
    readers: &[SealingKey],
) -> Result<Vec<Instruction>, Failure> {
    // A repeat gives the same note, unless the key is not at hand or has no secret.
    let secret = match secret_of(&signing.keys()?) {
        Ok(Some(secret)) => secret.0,
        Ok(None) | Err(_) => random()?,
    };
    let note = words::note(client.chain().await?, &about, reason, readers, &secret).map_err(|error| {
        Failure::usage(format!("cannot seal --reason: {error}; nothing was sent")).hint("leave out --reason")
    })?;
    Ok(vec![about, note])
}
