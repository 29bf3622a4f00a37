//! The loop of one sink: read events after its cursor, deliver them, and after any failure begin again at the cursor.

use crate::cloud_event::Filter;
use crate::cursor::{Position, Start};
use crate::error::{Error, Remedy};
use crate::metrics::Progress;
use crate::nodes::Nodes;
use crate::scope;
use crate::sinks::{Backoff, Sink};
use std::time::Duration;
use syndic_client::api::event::{EventWithActions, EventsQuery};
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};
use syndic_client::events::Events;
use tokio::time::{Instant, timeout, timeout_at};

/// How long a batch waits for more events.
const LINGER: Duration = Duration::from_millis(50);

/// After this long without an event, the node is asked whether it is healthy.
const SILENCE: Duration = Duration::from_secs(15);

const ADVICE_ON_GAP: &str = "Nothing was skipped. Add a node with the full history to `nodes`, or accept the gap: \
    for a webhook or Kafka, run `syndic-bridge replay --after now`; for PostgreSQL, use a new `schema` with \
    `after = \"now\"`";
const ADVICE_ON_FILTER: &str =
    "Nothing was skipped. Correct `institutions` and `accounts`, or use a credential with a wider scope";

/// The events that a sink gets.
pub(crate) struct Source {
    pub(crate) nodes: Nodes,
    pub(crate) start: Start,
    pub(crate) filter: Filter,
}

enum Interruption {
    /// The node cannot send the events that the sink needs. The advice applies if no node can.
    Unavailable(Error, &'static str),
    Other(Error),
}

impl From<Error> for Interruption {
    fn from(error: Error) -> Self {
        Self::Other(error)
    }
}

/// Returns only when no node has the events that the sink needs next, or its destination is unsuitable.
pub(crate) async fn follow(mut sink: impl Sink, source: Source, progress: Progress) -> Error {
    let (mut backoff, mut unavailable, mut turn) = (Backoff::default(), 0, 0usize);
    let reason = loop {
        let mut has_delivered = false;
        let Err(interruption) = run(&mut sink, &source, turn, &progress, &mut has_delivered).await;
        sink.disconnect();
        if has_delivered {
            (backoff, unavailable) = (Backoff::default(), 0);
        }
        match interruption {
            Interruption::Unavailable(error, advice) => {
                progress.failed(&error);
                unavailable += 1;
                if unavailable == source.nodes.count() {
                    break format!("{error}. {advice}");
                }
            }
            Interruption::Other(error) if error.remedy() == Remedy::StandBy => continue,
            Interruption::Other(error) => {
                progress.failed(&error);
                if error.remedy() == Remedy::Stop {
                    break error.to_string();
                }
                unavailable = 0;
            }
        }
        turn = turn.wrapping_add(1);
        backoff.wait().await;
    };
    let stopped = Error::new(format!("the sink {} has stopped: {reason}", progress.name));
    tracing::error!("{stopped}");
    stopped
}

async fn run<S: Sink>(
    sink: &mut S,
    source: &Source,
    turn: usize,
    progress: &Progress,
    has_delivered: &mut bool,
) -> Result<std::convert::Infallible, Interruption> {
    let client = source.nodes.client(turn)?;
    let mut position = match sink.resume(progress).await? {
        Some(position) => position,
        None => {
            let position = Position::at(&source.start, &client).await?;
            // A start that the node cannot serve is not stored, so that correcting `after` is enough.
            open(&client, &position).await?;
            sink.begin(&position, &client, progress).await?;
            position
        }
    };
    progress.resumed(position.height());
    let mut events = open(&client, &position).await?;
    check_filter(&client, &source.filter, &progress.name).await?;
    loop {
        let batch = next_batch(&client, &mut events, S::BATCH_MAX).await?;
        position.cursor = batch.last().map_or(position.cursor, |event| event.cursor.clone());
        sink.deliver(&batch, &position, &client, progress).await?;
        progress.reached(position.height());
        *has_delivered = true;
    }
}

/// A filter that matches nothing would move the cursor past every event.
async fn check_filter(client: &Client, filter: &Filter, sink: &str) -> Result<(), Interruption> {
    let unmatched = scope::unmatched(filter, client).await.map_err(Error::from)?;
    let reasons = unmatched.reasons.join("; ");
    if unmatched.is_all && client.coverage().is_stale {
        return Err(
            Error::new(format!("the node {} is not current, and cannot check the filter", client.node())).into()
        );
    }
    if unmatched.is_all {
        let error = Error::new(format!("the filter can match no event: {reasons}"));
        return Err(Interruption::Unavailable(error, ADVICE_ON_FILTER));
    }
    if !reasons.is_empty() {
        tracing::warn!("{sink}: a part of the filter can match no event: {reasons}");
    }
    Ok(())
}

async fn open<'a>(client: &'a Client, position: &Position) -> Result<Events<'a>, Interruption> {
    let (after, chain) = (Some(position.cursor.clone()), Some(position.chain.clone()));
    let mut events =
        client.events(&EventsQuery { after, chain, details: Some(true), transactions: None, account: None });
    match events.connect().await {
        Ok(()) => Ok(events),
        Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => {
            let (node, cursor) = (client.node(), &position.cursor);
            let message = format!("the node {node} cannot resume after the cursor {cursor}: {}", problem.detail);
            Err(Interruption::Unavailable(Error::new(message), ADVICE_ON_GAP))
        }
        Err(error) => Err(Error::from(error).into()),
    }
}

/// At least one event, and those that follow at once, up to about `size_max` events and bookings.
async fn next_batch(client: &Client, events: &mut Events<'_>, size_max: usize) -> Result<Vec<EventWithActions>, Error> {
    let first = loop {
        if let Ok(event) = timeout(SILENCE, events.next_with_actions()).await {
            break event?;
        }
        // Up to release 0.3.0, a node that is cut off keeps the stream open.
        if let Some(problem) = client.staleness().await? {
            return Err(Error::new(format!("the node {} is not following the chain: {problem}", client.node())));
        }
    };
    let (deadline, mut size, mut batch) = (Instant::now() + LINGER, 1 + first.bookings.len(), vec![first]);
    while size < size_max
        && let Ok(event) = timeout_at(deadline, events.next_with_actions()).await
    {
        let event = event?;
        size += 1 + event.bookings.len();
        batch.push(event);
    }
    Ok(batch)
}
