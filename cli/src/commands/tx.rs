//! `syndic tx`: what became of a transaction.

use super::history::moved;
use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use serde::Serialize;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outbound::{Listed, Outbound};
use syndic_back_office::statuses;
use syndic_client::api::coverage::{MISSING_HISTORY_HINT, NO_INDEXES_HINT};
use syndic_client::api::history::{HISTORY_RANGE, HistoryRange};
use syndic_client::api::payment_status::PaymentStatus;
use syndic_client::api::transaction::{TransactionState, TransactionStatus};
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;
use syndic_types::payment_record::PaymentRecordId;

/// How long to search for returns of settled payments.
const RETURNS_PATIENCE: Duration = Duration::from_secs(10);

/// Show the outcome of a transaction; the exit status also reflects it
#[derive(Debug, Args)]
pub(crate) struct Tx {
    /// Transaction id
    id: String,
    /// Seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 0)]
    wait: u64,
}

/// The transaction, and its payments to other banks.
#[derive(Serialize)]
struct Answer<'a> {
    #[serde(flatten)]
    status: &'a TransactionStatus,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    outbound: Vec<Listed>,
}

pub(crate) async fn run(global: &GlobalArguments, tx: &Tx) -> Result<(), Failure> {
    let client = global.client()?;
    let (id, wait) = (parse("transaction", &tx.id)?, Duration::from_secs(tx.wait));
    let status = client.transaction(id, None, wait).await?;
    let book = AssetBook::load(&client).await?;
    let missing = client.coverage().missing_history.filter(|_| status.state == TransactionState::Unknown);
    // Nodes of earlier releases lack this route, and always have indexes.
    let lacks_indexes = status.state == TransactionState::Unknown
        && client.fetch(HISTORY_RANGE, &()).await.is_ok_and(|range: HistoryRange| !range.has_indexes);
    let lacks_history = missing.is_some() || lacks_indexes;
    let outbound = Outbound::of(&client, id, &status, wait).await?;
    let answer = Answer { status: &status, outbound: outbound.listed() };
    let returns = later_returns(&client, &outbound, &book).await;
    global.answer(&answer, || describe(&status, &book, lacks_history) + outbound.text().as_str() + returns.as_str());
    if lacks_indexes {
        output::note(format_args!(
            "note:  this node runs with `indexes = false`, and finds a transaction for three hours"
        ));
        output::note(format_args!("hint:  if the transaction may be older, {NO_INDEXES_HINT}"));
    } else if let Some(missing) = missing {
        output::note(format_args!("note:  {missing}"));
        output::note(format_args!("hint:  if the transaction may be older, {MISSING_HISTORY_HINT}"));
    }
    match status.state {
        TransactionState::Applied => outbound.verdict(client.node()),
        TransactionState::Refused => Err(Failure::reported(Exit::Refused)),
        TransactionState::Expired => Err(Failure::reported(Exit::Expired)),
        TransactionState::Unknown => Err(Failure::reported(Exit::Unknown)),
    }
}

/// A line for each settled payment of which the payee has returned some or all.
async fn later_returns(client: &Client, outbound: &Outbound, book: &AssetBook) -> String {
    let settled = outbound.settled();
    let search = statuses::of(client, settled.iter().map(|id| id.instruction), true);
    let Ok(Ok(found)) = tokio::time::timeout(RETURNS_PATIENCE, search).await else {
        output::note(format_args!("note:  the node did not tell whether a payee has returned a settled payment"));
        return String::new();
    };
    let mut lines = Vec::new();
    for payment in &found.payments {
        if let (Some(id), Some(returned)) = (&payment.id, payment.returned)
            && matches!(payment.status, PaymentStatus::Returned | PaymentStatus::Recalled)
            && id.parse::<PaymentRecordId>().is_ok_and(|id| settled.contains(&id))
        {
            let text = |units: u64| book.text(units, payment.asset.0.as_str());
            lines.push(format!("\npayment {id}: {} of {} came back later", text(returned.0), text(payment.amount.0)));
        }
    }
    lines.concat()
}

fn describe(status: &TransactionStatus, book: &AssetBook, lacks_history: bool) -> String {
    let head = match status.state {
        TransactionState::Applied => "applied; final",
        TransactionState::Refused => "refused by the ledger; final",
        TransactionState::Expired => "expired without being executed; final",
        TransactionState::Unknown if lacks_history => {
            "this node cannot tell: it may be pending, or may have been executed before the node's history begins"
        }
        TransactionState::Unknown => "outcome not known yet; resending the same transaction is safe",
    };
    let mut lines = vec![format!("transaction {}: {head}", status.id)];
    if let (Some(height), Some(time)) = (status.height, status.time) {
        let position = status.position.unwrap_or_default();
        lines.push(format!("block       {height}, position {position}, {}", utc(Timestamp::new(time.0))));
    }
    if let Some(refusal) = &status.refusal {
        lines.push(format!("refusal     instruction {}: {} ({})", refusal.instruction, refusal.message, refusal.code));
    }
    if let Some(content) = &status.content {
        lines.extend(content.meaning.iter().map(|meaning| format!("instruction {meaning}")));
        lines.extend(content.signers.iter().map(|signer| format!("signed by   {signer}")));
    }
    for posting in &status.postings {
        let place = posting.account.as_deref().unwrap_or("the issuer");
        lines.push(format!(
            "posting     {} {place}, balance {}",
            moved(posting, book),
            book.text(posting.after.0, &posting.asset)
        ));
    }
    lines.join("\n")
}
