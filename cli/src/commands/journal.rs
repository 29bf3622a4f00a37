//! `syndic journal`: every booking of an institution's accounts, for its general ledger.

use crate::context::GlobalArguments;
use crate::options::{ColumnOptions, Parsed, PeriodOptions};
use crate::terminal::export::{Export, note_default_format};
use clap::{Args, ValueEnum};
use serde::Serialize;
use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::bookings::{self, Entry};
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::workbook::WorkbookWriter;
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::client::Client;
use syndic_iso20022::Decimal;
use syndic_types::institution::InstitutionCode;

/// Export every debit and credit of an institution's accounts. The period is the current month unless you give one
#[derive(Debug, Args)]
pub(crate) struct Journal {
    /// Institution code
    institution: InstitutionCode,
    #[command(flatten)]
    period: Parsed<PeriodOptions>,
    /// Output format [default: json with --json, and otherwise csv]
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write to this file instead of standard output, and print the totals
    #[arg(long = "out", short, visible_alias = "output", value_name = "FILE")]
    output: Option<PathBuf>,
    #[command(flatten)]
    columns: Parsed<ColumnOptions>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    Csv,
    Xlsx,
    Json,
}

#[derive(Debug, Default, Serialize)]
struct Totals {
    entries: usize,
    debits: String,
    credits: String,
}

impl Journal {
    /// Gives each entry to `write`; gives the totals of each asset, and how writing went.
    async fn each(
        &self,
        client: &Client,
        mut write: impl FnMut(&Entry) -> io::Result<()>,
    ) -> Result<(BTreeMap<String, Totals>, io::Result<()>), Failure> {
        let (book, period) = (AssetBook::load(client).await?, self.period.or_this_month());
        if client.institutions().await?.institutions.iter().all(|each| each.code != self.institution.as_str()) {
            return Err(Failure::usage(format!("there is no institution {}", self.institution)));
        }
        let (mut sums, mut written) = (BTreeMap::<_, (usize, i128, i128)>::new(), Ok(()));
        let take = |booking: Booking| {
            let (sum, units) = (sums.entry(booking.asset.0).or_default(), booking.signed());
            *sum = (sum.0 + 1, sum.1 - units.min(0), sum.2 + units.max(0));
            // An asset that was created during the export has no known decimals, and so no right amount.
            written = match book.known_decimals(booking.asset.0.as_str()) {
                Some(decimals) => write(&Entry::of(booking, decimals, &period.timezone)),
                None => {
                    Err(io::Error::other(format!("{} was created just now: run the command again", booking.asset.0)))
                }
            };
            written.is_ok()
        };
        bookings::all(
            client,
            BookingsQuery { institution: Some(self.institution.to_string()), ..period.query()? },
            take,
        )
        .await?;
        let totals = sums.into_iter().map(|(asset, (entries, debits, credits))| {
            let decimals = book.known_decimals(asset.as_str()).unwrap_or_default();
            let [debits, credits] = [debits, credits]
                .map(|units| format!("{:.*}", usize::from(decimals), Decimal::of_units(units, decimals)));
            (asset.to_string(), Totals { entries, debits, credits })
        });
        Ok((totals.collect(), written))
    }
}

pub(crate) async fn run(global: &GlobalArguments, journal: &Journal) -> Result<(), Failure> {
    let format = journal.format.unwrap_or(if global.json { Format::Json } else { Format::Csv });
    if journal.format.is_none() {
        note_default_format(journal.output.as_deref(), if global.json { "json" } else { "csv" });
    }
    journal.columns.check_applies(format != Format::Json, "--format csv or xlsx")?;
    let columns = journal.columns.select(&Entry::HEADINGS)?;
    let (client, mut export) = (global.client()?, Export::begin(journal.output.as_deref(), format == Format::Xlsx)?);
    let output = export.writer();
    let (totals, written) = match format {
        Format::Csv => {
            let mut writer = csv::Writer::from_writer(output);
            let begun = writer.write_record(columns.headings()).map_err(io::Error::from);
            let (totals, written) = journal.each(&client, |entry| entry.write_to(&mut writer, &columns)).await?;
            (totals, begun.and(written).and_then(|()| writer.flush()))
        }
        Format::Xlsx => {
            let mut workbook = WorkbookWriter::default();
            let mut sheet = workbook.sheet("Journal", columns.headings()).map_err(Failure::usage)?;
            let (totals, written) =
                journal.each(&client, |entry| sheet.add(columns.pick(entry.cells())).map_err(io::Error::other)).await?;
            (totals, written.and_then(|()| output.write_all(&workbook.finish([sheet]).map_err(io::Error::other)?)))
        }
        Format::Json => {
            let (begun, mut separator) = (write!(output, "{{\"entries\":["), "");
            let write = |entry: &Entry| {
                write!(output, "{}{}", std::mem::replace(&mut separator, ","), serde_json::json!(entry))
            };
            let (totals, written) = journal.each(&client, write).await?;
            let written =
                begun.and(written).and_then(|()| writeln!(output, "],\"totals\":{}}}", serde_json::json!(totals)));
            (totals, written)
        }
    };
    export.end(written)?;
    if let Some(path) = &journal.output {
        global.answer(&serde_json::json!({"output": path, "totals": totals}), || {
            let lines = totals.iter().map(|(asset, Totals { entries, debits, credits })| {
                format!("{entries} entries: debits {debits} {asset}, credits {credits} {asset}\n")
            });
            format!("{}written to {}", lines.collect::<String>(), path.display())
        });
    }
    Ok(())
}
