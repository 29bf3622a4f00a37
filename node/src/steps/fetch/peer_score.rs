//! Whom to ask for what this node lacks.
//!
//! - who could not help is asked last for a while, which grows with each time, and is waited for a short time only,
//!   which grows too: so a peer that never answers costs little, and one with a slow link is heard in the end;
//! - where a vote may wait for the answer nobody is waited for alone for longer than a moment: the next one is asked too;
//! - of the requests under way at once, one peer has a share, and what peers announced has another, also of each peer's: so
//!   nobody's silence or lies hold up what a block needs.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_node_core::process::clock;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinSet;

/// Requests under way at once to one peer for what is wanted.
const WANTED_JOBS_PER_PEER_MAX: usize = 6;
/// Requests under way at once to one peer for what it announced: with those above as many as a peer answers at once.
const ANNOUNCED_JOBS_PER_PEER_MAX: usize = 2;
/// Requests under way at once for what is wanted.
const WANTED_JOBS_MAX: usize = 32;
/// Requests under way at once for what was announced.
const ANNOUNCED_JOBS_MAX: usize = 8;
/// How long a peer that failed never is waited for; doubles with each failure in a row. The network's own limit is 15 s.
const PATIENCE_FIRST: Duration = Duration::from_secs(2);
/// How long a peer is waited for alone where a vote may wait for the answer: a part of a leader's timeout.
pub(crate) const ALONE_MAX: Duration = Duration::from_millis(200);
/// How long a peer that could not help is asked last, in milliseconds; four times as long with each failure in a row.
const SHUNNED_FIRST: u64 = 5_000;
/// The longest that it is asked last, in milliseconds.
const SHUNNED_MAX: u64 = 600_000;
/// Batches asked for at once because one peer announced them; another waits for the next announcement, or a block.
const ANNOUNCED_PER_PEER_MAX: usize = 512;
/// Batches and blocks asked for at once because agreement or execution wants them.
const WANTED_AT_ONCE_MAX: usize = 4096;

/// Why something is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    /// Agreement or execution wants it.
    Wanted,
    /// This peer announced it.
    Announced(PublicKey),
}

/// What is known of the peers as helpers, and what they are asked for. Peers are members' nodes, so this is
/// bounded.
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

    /// A peer did not answer in time, or lied. What else it was asked at the same time counts once with it.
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

    /// A peer helped.
    pub(crate) fn helped(&self, peer: &PublicKey) {
        self.with(|table| table.failures.remove(peer));
    }

    /// How long to wait for a peer.
    pub(crate) fn patience(&self, peer: &PublicKey) -> Duration {
        let in_a_row = self.with(|table| table.failures.get(peer).map_or(0, |failures| failures.in_a_row));
        PATIENCE_FIRST.saturating_mul(2u32.saturating_pow(in_a_row))
    }

    /// Leave to ask a peer for a cause; waits while it, or the cause, has its share of questions. Who waits for the cause holds a
    /// place at the peer, which is none of those that another cause needs.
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

    /// Peers to be asked for the same thing, each of which is waited for alone for some time at most.
    pub(crate) fn in_turn<A>(&self, peers: Vec<PublicKey>, alone: Duration) -> InTurn<A> {
        InTurn { asked: self.clone(), left: peers.into(), alone, answers: JoinSet::new() }
    }

    /// Begins to ask for something, unless that is asked for already for this cause, or too much is.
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

    /// No longer asks for these.
    pub(crate) fn release(&self, cause: Cause, digests: &[Digest]) {
        self.with(|table| {
            let under_way = table.under_way.entry(cause).or_default();
            digests.iter().for_each(|digest| {
                under_way.remove(digest);
            });
        });
    }
}

/// Peers that are asked for the same thing, one after the other.
pub(crate) struct InTurn<A> {
    asked: Asked,
    left: VecDeque<PublicKey>,
    alone: Duration,
    answers: JoinSet<(PublicKey, Option<A>)>,
}

impl<A: Send + 'static> InTurn<A> {
    /// Whether all were asked, and nobody is waited for any more.
    pub(crate) fn is_over(&self) -> bool {
        self.left.is_empty() && self.answers.is_empty()
    }

    /// Asks the next one, if there is one left, and gives the first answer that comes from anybody. Nothing if who spoke first has
    /// none, or if it is time to ask one more: then who was asked last is late, and is asked last for a while.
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
            // The other questions that it was asked at the same time.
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

    /// A leader that shows its block to some only, and answers late who asks for it, would take the next leader's view from it.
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

    /// Liars that never answer hold all places for what was announced, and what the honest announced waits for one.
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
