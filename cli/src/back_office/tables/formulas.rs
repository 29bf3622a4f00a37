//! Cells that a spreadsheet would run as a formula. They are written with an apostrophe in front, which makes them text.

/// Apostrophes are skipped so that [`unguard`] can undo [`guard`] exactly.
fn is_formula(cell: &str) -> bool {
    cell.trim_start_matches(|first: char| first == '\'' || first.is_whitespace()).starts_with(['=', '+', '-', '@'])
}

/// The cell as it is written to a file.
pub(crate) fn guard(cell: &str) -> String {
    if is_formula(cell) { format!("'{cell}") } else { cell.to_owned() }
}

/// The cell that [`guard`] was given.
pub(crate) fn unguard(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_formula_is_written_as_text_and_read_back_as_it_was() {
        for cell in ["=1+1", "+2+2", "-3+3", "@SUM(A1)", "\t=1", "'=1"] {
            assert_eq!(guard(cell), format!("'{cell}"));
            assert_eq!(unguard(&guard(cell)), cell);
        }
        for cell in ["", "007", "a=b", "'s-Hertogenbosch"] {
            assert_eq!((guard(cell).as_str(), unguard(cell)), (cell, cell));
        }
    }
}
