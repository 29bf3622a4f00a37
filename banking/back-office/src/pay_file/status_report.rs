//! The outcomes of a file as a pain.002 status report.

use super::columns::Fault;
use super::message::Message;
use super::orders::Order;
use super::outcome::Outcome;
use crate::clock::now;
use crate::failure::{Exit, Failure};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufWriter};
use std::path::Path;
use syndic_client::time_text::utc;
use syndic_iso20022::initiation;
use syndic_iso20022::reasons::{NARRATIVE, iso_code};
use syndic_iso20022::status::{Header, Report, Status, overall};

/// What a file came to.
pub struct Results<'a> {
    pub run: &'a str,
    pub orders: &'a [Order],
    pub outcomes: &'a BTreeMap<usize, Outcome>,
    /// The orders whose payment was returned in full, each with that in words.
    pub returned: &'a BTreeMap<usize, String>,
    /// The rows that were skipped, in the order of their lines.
    pub faults: &'a [Fault],
}

impl Results<'_> {
    fn status(&self, line: usize) -> Status<'_> {
        let place = self.orders.binary_search_by_key(&line, |order| order.line);
        if let Some(reason) = place.ok().and_then(|place| self.returned.get(&place)) {
            return Status::Rejected(NARRATIVE, reason);
        }
        match place.ok().and_then(|place| self.outcomes.get(&place)) {
            Some(Outcome::Paid { .. } | Outcome::PaidBefore { .. }) => Status::Settled,
            Some(Outcome::PaidOtherwise { detail, .. }) => Status::Rejected(iso_code("order_repeated"), detail),
            Some(Outcome::Refused { detail, code, .. }) => {
                Status::Rejected(code.as_deref().map_or(NARRATIVE, iso_code), detail)
            }
            Some(Outcome::Returned { detail, code, .. }) => Status::Rejected(code, detail),
            Some(Outcome::Unknown { .. } | Outcome::Pending { .. } | Outcome::InTransit { .. }) => Status::Pending,
            None => {
                let fault = self
                    .faults
                    .binary_search_by_key(&line, |fault| fault.line)
                    .ok()
                    .and_then(|place| self.faults.get(place));
                fault.map_or(Status::Rejected(NARRATIVE, ""), |fault| {
                    Status::Rejected(iso_code(fault.code), &fault.reason)
                })
            }
        }
    }

    /// Writes the report for a message, or for the orders of a table.
    pub fn write(&self, path: &Path, message: Option<&Message>) -> Result<(), Failure> {
        let written = File::create(path).map(BufWriter::new).and_then(|file| match message {
            Some(message) => self.of_message(file, message),
            None => self.of_table(file),
        });
        written.map_err(|error| {
            Failure::new(Exit::Unknown, format!("status report {}: {error}", path.display()))
                .hint("fix the problem and run the same command again, which writes the file and pays no order twice")
        })
    }

    fn begin(
        &self,
        file: BufWriter<File>,
        original: [&str; 2],
        lines: impl ExactSizeIterator<Item = usize>,
    ) -> io::Result<Report<BufWriter<File>>> {
        let [original_id, original_message] = original;
        let count = lines.len();
        let id = &format!("STS-{}", now());
        let status = overall(lines.map(|line| self.status(line)));
        Report::begin(file, &Header { id, created: &utc(now()), original_id, original_message, count, status })
    }

    fn of_table(&self, file: BufWriter<File>) -> io::Result<()> {
        let lines = || self.orders.iter().map(|order| order.line);
        let mut report = self.begin(file, [self.run, "NOTPROVIDED"], lines())?;
        report.batch(self.run, overall(lines().map(|line| self.status(line))))?;
        for order in self.orders {
            report.transaction(
                order.id.as_str(),
                order.end_to_end_id.as_ref().map_or("", |id| id.as_str()),
                self.status(order.line),
            )?;
        }
        report.end()
    }

    /// The message is read once more for the ids that orders do not keep.
    fn of_message(&self, file: BufWriter<File>, message: &Message) -> io::Result<()> {
        let found = message.found.borrow();
        let id = if found.initiation.id.is_empty() { self.run } else { &found.initiation.id };
        let mut report = self.begin(file, [id, &message.name], 1..found.lines.len() + 1)?;
        let mut sizes =
            found.initiation.batches.iter().map(|batch| batch.control.count as usize).filter(|count| *count > 0);
        let mut line = 0;
        let mut written = Ok(());
        let each = |transaction: initiation::Transaction| {
            line += 1;
            if transaction.number == 1 {
                let lines = line..line + sizes.next().unwrap_or(0);
                written = report.batch(&transaction.batch, overall(lines.map(|line| self.status(line))));
            }
            if written.is_ok() {
                written =
                    report.transaction(&transaction.instruction_id, &transaction.end_to_end_id, self.status(line));
            }
            written.is_ok()
        };
        initiation::read(message.xml.reader().map_err(io::Error::other)?, each).map_err(io::Error::other)?;
        written.and_then(|()| report.end())
    }
}
