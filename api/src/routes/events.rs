//! Server-sent events, read from the chain: a stream can begin at any height and then follows execution.
//!
//! - the id of an event is its cursor `height:position`; a keep-alive is a comment and has none;
//! - events are made a few blocks at a time and only as fast as they are taken, so a slow reader holds little memory.

use super::blocks::{applied, count};
use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::IntoResponse;
use axum::response::sse::{self, KeepAlive, Sse};
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::event::{CHAIN_HEADER, CURSOR_HEADER, Event, EventKind, EventWithActions, EventsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_api_schema::text::AccountText;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::process::clock;
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::failure::{Failure, parsed};
use syndic_service::history::actions;
use syndic_service::history::outcome::state_of;
use syndic_service::limits::recovery::PATIENCE;
use syndic_types::account::AccountId;
use syndic_types::block::Block;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Height;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::transaction::Transaction;
use tokio::sync::{OwnedSemaphorePermit, watch};
use tokio::time::Instant;

/// How often a stream without events shows that it lives; clients give up after a minute.
const KEEP_ALIVE: Duration = Duration::from_secs(15);
/// How often a stream checks that the node is current.
const CHECK_EVERY: Duration = Duration::from_secs(1);
/// How long a cursor from the future is waited for: it may come from a node that is a moment ahead.
const CURSOR_PATIENCE: Duration = Duration::from_secs(5);
/// A position after every event of a block.
const END_OF_BLOCK: u32 = u32::MAX - 1;
/// A turn takes no further block after so long. It is longer than the pause between turns, so streams that are behind lose no time.
const TURN: Duration = Duration::from_millis(2);

/// Streams blocks and transactions as server-sent events.
///
/// The stream starts after the cursor in `Last-Event-ID` or `after`, and continues until either side closes it. Each
/// message's `data` is an event in JSON. Without a cursor, the stream starts with the next block, and its first message
/// is an `id` without data. That id, which is also in the `Syndic-Cursor` header, is the cursor to reconnect with until
/// the first event arrives. The node returns 404 if the cursor is before its first block or after its latest block, or
/// if `chain` does not match. A node that is still catching up to the cursor returns 503. A node that has not been
/// current for 5 seconds ends the stream.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::EVENTS,
    tag = "events",
    params(
        EventsQuery,
        ("Last-Event-ID" = inline(Option<String>), Header, description = "The cursor of the last event that was received.", nullable = false),
    ),
    responses((status = 200, description = "A stream of events.", body = Event, content_type = "text/event-stream"), Problems)
))]
pub(crate) async fn stream_events(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<EventsQuery>,
    headers: HeaderMap,
) -> Result<impl IntoResponse, Failure> {
    let last = headers.get("last-event-id").and_then(|value| value.to_str().ok());
    let (chain, has_cursor) = (api.shared.chain.to_string(), last.is_some() || query.after.is_some());
    let (cursor, feed) = Feed::open(api, caller, &query, last).await?;
    let events = futures::stream::unfold(feed, |mut feed| async move {
        let event = feed.next().await?;
        Some((Ok(message(&event)), feed))
    });
    let first = futures::stream::iter((!has_cursor).then(|| Ok::<_, Infallible>(sse::Event::default().id(&cursor))));
    // nginx holds a response back until its buffer is full, unless it is told not to.
    let headers = [("x-accel-buffering", "no".to_owned()), (CHAIN_HEADER, chain), (CURSOR_HEADER, cursor)];
    Ok((headers, Sse::new(first.chain(events)).keep_alive(KeepAlive::new().interval(KEEP_ALIVE).text(""))))
}

fn message(whole: &EventWithActions) -> sse::Event {
    let name = match whole.event.kind {
        EventKind::Block => "block",
        EventKind::Transaction => "transaction",
    };
    let data = serde_json::to_string(whole).unwrap_or_default();
    sse::Event::default().event(name).id(&whole.event.cursor).data(data)
}

/// Reads a cursor, `height:position`; gives the place after it.
pub(crate) fn read_cursor(text: &str) -> Result<(u64, u32), Failure> {
    let next = text.split_once(':').and_then(|(height, position)| {
        let (height, position): (Whole, Whole) = (height.parse().ok()?, position.parse().ok()?);
        Some((height.0, u32::try_from(position.0).ok()?.checked_add(1)?))
    });
    next.ok_or_else(|| {
        Failure::malformed("invalid cursor: expected height:position, such as 1207:0").with_field("after")
    })
}

/// What a stream's client wants.
#[derive(Clone)]
struct Wants {
    scope: Scope,
    transactions: bool,
    details: bool,
    account: Option<AccountId>,
}

/// One stream.
pub(crate) struct Feed {
    api: Arc<Api>,
    wants: Wants,
    /// The height whose events come next, and the first position of it that is wanted.
    next: (u64, u32),
    ready: VecDeque<EventWithActions>,
    executed: watch::Receiver<u64>,
    stopping: watch::Receiver<bool>,
    /// When the stream last found the node current, or else when it began.
    current_at: Instant,
    _permit: OwnedSemaphorePermit,
}

impl Feed {
    /// Opens a stream after `last`, or else where the query says. Also returns the cursor after which it begins.
    pub(crate) async fn open(
        api: Arc<Api>,
        caller: Caller,
        query: &EventsQuery,
        last: Option<&str>,
    ) -> Result<(String, Self), Failure> {
        let chain = api.shared.chain.to_string();
        if query.chain.as_ref().is_some_and(|named| *named != chain) {
            let detail = format!("this node serves another chain, {chain}");
            return Err(Failure::not_found(detail)
                .with_field("chain")
                .with_hint("a cursor is valid only on its own chain"));
        }
        let given = last.or(query.after.as_deref());
        let next = match given {
            Some(cursor) => api.reached(read_cursor(cursor)?).await?,
            None => (api.shared.store.head().height.get().saturating_add(1), 0),
        };
        let cursor = match next {
            (height, 0) => format!("{}:{END_OF_BLOCK}", height.saturating_sub(1)),
            (height, position) => format!("{height}:{}", position - 1),
        };
        let account: Option<AccountId> =
            query.account.as_deref().map(|account| parsed("account", account)).transpose()?;
        account.map_or(Ok(()), |account| caller.scope.check(Actor::Account(account)))?;
        // A stream that ends can't say why, and its client would come back for ever.
        if account.is_some() {
            api.indexed_store()?;
        }
        if api.shared.store.history_start()?.is_some_and(|origin| next.0 <= origin.height.get()) {
            api.long_read(move |api| api.executed_block(Height::new(next.0))).await?;
        }
        let permit = Arc::clone(&api.event_streams)
            .try_acquire_owned()
            .map_err(|_| Failure::new(ProblemKind::TryLater, "too many event streams are open"))?;
        let details = query.details.unwrap_or_default();
        let feed = Self {
            next,
            wants: Wants {
                details,
                transactions: details || account.is_some() || query.transactions.unwrap_or_default(),
                account,
                scope: caller.scope,
            },
            ready: VecDeque::new(),
            executed: api.shared.executed.clone(),
            stopping: api.shared.stopping.clone(),
            api,
            current_at: Instant::now(),
            _permit: permit,
        };
        Ok((cursor, feed))
    }

    /// The next event; none when the node stops, stays stale or can't read on. The client comes back with its cursor.
    pub(crate) async fn next(&mut self) -> Option<EventWithActions> {
        loop {
            if self.stays_stale() || *self.stopping.borrow() {
                return None;
            }
            if let Some(event) = self.ready.pop_front() {
                return Some(event);
            }
            let (height, first) = self.next;
            if height > *self.executed.borrow_and_update() {
                tokio::select! {
                    changed = self.executed.changed() => changed.ok()?,
                    () = tokio::time::sleep(CHECK_EVERY) => {}
                    _ = self.stopping.wait_for(|stops| *stops) => return None,
                }
                continue;
            }
            let (api, wants) = (Arc::clone(&self.api), self.wants.clone());
            let read = self.api.streams.read(move || api.events_of_turn((height, first), &wants)).await;
            let read = read.inspect_err(|failure| tracing::warn!("closing an event stream: {}", failure.0.detail));
            let (events, last) = read.ok()?;
            (self.ready, self.next) = (events, (last.checked_add(1)?, 0));
        }
    }

    fn stays_stale(&mut self) -> bool {
        if self.current_at.elapsed() >= CHECK_EVERY && Stale::of(&self.api.shared).is_none() {
            self.current_at = Instant::now();
        }
        self.current_at.elapsed() >= PATIENCE
    }
}

impl Api {
    /// The place where a stream begins, if its cursor's block is executed here or soon will be.
    async fn reached(&self, (height, position): (u64, u32)) -> Result<(u64, u32), Failure> {
        let mut executed = self.shared.executed.clone();
        let _ = tokio::time::timeout(CURSOR_PATIENCE, executed.wait_for(|newest| *newest >= height)).await;
        let standing = Standing::of(&self.shared, clock::now());
        let newest = standing.head.height.get();
        if height <= newest {
            return Ok(if position > END_OF_BLOCK { (height.saturating_add(1), 0) } else { (height, position) });
        }
        let detail = format!("the cursor is in block {height}, but this node's latest block is {newest}");
        Err(if standing.is_synced() && Stale::of(&self.shared).is_none() {
            Failure::not_found(detail).with_field("after").with_hint("check that the cursor is from this chain")
        } else {
            Failure::new(ProblemKind::NotReady, detail)
                .with_hint("this node is behind or disconnected: retry, or use another node")
        })
    }

    /// The events from a height and position on, as far as one turn goes, and the last height that they are of.
    fn events_of_turn(
        &self,
        (height, first): (u64, u32),
        wants: &Wants,
    ) -> Result<(VecDeque<EventWithActions>, u64), Failure> {
        let (begun, newest) = (Instant::now(), *self.shared.executed.borrow());
        let (mut events, mut last) = (self.events_of(Height::new(height), first, wants)?, height);
        for next in (height..=newest).skip(1).take_while(|_| begun.elapsed() < TURN) {
            // The next turn begins with a block that can't be read, and reports it.
            let Ok(more) = self.events_of(Height::new(next), 0, wants) else { break };
            events.extend(more);
            last = next;
        }
        Ok((events, last))
    }

    /// The events of a block from a position on, in order.
    fn events_of(&self, height: Height, first: u32, wants: &Wants) -> Result<VecDeque<EventWithActions>, Failure> {
        // A stream of blocks needs no receipts if the executor has counted them.
        if let Some((executed, applied)) = self.shared.board.counts(height).filter(|_| !wants.transactions)
            && let Some(block) = self.shared.store.block(height)?
        {
            return Ok(self.block_event(&block, first, count(executed), count(applied)).into_iter().collect());
        }
        let executed = self.executed_block(height)?;
        let (block, receipts) = (&executed.block, &executed.receipts);
        let mut events = VecDeque::new();
        if wants.transactions {
            let positions = match wants.account {
                Some(account) => Some(BTreeSet::from_iter(self.shared.store.positions(account, height)?)),
                None => None,
            };
            let is_wanted = |position: u32| {
                position >= first && positions.as_ref().is_none_or(|positions| positions.contains(&position))
            };
            let wanted: Vec<(u32, &Receipt)> =
                (0u32..).zip(receipts).filter(|(position, _)| is_wanted(*position)).collect();
            let contents = if wanted.is_empty() { BTreeMap::new() } else { self.contents_of(block, &wanted) };
            for (position, receipt) in wanted {
                let (content, scope) = (contents.get(&receipt.transaction), &wants.scope);
                // Whoever asks for details stores them, so an incomplete event must not pass the cursor.
                if wants.details && content.is_none() {
                    return Err(Failure::failed(format!("this node cannot read the transactions of block {height}")));
                }
                if wants.account.is_none() && !scope.is_concerned_by(receipt, content) {
                    continue;
                }
                let event = Event {
                    transaction: Some(receipt.transaction.to_string()),
                    state: Some(state_of(receipt)),
                    events: scope.events(receipt),
                    ..event(EventKind::Transaction, block, position)
                };
                let event = if wants.details {
                    self.with_details(event, (block, receipt, content), wants)
                } else {
                    let meaning = content.map(|content| scope.meaning(self.meaning_of(content), content, receipt));
                    let instructions = content.map(|content| &*content.instructions);
                    let movements = self.posted(block, receipt, instructions, |posted| posted.movements(wants.account));
                    let payments = scope.payments(movements);
                    Event { meaning: meaning.unwrap_or_default(), payments, ..event }
                };
                let followed = wants.account.filter(|_| wants.details).zip(content);
                let actions = followed
                    .map(|(account, content)| self.looking_up(|state| actions::of(account, content, receipt, state)));
                let instructions = content.map(|content| &*content.instructions);
                let unsealed =
                    self.posted(block, receipt, instructions, |posted| posted.unsealed(scope, wants.account));
                events.push_back(EventWithActions { event, actions, unsealed });
            }
        }
        events.extend(self.block_event(block, first, count(receipts.len()), applied(receipts)));
        Ok(events)
    }

    /// The last event of a block, unless it is before the position `first`.
    fn block_event(&self, block: &Block, first: u32, executed: u32, applied: u32) -> Option<EventWithActions> {
        let last = (executed >= first).then(|| Event {
            block: Some(block.digest().to_string()),
            leader: self.leader_of(block),
            transactions: Some(executed),
            applied: Some(applied),
            ..event(EventKind::Block, block, executed)
        });
        last.map(|event| EventWithActions { event, actions: None, unsealed: Vec::new() })
    }

    fn with_details(
        &self,
        event: Event,
        (block, receipt, content): (&Block, &Receipt, Option<&Transaction>),
        wants: &Wants,
    ) -> Event {
        let is_wanted = |account| wants.scope.has(account) && wants.account.is_none_or(|wanted| wanted == account);
        let instructions = content.map(|content| &*content.instructions);
        let accounts = wants.scope.accounts(content, receipt).into_iter().filter(|account| is_wanted(*account));
        let bookings = self.posted(block, receipt, instructions, |posted| posted.bookings(is_wanted));
        Event {
            kinds: content.map(|content| wants.scope.kinds(content, receipt)).unwrap_or_default(),
            accounts: accounts.map(AccountText).collect(),
            bookings: bookings.into_iter().map(|(booking, _)| booking).collect(),
            refusal: match &receipt.outcome {
                Outcome::Applied { .. } => None,
                Outcome::Refused(refusal) => Some(refusal.reason.code().to_owned()),
            },
            ..event
        }
    }
}

fn event(kind: EventKind, block: &Block, position: u32) -> Event {
    Event {
        cursor: format!("{}:{position}", block.height),
        kind,
        height: Whole(block.height.get()),
        time: Whole(block.timestamp.get()),
        block: None,
        leader: None,
        transactions: None,
        applied: None,
        transaction: None,
        state: None,
        meaning: Vec::new(),
        payments: Vec::new(),
        events: Vec::new(),
        kinds: Vec::new(),
        accounts: Vec::new(),
        bookings: Vec::new(),
        refusal: None,
    }
}
