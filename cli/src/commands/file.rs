//! `syndic file inspect`: what a payment file says, without a network.

pub(super) mod declaring;

use crate::context::GlobalArguments;
use crate::options::{FileOptions, Parsed};
use crate::terminal::output;
use clap::Subcommand;
use jiff::tz::TimeZone;
use serde::Serialize;
use std::collections::BTreeMap;
use std::path::PathBuf;
use syndic_back_office::calendar;
use syndic_back_office::clock::now;
use syndic_back_office::failure::{Failure, Report};
use syndic_back_office::feedback::Progress;
use syndic_back_office::naming::{check_spelling, is_rounded};
use syndic_back_office::pay_file::columns::{CONTROL_TOTALS_DIFFER, Columns, Doubts, Fault};
use syndic_back_office::pay_file::declared::Declared;
use syndic_back_office::pay_file::input::{self, Declaration};
use syndic_back_office::pay_file::layout::Layout;
use syndic_back_office::tables::excerpt;
use syndic_back_office::tables::rows::Row;
use syndic_back_office::tables::unused::is_same_account;
use syndic_iso20022::Decimal;

const FAULTS_SHOWN: usize = 20;
/// The decimals of widely used currencies in ISO 4217. Only the ledger knows those of other assets.
const DECIMALS: [(u8, &str); 3] = [
    (0, "JPY KRW VND CLP ISK"),
    (2, "EUR USD CNY GBP CHF CZK PLN SEK NOK DKK HKD SGD AUD CAD NZD INR RUB BRL MXN ZAR AED QAR MYR THB TRY"),
    (3, "BHD KWD JOD OMR TND"),
];

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum FileCommand {
    /// Show the format, the number of orders and the totals of a payment file; needs no network
    Inspect {
        #[command(flatten)]
        input: Parsed<FileOptions>,
        /// Save the recognised layout to this file, for --layout; with --layout, save that one upgraded
        #[arg(long, value_name = "FILE")]
        save_layout: Option<PathBuf>,
        #[command(flatten)]
        declaring: declaring::DeclarationArguments,
    },
}

#[derive(Debug, Default, Serialize)]
struct Inspection<'a> {
    format: String,
    orders: usize,
    totals: BTreeMap<String, String>,
    /// `none`, `correct` or `wrong`.
    control_totals: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    message_id: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    layout: BTreeMap<&'static str, String>,
    unused_columns: Vec<String>,
    /// The rows above the header.
    titles: Vec<String>,
    warnings: Vec<String>,
    invalid_rows: usize,
    /// The first of their faults.
    faults: Vec<String>,
    #[serde(flatten)]
    failure: Option<Report<'a>>,
}

fn decimals_of(asset: &str) -> Option<u8> {
    DECIMALS.iter().find(|(_, codes)| codes.split(' ').any(|code| code == asset)).map(|(decimals, _)| *decimals)
}

/// What the rows come to.
#[derive(Default)]
struct Tally {
    orders: usize,
    totals: BTreeMap<String, Decimal>,
    invalid: usize,
    faults: Vec<Fault>,
    /// The first long account number that ends in zeros, and whether any long one does not.
    rounded: Option<Fault>,
    has_unrounded: bool,
}

impl Tally {
    fn add(&mut self, columns: &Columns<'_>, row: &Row, amount: Result<String, Fault>, is_message: bool) {
        let asset = columns.asset(row).filter(|asset| !asset.is_empty()).unwrap_or("unknown");
        let checked = amount.and_then(|plain| {
            let column = &columns.layout.amount.column;
            let fault =
                |reason: &str| Fault::at(row, column, format!("the amount {:?}: {reason}", columns.cell(row, column)));
            let (amount, decimals): (Decimal, _) =
                (plain.parse().map_err(fault)?, plain.split_once('.').map_or(0, |(_, digits)| digits.len()));
            match decimals_of(asset) {
                _ if amount < Decimal::ZERO || amount == Decimal::ZERO && !is_message => {
                    Err(fault("it must be above zero"))
                }
                Some(most) if decimals > usize::from(most) => {
                    Err(fault(&format!("{asset} has {most} decimals, and amounts are never rounded")))
                }
                // The accounts of a message were not typed into a spreadsheet; pay-file checks them.
                _ if is_message => Ok(amount),
                _ => self.check_accounts(columns, row).map(|()| amount),
            }
        });
        match checked {
            Ok(amount) => {
                self.orders += 1;
                *self.totals.entry(asset.to_owned()).or_default() += amount;
            }
            Err(fault) => self.refuse(fault),
        }
    }

    fn refuse(&mut self, fault: Fault) {
        self.invalid += 1;
        self.faults.extend((self.faults.len() < FAULTS_SHOWN).then_some(fault));
    }

    fn check_accounts(&mut self, columns: &Columns<'_>, row: &Row) -> Result<(), Fault> {
        for column in
            [&columns.layout.payer, &columns.layout.payee].into_iter().filter_map(|party| party.account_column.as_ref())
        {
            let account = columns.cell(row, column);
            if account.is_empty() {
                return Err(Fault::at(row, column, "the account is missing"));
            }
            check_spelling(account).map_err(|reason| Fault::at(row, column, reason))?;
            if is_rounded(account) && account.len() > 16 {
                let reason = format!(
                    "a spreadsheet may have rounded the account number {account:?}, which has only zeros after 15 digits"
                );
                self.rounded.get_or_insert_with(|| Fault::at(row, column, reason));
            } else {
                self.has_unrounded |= account.len() > 16 && account.bytes().all(|byte| byte.is_ascii_digit());
            }
        }
        Ok(())
    }
}

pub(crate) fn run(global: &GlobalArguments, command: &FileCommand) -> Result<(), Failure> {
    let FileCommand::Inspect { input: arguments, save_layout, declaring } = command;
    let input = arguments.open()?;
    let (mut reading, message) = (input.reading()?, input.message());
    let is_declared_now = declaring.declare(global, arguments, &mut reading, save_layout.is_some())?;
    let upgrade = reading.rules().upgrade(reading.layout.pays.is_some()).filter(|_| save_layout.is_some());
    let is_upgraded = upgrade.is_some();
    if save_layout.is_some() && arguments.layout.is_some() && !is_declared_now && !is_upgraded {
        return Err(Failure::usage(
            "the layout needs no upgrade, so --save-layout with --layout needs --pays, which adds a declaration to it",
        ));
    }
    reading.today = Some(calendar::local(now(), &TimeZone::system()).date());
    let columns = Columns::find(&reading).map_err(|error| arguments.fault(error))?;
    let (mut tally, progress) = (Tally::default(), Progress::start(0, "rows read"));
    // Only pay-file can resolve aliases.
    let is_same = |cell: &str, _: &str, own: &str| is_same_account(cell, own).or(Some(true));
    let (mut doubts, mut unread) = (Doubts::default(), Vec::new());
    let total_row = columns.each_order(&is_same, |row, accepted| {
        progress.advance(1);
        let amount = accepted.map(|accepted| {
            doubts.add(row.line, accepted.doubts);
            accepted.amount
        });
        // The period may be left to the command that pays.
        let is_left = |own: &Declaration| own.invoice.is_none() && own.period.is_none();
        let period = |own: &Declaration| arguments.period.as_deref().or(is_left(own).then_some(""));
        let declared = reading.layout.identities().map(|own| Declared::of(&columns, row, own, period(own)));
        if let Some(reason) =
            declared.iter().flatten().find_map(|own| own.paid.unread.as_ref()).filter(|_| unread.len() < FAULTS_SHOWN)
        {
            unread.push(format!("{}: {reason}, so pay-file asks about this row", input.place(row.line)));
        }
        let amount = amount.and_then(|amount| declared.transpose().map(|_| amount));
        tally.add(&columns, row, amount, message.is_some());
    });
    progress.finish();
    let total_row = total_row.map_err(|fault| {
        let failure = arguments.fault(&fault);
        if fault.code == CONTROL_TOTALS_DIFFER { failure.code(fault.code) } else { failure }
    });
    let totalled = total_row?;
    let mut has_control = totalled.confirmed.is_some();
    // A count of sales is no control total.
    let has_wrong_title = totalled.doubt.as_ref().is_some_and(|(_, doubt)| doubt.upgrade.is_some());
    totalled.doubt.into_iter().for_each(|(_, doubt)| doubts.add_for_all(doubt, std::iter::empty()));
    let mut found = Inspection {
        format: input.format(&reading).to_owned(),
        warnings: input.warnings.iter().cloned().chain(doubts.warnings()).chain(unread).collect(),
        ..Inspection::default()
    };
    match tally.rounded.take() {
        Some(fault) if tally.has_unrounded => found.warnings.push(fault.to_string()),
        other => other.into_iter().for_each(|fault| tally.refuse(fault)),
    }
    let mut wrong = Vec::new();
    if let Some(message) = message {
        let read = message.found.borrow();
        let initiation = &read.initiation;
        found
            .warnings
            .extend(read.objection().map(|objection| format!("{}, so pay-file refuses the file", objection.reason)));
        found.warnings.extend(read.warnings(arguments.book_separately));
        wrong.extend(initiation.control_faults().iter().map(|fault| format!("{fault}, so pay-file refuses the file")));
        (has_control, found.message_id) = (initiation.control.declared_count.is_some(), Some(initiation.id.clone()));
    }
    found.control_totals = if has_wrong_title || !wrong.is_empty() {
        "wrong"
    } else if has_control {
        "correct"
    } else {
        "none"
    };
    found.warnings.extend(wrong);
    found.warnings.extend(
        tally.totals.contains_key("unknown").then(|| "the file names no currency: add --asset CODE".to_owned()),
    );
    found.warnings.extend((tally.orders + tally.invalid == 0).then(|| "the file has no orders".to_owned()));
    if message.is_none() {
        let titles = reading.headed.title_rows().map_err(|error| arguments.fault(error))?;
        (found.unused_columns, found.titles) =
            (columns.unused(), titles.iter().map(|row| excerpt(&row.text())).collect());
    }
    let mut description = if message.is_some() { Vec::new() } else { reading.description() };
    description.extend(reading.layout.pays.iter().map(|declaration| ("pays", declaration.description())));
    let totals = tally
        .totals
        .iter()
        .map(|(asset, sum)| (asset.clone(), format!("{sum:.*}", usize::from(decimals_of(asset).unwrap_or(2)))));
    let faults = tally.faults.iter().map(|fault| input.describe(fault)).collect();
    let mut found = Inspection {
        orders: tally.orders,
        totals: totals.collect(),
        layout: description.iter().cloned().collect(),
        invalid_rows: tally.invalid,
        faults,
        ..found
    };
    if let Some(path) = save_layout.as_deref().filter(|_| reading.is_proposed || is_declared_now || is_upgraded) {
        // The file is judged by the old layout, so that the one which drew the advice to upgrade can serve for it.
        let version = upgrade.or(reading.layout.version);
        let only_declaration = Layout { version, pays: reading.layout.pays.clone(), ..Layout::default() };
        reading
            .layout
            .check()
            .map_err(|error| arguments.fault(error).hint("--payer, --payee and --asset give what no column has"))?;
        let layout = if message.is_some() { only_declaration } else { Layout { version, ..reading.layout.clone() } };
        if !input::save_layout(&layout, path, reading.is_proposed || is_declared_now)? {
            return Err(Failure::usage(format!(
                "{} has another layout: delete it, or choose another name",
                path.display()
            )));
        }
        if let Some(version) = upgrade {
            output::note(format_args!(
                "note:  {} has version {version}: pass it as --layout from now on",
                path.display()
            ));
        }
    }
    found.faults.iter().for_each(|fault| output::note(format_args!("{} {fault}", arguments.file.display())));
    found.warnings.iter().for_each(|warning| output::note(format_args!("warning: {warning}")));
    let verdict = (tally.invalid > 0).then(|| arguments.fault(format!("{} invalid rows", tally.invalid)));
    found.failure = verdict.as_ref().map(Failure::object);
    global.answer(&found, || {
        let head = [("format", found.format.clone()), ("orders", found.orders.to_string())].into_iter();
        let totals = found.totals.iter().map(|(asset, sum)| ("total", format!("{sum} {asset}")));
        let rest = found
            .message_id
            .iter()
            .map(|id| ("message id", id.clone()))
            .chain([("control totals", found.control_totals.to_owned())]);
        let unused = found.unused_columns.iter().map(|heading| ("unused column", heading.clone()));
        let titles = found.titles.iter().map(|title| ("title", title.clone()));
        let all = head.chain(totals).chain(rest).chain(description).chain(unused).chain(titles);
        all.map(|(name, value)| format!("{name:<15} {value}\n")).collect()
    });
    verdict.map_or(Ok(()), |failure| Err(failure.answered()))
}
