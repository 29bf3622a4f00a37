//! Tables as people save them: delimited text in any encoding, and workbooks. Payment files and books are read through this.
//!
//! - [`source`] says what kind of file it is, within stated limits;
//! - [`decoding`] and [`rows`] turn bytes into rows, and [`workbook`] does so for a sheet;
//! - [`headings`] finds the header row below any title, and [`numbers`] reads amounts without guessing.
//!
//! Rows are streamed: a table is read again for each pass, and never held as cells.

pub(crate) mod decoding;
pub(crate) mod formulas;
pub(crate) mod headings;
pub(crate) mod numbers;
pub(crate) mod rows;
pub(crate) mod source;
pub(crate) mod workbook;

use rows::Row;

/// The most rows of a table.
pub(crate) const ROWS_MAX: usize = 2_000_000;

/// Something that has rows.
pub(crate) trait Table {
    /// Gives each row to `each`, for as long as that says so.
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String>;

    /// What stands between its cells, if it is text.
    fn delimiter(&self) -> Option<char> {
        None
    }

    /// Its name, if it is a sheet.
    fn sheet(&self) -> Option<&str> {
        None
    }
}

/// The refusal of a file with more rows than [`ROWS_MAX`].
pub(crate) fn too_many_rows() -> String {
    format!("the file has more than the limit of {ROWS_MAX} rows: split it")
}
