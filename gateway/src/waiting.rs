//! The payments that wait for another bank or for a person, as the books' log has them.
//!
//! - a waiting payment has no outcome. Each further attempt has a place in its queue, at the log entry that starts it;
//! - an entry is appended only to the log from which it was derived, so a payment has at most one attempt at a time;
//! - whether a failed attempt is the last follows from the log and its closing, never from a gateway's clock or settings.
//!   Otherwise one gateway could refund a payment that another sends again.

mod entry;
mod holds;

pub(crate) use entry::{Entry, Event, Positions};
pub(crate) use holds::{Hold, HoldId, Particulars, key_of};

use crate::books::{Mark, PENDING, Position};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{LineKind, Reason};
use syndic_types::calendar::DAY;
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::Timestamp;

/// How long a person has to decide, in milliseconds.
pub(crate) const REVIEW_MILLISECONDS: u64 = 5 * DAY;
/// The longest wait of a file.
pub(crate) const FILE_WAIT_MILLISECONDS_MAX: u64 = 3 * DAY;
/// How long a payment that was held is repeated: longer than an outage and a review at each bank. All releases must agree.
pub(crate) const WAIT_MILLISECONDS_MAX: u64 = 14 * DAY;
/// How long finished payments are remembered, so that their closings can be read again.
pub(crate) const MEMORY_MILLISECONDS: u64 = 30 * DAY;
/// Every entry whose number is a multiple of this says where a starting gateway begins to read.
pub(crate) const CHECKPOINT_ENTRIES: u64 = if cfg!(test) { 4 } else { 256 };
/// The pause between attempts is an eighth of the wait so far, within these limits.
const PAUSE_MILLISECONDS_MIN: u64 = 2000;
const PAUSE_MILLISECONDS_MAX: u64 = 15 * 60 * 1000;

/// Whether a reason says that a bank or its screening did not answer.
pub(crate) fn is_outage(reason: Reason) -> bool {
    [Reason::AB05, Reason::AB06].contains(&reason)
}

/// How long the files wait that entered the books after a position.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Policy {
    entry: u64,
    pub(crate) time: Timestamp,
    pub(crate) file_wait: u64,
}

/// A payment whose first attempt has failed. It is known by its *origin*, its position in the books' own queue.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Waiting {
    entry: u64,
    pub(crate) channel: Channel,
    /// The first origin that began to wait with it. All of those were in one bundle's range.
    pub(crate) group: Position,
    since: Timestamp,
    /// The place of its latest attempt, unless that has failed and the next has not begun.
    pub(crate) attempt: Option<Position>,
    changed: Timestamp,
    /// When its last attempt is due.
    until: Timestamp,
    is_held: bool,
    was_held: bool,
    is_newly_decided: bool,
}

/// A further place of a payment in its queue.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Attempt {
    pub(crate) mark: Mark,
    pub(crate) time: Timestamp,
    pub(crate) origin: Position,
    /// Whether an earlier attempt was held.
    pub(crate) was_held: bool,
}

/// What the entries up to some number say.
#[derive(Debug, Default)]
pub(crate) struct Log {
    /// The number of the next entry; none until the first one to read is known.
    pub(crate) next: Option<u64>,
    pub(crate) last: Option<Mark>,
    /// Payments that finished before this time are forgotten.
    pub(crate) horizon: Timestamp,
    policies: BTreeMap<Position, Policy>,
    pub(crate) payments: BTreeMap<Position, Waiting>,
    /// The origins that have no outcome.
    pub(crate) open: BTreeSet<Position>,
    pub(crate) attempts: BTreeMap<Position, Attempt>,
    /// By [`key_of`].
    pub(crate) holds: BTreeMap<HoldId, Hold>,
}

impl Log {
    /// Adds the next entry, which has a mark for each attempt that it starts.
    pub(crate) fn apply(&mut self, number: u64, entry: Entry, marks: &[Mark]) {
        let (time, mut places) = (entry.time, marks.iter().copied());
        (self.next, self.last) = (Some(number + 1), marks.last().copied());
        if let Some((horizon, _)) = entry.checkpoint {
            self.forget(horizon);
        }
        for event in entry.events {
            match event {
                Event::Policy { file_wait } => {
                    let policy = Policy { entry: number, time, file_wait };
                    self.policies.extend(self.last.map(|mark| (mark.position, policy)));
                }
                Event::Failed { first_on, origins, is_held, until } => {
                    if let Some(channel) = first_on {
                        self.begin(number, time, channel, &origins);
                    }
                    for origin in origins.iter() {
                        let Some(own) = self.payments.get_mut(&origin) else { continue };
                        let was_held = own.was_held || is_held;
                        *own = Waiting { attempt: None, changed: time, until, is_held, was_held, ..*own };
                    }
                }
                Event::Repeated(origins) => {
                    for (origin, mark) in origins.iter().zip(&mut places) {
                        let Some(own) = self.payments.get_mut(&origin) else { continue };
                        (own.attempt, own.is_newly_decided) = (Some(mark.position), false);
                        self.attempts.insert(mark.position, Attempt { mark, time, origin, was_held: own.was_held });
                    }
                }
                Event::Finished(origins) => {
                    for origin in origins.iter() {
                        self.open.remove(&origin);
                        self.payments.entry(origin).and_modify(|own| own.changed = time);
                    }
                }
                Event::Held { key, id, origin, expires, sealed } => {
                    let (origin, decision, is_settled) = (origin.map(Position), None, None);
                    self.holds
                        .insert(key, Hold { entry: number, id, origin, time, expires, sealed, decision, is_settled });
                }
                Event::Decided { key, release, by } => {
                    let Some(hold) = self.holds.get_mut(&key) else { continue };
                    hold.decision = Some((release, time, by));
                    if let Some(own) = hold.origin.and_then(|origin| self.payments.get_mut(&origin)) {
                        own.is_newly_decided = true;
                    }
                }
                Event::Ended { key, is_settled } => {
                    self.holds.entry(key).and_modify(|hold| hold.is_settled = Some(is_settled));
                }
            }
        }
    }

    fn begin(&mut self, entry: u64, time: Timestamp, channel: Channel, origins: &Positions) {
        let waiting = Waiting {
            entry,
            channel,
            group: origins.iter().next().unwrap_or_default(),
            since: time,
            attempt: None,
            changed: time,
            until: time,
            is_held: false,
            was_held: false,
            is_newly_decided: false,
        };
        self.payments.extend(origins.iter().map(|origin| (origin, waiting)));
        self.open.extend(origins.iter());
    }

    fn forget(&mut self, horizon: Timestamp) {
        self.horizon = self.horizon.max(horizon);
        self.payments.retain(|origin, own| own.changed >= horizon || self.open.contains(origin));
        self.attempts.retain(|_, attempt| self.payments.contains_key(&attempt.origin));
        self.holds
            .retain(|_, hold| hold.expires >= horizon || hold.origin.is_some_and(|origin| self.open.contains(&origin)));
        // Every payment under a policy that was replaced so long ago is past its deadline.
        let limit = horizon.saturating_sub(WAIT_MILLISECONDS_MAX + DAY);
        while self.policies.values().nth(1).is_some_and(|second| second.time < limit) {
            self.policies.pop_first();
        }
    }

    /// The number of the first entry about anything that is still remembered.
    pub(crate) fn floor(&self) -> u64 {
        let entries = self.payments.values().map(|own| own.entry).chain(self.holds.values().map(|own| own.entry));
        entries.chain(self.policies.values().map(|own| own.entry)).min().unwrap_or_default()
    }

    /// The policy for a payment. Without one it never waits: a gateway of release 0.3.0 may book its outcome.
    pub(crate) fn policy_at(&self, origin: Position) -> Option<Policy> {
        self.policies.range(..origin).next_back().map(|(_, policy)| *policy)
    }

    pub(crate) fn policy(&self) -> Option<Policy> {
        self.policies.values().next_back().copied()
    }

    pub(crate) fn origin_of(&self, position: Position) -> Position {
        self.attempts.get(&position).map_or(position, |attempt| attempt.origin)
    }

    /// The place of a payment's latest attempt; none between two attempts.
    pub(crate) fn place_of(&self, origin: Position) -> Option<Position> {
        self.payments.get(&origin).map_or(Some(origin), |own| own.attempt)
    }

    /// Whether a payment is between two attempts.
    pub(crate) fn is_resting(&self, origin: Position) -> bool {
        self.open.contains(&origin) && self.place_of(origin).is_none()
    }

    /// For how long after it entered the books a payment is repeated, if its attempt at a position fails for a reason.
    pub(crate) fn patience(&self, position: Position, kind: LineKind, reason: Reason, is_filed: bool) -> Option<u64> {
        let policy = self.policy_at(self.origin_of(position))?;
        let was_held = self.attempts.get(&position).is_some_and(|attempt| attempt.was_held);
        // The bank has advanced a refund, and no customer would send its recall again.
        let is_recourse = matches!(kind, LineKind::Recall { reason, .. } if reason == Reason::MD06);
        if reason == PENDING || ((was_held || is_recourse) && is_outage(reason)) {
            return Some(WAIT_MILLISECONDS_MAX);
        }
        (is_filed && is_outage(reason) && policy.file_wait > 0).then_some(policy.file_wait)
    }

    /// The payments without an outcome, oldest first.
    pub(crate) fn unfinished(&self) -> impl Iterator<Item = (Position, &Waiting)> {
        self.open.iter().filter_map(|origin| Some((*origin, self.payments.get(origin)?)))
    }

    /// The payments whose next attempt is due. During an outage only a channel's oldest group is repeated, until a payment
    /// has `settled` on that channel.
    pub(crate) fn due(&self, now: Timestamp, settled: &BTreeMap<Channel, Timestamp>) -> Vec<Position> {
        let undecided: BTreeSet<Position> = self.undecided(now).filter_map(|hold| hold.origin).collect();
        let (mut probes, mut due) = (BTreeMap::new(), Vec::new());
        for (origin, own) in self.unfinished().filter(|(origin, _)| !undecided.contains(origin)) {
            let pause = (own.changed.since(own.since) / 8).clamp(PAUSE_MILLISECONDS_MIN, PAUSE_MILLISECONDS_MAX);
            let has_turn = own.is_held
                || *probes.entry(own.channel).or_insert(own.group) == own.group
                || settled.get(&own.channel).is_some_and(|time| *time > own.changed);
            let is_overdue = own.changed < own.until && own.until <= now;
            let is_due = own.is_newly_decided || is_overdue || (has_turn && now.since(own.changed) >= pause);
            due.extend((own.attempt.is_none() && is_due).then_some(origin));
        }
        due
    }

    pub(crate) fn undecided(&self, now: Timestamp) -> impl Iterator<Item = &Hold> {
        self.holds.values().filter(move |hold| hold.is_undecided(now))
    }
}
