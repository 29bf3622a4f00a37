//! The options from which the back office's settings are read. The back office itself does not depend on clap.

use clap::builder::{EnumValueParser, TypedValueParser};
use clap::{ArgMatches, Args, Command, FromArgMatches, ValueEnum};
use jiff::civil::Date;
use std::fmt::Debug;
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use syndic_back_office::bookings::Period;
use syndic_back_office::calendar::{Calendar, CalendarArguments, Roll, ZONE_VARIABLE, date};
use syndic_back_office::names::NameArguments;
use syndic_back_office::pay_file::input::FileArguments;
use syndic_back_office::pay_file::payees::{PayeeCheckArguments, payee_bank};
use syndic_back_office::reconcile::books::{BooksArguments, columns};
use syndic_back_office::reconcile::ledger::Side;
use syndic_back_office::tables::selection::ColumnArguments;
use syndic_payment_files::tables::dates::DateOrder;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;

/// A group of options that stands for a type of the back office.
pub(crate) trait Options: Args {
    type Settings: Debug;

    fn settings(self) -> Self::Settings;
}

/// The settings that a group of options gave. A command flattens this in place of the group.
#[derive(Debug)]
pub(crate) struct Parsed<T: Options>(pub(crate) T::Settings);

impl<T: Options> Deref for Parsed<T> {
    type Target = T::Settings;

    fn deref(&self) -> &T::Settings {
        &self.0
    }
}

impl<T: Options> DerefMut for Parsed<T> {
    fn deref_mut(&mut self) -> &mut T::Settings {
        &mut self.0
    }
}

impl<T: Options> FromArgMatches for Parsed<T> {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        T::from_arg_matches(matches).map(|options| Self(options.settings()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl<T: Options> Args for Parsed<T> {
    fn augment_args(command: Command) -> Command {
        T::augment_args(command)
    }

    fn augment_args_for_update(command: Command) -> Command {
        T::augment_args_for_update(command)
    }
}

/// Whole days in a time zone.
#[derive(Debug, Args)]
pub(crate) struct PeriodOptions {
    /// First day, such as 2026-11-01
    #[arg(long, value_name = "DATE", value_parser = date)]
    from: Option<Date>,
    /// Last day, which is included
    #[arg(long, value_name = "DATE", value_parser = date)]
    to: Option<Date>,
    /// Time zone in which days begin and times are shown, such as Asia/Shanghai or +08:00
    #[arg(long, value_name = "ZONE", default_value = "UTC", allow_hyphen_values = true)]
    #[arg(env = ZONE_VARIABLE, alias = "time-zone")]
    timezone: Zone,
}

impl Options for PeriodOptions {
    type Settings = Period;

    fn settings(self) -> Period {
        let Self { from, to, timezone } = self;
        Period { from, to, timezone }
    }
}

/// The options that choose a business calendar.
#[derive(Debug, Args)]
pub(crate) struct CalendarOptions {
    /// Pay only on business days: weekdays, TARGET, or a file of holidays and extra working days
    #[arg(long, value_name = "CALENDAR", value_parser = Calendar::named)]
    calendar: Option<Calendar>,
    /// Where a date moves if it is not a business day
    #[arg(long, value_parser = roll(), value_name = "CONVENTION", default_value = "following", requires = "calendar")]
    roll: Roll,
}

impl Options for CalendarOptions {
    type Settings = CalendarArguments;

    fn settings(self) -> CalendarArguments {
        let Self { calendar, roll } = self;
        CalendarArguments { calendar, roll }
    }
}

#[derive(Debug, Args)]
pub(crate) struct NameOptions {
    /// CSV or xlsx file with the columns `account` (or `iban`) and `name`, for accounts that the bank does not name
    #[arg(long = "names", value_name = "FILE")]
    names_file: Option<PathBuf>,
    /// Do not ask the node for account holders' names
    #[arg(long)]
    no_bank_names: bool,
}

impl Options for NameOptions {
    type Settings = NameArguments;

    fn settings(self) -> NameArguments {
        let Self { names_file, no_bank_names } = self;
        NameArguments { names_file, no_bank_names }
    }
}

#[derive(Debug, Args)]
pub(crate) struct PayeeCheckOptions {
    /// Check the names of this institution's payees at its node, given as a profile or a URL; repeat for several
    #[arg(
        long,
        env = "SYNDIC_PAYEE_BANKS",
        hide_env_values = true,
        value_name = "CODE=PROFILE",
        value_delimiter = ',',
        value_parser = payee_bank
    )]
    payee_bank: Vec<(InstitutionCode, String)>,
    /// Stop unless every row has a payee name that the payee's bank confirms
    #[arg(long)]
    check_payees: bool,
    /// Pay this account whatever the result of its name check; repeat for several accounts
    #[arg(long, value_name = "ACCOUNT", value_delimiter = ',')]
    accept_payee: Vec<AccountId>,
    /// Pay also where a payee name is only a close match
    #[arg(long)]
    accept_close_matches: bool,
    /// Pay without checking any payee name
    #[arg(long, conflicts_with = "check_payees")]
    skip_payee_check: bool,
}

impl Options for PayeeCheckOptions {
    type Settings = PayeeCheckArguments;

    fn settings(self) -> PayeeCheckArguments {
        let Self { payee_bank, check_payees, accept_payee, accept_close_matches, skip_payee_check } = self;
        PayeeCheckArguments { payee_bank, check_payees, accept_payee, accept_close_matches, skip_payee_check }
    }
}

/// A payment file, and how to read it.
#[derive(Debug, Args)]
pub(crate) struct FileOptions {
    /// CSV, TSV, xlsx, pain.001 or pain.008 file; see docs/reference/payment-file-formats.md
    file: PathBuf,
    /// TOML file that describes the columns. Without it, they are recognised by their headings
    #[arg(long, value_name = "FILE")]
    layout: Option<PathBuf>,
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
    /// Neither read nor check this column, unless the layout names it; may be repeated
    #[arg(long, value_name = "HEADING")]
    ignore_column: Vec<String>,
    /// Accept rows above the header that state another account, a later date or a status
    #[arg(long)]
    ignore_titles: bool,
    /// Accept one statement entry for each payment although an ISO 20022 file asks for batch booking
    #[arg(long)]
    book_separately: bool,
    /// For a source that pays periods: the one that this file pays, such as 2027-01, 2027-W05, 2027-Q1 or 2027-01-29
    #[arg(long, value_name = "PERIOD", value_parser = syndic_back_office::pay_file::input::period_of)]
    period: Option<String>,
}

impl Options for FileOptions {
    type Settings = FileArguments;

    fn settings(self) -> FileArguments {
        let Self {
            file,
            layout,
            delimiter,
            sheet,
            asset,
            payer,
            payee,
            ignore_column,
            ignore_titles,
            book_separately,
            period,
        } = self;
        FileArguments {
            file,
            layout,
            delimiter,
            sheet,
            asset,
            payer,
            payee,
            ignore_column,
            ignore_titles,
            book_separately,
            period,
        }
    }
}

/// The books, and how to read them.
#[derive(Debug, Args)]
pub(crate) struct BooksOptions {
    /// Your own records: a CSV, xlsx, camt.053, MT940 or BAI2 file; see docs/integrate/reconciliation.md
    books: PathBuf,
    /// The heading of a column that is not recognised; NAME is amount, debit, credit, direction, currency, date, reference, order,
    /// counterparty, account, text, balance, status, payment or fee. An empty HEADING means that there is no such column
    #[arg(long, value_name = "NAME=HEADING", value_parser = columns::named_column)]
    column: Vec<(String, String)>,
    /// Neither read nor check the column with this heading; can be repeated
    #[arg(long, value_name = "HEADING")]
    ignore_column: Vec<String>,
    /// The books have only the account's debits, or only its credits
    #[arg(long, value_parser = side())]
    only: Option<Side>,
    /// Sheet to read, if several sheets of a workbook have records
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Decimal separator, where the amounts do not show it
    #[arg(long, value_name = "CHARACTER", value_parser = [".", ","])]
    decimal: Option<String>,
    /// Order of day and month, where the dates do not show it
    #[arg(long, value_enum)]
    date_order: Option<DateOrder>,
    /// The books show money that leaves the account as positive or as a credit, as a general ledger does
    #[arg(long)]
    invert: bool,
    /// Leave out the records that cannot be read, and list them
    #[arg(long)]
    skip_bad: bool,
}

impl Options for BooksOptions {
    type Settings = BooksArguments;

    fn settings(self) -> BooksArguments {
        let Self { books, column, ignore_column, only, sheet, decimal, date_order, invert, skip_bad } = self;
        BooksArguments { books, column, ignore_column, only, sheet, decimal, date_order, invert, skip_bad }
    }
}

/// The columns of an export.
#[derive(Debug, Args)]
pub(crate) struct ColumnOptions {
    /// Write only these columns of the output table, in this order. Without it, later releases may append columns
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    columns: Vec<String>,
}

impl Options for ColumnOptions {
    type Settings = ColumnArguments;

    fn settings(self) -> ColumnArguments {
        let Self { columns } = self;
        ColumnArguments { columns }
    }
}

/// A business day convention.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum RollName {
    /// To the next business day
    Following,
    /// To the previous business day
    Preceding,
    /// To the next business day, or to the previous one if the next is in another month
    ModifiedFollowing,
}

fn roll() -> impl TypedValueParser<Value = Roll> {
    EnumValueParser::new().map(|name| match name {
        RollName::Following => Roll::Following,
        RollName::Preceding => Roll::Preceding,
        RollName::ModifiedFollowing => Roll::ModifiedFollowing,
    })
}

/// One side of an account.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum SideName {
    Debits,
    Credits,
}

fn side() -> impl TypedValueParser<Value = Side> {
    EnumValueParser::new().map(|name| match name {
        SideName::Debits => Side::Debits,
        SideName::Credits => Side::Credits,
    })
}
