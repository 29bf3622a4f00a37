//! Opening a payment file of any format, with the layout that is given, fixed by its format, or proposed.

use super::columns::place_of;
use super::inferring;
use super::layout::{Layout, Party};
use super::message::Message;
use crate::back_office::tables::Table;
use crate::back_office::tables::decoding::{decode, detect, may_be_utf_8};
use crate::back_office::tables::headings::{Headed, best};
use crate::back_office::tables::numbers::NumberFormat;
use crate::back_office::tables::rows::Row;
use crate::back_office::tables::signatures::BankFormat;
use crate::back_office::tables::source::{Source, guessed_text, readings};
use crate::back_office::tables::workbook::Workbook;
use crate::terminal::failure::Failure;
use crate::terminal::reading::{self, SMALL_BYTES_MAX};
use clap::Args;
use std::path::{Path, PathBuf};
use syndic_types::institution::InstitutionCode;

/// A payment file, and how to read it.
#[derive(Debug, Args)]
pub(crate) struct FileArguments {
    /// CSV, TSV, xlsx, pain.001 or pain.008 file; see docs/integrate/payment-files.md
    pub(crate) file: PathBuf,
    /// TOML file that describes the columns. Without it, they are recognised by their headings
    #[arg(long, value_name = "FILE")]
    pub(crate) layout: Option<PathBuf>,
    /// Override the layout's delimiter
    #[arg(long, value_name = "CHARACTER")]
    delimiter: Option<String>,
    /// Sheet to read, if several sheets of a workbook have orders
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Without a layout: the asset, if no column has it
    #[arg(long, value_name = "CODE", conflicts_with = "layout")]
    asset: Option<String>,
    /// Without a layout: the payer's account if no column has it, or the institution of the payers' account numbers
    #[arg(long, value_name = "ACCOUNT|CODE", conflicts_with = "layout")]
    payer: Option<String>,
    /// Without a layout: the same for the payee
    #[arg(long, value_name = "ACCOUNT|CODE", conflicts_with = "layout")]
    payee: Option<String>,
    /// Accept one statement entry for each payment although an ISO 20022 file asks for batch booking
    #[arg(long)]
    pub(crate) book_separately: bool,
}

enum Content {
    Text { text: String, encoding: String },
    Workbook(Workbook),
    Message(Box<Message>),
}

/// A payment file that is open.
pub(crate) struct Input<'a> {
    arguments: &'a FileArguments,
    content: Content,
    given: Option<Layout>,
    pub(crate) warnings: Vec<String>,
}

/// The table of a payment file, and where in it is what.
pub(crate) struct Reading<'a> {
    pub(crate) headed: Headed<'a>,
    pub(crate) layout: Layout,
    pub(crate) numbers: NumberFormat,
    /// Whether the layout was recognised by the headings, so that nobody has checked it.
    pub(crate) is_proposed: bool,
}

fn named(path: &Path, reason: impl std::fmt::Display) -> Failure {
    Failure::usage(format!("{}: {reason}", path.display()))
}

fn read_layout(path: &Path) -> Result<Layout, Failure> {
    let bytes = reading::bytes(path, SMALL_BYTES_MAX).map_err(|error| named(path, error))?;
    let encoding = Some(detect(&bytes)).filter(|name| name.starts_with("utf"));
    let text = encoding.and_then(|name| decode(&bytes, &name).ok());
    Layout::parse(&text.ok_or_else(|| named(path, "the layout is not valid UTF-8: save it as UTF-8"))?)
        .map_err(|error| named(path, error))
}

impl FileArguments {
    /// A fault of the file.
    pub(crate) fn fault(&self, reason: impl std::fmt::Display) -> Failure {
        named(&self.file, reason)
    }

    pub(crate) fn open(&self) -> Result<Input<'_>, Failure> {
        let (given, mut warnings) = (self.layout.as_deref().map(read_layout).transpose()?, Vec::new());
        let content = match (Source::open(&self.file).map_err(|error| self.fault(error))?, &given) {
            (Source::Workbook(workbook), _) => Content::Workbook(workbook),
            (Source::Xml(xml), _) => {
                warnings.extend(
                    given.iter().map(|_| "an ISO 20022 file needs no layout, so --layout is ignored".to_owned()),
                );
                Content::Message(Box::new(Message::open(xml).map_err(|error| self.fault(error))?))
            }
            (Source::Text(bytes), None) => {
                let (text, encoding) =
                    guessed_text(&bytes, inferring::is_chinese).map_err(|error| self.fault(error))?;
                Content::Text { text, encoding }
            }
            (Source::Text(bytes), Some(layout)) => {
                let marked = || Some(detect(bytes.get(..4).unwrap_or_default())).filter(|name| name == "utf-16");
                let encoding = layout.encoding.clone().or_else(marked).unwrap_or_else(|| "utf-8".to_owned());
                let text = decode(&bytes, &encoding).map_err(|error| self.fault(error))?;
                if may_be_utf_8(&bytes, &encoding) {
                    warnings.push(format!(
                        "the layout specifies {encoding:?}, but the file is also valid UTF-8: check that its text is decoded correctly"
                    ));
                }
                Content::Text { text, encoding }
            }
        };
        Ok(Input { arguments: self, content, given, warnings })
    }
}

/// Completes a party with what the command line says: an institution, or the one account.
fn complete(party: &mut Party, option: &str, given: Option<&String>) -> Result<(), String> {
    match given {
        Some(code) if code.parse::<InstitutionCode>().is_ok() => {
            (party.institution, party.institution_column) = (Some(code.clone()), None)
        }
        Some(account) if party.account_column.is_none() => {
            *party = Party { account: Some(account.clone()), ..Party::default() }
        }
        Some(account) => {
            let column = party.account_column.as_deref().unwrap_or_default();
            return Err(format!(
                "{option} {account}: the file has these accounts in column {column:?}; leave the option out"
            ));
        }
        None => {}
    }
    Ok(())
}

impl Input<'_> {
    pub(crate) const fn message(&self) -> Option<&Message> {
        if let Content::Message(message) = &self.content { Some(message) } else { None }
    }

    /// Frees the memory of a table that has been read.
    pub(crate) fn forget_rows(&mut self) {
        if self.message().is_none() {
            self.content = Content::Text { text: String::new(), encoding: String::new() };
        }
    }

    pub(crate) fn encoding(&self) -> Option<&str> {
        if let Content::Text { encoding, .. } = &self.content { Some(encoding) } else { None }
    }

    /// `csv`, `tsv`, `xlsx`, or the name and version of a message.
    pub(crate) fn format(&self, reading: &Reading<'_>) -> &str {
        match &self.content {
            Content::Text { .. } if reading.headed.table.delimiter() == Some('\t') => "tsv",
            Content::Text { .. } => "csv",
            Content::Workbook(_) => "xlsx",
            Content::Message(message) => &message.name,
        }
    }

    /// A text that begins with `line N`, with the place as the file's format has it.
    pub(crate) fn placed(&self, text: &str) -> String {
        self.message().map_or_else(|| text.to_owned(), |message| message.placed(text))
    }

    pub(crate) fn reading(&self) -> Result<Reading<'_>, Failure> {
        let arguments = self.arguments;
        let mut layout = self.given.clone().unwrap_or_default();
        if let Some(delimiter) = &arguments.delimiter {
            layout =
                layout.with_delimiter(delimiter).map_err(|error| Failure::usage(format!("--delimiter: {error}")))?;
        }
        let tables = match &self.content {
            Content::Text { text, .. } => readings(text, layout.delimiter(), layout.quote()),
            Content::Workbook(workbook) => workbook.sheets(arguments.sheet.as_deref().or(layout.sheet.as_deref())),
            Content::Message(message) => {
                let headed = Headed { table: Box::new(&**message), headings: Message::headings(), titles: 0 };
                return Ok(Reading {
                    headed,
                    layout: message.layout(),
                    numbers: NumberFormat::PLAIN,
                    is_proposed: false,
                });
            }
        };
        let reading = tables
            .and_then(|tables| if self.given.is_some() { Reading::by(layout, tables) } else { self.propose(tables) });
        reading.map_err(|error| arguments.fault(self.unsupported().unwrap_or(error)))
    }

    /// The refusal of a file in a bank format that is recognised.
    fn unsupported(&self) -> Option<String> {
        let Content::Text { text, .. } = &self.content else { return None };
        let name = BankFormat::of(text)?.name();
        Some(format!("this is {name}, which is not supported as a payment file: export CSV, .xlsx or pain.001"))
    }

    fn propose<'a>(&self, tables: Vec<Box<dyn Table + 'a>>) -> Result<Reading<'a>, String> {
        let headed = best(tables, 2, inferring::score)?;
        let (mut layout, numbers) = inferring::layout_of(&headed)?;
        layout.encoding = self.encoding().map(str::to_owned);
        complete(&mut layout.payer, "--payer", self.arguments.payer.as_ref())?;
        complete(&mut layout.payee, "--payee", self.arguments.payee.as_ref())?;
        if layout.amount.asset_column.is_none() {
            layout.amount.asset = self.arguments.asset.clone().or(layout.amount.asset);
        }
        Ok(Reading { headed, layout, numbers, is_proposed: true })
    }
}

impl<'a> Reading<'a> {
    /// The one of some tables that has most of a layout's columns.
    pub(crate) fn by(mut layout: Layout, tables: Vec<Box<dyn Table + 'a>>) -> Result<Self, String> {
        let wanted = layout.columns();
        let score = |row: &Row| wanted.iter().filter(|(_, name)| place_of(name, &row.cells).is_ok()).count();
        let headed = best(tables, wanted.len(), score)?;
        inferring::add_optional_columns(&mut layout, &headed.headings);
        Ok(Self { headed, numbers: layout.numbers(), layout, is_proposed: false })
    }

    /// What was understood, for people.
    pub(crate) fn description(&self) -> Vec<(&'static str, String)> {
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

    /// Saves the layout, unless the path has another one. Says whether it has this one now.
    pub(crate) fn save_layout(&self, path: &Path) -> Result<bool, Failure> {
        let text = toml::to_string(&self.layout).map_err(|error| named(path, error))?;
        match reading::bytes(path, SMALL_BYTES_MAX) {
            Ok(found) => Ok(found == text.as_bytes()),
            Err(error) if error.kind() == std::io::ErrorKind::FileTooLarge => Ok(false),
            Err(_) => std::fs::write(path, text).map(|()| true).map_err(|error| named(path, error)),
        }
    }
}
