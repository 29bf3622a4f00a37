//! Booking the outcomes of outgoing payments and returns. A queue entry gets one outcome, and a UETR one final pacs.002.

use super::Backend;
use super::batch::Submission;
use super::database::{column, values};
use super::journal::{Write, number};
use super::outbox::{Remark, report};
use super::queue::enqueue;
use crate::books::{CANCELLED, Closing, Mark, Outcome, Outgoing, is_temporary};
use crate::fault::Fault;
use crate::screening::Direction;
use std::collections::BTreeMap;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_iso20022::interbank::Fault as Rejection;

/// Entries of the queue by position and UETR, and whether each that has an outcome is settled.
type Entries = BTreeMap<(i64, String), Option<bool>>;

/// Reads the queue entries of some outcomes, and reads ahead what booking them needs.
async fn load(write: &mut Write<'_>, outcomes: &[(Outgoing, Outcome)]) -> Result<Entries, Fault> {
    write.load(&values(outcomes, |(payment, _)| payment.line.uetr)).await?;
    let returns: Vec<Uetr> = outcomes
        .iter()
        .filter(|(payment, _)| payment.line.kind != LineKind::Payment)
        .map(|(payment, _)| payment.line.uetr)
        .collect();
    write.load_posted(&returns).await?;
    let select = "SELECT position, uetr, is_settled FROM queue WHERE position = ANY($1)";
    let positions = values(outcomes, |(payment, _)| number(payment.mark.position));
    let rows = write.query(select, &[&positions]).await?;
    let mut entries = Entries::new();
    for row in &rows {
        entries.insert((column(row, 0)?, column(row, 1)?), column(row, 2)?);
    }
    Ok(entries)
}

impl Backend {
    pub(super) async fn conclude(&self, closing: &Closing, outcomes: &[(Outgoing, Outcome)]) -> Result<Mark, Fault> {
        let mut write = self.begin().await?;
        let mut entries = load(&mut write, outcomes).await?;
        let (mut positions, mut settled) = (Vec::<i64>::new(), Vec::<bool>::new());
        for (payment, outcome) in outcomes {
            let is_settled = *outcome == Outcome::Settled;
            if !self.record(&mut write, &mut entries, closing, payment, is_settled)? {
                continue;
            }
            positions.push(number(payment.mark.position));
            settled.push(is_settled);
            match (payment.line.kind, *outcome) {
                (kind, Outcome::Returned(reason)) if kind != LineKind::Payment && is_temporary(reason) => {
                    enqueue(&mut write, closing.channel.currency, &payment.line);
                }
                _ => self.finish(&mut write, closing, &payment.line, *outcome).await?,
            }
        }
        let update = "UPDATE queue SET is_settled = given.is_settled, shared_transaction = $3
            FROM unnest($1::bigint[], $2::boolean[]) AS given (place, is_settled) WHERE position = given.place";
        write.query(update, &[&positions, &settled, &closing.transaction.to_string()]).await?;
        self.commit(write).await
    }

    /// Puts rejected lines that a restore lost back into the inbox. The core system may have refunded them, so they must not
    /// be paid when it asks for their status.
    pub(super) async fn restore_rejections(&self, lines: &[(Closing, Line, Reason)]) -> Result<(), Fault> {
        let mut write = self.begin().await?;
        write.load(&values(lines, |(_, line, _)| line.uetr)).await?;
        for (closing, line, reason) in lines {
            if self.store_lost(&mut write, closing.channel, line).await? {
                self.finish(&mut write, closing, line, Outcome::Returned(*reason)).await?;
            }
        }
        self.commit(write).await.map(drop)
    }

    /// Gives a queue entry its outcome. The result is false if it had that outcome already.
    fn record(
        &self,
        write: &mut Write<'_>,
        entries: &mut Entries,
        closing: &Closing,
        payment: &Outgoing,
        is_settled: bool,
    ) -> Result<bool, Fault> {
        let (position, uetr) = (number(payment.mark.position), payment.line.uetr.to_string());
        let Some(entry) = entries.get_mut(&(position, uetr.clone())) else {
            return Err(self.report_loss(&format!("entry {position} of its journal is no longer the payment {uetr}")));
        };
        let name = |is_settled: bool| if is_settled { "settled" } else { "returned" };
        match entry.replace(is_settled) {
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
        let recalled = match line.kind {
            LineKind::Recall { original, .. } => write.find(original).await?,
            _ => None,
        };
        // A recall has reached its goal if its payment was never paid.
        let has_cancelled = outcome == Outcome::Returned(CANCELLED) && recalled.iter().any(|own| own.status == "RJCT");
        let (status, code, text) = match outcome {
            Outcome::Returned(_) if has_cancelled => ("ACSC", String::new(), ""),
            Outcome::Settled => ("ACSC", String::new(), ""),
            Outcome::Returned(reason) => ("RJCT", reason.to_string(), reason.meaning()),
        };
        let waiting = write.find(line.uetr).await?.filter(|stored| stored.status == "ACTC");
        let twice = || Fault::Stopped(format!("the payment {} already has a final status in the inbox", line.uetr));
        let stored = waiting.ok_or_else(twice)?;
        let references = stored.references.clone();
        write.batch.update(Submission { status, reason: Rejection::new(&code, text), ..stored });
        if let LineKind::Recall { .. } = line.kind {
            let (Outcome::Returned(reason), Some(sent)) = (outcome, recalled) else { return Ok(()) };
            let mut remark = Remark::new(line.uetr, reason, &format!("the recall was not delivered: {text}"));
            if has_cancelled {
                "CNCL".clone_into(&mut remark.status);
            }
            return self.post_resolution(write, closing, &sent, remark);
        }
        let reported = (line, self.translator.decimal(closing.channel.currency, line.amount));
        match (references.message.id.is_empty(), outcome) {
            // The core system never saw the credit that the gateway returned.
            (true, Outcome::Settled) => Ok(()),
            (true, Outcome::Returned(_)) if !line.kind.moves_money() => Ok(()),
            (true, Outcome::Returned(_)) => self.park(write, closing, line, line.uetr, Direction::Outgoing).await,
            (false, Outcome::Settled) => report(write, closing, reported, &references, status, Vec::new()),
            (false, Outcome::Returned(_)) => {
                report(write, closing, reported, &references, status, vec![Rejection::new(&code, text)])
            }
        }
    }
}
