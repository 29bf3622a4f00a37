//! `syndic exceptions`: everything about an account's or an institution's payments that needs a person.

use crate::context::GlobalArguments;
use crate::options::{Parsed, PeriodOptions};
use crate::signing::sealing::load_keys;
use clap::Args;
use std::path::PathBuf;
use syndic_back_office::exceptions;
use syndic_back_office::failure::Failure;
use syndic_client::api::instruction::parse_actor;
use syndic_types::instruction::Actor;

/// List what needs a person on the ledger: returns, recalls, refused payments, waiting approvals, ended customer
/// checks. The period is the last 30 days unless you give one
#[derive(Debug, Args)]
pub(crate) struct Exceptions {
    /// Account id, or an institution's code for all its accounts
    #[arg(value_name = "ACCOUNT|CODE", value_parser = owner)]
    owner: Actor,
    /// The account's key file, or a bank's or auditor's sealing key, to name the customers behind a settlement account;
    /// repeat for several
    #[arg(long, value_name = "FILE")]
    sealing_key: Vec<PathBuf>,
    /// List only the adopted customer checks that have ended, expire within 30 days, or have changed
    #[arg(long, conflicts_with = "sealing_key")]
    only_checks: bool,
    #[command(flatten)]
    period: Parsed<PeriodOptions>,
}

fn owner(text: &str) -> Result<Actor, &'static str> {
    parse_actor(text)
        .map_err(|_| "expected an account id such as AB11-1001, with the right check digits, or an institution code")
}

pub(crate) async fn run(global: &GlobalArguments, command: &Exceptions) -> Result<(), Failure> {
    let client = global.client()?;
    match command.owner {
        Actor::Account(account) => drop(client.account(&account.to_string()).await?),
        Actor::Institution(code) => {
            if client.institutions().await?.institutions.iter().all(|each| each.code != code.as_str()) {
                return Err(Failure::usage(format!("there is no institution {code}")));
            }
        }
    }
    if command.only_checks {
        let list = exceptions::checks(&client, command.owner, &command.period).await?;
        global.answer(&list, || exceptions::text(&list, &format!("the adopted customer checks of {}", command.owner)));
        return Ok(());
    }
    let keys = load_keys(&command.sealing_key)?;
    let list = exceptions::list(&client, command.owner, &command.period, &keys).await?;
    let first = list.from.as_deref().unwrap_or_default();
    let period = command.period.to.map_or_else(|| format!("since {first}"), |last| format!("from {first} to {last}"));
    let subject = format!("{} {period} ({})", command.owner, command.period.timezone.name);
    global.answer(&list, || exceptions::text(&list, &subject));
    Ok(())
}
