//! Reading an institution's own records: a table, or a statement in camt.053, MT940 or BAI2.

mod attribution;
mod bai2;
mod camt;
mod cards;
pub mod columns;
mod details;
mod mt940;
mod notation;
mod table;
#[cfg(test)]
mod tests;

use super::Record;
use super::balances::Balance;
use super::claims::Claim;
use super::ledger::Side;
use super::parties::Parties;
use crate::tables::dates::DateOrder;
use crate::tables::denomination::Denomination;
use crate::tables::signatures::BankFormat;
use crate::tables::source::{self, Source, guessed_text, readings};
use crate::tables::{ROWS_MAX, too_many_rows};
use jiff::civil::Date;
use serde::Serialize;
use std::io::Read;
use std::path::PathBuf;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;

/// The longest field of an MT940 or BAI2 file, with its continuation lines.
const FIELD_BYTES_MAX: usize = 16 * 1024;
/// Among so many different currency signs, one contradicts any asset.
const SIGNS_MAX: usize = 16;
/// The reasons of so many skipped records are kept.
const SKIPPED_LISTED: usize = 1_000;

/// The books, and how to read them.
#[derive(Debug, Default)]
pub struct BooksArguments {
    /// Your own records: a CSV, xlsx, camt.053, MT940 or BAI2 file; see docs/integrate/reconciliation.md.
    pub books: PathBuf,
    /// The heading of a column that is not recognised; NAME is amount, debit, credit, direction, currency, date, reference, order,
    /// counterparty, account, text, balance, status, payment or fee. An empty HEADING means that there is no such column.
    pub column: Vec<(String, String)>,
    /// Neither read nor check the column with this heading; can be repeated.
    pub ignore_column: Vec<String>,
    /// The books have only the account's debits, or only its credits.
    pub only: Option<Side>,
    /// Sheet to read, if several sheets of a workbook have records.
    pub sheet: Option<String>,
    /// Decimal separator, where the amounts do not show it.
    pub decimal: Option<String>,
    /// Order of day and month, where the dates do not show it.
    pub date_order: Option<DateOrder>,
    /// The books show money that leaves the account as positive or as a credit, as a general ledger does.
    pub invert: bool,
    /// Leave out the records that cannot be read, and list them.
    pub skip_bad: bool,
}

/// The records that `--skip-bad` left out.
#[derive(Debug, Default, Serialize)]
pub struct Skipped {
    pub count: usize,
    /// Place and cause of the first ones.
    pub reasons: Vec<String>,
}

/// A total or a control sum that the records above it do not add up to.
#[derive(Debug, Clone, Copy)]
pub struct WrongTotal {
    pub line: u32,
    pub stated: Decimal,
    pub sum: Decimal,
}

/// The contents of the books.
#[derive(Debug, Default)]
pub struct Books {
    pub records: Vec<Record>,
    pub balances: Vec<Balance>,
    pub wrong_totals: Vec<WrongTotal>,
    pub parties: Parties,
    pub skipped: Skipped,
    pub unused_columns: Vec<String>,
    pub claims: Vec<Claim>,
    /// The lines of the records whose status says that the money came back, in ascending order.
    pub undone: Vec<u32>,
    /// The number of records that `--asset`, `--from` and `--to` left out.
    pub left_out: usize,
    /// Signs such as `$` that stand for several currencies, on records without a currency; each with its first place.
    currency_signs: Vec<(String, Denomination)>,
    /// Notes and warnings for people, each with its prefix.
    pub remarks: Vec<String>,
    /// Whether amounts say which way the money went.
    pub has_signs: bool,
    /// Whether the records have their own assets, rather than the one that they were given.
    pub has_assets: bool,
    /// Whether the first reference is known to be the end-to-end id.
    pub has_end_to_end_ids: bool,
    /// Whether the file is a bank statement, which has a section for each account.
    is_statement: bool,
    /// Whether the records' accounts are payers and their counterparties payees, whichever of them is being reconciled.
    has_roles: bool,
    is_inverted: bool,
    skips_bad: bool,
}

fn line_number(line: usize) -> u32 {
    u32::try_from(line).unwrap_or(u32::MAX)
}

fn unsupported(name: &str) -> String {
    format!("this is {name}, which is not supported: export the books as CSV, xlsx, camt.053, MT940 or BAI2")
}

impl Books {
    /// Keeps the records and balances of one asset and one period, and says how many records that leaves out.
    pub fn select(&mut self, asset: Option<AssetCode>, from: Option<Date>, to: Option<Date>) {
        let is_in_asset = |own: AssetCode| asset.is_none_or(|wanted| wanted == own);
        let is_in_period = |date: Option<Date>| {
            date.is_none_or(|date| from.is_none_or(|from| from <= date) && to.is_none_or(|to| date <= to))
        };
        self.balances.retain(|balance| is_in_asset(balance.asset) && is_in_period(balance.date));
        self.keep_records("in another currency than --asset", |record| is_in_asset(record.asset));
        self.keep_records("dated outside --from and --to", |record| is_in_period(record.date));
    }

    fn keep_records(&mut self, others: &str, is_kept: impl Fn(&Record) -> bool) {
        let Some(line) = self.records.iter().find(|record| !is_kept(record)).map(Record::line) else { return };
        let before = self.records.len();
        self.records.retain(is_kept);
        let count = before - self.records.len();
        let line = line.unwrap_or_default();
        self.left_out += count;
        self.remarks.push(format!("note:  {count} record(s) {others} are left out, the first on line {line}"));
    }

    /// Refuses the asset that records without a currency are given, if a currency sign of theirs contradicts it.
    pub fn check_currency_signs(&self, asset: AssetCode) -> Result<(), String> {
        match self.currency_signs.iter().find(|(_, found)| found.contradicts(asset.as_str())) {
            Some((place, _)) => Err(format!("{place} states another currency than {asset}")),
            None => Ok(()),
        }
    }

    fn add_currency_sign(&mut self, place: &str, sign: &Denomination) {
        if self.currency_signs.len() < SIGNS_MAX && self.currency_signs.iter().all(|(_, known)| known != sign) {
            self.currency_signs.push((place.to_owned(), sign.clone()));
        }
    }

    fn add_record(&mut self, mut record: Record) -> Result<(), String> {
        if self.records.len() >= ROWS_MAX {
            return Err(too_many_rows());
        }
        if self.is_inverted {
            record.amount = -record.amount;
        }
        self.records.push(record);
        Ok(())
    }

    fn add_balance(&mut self, balance: Balance) -> Result<(), String> {
        if self.balances.len() >= ROWS_MAX {
            return Err(too_many_rows());
        }
        self.balances.push(balance);
        Ok(())
    }

    fn add_wrong_total(&mut self, total: WrongTotal) -> Result<(), String> {
        if self.wrong_totals.len() >= ROWS_MAX {
            return Err(too_many_rows());
        }
        self.wrong_totals.push(total);
        Ok(())
    }

    /// Refuses the books because of one record, or leaves that record out.
    fn skip(&mut self, reason: String) -> Result<(), String> {
        if !self.skips_bad {
            return Err(format!("{reason} (--skip-bad leaves out such records)"));
        }
        self.skipped.count += 1;
        if self.skipped.reasons.len() < SKIPPED_LISTED {
            self.skipped.reasons.push(reason);
        }
        Ok(())
    }

    fn begin_statement(&mut self) {
        self.is_statement = true;
        self.has_signs = true;
        self.has_assets = true;
    }
}

impl BooksArguments {
    /// Reads them; a record without a currency gets `asset`.
    pub fn read(&self, asset: AssetCode) -> Result<Books, String> {
        let mut books = Books { is_inverted: self.invert, skips_bad: self.skip_bad, ..Books::default() };
        match source::read(&self.books)? {
            Source::Xml(xml) => {
                let mut start = Vec::new();
                xml.reader()?.take(4096).read_to_end(&mut start).map_err(|error| error.to_string())?;
                if let Some(BankFormat::Unsupported(name)) = BankFormat::of(&String::from_utf8_lossy(&start)) {
                    return Err(unsupported(name));
                }
                camt::read(xml.reader()?, &mut books)?;
            }
            Source::Text(bytes) => {
                let is_chinese = |text: &str| ["金额", "发生额", "借方", "收入"].iter().any(|word| text.contains(word));
                let (text, _) = guessed_text(&bytes, is_chinese)?;
                drop(bytes);
                match BankFormat::of(&text) {
                    Some(BankFormat::Mt940) => mt940::read(&text, &mut books)?,
                    Some(BankFormat::Bai2) => bai2::read(&text, &mut books)?,
                    Some(BankFormat::Unsupported(name)) => return Err(unsupported(name)),
                    None => {
                        let (headed, places) = self.find_header(|| readings(&text, None, Some('"')))?;
                        self.read_table(&headed, places, asset, &mut books)?;
                    }
                }
            }
            Source::Workbook(workbook) => {
                let (headed, places) = self.find_header(|| workbook.sheets(self.sheet.as_deref()))?;
                self.read_table(&headed, places, asset, &mut books)?;
            }
        }
        books.records.shrink_to_fit();
        Ok(books)
    }
}
