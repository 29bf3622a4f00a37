//! The outbox: the messages for the core system, in order.
//!
//! A message's id depends only on its type, its line and the status that it reports, so the core system recognises it even
//! after a database restore.

use super::Backend;
use super::batch::OutboxRow;
use super::database::column;
use super::inbox::References;
use super::journal::{Write, mark_in, number};
use super::messages::{message_id, status_id, time_text};
use crate::books::{Closing, Mark, Position};
use crate::fault::Fault;
use serde::Serialize;
use std::io;
use syndic_client::interbank::{Line, LineKind, Party, Reason, Uetr, clean_text};
use syndic_iso20022::interbank::{self as iso, Fault as Rejection, Header, Kind, TransactionStatus};
use tokio_postgres::Row;

/// A message as the core system receives it.
#[derive(Debug, Serialize)]
pub(super) struct Entry {
    pub(super) cursor: String,
    pub(super) message_name: String,
    pub(super) message_id: String,
    /// The UETR in the message.
    pub(super) uetr: String,
    pub(super) document: String,
}

pub(super) fn cursor_text(mark: Mark) -> String {
    format!("{}-{}", mark.position.0, hex::encode(mark.check))
}

pub(super) fn parse_cursor(text: &str) -> Option<Mark> {
    let (position, check) = text.split_once('-')?;
    Some(Mark { position: Position(position.parse().ok()?), check: hex::decode(check).ok()?.try_into().ok()? })
}

/// Writes a message about a line, and appends it to the outbox.
fn post(
    write: &mut Write<'_>,
    closing: &Closing,
    (kind, id): (Kind, String),
    uetr: &str,
    compose: impl FnOnce(&mut Vec<u8>, &Header<'_>) -> io::Result<()>,
) -> Result<(), Fault> {
    let (created, mut bytes) = (time_text(closing.time), Vec::new());
    compose(&mut bytes, &Header { id: &id, created: &created }).map_err(Fault::stopped)?;
    let position = write.append("outbox", &[bytes.as_slice()]);
    let document = String::from_utf8(bytes).map_err(Fault::stopped)?;
    write.batch.post(OutboxRow { position, kind, id, uetr: uetr.to_owned(), document });
    Ok(())
}

/// Posts the pacs.002 with the final status of a payment or a return.
pub(super) fn report(
    write: &mut Write<'_>,
    closing: &Closing,
    line: &Line,
    references: &References,
    status: &str,
    reasons: Vec<Rejection>,
) -> Result<(), Fault> {
    let uetr = if let LineKind::Return { original, .. } = line.kind { original } else { line.uetr };
    let transaction = iso::Transaction {
        id: references.instruction_id.clone(),
        transaction_id: references.transaction_id.clone(),
        end_to_end_id: line.end_to_end_id.to_string(),
        uetr: uetr.to_string(),
        ..iso::Transaction::default()
    };
    let statuses = [TransactionStatus { transaction: &transaction, status, reasons }];
    post(write, closing, (Kind::Status, status_id(line.uetr, status)), &transaction.uetr, |output, header| {
        iso::write_statuses(output, header, &references.message, &statuses)
    })
}

fn entry_in(row: &Row) -> Result<Entry, Fault> {
    Ok(Entry {
        cursor: cursor_text(mark_in(row)?),
        message_name: column(row, 2)?,
        message_id: column(row, 3)?,
        uetr: column(row, 4)?,
        document: column(row, 5)?,
    })
}

impl Backend {
    fn settled(&self, closing: &Closing, line: &Line) -> Result<iso::Transaction, Fault> {
        let Closing { channel, sequence, time, .. } = *closing;
        self.translator.transaction(channel.currency, line, time).ok_or_else(|| {
            Fault::Stopped(format!(
                "ISO 20022 cannot express the amount of {} in bundle {sequence} of {channel}",
                line.uetr
            ))
        })
    }

    /// Posts the pacs.008 with a credit.
    pub(super) fn deliver(&self, write: &mut Write<'_>, closing: &Closing, line: &Line) -> Result<(), Fault> {
        let id = message_id(Kind::Transfer, line.uetr);
        let payment = iso::Transaction { id: id.clone(), transaction_id: id, ..self.settled(closing, line)? };
        post(write, closing, (Kind::Transfer, payment.id.clone()), &payment.uetr, |output, header| {
            iso::write_transfer(output, header, &payment)
        })
    }

    /// Posts the pacs.004 that gives a settled payment of the core system back to it.
    pub(super) fn refund(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        (original, references): (&Line, &References),
        reason: Reason,
    ) -> Result<(), Fault> {
        let payment = iso::Transaction {
            id: message_id(Kind::Return, original.uetr),
            transaction_id: references.transaction_id.clone(),
            reason: reason.to_string(),
            ..self.settled(closing, original)?
        };
        post(write, closing, (Kind::Return, payment.id.clone()), &payment.uetr, |output, header| {
            iso::write_return(output, header, &references.message, &payment)
        })
    }

    /// Credits the amount of a return to the suspense account, in a pacs.008 with a UETR of its own.
    pub(super) async fn park(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        line: &Line,
        mut uetr: Uetr,
    ) -> Result<(), Fault> {
        // The other bank can predict the UETR, and could have used it for a payment.
        while write.is_posted(uetr).await? {
            uetr = Uetr::of_return(uetr);
        }
        let is_incoming = closing.channel.to == self.translator.membership.bank;
        let (other, customer) = if is_incoming { (&line.payer, &line.payee) } else { (&line.payee, &line.payer) };
        let original = if let LineKind::Return { original, .. } = line.kind { original } else { line.uetr };
        let what = if is_incoming { "Unmatched return" } else { "Failed return" };
        let payee = Party::new(self.translator.suspense, "Suspense account");
        let mut parked = Line::new(uetr, LineKind::Payment, line.amount, other.clone(), payee);
        parked.end_to_end_id = line.end_to_end_id.clone();
        parked.remittance = clean_text(&format!("{what} of payment {original}, account {}", customer.account));
        tracing::warn!(%original, %uetr, channel = %closing.channel, "crediting a return to the suspense account");
        write.suspense_credits += 1;
        self.deliver(write, closing, &parked)
    }

    /// The first messages after a position.
    pub(super) async fn outbox(&self, after: Position, limit: u16) -> Result<Vec<Entry>, Fault> {
        let select = "SELECT position, digest, message_name, message_id, uetr, document
            FROM outbox JOIN journal USING (position) WHERE position > $1 ORDER BY position LIMIT $2";
        let rows = self.for_requests.query(select, &[&number(after), &i64::from(limit)]).await?;
        rows.iter().map(entry_in).collect()
    }
}
