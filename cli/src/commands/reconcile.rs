//! `syndic reconcile`: match an institution's own records against the ledger.

use crate::back_office::bookings::{self, Export, Period};
use crate::back_office::pay_file::outputs;
use crate::back_office::reconcile::books::{Books, BooksArguments};
use crate::back_office::reconcile::matching::{self, Tolerance};
use crate::back_office::reconcile::report::Report;
use crate::back_office::reconcile::{Origin, Record, key};
use crate::context::{AssetBook, GlobalArguments};
use crate::submission::acting::parse;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::output;
use clap::{Args, ValueEnum};
use jiff::ToSpan;
use std::collections::BTreeMap;
use std::path::PathBuf;
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::api::instruction::parse_actor;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Actor;

/// Match your own records against the ledger. Exit status 1 means that there are breaks
#[derive(Debug, Args)]
pub(crate) struct Reconcile {
    #[command(flatten)]
    books: BooksArguments,
    /// Account to reconcile, or an institution code for all of its accounts
    #[arg(long, value_name = "ACCOUNT|CODE", value_parser = |text: &str| parse_actor(text).map_err(|reason| reason.to_string()))]
    account: Actor,
    /// Asset of the records, if the books have no currency and the account has several
    #[arg(long, value_name = "CODE")]
    asset: Option<AssetCode>,
    /// The books have only the account's debits, or only its credits
    #[arg(long, value_enum)]
    only: Option<Side>,
    #[command(flatten)]
    period: Period,
    /// Days by which the dates of records without a common reference may differ
    #[arg(long, value_name = "DAYS", default_value_t = 3, value_parser = clap::value_parser!(i32).range(0..=366))]
    date_tolerance: i32,
    /// Amount by which matching records may differ, such as 0.01
    #[arg(long, value_name = "AMOUNT", default_value = "0")]
    amount_tolerance: Decimal,
    /// Also write the result to this xlsx file
    #[arg(long, visible_aliases = ["out", "output"], value_name = "FILE")]
    workbook: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Side {
    Debits,
    Credits,
}

impl Reconcile {
    /// The bookings of a period and of the days around it, by asset.
    async fn ledger(
        &self,
        client: &Client,
        book: &AssetBook,
        period: &Period,
        has_signs: bool,
    ) -> Result<BTreeMap<AssetCode, Vec<Record>>, Failure> {
        let margin = self.date_tolerance.days();
        let (from, to) =
            (period.from.map(|day| day.saturating_sub(margin)), period.to.map(|day| day.saturating_add(margin)));
        let mut query =
            BookingsQuery { asset: self.asset.map(AssetText), ..Period { from, to, ..period.clone() }.query()? };
        match self.account {
            Actor::Account(account) => query.account = Some(AccountText(account)),
            Actor::Institution(code) => query.institution = Some(code.to_string()),
        }
        let mut by_asset: BTreeMap<AssetCode, Vec<Record>> = BTreeMap::new();
        let take = |booking: Booking| {
            let side = if booking.direction == Direction::Debit { Side::Debits } else { Side::Credits };
            let amount =
                Decimal::of_units(booking.signed(), book.known_decimals(booking.asset.0.as_str()).unwrap_or_default());
            let record = Record {
                origin: Origin::Payment(booking.payment.0),
                asset: booking.asset.0,
                // Without signs, a return must still not pass for the payment that it reverses.
                amount: if has_signs {
                    amount
                } else if booking.returns.is_some() && self.only.is_none() {
                    -amount.abs()
                } else {
                    amount.abs()
                },
                date: Some(period.timezone.date(booking.time.0)),
                references: [&booking.end_to_end_id, &booking.order].map(|id| key(id.as_deref()?)),
                reference: booking.end_to_end_id.or(booking.order).unwrap_or_default().into(),
                run: booking.run.as_deref().and_then(key),
                counterparty: booking.counterparty.and_then(|account| key(&account.0.to_string())),
            };
            by_asset
                .entry(record.asset)
                .or_default()
                .extend(self.only.is_none_or(|only| only == side).then_some(record));
            true
        };
        bookings::all(client, query, take).await?;
        by_asset.retain(|_, records| !records.is_empty());
        by_asset.values_mut().for_each(Vec::shrink_to_fit);
        Ok(by_asset)
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &Reconcile) -> Result<(), Failure> {
    let path = command.books.books.as_path();
    outputs::check(
        &[("the books", path)],
        &Vec::from_iter(command.workbook.as_deref().map(|workbook| ("--workbook", workbook))),
    )?;
    command.period.query()?;
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let unnamed = command
        .asset
        .map_or_else(|| parse("asset", "UNKNOWN"), |asset| book.decimals(asset.as_str()).map(|_| asset))?;
    let Books { mut records, has_signs, has_assets, columns } =
        command.books.read(unnamed).map_err(|error| Failure::usage(format!("{}: {error}", path.display())))?;
    if !columns.is_empty() {
        let signs =
            if has_signs { "" } else { "; the amounts have no signs, so debits and credits are not told apart" };
        output::note(format_args!("note:  columns used: {}{signs}", columns.join(", ")));
    }
    let given = &command.period;
    records.retain(|record| {
        command.asset.is_none_or(|asset| asset == record.asset)
            && record
                .date
                .is_none_or(|date| given.from.is_none_or(|from| from <= date) && given.to.is_none_or(|to| date <= to))
    });
    let dates = || records.iter().map(|record| record.date);
    let period = Period {
        from: given.from.or(dates().min().flatten()),
        to: given.to.or(dates().max().flatten()),
        timezone: given.timezone.clone(),
    };
    let mut ledger = command.ledger(&client, &book, &period, has_signs).await?;
    if !has_assets && command.asset.is_none() {
        if ledger.len() > 1 {
            let assets: Vec<String> = ledger.keys().map(ToString::to_string).collect();
            return Err(Failure::usage(format!(
                "the books name no currency, and the ledger has bookings in {}",
                assets.join(" and ")
            ))
            .hint("add --asset CODE"));
        }
        records.iter_mut().for_each(|record| record.asset = ledger.keys().next().copied().unwrap_or(unnamed));
    }
    records
        .sort_unstable_by_key(|record| (record.asset, if let Origin::Line(line) = record.origin { line } else { 0 }));
    let mut report = Report::default();
    (report.from, report.to) = (period.from.map(|day| day.to_string()), period.to.map(|day| day.to_string()));
    let is_within = |record: &Record| record.date >= period.from && period.to.is_none_or(|to| record.date <= Some(to));
    let tolerance = Tolerance { amount: command.amount_tolerance.abs(), days: command.date_tolerance };
    let mut compare = |asset: AssetCode, own: &[Record], theirs: &[Record]| {
        let decimals = book.known_decimals(asset.as_str()).unwrap_or(2);
        report.add(
            [own, theirs],
            &matching::reconcile(own, theirs, tolerance),
            decimals,
            is_within,
            command.workbook.is_some(),
        );
    };
    for own in records.chunk_by(|one, next| one.asset == next.asset) {
        own.first()
            .into_iter()
            .for_each(|first| compare(first.asset, own, &ledger.remove(&first.asset).unwrap_or_default()));
    }
    // Books without a record in some currency are about other currencies, unless they are empty.
    for (asset, theirs) in ledger {
        match records.is_empty() {
            true => compare(asset, &[], &theirs),
            false => output::note(format_args!(
                "note:  the books have no {asset}, so {} bookings in {asset} are not compared",
                theirs.len()
            )),
        }
    }
    if let Some(path) = &command.workbook {
        let mut export = Export::begin(Some(path), true)?;
        let written =
            report.workbook().map_err(std::io::Error::other).and_then(|bytes| export.writer().write_all(&bytes));
        export.end(written)?;
    }
    global.answer(&report, || report.text());
    if report.breaks() == 0 { Ok(()) } else { Err(Failure::reported(Exit::Refused)) }
}
