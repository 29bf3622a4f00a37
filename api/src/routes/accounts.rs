//! Accounts: who controls them, what they hold, what touched them.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::Json;
use axum::extract::State;
use std::ops::Bound;
use std::sync::Arc;
use syndic_api_schema::account::{
    Account, AccountPage, AccountsAnswer, AccountsQuery, AccountsRequest, Balance, Balances, FreezeGrade, HistoryEntry,
    HistoryPage,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::{AfterQuery, BeforeQuery};
use syndic_api_schema::routes;
use syndic_api_schema::transaction::{Posting, TransactionState};
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::failure::{Failure, parsed};
use syndic_service::history::block_cache::ExecutedBlock;
use syndic_service::history::content::BatchReader;
use syndic_service::history::outcome::{postings_of, state_of};
use syndic_service::objects::accounts;
use syndic_service::objects::accounts::Before;
use syndic_service::objects::accounts::read_place;
use syndic_service::objects::payouts;
use syndic_service::state::pagination;
use syndic_service::state::pagination::page_limit;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payout;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Height;
use syndic_types::receipt::Place;
use syndic_types::state::{StateKey, StateValue};

/// After about so many bytes a page of history ends: one transaction may have thousands of postings.
const PAGE_SIZE_MAX: usize = 4 * 1024 * 1024;
/// The most accounts that one page of a search by name looks at.
const SEARCHED_MAX: usize = 50_000;
/// What a posting takes in an answer, in bytes.
const POSTING_BYTES: usize = 150;

/// Lists accounts, in ascending order.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ACCOUNTS,
    tag = "accounts",
    params(AccountsQuery),
    responses((status = 200, description = "A page of accounts.", body = AccountPage), Problems)
))]
pub(crate) async fn list_accounts(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<AccountsQuery>,
) -> Result<Json<AccountPage>, Failure> {
    let institution: Option<InstitutionCode> =
        query.institution.as_deref().map(|code| parsed("institution", code)).transpose()?;
    let after: Option<AccountId> = query.after.as_deref().map(|account| parsed("after", account)).transpose()?;
    let (wanted, label) = (page_limit(query.limit), query.label.map(|label| label.to_lowercase()));
    let limit = if label.is_some() { SEARCHED_MAX } else { wanted };
    api.long_read(move |api| {
        if let (Scope::Institution(_), Some(institution)) = (&caller.scope, institution) {
            caller.scope.check(Actor::Institution(institution))?;
        }
        let (snapshot, start) = (api.shared.store.snapshot()?, after.map_or(Bound::Unbounded, Bound::Excluded));
        let skip = |from| caller.scope.skip(institution, from);
        let mut page = api.shared.reservations.accounts().accounts(&snapshot, start, limit + 1, skip)?;
        let has_more = page.len() > limit;
        page.truncate(limit);
        let (mut accounts, mut rest, mut last) = (Vec::new(), page.iter(), None);
        while accounts.len() < wanted
            && let Some(account) = rest.next()
        {
            last = Some(account);
            // The index has an account before its block is committed.
            if snapshot.get(&StateKey::Account(*account))?.is_none() {
                continue;
            }
            if let Some(part) = &label
                && !api.label_of(*account)?.is_some_and(|label| label.to_lowercase().contains(part))
            {
                continue;
            }
            accounts.push(api.account(*account)?);
        }
        let next = last.filter(|_| has_more || rest.next().is_some()).map(ToString::to_string);
        Ok(AccountPage { accounts, next })
    })
    .await
    .map(Json)
}

/// Returns an account.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ACCOUNT,
    tag = "accounts",
    params(("account" = String, Path, description = "The account, such as `YZ17-87144583`.")),
    responses((status = 200, description = "The account.", body = Account), Problems)
))]
pub(crate) async fn get_account(
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
) -> Result<Json<Account>, Failure> {
    api.account(parsed("account", &account)?).map(Json)
}

/// Tells which of many accounts are missing, frozen or closed.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::ACCOUNTS_QUERY,
    tag = "accounts",
    request_body = AccountsRequest,
    responses((status = 200, description = "The accounts that are not known to be active.", body = AccountsAnswer), Problems)
))]
pub(crate) async fn query_accounts(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<AccountsRequest>,
) -> Result<Json<AccountsAnswer>, Failure> {
    accounts::query_accounts(api.service.clone(), caller, request).await.map(Json)
}

/// Returns the balances of an account.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ACCOUNT_BALANCES,
    tag = "accounts",
    params(("account" = String, Path, description = "The account."), AfterQuery),
    responses((status = 200, description = "Up to 1000 balances, all read at the same height.", body = Balances), Problems)
))]
pub(crate) async fn get_balances(
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
    Arguments(query): Arguments<AfterQuery>,
) -> Result<Json<Balances>, Failure> {
    let account: AccountId = parsed("account", &account)?;
    let read = move |api: &Api| {
        api.account_state(account)?;
        let (snapshot, key) = (api.shared.store.snapshot()?, |asset| StateKey::Holding(account, asset));
        let (holdings, next) = pagination::by_asset(&snapshot, StatePrefix::HoldingsOf(account), key, &query)?;
        let balance = |(asset, value): (AssetCode, StateValue)| {
            let StateValue::Holding(holding) = value else { return None };
            Some(Balance {
                asset: asset.to_string(),
                decimals: api.decimals_of(asset).unwrap_or_default(),
                available: Whole(holding.available.get()),
                held: Whole(holding.held.get()),
                frozen: holding.frozen.map(FreezeGrade::from),
            })
        };
        let balances = holdings.into_iter().filter_map(balance).collect();
        Ok(Balances { account: account.to_string(), height: Whole(snapshot.head().height.get()), balances, next })
    };
    api.long_read(read).await.map(Json)
}

/// Lists the transactions that affected an account, newest first.
///
/// A page ends at a block boundary where possible, so it may have more entries than `limit`. It may have fewer if the
/// transactions have many postings. Each line of a payout is an entry of its own. Use `next` to fetch the following page.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ACCOUNT_HISTORY,
    tag = "accounts",
    params(("account" = String, Path, description = "The account."), BeforeQuery),
    responses((status = 200, description = "A page of transactions.", body = HistoryPage), Problems)
))]
pub(crate) async fn get_history(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(account): Segment,
    Arguments(query): Arguments<BeforeQuery>,
) -> Result<Json<HistoryPage>, Failure> {
    let account: AccountId = parsed("account", &account)?;
    let before = query.before.as_deref().map(read_place).transpose()?;
    let limit = page_limit(query.limit);
    api.long_read(move |api| api.history(&caller.scope, account, before, limit, PAGE_SIZE_MAX)).await.map(Json)
}

/// Where the page after one that ends at `last` begins, if it begins with `next`.
fn place_text((height, position): (Height, u32), next: Option<&(Height, u32)>) -> String {
    if next.is_some_and(|(next, _)| *next == height) { format!("{height}:{position}") } else { height.to_string() }
}

impl Api {
    pub(crate) fn history(
        &self,
        scope: &Scope,
        account: AccountId,
        before: Option<Before>,
        limit: usize,
        size_max: usize,
    ) -> Result<HistoryPage, Failure> {
        self.account_state(account)?;
        let store = self.indexed_store()?;
        // A backfill may add blocks that this page has not read, and pruning may take some.
        let missing = || store.history_start().map(|origin| origin.map(|origin| Whole(origin.height.get())));
        let missing_before = missing()?;
        let mut places = match before {
            Some((height, Some(_))) => store.history(&account, height.next(), limit)?,
            before => store.history(&account, before.map(|(height, _)| height), limit)?,
        };
        let has_more = places.len() >= limit;
        if let Some((height, Some(position))) = before {
            places.retain(|(at, found)| *at != height || *found < position);
        }
        let name = account.to_string();
        let mut batches = BatchReader::new(self);
        let mut entries = Vec::new();
        let mut last: Option<Arc<ExecutedBlock>> = None;
        let mut size = 0;
        let mut following = places.iter().skip(1);
        for (height, position) in &places {
            let entry = self.history_entries(
                scope,
                account,
                self.executed_after(&mut last, *height)?,
                *position,
                &mut batches,
            )?;
            size += entry.iter().map(size_of).sum::<usize>();
            entries.extend(entry);
            let next = following.next();
            if size >= size_max && (next.is_some() || has_more) {
                let next = Some(place_text((*height, *position), next));
                return Ok(HistoryPage { account: name, entries, next, missing_through: None });
            }
        }
        let next = if has_more { places.last().map(|(height, _)| height.to_string()) } else { None };
        let missing_through = if has_more { None } else { missing_before.max(missing()?) };
        Ok(HistoryPage { account: name, entries, next, missing_through })
    }

    /// The entry of a transaction, or one for each line of a payout that concerns the account, the last first.
    fn history_entries(
        &self,
        scope: &Scope,
        account: AccountId,
        executed: &ExecutedBlock,
        position: u32,
        batches: &mut BatchReader<'_>,
    ) -> Result<Vec<HistoryEntry>, Failure> {
        let receipt = executed.receipt(position)?;
        let id = receipt.transaction;
        let location = self.shared.store.transaction_location(&id)?;
        let own = postings_of(receipt).iter().filter(|posting| posting.place == Place::Account(account));
        let content = location.and_then(|at| batches.transaction(&id, &at)).map(|signed| &signed.content);
        let instructions = content.map(|content| &*content.instructions);
        let entry = HistoryEntry {
            height: Whole(executed.block.height.get()),
            position,
            time: Whole(executed.block.timestamp.get()),
            transaction: id.to_string(),
            state: state_of(receipt),
            postings: own.map(Posting::from).collect(),
            meaning: content
                .map(|content| scope.meaning(self.meaning_of(content), content, receipt))
                .unwrap_or_default(),
            payments: self.posted(&executed.block, receipt, instructions, |posted| posted.movements(Some(account))),
            events: scope.events(receipt),
        };
        match content.and_then(|content| payouts::own(content.instructions.first()?)) {
            Some(payout::Instruction::Chunk(chunk) | payout::Instruction::IdentifiedChunk { chunk, .. }) => {
                Ok(by_line(entry, chunk.payout.payer == account))
            }
            _ => Ok(vec![entry]),
        }
    }
}

/// Splits the entry of a payout's chunk. A payee gets its own lines; the payer also the refused ones, and the chunk itself if it
/// has an event or paid nothing.
fn by_line(chunk: HistoryEntry, is_payer: bool) -> Vec<HistoryEntry> {
    let HistoryEntry { mut postings, meaning, mut payments, mut events, .. } = chunk;
    events.retain(|_| is_payer);
    let mut entries = Vec::new();
    for (place, sentence) in meaning
        .into_iter()
        .enumerate()
        .rev()
        .filter_map(|(place, sentence)| Some((u8::try_from(place).ok()?, sentence)))
    {
        let entry = HistoryEntry {
            transaction: chunk.transaction.clone(),
            postings: postings.extract_if(.., |posting| posting.instruction == place).collect(),
            meaning: vec![sentence],
            payments: payments.extract_if(.., |payment| payment.instruction == place).collect(),
            events: events.extract_if(.., |event| event.instruction == place).collect(),
            ..chunk
        };
        let is_refused = place > 0 && !entry.events.is_empty();
        if !entry.postings.is_empty() || !entry.events.is_empty() || (place == 0 && entries.is_empty()) {
            entries.push(HistoryEntry {
                state: if is_refused { TransactionState::Refused } else { entry.state },
                ..entry
            });
        }
    }
    entries
}

/// About how many bytes an entry takes.
fn size_of(entry: &HistoryEntry) -> usize {
    let texts = entry.payments.iter().map(|payment| 400 + payment.remittance.as_ref().map_or(0, String::len));
    let words = entry.meaning.iter().map(String::len).chain(texts).sum::<usize>() + 400 * entry.events.len();
    words + entry.postings.len() * POSTING_BYTES
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_that_ends_within_a_block_is_read_on_from_there() {
        let height = Height::new;
        let check = |last: (u64, u32), next: Option<(u64, u32)>, text: &str, read: (u64, Option<u32>)| {
            let next = next.map(|(at, position)| (height(at), position));
            assert_eq!(place_text((height(last.0), last.1), next.as_ref()), text);
            assert_eq!(read_place(text).unwrap(), (height(read.0), read.1));
        };
        check((7, 3), Some((7, 2)), "7:3", (7, Some(3)));
        check((7, 3), Some((6, 9)), "7", (7, None));
        check((7, 3), None, "7", (7, None));
        for text in ["", ":", "7:", ":3", "7:x", "7:3:1", "x"] {
            assert!(read_place(text).is_err(), "{text}");
        }
    }
}
