//! Proposing a layout from the headings of a file. A proposal is shown and saved, and never paid by.

use super::fault::Fault;
use super::layout::{AmountLayout, ColumnLayout, LAYOUT_VERSION, Layout, Party};
use super::stated::stated_for;
use crate::tables::denomination::{Unit, unit_text};
use crate::tables::dictionary::*;
use crate::tables::headings::{Headed, is_among, place_among, place_of};
use crate::tables::numbers::NumberFormat;
use crate::tables::rows::Row;
use crate::tables::unused::{Rank, has_sales_tax};

/// The longest end-to-end id that every protocol takes.
const REFERENCE_BYTES_MAX: usize = 35;

/// The headings that a layout neither uses nor ignores, in their places.
fn left_open(layout: &Layout, headings: &Row) -> Row {
    let cells =
        headings.cells.iter().map(|heading| if layout.leaves_open(heading) { heading.clone() } else { String::new() });
    Row { line: headings.line, cells: cells.collect(), numbers: 0 }
}

/// Makes an order id that is an invoice reference the end-to-end id too, by which the node recognises a repeat in another run.
pub(crate) fn add_reference(layout: &mut Layout) {
    let reference =
        layout.order.clone().filter(|order| is_among(&order.column, INVOICE) || is_among(&order.column, END_TO_END));
    layout.end_to_end_id = layout.end_to_end_id.take().or(reference);
}

/// Adds the columns that any layout reads if a file has them, so that a layout made for an earlier file overlooks none.
pub(crate) fn add_optional_columns(layout: &mut Layout, headings: &Row) {
    let open = left_open(layout, headings);
    let column =
        |names: &str| place_among(&open, names).map(|place| ColumnLayout { column: open.cell(place).to_owned() });
    let is_unique =
        |found: &ColumnLayout| open.cells.iter().filter(|heading| heading.trim() == found.column).count() == 1;
    let names = if layout.mandate.is_some() { DEBTOR_NAME } else { PAYEE_NAME };
    layout.payee_name = layout.payee_name.take().or_else(|| column(names).filter(is_unique));
    layout.creditor_reference = layout.creditor_reference.take().or_else(|| column(CREDITOR_REFERENCE));
    layout.execution = layout.execution.take().or_else(|| column(EXECUTION));
    layout.execution_time = layout.execution_time.take().or_else(|| column(EXECUTION_TIME));
}

/// How many headings of a row are known; none unless one is that of an amount.
pub(crate) fn score(row: &Row) -> usize {
    let all = [
        CURRENCY,
        ORDER,
        INVOICE,
        ROW_NUMBER,
        END_TO_END,
        REMITTANCE,
        MANDATE,
        PAYER,
        PAYER_BANK,
        PAYEE,
        PAYEE_OR_NAME,
        PAYEE_BANK,
        ACCOUNT,
        BANK,
    ];
    place_among(row, AMOUNT).map_or(0, |_| 1 + all.iter().filter(|names| place_among(row, names).is_some()).count())
}

/// Whether a row has the headings of an amount, an id and a payee's account.
pub(crate) fn is_header(row: &Row) -> bool {
    let has = |lists: &[&str]| lists.iter().any(|names| place_among(row, names).is_some());
    has(&[AMOUNT]) && has(&[ORDER, END_TO_END, INVOICE, ROW_NUMBER]) && has(&[PAYEE, PAYEE_OR_NAME, ACCOUNT])
}

/// Whether a text has Chinese headings of a payment file.
pub(crate) fn is_chinese(text: &str) -> bool {
    text.lines().take(50).any(|line| AMOUNT.split_whitespace().any(|name| !name.is_ascii() && line.contains(name)))
}

/// The column of the amounts: a net salary rather than a gross one.
fn amounts_in(row: &Row) -> Option<usize> {
    let rank = |place: usize| Rank::of(row.cell(place), has_sales_tax(row));
    let known = place_among(row, AMOUNT);
    let payable = || (0..row.cells.len()).find(|place| rank(*place) == Rank::Payable);
    known.filter(|place| !is_among(row.cell(*place), "salary total gross 工资")).or_else(payable).or(known)
}

/// The layout that a table seems to have, and the format that its amounts prove. It may lack what no column gives.
/// `base` says what to ignore, and `amount` is the heading of the amounts if the user chose it.
pub(crate) fn layout_of(
    headed: &Headed<'_>,
    base: Layout,
    amount: Option<&str>,
) -> Result<(Layout, NumberFormat), Fault> {
    let row = &left_open(&base, &headed.headings);
    let chosen = amount.map(|heading| place_of(heading, &row.cells)).transpose()?;
    let Some(amounts) = chosen.or_else(|| amounts_in(row).filter(|_| score(&headed.headings) >= 2)) else {
        let reason = format!(
            "no header row with an amount column was recognised (line {} has {}): describe the columns with --layout",
            row.line,
            row.cells.join(", ").chars().take(200).collect::<String>()
        );
        return Err(Fault::of_file("no_header", reason));
    };
    let heading = |names: &str| place_among(row, names).map(|place| row.cell(place).to_owned());
    let column = |heading: Option<String>| heading.map(|column| ColumnLayout { column });
    let party = |account_column, institution_column| Party { account_column, institution_column, ..Party::default() };
    let (mut payer, mut payee) =
        (party(heading(PAYER), heading(PAYER_BANK)), party(heading(PAYEE), heading(PAYEE_BANK)));
    let is_payer = payer.account_column.is_none() && (heading(MANDATE).is_some() || payee.account_column.is_some());
    let other = if is_payer { &mut payer } else { &mut payee };
    other.account_column = other.account_column.take().or_else(|| heading(ACCOUNT));
    payee.account_column = payee.account_column.or_else(|| heading(PAYEE_OR_NAME));
    let other = if heading(MANDATE).is_some() { &mut payer } else { &mut payee };
    other.institution_column = other.institution_column.take().or_else(|| heading(BANK));
    let mut numbers = NumberFormat::default();
    let mut invoices = place_among(row, INVOICE).filter(|place| place_of(row.cell(*place), &row.cells).is_ok());
    headed.each_row(|data| {
        // A list of invoices does not fit an end-to-end id.
        invoices = invoices.filter(|place| data.cell(*place).len() <= REFERENCE_BYTES_MAX);
        if !data.is_number(amounts) {
            numbers.learn(data.cell(amounts));
        }
        Ok(())
    })?;
    let stated = stated_for(headed, row.cell(amounts))?;
    let in_heading = stated.iter().find_map(|(_, found)| found.code()).map(str::to_owned);
    let unit = stated
        .iter()
        .find_map(|(_, found)| if let Some(Unit::Power(power)) = found.unit { Some(unit_text(power)) } else { None });
    let mut layout = Layout {
        version: Some(LAYOUT_VERSION),
        delimiter: headed.table.delimiter().map(String::from),
        sheet: headed.table.sheet().map(str::to_owned),
        decimal: numbers.decimal.map(String::from),
        thousands: numbers.thousands.map(String::from),
        payer,
        payee,
        amount: AmountLayout {
            column: row.cell(amounts).to_owned(),
            asset: in_heading.filter(|_| heading(CURRENCY).is_none()),
            asset_column: heading(CURRENCY),
            unit,
        },
        order: column([PREFERRED_ID, ORDER, END_TO_END, INVOICE].into_iter().find_map(heading)),
        remittance: column(heading(REMITTANCE)),
        end_to_end_id: column(heading(END_TO_END).or_else(|| invoices.map(|place| row.cell(place).to_owned()))),
        mandate: column(heading(MANDATE)),
        ..base
    };
    add_reference(&mut layout);
    add_optional_columns(&mut layout, row);
    Ok((layout, numbers))
}

#[cfg(test)]
mod tests;
