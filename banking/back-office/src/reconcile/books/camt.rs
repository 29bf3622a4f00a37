//! Reading camt.053 statements, camt.052 reports and camt.054 notifications.

use super::{Books, WrongTotal, line_number};
use crate::reconcile::balances::{Balance, Moment};
use crate::reconcile::references::{References, Texts};
use crate::reconcile::{Origin, Record};
use crate::tables::excerpt;
use jiff::civil::Date;
use std::io::BufRead;
use syndic_iso20022::statement::{self, Item, StatedBalance, Transaction};
use syndic_types::asset::AssetCode;

pub(super) fn read(input: impl BufRead, books: &mut Books) -> Result<(), String> {
    books.begin_statement();
    books.has_end_to_end_ids = true;
    let mut result = Ok(());
    let take = |account: &str, item: Item| {
        result = match item {
            Item::Balance(found) => add_balance(account, &found, books),
            Item::WrongTotal { line, stated, sum } => {
                books.add_wrong_total(WrongTotal { line: line_number(line), stated, sum })
            }
            Item::Transaction(found) => match record(account, &found, books) {
                Ok(record) => books.add_record(record),
                Err(reason) => books.skip(reason),
            },
        };
        result.is_ok()
    };
    statement::read_items(input, take).map_err(|error| error.to_string())?;
    result
}

fn asset(line: usize, code: &str) -> Result<AssetCode, String> {
    code.parse().map_err(|reason| format!("line {line}: the currency {:?}: {reason}", excerpt(code)))
}

fn date(line: usize, text: &str) -> Result<Option<Date>, String> {
    let date = Some(text).filter(|text| !text.is_empty()).map(str::parse::<Date>).transpose();
    date.map_err(|_| format!("line {line}: invalid date {text:?}: expected one such as 2026-11-30"))
}

fn add_balance(account: &str, found: &StatedBalance, books: &mut Books) -> Result<(), String> {
    let mut day = date(found.line, &found.date)?;
    let created = found.created.parse::<Date>().ok();
    // A day that had not ended when the statement was made is not closed, whatever the statement says.
    let is_unfinished = created.is_some() && created <= day;
    let moment = match found.code.as_str() {
        "OPBD" | "PRCD" => Moment::Opening,
        "CLBD" if !is_unfinished => Moment::Closing,
        "CLBD" | "ITBD" => Moment::Interim,
        _ => return Ok(()),
    };
    if moment == Moment::Interim && is_unfinished {
        day = created;
    }
    let line = line_number(found.line);
    let asset = asset(found.line, &found.currency)?;
    let account = books.parties.named(account);
    books.add_balance(Balance { line, moment, account, asset, date: day, amount: found.amount })
}

fn record(account: &str, found: &Transaction, books: &mut Books) -> Result<Record, String> {
    let record = &found.record;
    Ok(Record {
        origin: Origin::Line(line_number(record.line)),
        asset: asset(record.line, &record.currency)?,
        amount: record.amount,
        date: date(record.line, &record.date)?,
        references: References::of(Texts {
            reference: &record.end_to_end_id,
            order: &found.order,
            run: "",
            entry: &found.bank_reference,
            remittance: &found.remittance,
        }),
        account: books.parties.named(account),
        counterparty: books.parties.named(&found.counterparty),
    })
}
