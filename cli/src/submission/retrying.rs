//! What the ledger knows about the idempotency key or the order key of a command that may have run before.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use clap::ArgMatches;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure, Unsaid};
use syndic_back_office::sending::instructions_of;
use syndic_client::api::families::idempotency::CONFLICT;
use syndic_client::client::Client;
use syndic_client::submission::valid_until_of;
use syndic_client::tasks::{TaskError, keys};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TransactionId;

/// Whether this process has found its idempotency key free.
static WAS_FREE: AtomicBool = AtomicBool::new(false);

/// Whether another transaction used the idempotency key while the command ran. It may be an earlier attempt with other
/// secrets, times or amounts. Only a second run, which takes those from that transaction, can tell a repeat from a conflict.
pub(crate) fn was_overtaken(failure: &Failure) -> bool {
    failure.has_code(CONFLICT) && failure.unsaid == Unsaid::Everything && WAS_FREE.load(Ordering::Relaxed)
}

/// The `--key-date` of a command line.
pub(crate) fn key_date_in(matches: &ArgMatches) -> Option<KeyDate> {
    let own = matches.try_get_one("key_date").ok().flatten().copied();
    own.or_else(|| key_date_in(matches.subcommand()?.1))
}

/// A command's failure. One that says that a dated key is free stands only if the ledger still remembers the key's date.
pub(crate) async fn within_window(global: &GlobalArguments, date: Option<KeyDate>, failure: Failure) -> Failure {
    let says_free = matches!(failure.exit, Exit::Refused | Exit::Usage | Exit::Expired);
    let (Some(date), Ok(client)) = (date.filter(|_| says_free), global.client()) else { return failure };
    let instead = match client.check_key_date(date).await {
        Ok(()) => return failure,
        Err(TaskError::KeyOutsideWindow { code, message, .. }) => Failure::outside_window(&code, message),
        Err(TaskError::Input { reason, .. }) => Failure::usage(format!("{reason}; nothing was sent"))
            .hint("use a key without a date until the members activate protocol 7")
            .code("protocol_not_active"),
        // The command has not reached a node either.
        Err(_) if failure.exit == Exit::Usage && failure.code.is_none() => return failure,
        Err(error) => {
            Failure::new(Exit::Unknown, format!("{}; the key's date could not be checked: {error}", failure.error))
                .hint("run the same command again, which is idempotent")
        }
    };
    // There is never a second object for programs.
    if matches!(failure.unsaid, Unsaid::Words | Unsaid::Nothing) { instead.answered() } else { instead }
}

/// The transaction that has used the command's idempotency key, as far as the node can tell.
pub(crate) async fn first_use(
    client: &Client,
    claim: Option<&idempotency::Instruction>,
) -> Result<Option<TransactionId>, Failure> {
    let Some(claim) = claim else { return Ok(None) };
    let first = keys::first_use(client, claim).await?;
    WAS_FREE.fetch_or(first.is_none(), Ordering::Relaxed);
    Ok(first)
}

/// The instructions that used the command's idempotency key; none if it is free.
pub(crate) async fn first_request(client: &Client, signing: &SigningArguments) -> Result<Vec<Instruction>, Failure> {
    let Some(first) = first_use(client, signing.claim().as_ref()).await? else { return Ok(Vec::new()) };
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
