//! A shop's rule for points, and the awards that its tills have to make.

use super::ledger_lines::LedgerLines;
use super::till_lines::TillBooks;
use super::too_many;
use crate::Service;
use crate::duplicates::order_keys::paid_order;
use crate::failure::{Failure, unreadable};
use crate::history::terms::pair_term;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{AWARD_RUN, EarningRule, PointsAward, PointsQuery, ShopPoints};
use syndic_api_schema::shop_report::{REPORT_READS_MAX, ShopLine};
use syndic_api_schema::text::AssetText;
use syndic_node_core::process::clock;
use syndic_rules::points::{self, POINTS_PERIOD, Rules};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetKind;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::{Actor, DocumentHash, Order};
use syndic_types::numbers::Timestamp;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

/// The most rules that a shop can set.
const RULES_MAX: u32 = 1_000;
/// An answer ends with the customer whose awards reach this number.
const AWARDS_MAX: usize = 100;

/// A shop's rules, oldest first. A record that names no points and no currency ends the earning.
fn rules_of(service: &Service, shop: AccountId) -> Result<Vec<(u64, Option<EarningRule>)>, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let is = |asset: &AssetText, kind: AssetKind| -> Result<bool, Failure> {
        Ok(matches!(snapshot.get(&StateKey::Asset(asset.0))?, Some(StateValue::Asset(state)) if state.kind == kind))
    };
    let mut rules = Vec::new();
    for number in 0..RULES_MAX {
        let key = StateKey::Record(Actor::Account(shop), DocumentHash::Blake3(points::rule_document(number)));
        let Some(StateValue::Record(record)) = snapshot.get(&key)? else { break };
        let rule = match points::read_rule(record.topic.as_str()) {
            Some(rule) if is(&rule.asset, AssetKind::Points)? && is(&rule.currency, AssetKind::Currency)? => Some(rule),
            _ => None,
        };
        rules.push((record.recorded.get(), rule));
    }
    Ok(rules)
}

/// Whether an account is a customer's on this ledger, and open. Other payers stand for the customers of a bank.
fn can_earn(service: &Service, shop: AccountId, customer: AccountId, now: Timestamp) -> Result<bool, Failure> {
    let is_banks = service.shared.store.with_state(|state| syndic_ledger::was_banks_own(state, customer, now));
    let is_proxy = service.gateways.is_some() && customer.institution != shop.institution;
    let is_open = service.find_account(customer)?.is_some_and(|state| state.status != AccountStatus::Closed);
    Ok(customer != shop && is_open && !is_proxy && !is_banks.map_err(unreadable)?)
}

/// The purchases in some lines. An award that the lines lack is found by its order key.
fn purchases(
    service: &Service,
    shop: AccountId,
    rules: &Rules,
    lines: &[ShopLine],
) -> Result<Vec<PointsAward>, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let mut all = points::purchases(rules, lines);
    for purchase in all.iter_mut().filter(|each| each.awarded.0 == 0) {
        let order =
            Order { run: AWARD_RUN.parse().unwrap_or_default(), id: purchase.order.parse().unwrap_or_default() };
        if let Some(used) = paid_order(&snapshot, shop, OrderKind::Payment, &order)? {
            purchase.awarded = used.paid.map_or(purchase.earned, |paid| Whole(paid.details.amount.get()));
        }
    }
    Ok(all)
}

/// One customer's purchases in a period, with what is set off and what is due. The earlier ones are read too, because a
/// complete set-off leaves no trace but the refund that caused it.
async fn of_customer(
    service: &Arc<Service>,
    (shop, customer): (AccountId, AccountId),
    rules: Arc<Rules>,
    period: Range<u64>,
) -> Result<Vec<PointsAward>, Failure> {
    let awarded_from = period.start;
    let period = rules.first().map_or(period.start, |(since, _)| *since)..period.end;
    let mut tills = TillBooks::read(service, shop, period.clone(), Some(customer)).await?;
    let read = move |service: &Service| {
        if !can_earn(service, shop, customer, clock::now())? {
            return Ok(Vec::new());
        }
        let ledger = LedgerLines::new(service, shop)?;
        let heights = ledger.heights(&period)?;
        let places = service.indexed(&heights)?.find(pair_term(shop, customer), heights, false, REPORT_READS_MAX)?;
        if places.len() >= REPORT_READS_MAX {
            return Err(too_many("transactions with one customer"));
        }
        let mut lines = ledger.at(&places)?;
        lines.extend(tills.take_lines().filter(|line| period.contains(&line.time.0)));
        lines.extend(ledger.cards_paid_out(&lines)?);
        let mut all = purchases(service, shop, &rules, &lines)?;
        all.retain(|each| each.customer.0 == customer);
        points::set_off(&mut all);
        all.retain(|each| each.time.0 >= awarded_from);
        Ok(all)
    };
    service.scan(read).await
}

/// The customers with a purchase in a period that has earned points and got none.
async fn waiting_customers(
    service: &Arc<Service>,
    shop: AccountId,
    rules: Arc<Rules>,
    period: Range<u64>,
) -> Result<BTreeSet<AccountId>, Failure> {
    let mut tills = TillBooks::read(service, shop, period.clone(), None).await?;
    let read = move |service: &Service| {
        let mut lines = LedgerLines::new(service, shop)?.of_period(&period)?;
        lines.extend(tills.take_lines().filter(|line| period.contains(&line.time.0)));
        let all = purchases(service, shop, &rules, &lines)?;
        Ok(all.iter().filter(|each| each.awarded.0 == 0 && each.earned.0 > 0).map(|each| each.customer.0).collect())
    };
    service.scan(read).await
}

/// Returns a shop's rule for points, and the awards that are due.
pub async fn get_points(service: Arc<Service>, query: PointsQuery) -> Result<ShopPoints, Failure> {
    let shop = query.account.0;
    let rules: Arc<Rules> = service.long_read(move |service| rules_of(service, shop)).await?.into();
    let mut answer = ShopPoints::default();
    answer.rule = rules.last().and_then(|(_, rule)| rule.clone());
    answer.next_record = hex::encode(points::rule_document(u32::try_from(rules.len()).unwrap_or(RULES_MAX)));
    let Some((first, _)) = rules.first() else { return Ok(answer) };
    let now = clock::now().get();
    // An order key must outlast its purchase here, or the purchase could be awarded again.
    let length = POINTS_PERIOD.min(service.shared.epoch().terms.parameters.order_retention);
    let period = now.saturating_sub(length).max(*first)..u64::MAX;
    if let Some(customer) = query.customer {
        answer.awards = of_customer(&service, (shop, customer.0), rules, period).await?;
        answer.awards.retain(|each| each.due.0 > 0 || query.from.is_some_and(|from| from.0 <= each.time.0));
    } else if let Some(from) = query.from {
        for customer in waiting_customers(&service, shop, rules.clone(), from.0.max(period.start)..period.end).await? {
            if answer.awards.len() >= AWARDS_MAX {
                answer.has_more = true;
                break;
            }
            let own = of_customer(&service, (shop, customer), rules.clone(), period.clone()).await?;
            answer.awards.extend(own.into_iter().filter(|each| each.due.0 > 0));
        }
        answer.awards.sort_by_key(|each| each.time.0);
    }
    Ok(answer)
}
