//! The cells of a row by their headings, and the faults of a row that need no ledger to be seen.

mod contradictions;
mod control_totals;
mod declared;

use self::control_totals::ControlTotals;
use super::inferring::is_header;
use super::input::Reading;
use super::layout::{ColumnLayout, Layout, Party};
use super::stated::Stated;
use crate::tables::dates::{DateOrder, order_of};
use crate::tables::denomination::scaled;
use crate::tables::dictionary::INVOICE_DATE;
use crate::tables::execution::{self, Execution};
use crate::tables::headings::place_among;
use crate::tables::headings::{Headed, SKIPPED_HEADINGS, Totals, place_of};
use crate::tables::numbers::{NumberFormat, currency_code};
use crate::tables::rows::Row;
use crate::tables::unused::{Titles, Unused};
use crate::tables::{HIDDEN_ROW, excerpt, has_digit};
use crate::versions::Rules;
use jiff::civil::Date;
use std::cell::OnceCell;
use syndic_iso20022::Decimal;
use syndic_iso20022::initiation::electronic_reference;

pub use crate::fault::Fault;
pub use contradictions::{Doubt, Doubts};
pub use control_totals::{CONTROL_TOTALS_DIFFER, Totalled};
pub use declared::{Checks, Paid};

/// The longest cell that can be part of an order, in bytes.
const CELL_BYTES_MAX: usize = 1_024;
/// Part of the reason for a row whose cells may have moved.
const LONGER_ROW: &str = "but other rows have";

/// Whether a cell names the account that a row gives with this bank and this text. None if that is not known.
pub type IsSameAccount<'a> = &'a dyn Fn(&str, &str, &str) -> Option<bool>;

/// A row without a fault that the file alone shows.
pub struct Accepted {
    /// With a decimal point and no separators.
    pub amount: String,
    pub doubts: Vec<Doubt>,
}

/// Where the columns are.
pub struct Columns<'a> {
    pub layout: &'a Layout,
    headed: &'a Headed<'a>,
    rules: Rules,
    numbers: NumberFormat,
    places: Vec<(&'a str, usize)>,
    stated: Stated,
    unused: Unused,
    titles: Titles,
    /// The first title that contradicts a row.
    refusal: OnceCell<Fault>,
    today: Option<Date>,
    date_order: Option<DateOrder>,
    /// The column that is headed as the invoice's date.
    invoice_date: Option<usize>,
}

impl<'a> Columns<'a> {
    pub fn find(reading: &'a Reading<'a>) -> Result<Self, Fault> {
        let (headed, layout, mut places) = (&reading.headed, &reading.layout, Vec::new());
        for (_, name) in layout.columns() {
            let place = place_of(name, &headed.headings.cells);
            places.push((name, place.map_err(|reason| Fault::on_line(0, name, reason).coded("column"))?));
        }
        let amounts = Vec::from_iter(place_of(&layout.amount.column, &headed.headings.cells).ok());
        if reading.is_proposed && headed.is_data_row(&amounts)? {
            let reason = format!(
                "no header row with an amount column was recognised (line {} has values, not headings): add a header \
                 row, or describe the columns with --layout",
                headed.headings.line
            );
            return Err(Fault::of_file("no_header", reason));
        }
        let unused = Unused::of(headed, |place| {
            places.iter().any(|(_, used)| *used == place) || layout.ignores(&headed.name(place))
        });
        let titles = if layout.ignore_titles { Vec::new() } else { headed.title_rows()? };
        let mut columns = Self {
            layout,
            headed,
            rules: reading.rules(),
            numbers: reading.numbers,
            places,
            stated: Stated::of(headed, layout)?,
            unused,
            titles: Titles::of(&titles),
            refusal: OnceCell::new(),
            today: reading.today,
            date_order: None,
            invoice_date: place_among(&headed.headings, INVOICE_DATE),
        };
        for column in [&layout.execution, &layout.execution_time].into_iter().flatten() {
            columns.place(&column.column).into_iter().for_each(|place| headed.table.keep_times(place));
        }
        columns.date_order = columns.find_date_order()?;
        Ok(columns)
    }

    /// The order of day and month that the layout gives, or else the first execution date that proves one.
    fn find_date_order(&self) -> Result<Option<DateOrder>, String> {
        if let Some(order) = &self.layout.date_order {
            return Ok(Some(if order == "mdy" { DateOrder::Mdy } else { DateOrder::Dmy }));
        }
        let (table, mut found) = (&self.headed.table, None);
        // A message has only ISO dates.
        let is_message = table.delimiter().is_none() && table.sheet().is_none();
        if let Some(ColumnLayout { column }) = self.layout.execution.as_ref().filter(|_| !is_message) {
            table.each_row(&mut |row| {
                found = if row.line > self.headed.headings.line { order_of(self.cell(&row, column)) } else { None };
                found.is_none()
            })?;
        }
        Ok(found)
    }

    /// The headings of the columns that are not read, unless the layout says to ignore them.
    pub fn unused(&self) -> Vec<String> {
        self.unused.headings()
    }

    fn place(&self, column: &str) -> Option<usize> {
        self.places.iter().find(|(name, _)| *name == column).map(|(_, place)| *place)
    }

    /// The cell without white space around it.
    pub fn cell<'r>(&self, row: &'r Row, column: &str) -> &'r str {
        self.place(column).map_or("", |place| row.cell(place))
    }

    /// A text for people: line ends and tabs within a quoted cell become blanks, and nothing else is changed.
    pub fn text(&self, row: &Row, column: Option<&ColumnLayout>) -> String {
        column.map_or("", |column| self.cell(row, &column.column)).replace(['\n', '\t'], " ")
    }

    /// The creditor's reference, and then the remittance text.
    pub fn remittance(&self, row: &Row) -> String {
        let reference = electronic_reference(&self.text(row, self.layout.creditor_reference.as_ref()));
        let text = self.text(row, self.layout.remittance.as_ref());
        if reference.is_empty() { text } else { format!("{reference} {text}").trim_end().to_owned() }
    }

    /// The bank and the account of a party, as the row or the layout has them.
    pub fn party<'r>(&self, row: &'r Row, party: &'r Party) -> [&'r str; 2] {
        [(&party.institution, &party.institution_column), (&party.account, &party.account_column)].map(
            |(fixed, column)| fixed.as_deref().unwrap_or_else(|| self.cell(row, column.as_deref().unwrap_or_default())),
        )
    }

    /// The code of a row's asset, if the layout knows where that is.
    pub fn asset<'r>(&'r self, row: &'r Row) -> Option<&'r str> {
        let amount = &self.layout.amount;
        amount.asset.as_deref().or_else(|| Some(currency_code(self.cell(row, amount.asset_column.as_deref()?))))
    }

    /// A row's amount with a decimal point and no separators.
    pub fn amount(&self, row: &Row) -> Result<String, Fault> {
        let column = &self.layout.amount.column;
        let format = if self.place(column).is_some_and(|place| row.is_number(place)) {
            NumberFormat::PLAIN
        } else {
            self.numbers
        };
        let asset = self.asset(row).filter(|asset| !asset.is_empty());
        let plain = format
            .plain(self.cell(row, column), asset)
            .map_err(|reason| Fault::at(row, column, reason).coded("amount"))?;
        Ok(if self.stated.power == 0 { plain } else { scaled(&plain, self.stated.power) })
    }

    /// When a row is to be executed, if it says so.
    pub fn execution(&self, row: &Row) -> Result<Option<Execution>, Fault> {
        let columns = [&self.layout.execution, &self.layout.execution_time]
            .map(|column| column.as_ref().map(|own| own.column.as_str()));
        let Some(column) = columns.into_iter().flatten().next() else { return Ok(None) };
        let [date, time] = columns.map(|column| column.map_or("", |column| self.cell(row, column)));
        // A column of times may repeat the date.
        let text = if time.starts_with(date) { time.to_owned() } else { format!("{date} {time}") };
        execution::read(text.trim(), self.date_order).map_err(|reason| Fault::at(row, column, reason).coded("date"))
    }

    /// Gives each row that is meant as an order, accepted or with what is wrong with its shape or its cells. Total rows
    /// and the totals in titles are checked as control totals.
    pub fn each_order(
        &self,
        is_same: IsSameAccount<'_>,
        mut each: impl FnMut(&Row, Result<Accepted, Fault>),
    ) -> Result<Totalled, Fault> {
        let Layout { payer, payee, amount, .. } = self.layout;
        let accounts = [&payer.account_column, &payee.account_column]
            .into_iter()
            .filter_map(|column| self.place(column.as_deref()?));
        let accounts: Vec<usize> = accounts.collect();
        let amounts: Vec<usize> = [Some(&amount.column), amount.asset_column.as_ref()]
            .into_iter()
            .filter_map(|name| self.place(name?))
            .collect();
        self.check_titles(&amounts, &accounts)?;
        let uniform = self.uniform_columns(is_same, |row| Totals::is_total(row, &amounts, &accounts))?;
        let mut shortest = None;
        let titles = if self.layout.ignore_titles { Vec::new() } else { self.headed.title_rows()? };
        let mut control = ControlTotals::of(&titles, self.stated.power);
        let (mut totals, hidden) = (Totals::default(), self.headed.table.hidden_lines()?);
        self.headed.try_each_row(|row| -> Result<(), Fault> {
            let plain = self.amount(&row);
            let value = plain.as_ref().ok().and_then(|plain| plain.parse::<Decimal>().ok());
            if Totals::is_total(&row, &amounts, &accounts) {
                if self.may_pay_total(&row, &accounts) {
                    let reason = "the row may be a total or a payment: delete it if it is a total, or write the \
                                  payee's full name";
                    return Err(Fault::at(&row, "", reason).coded("total_or_payment"));
                }
                match value {
                    Some(total) => {
                        return totals
                            .check(row.line, total)
                            .map_err(|reason| Fault::at(&row, "", reason).coded("total"));
                    }
                    None if self.cell(&row, &amount.column).is_empty() => return Ok(()),
                    None => {}
                }
            }
            if hidden.binary_search(&row.line).is_ok() {
                // A total may or may not include it.
                totals.add(None);
                control.add("", None);
                each(&row, Err(Fault::at(&row, "", HIDDEN_ROW).coded("hidden")));
                return Ok(());
            }
            totals.add(value);
            control.add(self.asset(&row).unwrap_or_default(), value);
            let mut most = self.headed.headings.cells.len();
            if row.cells.len() > most && !self.was_skipped_as_longer(&row) {
                if shortest.is_none() {
                    shortest = self.shortest_row(&amounts, &accounts)?;
                }
                most = most.max(shortest.unwrap_or_default());
            }
            let shape = self.check_split(&row).and_then(|()| self.check_shape(&row, most));
            let plain = shape.and_then(|()| self.check_cells(&row)).and(plain);
            each(&row, plain.and_then(|plain| self.check_unused(&row, plain, &uniform, is_same)));
            Ok(())
        })?;
        // Only now, so that the caller has seen every alias that may resolve the contradiction.
        if let Some(refusal) = self.refusal.get() {
            return Err(refusal.clone());
        }
        let in_title = control.check(self.rules, || self.other_sums(&amounts, &accounts))?;
        Ok(Totalled { confirmed: totals.confirmed.or(in_title.confirmed), ..in_title })
    }

    /// The sum of each column that has numbers, except the amounts and the ids.
    fn other_sums(&self, amounts: &[usize], accounts: &[usize]) -> Result<Vec<Decimal>, String> {
        let (mut sums, ids) = (vec![None::<Decimal>; self.headed.width()], self.id_place());
        self.headed.each_row(|row| {
            if Totals::is_total(&row, amounts, accounts) {
                return Ok(());
            }
            for (place, sum) in sums.iter_mut().enumerate() {
                if amounts.contains(&place) || ids == Some(place) {
                    continue;
                }
                let format = if row.is_number(place) { NumberFormat::PLAIN } else { self.numbers };
                let plain = format.plain(row.cell(place), None).ok();
                if let Some(number) = plain.and_then(|plain| plain.parse::<Decimal>().ok()) {
                    *sum = Some(sum.unwrap_or_default() + number);
                }
            }
            Ok(())
        })?;
        Ok(sums.into_iter().flatten().collect())
    }

    fn id_place(&self) -> Option<usize> {
        self.place(&self.layout.order.as_ref().or(self.layout.end_to_end_id.as_ref())?.column)
    }

    /// Whether a row has an id, accounts and a currency in their columns, as opposed to labels or nothing.
    fn has_order_cells(&self, row: &Row, accounts: &[usize]) -> bool {
        let is_label = |cell: &str| cell.contains([':', '：']);
        let is_account = |cell: &str| {
            let is_prose = cell.contains(' ') && cell.contains(char::is_lowercase);
            has_digit(cell) && !is_label(cell) && !is_prose
        };
        let id = self.id_place().map(|place| row.cell(place));
        id.is_none_or(|id| !id.is_empty() && !is_label(id))
            && (!accounts.is_empty() || id.is_some_and(has_digit))
            && accounts.iter().all(|place| is_account(row.cell(*place)))
            && self.asset(row).is_none_or(|asset| !asset.is_empty())
    }

    /// Whether a total row is also a complete order. A payee may be named Total, and AutoSum also adds up ids and accounts.
    fn may_pay_total(&self, row: &Row, accounts: &[usize]) -> bool {
        !accounts.is_empty() && self.id_place().is_some_and(|place| place > 0) && self.has_order_cells(row, accounts)
    }

    /// Rows above the header are not paid, so none may be a payment or the header of another table of payments.
    fn check_titles(&self, amounts: &[usize], accounts: &[usize]) -> Result<(), Fault> {
        let (titles, headings) = (self.headed.title_rows()?, &self.headed.headings);
        let amount = &self.layout.amount.column;
        let required: Vec<usize> = accounts.iter().copied().chain(self.place(amount)).chain(self.id_place()).collect();
        let last_with_digits = titles.iter().rfind(|row| row.cells.iter().any(|cell| has_digit(cell)));
        for row in &titles {
            let has_amount =
                self.amount(row).is_ok() || NumberFormat::default().plain(self.cell(row, amount), None).is_ok();
            let is_total = Totals::is_total(row, amounts, accounts) && !self.may_pay_total(row, accounts);
            let is_payment = has_amount && !is_total && self.has_order_cells(row, accounts);
            let repeats_headings =
                required.len() > 1 && required.iter().all(|place| place_of(headings.cell(*place), &row.cells).is_ok());
            let has_rows = last_with_digits.is_some_and(|last| last.line > row.line);
            if is_payment || (has_rows && (repeats_headings || is_header(row))) {
                let reason = format!(
                    "the row seems to belong to payments above the header on line {}: put all payments \
                     under one header, or delete the row if it is a title",
                    headings.line
                );
                return Err(Fault::at(row, "", reason).coded("above_header"));
            }
        }
        Ok(())
    }

    /// A file of skipped rows lacks the shorter rows, so only the reason shows that a row's cells may have moved.
    fn was_skipped_as_longer(&self, row: &Row) -> bool {
        let mut cells = self.headed.headings.cells.iter().zip(&row.cells);
        cells.any(|(heading, cell)| SKIPPED_HEADINGS.contains(&heading.as_str()) && cell.contains(LONGER_ROW))
    }

    /// The number of cells in the shortest complete order. Some programs end every row with a delimiter.
    fn shortest_row(&self, amounts: &[usize], accounts: &[usize]) -> Result<Option<usize>, String> {
        let (width, mut shortest) = (self.headed.width(), None::<usize>);
        self.headed.each_row(|row| {
            let count = row.cells.len();
            if count >= width
                && shortest.is_none_or(|least| count < least)
                && !Totals::is_total(&row, amounts, accounts)
            {
                shortest = Some(count);
            }
            Ok(())
        })?;
        Ok(shortest.or(Some(width)))
    }

    /// An unquoted comma splits `1,250.50` in two. The row then looks valid if its last cell was empty.
    fn check_split(&self, row: &Row) -> Result<(), Fault> {
        let (column, headings) = (&self.layout.amount.column, &self.headed.headings);
        let Some(place) = self.place(column).filter(|_| self.headed.table.delimiter() == Some(',')) else {
            return Ok(());
        };
        let after = place.saturating_add(1);
        let has_spare_cell = row.cells.len() > headings.cells.len() || headings.cell(after).is_empty();
        if has_spare_cell && is_split(row.cell(place), row.cell(after)) {
            let whole = excerpt(&format!("{},{}", row.cell(place), row.cell(after)));
            let reason = format!(
                "a comma seems to split the amount {whole:?} in two: put the amount in quotation marks, or write it \
                 with a decimal point and two decimals"
            );
            return Err(Fault::at(row, column, reason).coded("split"));
        }
        Ok(())
    }

    /// Refuses a row with a cell that is far too long, or in another currency than the table states.
    fn check_cells(&self, row: &Row) -> Result<(), Fault> {
        if let Some((column, cell)) = self
            .places
            .iter()
            .map(|(column, place)| (column, row.cell(*place)))
            .find(|(_, cell)| cell.len() > CELL_BYTES_MAX)
        {
            let reason =
                format!("{:?} has {} bytes, more than the limit of {CELL_BYTES_MAX}", excerpt(cell), cell.len());
            return Err(Fault::at(row, column, reason).coded("text"));
        }
        let asset = self.asset(row).unwrap_or_default();
        if let Some(reason) = self.stated.contradiction_above(asset) {
            return Err(Fault::at(row, self.layout.amount.asset_column.as_deref().unwrap_or_default(), reason)
                .coded("currency"));
        }
        Ok(())
    }

    /// `most` is the number of cells that a row may have, empty ones included.
    fn check_shape(&self, row: &Row, most: usize) -> Result<(), Fault> {
        let (headings, width) = (&self.headed.headings.cells, self.headed.width());
        let has_more = row.cells.iter().skip(headings.len()).any(|cell| !cell.trim().is_empty());
        if row.cells.len() < width || has_more {
            return Err(Fault::at(
                row,
                "",
                format!("the row has {} cells, but the header has {width}", row.cells.len()),
            )
            .coded("shape"));
        }
        if row.cells.len() > most {
            let reason = format!(
                "the row has {} cells, {LONGER_ROW} {most}: put a cell that contains the delimiter in \
                 quotation marks, or remove the extra delimiter",
                row.cells.len()
            );
            return Err(Fault::at(row, "", reason).coded("shape"));
        }
        for (cell, heading) in row.cells.iter().zip(headings).filter(|(cell, _)| cell.contains(['\0', '\n'])) {
            if let Some(place) = cell.chars().position(|character| character == '\0') {
                return Err(Fault::at(row, heading, format!("character {} is a NUL byte", place.saturating_add(1)))
                    .coded("text"));
            }
            if self.holds_rows(cell) {
                let last = row.line.saturating_add(cell.matches('\n').count());
                let reason =
                    format!("a quotation mark joins lines {} to {last}, which look like separate rows", row.line);
                return Err(Fault::at(row, heading, reason).coded("joined"));
            }
        }
        Ok(())
    }

    /// Whether a quoted cell has as many delimiters as the rows that a stray quotation mark would have swallowed.
    fn holds_rows(&self, cell: &str) -> bool {
        let further_rows = cell.lines().filter(|line| !line.trim().is_empty()).count().saturating_sub(1);
        let delimiters = further_rows.saturating_mul(self.headed.width().saturating_sub(1));
        further_rows > 0 && self.headed.table.delimiter().is_some_and(|sign| cell.matches(sign).count() >= delimiters)
    }
}

/// Whether two cells look like the parts of one amount, before and after a comma.
fn is_split(amount: &str, next: &str) -> bool {
    let is_digits =
        |text: &str, most: usize| (1..=most).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_complete = amount.contains(',')
        || !amount.ends_with(|last: char| last.is_ascii_digit())
        || amount.rsplit_once('.').is_some_and(|(_, decimals)| is_digits(decimals, 2));
    let number = next.trim_end_matches(|last: char| !last.is_ascii_digit());
    let currency = next.strip_prefix(number).unwrap_or_default().trim();
    let (group, decimals) = number.split_once('.').unwrap_or((number, "0"));
    !is_complete && is_digits(group, 3) && is_digits(decimals, usize::MAX) && currency.chars().count() <= 3
}

/// The order id of a payment whose reference the same file has for another payee too. It depends on neither the order of the rows
/// nor the amount, and never changes between releases.
pub fn shared_id(reference: &str, payee: &str) -> String {
    let start: String = reference.chars().filter(char::is_ascii).take(18).collect();
    format!("{start}/{:.16}", blake3::hash(format!("{payee} {reference}").as_bytes()).to_hex().as_str())
}
