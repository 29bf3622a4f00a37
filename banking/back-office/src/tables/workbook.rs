//! Writing the sheets of an .xlsx workbook, in which text stays text.

use rust_xlsxwriter::{Format, Worksheet, XlsxError};
use syndic_payment_files::tables::workbook::DIGITS_KEPT;

/// A cell to write.
#[derive(Debug, Clone, Copy)]
pub enum Cell<'a> {
    /// Never a formula or a number, whatever it looks like.
    Text(&'a str),
    /// A decimal text. It becomes a number unless a spreadsheet would round it.
    Amount(&'a str),
}

/// A sheet that is being written.
pub struct SheetWriter {
    pub sheet: Worksheet,
    row: u32,
}

impl SheetWriter {
    /// Begins a sheet with a header row that stays in view.
    pub fn new(name: &str, headings: &[&str]) -> Result<Self, XlsxError> {
        Self::on(Worksheet::new(), name, headings)
    }

    fn on(mut sheet: Worksheet, name: &str, headings: &[&str]) -> Result<Self, XlsxError> {
        sheet.set_name(name)?.set_freeze_panes(1, 0)?;
        for (column, heading) in (0..).zip(headings) {
            sheet.set_column_width(column, 22)?.write_string_with_format(
                0,
                column,
                *heading,
                &Format::new().set_bold(),
            )?;
        }
        Ok(Self { sheet, row: 0 })
    }

    pub fn add<'a>(&mut self, cells: impl IntoIterator<Item = Cell<'a>>) -> Result<(), XlsxError> {
        self.row += 1;
        for (column, cell) in (0..).zip(cells) {
            let (Cell::Text(text) | Cell::Amount(text)) = cell;
            let is_exact =
                matches!(cell, Cell::Amount(_)) && text.bytes().filter(u8::is_ascii_digit).count() <= DIGITS_KEPT;
            match text.parse::<f64>().ok().filter(|_| is_exact) {
                Some(number) => {
                    let decimals = text.split_once('.').map(|(_, decimals)| format!(".{}", "0".repeat(decimals.len())));
                    let format = Format::new().set_num_format(format!("#,##0{}", decimals.unwrap_or_default()));
                    self.sheet.write_number_with_format(self.row, column, number, &format)?
                }
                None => self.sheet.write_string(self.row, column, text)?,
            };
        }
        Ok(())
    }
}

/// A workbook whose sheets keep their rows in temporary files, so that memory does not limit their length.
#[derive(Default)]
pub struct WorkbookWriter(rust_xlsxwriter::Workbook);

impl WorkbookWriter {
    /// Begins a sheet of this workbook. It stays in memory if no temporary file can be made.
    pub fn sheet(&mut self, name: &str, headings: &[&str]) -> Result<SheetWriter, XlsxError> {
        SheetWriter::on(self.0.new_worksheet_with_constant_memory().unwrap_or_default(), name, headings)
    }

    pub fn finish(mut self, sheets: impl IntoIterator<Item = SheetWriter>) -> Result<Vec<u8>, XlsxError> {
        sheets.into_iter().for_each(|written| self.0.push_worksheet(written.sheet));
        self.0.save_to_buffer()
    }
}

/// The bytes of a workbook with these sheets.
pub fn bytes_of(sheets: impl IntoIterator<Item = SheetWriter>) -> Result<Vec<u8>, XlsxError> {
    WorkbookWriter::default().finish(sheets)
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_payment_files::tables::rows::Row;
    use syndic_payment_files::tables::workbook::Workbook;

    #[test]
    fn what_is_written_is_read_back_and_a_formula_stays_text() {
        let mut sheet = SheetWriter::new("Orders", &["a", "b", "c"]).unwrap();
        sheet.add([Cell::Text("=1+1"), Cell::Amount("1250.50"), Cell::Amount("12345678901234567.89")]).unwrap();
        let workbook = Workbook::open(bytes_of([sheet]).unwrap()).unwrap();
        let mut last = None;
        workbook.sheets(None).unwrap()[0].each_row(&mut |row| last.replace(row).is_none()).unwrap();
        let cells = ["=1+1", "1250.5", "12345678901234567.89"].map(str::to_owned).to_vec();
        assert_eq!(last, Some(Row { line: 2, cells, numbers: 0b10 }));
    }
}
