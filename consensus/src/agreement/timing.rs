//! Rules 1 and 5: the timers of a view. The leader's runs from the moment there is something to order, or from the
//! end of the idle interval; when it ends, the view is nullified.
//!
//! Timeouts double with each view in a row that was nullified, or whose block came after this validator had nullified it,
//! up to a cap, and fall back after a finalization. While a quorum is heard, a leader that missed its last turn or contradicted
//! itself gets a short one. Every fourth of its turns is whole, so that who is only far away leads again.
//!
//! A leader that has been silent ever since the slot that it missed is skipped: its view is nullified at once, even on an idle
//! chain. A vote or a start of its own ends that, and so does an announcement unless it says that it does not vote.

use super::chain::Branch;
use super::gathering::Gathering;
use super::{Output, Simplex, Timer};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Timestamp, View, Weight};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::Subject;

/// So many of the longest timeouts a validator counts as heard after its last message.
const HEARD_FOR_TIMEOUTS: u64 = 2;
/// Every so manieth turn a leader that missed its last one gets its whole time.
const FULL_TURN_EVERY: u64 = 4;

/// After a block of several batches the next leader waits this long, in milliseconds, before it proposes: under load
/// blocks are fewer and fuller, and cost less a transaction. It also waits if it would propose only to make the last
/// block final: that one is final by then. Who pays alone waits for nothing.
pub(super) const PAUSE: u64 = 50;
/// It waits only so long if among what it would order is a payment that somebody makes by itself: who waits for one before
/// making the next is not held up by what others send in bulk.
pub(super) const PAUSE_SHORT: u64 = 10;
/// It waits no more once the block below is so old by its timestamp: where that was long on its way, the next one has had time to
/// fill, and those who wait have waited enough.
pub(super) const FILLED_AFTER: u64 = 80;
/// While more final blocks than this wait for a quorum to execute them, it waits as long as it safely can: what it orders would be
/// executed no sooner, and every block has a price of its own.
pub(super) const BACKLOG_BLOCKS: u64 = 3;
/// A block that follows the one below after so long comes after a slow leader's turn. Nobody pauses then.
pub(super) const SLOW_AFTER: u64 = 200;

/// Timers and what decides how long they run.
#[derive(Debug, Clone, Default)]
pub(super) struct Timing {
    /// When the last view ended, if with a block.
    paused_since: Option<Timestamp>,
    /// The batches that the present view waits for.
    pub(super) gathering: Option<Gathering>,
    /// When the present view's leader has had its time; none while the timer does not run.
    deadline: Option<Timestamp>,
    /// When [`Timer::Idle`] fires, if it is set.
    wakes_at: Option<Timestamp>,
    /// Views since the last finalization whose time was over before they gave a block that this validator could finalize.
    nullified_in_a_row: u32,
    /// When a leader's timer was last started.
    waiting_since: Timestamp,
    /// The leaders who missed their last turn, and from when on they were waited for.
    missed: BTreeMap<ValidatorIndex, Timestamp>,
    /// The leaders that lost a slot although they proposed batches. The first time, an author may be to blame.
    excused: BTreeSet<ValidatorIndex>,
    contradicted: BTreeSet<ValidatorIndex>,
    heard: BTreeMap<ValidatorIndex, Timestamp>,
    /// The validators that say that they do not vote.
    not_voting: BTreeSet<ValidatorIndex>,
    /// The clock at the last step.
    clock: Timestamp,
}

impl Timing {
    pub(super) fn enter(&mut self) {
        self.paused_since = None;
        self.gathering = None;
        self.deadline = None;
        self.wakes_at = None;
    }

    /// Takes the time of a step; true if the clock was set back since the last one, so that deadlines mean nothing.
    pub(super) fn was_set_back(&mut self, now: Timestamp) -> bool {
        let was_set_back = std::mem::replace(&mut self.clock, now) > now;
        if was_set_back {
            // Otherwise no message of these leaders would count as later than their missed slots.
            self.missed.values_mut().chain([&mut self.waiting_since]).for_each(|since| *since = now.min(*since));
        }
        was_set_back
    }

    pub(super) fn hear(&mut self, validator: ValidatorIndex, now: Timestamp) {
        self.heard.insert(validator, now);
    }

    /// A node announces batches even if it cannot vote or lead.
    pub(super) fn hear_announcement(&mut self, validator: ValidatorIndex, now: Timestamp) {
        if !self.not_voting.contains(&validator) {
            self.hear(validator, now);
        }
    }

    /// Whether a view since the last finalization ran out of time.
    pub(super) const fn follows_lost_view(&self) -> bool {
        self.nullified_in_a_row > 0
    }

    /// Whether a leader missed its last turn, and has said nothing in it or since.
    fn is_gone(&self, leader: ValidatorIndex) -> bool {
        self.missed.get(&leader).is_some_and(|since| self.heard.get(&leader).is_none_or(|heard| heard < since))
    }

    /// A view ended with a block. If that came late, this validator had nullified the view and can't vote to finalize it: were
    /// the next one no longer, nothing might ever become final.
    pub(super) fn notarized(&mut self, leader: ValidatorIndex, is_late: bool) {
        self.missed.remove(&leader);
        self.nullified_in_a_row = self.nullified_in_a_row.saturating_add(u32::from(is_late));
    }

    /// The last view ended with a block: the next begins with a pause.
    pub(super) fn pause(&mut self, now: Timestamp) {
        self.paused_since = Some(now);
    }

    /// The end of a pause of this length after the last view, if that ended with a block.
    pub(super) fn after_block(&self, pause: u64) -> Option<Timestamp> {
        self.paused_since.map(|since| since.saturating_add(pause))
    }

    /// A block became final. What the timers of the view were started for may have been just that: they start anew if
    /// there is still a reason.
    pub(super) const fn finalized(&mut self) {
        self.nullified_in_a_row = 0;
        self.deadline = None;
        self.wakes_at = None;
    }

    /// Whether this validator knows of nothing for which it would give a leader time.
    pub(super) const fn is_idle(&self) -> bool {
        self.deadline.is_none()
    }

    pub(super) fn equivocated(&mut self, validator: ValidatorIndex) {
        self.contradicted.insert(validator);
    }
}

impl Simplex {
    /// Internal: takes the institutions whose nodes say that they do not vote.
    #[doc(hidden)]
    pub fn set_not_voting(&mut self, institutions: &[InstitutionCode]) {
        self.timing.not_voting = institutions.iter().filter_map(|code| self.config.set.index_of(*code)).collect();
    }

    /// The longest that a leader waits, in milliseconds: within the shortest time that any validator gives it.
    pub(super) fn longest_pause(&self) -> u64 {
        (self.config.parameters.leader_timeout_short.saturating_mul(3) / 4).min(SLOW_AFTER)
    }

    /// Whether a view is nullified without waiting for its leader.
    fn is_skipped(&self, view: View, now: Timestamp) -> bool {
        let leader = self.schedule.leader(view);
        Some(leader) != self.own_index()
            && self.timing.is_gone(leader)
            && self.proposals.get(view).is_none()
            && self.hears_quorum(now)
    }

    /// A view ended without a block. A skipped one took no time, so it is no sign that timeouts are too short.
    pub(super) fn note_nullified(&mut self, view: View, now: Timestamp) {
        if self.is_skipped(view, now) {
            return;
        }
        let leader = self.schedule.leader(view);
        let listed_batches = self.proposals.get(view).is_some_and(|stored| !stored.proposal.block.batches.is_empty());
        let timing = &mut self.timing;
        timing.nullified_in_a_row = timing.nullified_in_a_row.saturating_add(1);
        // Otherwise the short timeout would cost a distant leader its next slots too.
        let is_excused = listed_batches && timing.excused.insert(leader);
        if !is_excused {
            timing.missed.insert(leader, timing.waiting_since);
        }
    }

    /// How long the leader of the present view has, in milliseconds.
    fn leader_timeout(&self, now: Timestamp) -> u64 {
        let (timing, parameters) = (&self.timing, &self.config.parameters);
        let leader = self.schedule.leader(self.view);
        // Nobody hears itself.
        let is_gone = timing.is_gone(leader) && Some(leader) != self.own_index();
        let is_full_turn = !is_gone && self.schedule.turn(self.view).checked_rem(FULL_TURN_EVERY) == Some(0);
        let is_suspect = timing.missed.contains_key(&leader) || timing.contradicted.contains(&leader);
        let base = if is_suspect && !is_full_turn && self.hears_quorum(now) {
            parameters.leader_timeout_short
        } else {
            parameters.leader_timeout
        };
        let doubled = 1u64.checked_shl(timing.nullified_in_a_row).and_then(|factor| base.checked_mul(factor));
        doubled.unwrap_or(u64::MAX).min(parameters.leader_timeout_max)
    }

    /// Whether a quorum was heard lately, not counting the leaders that are gone. So a validator skips leaders with less than
    /// a third of the weight, and an idle chain comes to rest.
    fn hears_quorum(&self, now: Timestamp) -> bool {
        let patience = self.config.parameters.leader_timeout_max.saturating_mul(HEARD_FOR_TIMEOUTS);
        let heard = self.timing.heard.iter().filter(|(_, at)| now.since(**at) <= patience).map(|(index, _)| *index);
        let present = heard.filter(|index| !self.timing.is_gone(*index));
        let weight: Weight = self.config.set.weight_of(present.chain(self.own_index()));
        weight.is_quorum_of(self.config.set.total())
    }

    /// When an empty block is due on a branch: after the idle interval, and when the epoch ends.
    pub(super) fn idle_due(&self, branch: &Branch) -> Timestamp {
        branch.timestamp.saturating_add(self.config.parameters.idle_interval).min(self.config.ends)
    }

    /// Asks for a step at a future moment at which there may be something to order. The timer holds the earliest such moment,
    /// and the step that it causes asks for the next.
    fn wake_at(&mut self, now: Timestamp, at: Timestamp) {
        if now < at && self.timing.wakes_at.is_none_or(|set| set <= now || at < set) {
            self.timing.wakes_at = Some(at);
            self.out(Output::SetTimer(Timer::Idle, at));
        }
    }

    /// It is set again if it has fired early.
    pub(super) const fn on_idle_timer(&mut self) {
        self.timing.wakes_at = None;
    }

    /// Starts the leader's timer when there is a reason to act, and asks for a step when time alone will give one.
    pub(super) fn start_timers(&mut self, now: Timestamp) {
        if let Some(created) = self.pool.next_dated_ahead(now) {
            self.wake_at(now, created);
        }
        if self.timing.deadline.is_some() {
            return;
        }
        if self.is_skipped(self.view, now) {
            self.timing.deadline = Some(now);
            return self.out(Output::SetTimer(Timer::Leader, now));
        }
        // Without a branch to build on this node can't tell what there is to order, but the view must end all the
        // same: somebody nullified or notarized what it does not know yet.
        let reason = match self.branch_for(self.view) {
            None => true,
            Some(branch) => {
                let due = self.idle_due(&branch);
                self.wake_at(now, due);
                now >= due || self.has_work(&branch, now) || self.proposals.get(self.view).is_some()
            }
        };
        if reason {
            let deadline = now.saturating_add(self.leader_timeout(now));
            self.timing.deadline = Some(deadline);
            self.timing.waiting_since = now;
            self.out(Output::SetTimer(Timer::Leader, deadline));
        }
    }

    pub(super) fn on_leader_timer(&mut self, now: Timestamp) {
        match self.timing.deadline {
            Some(deadline) if now >= deadline => {
                let view = self.view;
                self.vote(now, view, Subject::Nullify);
            }
            // Early: it is set again.
            Some(deadline) => self.out(Output::SetTimer(Timer::Leader, deadline)),
            None => {}
        }
    }
}
