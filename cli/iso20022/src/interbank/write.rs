//! Writing pacs.008, pacs.002, pacs.004, camt.056 and camt.029. A message is valid against its schema, or it is not written.

use super::{
    Address, Fault, FurtherElements, Kind, NOT_PROVIDED, Party, Transaction, read_whole, structured_remittance,
};
use super::{is_valid_amount, is_valid_bic, is_valid_country, is_valid_currency, is_valid_uetr};
use crate::status::write_reason;
use crate::writing::Writer;
use std::io::{self, Write};

/// The group header of a message that is written.
#[derive(Debug, Clone, Copy)]
pub struct Header<'a> {
    /// The message's id, of at most 35 characters.
    pub id: &'a str,
    /// When it is made, in RFC 3339.
    pub created: &'a str,
}

/// The message to which another one refers. A part that is unknown is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Original {
    /// Its name and version, such as `pacs.008.001.08`.
    pub name: String,
    /// Its `MsgId`.
    pub id: String,
}

/// The status of one transaction of an earlier message.
#[derive(Debug, Clone)]
pub struct TransactionStatus<'a> {
    /// The transaction, of which the references are written, and any `original_amount` with the settlement date.
    pub transaction: &'a Transaction,
    /// An ISO 20022 transaction status code, such as `ACSC`.
    pub status: &'a str,
    /// The reasons for it.
    pub reasons: Vec<Fault>,
}

const fn or_not_provided(text: &str) -> &str {
    if text.is_empty() { NOT_PROVIDED } else { text }
}

fn begin<W: Write>(output: W, kind: Kind, header: &Header<'_>, date: &str) -> io::Result<Writer<W>> {
    let mut writer = Writer::begin(output, kind.name(), kind.root())?;
    writer.open("GrpHdr")?;
    writer.id("MsgId", header.id)?;
    writer.value("CreDtTm", header.created)?;
    if kind != Kind::Status {
        writer.value("NbOfTxs", 1)?;
        writer.value("IntrBkSttlmDt", date)?;
        writer.value("SttlmInf/SttlmMtd", "CLRG")?;
    }
    writer.close()?;
    Ok(writer)
}

fn check(payment: &Transaction) -> io::Result<()> {
    if is_valid_amount(payment.amount) && is_valid_currency(&payment.currency) && is_valid_uetr(&payment.uetr) {
        return Ok(());
    }
    let Transaction { amount, currency, uetr, .. } = payment;
    let text = format!("ISO 20022 cannot express the payment {uetr} of {amount} {currency}");
    Err(io::Error::new(io::ErrorKind::InvalidInput, text))
}

/// Opens an element and writes the original message's id and name into it.
fn open_original<W: Write>(writer: &mut Writer<W>, name: &'static str, original: &Original) -> io::Result<()> {
    let printable: String = original.name.chars().filter(char::is_ascii_graphic).collect();
    writer.open(name)?;
    writer.id("OrgnlMsgId", or_not_provided(&original.id))?;
    writer.id("OrgnlMsgNmId", or_not_provided(&printable))
}

fn write_references<W: Write>(writer: &mut Writer<W>, original: &Transaction) -> io::Result<()> {
    writer.id("OrgnlEndToEndId", or_not_provided(&original.end_to_end_id))?;
    writer.id("OrgnlTxId", &original.transaction_id)?;
    if is_valid_uetr(&original.uetr) { writer.value("OrgnlUETR", &original.uetr) } else { Ok(()) }
}

/// Writes a text as elements of at most `width` characters, which end between words where they can.
fn write_wrapped<W: Write>(writer: &mut Writer<W>, name: &str, mut text: &str, width: usize) -> io::Result<()> {
    while let Some((end, _)) = text.char_indices().nth(width) {
        let space = text.char_indices().take(width + 1).filter(|(_, character)| *character == ' ').last();
        let (line, rest) = text.split_at(space.map_or(end, |(place, _)| place));
        writer.value(name, line)?;
        text = rest.trim_start();
    }
    writer.value(name, text)
}

/// Writes the reason for a return, a recall or its answer.
fn write_explained<W: Write>(writer: &mut Writer<W>, name: &'static str, payment: &Transaction) -> io::Result<()> {
    writer.open(name)?;
    writer.text("Rsn/Cd", &payment.reason, 4)?;
    write_wrapped(writer, "AddtlInf", &payment.explanation, 105)?;
    writer.close()
}

fn write_remittance<W: Write>(writer: &mut Writer<W>, payment: &Transaction) -> io::Result<()> {
    if payment.structured_remittance.is_empty() {
        return writer.text("RmtInf/Ustrd", &payment.remittance, 140);
    }
    writer.open("RmtInf")?;
    writer.text("Ustrd", &payment.remittance, 140)?;
    writer.elements(&structured_remittance(&payment.structured_remittance).map_err(io::Error::other)?)?;
    writer.close()
}

/// Opens the transaction of a return, a recall or its answer, given its name and that of its id.
fn open_case<W: Write>(
    writer: &mut Writer<W>,
    [name, id]: [&'static str; 2],
    original: &Original,
    payment: &Transaction,
) -> io::Result<()> {
    writer.open(name)?;
    writer.id(id, &payment.id)?;
    open_original(writer, "OrgnlGrpInf", original)?;
    writer.close()?;
    write_references(writer, payment)
}

/// The XML text of a payment's attached R-transaction, completed from the message that `write` makes without it.
fn completed(
    payment: &Transaction,
    write: impl FnOnce(&mut Vec<u8>, &Transaction) -> io::Result<()>,
) -> io::Result<Option<String>> {
    let Some(Ok(attached)) = &payment.r_transaction else { return Ok(None) };
    let mut bytes = Vec::new();
    write(&mut bytes, &Transaction { r_transaction: None, ..payment.clone() })?;
    let derived = read_whole(&bytes).map_err(io::Error::other)?.transactions.pop().and_then(|own| own.r_transaction);
    let derived = derived.transpose().map_err(io::Error::other)?;
    Ok(derived.map(|derived| attached.completed(derived, payment)))
}

/// Ends such a message with the original payment's text and parties.
fn end_case<W: Write>(mut writer: Writer<W>, payment: &Transaction) -> io::Result<()> {
    writer.open("OrgnlTxRef")?;
    writer.text("RmtInf/Ustrd", &payment.remittance, 140)?;
    write_parties(&mut writer, payment, true, &FurtherElements::default())?;
    writer.end()
}

pub(crate) fn write_address<W: Write>(writer: &mut Writer<W>, address: &Address) -> io::Result<()> {
    if *address == Address::default() {
        return Ok(());
    }
    writer.open("PstlAdr")?;
    writer.text("StrtNm", &address.street, 70)?;
    writer.text("BldgNb", &address.building, 16)?;
    writer.text("PstCd", &address.post_code, 16)?;
    writer.text("TwnNm", &address.town, 35)?;
    // The schema allows only a code there, but screening must still see any other text.
    writer.text(if is_valid_country(&address.country) { "Ctry" } else { "AdrLine" }, &address.country, 70)?;
    write_wrapped(writer, "AdrLine", &address.other, 70)?;
    writer.close()
}

/// Writes a party's name, address and further XML inside the nested elements `names`.
fn write_party<W: Write>(
    writer: &mut Writer<W>,
    names: &[&'static str],
    party: &Party,
    further: &str,
) -> io::Result<()> {
    names.iter().try_for_each(|name| writer.open(name))?;
    writer.text("Nm", &party.name, 140)?;
    write_address(writer, &party.address)?;
    writer.elements(further)?;
    names.iter().try_for_each(|_| writer.close())
}

/// Writes a party without an account inside the nested elements `names`, if there is one.
pub(crate) fn write_optional_party<W: Write>(
    writer: &mut Writer<W>,
    names: &[&'static str],
    name: &str,
    further: &FurtherElements,
) -> io::Result<()> {
    let parts = further.within(names.first().copied().unwrap_or_default());
    if parts.is_empty() {
        return writer.text(&format!("{}/Nm", names.join("/")), name, 140);
    }
    write_party(writer, names, &Party { name: name.to_owned(), ..Party::default() }, &parts)
}

fn write_account<W: Write>(writer: &mut Writer<W>, name: &str, party: &Party) -> io::Result<()> {
    if party.iban.is_empty() {
        writer.text(&format!("{name}/Id/Othr/Id"), &party.account, 34)
    } else {
        writer.value(&format!("{name}/Id/IBAN"), &party.iban)
    }
}

fn write_agent<W: Write>(writer: &mut Writer<W>, name: &'static str, party: &Party) -> io::Result<()> {
    writer.open(name)?;
    writer.open("FinInstnId")?;
    if is_valid_bic(&party.bic) {
        writer.value("BICFI", &party.bic)?;
    }
    writer.id("ClrSysMmbId/MmbId", &party.member)?;
    writer.close()?;
    writer.close()
}

/// Writes both parties, their accounts and their banks. The reference to an original payment wraps each party in `Pty`.
fn write_parties<W: Write>(
    writer: &mut Writer<W>,
    payment: &Transaction,
    is_wrapped: bool,
    further: &FurtherElements,
) -> io::Result<()> {
    let names = |name| if is_wrapped { vec![name, "Pty"] } else { vec![name] };
    write_party(writer, &names("Dbtr"), &payment.debtor, &further.within("Dbtr"))?;
    write_account(writer, "DbtrAcct", &payment.debtor)?;
    write_agent(writer, "DbtrAgt", &payment.debtor)?;
    write_agent(writer, "CdtrAgt", &payment.creditor)?;
    write_party(writer, &names("Cdtr"), &payment.creditor, &further.within("Cdtr"))?;
    write_account(writer, "CdtrAcct", &payment.creditor)
}

/// Writes a pacs.008 with one payment.
///
/// # Errors
/// The schema cannot hold the payment's amount, currency or UETR, or the output fails.
pub fn write_transfer(output: impl Write, header: &Header<'_>, payment: &Transaction) -> io::Result<()> {
    check(payment)?;
    let is_undated = payment.attachment.as_ref().is_some_and(|own| !own.has_settlement_date());
    let date = if is_undated { payment.settlement_date.as_str() } else { "" };
    let mut writer = begin(output, Kind::Transfer, header, date)?;
    if let Some(attachment) = &payment.attachment {
        writer.elements(&attachment.as_settled(&payment.uetr, &payment.settlement_date))?;
        return writer.end();
    }
    writer.open("CdtTrfTxInf")?;
    writer.open("PmtId")?;
    writer.id("InstrId", &payment.id)?;
    writer.id("EndToEndId", or_not_provided(&payment.end_to_end_id))?;
    writer.id("TxId", &payment.transaction_id)?;
    writer.value("UETR", &payment.uetr)?;
    writer.close()?;
    let further = FurtherElements::read(&payment.further_elements).map_err(io::Error::other)?;
    writer.elements(&further.named(&["PmtTpInf"]))?;
    writer.named_amount("IntrBkSttlmAmt", &payment.amount.to_string(), &payment.currency)?;
    writer.value("IntrBkSttlmDt", &payment.settlement_date)?;
    writer.value("ChrgBr", "SLEV")?;
    write_optional_party(&mut writer, &["UltmtDbtr"], &payment.ultimate_debtor, &further)?;
    write_parties(&mut writer, payment, false, &further)?;
    write_optional_party(&mut writer, &["UltmtCdtr"], &payment.ultimate_creditor, &further)?;
    writer.elements(&further.named(&["Purp", "RgltryRptg", "Tax", "RltdRmtInf"]))?;
    write_remittance(&mut writer, payment)?;
    writer.end()
}

/// Writes a pacs.004 that returns one payment or a part of it. `payment` has the original's references and parties, and the
/// return's id, amount, settlement date and reason.
///
/// # Errors
/// The schema cannot hold the payment's amount, currency or UETR, or the output fails.
pub fn write_return(
    output: impl Write,
    header: &Header<'_>,
    original: &Original,
    payment: &Transaction,
) -> io::Result<()> {
    check(payment)?;
    let mut writer = begin(output, Kind::Return, header, "")?;
    if let Some(whole) = completed(payment, |bytes, plain| write_return(bytes, header, original, plain))? {
        return writer.elements(&whole).and_then(|()| writer.end());
    }
    open_case(&mut writer, ["TxInf", "RtrId"], original, payment)?;
    let whole = payment.original_amount.unwrap_or(payment.amount);
    writer.named_amount("OrgnlIntrBkSttlmAmt", &whole.to_string(), &payment.currency)?;
    writer.named_amount("RtrdIntrBkSttlmAmt", &payment.amount.to_string(), &payment.currency)?;
    writer.value("IntrBkSttlmDt", &payment.settlement_date)?;
    writer.value("ChrgBr", "SLEV")?;
    write_explained(&mut writer, "RtrRsnInf", payment)?;
    end_case(writer, payment)
}

/// Writes the header of a message from one party's bank to the other's.
fn write_assignment<W: Write>(writer: &mut Writer<W>, header: &Header<'_>, parties: [&Party; 2]) -> io::Result<()> {
    writer.open("Assgnmt")?;
    writer.id("Id", header.id)?;
    for (name, party) in ["Assgnr", "Assgne"].into_iter().zip(parties) {
        writer.open(name)?;
        write_agent(writer, "Agt", party)?;
        writer.close()?;
    }
    writer.value("CreDtTm", header.created)?;
    writer.close()
}

/// Writes a camt.056 that recalls one payment. `payment` has the recall's id and reason.
///
/// # Errors
/// The schema cannot hold the payment's amount, currency or UETR, or the output fails.
pub fn write_recall(
    output: impl Write,
    header: &Header<'_>,
    original: &Original,
    payment: &Transaction,
) -> io::Result<()> {
    check(payment)?;
    let mut writer = Writer::begin(output, Kind::Recall.name(), Kind::Recall.root())?;
    write_assignment(&mut writer, header, [&payment.debtor, &payment.creditor])?;
    writer.open("Undrlyg")?;
    if let Some(whole) = completed(payment, |bytes, plain| write_recall(bytes, header, original, plain))? {
        return writer.elements(&whole).and_then(|()| writer.end());
    }
    open_case(&mut writer, ["TxInf", "CxlId"], original, payment)?;
    writer.named_amount("OrgnlIntrBkSttlmAmt", &payment.amount.to_string(), &payment.currency)?;
    write_explained(&mut writer, "CxlRsnInf", payment)?;
    end_case(writer, payment)
}

/// Writes a camt.029 that answers the recall of one payment. `payment` has the answer's id and reason, and its status unless
/// that is `RJCR`.
///
/// # Errors
/// The schema cannot hold the payment's amount, currency or UETR, or the output fails.
pub fn write_resolution(
    output: impl Write,
    header: &Header<'_>,
    original: &Original,
    payment: &Transaction,
) -> io::Result<()> {
    check(payment)?;
    let mut writer = Writer::begin(output, Kind::Resolution.name(), Kind::Resolution.root())?;
    write_assignment(&mut writer, header, [&payment.creditor, &payment.debtor])?;
    let status = if payment.status.is_empty() { "RJCR" } else { &payment.status };
    let attached = payment.r_transaction.iter().flatten().next();
    writer.value("Sts/Conf", attached.map_or(status, |own| &own.confirmation))?;
    writer.open("CxlDtls")?;
    if let Some(whole) = completed(payment, |bytes, plain| write_resolution(bytes, header, original, plain))? {
        return writer.elements(&whole).and_then(|()| writer.end());
    }
    open_case(&mut writer, ["TxInfAndSts", "CxlStsId"], original, payment)?;
    writer.value("TxCxlSts", if status == "CNCL" { "ACCR" } else { status })?;
    if status == "RJCR" {
        write_explained(&mut writer, "CxlStsRsnInf", payment)?;
    }
    writer.named_amount("OrgnlIntrBkSttlmAmt", &payment.amount.to_string(), &payment.currency)?;
    end_case(writer, payment)
}

/// Writes a pacs.002 with the statuses of transactions of one message.
///
/// # Errors
/// The output fails.
pub fn write_statuses(
    output: impl Write,
    header: &Header<'_>,
    original: &Original,
    statuses: &[TransactionStatus<'_>],
) -> io::Result<()> {
    let mut writer = begin(output, Kind::Status, header, "")?;
    for TransactionStatus { transaction, status, reasons } in statuses {
        writer.open("TxInfAndSts")?;
        // The answer to a status request names the message that was asked about.
        let original = if transaction.original.id.is_empty() { original } else { &transaction.original };
        open_original(&mut writer, "OrgnlGrpInf", original)?;
        writer.close()?;
        writer.id("OrgnlInstrId", &transaction.id)?;
        write_references(&mut writer, transaction)?;
        writer.value("TxSts", status)?;
        for reason in reasons {
            write_reason(&mut writer, &reason.code, &reason.text)?;
        }
        if let Some(amount) = transaction.original_amount.filter(|amount| is_valid_amount(*amount)) {
            writer.open("OrgnlTxRef")?;
            writer.named_amount("IntrBkSttlmAmt", &amount.to_string(), &transaction.currency)?;
            writer.value("IntrBkSttlmDt", &transaction.settlement_date)?;
            writer.close()?;
        }
        writer.close()?;
    }
    writer.end()
}

/// Writes a pacs.002 that rejects a message as a whole.
///
/// # Errors
/// The output fails.
pub fn write_refusal(output: impl Write, header: &Header<'_>, original: &Original, fault: &Fault) -> io::Result<()> {
    let mut writer = begin(output, Kind::Status, header, "")?;
    open_original(&mut writer, "OrgnlGrpInfAndSts", original)?;
    writer.value("GrpSts", "RJCT")?;
    write_reason(&mut writer, &fault.code, &fault.text)?;
    writer.end()
}
