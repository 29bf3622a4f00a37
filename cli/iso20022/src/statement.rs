//! Reading the booked entries and the balances of a statement (camt.053), a report (camt.052) or a notification (camt.054).

use crate::decimal::Decimal;
use crate::reading::{Element, ReadError, walk};
use std::io::BufRead;

/// The most transactions of one entry.
const TRANSACTIONS_MAX: usize = 1_000_000;
/// Remittance information is kept until it has so many bytes.
const REMITTANCE_BYTES_MAX: usize = 2_048;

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

/// A booked amount with its parties and texts. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Transaction {
    /// Amount, date and references.
    pub record: Record,
    /// `InstrId`, or else a proprietary reference, or else the id of a batch that is booked as one amount.
    pub order: String,
    /// `AcctSvcrRef`.
    pub bank_reference: String,
    /// The other party's IBAN or account id.
    pub counterparty: String,
    /// Structured references, document numbers and unstructured text, separated by spaces.
    pub remittance: String,
}

/// A balance of a statement. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct StatedBalance {
    /// The line on which it begins.
    pub line: usize,
    /// Its type, such as `OPBD` or `CLBD`.
    pub code: String,
    /// The amount, negative for a debit balance.
    pub amount: Decimal,
    /// Its currency.
    pub currency: String,
    /// Its date, as `YYYY-MM-DD`.
    pub date: String,
    /// The day on which the statement was made, if it says so.
    pub created: String,
}

/// A part of a statement. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Item {
    /// A balance.
    Balance(StatedBalance),
    /// A booked amount.
    Transaction(Transaction),
    /// A number or a sum in `TxsSummry` that the entries do not add up to.
    WrongTotal {
        /// The line on which it begins.
        line: usize,
        /// Its value.
        stated: Decimal,
        /// The value according to the entries.
        sum: Decimal,
    },
}

/// The figures of `TxsSummry` that are checked. Versions differ in the path of the net amount.
const FIGURES: [&str; 8] = [
    "TtlNtries/NbOfNtries",
    "TtlNtries/Sum",
    "TtlNtries/TtlNetNtry/Amt",
    "TtlNtries/TtlNetNtryAmt",
    "TtlCdtNtries/NbOfNtries",
    "TtlCdtNtries/Sum",
    "TtlDbtNtries/NbOfNtries",
    "TtlDbtNtries/Sum",
];

/// The number and the sum of some credits, and of some debits.
#[derive(Default)]
struct Tally {
    credits: (Decimal, Decimal),
    debits: (Decimal, Decimal),
}

impl Tally {
    fn add(&mut self, entry: &Part) {
        let side = if entry.is_debit == Some(true) { &mut self.debits } else { &mut self.credits };
        side.0 += Decimal::of_units(1, 0);
        side.1 += entry.found.record.amount;
    }

    /// In the order of [`FIGURES`].
    fn figures(&self) -> [Decimal; 8] {
        let (credits, debits) = (self.credits, self.debits);
        let net = (credits.1 + -debits.1).abs();
        [credits.0 + debits.0, credits.1 + debits.1, net, net, credits.0, credits.1, debits.0, debits.1]
    }
}

/// The summary of one statement, and its entries. Banks differ in whether a summary counts pending entries.
#[derive(Default)]
struct Summary {
    /// The line and the value of each of [`FIGURES`].
    stated: [Option<(usize, Decimal)>; 8],
    booked: Tally,
    all: Tally,
}

impl Summary {
    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        if let Some((_, stated)) = FIGURES.into_iter().zip(&mut self.stated).find(|(known, _)| *known == path) {
            *stated = Some((element.line, element.decimal()?.abs()));
        }
        Ok(())
    }

    fn wrong_totals(self) -> impl Iterator<Item = Item> {
        let found = self.booked.figures().into_iter().zip(self.all.figures());
        self.stated.into_iter().zip(found).filter_map(|(stated, (sum, with_pending))| {
            let (line, stated) = stated?;
            (stated != sum && stated != with_pending).then_some(Item::WrongTotal { line, stated, sum })
        })
    }
}

fn day(time: &str) -> String {
    time.chars().take(10).collect()
}

/// An entry, one of its transactions or a balance, while it is read.
#[derive(Default)]
struct Part {
    found: Transaction,
    is_debit: Option<bool>,
    /// The debtor's and the creditor's account.
    accounts: [String; 2],
    is_return: bool,
}

impl Part {
    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        let Transaction { record, order, bank_reference, remittance, .. } = &mut self.found;
        let (text, [debtor, creditor]) = (element.text, &mut self.accounts);
        match path {
            "Amt" | "AmtDtls/TxAmt/Amt" if record.currency.is_empty() => {
                (record.amount, record.currency) = (element.decimal()?, element.currency.to_owned());
            }
            "CdtDbtInd" => self.is_debit = Some(text == "DBIT"),
            "BookgDt/Dt" | "BookgDt/DtTm" | "ValDt/Dt" | "Dt/Dt" | "Dt/DtTm" if record.date.is_empty() => {
                record.date = day(text);
            }
            "Refs/EndToEndId" if text != "NOTPROVIDED" => element.field()?.clone_into(&mut record.end_to_end_id),
            "Refs/InstrId" => {
                element.field()?.clone_into(&mut record.reference);
                text.clone_into(order);
            }
            "Refs/Prtry/Ref" | "NtryDtls/Btch/MsgId" | "NtryDtls/Btch/PmtInfId" if order.is_empty() => {
                element.field()?.clone_into(order);
            }
            "AcctSvcrRef" | "Refs/AcctSvcrRef" => {
                element.field()?.clone_into(bank_reference);
                if record.reference.is_empty() {
                    text.clone_into(&mut record.reference);
                }
            }
            "RltdPties/DbtrAcct/Id/IBAN" | "RltdPties/DbtrAcct/Id/Othr/Id" => element.field()?.clone_into(debtor),
            "RltdPties/CdtrAcct/Id/IBAN" | "RltdPties/CdtrAcct/Id/Othr/Id" => element.field()?.clone_into(creditor),
            "RmtInf/Ustrd" | "RmtInf/Strd/CdtrRefInf/Ref" | "RmtInf/Strd/RfrdDocInf/Nb" | "RmtInf/Strd/AddtlRmtInf"
                if remittance.len() < REMITTANCE_BYTES_MAX =>
            {
                remittance.extend([element.field()?, " "]);
            }
            "RtrInf" => self.is_return = true,
            _ => {}
        }
        Ok(())
    }
}

/// The transactions of an entry: each of its own if their amounts add up to it, and otherwise one for all.
fn transactions(entry: Part, mut parts: Vec<Part>) -> impl Iterator<Item = Transaction> {
    let (whole, is_entry_debit) = (entry.found, entry.is_debit);
    let is_itemised = parts.iter().all(|part| part.found.record.currency == whole.record.currency)
        && parts.iter().fold(Decimal::ZERO, |sum, part| sum + part.found.record.amount) == whole.record.amount;
    if !is_itemised || parts.is_empty() {
        let mut only = parts.pop().filter(|_| parts.is_empty()).unwrap_or_default();
        (only.found.record.line, only.found.record.amount) = (whole.record.line, whole.record.amount);
        only.is_debit = None;
        if only.found.order.is_empty() {
            only.found.order.clone_from(&whole.order);
        }
        parts = vec![only];
    }
    parts.into_iter().map(move |Part { mut found, is_debit, accounts: [debtor, creditor], is_return }| {
        let is_debit = is_debit.or(is_entry_debit) == Some(true);
        if is_debit {
            found.record.amount = -found.record.amount;
        }
        found.record.currency.clone_from(&whole.record.currency);
        found.record.date.clone_from(&whole.record.date);
        if found.record.reference.is_empty() {
            found.record.reference.clone_from(&whole.record.reference);
        }
        if found.bank_reference.is_empty() {
            found.bank_reference.clone_from(&whole.bank_reference);
        }
        // A return keeps the roles of the payment that it reverses.
        found.counterparty = if is_debit == is_return { debtor } else { creditor };
        found
    })
}

/// Gives each booked record of a message to `each`, for as long as that says so.
///
/// # Errors
/// It is no well-formed camt.052, camt.053 or camt.054, has several accounts, or an entry lacks its amount or direction.
pub fn read(input: impl BufRead, mut each: impl FnMut(Record) -> bool) -> Result<(), ReadError> {
    read_with(input, true, |_, item| match item {
        Item::Transaction(found) => each(found.record),
        Item::Balance(_) | Item::WrongTotal { .. } => true,
    })
}

/// Gives each balance and booked amount of a message to `each`, with its account, for as long as that says so. Internal to
/// Syndic's crates.
///
/// # Errors
/// It is no well-formed camt.052, camt.053 or camt.054, or an entry lacks its amount or direction.
#[doc(hidden)]
pub fn read_items(input: impl BufRead, each: impl FnMut(&str, Item) -> bool) -> Result<(), ReadError> {
    read_with(input, false, each)
}

fn read_with(
    input: impl BufRead,
    needs_one_account: bool,
    mut each: impl FnMut(&str, Item) -> bool,
) -> Result<(), ReadError> {
    let (mut entry, mut part, mut parts) = (Part::default(), Part::default(), Vec::<Part>::new());
    let (mut balance, mut code) = (Part::default(), String::new());
    let (mut is_booked, mut account, mut created) = (true, String::new(), String::new());
    let mut summary = Summary::default();
    walk(input, |element| {
        let fault = |reason: String| Err(ReadError { line: element.line, reason });
        if !["camt.052.", "camt.053.", "camt.054."].iter().any(|name| element.message.starts_with(name)) {
            return fault(format!("this is a {} message, but a statement is camt.053", element.message));
        }
        let path = element.path.split_once('/').map_or("", |(_, path)| path);
        match path {
            "Acct/Id/IBAN" | "Acct/Id/Othr/Id"
                if needs_one_account && !account.is_empty() && account != element.text =>
            {
                return fault(
                    "the file has statements of several accounts: put each into a file of its own".to_owned(),
                );
            }
            "Acct/Id/IBAN" | "Acct/Id/Othr/Id" => element.field()?.clone_into(&mut account),
            // The end of a statement.
            "" => return Ok(std::mem::take(&mut summary).wrong_totals().all(|total| each(&account, total))),
            "CreDtTm" => created = day(element.text),
            "Bal/Tp/CdOrPrtry/Cd" => element.field()?.clone_into(&mut code),
            "Bal" => {
                let Part { found: Transaction { record, .. }, is_debit, .. } = std::mem::take(&mut balance);
                let found = StatedBalance {
                    line: element.line,
                    code: std::mem::take(&mut code),
                    amount: if is_debit == Some(true) { -record.amount } else { record.amount },
                    currency: record.currency,
                    date: record.date,
                    created: created.clone(),
                };
                return Ok(each(&account, Item::Balance(found)));
            }
            "Ntry" if entry.found.record.currency.is_empty() || entry.is_debit.is_none() => {
                return fault("the entry has no amount, or no CdtDbtInd".to_owned());
            }
            "Ntry" => {
                entry.found.record.line = element.line;
                summary.all.add(&entry);
                if is_booked {
                    summary.booked.add(&entry);
                }
                let mut all = transactions(std::mem::take(&mut entry), std::mem::take(&mut parts));
                let is_pending = !std::mem::replace(&mut is_booked, true);
                return Ok(is_pending || all.all(|found| each(&account, Item::Transaction(found))));
            }
            "Ntry/Sts" | "Ntry/Sts/Cd" if !element.text.is_empty() => is_booked = element.text == "BOOK",
            "Ntry/NtryDtls/TxDtls" if parts.len() >= TRANSACTIONS_MAX => {
                return fault(format!("the entry has more than the limit of {TRANSACTIONS_MAX} transactions"));
            }
            "Ntry/NtryDtls/TxDtls" => {
                part.found.record.line = element.line;
                parts.push(std::mem::take(&mut part));
            }
            _ => {
                if let Some(path) = path.strip_prefix("Ntry/NtryDtls/TxDtls/") {
                    part.take(path, element)?;
                } else if let Some(path) = path.strip_prefix("Ntry/") {
                    entry.take(path, element)?;
                } else if let Some(path) = path.strip_prefix("Bal/") {
                    balance.take(path, element)?;
                } else if let Some(path) = path.strip_prefix("TxsSummry/").filter(|_| !needs_one_account) {
                    summary.take(path, element)?;
                }
            }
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
