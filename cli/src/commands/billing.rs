//! `syndic billing`: the fees that a bank charges its shops. The node calculates them, and this command stores nothing.

mod collecting;
mod report;
mod settling;
mod tariffs;

use crate::context::GlobalArguments;
use crate::options::{ColumnOptions, Parsed};
use crate::signing::key_file;
use crate::terminal::export::Export;
use clap::Args;
use collecting::Collector;
use futures::StreamExt;
use jiff::civil::Date;
use report::{Bill, Report, ShopError, Unbilled};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::date;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::search_index::when_indexed;
use syndic_client::api::account::AccountStatus;
use syndic_client::api::families::mandate::{MANDATES, MandatePage, MandatesQuery};
use syndic_client::api::fees::{FEES, FeeBill, FeeBillStatus, FeeOffer, FeePage, FeesQuery, MANDATE_PREFIX};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, AssetText, IdText};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::{parse_utc, utc};

/// From how many shops it collects at a time.
const SHOPS_AT_ONCE: usize = 16;

/// Preview and collect the fees of a bank's shops
#[derive(Debug, Args)]
#[command(subcommand_negates_reqs = true)]
pub(crate) struct Billing {
    #[command(subcommand)]
    command: Option<tariffs::TariffCommand>,
    /// Billing day, such as 2027-01-31. Unpaid earlier days are included
    #[arg(required = true, value_parser = date)]
    date: Option<Date>,
    /// The bank [default: the node's institution]
    #[arg(long, value_name = "CODE")]
    bank: Option<InstitutionCode>,
    /// Only this shop
    #[arg(long, value_name = "ACCOUNT")]
    shop: Option<AccountId>,
    /// Calculate all days from this one on, and compare them with what was paid
    #[arg(long, value_name = "DATE", value_parser = date)]
    since: Option<Date>,
    /// Write each payment and refund with its gross amount, fee and net amount to this file
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
    #[command(flatten)]
    columns: Parsed<ColumnOptions>,
    /// Collect the bills that are due, and pay negative ones. Repeating this is safe
    #[arg(long, requires = "key")]
    collect: bool,
    /// Key file of the fee account, or a restricted key with `collect` and `transfer`; repeat for several keys
    #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',')]
    key: Vec<PathBuf>,
    /// Seconds to wait for each outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    timeout: u64,
}

/// A shop's bills in one asset, oldest first.
struct Shop {
    fee_account: AccountId,
    mandate: Option<IdText>,
    bills: Vec<Bill>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &Billing) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match (&command.command, command.date) {
        (Some(change), None) => change.run(global, &client, &book).await,
        (None, Some(date)) => command.bill(global, &client, &book, date).await,
        _ => Err(Failure::usage("give either a date or a subcommand")),
    }
}

impl Billing {
    async fn bill(
        &self,
        global: &GlobalArguments,
        client: &Client,
        book: &AssetBook,
        date: Date,
    ) -> Result<(), Failure> {
        self.columns.check_applies(self.csv.is_some(), "--csv FILE")?;
        let columns = self.columns.select(&report::HEADINGS)?;
        let queries = self.queries(client, date).await?;
        let keys = if self.collect { key_file::load_all(&self.key)? } else { Vec::new() };
        let mut export = self.csv.as_deref().map(|path| Export::begin(Some(path), false)).transpose()?;
        let mut written = export.as_mut().map_or(Ok(()), |export| report::write_headings(export.writer(), &columns));
        let (mut shops, mut errors, mut without_mandate) = (Vec::new(), Vec::new(), Vec::new());
        for (fee_account, query) in queries {
            let (shop, asset) = (query.account.clone(), query.asset.clone());
            let from = query.from.unwrap_or_default().0;
            let mut fees = match fees_of(client, query, export.is_some()).await {
                Ok(fees) => fees,
                Err(failure) if failure.exit == Exit::Usage => {
                    errors.push(ShopError { shop, asset, error: failure.error, hint: failure.hint });
                    continue;
                }
                Err(failure) => return Err(failure),
            };
            // A bill that was settled manually can follow the last paid one, but is not in arrears.
            fees.bills
                .retain(|bill| bill.from.0 >= from || bill.manual.is_none() || bill.status != FeeBillStatus::Settled);
            let dates: BTreeSet<&String> = fees.bills.iter().map(|bill| &bill.date).collect();
            fees.lines.retain(|line| dates.contains(&line.date));
            let account = client.account(&shop.0.to_string()).await?;
            let name = account.label;
            if fees.mandate.is_none() && account.status != AccountStatus::Closed {
                without_mandate.push(Unbilled { shop: shop.clone(), name: name.clone(), asset: asset.clone() });
            }
            if let Some(export) = &mut export {
                let money = (asset.0, book.decimals(asset.0.as_str())?);
                written = written.and_then(|()| {
                    report::write_lines(export.writer(), &columns, (shop.0, name.as_str()), money, &fees)
                });
            }
            let bills = fees.bills.into_iter().map(|bill| Bill::new(shop.0, &name, asset.0, bill)).collect();
            shops.push(Shop { fee_account, mandate: fees.mandate, bills });
        }
        export.map_or(Ok(()), |export| export.end(written))?;
        if self.collect {
            let collector = Collector { client, keys: &keys, timeout: Duration::from_secs(self.timeout) };
            let work: Vec<_> = shops.iter_mut().map(|shop| collector.collect(shop)).collect();
            futures::stream::iter(work).buffer_unordered(SHOPS_AT_ONCE).count().await;
        }
        let bills = shops.into_iter().flat_map(|shop| shop.bills).collect();
        let report = Report { date: date.to_string(), bills, errors, without_mandate };
        global.answer(&report, || report.text(book, self.collect));
        report.exit(self.collect).map_or(Ok(()), |exit| Err(Failure::reported(exit)))
    }

    /// The question for each shop and asset, with its fee account.
    async fn queries(&self, client: &Client, date: Date) -> Result<Vec<(AccountId, FeesQuery)>, Failure> {
        let (status, since) = (client.status().await?, self.since.unwrap_or(date));
        if since > date {
            return Err(Failure::usage(format!("--since {since} is after {date}")));
        }
        let owner = match (self.shop, self.bank) {
            (Some(shop), Some(bank)) if shop.institution != bank => {
                return Err(Failure::usage(format!("{shop} is not an account at {bank}")));
            }
            (Some(shop), _) => shop.to_string(),
            (None, Some(bank)) => bank.to_string(),
            (None, None) => status.institution.clone(),
        };
        let (offers, mut queries) = (tariffs::offers(client, owner.clone()).await?.offers, Vec::new());
        if offers.is_empty() {
            return Err(Failure::usage(format!("there is no tariff for {owner}"))
                .hint("name the bank with --bank, or make an offer with `syndic billing offer`"));
        }
        for offer in &offers {
            let (from, until) = (start_of(since, offer)?, start_of(date, offer)? + DAY);
            if self.collect && status.block_time.0 < until {
                let end = utc(Timestamp::new(until));
                return Err(Failure::usage(format!("{date} has not ended on the ledger; nothing was collected"))
                    .hint(format!("run this again after {end}, or preview without --collect"))
                    .code("day_unfinished"));
            }
            if self.collect {
                tariffs::require_active(client, offer.fee_account.0).await?;
            }
            for shop in self.shops(client, offer).await? {
                let query = FeesQuery {
                    account: AccountText(shop),
                    asset: offer.asset.clone(),
                    from: Some(Whole(from)),
                    until: Some(Whole(until)),
                    arrears: Some(true),
                    after: None,
                };
                queries.push((offer.fee_account.0, query));
            }
        }
        Ok(queries)
    }

    /// The bank's accounts that have a fee mandate, or had one within the ledger's retention.
    async fn shops(&self, client: &Client, offer: &FeeOffer) -> Result<BTreeSet<AccountId>, Failure> {
        if let Some(shop) = self.shop {
            return Ok(BTreeSet::from([shop]));
        }
        let mut mandates = Vec::new();
        for creditor in offer.former_accounts.iter().chain([&offer.fee_account]) {
            let query = MandatesQuery { payer: None, creditor: Some(creditor.clone()), reference: None, after: None };
            let all: MandatePage = client.pages(MANDATES, &query).all().await?;
            mandates.extend(all.mandates);
        }
        let own = mandates.iter().filter(|mandate| {
            mandate.terms.asset == offer.asset
                && mandate.payer.0.institution == offer.fee_account.0.institution
                && mandate.reference.0.as_str().starts_with(MANDATE_PREFIX)
        });
        Ok(own.map(|mandate| mandate.payer.0).collect())
    }
}

fn start_of(date: Date, offer: &FeeOffer) -> Result<u64, Failure> {
    let midnight = parse_utc(&date.to_string()).ok_or_else(|| Failure::usage(format!("{date} is before 1970")))?;
    Ok(midnight.get().saturating_add_signed(i64::from(offer.utc_offset) * -60_000))
}

/// The bill of the day that begins at `from`, optionally after the arrears.
async fn bills_of(
    client: &Client,
    shop: AccountId,
    asset: AssetCode,
    from: u64,
    arrears: bool,
) -> Result<Vec<FeeBill>, Failure> {
    let query = FeesQuery {
        account: AccountText(shop),
        asset: AssetText(asset),
        from: Some(Whole(from)),
        until: Some(Whole(from.saturating_add(1))),
        arrears: Some(arrears),
        after: None,
    };
    Ok(fees_of(client, query, false).await?.bills)
}

/// All pages of a query as one.
async fn fees_of(client: &Client, mut query: FeesQuery, with_lines: bool) -> Result<FeePage, Failure> {
    let mut all = FeePage::default();
    loop {
        let page = when_indexed(|| client.fetch::<FeePage>(FEES, &query)).await?;
        all.bills.extend(page.bills);
        if with_lines {
            all.lines.extend(page.lines);
        }
        if page.next.is_none() {
            return Ok(FeePage { mandate: page.mandate, ..all });
        }
        query.after = page.next;
    }
}
