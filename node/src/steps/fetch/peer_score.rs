//! Peer selection, timeouts and concurrency limits for the fetcher.
//!
//! - A peer that fails is asked last for a period that grows with each failure. Its timeout starts short and also
//!   grows, so that a silent peer costs little and a peer on a slow link eventually succeeds.
//! - Requests that a vote may depend on are hedged: after a short wait, the next peer is asked as well.
//! - Concurrent requests are limited per peer and in total, with separate limits for announced batches. A silent or
//!   lying peer therefore cannot delay the data that a block needs.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_node_core::process::clock;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinSet;

/// The most concurrent requests to one peer for data that consensus or execution needs.
const WANTED_JOBS_PER_PEER_MAX: usize = 6;
/// The most concurrent requests to one peer for batches that it announced. The two per-peer limits add up to the number
/// of requests that a peer serves at once.
const ANNOUNCED_JOBS_PER_PEER_MAX: usize = 2;
/// The most concurrent requests, over all peers, for data that consensus or execution needs.
const WANTED_JOBS_MAX: usize = 32;
/// The most concurrent requests, over all peers, for announced batches.
const ANNOUNCED_JOBS_MAX: usize = 8;
/// The timeout for a peer without failures. It doubles with each consecutive failure; the network's own limit is 15 s.
const PATIENCE_FIRST: Duration = Duration::from_secs(2);
/// The hedging delay for a request that a vote may depend on: a fraction of the leader timeout.
pub(crate) const ALONE_MAX: Duration = Duration::from_millis(200);
/// How long a peer is asked last after one failure, in milliseconds. It quadruples with each consecutive failure.
const SHUNNED_FIRST: u64 = 5_000;
/// The cap on that period, in milliseconds.
const SHUNNED_MAX: u64 = 600_000;
/// The most batches being fetched because one peer announced them. Others wait for the next announcement or a block.
const ANNOUNCED_PER_PEER_MAX: usize = 512;
/// The most batches and blocks being fetched because consensus or execution needs them.
const WANTED_AT_ONCE_MAX: usize = 4096;

/// The reason for a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    /// Consensus or execution needs the data.
    Wanted,
    /// This peer announced the batch.
    Announced(PublicKey),
}

/// Each peer's failure history, and the requests in progress. Only members' nodes are peers, which bounds the tables.
#[derive(Clone)]
pub(crate) struct Asked {
    table: Arc<Mutex<Table>>,
    wanted: Arc<Semaphore>,
    announced: Arc<Semaphore>,
}

impl Default for Asked {
    fn default() -> Self {
        Self {
            table: Arc::default(),
            wanted: Arc::new(Semaphore::new(WANTED_JOBS_MAX)),
            announced: Arc::new(Semaphore::new(ANNOUNCED_JOBS_MAX)),
        }
    }
}

#[derive(Default)]
struct Table {
    failures: BTreeMap<PublicKey, Failures>,
    jobs: BTreeMap<(Cause, PublicKey), Arc<Semaphore>>,
    under_way: BTreeMap<Cause, BTreeSet<Digest>>,
}

#[derive(Debug, Clone, Copy)]
struct Failures {
    in_a_row: u32,
    shunned_until: Timestamp,
}

impl Asked {
    fn with<T>(&self, act: impl FnOnce(&mut Table) -> T) -> T {
        act(&mut self.table.lock().unwrap_or_else(std::sync::PoisonError::into_inner))
    }

    /// Whether a peer is to be asked last.
    pub(crate) fn is_shunned(&self, peer: &PublicKey, now: Timestamp) -> bool {
        self.with(|table| table.failures.get(peer).is_some_and(|failures| failures.shunned_until > now))
    }

    /// Records that a peer timed out or sent an invalid response. Failures while it is already asked last are ignored,
    /// so that concurrent requests count as one failure.
    pub(crate) fn failed(&self, peer: PublicKey, now: Timestamp) {
        self.with(|table| {
            let before = table.failures.get(&peer);
            if before.is_some_and(|failures| failures.shunned_until > now) {
                return;
            }
            let in_a_row = before.map_or(0, |failures| failures.in_a_row);
            let shunned = SHUNNED_FIRST.saturating_mul(4u64.saturating_pow(in_a_row)).min(SHUNNED_MAX);
            let shunned_until = now.saturating_add(shunned);
            table.failures.insert(peer, Failures { in_a_row: in_a_row.saturating_add(1), shunned_until });
        });
    }

    /// Clears a peer's failure history after a useful response.
    pub(crate) fn helped(&self, peer: &PublicKey) {
        self.with(|table| table.failures.remove(peer));
    }

    /// The timeout for a request to `peer`.
    pub(crate) fn patience(&self, peer: &PublicKey) -> Duration {
        let in_a_row = self.with(|table| table.failures.get(peer).map_or(0, |failures| failures.in_a_row));
        PATIENCE_FIRST.saturating_mul(2u32.saturating_pow(in_a_row))
    }

    /// Waits for the two permits that a request needs: the peer's and the global one. Both are specific to `cause`, so
    /// holding the first while waiting for the second never blocks a request with another cause.
    pub(crate) async fn job(&self, cause: Cause, peer: PublicKey) -> Option<[OwnedSemaphorePermit; 2]> {
        let (of_cause, places) = match cause {
            Cause::Wanted => (&self.wanted, WANTED_JOBS_PER_PEER_MAX),
            Cause::Announced(_) => (&self.announced, ANNOUNCED_JOBS_PER_PEER_MAX),
        };
        let of_peer = self.with(|table| {
            let new = || Arc::new(Semaphore::new(places));
            Arc::clone(table.jobs.entry((cause, peer)).or_insert_with(new))
        });
        let of_peer = of_peer.acquire_owned().await.ok()?;
        Some([of_peer, Arc::clone(of_cause).acquire_owned().await.ok()?])
    }

    /// Starts a hedged request to `peers`, which waits up to `alone` for each before also asking the next.
    pub(crate) fn in_turn<A>(&self, peers: Vec<PublicKey>, alone: Duration) -> InTurn<A> {
        InTurn { asked: self.clone(), left: peers.into(), alone, answers: JoinSet::new() }
    }

    /// Marks `digest` as being fetched for `cause`. Returns false if it already is, or if the cause is at its limit.
    pub(crate) fn claim(&self, cause: Cause, digest: &Digest) -> bool {
        let limit = match cause {
            Cause::Wanted => WANTED_AT_ONCE_MAX,
            Cause::Announced(_) => ANNOUNCED_PER_PEER_MAX,
        };
        self.with(|table| {
            let under_way = table.under_way.entry(cause).or_default();
            under_way.len() < limit && under_way.insert(*digest)
        })
    }

    /// Releases the claims on these digests.
    pub(crate) fn release(&self, cause: Cause, digests: &[Digest]) {
        self.with(|table| {
            let under_way = table.under_way.entry(cause).or_default();
            digests.iter().for_each(|digest| {
                under_way.remove(digest);
            });
        });
    }
}

/// A hedged request: peers are asked for the same data in turn, and earlier requests stay open.
pub(crate) struct InTurn<A> {
    asked: Asked,
    left: VecDeque<PublicKey>,
    alone: Duration,
    answers: JoinSet<(PublicKey, Option<A>)>,
}

impl<A: Send + 'static> InTurn<A> {
    /// Whether every peer has been asked and no request is still open.
    pub(crate) fn is_over(&self) -> bool {
        self.left.is_empty() && self.answers.is_empty()
    }

    /// Asks the next peer, if any is left, and returns the first response from any open request. Returns `None` if that
    /// request failed, or if the hedging delay passed, which counts as a failure of the peer just asked.
    pub(crate) async fn answer<F>(&mut self, ask: impl FnOnce(PublicKey) -> F) -> Option<(PublicKey, A)>
    where
        F: Future<Output = Option<A>> + Send + 'static,
    {
        let next = self.left.pop_front();
        if let Some(peer) = next {
            let answer = ask(peer);
            self.answers.spawn(async move { (peer, answer.await) });
        }
        let patience = if self.left.is_empty() { Duration::MAX } else { self.alone };
        let Ok(answered) = tokio::time::timeout(patience, self.answers.join_next()).await else {
            self.asked.failed(next?, clock::now());
            return None;
        };
        let (peer, answer) = answered?.ok()?;
        Some((peer, answer?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::FutureExt;
    use syndic_types::genesis::Parameters;
    use syndic_types::signature::SecretKey;

    fn peer(mark: u8) -> PublicKey {
        SecretKey::from_seed(&[mark; 32]).public()
    }

    fn digest(mark: usize) -> Digest {
        syndic_types::hash::hash(syndic_types::hash::Context::Batch, &mark.to_be_bytes())
    }

    #[test]
    fn a_peer_that_never_helps_is_asked_last_for_longer_and_longer_and_waited_for_longer() {
        let asked = Asked::default();
        let mut now = Timestamp::new(1_000_000);
        assert!(!asked.is_shunned(&peer(1), now) && asked.patience(&peer(1)) == PATIENCE_FIRST);
        for (row, seconds) in [5u64, 20, 80, 320, 600, 600].into_iter().enumerate() {
            asked.failed(peer(1), now);
            // Concurrent requests to the same peer fail too.
            (0..7).for_each(|_| asked.failed(peer(1), now));
            assert!(asked.is_shunned(&peer(1), now.saturating_add(seconds * 1000 - 1)));
            now = now.saturating_add(seconds * 1000);
            assert!(!asked.is_shunned(&peer(1), now));
            assert_eq!(asked.patience(&peer(1)), PATIENCE_FIRST * 2u32.pow(row as u32 + 1));
        }
        asked.helped(&peer(1));
        assert!(!asked.is_shunned(&peer(1), now) && asked.patience(&peer(1)) == PATIENCE_FIRST);
    }

    #[tokio::test]
    async fn what_one_peer_announces_or_does_not_answer_takes_nothing_from_what_is_wanted() {
        let asked = Asked::default();
        let liar = Cause::Announced(peer(1));
        let claimed = (0..10_000).filter(|mark| asked.claim(liar, &digest(*mark))).count();
        assert_eq!(claimed, ANNOUNCED_PER_PEER_MAX);
        assert!(asked.claim(Cause::Announced(peer(2)), &digest(0)) && asked.claim(Cause::Wanted, &digest(0)));
        assert!(!asked.claim(Cause::Wanted, &digest(0)));
        asked.release(Cause::Wanted, &[digest(0)]);
        assert!(asked.claim(Cause::Wanted, &digest(0)) && !asked.claim(liar, &digest(0)));
        let mut jobs = Vec::new();
        while let Some(Some(job)) = asked.job(liar, peer(1)).now_or_never() {
            jobs.push(job);
        }
        assert_eq!(jobs.len(), ANNOUNCED_JOBS_PER_PEER_MAX);
        assert!(asked.job(Cause::Wanted, peer(2)).now_or_never().is_some());
    }

    /// Without hedging, a leader that sends its block to only some validators and answers requests slowly could make
    /// the next leader miss its slot.
    #[tokio::test]
    async fn somebody_else_answers_within_a_leaders_timeout_where_the_first_does_not() {
        let asked = Asked::default();
        let mut peers = asked.in_turn(vec![peer(1), peer(2), peer(3)], ALONE_MAX);
        let ask = |key: PublicKey| async move {
            if key == peer(1) {
                std::future::pending::<()>().await;
            }
            Some(())
        };
        let helped = async {
            loop {
                if let Some((key, ())) = peers.answer(ask).await {
                    return key;
                }
            }
        };
        let leader_timeout = Duration::from_millis(Parameters::DEFAULT.leader_timeout);
        assert_eq!(tokio::time::timeout(leader_timeout, helped).await, Ok(peer(2)));
        assert!(asked.is_shunned(&peer(1), clock::now()) && !asked.is_shunned(&peer(2), clock::now()));
    }

    /// Silent peers hold all global permits for announced batches, and an honest peer's announcements wait for one.
    #[tokio::test]
    async fn announcements_that_wait_take_no_place_from_what_is_wanted_of_the_same_peer() {
        let asked = Asked::default();
        let mut jobs = Vec::new();
        for liar in (10..).map(peer) {
            while let Some(Some(job)) = asked.job(Cause::Announced(liar), liar).now_or_never() {
                jobs.push(job);
            }
            if jobs.len() == ANNOUNCED_JOBS_MAX {
                break;
            }
        }
        let honest = peer(2);
        let announced = (0..ANNOUNCED_JOBS_MAX).map(|_| Box::pin(asked.job(Cause::Announced(honest), honest)));
        let mut waiting: Vec<_> = announced.collect();
        assert!(waiting.iter_mut().all(|job| job.as_mut().now_or_never().is_none()));
        assert!(asked.job(Cause::Wanted, honest).now_or_never().is_some());
    }
}
