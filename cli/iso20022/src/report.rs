//! Writing a statement (camt.053.001.08) or a notification (camt.054.001.08).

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
        let writer = &mut self.writer;
        writer.open(if self.kind == Kind::Statement { "Stmt" } else { "Ntfctn" })?;
        writer.id("Id", period.id)?;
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
        writer.close()?;
        let balances = ["OPBD", "CLBD"].into_iter().zip(period.balances).zip(period.times);
        for ((code, amount), time) in balances.filter(|_| self.kind == Kind::Statement) {
            writer.open("Bal")?;
            writer.value("Tp/CdOrPrtry/Cd", code)?;
            writer.amount(amount, period.currency)?;
            writer.value("CdtDbtInd", "CRDT")?;
            writer.value("Dt/Dt", date(time))?;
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
        entries.into_iter().try_for_each(|entry| self.entry(&entry, period.currency))?;
        self.writer.close()
    }

    fn entry(&mut self, entry: &Entry<'_>, currency: &str) -> io::Result<()> {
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
        details(writer, entry, currency)?;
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

fn details(writer: &mut Writer<impl Write>, entry: &Entry<'_>, currency: &str) -> io::Result<()> {
    writer.open("Refs")?;
    writer.id("PmtInfId", entry.run)?;
    writer.id("InstrId", entry.order)?;
    writer.id("EndToEndId", if entry.end_to_end_id.is_empty() { "NOTPROVIDED" } else { entry.end_to_end_id })?;
    writer.id("MndtId", entry.mandate)?;
    writer.close()?;
    writer.amount(entry.amount, currency)?;
    writer.value("CdtDbtInd", if entry.is_credit { "CRDT" } else { "DBIT" })?;
    // A return keeps the roles of the payment that it reverses.
    let is_return = matches!(entry.family, Family::Return | Family::DirectDebitRefund);
    let party =
        if entry.is_credit == is_return { "RltdPties/CdtrAcct/Id/Othr/Id" } else { "RltdPties/DbtrAcct/Id/Othr/Id" };
    writer.text(party, entry.counterparty, 34)?;
    writer.text("RmtInf/Ustrd", entry.remittance, 140)?;
    writer.value("RltdDts/TxDtTm", entry.time)?;
    let code = match entry.reason_code {
        _ if !is_return => "",
        "" if entry.family == Family::DirectDebitRefund => "MD06",
        "" => "MS02",
        code => code,
    };
    writer.text("RtrInf/Rsn/Cd", code, 4)
}
