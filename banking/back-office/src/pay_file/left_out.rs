//! The file of rows that were left out: each whole, behind its line, column and reason, in the layout of the file that
//! it came from. So it can be corrected and paid with the same command.

use super::columns::Fault;
use super::input::Reading;
use crate::failure::Failure;
use crate::tables::decoding::encode;
use crate::tables::dictionary::STRUCTURED;
use crate::tables::formulas::guard;
use crate::tables::headings::SKIPPED_HEADINGS;
use crate::tables::rows::{Row, join};
use std::path::Path;

/// Writes the bad ones of a file's rows. The faults must be in the order of their lines.
pub fn write(path: &Path, reading: &Reading<'_>, encoding: &str, faults: &[Fault]) -> Result<(), Failure> {
    let written = text(reading, faults)
        .and_then(|text| std::fs::write(path, encode(&text, encoding)).map_err(|error| error.to_string()));
    written.map_err(|error| Failure::usage(format!("{}: {error}", path.display())))
}

fn text(Reading { headed, layout, numbers, .. }: &Reading<'_>, faults: &[Fault]) -> Result<String, String> {
    let delimiter = layout.delimiter().or(headed.table.delimiter()).unwrap_or(',');
    let written = |own: [&str; 3], row: &Row| {
        // A corrected file may be given again, and have such columns itself.
        let others =
            row.cells.iter().enumerate().filter(|(place, _)| !SKIPPED_HEADINGS.contains(&headed.headings.cell(*place)));
        // The remittance text of a message has its structured references too.
        let others = others.filter(|(place, _)| headed.headings.line > 0 || headed.headings.cell(*place) != STRUCTURED);
        let others = others.map(|(place, cell)| match numbers.decimal {
            Some(',') if row.is_number(place) => guard(&cell.replace('.', ",")),
            _ => guard(cell),
        });
        let cells: Vec<String> = own.into_iter().map(guard).chain(others).collect();
        join(&cells.iter().map(String::as_str).collect::<Vec<_>>(), delimiter, layout.quote())
    };
    let (mut text, mut faults) = (written(SKIPPED_HEADINGS, &headed.headings), faults.iter().peekable());
    if faults.peek().is_some() {
        headed.each_row(|row| {
            while let Some(fault) = faults.next_if(|fault| fault.line == row.line) {
                text.push_str(&written([&fault.line.to_string(), &fault.column, &fault.reason], &row));
            }
            Ok(())
        })?;
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pay_file::orders::OrderFile;
    use crate::pay_file::orders::tests::{BERKA, read_as, reading};

    /// The file of skipped rows, and what was read.
    fn read(content: &str) -> (String, OrderFile) {
        let file = read_as(content, BERKA).unwrap();
        (text(&reading(content, BERKA).unwrap(), &file.faults).unwrap(), file)
    }

    #[test]
    fn a_row_that_was_left_out_can_be_corrected_and_read_with_the_same_layout() {
        let head = "order_id;account_id;bank_to;account_to;amount;k_symbol\n";
        let (left_out, _) = read(&format!("{head}1;1;YZ;5;1.00;x\n2;1;YZ;5;1.005;\"a;b\"\n3;1;YZ\n"));
        assert_eq!(left_out.lines().next().unwrap(), format!("bad_line;bad_column;bad_reason;{}", head.trim()));
        assert!(left_out.contains("never rounded\";2;1;YZ;5;1.005;\"a;b\"\n"), "{left_out}");
        assert!(left_out.ends_with(";3;1;YZ\n"), "{left_out}");
        let (again, corrected) = read(&left_out.replace("1.005", "1.01"));
        assert_eq!((corrected.orders.len(), corrected.faults.len()), (1, 1));
        assert_eq!(corrected.orders[0].remittance.as_ref().unwrap().as_str(), "a;b");
        // Left out once more, it has the columns once.
        assert_eq!(again.matches("bad_line").count(), 1, "{again}");
        // A row with moved cells stays bad without the rows that it was compared with.
        let (moved, _) = read(&format!("{head}1;1;YZ;5;1.00;x\n2;1;YZ;5;7;6000;\n"));
        assert_eq!(read(&moved).1.faults.len(), 1, "{moved}");
        assert_eq!(read(&moved.replace(";7;6000;", ";6000;")).1.orders.len(), 1, "{moved}");
    }
}
