//! `syndic fx`: quotes, and payments from one currency into another.

mod routing;

use super::agreement::basis_points;
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::terminal::output;
use clap::{Args, Subcommand};
use routing::{Funds, Paying};
use serde_json::json;
use std::cmp::Reverse;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::firm_quote::{QUOTE_STATUS, QuoteStatus, QuoteStatusQuery};
use syndic_client::api::families::fx::{ListedQuote, ProviderQuotesQuery, QUOTES, QuotePage};
use syndic_client::api::mirror::Read;
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::firm_quote;
use syndic_types::families::fx::{Hop, Instruction, Quote, amounts};
use syndic_types::numbers::{Amount, Timestamp};

/// The most digits of a rate after its decimal point.
const RATE_DIGITS_MAX: usize = 9;

/// Why a node leaves a valid quote out of its list.
const UNUSABLE: &str = "a quote is unusable if its provider has no funds, is frozen or closed, has suspended it or may not \
                        hold the asset, or if an asset is paused";

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum FxCommand {
    /// Publish a quote, in place of any earlier one for the pair; the provider signs
    Quote {
        #[command(flatten)]
        pair: Pair,
        /// What the provider pays for one unit, before fees, such as 1.0842
        rate: String,
        /// The most that the provider pays out under this quote
        #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
        limit: String,
        /// Time until the quote expires
        #[arg(long = "for", value_name = "DURATION", default_value = "10m", value_parser = duration)]
        lasts: u64,
        /// Fee in per cent of what the provider gets, such as 0.25
        #[arg(long, value_name = "PERCENT", default_value = "0")]
        fee_percent: String,
        /// Fee for each payment, in the asset that the provider gets
        #[arg(long, value_name = "AMOUNT", default_value = "0", value_parser = amount_text)]
        fee: String,
        /// Reserve the limit, so that payers can rely on the quote. It cannot be changed or cancelled before it expires or is
        /// used up. Needs protocol 4
        #[arg(long)]
        firm: bool,
    },
    /// Cancel a quote; the provider signs
    #[command(visible_alias = "withdraw")]
    Cancel(Pair),
    /// List the quotes that can be used
    #[command(visible_alias = "quotes")]
    List {
        /// List this provider's quotes; its own credential also sees those that cannot be used now, marked as unusable
        #[arg(long, value_name = "ACCOUNT")]
        provider: Option<AccountId>,
    },
    /// Find the best route whose providers can pay an amount, directly or through one other currency
    Price(Exchange),
    /// Pay by the best route that can be paid within the worst rate, all legs or none; the payer signs
    Pay {
        #[command(flatten)]
        exchange: Exchange,
        /// Payer's account
        #[arg(long, value_name = "ACCOUNT")]
        from: AccountId,
        /// Payee's account, which can be the payer's
        #[arg(long, value_name = "ACCOUNT")]
        to: AccountId,
        /// The least that the payee gets for each unit paid, after all fees [default: the best price now]
        #[arg(long, value_name = "RATE")]
        worst_rate: Option<String>,
        /// Your own payment id, passed on to the payee
        #[arg(long, value_name = "ID")]
        end_to_end_id: Option<String>,
        /// Remittance text for the payee
        #[arg(long, value_name = "TEXT")]
        remittance: Option<String>,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Pair {
    /// The asset that the provider gets
    gets: AssetCode,
    /// The asset that the provider pays
    pays: AssetCode,
    /// The provider's account
    #[arg(long, value_name = "ACCOUNT")]
    provider: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Exchange {
    /// The exact amount: the payer's with --into, the payee's with --paying
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Its asset
    asset: AssetCode,
    /// The asset that the payee gets
    #[arg(long, value_name = "ASSET", required_unless_present = "paying", conflicts_with = "paying")]
    into: Option<AssetCode>,
    /// The asset that the payer pays
    #[arg(long, value_name = "ASSET")]
    paying: Option<AssetCode>,
    /// Only routes through this currency
    #[arg(long, value_name = "ASSET")]
    via: Option<AssetCode>,
    /// Only quotes of this provider; repeat for several
    #[arg(long, value_name = "ACCOUNT", value_delimiter = ',')]
    provider: Vec<AccountId>,
}

/// A way from one asset to another.
struct Route {
    assets: (AssetCode, AssetCode),
    hops: Vec<Hop>,
    /// What the provider of each hop pays.
    outputs: Vec<Amount>,
    paid: Amount,
    received: Amount,
}

/// A rate between whole units, as the minor units that are taken and given.
fn ratio(book: &AssetBook, rate: &str, (from, to): (AssetCode, AssetCode)) -> Result<(u64, u64), Failure> {
    let digits = rate.split_once('.').map_or(0, |(_, fraction)| fraction.len()).min(RATE_DIGITS_MAX) as u8;
    let (above, below) = (u32::from(book.decimals(to.as_str())?), u32::from(book.decimals(from.as_str())? + digits));
    let scaled = |shift: u32| {
        let units = Amount::from_decimal(rate, digits, '.').ok().filter(|units| !units.is_zero())?;
        Some((10u64.checked_pow(below - shift)?, units.get().checked_mul(10u64.checked_pow(above - shift)?)?))
    };
    scaled(0).or_else(|| scaled(above.min(below))).ok_or_else(|| {
        Failure::usage(format!("rate {rate:?}: expected a positive number with at most 9 decimals, such as 1.0842"))
    })
}

/// The rate between whole units that two amounts make, to nine decimals.
fn rate_text(book: &AssetBook, (takes, gives): (u64, u64), (from, to): (AssetCode, AssetCode)) -> String {
    let unit = |asset: AssetCode| 10f64.powi(book.known_decimals(asset.as_str()).unwrap_or(0).into());
    format!("{:.9}", gives as f64 / unit(to) / (takes as f64 / unit(from)))
        .trim_end_matches('0')
        .trim_end_matches('.')
        .to_owned()
}

async fn quotes(client: &Client) -> Result<Vec<ListedQuote>, Failure> {
    Ok(client.pages::<QuotePage>(QUOTES, &()).all().await?.quotes)
}

impl Exchange {
    /// The routes, without the quotes of some accounts. Those that cost least or give most come first.
    async fn routes(&self, client: &Client, book: &AssetBook, without: &[AccountId]) -> Result<Vec<Route>, Failure> {
        let (amount, (from, to)) = (book.amount(&self.amount, self.asset.as_str())?, self.assets());
        let mut all = quotes(client).await?;
        all.retain(|each| self.provider.is_empty() || self.provider.contains(&each.provider.0));
        let between =
            |from, to| all.iter().filter(move |each: &&ListedQuote| (each.from_asset.0, each.to_asset.0) == (from, to));
        let firsts =
            all.iter().filter(|each| each.from_asset.0 == from && self.via.is_none_or(|via| each.to_asset.0 == via));
        let indirect = firsts.flat_map(|first| between(first.to_asset.0, to).map(move |second| vec![first, second]));
        let route = |listed: Vec<&ListedQuote>| {
            let quotes =
                listed.iter().map(|each| Read::read_as(&each.quote, "quote").ok()).collect::<Option<Vec<Quote>>>()?;
            let amounts = amounts(&quotes, amount, self.paying.is_some())?;
            let hops = listed.iter().map(|each| Hop { provider: each.provider.0, asset: each.to_asset.0 }).collect();
            let fits = quotes.iter().zip(amounts.iter().skip(1)).all(|(quote, output)| *output <= quote.limit);
            let outputs = amounts.iter().skip(1).copied().collect();
            fits.then_some(Route {
                assets: (from, to),
                hops,
                outputs,
                paid: *amounts.first()?,
                received: *amounts.last()?,
            })
        };
        let routes = between(from, to)
            .filter(|_| self.via.is_none())
            .map(|one| vec![one])
            .chain(indirect)
            .filter(|_| from != to)
            .filter_map(route);
        let mut routes: Vec<Route> = routes.collect();
        routes.sort_by_key(Route::rank);
        let party = |route: &Route| route.hops.iter().map(|hop| hop.provider).find(|each| without.contains(each));
        let best_party = routes.first().and_then(party);
        routes.retain(|route| party(route).is_none());
        if !routes.is_empty() {
            return Ok(routes);
        }
        if let Some(party) = best_party {
            let error = format!("{party} quotes for this payment, but a provider cannot also be its payer or payee");
            return Err(Failure::usage(error).code("no_quote").hint("pay with `syndic pay`, or use another provider"));
        }
        // The list leaves out a quote that no payment could use.
        for provider in self.provider.iter().copied().filter(|_| self.via.is_none()) {
            let query = QuoteStatusQuery {
                from_asset: AssetText(from),
                to_asset: AssetText(to),
                provider: AccountText(provider),
            };
            let is_listed = between(from, to).any(|each| each.provider.0 == provider);
            if !is_listed && client.fetch::<QuoteStatus>(QUOTE_STATUS, &query).await.is_ok() {
                let error = format!("the quote of {provider} from {from} to {to} is unfunded or blocked");
                return Err(Failure::usage(error)
                    .code("no_quote")
                    .hint(format_args!("{UNUSABLE}; use another provider")));
            }
        }
        Err(self.no_quote())
    }

    /// The asset that the payer pays, and the one that the payee gets.
    fn assets(&self) -> (AssetCode, AssetCode) {
        (self.paying.unwrap_or(self.asset), self.into.unwrap_or(self.asset))
    }

    fn no_quote(&self) -> Failure {
        let (from, to) = self.assets();
        Failure::usage(format!("no usable quote covers this amount from {from} to {to}")).code("no_quote").hint(
            "`syndic fx list` lists the quotes with their fees and limits, except unfunded or blocked ones; --provider and --via restrict the choice",
        )
    }
}

impl Route {
    /// Lower is better for the payer.
    const fn rank(&self) -> (Amount, Reverse<Amount>) {
        (self.paid, Reverse(self.received))
    }

    /// The most that is paid and the least that is received, at the worst rate that the payer accepts.
    fn bounds(&self, (takes, gives): (u64, u64), is_receive_exact: bool) -> (Amount, Amount) {
        let amount = |units: u128| Amount::new(u64::try_from(units).unwrap_or(u64::MAX).max(1));
        match is_receive_exact {
            true => (amount(u128::from(self.received.get()) * u128::from(takes) / u128::from(gives)), self.received),
            false => (self.paid, amount((u128::from(self.paid.get()) * u128::from(gives)).div_ceil(takes.into()))),
        }
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &FxCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let (signing, instruction) = match command {
        FxCommand::List { provider } => return list(global, &client, &book, *provider).await,
        FxCommand::Price(exchange) => {
            let routes = exchange.routes(&client, &book, &[]).await?;
            let (best, is_funded) = Funds::new(&client).preferred(&routes).await.ok_or_else(|| exchange.no_quote())?;
            if !is_funded {
                output::note("warning: no route is known to be funded, so a payment at this price may be refused");
            }
            let &Route { assets: (from, to), ref hops, paid, received, .. } = best;
            let (rate, hops) = (rate_text(&book, (paid.get(), received.get()), (from, to)), hops.iter());
            let route: Vec<_> = hops
                .clone()
                .map(|hop| json!({"provider": hop.provider.to_string(), "asset": hop.asset.as_str()}))
                .collect();
            global.answer(
                &json!({"paid": Whole(paid.get()), "received": Whole(received.get()), "rate": rate, "route": route}),
                || {
                    let through =
                        hops.map(|hop| format!("{} ({})", hop.provider, hop.asset)).collect::<Vec<_>>().join(" and ");
                    format!(
                        "{} buys {} through {through}, at {rate} after fees",
                        book.text(paid.get(), from.as_str()),
                        book.text(received.get(), to.as_str())
                    )
                },
            );
            return Ok(());
        }
        FxCommand::Cancel(Pair { gets, pays, provider, signing }) => {
            (signing.clone(), Instruction::Withdraw { provider: *provider, from_asset: *gets, to_asset: *pays })
        }
        FxCommand::Quote {
            pair: Pair { gets, pays, provider, signing },
            rate,
            limit,
            lasts,
            fee_percent,
            fee,
            firm,
        } => {
            if gets == pays {
                return Err(Failure::usage("a quote needs two different assets"));
            }
            let ((takes, gives), signing) =
                (ratio(&book, rate, (*gets, *pays))?, with_reference(&client, signing).await?);
            let quote = Quote {
                takes,
                gives,
                fee_basis_points: basis_points("--fee-percent", fee_percent)?,
                fee: book.amount(fee, gets.as_str())?,
                limit: book.amount(limit, pays.as_str())?,
                expires: signing.begun().saturating_add(*lasts),
            };
            if *firm {
                let publish =
                    firm_quote::Instruction::Publish { provider: *provider, from_asset: *gets, to_asset: *pays, quote };
                return act(global, &client, &signing, &book, vec![publish.into()]).await;
            }
            (signing, Instruction::Quote { provider: *provider, from_asset: *gets, to_asset: *pays, quote })
        }
        FxCommand::Pay { exchange, from, to, worst_rate, end_to_end_id, remittance, signing } => {
            let paying = Paying {
                exchange,
                from: *from,
                to: *to,
                worst: worst_rate.as_ref().map(|rate| ratio(&book, rate, exchange.assets())).transpose()?,
                end_to_end_id: end_to_end_id.as_ref().map(|id| parse("--end-to-end-id", id)).transpose()?,
                remittance: remittance.as_ref().map(|given| parse("--remittance", given)).transpose()?,
            };
            return paying.run((global, &client, &book), signing).await;
        }
    };
    act(global, &client, &signing, &book, vec![instruction.into()]).await
}

async fn list(
    global: &GlobalArguments,
    client: &Client,
    book: &AssetBook,
    provider: Option<AccountId>,
) -> Result<(), Failure> {
    let query = ProviderQuotesQuery { from_asset: None, provider: provider.map(AccountText), after: None };
    let page: QuotePage = client.pages(QUOTES, &query).all().await?;
    // The list of all providers has only usable quotes.
    let usable = if provider.is_some() && !global.json { Some(quotes(client).await?) } else { None };
    let key = |each: &ListedQuote| (each.provider.0, each.from_asset.0, each.to_asset.0);
    global.answer(&page, || {
        let mut rows = table(["from", "to", "rate", "fee", "limit left", "expires", "provider"]);
        let mut legend = String::new();
        for ListedQuote { provider, from_asset: AssetText(from), to_asset: AssetText(to), quote } in &page.quotes {
            let share = format!("{} %", Amount::new(quote.fee_basis_points.into()).to_decimal(2));
            let fixed = (quote.fee.0 > 0).then(|| format!(" + {}", book.text(quote.fee.0, from.as_str())));
            let fee = share + &fixed.unwrap_or_default();
            let (rate, limit) =
                (rate_text(book, (quote.takes.0, quote.gives.0), (*from, *to)), book.text(quote.limit.0, to.as_str()));
            let mut name = provider.0.to_string();
            if usable.as_ref().is_some_and(|all| all.iter().all(|each| key(each) != (provider.0, *from, *to))) {
                name.push_str(" (unusable)");
                legend = format!("\n{UNUSABLE}");
            }
            rows.add_row([
                from.to_string(),
                to.to_string(),
                rate,
                fee,
                limit,
                utc(Timestamp::new(quote.expires.0)),
                name,
            ]);
        }
        if page.quotes.is_empty() { coverage::none_visible(client, "no quotes") } else { text(&rows) + &legend }
    });
    Ok(())
}
