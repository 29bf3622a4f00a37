//! Rule 8: while nothing moves, own votes of all views above the last final one, the certificates that others may
//! lack, and what is still wanted are sent again, with back-off. So the network recovers from any loss of messages
//! and from a full stop of all nodes.

use super::pool::LastChosen;
use super::{BatchInfo, Fetch, Output, Simplex, Timer};
use std::collections::BTreeMap;
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::message::{ANNOUNCED_MAX, Message};
use syndic_types::numbers::{Timestamp, View};
use syndic_types::validator_set::ValidatorIndex;

/// The first resend comes after this long without movement, in milliseconds.
const RESEND_FIRST: u64 = 250;
/// What doubling can make of it: also the longest that a lost message delays anything.
const RESEND_MAX: u64 = 4_000;
/// Views whose certificates are sent again at once; older ones take turns.
const CERTIFICATE_VIEWS: usize = 32;
/// Own votes and attestations sent again at once.
const VOTES_MAX: usize = 64;
/// Batches announced at once.
const BATCHES_MAX: usize = 256;
/// After an announcement the next one waits this long, in milliseconds: each is a message to everybody, and under load
/// there would be more of them than of votes. A final block ends the wait, as an acknowledgement does in RFC 896.
const ANNOUNCE_PAUSE: u64 = 20;

const _: () = assert!(BATCHES_MAX <= ANNOUNCED_MAX);

/// When what was sent again, and to whom.
#[derive(Debug, Clone)]
pub(super) struct Resending {
    interval: u64,
    /// When the timer fires.
    due: Option<Timestamp>,
    helped: BTreeMap<ValidatorIndex, Timestamp>,
    fetched: Option<(View, Timestamp)>,
    /// When a view's proposal was first found to lack batches.
    lacking: Option<(View, Timestamp)>,
    /// Where the next turn of older certificates begins.
    turn: View,
    /// When all of this was last sent again, or began.
    resent: Option<Timestamp>,
    /// The batches that were announced again last.
    announced_again: LastChosen,
    /// Batches that were held since the last announcement, and when that was.
    unannounced: Vec<Digest>,
    announced: Option<Timestamp>,
    /// When the last block became final.
    finalized: Option<Timestamp>,
}

/// Whether a pause since a moment is over; a clock that was set back ends it.
pub(super) fn is_over(since: Timestamp, pause: u64, now: Timestamp) -> bool {
    since > now || now.since(since) >= pause
}

impl Default for Resending {
    fn default() -> Self {
        Self {
            interval: RESEND_FIRST,
            due: None,
            helped: BTreeMap::new(),
            fetched: None,
            lacking: None,
            turn: View::ZERO,
            resent: None,
            announced_again: LastChosen::new(),
            unannounced: Vec::new(),
            announced: None,
            finalized: None,
        }
    }
}

impl Resending {
    /// A block became final. Who waited for it pays again now, and that is announced at once.
    pub(super) const fn finalized(&mut self, now: Timestamp) {
        self.announced = None;
        self.finalized = Some(now);
    }

    /// Whether the last block became final so recently that votes on it may just have been slower than a quorum's.
    pub(super) fn is_newly_final(&self, now: Timestamp) -> bool {
        self.finalized.is_some_and(|at| !is_over(at, RESEND_FIRST, now))
    }

    /// Whether a peer that is behind may be helped again.
    pub(super) fn may_help(&mut self, peer: ValidatorIndex, now: Timestamp) -> bool {
        let is_due = self.helped.get(&peer).is_none_or(|at| is_over(*at, RESEND_FIRST, now));
        if is_due {
            self.helped.insert(peer, now);
        }
        is_due
    }

    /// Since when a view's proposal has lacked batches, which it does now.
    pub(super) fn lacks_since(&mut self, view: View, now: Timestamp) -> Timestamp {
        let since = self.lacking.filter(|(of, _)| *of == view).map_or(now, |(_, since)| since.min(now));
        self.lacking = Some((view, since));
        since
    }

    /// Whether the batches that a view's proposal lacks may be asked for again.
    pub(super) fn may_fetch(&mut self, view: View, now: Timestamp) -> bool {
        let is_due = self.fetched.is_none_or(|(of, at)| of != view || is_over(at, RESEND_FIRST, now));
        if is_due {
            self.fetched = Some((view, now));
        }
        is_due
    }
}

impl Simplex {
    /// Something moved: the back-off begins anew. Who is behind keeps a timer that is near: the views of others, which
    /// move faster, would put off for ever that it asks for what it lacks.
    pub(super) fn moved(&mut self, now: Timestamp) {
        self.resending.interval = RESEND_FIRST;
        let is_near = self.resending.due.is_some_and(|due| due.since(now) <= RESEND_FIRST);
        if !(is_near && self.is_behind()) {
            self.set_resend_timer(now);
        }
    }

    /// Whether something is proven final whose blocks are lacking.
    fn is_behind(&self) -> bool {
        if self.chain.is_closed() {
            return false;
        }
        let is_attested = self.attestations.newest_height() > self.chain.last_final().height;
        is_attested
            || self.certificates.newest_finalization().is_some_and(|newest| newest.view > self.chain.final_view())
    }

    /// However fast everything moves, it does not put off for ever that what somebody missed is sent again.
    fn set_resend_timer(&mut self, now: Timestamp) {
        let resent = self.resending.resent.get_or_insert(now);
        // The clock may have been set back.
        *resent = (*resent).min(now);
        let latest = resent.saturating_add(RESEND_MAX).max(now);
        let at = now.saturating_add(self.resending.interval).min(latest);
        self.resending.due = Some(at);
        self.out(Output::SetTimer(Timer::Resend, at));
    }

    pub(super) fn on_resend_timer(&mut self, now: Timestamp) {
        self.resending.resent = Some(now);
        if let Some(start) = self.starts.unconfirmed() {
            let message = Message::Start(**start);
            self.send_all(message);
        }
        self.repeat_starts();
        self.resend_own();
        self.resend_certificates();
        self.resend_attestations(VOTES_MAX);
        self.announce_again(BATCHES_MAX);
        self.ask_again();
        self.resending.interval = self.resending.interval.saturating_mul(2).min(RESEND_MAX);
        self.set_resend_timer(now);
    }

    fn resend_own(&mut self) {
        if self.stopped.is_some() {
            return;
        }
        let newest: Vec<_> = self.journal.votes().map(|vote| Message::Vote(**vote)).collect();
        let skipped = newest.len().saturating_sub(VOTES_MAX);
        newest.into_iter().skip(skipped).for_each(|message| self.send_all(message));
        if let Some(proposal) = self.journal.proposal(self.view) {
            let message = Message::Proposal((**proposal).clone());
            self.send_all(message);
        }
    }

    fn resend_certificates(&mut self) {
        let last_final = self.chain.final_view();
        let own: Vec<_> = self.certificates.finalization(last_final).cloned().into_iter().collect();
        let mut chosen = self.certificates.newest(last_final, CERTIFICATE_VIEWS);
        // Of a long row of nullified views those who missed some need all: older ones take turns.
        let older = self.certificates.newest(self.resending.turn.max(last_final), usize::MAX);
        chosen.extend(older.into_iter().take(CERTIFICATE_VIEWS));
        self.resending.turn = chosen.last().map_or(View::ZERO, |certificate| certificate.view);
        if self.certificates.highest_view() == Some(self.resending.turn) {
            self.resending.turn = View::ZERO;
        }
        let mut sent = std::collections::BTreeSet::new();
        for certificate in own.into_iter().chain(chosen) {
            if sent.insert((certificate.view, certificate.subject)) {
                self.send_all(Message::Certificate(certificate.into_inner()));
            }
        }
    }

    fn ask_again(&mut self) {
        let wanted: Vec<Digest> = self.chain.wanted().take(VOTES_MAX).copied().collect();
        if self.is_behind() {
            self.out(Output::Fetch(Fetch::FinalBlocks));
        }
        wanted.into_iter().for_each(|digest| self.out(Output::Fetch(Fetch::Block(digest))));
        let lacking = self.pool.lacking(self.timing.is_idle(), &self.config.set);
        if !lacking.is_empty() {
            self.out(Output::Fetch(Fetch::Batches(lacking)));
        }
    }

    /// Announces again some of what is held and not final; the next time others.
    pub(super) fn announce_again(&mut self, limit: usize) {
        let batches = self.pool.held_in_turn(&mut self.resending.announced_again, limit);
        self.announce(batches);
    }

    /// Tells the validators what this node holds.
    fn announce(&mut self, batches: Vec<Digest>) {
        if batches.is_empty() {
            return;
        }
        let epoch = self.config.set.epoch();
        if let Ok(batches) = List::try_from(batches) {
            self.send_all(Message::Announce { epoch, batches });
        }
    }

    pub(super) fn on_announced(&mut self, now: Timestamp, from: ValidatorIndex, batches: Vec<Digest>) {
        self.timing.hear_announcement(from, now);
        let mut lacks_more = false;
        for digest in batches {
            if !self.chain.has_ordered(&digest) {
                lacks_more |= self.pool.announce(digest, from, now, &self.config.set);
            }
        }
        // On a quiet chain the back-off is longer than the time that others give a leader who does not know of a batch.
        if lacks_more && self.resending.due.is_none_or(|due| due.since(now) > RESEND_FIRST) {
            self.resending.interval = RESEND_FIRST;
            self.set_resend_timer(now);
        }
    }

    pub(super) fn on_batch_held(&mut self, now: Timestamp, info: BatchInfo) {
        let (own, was_expecting) = (self.own_index(), self.expects_batch(now));
        if !self.chain.has_ordered(&info.digest) && self.pool.hold(info, own, &self.config.set) {
            self.resending.unannounced.push(info.digest);
            // The batches that the leader waits for share one announcement, which goes with the last of them.
            if was_expecting {
                self.resending.announced = self.expects_batch(now).then(|| self.resending.announced.unwrap_or(now));
            }
        }
    }

    /// Announces what is held since the last announcement, unless that was just now.
    pub(super) fn announce_new(&mut self, now: Timestamp) {
        let Resending { unannounced, announced, .. } = &mut self.resending;
        if unannounced.is_empty() {
            return;
        }
        if let Some(last) = announced.filter(|last| !is_over(*last, ANNOUNCE_PAUSE, now))
            && unannounced.len() < BATCHES_MAX
        {
            self.out(Output::SetTimer(Timer::Announce, last.saturating_add(ANNOUNCE_PAUSE)));
            return;
        }
        *announced = Some(now);
        let batches = std::mem::take(unannounced);
        self.announce(batches);
    }
}
