//! `syndic audit`: have the node add up its whole state, and read its whole history again.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use std::time::{Duration, Instant};
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::audit::Audit;
use syndic_types::numbers::Amount;

/// How often it is said that the node is still at it.
const SAY_EVERY: Duration = Duration::from_secs(15);

/// Ask the node to audit its entire state and history
#[derive(Debug, Args)]
pub(crate) struct AuditCommand {
    /// Audit only the current state and skip the history, which is slow on a long chain
    #[arg(long)]
    state_only: bool,
}

pub(crate) async fn run(global: &GlobalArguments, command: &AuditCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let (begun, mut audit) = (Instant::now(), std::pin::pin!(client.audit(!command.state_only)));
    let mut patience = Duration::from_secs(2);
    let audit = loop {
        match tokio::time::timeout(patience, &mut audit).await {
            Ok(audit) => break audit?,
            Err(_) => output::note(format_args!("note:  audit still running after {} s", begun.elapsed().as_secs())),
        }
        patience = SAY_EVERY;
    };
    global.answer(&audit, || describe(&audit));
    if audit.is_sound { Ok(()) } else { Err(Failure::reported(Exit::Refused)) }
}

fn describe(audit: &Audit) -> String {
    let mut lines = vec![
        format!(
            "{}: {} state entries, {} accounts at block {}",
            if audit.is_sound { "sound" } else { "NOT SOUND" },
            audit.entries,
            audit.accounts,
            audit.height
        ),
        format!("state root {} recorded, {} recomputed", audit.state_root, audit.recomputed_root),
    ];
    if let Some(history) = &audit.history {
        lines.push(format!(
            "history: {} blocks, {} receipts, {} postings and {} orders checked from genesis",
            history.blocks, history.receipts, history.postings, history.orders
        ));
    }
    for asset in &audit.assets {
        let amount = |units: u64| Amount::new(units).to_decimal(asset.decimals);
        lines.push(format!(
            "\n{0}: supply {1} {0}, {2} holders hold {3} {0}",
            asset.asset,
            amount(asset.supply.0),
            asset.holders,
            amount(asset.holdings.0)
        ));
        let mut rows = table(["institution", "balance"]);
        for total in &asset.institutions {
            rows.add_row([total.institution.clone(), amount(total.amount.0)]);
        }
        lines.push(text(&rows));
    }
    lines.extend(audit.findings.iter().map(|finding| format!("FINDING: {finding}")));
    lines.join("\n")
}
