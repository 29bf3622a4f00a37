//! Booking the outcomes of outgoing payments and returns. A queue entry gets one outcome, and a UETR one final pacs.002.

use super::Backend;
use super::database::column;
use super::inbox::References;
use super::journal::{Write, number};
use super::outbox::report;
use super::queue::enqueue;
use crate::books::{Closing, Mark, Outcome, Outgoing, is_temporary};
use crate::fault::Fault;
use syndic_client::interbank::{Line, LineKind, Reason};
use syndic_iso20022::interbank::Fault as Rejection;

impl Backend {
    pub(super) async fn conclude(&self, closing: &Closing, outcomes: &[(Outgoing, Outcome)]) -> Result<Mark, Fault> {
        let mut write = self.begin().await?;
        for (payment, outcome) in outcomes {
            if !self.record(&mut write, closing, payment, *outcome == Outcome::Settled).await? {
                continue;
            }
            match (payment.line.kind, *outcome) {
                (LineKind::Return { .. }, Outcome::Returned(reason)) if is_temporary(reason) => {
                    enqueue(&mut write, closing.channel.currency, &payment.line).await?;
                }
                _ => self.finish(&mut write, closing, &payment.line, *outcome).await?,
            }
        }
        self.commit(write).await
    }

    /// Puts rejected lines that a restore lost back into the inbox. The core system may have refunded them, so they must not
    /// be paid when it asks for their status.
    pub(super) async fn restore_rejections(&self, lines: &[(Closing, Line, Reason)]) -> Result<(), Fault> {
        let mut write = self.begin().await?;
        for (closing, line, reason) in lines {
            if self.store_lost(&mut write, closing.channel, line).await? {
                self.finish(&mut write, closing, line, Outcome::Returned(*reason)).await?;
            }
        }
        self.commit(write).await.map(drop)
    }

    /// Gives a queue entry its outcome. The result is false if it had that outcome already.
    async fn record(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        payment: &Outgoing,
        is_settled: bool,
    ) -> Result<bool, Fault> {
        let (position, uetr) = (number(payment.mark.position), payment.line.uetr.to_string());
        let select = "SELECT is_settled FROM queue WHERE position = $1 AND uetr = $2";
        let rows = write.query(select, &[&position, &uetr]).await?;
        let Some(row) = rows.first() else {
            return Err(self.report_loss(&format!("entry {position} of its journal is no longer the payment {uetr}")));
        };
        let name = |is_settled: bool| if is_settled { "settled" } else { "returned" };
        match column::<Option<bool>>(row, 0)? {
            Some(booked) if booked == is_settled => return Ok(false),
            Some(booked) => {
                let (booked, decided, transaction) = (name(booked), name(is_settled), closing.transaction);
                return Err(Fault::Stopped(format!(
                    "the payment {uetr} is booked as {booked}, but transaction {transaction} of the shared ledger has it \
                     {decided}"
                )));
            }
            None => {}
        }
        write.append("outcome", &[position.to_be_bytes().as_slice(), name(is_settled).as_bytes()]);
        let update = "UPDATE queue SET is_settled = $2, shared_transaction = $3 WHERE position = $1";
        write.query(update, &[&position, &is_settled, &closing.transaction.to_string()]).await?;
        Ok(true)
    }

    /// Gives a line its final status, and tells the core system.
    async fn finish(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        line: &Line,
        outcome: Outcome,
    ) -> Result<(), Fault> {
        let (status, code, text) = match outcome {
            Outcome::Settled => ("ACSC", String::new(), ""),
            Outcome::Returned(reason) => ("RJCT", reason.to_string(), reason.meaning()),
        };
        let update = "UPDATE inbox SET status = $2, reason = $3, reason_text = $4 WHERE uetr = $1 AND status = 'ACTC'
            RETURNING message_name, message_id, instruction_id, transaction_id";
        let rows = write.query(update, &[&line.uetr.to_string(), &status, &code, &text]).await?;
        let twice = || Fault::Stopped(format!("the payment {} already has a final status in the inbox", line.uetr));
        let references = References::in_row(rows.first().ok_or_else(twice)?)?;
        match (references.message.id.is_empty(), outcome) {
            // The core system never saw the credit that the gateway returned.
            (true, Outcome::Settled) => Ok(()),
            (true, Outcome::Returned(_)) => self.park(write, closing, line, line.uetr).await,
            (false, Outcome::Settled) => report(write, closing, line, &references, status, Vec::new()).await,
            (false, Outcome::Returned(_)) => {
                report(write, closing, line, &references, status, vec![Rejection::new(&code, text)]).await
            }
        }
    }
}
