//! Reading payment initiations: credit transfers (pain.001) and direct debits (pain.008).

use crate::decimal::Decimal;
use crate::reading::{Element, ReadError, walk};
use std::io::BufRead;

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
    fn take_party(&mut self, path: &str, text: &str) {
        let (party, path) = match (path.strip_prefix("Dbtr"), path.strip_prefix("Cdtr")) {
            (Some(path), _) => (&mut self.debtor, path),
            (_, Some(path)) => (&mut self.creditor, path),
            (None, None) => return,
        };
        match path {
            "Acct/Id/IBAN" | "Acct/Id/Othr/Id" => text.clone_into(&mut party.account),
            "Agt/FinInstnId/BIC" | "Agt/FinInstnId/BICFI" => text.clone_into(&mut party.bank),
            "Agt/FinInstnId/ClrSysMmbId/MmbId" | "Agt/FinInstnId/Othr/Id"
                if party.bank.is_empty() && text != "NOTPROVIDED" =>
            {
                text.clone_into(&mut party.bank);
            }
            _ => {}
        }
    }

    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        let text = element.text;
        match path {
            "PmtId/InstrId" => text.clone_into(&mut self.instruction_id),
            "PmtId/EndToEndId" if text != "NOTPROVIDED" => text.clone_into(&mut self.end_to_end_id),
            "Amt/InstdAmt" | "Amt/EqvtAmt/Amt" | "InstdAmt" if !self.currency.is_empty() => {
                return Err(element.fault("the transaction has a second amount"));
            }
            "Amt/InstdAmt" | "Amt/EqvtAmt/Amt" | "InstdAmt" => {
                (self.amount, self.currency) = (element.decimal()?, element.currency.to_owned());
            }
            "Amt/EqvtAmt/CcyOfTrf" if text != self.currency => text.clone_into(&mut self.transfer_currency),
            "DrctDbtTx/MndtRltdInf/MndtId" => text.clone_into(&mut self.mandate),
            "RmtInf/Ustrd" => self.remittance.extend([if self.remittance.is_empty() { "" } else { " " }, text]),
            "RmtInf/Strd/CdtrRefInf/Ref" if self.remittance.is_empty() => text.clone_into(&mut self.remittance),
            _ => self.take_party(path, text),
        }
        Ok(())
    }
}

/// Gives each transaction of a message to `each`, for as long as that says so.
///
/// # Errors
/// It is no well-formed pain.001 or pain.008, or an amount is missing or malformed.
pub fn read(input: impl BufRead, mut each: impl FnMut(Transaction) -> bool) -> Result<Initiation, ReadError> {
    let (mut initiation, mut batch) = (Initiation::default(), Batch::default());
    // What the block says of all its transactions, and the one that is being read.
    let (mut shared, mut open) = (Transaction::default(), None::<Transaction>);
    let message = walk(input, |element| {
        if !element.message.starts_with("pain.001.") && !element.message.starts_with("pain.008.") {
            let reason = format!("this is a {} message, but a payment file is pain.001 or pain.008", element.message);
            return Err(ReadError { line: 1, reason });
        }
        let (top, path) = element.path.split_once('/').unwrap_or((element.path, ""));
        match (top, path.split_once('/').unwrap_or((path, ""))) {
            ("GrpHdr", ("MsgId", "")) => element.text.clone_into(&mut initiation.id),
            ("GrpHdr", _) => initiation.control.take(path, element)?,
            ("PmtInf", ("CdtTrfTxInf" | "DrctDbtTxInf", "")) => {
                let missing = || ReadError {
                    line: element.line,
                    reason: "the transaction has no amount with a currency".to_owned(),
                };
                let transaction = open.take().filter(|open| !open.currency.is_empty()).ok_or_else(missing)?;
                for control in [&mut initiation.control, &mut batch.control] {
                    (control.count, control.sum) = (control.count + 1, control.sum + transaction.amount);
                }
                let (line, number) = (element.line, batch.control.count);
                return Ok(each(Transaction { line, number, batch: batch.id.clone(), ..transaction }));
            }
            ("PmtInf", ("CdtTrfTxInf" | "DrctDbtTxInf", path)) => {
                open.get_or_insert_with(|| shared.clone()).take(path, element)?
            }
            ("PmtInf", ("PmtInfId", "")) => element.text.clone_into(&mut batch.id),
            ("PmtInf", ("ReqdExctnDt" | "ReqdColltnDt", _)) if !element.text.is_empty() => {
                batch.date = element.text.chars().take(10).collect();
            }
            ("PmtInf", ("", _)) => {
                shared = Transaction::default();
                initiation.batches.push(std::mem::take(&mut batch));
            }
            ("PmtInf", _) => {
                batch.control.take(path, element)?;
                shared.take_party(path, element.text);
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
    fn wrong_control_totals_are_reported_with_their_line() {
        let faults = all(&FILE.replace(">2.50<", ">2.51<").replace(">2<", ">3<")).unwrap().0.control_faults();
        assert!(faults[0].to_string().starts_with("line 3: the control count"), "{faults:?}");
        assert!(faults[1].reason.ends_with("is 12.50, but its amounts add up to 12.51"), "{faults:?}");
    }

    #[test]
    fn hostile_and_broken_files_are_refused_with_place_and_cause() {
        let (long, deep) = ("x".repeat(2 << 20), "<a>".repeat(99));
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
        ] {
            let error = all(&FILE.replace(from, to)).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
