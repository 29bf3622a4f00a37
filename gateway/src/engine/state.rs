//! What the engine remembers between jobs, and which jobs are due. None of it needs to survive a restart.

use super::deposits::Deposits;
use super::enquiries::Enquiries;
use super::passing::Unfunded;
use super::wait::Waits;
use super::{HEARTBEAT_MILLISECONDS, Job};
use crate::bookmark::{Bookmark, Format};
use crate::books::{Cursor, Mark, Position};
use crate::fault::Fault;
use crate::metrics::Metrics;
use crate::settings::Settings;
use crate::shared::{ClosedBundle, OpenBundle};
use crate::waiting::Log;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use syndic_client::api::addressing::Banks;
use syndic_client::interbank::Reason;
use syndic_types::families::interbank::{Channel, FIRST_SEQUENCE};
use syndic_types::numbers::Timestamp;

/// The most closings that wait for the books. Beyond this, no further events are read.
const UNBOOKED_MAX: usize = 4096;
/// The most bundles that are answered at the same time.
const ANSWERS_MAX: usize = 64;
/// How often progress is recorded while bundles close.
const RECORD_MILLISECONDS: u64 = 10 * 1000;
/// The shortest time between two empty bundles that the books ask for.
const COVER_MILLISECONDS: u64 = 500;
/// The pause after a job's first failure. It doubles up to [`PAUSE_MILLISECONDS_MAX`].
const PAUSE_MILLISECONDS_MIN: u64 = 50;
const PAUSE_MILLISECONDS_MAX: u64 = 2000;
/// The first pause of a return that failed for a temporary reason. It doubles up to the heartbeat.
const RETURN_PAUSE_MILLISECONDS_MIN: u64 = 2000;
/// A job that has failed so often in a row makes the gateway not ready.
const FAILURES_TOLERATED: u32 = 3;
/// Books that are silent for longer make the gateway not ready. No call is cancelled, so slow books still make progress.
const SILENCE_MILLISECONDS_MAX: u64 = 5000;

/// A channel on which this bank sends.
#[derive(Debug)]
pub(super) struct Lane {
    pub(super) next_sequence: u64,
    /// The end of the last bookmark, if there is one.
    pub(super) end: Option<Mark>,
    /// Whether the last bookmark is one that stops a gateway of release 0.3.0.
    is_upgraded: bool,
    /// The queue has no payment between the last bookmark and this mark.
    pub(super) scanned: Mark,
    /// When an empty bundle next moves the bookmark.
    pub(super) heartbeat_at: Timestamp,
    /// When the lane next has work.
    pub(super) due_at: Timestamp,
    /// It does not run before this, even if it has work.
    pub(super) paused_until: Timestamp,
    /// Until then, returns that were queued again leave only with other lines.
    pub(super) returns_wait_until: Timestamp,
    /// The length of their last pause in milliseconds, or 0 if a payment has settled since.
    pub(super) return_pause: u64,
    /// When the first waiting payment entered the books.
    pub(super) oldest: Option<Timestamp>,
    /// Why the ledger refused the first waiting payment, if it did.
    pub(super) refusal: Option<Reason>,
    pub(super) unfunded: Unfunded,
    /// The screening results of at most one page of waiting payments, each with its time.
    pub(super) screened: BTreeMap<Position, (Timestamp, Option<Reason>)>,
}

/// A closing that is not known to be booked.
#[derive(Debug, Clone)]
pub(super) struct Unbooked {
    /// A cursor before its event.
    pub(super) resume: Cursor,
    pub(super) bundle: ClosedBundle,
}

#[derive(Debug)]
struct Failing {
    count: u32,
    retry_at: Timestamp,
    report: String,
}

#[derive(Debug)]
pub(super) struct State {
    pub(super) is_started: bool,
    pub(super) stopped: Option<String>,
    /// The last event that was read.
    pub(super) cursor: Cursor,
    /// Bundles that were sent up to here and are still open came with the snapshot.
    pub(super) snapshot: Cursor,
    /// The head of the books.
    pub(super) head: Position,
    /// The latest mark that the books must never lose.
    pub(super) witness: Mark,
    /// The ends of bookmarks that are known to be in the history up to the witness; at most one for each lane.
    pub(super) witnessed_ends: BTreeSet<Mark>,
    pub(super) lanes: BTreeMap<Channel, Lane>,
    /// The incoming bundles to answer. The ledger allows 16 on each channel.
    pub(super) open: BTreeMap<(Channel, u64), OpenBundle>,
    pub(super) unbooked: VecDeque<Unbooked>,
    /// Each channel's count of accepted bundles at its last closing.
    pub(super) accepted: BTreeMap<Channel, u64>,
    pub(super) enquiries: Enquiries,
    pub(super) deposits: Deposits,
    /// The directory that the books know, and when it is read again.
    pub(super) directory: Option<Arc<Banks>>,
    pub(super) directory_at: Timestamp,
    /// Whether the directory or a bookmark has shown that the bank has line version 2.
    pub(super) is_version_2: bool,
    pub(super) recorded: Cursor,
    pub(super) recorded_at: Timestamp,
    /// The cursor before the latest closing that was booked.
    pub(super) last_booked: Option<Cursor>,
    pub(super) anchor_at: Timestamp,
    pub(super) sweep_at: Timestamp,
    pub(super) waits: Waits,
    /// The directions in which the last screening gave no result.
    pub(super) failing_hooks: BTreeSet<&'static str>,
    /// Since when the job that watches the books has been waiting for an answer.
    watching_since: Option<Timestamp>,
    are_books_silent: bool,
    running: BTreeSet<Job>,
    failing: BTreeMap<Job, Failing>,
    published_at: Timestamp,
    cover_at: Timestamp,
}

impl State {
    pub(super) fn new(settings: &Settings) -> Self {
        let (membership, mut lanes) = (&settings.membership, BTreeMap::new());
        for (currency, to) in membership.currencies.keys().flat_map(|currency| {
            membership.other_banks.iter().chain([&membership.bank]).map(move |to| (*currency, *to))
        }) {
            for lane in 0..settings.lanes {
                lanes.insert(Channel { currency, from: membership.bank, to, lane }, Lane::new());
            }
        }
        Self {
            is_started: false,
            stopped: None,
            cursor: Cursor::default(),
            snapshot: Cursor::default(),
            head: Position::default(),
            witness: Mark::START,
            witnessed_ends: BTreeSet::new(),
            lanes,
            open: BTreeMap::new(),
            unbooked: VecDeque::new(),
            accepted: BTreeMap::new(),
            enquiries: Enquiries::default(),
            deposits: Deposits::default(),
            directory: None,
            directory_at: Timestamp::ZERO,
            is_version_2: false,
            recorded: Cursor::default(),
            recorded_at: Timestamp::ZERO,
            last_booked: None,
            anchor_at: Timestamp::ZERO,
            sweep_at: Timestamp::ZERO,
            waits: Waits::default(),
            failing_hooks: BTreeSet::new(),
            watching_since: None,
            are_books_silent: false,
            running: BTreeSet::new(),
            failing: BTreeMap::new(),
            published_at: Timestamp::ZERO,
            cover_at: Timestamp::ZERO,
        }
    }

    /// Every closing up to this cursor is booked.
    pub(super) fn progress(&self) -> Cursor {
        self.unbooked.front().map_or(self.cursor, |first| first.resume)
    }

    pub(super) fn take_due(&mut self, now: Timestamp) -> Vec<Job> {
        let mut due = self.wanted(now);
        due.retain(|job| self.is_ready(job, now));
        self.running.extend(due.iter().copied());
        if due.contains(&Job::Watch) {
            self.watching_since.get_or_insert(now);
        }
        self.are_books_silent = self.stopped.is_none()
            && self.watching_since.is_some_and(|since| since.saturating_add(SILENCE_MILLISECONDS_MAX) < now);
        due.into_iter().collect()
    }

    fn wanted(&self, now: Timestamp) -> BTreeSet<Job> {
        if self.stopped.is_some() {
            return BTreeSet::new();
        }
        if !self.is_started {
            return BTreeSet::from([Job::Start]);
        }
        let mut jobs = BTreeSet::from([Job::Watch]);
        jobs.extend((self.unbooked.len() < UNBOOKED_MAX).then_some(Job::Follow));
        jobs.extend(self.bookable().into_iter().map(Job::Book));
        // Lane 0 goes first: its first bookmark fixes the number of lanes for every gateway.
        let has_bookmark = |channel: Channel| self.lanes.get(&channel).is_some_and(|lane| lane.end.is_some());
        for (channel, lane) in self.lanes.iter().filter(|(channel, _)| self.is_usable(**channel)) {
            let may_send = channel.lane == 0 || has_bookmark(Channel { lane: 0, ..*channel });
            jobs.extend((may_send && lane.due_at.max(lane.paused_until) <= now).then_some(Job::Send(*channel)));
        }
        // A bank without a bookmark has accepted nothing, so books without progress can then start at the present.
        if self.lanes.values().any(|lane| lane.end.is_some()) {
            let answers = self.open.keys().map(|(channel, sequence)| Job::Answer(*channel, *sequence));
            let running = self.running.iter().filter(|job| matches!(job, Job::Answer(..))).count();
            jobs.extend(answers.filter(|job| self.is_ready(job, now)).take(ANSWERS_MAX.saturating_sub(running)));
        }
        jobs.extend(self.due_deposits(now));
        jobs.extend((self.is_version_2 && self.deposits.needs_listing()).then_some(Job::ListDeposits));
        jobs.extend((self.directory_at <= now).then_some(Job::Directory));
        let has_booked = self.last_booked.is_some_and(|cursor| self.recorded <= cursor);
        let interval = if has_booked { RECORD_MILLISECONDS } else { HEARTBEAT_MILLISECONDS };
        jobs.extend((self.recorded_at.saturating_add(interval) <= now).then_some(Job::Record));
        jobs.extend((self.anchor_at <= now).then_some(Job::Anchor));
        jobs.extend((self.sweep_at <= now).then_some(Job::Sweep));
        jobs.extend((self.waits.due_at <= now).then_some(Job::Wait));
        jobs
    }

    fn is_ready(&self, job: &Job, now: Timestamp) -> bool {
        !self.running.contains(job) && self.failing.get(job).is_none_or(|own| own.retry_at <= now)
    }

    /// A deposit waits until the lanes to its payer's bank are upgraded, so whichever gateway returns it knows of version 2.
    fn due_deposits(&self, now: Timestamp) -> Vec<Job> {
        if self.deposits.open.is_empty() || !self.is_version_2 {
            return Vec::new();
        }
        let behind: BTreeSet<_> = self
            .lanes
            .iter()
            .filter(|(_, lane)| !lane.is_upgraded)
            .map(|(channel, _)| (channel.currency, channel.to))
            .collect();
        let due = self
            .deposits
            .open
            .values()
            .filter(|(own, due_at)| *due_at <= now && !behind.contains(&(own.currency, own.payer.institution)));
        let running = self.running.iter().filter(|job| matches!(job, Job::Deposit(_))).count();
        due.map(|(own, _)| Job::Deposit(own.id))
            .filter(|job| self.is_ready(job, now))
            .take(ANSWERS_MAX.saturating_sub(running))
            .collect()
    }

    /// The lanes to the bank's own shared accounts need line version 2.
    pub(super) fn is_usable(&self, channel: Channel) -> bool {
        self.is_version_2 || channel.from != channel.to
    }

    /// Changes to line version 2, and has every lane say so in a bookmark.
    pub(super) fn upgrade(&mut self) {
        if !std::mem::replace(&mut self.is_version_2, true) {
            self.lanes
                .values_mut()
                .for_each(|lane| (lane.heartbeat_at, lane.due_at) = (Timestamp::ZERO, Timestamp::ZERO));
        }
    }

    /// Notes that the bundle before `next_sequence` is on the ledger.
    pub(super) fn advance(
        &mut self,
        channel: Channel,
        next_sequence: u64,
        bookmark: Bookmark,
        heartbeat_at: Timestamp,
    ) {
        let is_upgraded = bookmark.format != Format::Version1;
        if is_upgraded {
            self.upgrade();
        }
        let heartbeat_at = if self.is_version_2 && !is_upgraded { Timestamp::ZERO } else { heartbeat_at };
        self.update(channel, |lane| {
            lane.is_upgraded |= is_upgraded;
            lane.advance(next_sequence, bookmark.end, heartbeat_at);
        });
    }

    /// The channels whose oldest closing can be booked now. An incoming bundle waits for the outgoing ones to its sender that
    /// closed before it, because it may return one of their payments, which the books must then know as settled.
    fn bookable(&self) -> BTreeSet<Channel> {
        let (mut channels, mut outgoing) = (BTreeSet::new(), BTreeSet::new());
        for channel in self.unbooked.iter().map(|own| own.bundle.closing.channel) {
            if self.lanes.contains_key(&channel) {
                outgoing.insert((channel.currency, channel.to));
            } else if outgoing.contains(&(channel.currency, channel.from)) {
                continue;
            }
            channels.insert(channel);
        }
        channels
    }

    pub(super) fn finish(&mut self, job: Job, result: Result<(), Fault>, now: Timestamp) {
        self.running.remove(&job);
        if job == Job::Watch && result.is_ok() {
            (self.watching_since, self.are_books_silent) = (None, false);
        }
        let earlier = self.failing.remove(&job);
        match result {
            Ok(()) if earlier.as_ref().is_some_and(|own| own.count >= FAILURES_TOLERATED) => {
                tracing::info!("{job} works again")
            }
            Ok(()) => {}
            Err(Fault::Stopped(report)) => {
                tracing::error!("the gateway has stopped: {job}: {}", printable(&report));
                self.stopped.get_or_insert(report);
            }
            Err(Fault::Unavailable(report)) => {
                let count = earlier.map_or(1, |own| own.count.saturating_add(1));
                if count.is_power_of_two() {
                    tracing::warn!("{job} failed (attempt {count}): {}", printable(&report));
                }
                let pause = (PAUSE_MILLISECONDS_MIN << (count - 1).min(16)).min(PAUSE_MILLISECONDS_MAX);
                self.failing.insert(job, Failing { count, retry_at: now.saturating_add(pause), report });
                if let Job::Send(channel) = job {
                    self.wake(channel);
                }
            }
        }
        let (open, deposits) = (&self.open, &self.deposits.open);
        self.failing.retain(|job, _| match job {
            Job::Answer(channel, sequence) => open.contains_key(&(*channel, *sequence)),
            Job::Deposit(id) => deposits.contains_key(id),
            _ => true,
        });
    }

    /// Has an idle lane move its bookmark, unless one covers every booking. The witness is lost in a restart, and only a
    /// bookmark then shows that restored books lack those bookings.
    pub(super) fn cover_witness(&mut self) {
        if self.furthest_end() < self.witness.position {
            self.move_bookmark();
        }
    }

    /// The same for a position that the books wait for.
    pub(super) fn cover_awaited(&mut self, awaited: Position, now: Timestamp) {
        if self.cover_at <= now && self.furthest_end() < awaited {
            self.cover_at = now.saturating_add(COVER_MILLISECONDS);
            self.move_bookmark();
        }
    }

    pub(super) fn furthest_end(&self) -> Position {
        self.lanes.values().filter_map(|lane| lane.end).map(|end| end.position).max().unwrap_or_default()
    }

    fn move_bookmark(&mut self) {
        if let Some(lane) = self.lanes.values_mut().find(|lane| lane.end.is_some() && lane.oldest.is_none()) {
            (lane.heartbeat_at, lane.due_at) = (Timestamp::ZERO, Timestamp::ZERO);
        }
    }

    /// The ends of the last bookmarks.
    pub(super) fn ends(&self) -> BTreeSet<Mark> {
        self.lanes.values().filter_map(|lane| lane.end).collect()
    }

    pub(super) fn wake(&mut self, channel: Channel) {
        self.update(channel, |lane| lane.due_at = Timestamp::ZERO);
    }

    pub(super) fn update(&mut self, channel: Channel, act: impl FnOnce(&mut Lane)) {
        if let Some(lane) = self.lanes.get_mut(&channel) {
            act(lane);
        }
    }

    pub(super) fn problem(&self) -> Option<String> {
        if let Some(report) = &self.stopped {
            return Some(format!("stopped: {report}"));
        }
        // Payments move without these two.
        let mut failing = self.failing.iter().filter(|(job, _)| !matches!(job, Job::Anchor | Job::Sweep));
        let failing = failing.find(|(_, own)| own.count >= FAILURES_TOLERATED);
        let failing = failing.map(|(job, own)| format!("{job} fails: {}", own.report));
        let silence = || format!("the books have not answered for over {} s", SILENCE_MILLISECONDS_MAX / 1000);
        let failing = failing.or_else(|| self.are_books_silent.then(silence));
        failing.or_else(|| (!self.is_started).then(|| "starting".to_owned()))
    }

    /// Sets the gauges, at most 4 times a second.
    pub(super) fn publish(&mut self, metrics: &Metrics, now: Timestamp) {
        if now.get().abs_diff(self.published_at.get()) < 250 {
            return;
        }
        self.published_at = now;
        let gauge = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
        let is_up = |is_of_part: fn(&Job) -> bool| {
            self.is_started && !self.failing.iter().any(|(job, own)| is_of_part(job) && own.count >= FAILURES_TOLERATED)
        };
        metrics.stopped.set(i64::from(self.stopped.is_some()));
        metrics.up.with_label_values(&["shared"]).set(i64::from(is_up(|job| *job == Job::Follow)));
        let are_books_up =
            !self.are_books_silent && is_up(|job| matches!(job, Job::Watch | Job::Book(_) | Job::Record));
        metrics.up.with_label_values(&["books"]).set(i64::from(are_books_up));
        metrics.shared_height.set(gauge(self.cursor.height));
        metrics.unbooked_bundles.set(gauge(self.unbooked.len() as u64));
        metrics.unanswered_bundles.set(gauge(self.open.len() as u64));
        for (channel, lane) in self.lanes.iter().filter(|(channel, _)| self.is_usable(**channel)) {
            let (name, age) = (channel.to_string(), lane.oldest.map_or(0, |oldest| now.since(oldest) / 1000));
            metrics.oldest_queued_seconds.with_label_values(&[name.as_str()]).set(gauge(age));
            let is_waiting = lane.obstacle(&self.waits.log).is_some();
            metrics.waiting_for_liquidity.with_label_values(&[name.as_str()]).set(i64::from(is_waiting));
        }
    }
}

impl Lane {
    /// Why payments wait, at the head of the queue or aside.
    fn obstacle(&self, log: &Log) -> Option<Reason> {
        self.refusal.or_else(|| self.unfunded.is_waiting(log).then_some(Reason::AM04))
    }

    /// A line for the health page if payments wait. It has no balance, because the page needs no token.
    pub(super) fn delay(&self, channel: Channel, log: &Log) -> Option<String> {
        let cause = if self.obstacle(log)? == Reason::AM04 {
            "the bank's settlement account lacks funds, credit or daily limit"
        } else {
            "their bundle is refused; the log has the reason"
        };
        Some(format!("payments on {channel} wait: {cause}\n"))
    }

    fn new() -> Self {
        Self {
            next_sequence: FIRST_SEQUENCE,
            end: None,
            is_upgraded: false,
            scanned: Mark::START,
            heartbeat_at: Timestamp::ZERO,
            due_at: Timestamp::ZERO,
            paused_until: Timestamp::ZERO,
            returns_wait_until: Timestamp::ZERO,
            return_pause: 0,
            oldest: None,
            refusal: None,
            unfunded: Unfunded::default(),
            screened: BTreeMap::new(),
        }
    }

    /// Starts the next pause of returns. Each attempt adds to both ledgers, and uses up the key's daily limit.
    pub(super) fn delay_returns(&mut self, now: Timestamp) {
        if self.returns_wait_until <= now {
            self.return_pause = (2 * self.return_pause).clamp(RETURN_PAUSE_MILLISECONDS_MIN, HEARTBEAT_MILLISECONDS);
            self.returns_wait_until = now.saturating_add(self.return_pause);
        }
    }

    /// Notes that the bundle before `next_sequence` is on the ledger, unless a later one is known.
    fn advance(&mut self, next_sequence: u64, end: Mark, heartbeat_at: Timestamp) {
        if next_sequence > self.next_sequence {
            (self.next_sequence, self.end, self.heartbeat_at) = (next_sequence, Some(end), heartbeat_at);
            (self.due_at, self.refusal, self.unfunded.searched) = (Timestamp::ZERO, None, Position::default());
        }
    }
}

/// A server's answer can be part of a report.
fn printable(report: &str) -> String {
    report.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::Closing;
    use crate::shared::Ending;
    use syndic_types::hash::Digest;
    use syndic_types::instruction::PaymentId;
    use syndic_types::numbers::Amount;
    use syndic_types::transaction::TransactionId;

    #[test]
    fn an_incoming_bundle_is_booked_after_the_earlier_outgoing_ones_to_its_sender() {
        let mut state = State::new(&crate::simulation::settings(0));
        let sent = *state.lanes.keys().next_back().unwrap();
        let received = Channel { from: sent.to, to: sent.from, ..sent };
        let unrelated = Channel { from: "EF".parse().unwrap(), ..received };
        let transaction = TransactionId(Digest::ZERO);
        let id = PaymentId { transaction, instruction: 0 };
        state.unbooked.extend([received, sent, received, unrelated].map(|channel| {
            let closing = Closing { channel, sequence: FIRST_SEQUENCE, transaction, time: Timestamp::ZERO };
            let (ending, settled) = (Ending::Expired, Amount::ZERO);
            let bundle = ClosedBundle { closing, sent: id, closed: id, ending, settled, accepted: 0 };
            Unbooked { resume: Cursor::default(), bundle }
        }));
        for expected in [vec![received, sent, unrelated], vec![sent, unrelated], vec![received, unrelated]] {
            assert_eq!(state.bookable(), BTreeSet::from_iter(expected));
            state.unbooked.pop_front();
        }
    }

    #[test]
    fn books_that_hang_make_the_gateway_not_ready_until_they_answer() {
        let mut state = State::new(&crate::simulation::settings(0));
        state.is_started = true;
        for (now, is_silent) in [(1000, false), (6000, false), (6001, true)] {
            state.take_due(Timestamp::new(now));
            assert_eq!(state.problem().is_some(), is_silent, "{now}");
        }
        state.finish(Job::Watch, Err(Fault::unavailable("timeout")), Timestamp::new(31_000));
        state.take_due(Timestamp::new(32_000));
        assert!(state.problem().unwrap().contains("have not answered"));
        state.finish(Job::Watch, Ok(()), Timestamp::new(33_000));
        assert_eq!(state.problem(), None);
    }

    #[test]
    fn a_shortage_is_reported_until_a_bundle_is_sent() {
        let (from, to) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let channel = Channel { currency: "EUR".parse().unwrap(), from, to, lane: 0 };
        let mut lane = Lane { refusal: Some(Reason::AM04), ..Lane::new() };
        assert!(lane.delay(channel, &Log::default()).unwrap().contains("settlement account lacks funds"));
        lane.advance(FIRST_SEQUENCE + 1, Mark::START, Timestamp::ZERO);
        assert_eq!(lane.delay(channel, &Log::default()), None);
    }
}
