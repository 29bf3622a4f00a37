//! Incoming lines: checking them before they are accepted, and delivering them afterwards.
//!
//! Delivery does not look at the payee's account again. Otherwise a replay after a database restore could return a payment
//! that the core system has booked. The core system returns a credit that it cannot book.

use super::Backend;
use super::batch::{SUBMISSIONS, Submission, submissions_in};
use super::database::{Parameters, column, values};
use super::directory::Payee;
use super::inbox::{References, admit};
use super::journal::Write;
use super::messages::return_of;
use super::outbox::Remark;
use super::queue::line_in;
use super::returns::delivered;
use crate::books::{Closing, DEPOSIT_LANE, Mark, Route};
use crate::fault::Fault;
use crate::screening::Direction;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::account::AccountId;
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

/// The payment that a line is about.
fn original_of(line: &Line) -> Option<Uetr> {
    line.kind.subject().map(|(original, _)| original)
}

/// The payment in a row of the inbox, if it is not rejected, and a reply goes back to its payer from its payee's bank and is not
/// for more. That bank may know the payee under another id.
fn matching<'a>(sent: &'a Submission, currency: AssetCode, reply: &Line) -> Option<&'a Line> {
    let (_, line) = sent.payment.as_ref().filter(|(own, _)| *own == currency && sent.status != "RJCT")?;
    let is_reversed =
        (line.payer.account, line.payee.account.institution) == (reply.payee.account, reply.payer.account.institution);
    (line.kind == LineKind::Payment && reply.amount <= line.amount && is_reversed).then_some(line)
}

/// Counts a return against its payment, and gives that payment. One that has no outcome in the books yet gives a temporary
/// reason, so that the return's sender tries again.
fn count_return(sent: &mut Submission, currency: AssetCode, returned: &Line) -> Result<Line, Reason> {
    let payment = matching(sent, currency, returned).ok_or(Reason::NOOR)?.clone();
    if sent.status != "ACSC" {
        return Err(Reason::AB06);
    }
    if sent.is_returned {
        return Err(Reason::AM05);
    }
    let total = sent.returned_units.checked_add(returned.amount.get());
    sent.returned_units = total.filter(|total| *total <= payment.amount.get()).ok_or(Reason::AM09)?;
    sent.is_returned = sent.returned_units == payment.amount.get();
    Ok(payment)
}

/// The delivered credits that the recalls among some lines name.
async fn recalled(
    write: &mut Write<'_>,
    currency: AssetCode,
    lines: &[(u8, Line)],
) -> Result<BTreeMap<Uetr, Line>, Fault> {
    let recalls = lines.iter().filter(|(_, line)| matches!(line.kind, LineKind::Recall { .. }));
    let originals: Vec<Uetr> = recalls.filter_map(|(_, line)| original_of(line)).collect();
    let credits = delivered(write, &originals).await?.into_iter();
    Ok(credits.filter(|(_, credit)| credit.currency == currency).map(|(uetr, credit)| (uetr, credit.line)).collect())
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
        let mut sent = submissions_in(&self.for_engine.query(SUBMISSIONS, &[&originals]).await?)?;
        let (mut reasons, currency) = (Vec::new(), channel.currency);
        for (line, uetr) in lines.iter().zip(uetrs) {
            let is_new = seen.insert(uetr);
            reasons.push(match line.kind {
                _ if !self.translator.membership.currencies.contains_key(&channel.currency) => Some(Reason::AM03),
                _ if self.translator.decimal(channel.currency, line.amount).is_none() => Some(Reason::AM02),
                LineKind::Return { original, .. } => {
                    // A gateway of 0.3.0 would credit a part to suspense.
                    let is_whole = |own: &Submission| own.payment.iter().all(|(_, paid)| paid.amount == line.amount);
                    let sent = sent.get_mut(&original).filter(|own| self.translator.is_upgraded() || is_whole(own));
                    sent.map_or(Some(Reason::NOOR), |sent| count_return(sent, currency, line).err())
                }
                LineKind::Recall { .. } => None,
                LineKind::Refusal { original, .. } => sent
                    .get(&original)
                    .and_then(|sent| matching(sent, currency, line))
                    .is_none()
                    .then_some(Reason::NOOR),
                // A core system has no payment codes, mandates or payment requests that the gateway knows.
                _ if line.kind == LineKind::Pull || line.details.request.is_some() => Some(Reason::AG03),
                _ if !is_new => Some(Reason::AM05),
                _ => {
                    self.translator.check_attached(currency, line).err().or_else(|| directory.obstacle(line, currency))
                }
            });
        }
        Ok(reasons)
    }

    pub(super) async fn credit(
        &self,
        closing: &Closing,
        lines: &[(u8, Line)],
        is_flagged: bool,
    ) -> Result<Mark, Fault> {
        let (channel, sequence) = (closing.channel.to_string(), closing.sequence.cast_signed());
        let currency = closing.channel.currency;
        let unknown = || Fault::Stopped(format!("a bundle of {channel} was accepted: add {currency} to `currencies`"));
        let decimals = *self.translator.membership.currencies.get(&currency).ok_or_else(unknown)?;
        let needs_iban = |line: &&Line| {
            line.kind == LineKind::Payment
                && line.details.attachment.is_empty()
                && self.translator.naming.needs_iban(line.payee.account)
        };
        let directory =
            self.payees(&lines.iter().map(|(_, line)| line).filter(needs_iban).cloned().collect::<Vec<_>>()).await?;
        let mut write = self.begin().await?;
        let select = "SELECT line_index FROM credits WHERE channel = $1 AND sequence = $2";
        let rows = write.query(select, &[&channel, &sequence]).await?;
        let mut booked = rows.iter().map(|row| column(row, 0)).collect::<Result<BTreeSet<i16>, Fault>>()?;
        let originals: Vec<Uetr> = lines.iter().filter_map(|(_, line)| original_of(line)).collect();
        write.load(&originals).await?;
        let uetrs: Vec<Uetr> =
            lines.iter().flat_map(|(index, line)| [line.uetr, substitute_uetr(closing, *index)]).collect();
        write.load_posted(&uetrs).await?;
        let (mut credits, mut payments) = (Vec::new(), recalled(&mut write, currency, lines).await?);
        for (index, line) in lines {
            let (spare, index) = (substitute_uetr(closing, *index), i16::from(*index));
            if !booked.insert(index) {
                continue;
            }
            let (amount, mut line) = (line.amount.to_decimal(decimals), line.clone());
            let payee = if needs_iban(&&line) { directory.find(&line) } else { Payee::Unknown };
            // The stored line keeps the IBAN for the messages that follow.
            if let Payee::Found { iban: Some(iban), .. } = payee {
                line.details.payee_iban = iban.parse().unwrap_or_default();
            }
            let (line, is_ambiguous) = (&line, matches!(payee, Payee::Ambiguous));
            let disposition = match line.kind {
                LineKind::Payment => {
                    self.credit_payment(&mut write, closing, (line, is_ambiguous), &amount, spare).await?
                }
                LineKind::Return { original, reason } => {
                    self.credit_return(&mut write, closing, line, (original, reason, is_flagged), spare).await?
                }
                LineKind::Recall { original, .. } => {
                    self.receive_recall(&mut write, closing, line, payments.get(&original), spare)?;
                    "notice"
                }
                LineKind::Refusal { original, reason } => {
                    if let Some(sent) =
                        write.find(original).await?.filter(|own| matching(own, currency, line).is_some())
                    {
                        self.post_resolution(&mut write, closing, &sent, Remark::of(line, spare, reason))?;
                    }
                    "notice"
                }
                LineKind::Enquiry | LineKind::Pull => continue,
            };
            if disposition == "delivered" {
                payments.insert(line.uetr, line.clone());
            }
            credits.push(CreditRow { index, uetr: line.uetr, amount, line: line.to_bytes(), disposition });
        }
        insert_credits(&mut write, closing, &credits).await?;
        self.commit(write).await
    }

    pub(super) async fn arrivals(&self, uetr: Uetr, payer: AccountId) -> Result<Vec<Route>, Fault> {
        let select = "SELECT channel, currency, line FROM credits WHERE uetr = $1 AND disposition = 'delivered'";
        let mut routes = Vec::new();
        for row in &self.for_engine.query(select, &[&uetr.to_string()]).await? {
            let currency = column::<&str>(row, 1)?.parse::<AssetCode>().map_err(Fault::stopped)?;
            let direct =
                Channel { currency, from: payer.institution, to: self.translator.membership.bank, lane: DEPOSIT_LANE };
            if line_in(row, 2)?.payer.account == payer {
                routes.push(if column::<&str>(row, 0)? == direct.to_string() { Route::Direct } else { Route::Bundle });
            }
        }
        Ok(routes)
    }

    /// Delivers a payment, or returns it if the core system could not read it or would take it for a repetition.
    async fn credit_payment(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        (line, is_ambiguous): (&Line, bool),
        amount: &str,
        spare: Uetr,
    ) -> Result<&'static str, Fault> {
        let currency = closing.channel.currency;
        let reason = if self.translator.decimal(currency, line.amount).is_none() {
            Reason::AM02
        } else if write.is_posted(line.uetr).await? {
            Reason::AM05
        } else {
            match self.translator.attached(currency, line) {
                Ok(transfer) => {
                    return self
                        .deliver(write, closing, line, transfer.and_then(|own| own.attachment), is_ambiguous)
                        .map(|()| "delivered");
                }
                Err(reason) => reason,
            }
        };
        admit(write, (currency, &return_of(line, spare, reason)), amount, &[], &References::default());
        Ok("returned")
    }

    /// Refunds the settled payment that a return names, up to its amount. Any other return goes to the suspense account.
    async fn credit_return(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        line: &Line,
        (original, reason, is_flagged): (Uetr, Reason, bool),
        spare: Uetr,
    ) -> Result<&'static str, Fault> {
        if let Some(mut sent) = write.find(original).await? {
            match count_return(&mut sent, closing.channel.currency, line) {
                Ok(payment) => {
                    self.refund(write, closing, (&payment, &sent.references), line, (spare, reason, is_flagged))?;
                    write.batch.update(sent);
                    return Ok("refunded");
                }
                // The shared ledger has settled the payment, but the booking of its channel lags behind.
                Err(Reason::AB06) => {
                    return Err(Fault::Unavailable(format!(
                        "a return waits until the outcome of the payment {original} is booked"
                    )));
                }
                Err(_) => {}
            }
        }
        self.park(write, closing, line, spare, Direction::Incoming).await.map(|()| "suspense")
    }
}
