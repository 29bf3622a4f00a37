//! Finds the payment that a return, a recall or its answer names without a UETR.
//!
//! The index follows the queue and the outbox, so no payment waits for it, and it also covers what an earlier release wrote. It is
//! read only when it is complete: a missing payment would make another one look unique.

use super::Backend;
use super::database::{Pool, column};
use super::journal::{self, number};
use super::queue::line_in;
use crate::fault::Fault;
use serde::Serialize;
use std::time::Duration;
use syndic_client::interbank::LineKind;
use syndic_iso20022::Decimal;
use syndic_iso20022::interbank::{self as iso, Fault as Rejection, Kind, Message, NOT_PROVIDED};
use tokio::time::Instant;

/// The code of a transaction whose ids fit several payments. It is not rejected, because it may repeat one that was accepted
/// while they were still unique.
pub(super) const AMBIGUOUS: &str = "NARR";
/// The positions of the journal that one statement indexes.
const POSITIONS_AT_ONCE: i64 = 4_000;
/// How long a request waits for the index.
const PATIENCE: Duration = Duration::from_secs(10);

#[derive(Serialize)]
struct Entry {
    is_credit: bool,
    uetr: String,
    ids: Vec<String>,
}

/// The ids that are given among those of the message, the instruction, the transaction and the end-to-end id.
fn keys(is_credit: bool, ids: [&str; 4]) -> Vec<String> {
    let direction = if is_credit { "in" } else { "out" };
    let given = ["M", "I", "T", "E"].into_iter().zip(ids).filter(|(_, id)| !["", NOT_PROVIDED].contains(id));
    given.map(|(name, id)| format!("{direction} {name} {}", id.replace(char::is_control, " "))).collect()
}

impl Backend {
    /// Indexes the payments up to the present end of the journal.
    pub(super) async fn index_ids(&self, pool: &Pool, deadline: Option<Instant>) -> Result<(), Fault> {
        let mut end = i64::MAX;
        loop {
            end = end.min(number(journal::last(pool, None).await?.position));
            let rows = pool.query("SELECT position FROM payment_ids_progress", &[]).await?;
            let missing = || Fault::stopped("the row of the table payment_ids_progress was deleted");
            let after: i64 = column(rows.first().ok_or_else(missing)?, 0)?;
            if after >= end {
                return Ok(());
            }
            if deadline.is_some_and(|deadline| deadline <= Instant::now()) {
                return Err(Fault::unavailable("the gateway is still indexing the ids of earlier payments"));
            }
            let through = end.min(after + POSITIONS_AT_ONCE);
            let entries = serde_json::to_string(&entries(pool, after, through).await?).map_err(Fault::unavailable)?;
            // The condition keeps the index from skipping anything if the database was restored meanwhile.
            let insert = "WITH moved AS (UPDATE payment_ids_progress SET position = $3 WHERE position = $2
                AND EXISTS (SELECT FROM journal WHERE position = $3) RETURNING 1)
                INSERT INTO payment_ids SELECT given.* FROM moved, json_to_recordset($1::text::json)
                AS given (is_credit boolean, uetr text, ids text[]) ON CONFLICT DO NOTHING";
            pool.query(insert, &[&entries, &after, &through]).await?;
        }
    }

    /// Gives each transaction without a UETR that of the one payment with all its ids, or else a fault.
    pub(super) async fn find_named(&self, message: &mut Message) -> Result<(), Fault> {
        let is_credit = match message.kind {
            Kind::Transfer | Kind::StatusRequest => return Ok(()),
            Kind::Recall => false,
            Kind::Return | Kind::Status | Kind::Resolution => true,
        };
        // Of the status reports, only a rejection has an effect on its payment.
        let is_report = message.kind == Kind::Status;
        let is_wanted = |own: &iso::Transaction| !is_report || own.status == "RJCT";
        let unnamed = message.transactions.iter_mut().filter(|own| own.uetr.is_empty() && own.fault.is_none());
        let unnamed: Vec<&mut iso::Transaction> = unnamed.filter(|own| is_wanted(own)).collect();
        if unnamed.is_empty() {
            return Ok(());
        }
        self.index_ids(&self.for_requests, Some(Instant::now() + PATIENCE)).await?;
        for own in unnamed {
            let ids: [&str; 4] =
                [&own.original_message_id, &own.original_instruction_id, &own.transaction_id, &own.end_to_end_id];
            // A payment that a restore lost has only its derived UETR left.
            let derived = (!is_credit).then(|| self.translator.derived_uetr(ids).to_string());
            let select = "WITH found AS MATERIALIZED (SELECT uetr FROM payment_ids WHERE ids @> $1::text[])
                (SELECT uetr FROM found LIMIT 2) UNION SELECT uetr FROM inbox WHERE uetr = $2";
            match self.for_requests.query(select, &[&keys(is_credit, ids), &derived]).await?.as_slice() {
                [one] => {
                    let uetr: &str = column(one, 0)?;
                    own.fault = self.contradiction(is_credit, uetr, own).await?;
                    if own.fault.is_none() {
                        own.uetr = uetr.to_owned();
                    }
                }
                [] => own.fault = Some(Rejection::new("NOOR", "no payment has all of these ids")),
                _ => {
                    let text = "several payments have these ids, and nothing is stored: send it again with OrgnlUETR";
                    own.fault = Some(Rejection::new(AMBIGUOUS, text));
                }
            }
        }
        Ok(())
    }

    /// Refuses a transaction whose original amount is not that of the payment with its ids. A customer's reference can recur,
    /// so it may mean a payment that did not pass this gateway.
    async fn contradiction(
        &self,
        is_credit: bool,
        uetr: &str,
        own: &iso::Transaction,
    ) -> Result<Option<Rejection>, Fault> {
        let Some(stated) = original_amount(own) else { return Ok(None) };
        let select = if is_credit {
            "SELECT amount::text FROM credits WHERE uetr = $1 AND disposition = 'delivered'"
        } else {
            "SELECT amount::text FROM inbox WHERE uetr = $1 AND amount IS NOT NULL"
        };
        let rows = self.for_requests.query(select, &[&uetr]).await?;
        let Some(row) = rows.first() else { return Ok(None) };
        let amount = column::<&str>(row, 0)?.parse::<Decimal>().map_err(Fault::stopped)?;
        let text = format!("the only payment with these ids has the amount {amount:.2}, not {stated:.2}");
        Ok((amount != stated).then(|| Rejection::new("NOOR", text)))
    }
}

/// The `OrgnlIntrBkSttlmAmt` of a return, a recall or its answer.
fn original_amount(own: &iso::Transaction) -> Option<Decimal> {
    let xml = own.r_transaction.as_ref()?.as_ref().ok()?.to_xml();
    let (_, element) = xml.split_once("<OrgnlIntrBkSttlmAmt ")?;
    element.split(['>', '<']).nth(1)?.trim().parse().ok()
}

/// The payments that were queued or delivered after one position of the journal and up to another.
async fn entries(pool: &Pool, after: i64, through: i64) -> Result<Vec<Entry>, Fault> {
    let mut entries = Vec::new();
    let select = "SELECT line, message_id, instruction_id, transaction_id FROM queue JOIN inbox USING (uetr)
        WHERE position > $1 AND position <= $2";
    for row in &pool.query(select, &[&after, &through]).await? {
        let line = line_in(row, 0)?;
        if line.kind == LineKind::Payment {
            let ids = keys(false, [column(row, 1)?, column(row, 2)?, column(row, 3)?, line.end_to_end_id.as_str()]);
            entries.push(Entry { is_credit: false, uetr: line.uetr.to_string(), ids });
        }
    }
    let select = "SELECT uetr, document FROM outbox WHERE position > $1 AND position <= $2 AND message_name = $3";
    let rows = pool.query(select, &[&after, &through, &Kind::Transfer.name()]).await?;
    let credits =
        tokio::task::spawn_blocking(move || rows.iter().map(credit_in).collect::<Result<Vec<Entry>, Fault>>());
    entries.extend(credits.await.map_err(Fault::unavailable)??);
    Ok(entries)
}

fn credit_in(row: &tokio_postgres::Row) -> Result<Entry, Fault> {
    let message = iso::read(column::<&str>(row, 1)?.as_bytes()).ok();
    let own = message.as_ref().and_then(|message| Some((&message.original.id, message.transactions.first()?)));
    let ids =
        own.map(|(id, own)| keys(true, [id, &own.id, &own.transaction_id, &own.end_to_end_id].map(String::as_str)));
    Ok(Entry { is_credit: true, uetr: column(row, 0)?, ids: ids.unwrap_or_default() })
}
