//! `syndic reconcile`: match an institution's own records against the ledger.

use crate::context::GlobalArguments;
use crate::options::{BooksOptions, Parsed, PeriodOptions};
use crate::terminal::export::Export;
use crate::terminal::output;
use clap::{Args, ValueEnum};
use jiff::ToSpan;
use jiff::civil::Date;
use std::collections::BTreeSet;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::bookings::Period;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::pay_file::outputs;
use syndic_back_office::reconcile::Record;
use syndic_back_office::reconcile::balances::{self, Balance, Comparison, History, Moment};
use syndic_back_office::reconcile::books::Books;
use syndic_back_office::reconcile::claims::{self, Claim};
use syndic_back_office::reconcile::ledger::{Ledger, Request, Side};
use syndic_back_office::reconcile::matching::{self, Rules};
use syndic_back_office::reconcile::parties::{self, Party};
use syndic_back_office::reconcile::report::{Report, Style};
use syndic_back_office::reconcile::signs;
use syndic_back_office::reconcile::states::{self, Reversal};
use syndic_client::api::instruction::parse_actor;
use syndic_client::client::Client;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Actor;

/// Match your own records against the ledger. Exit status 1 means that there are breaks
#[derive(Debug, Args)]
pub(crate) struct Reconcile {
    #[command(flatten)]
    books: Parsed<BooksOptions>,
    /// Account to reconcile, or an institution code for all of its accounts
    #[arg(long, value_name = "ACCOUNT|CODE", value_parser = |text: &str| parse_actor(text).map_err(|reason| reason.to_string()))]
    account: Actor,
    /// Asset of the records, if the books have no currency and the account has several
    #[arg(long, value_name = "CODE")]
    asset: Option<AssetCode>,
    #[command(flatten)]
    period: Parsed<PeriodOptions>,
    /// Days by which the dates of matching records may differ
    #[arg(long, value_name = "DAYS", default_value_t = 3, value_parser = clap::value_parser!(i32).range(0..=366))]
    date_tolerance: i32,
    /// Amount by which matching records may differ, such as 0.01
    #[arg(long, value_name = "AMOUNT", default_value = "0")]
    amount_tolerance: Decimal,
    /// Do not compare these fields of the books, separated by commas
    #[arg(long, value_enum, value_name = "FIELD", value_delimiter = ',')]
    ignore: Vec<Ignored>,
    /// Also exit with status 1 if a match is only a guess
    #[arg(long)]
    strict: bool,
    /// Also write the result to this xlsx file
    #[arg(long, visible_aliases = ["out", "output"], value_name = "FILE")]
    workbook: Option<PathBuf>,
    /// The `secret` of your layouts, to match the payments whose ids it has blinded
    #[arg(long, env = "SYNDIC_IDENTITY_SECRET", hide_env_values = true, value_name = "TEXT")]
    identity_secret: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Ignored {
    Account,
    Counterparty,
    Balance,
}

impl Reconcile {
    /// Reads the books, and keeps the parts that the options select.
    fn read(&self, unnamed: AssetCode) -> Result<Books, Failure> {
        let path = self.books.books.display();
        let mut books = self.books.read(unnamed).map_err(|error| Failure::usage(format!("{path}: {error}")))?;
        self.asset.map_or(Ok(()), |asset| check_currency_signs(&books, asset))?;
        books.select(self.asset, self.period.from, self.period.to);
        if self.books.only.is_some() && !books.balances.is_empty() {
            books.remarks.push("note:  with --only, the balances are not compared".to_owned());
        }
        if self.books.only.is_some() || self.ignore.contains(&Ignored::Balance) {
            books.balances.clear();
        }
        if self.ignore.contains(&Ignored::Balance) {
            books.wrong_totals.clear();
        }
        if self.ignore.contains(&Ignored::Account) {
            books.records.iter_mut().for_each(|record| record.account = None);
            books.balances.iter_mut().for_each(|balance| balance.account = None);
        }
        if self.ignore.contains(&Ignored::Account) || self.ignore.contains(&Ignored::Counterparty) {
            books.claims.retain(|claim| claim.account().is_none());
        }
        books.remarks.drain(..).for_each(output::note);
        Ok(books)
    }

    /// The period that was given, or else that of the books' records and balances.
    fn period_of(&self, books: &Books) -> Period {
        let dates = || books.records.iter().map(|record| record.date);
        let openings = books.balances.iter().filter(|balance| balance.moment == Moment::Opening);
        let opened = openings.filter_map(|balance| balance.date).map(Some);
        let closed = books.balances.iter().map(Balance::last_day);
        let last = dates().chain(closed).max().flatten();
        // A record without a date may be from any day.
        let first = dates().chain(opened).min().unwrap_or(last);
        let to = self.period.to.or(last.map(|last| last.max(self.period.from.unwrap_or(Date::MIN))));
        let from = self.period.from.or(first.map(|first| first.min(to.unwrap_or(Date::MAX))));
        Period { from, to, timezone: self.period.timezone.clone() }
    }

    /// Finds the accounts that the books name.
    async fn attribute(&self, client: &Client, books: &mut Books) -> Result<(), Failure> {
        let [accounts, counterparties] = books.named_parties();
        let named: BTreeSet<Party> =
            accounts.union(&counterparties).copied().chain(books.claims.iter().filter_map(Claim::account)).collect();
        let owners = books.parties.owners(client, &named).await?;
        let has_iban = match self.account {
            Actor::Account(account) if accounts.iter().any(|party| books.parties.account(*party).is_none()) => {
                parties::has_iban(client, account).await?
            }
            _ => false,
        };
        books.attribute(self.account, &owners, has_iban, self.books.only == Some(Side::Credits)).map_err(|error| {
            Failure::usage(format!("{}: {error}", self.books.books.display()))
                .hint("check --account; if the file has another name for this account, add --ignore account")
        })?;
        if self.ignore.contains(&Ignored::Counterparty) {
            books.records.iter_mut().for_each(|record| record.counterparty = None);
        }
        books.remarks.drain(..).for_each(output::note);
        Ok(())
    }

    /// Gives the report, and the matches of which only the node can tell whether they were returned.
    fn compare(
        &self,
        mut books: Books,
        ledger: Ledger,
        assets: &AssetBook,
    ) -> Result<(Report, Vec<Reversal>), Failure> {
        let (period, mut report) = (self.period_of(&books), Report::default());
        books.records.sort_unstable_by_key(|record| (record.asset, record.line()));
        (report.from, report.to) = (period.from.map(|day| day.to_string()), period.to.map(|day| day.to_string()));
        let is_within =
            |record: &Record| record.date >= period.from && period.to.is_none_or(|to| record.date <= Some(to));
        let (amount, days) = (self.amount_tolerance.abs(), self.date_tolerance);
        let rules =
            Rules { amount, days, has_end_to_end_ids: books.has_end_to_end_ids, period: (period.from, period.to) };
        let style = |decimals: Option<u8>| Style {
            parties: &books.parties,
            decimals: decimals.unwrap_or(2),
            lists_matches: self.workbook.is_some(),
        };
        let mut comparison = Comparison::new(&ledger.histories, period.from);
        let stated = books.records.iter().map(|record| record.asset);
        let stated: BTreeSet<AssetCode> = stated.chain(books.balances.iter().map(|balance| balance.asset)).collect();
        let all: BTreeSet<AssetCode> = stated.iter().chain(ledger.records.keys()).copied().collect();
        let (mut reversals, mut opposites) = (Vec::new(), 0);
        for asset in all {
            let theirs = ledger.records.get(&asset).map_or(&[][..], Vec::as_slice);
            // Books without some currency are about other currencies, unless they are empty.
            if !stated.is_empty() && !stated.contains(&asset) {
                let count = theirs.len();
                output::note(format_args!(
                    "note:  the books have no {asset}, so {count} bookings in {asset} are not compared"
                ));
                continue;
            }
            let start = books.records.partition_point(|record| record.asset < asset);
            let end = books.records.partition_point(|record| record.asset <= asset);
            let own = books.records.get(start..end).unwrap_or_default();
            let found = matching::reconcile(own, theirs, rules);
            let sides = ledger.sides.get(&asset).map_or(&[][..], Vec::as_slice);
            if let Some(claim) = claims::contradicted(&books.claims, [own, theirs], sides, &found, days) {
                return Err(Failure::usage(format!(
                    "{}: {}",
                    self.books.books.display(),
                    claim.refusal(&books.parties)
                )));
            }
            reversals.extend(states::reversals(&books.undone, [own, theirs], &found, &ledger.returns));
            opposites += if books.has_signs { signs::opposites([own, theirs], &found) } else { 0 };
            comparison.note(theirs, &found);
            report.add([own, theirs], &found, &style(assets.known_decimals(asset.as_str())), is_within);
        }
        for (balance, on_ledger) in comparison.differences(&books.balances, &books.records) {
            report.add_balance(&balance, on_ledger, &style(assets.known_decimals(balance.asset.as_str())));
        }
        books.wrong_totals.iter().for_each(|total| report.add_total(*total, &style(None)));
        report.sort();
        report.hint = signs::hint(opposites, books.records.len(), self.books.invert);
        report.left_out = books.left_out;
        (report.balances_compared, report.skipped) = (books.balances.len(), books.skipped);
        (report.timezone, report.unused_columns) = (self.period.timezone.name.clone(), books.unused_columns);
        Ok((report, reversals))
    }
}

fn check_currency_signs(books: &Books, asset: AssetCode) -> Result<(), Failure> {
    books.check_currency_signs(asset).map_err(|error| {
        Failure::usage(error).hint("check the file, --account and --asset; --ignore-column HEADING leaves out a column")
    })
}

/// Gives the records that name no currency the only one in which the ledger has bookings.
fn assume_asset(books: &mut Books, ledger: &Ledger, unnamed: AssetCode) -> Result<(), Failure> {
    if ledger.records.len() > 1 {
        let assets: Vec<String> = ledger.records.keys().map(ToString::to_string).collect();
        let error = format!("the books name no currency, and the ledger has bookings in {}", assets.join(" and "));
        return Err(Failure::usage(error).hint("add --asset CODE"));
    }
    if let Some(asset) = ledger.records.keys().next() {
        check_currency_signs(books, *asset)?;
        let of_records = books.records.iter_mut().map(|record| &mut record.asset);
        let all = of_records.chain(books.balances.iter_mut().map(|balance| &mut balance.asset));
        all.filter(|own| **own == unnamed).for_each(|own| *own = *asset);
    } else if !books.balances.is_empty() {
        output::note("warning: the balances are not compared, because their currency is not known; add --asset CODE");
        books.balances.clear();
    }
    Ok(())
}

pub(crate) async fn run(global: &GlobalArguments, command: &Reconcile) -> Result<(), Failure> {
    outputs::check(
        &[("the books", command.books.books.as_path())],
        &Vec::from_iter(command.workbook.as_deref().map(|workbook| ("--workbook", workbook))),
    )?;
    command.period.query()?;
    let client = global.client()?;
    let assets = AssetBook::load(&client).await?;
    let unnamed = command
        .asset
        .map_or_else(|| parse("asset", "UNKNOWN"), |asset| assets.decimals(asset.as_str()).map(|_| asset))?;
    let mut books = command.read(unnamed)?;
    let (mut period, margin) = (command.period_of(&books), command.date_tolerance.days());
    period.from = period.from.map(|day| day.saturating_sub(margin));
    period.to = period.to.map(|day| day.saturating_add(margin));
    // The ledger is read up to the day of every balance.
    period.to = period.to.map(|to| books.balances.iter().filter_map(|balance| balance.date).fold(to, Date::max));
    let request = Request {
        client: &client,
        assets: &assets,
        scope: command.account,
        asset: command.asset,
        only: command.books.only,
        period,
        has_signs: books.has_signs,
        has_balances: !books.balances.is_empty(),
    };
    let mut ledger = request.fetch(&mut books.parties).await?;
    match &command.identity_secret {
        Some(secret) => ledger.unblind(&books.records, secret),
        None if ledger.has_blinded_ids() => output::note(
            "note:  some payments have blinded ids: to match them, set SYNDIC_IDENTITY_SECRET to the `secret` \
             of your layouts",
        ),
        None => {}
    }
    command.attribute(&client, &mut books).await?;
    request.name_beneficiaries(&mut ledger, &books.records, &mut books.parties).await?;
    if !books.has_assets && command.asset.is_none() {
        assume_asset(&mut books, &ledger, unnamed)?;
    }
    balances::keep_comparable(&mut books.balances);
    for (party, asset) in books.balances.iter().filter_map(Balance::holding) {
        if let Some(account) = books.parties.account(party).filter(|_| !ledger.histories.contains_key(&(party, asset)))
        {
            let balance = request.resting_balance(account, asset).await?;
            ledger.histories.insert((party, asset), History::starting_at(balance));
        }
    }
    balances::align_openings(&mut books.balances, &books.records, &ledger.histories);
    if books.balances.iter().any(|balance| balance.moment == Moment::Interim) {
        output::note(
            "note:  the statement was made before its last day ended, so later bookings of that day are breaks",
        );
    }
    let (mut report, reversals) = command.compare(books, ledger, &assets)?;
    report.not_returned = states::not_returned(&client, &reversals).await?;
    if let Some(path) = &command.workbook {
        let mut export = Export::begin(Some(path), true)?;
        let written =
            report.workbook().map_err(std::io::Error::other).and_then(|bytes| export.writer().write_all(&bytes));
        export.end(written)?;
    }
    global.answer(&report, || report.text());
    if let Some(hint) = &report.hint {
        output::note(format_args!("hint:  {hint}"));
    }
    let is_doubtful = report.guessed() > 0 || !report.not_returned.is_empty();
    let has_failed = report.breaks() > 0 || (command.strict && is_doubtful);
    if has_failed { Err(Failure::reported(Exit::Refused)) } else { Ok(()) }
}
