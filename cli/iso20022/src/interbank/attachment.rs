//! A credit transfer with every element that its sender gave it, valid against pacs.008.001.08.

use super::schema::{REMITTANCE, TRANSACTION, conform, sort};
use super::tree::{BYTES_MAX, Builder, Node, too_long};
use super::{Fault, FurtherElements, Kind, Transaction, is_further};
use crate::initiation::electronic_reference;
use crate::reading::walk;
use std::collections::BTreeSet;

/// The elements of a group header that hold for each transaction that lacks them.
pub(super) const INHERITED: [&str; 4] = ["PmtTpInf", "IntrBkSttlmDt", "InstgAgt", "InstdAgt"];

/// The starts of the paths that the fields of a [`Transaction`] hold, or that only concern the settlement between the banks.
const PLAIN: &str = "PmtId PmtTpInf IntrBkSttlm Sttlm AccptncDtTm PoolgAdjstmntDt ChrgBr InstgAgt InstdAgt DbtrAgt/ \
    CdtrAgt/ Dbtr/Nm Cdtr/Nm Dbtr/PstlAdr Cdtr/PstlAdr DbtrAcct/ CdtrAcct/ RmtInf/Ustrd";

/// A `CdtTrfTxInf` of at most 16 KiB.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Attachment(Node);

impl Attachment {
    /// Adds what a transaction inherits from its group header, and the mandatory elements that say nothing new.
    pub(super) fn new(mut node: Node, inherited: &[Node]) -> Result<Self, Fault> {
        let agent = |name| Node::parent(name, vec![Node::leaf("FinInstnId", "")]);
        for default in inherited.iter().chain(&[Node::leaf("ChrgBr", "SLEV"), agent("DbtrAgt"), agent("CdtrAgt")]) {
            if node.find(&default.name).is_none() {
                node.children.push(default.clone());
            }
        }
        sort(&mut node, TRANSACTION);
        conform(&mut node, TRANSACTION)?;
        if node.to_xml().len() > BYTES_MAX { Err(too_long()) } else { Ok(Self(node)) }
    }

    /// Its one XML text.
    pub fn to_xml(&self) -> String {
        self.0.to_xml()
    }

    /// Its `Strd` elements.
    pub fn structured_remittance(&self) -> String {
        let items = self.0.find("RmtInf").into_iter().flat_map(|own| &own.children);
        items.filter(|item| item.name == "Strd").map(Node::to_xml).collect()
    }

    /// Its purpose, tax data and the like.
    pub fn further_elements(&self) -> FurtherElements {
        FurtherElements::of(&self.0)
    }

    /// Whether it tells the creditor no more than names, addresses, accounts, the end-to-end id and a remittance text.
    pub fn is_plain(&self) -> bool {
        self.0.leaves().iter().all(|(path, text)| text.is_empty() || is_plain(path))
    }

    /// Whether it has instructions that only a core system can follow.
    pub fn instructs_creditor_agent(&self) -> bool {
        self.0.find("InstrForCdtrAgt").is_some()
    }

    pub(super) fn has_settlement_date(&self) -> bool {
        self.0.find("IntrBkSttlmDt").is_some()
    }

    /// Its XML text, with this UETR if it has none. A settlement date, if given, replaces the one that its sender intended.
    pub(super) fn as_settled(&self, uetr: &str, date: &str) -> String {
        let mut node = self.0.clone();
        for stated in node.children.iter_mut().filter(|own| own.name == "IntrBkSttlmDt" && !date.is_empty()) {
            *stated = Node::leaf("IntrBkSttlmDt", date);
        }
        for ids in node.children.iter_mut().filter(|own| own.name == "PmtId" && own.find("UETR").is_none()) {
            let place = ids.children.iter().take_while(|id| id.name != "ClrSysRef").count();
            ids.children.insert(place, Node::leaf("UETR", uetr));
        }
        node.to_xml()
    }

    /// Fills in the texts that are joined from several elements, without a limit.
    pub(super) fn summarise(&self, transaction: &mut Transaction) {
        let Transaction { debtor, creditor, remittance, ultimate_debtor, ultimate_creditor, .. } = transaction;
        remittance.clear();
        for (path, text) in self.0.leaves().into_iter().filter(|(_, text)| !text.is_empty()) {
            let text = text.replace(['\n', '\r', '\t'], " ");
            let (all, separator, text) = match path.as_str() {
                "UltmtDbtr/Nm" => (&mut *ultimate_debtor, "", text),
                "UltmtCdtr/Nm" => (&mut *ultimate_creditor, "", text),
                "RmtInf/Strd/CdtrRefInf/Ref" => (&mut *remittance, " ", electronic_reference(&text)),
                "RmtInf/Ustrd"
                | "RmtInf/Strd/AddtlRmtInf"
                | "RmtInf/Strd/RfrdDocInf/Nb"
                | "RmtInf/Strd/TaxRmt/RefNb" => (&mut *remittance, " ", text),
                path => match party_of_address_line(path) {
                    Some("Dbtr") => (&mut debtor.address.other, ", ", text),
                    Some("Cdtr") => (&mut creditor.address.other, ", ", text),
                    _ => continue,
                },
            };
            let separator = if all.is_empty() { "" } else { separator };
            all.extend([separator, text.as_str()]);
        }
    }
}

fn is_plain(path: &str) -> bool {
    PLAIN.split(' ').any(|own| path.starts_with(own))
}

/// For each transaction of a pacs.008, up to 16 elements that reach the creditor's bank whole only in an attachment.
pub fn omissions(message: &[u8]) -> Vec<BTreeSet<String>> {
    let (mut all, mut open, mut common) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    // The caller has read the message, and reported any fault.
    let _ = walk(message, |element| {
        let path = element.path.strip_prefix("CdtTrfTxInf/").unwrap_or_default();
        match element.path.split('/').collect::<Vec<_>>().as_slice() {
            ["CdtTrfTxInf"] => all.push(std::mem::take(&mut open)),
            ["GrpHdr", "PmtTpInf", "CtgyPurp"] => _ = common.insert("PmtTpInf/CtgyPurp"),
            ["SplmtryData"] => _ = common.insert("SplmtryData"),
            ["CdtTrfTxInf", names @ ..] if open.len() < 14 && (!is_plain(path) || is_further(names)) => {
                open.extend(match names {
                    ["SplmtryData"] => Some(path.to_owned()),
                    _ if element.text.is_empty() => None,
                    [parent @ ("Dbtr" | "Cdtr" | "PmtTpInf" | "RmtInf"), name, ..] => {
                        Some(format!("{parent}/{name:.20}"))
                    }
                    _ => names.first().map(|name| format!("{name:.20}")),
                });
            }
            _ => {}
        }
        Ok(true)
    });
    for own in &mut all {
        own.extend(common.iter().copied().map(str::to_owned));
    }
    all
}

/// The party's path, if an element is a part of an address that has no field of its own.
pub(super) fn party_of_address_line(path: &str) -> Option<&str> {
    let (party, part) = path.split_once("/PstlAdr/")?;
    let has_field = matches!(part, "StrtNm" | "BldgNb" | "PstCd" | "TwnNm" | "Ctry");
    (!has_field && !part.starts_with("AdrTp")).then_some(party)
}

/// A pacs.008 with this content.
pub(super) fn document(content: &str) -> String {
    document_of(Kind::Transfer, content)
}

/// A message of any type with this content.
pub(super) fn document_of(kind: Kind, content: &str) -> String {
    let (name, root) = (kind.name(), kind.root());
    format!("<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:{name}\"><{root}>{content}</{root}></Document>")
}

/// The one XML text of some `Strd` elements.
///
/// # Errors
/// The text has anything else, or is invalid against the schema.
pub fn structured_remittance(xml: &str) -> Result<String, Fault> {
    if xml.is_empty() {
        return Ok(String::new());
    }
    let mut node = parse("RmtInf", xml)?;
    if node.children.iter().any(|item| item.name != "Strd") {
        return Err(Fault::new("CH17", "structured remittance information consists of Strd elements"));
    }
    conform(&mut node, REMITTANCE)?;
    Ok(node.children.iter().map(Node::to_xml).collect())
}

/// The element with this name and content.
pub(super) fn parse(name: &str, xml: &str) -> Result<Node, Fault> {
    let mut builder = Builder::default();
    let walked = walk(document(&format!("<{name}>{xml}</{name}>")).as_bytes(), |element| {
        builder.take(element);
        Ok(true)
    });
    walked.map_err(|error| Fault::new("FF01", error.to_string()))?;
    let all = <[Node; 1]>::try_from(builder.finish()?);
    all.map(|[node]| node).map_err(|_| Fault::new("CH17", format!("an element is outside {name}")))
}
