//! Recognising the columns of a table by the headings that banks, wallets and accounting programs use.

use super::BooksArguments;
use crate::tables::dates;
use crate::tables::dictionary::{
    self, AMOUNT, BALANCE, BOOKED_ID, BOOKED_TEXT, BOOKING_DATE, COUNTERPARTY, CREDIT, CURRENCY, DEBIT, DIRECTION,
    END_TO_END, ENTRY_ID, INVOICE, ORDER, OTHER_BOOKED_AMOUNT, OTHER_BOOKED_CURRENCY, OTHER_BOOKED_DIRECTION,
    OTHER_BOOKED_REFERENCE, OTHER_BOOKED_TEXT, OWN_ACCOUNT, PAYEE, PAYER, REMITTANCE, STATUS,
};
use crate::tables::headings::{Headed, best, folded, has_values, is_among};
use crate::tables::numbers::NumberFormat;
use crate::tables::rows::Row;
use crate::tables::{Table, excerpt};

/// The names of the columns in `--column`.
const NAMES: &str =
    "amount debit credit direction currency date reference order counterparty account text balance status payment fee";

/// The first so many columns tell a table of records from a summary, and each outweighs all the others.
const MAIN_COLUMNS: usize = 9;
const MAIN_WEIGHT: usize = 8;

/// A bracket with one of these words belongs to the heading, as in `记账金额(收入)`.
const SIDES: [&str; 6] = ["debit", "credit", "收入", "支出", "借方", "贷方"];

/// The place of each column that a table has.
#[derive(Debug, Clone, Copy)]
pub(super) struct Places {
    pub(super) amount: Option<usize>,
    pub(super) debit: Option<usize>,
    pub(super) credit: Option<usize>,
    pub(super) direction: Option<usize>,
    pub(super) currency: Option<usize>,
    pub(super) date: Option<usize>,
    pub(super) reference: Option<usize>,
    pub(super) order: Option<usize>,
    pub(super) counterparty: Option<usize>,
    pub(super) account: Option<usize>,
    pub(super) text: Option<usize>,
    pub(super) balance: Option<usize>,
    pub(super) status: Option<usize>,
    pub(super) payment: Option<usize>,
    pub(super) fee: Option<usize>,
}

impl Places {
    /// All of them, in the order of [`NAMES`].
    fn all(&self) -> impl Iterator<Item = Option<usize>> {
        let money = [self.amount, self.debit, self.credit, self.direction, self.currency];
        let keys = [self.date, self.reference, self.order, self.counterparty, self.account];
        [money, keys, [self.text, self.balance, self.status, self.payment, self.fee]].into_iter().flatten()
    }

    pub(super) fn uses(&self, place: usize) -> bool {
        self.all().any(|own| own == Some(place))
    }

    /// Whether the account is the payer and the counterparty the payee, whichever of them is being reconciled.
    pub(super) fn has_roles(&self, headings: &Row) -> bool {
        let is = |place: usize, role: &str, names: &str| {
            folded(headings.cell(place)).starts_with(role) || is_among(headings.cell(place), names)
        };
        self.counterparty.is_some_and(|place| is(place, "payee", PAYEE))
            && self.account.is_none_or(|place| is(place, "payer", PAYER))
    }

    /// The weight of the known columns; none without one for amounts.
    fn score(&self) -> usize {
        let found = self.all().enumerate().filter(|(_, place)| place.is_some());
        let weights = found.map(|(index, _)| if index < MAIN_COLUMNS { MAIN_WEIGHT } else { 1 });
        if self.amounts().is_empty() { 0 } else { weights.sum() }
    }

    /// The amount column, or else the debit and credit columns.
    pub(super) fn amounts(&self) -> Vec<usize> {
        let places = if self.amount.is_some() { [self.amount, None] } else { [self.debit, self.credit] };
        places.into_iter().flatten().collect()
    }

    /// The columns with their headings, for people.
    pub(super) fn describe(&self, headings: &Row) -> String {
        let used = NAMES.split(' ').zip(self.all());
        let named = used.filter_map(|(name, place)| Some(format!("{name}={}", excerpt(headings.cell(place?)))));
        named.collect::<Vec<_>>().join(", ")
    }
}

pub fn named_column(text: &str) -> Result<(String, String), &'static str> {
    let parts = text.split_once('=').filter(|(name, _)| NAMES.split(' ').any(|known| known == *name));
    parts
        .map(|(name, heading)| (name.to_owned(), heading.to_owned()))
        .ok_or("expected a column's name, `=` and its heading, such as reference=Doc")
}

/// The headings that a row of data implies. Many North American banks export a date, a text and then an amount, or a debit,
/// a credit and a balance, without a header row.
fn implied_headings(row: &Row) -> Option<&'static [&'static str]> {
    let is_number = |place: usize| NumberFormat::default().plain(row.cell(place), None).is_ok();
    let is_date = [dates::DateOrder::Dmy, dates::DateOrder::Mdy]
        .into_iter()
        .any(|order| dates::read(row.cell(0), Some(order)).is_ok());
    let has_one_side = (is_number(2) && row.cell(3).is_empty()) || (row.cell(2).is_empty() && is_number(3));
    match row.cells.len() {
        _ if !is_date || is_number(1) => None,
        3 if is_number(2) => Some(&["date", "text", "amount"]),
        4 if has_one_side => Some(&["date", "text", "debit", "credit"]),
        5 if has_one_side && is_number(4) => Some(&["date", "text", "debit", "credit", "balance"]),
        _ => None,
    }
}

impl BooksArguments {
    /// The heading that `--column` gives for a name.
    pub(super) fn named(&self, name: &str) -> Option<&str> {
        self.column.iter().find(|(given, _)| given == name).map(|(_, heading)| heading.as_str())
    }

    pub(super) fn ignores(&self, heading: &str) -> bool {
        self.ignore_column.iter().any(|ignored| ignored.trim().eq_ignore_ascii_case(heading))
    }

    fn places(&self, row: &Row) -> Places {
        let mut plain = row.clone();
        for cell in &mut plain.cells {
            // A column that the user has assigned has no second meaning.
            if self.ignores(cell.trim()) || self.column.iter().any(|(_, heading)| cell.trim() == heading) {
                cell.clear();
            }
            let side = cell.split_once(['(', '（']).map(|(name, rest)| (folded(name), folded(rest)));
            if let Some((name, side)) = side.filter(|(name, side)| SIDES.contains(&side.as_str()) && name != side) {
                *cell = name + &side;
            }
        }
        let find = |name: &str, lists: &[&str]| match self.named(name) {
            Some(heading) => row.cells.iter().position(|cell| !heading.is_empty() && cell.trim() == heading),
            None => dictionary::place(&plain, lists),
        };
        let debit = find("debit", &[DEBIT]);
        let credit = find("credit", &[CREDIT]);
        // Beside debits and credits, a column such as `Total` is not the amount.
        let is_amount = |place: &usize| {
            debit.and(credit).is_none() || !is_among(plain.cell(*place), "total gross net salary amt 工资 人民币金额")
        };
        // Without a payee's column, one such as `From` has the account in some rows and the counterparty in others.
        let is_account = |place: &usize| {
            !is_among(plain.cell(*place), PAYER)
                || folded(plain.cell(*place)).starts_with("payer")
                || dictionary::place(&plain, &[PAYEE]).is_some()
        };
        Places {
            amount: find("amount", &[AMOUNT])
                .filter(is_amount)
                .or_else(|| find("amount", &[OTHER_BOOKED_AMOUNT]).filter(|_| debit.or(credit).is_none())),
            debit,
            credit,
            direction: find("direction", &[DIRECTION, OTHER_BOOKED_DIRECTION]),
            currency: find("currency", &[CURRENCY, OTHER_BOOKED_CURRENCY]),
            date: find("date", &[BOOKING_DATE]),
            reference: find("reference", &[END_TO_END, OTHER_BOOKED_REFERENCE]),
            order: find("order", &[BOOKED_ID, ORDER, INVOICE]),
            counterparty: find("counterparty", &[COUNTERPARTY, PAYEE, "payee"]),
            account: find("account", &[OWN_ACCOUNT, PAYER]).filter(is_account),
            text: find("text", &[BOOKED_TEXT, REMITTANCE, OTHER_BOOKED_TEXT]),
            balance: find("balance", &[BALANCE]),
            status: find("status", &[STATUS]),
            payment: find("payment", &[ENTRY_ID]),
            // Only the user knows whether fees were booked with their payments.
            fee: find("fee", &[]),
        }
    }

    /// Finds the table and its columns. The header row of a table that has none is on line 0.
    pub(super) fn find_header<'a>(
        &self,
        tables: impl Fn() -> Result<Vec<Box<dyn Table + 'a>>, String>,
    ) -> Result<(Headed<'a>, Places), String> {
        let score = |row: &Row| {
            // A summary of a period also has debits and credits, but gives way to any table of entries.
            let places = self.places(row);
            let is_summary = places.date.is_none() && dictionary::place(row, &["openingbalance"]).is_some();
            if is_summary { places.score().min(1) } else { places.score() }
        };
        let mut headed = best(tables()?, 2 * MAIN_WEIGHT, score)?;
        let is_data = headed.is_data_row(&self.places(&headed.headings).amounts())?;
        if is_data {
            headed = best(tables()?, 2 * MAIN_WEIGHT, |row| if has_values(row) { 0 } else { score(row) })?;
        }
        let listed = |row: &Row| Vec::from_iter(row.cells.iter().take(40).map(|cell| excerpt(cell.trim()))).join(", ");
        let is_missing = |heading: &String| headed.headings.cells.iter().all(|cell| cell.trim() != heading);
        if let Some((_, heading)) = self.column.iter().find(|(_, heading)| !heading.is_empty() && is_missing(heading)) {
            return Err(format!("there is no column {heading:?}; the file has {}", listed(&headed.headings)));
        }
        let places = self.places(&headed.headings);
        if places.score() > 0 && !(is_data && has_values(&headed.headings)) {
            return Ok((headed, places));
        }
        let mut bare = best(tables()?, 1, |row| usize::from(implied_headings(row).is_some()))?;
        let Some(headings) = implied_headings(&bare.headings).filter(|_| bare.titles == 0) else {
            let width = |row: &Row| row.cells.iter().filter(|cell| !cell.trim().is_empty()).count();
            let widest = best(tables()?, usize::MAX, width)?.headings;
            return Err(if has_values(&widest) {
                format!(
                    "no header row was recognised (line {} has {}): add one that names the columns, such as Date, \
                     Reference and Amount, or name the amounts with --column amount=HEADING",
                    widest.line,
                    listed(&widest)
                )
            } else {
                format!(
                    "no amount column was recognised among {}: name it with --column amount=HEADING",
                    listed(&widest)
                )
            });
        };
        bare.headings.line = 0;
        bare.headings.cells = headings.iter().map(ToString::to_string).collect();
        let places = self.places(&bare.headings);
        Ok((bare, places))
    }
}
