//! The awards of points: those that a shop has to make, and those that a customer can expect.

use super::ledger_lines::{Content, LedgerLines};
use super::point_records::{rules_of, values_of};
use super::till_lines::TillBooks;
use super::too_many;
use crate::Service;
use crate::cases::listing::check_bank;
use crate::duplicates::order_keys::paid_order;
use crate::failure::{Failure, unreadable};
use crate::history::bookings::BookingReader;
use crate::history::terms::pair_term;
use crate::objects::shops::public_name;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{
    AWARD_RUN, CustomerPoints, CustomerPointsQuery, PointsAtShop, PointsAward, PointsQuery, ShopPoints,
};
use syndic_api_schema::shop_report::{REPORT_READS_MAX, ShopLine};
use syndic_api_schema::text::AccountText;
use syndic_node_core::process::clock;
use syndic_rules::points::{self, Rules};
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::Order;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{AccountStatus, StateKey};

/// An answer ends with the customer whose awards reach this number.
const AWARDS_MAX: usize = 100;

/// How many of a customer's newest transactions are searched for its shops.
const RECENT_TRANSACTIONS: usize = 100;
/// The most shops of a customer's answer.
const SHOPS_MAX: usize = 50;
/// The most of them whose awards are read. Each takes a search of the shop's till records.
const SHOPS_WITH_AWARDS_MAX: usize = 5;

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
        points::set_off(&mut all, clock::now().get());
        all.retain(|each| each.time.0 >= awarded_from);
        Ok(all)
    };
    service.scan(read).await
}

/// The customers with a purchase in a period that has earned points, has got none, and no longer waits.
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
        let now = clock::now().get();
        let is_open = |each: &&PointsAward| each.awarded.0 == 0 && each.earned.0 > 0 && !points::is_waiting(each, now);
        Ok(all.iter().filter(is_open).map(|each| each.customer.0).collect())
    };
    service.scan(read).await
}

/// The times of the purchases that can still be awarded; none if the shop has never had a rule.
fn award_period(service: &Service, rules: &Rules) -> Option<Range<u64>> {
    let length = super::point_records::award_time(service);
    Some(clock::now().get().saturating_sub(length).max(rules.first()?.0)..u64::MAX)
}

/// Returns a shop's rule and value for points, and the awards that are due.
pub async fn get_points(service: Arc<Service>, query: PointsQuery) -> Result<ShopPoints, Failure> {
    let shop = query.account.0;
    let read = move |service: &Service| Ok::<_, Failure>((rules_of(service, shop)?, values_of(service, shop)?));
    let (rules, mut values) = service.long_read(read).await?;
    let rules: Arc<Rules> = rules.into();
    let next = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    let mut answer = ShopPoints::default();
    answer.rule = rules.last().and_then(|(_, rule)| rule.clone());
    answer.next_record = hex::encode(points::rule_document(next(rules.len())));
    answer.next_value_record = hex::encode(points::value_document(next(values.len())));
    answer.value = values.pop().and_then(|(_, value)| value);
    let Some(period) = award_period(&service, &rules) else { return Ok(answer) };
    if let Some(customer) = query.customer {
        answer.awards = of_customer(&service, (shop, customer.0), rules, period).await?;
        answer.awards.retain(|each| is_owed(each) || query.from.is_some_and(|from| from.0 <= each.time.0));
    } else if let Some(from) = query.from {
        let ripened = points::ripened(&rules, from.0, clock::now().get());
        let start = ripened.start.max(period.start);
        for customer in waiting_customers(&service, shop, rules.clone(), start..ripened.end.max(start)).await? {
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

const fn is_owed(award: &PointsAward) -> bool {
    award.due.0 > 0 || award.pending.0 > 0
}

/// The shops of this bank at whose tills a customer has lately paid in cash or by card, with the times.
async fn visits_of(service: &Arc<Service>, customer: AccountId) -> Result<Vec<(u64, AccountId)>, Failure> {
    if check_bank(service, customer).is_err() {
        return Ok(Vec::new());
    }
    let read = move |_: &Service, store: &syndic_bank_store::Store| {
        Ok(store.read(|session| session.shops_visited(customer, SHOPS_WITH_AWARDS_MAX))?)
    };
    service.with_bank_store(read).await
}

/// The accounts that a customer has paid lately, on the ledger or in `visits`, newest first; then the shops whose points it holds.
fn shops_of(
    service: &Service,
    customer: AccountId,
    mut visits: Vec<(u64, AccountId)>,
) -> Result<Vec<AccountId>, Failure> {
    let mut reader = BookingReader::new(service);
    for place in service.indexed_store()?.history(&customer, None, RECENT_TRANSACTIONS)? {
        let Some(content) = reader.any_at(place, Content::of)?.flatten() else { continue };
        let paid = content.payments.iter().filter(|each| each.originator == Some(customer));
        visits.extend(paid.filter_map(|each| Some((content.time.get(), each.beneficiary?))));
    }
    visits.sort_by_key(|(time, _)| std::cmp::Reverse(*time));
    let mut shops: Vec<AccountId> = visits.into_iter().map(|(_, shop)| shop).collect();
    let mut held = BTreeSet::new();
    for entry in service.shared.store.snapshot()?.scan(StatePrefix::HoldingsOf(customer), None)? {
        if let (StateKey::Holding(_, asset), _) = entry? {
            held.insert(asset);
        }
    }
    shops.extend(service.catalogue.shops_of_points(service, &held)?);
    let mut seen = BTreeSet::new();
    shops.retain(|shop| seen.insert(*shop));
    Ok(shops)
}

/// Returns what a customer's shops give and take for points, and its awards there.
pub async fn get_customer_points(service: Arc<Service>, query: CustomerPointsQuery) -> Result<CustomerPoints, Failure> {
    let customer = query.account.0;
    let visits = if query.shop.is_none() { visits_of(&service, customer).await? } else { Vec::new() };
    let read = move |service: &Service| {
        let mut found = Vec::new();
        for shop in query.shop.map_or_else(|| shops_of(service, customer, visits), |shop| Ok(vec![shop.0]))? {
            let (rules, values) = (rules_of(service, shop)?, values_of(service, shop)?);
            if found.len() < SHOPS_MAX && !(rules.is_empty() && values.is_empty()) {
                let mut own = PointsAtShop::new(AccountText(shop));
                own.shop_name = public_name(service, shop)?;
                own.rule = rules.last().and_then(|(_, rule)| rule.clone());
                let is_set = |(since, _): &(u64, _)| query.at.is_none_or(|at| *since <= at.0);
                own.value = values.into_iter().rfind(is_set).and_then(|(_, value)| value);
                found.push((own, rules));
            }
        }
        Ok::<_, Failure>(found)
    };
    let (mut answer, yesterday) = (CustomerPoints::default(), clock::now().get().saturating_sub(DAY));
    for (mut own, rules) in service.long_read(read).await? {
        if let Some(period) = award_period(&service, &rules).filter(|_| answer.shops.len() < SHOPS_WITH_AWARDS_MAX) {
            own.awards = of_customer(&service, (own.shop.0, customer), rules.into(), period).await?;
            own.awards.retain(|each| is_owed(each) || yesterday <= each.time.0);
        }
        answer.shops.push(own);
    }
    Ok(answer)
}
