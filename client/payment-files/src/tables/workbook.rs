//! Reading the sheets of an .xlsx workbook, cell by cell.

use super::archive::{Archive, Part, no_workbook};
use super::rows::{CELLS_MAX, Row};
use super::{Table, excerpt};
use calamine::{DataRef, Reader, SheetVisible, Xlsx};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::Cursor;
use std::sync::Arc;

/// The most text of a row, in bytes.
const ROW_BYTES_MAX: usize = 64 * 1024;
/// The cells of a sheet hold at most so many times the sheet's own size in shared texts, and this much in all.
const SHARED_RATIO_MAX: u64 = 32;
const TEXT_BYTES_MAX: u64 = 1024 * 1024 * 1024;
/// The longest cell, in bytes. One shared text could otherwise be copied into a million rows.
const CELL_BYTES_MAX: usize = 4_096;
/// A spreadsheet keeps this many digits of a number.
pub const DIGITS_KEPT: usize = 15;

/// A workbook.
pub struct Workbook(Box<Open>);

struct Open {
    cells: RefCell<Xlsx<Cursor<Arc<[u8]>>>>,
    archive: RefCell<Archive>,
    /// The part of each sheet.
    parts: Vec<Option<Part>>,
}

impl Workbook {
    pub fn open(bytes: Vec<u8>) -> Result<Self, String> {
        let bytes: Arc<[u8]> = bytes.into();
        let mut archive = Archive::open(Arc::clone(&bytes))?;
        let parts = archive.sheets()?;
        let cells = Xlsx::new(Cursor::new(bytes)).map_err(no_workbook)?;
        let names: BTreeSet<&str> = cells.sheets_metadata().iter().map(|sheet| sheet.name.as_str()).collect();
        if names.len() != parts.len() {
            return Err("the workbook is damaged: two sheets have the same name".to_owned());
        }
        Ok(Self(Box::new(Open { cells: RefCell::new(cells), archive: RefCell::new(archive), parts })))
    }

    /// The visible sheets, or the one with a name.
    pub fn sheets(&self, wanted: Option<&str>) -> Result<Vec<Box<dyn Table + '_>>, String> {
        let all = self.0.cells.borrow().sheets_metadata().to_vec();
        let mut sheets: Vec<Box<dyn Table + '_>> = Vec::new();
        for (sheet, part) in all.iter().zip(&self.0.parts) {
            if wanted.map_or(sheet.visible == SheetVisible::Visible, |name| name == sheet.name) {
                let (name, timed) = (sheet.name.clone(), RefCell::default());
                sheets.push(Box::new(Sheet { workbook: &self.0, name, part: *part, timed }));
            }
        }
        if sheets.is_empty() {
            let names: Vec<String> = all.iter().take(50).map(|sheet| excerpt(&sheet.name)).collect();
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
    workbook: &'a Open,
    name: String,
    part: Option<Part>,
    /// The columns whose dates keep their time of day.
    timed: RefCell<BTreeSet<usize>>,
}

/// A number as a spreadsheet shows it: to 15 digits, and with an exponent if it has lost any.
fn number_text(number: f64) -> String {
    let scientific = format!("{number:.*e}", DIGITS_KEPT - 1);
    let shown: f64 = scientific.parse().unwrap_or(number);
    if shown.abs() < 1e15 { shown.to_string() } else { format!("{shown:E}").replace('E', "E+") }
}

fn cell_text(value: &DataRef<'_>, keeps_time: bool) -> String {
    match value {
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number_text(*number),
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
        DataRef::Bool(value) => value.to_string().to_uppercase(),
        DataRef::DateTime(time) if (0.0..3e6).contains(&time.as_f64()) => {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            let (date, clock) =
                (format!("{year:04}-{month:02}-{day:02}"), format!("{hour:02}:{minute:02}:{second:02}"));
            match (keeps_time, time.as_f64() < 1.0) {
                (true, true) => clock,
                (true, false) if clock != "00:00:00" => format!("{date} {clock}"),
                _ => date,
            }
        }
        DataRef::DateTime(_) => "########".to_owned(),
        DataRef::Error(error) => error.to_string(),
        DataRef::Empty => String::new(),
    }
}

impl Table for Sheet<'_> {
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String> {
        let broken = |error| format!("sheet {:?} is damaged: {error}", self.name);
        let mut workbook = self.workbook.cells.borrow_mut();
        let mut cells = workbook.worksheet_cells_reader(&self.name).map_err(broken)?;
        let (mut row, mut row_bytes) = (None::<Row>, 0);
        let limit = (self.part.map_or(0, |part| part.bytes) * SHARED_RATIO_MAX).clamp(1 << 20, TEXT_BYTES_MAX);
        let mut text_bytes = 0;
        while let Some(cell) = cells.next_cell().map_err(broken)? {
            let (line, place) = cell.get_position();
            let (line, place) = (line as usize + 1, place as usize);
            let text = cell_text(cell.get_value(), self.timed.borrow().contains(&place));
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
            row_bytes = text.len() + if row.is_some() { row_bytes } else { 0 };
            if row_bytes > ROW_BYTES_MAX {
                return Err(format!(
                    "line {line}: the row has more than the limit of {} KiB of text",
                    ROW_BYTES_MAX >> 10
                ));
            }
            text_bytes += text.len() as u64;
            if text_bytes > limit {
                return Err(format!(
                    "line {line}: the sheet repeats texts beyond the limit of {} MiB for its size: save the data as CSV",
                    limit >> 20
                ));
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

    fn hidden_lines(&self) -> Result<Vec<usize>, String> {
        self.part.map_or(Ok(Vec::new()), |part| self.workbook.archive.borrow_mut().hidden_lines(part))
    }

    fn keep_times(&self, place: usize) {
        self.timed.borrow_mut().insert(place);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;

    #[test]
    fn a_number_is_shown_as_a_spreadsheet_would() {
        assert_eq!(
            [0.1 + 0.2, 6001.0, 6.222_021_234_567_89e18].map(number_text),
            ["0.3", "6001", "6.22202123456789E+18"]
        );
    }

    /// A workbook whose sheets all have these rows, with one shared text of 4,096 bytes.
    fn workbook(sheets: usize, rows: &str) -> Result<Workbook, String> {
        let link = |kind: &str, target: &str| {
            format!(
                r#"<Relationships><Relationship Id="r1" Type="x/relationships/{kind}" Target="{target}"/></Relationships>"#
            )
        };
        let sheets: String =
            (0..sheets).map(|number| format!(r#"<sheet name="S{number}" r:id="r1"/>"#)).collect::<Vec<_>>().concat();
        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        for (name, content) in [
            ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
            ("xl/_rels/workbook.xml.rels", link("worksheet", "worksheets/sheet1.xml")),
            ("xl/workbook.xml", format!("<workbook><sheets>{sheets}</sheets></workbook>")),
            ("xl/sharedStrings.xml", format!("<sst><si><t>{}</t></si></sst>", "a".repeat(4_096))),
            ("xl/worksheets/sheet1.xml", format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")),
        ] {
            archive.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
            archive.write_all(content.as_bytes()).unwrap();
        }
        Workbook::open(archive.finish().unwrap().into_inner())
    }

    #[test]
    fn shared_texts_and_shared_sheets_cannot_multiply_a_small_file() {
        let error_of = |cells: usize, rows: usize| {
            let row = format!("<row>{}</row>", r#"<c t="s"><v>0</v></c>"#.repeat(cells));
            let workbook = workbook(1, &row.repeat(rows)).unwrap();
            let sheets = workbook.sheets(None).unwrap();
            sheets[0].each_row(&mut |_| true).err().unwrap_or_default()
        };
        assert_eq!(error_of(10, 10), "");
        assert_eq!(error_of(1_000, 2), "line 1: the row has more than the limit of 64 KiB of text");
        assert!(error_of(10, 100).contains("the sheet repeats texts"));
        assert!(workbook(2, "").err().unwrap().contains("two sheets share their content"));
    }

    #[test]
    fn rows_that_are_hidden_or_have_no_height_are_found() {
        let rows = r#"<row r="1" hidden="0"/><row r="4" hidden="1"/><row hidden="true"/><row ht="15"/><row ht="0"/>"#;
        let workbook = workbook(1, rows).unwrap();
        assert_eq!(workbook.sheets(None).unwrap()[0].hidden_lines().unwrap(), [4, 5, 7]);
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
