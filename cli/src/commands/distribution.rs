//! `syndic distribution`: dividends, coupons and the redemption of a security.

mod claims;

use crate::context::{GlobalArguments, amount_text, has_protocol_4};
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::terminal::output;
use clap::ArgGroup;
use clap::{Args, Subcommand};
use serde::Serialize;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::needs_protocol_4;
use syndic_back_office::failure::parse;
use syndic_back_office::terms::time_or_duration;
use syndic_client::api::families::distribution::{DISTRIBUTIONS, Distribution, DistributionQuery, terms_text};
use syndic_client::api::families::entitlement::{DISTRIBUTION_FUNDING, Funding};
use syndic_client::api::mirror::Read;
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::text::AssetText;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::families::distribution::{Instruction, Terms};
use syndic_types::numbers::{Amount, Timestamp};

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum DistributionCommand {
    /// Pay all holders of a security at a record date, once or on several dates; the issuer's operator key and the payer
    /// sign. A repeat after the last date pays again, unless both commands have the same --idempotency-key, or the same
    /// --end-to-end-id within five days
    Announce(Box<Announce>),
    /// Cancel the dates whose payment has not begun; the issuer's operator key or, from protocol 4 on, the payer signs
    Cancel {
        /// The security
        asset: AssetCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Set the most that the payer pays on each date; a limit that is not given keeps its value. The payer signs. Needs
    /// protocol 4
    Limit {
        /// The security
        asset: AssetCode,
        #[command(flatten)]
        maximum: Maximum,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show what is announced for a security
    Show {
        /// The security
        asset: AssetCode,
    },
    /// List the coupons and the principal that an account can still claim, and the claims that it owes. Needs protocol 4
    Claims {
        /// The account of a holder or a payer
        account: AccountId,
    },
    /// Pay a holder's unpaid coupons and principal; any key signs, or with --to the holder. Needs protocol 4
    Claim(Box<claims::Claim>),
}

/// The most that the payer signs for.
#[derive(Debug, Args)]
pub(crate) struct Maximum {
    /// The most that the payer pays on each date; raise it to cover units that are issued later. Needs protocol 4
    /// [default: the present limit, or else what the whole present supply needs]
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    max_per_date: Option<String>,
    /// The most that the payer pays on the last date, including the principal. Needs protocol 4 [default: the present
    /// limit, or else the limit of each date, or what the redemption of the whole present supply needs if that is more]
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    max_last_date: Option<String>,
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
    /// Pay this long after each record date, such as 2d. Needs protocol 4 [default: on the record date]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    payment_delay: Option<u64>,
    #[command(flatten)]
    maximum: Maximum,
    /// End-to-end id of the payments
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    end_to_end_id: String,
    #[command(flatten)]
    signing: SigningArguments,
}

/// A distribution, with what its next date needs.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    distribution: &'a Distribution,
    #[serde(skip_serializing_if = "Option::is_none")]
    funding: Option<&'a Funding>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &DistributionCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        DistributionCommand::Announce(own) => own.run(global, &client, &book).await,
        DistributionCommand::Show { asset } => show(global, &client, &book, *asset).await,
        DistributionCommand::Claims { account } => claims::list(global, &client, &book, *account).await,
        DistributionCommand::Claim(claim) => claim.run(global, &client, &book).await,
        DistributionCommand::Cancel { asset, signing } => {
            act(global, &client, signing, &book, vec![Instruction::Cancel { asset: *asset }.into()]).await
        }
        DistributionCommand::Limit { asset, maximum, signing } => {
            let (found, terms) = find(&client, *asset).await?;
            if !has_protocol_4(&client).await? {
                return Err(needs_protocol_4("a limit")
                    .hint("until then, only the issuer can stop a distribution, by cancelling it"));
            }
            let query = DistributionQuery { asset: AssetText(*asset) };
            let funding: Funding = client.fetch(DISTRIBUTION_FUNDING, &query).await?;
            let stored = funding.per_date_limit.zip(funding.last_date_limit);
            let stored = stored.map(|(each, last)| (Amount::new(each.0), Amount::new(last.0)));
            let limit = maximum.limit(&client, &book, *asset, (&terms, found.number), stored).await?;
            act(global, &client, signing, &book.paying_in(terms.currency.as_str()), vec![limit.into()]).await
        }
    }
}

async fn find(client: &Client, asset: AssetCode) -> Result<(Distribution, Terms), Failure> {
    let query = DistributionQuery { asset: AssetText(asset) };
    let found: Distribution = client.fetch(DISTRIBUTIONS, &query).await.map_err(|error| {
        Failure::from(error).hint_for(
            ProblemKind::NotFound.code(),
            "one that has ended is not kept: `syndic payments --account ACCOUNT` lists what a payer paid or a holder \
             received, and `syndic distribution claims ACCOUNT` what is unpaid",
        )
    })?;
    let terms: Terms = Read::read_as(&found.terms, "terms").map_err(Failure::usage)?;
    Ok((found, terms))
}

/// What a supply with so many decimals is paid on each date, and on the last.
fn needs(terms: &Terms, supply: u64, decimals: u8) -> (Amount, Amount) {
    if terms.is_total {
        return (terms.amount, terms.amount);
    }
    let at = |per_unit: Amount| {
        let total = u128::from(supply) * u128::from(per_unit.get()) / 10u128.saturating_pow(decimals.into());
        Amount::new(u64::try_from(total).unwrap_or(u64::MAX))
    };
    (at(terms.amount), at(terms.amount.saturating_add(terms.principal.unwrap_or_default().get())))
}

/// The limits of each date and of the last, from date `number` on. One that is not given keeps its stored value, or else is
/// what the supply needs.
fn chosen(
    (terms, number): (&Terms, u16),
    given: (Option<Amount>, Option<Amount>),
    stored: Option<(Amount, Amount)>,
    (each_needs, last_needs): (Amount, Amount),
) -> Result<(Amount, Amount), Failure> {
    let (each, last) = match given {
        (Some(each), None) if number >= terms.count && terms.principal.is_none() => (None, Some(each)),
        (Some(_), _) if number >= terms.count => {
            return Err(Failure::usage("--max-per-date has no effect, because the only date to pay is the last one")
                .hint("give only --max-last-date, which includes any principal"));
        }
        (None, None) if stored.is_some() => {
            return Err(Failure::usage("no limit is given, so nothing would change").hint(
                "add --max-per-date or --max-last-date; `syndic distribution show` prints what the next date needs",
            ));
        }
        other => other,
    };
    let (stored_each, stored_last) = stored.unzip();
    let per_date = each.or(stored_each).unwrap_or(each_needs);
    let usual = if terms.principal.is_some() { per_date.max(last_needs) } else { per_date };
    Ok((per_date, last.or(stored_last).unwrap_or(usual)))
}

impl Maximum {
    /// The instruction that sets the limits from date `number` on. Shows them first.
    async fn limit(
        &self,
        client: &Client,
        book: &AssetBook,
        asset: AssetCode,
        (terms, number): (&Terms, u16),
        stored: Option<(Amount, Amount)>,
    ) -> Result<Instruction, Failure> {
        let (security, currency) = (client.asset(asset.as_str()).await?, terms.currency.as_str());
        let (each_needs, last_needs) = needs(terms, security.supply.0, security.decimals);
        let read = |text: Option<&String>| text.map(|text| book.amount(text, currency)).transpose();
        let given = (read(self.max_per_date.as_ref())?, read(self.max_last_date.as_ref())?);
        let (per_date, last_date) = chosen((terms, number), given, stored, (each_needs, last_needs))?;
        let [each, last] = [per_date, last_date].map(|amount| book.text(amount.get(), currency));
        let dates = match terms.count.saturating_sub(number) {
            0 => last,
            _ if per_date == last_date => format!("{each} on each date"),
            _ => format!("{each} on each date, and {last} on the last"),
        };
        output::note(format_args!(
            "note:  {} pays at most {dates}. A date that needs more, as after a further issue, waits until the payer runs `syndic distribution limit`",
            terms.payer
        ));
        if (number < terms.count && per_date < each_needs) || last_date < last_needs {
            output::note(format_args!("warning: this is less than the whole present supply of {asset} needs"));
        }
        Ok(Instruction::Limit { asset, per_date, last_date })
    }
}

impl Announce {
    fn terms(&self, book: &AssetBook, now: Timestamp) -> Result<Terms, Failure> {
        let amount = |given: Option<&String>| given.map(|given| book.amount(given, self.currency.as_str())).transpose();
        let first =
            self.record_date.as_ref().map(|given| time_or_duration(given, now)).transpose().map_err(Failure::usage)?;
        if first.is_some_and(|first| first < now) {
            return Err(Failure::usage(
                "--record-date is in the past, and the ledger does not know who held the security then",
            )
            .hint("leave it out to use the holders of now"));
        }
        Ok(Terms {
            payer: self.from,
            currency: self.currency,
            amount: amount(self.per_unit.as_ref().or(self.total.as_ref()))?.unwrap_or_default(),
            is_total: self.total.is_some(),
            first: first.unwrap_or_default(),
            period: self.every,
            count: self.count,
            principal: amount(self.redeem_at.as_ref())?,
            reference: parse("--end-to-end-id", &self.end_to_end_id)?,
        })
    }

    async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let (signing, asset) = (with_reference(client, &self.signing).await?, self.asset);
        let terms = self.terms(book, signing.begun())?;
        let mut instructions = vec![Instruction::Announce { asset, terms: terms.clone() }];
        if has_protocol_4(client).await? {
            let delay = self.payment_delay.filter(|delay| *delay > 0);
            instructions.extend(delay.map(|delay| Instruction::Defer { asset, delay }));
            instructions.push(self.maximum.limit(client, book, asset, (&terms, 1), None).await?);
        } else {
            let options = [
                ("--payment-delay", self.payment_delay.is_some()),
                ("--max-per-date", self.maximum.max_per_date.is_some()),
                ("--max-last-date", self.maximum.max_last_date.is_some()),
            ];
            if let Some((option, _)) = options.into_iter().find(|(_, is_given)| *is_given) {
                return Err(needs_protocol_4(option));
            }
            if !terms.is_total {
                output::note(format_args!(
                    "warning: before protocol 4 the payer has no limit and cannot cancel: {} also pays for units that the issuer mints later",
                    terms.payer
                ));
            }
        }
        let book = book.paying_in(self.currency.as_str());
        act(global, client, &signing, &book, instructions.into_iter().map(Into::into).collect()).await
    }
}

async fn show(global: &GlobalArguments, client: &Client, book: &AssetBook, asset: AssetCode) -> Result<(), Failure> {
    let (found, terms) = find(client, asset).await?;
    let funding: Option<Funding> = match has_protocol_4(client).await? {
        true => Some(client.fetch(DISTRIBUTION_FUNDING, &DistributionQuery { asset: AssetText(asset) }).await?),
        false => None,
    };
    let amount = |units: u64| book.text(units, terms.currency.as_str());
    let funds = match (found.is_unfunded, funding.is_some()) {
        (true, true) => "the payer lacks the funds or has not signed for them, and nodes keep trying".to_owned(),
        (true, false) => "the payer lacks the funds, and nodes keep trying".to_owned(),
        (false, _) => format!("{} is reserved", amount(found.reserved.0)),
    };
    let mut lines = vec![
        book.writing(|money| terms_text(asset, &terms, money)),
        format!("date {} of {} is due at {}; {funds}", found.number, terms.count, utc(Timestamp::new(found.due.0))),
    ];
    if let Some(funding) = &funding {
        let limit = funding.limit.map_or_else(|| "what the present supply needs".to_owned(), |limit| amount(limit.0));
        lines.push(format!("it needs {}, and the payer's limit is {limit}", amount(funding.needed.0)));
        if funding.payment_delay.0 > 0 {
            let record = terms.date(found.number);
            let payment = record.saturating_add(funding.payment_delay.0);
            lines.push(format!("its record date is {}, and its payment date {}", utc(record), utc(payment)));
        }
        if funding.limit.is_some_and(|limit| limit < funding.needed) {
            let option = if found.number < terms.count { "--max-per-date" } else { "--max-last-date" };
            lines.push(format!(
                "to have it paid, the payer raises its limit with `syndic distribution limit {asset} {option} AMOUNT`; the payer or the issuer can instead run `syndic distribution cancel {asset}`"
            ));
        }
        if found.is_unfunded {
            lines.push(format!("{} must have {} available", terms.payer, amount(funding.needed.0)));
        }
    }
    global.answer(&Shown { distribution: &found, funding: funding.as_ref() }, || lines.join("\n"));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bond() -> Terms {
        Terms {
            payer: "AB11-1001".parse().unwrap(),
            currency: "DEM".parse().unwrap(),
            amount: Amount::new(250),
            is_total: false,
            first: Timestamp::ZERO,
            period: "year".parse().unwrap(),
            count: 2,
            principal: Some(Amount::new(10_000)),
            reference: "coupon".parse().unwrap(),
        }
    }

    #[test]
    fn a_limit_that_is_not_given_keeps_its_stored_value() {
        let [each, last, new] = [10, 1010, 40].map(Amount::new);
        let (terms, stored, needed) = (bond(), Some((each, last)), (new, Amount::new(4040)));
        assert_eq!(chosen((&terms, 1), (Some(new), None), stored, needed).unwrap(), (new, last));
        assert_eq!(chosen((&terms, 1), (None, Some(new)), stored, needed).unwrap(), (each, new));
        assert_eq!(chosen((&terms, 1), (None, None), None, needed).unwrap(), needed);
        assert!(chosen((&terms, 1), (None, None), stored, needed).is_err());
        assert!(chosen((&terms, 2), (Some(new), None), stored, needed).is_err());
        let dividend = Terms { count: 1, principal: None, ..terms };
        assert_eq!(chosen((&dividend, 1), (Some(new), None), stored, needed).unwrap(), (each, new));
    }

    #[test]
    fn the_default_limits_cover_the_whole_supply_and_the_principal_on_the_last_date() {
        let terms = bond();
        assert_eq!(needs(&terms, 35, 1), (Amount::new(875), Amount::new(35_875)));
        let total = Terms { is_total: true, principal: None, ..terms };
        assert_eq!(needs(&total, 35, 1), (Amount::new(250), Amount::new(250)));
    }
}
