//! The inbox: the payments, returns and recalls that the core system submits.
//!
//! A UETR keeps its first answer. A repeated transaction gets the current status and is never rejected for being repeated,
//! because the core system would then refund a payment that is on its way.

use super::Backend;
use super::batch::Submission;
use super::database::{column, values};
use super::journal::Write;
use super::messages::{Resolved, check_new, now};
use super::payment_ids::AMBIGUOUS;
use super::queue::enqueue;
use super::recalls::notice_uetr;
use super::returns::{Attempts, Credit, delivered, part_uetr};
use crate::attachment::attached;
use crate::books::is_status_code;
use crate::fault::Fault;
use std::collections::BTreeMap;
use syndic_client::interbank::{Line, Uetr, clean_text};
use syndic_iso20022::interbank::{
    self as iso, Fault as Rejection, Kind, Message, NOT_PROVIDED, Original, TransactionStatus,
};
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::Channel;
use tokio_postgres::Row;

/// A transaction's status code and the reasons for it.
pub(super) type Status = (&'static str, Vec<Rejection>);

/// The core system's references to a transaction.
#[derive(Clone, Default)]
pub(super) struct References {
    /// Its id is empty if the gateway made the transaction.
    pub(super) message: Original,
    pub(super) instruction_id: String,
    pub(super) transaction_id: String,
}

impl References {
    fn of(message: &Message, transaction: &iso::Transaction) -> Self {
        Self {
            message: Original { name: storable(&message.original.name), id: message.original.id.clone() },
            instruction_id: transaction.id.clone(),
            transaction_id: transaction.transaction_id.clone(),
        }
    }

    /// The references in the first four columns of a row.
    pub(super) fn in_row(row: &Row) -> Result<Self, Fault> {
        let message = Original { name: column(row, 0)?, id: column(row, 1)? };
        Ok(Self { message, instruction_id: column(row, 2)?, transaction_id: column(row, 3)? })
    }
}

/// PostgreSQL cannot store the character U+0000, which the name of an element or a namespace may contain.
fn storable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// What makes two credit transfers with one UETR the same payment. It leaves out whatever a core system may write
/// differently when it sends a payment again.
fn fingerprint(transfer: &iso::Transaction) -> Vec<u8> {
    let iso::Transaction { end_to_end_id, amount, currency, debtor, creditor, .. } = transfer;
    let (payer, payee) =
        (format!("{}{}", debtor.iban, debtor.account), format!("{}{}", creditor.iban, creditor.account));
    let text = format!("{end_to_end_id}\n{amount}\n{currency}\n{payer}\n{payee}");
    blake3::derive_key("syndic 2026 core banking fingerprint v1", text.as_bytes()).to_vec()
}

pub(super) fn rejected(rejection: Rejection) -> Status {
    ("RJCT", vec![rejection])
}

/// Whether a row has this payment. Unlike the fingerprint, this recognises an account that is written in another
/// way, and a payment that was [readmitted](Backend::readmit).
fn has_payment(stored: &Submission, payment: Option<&(AssetCode, Line)>) -> bool {
    let essentials =
        |own: &Line| (own.kind, own.amount, own.payer.account, own.payee.account, own.end_to_end_id.clone());
    stored
        .payment
        .as_ref()
        .zip(payment)
        .is_some_and(|(one, other)| (one.0, essentials(&one.1)) == (other.0, essentials(&other.1)))
}

/// The status of a transaction whose UETR is in the inbox, if it is.
pub(super) async fn repeated(
    write: &mut Write<'_>,
    uetr: Uetr,
    fingerprint: &[u8],
    payment: Option<&(AssetCode, Line)>,
) -> Result<Option<Status>, Fault> {
    let Some(stored) = write.find(uetr).await? else { return check_reported(write).map(|()| None) };
    // A rejection that the core system reported after a restore has nothing to compare.
    let is_reported = stored.fingerprint.is_empty() && stored.payment.is_none();
    // The id that an IBAN names can have changed since a readmitted payment was sent.
    let as_sent = || stored.payment.as_ref().and_then(|(_, line)| attached(line)).map(|own| self::fingerprint(&own));
    if stored.fingerprint != fingerprint
        && !is_reported
        && !has_payment(&stored, payment)
        && as_sent().is_none_or(|first| first != fingerprint)
    {
        let text = "another payment has this UETR, and is not affected: give this one a new UETR";
        return Ok(Some(rejected(Rejection::new("AM05", text))));
    }
    let note = Rejection::new("AM05", "it was received before and is not executed again: this is its current status");
    let (status, mut reasons) = status_of(stored);
    reasons.push(note);
    Ok(Some((status, reasons)))
}

fn status_of(stored: Submission) -> Status {
    if stored.status == "RJCT" { rejected(stored.reason) } else { (stored.status, Vec::new()) }
}

/// The answer to a pacs.028. An unknown transaction is not reported as rejected, because it may still be on its way.
async fn requested_status(write: &mut Write<'_>, uetr: Uetr, request: &iso::Transaction) -> Result<Status, Fault> {
    let stored = match Kind::of(&request.original.name) {
        Some(Kind::Return) => match write.find(part_uetr(uetr, &request.id)).await? {
            Some(part) => Some(part),
            None => {
                let attempt = Attempts::of(uetr).current(write, &request.id).await?;
                write.find(attempt).await?
            }
        },
        Some(kind @ (Kind::Recall | Kind::Resolution)) => {
            write.find(notice_uetr(kind, uetr, &request.id, &request.original)).await?
        }
        _ => write.find(uetr).await?.filter(|stored| !has_other_id(stored, &request.end_to_end_id)),
    };
    let text = "no transaction with these references is stored: send it again, and do not refund it";
    Ok(stored.map_or_else(|| ("PDNG", vec![Rejection::new("NOOR", text)]), status_of))
}

/// Whether a row is another payment than the one with an end-to-end id, which then only shares its UETR.
fn has_other_id(stored: &Submission, id: &str) -> bool {
    let is_other = |line: &Line| *line != Line { end_to_end_id: clean_text(id), ..line.clone() };
    !id.is_empty() && stored.payment.as_ref().is_some_and(|(_, line)| is_other(line))
}

/// Loads the rows of the inbox that a message needs, and gives the delivered credits that it names.
async fn read_ahead(write: &mut Write<'_>, message: &Message) -> Result<BTreeMap<Uetr, Credit>, Fault> {
    let (mut credited, mut keys) = (Vec::new(), Vec::new());
    for own in &message.transactions {
        let Ok(uetr) = own.uetr.parse::<Uetr>() else { continue };
        match message.kind {
            // A status report returns a credit only if it rejects it.
            Kind::Status if own.status != "RJCT" => {}
            Kind::Status | Kind::Return | Kind::Resolution => credited.push(uetr),
            Kind::Transfer | Kind::StatusRequest | Kind::Recall => keys.push(uetr),
        }
        match message.kind {
            Kind::Return => keys.push(part_uetr(uetr, &own.id)),
            Kind::Recall | Kind::Resolution => keys.push(notice_uetr(message.kind, uetr, &own.id, &message.original)),
            _ => {}
        }
    }
    let credits = delivered(write, &credited).await?;
    keys.extend(credits.values().flat_map(|credit| &credit.returns));
    write.load(&keys).await.map(|()| credits)
}

/// Fails if a UETR that the inbox lacks could be one whose rejection was lost.
fn check_reported(write: &Write<'_>) -> Result<(), Fault> {
    if write.awaits_rejections {
        return Err(Fault::unavailable(
            "the database was restored and may have lost rejections: report them to PUT /v1/core/rejections",
        ));
    }
    Ok(())
}

/// Adds a line to the inbox, and queues it. A return has an empty fingerprint.
pub(super) fn admit(
    write: &mut Write<'_>,
    (currency, line): (AssetCode, &Line),
    amount: &str,
    fingerprint: &[u8],
    references: &References,
) {
    store(write, (currency, line), amount, fingerprint, references);
    enqueue(write, currency, line);
}

fn store(
    write: &mut Write<'_>,
    (currency, line): (AssetCode, &Line),
    amount: &str,
    fingerprint: &[u8],
    references: &References,
) {
    write.batch.insert(Submission {
        uetr: line.uetr,
        fingerprint: fingerprint.to_vec(),
        references: references.clone(),
        payment: Some((currency, line.clone())),
        amount: Some(amount.to_owned()),
        status: "ACTC",
        reason: Rejection::new("", ""),
        is_returned: false,
        returned_units: 0,
    });
}

/// Records a rejection, so that a copy of the request that is still on its way to another gateway is rejected too.
pub(super) fn refuse(
    write: &mut Write<'_>,
    uetr: Uetr,
    fingerprint: &[u8],
    references: &References,
    rejection: &Rejection,
) {
    write.append("refusal", &[uetr.0.as_slice(), fingerprint]);
    write.batch.insert(Submission {
        uetr,
        fingerprint: fingerprint.to_vec(),
        references: references.clone(),
        payment: None,
        amount: None,
        status: "RJCT",
        reason: Rejection::new(&rejection.code, storable(&rejection.text)),
        is_returned: false,
        returned_units: 0,
    });
}

impl Backend {
    /// Stores the transactions of a message, all or none, and returns the status of each. A status request stores nothing.
    /// `is_whole` tells whether it was read for line version 2.
    pub(super) async fn submit<'a>(
        &self,
        message: &'a Message,
        resolved: &Resolved,
        is_whole: bool,
    ) -> Result<Vec<TransactionStatus<'a>>, Fault> {
        let mut write = self.begin_request().await?;
        super::log::note_file(&mut write, message).await?;
        // Another gateway may have accepted what the rules of version 1 reject.
        if is_whole != self.translator.is_upgraded() {
            return Err(Fault::unavailable("the bank has just switched to line version 2"));
        }
        let mut credits = read_ahead(&mut write, message).await?;
        let mut statuses = Vec::new();
        for transaction in &message.transactions {
            let references = References::of(message, transaction);
            let (status, reasons) = match (message.kind, transaction.uetr.parse::<Uetr>(), &transaction.fault) {
                (Kind::Transfer, Ok(uetr), _) => {
                    self.submit_payment(&mut write, uetr, transaction, resolved, &references).await?
                }
                (Kind::StatusRequest, Ok(uetr), _) => requested_status(&mut write, uetr, transaction).await?,
                (_, _, Some(doubt)) if doubt.code == AMBIGUOUS => ("PDNG", vec![doubt.clone()]),
                (_, _, Some(rejection)) => rejected(rejection.clone()),
                (Kind::Status, _, None) if !is_status_code(&transaction.status) => {
                    rejected(Rejection::new("CH16", format!("TxSts {:?} is not a status code", transaction.status)))
                }
                (Kind::Status, _, None) if transaction.status != "RJCT" => ("RCVD", Vec::new()),
                (_, Err(error), None) => rejected(Rejection::new("CH16", error.to_string())),
                (Kind::Recall, Ok(payment), None) => {
                    self.submit_recall(&mut write, payment, transaction, &references).await?
                }
                (Kind::Resolution, Ok(payment), None) => {
                    self.submit_resolution(&mut write, credits.get(&payment), transaction, &references).await?
                }
                (_, Ok(original), None) => {
                    self.submit_return(&mut write, credits.get_mut(&original), transaction, &references).await?
                }
            };
            statuses.push(TransactionStatus { transaction, status, reasons });
        }
        let end = self.commit(write).await?;
        // A malformed transaction is rejected whatever the database has. Any other could be paid if its rejection were lost.
        if statuses.iter().any(|own| own.status == "RJCT" && own.transaction.fault.is_none()) {
            self.await_bookmark(end.position).await?;
        }
        Ok(statuses)
    }

    /// Puts lines that were paid and then lost in a restore back into the inbox, where the engine books them as settled. The
    /// core system then gets their final status, also if it submits them again.
    pub(super) async fn readmit(&self, channel: Channel, lines: &[Line]) -> Result<(), Fault> {
        let mut write = self.begin().await?;
        write.load(&values(lines, |line| line.uetr)).await?;
        for line in lines {
            if !self.store_lost(&mut write, channel, line).await? {
                let uetr = line.uetr;
                return Err(Fault::Stopped(format!(
                    "{uetr} was paid on {channel}, but the inbox has another record of it"
                )));
            }
            enqueue(&mut write, channel.currency, line);
        }
        self.commit(write).await.map(drop)
    }

    /// Adds a line of a lost bundle to the inbox, without queueing it. The result is false if the inbox has its UETR.
    pub(super) async fn store_lost(&self, write: &mut Write<'_>, channel: Channel, line: &Line) -> Result<bool, Fault> {
        let currency = channel.currency;
        let unknown = || Fault::Stopped(format!("{channel} has lost bundles: add {currency} to `currencies`"));
        let decimals = *self.translator.membership.currencies.get(&currency).ok_or_else(unknown)?;
        if write.find(line.uetr).await?.is_some() {
            return Ok(false);
        }
        let message = Original { name: String::new(), id: NOT_PROVIDED.to_owned() };
        let (references, amount) = (References { message, ..References::default() }, line.amount.to_decimal(decimals));
        store(write, (currency, line), &amount, &[], &references);
        Ok(true)
    }

    async fn submit_payment(
        &self,
        write: &mut Write<'_>,
        uetr: Uetr,
        transfer: &iso::Transaction,
        resolved: &Resolved,
        references: &References,
    ) -> Result<Status, Fault> {
        let (fingerprint, payment) = (fingerprint(transfer), self.translator.payment(uetr, transfer, resolved, now()));
        if let Some(status) = repeated(write, uetr, &fingerprint, payment.as_ref().ok()).await? {
            return Ok(status);
        }
        match payment.and_then(|payment| check_new(transfer, now()).map(|()| payment)) {
            Ok((currency, line)) => {
                admit(write, (currency, &line), &transfer.amount.to_string(), &fingerprint, references);
                Ok(("ACTC", Vec::new()))
            }
            Err(rejection) => {
                refuse(write, uetr, &fingerprint, references, &rejection);
                Ok(rejected(rejection))
            }
        }
    }
}
