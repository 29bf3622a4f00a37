//! The tables of `syndic_payment_files`, with opening a file and writing a workbook.

pub mod selection;
pub mod source;
pub mod text;
pub mod workbook;

pub use syndic_payment_files::tables::*;

/// Reads two columns of a CSV or xlsx file, each named by its possible headings, and passes on each row's line and cells.
pub fn read_pairs(
    path: &std::path::Path,
    names: [&str; 2],
    refuses_hidden_rows: bool,
    each: &mut dyn FnMut(usize, &str, &str) -> Result<(), String>,
) -> Result<(), String> {
    let opened = source::read(path)?;
    let text = &mut String::new();
    let tables = match &opened {
        source::Source::Text(bytes) => {
            *text = source::guessed_text(bytes, |_| false)?.0;
            source::readings(text, None, Some('"'))?
        }
        source::Source::Workbook(workbook) => workbook.sheets(None)?,
        source::Source::Xml(_) => return Err("expected a CSV or xlsx file".to_owned()),
    };
    let places = |row: &_| headings::place_among(row, names[0]).zip(headings::place_among(row, names[1]));
    let headed = headings::best(tables, 1, |row| usize::from(places(row).is_some()))?;
    let [one, other] = names.map(|list| list.split(' ').next().unwrap_or_default());
    let (first, second) =
        places(&headed.headings).ok_or_else(|| format!("expected the columns `{one}` and `{other}`"))?;
    if refuses_hidden_rows {
        refuse_hidden_rows(&*headed.table, headed.headings.line)?;
    }
    headed.each_row(|row| {
        each(row.line, row.cell(first).trim(), row.cell(second).trim())
            .map_err(|reason| format!("line {}: {reason}", row.line))
    })
}
