//! `syndic payments`: search for payments.

use crate::back_office::bookings::{self, Entry, Period};
use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::submission::outcomes::word;
use crate::terminal::failure::Failure;
use crate::terminal::output;
use crate::terminal::showing::{table, text};
use clap::Args;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, Booking, BookingKind, BookingsQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::{PAYMENTS, PaymentLeg, PaymentPage, PaymentRecord};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::{Client, ClientError};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;

/// Search for payments, newest first. A payment must match all filters
#[derive(Debug, Args)]
pub(crate) struct Payments {
    /// Only payments from or to this account
    #[arg(long)]
    account: Option<AccountId>,
    /// End-to-end id
    #[arg(long, value_name = "ID")]
    end_to_end_id: Option<String>,
    /// Order id
    #[arg(long, visible_alias = "order-id", value_name = "ID")]
    order: Option<String>,
    /// Run label
    #[arg(long, value_name = "LABEL")]
    run: Option<String>,
    /// The other account
    #[arg(long, value_name = "ACCOUNT")]
    counterparty: Option<AccountId>,
    /// Exact amount, such as 12.50
    #[arg(long, requires = "asset", allow_negative_numbers = true, value_parser = amount_text)]
    amount: Option<String>,
    /// Asset code
    #[arg(long, value_name = "CODE")]
    asset: Option<AssetCode>,
    #[command(flatten)]
    period: Period,
    /// Maximum number of payments
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    limit: u32,
}

#[derive(Serialize)]
struct Found {
    payments: Vec<Listed>,
    /// Whether more payments match.
    has_more: bool,
}

#[derive(Serialize)]
struct Listed {
    #[serde(flatten)]
    entry: Entry,
    /// The id that names this payment alone; empty if the node cannot tell it.
    record: String,
    /// Its kind in the table.
    #[serde(skip)]
    kind: String,
}

/// All payments of a query.
pub(super) async fn records(client: &Client, mut query: BookingsQuery) -> Result<Vec<PaymentRecord>, Failure> {
    let mut records: Vec<PaymentRecord> = Vec::new();
    loop {
        let page: PaymentPage = match client.fetch(PAYMENTS, &query).await {
            // A node of release 0.2.0 has bookings only.
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => return Ok(records),
            page => page?,
        };
        records.extend(page.payments);
        query.after = page.next;
        if query.after.is_none() {
            return Ok(records);
        }
    }
}

/// Whether a booking is a side of a payment's leg.
fn books(booking: &Booking, record: &PaymentRecord, leg: &PaymentLeg) -> bool {
    let (account, other) = (Some(&booking.account), &booking.counterparty);
    (&leg.asset, leg.amount) == (&booking.asset, booking.amount)
        && match booking.direction {
            Direction::Debit => leg.from.as_ref() == account && leg.to == *other,
            Direction::Credit => leg.to.as_ref() == account && (leg.from == *other || record.originator == *other),
        }
}

/// The payment of each booking. Both lists have the same order, which tells identical payments apart.
fn records_of<'a>(bookings: &[Booking], records: &'a [PaymentRecord]) -> Vec<Option<&'a PaymentRecord>> {
    let mut legs: BTreeMap<PaymentId, Vec<(&PaymentRecord, &PaymentLeg)>> = BTreeMap::new();
    for record in records {
        if let Some(id) = record.record_id() {
            legs.entry(id.instruction).or_default().extend(record.legs.iter().map(|leg| (record, leg)));
        }
    }
    let mut taken = BTreeSet::new();
    let record_of = |booking: &Booking| {
        let (instruction, is_debit) = (booking.payment.0, booking.direction == Direction::Debit);
        for (place, (record, leg)) in legs.get(&instruction).into_iter().flatten().enumerate() {
            if books(booking, record, leg) && taken.insert((instruction, place, is_debit)) {
                return Some(*record);
            }
        }
        None
    };
    bookings.iter().map(record_of).collect()
}

pub(crate) async fn run(global: &GlobalArguments, search: &Payments) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let amount = search
        .amount
        .as_ref()
        .zip(search.asset)
        .map(|(amount, asset)| book.amount(amount, asset.as_str()))
        .transpose()?;
    let query = BookingsQuery {
        account: search.account.map(AccountText),
        end_to_end_id: search.end_to_end_id.clone(),
        order: search.order.clone(),
        run: search.run.clone(),
        counterparty: search.counterparty.map(AccountText),
        asset: search.asset.map(AssetText),
        amount: amount.map(|amount| Whole(amount.get())),
        newest_first: Some(true),
        limit: Some(search.limit + 1),
        ..search.period.query()?
    };
    let (mut booked, mut has_more) = (Vec::<Booking>::new(), false);
    let take = |booking: Booking| {
        has_more = booked.len() >= search.limit as usize;
        booked.extend((!has_more).then_some(booking));
        !has_more
    };
    if let Some(height) = bookings::each(&client, query.clone(), take).await?.filter(|_| !has_more) {
        output::note(format_args!(
            "warning: this node has no history up to block {height}, so older payments are missing"
        ));
    }
    let records = match booked.first().zip(booked.last()) {
        Some((newest, oldest)) => {
            let (from, until) = (Some(oldest.time), Some(Whole(newest.time.0.saturating_add(1))));
            let query = BookingsQuery { from, until, limit: Some(BOOKINGS_LIMIT_MAX), ..query };
            records(&client, query).await?
        }
        None => Vec::new(),
    };
    let paired = records_of(&booked, &records);
    let listed = |(booking, record): (Booking, Option<&PaymentRecord>)| {
        let decimals = book.known_decimals(booking.asset.0.as_str()).unwrap_or_default();
        let exact = record.filter(|_| booking.kind == BookingKind::Other).map(|record| word(&record.kind));
        let entry = Entry::of(booking, decimals, &search.period.timezone);
        let kind = exact.unwrap_or_else(|| entry.kind_name().to_owned());
        Listed { entry, record: record.map(|record| record.id.clone()).unwrap_or_default(), kind }
    };
    let found = Found { payments: booked.into_iter().zip(paired).map(listed).collect(), has_more };
    // The debit of a conversion names its provider, but is also found by its beneficiary.
    let wanted = search.counterparty.map(|account| account.to_string());
    global.answer(&found, || {
        let mut rows = table(["time", "from", "to", "amount", "kind", "reference", "text", "payment"]);
        for Listed { entry, record, kind } in &found.payments {
            let (own, other) = (entry.account.as_str(), wanted.as_deref().unwrap_or(&entry.counterparty));
            let (from, to) = if entry.direction == Direction::Debit { (own, other) } else { (other, own) };
            let amount = format!("{} {}", entry.amount, entry.asset);
            rows.add_row([
                &entry.moment(),
                from,
                to,
                &amount,
                kind,
                entry.reference(),
                &entry.remittance,
                if record.is_empty() { &entry.payment } else { record },
            ]);
        }
        match (found.payments.is_empty(), found.has_more) {
            (true, _) => "no payment matches".to_owned(),
            (_, true) => format!("{}\nmore payments match: add a filter, or raise --limit", text(&rows)),
            (false, false) => text(&rows),
        }
    });
    Ok(())
}
