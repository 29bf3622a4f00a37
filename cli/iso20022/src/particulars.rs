//! The parts of a pain.001 transaction that only a payment to another bank carries. Internal to Syndic's crates.

use crate::interbank::is_further;
use crate::reading::{Element, ReadError, walk};
use quick_xml::escape::escape;
use std::io::BufRead;

/// Far more than any payment can carry in one part.
const PART_BYTES_MAX: usize = 64 * 1024;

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
            ["RmtInf", "Strd", ..] => {
                let xml = self.xml(names.get(1..).unwrap_or_default(), element);
                append(&mut self.structured, "", &xml, element)?;
            }
            _ if self.depth >= names.len() || (is_further(&names) && !text.is_empty()) => {
                let xml = self.xml(&names, element);
                append(&mut self.further, "", &xml, element)?;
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
            self.further.insert_str(0, &block.further);
        }
        self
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
