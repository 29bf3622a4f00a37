//! `syndic-gateway resume`: repeats the engine's steps for restored books until they succeed, and writes their report.

use crate::books::Membership;
use crate::engine::{Engine, Loss, Missing};
use crate::fault::Fault;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// How long failed attempts are repeated. A private ledger needs some idle blocks to show that a block is gone.
const PATIENCE: Duration = Duration::from_secs(300);
const PAUSE: Duration = Duration::from_secs(3);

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
    show(&report(&loss, engine.membership()))?;
    if !accepts_loss {
        return show("nothing was changed; if the books cannot be recovered, repeat the command with --accept-loss\n");
    }
    engine.resume(&loss).await?;
    show("resumed: restart the gateways\n")
}

fn report(loss: &Loss, membership: &Membership) -> String {
    let channels: Vec<String> = loss.channels.iter().map(ToString::to_string).collect();
    let mut lines = vec![
        format!("the books have lost history on {}", channels.join(", ")),
        format!("payments in the books that are settled: {}", loss.settled),
        format!("payments in the books that go back to their payers: {}", loss.returned),
        format!("payments that were paid, but are not in the books; debit their payers: {}", loss.missing.len()),
    ];
    for Missing { closing, line } in &loss.missing {
        let currency = closing.channel.currency;
        let amount = line.amount.to_decimal(membership.currencies.get(&currency).copied().unwrap_or_default());
        lines.push(format!(
            "  {} {amount} {currency} from {} to {}, reference {:?}, in bundle {} of {}",
            line.uetr,
            line.payer.account,
            line.payee.account,
            line.end_to_end_id.as_str(),
            closing.sequence,
            closing.channel
        ));
    }
    lines.join("\n") + "\n"
}
