//! The outbox: the messages for the core system, in order.
//!
//! A message's id depends only on its type, its line and the status that it reports, so the core system recognises it even
//! after a database restore.

use super::Backend;
use super::batch::{OutboxRow, Submission};
use super::database::column;
use super::inbox::References;
use super::journal::{Write, mark_in, number};
use super::messages::{date, message_id, status_id, time_text};
use crate::attachment::r_transaction;
use crate::books::{Closing, Mark, Position};
use crate::fault::Fault;
use crate::screening::Direction;
use serde::Serialize;
use std::io;
use syndic_client::interbank::{Line, LineKind, Party, Reason, Uetr, clean_text};
use syndic_iso20022::Decimal;
use syndic_iso20022::interbank::{self as iso, Fault as Rejection, Header, Kind, Original, TransactionStatus};
use tokio_postgres::Row;

/// How the explanation of a return begins if screening did not accept it.
const SCREENING_FLAG: &str = "/FLAGGED/";

/// What a message says about an earlier payment.
pub(super) struct Remark {
    /// The UETR that the message's id follows from.
    pub(super) key: Uetr,
    pub(super) reason: Reason,
    pub(super) words: String,
    /// The status of a camt.029; empty for a refusal.
    pub(super) status: String,
    /// The transaction as the other core system sent it.
    pub(super) whole: Option<iso::RTransaction>,
}

impl Remark {
    pub(super) fn new(key: Uetr, reason: Reason, words: &str) -> Self {
        Self { key, reason, words: words.to_owned(), status: String::new(), whole: None }
    }

    /// What an incoming line says.
    pub(super) fn of(line: &Line, key: Uetr, reason: Reason) -> Self {
        let attached = r_transaction(line).unwrap_or_default();
        let whole = attached.r_transaction.and_then(Result::ok);
        Self { status: attached.status, whole, ..Self::new(key, reason, line.remittance.as_str()) }
    }
}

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

/// Posts the pacs.002 with the final status of a payment, a return or the answer to a recall.
pub(super) fn report(
    write: &mut Write<'_>,
    closing: &Closing,
    (line, amount): (&Line, Option<Decimal>),
    references: &References,
    status: &str,
    reasons: Vec<Rejection>,
) -> Result<(), Fault> {
    let uetr = line.kind.subject().map_or(line.uetr, |(original, _)| original);
    let transaction = iso::Transaction {
        id: references.instruction_id.clone(),
        transaction_id: references.transaction_id.clone(),
        end_to_end_id: line.end_to_end_id.to_string(),
        uetr: uetr.to_string(),
        original_amount: amount.filter(|_| line.kind.moves_money()),
        currency: closing.channel.currency.to_string(),
        settlement_date: if status == "ACSC" { date(closing.time).to_string() } else { String::new() },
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
    pub(super) fn deliver(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        line: &Line,
        attachment: Option<iso::Attachment>,
        is_iban_unknown: bool,
    ) -> Result<(), Fault> {
        let id = message_id(Kind::Transfer, line.uetr);
        let mut payment =
            iso::Transaction { id: id.clone(), transaction_id: id, attachment, ..self.settled(closing, line)? };
        if is_iban_unknown {
            payment.creditor.iban.clear();
        }
        // An account on a ledger need have neither a name nor a label.
        if payment.debtor.name.is_empty() {
            iso::NOT_PROVIDED.clone_into(&mut payment.debtor.name);
        }
        post(write, closing, (Kind::Transfer, payment.id.clone()), &payment.uetr, |output, header| {
            iso::write_transfer(output, header, &payment)
        })
    }

    fn remarked(
        &self,
        closing: &Closing,
        kind: Kind,
        payment: &Line,
        remark: Remark,
    ) -> Result<iso::Transaction, Fault> {
        Ok(iso::Transaction {
            id: message_id(kind, remark.key),
            reason: remark.reason.to_string(),
            explanation: remark.words,
            status: remark.status,
            r_transaction: remark.whole.map(Ok),
            ..self.settled(closing, payment)?
        })
    }

    /// Posts the camt.056 that asks for a credit back.
    pub(super) fn post_recall(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        credit: &Line,
        remark: Remark,
    ) -> Result<(), Fault> {
        let original = Original { name: Kind::Transfer.name().to_owned(), id: message_id(Kind::Transfer, credit.uetr) };
        let mut recall = self.remarked(closing, Kind::Recall, credit, remark)?;
        let attached = iso::read_attachment(&credit.details.attachment);
        recall.transaction_id = attached.map_or_else(|| original.id.clone(), |own| own.transaction_id);
        post(write, closing, (Kind::Recall, recall.id.clone()), &recall.uetr, |output, header| {
            iso::write_recall(output, header, &original, &recall)
        })
    }

    /// Posts the camt.029 that answers the recall of a payment in the inbox.
    pub(super) fn post_resolution(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        sent: &Submission,
        remark: Remark,
    ) -> Result<(), Fault> {
        let Some((_, payment)) = &sent.payment else { return Ok(()) };
        let mut refusal = self.remarked(closing, Kind::Resolution, payment, remark)?;
        refusal.transaction_id.clone_from(&sent.references.transaction_id);
        post(write, closing, (Kind::Resolution, refusal.id.clone()), &refusal.uetr, |output, header| {
            iso::write_resolution(output, header, &sent.references.message, &refusal)
        })
    }

    /// Posts the pacs.004 that gives a settled payment of the core system, or a part of it, back to it.
    pub(super) fn refund(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        (original, references): (&Line, &References),
        returned: &Line,
        (spare, reason, is_flagged): (Uetr, Reason, bool),
    ) -> Result<(), Fault> {
        let key = if returned.amount == original.amount { original.uetr } else { spare };
        let words = if returned.remittance == original.remittance { "" } else { returned.remittance.as_str() };
        let words = [if is_flagged { SCREENING_FLAG } else { "" }, words].concat();
        let whole =
            self.remarked(closing, Kind::Return, original, Remark { words, ..Remark::of(returned, key, reason) })?;
        let payment = iso::Transaction {
            transaction_id: references.transaction_id.clone(),
            original_amount: Some(whole.amount),
            amount: self.settled(closing, returned)?.amount,
            ..whole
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
        direction: Direction,
    ) -> Result<(), Fault> {
        // The other bank can predict the UETR, and could have used it for a payment.
        while write.is_posted(uetr).await? {
            uetr = Uetr::of_return(uetr);
        }
        let is_incoming = direction == Direction::Incoming;
        let (other, customer) = if is_incoming { (&line.payer, &line.payee) } else { (&line.payee, &line.payer) };
        let original = if let LineKind::Return { original, .. } = line.kind { original } else { line.uetr };
        let what = if is_incoming { "Unmatched return" } else { "Failed return" };
        let payee = Party::new(self.translator.suspense, "Suspense account");
        let mut parked = Line::new(uetr, LineKind::Payment, line.amount, other.clone(), payee);
        parked.end_to_end_id = line.end_to_end_id.clone();
        parked.remittance = clean_text(&format!("{what} of payment {original}, account {}", customer.account));
        tracing::warn!(%original, %uetr, channel = %closing.channel, "crediting a return to the suspense account");
        write.suspense_credits += 1;
        self.deliver(write, closing, &parked, None, false)
    }

    /// The first messages after a position.
    pub(super) async fn outbox(&self, after: Position, limit: u16) -> Result<Vec<Entry>, Fault> {
        let select = "SELECT position, digest, message_name, message_id, uetr, document
            FROM outbox JOIN journal USING (position) WHERE position > $1 ORDER BY position LIMIT $2";
        let rows = self.for_requests.query(select, &[&number(after), &i64::from(limit)]).await?;
        rows.iter().map(entry_in).collect()
    }
}
