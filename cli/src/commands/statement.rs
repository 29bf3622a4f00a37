//! `syndic statement`: an account's entries and balances for a period.

use crate::back_office::bookings::{Export, Period, note_default_format};
use crate::back_office::statement::fetching::Request;
use crate::context::GlobalArguments;
use crate::signing::sealing::Opener;
use crate::terminal::failure::Failure;
use crate::terminal::output;
use clap::{Args, ValueEnum};
use std::path::PathBuf;
use syndic_client::api::families::alias::{ALIASES, Aliases, AliasesQuery};
use syndic_iso20022::report::Kind;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

/// Write an account's statement. The period is the current month unless you give one
#[derive(Debug, Args)]
pub(crate) struct StatementCommand {
    /// Account id
    account: AccountId,
    #[command(flatten)]
    period: Period,
    /// Only this asset [default: each one that the account holds, or that moved in the period]
    #[arg(long, value_name = "CODE")]
    asset: Option<AssetCode>,
    /// Output format [default: json with --json, and otherwise table]
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write to this file instead of standard output
    #[arg(long = "out", short, visible_alias = "output", value_name = "FILE")]
    output: Option<PathBuf>,
    /// Leave the evidence out of JSON. It lets `syndic verify` check the statement, but shows the counterparties' balances
    #[arg(long)]
    no_evidence: bool,
    /// Open sealed names and remittance texts with this key file; repeat for earlier keys. Implies --no-evidence
    #[arg(long, value_name = "FILE", value_delimiter = ',')]
    sealing_key: Vec<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    Table,
    Csv,
    Xlsx,
    #[value(name = "camt.053", alias = "camt053")]
    Statement,
    #[value(name = "camt.054", alias = "camt054")]
    Notification,
    Json,
}

pub(crate) async fn run(global: &GlobalArguments, command: &StatementCommand) -> Result<(), Failure> {
    let format = command.format.unwrap_or(if global.json { Format::Json } else { Format::Table });
    if command.format.is_none() {
        note_default_format(command.output.as_deref(), if global.json { "json" } else { "table" });
    }
    let (client, mut export) = (global.client()?, Export::begin(command.output.as_deref(), format == Format::Xlsx)?);
    let with_evidence = format == Format::Json && !command.no_evidence && command.sealing_key.is_empty();
    let openers = command.sealing_key.iter().map(|path| Opener::load(path)).collect::<Result<Vec<_>, _>>()?;
    if with_evidence {
        crate::terminal::output::note(format_args!(
            "note:  the evidence shows whole transactions, with other parties' payments and balances; --no-evidence leaves it out"
        ));
    }
    let request = Request {
        client: &client,
        account: command.account,
        period: command.period.or_this_month(),
        asset: command.asset,
        with_evidence,
        openers: &openers,
    };
    let mut statement = request.statement().await?;
    let output = export.writer();
    let written = match format {
        Format::Table => writeln!(output, "{}", output::escaped(&statement.table())),
        Format::Csv => statement.write_csv(output),
        Format::Xlsx => statement.write_workbook(output),
        Format::Json => {
            serde_json::to_writer(&mut *output, &statement).map_err(Into::into).and_then(|()| writeln!(output))
        }
        Format::Statement | Format::Notification => {
            for asset in statement.keep_currencies()? {
                output::note(format_args!(
                    "note:  {asset} is left out, because ISO 20022 cannot express it; use --format csv for it"
                ));
            }
            let own: Aliases = client.fetch(ALIASES, &AliasesQuery { owner: command.account.to_string() }).await?;
            let iban = own.aliases.into_iter().find(|alias| alias.parse::<iban::Iban>().is_ok()).unwrap_or_default();
            let kind = if format == Format::Statement { Kind::Statement } else { Kind::Notification };
            statement.write_message(output, kind, &command.period.timezone, &iban)
        }
    };
    export.end(written)?;
    if let Some(path) = &command.output {
        let sums: Vec<String> = statement
            .assets
            .iter()
            .map(|section| format!("{} entries: {}", section.entries.len(), section.equation()))
            .collect();
        let answer = serde_json::json!({"output": path, "summary": sums});
        global.answer(&answer, || format!("{}\nwritten to {}", sums.join("\n"), path.display()));
    }
    Ok(())
}
