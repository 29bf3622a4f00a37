//! The options that say how to read a payment file, and the files of layouts.

use super::layout::{DECLARED_VERSION, Layout, Party};
use crate::failure::Failure;
use crate::reading::{self, SMALL_BYTES_MAX};
use crate::tables::decoding::{decode, detect};
use crate::tables::source;
use std::path::{Path, PathBuf};
use syndic_payment_files::input::{self, Options};
use syndic_types::institution::InstitutionCode;

pub use syndic_payment_files::declaration::{Declaration, Pays, SECRET_BYTES_MIN, period_of};
pub use syndic_payment_files::input::Reading;

/// How a source declares what it pays.
pub const DECLARE_HINT: &str = "save its layout with `syndic file inspect FILE --pays invoices|periods|ids --save-layout LAYOUT`, and pass --layout";

/// A payment file, and how to read it.
#[derive(Debug)]
pub struct FileArguments {
    /// CSV, TSV, xlsx, pain.001 or pain.008 file; see docs/reference/payment-file-formats.md.
    pub file: PathBuf,
    /// TOML file that describes the columns. Without it, they are recognised by their headings.
    pub layout: Option<PathBuf>,
    /// Override the layout's delimiter.
    pub delimiter: Option<String>,
    /// Sheet to read, if several sheets of a workbook have orders.
    pub sheet: Option<String>,
    /// Without a layout: the asset, if no column has it.
    pub asset: Option<String>,
    /// Without a layout: the payer's account if no column has it, or the institution of the payers' account numbers.
    pub payer: Option<String>,
    /// Without a layout: the same for the payee.
    pub payee: Option<String>,
    /// Neither read nor check this column, unless the layout names it; may be repeated.
    pub ignore_column: Vec<String>,
    /// Accept rows above the header that state another account, a later date or a status.
    pub ignore_titles: bool,
    /// Accept one statement entry for each payment although an ISO 20022 file asks for batch booking.
    pub book_separately: bool,
    /// For a source that pays periods: the period, in its one form.
    pub period: Option<String>,
}

/// A payment file that is open.
pub struct Input<'a> {
    arguments: &'a FileArguments,
    file: input::Input,
}

impl std::ops::Deref for Input<'_> {
    type Target = input::Input;

    fn deref(&self) -> &input::Input {
        &self.file
    }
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
    pub fn fault(&self, reason: impl std::fmt::Display) -> Failure {
        named(&self.file, reason)
    }

    pub fn open(&self) -> Result<Input<'_>, Failure> {
        let given = self.layout.as_deref().map(read_layout).transpose()?;
        let options = Options {
            delimiter: self.delimiter.clone(),
            sheet: self.sheet.clone(),
            amount: None,
            ignore: self.ignore_column.clone(),
            ignore_titles: self.ignore_titles,
        };
        let file = source::read(&self.file).and_then(|source| input::Input::open(source, given, options));
        Ok(Input { arguments: self, file: file.map_err(|error| self.fault(error))? })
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
    /// Frees the memory of a table that has been read.
    pub fn forget_rows(&mut self) {
        self.file.forget_rows();
    }

    pub fn reading(&self) -> Result<Reading<'_>, Failure> {
        let arguments = self.arguments;
        let mut reading = self.file.reading().map_err(|fault| arguments.fault(fault))?;
        if reading.is_proposed {
            let Layout { payer, payee, amount, .. } = &mut reading.layout;
            complete(payer, "--payer", arguments.payer.as_ref()).map_err(|error| arguments.fault(error))?;
            complete(payee, "--payee", arguments.payee.as_ref()).map_err(|error| arguments.fault(error))?;
            if amount.asset_column.is_none() && arguments.asset.is_some() {
                amount.asset.clone_from(&arguments.asset);
            }
        }
        let periods = reading.layout.pays.as_ref().filter(|declaration| declaration.kind == Pays::Periods);
        if periods.is_none() && arguments.period.is_some() {
            return Err(arguments.fault("--period needs a layout that pays periods").hint(DECLARE_HINT));
        }
        Ok(reading)
    }
}

/// Saves the layout, unless the path has another one. Says whether it has this one now.
pub fn save_layout(layout: &Layout, path: &Path, is_proposed: bool) -> Result<bool, Failure> {
    let text = toml::to_string(layout).map_err(|error| named(path, error))?;
    // Releases up to 0.4.0 saved the same proposal without a version.
    let unversioned =
        toml::to_string(&Layout { version: None, ..layout.clone() }).map_err(|error| named(path, error))?;
    // A job that saves its declaration before each run keeps the one that release 0.5.0 saved, and with it its identities.
    let outline = |own: &Layout| {
        let declared = own.pays.as_ref().map(|pays| (pays.kind, pays.source.clone()));
        (declared, toml::to_string(&Layout { version: None, pays: None, ..own.clone() }).ok())
    };
    let is_released = |found: Layout| {
        found.version == Some(DECLARED_VERSION) && found.pays.is_some() && outline(&found) == outline(layout)
    };
    match reading::bytes(path, SMALL_BYTES_MAX) {
        Ok(_) if is_proposed && read_layout(path).is_ok_and(is_released) => {
            crate::feedback::note(format_args!(
                "note:  {} keeps its declaration of version {DECLARED_VERSION}",
                path.display()
            ));
            Ok(true)
        }
        Ok(found) => Ok(found == text.as_bytes() || (is_proposed && found == unversioned.as_bytes())),
        Err(error) if error.kind() == std::io::ErrorKind::FileTooLarge => Ok(false),
        Err(_) => std::fs::write(path, text).map(|()| true).map_err(|error| named(path, error)),
    }
}
