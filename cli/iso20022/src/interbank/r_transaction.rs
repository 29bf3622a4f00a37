//! An R-transaction: a return, a recall or its answer, with every element that its sender gave it.

use super::schema::{conform, sort};
use super::tree::{BYTES_MAX, Builder, Node, too_long};
use super::{Fault, Kind, Party, Transaction};
use crate::decimal::Decimal;
use crate::reading::Element;

/// The elements that gateways pass on without an attachment, or that the receiver knows from the payment.
const PLAIN: &str = "RtrId CxlId CxlStsId OrgnlGrpInf OrgnlEndToEndId OrgnlTxId OrgnlUETR OrgnlIntrBkSttlmAmt \
    RtrdIntrBkSttlmAmt IntrBkSttlmDt ChrgBr TxCxlSts OrgnlTxRef";
const REASONS: [&str; 3] = ["RtrRsnInf", "CxlRsnInf", "CxlStsRsnInf"];
/// A reader that searches by name must not find a second transaction in supplementary data.
const RESERVED: [&str; 4] = ["TxInf", "TxInfAndSts", "OrgnlUETR", "RtrdIntrBkSttlmAmt"];
const REFERENCE: &str = "OriginalTransactionReference28";

/// A `TxInf` or `TxInfAndSts` of at most 16 KiB, valid against the schema in which its type is written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RTransaction {
    kind: Kind,
    node: Node,
    /// The `Sts/Conf` of a camt.029.
    pub(super) confirmation: String,
}

const fn model_of(kind: Kind) -> &'static str {
    match kind {
        Kind::Return => "PaymentTransaction112",
        Kind::Recall => "PaymentTransaction106",
        _ => "PaymentTransaction102",
    }
}

impl RTransaction {
    /// Its one XML text. That of an answer begins with its message's status.
    pub fn to_xml(&self) -> String {
        let status = match self.kind {
            Kind::Resolution => Node::parent("Sts", vec![Node::leaf("Conf", &self.confirmation)]).to_xml(),
            _ => String::new(),
        };
        status + &self.node.to_xml()
    }

    /// The elements that do not reach the other bank unless it is attached.
    pub fn further_names(&self) -> Vec<String> {
        let mut names = Vec::new();
        for child in &self.node.children {
            if REASONS.contains(&child.name.as_str()) {
                names.extend(child.find("Orgtr").map(|_| format!("{}/Orgtr", child.name)));
            } else if !PLAIN.split(' ').any(|name| name == child.name) {
                names.push(child.name.clone());
            }
        }
        names.dedup();
        names
    }

    /// Its element, with what it lacks from the one that the receiving gateway derives from the payment. That gateway's ids,
    /// amounts, accounts and settlement date replace any others, because the core system books by them.
    pub(super) fn completed(&self, derived: Self, payment: &Transaction) -> String {
        let mut node = self.node.clone();
        for own in derived.node.children {
            let Some(given) = node.children.iter_mut().find(|given| given.name == own.name) else {
                node.children.push(own);
                continue;
            };
            match own.name.as_str() {
                "OrgnlGrpInf" => {
                    let created = given.find("OrgnlCreDtTm").cloned();
                    given.children = own.children.into_iter().chain(created).collect();
                }
                "OrgnlEndToEndId" | "OrgnlTxId" | "OrgnlUETR" | "IntrBkSttlmDt" => *given = own,
                "OrgnlIntrBkSttlmAmt" | "RtrdIntrBkSttlmAmt" if !is_same_amount(given, &own) => *given = own,
                "OrgnlTxRef" => complete_reference(given, own, payment),
                _ => {}
            }
        }
        sort(&mut node, model_of(self.kind));
        node.to_xml()
    }
}

fn is_same_amount(one: &Node, other: &Node) -> bool {
    one.attributes == other.attributes && one.text.parse::<Decimal>().ok() == other.text.parse::<Decimal>().ok()
}

fn names(account: &Node, party: &Party) -> bool {
    let id = account.find("Id/IBAN").or_else(|| account.find("Id/Othr/Id"));
    id.is_some_and(|id| [&party.iban, &party.account].contains(&&id.text))
}

fn complete_reference(reference: &mut Node, derived: Node, payment: &Transaction) {
    reference.children.retain(|given| match given.name.as_str() {
        "DbtrAcct" => names(given, &payment.debtor),
        "CdtrAcct" => names(given, &payment.creditor),
        _ => true,
    });
    for own in derived.children {
        if reference.find(&own.name).is_none() {
            reference.children.push(own);
        }
    }
    sort(reference, REFERENCE);
}

/// Collects the R-transactions of a message, and what they inherit from it.
#[derive(Default)]
pub(super) struct Collector {
    tree: Builder,
    /// What holds for all transactions of the message, and for those of the open group.
    of_message: Vec<Node>,
    of_group: Vec<Node>,
    fault: Option<Fault>,
}

impl Collector {
    /// Takes an element that has ended. Its `path` leaves out `Undrlyg` and `CxlDtls`.
    pub(super) fn take(&mut self, path: &str, element: &Element<'_>) {
        let is_case = |name: &str| matches!(name, "Case" | "RslvdCase");
        let (is_of_group, rest) = match path.split('/').collect::<Vec<_>>().as_slice() {
            ["TxInf" | "TxInfAndSts", ..] => return self.tree.take(element),
            ["Undrlyg" | "CxlDtls"] => return self.of_group.clear(),
            ["GrpHdr", "IntrBkSttlmDt" | "InstgAgt" | "InstdAgt", rest @ ..] => (false, rest.len()),
            [name, rest @ ..] if is_case(name) => (false, rest.len()),
            ["OrgnlGrpInf" | "OrgnlGrpInfAndCxl" | "OrgnlGrpInfAndSts", name, rest @ ..]
                if is_case(name) || REASONS.contains(name) =>
            {
                (true, rest.len())
            }
            _ => return,
        };
        self.tree.take(element);
        if rest == 0 {
            match std::mem::take(&mut self.tree).finish() {
                Ok(nodes) if is_of_group => self.of_group.extend(nodes),
                Ok(nodes) => self.of_message.extend(nodes),
                Err(fault) => self.fault = Some(fault),
            }
        }
        if self.of_group.len() + self.of_message.len() > 16 {
            self.of_group.clear();
            self.of_message.clear();
            self.fault = Some(too_long());
        }
    }

    /// The transaction that has just ended.
    pub(super) fn finish(&mut self, kind: Kind, confirmation: &str) -> Result<RTransaction, Fault> {
        let mut node = std::mem::take(&mut self.tree).finish()?.pop().unwrap_or_default();
        self.fault.clone().map_or(Ok(()), Err)?;
        for defaults in [&self.of_group, &self.of_message] {
            let lacking: Vec<Node> = defaults.iter().filter(|own| node.find(&own.name).is_none()).cloned().collect();
            node.children.extend(lacking);
        }
        sort(&mut node, model_of(kind));
        conform(&mut node, model_of(kind))?;
        let mut supplements = node.children.iter().filter(|child| child.name == "SplmtryData").flat_map(Node::leaves);
        if supplements.any(|(path, _)| path.split('/').any(|name| RESERVED.contains(&name))) {
            return Err(Fault::new("CH17", "SplmtryData contains a payment's id or amount"));
        }
        let confirmation = if kind == Kind::Resolution { confirmation.to_owned() } else { String::new() };
        let transaction = RTransaction { kind, node, confirmation };
        if transaction.to_xml().len() > BYTES_MAX { Err(too_long()) } else { Ok(transaction) }
    }
}
