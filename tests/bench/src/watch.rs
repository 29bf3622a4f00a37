//! Which block was executed by which node, and when: from the events of all running nodes.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::load::Prepared;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_client::api::event::{EventKind, EventsQuery};
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::Client;
use tokio::sync::{Semaphore, mpsc};
use tokio::task::JoinHandle;

/// How long nothing may become final.
const PATIENCE: Duration = Duration::from_secs(60);
const RECONNECT_DELAY: Duration = Duration::from_millis(10);

/// A node executed a block.
struct Executed {
    height: u64,
    transactions: u64,
    time: Instant,
}

/// What is known of a block.
#[derive(Debug, Clone, Copy)]
struct Block {
    nodes: usize,
    transactions: u64,
    /// When the last of the nodes so far had executed it.
    time: Instant,
}

/// Follows the events of all nodes of a client.
#[derive(Debug)]
pub struct Watch {
    client: Arc<Client>,
    executed: mpsc::UnboundedReceiver<Executed>,
    followers: Vec<JoinHandle<()>>,
    blocks: BTreeMap<u64, Block>,
    /// Transactions that all nodes have executed.
    finished: u64,
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.followers.iter().for_each(JoinHandle::abort);
    }
}

impl Watch {
    /// Connects to all nodes; what happens from now on is seen.
    ///
    /// # Panics
    /// A node does not answer.
    pub async fn begin(client: &Arc<Client>) -> Self {
        let (sender, executed) = mpsc::unbounded_channel();
        let mut followers = Vec::new();
        for node in client.nodes() {
            let (client, node, sender) = (client.clone(), node.clone(), sender.clone());
            let (connected, is_connected) = tokio::sync::oneshot::channel();
            followers.push(tokio::spawn(async move {
                let mut events = client.events_of(&node, &EventsQuery::default());
                events.connect().await.unwrap();
                let _ = connected.send(());
                loop {
                    // A node without a quorum ends its streams. The next call resumes after the last event.
                    let Ok(event) = events.next().await else {
                        tokio::time::sleep(RECONNECT_DELAY).await;
                        continue;
                    };
                    let transactions = u64::from(event.transactions.unwrap_or_default());
                    let executed = Executed { height: event.height.0, transactions, time: Instant::now() };
                    if event.kind == EventKind::Block && sender.send(executed).is_err() {
                        return;
                    }
                }
            }));
            is_connected.await.unwrap();
        }
        Self { client: client.clone(), executed, followers, blocks: BTreeMap::new(), finished: 0 }
    }

    /// Waits until so many transactions were executed by all nodes since the beginning; makes room for as many new
    /// ones as become so. Gives when the last of them was.
    ///
    /// # Panics
    /// Nothing happens for a minute, or more happens than was asked for.
    pub async fn until(&mut self, finished: u64, room: &Semaphore) -> Instant {
        let mut last = Instant::now();
        while self.finished < finished {
            let next = tokio::time::timeout(PATIENCE, self.executed.recv()).await;
            let Executed { height, transactions, time } = next.ok().flatten().unwrap_or_else(|| {
                panic!("{} of {finished} transfers were final, then nothing happened for {PATIENCE:?}", self.finished)
            });
            let block = self.blocks.entry(height).or_insert(Block { nodes: 0, transactions, time });
            block.nodes += 1;
            block.time = block.time.max(time);
            if block.nodes == self.followers.len() {
                self.finished += transactions;
                last = block.time;
                room.add_permits(usize::try_from(transactions).unwrap());
            }
        }
        assert_eq!(self.finished, finished, "more transactions were executed than were sent");
        last
    }

    /// How long each transfer took from when it was sent until all nodes had executed it, in milliseconds, ascending.
    /// Asks for the blocks only now.
    ///
    /// # Panics
    /// One is missing, doubled, or was not applied.
    pub async fn latencies(&self, transfers: &[Prepared], sent: &[Instant]) -> Vec<f64> {
        let mut finals: BTreeMap<String, Instant> = BTreeMap::new();
        for (height, block) in self.blocks.iter().filter(|(_, block)| block.transactions > 0) {
            let mut from = None;
            loop {
                let page = self.client.block_from(&height.to_string(), from).await.unwrap();
                for transaction in page.transactions {
                    assert_eq!(transaction.state, TransactionState::Applied, "{}", transaction.id);
                    assert!(finals.insert(transaction.id.clone(), block.time).is_none(), "{} twice", transaction.id);
                }
                from = page.next;
                if from.is_none() {
                    break;
                }
            }
        }
        let latency = |(prepared, sent): (&Prepared, &Instant)| {
            let time = finals.get(&prepared.id).unwrap_or_else(|| panic!("{} is in no block", prepared.id));
            time.saturating_duration_since(*sent).as_secs_f64() * 1000.0
        };
        let mut latencies: Vec<f64> = transfers.iter().zip(sent).map(latency).collect();
        latencies.sort_by(f64::total_cmp);
        latencies
    }

    /// How many blocks with transactions were executed.
    pub fn full_blocks(&self) -> usize {
        self.blocks.values().filter(|block| block.transactions > 0).count()
    }
}
