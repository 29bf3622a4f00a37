//! Opening a payment file of any format, with the layout that is given, fixed by its format, or proposed.

use super::declaration::proposing::{Known, propose};
use super::declaration::{Declaration, Pays};
use super::fault::Fault;
use super::inferring;
use super::layout::Layout;
use super::message::Message;
use crate::tables::Table;
use crate::tables::decoding::{decode, detect, may_be_utf_8};
use crate::tables::dictionary::{INVOICE, STRUCTURED};
use crate::tables::headings::{Headed, best, is_among, place_among, place_of};
use crate::tables::numbers::NumberFormat;
use crate::tables::rows::Row;
use crate::tables::signatures::BankFormat;
use crate::tables::source::{Source, guessed_text, readings};
#[cfg(feature = "xlsx")]
use crate::tables::workbook::Workbook;
use crate::versions::Rules;
use jiff::civil::Date;

const NO_COLUMNS: &str = "the layout describes no columns, so it fits only ISO 20022 files";

/// How to read a file, besides its layout.
#[derive(Debug, Default)]
pub struct Options {
    pub delimiter: Option<String>,
    pub sheet: Option<String>,
    /// Without a layout: the heading of the amounts.
    pub amount: Option<String>,
    /// These two add to the layout's.
    pub ignore: Vec<String>,
    pub ignore_titles: bool,
}

enum Content {
    Text {
        text: String,
        encoding: String,
    },
    #[cfg(feature = "xlsx")]
    Workbook(Workbook),
    Message(Box<Message>),
}

/// A payment file that is open.
pub struct Input {
    options: Options,
    content: Content,
    given: Option<Layout>,
    pub warnings: Vec<String>,
}

/// The table of a payment file, and where in it is what.
pub struct Reading<'a> {
    pub headed: Headed<'a>,
    pub layout: Layout,
    pub numbers: NumberFormat,
    /// Whether the layout was recognised by the headings, so that nobody has checked it.
    pub is_proposed: bool,
    /// The day on which rows without a date are paid. Without it, dates in unused columns and titles are not judged.
    pub today: Option<Date>,
}

impl Input {
    pub fn open(source: Source, given: Option<Layout>, options: Options) -> Result<Self, String> {
        let mut warnings = Vec::new();
        let content = match (source, &given) {
            (Source::Xml(xml), _) => {
                warnings.extend(
                    given
                        .iter()
                        .filter(|layout| layout.pays.is_none())
                        .map(|_| "an ISO 20022 file needs no layout, so --layout is ignored".to_owned()),
                );
                Content::Message(Box::new(Message::open(xml)?))
            }
            (_, Some(layout)) if layout.only_declares() => return Err(NO_COLUMNS.to_owned()),
            #[cfg(feature = "xlsx")]
            (Source::Workbook(workbook), _) => Content::Workbook(workbook),
            (Source::Text(bytes), None) => {
                let (text, encoding) = guessed_text(&bytes, inferring::is_chinese)?;
                Content::Text { text, encoding }
            }
            (Source::Text(bytes), Some(layout)) => {
                let marked = || Some(detect(bytes.get(..4).unwrap_or_default())).filter(|name| name == "utf-16");
                let encoding = layout.encoding.clone().or_else(marked).unwrap_or_else(|| "utf-8".to_owned());
                let text = decode(&bytes, &encoding).map_err(|error| error.to_string())?;
                if may_be_utf_8(&bytes, &encoding) {
                    warnings.push(format!(
                        "the layout specifies {encoding:?}, but the file is also valid UTF-8: check that its text is decoded correctly"
                    ));
                }
                Content::Text { text, encoding }
            }
        };
        Ok(Self { options, content, given, warnings })
    }

    /// Whether the layout declares that no payee is paid twice with one end-to-end id.
    pub fn has_unique_references(&self) -> bool {
        self.message().is_none() && self.given.as_ref().is_some_and(|layout| layout.unique_references)
    }

    pub const fn message(&self) -> Option<&Message> {
        if let Content::Message(message) = &self.content { Some(message) } else { None }
    }

    /// Frees the memory of a table that has been read.
    pub fn forget_rows(&mut self) {
        if self.message().is_none() {
            self.content = Content::Text { text: String::new(), encoding: String::new() };
        }
    }

    pub fn encoding(&self) -> Option<&str> {
        if let Content::Text { encoding, .. } = &self.content { Some(encoding) } else { None }
    }

    /// `csv`, `tsv`, `xlsx`, or the name and version of a message.
    pub fn format(&self, reading: &Reading<'_>) -> &str {
        match &self.content {
            Content::Text { .. } if reading.headed.table.delimiter() == Some('\t') => "tsv",
            Content::Text { .. } => "csv",
            #[cfg(feature = "xlsx")]
            Content::Workbook(_) => "xlsx",
            Content::Message(message) => &message.name,
        }
    }

    /// Where a row is, to begin a message with. The rows of an ISO 20022 message are its transactions.
    pub fn place(&self, row: usize) -> String {
        match self.message().and_then(|message| message.line_of(row)) {
            Some(line) => format!("line {line}, transaction {row}"),
            None => format!("line {row}"),
        }
    }

    /// Where a row is, as a phrase within a sentence.
    pub fn position(&self, row: usize) -> String {
        self.message().map_or_else(|| format!("on line {row}"), |message| message.position(row))
    }

    /// A fault with its place.
    pub fn describe(&self, fault: &Fault) -> String {
        let Fault { line, column, reason, .. } = fault;
        match (self.message().and_then(|message| message.line_of(*line)), column.as_str()) {
            (None, _) => fault.to_string(),
            (Some(_), "") => format!("{}: {reason}", self.place(*line)),
            (Some(_), element) => format!("{}, {element}: {reason}", self.place(*line)),
        }
    }

    pub fn reading(&self) -> Result<Reading<'_>, Fault> {
        let options = &self.options;
        let mut layout = self.given.clone().unwrap_or_default();
        layout.ignore.extend_from_slice(&options.ignore);
        layout.ignore_titles |= options.ignore_titles;
        if let Some(delimiter) = &options.delimiter {
            layout = layout.with_delimiter(delimiter).map_err(|error| format!("--delimiter: {error}"))?;
        }
        let tables = match &self.content {
            Content::Text { text, .. } => readings(text, layout.delimiter(), layout.quote()),
            #[cfg(feature = "xlsx")]
            Content::Workbook(workbook) => workbook.sheets(options.sheet.as_deref().or(layout.sheet.as_deref())),
            Content::Message(message) => {
                let headed = Headed { table: Box::new(&**message), headings: Message::headings(), titles: 0 };
                return Ok(Reading {
                    headed,
                    layout: Layout {
                        version: layout.pays.as_ref().and(layout.version),
                        pays: layout.pays,
                        ..message.layout()
                    },
                    numbers: NumberFormat::PLAIN,
                    is_proposed: false,
                    today: None,
                });
            }
        };
        let reading = if self.given.is_some() {
            Reading::by(layout, tables?).map_err(Fault::from)
        } else {
            self.propose(layout, tables?)
        };
        reading.map_err(|fault| self.unsupported().map_or(fault, Fault::from))
    }

    /// The widest of the first rows of a text, for choosing columns where none was recognised.
    pub(crate) fn likely_headings(&self) -> Vec<String> {
        let Content::Text { text, .. } = &self.content else { return Vec::new() };
        let width = |row: &Row| row.cells.iter().filter(|cell| !cell.trim().is_empty()).count();
        let headed = readings(text, None, Some('"')).and_then(|tables| best(tables, 0, width));
        headed.iter().flat_map(|headed| &headed.headings.cells).map(|cell| cell.trim().to_owned()).collect()
    }

    /// The refusal of a file in a bank format that is recognised.
    fn unsupported(&self) -> Option<String> {
        let Content::Text { text, .. } = &self.content else { return None };
        let name = BankFormat::of(text)?.name();
        Some(format!("this is {name}, which is not supported as a payment file: export CSV, .xlsx or pain.001"))
    }

    fn propose<'a>(&self, base: Layout, tables: Vec<Box<dyn Table + 'a>>) -> Result<Reading<'a>, Fault> {
        let amount = self.options.amount.as_deref();
        let has_amount = |row: &Row| amount.is_some_and(|heading| place_of(heading, &row.cells).is_ok());
        let headed = best(tables, 2, |row| inferring::score(row) + 2 * usize::from(has_amount(row)))?;
        let (mut layout, numbers) = inferring::layout_of(&headed, base, amount)?;
        layout.encoding = self.encoding().map(str::to_owned);
        Ok(Reading { headed, layout, numbers, is_proposed: true, today: None })
    }
}

impl<'a> Reading<'a> {
    /// The one of some tables that has most of a layout's columns.
    pub fn by(mut layout: Layout, tables: Vec<Box<dyn Table + 'a>>) -> Result<Self, String> {
        let wanted = layout.columns();
        let score = |row: &Row| wanted.iter().filter(|(_, name)| place_of(name, &row.cells).is_ok()).count();
        let headed = best(tables, wanted.len(), score)?;
        if layout.version.is_none() {
            inferring::add_reference(&mut layout);
        }
        inferring::add_optional_columns(&mut layout, &headed.headings);
        Ok(Self { headed, numbers: layout.numbers(), layout, is_proposed: false, today: None })
    }

    /// The layout version whose checks apply.
    pub fn rules(&self) -> Rules {
        match (self.is_proposed || self.is_message()) && self.layout.pays.is_none() {
            true => Rules::WITHOUT_LAYOUT,
            false => Rules::of_layout(self.layout.version, self.layout.pays.is_some()),
        }
    }

    const fn is_message(&self) -> bool {
        self.headed.headings.line == 0
    }

    /// What was understood, for people.
    pub fn description(&self) -> Vec<(&'static str, String)> {
        let Layout { payer, payee, amount, .. } = &self.layout;
        let sign = |sign: Option<char>| sign.map(|sign| format!("{sign:?}"));
        let fixed = [
            ("encoding", self.layout.encoding.clone()),
            ("delimiter", sign(self.headed.table.delimiter())),
            ("sheet", self.headed.table.sheet().map(str::to_owned)),
            ("header row", Some(format!("line {}", self.headed.headings.line))),
            ("decimal sign", sign(self.numbers.decimal)),
            ("thousands", sign(self.numbers.thousands)),
            ("payer", payer.account.clone()),
            ("payer's bank", payer.institution.clone()),
            ("payee", payee.account.clone()),
            ("payee's bank", payee.institution.clone()),
            ("asset", amount.asset.clone()),
            ("unit", amount.unit.clone()),
        ];
        let columns = self.layout.columns().into_iter().map(|(name, heading)| (name, format!("column {heading:?}")));
        fixed.into_iter().filter_map(|(name, value)| Some((name, value?))).chain(columns).collect()
    }

    /// The declaration that the file seems to need, of a given kind or else of the likeliest.
    pub fn proposed_declaration(&self, kind: Option<Pays>, source: &str) -> Result<Option<Declaration>, String> {
        let layout = &self.layout;
        let [text, end_to_end_id, mandate] =
            [&layout.remittance, &layout.end_to_end_id, &layout.mandate].map(|own| Some(own.as_ref()?.column.as_str()));
        let account = if mandate.is_some() { &layout.payer } else { &layout.payee }.account_column.as_deref();
        let is_message = self.is_message();
        let reference =
            layout.creditor_reference.as_ref().map(|own| own.column.as_str()).or(is_message.then_some(STRUCTURED));
        propose(&self.headed, Known { text, end_to_end_id, mandate, account, reference, is_message }, kind, source)
    }

    /// Whether an exporter may have made up the end-to-end ids, and no column has invoice numbers.
    pub fn may_have_generated_ids(&self) -> bool {
        self.layout.pays.is_none()
            && self.layout.end_to_end_id.is_some()
            && place_among(&self.headed.headings, INVOICE).is_none()
    }

    /// Whether the file has invoice numbers that nothing reads, so that its references may be the same for different invoices.
    pub fn has_unread_invoices(&self, unused_columns: &[String]) -> bool {
        self.layout.pays.is_none() && unused_columns.iter().any(|heading| is_among(heading, INVOICE))
    }

    /// Whether the order ids are references that payees choose, so that two payees may have the same one.
    pub fn may_share_ids(&self) -> bool {
        self.is_message() || self.layout.order.as_ref().is_some_and(|order| is_among(&order.column, INVOICE))
    }
}
