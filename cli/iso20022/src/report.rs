//! Writing a statement (camt.053.001.08) or a notification (camt.054.001.08).

use crate::interbank::{
    Address, FurtherElements, read_attachment, structured_remittance, write_address, write_optional_party,
};
use crate::writing::Writer;
use std::io::{self, Write};

/// Which of the two messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// camt.053, with opening and closing balances.
    Statement,
    /// camt.054.
    Notification,
}

/// An account's period in one currency. Amounts are decimal texts without a sign; times are in RFC 3339.
#[derive(Debug, Clone, Copy)]
pub struct Period<'a> {
    /// Its id.
    pub id: &'a str,
    /// The account's id on the ledger.
    pub account: &'a str,
    /// Its IBAN, or empty.
    pub iban: &'a str,
    /// The currency: three capital letters.
    pub currency: &'a str,
    /// Its first and last moment.
    pub times: [&'a str; 2],
    /// The opening and the closing balance.
    pub balances: [&'a str; 2],
    /// The number and the sum of the credits.
    pub credits: (usize, &'a str),
    /// The same of the debits.
    pub debits: (usize, &'a str),
}

/// What made an entry, for its bank transaction code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Family {
    /// A credit transfer.
    Transfer,
    /// A payment of a standing order.
    StandingOrder,
    /// A direct debit.
    DirectDebit,
    /// The return of a credit transfer.
    Return,
    /// The refund of a direct debit.
    DirectDebitRefund,
    /// Anything else.
    Other,
}

/// A booked entry. What it does not have is empty.
#[derive(Debug, Clone, Copy)]
pub struct Entry<'a> {
    /// The payment's id on the ledger.
    pub payment: &'a str,
    /// That id in 35 characters.
    pub reference: &'a str,
    /// The amount.
    pub amount: &'a str,
    /// Whether the account was credited.
    pub is_credit: bool,
    /// When.
    pub time: &'a str,
    /// What made it.
    pub family: Family,
    /// The other account.
    pub counterparty: &'a str,
    /// The run of its order key.
    pub run: &'a str,
    /// Its order id.
    pub order: &'a str,
    /// Its end-to-end id.
    pub end_to_end_id: &'a str,
    /// Its mandate.
    pub mandate: &'a str,
    /// Its remittance information.
    pub remittance: &'a str,
    /// The ISO reason code of a return.
    pub reason_code: &'a str,
}

/// More about a [`Period`]. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, Default)]
pub struct PeriodDetails<'a> {
    /// Its electronic sequence number.
    pub sequence: Option<u32>,
    /// The account holder's name, or empty.
    pub owner: &'a str,
    /// Whether the period is not over, so that its last balance is no closing balance.
    pub is_interim: bool,
    /// The available balance, and its time.
    pub available: Option<[&'a str; 2]>,
}

/// A payment between currencies. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub struct Conversion<'a> {
    /// The amount and the asset that the payer paid.
    pub sent: [&'a str; 2],
    /// The amount and the asset that the payee got.
    pub received: [&'a str; 2],
    /// Received units for one sent unit, in at most 11 digits; or empty.
    pub rate: &'a str,
}

/// More about an [`Entry`]. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, Default)]
pub struct EntryDetails<'a> {
    /// The counterparty's name.
    pub name: &'a str,
    /// Whether [`Entry::counterparty`] is an IBAN.
    pub is_iban: bool,
    /// Its street, building, post code, town and country, and the rest of its address.
    pub address: [&'a str; 6],
    /// The payment's UETR.
    pub uetr: &'a str,
    /// The ultimate debtor's name.
    pub ultimate_debtor: &'a str,
    /// The ultimate creditor's name.
    pub ultimate_creditor: &'a str,
    /// The `Strd` elements of the remittance information, as XML.
    pub structured: &'a str,
    /// The purpose, tax data and the like, as XML. A statement has no place for regulatory reporting.
    pub further: &'a str,
    /// The id of the payment that it returns.
    pub returns: &'a str,
    /// The reason for that return in words.
    pub reason: &'a str,
    /// The conversion that it is a side of.
    pub conversion: Option<Conversion<'a>>,
}

impl Entry<'_> {
    /// Domain, family and sub-family in the ISO list of bank transaction codes.
    const fn code(&self) -> [&'static str; 3] {
        let (transfer, debit) = if self.is_credit { ("RCDT", "IDDT") } else { ("ICDT", "RDDT") };
        // A return is booked in the family of the payment that it reverses.
        let (returned, refunded) = if self.is_credit { ("ICDT", "RDDT") } else { ("RCDT", "IDDT") };
        match self.family {
            Family::Transfer => ["PMNT", transfer, "DMCT"],
            Family::StandingOrder => ["PMNT", transfer, "STDO"],
            Family::DirectDebit => ["PMNT", debit, "PMDD"],
            Family::Return => ["PMNT", returned, "RRTN"],
            Family::DirectDebitRefund => ["PMNT", refunded, "UPDD"],
            Family::Other => ["PMNT", if self.is_credit { "MCOP" } else { "MDOP" }, "OTHR"],
        }
    }
}

fn date(time: &str) -> &str {
    time.get(..10).unwrap_or(time)
}

/// A time without its fraction of a second, which some importers cannot read in the date of a balance.
fn whole_seconds(time: &str) -> String {
    let Some((seconds, rest)) = time.split_once('.') else { return time.to_owned() };
    [seconds, rest.trim_start_matches(|digit: char| digit.is_ascii_digit())].concat()
}

/// A message that is being written.
pub struct Report<'a, W> {
    writer: Writer<W>,
    kind: Kind,
    created: &'a str,
}

impl<'a, W: Write> Report<'a, W> {
    /// Begins a message.
    ///
    /// # Errors
    /// The output fails.
    pub fn begin(output: W, kind: Kind, id: &str, created: &'a str) -> io::Result<Self> {
        let mut writer = match kind {
            Kind::Statement => Writer::begin(output, "camt.053.001.08", "BkToCstmrStmt")?,
            Kind::Notification => Writer::begin(output, "camt.054.001.08", "BkToCstmrDbtCdtNtfctn")?,
        };
        writer.open("GrpHdr")?;
        writer.id("MsgId", id)?;
        writer.value("CreDtTm", created)?;
        writer.close()?;
        Ok(Self { writer, kind, created })
    }

    /// Adds a period with its entries.
    ///
    /// # Errors
    /// The output fails.
    pub fn period<'e>(&mut self, period: &Period<'_>, entries: impl Iterator<Item = Entry<'e>>) -> io::Result<()> {
        self.detailed_period(period, &PeriodDetails::default(), entries.map(|entry| (entry, EntryDetails::default())))
    }

    /// The same with details. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The output fails.
    #[doc(hidden)]
    pub fn detailed_period<'e>(
        &mut self,
        period: &Period<'_>,
        details: &PeriodDetails<'_>,
        entries: impl Iterator<Item = (Entry<'e>, EntryDetails<'e>)>,
    ) -> io::Result<()> {
        let writer = &mut self.writer;
        writer.open(if self.kind == Kind::Statement { "Stmt" } else { "Ntfctn" })?;
        writer.id("Id", period.id)?;
        details.sequence.into_iter().try_for_each(|number| writer.value("ElctrncSeqNb", number))?;
        writer.value("CreDtTm", self.created)?;
        writer.open("FrToDt")?;
        ["FrDtTm", "ToDtTm"].into_iter().zip(period.times).try_for_each(|(name, time)| writer.value(name, time))?;
        writer.close()?;
        writer.open("Acct")?;
        if period.iban.is_empty() {
            writer.value("Id/Othr/Id", period.account)
        } else {
            writer.value("Id/IBAN", period.iban)
        }?;
        writer.value("Ccy", period.currency)?;
        writer.text("Ownr/Nm", details.owner, 140)?;
        writer.close()?;
        let ([opening, last], [start, end]) = (period.balances, period.times);
        let booked = [("OPBD", opening, start), (if details.is_interim { "ITBD" } else { "CLBD" }, last, end)];
        let balances = booked.into_iter().chain(details.available.map(|[amount, time]| ("ITAV", amount, time)));
        for (code, amount, time) in balances.filter(|_| self.kind == Kind::Statement) {
            writer.open("Bal")?;
            writer.value("Tp/CdOrPrtry/Cd", code)?;
            writer.amount(amount, period.currency)?;
            writer.value("CdtDbtInd", "CRDT")?;
            if code.starts_with("IT") {
                writer.value("Dt/DtTm", whole_seconds(time))
            } else {
                writer.value("Dt/Dt", date(time))
            }?;
            writer.close()?;
        }
        writer.open("TxsSummry")?;
        writer.value("TtlNtries/NbOfNtries", period.credits.0 + period.debits.0)?;
        for (name, (count, sum)) in [("TtlCdtNtries", period.credits), ("TtlDbtNtries", period.debits)] {
            writer.open(name)?;
            writer.value("NbOfNtries", count)?;
            writer.value("Sum", sum)?;
            writer.close()?;
        }
        writer.close()?;
        entries.into_iter().try_for_each(|(entry, more)| self.entry(&entry, &more, period.currency))?;
        self.writer.close()
    }

    fn entry(&mut self, entry: &Entry<'_>, more: &EntryDetails<'_>, currency: &str) -> io::Result<()> {
        let (writer, [domain, family, sub_family]) = (&mut self.writer, entry.code());
        writer.open("Ntry")?;
        writer.amount(entry.amount, currency)?;
        writer.value("CdtDbtInd", if entry.is_credit { "CRDT" } else { "DBIT" })?;
        writer.value("Sts/Cd", "BOOK")?;
        writer.value("BookgDt/Dt", date(entry.time))?;
        writer.value("ValDt/Dt", date(entry.time))?;
        writer.id("AcctSvcrRef", entry.reference)?;
        ["BkTxCd", "Domn"].into_iter().try_for_each(|name| writer.open(name))?;
        writer.value("Cd", domain)?;
        writer.open("Fmly")?;
        writer.value("Cd", family)?;
        writer.value("SubFmlyCd", sub_family)?;
        (0..3).try_for_each(|_| writer.close())?;
        ["NtryDtls", "TxDtls"].into_iter().try_for_each(|name| writer.open(name))?;
        details(writer, entry, more, currency)?;
        (0..2).try_for_each(|_| writer.close())?;
        writer.text("AddtlNtryInf", entry.payment, 500)?;
        writer.close()
    }

    /// Ends the message.
    ///
    /// # Errors
    /// The output fails.
    pub fn end(self) -> io::Result<()> {
        self.writer.end()
    }
}

/// The ledger has the run, the order id and the end-to-end id. It lacks the `PmtInfId` of a pain.001, and has its `InstrId` only
/// within an order id that was made from both.
fn references(writer: &mut Writer<impl Write>, entry: &Entry<'_>, uetr: &str) -> io::Result<()> {
    let (order, end_to_end_id) = (entry.order, entry.end_to_end_id);
    let is_hash = order
        .strip_prefix('h')
        .is_some_and(|rest| rest.len() == 31 && rest.bytes().all(|byte| byte.is_ascii_hexdigit()));
    let is_derived = order == end_to_end_id || (end_to_end_id.is_empty() && (is_hash || order.contains('/')));
    writer.open("Refs")?;
    writer.id("MsgId", entry.run)?;
    if !is_derived {
        // No pain.001 made this order, so these cannot contradict the sender's own ids.
        writer.id("PmtInfId", entry.run)?;
        writer.id("InstrId", order)?;
    }
    writer.id("EndToEndId", if end_to_end_id.is_empty() { "NOTPROVIDED" } else { end_to_end_id })?;
    writer.value("UETR", uetr)?;
    writer.id("MndtId", entry.mandate)?;
    if !order.is_empty() {
        writer.open("Prtry")?;
        writer.value("Tp", "ORDER")?;
        writer.id("Ref", order)?;
        writer.close()?;
    }
    writer.close()
}

/// Writes nothing if the other side is no currency, or its amount has too many digits.
fn amounts(
    writer: &mut Writer<impl Write>,
    entry: &Entry<'_>,
    conversion: &Conversion<'_>,
    currency: &str,
) -> io::Result<()> {
    let ([_, source], [_, target]) = (conversion.sent, conversion.received);
    let [amount, other] = if entry.is_credit { conversion.sent } else { conversion.received };
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
    let is_currency = other.len() == 3 && other.bytes().all(|byte| byte.is_ascii_uppercase());
    if !is_currency || fraction.len() > 5 || whole.len() + fraction.len() > 18 {
        return Ok(());
    }
    ["AmtDtls", "InstdAmt"].into_iter().try_for_each(|name| writer.open(name))?;
    writer.amount(amount, other)?;
    writer.close()?;
    writer.open("TxAmt")?;
    writer.amount(entry.amount, currency)?;
    if !conversion.rate.is_empty() {
        writer.open("CcyXchg")?;
        let fields = [("SrcCcy", source), ("TrgtCcy", target), ("UnitCcy", source), ("XchgRate", conversion.rate)];
        fields.into_iter().try_for_each(|(name, value)| writer.value(name, value))?;
        writer.close()?;
    }
    (0..2).try_for_each(|_| writer.close())
}

/// The ISO 11649 creditor reference with which a text begins, and the rest of the text.
fn creditor_reference(text: &str) -> Option<(&str, &str)> {
    let (word, rest) = text.split_once([' ', ';']).unwrap_or((text, ""));
    let (start, body) = word.split_at_checked(4).filter(|_| (5..=25).contains(&word.len()))?;
    start.strip_prefix("RF").filter(|digits| digits.bytes().all(|byte| byte.is_ascii_digit()))?;
    let remainder = body.chars().chain(start.chars()).try_fold(0, |remainder: u32, character| {
        let digit = character.to_digit(36)?;
        Some((remainder * if digit < 10 { 10 } else { 100 } + digit) % 97)
    })?;
    (remainder == 1).then(|| (word, rest.trim_start()))
}

fn counterparty(
    writer: &mut Writer<impl Write>,
    role: &'static str,
    entry: &Entry<'_>,
    more: &EntryDetails<'_>,
    ids: &str,
) -> io::Result<()> {
    if more.address == [""; 6] && ids.is_empty() {
        writer.text(&format!("{role}/Pty/Nm"), more.name, 140)?;
    } else {
        [role, "Pty"].into_iter().try_for_each(|name| writer.open(name))?;
        writer.text("Nm", more.name, 140)?;
        let [street, building, post_code, town, country, other] = more.address.map(str::to_owned);
        write_address(writer, &Address { street, building, post_code, town, country, other })?;
        writer.elements(ids)?;
        (0..2).try_for_each(|_| writer.close())?;
    }
    let element = if more.is_iban { "IBAN" } else { "Othr/Id" };
    writer.text(&format!("{role}Acct/Id/{element}"), entry.counterparty, 34)
}

/// What a statement takes from the attachment of a line: the debtor's and the creditor's IBAN, the structured
/// remittance information and the further elements. None unless it is a credit transfer. Internal to Syndic's crates.
#[doc(hidden)]
pub fn attached(xml: &str) -> Option<[String; 4]> {
    let transaction = read_attachment(xml)?;
    let attachment = transaction.attachment?;
    let further = attachment.further_elements().to_xml();
    Some([transaction.debtor.iban, transaction.creditor.iban, attachment.structured_remittance(), further])
}

fn remittance(writer: &mut Writer<impl Write>, text: &str, structured: &str) -> io::Result<()> {
    if !structured.is_empty()
        && let Ok(valid) = structured_remittance(structured)
    {
        writer.open("RmtInf")?;
        writer.text("Ustrd", text, 140)?;
        writer.elements(&valid)?;
        return writer.close();
    }
    let Some((reference, rest)) = creditor_reference(text) else { return writer.text("RmtInf/Ustrd", text, 140) };
    writer.open("RmtInf")?;
    writer.text("Ustrd", rest, 140)?;
    ["Strd", "CdtrRefInf", "Tp"].into_iter().try_for_each(|name| writer.open(name))?;
    writer.value("CdOrPrtry/Cd", "SCOR")?;
    writer.value("Issr", "ISO")?;
    writer.close()?;
    writer.value("Ref", reference)?;
    (0..3).try_for_each(|_| writer.close())
}

fn details(
    writer: &mut Writer<impl Write>,
    entry: &Entry<'_>,
    more: &EntryDetails<'_>,
    currency: &str,
) -> io::Result<()> {
    references(writer, entry, more.uetr)?;
    writer.amount(entry.amount, currency)?;
    writer.value("CdtDbtInd", if entry.is_credit { "CRDT" } else { "DBIT" })?;
    more.conversion.iter().try_for_each(|conversion| amounts(writer, entry, conversion, currency))?;
    let further = FurtherElements::read(more.further).unwrap_or_default();
    // A return keeps the roles of the payment that it reverses.
    let is_return = matches!(entry.family, Family::Return | Family::DirectDebitRefund);
    if !entry.counterparty.is_empty() {
        let is_creditor = entry.is_credit == is_return;
        writer.open("RltdPties")?;
        if !is_creditor {
            counterparty(writer, "Dbtr", entry, more, &further.within("Dbtr"))?;
        }
        write_optional_party(writer, &["UltmtDbtr", "Pty"], more.ultimate_debtor, &further)?;
        if is_creditor {
            counterparty(writer, "Cdtr", entry, more, "")?;
        } else {
            write_optional_party(writer, &["Cdtr", "Pty"], "", &further)?;
        }
        write_optional_party(writer, &["UltmtCdtr", "Pty"], more.ultimate_creditor, &further)?;
        writer.close()?;
    }
    writer.elements(&further.named(&["Purp", "RltdRmtInf"]))?;
    remittance(writer, entry.remittance, more.structured)?;
    writer.value("RltdDts/TxDtTm", entry.time)?;
    writer.elements(&further.named(&["Tax"]))?;
    if is_return {
        let code = match entry.reason_code {
            "" if entry.family == Family::DirectDebitRefund => "MD06",
            "" => "MS02",
            code => code,
        };
        writer.open("RtrInf")?;
        writer.text("Rsn/Cd", code, 4)?;
        writer.text("AddtlInf", more.reason, 105)?;
        writer.close()?;
    }
    let note = match more.conversion {
        Some(Conversion { sent, received, .. }) => format!("{} converted to {}", sent.join(" "), received.join(" ")),
        None if more.returns.is_empty() => String::new(),
        None => format!("returns payment {}", more.returns),
    };
    writer.text("AddtlTxInf", &note, 500)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_first_word_with_right_check_digits_is_a_creditor_reference() {
        assert_eq!(creditor_reference("RF18539007547034"), Some(("RF18539007547034", "")));
        assert_eq!(creditor_reference("RF18539007547034 INV-7"), Some(("RF18539007547034", "INV-7")));
        for text in ["", "RF19539007547034", "see RF18539007547034", "RF18", "RF1é39007547034", "RF18-539007547034"] {
            assert_eq!(creditor_reference(text), None, "{text}");
        }
    }
}
