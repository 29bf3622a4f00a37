//! The order in which the inbox is sent. A queue entry's position is that of its journal entry.

use super::Backend;
use super::batch::QueueRow;
use super::database::column;
use super::journal::{self, Write, mark_in, number};
use super::messages::now;
use crate::books::{Outgoing, Page, Position, Queue, lane_key};
use crate::fault::Fault;
use syndic_client::interbank::Line;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Timestamp;
use tokio_postgres::Row;

/// The line in a column.
pub(super) fn line_in(row: &Row, index: usize) -> Result<Line, Fault> {
    Line::from_bytes(column(row, index)?).ok_or_else(|| Fault::stopped("a payment in the database is damaged"))
}

/// Queues a line that is in the inbox.
pub(super) fn enqueue(write: &mut Write<'_>, currency: AssetCode, line: &Line) {
    let (code, time) = (currency.to_string(), i64::try_from(now().get()).unwrap_or_default());
    let position = write.append("queue", &[code.as_bytes(), line.to_bytes().as_slice(), time.to_be_bytes().as_slice()]);
    write.batch.enqueue(QueueRow {
        position,
        uetr: line.uetr,
        currency: code,
        to_bank: line.payee.account.institution.to_string(),
        lane_key: i32::from(lane_key(line.payer.account)),
        queued_milliseconds: time,
    });
}

fn outgoing_in(row: &Row) -> Result<Outgoing, Fault> {
    let time = Timestamp::new(column::<i64>(row, 2)?.unsigned_abs());
    Ok(Outgoing { mark: mark_in(row)?, time, line: line_in(row, 3)?, id: None })
}

impl Backend {
    /// Stops if payments wait on a channel that the configuration no longer has. They would never get an outcome.
    pub(super) async fn check_waiting(&self) -> Result<(), Fault> {
        let select =
            "SELECT currency, to_bank, count(*) FROM queue WHERE is_settled IS NULL GROUP BY currency, to_bank";
        for row in self.for_engine.query(select, &[]).await? {
            let (currency, bank, count): (&str, &str, i64) = (column(&row, 0)?, column(&row, 1)?, column(&row, 2)?);
            let route = currency.parse().ok().zip(bank.parse().ok());
            let membership = &self.translator.membership;
            // The engine may not have reported line version 2 yet, which the bank's own channel needs.
            let is_served = |(currency, bank)| {
                self.translator.check_route(currency, bank).is_ok()
                    || (bank == membership.bank && membership.currencies.contains_key(&currency))
            };
            if !route.is_some_and(is_served) {
                return Err(Fault::Stopped(format!(
                    "{count} payment(s) in {currency} to {bank} have no outcome yet: keep {currency} in `currencies` and \
                     {bank} in `other_banks` until they are settled or returned"
                )));
            }
        }
        Ok(())
    }

    pub(super) async fn outgoing(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
        limit: usize,
    ) -> Result<Page, Fault> {
        let until = if limit == 0 { Some(after) } else { until };
        // The end is read first: every entry up to it is already visible.
        let end = journal::last(&self.for_engine, until).await?;
        let reached = until.unwrap_or(after);
        if end.position < reached {
            let (has, had) = (end.position.0, reached.0);
            return Err(self.report_loss(&format!("its journal ends at entry {has}, but had reached entry {had}")));
        }
        if end.position <= after {
            return Ok(Page { payments: Vec::new(), end });
        }
        let select = "SELECT position, digest, queued_milliseconds, line
            FROM queue JOIN journal USING (position) JOIN inbox USING (uetr)
            WHERE position > $1 AND position <= $2 AND queue.currency = $3 AND to_bank = $4 AND lane_key % $5 = $6
            ORDER BY position LIMIT $7";
        let (first, last, count) = (number(after), number(end.position), i64::try_from(limit).unwrap_or(i64::MAX));
        let (currency, bank) = (queue.channel.currency.to_string(), queue.channel.to.to_string());
        let (lanes, lane) = (i32::from(queue.lanes.max(1)), i32::from(queue.channel.lane));
        let rows = self.for_engine.query(select, &[&first, &last, &currency, &bank, &lanes, &lane, &count]).await?;
        let payments = rows.iter().map(outgoing_in).collect::<Result<Vec<_>, _>>()?;
        let end = payments.last().filter(|_| payments.len() == limit).map_or(end, |payment| payment.mark);
        Ok(Page { payments, end })
    }
}
