//! Reading the sheets of an .xlsx workbook, cell by cell, and writing sheets in which text stays text.

use super::Table;
use super::rows::{CELLS_MAX, Row};
use calamine::{DataRef, Reader, SheetVisible, Xlsx};
use rust_xlsxwriter::{Format, Worksheet, XlsxError};
use std::cell::RefCell;
use std::io::{Cursor, Read};

/// The most that a workbook may unpack to, and the most for a part that is held in memory whole.
const UNPACKED_BYTES_MAX: u64 = 1024 * 1024 * 1024;
const PART_BYTES_MAX: u64 = 256 * 1024 * 1024;
/// Real sheets shrink to about a tenth.
const RATIO_MAX: u64 = 200;
/// The longest cell, in bytes. One shared text could otherwise be copied into a million rows.
const CELL_BYTES_MAX: usize = 4_096;
/// A spreadsheet keeps this many digits of a number.
const DIGITS_KEPT: usize = 15;

/// A workbook.
pub(crate) struct Workbook(RefCell<Box<Xlsx<Cursor<Vec<u8>>>>>);

/// Refuses an archive that would unpack to too much, whatever it says of itself.
fn check_archive(bytes: &[u8]) -> Result<(), String> {
    let broken = |error: &dyn std::fmt::Display| format!("the workbook is damaged: {error}");
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).map_err(|error| broken(&error))?;
    let limit = (bytes.len() as u64 * RATIO_MAX).clamp(16 << 20, UNPACKED_BYTES_MAX);
    let mut left = limit;
    for place in 0..archive.len() {
        let mut part = archive.by_index(place).map_err(|error| broken(&error))?;
        let name = String::from_utf8_lossy(part.name_raw()).into_owned();
        let most = if name.starts_with("xl/worksheets/") { left } else { left.min(PART_BYTES_MAX) };
        let size = match part.size() {
            declared if declared > most => declared,
            _ => {
                std::io::copy(&mut (&mut part).take(most + 1), &mut std::io::sink()).map_err(|error| broken(&error))?
            }
        };
        if size > most {
            return Err(format!(
                "{name} unpacks to more than the limit of {} MiB for this file, like an archive bomb: save the data as CSV",
                most.min(limit) >> 20
            ));
        }
        left -= size;
    }
    Ok(())
}

impl Workbook {
    pub(crate) fn open(bytes: Vec<u8>) -> Result<Self, String> {
        check_archive(&bytes)?;
        let unreadable =
            |error| format!("this archive is no .xlsx workbook ({error}): unpack it, or save it as .xlsx or CSV");
        Ok(Self(RefCell::new(Box::new(Xlsx::new(Cursor::new(bytes)).map_err(unreadable)?))))
    }

    /// The visible sheets, or the one with a name.
    pub(crate) fn sheets(&self, wanted: Option<&str>) -> Result<Vec<Box<dyn Table + '_>>, String> {
        let all = self.0.borrow().sheets_metadata().to_vec();
        let chosen =
            all.iter().filter(|sheet| wanted.map_or(sheet.visible == SheetVisible::Visible, |name| name == sheet.name));
        let sheets: Vec<_> = chosen
            .map(|sheet| Box::new(Sheet { workbook: self, name: sheet.name.clone() }) as Box<dyn Table>)
            .collect();
        if sheets.is_empty() {
            let names: Vec<&str> = all.iter().map(|sheet| sheet.name.as_str()).collect();
            return Err(format!(
                "there is no sheet {:?}; the workbook has {}",
                wanted.unwrap_or_default(),
                names.join(", ")
            ));
        }
        Ok(sheets)
    }
}

struct Sheet<'a> {
    workbook: &'a Workbook,
    name: String,
}

/// A number as a spreadsheet shows it: to 15 digits, and with an exponent if it has lost any.
fn number_text(number: f64) -> String {
    let scientific = format!("{number:.*e}", DIGITS_KEPT - 1);
    let shown: f64 = scientific.parse().unwrap_or(number);
    if shown.abs() < 1e15 { shown.to_string() } else { format!("{shown:E}").replace('E', "E+") }
}

fn cell_text(value: &DataRef<'_>) -> String {
    match value {
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number_text(*number),
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
        DataRef::Bool(value) => value.to_string().to_uppercase(),
        DataRef::DateTime(time) if (0.0..3e6).contains(&time.as_f64()) => {
            let (year, month, day, ..) = time.to_ymd_hms_milli();
            format!("{year:04}-{month:02}-{day:02}")
        }
        DataRef::DateTime(_) => "########".to_owned(),
        DataRef::Error(error) => error.to_string(),
        DataRef::Empty => String::new(),
    }
}

impl Table for Sheet<'_> {
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String> {
        let broken = |error| format!("sheet {:?} is damaged: {error}", self.name);
        let mut workbook = self.workbook.0.borrow_mut();
        let mut cells = workbook.worksheet_cells_reader(&self.name).map_err(broken)?;
        let mut row: Option<Row> = None;
        while let Some(cell) = cells.next_cell().map_err(broken)? {
            let (text, (line, place)) = (cell_text(cell.get_value()), cell.get_position());
            let (line, place) = (line as usize + 1, place as usize);
            if text.is_empty() {
                continue;
            }
            if place >= CELLS_MAX || text.len() > CELL_BYTES_MAX {
                return Err(format!(
                    "line {line}: a row has at most {CELLS_MAX} cells of at most {CELL_BYTES_MAX} bytes"
                ));
            }
            if row.as_ref().is_some_and(|row| row.line > line) {
                return Err(format!("line {line}: the rows of sheet {:?} are out of order", self.name));
            }
            if row.take_if(|row| row.line != line).is_some_and(|row| !each(row)) {
                return Ok(());
            }
            let row = row.get_or_insert(Row { line, cells: Vec::new(), numbers: 0 });
            row.cells.resize(place, String::new());
            row.cells.push(text.replace("\r\n", "\n"));
            if matches!(cell.get_value(), DataRef::Int(_) | DataRef::Float(_)) && place < 128 {
                row.numbers |= 1 << place;
            }
        }
        row.map(each);
        Ok(())
    }

    fn sheet(&self) -> Option<&str> {
        Some(&self.name)
    }
}

/// A cell to write.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Cell<'a> {
    /// Never a formula or a number, whatever it looks like.
    Text(&'a str),
    /// A decimal text. It becomes a number unless a spreadsheet would round it.
    Amount(&'a str),
}

/// A sheet that is being written.
pub(crate) struct SheetWriter {
    pub(crate) sheet: Worksheet,
    row: u32,
}

impl SheetWriter {
    /// Begins a sheet with a header row that stays in view.
    pub(crate) fn new(name: &str, headings: &[&str]) -> Result<Self, XlsxError> {
        let mut sheet = Worksheet::new();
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

    pub(crate) fn add<'a>(&mut self, cells: impl IntoIterator<Item = Cell<'a>>) -> Result<(), XlsxError> {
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

/// The bytes of a workbook with these sheets.
pub(crate) fn bytes_of(sheets: impl IntoIterator<Item = SheetWriter>) -> Result<Vec<u8>, XlsxError> {
    let mut workbook = rust_xlsxwriter::Workbook::new();
    sheets.into_iter().for_each(|written| workbook.push_worksheet(written.sheet));
    workbook.save_to_buffer()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;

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

    #[test]
    fn a_number_is_shown_as_a_spreadsheet_would() {
        assert_eq!(
            [0.1 + 0.2, 6001.0, 6.222_021_234_567_89e18].map(number_text),
            ["0.3", "6001", "6.22202123456789E+18"]
        );
    }

    #[test]
    fn an_archive_bomb_is_refused_by_the_name_of_its_part() {
        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        archive.start_file("xl/sharedStrings.xml", zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(&vec![b' '; 17 << 20]).unwrap();
        let error = Workbook::open(archive.finish().unwrap().into_inner()).err().unwrap();
        assert!(error.starts_with("xl/sharedStrings.xml unpacks to more than the limit of 16 MiB"), "{error}");
    }
}
