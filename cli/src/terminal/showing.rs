//! Tables and keys on a terminal.

use comfy_table::{Table, presets};
use syndic_types::signature::PublicKey;

/// A key from a node's answer, with its type if its text does not show that.
pub(crate) fn key_text(text: &str) -> String {
    match text.parse::<PublicKey>() {
        Ok(key) if key.is_fingerprint() => format!("{text} ({})", key.scheme().title()),
        _ => text.to_owned(),
    }
}

/// A table without borders, its headings in capital letters.
pub(crate) fn table<const N: usize>(headings: [&str; N]) -> Table {
    let mut table = Table::new();
    table.load_style(presets::NOTHING);
    table.set_header(headings.map(str::to_uppercase));
    table
}

/// The text of a table without blanks at the ends of lines.
pub(crate) fn text(table: &Table) -> String {
    let lines: Vec<String> = table.to_string().lines().map(|line| line.trim_end().to_owned()).collect();
    lines.join("\n")
}
