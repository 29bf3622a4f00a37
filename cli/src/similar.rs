//! Orders that the ledger would take for new, but that are probably paid already.
//!
//! The ledger compares a run and an order id byte for byte. A spreadsheet or another keyboard changes those bytes, so
//! before paying, each new order is compared with all that its payer has paid, from whatever machine.

mod spelling;

pub(crate) use spelling::is_rounded;

use crate::context::AssetBook;
use crate::failure::Failure;
use crate::pay_file::orders::Order;
use crate::progress::Progress;
use futures::{StreamExt, TryStreamExt};
use spelling::{date_parts, fold, is_mangled, may_be_converted};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::order::PaidOrder;
use syndic_client::api::page::{BeforeQuery, PAGE_LIMIT_MAX};
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};
use syndic_client::time_text;
use syndic_types::account::AccountId;
use syndic_types::numbers::Timestamp;

/// How many payers' orders are read at once.
const PAYERS_AT_ONCE: usize = 16;

/// What the comparison found. Each finding comes with the line of its order.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// Orders that need `--allow-similar`.
    pub(crate) stops: Vec<(usize, String)>,
    /// Orders that are paid all the same.
    pub(crate) warnings: Vec<(usize, String)>,
    /// How many orders were paid with the same id and content under each other run.
    other_runs: BTreeMap<String, usize>,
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
        let mut payers: BTreeMap<AccountId, Comparison<'_>> = BTreeMap::new();
        for order in to_pay {
            payers.entry(order.payer).or_insert_with(|| Comparison::new(run, assets)).add_new(order);
        }
        for order in all {
            payers.entry(order.payer).and_modify(|comparison| comparison.add_listed(order));
        }
        let progress = Progress::start(u64::try_from(payers.len()).unwrap_or(u64::MAX), "payers checked");
        let read = async |(payer, comparison): (AccountId, Comparison<'_>)| {
            comparison.with_ledger(client, payer).await.inspect(|_| progress.advance(1))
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
        runs.chain(self.gap.clone()).collect()
    }
}

/// Payee, asset, amount, end-to-end id and remittance.
type Content = (String, String, u64, Option<String>, Option<String>);

fn content_of(order: &Order) -> Content {
    let end_to_end_id = order.end_to_end_id.as_ref().map(ToString::to_string);
    let remittance = order.remittance.as_ref().map(ToString::to_string);
    (order.payee.to_string(), order.asset.to_string(), order.amount.get(), end_to_end_id, remittance)
}

/// Payee, asset and amount: what a spreadsheet leaves alone.
type Money = (String, String, u64);

fn money_of((payee, asset, amount, ..): &Content) -> Money {
    (payee.clone(), asset.clone(), *amount)
}

/// The comparison for one payer.
struct Comparison<'a> {
    run: &'a str,
    folded_run: String,
    assets: &'a AssetBook,
    /// The new orders by their folded id, by their content, and by whether the id may be converted and their money.
    by_id: BTreeMap<String, Vec<&'a Order>>,
    by_content: BTreeMap<Content, Vec<&'a Order>>,
    by_money: BTreeMap<(bool, Money), Vec<&'a Order>>,
    /// Those whose id is a date, by its parts and their money.
    by_date: BTreeMap<(Vec<usize>, Money), Vec<&'a Order>>,
    /// The ids of all of the payer's orders in the file.
    listed: BTreeSet<&'a str>,
    /// The first order of the file with a folded id and some money, and with some content.
    first_spelled: BTreeMap<(String, Money), &'a Order>,
    first_equal: BTreeMap<Content, &'a Order>,
    new_lines: BTreeSet<usize>,
    found: Findings,
}

impl<'a> Comparison<'a> {
    fn new(run: &'a str, assets: &'a AssetBook) -> Self {
        let (by_id, by_content, by_money, by_date, listed, first_spelled, first_equal, new_lines, found) =
            Default::default();
        Self {
            run,
            folded_run: fold(run),
            assets,
            by_id,
            by_content,
            by_money,
            by_date,
            listed,
            first_spelled,
            first_equal,
            new_lines,
            found,
        }
    }

    fn add_new(&mut self, order: &'a Order) {
        let content = content_of(order);
        self.by_id.entry(fold(order.id.as_str())).or_default().push(order);
        self.by_money.entry((may_be_converted(order.id.as_str()), money_of(&content))).or_default().push(order);
        if let Some(date) = date_parts(order.id.as_str()) {
            self.by_date.entry((date, money_of(&content))).or_default().push(order);
        }
        self.by_content.entry(content).or_default().push(order);
        self.new_lines.insert(order.line);
        if is_mangled(order.id.as_str()) {
            let text = format!("the order id {:?} looks mangled by a spreadsheet", order.id.as_str());
            self.found.stops.push((order.line, text));
        }
    }

    /// Compares an order of the file with those before it. A finding goes to the one of the two that is not paid yet.
    fn add_listed(&mut self, order: &'a Order) {
        let content = content_of(order);
        self.listed.insert(order.id.as_str());
        let spelled = *self.first_spelled.entry((fold(order.id.as_str()), money_of(&content))).or_insert(order);
        let equal = *self.first_equal.entry(content).or_insert(order);
        let pair = |first: &'a Order| {
            let mut pairs = [(order, first), (first, order)].into_iter();
            pairs.find(|(new, other)| new.line != other.line && self.new_lines.contains(&new.line))
        };
        if let Some((new, other)) = pair(spelled) {
            let (id, other_id) = (new.id.as_str(), other.id.as_str());
            let text = format!(
                "order {id:?} looks like order {other_id:?} on line {}, with the same payee and amount",
                other.line
            );
            self.found.stops.push((new.line, text));
        } else if let Some((new, other)) = pair(equal) {
            self.found.warnings.push((new.line, format!("the same payee, amount and texts as on line {}", other.line)));
        }
    }

    async fn with_ledger(mut self, client: &Client, payer: AccountId) -> Result<Findings, Failure> {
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
        // It is a row of this very file, and was compared as one.
        if paid.run == self.run && self.listed.contains(paid.id.as_str()) {
            return;
        }
        let content = (
            paid.payee.clone(),
            paid.asset.clone(),
            paid.amount.0,
            paid.end_to_end_id.clone(),
            paid.remittance.clone(),
        );
        let same_id = self.by_id.get(&fold(&paid.id)).cloned().unwrap_or_default();
        if fold(&paid.run) != self.folded_run {
            if same_id.iter().any(|order| content_of(order) == content) {
                *self.found.other_runs.entry(paid.run.clone()).or_default() += 1;
            }
            return;
        }
        // Each new order is reported once, so its entry goes: a run of equal rows would otherwise cost quadratic time.
        // Two different dates are two orders; a date beside another kind of id may be a conversion.
        let was_converted = is_mangled(&paid.id) || may_be_converted(&paid.id);
        let mut converted = self.by_money.remove(&(!was_converted, money_of(&content))).unwrap_or_default();
        let same_date = date_parts(&paid.id).and_then(|date| self.by_date.remove(&(date, money_of(&content))));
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
        for order in self.by_content.remove(&content).unwrap_or_default() {
            self.found.warnings.push((order.line, format!("the same payee, amount and texts as {earlier}")));
        }
    }
}

#[cfg(test)]
mod tests;
