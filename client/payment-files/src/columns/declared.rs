//! What one row of a declared source says that it pays.

use super::{Columns, Fault};
use crate::declaration::{Declaration, Field, Pays, period_of};
use crate::tables::rows::Row;

/// The invoice or period of a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Paid {
    /// The invoice number, or the period in its one form.
    pub subject: Box<str>,
    /// The number of the supplier or employee, if the source has one.
    pub party: Option<Box<str>>,
    pub part: u16,
}

/// The rules for numbers, which are those of the ledger's identities.
#[derive(Clone, Copy)]
pub struct Checks {
    pub invoice: fn(&str) -> Result<(), &'static str>,
    pub party: fn(&str) -> Result<(), &'static str>,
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

impl Declaration {
    /// Reads a row. `period` is the one that the user names, in its one form.
    pub fn read(&self, columns: &Columns<'_>, row: &Row, period: Option<&str>, checks: Checks) -> Result<Paid, Fault> {
        let cells = (columns, row);
        let number = |text: &str| (checks.party)(text).map(|()| text.into());
        let (subject, party) = if self.kind == Pays::Invoices {
            let invoice = |text: &str| (checks.invoice)(text).map(|()| text.to_owned());
            (
                value(cells, ("invoice number", &self.invoice), invoice)?,
                value(cells, ("supplier", &self.supplier), number)?,
            )
        } else {
            (value(cells, ("period", &self.period), period_of)?, value(cells, ("employee", &self.employee), number)?)
        };
        let subject = match (subject, period) {
            (Some(own), Some(named)) if own != named => {
                return Err(Fault::at(row, "", format!("the row is for {own}, but --period is {named}")));
            }
            (own, named) => {
                own.or(named.map(str::to_owned)).ok_or_else(|| Fault::at(row, "", "the period is missing"))?
            }
        };
        Ok(Paid { subject: subject.into(), party, part: value(cells, ("part", &self.part), part_of)?.unwrap_or(1) })
    }
}
