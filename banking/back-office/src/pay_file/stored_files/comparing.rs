//! Comparing a payer's unpaid rows with its live stored files of the same run, so that no row is stored twice.
//!
//! A stored file cannot be edited. If it differs from the rows, the command stops unless it is told to replace that file.

use super::{Content, cancel_command};
use crate::failure::Failure;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::spelling::text_digests;
use syndic_client::api::families::payout::stored::{
    IdentifiedLinePage, StoredFile, StoredFileStatus, StoredLine, StoredLineStatus,
};
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::families::payout::{Header, Line, Mode};
use syndic_types::instruction::{PaymentId, RUN_LABEL_BYTES_MAX};
use syndic_types::numbers::Timestamp;

/// A repeat on a machine in another time zone puts a day's start up to this many milliseconds elsewhere.
const ZONES_APART_MAX: u64 = 14 * 60 * 60 * 1000;

/// An unpaid row.
#[derive(Debug, Clone, Copy)]
pub struct Row<'a> {
    /// Its place among the file's orders.
    pub place: usize,
    pub order: &'a Order,
    /// When it is due; zero for now.
    pub due: Timestamp,
    /// The start of its day on this machine, if it has a date but neither a time nor a chosen time zone.
    pub local_day: Option<Timestamp>,
}

/// How the command was asked to store rows.
#[derive(Debug, Clone, Copy)]
pub struct Wanted<'a> {
    pub run: &'a Text<RUN_LABEL_BYTES_MAX>,
    pub mode: Mode,
    pub is_for_approval: bool,
    /// The files that may have lines which the rows lack.
    pub kept: &'a [PaymentId],
    pub now: Timestamp,
}

/// The rows of one stored file.
#[derive(Debug)]
pub(super) struct Group<'a> {
    pub(super) payer: AccountId,
    pub(super) due: Timestamp,
    pub(super) rows: Vec<Row<'a>>,
    /// The file, if an earlier command began it.
    pub(super) found: Option<StoredFile>,
}

/// What becomes of a payer's rows. Rows that it does not mention are paid now.
#[derive(Debug, Default)]
pub(super) struct Division<'a> {
    pub(super) groups: Vec<Group<'a>>,
    /// The rows that a running file has paid since the command looked.
    pub(super) paid: Vec<(usize, Outcome)>,
    pub(super) warnings: Vec<String>,
}

/// Fails if a row names another mandate than its pending line.
pub(super) fn check_mandates(file: &StoredFile, page: &IdentifiedLinePage, rows: &[Row<'_>]) -> Result<(), Failure> {
    let pending = page.lines.iter().zip(&page.mandates).filter(|(each, _)| each.status == StoredLineStatus::Pending);
    let stored: BTreeMap<_, _> = pending.map(|(each, mandate)| (&each.line.order.0, &mandate.0)).collect();
    let has_other = |order: &&Order| {
        order.debit.as_ref().zip(stored.get(&order.id)).is_some_and(|(debit, mandate)| debit.mandate != **mandate)
    };
    let Some(order) = rows.iter().map(|row| row.order).find(has_other) else { return Ok(()) };
    Err(differs(file, format!("order {} has another mandate in stored file {}", order.id, file.payout.0)))
}

fn differs(file: &StoredFile, reason: impl std::fmt::Display) -> Failure {
    Failure::usage(format!("{reason}; nothing was paid or stored"))
        .hint(format!(
            "restore the file and the options, or add --replace {} to cancel the stored file and use this one instead",
            file.payout.0
        ))
        .code("stored_file_differs")
}

impl Wanted<'_> {
    /// All times that have come are the same.
    fn effective(&self, due: Timestamp) -> Timestamp {
        if due > self.now { due } else { Timestamp::ZERO }
    }

    fn due_of(&self, file: &StoredFile) -> Timestamp {
        self.effective(Timestamp::new(file.header.from.0))
    }

    pub(super) fn content(&self, rows: &[Row<'_>]) -> Content {
        Content {
            lines: rows.iter().map(|row| row.order.payout_line(self.run)).collect(),
            mandates: rows.iter().filter_map(|row| Some(row.order.debit.as_ref()?.mandate.clone())).collect(),
            identities: rows.iter().filter_map(|row| row.order.identity()).collect(),
        }
    }

    /// The header of a file that has this command's direction.
    pub(super) fn header_of(&self, file: &StoredFile) -> Result<Header, Failure> {
        let header = file.header.read().map_err(Failure::usage)?;
        Ok(if self.mode == Mode::Collect { Header { mode: self.mode, ..header } } else { header })
    }

    /// Divides a payer's rows among its live files, which come with their lines, and new ones.
    pub(super) fn divide<'a>(
        &self,
        payer: AccountId,
        rows: &[Row<'a>],
        live: &[(StoredFile, Vec<StoredLine>)],
    ) -> Result<Division<'a>, Failure> {
        let mut left: BTreeMap<&'a str, Row<'a>> = rows.iter().map(|row| (row.order.id.as_str(), *row)).collect();
        let mut division = Division::default();
        for (file, lines) in live.iter().filter(|(file, _)| file.status != StoredFileStatus::Preparing) {
            self.take_stored((file, lines.as_slice()), &mut left, &mut division)?;
        }
        let mut by_date: BTreeMap<Timestamp, Vec<Row<'a>>> = BTreeMap::new();
        for row in rows.iter().filter(|row| left.contains_key(row.order.id.as_str())) {
            by_date.entry(self.effective(row.due)).or_default().push(*row);
        }
        if let Some(file) = division.groups.first().and_then(|group| group.found.as_ref())
            && self.mode == Mode::AllOrNothing
            && !by_date.is_empty()
        {
            return Err(differs(file, format!("stored file {} lacks {} of the rows", file.payout.0, left.len())));
        }
        for (file, _) in live.iter().filter(|(file, _)| file.status == StoredFileStatus::Preparing) {
            let due = self.due_of(file);
            let header = self.header_of(file)?;
            let is_same = |rows: &Vec<Row<'a>>| header.mode == self.mode && self.content(rows).is_of(&header);
            let Some(rows) = by_date.remove(&due).filter(is_same) else {
                let reason = format!("stored file {} of this run is incomplete, and has other rows", file.payout.0);
                return Err(differs(file, reason));
            };
            division.groups.push(Group { payer, due, rows, found: Some(file.clone()) });
        }
        let waiting = by_date.into_iter().filter(|(due, _)| self.is_for_approval || *due != Timestamp::ZERO);
        division.groups.extend(waiting.map(|(due, rows)| Group { payer, due, rows, found: None }));
        Ok(division)
    }

    /// Fails if a row differs from its stored line, or is due at another time.
    pub fn check_row(&self, file: &StoredFile, stored: &StoredLine, row: &Row<'_>) -> Result<(), Failure> {
        let id = &row.order.id;
        let name = file.payout.0;
        let due = self.due_of(file);
        let line = Line::from(&stored.line);
        let mut own = row.order.payout_line(self.run);
        let forms = text_digests(own.remittance.as_ref().map_or("", Text::as_str));
        if remittance_digest(line.remittance.as_ref().map(Text::as_str)).is_some_and(|text| forms.contains(&text)) {
            own.remittance.clone_from(&line.remittance);
        }
        // Release 0.3.0 did not send an invoice number that is the order id as the end-to-end id too.
        own.end_to_end_id.take_if(|_| line.end_to_end_id.is_none() && row.order.repeats_id());
        if line != own {
            return Err(differs(file, format!("order {id} was edited after it was stored in file {name}")));
        }
        let is_same_day = row.local_day.is_some_and(|day| day.get().abs_diff(file.header.from.0) <= ZONES_APART_MAX);
        if self.effective(row.due) != due && !is_same_day {
            let text = |time| if time == Timestamp::ZERO { "now".to_owned() } else { format!("at {}", utc(time)) };
            let stored = text(due);
            let wanted = text(self.effective(row.due));
            return Err(differs(file, format!("order {id} is due {wanted}, but {stored} in stored file {name}")));
        }
        Ok(())
    }

    /// Moves the rows that a complete file has from `left` into the division.
    fn take_stored<'a>(
        &self,
        (file, lines): (&StoredFile, &[StoredLine]),
        left: &mut BTreeMap<&'a str, Row<'a>>,
        division: &mut Division<'a>,
    ) -> Result<(), Failure> {
        let name = file.payout.0;
        let due = self.due_of(file);
        let mut rows = Vec::new();
        let mut lacking = 0usize;
        let may_pay =
            |stored: &&StoredLine| matches!(stored.status, StoredLineStatus::Pending | StoredLineStatus::Paid);
        for stored in lines.iter().filter(may_pay) {
            let id = stored.line.order.0.as_str();
            let is_pending = stored.status == StoredLineStatus::Pending;
            let Some(row) = left.remove(id) else {
                lacking += usize::from(is_pending);
                continue;
            };
            self.check_row(file, stored, &row)?;
            match stored.payment.as_ref().filter(|_| !is_pending) {
                Some(payment) => {
                    let transaction = payment.0.transaction.to_string().into();
                    division.paid.push((row.place, Outcome::PaidBefore { transaction, height: None }));
                }
                None => rows.push(row),
            }
        }
        let lacks = if file.status == StoredFileStatus::AwaitingApproval {
            format!(
                "stored file {name} of this run is not approved, and has {lacking} orders that were paid since or removed"
            )
        } else {
            format!("stored file {name} of this run would still pay {lacking} orders that this file does not have")
        };
        if rows.is_empty() {
            // The files of a declared source share their default run, and their identities keep them apart.
            let is_declared = left.values().next().is_some_and(|row| row.order.declared.is_some());
            division.warnings.extend(
                (lacking > 0 && !is_declared).then(|| format!("{lacks}; `{}` cancels it", cancel_command(file.id()))),
            );
            return Ok(());
        }
        if lacking > 0 && !self.kept.contains(&name) {
            return Err(differs(file, lacks));
        }
        if file.header.all_or_nothing != (self.mode == Mode::AllOrNothing) {
            let how = if file.header.all_or_nothing { "with" } else { "without" };
            return Err(differs(file, format!("file {name} was stored {how} --all-or-nothing")));
        }
        division.groups.push(Group { payer: file.header.payer.0, due, rows, found: Some(file.clone()) });
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::number::Whole;
    use syndic_client::api::text::{PaymentText, PublicKeyText};
    use syndic_client::tasks::chunk_roots;
    use syndic_rules::exceptions::is_abandoned;
    use syndic_types::numbers::Amount;
    use syndic_types::receipt_tree::receipts_root;
    use syndic_types::signature::SecretKey;

    /// An order id, its amount, and when it is due. The time is 10.
    type Entry = (&'static str, u64, u64);

    fn order(&(id, amount, _): &Entry) -> Order {
        Order {
            line: 2,
            id: id.parse().unwrap(),
            payer: "AB11-1001".parse().unwrap(),
            payee: "CD23-2002".parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: Amount::new(amount),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: None,
            payee_name: None,
            routed: None,
            declared: None,
        }
    }

    fn stored(status: StoredFileStatus, entries: &[Entry]) -> (StoredFile, Vec<StoredLine>) {
        let run: Text<RUN_LABEL_BYTES_MAX> = "May".parse().unwrap();
        let lines: Vec<Line> = entries.iter().map(|entry| order(entry).payout_line(&run)).collect();
        let header = Header {
            payer: lines[0].payer,
            run,
            root: receipts_root(&chunk_roots(&[7; 16], &lines, Line::clone)),
            salt: [7; 16],
            count: u32::try_from(lines.len()).unwrap(),
            totals: Default::default(),
            from: Timestamp::new(entries[0].2),
            until: Timestamp::MAX,
            mode: Mode::LineByLine,
        };
        let file = StoredFile {
            payout: PaymentText("7a".repeat(32).parse().unwrap()),
            header: (&header).into(),
            status,
            prepared_by: PublicKeyText(SecretKey::from_seed(&[1; 32]).public()),
            prepared: Whole(1),
            chunks_stored: 1,
            paid: 0,
            refused: 0,
            blocked: None,
        };
        let pending = |(index, line): (u32, &Line)| StoredLine {
            index,
            line: line.into(),
            status: StoredLineStatus::Pending,
            payment: None,
            failure: None,
        };
        (file, (0u32..).zip(&lines).map(pending).collect())
    }

    /// The files that the rows go into, the warnings, or the error.
    fn check(entries: &[Entry], live: &[(StoredFile, Vec<StoredLine>)], is_for_approval: bool) -> String {
        let (run, orders): (Text<RUN_LABEL_BYTES_MAX>, Vec<Order>) =
            ("May".parse().unwrap(), entries.iter().map(order).collect());
        let rows: Vec<Row<'_>> = (0..entries.len())
            .map(|place| Row { place, order: &orders[place], due: Timestamp::new(entries[place].2), local_day: None })
            .collect();
        let wanted = Wanted { run: &run, mode: Mode::LineByLine, is_for_approval, kept: &[], now: Timestamp::new(10) };
        let text = |group: &Group<'_>| {
            let ids: String = group.rows.iter().map(|row| row.order.id.as_str()).collect();
            format!("{} {ids} at {}", if group.found.is_some() { "old" } else { "new" }, group.due.get())
        };
        match wanted.divide(orders[0].payer, &rows, live) {
            Ok(found) => found.groups.iter().map(text).chain(found.warnings.clone()).collect::<Vec<_>>().join(", "),
            Err(failure) => failure.error,
        }
    }

    #[test]
    fn each_date_gets_a_file_and_rows_that_are_due_wait_only_for_approval() {
        let rows = [("a", 1, 30), ("b", 1, 0), ("c", 1, 20), ("d", 1, 30)];
        assert_eq!(check(&rows, &[], false), "new c at 20, new ad at 30");
        assert_eq!(check(&rows, &[], true), "new b at 0, new c at 20, new ad at 30");
    }

    #[test]
    fn a_repeat_stores_only_added_rows_even_if_sorted_or_after_the_date() {
        let live = [stored(StoredFileStatus::Scheduled, &[("a", 1, 20), ("b", 2, 20)])];
        assert_eq!(check(&[("b", 2, 20), ("c", 3, 20), ("a", 1, 20)], &live, false), "old ab at 20, new c at 20");
        let late = [stored(StoredFileStatus::AwaitingApproval, &[("a", 1, 5)])];
        assert_eq!(check(&[("a", 1, 0)], &late, true), "old a at 0");
    }

    #[test]
    fn an_edited_moved_or_deleted_row_stops_the_command() {
        let live = [stored(StoredFileStatus::AwaitingApproval, &[("a", 1, 20), ("b", 2, 20)])];
        assert!(check(&[("a", 1, 20), ("b", 9, 20)], &live, true).starts_with("order b was edited"));
        assert!(check(&[("a", 1, 20), ("b", 2, 0)], &live, true).starts_with("order b is due now, but at 1970"));
        assert!(check(&[("a", 1, 20)], &live, true).contains("has 1 orders that were paid since or removed;"));
        let other = check(&[("z", 1, 20)], &live, true);
        assert!(other.starts_with("new z at 20, ") && other.contains("has 2 orders"), "{other}");
    }

    #[test]
    fn a_file_without_lines_is_abandoned_only_beside_a_full_copy() {
        use StoredFileStatus::{Cancelled, Preparing, Scheduled};
        let file = |status, chunks_stored, due| StoredFile { chunks_stored, ..stored(status, &[("a", 1, due)]).0 };
        let others = [file(Scheduled, 1, 20), file(Scheduled, 1, 30), file(Cancelled, 1, 20), file(Preparing, 0, 20)];
        assert_eq!(others.map(|other| is_abandoned(&file(Preparing, 0, 20), &[other])), [true, false, false, false]);
    }

    #[test]
    fn an_interrupted_upload_is_resumed_only_with_the_same_rows() {
        let live = [(stored(StoredFileStatus::Preparing, &[("a", 1, 20), ("b", 2, 20)]).0, Vec::new())];
        assert_eq!(check(&[("a", 1, 20), ("b", 2, 20)], &live, false), "old ab at 20");
        assert!(check(&[("a", 1, 20), ("b", 3, 20)], &live, false).contains("is incomplete, and has other rows"));
    }
}
