//! Tables as people save them: delimited text in any encoding, and workbooks. Payment files and books are read through this.
//!
//! - [`source`] says what kind of file it is, within stated limits;
//! - [`decoding`] and [`rows`] turn bytes into rows, and `workbook` does so for a sheet of an archive;
//! - [`headings`] finds the header row below any title, and [`numbers`] reads amounts without guessing;
//! - [`denomination`] finds the currency and the unit that a heading or a title states;
//! - [`dictionary`] has the known headings, and [`unused`] judges the columns that are not read.
//!
//! Rows are streamed: a table is read again for each pass, and never held as cells.

#[cfg(feature = "xlsx")]
mod archive;
pub mod dates;
pub mod decoding;
pub mod denomination;
pub mod dictionary;
pub mod execution;
pub mod formulas;
pub mod headings;
pub mod numbers;
pub mod rows;
pub mod signatures;
pub mod source;
pub mod unused;
#[cfg(feature = "xlsx")]
pub mod workbook;

use rows::Row;

/// The most rows of a table.
pub const ROWS_MAX: usize = 2_000_000;

/// Something that has rows.
pub trait Table {
    /// Gives each row to `each`, for as long as that says so.
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String>;

    /// Where a row is, as a phrase within a sentence.
    fn position(&self, row: usize) -> String {
        format!("on line {row}")
    }

    /// Whether it certainly has more than so many rows below a header row, as far as that shows without reading them.
    fn has_more_rows(&self, _headings: &Row, _count: usize) -> bool {
        false
    }

    /// What stands between its cells, if it is text.
    fn delimiter(&self) -> Option<char> {
        None
    }

    /// Its name, if it is a sheet.
    fn sheet(&self) -> Option<&str> {
        None
    }

    /// The lines of the rows that a spreadsheet does not show, in ascending order.
    fn hidden_lines(&self) -> Result<Vec<usize>, String> {
        Ok(Vec::new())
    }

    /// Makes the date cells of a column give their time of day too. Other columns give only the date.
    fn keep_times(&self, _place: usize) {}
}

/// Why a hidden row is not acted upon.
pub const HIDDEN_ROW: &str =
    "the row is hidden or filtered out: show it if it belongs in the file, and otherwise delete it";

/// Refuses a table that has data in a hidden row below its header.
pub fn refuse_hidden_rows(table: &dyn Table, header_line: usize) -> Result<(), String> {
    let (hidden, mut found) = (table.hidden_lines()?, None);
    if !hidden.is_empty() {
        table.each_row(&mut |row| {
            found = (row.line > header_line && !row.is_blank() && hidden.binary_search(&row.line).is_ok())
                .then_some(row.line);
            found.is_none()
        })?;
    }
    found.map_or(Ok(()), |line| Err(format!("line {line}: {HIDDEN_ROW}")))
}

/// The start of a value, for a message.
pub fn excerpt(text: &str) -> String {
    let mut characters = text.chars();
    let start: String = characters.by_ref().take(60).collect();
    if characters.next().is_some() { start + "…" } else { start }
}

/// The refusal of a file with more rows than [`ROWS_MAX`].
pub fn too_many_rows() -> String {
    format!("the file has more than the limit of {ROWS_MAX} rows: split it")
}

pub(crate) fn has_digit(cell: &str) -> bool {
    cell.bytes().any(|byte| byte.is_ascii_digit())
}
