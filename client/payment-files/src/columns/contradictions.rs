//! What the unused cells and the titles mean for an order: a fault that stops it, or a doubt that is paid with a warning.

use super::{Accepted, Columns, Fault, IsSameAccount};
use crate::tables::denomination::scaled;
use crate::tables::excerpt;
use crate::tables::headings::SKIPPED_HEADINGS;
use crate::tables::rows::Row;
use crate::tables::unused::{Contradiction, Severity, Side, Subject, Understood};
use crate::versions::Upgrade;

/// A cell that may contradict its order, but that honest files have too, or that only a later layout version stops at.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Doubt {
    pub subject: Subject,
    /// The heading of its column, or empty for a title.
    pub column: String,
    pub value: String,
    /// Present if the layout is too old to stop the order.
    pub upgrade: Option<Upgrade>,
}

impl Doubt {
    fn place(&self) -> String {
        match self.column.as_str() {
            "" => "the title".to_owned(),
            heading => format!("column {}", heading.replace('\n', " ")),
        }
    }

    const fn cause(&self) -> &'static str {
        match self.subject {
            Subject::Account => "is no registered alias, so it cannot be compared with the order's accounts",
            Subject::Currency => "names another currency than the one that is paid",
            Subject::Direction => "may mark an incoming payment",
            Subject::Date => "is later than the date of the payment",
            Subject::Total => "does not agree with the count or the sum of the rows",
            _ => "may mean that the payment is not to be made, or was already made",
        }
    }

    /// What follows the cause in every warning.
    fn advice(&self) -> String {
        self.upgrade.map(|upgrade| format!("; {upgrade}")).unwrap_or_default()
    }
}

/// The doubts about a file: for each column and subject, the first one, and all their lines in ascending order.
#[derive(Debug, Default)]
pub struct Doubts(Vec<(Doubt, Vec<usize>)>);

impl Doubts {
    pub fn add(&mut self, line: usize, doubts: Vec<Doubt>) {
        for doubt in doubts {
            let kind = (doubt.subject, &doubt.column, doubt.upgrade);
            match self.0.iter_mut().find(|(first, _)| (first.subject, &first.column, first.upgrade) == kind) {
                Some((_, lines)) if lines.last() == Some(&line) => {}
                Some((_, lines)) => lines.push(line),
                None => self.0.push((doubt, vec![line])),
            }
        }
    }

    /// Adds a doubt about every order of the file.
    pub fn add_for_all(&mut self, doubt: Doubt, lines: impl Iterator<Item = usize>) {
        self.0.push((doubt, lines.collect()));
    }

    /// One warning for each column and subject.
    pub fn warnings(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(first, lines)| {
            let finding = format!("{}: {:?} {}{}", first.place(), first.value, first.cause(), first.advice());
            let place = match lines.as_slice() {
                _ if first.column.is_empty() => return format!("{finding}; add --ignore-titles if it does not apply"),
                [line, rest @ ..] if !rest.is_empty() => format!("line {line} and {} more", rest.len()),
                lines => format!("line {}", lines.first().copied().unwrap_or_default()),
            };
            format!("{place}, {finding}; {}", ignoring(&first.column))
        })
    }

    /// The warnings about the order on a line.
    pub fn on_line(&self, line: usize) -> impl Iterator<Item = String> {
        let own = self.0.iter().filter(move |(_, lines)| lines.binary_search(&line).is_ok());
        own.map(|(first, _)| format!("the value in {} {}{}", first.place(), first.cause(), first.advice()))
    }
}

fn ignoring(heading: &str) -> String {
    let word = excerpt(heading).replace('\n', " ").replace('\'', r"'\''");
    format!("add --ignore-column '{word}' if the column does not apply")
}

impl Columns<'_> {
    /// What contradicts a row in the titles, and in its unused cells.
    fn contradictions(
        &self,
        row: &Row,
        amount: &str,
        is_same: IsSameAccount<'_>,
    ) -> Result<[Vec<Contradiction>; 2], Fault> {
        let layout = self.layout;
        let execution = self.execution(row)?;
        if self.unused.is_empty() && self.titles.is_empty() {
            return Ok(Default::default());
        }
        let is_other_account = |side: Side, cell: &str| {
            let [is_payer, is_payee] = [&layout.payer, &layout.payee].map(|party| {
                let [bank, account] = self.party(row, party);
                if account.is_empty() { Some(true) } else { is_same(cell, bank, account) }
            });
            let answers = match side {
                Side::Payer => [is_payer; 2],
                Side::Payee => [is_payee; 2],
                Side::Either => [is_payer, is_payee],
            };
            if answers.contains(&Some(true)) { Some(false) } else { (!answers.contains(&None)).then_some(true) }
        };
        let written = scaled(amount, -self.stated.power);
        let read = Understood {
            asset: self.asset(row).unwrap_or_default(),
            power: self.stated.power,
            amount: Some((layout.amount.column.as_str(), written.as_str())),
            numbers: self.numbers,
            // Files call a direct debit both a debit and a credit.
            is_outgoing: layout.mandate.is_none().then_some(true),
            date: self.today.map(|today| execution.map_or(today, |own| own.day().max(today))),
            date_order: self.date_order,
            is_other_account: Some(&is_other_account),
            is_direct_debit: Some(layout.mandate.is_some()),
        };
        Ok([self.titles.contradictions(&read), self.unused.contradictions(row, &read).collect()])
    }

    /// The places of the columns that call every order paid or credited, and so single none out.
    pub(super) fn uniform_columns(
        &self,
        is_same: IsSameAccount<'_>,
        is_total: impl Fn(&Row) -> bool,
    ) -> Result<Vec<usize>, String> {
        // A file of skipped rows has only those that were singled out.
        let is_skipped = self.headed.headings.cells.iter().any(|heading| SKIPPED_HEADINGS.contains(&heading.as_str()));
        if self.unused.is_empty() || is_skipped {
            return Ok(Vec::new());
        }
        let mut uniform = None::<Vec<usize>>;
        // An error without a text ends the reading, which in most files is after the first row.
        let read = self.headed.try_each_row(|row| -> Result<(), Option<String>> {
            let found = self.amount(&row).and_then(|amount| self.contradictions(&row, &amount, is_same));
            let Some([_, cells]) = found.ok().filter(|_| !is_total(&row)) else { return Ok(()) };
            let marked = cells.iter().filter(|found| found.severity == Severity::StopsIfSingledOut);
            let marked: Vec<usize> = marked.map(|found| found.place).collect();
            let common = uniform.get_or_insert_with(|| marked.clone());
            common.retain(|place| marked.contains(place));
            if common.is_empty() { Err(None) } else { Ok(()) }
        });
        read.err().flatten().map_or(Ok(uniform.unwrap_or_default()), Err)
    }

    /// Refuses a row that one of its unused cells contradicts, and notes a title that does.
    pub(super) fn check_unused(
        &self,
        row: &Row,
        amount: String,
        uniform: &[usize],
        is_same: IsSameAccount<'_>,
    ) -> Result<Accepted, Fault> {
        let [titles, cells] = self.contradictions(row, &amount, is_same)?;
        let mut doubts = Vec::new();
        for found in titles {
            let stops = found.severity != Severity::Warns;
            match self.rules.waiver(found.since).filter(|_| stops) {
                None if stops => drop(self.refusal.get_or_init(|| title_fault(&found))),
                upgrade => {
                    doubts.push(Doubt { subject: found.subject, column: String::new(), value: found.value, upgrade })
                }
            }
        }
        for found in cells {
            let heading = self.headed.name(found.place);
            let stops = found.severity != Severity::Warns && !uniform.contains(&found.place);
            let upgrade = self.rules.waiver(found.since).filter(|_| stops);
            if stops && upgrade.is_none() {
                return Err(cell_fault(row, &heading, &found));
            }
            doubts.push(Doubt { subject: found.subject, column: excerpt(&heading), value: found.value, upgrade });
        }
        Ok(Accepted { amount, doubts })
    }
}

fn title_fault(Contradiction { place, subject, reason, .. }: &Contradiction) -> Fault {
    let cure =
        if *subject == Subject::Date { "add --schedule and that --date" } else { "correct the file or the layout" };
    let reason = format!("in the title, {reason}: {cure}, or add --ignore-titles if it does not apply");
    Fault::on_line(*place, "", reason).coded(subject.code())
}

fn cell_fault(
    row: &Row,
    heading: &str,
    Contradiction { subject, reason, is_partly_paid, .. }: &Contradiction,
) -> Fault {
    let cure = match subject {
        Subject::Account => "name this column as account_column in the layout",
        Subject::Currency => "name this column as asset_column in the layout",
        Subject::Date => "name this column under [execution] in the layout",
        Subject::Amount => "check which of the two is owed, and name that column under [amount] in the layout",
        Subject::Unit | Subject::Total => "correct the row",
        Subject::Status if *is_partly_paid => "set the amount to what is still owed, and clear this cell",
        Subject::Direction | Subject::Status | Subject::Method => "remove the row",
    };
    Fault::at(row, heading, format!("{reason}: {cure}, or {}", ignoring(heading))).coded(subject.code())
}
