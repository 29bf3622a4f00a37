//! The file of rows that were left out: each whole, behind its line, column and reason, in the layout of the file that
//! it came from. So it can be corrected and paid with the same command.

use super::decoding::encode;
use super::formulas::{guard, unguard};
use super::layout::Layout;
use super::orders::Fault;
use super::rows::{Row, join};
use crate::failure::Failure;
use std::collections::BTreeMap;
use std::path::Path;

/// What stands before the file's own columns; no layout uses them, so they do no harm when they are read again.
const HEADINGS: [&str; 3] = ["bad_line", "bad_column", "bad_reason"];

/// Writes the bad ones of a file's rows, the first of which holds the headings.
pub(crate) fn write(path: &Path, rows: &[Row], layout: &Layout, faults: &[Fault]) -> Result<(), Failure> {
    std::fs::write(path, encode(&text(rows, layout, faults), &layout.encoding))
        .map_err(|error| Failure::usage(format!("{}: {error}", path.display())))
}

/// Restores the cells that [`write`] guarded, if these rows are from such a file.
pub(crate) fn restore(rows: &mut [Row]) {
    if rows.first().is_some_and(|headings| headings.cells.iter().any(|heading| HEADINGS.contains(&heading.as_str()))) {
        rows.iter_mut().flat_map(|row| &mut row.cells).for_each(|cell| *cell = unguard(cell).to_owned());
    }
}

fn text(rows: &[Row], layout: &Layout, faults: &[Fault]) -> String {
    let headings = rows.first().map(|row| row.cells.as_slice()).unwrap_or_default();
    let by_line: BTreeMap<usize, &Row> = rows.iter().map(|row| (row.line, row)).collect();
    let written = |own: [&str; 3], cells: &[String]| {
        // A corrected file may be given again, and have such columns itself.
        let others = cells
            .iter()
            .enumerate()
            .filter(|(place, _)| headings.get(*place).is_none_or(|heading| !HEADINGS.contains(&heading.as_str())));
        let cells: Vec<String> = own.into_iter().chain(others.map(|(_, cell)| cell.as_str())).map(guard).collect();
        join(&cells.iter().map(String::as_str).collect::<Vec<_>>(), layout.delimiter(), layout.quote())
    };
    let bad = faults.iter().map(|fault| {
        let cells = by_line.get(&fault.line).map(|row| row.cells.as_slice()).unwrap_or_default();
        written([&fault.line.to_string(), &fault.column, &fault.reason], cells)
    });
    std::iter::once(written(HEADINGS, headings)).chain(bad).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pay_file::layout::tests::BERKA;
    use crate::pay_file::orders::{self, Known, OrderFile};
    use crate::pay_file::rows::split;

    fn read(text: &str, layout: &Layout) -> (Vec<Row>, OrderFile) {
        let rows = split(text, layout.delimiter(), layout.quote()).unwrap();
        let known = Known { decimals_of: &|_| Some(2), has_institution: &|_| true };
        let file = orders::read(&rows, layout, &known).unwrap();
        (rows, file)
    }

    #[test]
    fn a_row_that_was_left_out_can_be_corrected_and_read_with_the_same_layout() {
        let layout = Layout::parse(BERKA).unwrap();
        let head = "order_id;account_id;bank_to;account_to;amount;k_symbol\n";
        let (rows, file) = read(&format!("{head}1;1;YZ;5;1.00;x\n2;1;YZ;5;1.005;\"a;b\"\n3;1;YZ\n"), &layout);
        let left_out = text(&rows, &layout, &file.faults);
        assert_eq!(left_out.lines().next().unwrap(), format!("bad_line;bad_column;bad_reason;{}", head.trim()));
        assert!(left_out.contains("never rounded;2;1;YZ;5;1.005;\"a;b\"\n"), "{left_out}");
        assert!(left_out.ends_with(";3;1;YZ\n"), "{left_out}");
        let (rows, corrected) = read(&left_out.replace("1.005", "1.01"), &layout);
        assert_eq!((corrected.orders.len(), corrected.faults.len()), (1, 1));
        assert_eq!(corrected.orders[0].remittance.as_ref().unwrap().as_str(), "a;b");
        // Left out once more, it has the columns once.
        let again = text(&rows, &layout, &corrected.faults);
        assert_eq!(again.matches("bad_line").count(), 1, "{again}");
    }
}
