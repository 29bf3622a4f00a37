//! From text to rows of cells and back (RFC 4180, with any delimiter and quotation mark), strictly: a quotation mark that
//! is never closed is an error, and does not swallow the rest of the file.

use super::Table;

/// The most cells of a row.
pub const CELLS_MAX: usize = 1_024;
/// The longest cell, in bytes: more than a spreadsheet can hold.
const CELL_BYTES_MAX: usize = 128 * 1024;
const ROW_BYTES_MAX: usize = 1024 * 1024;

/// A row and the line on which it begins, from 1.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    pub line: usize,
    pub cells: Vec<String>,
    /// Bit `n` is set if cell `n` is a number of a workbook or a message: it has a decimal point, whatever the locale.
    pub numbers: u128,
}

impl Row {
    /// The cell without white space around it; empty if there is none.
    pub fn cell(&self, place: usize) -> &str {
        self.cells.get(place).map_or("", |cell| cell.trim())
    }

    /// Its cells as one text, for people.
    pub fn text(&self) -> String {
        Vec::from_iter(self.cells.iter().flat_map(|cell| cell.split_whitespace())).join(" ")
    }

    pub fn is_number(&self, place: usize) -> bool {
        place < 128 && (self.numbers >> place) & 1 == 1
    }

    pub fn is_blank(&self) -> bool {
        self.cells.iter().all(|cell| cell.trim().is_empty())
    }
}

/// Delimited text.
pub struct Text<'a> {
    pub text: &'a str,
    pub delimiter: char,
    pub quote: Option<char>,
}

impl Table for Text<'_> {
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String> {
        stream(self.text, self.delimiter, self.quote, each).map_err(|error| error.to_string())
    }

    fn has_more_rows(&self, headings: &Row, count: usize) -> bool {
        let mut lines = self.text.lines().skip(headings.line.saturating_sub(1));
        let header = lines.next().unwrap_or_default();
        let mut is_quoted = false;
        let mut rows = lines.filter(|line| {
            let begins_row = !is_quoted;
            is_quoted ^= self.quote.is_some_and(|quote| line.matches(quote).count() % 2 == 1);
            begins_row && *line != header && line.contains(char::is_alphanumeric)
        });
        rows.nth(count).is_some()
    }

    fn delimiter(&self) -> Option<char> {
        Some(self.delimiter)
    }
}

/// The delimiter that a first line such as `sep=;` names. Spreadsheets read that line, and some programs write it.
pub fn named_delimiter(text: &str) -> Option<char> {
    let line = text.lines().next()?.trim_matches('"');
    line.get(..4).filter(|start| start.eq_ignore_ascii_case("sep=")).and_then(|_| line.get(4..)?.chars().next())
}

/// What is wrong with the text as a whole.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum RowsError {
    #[error("line {line}: the quotation mark that opens here is never closed")]
    Unclosed { line: usize },
    #[error(
        "line {line}: unexpected text after a closing quotation mark; write a quotation mark inside a quoted cell \
         twice"
    )]
    AfterQuote { line: usize },
    #[error("line {line}: the row has more than the limit of {CELLS_MAX} cells")]
    TooWide { line: usize },
    #[error("line {line}: cell {cell} is longer than the limit of {} KiB", CELL_BYTES_MAX >> 10)]
    LongCell { line: usize, cell: usize },
    #[error("line {line}: the quotation mark that opens here is never closed, or its cell is longer than {} KiB", CELL_BYTES_MAX >> 10)]
    LongQuote { line: usize },
    #[error("line {line}: the row is longer than the limit of {} MiB", ROW_BYTES_MAX >> 20)]
    LongRow { line: usize },
}

/// Takes text apart; its line ends must be single newlines. Empty lines are left out.
pub fn split(text: &str, delimiter: char, quote: Option<char>) -> Result<Vec<Row>, RowsError> {
    let mut rows = Vec::new();
    stream(text, delimiter, quote, &mut |row| {
        rows.push(row);
        true
    })?;
    Ok(rows)
}

fn stream(
    text: &str,
    delimiter: char,
    quote: Option<char>,
    each: &mut dyn FnMut(Row) -> bool,
) -> Result<(), RowsError> {
    let mut splitter = Splitter { cells: Vec::new(), cell: String::new(), begin: 1, is_quoted: false, bytes: 0 };
    let mut characters = text.chars().peekable();
    let mut line = 1;
    let mut open_since = None;
    while let Some(character) = characters.next() {
        if character == '\n' {
            line += 1;
        }
        if splitter.cell.len() > CELL_BYTES_MAX {
            let long_cell = RowsError::LongCell { line: splitter.begin, cell: splitter.cells.len() + 1 };
            return Err(open_since.map_or(long_cell, |line| RowsError::LongQuote { line }));
        }
        if splitter.bytes > ROW_BYTES_MAX {
            return Err(RowsError::LongRow { line: splitter.begin });
        }
        if let Some(since) = open_since {
            if Some(character) != quote {
                splitter.cell.push(character);
            } else if characters.peek().copied() == quote {
                splitter.cell.push(character);
                characters.next();
            } else {
                open_since = None;
                // Some exports put a tab there, so that a spreadsheet keeps a long number as text.
                while characters.next_if(|next| *next != delimiter && matches!(*next, ' ' | '\t')).is_some() {}
                if characters.peek().is_some_and(|next| *next != delimiter && *next != '\n') {
                    return Err(RowsError::AfterQuote { line: since });
                }
            }
        } else if Some(character) == quote && splitter.cell.is_empty() && !splitter.is_quoted {
            splitter.is_quoted = true;
            open_since = Some(line);
        } else if character == delimiter {
            splitter.end_cell();
            if splitter.cells.len() >= CELLS_MAX {
                return Err(RowsError::TooWide { line });
            }
        } else if character == '\n' {
            if splitter.end_row(line).is_some_and(|row| !each(row)) {
                return Ok(());
            }
        } else {
            splitter.cell.push(character);
        }
    }
    if let Some(line) = open_since {
        return Err(RowsError::Unclosed { line });
    }
    splitter.end_row(line).map(each);
    Ok(())
}

/// Writes a row such that [`split`] reads the same cells. Without a quotation mark, what would end a cell becomes a
/// blank, which only texts need that did not come out of such a file.
pub fn join(cells: &[&str], delimiter: char, quote: Option<char>) -> String {
    let ends_cell = |character: char| character == delimiter || character == '\n';
    let written = cells.iter().map(|cell| match quote {
        Some(quote) if cell.contains(|character| ends_cell(character) || character == quote) => {
            format!("{quote}{}{quote}", cell.replace(quote, &format!("{quote}{quote}")))
        }
        Some(_) => (*cell).to_owned(),
        None => cell.replace(ends_cell, " "),
    });
    format!("{}\n", written.collect::<Vec<_>>().join(&delimiter.to_string()))
}

struct Splitter {
    cells: Vec<String>,
    cell: String,
    begin: usize,
    is_quoted: bool,
    /// The length of `cells` together.
    bytes: usize,
}

impl Splitter {
    fn end_cell(&mut self) {
        self.bytes += self.cell.len();
        self.cells.push(std::mem::take(&mut self.cell));
        self.is_quoted = false;
    }

    /// Ends a row; the next begins on `line`.
    fn end_row(&mut self, line: usize) -> Option<Row> {
        let is_empty = self.cells.is_empty() && self.cell.trim().is_empty() && !self.is_quoted;
        self.end_cell();
        self.bytes = 0;
        let cells = std::mem::take(&mut self.cells);
        let line = std::mem::replace(&mut self.begin, line);
        (!is_empty).then_some(Row { line, cells, numbers: 0 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expected: &[(usize, &[&str])]) {
        let rows: Vec<Row> = expected
            .iter()
            .map(|(line, cells)| Row {
                line: *line,
                cells: cells.iter().map(ToString::to_string).collect(),
                numbers: 0,
            })
            .collect();
        assert_eq!(split(text, ';', Some('"')).unwrap(), rows, "{text:?}");
    }

    #[test]
    fn quoted_cells_may_hold_anything_and_lines_are_counted_through_them() {
        check("a;b\n1;2\n", &[(1, &["a", "b"]), (2, &["1", "2"])]);
        check("a;b\n1;2", &[(1, &["a", "b"]), (2, &["1", "2"])]);
        check("\"a;b\";\"c\nd\"\n\"e\"\"f\";\n", &[(1, &["a;b", "c\nd"]), (3, &["e\"f", ""])]);
        check("a\n\n\n  \nb\n\n", &[(1, &["a"]), (5, &["b"])]);
        check("\"\"\n;\n", &[(1, &[""]), (2, &["", ""])]);
        check("a \"b\" c;d\n", &[(1, &["a \"b\" c", "d"])]);
        check("a\0b;c", &[(1, &["a\0b", "c"])]);
        check("\"1\"\t;\"2\" \n", &[(1, &["1", "2"])]);
        check("", &[]);
    }

    #[test]
    fn a_cell_or_a_row_beyond_its_limit_is_refused_with_its_place() {
        let (long, error) = ("1".repeat(CELL_BYTES_MAX), |text: String| split(&text, ';', Some('"')).err());
        assert_eq!(error(format!("a\nb;{long};c")), None);
        assert_eq!(error(format!("a\nb;{long}1;c")), Some(RowsError::LongCell { line: 2, cell: 2 }));
        assert_eq!(error(format!("a\n\"b\n{long}")), Some(RowsError::LongQuote { line: 2 }));
        assert_eq!(error(format!("{long};").repeat(10)), Some(RowsError::LongRow { line: 1 }));
    }

    #[test]
    fn a_mark_that_is_never_closed_is_named_by_its_line() {
        assert_eq!(split("a\nb\n\"c\nd\ne", ';', Some('"')), Err(RowsError::Unclosed { line: 3 }));
        assert_eq!(split("\"a\"b;c", ';', Some('"')), Err(RowsError::AfterQuote { line: 1 }));
        assert_eq!(split("\"a\"b", ';', None).unwrap()[0].cells, ["\"a\"b"]);
        assert_eq!(split("'a;b'\t\"c", '\t', Some('\'')).unwrap()[0].cells, ["a;b", "\"c"]);
    }

    #[test]
    fn a_written_row_is_read_as_it_was() {
        let cells = ["a;b", "c\nd", "e\"f", "\"g", "", " h "];
        let row = Row { line: 1, cells: cells.map(str::to_owned).to_vec(), numbers: 0 };
        assert_eq!(split(&join(&cells, ';', Some('"')), ';', Some('"')), Ok(vec![row]));
        assert_eq!(join(&["a;b", "\"c"], ';', None), "a b;\"c\n");
    }
}
