//! Reading from the node what events do not carry: accounts, assets, and the balances at the mirror's first start.

use super::{in_time, rows};
use crate::error::Error;
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_client::api::account::{Account, AccountsQuery};
use syndic_client::api::asset::Asset;
use syndic_client::api::event::EventWithActions;
use syndic_client::api::page::PAGE_LIMIT_MAX;
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};

/// Requests to the node at a time.
const REQUESTS_MAX: usize = 8;
const RATE_LIMIT_PAUSE: Duration = Duration::from_millis(250);

fn is_problem<T>(answer: &Result<T, ClientError>, kind: ProblemKind) -> bool {
    matches!(answer, Err(ClientError::Problem(problem)) if problem.code == kind)
}

/// Waits out the credential's rate limit: failing would only repeat the requests that used it up.
async fn patiently<T, F: Future<Output = Result<T, ClientError>>>(request: impl Fn() -> F) -> Result<T, ClientError> {
    loop {
        let answer = request().await;
        if !is_problem(&answer, ProblemKind::TryLater) {
            return answer;
        }
        tokio::time::sleep(RATE_LIMIT_PAUSE).await;
    }
}

/// Writes accounts with their present balances. The balances go first, because a row in `accounts` marks a finished copy.
async fn copy(database: &tokio_postgres::Client, node: &Client, accounts: &[Account]) -> Result<(), Error> {
    let holders: Vec<String> = accounts.iter().filter(|own| own.holdings > 0).map(|own| own.account.clone()).collect();
    let requests = stream::iter(holders).map(|holder| async move { patiently(|| node.balances(&holder)).await });
    let balances: Vec<_> = requests.buffer_unordered(REQUESTS_MAX).try_collect().await?;
    in_time(rows::write_first_balances(database, &balances)).await?;
    in_time(rows::write_accounts(database, accounts)).await.map(drop)
}

/// Copies the accounts that have bookings but no row, and are not about to get one. A node's list of accounts can lag
/// behind its chain, so the first copy may have missed them.
pub(super) async fn copy_unknown(
    database: &tokio_postgres::Client,
    node: &Client,
    events: &[EventWithActions],
    changed: &[Account],
) -> Result<(), Error> {
    let booked: BTreeSet<_> = events.iter().flat_map(|event| &event.bookings).map(|own| own.account.0).collect();
    let mut booked: BTreeSet<String> = booked.iter().map(ToString::to_string).collect();
    changed.iter().for_each(|own| _ = booked.remove(&own.account));
    if booked.is_empty() {
        return Ok(());
    }
    let select = "SELECT id FROM unnest($1::text[]) AS id WHERE NOT EXISTS (SELECT FROM accounts WHERE account = id)";
    let rows = in_time(database.query(select, &[&Vec::from_iter(booked)])).await?;
    copy(database, node, &read_accounts(node, rows.iter().filter_map(|row| row.try_get(0).ok()).collect()).await?).await
}

pub(super) async fn copy_all(database: &tokio_postgres::Client, node: &Client, sink: &str) -> Result<(), Error> {
    in_time(rows::write_assets(database, &patiently(|| node.assets()).await?.assets)).await?;
    let mut query = AccountsQuery { institution: None, after: None, limit: Some(PAGE_LIMIT_MAX), label: None };
    let mut copied = 0;
    loop {
        let page = patiently(|| node.accounts(&query)).await?;
        copy(database, node, &page.accounts).await?;
        copied += page.accounts.len();
        tracing::info!("{sink}: copied {copied} accounts with their balances");
        query.after = page.next;
        if query.after.is_none() {
            return Ok(());
        }
    }
}

/// The present state of the accounts that events may have opened or changed.
pub(super) async fn changed_accounts(node: &Client, events: &[EventWithActions]) -> Result<Vec<Account>, Error> {
    let changes = |kind: &String| kind.starts_with("account-") || kind == "gift-claim";
    let changing = events.iter().filter(|event| event.refusal.is_none() && event.kinds.iter().any(changes));
    read_accounts(node, changing.flat_map(|event| &event.accounts).map(|own| own.0.to_string()).collect()).await
}

async fn read_accounts(node: &Client, accounts: BTreeSet<String>) -> Result<Vec<Account>, Error> {
    let requests = stream::iter(accounts).map(|account| async move {
        let answer = patiently(|| node.account(&account)).await;
        // Another instruction of the transaction may name an account that does not exist.
        if is_problem(&answer, ProblemKind::NotFound) { Ok(None) } else { answer.map(Some) }
    });
    let found: Vec<Option<Account>> = requests.buffer_unordered(REQUESTS_MAX).try_collect().await?;
    Ok(found.into_iter().flatten().collect())
}

/// The assets that the events create or book and that are not among the known ones, which they join.
pub(super) async fn new_assets(
    node: &Client,
    events: &[EventWithActions],
    known: &mut BTreeSet<String>,
) -> Result<Vec<Asset>, Error> {
    let used: BTreeSet<_> = events.iter().flat_map(|event| &event.bookings).map(|booking| booking.asset.0).collect();
    let mut assets = Vec::new();
    // An event does not name the asset that it creates.
    if events.iter().any(|event| event.refusal.is_none() && event.kinds.iter().any(|kind| kind == "asset-create")) {
        assets = patiently(|| node.assets()).await?.assets;
        assets.retain(|asset| known.insert(asset.asset.clone()));
    }
    for code in used {
        if known.insert(code.to_string()) {
            assets.push(patiently(|| node.asset(code.as_str())).await?);
        }
    }
    Ok(assets)
}
