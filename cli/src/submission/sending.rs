//! Sending a signed transaction: submit it, recognise a repeat, wait for the outcome, and report it.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, is_applied_once, note_new, ordered};
use crate::submission::unsigned::Secret;
use serde::Serialize;
use std::time::{Duration, Instant};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure, NEW_ID_HINT};
use syndic_back_office::ordering::{Payment, Repeated};
use syndic_back_office::outbound::{Listed, Proxies};
use syndic_back_office::outcomes::{Made, short_meaning, told, word};
use syndic_client::api::families::ReceiptEvent;
use syndic_client::api::families::idempotency::{CONFLICT, REPEATED};
use syndic_client::api::number::Whole;
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::transaction::{Posting, TransactionState, TransactionStatus};
use syndic_client::client::Client;
use syndic_client::submission::SubmitError;
use syndic_client::tasks::{TaskResult, keys};
use syndic_rules::quoting;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::transaction::SignedTransaction;

/// What happened, for programs.
#[derive(Serialize)]
struct Report<'a> {
    /// `applied`; or `pending` or `returned`, if a payment to another bank is.
    state: String,
    transaction: &'a str,
    /// Set if it was done before, and nothing moved now: `order_repeated` or `idempotency_key_repeated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment_transaction: Option<&'a str>,
    reference: String,
    height: Option<Whole>,
    position: Option<u32>,
    block: Option<&'a str>,
    time: Option<Whole>,
    meaning: &'a [String],
    postings: &'a [Posting],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    events: &'a [ReceiptEvent],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    outbound: Vec<Listed>,
    milliseconds: Whole,
    #[serde(flatten)]
    made: Option<Made>,
    #[serde(flatten)]
    secret: Option<Secret<'a>>,
    #[serde(flatten)]
    requested: Option<Requested>,
}

/// The payment request that a command has created.
#[derive(Serialize)]
struct Requested {
    request: String,
    link: String,
}

/// The transaction that applied a command's instructions.
struct Applied {
    status: TransactionStatus,
    /// Its reference.
    written: String,
    /// The refusal code, if it is an earlier transaction.
    repeat: Option<&'static str>,
}

/// Submits a signed transaction. If an earlier one has paid its order, `proxies` then names that payment.
async fn apply(
    client: &Client,
    signing: &SigningArguments,
    assets: &AssetBook,
    (signed, proxies): (&SignedTransaction, &mut Proxies),
) -> Result<Applied, Failure> {
    let instructions = &*signed.content.instructions;
    let mut written = hex::encode(signed.content.reference);
    let order = instructions.iter().find_map(ordered);
    let is_once = is_applied_once(signing, instructions);
    if signing.reference.is_none() && !is_once {
        note_new(&written);
    }
    let (id, patience) = (signed.content.id(), Duration::from_secs(signing.timeout));
    let submitted = keys::submit(client, signed, patience, signing.is_repeat()).await;
    let first = match submitted.as_ref().err().and_then(keys::earlier_use) {
        Some((earlier, REPEATED)) => earlier.transaction.map(|first| (first, REPEATED)),
        // An order key says nothing about the other instructions of its transaction.
        Some((earlier, ORDER_REPEATED))
            if earlier.details_known
                && matches!(
                    instructions,
                    [Instruction::Mandate(_)] | [Instruction::Mandate(_), Instruction::Idempotency(_)]
                ) =>
        {
            // Without an idempotency key, a repeat keeps the exit status that releases gave it.
            if !earlier.is_done() || instructions.len() == 1 {
                return Err(used_collection_key(&earlier));
            }
            earlier.transaction.map(|first| (first, ORDER_REPEATED))
        }
        _ => None,
    };
    let (status, repeat) = match (submitted, first) {
        (Ok(status), _) => (status, None),
        (Err(_), Some((first, code))) => {
            let status = client.transaction(first, None, Duration::ZERO).await?;
            written = status.content.as_ref().map(|content| content.reference.clone()).unwrap_or_default();
            // A node that has pruned the receipt still knows that the key was applied.
            (TransactionStatus { state: TransactionState::Applied, ..status }, Some(code))
        }
        (Err(error), None) => match paid_before(client, order, &error).await? {
            Some((transfer, before)) => {
                before.check(client, transfer, assets).await?;
                proxies.move_to(before.instruction);
                written = before.status.content.as_ref().map(|content| content.reference.clone()).unwrap_or_default();
                (before.status, Some(ORDER_REPEATED))
            }
            None if signing.is_repeat() && matches!(error, SubmitError::Expired { .. }) => {
                let hint = "if any argument differs from the first attempt, that attempt may have succeeded: check \
                            the account's history before retrying";
                return Err(Failure::from(error).hint(hint));
            }
            None => return Err(explain(error, client.node(), &id.to_string(), &written, is_once)),
        },
    };
    Ok(Applied { status, written, repeat })
}

/// Submits a signed transaction, waits for its payments to other banks, and says what happened; gives its id.
pub(crate) async fn submit(
    global: &GlobalArguments,
    client: &Client,
    (signing, secret): (&SigningArguments, Option<Secret<'_>>),
    assets: &AssetBook,
    (signed, mut proxies): (&SignedTransaction, Proxies),
) -> Result<String, Failure> {
    let started = Instant::now();
    let Applied { status, written, repeat } = apply(client, signing, assets, (signed, &mut proxies)).await?;
    // Another client may have put the key elsewhere, which moves the ids of the payments.
    let (first, mut instructions) = (keys::instructions_in(&status), &*signed.content.instructions);
    if repeat == Some(REPEATED)
        && !first.is_empty()
        && keys::place_of_request(&first) != keys::place_of_request(instructions)
    {
        instructions = first.as_slice();
        proxies = Proxies::of(client, instructions).await?;
    }
    proxies.sealed_payee = signing.sealed_payee;
    // So that what the command asks next is answered with its effects, by whichever node.
    client.require_height(status.height.unwrap_or_default().0);
    let transaction = status.id.parse().unwrap_or_else(|_| signed.content.id());
    // The transaction that paid an order earlier may have made other payments too.
    let postings: &[Posting] = if repeat == Some(ORDER_REPEATED) { &[] } else { &status.postings };
    let outbound =
        proxies.follow(client, transaction, (instructions, postings), Duration::from_secs(signing.timeout)).await;
    let milliseconds = u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX);
    let meanings = meanings(instructions, &status, assets);
    let requested = signing.request_page.as_ref().map(|page| {
        let request = format!("{}:{}", status.id, keys::place_of_request(instructions).unwrap_or_default());
        Requested { link: format!("{page}#pay={request}"), request }
    });
    let report = Report {
        state: outbound.unsettled().map_or_else(|| word(&status.state), str::to_owned),
        transaction: &status.id,
        code: repeat,
        payment_transaction: repeat.map(|_| status.id.as_str()),
        reference: written,
        height: status.height,
        position: status.position,
        block: status.block.as_deref(),
        time: status.time,
        meaning: &meanings,
        postings: &status.postings,
        events: &status.events,
        outbound: outbound.listed(),
        milliseconds: Whole(milliseconds),
        made: Made::of(instructions),
        // A repeat with an idempotency key has the same instructions, and so the same secret.
        secret: secret.filter(|_| repeat != Some(ORDER_REPEATED)),
        requested,
    };
    let block = status.height.map(|height| format!(" in block {height}")).unwrap_or_default();
    let headline = || match (outbound.unsettled(), repeat) {
        (Some(state), _) => format!("{state}: {}; debited{block}, transaction {}", meanings.join("; "), status.id),
        (None, Some(code)) => format!(
            "{}: {}; final{block}, transaction {}",
            if code == REPEATED { "already done, not done again" } else { "already paid, not paid again" },
            meanings.join("; "),
            status.id
        ),
        (None, None) => {
            let short = instructions
                .iter()
                .zip(&meanings)
                .map(|(each, long)| short_meaning(each).unwrap_or_else(|| long.clone()));
            sentence(&short.chain(told(&status.events, assets)).collect::<Vec<_>>(), &status, milliseconds)
        }
    };
    global.list_findings(outbound.findings());
    global.answer_done(&report, || headline() + outbound.text().as_str());
    outbound.verdict(client.node())?;
    Ok(status.id)
}

/// The failure of a collection whose order key was used: for this collection, or for another one.
fn used_collection_key(earlier: &TaskResult) -> Failure {
    let payment_transaction = earlier.transaction.map(|id| id.to_string());
    let failure = |error: String| Failure {
        payment_transaction: payment_transaction.clone(),
        already_done: Some(earlier.is_done()),
        ..Failure::new(Exit::Refused, error).code(ORDER_REPEATED)
    };
    if earlier.is_done() {
        let first = payment_transaction.as_deref().unwrap_or_default();
        return failure(format!("this very collection was already paid, by transaction {first}"))
            .hint("nothing is left to do");
    }
    let error = format!(
        "transaction {} used this key for a collection with another {}; this one was not made",
        payment_transaction.as_deref().unwrap_or_default(),
        earlier.differs.join(", ")
    );
    let hint = match earlier.differs.iter().any(|each| each == "payer") {
        true => {
            "the keys of a creditor cover all its payers: give each payer its own --order, and its own idempotency key"
        }
        false => NEW_ID_HINT,
    };
    failure(error).hint(hint)
}

/// What a refused order has to do with an earlier payment, if there is one.
async fn paid_before<'a>(
    client: &Client,
    order: Option<&'a Transfer>,
    error: &SubmitError,
) -> Result<Option<(&'a Transfer, Repeated)>, Failure> {
    match (error, order) {
        (SubmitError::RefusedBeforeSending(_) | SubmitError::Refused(_), Some(order)) => {
            Ok(Repeated::find(client, order).await?.map(|before| (order, before)))
        }
        _ => Ok(None),
    }
}

/// Describes the executed instructions. If the ledger chose an amount, the text has the actual one.
fn meanings(instructions: &[Instruction], status: &TransactionStatus, assets: &AssetBook) -> Vec<String> {
    let exact = |place: usize, instruction: &Instruction| match (instruction, u8::try_from(place)) {
        (Instruction::Transfer(transfer), Ok(place)) if !matches!(transfer.amount, TransferAmount::Exact(_)) => {
            let amount = TransferAmount::Exact(Payment::of(status, place)?.amount);
            Some(Instruction::Transfer(Transfer { amount, ..transfer.clone() }))
        }
        _ => None,
    };
    // The node knows the asset of an amount that the instruction states without one.
    let content = status.content.as_ref().filter(|_| keys::instructions_in(status) == instructions);
    let describe = |(place, instruction): (usize, &Instruction)| {
        let own = assets.describe(exact(place, instruction).as_ref().unwrap_or(instruction));
        let lacks_asset = own.contains(" minor units") && !matches!(instruction, Instruction::Transfer(_));
        content.filter(|_| lacks_asset).and_then(|content| content.meaning.get(place)).cloned().unwrap_or(own)
    };
    instructions.iter().enumerate().map(describe).collect()
}

fn sentence(meanings: &[String], status: &TransactionStatus, milliseconds: u64) -> String {
    let height = status.height.map(|height| height.to_string()).unwrap_or_default();
    let (seconds, tenths) = (milliseconds / 1000, milliseconds % 1000 / 100);
    format!(
        "done: {}; final in block {height} after {seconds}.{tenths} s, transaction {}",
        meanings.join("; "),
        status.id
    )
}

fn explain(error: SubmitError, node: &str, id: &str, reference: &str, is_once: bool) -> Failure {
    match error {
        error @ SubmitError::Unknown { .. } => {
            let repeating = if is_once {
                "run the same command again, which is idempotent".to_owned()
            } else {
                format!("retry safely by running the same command with --reference {reference}")
            };
            let node = quoting::word(node);
            Failure::from(error)
                .hint(format!("check the outcome with `syndic tx {id} --wait 30 --node {node}`, or {repeating}"))
        }
        other => Failure::from(other).hint_for(
            CONFLICT,
            "look at that transaction with `syndic tx` before you choose another key, which would pay again. A repeat \
             needs the same options and, for a link, a code or a payee on a private ledger, the same signing keys",
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::AccountId;
    use syndic_types::numbers::Amount;

    #[test]
    fn an_amount_that_the_ledger_chose_is_the_one_that_moved() {
        let account = |code: &str| AccountId { institution: code.parse().unwrap(), number: 1.into() };
        let (from, to) = (account("AB"), account("CD"));
        let amount = TransferAmount::UpTo { min: Amount::new(100), max: Amount::new(500) };
        let asset = "DEM".parse().unwrap();
        let (order, end_to_end_id, remittance, refundable_until) = (None, None, None, None);
        let transfer = Transfer { from, to, asset, amount, order, end_to_end_id, remittance, refundable_until };
        let status = serde_json::json!({
            "id": "t", "state": "applied", "is_safe_to_repeat": true,
            "postings": [
                {"instruction": 1, "account": from.to_string(), "asset": "DEM", "amount": "321", "direction": "debit", "after": "0"},
                {"instruction": 1, "account": to.to_string(), "asset": "DEM", "amount": "321", "direction": "credit", "after": "321"}
            ]
        });
        let instructions = [Instruction::AccountClose { account: from }, Instruction::Transfer(transfer)];
        let said = meanings(&instructions, &serde_json::from_value(status).unwrap(), &AssetBook::default());
        assert_eq!(said[1], format!("{from} pays 321 minor units of DEM to {to}"));
    }
}
