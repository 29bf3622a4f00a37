//! The upstream's side: answers replicas' polls from storage, and admits their transactions as it would any client's.
//!
//! Nothing here touches the consensus thread. All replicas together use at most [`READS_MAX`] threads for reading and
//! one for verifying.

use super::links::Links;
use super::wire::{self, BATCHES_MAX, CERTIFICATES_MAX, News, Poll, Update};
use futures::StreamExt;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use syndic_network::InboundCall;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::mempool::forwarding::Answer;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::clock;
use syndic_node_core::process::host;
use syndic_storage::StorageError;
use syndic_types::codec::List;
use syndic_types::message::{ANSWER_BLOCKS_MAX, NodeStatus};
use syndic_types::numbers::{Height, View};
use syndic_types::transaction::{SignedTransaction, TransactionId};
use tokio::sync::{Semaphore, mpsc};
use tokio::time::Instant;

/// The most polls whose answers are read from storage at once.
const READS_MAX: usize = 2;
/// The longest that a poll is held.
const HOLD_MAX: Duration = Duration::from_secs(1);
/// How often a held poll looks for the certificate of a block that is executed but not attested.
const LOOK_FOR_CERTIFICATE: Duration = Duration::from_millis(10);
/// The most bytes of batches in one update.
const BATCH_BYTES_MAX: usize = 2 * 1024 * 1024;

/// The network bounds the open calls of each replica.
fn stream_of(mut calls: mpsc::Receiver<InboundCall>) -> impl futures::Stream<Item = InboundCall> {
    futures::stream::poll_fn(move |context| calls.poll_recv(context))
}

/// Answers polls until the network ends.
pub(super) async fn polls(links: &Links, calls: mpsc::Receiver<InboundCall>) {
    let reads = Semaphore::new(READS_MAX);
    stream_of(calls).for_each_concurrent(None, |call| answer_poll(links, &reads, call)).await;
}

async fn answer_poll(links: &Links, reads: &Semaphore, call: InboundCall) {
    let shared = &links.shared;
    let Some(poll) = Poll::decode(&call.bytes) else { return shared.network.report_undecodable(&call.from) };
    links.hear(call.from, Instant::now(), poll.after, true);
    let deadline = Instant::now() + if poll.waits { HOLD_MAX } else { Duration::ZERO };
    let (mut executed, mut seen) = (shared.executed.clone(), None);
    loop {
        let (height, attested) = (*executed.borrow_and_update(), shared.board.attested.load(Ordering::Acquire));
        let is_ahead = height > poll.after.get() || attested > poll.attested.get();
        if poll.wants_blocks && is_ahead && seen.replace((height, attested)) != Some((height, attested)) {
            let Ok(_permit) = reads.acquire().await else { return };
            let reader = shared.clone();
            let read = move || news(&reader, poll).map(|news| (!news.is_empty()).then(|| update(&reader, news)));
            match host::blocking(read).await {
                Ok(Ok(Some(bytes))) => return shared.network.reply(call.token, bytes),
                Ok(Ok(None)) => {}
                Ok(Err(error)) => return tracing::warn!("failed to answer a replica's poll: {error}"),
                Err(_) => return,
            }
        }
        if Instant::now() >= deadline {
            return shared.network.reply(call.token, update(shared, News::default()));
        }
        let until = if attested < height { deadline.min(Instant::now() + LOOK_FOR_CERTIFICATE) } else { deadline };
        if let Ok(Err(_)) = tokio::time::timeout_at(until, executed.changed()).await {
            return;
        }
    }
}

fn update(shared: &NodeContext, news: News) -> Vec<u8> {
    let (now, is_healthy) = (clock::now(), Stale::of(shared).is_none());
    let standing = Standing::of(shared, now);
    let status = NodeStatus {
        epoch: shared.epoch().terms.epoch(),
        view: shared.board.agreement().map_or(View::ZERO, |report| report.view),
        height: standing.head.height.saturating_add(standing.blocks_behind),
        clock: now,
    };
    Update { status, is_healthy, news }.encode()
}

fn news(shared: &NodeContext, poll: Poll) -> Result<News, StorageError> {
    let (blocks, finality) = shared.store.final_blocks_after(poll.after, ANSWER_BLOCKS_MAX)?;
    let mut news = News::default();
    // The replica cannot verify the next epoch's blocks before it has the certificate that ends its own.
    if blocks.first().is_some_and(|first| first.epoch == poll.epoch) {
        (news.blocks, news.finality) = (List::try_from(blocks).unwrap_or_default(), finality);
    }
    let mut bytes = 0;
    for digest in news.blocks.iter().flat_map(|block| block.batches.iter()).take(BATCHES_MAX) {
        let Some(stored) = shared.batches.get(digest)? else { break };
        bytes += stored.bytes;
        if bytes > BATCH_BYTES_MAX || news.batches.push(stored.batch.clone()).is_err() {
            break;
        }
    }
    let last = news.blocks.last().map_or(poll.after, |block| block.height);
    let newest = last.get().min(shared.board.attested.load(Ordering::Acquire));
    let known = poll.attested.get().max(newest.saturating_sub(CERTIFICATES_MAX as u64));
    for below in known..newest {
        let certificate = shared.store.attested(Height::new(below + 1))?;
        if let Some(certificate) = certificate.filter(|certificate| certificate.attestation.epoch == poll.epoch)
            && news.attested.push(certificate).is_err()
        {
            break;
        }
    }
    Ok(news)
}

/// Admits forwarded transactions until the network ends.
pub(super) async fn transactions(shared: &NodeContext, calls: mpsc::Receiver<InboundCall>) {
    let verifying = Arc::new(Semaphore::new(1));
    stream_of(calls).for_each_concurrent(None, |call| admit(shared, verifying.clone(), call)).await;
}

async fn admit(shared: &NodeContext, verifying: Arc<Semaphore>, call: InboundCall) {
    let Ok(place) = verifying.acquire_owned().await else { return };
    let bytes = call.bytes;
    let decode = move || {
        let transactions = wire::decode_transactions(&bytes)?;
        Some(transactions.iter().map(|bytes| SignedTransaction::decode(bytes)).collect::<Vec<_>>())
    };
    let Ok(decoded) = host::blocking(decode).await else { return };
    let Some(decoded) = decoded else { return shared.network.report_undecodable(&call.from) };
    let verdicts = shared.submitter.submit_all(decoded, Some(place)).await;
    shared.network.reply(call.token, wire::encode_answers(verdicts.into_iter().map(answer_of)));
}

fn answer_of(verdict: Result<TransactionId, SubmitError>) -> Answer {
    let Err(error) = verdict else { return Answer::Accepted };
    match error {
        SubmitError::DryRun { refusal, .. } => Answer::Refused(Box::new(refusal)),
        SubmitError::ReferenceReused(first) => Answer::ReferenceReused(first),
        SubmitError::Skipped(reason) => Answer::Skipped(reason),
        SubmitError::QueueFull => Answer::QueueFull,
        SubmitError::Backlog => Answer::Backlog,
        SubmitError::Inactive => Answer::Inactive,
        SubmitError::NoAuthor => Answer::NoAuthor,
        // The replica found it well formed, so the two are on different sides of a protocol upgrade.
        SubmitError::Malformed(_)
        | SubmitError::Behind { .. }
        | SubmitError::Crashed { .. }
        | SubmitError::Resting
        | SubmitError::Unreadable => Answer::Unavailable,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::TestNode;
    use syndic_types::numbers::Epoch;

    #[tokio::test]
    async fn an_update_has_what_follows_the_replicas_position_in_its_epoch() {
        let mut node = TestNode::new().await;
        for amount in 1..=3 {
            node.submit_directly(node.pay(amount, None)).await;
            node.step();
        }
        let counts = |epoch: u64, after: u64, attested: u64| {
            let (epoch, after, attested) = (Epoch::new(epoch), Height::new(after), Height::new(attested));
            let poll =
                Poll::decode(&Poll { epoch, after, attested, wants_blocks: true, waits: true }.encode()).unwrap();
            let news = Update::decode(&update(&node.shared, news(&node.shared, poll).unwrap())).unwrap().news;
            [news.blocks.len(), news.batches.len(), news.attested.len()]
        };
        assert_eq!(counts(0, 1, 0), [2, 2, 3]);
        assert_eq!(counts(0, 3, 2), [0, 0, 1]);
        assert_eq!(counts(0, 3, 3), [0; 3]);
        assert_eq!(counts(1, 1, 0), [0; 3]);
        assert_eq!(counts(u64::MAX, u64::MAX, u64::MAX), [0; 3]);
    }
}
