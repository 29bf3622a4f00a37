//! Reading SWIFT MT940 statements and MT942 reports, with or without their envelopes.

use super::details::{Details, short_date};
use super::{Books, FIELD_BYTES_MAX, line_number};
use crate::reconcile::balances::{Balance, Moment};
use crate::reconcile::parties::{Party, is_like_iban};
use crate::reconcile::{Origin, Record};
use crate::tables::excerpt;
use jiff::civil::Date;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;

/// A line of field 86 with so many characters was wrapped, perhaps inside a word.
const LINE_CHARACTERS: usize = 65;

/// A field with its continuation lines, which are separated by newlines.
struct Field<'a> {
    line: usize,
    tag: &'a str,
    value: String,
}

/// The statement that is being read.
#[derive(Default)]
struct Reader<'a> {
    account: String,
    party: Option<Party>,
    asset: Option<AssetCode>,
    /// The line of an opening balance whose closing balance has not come yet.
    opened: Option<usize>,
    /// Field 61 and the text of the fields 86 after it.
    entry: Option<(Field<'a>, String)>,
}

pub(super) fn read(text: &str, books: &mut Books) -> Result<(), String> {
    books.begin_statement();
    let (mut reader, mut open): (Reader<'_>, Option<Field<'_>>) = (Reader::default(), None);
    for (line, content) in (1..).zip(text.lines()) {
        let content = content.trim_matches(char::is_control);
        // A spreadsheet quotes the lines that have a comma.
        let content = content.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(content);
        let start = tagged(content.trim_start());
        let is_end = content.trim() == "-" || content.starts_with("-}") || content.starts_with("-XX");
        if start.is_some() || is_end {
            open.take().map_or(Ok(()), |field| reader.field(field, books))?;
        }
        if open.as_ref().map_or(0, |field| field.value.len()) + content.len() > FIELD_BYTES_MAX {
            return Err(format!("line {line}: the field is longer than the limit of {FIELD_BYTES_MAX} bytes"));
        }
        if let Some((tag, value)) = start {
            open = Some(Field { line, tag, value: value.to_owned() });
        } else if let Some(field) = open.as_mut().filter(|_| !content.trim().is_empty()) {
            field.value.extend(["\n", content]);
        }
    }
    open.map_or(Ok(()), |field| reader.field(field, books))?;
    reader.end_entry(books)?;
    reader.require_closed()
}

/// The tag and the value of a line such as `:60F:C261201EUR5,00`.
fn tagged(line: &str) -> Option<(&str, &str)> {
    let (tag, value) = line.strip_prefix(':')?.split_once(':')?;
    let is_tag = matches!(tag.as_bytes(), [b'1'..=b'9', b'0'..=b'9'] | [b'1'..=b'9', b'0'..=b'9', b'A'..=b'Z'] | b"NS");
    is_tag.then_some((tag, value))
}

/// The amount at the start of a text, and the rest.
fn amount(text: &str) -> Result<(Decimal, &str), String> {
    let length = text.find(|character: char| !character.is_ascii_digit() && !",.".contains(character));
    let (digits, rest) = text.split_at_checked(length.unwrap_or(text.len())).unwrap_or((text, ""));
    let amount = digits.trim_end_matches(',').replace(',', ".").parse::<Decimal>();
    Ok((amount.map_err(|reason| format!("invalid amount {:?}: {reason}", excerpt(text)))?, rest))
}

fn currency(text: &str) -> Result<AssetCode, String> {
    let code = text.get(..3).and_then(|code| code.parse().ok());
    code.ok_or_else(|| format!("invalid currency in {:?}: expected three capital letters", excerpt(text)))
}

/// The booking date `MMDD`, in the year that brings it closest to the value date.
fn booking_date(value_date: Date, text: &str) -> Option<Date> {
    let (month, day): (i8, i8) = (text.get(..2)?.parse().ok()?, text.get(2..)?.parse().ok()?);
    let dates = [-1, 0, 1].into_iter().filter_map(|years| Date::new(value_date.year() + years, month, day).ok());
    dates.min_by_key(|date| date.duration_since(value_date).as_hours().abs())
}

/// Field 86 as one line.
fn unwrapped(value: &str) -> String {
    let is_coded = value.starts_with('/') || value.contains("?20");
    let mut text = String::new();
    for line in value.lines() {
        text.push_str(line);
        if !is_coded && line.chars().count() != LINE_CHARACTERS {
            text.push(' ');
        }
    }
    text
}

impl<'a> Reader<'a> {
    fn field(&mut self, field: Field<'a>, books: &mut Books) -> Result<(), String> {
        if matches!(field.tag, "86" | "NS") {
            if let Some((_, text)) = self.entry.as_mut().filter(|(_, text)| text.len() < FIELD_BYTES_MAX) {
                text.push_str(&unwrapped(&field.value));
            }
            return Ok(());
        }
        self.end_entry(books)?;
        let line = field.line;
        let tag = field.tag;
        let first = field.value.lines().next().unwrap_or_default().trim().to_owned();
        let fault = |reason: String| format!("line {line}, field {tag}: {reason}");
        match tag {
            "20" => {
                self.require_closed()?;
                *self = Self::default();
            }
            "25" | "25P" => first.trim_end_matches([',', ';']).clone_into(&mut self.account),
            "34F" => self.begin(currency(&first).map_err(fault)?, books),
            "60F" | "60M" | "62F" | "62M" => {
                let (date, asset, amount) = balance(&first).map_err(fault)?;
                self.begin(asset, books);
                self.opened = tag.starts_with("60").then_some(line);
                let moment = match tag {
                    "62F" => Moment::Closing,
                    "62M" => Moment::Interim,
                    _ => Moment::Opening,
                };
                let line = line_number(line);
                let account = self.party;
                let date = Some(date);
                books.add_balance(Balance { line, moment, account, asset, date, amount })?;
            }
            "61" => self.entry = Some((field, String::new())),
            _ => {}
        }
        Ok(())
    }

    /// Notes the currency. Some banks append it to the account.
    fn begin(&mut self, asset: AssetCode, books: &mut Books) {
        let account = self.account.strip_suffix(asset.as_str()).unwrap_or(&self.account);
        self.party = books.parties.named(account.trim_matches(['/', ' ']));
        self.asset = Some(asset);
    }

    fn require_closed(&self) -> Result<(), String> {
        self.opened.map_or(Ok(()), |line| {
            Err(format!("line {line}: this statement has no closing balance (field 62), so the file may be cut off"))
        })
    }

    fn end_entry(&mut self, books: &mut Books) -> Result<(), String> {
        let Some((field, text)) = self.entry.take() else { return Ok(()) };
        match self.record(&field, &text, books) {
            Ok(record) if record.amount == Decimal::ZERO => Ok(()),
            Ok(record) => books.add_record(record),
            Err(reason) => books.skip(format!("line {}, field 61: {reason}", field.line)),
        }
    }

    /// Reads field 61: value date, booking date, mark, funds code, amount, type, references and supplementary details.
    fn record(&self, field: &Field<'_>, text: &str, books: &mut Books) -> Result<Record, String> {
        let asset = self.asset.ok_or("the entry comes before the opening balance (field 60)")?;
        let (first, supplement) = field.value.split_once('\n').unwrap_or((field.value.as_str(), ""));
        let (value_date, rest) = first.trim().split_at_checked(6).unwrap_or((first, ""));
        let value_date = short_date(value_date)?;
        let (date, rest) = match rest.split_at_checked(4) {
            Some((digits, rest)) if digits.bytes().all(|byte| byte.is_ascii_digit()) => {
                let invalid = || format!("invalid booking date {digits:?}: expected MMDD");
                (booking_date(value_date, digits).ok_or_else(invalid)?, rest)
            }
            _ => (value_date, rest.trim_start()),
        };
        // The reversal of a credit is a debit.
        let marks = [("RC", false), ("RD", true), ("C", true), ("D", false)];
        let (is_credit, rest) = marks
            .into_iter()
            .find_map(|(mark, is_credit)| Some((is_credit, rest.strip_prefix(mark)?)))
            .ok_or_else(|| format!("expected C, D, RC or RD before the amount, but found {:?}", excerpt(rest)))?;
        let (amount, rest) = amount(rest.strip_prefix(|code: char| code.is_ascii_uppercase()).unwrap_or(rest))?;
        if !rest.starts_with(['N', 'F', 'S']) {
            return Err(format!(
                "expected a transaction type such as NTRF after the amount, but found {:?}",
                excerpt(rest)
            ));
        }
        let references = rest.get(4..).unwrap_or_default().trim_end_matches([',', ';']);
        let (customer, bank) = references.split_once("//").unwrap_or((references, ""));
        let details = Details::of(text, is_credit);
        let counterparty = if details.counterparty.is_empty() && is_like_iban(supplement.trim()) {
            supplement
        } else {
            details.counterparty.as_str()
        };
        Ok(Record {
            origin: Origin::Line(line_number(field.line)),
            asset,
            amount: if is_credit { amount } else { -amount },
            date: Some(date),
            references: details.references(customer.split("  ").next().unwrap_or_default().trim(), bank.trim()),
            account: self.party,
            counterparty: books.parties.named(counterparty),
        })
    }
}

/// Reads a balance such as `C261201EUR5,00`.
fn balance(text: &str) -> Result<(Date, AssetCode, Decimal), String> {
    let invalid = || format!("invalid balance {:?}: expected one such as C261130EUR1250,50", excerpt(text));
    let (date, rest) = text.strip_prefix(['C', 'D']).and_then(|rest| rest.split_at_checked(6)).ok_or_else(invalid)?;
    let (amount, after) = amount(rest.get(3..).unwrap_or_default())?;
    if after.contains(char::is_alphanumeric) {
        return Err(invalid());
    }
    Ok((short_date(date)?, currency(rest)?, if text.starts_with('D') { -amount } else { amount }))
}
