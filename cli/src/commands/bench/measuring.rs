//! Watching blocks become final on every node, and what that sums to.

use super::{Bench, Report, Sendings};
use hdrhistogram::Histogram;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_back_office::failure::Failure;
use syndic_back_office::feedback::Progress;
use syndic_client::api::block::BlockDetail;
use syndic_client::api::event::EventKind;
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::{Client, ClientError};
use syndic_client::events::Events;

/// How long a block may take after the last transfer was sent before the measurement looks whether all is done.
const LOOK: Duration = Duration::from_millis(200);

/// When each height was executed by all nodes, and what its block did.
#[derive(Debug, Default)]
pub(super) struct Seen {
    /// By height: when how many nodes had executed it, and when the last of them had.
    nodes: BTreeMap<u64, (usize, Instant)>,
    /// By transfer: the height and the outcome.
    transfers: BTreeMap<String, (u64, TransactionState)>,
}

impl Bench {
    /// Follows all nodes until every transfer that was taken is final on all of them, or the time is over.
    pub(super) async fn watch(
        &self,
        client: &Client,
        watches: Vec<Events<'_>>,
        sendings: &Mutex<Sendings>,
        progress: &Progress,
    ) -> Result<Seen, Failure> {
        let (sender, mut blocks) = tokio::sync::mpsc::channel(1024);
        let is_over = tokio::sync::watch::channel(false);
        let nodes = watches.len();
        let following = watches
            .into_iter()
            .enumerate()
            .map(|(node, events)| follow(node, events, sender.clone(), is_over.1.clone()));
        let following = futures::future::join_all(following);
        drop(sender);
        let collecting = async {
            let mut seen = Seen::default();
            let mut last_outcome = Instant::now();
            loop {
                match tokio::time::timeout(LOOK, blocks.recv()).await {
                    Ok(Some((node, height, count, time))) => {
                        let entry = seen.nodes.entry(height).or_insert((0, time));
                        *entry = (entry.0.saturating_add(1), entry.1.max(time));
                        if node == 0 && count > 0 {
                            // Other senders' transactions must not prolong the wait for a transfer that was lost.
                            let known = seen.transfers.len();
                            seen.read_block(client, height, sendings, progress).await?;
                            if seen.transfers.len() > known {
                                last_outcome = Instant::now();
                            }
                        }
                    }
                    Ok(None) => break,
                    Err(_) => {}
                }
                let is_late = last_outcome.elapsed() > Duration::from_secs(self.timeout);
                if is_late || seen.is_complete(sendings, nodes) {
                    break;
                }
            }
            let _ = is_over.0.send(true);
            // The followers end; what they still say is no longer needed.
            blocks.close();
            Ok(seen)
        };
        let (_, seen) = futures::future::join(following, collecting).await;
        seen
    }

    pub(super) async fn report(
        &self,
        client: &Client,
        started: Instant,
        all: &[(String, Vec<u8>)],
        sendings: &Sendings,
        seen: &Seen,
    ) -> Result<Report, Failure> {
        let mut latencies: Histogram<u64> = Histogram::new_with_bounds(1, LATENCY_MAX_MILLISECONDS, 3)
            .map_err(|error| Failure::usage(format!("cannot create the latency histogram: {error}")))?;
        let (mut applied, mut refused, mut expired, mut unknown) = (0u64, 0u64, 0u64, 0u64);
        let mut last = started;
        for (id, sent) in &sendings.sent {
            match seen.transfers.get(id) {
                Some((height, TransactionState::Applied)) => {
                    applied = applied.saturating_add(1);
                    let time = seen.nodes.get(height).map_or(*sent, |(_, time)| *time);
                    last = last.max(time);
                    let latency = u64::try_from(time.saturating_duration_since(*sent).as_millis()).unwrap_or(u64::MAX);
                    latencies.saturating_record(latency);
                }
                Some(_) => refused = refused.saturating_add(1),
                None => match ask(client, id).await {
                    TransactionState::Applied => applied = applied.saturating_add(1),
                    TransactionState::Refused => refused = refused.saturating_add(1),
                    TransactionState::Expired => expired = expired.saturating_add(1),
                    TransactionState::Unknown => unknown = unknown.saturating_add(1),
                },
            }
        }
        let milliseconds = u64::try_from(last.saturating_duration_since(started).as_millis()).unwrap_or(u64::MAX);
        // A request leaves when its first transfer is due, so a short run would otherwise exceed the offered rate.
        let offered = self.rate.map(|rate| latencies.len().saturating_mul(1000).div_ceil(rate.max(1).into()));
        let milliseconds = milliseconds.max(offered.unwrap_or_default());
        let accepted = u64::try_from(sendings.sent.len()).unwrap_or(u64::MAX);
        Ok(Report {
            nodes: client.nodes().len(),
            transfers: u64::try_from(all.len()).unwrap_or(u64::MAX),
            keys: self.keys,
            accepted,
            applied,
            refused,
            expired,
            unknown,
            rejected: sendings.rejected,
            is_balanced: accepted == applied.saturating_add(refused).saturating_add(expired),
            transfers_per_second: latencies.len().saturating_mul(1000).checked_div(milliseconds).unwrap_or_default(),
            milliseconds,
            latency_p50_milliseconds: latencies.value_at_quantile(0.5),
            latency_p99_milliseconds: latencies.value_at_quantile(0.99),
            latency_max_milliseconds: latencies.max(),
        })
    }
}

async fn ask(client: &Client, id: &str) -> TransactionState {
    let Ok(id) = id.parse() else { return TransactionState::Unknown };
    client.transaction(id, None, Duration::ZERO).await.map_or(TransactionState::Unknown, |status| status.state)
}

/// Longer ones count as an hour.
const LATENCY_MAX_MILLISECONDS: u64 = 3_600_000;

type BlockSeen = (usize, u64, u32, Instant);

/// Says which heights a node has executed, and when.
async fn follow(
    node: usize,
    mut events: Events<'_>,
    sender: tokio::sync::mpsc::Sender<BlockSeen>,
    mut is_over: tokio::sync::watch::Receiver<bool>,
) {
    loop {
        let event = tokio::select! {
            event = events.next() => event,
            _ = is_over.changed() => return,
        };
        match event {
            Ok(event) if event.kind == EventKind::Block => {
                let block = (node, event.height.0, event.transactions.unwrap_or_default(), Instant::now());
                if sender.send(block).await.is_err() {
                    return;
                }
            }
            Ok(_) => {}
            Err(_) => tokio::time::sleep(LOOK).await,
        }
    }
}

impl Seen {
    /// Reads which of our transfers a block holds.
    async fn read_block(
        &mut self,
        client: &Client,
        height: u64,
        sendings: &Mutex<Sendings>,
        progress: &Progress,
    ) -> Result<(), ClientError> {
        let mut from = None;
        loop {
            let BlockDetail { transactions, next, .. } = client.block_from(&height.to_string(), from).await?;
            let Ok(sendings) = sendings.lock() else { return Ok(()) };
            let ours = transactions.into_iter().filter(|transaction| sendings.sent.contains_key(&transaction.id));
            let mut count = 0u64;
            for transaction in ours {
                self.transfers.insert(transaction.id, (height, transaction.state));
                count = count.saturating_add(1);
            }
            progress.advance(count);
            match next {
                Some(next) => from = Some(next),
                None => return Ok(()),
            }
        }
    }

    /// Whether everything was sent, and every block with a transfer of ours was executed by all nodes.
    fn is_complete(&self, sendings: &Mutex<Sendings>, nodes: usize) -> bool {
        let Ok(sendings) = sendings.lock() else { return true };
        sendings.is_all_sent
            && self.transfers.len() >= sendings.sent.len()
            && self
                .transfers
                .values()
                .all(|(height, _)| self.nodes.get(height).is_some_and(|(count, _)| *count >= nodes))
    }
}

/// The report for people.
pub(super) fn text(report: &Report) -> String {
    format!(
        "{} transfers/s finalized on {} nodes ({} in {} ms)\nlatency p50 {} ms, p99 {} ms, max {} ms\n{} accepted = \
         {} final + {} refused + {} expired{}; {} not accepted",
        report.transfers_per_second,
        report.nodes,
        report.applied,
        report.milliseconds,
        report.latency_p50_milliseconds,
        report.latency_p99_milliseconds,
        report.latency_max_milliseconds,
        report.accepted,
        report.applied,
        report.refused,
        report.expired,
        if report.unknown > 0 { format!(" + {} UNKNOWN", report.unknown) } else { String::new() },
        report.rejected
    )
}
