//! `syndic tx`: what became of a transaction.

use super::history::moved;
use crate::context::{AssetBook, GlobalArguments};
use crate::submission::acting::parse;
use crate::submission::outbound::{Listed, Outbound};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::output;
use clap::Args;
use serde::Serialize;
use std::time::Duration;
use syndic_client::api::coverage::MISSING_HISTORY_HINT;
use syndic_client::api::transaction::{TransactionState, TransactionStatus};
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;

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
    let outbound = Outbound::of(&client, id, &status, wait).await?;
    let answer = Answer { status: &status, outbound: outbound.listed() };
    global.answer(&answer, || describe(&status, &book, missing.is_some()) + outbound.text().as_str());
    if let Some(missing) = missing {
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
