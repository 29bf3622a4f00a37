//! The terms and limits of a mandate, from the command line.

use super::{Name, moment};
use crate::context::amount_text;
use clap::{Args, ValueEnum};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::ZONE_VARIABLE;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::families::mandate::DORMANT_AFTER_DEFAULT;
use syndic_client::time_text::duration;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::codec::List;
use syndic_types::families::mandate::{Action, Limit, Limits, Scheme, Terms};
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct LimitArguments {
    /// The most of one collection, such as 40.00
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true, value_parser = amount_text)]
    max_each: String,
    /// The most per period, such as 100.00/month; repeat for several periods
    #[arg(long, value_name = "AMOUNT/PERIOD", value_parser = per_period)]
    max_amount: Vec<(String, Period)>,
    /// The most collections per period, such as 1/month; repeat for several periods
    #[arg(long, value_name = "COUNT/PERIOD", value_parser = per_period)]
    max_count: Vec<(String, Period)>,
    /// Count periods from the start of the mandate instead of by the calendar
    #[arg(long)]
    anchored: bool,
}

fn per_period(text: &str) -> Result<(String, Period), &'static str> {
    let (number, period) = text.split_once('/').ok_or("expected a number, a slash and a period, such as 100/month")?;
    Ok((number.to_owned(), period.parse()?))
}

impl LimitArguments {
    pub(super) fn read(&self, book: &AssetBook, asset: AssetCode) -> Result<Limits, Failure> {
        let mut periodic = Vec::new();
        for period in Period::ALL {
            let given = |option: &str, all: &'_ [(String, Period)]| match all
                .iter()
                .filter(|(_, each)| *each == period)
                .collect::<Vec<_>>()[..]
            {
                [] => Ok(None),
                [(number, _)] => Ok(Some(number.clone())),
                _ => Err(Failure::usage(format!("{option} is given twice per {period}"))),
            };
            let amount = given("--max-amount", &self.max_amount)?
                .map(|amount| book.amount(&amount, asset.as_str()))
                .transpose()?;
            let count = given("--max-count", &self.max_count)?.map(|count| parse("--max-count", &count)).transpose()?;
            periodic.extend((amount.is_some() || count.is_some()).then_some(Limit {
                period,
                is_anchored: self.anchored,
                amount,
                count,
            }));
        }
        let periodic =
            List::try_from(periodic).map_err(|_| Failure::usage("a mandate can have limits for at most 4 periods"))?;
        Ok(Limits { each: book.amount(&self.max_each, asset.as_str())?, periodic })
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum SchemeName {
    /// Recurring; the payer can take a collection back for eight weeks
    Core,
    /// Recurring, without refunds
    B2b,
    /// One collection, which the payer can take back for eight weeks
    Once,
}

#[derive(Debug, Args)]
pub(crate) struct Grant {
    #[command(flatten)]
    pub(super) name: Name,
    /// Asset code
    #[arg(long, value_name = "CODE")]
    asset: AssetCode,
    #[command(flatten)]
    limits: LimitArguments,
    /// Scheme
    #[arg(long, value_enum, default_value_t = SchemeName::Core)]
    scheme: SchemeName,
    /// Sub-merchant for which a platform may collect; repeat for up to 32. The money then goes only to these
    #[arg(long, value_name = "ACCOUNT")]
    payee: Vec<AccountId>,
    /// What the mandate is for
    #[arg(long, default_value = "", hide_default_value = true)]
    purpose: String,
    /// Date or time from which it is valid [default: today]
    #[arg(long, value_name = "DATE")]
    valid_from: Option<String>,
    /// Date or time from which it is no longer valid [default: until it is revoked]
    #[arg(long, value_name = "DATE")]
    valid_until: Option<String>,
    /// Time zone of dates and periods. Its offset at the start holds throughout, without daylight saving time
    #[arg(long, value_name = "ZONE", default_value = "UTC", allow_hyphen_values = true)]
    #[arg(env = ZONE_VARIABLE)]
    timezone: Zone,
    /// Require each collection to be announced so long before it is due, such as 14d
    #[arg(long, value_name = "TIME", value_parser = duration)]
    notice: Option<u64>,
    /// Least time between two collections, such as 7d
    #[arg(long, value_name = "TIME", value_parser = duration)]
    min_interval: Option<u64>,
    /// Let the mandate lapse after so long without a collection [default: 36 months]
    #[arg(long, value_name = "TIME", value_parser = duration)]
    dormant_after: Option<u64>,
    /// Collect only while the payer has a customer check of this level
    #[arg(long, value_name = "LEVEL", value_parser = clap::value_parser!(u8).range(1..))]
    kyc_level: Option<u8>,
}

impl Grant {
    pub(super) fn action(&self, book: &AssetBook, begun: Timestamp) -> Result<Action, Failure> {
        let zone = &self.timezone;
        let today = || Ok(Timestamp::new(zone.start(zone.date(begun.get())).0));
        let from = self.valid_from.as_deref().map_or_else(today, |text| moment("--valid-from", text, zone))?;
        let terms = Terms {
            asset: self.asset,
            payees: List::try_from(self.payee.clone())
                .map_err(|_| Failure::usage("--payee: a mandate can name at most 32 sub-merchants"))?,
            purpose: parse("--purpose", &self.purpose)?,
            scheme: match self.scheme {
                SchemeName::Core => Scheme::Core,
                SchemeName::B2b => Scheme::Business,
                SchemeName::Once => Scheme::Once,
            },
            from,
            until: self
                .valid_until
                .as_deref()
                .map_or(Ok(Timestamp::MAX), |text| moment("--valid-until", text, zone))?,
            utc_offset: zone.offset(from.get()),
            notice: self.notice.unwrap_or(0),
            interval: self.min_interval.unwrap_or(0),
            dormant_after: self.dormant_after.unwrap_or(DORMANT_AFTER_DEFAULT),
            kyc_level: self.kyc_level.unwrap_or(0),
        };
        Ok(Action::Grant(terms, self.limits.read(book, self.asset)?))
    }
}
