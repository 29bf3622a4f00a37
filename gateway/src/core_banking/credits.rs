//! Incoming payments and returns: checking them before they are accepted, and delivering them afterwards.
//!
//! Delivery does not look at the payee's account again. Otherwise a replay after a database restore could return a payment
//! that the core system has booked. The core system returns a credit that it cannot book.

use super::Backend;
use super::database::column;
use super::inbox::{References, admit};
use super::journal::Write;
use super::messages::return_of;
use super::outbox::is_posted;
use super::queue::line_in;
use crate::books::{Closing, Mark};
use crate::fault::Fault;
use std::collections::BTreeSet;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::Channel;
use syndic_types::genesis::ChainId;
use tokio_postgres::Row;

const ORIGINAL: &str = "SELECT message_name, message_id, instruction_id, transaction_id, line, status, is_returned
    FROM inbox WHERE uetr = $1 AND currency = $2 AND status <> 'RJCT'";

/// An outgoing payment that another bank returns.
struct Sent {
    line: Line,
    references: References,
    is_settled: bool,
    is_returned: bool,
}

impl Sent {
    /// The payment in the result of [`ORIGINAL`], if the return has its amount and reverses its accounts.
    fn matching(rows: &[Row], returned: &Line) -> Result<Option<Self>, Fault> {
        let Some(row) = rows.first() else { return Ok(None) };
        let (line, references) = (line_in(row, 4)?, References::in_row(row)?);
        let (is_settled, is_returned) = (column::<&str>(row, 5)? == "ACSC", column(row, 6)?);
        let is_reversed = (line.payer.account, line.payee.account) == (returned.payee.account, returned.payer.account);
        let is_match = line.kind == LineKind::Payment && line.amount == returned.amount && is_reversed;
        Ok(is_match.then_some(Self { line, references, is_settled, is_returned }))
    }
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
        let (mut reasons, mut returned) = (Vec::new(), BTreeSet::new());
        for (line, uetr) in lines.iter().zip(uetrs) {
            let is_new = seen.insert(uetr);
            reasons.push(match line.kind {
                _ if !self.translator.membership.currencies.contains_key(&channel.currency) => Some(Reason::AM03),
                _ if self.translator.decimal(channel.currency, line.amount).is_none() => Some(Reason::AM02),
                LineKind::Return { original, .. } => {
                    let reason = self.check_return(channel.currency, original, line).await?;
                    reason.or_else(|| (!returned.insert(original.0)).then_some(Reason::AM05))
                }
                _ if !is_new => Some(Reason::AM05),
                _ => directory.obstacle(line.payee.account, channel.currency),
            });
        }
        Ok(reasons)
    }

    /// A return whose original has no outcome in the books yet gets a temporary reason, so that its sender tries again.
    async fn check_return(&self, currency: AssetCode, original: Uetr, line: &Line) -> Result<Option<Reason>, Fault> {
        let rows = self.for_engine.query(ORIGINAL, &[&original.to_string(), &currency.to_string()]).await?;
        Ok(match Sent::matching(&rows, line)? {
            None => Some(Reason::NOOR),
            Some(sent) if !sent.is_settled => Some(Reason::AB06),
            Some(sent) => sent.is_returned.then_some(Reason::AM05),
        })
    }

    pub(super) async fn credit(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        let (channel, sequence) = (closing.channel.to_string(), closing.sequence.cast_signed());
        let (currency, transaction) = (closing.channel.currency, closing.transaction.to_string());
        let unknown = || Fault::Stopped(format!("a bundle of {channel} was accepted: add {currency} to `currencies`"));
        let decimals = *self.translator.membership.currencies.get(&currency).ok_or_else(unknown)?;
        let mut write = self.begin().await?;
        let select = "SELECT line_index FROM credits WHERE channel = $1 AND sequence = $2";
        let rows = write.query(select, &[&channel, &sequence]).await?;
        let mut booked = rows.iter().map(|row| column(row, 0)).collect::<Result<BTreeSet<i16>, Fault>>()?;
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
            let insert =
                "INSERT INTO credits (channel, sequence, line_index, uetr, currency, amount, line, disposition,
                shared_transaction) VALUES ($1, $2, $3, $4, $5, $6::text::numeric, $7, $8, $9)";
            let (uetr, code, bytes) = (line.uetr.to_string(), currency.to_string(), line.to_bytes());
            write
                .query(
                    insert,
                    &[&channel, &sequence, &index, &uetr, &code, &amount, &bytes, &disposition, &transaction],
                )
                .await?;
        }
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
        } else if is_posted(write, line.uetr).await? {
            Reason::AM05
        } else {
            return self.deliver(write, closing, line).await.map(|()| "delivered");
        };
        admit(write, (currency, &return_of(line, spare, reason)), amount, &[], &References::default()).await?;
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
        let original = original.to_string();
        let rows = write.query(ORIGINAL, &[&original, &closing.channel.currency.to_string()]).await?;
        let Some(sent) = Sent::matching(&rows, line)?.filter(|sent| !sent.is_returned) else {
            return self.park(write, closing, line, spare).await.map(|()| "suspense");
        };
        // It was settled when the return was accepted, so this is a replay in which its channel lags behind.
        if !sent.is_settled {
            return Err(Fault::Unavailable(format!(
                "a return waits until the outcome of the payment {original} is booked"
            )));
        }
        write.query("UPDATE inbox SET is_returned = true WHERE uetr = $1", &[&original]).await?;
        self.refund(write, closing, (&sent.line, &sent.references), reason).await.map(|()| "refunded")
    }
}
