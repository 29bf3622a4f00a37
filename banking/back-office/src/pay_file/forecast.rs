//! What the ledger would refuse. A dry run applies the orders in the file's order to the present balances; a real run only
//! compares each payer's total with its funds.

use super::accounts::Accounts;
use super::orders::Order;
use crate::assets::AssetBook;
use crate::failure::Failure;
use crate::feedback::Progress;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::account::{AccountStatus, Balance, FreezeGrade};
use syndic_client::api::families::mandate::{LimitUsage, MANDATES, Mandate, MandatePage, MandateStatus, MandatesQuery};
use syndic_client::api::outstanding::OutstandingQuery;
use syndic_client::api::payment_check::PayerQuery;
use syndic_client::api::text::{AccountText, AssetText, IdText};
use syndic_client::client::Client;
use syndic_client::tasks::keys::is_unavailable;
use syndic_client::time_text::utc;
use syndic_rules::outstanding::demand;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::MandateId;
use syndic_types::instruction::Actor;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;

/// How many accounts are asked for at once.
const QUESTIONS_AT_ONCE: usize = 32;

#[derive(Debug, Default, Clone, Copy)]
struct Holding {
    available: u64,
    frozen: Option<FreezeGrade>,
    /// The sum of the orders that it cannot cover.
    uncovered: u64,
}

/// What a real run would meet.
#[derive(Debug, Default)]
pub struct Forecast {
    /// The reason of each refusal, by the order's place.
    pub refused: BTreeMap<usize, String>,
    /// One sentence for each payer that lacks funds.
    pub shortfalls: Vec<String>,
}

impl Forecast {
    pub async fn of(
        client: &Client,
        assets: &AssetBook,
        accounts: &Accounts,
        orders: &[(usize, &Order)],
    ) -> Result<Self, Failure> {
        let mut named = BTreeSet::new();
        named.extend(orders.iter().flat_map(|(_, order)| [(order.payer, order.asset), (order.payee, order.asset)]));
        let mut holdings = read_holdings(client, accounts, named.into_iter()).await?;
        let mut forecast = Self::default();
        let mut mandates = read_mandates(client, orders).await?;
        for (place, order) in orders {
            let mandate = order.mandate().map(|id| mandates.get_mut(&id));
            let allowed = mandate.as_ref().map_or(Ok(()), |mandate| check_mandate(order, mandate.as_deref(), assets));
            let applied = allowed.and_then(|()| apply(order, &mut holdings, accounts, assets));
            for usage in
                mandate.flatten().filter(|_| applied.is_ok()).into_iter().flat_map(|mandate| &mut mandate.usage)
            {
                (usage.used.0, usage.collections) =
                    (usage.used.0.saturating_add(order.amount.get()), usage.collections + 1);
            }
            if let Err(reason) = applied {
                forecast.refused.insert(*place, reason);
            }
        }
        for ((payer, asset), holding) in holdings.iter().filter(|(_, holding)| holding.uncovered > holding.available) {
            let missing = assets.text(holding.uncovered - holding.available, asset.as_str());
            forecast.shortfalls.push(format!("{payer} needs {missing} more to pay all of its orders"));
        }
        Ok(forecast)
    }

    /// For the orders of a run that are stored for later, each with its due time. Funds can still arrive, so a shortfall refuses
    /// none. It counts the payer's other payments that are due by then.
    pub async fn of_stored(
        client: &Client,
        assets: &AssetBook,
        accounts: &Accounts,
        orders: &[(usize, &Order, Timestamp)],
        replaced: &[PaymentId],
        run: &str,
    ) -> Result<Self, Failure> {
        let named: BTreeSet<_> =
            orders.iter().flat_map(|(_, order, _)| [(order.payer, order.asset), (order.payee, order.asset)]).collect();
        let holdings = read_holdings(client, accounts, named.into_iter()).await?;
        let mut forecast = Self::default();
        let mut totals: BTreeMap<(AccountId, AssetCode), BTreeMap<Timestamp, u64>> = BTreeMap::new();
        let mut mandates =
            read_mandates(client, &Vec::from_iter(orders.iter().map(|(place, order, _)| (*place, *order)))).await?;
        // The debits may fall into later periods.
        mandates.values_mut().for_each(|mandate| mandate.usage.clear());
        for (place, order, due) in orders {
            let allowed = order.mandate().map_or(Ok(()), |id| check_mandate(order, mandates.get(&id), assets));
            if let Err(reason) = allowed.and_then(|()| check_parties(order, &holdings, accounts)) {
                forecast.refused.insert(*place, reason);
            } else if order.debit.is_none() && !accounts.hidden.contains(&order.payer) {
                let sum = totals.entry((order.payer, order.asset)).or_default().entry(*due).or_default();
                *sum = sum.saturating_add(order.amount.get());
            }
        }
        let own: BTreeSet<(AccountId, &str)> =
            orders.iter().map(|(_, order, _)| (order.payer, order.id.as_str())).collect();
        for ((payer, asset), dates) in totals {
            let mut others =
                client.outstanding_payments(&OutstandingQuery::of(Actor::Account(payer))).await?.unwrap_or_default();
            // An earlier command may have stored these very orders.
            others.retain(|each| {
                let is_own = each.run.as_deref() == Some(run)
                    && each.order.as_deref().is_some_and(|id| own.contains(&(payer, id)));
                (each.payer.0, each.asset.0) == (payer, asset)
                    && !is_own
                    && each.id.as_ref().is_none_or(|id| !replaced.contains(&id.0))
            });
            let available = holdings.get(&(payer, asset)).map_or(0, |holding| holding.available);
            let mut required = 0_u64;
            for (due, amount) in dates {
                required = required.saturating_add(amount);
                let earlier = others.iter().filter_map(demand).filter(|(time, _)| *time <= due.get());
                let total = earlier.fold(required, |sum, (_, amount)| sum.saturating_add(amount));
                if total > available {
                    let [has, needs] = [available, total].map(|units| assets.text(units, asset.as_str()));
                    forecast.shortfalls.push(format!(
                        "insufficient funds: {payer} has {has} available, and all of its payments due by {} require {needs}",
                        utc(due)
                    ));
                    break;
                }
            }
        }
        Ok(forecast)
    }
}

/// One sentence for each payer whose funds, or whose restricted key's daily limit, do not cover its orders. Direct debits
/// count only against the limit.
pub async fn lacking_funds(
    client: &Client,
    assets: &AssetBook,
    accounts: &Accounts,
    orders: &[(usize, &Order)],
) -> Result<Vec<String>, Failure> {
    // What each payer pays, and what it receives from the other rows.
    let mut totals: BTreeMap<(AccountId, AssetCode), (u64, u64)> = BTreeMap::new();
    let collects = orders.iter().any(|(_, order)| order.debit.is_some());
    for (_, order) in orders {
        let (paid, _) = totals.entry((order.payer, order.asset)).or_default();
        *paid = paid.saturating_add(order.amount.get());
    }
    for (_, order) in orders {
        if let Some((_, received)) = totals.get_mut(&(order.payee, order.asset)) {
            *received = received.saturating_add(order.amount.get());
        }
    }
    let holdings = read_holdings(client, accounts, totals.keys().copied()).await?;
    let mut lacking = Vec::new();
    for ((payer, asset), (paid, received)) in totals {
        let text = |units: u64| assets.text(units, asset.as_str());
        let available = holdings.get(&(payer, asset)).map_or(0, |holding| holding.available);
        let required = paid.saturating_sub(received);
        if required > available && !collects {
            let has = text(available);
            let needs = text(required);
            lacking.push(format!("insufficient funds: {payer} has {has} available, and its orders require {needs}"));
        }
        if let Some(key) = accounts.delegated.get(&payer) {
            let [limit, spent] = [&key.terms.daily_limits, &key.spent_today]
                .map(|list| list.iter().find(|each| each.asset.0 == asset).map_or(0, |each| each.amount.0));
            if paid > limit.saturating_sub(spent) {
                let left = text(limit.saturating_sub(spent));
                let needs = text(paid);
                let verb = if collects { "collect" } else { "pay" };
                lacking.push(format!(
                    "the restricted key of {payer} may {verb} {left} more today, and its orders require {needs}"
                ));
            }
        }
    }
    Ok(lacking)
}

/// Divides orders into stages, so that none needs money that arrives in its own stage. Returns `None` if every payer
/// that is also a payee can pay without the money from these orders.
pub async fn funding_stages<'a, 'b>(
    client: &Client,
    accounts: &Accounts,
    orders: &'a [(usize, &'b Order)],
) -> Result<Option<Vec<&'a [(usize, &'b Order)]>>, Failure> {
    let received: BTreeSet<_> = orders.iter().map(|(_, order)| (order.payee, order.asset)).collect();
    let both: BTreeSet<_> =
        orders.iter().map(|(_, order)| (order.payer, order.asset)).filter(|key| received.contains(key)).collect();
    let holdings = read_holdings(client, accounts, both.iter().copied()).await?;
    let mut funds: BTreeMap<_, u64> =
        both.into_iter().map(|key| (key, holdings.get(&key).map_or(0, |holding| holding.available))).collect();
    let mut arriving = BTreeMap::<_, u64>::new();
    let mut stages = Vec::new();
    let mut first = 0;
    let mut is_funded = true;
    for (index, (_, order)) in orders.iter().enumerate().filter(|(_, (_, order))| order.debit.is_none()) {
        let payer = (order.payer, order.asset);
        let amount = order.amount.get();
        if let Some(missing) = funds.get(&payer).filter(|has| **has < amount).map(|has| amount - has) {
            is_funded = false;
            if arriving.get(&payer).is_none_or(|sum| *sum < missing) {
                continue;
            }
            stages.extend(orders.get(first..index));
            first = index;
            for (key, sum) in std::mem::take(&mut arriving) {
                funds.entry(key).and_modify(|has| *has = has.saturating_add(sum));
            }
        }
        funds.entry(payer).and_modify(|has| *has = has.saturating_sub(amount));
        let sum = arriving.entry((order.payee, order.asset)).or_default();
        *sum = sum.saturating_add(amount);
    }
    stages.extend(orders.get(first..));
    Ok((!is_funded).then_some(stages))
}

type Holdings = BTreeMap<(AccountId, AssetCode), Holding>;

async fn read_holdings(
    client: &Client,
    accounts: &Accounts,
    wanted: impl Iterator<Item = (AccountId, AssetCode)>,
) -> Result<Holdings, Failure> {
    let mut queries: Vec<PayerQuery> = Vec::new();
    for (account, asset) in
        wanted.filter(|(account, _)| !accounts.missing.contains(account) && !accounts.hidden.contains(account))
    {
        match queries.last_mut().filter(|last| last.account.0 == account) {
            Some(last) => last.assets.push(AssetText(asset)),
            None => queries.push(PayerQuery { account: AccountText(account), assets: vec![AssetText(asset)] }),
        }
    }
    let balances: Vec<Vec<Balance>> = match client.payers(&queries).await {
        Err(error) if is_unavailable(&error) => read_each(client, &queries).await?,
        states => states?.into_iter().map(|state| state.balances).collect(),
    };
    let mut holdings = Holdings::new();
    for (query, balances) in queries.iter().zip(balances) {
        for balance in balances {
            let holding = Holding { available: balance.available.0, frozen: balance.frozen, uncovered: 0 };
            holdings.insert((query.account.0, crate::failure::parse("asset", &balance.asset)?), holding);
        }
    }
    Ok(holdings)
}

/// The balances of each account by itself, for a node of an older release.
async fn read_each(client: &Client, queries: &[PayerQuery]) -> Result<Vec<Vec<Balance>>, Failure> {
    let progress = Progress::start(queries.len() as u64, "balances read");
    let ask = async |account: AccountId| client.balances(&account.to_string()).await;
    let accounts = queries.iter().map(|query| query.account.0);
    let mut answers = futures::stream::iter(accounts).map(ask).buffered(QUESTIONS_AT_ONCE);
    let mut all = Vec::new();
    while let Some(answer) = answers.next().await {
        progress.advance(1);
        all.push(answer?.balances);
    }
    progress.finish();
    Ok(all)
}

async fn read_mandates(client: &Client, orders: &[(usize, &Order)]) -> Result<BTreeMap<MandateId, Mandate>, Failure> {
    let named: BTreeSet<MandateId> = orders.iter().filter_map(|(_, order)| order.mandate()).collect();
    let progress = Progress::start(named.len() as u64, "mandates read");
    let ask = async |id: MandateId| {
        let payer = Some(AccountText(id.payer));
        let creditor = Some(AccountText(id.creditor));
        let query = MandatesQuery { payer, creditor, reference: Some(IdText(id.reference.clone())), after: None };
        (id, client.fetch::<MandatePage>(MANDATES, &query).await)
    };
    let mut answers = futures::stream::iter(named).map(ask).buffer_unordered(QUESTIONS_AT_ONCE);
    let mut mandates = BTreeMap::new();
    while let Some((id, answer)) = answers.next().await {
        progress.advance(1);
        mandates.extend(answer?.mandates.pop().map(|mandate| (id, mandate)));
    }
    progress.finish();
    Ok(mandates)
}

/// Checks a direct debit against the status and the limits of its mandate.
fn check_mandate(order: &Order, mandate: Option<&Mandate>, assets: &AssetBook) -> Result<(), String> {
    let mandate = mandate.ok_or("no mandate has this payer, creditor and reference")?;
    if mandate.status != MandateStatus::Active {
        return Err(format!("the mandate is {:?}", mandate.status).to_lowercase());
    }
    if order.amount.get() > mandate.each.0 {
        return Err(format!(
            "the mandate allows at most {} per collection",
            assets.text(mandate.each.0, order.asset.as_str())
        ));
    }
    let is_over = |usage: &&LimitUsage| {
        usage.limit.count.is_some_and(|most| usage.collections >= most)
            || usage.limit.amount.is_some_and(|most| usage.used.0.saturating_add(order.amount.get()) > most.0)
    };
    mandate
        .usage
        .iter()
        .find(is_over)
        .map_or(Ok(()), |usage| Err(format!("the collection exceeds the mandate's limit per {}", usage.limit.period.0)))
}

/// Follows the ledger's rule for a transfer: a payer must not be frozen at all, a payee not in both directions.
fn check_parties(order: &Order, holdings: &Holdings, accounts: &Accounts) -> Result<(), String> {
    let asset = order.asset;
    let (payer, payee) = order.parties();
    for (role, account) in [("payer", payer), ("payee", payee)] {
        let blocks =
            |grade: Option<FreezeGrade>| grade.is_some_and(|grade| account == payer || grade == FreezeGrade::HoldAll);
        match accounts.restricted.get(&account) {
            Some((AccountStatus::Closed, _)) => return Err(format!("the {role} {account} is closed")),
            Some((_, grade)) if blocks(*grade) => return Err(format!("the {role} {account} is frozen")),
            _ if blocks(holdings.get(&(account, asset)).and_then(|holding| holding.frozen)) => {
                return Err(format!("the issuer has frozen the {asset} balance of the {role} {account}"));
            }
            _ => {}
        }
    }
    Ok(())
}

fn apply(order: &Order, holdings: &mut Holdings, accounts: &Accounts, assets: &AssetBook) -> Result<(), String> {
    check_parties(order, holdings, accounts)?;
    let &Order { asset, amount, .. } = order;
    let (payer, payee) = order.parties();
    if accounts.hidden.contains(&payer) {
        return Ok(());
    }
    let source = holdings.entry((payer, asset)).or_default();
    let Some(left) = source.available.checked_sub(amount.get()) else {
        source.uncovered = source.uncovered.saturating_add(amount.get());
        let has = assets.text(source.available, asset.as_str());
        let needs = assets.text(amount.get(), asset.as_str());
        return Err(format!("insufficient funds: {payer} would have {has} available, {needs} required"));
    };
    source.available = left;
    let target = holdings.entry((payee, asset)).or_default();
    target.available = target.available.saturating_add(amount.get());
    Ok(())
}
