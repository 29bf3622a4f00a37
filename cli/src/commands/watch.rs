//! `syndic watch`: follow blocks, and transactions if wanted, as they become final.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_client::api::event::{Event, EventKind, EventsQuery};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::ClientError;
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;

/// How long to wait before connecting again.
const PAUSE: Duration = Duration::from_secs(1);

/// Stream blocks, and optionally transactions, as they are finalized
#[derive(Debug, Args)]
pub(crate) struct Watch {
    /// Also show each transaction
    #[arg(long)]
    transactions: bool,
    /// Show the transactions that affect this account
    #[arg(long, value_name = "ACCOUNT")]
    account: Option<String>,
    /// Resume after this cursor from an earlier watch, such as 17:3
    #[arg(long, value_name = "HEIGHT:POSITION")]
    after: Option<String>,
    /// Stop after this many events
    #[arg(long, value_name = "COUNT")]
    count: Option<u64>,
}

pub(crate) async fn run(global: &GlobalArguments, watch: &Watch) -> Result<(), Failure> {
    let client = global.client()?;
    let query = EventsQuery {
        chain: None,
        details: None,
        after: watch.after.clone(),
        transactions: watch.transactions.then_some(true),
        account: watch.account.clone(),
    };
    let mut events = client.events(&query);
    events.connect().await?;
    let mut left = watch.count.unwrap_or(u64::MAX);
    while left > 0 {
        match events.next().await {
            Ok(event) => {
                if !global.answer(&event, || line(&event)) {
                    return Ok(());
                }
                left = left.saturating_sub(1);
            }
            Err(ClientError::Interrupted { reason, .. } | ClientError::Unreachable { reason, .. }) => {
                pause(&reason).await
            }
            Err(ClientError::Problem(problem))
                if matches!(problem.code, ProblemKind::NotReady | ProblemKind::TryLater) =>
            {
                pause(&problem.detail).await;
            }
            Err(other) => return Err(other.into()),
        }
    }
    Ok(())
}

async fn pause(reason: &str) {
    output::note(format_args!("note:  {reason}; reconnecting and resuming from the last event"));
    tokio::time::sleep(PAUSE).await;
}

fn line(event: &Event) -> String {
    let time = utc(Timestamp::new(event.time.0));
    match event.kind {
        EventKind::Block => {
            let (all, applied) = (event.transactions.unwrap_or_default(), event.applied.unwrap_or_default());
            let leader = event.leader.as_deref().unwrap_or("-");
            let digest: String = event.block.as_deref().unwrap_or_default().chars().take(8).collect();
            format!(
                "{time}  block {} {digest} proposed by {leader}: {all} transactions, {applied} applied",
                event.height
            )
        }
        EventKind::Transaction => {
            let state = match event.state {
                Some(TransactionState::Applied) => "applied",
                _ => "REFUSED",
            };
            let id = event.transaction.as_deref().unwrap_or_default();
            format!("{time}  {} {state} {id}: {}", event.cursor, event.meaning.join("; "))
        }
    }
}
