//! Reading pacs.008, pacs.002, pacs.004, pacs.028, camt.056 and camt.029, in any version and envelope.

use super::attachment::{Attachment, INHERITED, document, document_of, party_of_address_line};
use super::r_transaction::Collector;
use super::tree::{Builder, Node, is_forbidden};
use super::{Address, Fault, Kind, Message, NOT_PROVIDED, Original, Party, Refusal, Transaction};
use super::{is_valid_amount, is_valid_country, is_valid_currency, is_valid_uetr};
use crate::decimal::Decimal;
use crate::initiation::electronic_reference;
use crate::reading::{Element, walk};

/// The most transactions in one message.
pub const TRANSACTIONS_MAX: usize = 1_000;

/// Elements of a credit transfer that change neither who is paid, nor how much, nor when. Without an attachment, any
/// other element that is not read rejects the transaction.
const WITHOUT_EFFECT: &[&str] = &[
    "PmtId",
    "PmtTpInf",
    "SttlmPrty",
    "SttlmTmIndctn",
    "PoolgAdjstmntDt",
    "InstdAmt",
    "XchgRate",
    "ChrgBr",
    "ChrgsInf",
    "PrvsInstgAgt1",
    "PrvsInstgAgt1Acct",
    "PrvsInstgAgt2",
    "PrvsInstgAgt2Acct",
    "PrvsInstgAgt3",
    "PrvsInstgAgt3Acct",
    "InstgAgt",
    "InstdAgt",
    "InitgPty",
    "Dbtr",
    "DbtrAcct",
    "DbtrAgt",
    "Cdtr",
    "CdtrAcct",
    "CdtrAgt",
    "Purp",
    "RgltryRptg",
    "Tax",
    "RltdRmtInf",
    "RmtInf",
    "SplmtryData",
];

/// An element that has ended.
struct Field<'a> {
    element: &'a Element<'a>,
    has_children: bool,
    /// Whether it is read by [`read_whole`].
    is_whole: bool,
}

impl Field<'_> {
    fn fault(&self, code: &str, reason: impl std::fmt::Display) -> Fault {
        Fault::new(code, self.element.fault(reason).to_string())
    }

    /// Its text, with spaces for line breaks and tabs.
    fn text(&self, characters_max: usize) -> Result<String, Fault> {
        let text = self.element.text.replace(['\n', '\r', '\t'], " ");
        if self.has_children || text.is_empty() {
            Err(self.fault("CH16", "it must contain a text and no other element"))
        } else if text.contains(is_forbidden) {
            Err(self.fault("CH16", "it contains a control character"))
        } else if text.chars().count() > characters_max {
            Err(self.fault("CH15", format_args!("it is longer than {characters_max} characters")))
        } else {
            Ok(text)
        }
    }

    /// Stores a field that occurs at most once.
    fn set(&self, place: &mut String, characters_max: usize) -> Result<(), Fault> {
        if !place.is_empty() {
            return Err(self.fault("CH17", "it occurs twice"));
        }
        *place = self.text(characters_max)?;
        Ok(())
    }

    /// Like [`Self::set`], but stores only a text of the right form.
    fn set_if(&self, place: &mut String, is_valid: fn(&str) -> bool, expected: &str) -> Result<(), Fault> {
        if !is_valid(self.element.text) {
            return Err(self.fault("CH16", format_args!("expected {expected}")));
        }
        self.set(place, usize::MAX)
    }

    /// Adds a text to others, which may have 140 characters together.
    fn append(&self, all: &mut String, separator: &str, text: &str) -> Result<(), Fault> {
        let separator = if all.is_empty() { "" } else { separator };
        if all.chars().count() + separator.len() + text.chars().count() > 140 {
            return Err(self.fault("CH15", "together with the parts before it, it is longer than 140 characters"));
        }
        all.extend([separator, text]);
        Ok(())
    }

    fn decimal(&self) -> Result<Decimal, Fault> {
        self.text(64)?.parse().map_err(|reason| self.fault("AM12", reason))
    }
}

impl Original {
    fn take(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        match path {
            "OrgnlMsgId" => field.set(&mut self.id, 35),
            "OrgnlMsgNmId" => field.set(&mut self.name, 35),
            _ => Ok(()),
        }
    }
}

impl Address {
    fn take(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        match path {
            "StrtNm" => field.set(&mut self.street, 70),
            "BldgNb" => field.set(&mut self.building, 16),
            "PstCd" => field.set(&mut self.post_code, 16),
            "TwnNm" => field.set(&mut self.town, 35),
            "Ctry" => field.set_if(&mut self.country, is_valid_country, "a country code of two capital letters"),
            _ if path.starts_with("AdrTp") => Ok(()),
            _ => field.append(&mut self.other, ", ", &field.text(140)?),
        }
    }
}

impl Party {
    /// Takes an element by its path after `Dbtr` or `Cdtr`.
    fn take(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        match path {
            "/Nm" => field.set(&mut self.name, 140),
            "Acct/Id/IBAN" | "Acct/Id/Othr/Id" if !self.iban.is_empty() || !self.account.is_empty() => {
                Err(field.fault("CH17", "the party has a second account"))
            }
            "Acct/Id/IBAN" => field.set(&mut self.iban, 34),
            "Acct/Id/Othr/Id" => field.set(&mut self.account, 34),
            "Agt/FinInstnId/BIC" | "Agt/FinInstnId/BICFI" => field.set(&mut self.bic, 11),
            "Agt/FinInstnId/ClrSysMmbId/MmbId" | "Agt/FinInstnId/Othr/Id" if field.element.text != NOT_PROVIDED => {
                field.set(&mut self.member, 35)
            }
            _ => path.strip_prefix("/PstlAdr/").map_or(Ok(()), |path| self.address.take(path, field)),
        }
    }
}

impl Transaction {
    fn take_amount(&mut self, field: &Field<'_>) -> Result<(), Fault> {
        if !self.currency.is_empty() {
            return Err(field.fault("CH17", "the transaction has a second amount"));
        }
        self.amount = field.decimal()?;
        if !is_valid_currency(field.element.currency) {
            return Err(field.fault("AM11", "its Ccy must be a currency code of three capital letters"));
        }
        field.element.currency.clone_into(&mut self.currency);
        if !is_valid_amount(self.amount) {
            return Err(field.fault("AM12", "it is negative, or has more than 18 digits or 5 decimals"));
        }
        Ok(())
    }

    fn take_uetr(&mut self, field: &Field<'_>) -> Result<(), Fault> {
        field.set_if(&mut self.uetr, is_valid_uetr, "a version 4 UUID in lower case")
    }

    fn take_from_transfer(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        let top = path.split('/').next().unwrap_or_default();
        match path {
            _ if field.is_whole && (path.starts_with("RmtInf/Strd/") || party_of_address_line(path).is_some()) => {
                Ok(())
            }
            "PmtId/InstrId" => field.set(&mut self.id, 35),
            "PmtId/EndToEndId" => field.set(&mut self.end_to_end_id, 35),
            "PmtId/TxId" => field.set(&mut self.transaction_id, 35),
            "PmtId/UETR" => self.take_uetr(field),
            "IntrBkSttlmAmt" => self.take_amount(field),
            "IntrBkSttlmDt" => field.set(&mut self.settlement_date, 16),
            "PmtTpInf/LclInstrm/Cd" | "PmtTpInf/LclInstrm/Prtry" => {
                self.is_instant |= field.element.text == "INST";
                Ok(())
            }
            "AccptncDtTm" if field.element.text.is_empty() => Ok(()),
            "AccptncDtTm" => field.set(&mut self.acceptance_time, 64),
            "RmtInf/Ustrd" | "RmtInf/Strd/AddtlRmtInf" | "RmtInf/Strd/RfrdDocInf/Nb" => {
                field.append(&mut self.remittance, " ", &field.text(140)?)
            }
            "RmtInf/Strd/CdtrRefInf/Ref" => {
                field.append(&mut self.remittance, " ", &electronic_reference(&field.text(35)?))
            }
            _ if !field.is_whole && !WITHOUT_EFFECT.contains(&top) => {
                Err(Fault::new("CH17", format!("line {}: the element {top} is not supported", field.element.line)))
            }
            _ => match (path.strip_prefix("Dbtr"), path.strip_prefix("Cdtr")) {
                (Some(path), _) => self.debtor.take(path, field),
                (_, Some(path)) => self.creditor.take(path, field),
                (None, None) => Ok(()),
            },
        }
    }

    /// Takes an element of a status report, a return, a recall or its answer.
    fn take_from_answer(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        match path {
            "RtrId" | "StsId" | "CxlId" | "CxlStsId" => field.set(&mut self.id, 35),
            "OrgnlEndToEndId" => field.set(&mut self.end_to_end_id, 35),
            "OrgnlTxId" => field.set(&mut self.transaction_id, 35),
            "OrgnlUETR" => self.take_uetr(field),
            "OrgnlGrpInf/OrgnlMsgId" if field.is_whole => {
                field.element.text.clone_into(&mut self.original_message_id);
                Ok(())
            }
            "OrgnlInstrId" if field.is_whole => {
                field.element.text.clone_into(&mut self.original_instruction_id);
                Ok(())
            }
            "RtrdIntrBkSttlmAmt" => self.take_amount(field),
            "IntrBkSttlmDt" => field.set(&mut self.settlement_date, 16),
            "TxSts" | "TxCxlSts" => field.set(&mut self.status, 4),
            "RtrRsnInf/Rsn/Cd" | "StsRsnInf/Rsn/Cd" | "CxlRsnInf/Rsn/Cd" | "CxlStsRsnInf/Rsn/Cd"
                if self.reason.is_empty() =>
            {
                field.set(&mut self.reason, 4)
            }
            "RtrRsnInf/AddtlInf"
            | "CxlRsnInf/AddtlInf"
            | "CxlStsRsnInf/AddtlInf"
            | "RtrRsnInf/Rsn/Prtry"
            | "CxlRsnInf/Rsn/Prtry"
            | "CxlStsRsnInf/Rsn/Prtry"
                if field.is_whole =>
            {
                // A fault would also reject the repetition of a return that was accepted without its explanation.
                let separator = if self.explanation.is_empty() { "" } else { " " };
                self.explanation.extend([separator, field.element.text]);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn take_from_request(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        match path {
            "OrgnlInstrId" => field.set(&mut self.id, 35),
            "OrgnlEndToEndId" | "OrgnlTxId" | "OrgnlUETR" => self.take_from_answer(path, field),
            _ => path.strip_prefix("OrgnlGrpInf/").map_or(Ok(()), |path| self.original.take(path, field)),
        }
    }

    /// The first element that this type of transaction requires and this one lacks.
    fn missing(&self, kind: Kind, is_whole: bool) -> Option<&'static str> {
        let lacks = |text: &str, name| text.is_empty().then_some(name);
        let id = match is_whole {
            true if self.has_other_id() => None,
            true => lacks(&self.uetr, "OrgnlUETR, OrgnlTxId, OrgnlEndToEndId, OrgnlInstrId or OrgnlMsgId"),
            false => lacks(&self.uetr, "OrgnlUETR"),
        };
        match kind {
            Kind::Transfer => lacks(&self.end_to_end_id, "EndToEndId").or(lacks(&self.currency, "IntrBkSttlmAmt")),
            Kind::Return => id.or(lacks(&self.currency, "RtrdIntrBkSttlmAmt")),
            Kind::Status => id.or(lacks(&self.status, "TxSts")),
            Kind::Resolution => id.or(lacks(&self.status, "TxCxlSts")),
            Kind::Recall => id,
            Kind::StatusRequest if self.original.id.is_empty() || self.end_to_end_id.is_empty() => {
                lacks(&self.uetr, "OrgnlUETR, nor OrgnlMsgId with OrgnlEndToEndId")
            }
            Kind::StatusRequest => None,
        }
    }
}

const fn has_r_transactions(kind: Kind) -> bool {
    matches!(kind, Kind::Return | Kind::Recall | Kind::Resolution)
}

fn message_supplement() -> Fault {
    Fault::new("CH17", "SplmtryData of a whole message is not carried: put it into the transaction")
}

#[derive(Default)]
struct Reading {
    is_whole: bool,
    /// The open credit transfer, or the group header's elements that are [`INHERITED`].
    tree: Builder,
    inherited: Vec<Node>,
    r_transactions: Collector,
    /// The `OrgnlMsgId` of the open group of a status report, a return, a recall or its answer.
    group_message_id: String,
    /// The `Sts/Conf` of a whole resolution.
    status: String,
    original: Original,
    count: String,
    /// `CtrlSum` and the total settlement amount.
    sums: Vec<Decimal>,
    settlement_date: String,
    is_cover: bool,
    is_instant: bool,
    /// The `OrgnlGrpInf` of a whole status request.
    asked_about: Original,
    open: Transaction,
    transactions: Vec<Transaction>,
    /// The path of the element that ended last.
    previous: String,
}

impl Reading {
    fn take(&mut self, element: &Element<'_>) -> Result<(), Fault> {
        if self.original.name.is_empty() {
            element.message.clone_into(&mut self.original.name);
        }
        let kind = self.kind_of(element.message)?;
        let has_children = self.previous.strip_prefix(element.path).is_some_and(|rest| rest.starts_with('/'));
        element.path.clone_into(&mut self.previous);
        let field = Field { element, has_children, is_whole: self.is_whole };
        if self.is_whole && kind == Kind::Transfer {
            self.keep(element)?;
        }
        let path = match (kind, element.path.split_once('/')) {
            (Kind::Recall, Some(("Undrlyg", path))) | (Kind::Resolution, Some(("CxlDtls", path))) => path,
            _ => element.path,
        };
        if self.is_whole && kind != Kind::Transfer {
            self.keep_answer(kind, path, element);
        }
        match (kind, path.split_once('/').unwrap_or((path, ""))) {
            (_, ("GrpHdr", path)) => self.take_from_header(path, &field),
            (Kind::StatusRequest, ("OrgnlGrpInf", path)) => self.asked_about.take(path, &field),
            (Kind::Transfer, ("CdtTrfTxInf", path))
            | (Kind::Status | Kind::Resolution, ("TxInfAndSts", path))
            | (Kind::Return | Kind::StatusRequest | Kind::Recall, ("TxInf", path)) => {
                let taken = match kind {
                    _ if path.is_empty() => return self.close(kind, element.line),
                    Kind::Transfer => self.open.take_from_transfer(path, &field),
                    Kind::Status | Kind::Return | Kind::Recall | Kind::Resolution => {
                        self.open.take_from_answer(path, &field)
                    }
                    Kind::StatusRequest => self.open.take_from_request(path, &field),
                };
                self.open.has_invalid_reference |= taken.is_err() && path.starts_with("PmtId/");
                self.open.fault = self.open.fault.take().or(taken.err());
                Ok(())
            }
            (_, ("SplmtryData", _)) | (Kind::Status, ("OrgnlGrpInfAndSts", _)) | (Kind::Return, ("OrgnlGrpInf", _)) => {
                Ok(())
            }
            (Kind::Recall | Kind::Resolution, ("Assgnmt", "Id")) => field.set(&mut self.original.id, 35),
            (Kind::Resolution, ("Sts", "Conf")) => field.set(&mut self.status, 4),
            (Kind::Recall, ("OrgnlGrpInfAndCxl", "GrpCxl")) if matches!(element.text, "true" | "1") => {
                Err(field.fault("CH17", "a group cannot be recalled as a whole: name each payment"))
            }
            (Kind::Recall, ("Assgnmt" | "Case" | "CtrlData" | "Undrlyg" | "OrgnlGrpInfAndCxl", _))
            | (Kind::Resolution, ("Assgnmt" | "RslvdCase" | "Sts" | "CxlDtls" | "OrgnlGrpInfAndSts", _)) => Ok(()),
            (_, (top, _)) => Err(Fault::new("FF01", format!("line {}: unexpected element {top}", element.line))),
        }
    }

    /// Keeps an element of a pacs.008 for the attachments.
    fn keep(&mut self, element: &Element<'_>) -> Result<(), Fault> {
        let mut names = element.path.split('/');
        match (names.next().unwrap_or_default(), names.next()) {
            ("GrpHdr", _) if !self.transactions.is_empty() => {
                return Err(Fault::new("FF01", "the group header must precede the transactions"));
            }
            ("GrpHdr", Some(name)) if INHERITED.contains(&name) => self.tree.take(element),
            ("GrpHdr", None) => self.inherited = std::mem::take(&mut self.tree).finish()?,
            ("CdtTrfTxInf", _) => self.tree.take(element),
            ("SplmtryData", None) => {
                for transaction in &mut self.transactions {
                    transaction.fault.get_or_insert_with(message_supplement);
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// The same for any other message.
    fn keep_answer(&mut self, kind: Kind, path: &str, element: &Element<'_>) {
        match path {
            "OrgnlGrpInf/OrgnlMsgId" | "OrgnlGrpInfAndCxl/OrgnlMsgId" | "OrgnlGrpInfAndSts/OrgnlMsgId" => {
                element.text.clone_into(&mut self.group_message_id);
            }
            "Undrlyg" | "CxlDtls" => self.group_message_id.clear(),
            "SplmtryData" => {
                for own in self.transactions.iter_mut().filter_map(|own| own.r_transaction.as_mut()) {
                    *own = Err(message_supplement());
                }
            }
            _ => {}
        }
        if has_r_transactions(kind) {
            self.r_transactions.take(path, element);
        }
    }

    fn attach(&mut self, transaction: &mut Transaction) -> Result<(), Fault> {
        let node = std::mem::take(&mut self.tree).finish()?.pop().unwrap_or_default();
        let attachment = Attachment::new(node, &self.inherited)?;
        attachment.summarise(transaction);
        transaction.attachment = Some(attachment);
        Ok(())
    }

    fn kind_of(&self, name: &str) -> Result<Kind, Fault> {
        let advice = match Kind::of(name) {
            Some(Kind::Recall | Kind::Resolution) if !self.is_whole => "it needs `syndic-gateway upgrade`",
            Some(kind) => return Ok(kind),
            None => "expected pacs.008, pacs.004, pacs.002, pacs.028, camt.056 or camt.029",
        };
        Err(Fault::new("AG02", format!("this is a {name} message: {advice}")))
    }

    fn take_from_header(&mut self, path: &str, field: &Field<'_>) -> Result<(), Fault> {
        match path {
            "MsgId" => field.set(&mut self.original.id, 35),
            "NbOfTxs" => field.set(&mut self.count, 15),
            "IntrBkSttlmDt" => field.set(&mut self.settlement_date, 16),
            "PmtTpInf/LclInstrm/Cd" | "PmtTpInf/LclInstrm/Prtry" => {
                self.is_instant |= field.element.text == "INST";
                Ok(())
            }
            "SttlmInf/SttlmMtd" => {
                self.is_cover |= field.element.text == "COVE";
                Ok(())
            }
            "CtrlSum" | "TtlIntrBkSttlmAmt" | "TtlRtrdIntrBkSttlmAmt" => {
                self.sums.push(field.decimal()?);
                if self.sums.len() > 2 { Err(field.fault("CH17", "it occurs twice")) } else { Ok(()) }
            }
            "GrpRtr" if matches!(field.element.text, "true" | "1") => {
                Err(field.fault("CH17", "a group cannot be returned as a whole: name each payment"))
            }
            _ => Ok(()),
        }
    }

    fn close(&mut self, kind: Kind, line: usize) -> Result<(), Fault> {
        if self.transactions.len() >= TRANSACTIONS_MAX {
            return Err(Fault::new("AM18", format!("the message has more than {TRANSACTIONS_MAX} transactions")));
        }
        let mut transaction = std::mem::take(&mut self.open);
        if transaction.original == Original::default() {
            transaction.original.clone_from(&self.asked_about);
        }
        if transaction.status.is_empty() {
            transaction.status.clone_from(&self.status);
        }
        if transaction.original_message_id.is_empty() {
            transaction.original_message_id.clone_from(&self.group_message_id);
        }
        if self.is_whole && has_r_transactions(kind) {
            let confirmation = if self.status.is_empty() { &transaction.status } else { &self.status };
            transaction.r_transaction = Some(self.r_transactions.finish(kind, confirmation));
        }
        let missing = |name| Fault::new("CH21", format!("line {line}: the transaction has no {name}"));
        transaction.fault = transaction.fault.take().or_else(|| transaction.missing(kind, self.is_whole).map(missing));
        if self.is_whole && kind == Kind::Transfer {
            let attached = self.attach(&mut transaction);
            transaction.fault = transaction.fault.take().or(attached.err());
        }
        // A rejected transaction in the answer would read as the rejection of the payment.
        if let (Kind::StatusRequest, Some(fault)) = (kind, &transaction.fault) {
            return Err(fault.clone());
        }
        if transaction.end_to_end_id == NOT_PROVIDED {
            transaction.end_to_end_id.clear();
        }
        self.transactions.push(transaction);
        Ok(())
    }

    fn finish(&mut self, name: &str) -> Result<Message, Fault> {
        name.clone_into(&mut self.original.name);
        let (kind, count) = (self.kind_of(name)?, self.transactions.len());
        if self.original.id.is_empty() {
            return Err(Fault::new("CH21", "the message has no GrpHdr/MsgId or Assgnmt/Id"));
        }
        if count == 0 {
            return Err(Fault::new("AM18", "the message has no transaction"));
        }
        if matches!(kind, Kind::Transfer | Kind::Return) && self.count.parse::<usize>().ok() != Some(count) {
            let text = format!("NbOfTxs is {:?}, but the message has {count} transactions", self.count);
            return Err(Fault::new("AM18", text));
        }
        let sum = self.transactions.iter().fold(Decimal::ZERO, |sum, transaction| sum + transaction.amount);
        if let Some(declared) = self.sums.iter().find(|declared| **declared != sum) {
            let text = format!("the group header states a total of {declared:.2}, but the amounts add up to {sum:.2}");
            return Err(Fault::new("AM10", text));
        }
        let mut transactions = std::mem::take(&mut self.transactions);
        for transaction in &mut transactions {
            transaction.is_cover = self.is_cover;
            transaction.is_instant |= self.is_instant;
            if transaction.settlement_date.is_empty() {
                transaction.settlement_date.clone_from(&self.settlement_date);
            }
        }
        Ok(Message { kind, original: self.original.clone(), transactions })
    }
}

/// Reads a message in UTF-8, as far as lines of version 1 carry it. A transaction with a defect of its own is returned with
/// its [`Transaction::fault`].
///
/// # Errors
/// The input is not well-formed, is another message, has too many transactions, or disagrees with its control totals.
/// A status request is refused for any defect.
pub fn read(input: &[u8]) -> Result<Message, Refusal> {
    read_with(Reading::default(), input)
}

/// Like [`read`], but gives each credit transfer its attachment, and also reads recalls and their answers.
///
/// # Errors
/// The same.
pub fn read_whole(input: &[u8]) -> Result<Message, Refusal> {
    read_with(Reading { is_whole: true, ..Reading::default() }, input)
}

/// The valid credit transfer whose attachment has exactly this text, if there is one.
pub fn read_attachment(xml: &str) -> Option<Transaction> {
    let message = document(&format!("<GrpHdr><MsgId>1</MsgId><NbOfTxs>1</NbOfTxs></GrpHdr>{xml}"));
    let transaction = read_whole(message.as_bytes()).ok()?.transactions.pop()?;
    (transaction.fault.is_none() && transaction.attachment.as_ref()?.to_xml() == xml).then_some(transaction)
}

/// The return, recall or answer whose valid [`Transaction::r_transaction`] has exactly this text, if there is one.
pub fn read_r_transaction(kind: Kind, xml: &str) -> Option<Transaction> {
    let content = match kind {
        Kind::Return => format!("<GrpHdr><MsgId>1</MsgId><NbOfTxs>1</NbOfTxs></GrpHdr>{xml}"),
        Kind::Recall => format!("<Assgnmt><Id>1</Id></Assgnmt><Undrlyg>{xml}</Undrlyg>"),
        _ => format!("<Assgnmt><Id>1</Id></Assgnmt>{}</CxlDtls>", xml.replacen("</Sts>", "</Sts><CxlDtls>", 1)),
    };
    let transaction = read_whole(document_of(kind, &content).as_bytes()).ok()?.transactions.pop()?;
    // Its only id may have been that of its group, which the receiver does not need.
    let is_valid = transaction.fault.as_ref().is_none_or(|fault| fault.code == "CH21");
    (is_valid && transaction.r_transaction.as_ref()?.as_ref().ok()?.to_xml() == xml).then_some(transaction)
}

fn read_with(mut reading: Reading, input: &[u8]) -> Result<Message, Refusal> {
    let mut fault = None;
    let walked = walk(input, |element| {
        fault = reading.take(element).err();
        Ok(fault.is_none())
    });
    let message = match (fault, walked) {
        (Some(fault), _) => Err(fault),
        (None, Err(error)) => Err(Fault::new("FF01", error.to_string())),
        (None, Ok(name)) => reading.finish(&name),
    };
    message.map_err(|fault| Refusal { original: reading.original, fault })
}
