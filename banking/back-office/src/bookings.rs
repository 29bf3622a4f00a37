//! Reading bookings from a node, the periods that select them, and their form in files.

use crate::coverage;
use crate::failure::Failure;
use crate::search_index::each_unsealed;
use crate::tables::formulas::guard;
use crate::tables::selection::Selection;
use crate::tables::workbook::Cell;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use std::io::{self, Write};
use syndic_client::api::booking::{Booking, BookingKind, BookingsQuery, UnsealedBooking};
use syndic_client::api::coverage::MISSING_HISTORY_HINT;
use syndic_client::api::number::Whole;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_rules::period::Zone;
use syndic_types::numbers::Amount;

/// Gives each booking of a query to `take`, and fails if the node lacks history that the query needs.
pub async fn all(client: &Client, query: BookingsQuery, mut take: impl FnMut(Booking) -> bool) -> Result<(), Failure> {
    all_unsealed(client, query, |each| take(each.booking)).await
}

/// The same with the lines that the node has opened.
pub(crate) async fn all_unsealed(
    client: &Client,
    query: BookingsQuery,
    take: impl FnMut(UnsealedBooking) -> bool,
) -> Result<(), Failure> {
    each_unsealed(client, query, take).await?.map_or(Ok(()), |height| {
        Err(Failure::usage(format!("the period needs older blocks: {}", coverage::missing_through(client, height)))
            .hint(format!("begin with a later --from date, or {MISSING_HISTORY_HINT}")))
    })
}

/// Whole days in a time zone.
#[derive(Debug, Clone)]
pub struct Period {
    /// First day, such as 2026-11-01.
    pub from: Option<Date>,
    /// Last day, which is included.
    pub to: Option<Date>,
    /// Time zone in which days begin and times are shown, such as Asia/Shanghai or +08:00.
    pub timezone: Zone,
}

impl Period {
    /// The query for the period.
    pub fn query(&self) -> Result<BookingsQuery, Failure> {
        if let Some((from, to)) = self.from.zip(self.to).filter(|(from, to)| from > to) {
            return Err(Failure::usage(format!("--from {from} is after --to {to}")));
        }
        let from = self.from.map(|day| self.timezone.start(day));
        let until = self.to.map(|day| self.timezone.end(day));
        Ok(BookingsQuery { from, until, ..BookingsQuery::default() })
    }

    /// The same period, which ends today and begins with its last month unless it says otherwise.
    pub fn or_this_month(&self) -> Self {
        let to = self
            .to
            .unwrap_or_else(|| self.timezone.date(crate::clock::now().get()).max(self.from.unwrap_or(Date::MIN)));
        Self { from: self.from.or(Some(to.first_of_month())), to: Some(to), timezone: self.timezone.clone() }
    }
}

/// A booking for people and files: with decimal amounts and local time. What it does not have is empty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    pub time: String,
    pub account: String,
    pub direction: Direction,
    pub amount: String,
    pub asset: String,
    pub balance: String,
    pub kind: BookingKind,
    pub counterparty: String,
    pub end_to_end_id: String,
    pub run: String,
    pub order: String,
    pub remittance: String,
    pub mandate: String,
    pub returns: String,
    pub reason_code: String,
    pub payment: String,
    pub block: String,
}

impl Entry {
    pub const HEADINGS: [&str; 18] = [
        "date",
        "time",
        "account",
        "debit",
        "credit",
        "asset",
        "balance",
        "kind",
        "counterparty",
        "end_to_end_id",
        "run",
        "order",
        "remittance",
        "mandate",
        "returns",
        "reason_code",
        "payment",
        "block",
    ];

    pub fn of(booking: Booking, decimals: u8, zone: &Zone) -> Self {
        let decimal = |units: Whole| Amount::new(units.0).to_decimal(decimals);
        let details = booking.sealed.as_ref().and_then(PaymentDetails::of_sealed);
        let is_sealed = booking.sealed.is_some() && details.is_none();
        let booked = booking.end_to_end_id.unwrap_or_default();
        // The ledger's field holds 36 bytes.
        let whole = details.and_then(Result::ok).map(|own| own.end_to_end_id).filter(|id| id.starts_with(&booked));
        Self {
            time: zone.text(booking.time.0),
            account: booking.account.0.to_string(),
            direction: booking.direction,
            amount: decimal(booking.amount),
            asset: booking.asset.0.to_string(),
            balance: decimal(booking.balance),
            kind: booking.kind,
            counterparty: booking.counterparty.map(|account| account.0.to_string()).unwrap_or_default(),
            end_to_end_id: whole.unwrap_or(booked),
            run: booking.run.unwrap_or_default(),
            order: booking.order.unwrap_or_default(),
            remittance: booking.remittance.or_else(|| is_sealed.then(|| "[sealed]".to_owned())).unwrap_or_default(),
            mandate: booking.mandate.unwrap_or_default(),
            returns: booking.returns.map(|payment| payment.0.to_string()).unwrap_or_default(),
            reason_code: booking.reason_code.unwrap_or_default(),
            payment: booking.payment.0.to_string(),
            block: booking.height.to_string(),
        }
    }

    pub const fn kind_name(&self) -> &'static str {
        match self.kind {
            BookingKind::Transfer => "transfer",
            BookingKind::Payout => "payout",
            BookingKind::StandingOrder => "standing-order",
            BookingKind::DirectDebit => "direct-debit",
            BookingKind::Return => "return",
            BookingKind::DirectDebitRefund => "direct-debit-refund",
            BookingKind::Issuance => "issuance",
            BookingKind::Agreement => "agreement",
            BookingKind::Contract => "contract",
            BookingKind::Fx => "fx",
            BookingKind::Settlement => "settlement",
            BookingKind::Distribution => "distribution",
            BookingKind::Other => "other",
            BookingKind::Unknown => "unknown",
        }
    }

    /// The amount with its sign.
    pub fn signed(&self) -> String {
        format!("{}{}", if self.direction == Direction::Debit { '-' } else { '+' }, self.amount)
    }

    /// The date and the time of day, to the second.
    pub fn moment(&self) -> String {
        self.time.get(..19).unwrap_or_default().replace('T', " ")
    }

    /// The end-to-end id, or else the order id.
    pub fn reference(&self) -> &str {
        if self.end_to_end_id.is_empty() { &self.order } else { &self.end_to_end_id }
    }

    /// Its cells under [`Self::HEADINGS`].
    pub fn cells(&self) -> impl Iterator<Item = Cell<'_>> {
        let side = |side| Cell::Amount(if self.direction == side { &self.amount } else { "" });
        let first = [self.time.get(..10).unwrap_or_default(), &self.time, &self.account].map(Cell::Text);
        let money =
            [side(Direction::Debit), side(Direction::Credit), Cell::Text(&self.asset), Cell::Amount(&self.balance)];
        let references =
            [self.kind_name(), &self.counterparty, &self.end_to_end_id, &self.run, &self.order, &self.remittance];
        let rest = [&self.mandate, &self.returns, &self.reason_code, &self.payment, &self.block].map(String::as_str);
        first.into_iter().chain(money).chain(references.into_iter().chain(rest).map(Cell::Text))
    }

    /// Writes it as a row of a CSV file, with text that a spreadsheet would run guarded.
    pub fn write_to(&self, writer: &mut csv::Writer<&mut dyn Write>, columns: &Selection) -> io::Result<()> {
        Ok(writer.write_record(
            columns.pick(self.cells()).into_iter().map(|(Cell::Text(text) | Cell::Amount(text))| guard(text)),
        )?)
    }
}
