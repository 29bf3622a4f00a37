//! The elements of a credit transfer for which a payment between ledgers has no field: they travel as XML.

use super::Fault;
use super::attachment::parse;
use super::schema::{TRANSACTION, conform_part};
use super::tree::Node;

/// Those that only a core system's transaction can give.
const FROM_BANKS: [&str; 5] = ["InstdAmt", "XchgRate", "ChrgsInf", "InitgPty", "SplmtryData"];

/// Whether the element with this path below a transaction is one of them, or lies in one.
pub(crate) fn is_further(path: &[&str]) -> bool {
    match path {
        ["UltmtDbtr" | "UltmtCdtr", name, ..] => *name != "Nm",
        ["Dbtr" | "Cdtr", name, ..] => !matches!(*name, "Nm" | "PstlAdr"),
        ["PmtTpInf", "CtgyPurp", ..] | ["Purp" | "RgltryRptg" | "Tax" | "RltdRmtInf", ..] => true,
        _ => false,
    }
}

/// Gives an element of pain.001.001.03 its present form.
fn modernise(node: &mut Node) {
    if node.name == "SplmtryData" {
        return;
    }
    node.children.iter_mut().for_each(modernise);
    match node.name.as_str() {
        "AdmstnZn" => "AdmstnZone".clone_into(&mut node.name),
        "AdrTp" | "CtgyPurp" if node.children.is_empty() => {
            *node = Node::parent(&node.name, vec![Node::leaf("Cd", &node.text)])
        }
        "RltdRmtInf" if node.find("RmtLctnMtd").is_some() => {
            let mut location: Vec<Node> = node.children.extract_if(.., |own| own.name.starts_with("RmtLctn")).collect();
            for part in &mut location {
                part.name = part.name.replace("RmtLctn", "");
            }
            node.children.push(Node::parent("RmtLctnDtls", location));
        }
        _ => {}
    }
}

/// A transaction's purposes, tax data, regulatory reporting and related remittance information, its parties' ids, and all
/// about its ultimate parties except their names. They are valid against pacs.008.001.08.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FurtherElements(Vec<Node>);

impl FurtherElements {
    /// Reads their XML text, which may be empty.
    ///
    /// # Errors
    /// It has anything else, or is invalid against the schema.
    pub fn read(xml: &str) -> Result<Self, Fault> {
        if xml.is_empty() {
            return Ok(Self::default());
        }
        let mut node = parse("CdtTrfTxInf", xml)?;
        modernise(&mut node);
        conform_part(&mut node, TRANSACTION)?;
        let own = Self::of(&node);
        match node.children.iter().find(|child| !own.0.contains(child)) {
            Some(other) => Err(Fault::new("CH17", format!("/{} has content that cannot be carried", other.name))),
            None => Ok(own),
        }
    }

    pub(super) fn of(transaction: &Node) -> Self {
        let mut all = transaction.children.clone();
        all.retain_mut(|own| {
            if FROM_BANKS.contains(&own.name.as_str()) {
                return true;
            }
            own.children.retain(|child| is_further(&[own.name.as_str(), child.name.as_str()]));
            !own.children.is_empty()
        });
        Self(all)
    }

    /// Whether a customer of a ledger may give all of them.
    pub fn are_for_customers(&self) -> bool {
        self.named(&FROM_BANKS).is_empty()
    }

    /// Their one XML text.
    pub fn to_xml(&self) -> String {
        self.0.iter().map(Node::to_xml).collect()
    }

    /// Whether screening or an authority needs one of them. The others only inform the creditor.
    pub(crate) fn are_essential(&self) -> bool {
        self.0.iter().any(|own| !matches!(own.name.as_str(), "Dbtr" | "Cdtr" | "PmtTpInf" | "Purp" | "RltdRmtInf"))
    }

    /// The XML text of those with these names.
    pub(crate) fn named(&self, names: &[&str]) -> String {
        self.0.iter().filter(|own| names.contains(&own.name.as_str())).map(Node::to_xml).collect()
    }

    /// The XML text of a party's parts.
    pub(crate) fn within(&self, party: &str) -> String {
        self.0.iter().filter(|own| own.name == party).flat_map(|own| &own.children).map(Node::to_xml).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::FurtherElements;

    #[test]
    fn older_forms_are_converted_and_nothing_can_replace_a_field_of_the_payment() {
        let old = FurtherElements::read("<RltdRmtInf><RmtId>7</RmtId><RmtLctnMtd>POST</RmtLctnMtd></RltdRmtInf>");
        let new = "<RltdRmtInf><RmtId>7</RmtId><RmtLctnDtls><Mtd>POST</Mtd></RmtLctnDtls></RltdRmtInf>";
        assert_eq!(old.unwrap().to_xml(), new);
        for xml in [
            "<Dbtr><Nm>Somebody Else</Nm></Dbtr>",
            "<Cdtr><Nm>Somebody Else</Nm></Cdtr>",
            "<CdtrAcct><Id><Othr><Id>1</Id></Othr></Id></CdtrAcct>",
            "<Purp><Cd>SALARY</Cd></Purp>",
            "<Purp><Cd>SALA</Cd></Purp><Purp><Cd>SALA</Cd></Purp>",
            "</CdtTrfTxInf><CdtTrfTxInf>",
            "text",
        ] {
            assert!(FurtherElements::read(xml).is_err(), "{xml}");
        }
    }
}
