//! Reading and extending the log of [waiting payments](crate::waiting), and the job that repeats them.

use super::Engine;
use crate::books::{Closing, LOG_ENTRY_BYTES_MAX, Mark, Outcome, Outgoing, PENDING, Page, Position, Queue};
use crate::fault::Fault;
use crate::waiting::{Attempt, CHECKPOINT_ENTRIES, Entry, Event, Log, MEMORY_MILLISECONDS, Positions, is_outage};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Unbounded};
use syndic_client::interbank::{LineKind, Reason};
use syndic_types::calendar::DAY;
use syndic_types::codec;
use syndic_types::families::interbank::{Channel, LINES_MAX};
use syndic_types::numbers::Timestamp;

/// How often the job looks for attempts that are due.
const INTERVAL_MILLISECONDS: u64 = 1000;
/// The policy is written again after this time, so that a starting gateway need not read back to it.
const POLICY_MILLISECONDS: u64 = 7 * DAY;
/// While so many payments wait, those of later files do not, and none steps aside.
pub(super) const WAITING_MAX: usize = if cfg!(test) { 200 } else { 250_000 };

/// The log, and what this gateway knows besides.
#[derive(Debug, Default)]
pub(super) struct Waits {
    pub(super) log: Log,
    pub(super) due_at: Timestamp,
    /// The log was read after the books had reached this mark.
    read_after: Option<Mark>,
    /// Whether this gateway's setting has reached the log. It is written once, so two gateways do not take turns.
    has_policy: bool,
    /// When a payment last settled on each channel.
    settled: BTreeMap<Channel, Timestamp>,
    /// The time of the latest closing that was booked.
    booked: Timestamp,
}

/// A payer never sees the code of a review.
pub(super) fn final_reason(reason: Reason) -> Reason {
    if reason == PENDING { Reason::MS03 } else { reason }
}

pub(super) fn repeated(mut origins: Vec<Position>) -> Vec<Event> {
    origins.truncate(LINES_MAX);
    Positions::of(origins).map(Event::Repeated).into_iter().collect()
}

fn resting(log: &Log, channel: Channel) -> Vec<Position> {
    let found = log.unfinished().filter(|(_, own)| own.channel == channel && own.attempt.is_none());
    found.map(|(origin, _)| origin).collect()
}

impl Engine {
    pub(super) fn log<T>(&self, read: impl FnOnce(&Log) -> T) -> T {
        self.with(|state| read(&state.waits.log))
    }

    async fn read_entry(&self, number: u64) -> Result<Option<(Entry, Vec<Mark>)>, Fault> {
        let Some((bytes, marks)) = self.parts.books.read_log(number).await? else { return Ok(None) };
        let entry = codec::decode::<Entry>(&bytes, LOG_ENTRY_BYTES_MAX).ok();
        let entry = entry.filter(|entry| usize::from(entry.places()) == marks.len()).ok_or_else(|| {
            Fault::stopped(format!("cannot read entry {number} of the log of waiting payments: upgrade the gateway"))
        })?;
        Ok(Some((entry, marks)))
    }

    /// Reads the new entries.
    pub(super) async fn read_log(&self) -> Result<(), Fault> {
        loop {
            let (Some(next), last) = self.log(|log| (log.next, log.last)) else {
                let (mut number, mut floor) = (CHECKPOINT_ENTRIES, 0);
                while let Some((entry, _)) = self.read_entry(number).await? {
                    (number, floor) = (number + CHECKPOINT_ENTRIES, entry.checkpoint.map_or(floor, |(_, floor)| floor));
                }
                self.with(|state| *state.waits.log.next.get_or_insert(floor));
                continue;
            };
            let found = self.read_entry(next).await?;
            // After the reading, so that entries of two histories are never joined.
            self.verify(last.unwrap_or(Mark::START)).await?;
            let Some((entry, marks)) = found else { return Ok(()) };
            self.with(|state| {
                if state.waits.log.next == Some(next) {
                    state.waits.log.apply(next, entry, &marks);
                }
            });
        }
    }

    /// Appends the events that the log lacks, until it lacks none. Another gateway may append first.
    pub(super) async fn write_log(&self, lacking: impl Fn(&Log) -> Vec<Event> + Send + Sync) -> Result<(), Fault> {
        if self.log(&lacking).is_empty() {
            return Ok(());
        }
        loop {
            let _turn = self.log_turn.lock().await;
            self.read_log().await?;
            let Some((number, entry)) = self.next_entry(&lacking) else {
                return self.advance_witness(self.log(|log| log.last.unwrap_or(Mark::START))).await;
            };
            self.verify_witness().await?;
            self.parts.books.append_log(number, &codec::encode(&entry), entry.places()).await?;
            self.read_log().await?;
            if self.log(|log| log.next == Some(number)) {
                return Err(Fault::unavailable(format!("the books do not show entry {number} of their log yet")));
            }
        }
    }

    fn next_entry(&self, lacking: impl Fn(&Log) -> Vec<Event>) -> Option<(u64, Entry)> {
        let time = self.now();
        self.with(|state| {
            let Waits { log, booked, .. } = &state.waits;
            let (number, events) = (log.next?, lacking(log));
            let booked = state.unbooked.front().map_or(*booked, |first| first.bundle.closing.time.min(*booked));
            let horizon = booked.saturating_sub(MEMORY_MILLISECONDS).max(log.horizon);
            let checkpoint = number.is_multiple_of(CHECKPOINT_ENTRIES).then(|| (horizon, log.floor()));
            let mut entry = Entry { time, checkpoint, events };
            while entry.events.len() > 1 && codec::encoded_length(&entry) > LOG_ENTRY_BYTES_MAX {
                entry.events.pop();
            }
            (!entry.events.is_empty()).then_some((number, entry))
        })
    }

    /// Lets later payments wait, once none of the bank's gateways is of release 0.3.0.
    pub(super) async fn enable_waiting(&self) -> Result<(), Fault> {
        self.read_log().await?;
        // The limit acts through the policy, so that all gateways agree on which payments wait.
        let is_full = self.log(|log| log.open.len() >= WAITING_MAX);
        self.with(|state| state.waits.has_policy &= !is_full);
        let is_new = !self.with(|state| state.waits.has_policy);
        if is_new && !self.parts.shared.directory().await?.reads_v2(self.bank()) {
            return Ok(());
        }
        let own = if is_full { 0 } else { self.settings.file_wait_milliseconds };
        let (now, before) = (self.now(), self.log(Log::policy));
        let file_wait = before.filter(|_| !is_new).map_or(own, |policy| policy.file_wait);
        if before.is_none_or(|policy| policy.file_wait != file_wait || now.since(policy.time) > POLICY_MILLISECONDS) {
            let lacking = |log: &Log| Vec::from_iter((log.policy() == before).then_some(Event::Policy { file_wait }));
            self.write_log(lacking).await?;
        }
        self.with(|state| state.waits.has_policy = !is_full);
        Ok(())
    }

    pub(super) async fn wait(&self) -> Result<(), Fault> {
        self.enable_waiting().await?;
        let (now, metrics) = (self.now(), &self.parts.metrics);
        let gauge = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
        let settled = self.with(|state| {
            let log = &state.waits.log;
            metrics.waiting_payments.set(gauge(log.open.len() as u64));
            metrics.held_payments.set(gauge(log.undecided(now).count() as u64));
            let oldest = log.undecided(now).map(|hold| now.since(hold.time) / 1000).max();
            metrics.oldest_held_seconds.set(gauge(oldest.unwrap_or_default()));
            state.waits.settled.clone()
        });
        self.write_log(|log| repeated(log.due(now, &settled))).await?;
        self.with(|state| {
            let mut channels = state.waits.log.unfinished().map(|(_, own)| own.channel);
            if let Some(channel) = channels.find(|channel| !state.lanes.contains_key(channel)) {
                return Err(Fault::unavailable(format!(
                    "payments wait on {channel}: keep its bank and currency in the configuration until they have an outcome"
                )));
            }
            state.waits.due_at = now.saturating_add(INTERVAL_MILLISECONDS);
            Ok(())
        })
    }

    /// Puts all of a channel's waiting payments into its queue.
    pub(super) async fn repeat_all(&self, channel: Channel) -> Result<(), Fault> {
        self.read_log().await?;
        self.write_log(|log| repeated(resting(log, channel))).await
    }

    /// The payments of a channel that are between two attempts.
    pub(super) async fn between_attempts(&self, channel: Channel) -> Result<Vec<Outgoing>, Fault> {
        self.read_log().await?;
        self.originals(channel, self.log(|log| resting(log, channel))).await
    }

    /// A page of the books' queue, with the further attempts that lie in its range.
    pub(super) async fn page_with_attempts(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
    ) -> Result<Page, Fault> {
        let mut page = self.parts.books.outgoing(queue, after, until, LINES_MAX).await?;
        if self.with(|state| state.waits.read_after != Some(page.end)) {
            self.read_log().await?;
            self.with(|state| state.waits.read_after = Some(page.end));
        }
        let last = until.map_or(page.end.position, |until| until.min(page.end.position));
        let attempts: Vec<Attempt> = self.log(|log| {
            let later = log.attempts.range((Excluded(after), Unbounded)).map(|(_, attempt)| *attempt);
            let is_own = |own: &Attempt| log.payments.get(&own.origin).is_some_and(|own| own.channel == queue.channel);
            later.take_while(|attempt| attempt.mark.position <= last).filter(is_own).take(LINES_MAX).collect()
        });
        if attempts.is_empty() {
            return Ok(page);
        }
        let originals = self.originals(queue.channel, attempts.iter().map(|own| own.origin).collect()).await?;
        for (Attempt { mark, time, .. }, original) in attempts.into_iter().zip(originals) {
            page.payments.push(Outgoing { mark, time, ..original });
        }
        page.payments.sort_by_key(|payment| payment.mark.position);
        page.payments.truncate(LINES_MAX);
        page.end = page.payments.get(LINES_MAX - 1).map_or(page.end, |last| last.mark);
        Ok(page)
    }

    /// The waiting payments with these origins, in the same order.
    pub(super) async fn originals(&self, channel: Channel, origins: Vec<Position>) -> Result<Vec<Outgoing>, Fault> {
        let (mut ranges, mut found) = (BTreeMap::new(), BTreeMap::new());
        for origin in origins.iter().copied() {
            let group = self.log(|log| log.payments.get(&origin).map_or(origin, |own| own.group));
            let (first, last) = ranges.entry(group).or_insert((origin, origin));
            (*first, *last) = (origin.min(*first), origin.max(*last));
        }
        let queue = Queue { channel, lanes: self.settings.lanes };
        for (first, last) in ranges.into_values() {
            let mut after = Position(first.0.saturating_sub(1));
            while after < last {
                let page = self.parts.books.outgoing(queue, after, Some(last), LINES_MAX).await?;
                if page.end.position <= after {
                    return Err(Fault::unavailable("the server of the books is behind"));
                }
                after = page.end.position;
                found.extend(page.payments.into_iter().map(|payment| (payment.mark.position, payment)));
            }
        }
        let all: Option<Vec<Outgoing>> = origins.iter().map(|origin| found.get(origin).cloned()).collect();
        all.ok_or_else(|| Fault::stopped(format!("the books lack a payment that waits on {channel}")))
    }

    /// Books what a closing decided, except that the payments that `may_wait` get a further attempt. Returns the outcomes
    /// that it booked.
    pub(super) async fn conclude_attempts(
        &self,
        closing: &Closing,
        outcomes: &[(Outgoing, Outcome)],
        may_wait: bool,
    ) -> Result<Vec<(Outgoing, Outcome)>, Fault> {
        let (mut finals, mut failed) = (Vec::new(), Vec::new());
        for ((attempt, outcome), (original, until)) in outcomes.iter().zip(self.deadlines(closing, outcomes).await?) {
            let (place, origin) = (attempt.mark.position, original.mark.position);
            match (*outcome, until.filter(|_| may_wait)) {
                (Outcome::Returned(reason), Some(until)) => failed.push((place, origin, reason == PENDING, until)),
                _ if self.log(|log| log.place_of(origin) != Some(place)) => {
                    let uetr = original.line.uetr;
                    return Err(Fault::stopped(format!(
                        "payment {uetr} has an outcome, but waits for another attempt"
                    )));
                }
                (Outcome::Returned(reason), None) => finals.push((original, Outcome::Returned(final_reason(reason)))),
                (Outcome::Settled, _) => finals.push((original, Outcome::Settled)),
            }
        }
        if !finals.is_empty() {
            let mark = self.parts.books.conclude(closing, &finals).await?;
            self.booked.send_replace(());
            self.advance_witness(mark).await?;
        }
        self.write_log(|log| {
            let mut groups: BTreeMap<(bool, bool), (Vec<Position>, Timestamp)> = BTreeMap::new();
            for (place, origin, is_held, until) in failed.iter().copied() {
                if log.place_of(origin) == Some(place) && closing.time >= log.horizon {
                    let group = groups.entry((place == origin, is_held)).or_default();
                    group.0.push(origin);
                    group.1 = group.1.max(until);
                }
            }
            let events = groups.into_iter().filter_map(|((is_first, is_held), (origins, until))| {
                let first_on = is_first.then_some(closing.channel);
                Some(Event::Failed { first_on, origins: Positions::of(origins)?, is_held, until })
            });
            let finished = finals.iter().map(|(own, _)| own.mark.position).filter(|origin| log.open.contains(origin));
            events.chain(Positions::of(finished.collect()).map(Event::Finished)).collect()
        })
        .await?;
        let lines = finals.iter().map(|(payment, outcome)| (&payment.line, *outcome)).collect();
        self.end_holds(closing.channel.currency, lines).await?;
        self.with(|state| {
            state.waits.booked = state.waits.booked.max(closing.time);
            if finals.iter().any(|(_, outcome)| *outcome == Outcome::Settled) {
                state.waits.settled.insert(closing.channel, closing.time);
            }
        });
        Ok(finals)
    }

    /// For each attempt, the payment as the books have it, and its deadline if it is to be repeated.
    pub(super) async fn deadlines(
        &self,
        closing: &Closing,
        outcomes: &[(Outgoing, Outcome)],
    ) -> Result<Vec<(Outgoing, Option<Timestamp>)>, Fault> {
        if !outcomes.is_empty() && self.log(|log| closing.time < log.horizon.saturating_add(DAY)) {
            return Err(Fault::stopped(format!(
                "transaction {} is older than the log of waiting payments, so its payments may have been sent again",
                closing.transaction
            )));
        }
        let (mut originals, mut indexes, mut origins) = (Vec::new(), Vec::new(), Vec::new());
        for (index, (attempt, _)) in outcomes.iter().enumerate() {
            originals.push(attempt.clone());
            if let Some(origin) = self.log(|log| log.attempts.get(&attempt.mark.position).map(|own| own.origin)) {
                indexes.push(index);
                origins.push(origin);
            }
        }
        for (index, original) in indexes.into_iter().zip(self.originals(closing.channel, origins).await?) {
            if let Some(slot) = originals.get_mut(index) {
                *slot = original;
            }
        }
        let has_outage = outcomes.iter().any(|(_, own)| matches!(own, Outcome::Returned(reason) if is_outage(*reason)));
        let filed = if has_outage { self.parts.books.filed(&originals).await? } else { BTreeSet::new() };
        let deadlines = outcomes.iter().zip(originals).map(|((attempt, outcome), original)| {
            let Outcome::Returned(reason) = *outcome else { return (original, None) };
            // A shop does not wait for the payment of a request.
            let is_filed = filed.contains(&original.mark.position)
                && original.line.kind == LineKind::Payment
                && original.line.details.request.is_none();
            let patience = self.log(|log| log.patience(attempt.mark.position, original.line.kind, reason, is_filed));
            let until = patience.map(|patience| original.time.saturating_add(patience));
            (original, until.filter(|until| closing.time < *until))
        });
        Ok(deadlines.collect())
    }
}
