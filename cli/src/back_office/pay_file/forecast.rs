//! What the ledger would refuse, for a dry run: orders are applied in the file's order to the present balances.

use super::accounts::Accounts;
use super::orders::Order;
use crate::context::AssetBook;
use crate::terminal::failure::Failure;
use crate::terminal::progress::Progress;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::account::{AccountStatus, FreezeGrade};
use syndic_client::api::families::mandate::{LimitUsage, MANDATES, Mandate, MandatePage, MandateStatus, MandatesQuery};
use syndic_client::api::text::{AccountText, IdText};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::MandateId;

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
pub(crate) struct Forecast {
    /// The reason of each refusal, by the order's place.
    pub(crate) refused: BTreeMap<usize, String>,
    /// One sentence for each payer that lacks funds.
    pub(crate) shortfalls: Vec<String>,
}

impl Forecast {
    pub(crate) async fn of(
        client: &Client,
        assets: &AssetBook,
        accounts: &Accounts,
        orders: &[(usize, &Order)],
    ) -> Result<Self, Failure> {
        let mut holdings = read_holdings(client, accounts, orders).await?;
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
}

type Holdings = BTreeMap<(AccountId, AssetCode), Holding>;

async fn read_holdings(client: &Client, accounts: &Accounts, orders: &[(usize, &Order)]) -> Result<Holdings, Failure> {
    let (named, mut existing) = (orders.iter().flat_map(|(_, order)| [order.payer, order.payee]), BTreeSet::new());
    existing.extend(named.filter(|account| !accounts.missing.contains(account) && !accounts.hidden.contains(account)));
    let progress = Progress::start(u64::try_from(existing.len()).unwrap_or(u64::MAX), "balances read");
    let ask = async |account: AccountId| (account, client.balances(&account.to_string()).await);
    let mut answers = futures::stream::iter(existing).map(ask).buffer_unordered(QUESTIONS_AT_ONCE);
    let mut holdings = Holdings::new();
    while let Some((account, answer)) = answers.next().await {
        progress.advance(1);
        for balance in answer?.balances {
            let holding = Holding { available: balance.available.0, frozen: balance.frozen, uncovered: 0 };
            holdings.insert((account, crate::submission::acting::parse("asset", &balance.asset)?), holding);
        }
    }
    progress.finish();
    Ok(holdings)
}

async fn read_mandates(client: &Client, orders: &[(usize, &Order)]) -> Result<BTreeMap<MandateId, Mandate>, Failure> {
    let named: BTreeSet<MandateId> = orders.iter().filter_map(|(_, order)| order.mandate()).collect();
    let progress = Progress::start(named.len() as u64, "mandates read");
    let ask = async |id: MandateId| {
        let (payer, creditor) = (Some(AccountText(id.payer)), Some(AccountText(id.creditor)));
        let query = MandatesQuery { payer, creditor, reference: Some(IdText(id.reference.clone())), after: None };
        (id, client.fetch::<MandatePage>(MANDATES, &query).await)
    };
    let (mut answers, mut mandates) =
        (futures::stream::iter(named).map(ask).buffer_unordered(QUESTIONS_AT_ONCE), BTreeMap::new());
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
fn apply(order: &Order, holdings: &mut Holdings, accounts: &Accounts, assets: &AssetBook) -> Result<(), String> {
    let (&Order { asset, amount, .. }, (payer, payee)) = (order, order.parties());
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
    if accounts.hidden.contains(&payer) {
        return Ok(());
    }
    let source = holdings.entry((payer, asset)).or_default();
    let Some(left) = source.available.checked_sub(amount.get()) else {
        source.uncovered = source.uncovered.saturating_add(amount.get());
        let (has, needs) = (assets.text(source.available, asset.as_str()), assets.text(amount.get(), asset.as_str()));
        return Err(format!("insufficient funds: {payer} would have {has} available, {needs} required"));
    };
    source.available = left;
    let target = holdings.entry((payee, asset)).or_default();
    target.available = target.available.saturating_add(amount.get());
    Ok(())
}
