//! `syndic payments`: search for payments.

use crate::context::{GlobalArguments, amount_text};
use crate::options::{Parsed, PeriodOptions};
use crate::terminal::output;
use clap::Args;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::bookings::{Entry, Period};
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::outcomes::word;
use syndic_back_office::statuses::{self, Statuses};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, Booking, BookingKind, BookingsQuery};
use syndic_client::api::coverage::MISSING_HISTORY_HINT;
use syndic_client::api::number::Whole;
use syndic_client::api::outstanding::{OUTSTANDING_PAYMENTS, OutstandingPage, OutstandingQuery};
use syndic_client::api::payment_record::{PAYMENTS, PaymentLeg, PaymentPage, PaymentRecord};
use syndic_client::api::payment_status::{PENDING_PAYMENTS, PaymentStatus, REFUSED_PAYMENTS, TrackedPayment};
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_rules::outstanding::tracked;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::directory::{BooksKind, Profile};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;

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
    period: Parsed<PeriodOptions>,
    /// Maximum number of payments
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    limit: u32,
}

#[derive(Serialize)]
struct Found {
    /// Those that were made.
    payments: Vec<Listed>,
    /// Whether more of them match.
    has_more: bool,
    /// Those that are pending or ended unpaid. They have a list of their own, because programs take the others for paid.
    unpaid: Vec<Unpaid>,
    has_more_unpaid: bool,
    /// False if matching payments may be in blocks that the node lacks.
    is_complete: bool,
    /// The last of those blocks.
    #[serde(skip_serializing_if = "Option::is_none")]
    missing_through: Option<Whole>,
}

#[derive(Serialize)]
struct Listed {
    #[serde(flatten)]
    entry: Entry,
    /// The id that names this payment alone; empty if the node cannot tell it.
    record: String,
    /// The name of its [`PaymentStatus`]; `unknown` if the node cannot tell.
    status: &'static str,
    /// The sum of its returns, or empty.
    returned: String,
    /// The code of its last return or recall, or empty.
    status_code: String,
    /// The run and the order id of the payment that it returns, or empty.
    original_run: String,
    original_order: String,
    /// Its kind and its status in the table.
    #[serde(skip)]
    words: [String; 2],
}

/// A payment that was not made. What it does not have is empty.
#[derive(Serialize)]
struct Unpaid {
    status: String,
    /// For a pending payment: `draft`, `awaiting-approval`, `waiting` or `blocked`.
    state: String,
    #[serde(skip)]
    moment: Whole,
    /// When it was refused, or is due.
    time: String,
    payer: String,
    payee: String,
    amount: String,
    asset: String,
    kind: String,
    end_to_end_id: String,
    run: String,
    order: String,
    remittance: String,
    reason_code: String,
    reason: String,
    payment: String,
}

impl Unpaid {
    fn of(payment: TrackedPayment, book: &AssetBook, period: &Period) -> Self {
        let decimals = book.known_decimals(payment.asset.0.as_str()).unwrap_or_default();
        let name = |account: Option<AccountText>| account.map(|account| account.0.to_string()).unwrap_or_default();
        Self {
            status: payment.status.name().to_owned(),
            state: String::new(),
            moment: payment.time,
            time: period.timezone.text(payment.time.0),
            payer: name(payment.originator),
            payee: name(payment.beneficiary),
            amount: Amount::new(payment.amount.0).to_decimal(decimals),
            asset: payment.asset.0.to_string(),
            kind: word(&payment.kind),
            end_to_end_id: payment.end_to_end_id.unwrap_or_default(),
            run: payment.run.unwrap_or_default(),
            order: payment.order.unwrap_or_default(),
            remittance: payment.remittance.unwrap_or_default(),
            reason_code: payment.reason_code.unwrap_or_default(),
            reason: payment.reason.unwrap_or_default(),
            payment: payment.id.unwrap_or_default(),
        }
    }
}

/// The payments of a query that were not made, latest first, and whether there are more than `limit`.
async fn unpaid(
    client: &Client,
    query: &BookingsQuery,
    (book, period): (&AssetBook, &Period),
    limit: usize,
) -> Result<(Vec<Unpaid>, bool), Failure> {
    let mut wanted = OutstandingQuery::default();
    (wanted.account, wanted.ended) = (query.account.clone(), Some(true));
    (wanted.run, wanted.order, wanted.end_to_end_id) =
        (query.run.clone(), query.order.clone(), query.end_to_end_id.clone());
    let mut others = statuses::list(client, REFUSED_PAYMENTS, query.clone(), limit).await?.payments;
    let (mut pages, mut all) = (client.pages::<OutstandingPage>(OUTSTANDING_PAYMENTS, &wanted), Vec::new());
    while all.len() <= limit {
        let page = match pages.next().await {
            Err(error) if statuses::is_unknown_route(&error) => {
                others.extend(statuses::list(client, PENDING_PAYMENTS, query.clone(), limit).await?.payments);
                None
            }
            page => page?,
        };
        let Some(page) = page else { break };
        // The history has the refused lines, with their times.
        for each in page.payments.into_iter().filter(|each| each.state != "refused") {
            let Some((payment, time)) = tracked(&each).zip(each.due.or(each.created)) else { continue };
            if query
                .counterparty
                .as_ref()
                .is_none_or(|wanted| payment.sides().any(|(_, other)| other == Some(wanted.0)))
                && query.asset.as_ref().is_none_or(|asset| *asset == each.asset)
                && (query.amount.is_none() || query.amount == each.amount)
                && query.from.is_none_or(|from| from <= time)
                && query.until.is_none_or(|until| time < until)
            {
                let mut row = Unpaid::of(TrackedPayment { time, ..payment }, book, period);
                if each.amount.is_none() {
                    row.amount.clear();
                }
                all.push(if each.is_live {
                    Unpaid { state: each.state, ..row }
                } else {
                    Unpaid { status: each.state, ..row }
                });
            }
        }
    }
    all.extend(others.into_iter().map(|payment| Unpaid::of(payment, book, period)));
    all.sort_by_key(|payment| std::cmp::Reverse(payment.moment));
    let has_more = all.len() > limit;
    all.truncate(limit);
    Ok((all, has_more))
}

/// Those of some bookings' payments that are not simply paid, and the payments that they return.
struct Related {
    undone: Statuses,
    originals: BTreeMap<PaymentId, TrackedPayment>,
}

impl Related {
    async fn of(client: &Client, booked: &[Booking]) -> Result<Self, Failure> {
        let own: Vec<PaymentId> = booked.iter().map(|booking| booking.payment.0).collect();
        let originals: Vec<PaymentId> = booked.iter().filter_map(|booking| Some(booking.returns.as_ref()?.0)).collect();
        // A payment to another ledger that was not returned can still be pending.
        let mut undone = statuses::of(client, own, false).await?;
        undone.payments.retain(|payment| !matches!(payment.status, PaymentStatus::Paid | PaymentStatus::Refused));
        Ok(Self { undone, originals: statuses::of(client, originals, false).await?.by_instruction() })
    }

    fn listed(&self, booking: Booking, record: Option<&PaymentRecord>, book: &AssetBook, period: &Period) -> Listed {
        let decimals = book.known_decimals(booking.asset.0.as_str()).unwrap_or_default();
        let is_it = |payment: &&TrackedPayment| match record {
            Some(record) => payment.id.as_ref() == Some(&record.id),
            None => payment.instruction() == Some(booking.payment.0) && payment.amount == booking.amount,
        };
        let undone = self.undone.payments.iter().find(is_it);
        let is_known =
            !self.undone.is_unsupported && self.undone.missing_through.is_none_or(|last| booking.height.0 > last);
        let status = match undone {
            Some(payment) => payment.status.name(),
            None if is_known => PaymentStatus::Paid.name(),
            None => "unknown",
        };
        let returned = undone.and_then(|payment| {
            Some(Amount::new(payment.returned?.0).to_decimal(book.known_decimals(payment.asset.0.as_str())?))
        });
        let original = booking.returns.as_ref().and_then(|id| self.originals.get(&id.0));
        let exact = record.filter(|_| booking.kind == BookingKind::Other).map(|record| word(&record.kind));
        let entry = Entry::of(booking, decimals, &period.timezone);
        let kind = exact.unwrap_or_else(|| entry.kind_name().to_owned());
        Listed {
            entry,
            record: record.map(|record| record.id.clone()).unwrap_or_default(),
            status,
            returned: returned.unwrap_or_default(),
            status_code: undone.and_then(|payment| payment.reason_code.clone()).unwrap_or_default(),
            original_run: original.and_then(|payment| payment.run.clone()).unwrap_or_default(),
            original_order: original.and_then(|payment| payment.order.clone()).unwrap_or_default(),
            words: [kind, undone.map_or_else(|| status.to_owned(), |payment| statuses::describe(payment, book))],
        }
    }
}

impl Found {
    /// The table. The debit of a conversion names its provider, but is also found by its beneficiary, which is then `wanted`.
    fn text(&self, wanted: Option<&str>) -> String {
        let mut rows = table(["time", "from", "to", "amount", "kind", "status", "reference", "text", "payment"]);
        let mut all: Vec<[String; 9]> = Vec::new();
        for unpaid in &self.unpaid {
            let (time, amount) = (
                unpaid.time.get(..19).unwrap_or_default().replace('T', " "),
                format!("{} {}", unpaid.amount, unpaid.asset),
            );
            let reference = if unpaid.end_to_end_id.is_empty() { &unpaid.order } else { &unpaid.end_to_end_id };
            let words = if unpaid.reason.is_empty() { &unpaid.remittance } else { &unpaid.reason };
            let cells: [&str; 9] = [
                &time,
                &unpaid.payer,
                &unpaid.payee,
                &amount,
                &unpaid.kind,
                &unpaid.status,
                reference,
                words,
                &unpaid.payment,
            ];
            all.push(cells.map(str::to_owned));
        }
        for Listed { entry, record, original_order, words: [kind, status], .. } in &self.payments {
            let (own, other) = (entry.account.as_str(), wanted.unwrap_or(&entry.counterparty));
            let (from, to) = if entry.direction == Direction::Debit { (own, other) } else { (other, own) };
            let (time, amount) = (entry.moment(), format!("{} {}", entry.amount, entry.asset));
            let reference = if entry.reference().is_empty() { original_order.as_str() } else { entry.reference() };
            let id = if record.is_empty() { &entry.payment } else { record };
            let cells: [&str; 9] = [&time, from, to, &amount, kind, status, reference, &entry.remittance, id];
            all.push(cells.map(str::to_owned));
        }
        all.sort_by(|[one, ..], [other, ..]| other.cmp(one));
        rows.add_rows(all);
        let more = if self.has_more || self.has_more_unpaid {
            "\nmore payments match: add a filter, or raise --limit"
        } else {
            ""
        };
        format!("{}{more}", text(&rows))
    }
}

/// All payments of a query.
pub(super) async fn records(client: &Client, query: BookingsQuery) -> Result<Vec<PaymentRecord>, Failure> {
    match client.pages::<PaymentPage>(PAYMENTS, &query).all().await {
        // A node of release 0.2.0 has bookings only.
        Err(error) if statuses::is_unknown_route(&error) => Ok(Vec::new()),
        all => Ok(all?.payments),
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
    let gap = syndic_back_office::search_index::each_booking(&client, query.clone(), take).await?.filter(|_| !has_more);
    let (not_made, has_more_unpaid) = unpaid(&client, &query, (&book, &search.period), search.limit as usize).await?;
    if let Some(height) = gap {
        let missing = coverage::missing_through(&client, height);
        if booked.is_empty() && not_made.is_empty() && (query.from.is_some() || query.until.is_some()) {
            return Err(Failure::usage(format!("the period needs older blocks: {missing}"))
                .hint(format!("begin with a later --from date, or {MISSING_HISTORY_HINT}"))
                .code("history_missing"));
        }
        output::note(format_args!("warning: {missing}; for older payments, {MISSING_HISTORY_HINT}"));
    }
    let records = match booked.first().zip(booked.last()) {
        Some((newest, oldest)) => {
            let (from, until) = (Some(oldest.time), Some(Whole(newest.time.0.saturating_add(1))));
            let query = BookingsQuery { from, until, limit: Some(BOOKINGS_LIMIT_MAX), ..query };
            records(&client, query).await?
        }
        None => Vec::new(),
    };
    let (paired, related) = (records_of(&booked, &records), Related::of(&client, &booked).await?);
    let listed =
        booked.into_iter().zip(paired).map(|(booking, record)| related.listed(booking, record, &book, &search.period));
    let found = Found {
        payments: listed.collect(),
        has_more,
        unpaid: not_made,
        has_more_unpaid,
        is_complete: gap.is_none() && !client.coverage().is_stale,
        missing_through: gap.map(Whole),
    };
    if found.payments.is_empty() && (search.counterparty.is_some() || search.end_to_end_id.is_some()) {
        warn_of_sealed_payments(global, &client, search.counterparty).await;
    }
    global.answer(&found, || {
        if !found.payments.is_empty() || !found.unpaid.is_empty() {
            return found.text(search.counterparty.map(|account| account.to_string()).as_deref());
        }
        let since = gap.map(|height| format!(" after block {height}")).unwrap_or_default();
        coverage::none_visible(&client, &format!("no payment matches{since}"))
    });
    Ok(())
}

/// A search cannot find a party or a reference that is sealed, so finding nothing does not show that nothing was paid.
async fn warn_of_sealed_payments(global: &GlobalArguments, client: &Client, counterparty: Option<AccountId>) {
    // A private ledger seals nothing, and a node without a directory has no such banks.
    let (Ok(None), Ok(directory)) = (client.gateway().await, client.directory().await) else { return };
    let has_books = |profile: &Profile| profile.books != BooksKind::None;
    let may_be_sealed = match counterparty {
        Some(account) => directory.get(account.institution).is_some_and(has_books),
        None => directory.iter().any(|(_, profile)| has_books(profile)),
    };
    if may_be_sealed {
        global.warn(
            "a payment to or from a customer in a bank's own books shows only that bank's settlement account, and may hide \
             its reference: to find it, search by --amount, or for that account as --counterparty"
                .to_owned(),
        );
    }
}
