//! Tables in plain text, for reports.

use comfy_table::{Table, presets};

/// A table without borders, its headings in capital letters.
pub fn table<const N: usize>(headings: [&str; N]) -> Table {
    let mut table = Table::new();
    table.load_style(presets::NOTHING);
    table.set_header(headings.map(str::to_uppercase));
    table
}

/// The text of a table without blanks at the ends of lines.
pub fn text(table: &Table) -> String {
    let lines: Vec<String> = table.to_string().lines().map(|line| line.trim_end().to_owned()).collect();
    lines.join("\n")
}
