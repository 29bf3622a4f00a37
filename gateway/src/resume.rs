//! `syndic-gateway resume`: repeats the engine's steps for restored books until they succeed, and writes their report.

use crate::books::Membership;
use crate::engine::{Engine, Loss, Missing};
use crate::fault::Fault;
use std::time::Duration;
use syndic_client::interbank::LineKind;
use tokio::time::{Instant, sleep};

/// How long failed attempts are repeated. A private ledger needs some idle blocks to show that a block is gone.
const PATIENCE: Duration = Duration::from_secs(300);
const PAUSE: Duration = Duration::from_secs(3);
const CORE_SYSTEM_STEPS: &str = "then, in the core system:
  1. load the directory of accounts again; until then, incoming payments are rejected
  2. read the outbox again from a cursor before the backup, or from its start, and skip the message ids that are booked
  3. report every rejection since the backup to PUT /v1/core/rejections; until then, new payments get 503
  4. send every payment and return that has no final status again, and none that has one
";

/// Shows what restored books have lost. If the operator accepts the loss, it also lets the gateways continue with them.
///
/// # Errors
/// The books cannot be resumed, or a ledger stays unavailable. Repeating the call is safe.
pub async fn resume(engine: &Engine, accepts_loss: bool, show: fn(&str) -> Result<(), Fault>) -> Result<(), Fault> {
    let mut first_failure: Option<Instant> = None;
    loop {
        match attempt(engine, accepts_loss, show).await {
            Err(Fault::Unavailable(report)) if first_failure.get_or_insert_with(Instant::now).elapsed() < PATIENCE => {
                tracing::warn!("trying again: {}", report.replace(char::is_control, " "));
                sleep(PAUSE).await;
            }
            result => return result,
        }
    }
}

async fn attempt(engine: &Engine, accepts_loss: bool, show: fn(&str) -> Result<(), Fault>) -> Result<(), Fault> {
    let loss = if accepts_loss { engine.book_loss().await? } else { engine.assess_loss().await? };
    if loss.channels.is_empty() {
        return show(
            "the books have everything that the bookmarks cover, so nothing was changed: restart the gateways\n",
        );
    }
    // Before the last step, after which this command no longer finds the missing payments.
    show(&report(&loss, engine.membership(), engine.has_core_system()))?;
    if !accepts_loss {
        return show("nothing was changed; if the books cannot be recovered, repeat the command with --accept-loss\n");
    }
    engine.resume(&loss).await?;
    show("resumed: restart the gateways\n")?;
    if engine.has_core_system() { show(CORE_SYSTEM_STEPS) } else { Ok(()) }
}

pub(crate) fn report(loss: &Loss, membership: &Membership, has_core_system: bool) -> String {
    let remedy =
        if has_core_system { "they go back into the inbox as settled, so debit nobody" } else { "debit their payers" };
    let channels: Vec<String> = loss.channels.iter().map(ToString::to_string).collect();
    let mut lines = vec![
        format!("the books have lost history on {}", channels.join(", ")),
        format!("payments in the books that are settled: {}", loss.settled),
        format!("payments in the books that go back to their payers: {}", loss.returned),
        format!("payments and returns that were paid, but are not in the books; {remedy}: {}", loss.missing.len()),
    ];
    let mut missing: Vec<&Missing> = loss.missing.iter().collect();
    missing.sort_by_key(|own| (own.closing.channel, own.closing.sequence, own.line.uetr));
    for Missing { closing, line } in missing {
        let name = match line.kind {
            // A core system never sees a return's own UETR.
            LineKind::Return { original, .. } if has_core_system => format!("return of {original}"),
            LineKind::Return { original, .. } => format!("{} (return of {original})", line.uetr),
            _ => line.uetr.to_string(),
        };
        let currency = closing.channel.currency;
        let amount = line.amount.to_decimal(membership.currencies.get(&currency).copied().unwrap_or_default());
        lines.push(format!(
            "  {name} {amount} {currency} from {} to {}, reference {:?}, in bundle {} of {}",
            line.payer.account,
            line.payee.account,
            line.end_to_end_id.as_str(),
            closing.sequence,
            closing.channel
        ));
    }
    lines.join("\n") + "\n"
}
