//! What became of a transaction, and waiting for it.
//!
//! - `applied` and `refused` rest on a receipt; `expired` on this node's having executed a block at or past
//!   `valid_until`, and every one in the hour before it, without a receipt; all else is `unknown`;
//! - a wait registers first and looks second, so nothing is missed;
//! - to know whether there is a receipt is one look-up; the receipts themselves are read last, a block at a time, where
//!   that keeps nobody waiting, and no answer has more postings than [`POSTINGS_MAX`].

use crate::Service as Api;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::history::block_cache::ExecutedBlock;
use crate::history::missing::missing_history;
use crate::limits::WAITS_MAX;
use crate::limits::waiting::Wait;
use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_api_schema::coverage::MissingHistory;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::WAIT_MILLISECONDS_MAX;
use syndic_api_schema::transaction::{Posting, Refusal, TransactionState, TransactionStatus};
use syndic_node_core::mempool::waiters::Waiter;
use syndic_node_core::process::host;
use syndic_storage::TransactionLocation;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{self, Outcome, Receipt};
use syndic_types::transaction::{TransactionId, VALIDITY_MILLISECONDS_MAX};
use tokio::sync::watch;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// How often a wait looks again by itself: for what expires, and where no more waiters are taken.
const LOOK_AGAIN: Duration = Duration::from_secs(1);
/// The postings of an answer with many outcomes, a few megabytes; one transaction alone may have some thousands.
pub(crate) const POSTINGS_MAX: usize = 20_000;
/// The ends of validity that are remembered; beyond that the half goes that came first, whatever times it names.
const VALIDITIES_MAX: usize = 200_000;

/// Whether outcomes list their postings, which are most of the answer about a file's chunk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Postings {
    Listed,
    Omitted,
}

/// Ends of validity of transactions that were handed in here, so that `expired` can be told without being given
/// them. An id fixes its `valid_until`, so nothing here can be wrong.
#[derive(Default)]
pub struct Validities(Mutex<[HashMap<TransactionId, Timestamp>; 2]>);

impl Validities {
    pub fn note(&self, id: TransactionId, valid_until: Timestamp) {
        let Ok(mut known) = self.0.lock() else { return };
        let [newer, older] = &mut *known;
        if newer.len() >= VALIDITIES_MAX / 2 {
            std::mem::swap(newer, older);
            newer.clear();
        }
        newer.insert(id, valid_until);
    }

    fn get(&self, id: &TransactionId) -> Option<Timestamp> {
        self.0.lock().ok()?.iter().find_map(|half| half.get(id)).copied()
    }
}

/// A transaction whose outcome is asked for, and its `valid_until` where the asker gave it.
pub type Asked = (TransactionId, Option<Timestamp>);

/// What a look-up tells of a transaction.
#[derive(Clone, Copy)]
pub enum Found {
    /// There is a receipt.
    Executed(TransactionLocation),
    /// There is none, and never will be.
    Expired,
    /// There is none yet.
    Nothing,
}

/// How long to wait, for what was asked.
pub fn wait_of(milliseconds: Option<u32>) -> Duration {
    Duration::from_millis(u64::from(milliseconds.unwrap_or_default().min(WAIT_MILLISECONDS_MAX)))
}

/// What a receipt says.
pub const fn state_of(receipt: &Receipt) -> TransactionState {
    match receipt.outcome {
        Outcome::Applied { .. } => TransactionState::Applied,
        Outcome::Refused(_) => TransactionState::Refused,
    }
}

/// What a receipt says moved, in order.
pub fn postings_of(receipt: &Receipt) -> &[receipt::Posting] {
    match &receipt.outcome {
        Outcome::Applied { postings } => postings,
        Outcome::Refused(_) => &[],
    }
}

fn without_receipt(id: TransactionId, state: TransactionState) -> TransactionStatus {
    TransactionStatus {
        id: id.to_string(),
        state,
        is_safe_to_repeat: true,
        height: None,
        position: None,
        block: None,
        time: None,
        refusal: None,
        postings: Vec::new(),
        content: None,
        events: Vec::new(),
    }
}

impl Api {
    /// Looks a transaction up, without reading its receipt.
    pub fn find(&self, (id, valid_until): Asked) -> Result<Found, Failure> {
        // The head is read first: what executes between the two reads must not look expired.
        let head = self.shared.store.head();
        if let Some(location) = self.shared.store.transaction_location(&id)? {
            return Ok(Found::Executed(location));
        }
        // What was handed in here says more than what the asker believes.
        let until = self.validities.get(&id).or(valid_until).filter(|until| head.timestamp >= *until);
        let is_over = match until {
            Some(until) => self.has_seen_all_of(until)?,
            None => false,
        };
        Ok(if is_over { Found::Expired } else { Found::Nothing })
    }

    /// The missing history that hides the outcome of a transaction which is past its `valid_until`.
    pub fn history_hiding(&self, asked: Asked) -> Result<Option<MissingHistory>, Failure> {
        // The head is read first, as in `find`.
        let now = self.shared.store.head().timestamp;
        let is_over = self.validities.get(&asked.0).or(asked.1).is_some_and(|until| now >= until);
        if is_over && matches!(self.find(asked)?, Found::Nothing) { self.unsearchable_history() } else { Ok(None) }
    }

    /// The blocks whose transactions this node cannot find: those that it lacks, or no longer indexes.
    fn unsearchable_history(&self) -> Result<Option<MissingHistory>, Failure> {
        let store = &self.shared.store;
        let unindexed = store.last_unindexed()?.map(|block| MissingHistory::new(block.height, Some(block.timestamp)));
        Ok(unindexed.into_iter().chain(missing_history(store)?).max_by_key(|missing| missing.through))
    }

    /// Whether every block that could execute a transaction with this end of validity can be searched here. The lookup
    /// must come first, because the bound moves on.
    fn has_seen_all_of(&self, valid_until: Timestamp) -> Result<bool, Failure> {
        let first = Some(valid_until.saturating_sub(VALIDITY_MILLISECONDS_MAX));
        Ok(self.unsearchable_history()?.is_none_or(|missing| first > missing.time))
    }

    /// An outcome without the postings, events and balances of those outside a scope.
    fn executed_outcome(
        &self,
        (scope, postings): (&Scope, Postings),
        id: TransactionId,
        executed: &ExecutedBlock,
        position: u32,
    ) -> Result<TransactionStatus, Failure> {
        let receipt = executed.receipt(position)?;
        let refusal = match &receipt.outcome {
            Outcome::Applied { .. } => None,
            Outcome::Refused(refusal) => {
                let message =
                    scope.instead_of(&refusal.reason).map_or_else(|| self.message_of(&id, refusal), str::to_owned);
                Some(Refusal::in_words(refusal, message))
            }
        };
        let postings = if postings == Postings::Listed { postings_of(receipt) } else { &[] };
        Ok(TransactionStatus {
            height: Some(Whole(executed.block.height.get())),
            position: Some(position),
            block: Some(executed.digest.to_string()),
            time: Some(Whole(executed.block.timestamp.get())),
            refusal,
            postings: postings.iter().filter(|each| scope.sees_posting(each)).map(Posting::from).collect(),
            events: scope.events(receipt),
            ..without_receipt(id, state_of(receipt))
        })
    }

    /// What is known of transactions now, in their order, without their content. Each block is read once. What would
    /// make the answer too long is left `unknown`: whoever asks again for the rest gets it.
    fn outcomes(&self, shown: (&Scope, Postings), asked: &[Asked]) -> Result<Vec<TransactionStatus>, Failure> {
        let mut found = Vec::with_capacity(asked.len());
        for (place, asked) in asked.iter().enumerate() {
            found.push((place, asked.0, self.find(*asked)?));
        }
        found.sort_by_key(|(_, _, found)| match found {
            Found::Executed(location) => Some((location.height, location.position)),
            Found::Expired | Found::Nothing => None,
        });
        let mut last: Option<Arc<ExecutedBlock>> = None;
        let mut left = POSTINGS_MAX;
        let mut statuses = Vec::with_capacity(found.len());
        for (place, id, found) in found {
            let status = match found {
                Found::Nothing => without_receipt(id, TransactionState::Unknown),
                Found::Expired => without_receipt(id, TransactionState::Expired),
                Found::Executed(_) if left == 0 => without_receipt(id, TransactionState::Unknown),
                Found::Executed(location) => {
                    let executed = self.executed_after(&mut last, location.height)?;
                    left = left.saturating_sub(postings_of(executed.receipt(location.position)?).len());
                    self.executed_outcome(shown, id, executed, location.position)?
                }
            };
            statuses.push((place, status));
        }
        statuses.sort_unstable_by_key(|(place, _)| *place);
        Ok(statuses.into_iter().map(|(_, status)| status).collect())
    }

    /// The outcome of one transaction, if nothing has to be read from the disk for it but where it is.
    fn outcome_at_hand(&self, shown: (&Scope, Postings), asked: Asked) -> Result<Option<TransactionStatus>, Failure> {
        Ok(match self.find(asked)? {
            Found::Nothing => Some(without_receipt(asked.0, TransactionState::Unknown)),
            Found::Expired => Some(without_receipt(asked.0, TransactionState::Expired)),
            Found::Executed(location) => match self.kept_block(location.height) {
                Some(executed) => Some(self.executed_outcome(shown, asked.0, &executed, location.position)?),
                None => None,
            },
        })
    }

    /// What became of transactions: waits until all are known or passed over, or as long as is asked, or until the node stops, or until
    /// it has no reserved place, has waited longest, and others want to wait too.
    pub async fn await_outcomes(
        self: &Arc<Self>,
        scope: &Scope,
        asked: Vec<Asked>,
        wait: impl Into<Wait>,
        postings: Postings,
    ) -> Result<Vec<TransactionStatus>, Failure> {
        let wait = wait.into();
        let has_just_executed = !wait.time.is_zero() && self.wait_for(&asked, &wait).await?;
        if let [one] = *asked {
            let own = scope.clone();
            let at_hand = move |api: &Self| api.outcome_at_hand((&own, postings), one);
            // Where the newest transactions are is in memory.
            if let Some(status) = if has_just_executed { at_hand(self)? } else { self.look_up(at_hand).await? } {
                return Ok(vec![status]);
            }
        }
        let scope = scope.clone();
        self.long_read(move |api| api.outcomes((&scope, postings), &asked)).await
    }

    /// Runs a short read off the threads that serve sockets, because on an old chain it waits for the disk. Like a submission, it does
    /// not queue for the permits of long reads.
    async fn look_up<T: Send + 'static>(
        self: &Arc<Self>,
        read: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let api = Arc::clone(self);
        host::blocking(move || read(&api)).await.map_err(|_| Failure::failed("the lookup failed unexpectedly"))?
    }

    /// Returns whether the wait ended because a block had the last of the transactions.
    async fn wait_for(self: &Arc<Self>, asked: &[Asked], wait: &Wait) -> Result<bool, Failure> {
        let deadline = Instant::now() + wait.time;
        let mut stopping = self.shared.stopping.clone();
        let must_go = CancellationToken::new();
        let _place = (!wait.is_reserved()).then(|| self.waits.enter_within(WAITS_MAX, must_go.clone()));
        let mut woken: Vec<Option<Waiter>> = asked.iter().map(|(id, _)| self.shared.waiters.register(*id)).collect();
        let is_over = |stops: bool| {
            Instant::now() >= deadline || stops || must_go.is_cancelled() || self.shared.board.is_resting()
        };
        let (all, mut next) = (Arc::<[Asked]>::from(asked), 0);
        // Nothing can have changed without a block. The executor forgets a pending transaction before it wakes its waiters.
        let is_pending =
            |(id, _): &Asked| self.shared.submitter.pending().contains(id, self.shared.epoch().terms.epoch());
        let height = || self.shared.store.head().height;
        let mut open_at = asked.first().is_some_and(is_pending).then(|| (0, height()));
        while next < asked.len() {
            let (all, now) = (Arc::clone(&all), height());
            let first_open = move |api: &Self| {
                for (place, asked) in all.iter().enumerate().skip(next) {
                    if matches!(api.find(*asked)?, Found::Nothing) {
                        return Ok(place);
                    }
                }
                Ok(all.len())
            };
            if open_at != Some((next, now)) {
                next = self.look_up(first_open).await?;
                open_at = Some((next, now));
            }
            let Some(woken) = woken.get_mut(next).filter(|_| !is_over(*stopping.borrow())) else { return Ok(false) };
            let (is_registered, until) = (woken.is_some(), deadline.min(Instant::now() + LOOK_AGAIN));
            tokio::select! {
                () = wake_up(woken, &mut stopping, until) => {}
                () = must_go.cancelled() => {}
            }
            // A block has executed it, or has passed it over: then only who sent it can send it again.
            next += usize::from(woken.is_some() != is_registered);
        }
        Ok(true)
    }

    /// The same for one.
    pub async fn await_outcome(
        self: &Arc<Self>,
        scope: &Scope,
        asked: Asked,
        wait: impl Into<Wait>,
    ) -> Result<TransactionStatus, Failure> {
        let mut statuses = self.await_outcomes(scope, vec![asked], wait, Postings::Listed).await?;
        statuses.pop().ok_or_else(|| Failure::failed("the outcome query produced no result"))
    }
}

/// Waits until it is time to look again.
async fn wake_up(woken: &mut Option<Waiter>, stopping: &mut watch::Receiver<bool>, until: Instant) {
    let executed = async {
        match woken.as_mut() {
            Some(waiter) => waiter.executed().await,
            None => std::future::pending().await,
        }
    };
    tokio::select! {
        () = executed => *woken = None,
        () = tokio::time::sleep_until(until) => {}
        _ = stopping.wait_for(|stops| *stops) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;

    fn id(number: usize) -> TransactionId {
        let mut bytes = [0; 32];
        bytes[..8].copy_from_slice(&number.to_be_bytes());
        TransactionId(Digest::from_bytes(bytes))
    }

    #[test]
    fn validities_stay_within_their_bound_and_forget_what_came_first_whatever_time_it_names() {
        let validities = Validities::default();
        for number in 0..=VALIDITIES_MAX {
            validities.note(id(number), Timestamp::MAX.saturating_sub(number as u64));
        }
        assert!(validities.0.lock().unwrap().iter().map(HashMap::len).sum::<usize>() <= VALIDITIES_MAX);
        assert_eq!(validities.get(&id(0)), None);
        for number in [VALIDITIES_MAX / 2, VALIDITIES_MAX] {
            assert_eq!(validities.get(&id(number)), Some(Timestamp::MAX.saturating_sub(number as u64)));
        }
    }

    #[test]
    fn a_wait_is_cut_down_to_its_bound() {
        assert_eq!(wait_of(None), Duration::ZERO);
        assert_eq!(wait_of(Some(u32::MAX)), Duration::from_secs(60));
    }
}
