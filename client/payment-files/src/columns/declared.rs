//! What one row of a declared source says that it pays.

use super::{Columns, Fault};
use crate::declaration::{Declaration, Field, Pays, period_of};
use crate::tables::dates::{self, DateOrder};
use crate::tables::rows::Row;
use jiff::civil::Date;

/// The invoice or period of a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Paid {
    /// The invoice number, or the period in its one form.
    pub subject: Box<str>,
    /// The number of the supplier or employee, if the source has one.
    pub party: Option<Box<str>>,
    pub part: u16,
    /// The invoice's own date.
    pub date: Option<Date>,
    /// From layout version 3: why the row's identity cannot be read. If not even its texts can be found, the subject is empty and
    /// `party` has the whole cells, which tell the row from other unreadable ones.
    pub unread: Option<Box<str>>,
}

/// The rules for numbers, which are those of the ledger's identities.
#[derive(Clone, Copy)]
pub struct Checks {
    pub invoice: fn(&str) -> Result<(), &'static str>,
    pub party: fn(&str) -> Result<(), &'static str>,
}

impl Checks {
    /// Accepts every number.
    pub const NONE: Self = Self { invoice: |_| Ok(()), party: |_| Ok(()) };
}

/// `2` or `2/3`; the first if there is none.
fn part_of(text: &str) -> Result<u16, &'static str> {
    let number = text.split_once('/').map_or(text, |(number, _)| number).trim();
    if number.is_empty() {
        Ok(1)
    } else {
        number.parse().ok().filter(|part| *part > 0).ok_or("expected a number from 1")
    }
}

fn is_date(word: &str) -> bool {
    let parts: Vec<&str> = word.trim_end_matches([',', '.', ')']).split(['.', '/', '-']).collect();
    let is_short_number =
        |part: &&str| matches!(part.len(), 1 | 2 | 4) && part.bytes().all(|byte| byte.is_ascii_digit());
    parts.len() == 3 && parts.iter().all(is_short_number)
}

/// Refuses a number if the text that a pattern leaves out continues it, as in `2027 / 001`, or names a second invoice.
fn check_rest(number: &str, cell: &str) -> Result<(), &'static str> {
    let rest = cell.split_once(number).map_or("", |(_, rest)| rest).to_lowercase();
    let joins =
        |word: &&str| !word.contains(char::is_alphanumeric) || ["and", "und", "u.", "et", "y", "和"].contains(word);
    let next = rest.split_whitespace().find(|word| !joins(word));
    let prefix = |word: &str| word.split_once(char::is_numeric).map(|(start, _)| start.to_lowercase());
    let own = prefix(number).filter(|start| start.contains(char::is_alphabetic));
    if next.is_some_and(|word| word.contains(char::is_numeric) && !is_date(word))
        || (own.is_some() && rest.split_whitespace().any(|word| prefix(word) == own))
    {
        return Err(
            "another number follows it. Give each invoice a row of its own, and write its number without spaces",
        );
    }
    Ok(())
}

fn value<T>(
    (columns, row): (&Columns<'_>, &Row),
    (name, field): (&str, &Option<Field>),
    parse: impl Fn(&str) -> Result<T, &'static str>,
) -> Result<Option<T>, Fault> {
    let Some(field) = field else { return Ok(None) };
    let fault = |reason| Fault::at(row, &field.column, reason);
    let text = field.read(columns.cell(row, &field.column)).map_err(fault)?;
    parse(text).map(Some).map_err(|reason| fault(format!("cannot read the {name} in {text:?}: {reason}")))
}

/// The invoice or period, the party and the part, as far as a row has them.
type Named = (Option<String>, Option<Box<str>>, u16);

impl Declaration {
    fn named(&self, cells: (&Columns<'_>, &Row), checks: Checks) -> Result<Named, Fault> {
        let (columns, row) = cells;
        let number = |text: &str| (checks.party)(text).map(|()| text.into());
        let (subject, party) = if self.kind == Pays::Invoices {
            let cell = self.invoice.as_ref().map_or("", |field| columns.cell(row, &field.column));
            let plain = |text: &str| (checks.invoice)(text).and_then(|()| check_rest(text, cell));
            let is_whole = || columns.rules.has_doubts() && self.has_whole_cells();
            let invoice =
                |text: &str| plain(text).or_else(|reason| if is_whole() { (checks.party)(text) } else { Err(reason) });
            (
                value(cells, ("invoice number", &self.invoice), |text| invoice(text).map(|()| text.to_owned()))?,
                value(cells, ("supplier", &self.supplier), number)?,
            )
        } else {
            let period = |text: &str| self.length.map_or_else(|| period_of(text), |length| length.read(text));
            (value(cells, ("period", &self.period), period)?, value(cells, ("employee", &self.employee), number)?)
        };
        Ok((subject, party, value(cells, ("part", &self.part), part_of)?.unwrap_or(1)))
    }

    /// The date of a row's invoice. If its day and month can be swapped, the later reading that has come, which raises a doubt sooner.
    fn invoice_date(&self, columns: &Columns<'_>, row: &Row) -> Option<Date> {
        let cell = match &self.date {
            Some(field) => field.read(columns.cell(row, &field.column)).ok()?,
            None => row.cell(columns.invoice_date.filter(|_| self.kind == Pays::Invoices)?),
        };
        let orders =
            [DateOrder::Dmy, DateOrder::Mdy].map(|order| columns.date_order.or(dates::order_of(cell)).unwrap_or(order));
        let readings = orders.into_iter().filter_map(|order| dates::read(cell, Some(order)).ok());
        let readings = readings.filter(|date| (1970..3000).contains(&date.year()));
        readings.clone().filter(|date| columns.today.is_none_or(|today| *date <= today)).max().or(readings.min())
    }

    /// Reads a row. `period` is the one that the user names, in its one form.
    pub fn read(&self, columns: &Columns<'_>, row: &Row, period: Option<&str>, checks: Checks) -> Result<Paid, Fault> {
        let date = self.invoice_date(columns, row);
        let (named, unread) = match self.named((columns, row), checks) {
            Err(fault) if columns.rules.has_doubts() => {
                (self.named((columns, row), Checks::NONE).ok(), Some(fault.reason.into()))
            }
            named => (Some(named?), None),
        };
        let Some((subject, party, part)) = named else {
            let cells =
                self.fields().filter(|(name, _)| *name != "date").map(|(_, field)| columns.cell(row, &field.column));
            let cells = Vec::from_iter(period.into_iter().chain(cells)).join("|");
            return Ok(Paid { subject: "".into(), party: Some(cells.into()), part: 1, date, unread });
        };
        let subject = match (subject, period) {
            (Some(own), Some(named)) if own != named => {
                return Err(Fault::at(row, "", format!("the row is for {own}, but --period is {named}")));
            }
            (own, named) => {
                own.or(named.map(str::to_owned)).ok_or_else(|| Fault::at(row, "", "the period is missing"))?
            }
        };
        Ok(Paid { subject: subject.into(), party, part, date, unread })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_that_goes_on_or_has_a_second_one_is_refused() {
        for cell in [
            "RE-7",
            "Invoice RE-7 of 2 January 2027",
            "Invoice RE-7 02.01.2027",
            "Invoice RE-7 - lift and roof, flat 3",
        ] {
            assert_eq!(check_rest("RE-7", cell), Ok(()), "{cell}");
        }
        for cell in
            ["Invoice RE-7 / 001 garden", "Invoice RE-7 and 8", "Invoice RE-7 lift, re-8 roof", "Invoice RE-7 15"]
        {
            assert!(check_rest("RE-7", cell).is_err(), "{cell}");
        }
    }
}
