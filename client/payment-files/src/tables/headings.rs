//! Finding the header row below any title, recognising its headings, and telling data rows from the rest.

use super::dates::{self, DateOrder};
use super::formulas::unguard;
use super::numbers::currency_code;
use super::rows::Row;
use super::{ROWS_MAX, Table, has_digit, too_many_rows};
use syndic_iso20022::Decimal;

/// The header row is among so many rows from the top.
const TITLE_ROWS_MAX: usize = 50;
/// So many rows below a header show whether it is one.
const SAMPLE_ROWS: usize = 1_000;
/// A longer cell is not recognised as a heading, in bytes.
pub const HEADING_BYTES_MAX: usize = 512;
/// The columns that a file of skipped rows has before the others. Its cells are guarded against formulas.
pub const SKIPPED_HEADINGS: [&str; 3] = ["bad_line", "bad_column", "bad_reason"];
const TOTAL_WORDS: [&str; 14] = [
    "total",
    "totals",
    "grandtotal",
    "subtotal",
    "totalamount",
    "sum",
    "summe",
    "gesamt",
    "celkem",
    "合计",
    "总计",
    "小计",
    "总额",
    "合计金额",
];

/// A heading in lower case, without punctuation, spaces and what it has in brackets.
pub fn folded(heading: &str) -> String {
    let name = heading.split(['(', '（', '[']).next().unwrap_or_default();
    name.chars().filter(|character| character.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// The currency in a heading such as `Amount (EUR)`, `Amount EUR` or `金额（元）`, and the heading without it.
pub fn currency_in(heading: &str) -> Option<(&str, &str)> {
    let (name, last) =
        heading.trim().trim_end_matches([')', '）', ']']).rsplit_once(['(', '（', '[', ' ', '_', '/'])?;
    let code = currency_code(last.trim());
    // In `NET PAY` the last word is no currency.
    let stands_out =
        name.to_uppercase() != name || !name.is_ascii() || heading.contains(['(', '[']) || name == "AMOUNT";
    (code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase()) && stands_out).then_some((code, name))
}

/// A table and its header row.
pub struct Headed<'a> {
    pub table: Box<dyn Table + 'a>,
    pub headings: Row,
    /// How many rows above it have text.
    pub titles: usize,
}

/// The table and the row with the highest score, the first of equals. Two sheets that both have a row with at least the score
/// `enough` are an error.
pub fn best<'a>(
    tables: Vec<Box<dyn Table + 'a>>,
    enough: usize,
    score: impl Fn(&Row) -> usize,
) -> Result<Headed<'a>, String> {
    let (mut best, mut error) = (None::<(usize, Headed<'a>)>, None);
    for table in tables {
        let mut rows = Vec::new();
        let read = table.each_row(&mut |row| {
            rows.extend(Some(row).filter(|row| !row.is_blank()));
            rows.len() < TITLE_ROWS_MAX
        });
        error = error.or(read.err());
        let scored = rows.into_iter().enumerate().map(|(titles, row)| (score(&row), titles, row));
        let Some((score, titles, headings)) = scored.rev().max_by_key(|(score, ..)| *score) else { continue };
        if let (Some((first, earlier)), Some(name)) = (&best, table.sheet())
            && score.min(*first) >= enough
        {
            let earlier = earlier.table.sheet().unwrap_or_default();
            return Err(format!("the sheets {earlier:?} and {name:?} both have such columns: choose one with --sheet"));
        }
        if best.as_ref().is_none_or(|(first, _)| score > *first) {
            best = Some((score, Headed { table, headings, titles }));
        }
    }
    if best.as_ref().is_some_and(|(_, headed)| headed.table.has_more_rows(&headed.headings, ROWS_MAX)) {
        return Err(too_many_rows());
    }
    best.map(|(_, headed)| headed)
        .ok_or_else(|| error.unwrap_or_else(|| "the file is empty: it needs a header row".to_owned()))
}

fn is_date(cell: &str) -> bool {
    dates::read(cell, dates::order_of(cell).or(Some(DateOrder::Dmy))).is_ok()
}

/// Whether a row has a number or a date in a cell of its own.
pub fn has_values(row: &Row) -> bool {
    let is_value = |cell: &str| has_digit(cell) && (!cell.contains(char::is_alphabetic) || is_date(cell));
    row.cells.iter().any(|cell| is_value(cell.trim()))
}

/// The names under which a heading is recognised.
fn names_of(heading: &str) -> [Option<String>; 2] {
    if heading.len() > HEADING_BYTES_MAX {
        return [None, None];
    }
    [Some(folded(heading)), currency_in(heading).map(|(_, name)| folded(name))]
}

/// Whether a heading has one of some names, separated by spaces.
pub fn is_among(heading: &str, names: &str) -> bool {
    names_of(heading).iter().flatten().any(|own| names.split_whitespace().any(|name| own == name))
}

/// The place of the heading that has the first of some names, separated by spaces.
pub fn place_among(headings: &Row, names: &str) -> Option<usize> {
    let found: Vec<_> = headings.cells.iter().map(|cell| names_of(cell)).collect();
    names
        .split_whitespace()
        .find_map(|name| found.iter().position(|heading| heading.iter().flatten().any(|own| own == name)))
}

/// The place of a heading: the same text, or, if there is none, the only one that differs in case alone.
pub fn place_of(wanted: &str, headings: &[String]) -> Result<usize, String> {
    let places = |is_it: &dyn Fn(&str) -> bool| -> Vec<usize> {
        headings.iter().enumerate().filter(|(_, name)| is_it(name.trim())).map(|(place, _)| place).collect()
    };
    let exact = places(&|name| name == wanted);
    let found = if exact.is_empty() {
        places(&|name| name.len() <= HEADING_BYTES_MAX && name.to_lowercase() == wanted.to_lowercase())
    } else {
        exact
    };
    match found.as_slice() {
        [place] => Ok(*place),
        [] => {
            let likely = |sign: &char| headings.len() == 1 && headings.iter().any(|name| name.contains(*sign));
            let delimiter = [';', ',', '\t', '|'].into_iter().find(likely);
            let hint = delimiter
                .map(|sign| format!("; the file appears to use {sign:?} as its delimiter, so check the layout"));
            let found: String = headings.join(", ").replace('\n', " ").chars().take(1_000).collect();
            Err(format!("there is no column {wanted:?}; the file has {found}{}", hint.unwrap_or_default()))
        }
        _ => Err(format!("the column {wanted:?} occurs twice")),
    }
}

impl Headed<'_> {
    /// The heading of a column, or its number if it has none.
    pub fn name(&self, place: usize) -> String {
        match self.headings.cell(place) {
            "" => (place + 1).to_string(),
            heading => heading.to_owned(),
        }
    }

    /// The number of columns, without empty headings at the end.
    pub fn width(&self) -> usize {
        self.headings.cells.iter().rposition(|cell| !cell.trim().is_empty()).map_or(0, |last| last + 1)
    }

    /// Whether the row that was taken for the header is data with a word such as `Deposit`: it has values, and the first
    /// rows below it have no number in its columns of amounts.
    pub fn is_data_row(&self, amounts: &[usize]) -> Result<bool, String> {
        if amounts.is_empty() || !has_values(&self.headings) {
            return Ok(false);
        }
        // The letters are those of a currency.
        let is_number =
            |cell: &str| has_digit(cell) && cell.matches(char::is_alphabetic).count() <= 3 && !is_date(cell);
        let (mut has_number, mut count) = (false, 0);
        self.table.each_row(&mut |row| {
            if row.line > self.headings.line && !row.is_blank() {
                has_number = amounts.iter().any(|place| is_number(row.cell(*place)));
                count += 1;
            }
            !has_number && count < SAMPLE_ROWS
        })?;
        Ok(!has_number)
    }

    /// The rows above the header that have text.
    pub fn title_rows(&self) -> Result<Vec<Row>, String> {
        let mut rows = Vec::new();
        if self.titles > 0 {
            self.table.each_row(&mut |row| {
                let is_title = row.line < self.headings.line;
                rows.extend(Some(row).filter(|row| is_title && !row.is_blank()));
                is_title
            })?;
        }
        Ok(rows)
    }

    /// Gives each row below the header, except empty rows and repeats of the header. A sheet's rows get all their cells.
    pub fn each_row(&self, each: impl FnMut(Row) -> Result<(), String>) -> Result<(), String> {
        self.try_each_row(each)
    }

    pub(crate) fn try_each_row<E: From<String>>(&self, mut each: impl FnMut(Row) -> Result<(), E>) -> Result<(), E> {
        let is_guarded = self.headings.cells.iter().any(|heading| SKIPPED_HEADINGS.contains(&heading.as_str()));
        let (mut result, mut count) = (Ok(()), 0);
        self.table.each_row(&mut |mut row| {
            if row.line <= self.headings.line || row.is_blank() || row.cells == self.headings.cells {
                return true;
            }
            if is_guarded {
                row.cells.iter_mut().for_each(|cell| *cell = unguard(cell));
            }
            if self.table.sheet().is_some() {
                row.cells.resize(self.headings.cells.len(), String::new());
            }
            count += 1;
            result = if count > ROWS_MAX { Err(E::from(too_many_rows())) } else { each(row) };
            result.is_ok()
        })?;
        result
    }
}

/// Checks the total rows of a table against the amounts above them.
#[derive(Debug, Default)]
pub struct Totals {
    all: Decimal,
    since_last: Decimal,
    /// Whether an amount could not be read, so that no sum is known.
    is_incomplete: bool,
    /// The line of the last total that was confirmed.
    pub confirmed: Option<usize>,
}

impl Totals {
    /// Whether a row is a total: it has a word for that or nothing but amounts, and nothing in the columns that only data rows fill.
    pub fn is_total(row: &Row, amounts: &[usize], data: &[usize]) -> bool {
        let is_word =
            |cell: &str| TOTAL_WORDS.contains(&folded(cell.split([':', '：']).next().unwrap_or_default()).as_str());
        // A spreadsheet's AutoSum also adds up account numbers.
        let is_sum = |place| {
            amounts.contains(&place)
                || row.cell(place).chars().all(|letter| letter.is_ascii_digit() || ".,".contains(letter))
        };
        let is_auto_sum = is_word(row.cell(0)) && (1..row.cells.len()).all(is_sum);
        if !is_auto_sum && !data.iter().all(|place| row.cell(*place).is_empty() || is_word(row.cell(*place))) {
            return false;
        }
        let mut others = (0..row.cells.len())
            .filter(|place| !amounts.contains(place))
            .map(|place| row.cell(place))
            .filter(|cell| !cell.is_empty());
        others.next().is_none_or(|first| is_word(first) || first.split_whitespace().next().is_some_and(is_word))
    }

    pub fn add(&mut self, amount: Option<Decimal>) {
        self.is_incomplete |= amount.is_none();
        self.all += amount.unwrap_or_default();
        self.since_last += amount.unwrap_or_default();
    }

    /// Requires a total to be the sum of all rows above it, or of those since the last total.
    pub fn check(&mut self, line: usize, total: Decimal) -> Result<(), String> {
        if self.is_incomplete {
            return Ok(());
        }
        if total != self.all && total != self.since_last {
            return Err(format!(
                "the control sum in the total row is {total:.2}, but the amounts add up to {:.2}",
                self.all
            ));
        }
        (self.since_last, self.confirmed) = (Decimal::ZERO, Some(line));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tables::rows::Text;

    #[test]
    fn a_file_past_the_row_limit_is_refused_when_its_header_is_found() {
        let text = format!("Amount\n{}", "1\n".repeat(ROWS_MAX + 1));
        let table: Box<dyn Table + '_> = Box::new(Text { text: &text, delimiter: ',', quote: None });
        assert_eq!(best(vec![table], 1, |row| usize::from(row.cell(0) == "Amount")).err(), Some(too_many_rows()));
    }

    #[test]
    fn titles_blank_rows_repeated_headers_and_lines_within_a_cell_do_not_count_towards_the_row_limit() {
        let text = "Title\nId,Text\n1,\"a\nb\"\n\n,\nId,Text\n2,c\n";
        let table = Text { text, delimiter: ',', quote: Some('"') };
        let headings = Row { line: 2, cells: Vec::new(), numbers: 0 };
        assert_eq!([1, 2].map(|limit| table.has_more_rows(&headings, limit)), [true, false]);
    }
}
