//! Reading the booked entries of a statement (camt.053), a report (camt.052) or a notification (camt.054).

use crate::decimal::Decimal;
use crate::reading::{Element, ReadError, walk};
use std::io::BufRead;

/// One booked amount. What the file does not have is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Record {
    /// The line on which it begins.
    pub line: usize,
    /// The amount, negative for a debit.
    pub amount: Decimal,
    /// Its currency.
    pub currency: String,
    /// The booking date, as `YYYY-MM-DD`.
    pub date: String,
    /// `EndToEndId`, unless it is `NOTPROVIDED`.
    pub end_to_end_id: String,
    /// `InstrId`, or else the bank's own reference.
    pub reference: String,
}

/// An entry or one of its transactions, while it is read.
#[derive(Default)]
struct Part {
    record: Record,
    is_debit: Option<bool>,
}

impl Part {
    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        let (record, text) = (&mut self.record, element.text);
        match path {
            "Amt" | "AmtDtls/TxAmt/Amt" if record.currency.is_empty() => {
                (record.amount, record.currency) = (element.decimal()?, element.currency.to_owned());
            }
            "CdtDbtInd" => self.is_debit = Some(text == "DBIT"),
            "BookgDt/Dt" | "BookgDt/DtTm" | "ValDt/Dt" if record.date.is_empty() => {
                record.date = text.chars().take(10).collect()
            }
            "Refs/EndToEndId" if text != "NOTPROVIDED" => text.clone_into(&mut record.end_to_end_id),
            "Refs/InstrId" | "AcctSvcrRef" | "Refs/AcctSvcrRef"
                if path == "Refs/InstrId" || record.reference.is_empty() =>
            {
                text.clone_into(&mut record.reference);
            }
            _ => {}
        }
        Ok(())
    }
}

/// The records of an entry: one for each of its transactions if their amounts add up to it.
fn records(entry: Part, mut parts: Vec<Part>) -> Vec<Record> {
    let is_itemised = parts.iter().all(|part| part.record.currency == entry.record.currency)
        && parts.iter().fold(Decimal::ZERO, |sum, part| sum + part.record.amount) == entry.record.amount;
    if !is_itemised || parts.is_empty() {
        let only = parts.pop().filter(|_| parts.is_empty()).unwrap_or_default();
        parts = vec![Part {
            record: Record { line: entry.record.line, amount: entry.record.amount, ..only.record },
            is_debit: None,
        }];
    }
    let record = |Part { record, is_debit }| Record {
        amount: if is_debit.or(entry.is_debit) == Some(true) { -record.amount } else { record.amount },
        currency: entry.record.currency.clone(),
        date: entry.record.date.clone(),
        reference: if record.reference.is_empty() { entry.record.reference.clone() } else { record.reference },
        ..record
    };
    parts.into_iter().map(record).collect()
}

/// Gives each booked record of a message to `each`, for as long as that says so.
///
/// # Errors
/// It is no well-formed camt.052, camt.053 or camt.054, has several accounts, or an entry lacks its amount or direction.
pub fn read(input: impl BufRead, mut each: impl FnMut(Record) -> bool) -> Result<(), ReadError> {
    let (mut entry, mut part, mut parts) = (Part::default(), Part::default(), Vec::new());
    let (mut is_booked, mut account) = (true, String::new());
    walk(input, |element| {
        let fault = |reason: String| Err(ReadError { line: element.line, reason });
        if !["camt.052.", "camt.053.", "camt.054."].iter().any(|name| element.message.starts_with(name)) {
            return fault(format!("this is a {} message, but a statement is camt.053", element.message));
        }
        let path = element.path.split_once('/').map_or("", |(_, path)| path);
        if matches!(path, "Acct/Id/IBAN" | "Acct/Id/Othr/Id") {
            if !account.is_empty() && account != element.text {
                return fault(
                    "the file has statements of several accounts: put each into a file of its own".to_owned(),
                );
            }
            element.text.clone_into(&mut account);
        }
        match path.strip_prefix("Ntry") {
            Some("") if entry.record.currency.is_empty() || entry.is_debit.is_none() => {
                return fault("the entry has no amount, or no CdtDbtInd".to_owned());
            }
            Some("") => {
                entry.record.line = element.line;
                let found = records(std::mem::take(&mut entry), std::mem::take(&mut parts));
                return Ok(!std::mem::replace(&mut is_booked, true) || found.into_iter().all(&mut each));
            }
            Some("/Sts" | "/Sts/Cd") if !element.text.is_empty() => is_booked = element.text == "BOOK",
            Some("/NtryDtls/TxDtls") => {
                part.record.line = element.line;
                parts.push(std::mem::take(&mut part));
            }
            Some(path) => match path.strip_prefix("/NtryDtls/TxDtls/") {
                Some(path) => part.take(path, element)?,
                None => entry.take(path.trim_start_matches('/'), element)?,
            },
            None => {}
        }
        Ok(true)
    })
    .map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_batch_booking_is_read_by_its_transactions_and_a_pending_entry_is_left_out() {
        let detail = |id, amount| {
            format!("<TxDtls><Refs><EndToEndId>{id}</EndToEndId></Refs><Amt Ccy=\"EUR\">{amount}</Amt></TxDtls>")
        };
        let entry = |status, amount, details: String| {
            format!(
                "<Ntry><Amt Ccy=\"EUR\">{amount}</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>{status}</Sts>\
                 <BookgDt><Dt>2026-12-01</Dt></BookgDt><NtryDtls>{details}</NtryDtls></Ntry>"
            )
        };
        let entries = [
            entry("BOOK", 3, detail("a", 1) + &detail("b", 2)),
            entry("PDNG", 9, detail("c", 9)),
            entry("BOOK", 5, detail("d", 4)),
        ];
        let text =
            format!("<Document xmlns=\"urn:x:camt.053.001.02\"><B><Stmt>{}</Stmt></B></Document>", entries.concat());
        let mut found = Vec::new();
        let note = |record: Record| {
            found.push(format!("{} {} {}", record.end_to_end_id, record.amount, record.date));
            true
        };
        read(text.as_bytes(), note).unwrap();
        assert_eq!(found, ["a -1 2026-12-01", "b -2 2026-12-01", "d -5 2026-12-01"]);
    }
}
