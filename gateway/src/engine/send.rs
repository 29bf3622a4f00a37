//! The job that sends a channel's next bundle. It proposes a range of the books, and books nothing.

use super::plan::{Plan, Refused, Waiting};
use super::review::Source;
use super::route::Payees;
use super::{Engine, HEARTBEAT_MILLISECONDS};
use crate::bookmark::{Bookmark, Format};
use crate::books::{Mark, Outgoing, Page, Position, Queue, Route, lane_key};
use crate::fault::Fault;
use crate::shared::{Submitted, reason_of_refusal};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, LineKind, Reason, SealError, seal};
use syndic_client::sealing::Opener;
use syndic_types::codec::Bytes;
use syndic_types::families::interbank::{Channel, Instruction, LINES_MAX};
use syndic_types::families::sealed::SealingKey;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};

/// How long a lane rests after a refusal or a failure of screening, in milliseconds.
const REST_MILLISECONDS: u64 = 1000;
/// How long the screening result of a waiting payment stays valid, in milliseconds.
const SCREENING_VALIDITY_MILLISECONDS: u64 = 60 * 1000;

/// What a bundle is sealed with.
pub(super) struct Keys<'a> {
    /// The bank's published key.
    pub(super) own: &'a Opener,
    /// The banks and their auditors. The ledger refuses the bundle if they have changed since.
    pub(super) readers: BTreeSet<SealingKey>,
    /// Has the keys of the shared accounts that are paid.
    pub(super) payees: Payees,
}

/// The place of the next bundle, and the payments that it may cover.
struct Draft {
    channel: Channel,
    sequence: u64,
    /// No payment waits up to this mark.
    after: Mark,
    page: Page,
    is_heartbeat_due: bool,
}

impl Draft {
    /// The range of the first payments. It is empty if there are none.
    fn range(&self, covered: usize) -> (Position, Mark) {
        let last = covered.checked_sub(1).and_then(|index| self.page.payments.get(index));
        let end =
            if covered == self.page.payments.len() { self.page.end } else { last.map_or(self.after, |own| own.mark) };
        (if last.is_some() { self.after.position } else { end.position }, end)
    }
}

impl Engine {
    pub(super) async fn send(&self, channel: Channel) -> Result<(), Fault> {
        let Some(draft) = self.draft(channel).await? else { return Ok(()) };
        let (now, payments) = (self.now(), &draft.page.payments);
        let enquiries = self.with(|state| state.enquiries.waiting(channel, now));
        if payments.is_empty() && enquiries.is_empty() && !draft.is_heartbeat_due {
            return Ok(());
        }
        let linger_until = payments.first().map(|first| first.time.saturating_add(self.settings.linger_milliseconds));
        if let Some(until) = linger_until.filter(|until| now < *until && payments.len() < self.settings.min_lines) {
            self.postpone(channel, until);
            return Ok(());
        }
        let has_only_returns = !payments.is_empty() && payments.iter().all(|own| own.line.kind.subject().is_some());
        let until =
            self.with(|state| state.lanes.get(&channel).map_or(Timestamp::ZERO, |lane| lane.returns_wait_until));
        if has_only_returns && enquiries.is_empty() && payments.len() < LINES_MAX && now < until {
            self.postpone(channel, until);
            return Ok(());
        }
        // After the reading, so that the page is known to continue the history of the last bookmark and of every booking.
        let (continues, has_bookings, repeats, blocked, voided, keys, payees) = futures::join!(
            self.verify(draft.after),
            async {
                self.witness_bookmarks(!payments.is_empty()).await?;
                self.verify_witness().await
            },
            self.parts.books.repeats(channel, payments),
            self.parts.books.blocked(channel, payments),
            self.parts.books.voided(payments),
            self.readers(channel.to),
            self.find_payees(payments, &enquiries)
        );
        let (repeats, blocked) = (continues.and(has_bookings).and(repeats)?, blocked?);
        let (voided, payees) = (voided?, payees?);
        let enquiries = self.answer_locally(enquiries, &payees).await?;
        if payments.is_empty() && enquiries.is_empty() && !draft.is_heartbeat_due {
            return Ok(());
        }
        // A recall that stays in the bank is not screened, or it would be held like its payment.
        let has_recall = payments.iter().any(|own| matches!(own.line.kind, LineKind::Recall { .. }));
        let unscreened = if has_recall { self.withdrawn(channel, payments).await? } else { BTreeMap::new() };
        let mut screened = self.screen_waiting(channel, payments, &unscreened).await?;
        // After screening, which may take seconds.
        let withdrawn = self.withdrawn(channel, payments).await?;
        self.limit_instant_payments(channel, payments, &mut screened).await?;
        let (mut payments, mut routes) = (payments.clone(), Vec::new());
        for (payment, reason) in payments.iter_mut().zip(&mut screened) {
            let route = self.route(&mut payment.line, &payees).await?;
            routes.push(route.unwrap_or_default());
            *reason = route.err().or(*reason);
            if repeats.contains(&payment.mark.position) {
                *reason = Some(Reason::AM05);
            } else if voided.contains(&payment.mark.position) {
                *reason = Some(Reason::AG01);
            } else if let Some(own) = withdrawn.get(&payment.mark.position) {
                *reason = Some(*own);
            } else if blocked.contains(&payment.mark.position) {
                *reason = Some(Reason::AC06);
            }
        }
        let waiting = Waiting {
            channel,
            payments: &payments,
            screened: &screened,
            routes: &routes,
            turns: &self.turns(channel, &payments),
            overdue: self.now().saturating_sub(self.settings.max_wait_milliseconds),
            is_passed_later: false,
        };
        let (own, readers) = keys?;
        self.propose(&draft, waiting, enquiries, &Keys { own, readers, payees }).await
    }

    /// Makes the witness cover the bookmarks of all channels. Any of them may be the only evidence of a rejection that a core
    /// system has refunded, and that restored books would take for a new payment.
    async fn witness_bookmarks(&self, has_payments: bool) -> Result<(), Fault> {
        if !self.has_core_system() {
            return Ok(());
        }
        if has_payments {
            // The event of another gateway's bookmark may not have arrived yet.
            self.refresh().await?;
        }
        let (ends, witnessed) = self.with(|state| (state.ends(), state.witnessed_ends.clone()));
        for end in ends.difference(&witnessed) {
            self.verify(*end).await?;
            self.advance_witness(*end).await?;
        }
        self.with(|state| state.witnessed_ends = ends);
        Ok(())
    }

    /// Reads the payments after the last bookmark.
    async fn draft(&self, channel: Channel) -> Result<Option<Draft>, Fault> {
        let now = self.now();
        let lane = self.with(|state| {
            let lane = state.lanes.get_mut(&channel)?;
            lane.due_at = lane.heartbeat_at;
            Some((lane.next_sequence, lane.end.unwrap_or(Mark::START), lane.scanned, lane.heartbeat_at <= now))
        });
        let Some((sequence, end, scanned, is_heartbeat_due)) = lane else { return Ok(None) };
        let after = if scanned.position > end.position { scanned } else { end };
        let page = self.read_queue(Queue { channel, lanes: self.settings.lanes }, after.position, None).await?;
        let has_grown = page.end.position > after.position;
        if has_grown && page.payments.is_empty() {
            // The scanned mark replaces this one as the evidence that the books were not restored.
            self.verify(after).await?;
        }
        let page = Page { end: if has_grown { page.end } else { after }, ..page };
        self.with(|state| {
            let has_more = has_grown && page.end.position < state.head;
            state.update(channel, |lane| {
                lane.oldest = page.payments.first().map(|first| first.time);
                if page.payments.is_empty() {
                    (lane.scanned, lane.refusal) = (page.end, None);
                    if has_more {
                        lane.due_at = Timestamp::ZERO;
                    }
                }
            });
        });
        Ok(Some(Draft { channel, sequence, after, page, is_heartbeat_due }))
    }

    /// A page of a queue. Exactly-once delivery rests on its order, so the order is checked.
    pub(super) async fn read_queue(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
    ) -> Result<Page, Fault> {
        let page = self.page_with_attempts(queue, after, until).await?;
        let last = until.map_or(page.end.position, |until| until.min(page.end.position));
        let mut previous = after;
        for payment in &page.payments {
            let position = payment.mark.position;
            if position <= previous || position > last || payment.line.kind == LineKind::Enquiry {
                return Err(Fault::stopped(format!(
                    "the books gave an invalid page of {} at payment {}",
                    queue.channel, payment.line.uetr
                )));
            }
            previous = position;
        }
        Ok(page)
    }

    /// The screening result of each payment. One that has to wait is not screened again at every attempt.
    async fn screen_waiting(
        &self,
        channel: Channel,
        payments: &[Outgoing],
        withdrawn: &BTreeMap<Position, Reason>,
    ) -> Result<Vec<Option<Reason>>, Fault> {
        let now = self.now();
        let mut known = BTreeMap::new();
        self.with(|state| state.update(channel, |lane| known.clone_from(&lane.screened)));
        known.retain(|position, (time, _)| {
            now.since(*time) < SCREENING_VALIDITY_MILLISECONDS
                && payments.iter().any(|own| own.mark.position == *position)
        });
        let (positions, lines): (Vec<Position>, Vec<Line>) = payments
            .iter()
            .filter(|own| !withdrawn.contains_key(&own.mark.position))
            .filter(|own| !known.contains_key(&own.mark.position) && own.line.check(channel).is_ok())
            .map(|own| (own.mark.position, own.line.clone()))
            .unzip();
        let results = self.screen(Source::Queue(&positions), channel.currency, &lines, &[]).await?;
        known.extend(positions.into_iter().zip(results.into_iter().map(|result| (now, result))));
        // Only an invalid payment has no result.
        let result = |own: &Outgoing| match withdrawn.get(&own.mark.position) {
            Some(reason) => Some(*reason),
            None => known.get(&own.mark.position).map_or(Some(Reason::FF01), |(_, result)| *result),
        };
        let results: Vec<Option<Reason>> = payments.iter().map(result).collect();
        self.with(|state| state.update(channel, |lane| lane.screened = known));
        Ok(results)
    }

    /// Submits ever smaller bundles until the ledger takes one, or the first payment has to wait. The refusals come from
    /// dry runs, and cover every limit that the ledger has: funds, credit lines, daily limits and freezes.
    async fn propose(
        &self,
        draft: &Draft,
        mut waiting: Waiting<'_>,
        mut enquiries: Vec<Line>,
        keys: &Keys<'_>,
    ) -> Result<(), Fault> {
        let (channel, mut refused) = (draft.channel, None::<Refused>);
        let route = waiting.first_route(&enquiries);
        loop {
            let plan = waiting.plan(route, &enquiries, refused);
            if !plan.unfunded.is_empty() {
                self.note_unfunded(channel, plan.unfunded.iter().filter_map(|index| waiting.payments.get(*index)));
            }
            if let Some(stalled) =
                plan.stalled.as_ref().filter(|_| plan.covered == 0 && waiting.payments.len() == LINES_MAX)
                && self.can_be_passed(channel, draft.page.end.position, stalled).await?
            {
                waiting.is_passed_later = true;
                continue;
            }
            if plan.covered == 0 && plan.lines.is_empty() && !draft.is_heartbeat_due {
                self.rest(channel);
                return Ok(());
            }
            let Submitted::Refused { code, message } = self.submit_bundle(draft, &plan, keys).await? else {
                return Ok(());
            };
            match code.as_str() {
                "interbank_wrong_sequence" => return self.resume_after(draft, &message).await,
                "interbank_wrong_readers" | "direct_wrong_readers" | "unauthorised" | "key_expired" => {
                    return Err(Fault::unavailable(message));
                }
                // A closing wakes the lane.
                "interbank_channel_full" => {
                    self.postpone(channel, self.now().saturating_add(REST_MILLISECONDS));
                    return Ok(());
                }
                _ if plan.lines.is_empty() => {
                    return Err(Fault::unavailable(format!("the shared ledger refused an empty bundle: {message}")));
                }
                _ => {}
            }
            let (total, reason) = (plan.total(), reason_of_refusal(&code));
            if total.is_zero() && !enquiries.is_empty() {
                let (answer, now) = ((NameMatch::NotAvailable, Some(reason)), self.now());
                self.with(|state| enquiries.iter().for_each(|line| state.enquiries.answer(line.uetr, answer, now)));
                self.booked.send_replace(());
                enquiries.clear();
            } else {
                refused = Some(Refused { total, reason });
                self.note_refusal(channel, reason, &message);
            }
        }
    }

    async fn submit_bundle(&self, draft: &Draft, plan: &Plan, keys: &Keys<'_>) -> Result<Submitted, Fault> {
        let (channel, sequence) = (draft.channel, draft.sequence);
        let id = self.bundle_id(channel, sequence)?;
        let Keys { own, readers, .. } = keys;
        // The other bank has published an unusable key. Its payments wait, and are then returned.
        let unsealed = |error: SealError| Ok(Submitted::Refused { code: String::new(), message: error.to_string() });
        let mut format = if self.with(|state| state.is_version_2) { Format::Version2 } else { Format::Version1 };
        let mut instructions = Vec::new();
        if plan.route == Route::Direct && !plan.lines.is_empty() {
            match self.seal_credits(channel.currency, &plan.lines, keys).await? {
                Ok(credits) => (format, instructions) = (Format::WithCredits, credits),
                Err(error) => return unsealed(error),
            }
        }
        let (total, root, note, body) = if plan.lines.is_empty() || plan.route == Route::Direct {
            (Amount::ZERO, Digest::ZERO, None, Bytes::default())
        } else {
            match seal(id, &plan.lines, readers, own) {
                Ok(sealed) => (sealed.total, sealed.root, Some(sealed.note), sealed.body),
                Err(error) => return unsealed(error),
            }
        };
        let (start, end) = draft.range(plan.covered);
        let (lanes, account) = (self.settings.lanes, lane_key(self.settings.settlement_account));
        let range = Bookmark { format, start, end, withheld: plan.withheld, lanes, account, resumed_at: 0 };
        let bookmark = range.seal(id, own)?;
        let (mode, expires) = (self.settings.mode, self.now().saturating_add(self.settings.lifetime_milliseconds));
        let send = Instruction::Send { channel, sequence, total, root, mode, expires, bookmark, note, body };
        instructions.insert(0, send.into());
        let submitted = self.parts.shared.submit_all(instructions, expires).await?;
        if submitted == Submitted::Applied {
            let heartbeat_at = self.now().saturating_add(HEARTBEAT_MILLISECONDS);
            self.with(|state| {
                state.enquiries.note_sent(&plan.lines);
                state.update(channel, |lane| lane.unfunded.note_sent(&plan.lines, plan.total()));
                state.advance(channel, sequence.saturating_add(1), range, heartbeat_at);
            });
            // Screening is down, and the next payments may be spared if they wait a moment.
            if plan.withheld == Some(Reason::AB06) && self.with(|state| !state.failing_hooks.is_empty()) {
                self.rest(channel);
            }
        }
        Ok(submitted)
    }

    /// Continues after the bundle that took the draft's sequence number.
    async fn resume_after(&self, draft: &Draft, refusal: &str) -> Result<(), Fault> {
        let has_moved =
            || self.with(|state| state.lanes.get(&draft.channel).is_some_and(|own| own.next_sequence > draft.sequence));
        if !has_moved() {
            self.refresh().await?;
        }
        if !has_moved() {
            return Err(Fault::unavailable(format!("bundle {} was refused: {refusal}", draft.sequence)));
        }
        self.with(|state| state.wake(draft.channel));
        Ok(())
    }

    fn note_refusal(&self, channel: Channel, reason: Reason, message: &str) {
        self.with(|state| {
            state.update(channel, |lane| {
                if lane.refusal.replace(reason).is_none() {
                    tracing::warn!("payments on {channel} wait: {message}");
                }
            });
        });
    }

    /// Runs the lane again at a time, or earlier if something wakes it.
    fn postpone(&self, channel: Channel, until: Timestamp) {
        self.with(|state| {
            state.update(channel, |lane| {
                (lane.heartbeat_at, lane.due_at) = (lane.heartbeat_at.max(until), lane.due_at.min(until));
            });
        });
    }

    /// Runs the lane again after a pause, and no earlier.
    fn rest(&self, channel: Channel) {
        let until = self.now().saturating_add(REST_MILLISECONDS);
        self.with(|state| state.update(channel, |lane| (lane.paused_until, lane.due_at) = (until, Timestamp::ZERO)));
    }
}
