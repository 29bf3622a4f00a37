//! Reading BAI2 cash management files: groups (02) of accounts (03) with their transactions (16) and control totals (49, 98, 99).

use super::details::{Details, short_date};
use super::{Books, FIELD_BYTES_MAX, WrongTotal, line_number};
use crate::reconcile::balances::{Balance, Moment};
use crate::reconcile::parties::Party;
use crate::reconcile::{Origin, Record};
use crate::statement::bai2::implied_decimals;
use crate::tables::excerpt;
use jiff::civil::Date;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;

/// A line with so many characters was wrapped, perhaps inside a word.
const LINE_CHARACTERS: usize = 80;
/// The most digits of an amount.
const DIGITS_MAX: usize = 22;

/// The fields of a record that are still to be read.
struct Fields<'a>(&'a str);

impl<'a> Fields<'a> {
    fn field(&mut self) -> &'a str {
        let (field, rest) = self.0.split_once(',').unwrap_or((self.0, ""));
        self.0 = rest;
        field.trim().trim_end_matches('/')
    }

    fn pass(&mut self, count: usize) {
        self.0 = self.0.splitn(count + 1, ',').nth(count).unwrap_or_default();
    }

    /// An amount without its implied decimal point; none if the field is empty.
    fn units(&mut self) -> Result<Option<i128>, String> {
        let text = self.field();
        if text.is_empty() {
            return Ok(None);
        }
        let units = text.parse().ok().filter(|_| text.trim_start_matches(['+', '-', '0']).len() <= DIGITS_MAX);
        units.map(Some).ok_or_else(|| {
            format!("invalid amount {:?}: expected at most {DIGITS_MAX} digits without a decimal point", excerpt(text))
        })
    }

    /// Passes the funds type and the availability fields that follow it, and gives the value date if there is one.
    fn funds(&mut self) -> Option<Date> {
        match self.field() {
            "V" => {
                let date = short_date(self.field()).ok();
                self.pass(1);
                return date;
            }
            "S" => self.pass(3),
            "D" => {
                let count: u16 = self.field().parse().unwrap_or_default();
                self.pass(2 * usize::from(count));
            }
            _ => {}
        }
        None
    }
}

/// A record with its continuation records (88).
struct Logical {
    line: usize,
    code: u8,
    fields: String,
    /// Whether its last line is as long as a line can be.
    is_wrapped: bool,
}

/// Whether the free text of a transaction has begun within these fields.
fn has_text(transaction: &str) -> bool {
    let mut fields = Fields(transaction);
    fields.pass(2);
    fields.funds();
    fields.pass(2);
    !["", "/"].contains(&fields.0)
}

impl Logical {
    fn continue_with(&mut self, more: &str) {
        if more.is_empty() {
            return;
        }
        let is_transaction = self.code == 16;
        if is_transaction && has_text(&self.fields) {
            // A text with codes is wrapped anywhere.
            if !self.is_wrapped && !self.fields.contains(",/") {
                self.fields.push(' ');
            }
        } else if self.fields.ends_with('/') {
            self.fields.pop();
            // The delimiter that ends a line also ends its last field, unless the text was due next.
            if !is_transaction || !has_text(&format!("{}x", self.fields)) {
                self.fields.push(',');
            }
        } else if !self.fields.ends_with(',') {
            self.fields.push(',');
        }
        self.fields.push_str(more);
    }
}

/// The account that is being read.
struct Section {
    line: usize,
    account: Option<Party>,
    asset: AssetCode,
    /// The sum of its amounts, for the control total; none once a record was skipped.
    sum: Option<i128>,
    credits: Summary,
    debits: Summary,
}

/// An account's total credits (type 100) or total debits (type 400), and its transactions of that side.
#[derive(Default)]
struct Summary {
    stated_units: Option<i128>,
    stated_count: Option<i128>,
    units: i128,
    count: i128,
}

/// The control totals and the number of the accounts of a group, or of the groups of the file.
#[derive(Default)]
struct Control {
    units: i128,
    count: i128,
}

/// Notes a figure that differs from the sum of its parts.
fn check(books: &mut Books, line: usize, stated: Option<i128>, sum: i128, decimals: u8) -> Result<(), String> {
    let Some(stated) = stated.filter(|stated| *stated != sum) else { return Ok(()) };
    let [stated, sum] = [stated, sum].map(|units| Decimal::of_units(units, decimals));
    books.add_wrong_total(WrongTotal { line: line_number(line), stated, sum })
}

impl Control {
    fn add(&mut self, units: i128) {
        (self.units, self.count) = (self.units.saturating_add(units), self.count + 1);
    }

    /// Checks a trailer, and gives its control total.
    fn close(self, record: &Logical, decimals: u8, books: &mut Books) -> Result<i128, String> {
        let mut fields = Fields(&record.fields);
        let stated = fields.units()?;
        check(books, record.line, stated, self.units, decimals)?;
        check(books, record.line, fields.units()?, self.count, 0)?;
        Ok(stated.unwrap_or(self.units))
    }
}

#[derive(Default)]
struct Reader {
    /// The as-of date and the currency of the group, and whether its data is final.
    group: Option<(Date, String, bool)>,
    section: Option<Section>,
    accounts: Control,
    groups: Control,
    /// The decimals of the last account, with which the totals of groups and of the file are shown.
    decimals: u8,
    is_ended: bool,
}

/// The records of a line. Another record may follow a slash, but a text has slashes too: there, only a space and the first
/// fields of a record that can come next begin one.
fn records_of(mut line: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let rest = Some(line.trim_start()).filter(|rest| !rest.is_empty())?;
        let is_text = rest.starts_with("16,") || rest.starts_with("88,");
        let begins_record = |after: &str| {
            let Some((code, fields)) = after.trim_start().split_at_checked(3) else { return false };
            let is_figure = |character: char| character.is_ascii_digit() || matches!(character, '+' | '-');
            match code {
                _ if is_text && !after.starts_with(char::is_whitespace) => false,
                "16," | "49," => fields.trim_start_matches(is_figure).starts_with(','),
                "02," | "03," | "98," | "99," => !is_text,
                _ => code == "88,",
            }
        };
        let mut cuts = rest.match_indices('/').map(|(place, _)| rest.split_at(place + 1));
        let (record, after) = cuts.find(|(_, after)| begins_record(after)).unwrap_or((rest, ""));
        line = after;
        Some(record)
    })
}

pub(super) fn read(text: &str, books: &mut Books) -> Result<(), String> {
    books.begin_statement();
    let (mut reader, mut open): (Reader, Option<Logical>) = (Reader::default(), None);
    let lines = (1usize..).zip(text.lines()).filter(|(_, content)| content.contains(char::is_alphanumeric));
    for (line, content) in lines.flat_map(|(line, content)| records_of(content).map(move |record| (line, record))) {
        // A spreadsheet pads short lines with commas, and drops the zero before a record code.
        let content = Some(content.trim_end_matches([',', ' '])).filter(|rest| rest.ends_with('/')).unwrap_or(content);
        let coded = content.split_once(',').and_then(|(code, rest)| Some((code.parse::<u8>().ok()?, rest)));
        // Some banks break a text across lines without a continuation record.
        let ends_text = content.ends_with('/')
            && !content.contains(',')
            && open
                .as_ref()
                .is_some_and(|last| last.code == 16 && has_text(&last.fields) && !last.fields.ends_with('/'));
        let Some((code, rest)) = coded.or(ends_text.then_some((88, content))) else {
            return Err(format!(
                "line {line}: {:?} does not begin with a BAI2 record code and a comma",
                excerpt(content)
            ));
        };
        let before = open.as_ref().filter(|_| code == 88).map_or(0, |record| record.fields.len());
        if before + rest.len() > FIELD_BYTES_MAX {
            return Err(format!("line {line}: the record is longer than the limit of {FIELD_BYTES_MAX} bytes"));
        }
        let is_wrapped = content.len() >= LINE_CHARACTERS;
        if let Some(record) = open.as_mut().filter(|_| code == 88) {
            record.continue_with(rest);
            record.is_wrapped = is_wrapped;
        } else if let Some(record) = open.replace(Logical { line, code, fields: rest.to_owned(), is_wrapped }) {
            reader.record(&record, books)?;
        }
    }
    open.map_or(Ok(()), |record| reader.record(&record, books))?;
    if reader.is_ended { Ok(()) } else { Err("the file has no trailer (record 99), so it may be cut off".to_owned()) }
}

impl Reader {
    fn record(&mut self, record: &Logical, books: &mut Books) -> Result<(), String> {
        let line = record.line;
        let mut fields = Fields(&record.fields);
        let fault = |reason: String| format!("line {line}, record {:02}: {reason}", record.code);
        if let Some(section) = self.section.as_ref().filter(|_| !matches!(record.code, 16 | 49)) {
            return Err(fault(format!("the account of line {} has no trailer (record 49)", section.line)));
        }
        self.is_ended = record.code == 99;
        match record.code {
            1 => Ok(()),
            98 => {
                let total = std::mem::take(&mut self.accounts).close(record, self.decimals, books).map_err(fault)?;
                self.groups.add(total);
                Ok(())
            }
            99 => std::mem::take(&mut self.groups).close(record, self.decimals, books).map(drop).map_err(fault),
            2 => self.begin_group(fields).map_err(fault),
            3 => self.begin_account(line, fields, books).map_err(fault),
            16 => match self.transaction(line, fields, books) {
                Ok(found) => found.map_or(Ok(()), |found| books.add_record(found)),
                Err(reason) => {
                    if let Some(section) = &mut self.section {
                        section.sum = None;
                    }
                    books.skip(fault(reason))
                }
            },
            49 => {
                let section =
                    self.section.take().ok_or_else(|| fault("no account (record 03) has begun".to_owned()))?;
                let stated = fields.units().map_err(fault)?;
                self.decimals = implied_decimals(section.asset.as_str());
                self.accounts.add(stated.or(section.sum).unwrap_or_default());
                let Some(sum) = section.sum else { return Ok(()) };
                for side in [section.credits, section.debits] {
                    check(books, section.line, side.stated_units, side.units, self.decimals)?;
                    check(books, section.line, side.stated_count, side.count, 0)?;
                }
                check(books, line, stated, sum, self.decimals)
            }
            _ => Err(fault("BAI2 has no such record".to_owned())),
        }
    }

    fn begin_group(&mut self, mut fields: Fields<'_>) -> Result<(), String> {
        fields.pass(2);
        if fields.field() == "2" {
            return Err("the group deletes data that was sent before, and cannot be reconciled".to_owned());
        }
        let date = short_date(&format!("{:0>6}", fields.field()))?;
        fields.pass(1);
        let currency = fields.field().to_owned();
        self.group = Some((date, currency, !matches!(fields.field(), "1" | "3")));
        Ok(())
    }

    fn begin_account(&mut self, line: usize, mut fields: Fields<'_>, books: &mut Books) -> Result<(), String> {
        let (date, group_currency, is_final) = self.group.as_ref().ok_or("no group (record 02) has begun")?;
        let account = books.parties.named(fields.field());
        let code = [fields.field(), group_currency.as_str()].into_iter().find(|code| !code.is_empty()).unwrap_or("USD");
        let asset: AssetCode = code.parse().map_err(|reason| format!("the currency {:?}: {reason}", excerpt(code)))?;
        let mut sum = 0i128;
        let mut credits = Summary::default();
        let mut debits = Summary::default();
        while !fields.0.is_empty() {
            let kind = fields.field();
            let units = fields.units()?;
            // Some banks write zero for a count that they do not give.
            let count = fields.field().parse::<i128>().ok().filter(|count| *count > 0);
            fields.funds();
            match kind {
                "100" => (credits.stated_units, credits.stated_count) = (units, count),
                "400" => (debits.stated_units, debits.stated_count) = (units, count),
                _ => {}
            }
            let Some(units) = units else { continue };
            sum = sum.saturating_add(units);
            let moment = match kind.trim_start_matches('0') {
                "10" => Moment::Opening,
                "15" if *is_final => Moment::Closing,
                "15" | "30" if !*is_final => Moment::Interim,
                _ => continue,
            };
            let amount = Decimal::of_units(units, implied_decimals(asset.as_str()));
            books.add_balance(Balance {
                line: line_number(line),
                moment,
                account,
                asset,
                date: Some(*date),
                amount,
            })?;
        }
        self.section = Some(Section { line, account, asset, sum: Some(sum), credits, debits });
        Ok(())
    }

    /// A transaction as a record; none if it moves no money.
    fn transaction(
        &mut self,
        line: usize,
        mut fields: Fields<'_>,
        books: &mut Books,
    ) -> Result<Option<Record>, String> {
        let (Some(section), Some((as_of, ..))) = (&mut self.section, &self.group) else {
            return Err("no account (record 03) has begun".to_owned());
        };
        let kind = fields.field();
        let units = fields.units()?;
        section.sum = section.sum.map(|sum| sum.saturating_add(units.unwrap_or_default()));
        let is_credit = match kind.parse::<u16>() {
            Ok(100..=399 | 920..=959) => true,
            Ok(400..=699 | 960..=999) => false,
            Ok(890) => return Ok(None),
            _ => return Err(format!("the type code {:?} is neither a credit nor a debit", excerpt(kind))),
        };
        let units = units.ok_or("the transaction has no amount")?;
        let side = if is_credit { &mut section.credits } else { &mut section.debits };
        (side.units, side.count) = (side.units.saturating_add(units), side.count + 1);
        let amount = Decimal::of_units(units, implied_decimals(section.asset.as_str()));
        // A group may cover several days. A later value date says only when the funds are available.
        let date = fields.funds().map_or(*as_of, |value_date| value_date.min(*as_of));
        let bank = fields.field();
        let customer = fields.field();
        let details = Details::of(fields.0, is_credit);
        let record = Record {
            origin: Origin::Line(line_number(line)),
            asset: section.asset,
            amount: if is_credit { amount } else { -amount },
            date: Some(date),
            references: details.references(customer, bank),
            account: section.account,
            counterparty: books.parties.named(&details.counterparty),
        };
        Ok(Some(record).filter(|record| record.amount != Decimal::ZERO))
    }
}
