//! `syndic exceptions`: everything about an account's or an institution's payments that needs a person.

use crate::context::GlobalArguments;
use crate::options::{Parsed, PeriodOptions};
use crate::signing::sealing::load_opener;
use clap::Args;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::bookings::Period;
use syndic_back_office::exceptions::Inquiry;
use syndic_back_office::failure::Failure;
use syndic_client::api::instruction::parse_actor;
use syndic_types::instruction::Actor;

/// How many days the period has unless it is given.
const DAYS: i32 = 30;

/// List what needs a person on the ledger: returns, recalls, refused payments, waiting approvals. The period is the last 30 days
/// unless you give one
#[derive(Debug, Args)]
pub(crate) struct Exceptions {
    /// Account id, or an institution's code for all its accounts
    #[arg(value_name = "ACCOUNT|CODE", value_parser = owner)]
    owner: Actor,
    /// Key file of a bank's or auditor's sealing key, to name the customers behind a settlement account; repeat for several
    #[arg(long, value_name = "FILE")]
    sealing_key: Vec<PathBuf>,
    #[command(flatten)]
    period: Parsed<PeriodOptions>,
}

fn owner(text: &str) -> Result<Actor, &'static str> {
    parse_actor(text)
        .map_err(|_| "expected an account id such as AB11-1001, with the right check digits, or an institution code")
}

pub(crate) async fn run(global: &GlobalArguments, command: &Exceptions) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command.owner {
        Actor::Account(account) => drop(client.account(&account.to_string()).await?),
        Actor::Institution(code) => {
            if client.institutions().await?.institutions.iter().all(|each| each.code != code.as_str()) {
                return Err(Failure::usage(format!("there is no institution {code}")));
            }
        }
    }
    let (status, given) = (client.status().await?, &command.period);
    let last = given.to.unwrap_or_else(|| given.timezone.date(status.block_time.0));
    let first = given.from.unwrap_or_else(|| last.saturating_sub(jiff::Span::new().days(DAYS - 1)));
    let openers = command.sealing_key.iter().map(|path| load_opener(path)).collect::<Result<Vec<_>, _>>()?;
    let inquiry = Inquiry {
        client: &client,
        book: &book,
        openers: &openers,
        owner: command.owner,
        period: Period { from: Some(first), ..Period::clone(given) },
        now: status.block_time.0,
        protocol: status.protocol.in_force,
    };
    let mut findings = inquiry.findings().await?;
    if !status.is_synced || client.coverage().is_stale {
        findings.add_gap(format!(
            "this node is behind the network: its last block is of {}",
            given.timezone.text(inquiry.now)
        ));
    }
    let period = given.to.map_or_else(|| format!("since {first}"), |last| format!("from {first} to {last}"));
    global.answer(&findings, || findings.text(&format!("{} {period} ({})", command.owner, given.timezone.name)));
    Ok(())
}
