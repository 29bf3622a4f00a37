//! Reading payment initiations: credit transfers (pain.001) and direct debits (pain.008).

use crate::decimal::Decimal;
use crate::reading::{Element, FIELD_BYTES_MAX, ReadError, walk};
use std::io::BufRead;

/// The most payment information blocks of a message.
const BATCHES_MAX: usize = 2_000_000;
/// The most remittance information of one kind in a transaction, in bytes.
const REMITTANCE_BYTES_MAX: usize = 16 * FIELD_BYTES_MAX;

/// An account and its bank, as the file names them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Party {
    /// The IBAN or other account number.
    pub account: String,
    /// The BIC, or another id of the bank.
    pub bank: String,
}

/// One credit transfer or direct debit. What the file does not have is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Transaction {
    /// The line on which it begins.
    pub line: usize,
    /// The id of its payment information block.
    pub batch: String,
    /// Its number within that block, from 1.
    pub number: u64,
    /// `InstrId`.
    pub instruction_id: String,
    /// `EndToEndId`, unless it is `NOTPROVIDED`.
    pub end_to_end_id: String,
    /// The amount.
    pub amount: Decimal,
    /// Its currency.
    pub currency: String,
    /// The currency in which it is to be transferred, if the file asks for a conversion.
    pub transfer_currency: String,
    /// Who is debited.
    pub debtor: Party,
    /// Who is credited.
    pub creditor: Party,
    /// `MndtId`.
    pub mandate: String,
    /// The unstructured remittance information, or else the creditor's reference.
    pub remittance: String,
}

/// The instructions for a transaction beyond [`Transaction`], its block's included. What the file does not have is empty.
///
/// Internal: shared with the `syndic` program only.
#[doc(hidden)]
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Details {
    /// `ReqdExctnDt` or `ReqdColltnDt`: a date, or a time with or without an offset.
    pub execution: String,
    /// `PmtMtd`, or `CHK` if the transaction has instructions for a cheque.
    pub method: String,
    /// The line of a `BtchBookg` that asks for one entry for the whole block.
    pub batch_booking: Option<usize>,
    /// `Dbtr/Nm`.
    pub debtor_name: String,
    /// `Cdtr/Nm`.
    pub creditor_name: String,
    /// `DbtrAcct/Ccy`.
    pub debtor_currency: String,
    /// `CdtrAcct/Ccy`.
    pub creditor_currency: String,
    /// The creditor's references, separated by spaces. An ISO 11649 reference has no spaces of its own.
    pub references: String,
    /// The numbers of the documents that it pays, separated by spaces.
    pub documents: String,
    /// `Ustrd` and `AddtlRmtInf`.
    pub text: String,
    /// Whether it has instructions in words for a bank's staff.
    pub has_bank_instructions: bool,
}

/// A creditor reference as it is sent: an ISO 11649 reference loses the spaces with which it is printed.
///
/// Internal: shared with the `syndic` program only.
#[doc(hidden)]
pub fn electronic_reference(reference: &str) -> String {
    let compact: String = reference.split_whitespace().collect();
    let is_iso = matches!(compact.as_bytes(), [b'R' | b'r', b'F' | b'f', b'0'..=b'9', b'0'..=b'9', _, ..]);
    if is_iso && compact.len() <= 25 && compact.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        compact.to_ascii_uppercase()
    } else {
        reference.to_owned()
    }
}

/// Adds a text to those of the same kind.
fn append(all: &mut String, text: &str, element: &Element<'_>) -> Result<(), ReadError> {
    if all.len() + text.len() > REMITTANCE_BYTES_MAX {
        return Err(
            element.fault(format_args!("the remittance information is longer than {REMITTANCE_BYTES_MAX} bytes"))
        );
    }
    all.extend([if all.is_empty() { "" } else { " " }, text]);
    Ok(())
}

impl Details {
    /// Takes an element of a transaction or of its block.
    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        match path {
            _ if element.text.is_empty() => {}
            "ReqdExctnDt" | "ReqdExctnDt/Dt" | "ReqdExctnDt/DtTm" | "ReqdColltnDt" | "ReqdColltnDt/Dt"
            | "ReqdColltnDt/DtTm" => {
                element.field()?.clone_into(&mut self.execution);
            }
            "PmtMtd" => element.field()?.clone_into(&mut self.method),
            "InstrForCdtrAgt/Cd" if element.text == "CHQB" => "CHK".clone_into(&mut self.method),
            _ if path.starts_with("ChqInstr/") => "CHK".clone_into(&mut self.method),
            _ if path.starts_with("InstrForDbtrAgt") || path.starts_with("InstrForCdtrAgt") => {
                self.has_bank_instructions = true
            }
            "BtchBookg" => self.batch_booking = matches!(element.text, "true" | "1").then_some(element.line),
            "Dbtr/Nm" => element.field()?.clone_into(&mut self.debtor_name),
            "Cdtr/Nm" => element.field()?.clone_into(&mut self.creditor_name),
            "DbtrAcct/Ccy" => element.field()?.clone_into(&mut self.debtor_currency),
            "CdtrAcct/Ccy" => element.field()?.clone_into(&mut self.creditor_currency),
            "RmtInf/Strd/CdtrRefInf/Ref" => {
                append(&mut self.references, &electronic_reference(element.field()?), element)?
            }
            "RmtInf/Strd/RfrdDocInf/Nb" => append(&mut self.documents, element.field()?, element)?,
            "RmtInf/Ustrd" | "RmtInf/Strd/AddtlRmtInf" => append(&mut self.text, element.text, element)?,
            _ => {}
        }
        Ok(())
    }
}

/// What a header says of its transactions, and what they come to.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Control {
    /// `NbOfTxs`, with its line.
    pub declared_count: Option<(usize, u64)>,
    /// `CtrlSum`, with its line.
    pub declared_sum: Option<(usize, Decimal)>,
    /// The number of transactions.
    pub count: u64,
    /// The sum of their amounts, whatever their currencies.
    pub sum: Decimal,
}

/// A payment information block.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Batch {
    /// `PmtInfId`.
    pub id: String,
    /// The requested execution or collection date, as `YYYY-MM-DD`.
    pub date: String,
    /// Its control totals.
    pub control: Control,
}

/// A message without its transactions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Initiation {
    /// Its name and version, such as `pain.001.001.09`.
    pub message: String,
    /// `MsgId`.
    pub id: String,
    /// The control totals of the group header.
    pub control: Control,
    /// Its blocks, in order.
    pub batches: Vec<Batch>,
}

impl Initiation {
    /// The control totals that differ from the transactions.
    pub fn control_faults(&self) -> Vec<ReadError> {
        let batches = self.batches.iter().map(|batch| (format!("payment block {:?}", batch.id), &batch.control));
        let mut faults = Vec::new();
        for (name, control) in std::iter::once(("the group header".to_owned(), &self.control)).chain(batches) {
            let Control { count, sum, .. } = *control;
            if let Some((line, declared)) = control.declared_count.filter(|(_, declared)| *declared != count) {
                let reason =
                    format!("the control count (NbOfTxs) of {name} is {declared}, but it has {count} transactions");
                faults.push(ReadError { line, reason });
            }
            if let Some((line, declared)) = control.declared_sum.filter(|(_, declared)| *declared != sum) {
                let reason =
                    format!("the control sum (CtrlSum) of {name} is {declared:.2}, but its amounts add up to {sum:.2}");
                faults.push(ReadError { line, reason });
            }
        }
        faults
    }
}

impl Control {
    fn take(&mut self, name: &str, element: &Element<'_>) -> Result<(), ReadError> {
        match name {
            "NbOfTxs" => {
                self.declared_count =
                    Some((element.line, element.text.parse().map_err(|_| element.fault("it is not a count"))?));
            }
            "CtrlSum" => self.declared_sum = Some((element.line, element.decimal()?)),
            _ => {}
        }
        Ok(())
    }
}

impl Transaction {
    /// Takes an element that names a party, in a transaction or in its block.
    fn take_party(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        let (party, path) = match (path.strip_prefix("Dbtr"), path.strip_prefix("Cdtr")) {
            (Some(path), _) => (&mut self.debtor, path),
            (_, Some(path)) => (&mut self.creditor, path),
            (None, None) => return Ok(()),
        };
        match path {
            "Acct/Id/IBAN" | "Acct/Id/Othr/Id" => element.field()?.clone_into(&mut party.account),
            "Agt/FinInstnId/BIC" | "Agt/FinInstnId/BICFI" => element.field()?.clone_into(&mut party.bank),
            "Agt/FinInstnId/ClrSysMmbId/MmbId" | "Agt/FinInstnId/Othr/Id"
                if party.bank.is_empty() && element.text != "NOTPROVIDED" =>
            {
                element.field()?.clone_into(&mut party.bank);
            }
            _ => {}
        }
        Ok(())
    }

    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        let text = element.text;
        match path {
            "PmtId/InstrId" => element.field()?.clone_into(&mut self.instruction_id),
            "PmtId/EndToEndId" if text != "NOTPROVIDED" => element.field()?.clone_into(&mut self.end_to_end_id),
            "Amt/InstdAmt" | "Amt/EqvtAmt/Amt" | "InstdAmt" if !self.currency.is_empty() => {
                return Err(element.fault("the transaction has a second amount"));
            }
            "Amt/InstdAmt" | "Amt/EqvtAmt/Amt" | "InstdAmt" => {
                (self.amount, self.currency) = (element.decimal()?, element.currency.to_owned());
            }
            "Amt/EqvtAmt/CcyOfTrf" if text != self.currency => element.field()?.clone_into(&mut self.transfer_currency),
            "DrctDbtTx/MndtRltdInf/MndtId" => element.field()?.clone_into(&mut self.mandate),
            "RmtInf/Ustrd" => append(&mut self.remittance, text, element)?,
            "RmtInf/Strd/CdtrRefInf/Ref" if self.remittance.is_empty() => {
                element.field()?.clone_into(&mut self.remittance)
            }
            _ => self.take_party(path, element)?,
        }
        Ok(())
    }
}

/// Gives each transaction of a message to `each`, for as long as that says so.
///
/// # Errors
/// It is no well-formed pain.001 or pain.008, an amount is missing or malformed, or a field is far too long.
pub fn read(input: impl BufRead, mut each: impl FnMut(Transaction) -> bool) -> Result<Initiation, ReadError> {
    read_with_details(input, |transaction, _| each(transaction))
}

/// The `MsgId` of a message, however broken the file is after it.
///
/// Internal: shared with the `syndic` program only.
#[doc(hidden)]
pub fn message_id(input: impl BufRead) -> Option<String> {
    let mut id = None;
    let walked = walk(input, |element| {
        if element.path == "GrpHdr/MsgId" {
            id = Some(element.field()?.to_owned());
        }
        Ok(id.is_none())
    });
    walked.ok().and(id)
}

/// Like [`read`], with the details of each transaction.
///
/// Internal: shared with the `syndic` program only.
///
/// # Errors
/// As [`read`].
#[doc(hidden)]
pub fn read_with_details(
    input: impl BufRead,
    mut each: impl FnMut(Transaction, Details) -> bool,
) -> Result<Initiation, ReadError> {
    let (mut initiation, mut batch) = (Initiation::default(), Batch::default());
    // What the block says of all its transactions, and the one that is being read.
    let (mut shared, mut open) = ((Transaction::default(), Details::default()), None::<(Transaction, Details)>);
    let message = walk(input, |element| {
        if !element.message.starts_with("pain.001.") && !element.message.starts_with("pain.008.") {
            let reason = format!("this is a {} message, but a payment file is pain.001 or pain.008", element.message);
            return Err(ReadError { line: 1, reason });
        }
        let (top, path) = element.path.split_once('/').unwrap_or((element.path, ""));
        match (top, path.split_once('/').unwrap_or((path, ""))) {
            ("GrpHdr", ("MsgId", "")) => element.field()?.clone_into(&mut initiation.id),
            ("GrpHdr", _) => initiation.control.take(path, element)?,
            ("PmtInf", ("CdtTrfTxInf" | "DrctDbtTxInf", "")) => {
                let missing = || ReadError {
                    line: element.line,
                    reason: "the transaction has no amount with a currency".to_owned(),
                };
                let (transaction, details) =
                    open.take().filter(|(open, _)| !open.currency.is_empty()).ok_or_else(missing)?;
                for control in [&mut initiation.control, &mut batch.control] {
                    (control.count, control.sum) = (control.count + 1, control.sum + transaction.amount);
                }
                let (line, number) = (element.line, batch.control.count);
                return Ok(each(Transaction { line, number, batch: batch.id.clone(), ..transaction }, details));
            }
            ("PmtInf", ("CdtTrfTxInf" | "DrctDbtTxInf", path)) => {
                let (transaction, details) = open.get_or_insert_with(|| shared.clone());
                transaction.take(path, element)?;
                details.take(path, element)?;
            }
            ("PmtInf", ("PmtInfId", "")) => element.field()?.clone_into(&mut batch.id),
            ("PmtInf", ("", _)) if initiation.batches.len() >= BATCHES_MAX => {
                let reason = format!("the file has more than the limit of {BATCHES_MAX} payment blocks: split it");
                return Err(ReadError { line: element.line, reason });
            }
            ("PmtInf", ("", _)) => {
                batch.date = shared.1.execution.chars().take(10).collect();
                shared = (Transaction::default(), Details::default());
                initiation.batches.push(std::mem::take(&mut batch));
            }
            ("PmtInf", ("PmtMtd" | "ReqdExctnDt" | "ReqdColltnDt" | "DbtrAcct" | "CdtrAcct", _))
                if batch.control.count > 0 && !element.text.is_empty() =>
            {
                return Err(element.fault("it must stand before the transactions of its payment block"));
            }
            ("PmtInf", ("RmtInf", _)) => return Err(element.fault("remittance information belongs in a transaction")),
            ("PmtInf", _) => {
                batch.control.take(path, element)?;
                shared.0.take_party(path, element)?;
                shared.1.take(path, element)?;
            }
            _ => {}
        }
        Ok(true)
    })?;
    Ok(Initiation { message, ..initiation })
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = r#"<?xml version="1.0"?>
<Envelope xmlns:p="http://www.six-interbank-clearing.com/de/pain.001.001.03.ch.02.xsd"><p:Document><p:CstmrCdtTrfInitn>
<GrpHdr><MsgId>M1</MsgId><NbOfTxs>2</NbOfTxs><CtrlSum>12.5</CtrlSum></GrpHdr>
<PmtInf><PmtInfId>B1</PmtInfId><ReqdExctnDt><Dt>2026-12-01</Dt></ReqdExctnDt><DbtrAcct><Id><IBAN>CH93</IBAN></Id></DbtrAcct>
<CdtTrfTxInf><PmtId><EndToEndId>E&#49;</EndToEndId></PmtId><Amt><InstdAmt Ccy="CHF">10.00</InstdAmt></Amt>
<CdtrAgt><FinInstnId><BIC>POFICHBE</BIC></FinInstnId></CdtrAgt><Cdtr><Nm>Name</Nm></Cdtr>
<CdtrAcct><Id><Othr><Id>007</Id></Othr></Id></CdtrAcct><RmtInf><Ustrd>R &amp; <![CDATA[<D>]]></Ustrd></RmtInf></CdtTrfTxInf>
<CdtTrfTxInf><PmtId><EndToEndId>NOTPROVIDED</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">2.50</InstdAmt></Amt></CdtTrfTxInf>
</PmtInf></p:CstmrCdtTrfInitn></p:Document></Envelope>"#;

    fn all(text: &str) -> Result<(Initiation, Vec<Transaction>), ReadError> {
        let mut found = Vec::new();
        let initiation = read(text.as_bytes(), |transaction| {
            found.push(transaction);
            true
        })?;
        Ok((initiation, found))
    }

    #[test]
    fn a_national_variant_in_an_envelope_is_read_without_its_names() {
        let (initiation, found) = all(FILE).unwrap();
        assert_eq!(
            (&*initiation.message, &*initiation.id, &*initiation.batches[0].date),
            ("pain.001.001.03.ch.02", "M1", "2026-12-01")
        );
        assert_eq!(initiation.control_faults(), []);
        let [first, second] = &found[..] else { panic!("{found:?}") };
        assert_eq!((first.line, &*first.end_to_end_id, &*first.remittance), (5, "E1", "R & <D>"));
        assert_eq!(first.creditor, Party { account: "007".to_owned(), bank: "POFICHBE".to_owned() });
        assert_eq!(
            (&*second.debtor.account, &second.creditor, &*second.end_to_end_id),
            ("CH93", &Party::default(), "")
        );
        assert!(!format!("{found:?}").contains("Name"));
    }

    #[test]
    fn the_details_of_a_block_apply_to_each_of_its_transactions() {
        let block =
            "<PmtMtd>TRF</PmtMtd><BtchBookg>true</BtchBookg><ReqdExctnDt><DtTm>2026-12-01T23:00:00+01:00</DtTm>";
        let structured = "<Strd><RfrdDocInf><Nb>INV-1</Nb></RfrdDocInf><CdtrRefInf><Ref>RF18 5390 0754 7034</Ref></CdtrRefInf></Strd></RmtInf>";
        let file = FILE
            .replace("<ReqdExctnDt><Dt>2026-12-01</Dt>", block)
            .replace("</DbtrAcct>", "<Ccy>GBP</Ccy></DbtrAcct>")
            .replace("</RmtInf>", structured);
        let mut found = Vec::new();
        read_with_details(file.as_bytes(), |_, details| {
            found.push(details);
            true
        })
        .unwrap();
        let shared = Details {
            execution: "2026-12-01T23:00:00+01:00".to_owned(),
            method: "TRF".to_owned(),
            batch_booking: Some(4),
            debtor_currency: "GBP".to_owned(),
            ..Details::default()
        };
        let [creditor_name, references, documents, text] =
            ["Name", "RF18539007547034", "INV-1", "R & <D>"].map(str::to_owned);
        assert_eq!(found, [Details { creditor_name, references, documents, text, ..shared.clone() }, shared]);
        assert_eq!(message_id(file.replace("</PmtInf>", "").as_bytes()).as_deref(), Some("M1"));
    }

    #[test]
    fn wrong_control_totals_are_reported_with_their_line() {
        let faults = all(&FILE.replace(">2.50<", ">2.51<").replace(">2<", ">3<")).unwrap().0.control_faults();
        assert!(faults[0].to_string().starts_with("line 3: the control count"), "{faults:?}");
        assert!(faults[1].reason.ends_with("is 12.50, but its amounts add up to 12.51"), "{faults:?}");
    }

    #[test]
    fn hostile_and_broken_files_are_refused_with_place_and_cause() {
        let (long, deep) = ("x".repeat(2 << 20), "<a>".repeat(99));
        let (account, name) = ("9".repeat(2_000), format!("<{}/>", "a".repeat(200)));
        let texts = format!("<RmtInf>{}", "<Ustrd>text</Ustrd>".repeat(4_000));
        for (from, to, expected) in [
            ("<Envelope", "<!DOCTYPE a [<!ENTITY b \"c\">]><Envelope", "line 2: a DOCTYPE"),
            ("&amp;", "&b;", "line 7: the entity &b;"),
            (">10.00<", ">10,00<", "line 5: InstdAmt \"10,00\": it is not a number"),
            ("<Amt><InstdAmt Ccy=\"EUR\">2.50</InstdAmt></Amt>", "", "line 8: the transaction has no amount"),
            ("</p:Document></Envelope>", "", "cut off"),
            ("</Envelope>", "<p:Document/></Envelope>", "second message"),
            ("pain.001", "camt.053", "this is a camt.053"),
            ("Name", &long, "line 6: a text, tag or comment is longer"),
            ("Name", &deep, "nested"),
            ("Name", &name, "line 6: the name of an element"),
            ("CH93", &account, "it has 2000 bytes, more than the limit of 1024"),
            ("<RmtInf>", &texts, "the remittance information is longer"),
            (" Ccy=\"EUR\"", "", "line 8: the transaction has no amount with a currency"),
            ("</PmtInf>", "<ReqdExctnDt>2030-01-01</ReqdExctnDt></PmtInf>", "must stand before the transactions"),
        ] {
            let error = all(&FILE.replace(from, to)).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
