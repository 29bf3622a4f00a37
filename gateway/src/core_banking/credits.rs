//! Incoming payments and returns: checking them before they are accepted, and delivering them afterwards.
//!
//! Delivery does not look at the payee's account again. Otherwise a replay after a database restore could return a payment
//! that the core system has booked. The core system returns a credit that it cannot book.

use super::Backend;
use super::batch::{SUBMISSIONS, Submission, submissions_in};
use super::database::{Parameters, column, values};
use super::inbox::{References, admit};
use super::journal::Write;
use super::messages::return_of;
use crate::books::{Closing, Mark};
use crate::fault::Fault;
use std::collections::BTreeSet;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::Channel;
use syndic_types::genesis::ChainId;

/// A new row of the table `credits`.
struct CreditRow {
    index: i16,
    uetr: Uetr,
    amount: String,
    line: Vec<u8>,
    disposition: &'static str,
}

/// The payment that a line returns, if it is a return.
fn original_of(line: &Line) -> Option<Uetr> {
    if let LineKind::Return { original, .. } = line.kind { Some(original) } else { None }
}

/// The payment in a row of the inbox, if it is not rejected, and a return has its amount and reverses its accounts.
fn matching<'a>(sent: &'a Submission, currency: AssetCode, returned: &Line) -> Option<&'a Line> {
    let (_, line) = sent.payment.as_ref().filter(|(own, _)| *own == currency && sent.status != "RJCT")?;
    let is_reversed = (line.payer.account, line.payee.account) == (returned.payee.account, returned.payer.account);
    (line.kind == LineKind::Payment && line.amount == returned.amount && is_reversed).then_some(line)
}

/// A return whose original has no outcome in the books yet gets a temporary reason, so that its sender tries again.
fn check_return(sent: Option<&Submission>, currency: AssetCode, line: &Line) -> Option<Reason> {
    match sent.filter(|sent| matching(sent, currency, line).is_some()) {
        None => Some(Reason::NOOR),
        Some(sent) if sent.status != "ACSC" => Some(Reason::AB06),
        Some(sent) => sent.is_returned.then_some(Reason::AM05),
    }
}

async fn insert_credits(write: &mut Write<'_>, closing: &Closing, rows: &[CreditRow]) -> Result<(), Fault> {
    let insert = "INSERT INTO credits (channel, sequence, currency, shared_transaction, line_index, uetr, amount, line,
        disposition) SELECT $1::text, $2::bigint, $3::text, $4::text, *
        FROM unnest($5::smallint[], $6::text[], $7::text[]::numeric[], $8::bytea[], $9::text[])";
    let columns: Parameters<'_> = &[
        &closing.channel.to_string(),
        &closing.sequence.cast_signed(),
        &closing.channel.currency.to_string(),
        &closing.transaction.to_string(),
        &values(rows, |row| row.index),
        &values(rows, |row| row.uetr.to_string()),
        &values(rows, |row| row.amount.as_str()),
        &values(rows, |row| row.line.as_slice()),
        &values(rows, |row| row.disposition),
    ];
    write.query(insert, columns).await.map(drop)
}

/// A UETR for a line whose own may be taken. A transaction id is as unique as a chain id, so it serves as the namespace.
fn substitute_uetr(closing: &Closing, index: u8) -> Uetr {
    let place = format!("{} {} {index}", closing.channel, closing.sequence);
    Uetr::derive(ChainId(closing.transaction.0), place.as_bytes())
}

impl Backend {
    pub(super) async fn check(&self, channel: Channel, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault> {
        let uetrs: Vec<String> = lines.iter().map(|line| line.uetr.to_string()).collect();
        let select = "SELECT uetr FROM credits WHERE uetr = ANY($1) AND disposition = 'delivered'";
        let rows = self.for_engine.query(select, &[&uetrs]).await?;
        let mut seen = rows.iter().map(|row| column(row, 0)).collect::<Result<BTreeSet<String>, Fault>>()?;
        let directory = self.payees(lines).await?;
        let originals: Vec<String> = lines.iter().filter_map(original_of).map(|uetr| uetr.to_string()).collect();
        let sent = submissions_in(&self.for_engine.query(SUBMISSIONS, &[&originals]).await?)?;
        let (mut reasons, mut returned) = (Vec::new(), BTreeSet::new());
        for (line, uetr) in lines.iter().zip(uetrs) {
            let is_new = seen.insert(uetr);
            reasons.push(match line.kind {
                _ if !self.translator.membership.currencies.contains_key(&channel.currency) => Some(Reason::AM03),
                _ if self.translator.decimal(channel.currency, line.amount).is_none() => Some(Reason::AM02),
                LineKind::Return { original, .. } => {
                    let reason = check_return(sent.get(&original), channel.currency, line);
                    reason.or_else(|| (!returned.insert(original.0)).then_some(Reason::AM05))
                }
                _ if !is_new => Some(Reason::AM05),
                _ => directory.obstacle(line.payee.account, channel.currency),
            });
        }
        Ok(reasons)
    }

    pub(super) async fn credit(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        let (channel, sequence) = (closing.channel.to_string(), closing.sequence.cast_signed());
        let currency = closing.channel.currency;
        let unknown = || Fault::Stopped(format!("a bundle of {channel} was accepted: add {currency} to `currencies`"));
        let decimals = *self.translator.membership.currencies.get(&currency).ok_or_else(unknown)?;
        let mut write = self.begin().await?;
        let select = "SELECT line_index FROM credits WHERE channel = $1 AND sequence = $2";
        let rows = write.query(select, &[&channel, &sequence]).await?;
        let mut booked = rows.iter().map(|row| column(row, 0)).collect::<Result<BTreeSet<i16>, Fault>>()?;
        let originals: Vec<Uetr> = lines.iter().filter_map(|(_, line)| original_of(line)).collect();
        write.load(&originals).await?;
        let uetrs: Vec<Uetr> =
            lines.iter().flat_map(|(index, line)| [line.uetr, substitute_uetr(closing, *index)]).collect();
        write.load_posted(&uetrs).await?;
        let mut credits = Vec::new();
        for (index, line) in lines {
            let (spare, index) = (substitute_uetr(closing, *index), i16::from(*index));
            if line.kind == LineKind::Enquiry || !booked.insert(index) {
                continue;
            }
            let amount = line.amount.to_decimal(decimals);
            let disposition = if let LineKind::Return { original, reason } = line.kind {
                self.credit_return(&mut write, closing, line, (original, reason), spare).await?
            } else {
                self.credit_payment(&mut write, closing, line, &amount, spare).await?
            };
            credits.push(CreditRow { index, uetr: line.uetr, amount, line: line.to_bytes(), disposition });
        }
        insert_credits(&mut write, closing, &credits).await?;
        self.commit(write).await
    }

    /// Delivers a payment, or returns it if the core system could not read it or would take it for a repetition.
    async fn credit_payment(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        line: &Line,
        amount: &str,
        spare: Uetr,
    ) -> Result<&'static str, Fault> {
        let currency = closing.channel.currency;
        let reason = if self.translator.decimal(currency, line.amount).is_none() {
            Reason::AM02
        } else if write.is_posted(line.uetr).await? {
            Reason::AM05
        } else {
            return self.deliver(write, closing, line).map(|()| "delivered");
        };
        admit(write, (currency, &return_of(line, spare, reason)), amount, &[], &References::default());
        Ok("returned")
    }

    /// Refunds the settled payment that a return names, once. Any other return goes to the suspense account.
    async fn credit_return(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        line: &Line,
        (original, reason): (Uetr, Reason),
        spare: Uetr,
    ) -> Result<&'static str, Fault> {
        let sent = write.find(original).await?.filter(|sent| !sent.is_returned);
        let payment = sent.as_ref().and_then(|sent| matching(sent, closing.channel.currency, line)).cloned();
        let Some((sent, payment)) = sent.zip(payment) else {
            return self.park(write, closing, line, spare).await.map(|()| "suspense");
        };
        // It was settled when the return was accepted, so this is a replay in which its channel lags behind.
        if sent.status != "ACSC" {
            return Err(Fault::Unavailable(format!(
                "a return waits until the outcome of the payment {original} is booked"
            )));
        }
        self.refund(write, closing, (&payment, &sent.references), reason)?;
        write.batch.update(Submission { is_returned: true, ..sent });
        Ok("refunded")
    }
}
