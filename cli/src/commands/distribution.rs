//! `syndic distribution`: dividends, coupons and the redemption of a security.

use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act, parse, with_reference};
use crate::terminal::failure::Failure;
use crate::terms::terms_file::time_or_duration;
use clap::ArgGroup;
use clap::{Args, Subcommand};
use syndic_client::api::families::distribution::{DISTRIBUTIONS, Distribution, DistributionQuery, terms_text};
use syndic_client::api::mirror::Read;
use syndic_client::api::text::AssetText;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::families::distribution::{Instruction, Terms};
use syndic_types::numbers::Timestamp;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum DistributionCommand {
    /// Pay all holders of a security at a record date, once or on several dates; the issuer's operator key and the payer sign
    Announce(Box<Announce>),
    /// Cancel the dates whose payment has not begun; the issuer's operator key signs
    Cancel {
        /// The security
        asset: AssetCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show what is announced for a security
    Show {
        /// The security
        asset: AssetCode,
    },
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("payment").required(true).multiple(true).args(["per_unit", "total", "redeem_at"])))]
pub(crate) struct Announce {
    /// The security
    asset: AssetCode,
    /// The currency that is paid
    currency: AssetCode,
    /// The account that pays. Its own units earn nothing
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    /// Amount for each whole unit, on each date
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    per_unit: Option<String>,
    /// Amount to divide among all holders, on each date
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text, conflicts_with_all = ["per_unit", "redeem_at"])]
    total: Option<String>,
    /// Also pay this for each whole unit on the last date, and burn the units
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    redeem_at: Option<String>,
    /// The first record date: a date, a time, or a duration such as 30d [default: now]
    #[arg(long, value_name = "TIME")]
    record_date: Option<String>,
    /// Number of dates
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..))]
    count: u16,
    /// Interval of the dates: day, week, fortnight, month, quarter, half-year or year
    #[arg(long, value_name = "PERIOD", default_value = "year")]
    every: Period,
    /// End-to-end id of the payments
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    end_to_end_id: String,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &DistributionCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let (signing, instruction) = match command {
        DistributionCommand::Cancel { asset, signing } => (signing.clone(), Instruction::Cancel { asset: *asset }),
        DistributionCommand::Announce(own) => {
            let signing = with_reference(&own.signing)?;
            let amount =
                |given: Option<&String>| given.map(|given| book.amount(given, own.currency.as_str())).transpose();
            let first = own
                .record_date
                .as_ref()
                .map(|given| time_or_duration(given, signing.begun()))
                .transpose()
                .map_err(Failure::usage)?;
            if first.is_some_and(|first| first < signing.begun()) {
                return Err(Failure::usage(
                    "--record-date is in the past, and the ledger does not know who held the security then",
                )
                .hint("leave it out to use the holders of now"));
            }
            let terms = Terms {
                payer: own.from,
                currency: own.currency,
                amount: amount(own.per_unit.as_ref().or(own.total.as_ref()))?.unwrap_or_default(),
                is_total: own.total.is_some(),
                first: first.unwrap_or_default(),
                period: own.every,
                count: own.count,
                principal: amount(own.redeem_at.as_ref())?,
                reference: parse("--end-to-end-id", &own.end_to_end_id)?,
            };
            (signing, Instruction::Announce { asset: own.asset, terms })
        }
        DistributionCommand::Show { asset } => {
            let found: Distribution =
                client.fetch(DISTRIBUTIONS, &DistributionQuery { asset: AssetText(*asset) }).await?;
            let terms: Terms = Read::read_as(&found.terms, "terms").map_err(Failure::usage)?;
            let funds = match found.is_unfunded {
                true => "the payer lacks the funds, and nodes keep trying".to_owned(),
                false => format!("{} is reserved", book.text(found.reserved.0, terms.currency.as_str())),
            };
            let (what, due) =
                (book.writing(|money| terms_text(*asset, &terms, money)), utc(Timestamp::new(found.due.0)));
            global.answer(&found, || {
                format!("{what}\ndate {} of {} is due at {due}; {funds}", found.number, terms.count)
            });
            return Ok(());
        }
    };
    act(global, &client, &signing, &book, vec![instruction.into()]).await
}
