//! The rows of the inbox, the queue and the outbox that one SQL transaction reads and writes.
//!
//! - writers take turns, so a row that was read stays current until the commit;
//! - changes are kept in memory, where later reads see them, and are written with one statement for each kind;
//! - a row that was not loaded ahead is read when it is needed, which costs a statement but changes no result.

use super::database::{Parameters, column, values};
use super::inbox::References;
use super::journal::Write;
use super::messages::message_id;
use super::queue::line_in;
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, LineKind, Uetr};
use syndic_iso20022::interbank::{Fault as Rejection, Kind};
use syndic_types::asset::AssetCode;
use tokio_postgres::Row;

/// The rows of the inbox with some UETRs, for [`submissions_in`].
pub(super) const SUBMISSIONS: &str = "SELECT message_name, message_id, instruction_id, transaction_id, uetr,
    fingerprint, currency, line, amount::text, status, reason, reason_text, is_returned, returned_units::text
    FROM inbox WHERE uetr = ANY($1)";

/// A row of the inbox.
#[derive(Clone)]
pub(super) struct Submission {
    pub(super) uetr: Uetr,
    pub(super) fingerprint: Vec<u8>,
    pub(super) references: References,
    /// Absent, like `amount`, if it was rejected when it arrived.
    pub(super) payment: Option<(AssetCode, Line)>,
    pub(super) amount: Option<String>,
    /// `ACTC`, `ACSC` or `RJCT`.
    pub(super) status: &'static str,
    /// Empty unless it is rejected.
    pub(super) reason: Rejection,
    pub(super) is_returned: bool,
    /// How much of it has come back, unless all has.
    pub(super) returned_units: u64,
}

/// A new row of the queue.
pub(super) struct QueueRow {
    pub(super) position: i64,
    pub(super) uetr: Uetr,
    pub(super) currency: String,
    pub(super) to_bank: String,
    pub(super) lane_key: i32,
    pub(super) queued_milliseconds: i64,
}

/// A new row of the outbox.
pub(super) struct OutboxRow {
    pub(super) position: i64,
    pub(super) kind: Kind,
    pub(super) id: String,
    pub(super) uetr: String,
    pub(super) document: String,
}

#[derive(Default)]
pub(super) struct Batch {
    /// The UETRs for which `inbox` is complete.
    loaded: BTreeSet<Uetr>,
    inbox: BTreeMap<Uetr, Submission>,
    inserted: Vec<Submission>,
    updated: BTreeMap<Uetr, Submission>,
    queue: Vec<QueueRow>,
    /// Whether the outbox has a message, by its id.
    posted: BTreeMap<String, bool>,
    outbox: Vec<OutboxRow>,
}

/// The result of [`SUBMISSIONS`].
pub(super) fn submissions_in(rows: &[Row]) -> Result<BTreeMap<Uetr, Submission>, Fault> {
    rows.iter().map(|row| submission_in(row).map(|own| (own.uetr, own))).collect()
}

fn submission_in(row: &Row) -> Result<Submission, Fault> {
    Ok(Submission {
        references: References::in_row(row)?,
        uetr: column::<&str>(row, 4)?.parse::<Uetr>().map_err(Fault::stopped)?,
        fingerprint: column(row, 5)?,
        payment: match column::<Option<&str>>(row, 6)? {
            Some(code) => Some((code.parse::<AssetCode>().map_err(Fault::stopped)?, line_in(row, 7)?)),
            None => None,
        },
        amount: column(row, 8)?,
        status: match column::<&str>(row, 9)? {
            "RJCT" => "RJCT",
            "ACSC" => "ACSC",
            _ => "ACTC",
        },
        reason: Rejection { code: column(row, 10)?, text: column(row, 11)? },
        is_returned: column(row, 12)?,
        returned_units: column::<&str>(row, 13)?.parse::<u64>().map_err(Fault::stopped)?,
    })
}

impl Batch {
    /// Adds a row to the inbox. The commit fails if its UETR is taken.
    pub(super) fn insert(&mut self, submission: Submission) {
        self.loaded.insert(submission.uetr);
        self.inbox.insert(submission.uetr, submission.clone());
        self.inserted.push(submission);
    }

    /// Changes the status, the reason and the returned amount of a row that [`Write::find`] gave.
    pub(super) fn update(&mut self, submission: Submission) {
        self.inbox.insert(submission.uetr, submission.clone());
        self.updated.insert(submission.uetr, submission);
    }

    pub(super) fn enqueue(&mut self, row: QueueRow) {
        self.queue.push(row);
    }

    pub(super) fn post(&mut self, row: OutboxRow) {
        self.posted.insert(row.id.clone(), true);
        self.outbox.push(row);
    }
}

impl Write<'_> {
    /// Reads ahead for [`Self::find`].
    pub(super) async fn load(&mut self, uetrs: &[Uetr]) -> Result<(), Fault> {
        let missing: Vec<String> =
            uetrs.iter().filter(|uetr| self.batch.loaded.insert(**uetr)).map(ToString::to_string).collect();
        if !missing.is_empty() {
            let rows = self.query(SUBMISSIONS, &[&missing]).await?;
            self.batch.inbox.extend(submissions_in(&rows)?);
        }
        Ok(())
    }

    /// The row of the inbox with a UETR.
    pub(super) async fn find(&mut self, uetr: Uetr) -> Result<Option<Submission>, Fault> {
        self.load(&[uetr]).await?;
        Ok(self.batch.inbox.get(&uetr).cloned())
    }

    /// Reads ahead for [`Self::is_posted`].
    pub(super) async fn load_posted(&mut self, uetrs: &[Uetr]) -> Result<(), Fault> {
        let mut missing = values(uetrs, |uetr| message_id(Kind::Transfer, uetr));
        missing.retain(|id| !self.batch.posted.contains_key(id));
        if !missing.is_empty() {
            let rows = self.query("SELECT message_id FROM outbox WHERE message_id = ANY($1)", &[&missing]).await?;
            self.batch.posted.extend(missing.into_iter().map(|id| (id, false)));
            for row in &rows {
                self.batch.posted.insert(column(row, 0)?, true);
            }
        }
        Ok(())
    }

    /// Whether the outbox has a pacs.008 with a UETR.
    pub(super) async fn is_posted(&mut self, uetr: Uetr) -> Result<bool, Fault> {
        self.load_posted(&[uetr]).await?;
        Ok(self.batch.posted.get(&message_id(Kind::Transfer, uetr)) == Some(&true))
    }

    /// Writes the changes. New rows of the inbox come first, because updates and the queue refer to them.
    pub(super) async fn flush(&mut self) -> Result<(), Fault> {
        let Batch { inserted, updated, queue, outbox, .. } = std::mem::take(&mut self.batch);
        let updated: Vec<Submission> = updated.into_values().collect();
        if !inserted.is_empty() {
            self.insert_inbox(&inserted).await?;
        }
        if !updated.is_empty() {
            self.update_inbox(&updated).await?;
        }
        if !queue.is_empty() {
            self.insert_queue(&queue).await?;
        }
        if !outbox.is_empty() {
            self.insert_outbox(&outbox).await?;
        }
        Ok(())
    }

    async fn insert_inbox(&mut self, rows: &[Submission]) -> Result<(), Fault> {
        let statement = "WITH listed AS (INSERT INTO credit_returns
            SELECT * FROM unnest($13::text[], $1::text[]) AS given (credit, uetr) WHERE credit IS NOT NULL)
            INSERT INTO inbox (uetr, fingerprint, message_name, message_id, instruction_id,
            transaction_id, currency, amount, line, status, reason, reason_text)
            SELECT * FROM unnest($1::text[], $2::bytea[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[],
            $8::text[]::numeric[], $9::bytea[], $10::text[], $11::text[], $12::text[])";
        let columns: Parameters<'_> = &[
            &values(rows, |row| row.uetr.to_string()),
            &values(rows, |row| row.fingerprint.as_slice()),
            &values(rows, |row| row.references.message.name.as_str()),
            &values(rows, |row| row.references.message.id.as_str()),
            &values(rows, |row| row.references.instruction_id.as_str()),
            &values(rows, |row| row.references.transaction_id.as_str()),
            &values(rows, |row| row.payment.as_ref().map(|(currency, _)| currency.to_string())),
            &values(rows, |row| row.amount.as_deref()),
            &values(rows, |row| row.payment.as_ref().map(|(_, line)| line.to_bytes())),
            &values(rows, |row| row.status),
            &values(rows, |row| row.reason.code.as_str()),
            &values(rows, |row| row.reason.text.as_str()),
            &values(rows, |row| match row.payment.as_ref()?.1.kind {
                LineKind::Return { original, .. } => Some(original.to_string()),
                _ => None,
            }),
        ];
        self.query(statement, columns).await.map(drop)
    }

    async fn update_inbox(&mut self, rows: &[Submission]) -> Result<(), Fault> {
        let statement = "UPDATE inbox SET status = given.status, reason = given.reason,
            reason_text = given.reason_text, is_returned = given.is_returned, returned_units = given.units
            FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::boolean[], $6::text[]::numeric[])
            AS given (uetr, status, reason, reason_text, is_returned, units) WHERE inbox.uetr = given.uetr";
        let columns: Parameters<'_> = &[
            &values(rows, |row| row.uetr.to_string()),
            &values(rows, |row| row.status),
            &values(rows, |row| row.reason.code.as_str()),
            &values(rows, |row| row.reason.text.as_str()),
            &values(rows, |row| row.is_returned),
            &values(rows, |row| row.returned_units.to_string()),
        ];
        self.query(statement, columns).await.map(drop)
    }

    async fn insert_queue(&mut self, rows: &[QueueRow]) -> Result<(), Fault> {
        let statement = "INSERT INTO queue (position, uetr, currency, to_bank, lane_key, queued_milliseconds)
            SELECT * FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[], $5::integer[], $6::bigint[])";
        let columns: Parameters<'_> = &[
            &values(rows, |row| row.position),
            &values(rows, |row| row.uetr.to_string()),
            &values(rows, |row| row.currency.as_str()),
            &values(rows, |row| row.to_bank.as_str()),
            &values(rows, |row| row.lane_key),
            &values(rows, |row| row.queued_milliseconds),
        ];
        self.query(statement, columns).await.map(drop)
    }

    async fn insert_outbox(&mut self, rows: &[OutboxRow]) -> Result<(), Fault> {
        let statement = "INSERT INTO outbox (position, message_name, message_id, uetr, document)
            SELECT * FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[], $5::text[])";
        let columns: Parameters<'_> = &[
            &values(rows, |row| row.position),
            &values(rows, |row| row.kind.name()),
            &values(rows, |row| row.id.as_str()),
            &values(rows, |row| row.uetr.as_str()),
            &values(rows, |row| row.document.as_str()),
        ];
        self.query(statement, columns).await.map(drop)
    }
}
