//! Cells that a spreadsheet would run as a formula. They are written with an apostrophe in front, which makes them text.
//!
//! A spreadsheet may split a row at another delimiter than the file's, and then ignores the quotation marks. So each piece of a
//! cell that follows a possible delimiter counts as a cell.

const DELIMITERS: [char; 6] = [',', ';', '\t', '|', '\n', '\r'];

/// Apostrophes are skipped so that [`unguard`] can undo [`guard`] exactly.
fn is_formula(piece: &str) -> bool {
    piece
        .trim_start_matches(|first: char| matches!(first, '\'' | '"') || first.is_whitespace())
        .starts_with(['=', '+', '-', '@'])
}

/// The cell as it is written to a file.
pub fn guard(cell: &str) -> String {
    cell.split_inclusive(DELIMITERS).flat_map(|piece| [if is_formula(piece) { "'" } else { "" }, piece]).collect()
}

/// The cell that [`guard`] was given.
pub fn unguard(cell: &str) -> String {
    cell.split_inclusive(DELIMITERS)
        .map(|piece| piece.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(piece))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(cell: &str, written: &str) {
        assert_eq!((guard(cell).as_str(), unguard(written).as_str()), (written, cell));
    }

    #[test]
    fn a_formula_is_written_as_text_and_read_back_as_it_was() {
        for cell in ["=1+1", "+2+2", "-3+3", "@SUM(A1)", " =1", "'=1"] {
            check(cell, &format!("'{cell}"));
        }
        for cell in ["", "007", "a=b", "'s-Hertogenbosch", "a;b,c", "1,250.50"] {
            check(cell, cell);
        }
    }

    #[test]
    fn a_formula_after_any_delimiter_is_text_too() {
        for delimiter in DELIMITERS {
            check(&format!("x{delimiter}=1+1{delimiter}y"), &format!("x{delimiter}'=1+1{delimiter}y"));
        }
        check("=1;\"@x;'-2", "'=1;'\"@x;''-2");
    }
}
