//! Reading from the node what events do not carry: accounts, assets, and the balances at the mirror's first start.

use super::{in_time, rows};
use crate::error::Error;
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_client::api::account::{Account, AccountsQuery};
use syndic_client::api::asset::Asset;
use syndic_client::api::event::Event;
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

pub(super) async fn copy_all(database: &tokio_postgres::Client, node: &Client, sink: &str) -> Result<(), Error> {
    in_time(rows::write_assets(database, &patiently(|| node.assets()).await?.assets)).await?;
    let mut query = AccountsQuery { institution: None, after: None, limit: Some(PAGE_LIMIT_MAX), label: None };
    let mut copied = 0;
    loop {
        let page = patiently(|| node.accounts(&query)).await?;
        let holders = page.accounts.iter().filter(|account| account.holdings > 0);
        let holders: Vec<String> = holders.map(|holder| holder.account.clone()).collect();
        let requests = stream::iter(holders).map(|holder| async move { patiently(|| node.balances(&holder)).await });
        let balances: Vec<_> = requests.buffer_unordered(REQUESTS_MAX).try_collect().await?;
        in_time(rows::write_accounts(database, &page.accounts)).await?;
        in_time(rows::write_first_balances(database, &balances)).await?;
        copied += page.accounts.len();
        tracing::info!("{sink}: copied {copied} accounts with their balances");
        query.after = page.next;
        if query.after.is_none() {
            return Ok(());
        }
    }
}

/// The present state of the accounts that events may have opened or changed.
pub(super) async fn changed_accounts(node: &Client, events: &[Event]) -> Result<Vec<Account>, Error> {
    let changes = |kind: &String| kind.starts_with("account-") || kind == "gift-claim";
    let changing = events.iter().filter(|event| event.refusal.is_none() && event.kinds.iter().any(changes));
    let accounts: BTreeSet<String> = changing.flat_map(|event| &event.accounts).map(|own| own.0.to_string()).collect();
    let requests = stream::iter(accounts).map(|account| async move {
        let answer = patiently(|| node.account(&account)).await;
        // Another instruction of the transaction may name an account that does not exist.
        if is_problem(&answer, ProblemKind::NotFound) { Ok(None) } else { answer.map(Some) }
    });
    let found: Vec<Option<Account>> = requests.buffer_unordered(REQUESTS_MAX).try_collect().await?;
    Ok(found.into_iter().flatten().collect())
}

/// The assets of the events' bookings that are not among the known ones, which they join.
pub(super) async fn new_assets(
    node: &Client,
    events: &[Event],
    known: &mut BTreeSet<String>,
) -> Result<Vec<Asset>, Error> {
    let used: BTreeSet<_> = events.iter().flat_map(|event| &event.bookings).map(|booking| booking.asset.0).collect();
    let mut assets = Vec::new();
    for code in used {
        if known.insert(code.to_string()) {
            assets.push(patiently(|| node.asset(code.as_str())).await?);
        }
    }
    Ok(assets)
}
