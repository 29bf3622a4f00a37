//! Writing a payment status report (pain.002).

use crate::writing::Writer;
use std::io::{self, Write};

/// What became of a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status<'a> {
    /// It was paid: `ACSC`.
    Settled,
    /// It was not, for this ISO reason code and this reason in words: `RJCT`.
    Rejected(&'a str, &'a str),
    /// Its outcome is not known yet: `PDNG`.
    Pending,
}

impl Status<'_> {
    const fn code(self) -> &'static str {
        match self {
            Self::Settled => "ACSC",
            Self::Rejected(..) => "RJCT",
            Self::Pending => "PDNG",
        }
    }
}

/// The status of several transactions together.
pub fn overall<'a>(statuses: impl Iterator<Item = Status<'a>>) -> &'static str {
    let together = |one, other| match (one, other) {
        _ if one == other => one,
        ("PDNG", _) | (_, "PDNG") => "PDNG",
        _ => "PART",
    };
    statuses.map(Status::code).reduce(together).unwrap_or("ACSC")
}

/// What a report answers.
#[derive(Debug, Clone, Copy)]
pub struct Header<'a> {
    /// The report's own id.
    pub id: &'a str,
    /// When it is made, in RFC 3339.
    pub created: &'a str,
    /// The id of the message that it answers.
    pub original_id: &'a str,
    /// That message's name and version.
    pub original_message: &'a str,
    /// That message's number of transactions.
    pub count: usize,
    /// The status of them all.
    pub status: &'a str,
}

/// Writes a report up to the original message's name, and leaves that group open.
fn begin_group<W: Write>(output: W, header: &Header<'_>) -> io::Result<Writer<W>> {
    let is_old = header.original_message.split('.').nth(3).is_some_and(|version| version <= "03");
    let mut writer =
        Writer::begin(output, if is_old { "pain.002.001.03" } else { "pain.002.001.10" }, "CstmrPmtStsRpt")?;
    writer.open("GrpHdr")?;
    writer.id("MsgId", header.id)?;
    writer.value("CreDtTm", header.created)?;
    writer.close()?;
    writer.open("OrgnlGrpInfAndSts")?;
    writer.id("OrgnlMsgId", header.original_id)?;
    writer.id("OrgnlMsgNmId", header.original_message)?;
    Ok(writer)
}

pub(crate) fn write_reason<W: Write>(writer: &mut Writer<W>, code: &str, reason: &str) -> io::Result<()> {
    writer.open("StsRsnInf")?;
    writer.value("Rsn/Cd", code)?;
    for piece in reason.chars().collect::<Vec<_>>().chunks(105) {
        writer.value("AddtlInf", String::from_iter(piece))?;
    }
    writer.close()
}

/// Writes a report on a message as a whole, with ISO reason codes and reasons in words. It states no count, because the
/// message may be unreadable.
///
/// Internal: shared with the `syndic` program only.
///
/// # Errors
/// The output fails.
#[doc(hidden)]
pub fn write_group_status(output: impl Write, header: &Header<'_>, reasons: &[(&str, &str)]) -> io::Result<()> {
    let mut writer = begin_group(output, header)?;
    writer.value("GrpSts", header.status)?;
    for (code, reason) in reasons {
        write_reason(&mut writer, code, reason)?;
    }
    writer.end()
}

/// A report that is being written: version 3 for the first generation of initiations, and version 10 otherwise.
pub struct Report<W> {
    writer: Writer<W>,
    is_in_batch: bool,
}

impl<W: Write> Report<W> {
    /// Begins a report.
    ///
    /// # Errors
    /// The output fails.
    pub fn begin(output: W, header: &Header<'_>) -> io::Result<Self> {
        let mut writer = begin_group(output, header)?;
        writer.value("OrgnlNbOfTxs", header.count)?;
        writer.value("GrpSts", header.status)?;
        writer.close()?;
        Ok(Self { writer, is_in_batch: false })
    }

    /// Begins a payment information block.
    ///
    /// # Errors
    /// The output fails.
    pub fn batch(&mut self, id: &str, status: &str) -> io::Result<()> {
        if std::mem::replace(&mut self.is_in_batch, true) {
            self.writer.close()?;
        }
        self.writer.open("OrgnlPmtInfAndSts")?;
        self.writer.id("OrgnlPmtInfId", if id.is_empty() { "NOTPROVIDED" } else { id })?;
        self.writer.value("PmtInfSts", status)
    }

    /// Adds a transaction to the block.
    ///
    /// # Errors
    /// The output fails.
    pub fn transaction(&mut self, instruction_id: &str, end_to_end_id: &str, status: Status<'_>) -> io::Result<()> {
        let writer = &mut self.writer;
        writer.open("TxInfAndSts")?;
        writer.id("OrgnlInstrId", instruction_id)?;
        writer.id("OrgnlEndToEndId", if end_to_end_id.is_empty() { "NOTPROVIDED" } else { end_to_end_id })?;
        writer.value("TxSts", status.code())?;
        if let Status::Rejected(code, reason) = status {
            write_reason(writer, code, reason)?;
        }
        writer.close()
    }

    /// Ends the report.
    ///
    /// # Errors
    /// The output fails.
    pub fn end(self) -> io::Result<()> {
        self.writer.end()
    }
}
