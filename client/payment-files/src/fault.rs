//! Why a row is no order, or why a file is refused.

use crate::tables::excerpt;
use crate::tables::rows::Row;
use std::fmt::Display;

/// A fault with its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// A stable name for its kind, by which a page chooses a translation.
    pub code: &'static str,
    /// Zero for the whole file.
    pub line: usize,
    /// The heading of the column at fault, or empty for the whole row.
    pub column: String,
    pub reason: String,
}

impl Fault {
    pub fn at(row: &Row, column: &str, reason: impl Display) -> Self {
        Self::on_line(row.line, column, reason)
    }

    pub fn on_line(line: usize, column: &str, reason: impl Display) -> Self {
        Self { code: "row", line, column: excerpt(column), reason: reason.to_string() }
    }

    pub(crate) fn of_file(code: &'static str, reason: impl Display) -> Self {
        Self::on_line(0, "", reason).coded(code)
    }

    pub(crate) fn coded(self, code: &'static str) -> Self {
        Self { code, ..self }
    }
}

/// The refusal of bytes that are no table.
impl From<String> for Fault {
    fn from(reason: String) -> Self {
        Self::of_file("unreadable", reason)
    }
}

impl Display for Fault {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match (self.line, self.column.as_str()) {
            (0, _) => formatter.write_str(&self.reason),
            (line, "") => write!(formatter, "line {line}: {}", self.reason),
            (line, column) => write!(formatter, "line {line}, column {}: {}", column.replace('\n', " "), self.reason),
        }
    }
}
