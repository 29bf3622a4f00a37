//! Files of obligations: CSV or xlsx, with the columns `debtor`, `creditor` and `amount`, and optionally `priority` and
//! `reference`.

use crate::tables::numbers::NumberFormat;
use crate::tables::rows::Row;
use crate::tables::source::{self, Source, guessed_text, readings};
use crate::tables::{ROWS_MAX, Table, excerpt, refuse_hidden_rows, too_many_rows};
use std::path::Path;
use syndic_types::asset::DECIMALS_MAX;
use syndic_types::families::settlement::PRIORITY_NORMAL;
use syndic_types::numbers::Amount;

const COLUMNS: [&str; 5] = ["debtor", "creditor", "amount", "priority", "reference"];
/// The headings stand within so many rows, after any titles.
const HEAD_ROWS: usize = 20;
/// The longest name or reference, in bytes.
const CELL_BYTES_MAX: usize = 256;

/// One data row.
pub struct Owed {
    pub line: usize,
    pub debtor: String,
    pub creditor: String,
    pub amount: Amount,
    /// How many of the amount's digits are decimals.
    pub decimals: u8,
    pub priority: u8,
    pub reference: String,
}

/// The line of the headings, and the place of each column.
fn headings(source: &dyn Table) -> Option<(usize, [usize; 5])> {
    let mut found = None;
    let mut rows = 0;
    let mut look = |row: Row| {
        let places = COLUMNS.map(|name| (0..row.cells.len()).find(|place| row.cell(*place).eq_ignore_ascii_case(name)));
        if let [Some(_), Some(_), Some(_), ..] = places {
            found = Some((row.line, places.map(|place| place.unwrap_or(usize::MAX))));
        }
        rows += 1;
        found.is_none() && rows < HEAD_ROWS
    };
    source.each_row(&mut look).ok().and(found)
}

/// Reads a file whose amounts have at most so many decimals. Without a number, each has as many as it needs.
pub fn read(path: &Path, decimals: Option<u8>) -> Result<Vec<Owed>, String> {
    let (workbook, content);
    let tables = match source::read(path)? {
        Source::Text(bytes) => {
            content = guessed_text(&bytes, |content| content.to_lowercase().contains("creditor"))?.0;
            readings(&content, None, Some('"'))?
        }
        Source::Workbook(found) => {
            workbook = found;
            workbook.sheets(None)?
        }
        Source::Xml(_) => return Err("expected a CSV or xlsx file".to_owned()),
    };
    let found = tables.iter().find_map(|each| Some((each, headings(&**each)?)));
    let (source, (line, [debtor, creditor, amount, priority, reference])) =
        found.ok_or("no row has the headings debtor, creditor and amount")?;
    refuse_hidden_rows(&**source, line)?;
    let is_data = |row: &Row| row.line > line && !row.is_blank();
    let mut count = 0;
    let mut format = NumberFormat { decimal: None, thousands: None };
    source.each_row(&mut |row| {
        count += usize::from(is_data(&row));
        if is_data(&row) && !row.is_number(amount) {
            format.learn(row.cell(amount));
        }
        count <= ROWS_MAX
    })?;
    if count > ROWS_MAX {
        return Err(too_many_rows());
    }
    let owed = |row: &Row| {
        let cells = [debtor, creditor, amount, priority, reference].map(|place| row.cell(place));
        if let Some((name, cell)) = COLUMNS.into_iter().zip(cells).find(|(_, cell)| cell.len() > CELL_BYTES_MAX) {
            return Err(format!("{name} {:?}: it is longer than the limit of {CELL_BYTES_MAX} bytes", excerpt(cell)));
        }
        let plain = if row.is_number(amount) { NumberFormat::PLAIN } else { format }.plain(row.cell(amount), None);
        let plain = plain.map(|plain| {
            if plain.contains('.') { plain.trim_end_matches('0').trim_end_matches('.').to_owned() } else { plain }
        });
        let written = plain.as_ref().ok().and_then(|plain| plain.split_once('.')).map_or(0, |parts| parts.1.len());
        let decimals = decimals.unwrap_or_else(|| u8::try_from(written).unwrap_or(u8::MAX).min(DECIMALS_MAX));
        let units =
            plain.and_then(|plain| Amount::from_decimal(&plain, decimals, '.').map_err(|reason| reason.to_string()));
        let units =
            units.and_then(|units| if units.is_zero() { Err("it must be more than 0".to_owned()) } else { Ok(units) });
        let rank = if row.cell(priority).is_empty() {
            Ok(PRIORITY_NORMAL)
        } else {
            row.cell(priority).trim_end_matches(".0").parse()
        };
        if row.cell(debtor).is_empty() || row.cell(creditor).is_empty() || row.cell(debtor) == row.cell(creditor) {
            return Err("it needs a debtor and a different creditor".to_owned());
        }
        Ok(Owed {
            line: row.line,
            debtor: row.cell(debtor).to_owned(),
            creditor: row.cell(creditor).to_owned(),
            amount: units.map_err(|reason| format!("amount {:?}: {reason}", row.cell(amount)))?,
            decimals,
            priority: rank.map_err(|_| format!("priority {:?}: expected 0 to 255", row.cell(priority)))?,
            reference: row.cell(reference).to_owned(),
        })
    };
    let mut all = Vec::with_capacity(count);
    let mut result = Ok(());
    source.each_row(&mut |row| {
        if is_data(&row) {
            result =
                owed(&row).map(|one| all.push(one)).map_err(|reason: String| format!("line {}: {reason}", row.line));
        }
        result.is_ok()
    })?;
    result.map(|()| all)
}
