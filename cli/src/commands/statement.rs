//! `syndic statement`: an account's entries and balances for a period.

use crate::context::GlobalArguments;
use crate::options::{ColumnOptions, NameOptions, Parsed, PeriodOptions};
use crate::signing::sealing::load_keys;
use crate::terminal::export::{Export, note_default_format};
use crate::terminal::output;
use clap::{Args, ValueEnum};
use std::path::PathBuf;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::names::Names;
use syndic_back_office::statement::fetching::Request;
use syndic_back_office::statement::presenting::{Background, Presented};
use syndic_back_office::statement::{Statement, formats, verifying};
use syndic_back_office::statuses;
use syndic_client::api::booking::BookingKind;
use syndic_client::api::families::alias::{ALIASES, Aliases, AliasesQuery};
use syndic_client::client::Client;
use syndic_iso20022::report::Kind;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;

/// Write an account's statement. The period is the current month unless you give one
#[derive(Debug, Args)]
pub(crate) struct StatementCommand {
    /// Account id
    account: AccountId,
    #[command(flatten)]
    period: Parsed<PeriodOptions>,
    /// Only this asset [default: each one that the account holds, or that moved in the period]
    #[arg(long, value_name = "CODE")]
    asset: Option<AssetCode>,
    /// Output format [default: json with --json, and otherwise table]
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write to this file instead of standard output
    #[arg(long = "out", short, visible_alias = "output", value_name = "FILE")]
    output: Option<PathBuf>,
    #[command(flatten)]
    columns: Parsed<ColumnOptions>,
    /// Leave the evidence out of JSON. It lets `syndic verify` check the statement, but shows the counterparties' balances
    #[arg(long)]
    no_evidence: bool,
    /// Open sealed names and remittance texts with the account's key file, or a bank's or auditor's sealing key; repeat
    /// for earlier keys. Implies --no-evidence
    #[arg(long, value_name = "FILE", value_delimiter = ',')]
    sealing_key: Vec<PathBuf>,
    #[command(flatten)]
    names: Parsed<NameOptions>,
    /// Sequence number in camt, MT940 and BAI2 [default: derived from the period]
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(1..=99_999))]
    sequence: Option<u32>,
    /// In JSON, name the provider of a conversion as its credit's counterparty instead of the payer, as release 0.2.0 did. Only
    /// then can that release verify the statement
    #[arg(long, conflicts_with_all = ["no_evidence", "sealing_key"])]
    name_providers: bool,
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
    Mt940,
    Bai2,
    Json,
}

impl Format {
    /// Whether it is a bank's format, which has only currencies.
    const fn is_of_banks(self) -> bool {
        matches!(self, Self::Statement | Self::Notification | Self::Mt940 | Self::Bai2)
    }
}

impl StatementCommand {
    /// Adds what the formats other than JSON show besides the bookings.
    async fn complete(
        &self,
        client: &Client,
        statement: &Statement,
        background: &mut Background,
    ) -> Result<(), Failure> {
        let related = statement
            .entries()
            .map(|entry| if entry.kind == BookingKind::Fx { &entry.payment } else { &entry.returns });
        let related: Vec<PaymentId> = related.filter_map(|id| id.parse().ok()).collect();
        let found = statuses::of(client, related, false).await?;
        if found.is_unsupported || found.missing_through.is_some() {
            output::note(format_args!(
                "warning: the references of returned payments and the details of conversions may be missing, because this \
                 node lacks older history or is of an earlier release"
            ));
        }
        background.payments = found.by_instruction();
        let counterparties = statement.entries().filter_map(|entry| entry.counterparty.parse::<AccountId>().ok());
        let beneficiaries = background.payments.values().filter_map(|each| Some(each.beneficiary.as_ref()?.0));
        let accounts: Vec<AccountId> = counterparties.chain(beneficiaries).chain([self.account]).collect();
        background.names = Names::load(&self.names, client, accounts).await?;
        background.sequence = self.sequence;
        Ok(())
    }

    /// Names the providers of conversions if that is wanted, and otherwise says that release 0.2.0 needs them.
    fn settle_providers(&self, statement: &mut Statement) -> Result<(), Failure> {
        let credits = verifying::provided_credits(statement).map_err(damaged)?;
        if self.name_providers {
            for (entry, provider) in credits {
                entry.counterparty = provider;
            }
        } else if !credits.is_empty() {
            output::note(format_args!(
                "note:  `syndic verify` of release 0.2.0 rejects this statement, because it names the payer of a conversion; \
                 for that release, add --name-providers"
            ));
        }
        Ok(())
    }
}

fn damaged(reason: String) -> Failure {
    Failure::new(Exit::Unreachable, reason).hint("try another node")
}

/// Tells which trust anchors the statement needs, if the genesis is not enough.
fn note_recoveries(statement: &Statement) -> Result<(), Failure> {
    let numbers = verifying::recoveries(statement).map_err(damaged)?;
    if !numbers.is_empty() {
        let numbers: Vec<String> = numbers.iter().map(u32::to_string).collect();
        output::note(format_args!(
            "note:  the evidence was signed after disaster recovery {}. To verify it, give `syndic verify` both --genesis and, \
             for each recovery, --checkpoint with the checkpoint.json that `syndic-node recover` wrote",
            numbers.join(", ")
        ));
    }
    Ok(())
}

pub(crate) async fn run(global: &GlobalArguments, command: &StatementCommand) -> Result<(), Failure> {
    let format = command.format.unwrap_or(if global.json { Format::Json } else { Format::Table });
    if command.format.is_none() {
        note_default_format(command.output.as_deref(), if global.json { "json" } else { "table" });
    }
    if command.name_providers && format != Format::Json {
        return Err(Failure::usage("--name-providers applies only to --format json"));
    }
    command.columns.check_applies(matches!(format, Format::Csv | Format::Xlsx), "--format csv or xlsx")?;
    let columns = command.columns.select(&formats::headings())?;
    let (client, mut export) = (global.client()?, Export::begin(command.output.as_deref(), format == Format::Xlsx)?);
    let with_evidence = format == Format::Json && !command.no_evidence && command.sealing_key.is_empty();
    let openers = load_keys(&command.sealing_key)?;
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
    let (mut statement, mut background) = request.statement().await?;
    if format.is_of_banks() {
        for asset in statement.keep_currencies()? {
            output::note(format_args!(
                "note:  {asset} is left out, because this format cannot express it; use --format csv for it"
            ));
        }
        let own: Aliases = client.fetch(ALIASES, &AliasesQuery { owner: command.account.to_string() }).await?;
        background.iban = own.aliases.into_iter().find(|alias| alias.parse::<iban::Iban>().is_ok()).unwrap_or_default();
    }
    if format == Format::Json {
        verifying::drop_inherited_ids(&mut statement).map_err(damaged)?;
        command.settle_providers(&mut statement)?;
        note_recoveries(&statement)?;
    } else {
        command.complete(&client, &statement, &mut background).await?;
    }
    let presented = Presented::of(&statement, &background, &command.period.timezone);
    if format.is_of_banks() {
        presented.check_begun()?;
    }
    let output = export.writer();
    let written = match format {
        Format::Table => writeln!(output, "{}", output::escaped(&presented.table())),
        Format::Csv => presented.write_csv(output, &columns),
        Format::Xlsx => presented.write_workbook(output, &columns),
        Format::Statement => presented.write_message(output, Kind::Statement),
        Format::Notification => presented.write_message(output, Kind::Notification),
        Format::Mt940 => output.write_all(presented.mt940()?.as_bytes()),
        Format::Bai2 => output.write_all(presented.bai2()?.as_bytes()),
        Format::Json => {
            serde_json::to_writer(&mut *output, &statement).map_err(Into::into).and_then(|()| writeln!(output))
        }
    };
    export.end(written)?;
    if let Some(path) = &command.output {
        let sums: Vec<String> = statement
            .assets
            .iter()
            .map(|section| format!("{} entries: {}", section.entries.len(), presented.equation(section)))
            .collect();
        let answer = serde_json::json!({"output": path, "summary": sums});
        global.answer(&answer, || format!("{}\nwritten to {}", sums.join("\n"), path.display()));
    }
    Ok(())
}
