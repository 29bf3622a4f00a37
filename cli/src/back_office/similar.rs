//! Orders that the ledger would take for new, but that are probably paid already.
//!
//! The ledger compares a run and an order id byte for byte. A spreadsheet or another keyboard changes those bytes, so
//! before paying, each new order is compared with all that its payer has paid, from whatever machine.

mod spelling;

pub(crate) use spelling::is_rounded;

use crate::back_office::bookings;
use crate::back_office::pay_file::orders::Order;
use crate::context::AssetBook;
use crate::terminal::failure::Failure;
use crate::terminal::progress::Progress;
use futures::{StreamExt, TryStreamExt};
use spelling::{date_parts, fold, is_mangled, may_be_converted};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::hash::{BuildHasher, Hash, RandomState};
use syndic_client::api::booking::{Booking, BookingKind, BookingsQuery};
use syndic_client::api::order::PaidOrder;
use syndic_client::api::page::{BeforeQuery, PAGE_LIMIT_MAX};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::text::AccountText;
use syndic_client::api::transaction::Direction;
use syndic_client::client::{Client, ClientError};
use syndic_client::time_text;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::numbers::Timestamp;

/// How many payers' orders are read at once.
const PAYERS_AT_ONCE: usize = 16;
/// How many of a payer's rows that equal an earlier row get a warning of their own.
const TWINS_LISTED: usize = 10_000;

/// What the comparison found. Each finding comes with the line of its order.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// Orders that need `--allow-similar`.
    pub(crate) stops: Vec<(usize, String)>,
    /// Orders that are paid all the same.
    pub(crate) warnings: Vec<(usize, String)>,
    /// How many orders were paid with the same id and content under each other run.
    other_runs: BTreeMap<String, usize>,
    /// How many more rows equal an earlier one.
    unlisted: usize,
    /// Why the comparison is incomplete.
    gap: Option<String>,
}

/// The failure that stops a command.
pub(crate) fn refusal(what: &str) -> Failure {
    Failure::usage(format!("{what}; no new payment was made"))
        .hint(
            "use the original run label and order ids exactly; add --allow-similar only if these are additional \
             payments",
        )
        .code("similar_order")
}

impl Findings {
    /// Compares the orders that are `to_pay` with the rest of `all` and with what their payers have paid.
    pub(crate) async fn of(
        client: &Client,
        assets: &AssetBook,
        run: &str,
        all: &[Order],
        to_pay: &[&Order],
    ) -> Result<Self, Failure> {
        let mut payers: BTreeMap<AccountId, (Vec<&Order>, Vec<&Order>)> = BTreeMap::new();
        for order in to_pay {
            payers.entry(order.payer).or_default().0.push(order);
        }
        for order in all {
            payers.entry(order.payer).and_modify(|(_, listed)| listed.push(order));
        }
        let progress = Progress::start(u64::try_from(payers.len()).unwrap_or(u64::MAX), "payers checked");
        let read = async |(payer, (new, listed))| {
            Comparison::new(run, assets, new, listed).with_ledger(client, payer).await.inspect(|_| progress.advance(1))
        };
        let each: Vec<Self> =
            futures::stream::iter(payers).map(read).buffer_unordered(PAYERS_AT_ONCE).try_collect().await?;
        progress.finish();
        let mut findings = Self::default();
        if !to_pay.is_empty()
            && let Some(problem) = client.status().await?.problem
        {
            findings.gap = Some(format!(
                "the duplicate check cannot see orders that were sent but are not final yet, and {problem}"
            ));
        }
        for found in each {
            findings.stops.extend(found.stops);
            findings.warnings.extend(found.warnings);
            findings.unlisted += found.unlisted;
            findings.gap = findings.gap.or(found.gap);
            found.other_runs.into_iter().for_each(|(run, count)| *findings.other_runs.entry(run).or_default() += count);
        }
        for list in [&mut findings.stops, &mut findings.warnings] {
            list.sort_by_key(|(line, _)| *line);
            list.dedup_by_key(|(line, _)| *line);
        }
        Ok(findings)
    }

    /// Warnings that concern no single order.
    pub(crate) fn general_warnings(&self) -> Vec<String> {
        let runs = self.other_runs.iter().map(|(run, count)| match count {
            1 => format!("an order with the same id and details was paid under run {run}"),
            _ => format!("{count} orders with the same ids and details were paid under run {run}"),
        });
        let unlisted = (self.unlisted > 0).then(|| {
            format!(
                "{} rows beyond those listed have the same payee, amount and texts as an earlier row",
                self.unlisted
            )
        });
        runs.chain(unlisted).chain(self.gap.clone()).collect()
    }
}

/// Payee, asset and amount: what a spreadsheet leaves alone.
type Money = (AccountId, AssetCode, u64);
/// That with the end-to-end id and the remittance.
type Content<'a> = (Money, Option<&'a str>, Option<&'a str>);

const fn money_of(order: &Order) -> Money {
    (order.payee, order.asset, order.amount.get())
}

fn content_of(order: &Order) -> Content<'_> {
    (money_of(order), order.end_to_end_id.as_ref().map(Text::as_str), order.remittance.as_ref().map(Text::as_str))
}

/// Orders by the 64-bit hash of something about them, which takes a million of them in 16 MB.
struct Index<'a> {
    hasher: RandomState,
    sorted: Vec<(u64, &'a Order)>,
    taken: HashSet<u64>,
}

impl<'a> Index<'a> {
    fn of<K: Hash>(orders: &[&'a Order], key: impl Fn(&'a Order) -> Option<K>) -> Self {
        let hasher = RandomState::new();
        let mut sorted: Vec<_> =
            orders.iter().filter_map(|order| Some((hasher.hash_one(key(order)?), *order))).collect();
        sorted.sort_unstable_by_key(|(hash, order)| (*hash, order.line));
        Self { hasher, sorted, taken: HashSet::new() }
    }

    fn get(&self, key: impl Hash) -> impl Iterator<Item = &'a Order> {
        let wanted = self.hasher.hash_one(key);
        let rest = self.sorted.iter().skip(self.sorted.partition_point(|(hash, _)| *hash < wanted));
        rest.take_while(move |(hash, _)| *hash == wanted).map(|(_, order)| *order)
    }

    /// The same only the first time: a run of equal rows would otherwise cost quadratic time.
    fn take(&mut self, key: impl Hash) -> Vec<&'a Order> {
        let is_first = self.get(&key).next().is_some() && self.taken.insert(self.hasher.hash_one(&key));
        if is_first { self.get(key).collect() } else { Vec::new() }
    }

    /// Each order but the first with some key, and that first one.
    fn repeats(&self) -> impl Iterator<Item = (&'a Order, &'a Order)> {
        let groups = self.sorted.chunk_by(|one, next| one.0 == next.0).filter_map(<[_]>::split_first);
        groups.flat_map(|((_, first), others)| others.iter().map(|(_, order)| (*order, *first)))
    }
}

/// What a payer's earlier orders are compared with.
struct Indexes<'a> {
    /// The new orders by their folded id, by their content, and by whether the id may be converted and their money.
    by_id: Index<'a>,
    by_content: Index<'a>,
    by_money: Index<'a>,
    /// Those whose id is a date, by its parts and their money.
    by_date: Index<'a>,
    /// All of the payer's orders in the file, by their id.
    listed: Index<'a>,
}

/// The comparison for one payer.
struct Comparison<'a> {
    run: &'a str,
    folded_run: String,
    assets: &'a AssetBook,
    /// The orders to pay, and all of the payer's orders in the file, each in the order of their lines.
    new: Vec<&'a Order>,
    listed: Vec<&'a Order>,
    /// Made once there is an earlier order.
    indexes: Option<Indexes<'a>>,
    found: Findings,
}

impl<'a> Comparison<'a> {
    /// Compares the orders of the file with each other. A finding goes to the one of two that is not paid yet.
    fn new(run: &'a str, assets: &'a AssetBook, new: Vec<&'a Order>, listed: Vec<&'a Order>) -> Self {
        let mut found = Findings::default();
        for order in new.iter().filter(|order| is_mangled(order.id.as_str())) {
            found
                .stops
                .push((order.line, format!("the order id {:?} looks mangled by a spreadsheet", order.id.as_str())));
        }
        let is_new = |order: &Order| new.binary_search_by_key(&order.line, |new| new.line).is_ok();
        let pair = |(order, first): (&'a Order, &'a Order)| {
            [(order, first), (first, order)].into_iter().find(|(new, _)| is_new(new))
        };
        let (mut stopped, mut twins) = (BTreeSet::new(), Vec::new());
        for (new, other) in
            Index::of(&listed, |order| Some((fold(order.id.as_str()), money_of(order)))).repeats().filter_map(pair)
        {
            let (id, other_id, line) = (new.id.as_str(), other.id.as_str(), other.line);
            let text =
                format!("order {id:?} looks like order {other_id:?} on line {line}, with the same payee and amount");
            found.stops.push((new.line, text));
            stopped.insert(new.line);
        }
        for (new, other) in
            Index::of(&listed, |order| Some((content_of(order), order.debit.as_ref().map(|debit| &debit.mandate))))
                .repeats()
                .filter_map(pair)
        {
            if !stopped.contains(&new.line) {
                twins.push((new.line, other.line));
            }
        }
        twins.sort_unstable();
        found.unlisted = twins.len().saturating_sub(TWINS_LISTED);
        let warning = |(line, other)| (line, format!("the same payee, amount and texts as on line {other}"));
        found.warnings.extend(twins.into_iter().take(TWINS_LISTED).map(warning));
        Self { run, folded_run: fold(run), assets, new, listed, indexes: None, found }
    }

    /// Compares direct debits with the collections in the bookings of the accounts that they pay.
    async fn with_collections(mut self, client: &Client, payees: BTreeSet<AccountId>) -> Result<Findings, Failure> {
        for payee in payees {
            let query = BookingsQuery { account: Some(AccountText(payee)), ..BookingsQuery::default() };
            let add = |booking: Booking| {
                if let (BookingKind::DirectDebit, Direction::Credit, Some(debtor)) =
                    (booking.kind, booking.direction, &booking.counterparty)
                {
                    self.add_paid(&PaidOrder {
                        run: booking.run.unwrap_or_default(),
                        id: booking.order.unwrap_or_default(),
                        payee: debtor.0.to_string(),
                        asset: booking.asset.0.to_string(),
                        amount: booking.amount,
                        end_to_end_id: booking.end_to_end_id,
                        remittance: booking.remittance,
                        transaction: booking.payment.0.transaction.to_string(),
                        height: booking.height,
                        time: booking.time,
                    });
                }
                true
            };
            if let Err(failure) = bookings::each(client, query, add).await {
                self.found.gap = Some(format!("the check for similar collections is incomplete: {}", failure.error));
            }
        }
        Ok(self.found)
    }

    async fn with_ledger(mut self, client: &Client, payer: AccountId) -> Result<Findings, Failure> {
        let mut collected_for = BTreeSet::new();
        collected_for.extend(self.new.iter().filter_map(|order| Some(order.debit.as_ref()?.to)));
        if !collected_for.is_empty() {
            return self.with_collections(client, collected_for).await;
        }
        let (payer, mut query) = (payer.to_string(), BeforeQuery { before: None, limit: Some(PAGE_LIMIT_MAX) });
        loop {
            let page = match client.paid_orders(&payer, &query).await {
                Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => {
                    // An account that does not exist has paid nothing; otherwise it is the route that is missing.
                    if problem.instance.as_ref() != Some(&payer) {
                        self.found.gap = Some(
                            "this node's release cannot list paid orders, so the check for similar orders was skipped"
                                .into(),
                        );
                    }
                    return Ok(self.found);
                }
                page => page?,
            };
            page.orders.iter().for_each(|paid| self.add_paid(paid));
            if let Some(height) = page.missing_through {
                self.found.gap = Some(format!(
                    "this node has no history up to block {height}; to check those blocks for similar orders, use a \
                     node that retains the full history"
                ));
            }
            query.before = page.next;
            if query.before.is_none() {
                return Ok(self.found);
            }
        }
    }

    fn add_paid(&mut self, paid: &PaidOrder) {
        let (Ok(payee), Ok(asset), new) = (paid.payee.parse(), paid.asset.parse(), &self.new) else { return };
        let indexes = self.indexes.get_or_insert_with(|| Indexes {
            by_id: Index::of(new, |order| Some(fold(order.id.as_str()))),
            by_content: Index::of(new, |order| Some(content_of(order))),
            by_money: Index::of(new, |order| Some((may_be_converted(order.id.as_str()), money_of(order)))),
            by_date: Index::of(new, |order| Some((date_parts(order.id.as_str())?, money_of(order)))),
            listed: Index::of(&self.listed, |order| Some(order.id.as_str())),
        });
        // It is a row of this very file, and was compared as one.
        if paid.run == self.run && indexes.listed.get(paid.id.as_str()).next().is_some() {
            return;
        }
        let money: Money = (payee, asset, paid.amount.0);
        let content = (money, paid.end_to_end_id.as_deref(), paid.remittance.as_deref());
        let same_id: Vec<&Order> = indexes.by_id.get(fold(&paid.id)).collect();
        if fold(&paid.run) != self.folded_run {
            if same_id.iter().any(|order| content_of(order) == content) {
                *self.found.other_runs.entry(paid.run.clone()).or_default() += 1;
            }
            return;
        }
        // Two different dates are two orders; a date beside another kind of id may be a conversion.
        let was_converted = is_mangled(&paid.id) || may_be_converted(&paid.id);
        let mut converted = indexes.by_money.take((!was_converted, money));
        let same_date = date_parts(&paid.id).map(|date| indexes.by_date.take((date, money)));
        converted.extend(same_date.unwrap_or_default());
        let earlier = format!(
            "order {:?} of run {:?}, which paid {} to {} at {} (transaction {})",
            paid.id,
            paid.run,
            self.assets.text(paid.amount.0, &paid.asset),
            paid.payee,
            time_text::utc(Timestamp::new(paid.time.0)),
            paid.transaction
        );
        for order in same_id.into_iter().chain(converted) {
            self.found.stops.push((order.line, format!("order {:?} looks like {earlier}", order.id.as_str())));
        }
        for order in indexes.by_content.take(content) {
            self.found.warnings.push((order.line, format!("the same payee, amount and texts as {earlier}")));
        }
    }
}

#[cfg(test)]
mod tests;
