//! Reading an institution's own records from CSV, xlsx or camt.053.

use super::dates::{self, DateOrder};
use super::{Origin, Record, key};
use crate::back_office::tables::headings::{Headed, Totals, best, currency_in, folded, place_among};
use crate::back_office::tables::numbers::{NumberFormat, currency_code};
use crate::back_office::tables::rows::Row;
use crate::back_office::tables::source::{Source, Xml, guessed_text, readings};
use crate::back_office::tables::{ROWS_MAX, too_many_rows};
use crate::terminal::progress::Progress;
use clap::Args;
use std::path::PathBuf;
use syndic_iso20022::Decimal;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

/// For each column, its name in `--column` and the folded headings that mean it, the most specific first.
const COLUMNS: [(&str, &str); 9] = [
    (
        "amount",
        "amount bookedamount transactionamount paymentamount netamount value sum betrag 金额 交易金额 发生额 付款金额 实发金额",
    ),
    ("debit", "debit debitamount moneyout paidout withdrawal out 借方 借方金额 借方发生额 支出 支出金额"),
    ("credit", "credit creditamount moneyin paidin deposit in 贷方 贷方金额 贷方发生额 收入 收入金额"),
    ("direction", "direction debitcredit creditdebit dc drcr cdtdbtind side 借贷 借贷标志 借贷方向 收支 收支类型"),
    ("currency", "currency ccy asset 币种 货币"),
    (
        "date",
        "date bookingdate postingdate transactiondate paymentdate valuedate booked time datum 日期 记账日期 交易日期 入账日期 交易时间",
    ),
    (
        "reference",
        "endtoendid endtoend e2eid e2e reference ref paymentreference referenceno referencenumber 参考号 业务参考号 端到端标识",
    ),
    (
        "order",
        "orderid order orderno ordernumber paymentid id invoice invoiceno 订单号 订单编号 商户订单号 流水号 交易流水号 单号 编号",
    ),
    ("counterparty", "counterparty counterpartyaccount payeeaccount payee 对方账号 对方账户"),
];
const DEBIT_WORDS: [&str; 10] = ["d", "dr", "dbit", "debit", "out", "s", "借", "借方", "支", "支出"];
const CREDIT_WORDS: [&str; 10] = ["c", "cr", "crdt", "credit", "in", "h", "贷", "贷方", "收", "收入"];

/// The books, and how to read them.
#[derive(Debug, Args)]
pub(crate) struct BooksArguments {
    /// Your own records: a CSV, xlsx or camt.053 file; see docs/integrate/statements.md
    pub(crate) books: PathBuf,
    /// The heading of a column that is not recognised; NAME is amount, debit, credit, direction, currency, date, reference, order or
    /// counterparty
    #[arg(long, value_name = "NAME=HEADING", value_parser = named_column)]
    column: Vec<(String, String)>,
    /// Sheet to read, if several sheets of a workbook have records
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Decimal separator, where the amounts do not show it
    #[arg(long, value_name = "CHARACTER", value_parser = [".", ","])]
    decimal: Option<String>,
    /// Order of day and month, where the dates do not show it
    #[arg(long, value_enum)]
    date_order: Option<DateOrder>,
    /// The books show money that leaves the account as positive or as a credit, as a general ledger does
    #[arg(long)]
    invert: bool,
}

fn named_column(text: &str) -> Result<(String, String), &'static str> {
    let parts = text.split_once('=').filter(|(name, _)| COLUMNS.iter().any(|(known, _)| known == name));
    parts
        .map(|(name, heading)| (name.to_owned(), heading.to_owned()))
        .ok_or("expected a column's name, `=` and its heading, such as reference=Doc")
}

/// What the books say.
pub(crate) struct Books {
    pub(crate) records: Vec<Record>,
    /// Whether amounts say which way the money went.
    pub(crate) has_signs: bool,
    /// Whether the records have their own assets, rather than the one that they were given.
    pub(crate) has_assets: bool,
    /// The columns that were used, for people.
    pub(crate) columns: Vec<String>,
}

impl BooksArguments {
    /// Reads them; a record without a currency gets `asset`.
    pub(crate) fn read(&self, asset: AssetCode) -> Result<Books, String> {
        let (source, text);
        let tables = match Source::open(&self.books)? {
            Source::Xml(xml) => return self.read_message(&xml),
            Source::Text(bytes) => {
                text =
                    guessed_text(&bytes, |text| ["金额", "发生额", "借方"].iter().any(|word| text.contains(word)))?.0;
                readings(&text, None, Some('"'))?
            }
            Source::Workbook(workbook) => {
                source = workbook;
                source.sheets(self.sheet.as_deref())?
            }
        };
        let score = |row: &Row| match self.places(row) {
            [None, None, None, ..] => 0,
            places => places.iter().flatten().count(),
        };
        let headed = best(tables, 2, score)?;
        if let Some((_, heading)) =
            self.column.iter().find(|(_, heading)| !headed.headings.cells.iter().any(|cell| cell.trim() == heading))
        {
            return Err(format!("there is no column {heading:?}; the file has {}", headed.headings.cells.join(", ")));
        }
        if score(&headed.headings) == 0 {
            return Err(format!(
                "no amount column was recognised among {}: name it with --column amount=HEADING",
                headed.headings.cells.join(", ")
            ));
        }
        self.read_table(&headed, asset)
    }

    fn places(&self, row: &Row) -> [Option<usize>; 9] {
        COLUMNS.map(|(name, headings)| match self.column.iter().find(|(given, _)| given == name) {
            Some((_, heading)) => row.cells.iter().position(|cell| cell.trim() == heading),
            None => place_among(row, headings),
        })
    }

    fn read_message(&self, xml: &Xml) -> Result<Books, String> {
        let (mut records, mut fault) = (Vec::new(), None);
        let take = |found: syndic_iso20022::statement::Record| {
            match found.currency.parse() {
                _ if records.len() >= ROWS_MAX => fault = Some(too_many_rows()),
                Err(reason) => {
                    fault = Some(format!("line {}: the currency {:?}: {reason}", found.line, found.currency))
                }
                Ok(asset) => records.push(Record {
                    origin: Origin::Line(u32::try_from(found.line).unwrap_or(u32::MAX)),
                    asset,
                    amount: if self.invert { -found.amount } else { found.amount },
                    date: found.date.parse().ok(),
                    references: [key(&found.end_to_end_id), key(&found.reference)],
                    reference: if found.end_to_end_id.is_empty() { found.reference } else { found.end_to_end_id }
                        .into(),
                    run: None,
                    counterparty: None,
                }),
            }
            fault.is_none()
        };
        syndic_iso20022::statement::read(xml.reader()?, take).map_err(|error| error.to_string())?;
        fault.map_or(Ok(Books { records, has_signs: true, has_assets: true, columns: Vec::new() }), Err)
    }

    fn read_table(&self, headed: &Headed<'_>, asset: AssetCode) -> Result<Books, String> {
        let places = self.places(&headed.headings);
        let [amount, debit, credit, direction, currency, date, reference, order, counterparty] = places;
        let amounts: Vec<usize> =
            if amount.is_some() { [amount, None] } else { [debit, credit] }.into_iter().flatten().collect();
        let decimal = self.decimal.as_ref().and_then(|sign| sign.chars().next());
        let mut numbers = NumberFormat { decimal, thousands: decimal.map(|sign| if sign == '.' { ',' } else { '.' }) };
        let mut date_order = self.date_order;
        headed.each_row(|row| {
            amounts.iter().filter(|place| !row.is_number(**place)).for_each(|place| numbers.learn(row.cell(*place)));
            date_order = date_order.or_else(|| dates::order_of(row.cell(date?)));
            Ok(())
        })?;
        let in_heading = amounts.iter().find_map(|place| currency_in(headed.headings.cell(*place))?.0.parse().ok());
        let table = Table { headed, amount, debit, credit, direction, numbers };
        let (mut records, mut totals, progress) = (Vec::new(), Totals::default(), Progress::start(0, "records read"));
        headed.each_row(|row| {
            progress.advance(1);
            let cell = |place: Option<usize>| place.map_or("", |place| row.cell(place));
            let asset = match currency_code(cell(currency)) {
                "" => in_heading.unwrap_or(asset),
                code => code.parse().map_err(|reason| table.fault(&row, currency, format!("{code:?}: {reason}")))?,
            };
            let ids: Vec<usize> = [reference, order, date, counterparty].into_iter().flatten().collect();
            if !ids.is_empty() && Totals::is_total(&row, &Vec::from_iter(amounts.iter().copied().chain(currency)), &ids)
            {
                return table
                    .amount(&row)
                    .map_or(Ok(()), |total| if direction.is_some() { Ok(()) } else { totals.check(row.line, total) });
            }
            let amount = table.amount(&row)?;
            totals.add(Some(amount));
            let day = Some(cell(date)).filter(|cell| !cell.is_empty()).map(|cell| dates::read(cell, date_order));
            records.push(Record {
                origin: Origin::Line(u32::try_from(row.line).unwrap_or(u32::MAX)),
                asset,
                amount: if self.invert { -amount } else { amount },
                date: day.transpose().map_err(|reason| table.fault(&row, date, reason))?,
                reference: if cell(reference).is_empty() { cell(order) } else { cell(reference) }.into(),
                references: [key(cell(reference)), key(cell(order))],
                run: None,
                counterparty: cell(counterparty)
                    .parse::<AccountId>()
                    .ok()
                    .and_then(|account| key(&account.to_string())),
            });
            Ok(())
        })?;
        progress.finish();
        records.shrink_to_fit();
        let has_signs =
            amount.is_none() || direction.is_some() || records.iter().any(|record| record.amount < Decimal::ZERO);
        let used = COLUMNS
            .iter()
            .zip(places)
            .filter_map(|((name, _), place)| Some(format!("{name}={}", headed.headings.cell(place?))));
        Ok(Books {
            records,
            has_signs,
            has_assets: currency.is_some() || in_heading.is_some(),
            columns: used.collect(),
        })
    }
}

/// Where a table has its amounts.
struct Table<'a> {
    headed: &'a Headed<'a>,
    amount: Option<usize>,
    debit: Option<usize>,
    credit: Option<usize>,
    direction: Option<usize>,
    numbers: NumberFormat,
}

impl Table<'_> {
    fn fault(&self, row: &Row, place: Option<usize>, reason: impl std::fmt::Display) -> String {
        format!("line {}, column {}: {reason}", row.line, place.map_or("", |place| self.headed.headings.cell(place)))
    }

    fn number(&self, row: &Row, place: usize) -> Result<Decimal, String> {
        let (format, cell) = (if row.is_number(place) { NumberFormat::PLAIN } else { self.numbers }, row.cell(place));
        let number = format
            .plain(cell, None)
            .and_then(|plain| plain.parse().map_err(|reason| format!("the amount {cell:?}: {reason}")));
        number.map_err(|reason| self.fault(row, Some(place), reason))
    }

    /// A row's amount, negative for a debit.
    fn amount(&self, row: &Row) -> Result<Decimal, String> {
        let Some(place) = self.amount else {
            let side = |place: Option<usize>| {
                place
                    .filter(|place| !["", "-"].contains(&row.cell(*place)))
                    .map(|place| self.number(row, place))
                    .transpose()
            };
            return match (side(self.debit)?, side(self.credit)?) {
                (None, None) => Err(self.fault(row, self.debit.or(self.credit), "the row has no amount")),
                (debit, credit) => Ok(credit.unwrap_or_default() + -debit.unwrap_or_default().abs()),
            };
        };
        let amount = self.number(row, place)?;
        match self.direction.map(|place| folded(row.cell(place))) {
            None => Ok(amount),
            Some(word) if DEBIT_WORDS.contains(&word.as_str()) => Ok(-amount.abs()),
            Some(word) if CREDIT_WORDS.contains(&word.as_str()) => Ok(amount.abs()),
            Some(word) => Err(self.fault(row, self.direction, format!("{word:?} is neither debit nor credit"))),
        }
    }
}
