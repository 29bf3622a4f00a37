//! The parts of a pain.001 transaction that only a payment to another bank carries. Internal to Syndic's crates.
//!
//! Every element is an order to the payer's own bank, has a field, or is a further element. So one that is unknown here makes
//! its payment invalid, and is never dropped.

use crate::interbank::{Fault, FurtherElements, is_further, structured_remittance};
use crate::reading::{Element, ReadError, walk};
use quick_xml::escape::escape;
use std::collections::BTreeMap;
use std::io::BufRead;

/// Far more than any payment can carry in one part.
const PART_BYTES_MAX: usize = 64 * 1024;

/// The starts of the names of the elements that have a field, or that tell the payer's bank what to pay, when and how.
const ORDER: &str = "Pmt BtchBookg NbOfTxs CtrlSum Reqd PoolgAdjstmntDt Amt XchgRateInf Chrg ChqInstr InstrFor IntrmyAgt \
    Dbtr Cdtr Ultmt RmtInf";

fn travels_as_xml(names: &[&str]) -> bool {
    let is_unknown = |name: &&str| !name.is_empty() && !ORDER.split(' ').any(|own| name.starts_with(own));
    is_further(names) || names.first().is_some_and(is_unknown)
}

/// Street, building, post code, town, country, and everything else.
pub type Address = [String; 6];

/// Those of one transaction, its block's included. What the file does not have is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Particulars {
    /// `Dbtr/Nm`.
    pub debtor_name: String,
    /// `Dbtr/PstlAdr`.
    pub debtor_address: Address,
    /// `Cdtr/PstlAdr`.
    pub creditor_address: Address,
    /// `UltmtDbtr/Nm`.
    pub ultimate_debtor: String,
    /// `UltmtCdtr/Nm`.
    pub ultimate_creditor: String,
    /// All `Ustrd` texts.
    pub unstructured: String,
    /// All `Strd` elements, as XML.
    pub structured: String,
    /// The purpose, tax data and the like, as XML.
    pub further: String,
    /// The parts of `further` by their names. A transaction's named part replaces its block's.
    parts: BTreeMap<String, String>,
    /// Whether `structured` has more than the references with which a row's text begins.
    exceeds_references: bool,
    /// Whether the transaction names an ultimate debtor, which replaces its block's.
    has_ultimate_debtor: bool,
    /// How many elements of `structured` or `further` are open.
    depth: usize,
}

fn append(all: &mut String, separator: &str, text: &str, element: &Element<'_>) -> Result<(), ReadError> {
    all.extend([if all.is_empty() { "" } else { separator }, text]);
    if all.len() > PART_BYTES_MAX {
        return Err(element.fault(format_args!("this part of the transaction is longer than {PART_BYTES_MAX} bytes")));
    }
    Ok(())
}

impl Particulars {
    fn take(&mut self, path: &str, element: &Element<'_>) -> Result<(), ReadError> {
        let (names, text) = (path.split('/').collect::<Vec<_>>(), element.text.replace(['\n', '\t'], " "));
        self.has_ultimate_debtor |= path.starts_with("UltmtDbtr/") && !text.is_empty();
        match *names.as_slice() {
            ["RmtInf", "Strd", ref rest @ ..] => {
                self.exceeds_references |=
                    !text.is_empty() && !matches!(rest, ["CdtrRefInf", ..] | ["RfrdDocInf", "Nb"]);
                let xml = self.xml(names.get(1..).unwrap_or_default(), element);
                append(&mut self.structured, "", &xml, element)?;
            }
            [name, ..] if self.depth >= names.len() || (travels_as_xml(&names) && !text.is_empty()) => {
                let xml = self.xml(&names, element);
                // All other names share one part, which bounds the memory.
                let key = if matches!(name, "UltmtDbtr" | "PmtTpInf") { name } else { "" };
                append(self.parts.entry(key.to_owned()).or_default(), "", &xml, element)?;
            }
            _ if text.is_empty() => {}
            ["RmtInf", "Ustrd"] => append(&mut self.unstructured, " ", &text, element)?,
            ["Dbtr", "Nm"] => self.debtor_name = element.field().map(|_| text)?,
            ["UltmtDbtr", "Nm"] => self.ultimate_debtor = element.field().map(|_| text)?,
            ["UltmtCdtr", "Nm"] => self.ultimate_creditor = element.field().map(|_| text)?,
            ["Cdtr", "Nm"] | ["Dbtr" | "Cdtr", "PstlAdr", "AdrTp", ..] => {}
            [party @ ("Dbtr" | "Cdtr"), "PstlAdr", name] => {
                let [street, building, post_code, town, country, other] =
                    if party == "Dbtr" { &mut self.debtor_address } else { &mut self.creditor_address };
                let part = match name {
                    "StrtNm" => street,
                    "BldgNb" => building,
                    "PstCd" => post_code,
                    "TwnNm" => town,
                    "Ctry" => country,
                    _ => other,
                };
                append(part, " ", &text, element)?;
            }
            _ => {}
        }
        Ok(())
    }

    /// Elements arrive as they end, so the first child opens its parents.
    fn xml(&mut self, names: &[&str], element: &Element<'_>) -> String {
        let Some((name, parents)) = names.split_last() else { return String::new() };
        let mut xml: String = parents.iter().skip(self.depth).flat_map(|parent| ["<", *parent, ">"]).collect();
        if self.depth <= parents.len() {
            let is_amount = name.ends_with("Amt") && !element.text.is_empty();
            let currency = if is_amount { format!(" Ccy=\"{}\"", escape(element.currency)) } else { String::new() };
            xml.extend(["<", *name, currency.as_str(), ">", &*escape(element.text)]);
        }
        xml.extend(["</", *name, ">"]);
        self.depth = parents.len();
        xml
    }

    fn within(mut self, block: &Self) -> Self {
        (self.debtor_name, self.debtor_address) = (block.debtor_name.clone(), block.debtor_address.clone());
        if !self.has_ultimate_debtor {
            self.ultimate_debtor.clone_from(&block.ultimate_debtor);
        }
        let inherited = block.parts.iter().filter(|(name, _)| match name.as_str() {
            "" => true,
            "UltmtDbtr" => !self.has_ultimate_debtor,
            name => !self.parts.contains_key(name),
        });
        self.further = inherited.chain(&self.parts).map(|(_, xml)| xml.as_str()).collect();
        self
    }

    /// Reduces them to what is sent beside a row with this remittance text. Towards line version 1, what only informs the
    /// payee is left out, as in release 0.3.0: the result is then true, and the payer must be told.
    ///
    /// # Errors
    /// An element is invalid, or no payment can carry it.
    pub fn prepare(&mut self, row_text: &str, reads_v2: bool) -> Result<bool, Fault> {
        let further = FurtherElements::read(&self.further)?;
        if !further.are_for_customers() {
            return Err(Fault::new("CH17", "SplmtryData, and elements that only a bank can give, cannot be carried"));
        }
        self.structured = structured_remittance(&self.structured)?;
        // The row's text begins with the structured references, and may have lost its end to them.
        if row_text.contains(&self.unstructured) {
            self.unstructured.clear();
        }
        if reads_v2 || further.are_essential() {
            self.further = further.to_xml();
            return Ok(false);
        }
        if self.unstructured.is_empty() && !self.exceeds_references {
            self.structured.clear();
        }
        Ok(!std::mem::take(&mut self.further).is_empty())
    }
}

/// Gives those of each credit transfer to `each`, with its number in the message, from 1.
///
/// # Errors
/// The message is not well-formed, or a part is far too long.
pub fn read(input: impl BufRead, mut each: impl FnMut(usize, Particulars)) -> Result<(), ReadError> {
    let (mut block, mut open, mut number) = (Particulars::default(), None::<Particulars>, 0);
    let visit = |element: &Element<'_>| {
        match (element.path, element.path.strip_prefix("PmtInf/CdtTrfTxInf/")) {
            (_, Some(path)) => open.get_or_insert_default().take(path, element)?,
            ("PmtInf/CdtTrfTxInf", _) => {
                number += 1;
                each(number, open.take().unwrap_or_default().within(&block));
            }
            ("PmtInf", _) => block = Particulars::default(),
            (path, _) => block.take(path.strip_prefix("PmtInf/").unwrap_or_default(), element)?,
        }
        Ok(true)
    };
    walk(input, visit).map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn structured_remittance_is_kept_element_for_element_and_a_block_covers_only_its_own_transactions() {
        let structured = "<Strd><RfrdDocInf><Nb>17 &amp; 18</Nb></RfrdDocInf><RfrdDocInf><Nb>19</Nb></RfrdDocInf>\
            <RfrdDocAmt><RmtdAmt Ccy=\"EUR\">5.00</RmtdAmt></RfrdDocAmt></Strd><Strd><AddtlRmtInf>x</AddtlRmtInf></Strd>";
        let file = format!(
            "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pain.001.001.09'><CstmrCdtTrfInitn>
            <PmtInf><UltmtDbtr><Nm>Parent</Nm></UltmtDbtr><CdtTrfTxInf><RmtInf>{structured}</RmtInf></CdtTrfTxInf></PmtInf>
            <PmtInf><CdtTrfTxInf><Cdtr><PstlAdr><TwnNm>Rotterdam</TwnNm></PstlAdr></Cdtr><Tax><RefNb>1</RefNb></Tax>
            </CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>"
        );
        let mut all = Vec::new();
        read(file.as_bytes(), |_, found| all.push(found)).unwrap();
        assert_eq!([&all[0].structured, &all[0].ultimate_debtor, &all[1].ultimate_debtor], [structured, "Parent", ""]);
        assert_eq!((&*all[1].creditor_address[3], &*all[1].further), ("Rotterdam", "<Tax><RefNb>1</RefNb></Tax>"));
    }
}
