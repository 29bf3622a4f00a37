//! Continuing with books that were restored to an earlier state, when their lost history cannot be recovered.
//!
//! A bookmark is lost if the books lack its end. Its range then means nothing, so payments are matched with lines by UETR.
//!
//! - an empty bundle first takes the channel's next sequence number, so no bundle that is still in flight can pay later;
//! - a payment after the last intact bookmark is settled if a lost bundle paid it, and otherwise returned. It is never sent;
//! - gateways stop until every channel has a new bookmark and the progress is recorded, so any step can be repeated.

use super::direct::check_credits;
use super::state::State;
use super::wait::final_reason;
use super::{Engine, VALIDITY_MILLISECONDS};
use crate::bookmark::{Bookmark, Format};
use crate::books::{Closing, Cursor, Mark, Outcome, Outgoing, Position, Progress, Queue, is_temporary};
use crate::fault::Fault;
use crate::shared::{Change, ClosedBundle, Ending, OpenBundle, Submitted};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, LineKind, Reason, Uetr, Verdict};
use syndic_types::account::AccountId;
use syndic_types::codec::Bytes;
use syndic_types::families::interbank::{Channel, FIRST_SEQUENCE, Instruction, LINES_MAX};
use syndic_types::hash::Digest;
use syndic_types::numbers::Amount;

/// What restored books have lost, and how the engine continues with them.
#[derive(Debug)]
pub struct Loss {
    /// The channels that have lost bookmarks. Without any, there is nothing to resume.
    pub channels: BTreeSet<Channel>,
    /// The payments that the books still have, and that bundles with lost bookmarks paid.
    pub settled: usize,
    /// The other payments that waited on those channels. They go back to their payers.
    pub returned: usize,
    /// The lines that were paid, and that the books had lost. On a private ledger, their payers' debits are lost too.
    pub missing: Vec<Missing>,
    /// Every closing up to here is booked.
    cursor: Cursor,
    /// The new bookmarks, each with its channel and sequence number.
    resets: Vec<(Channel, u64, Bookmark)>,
}

/// A line that the shared ledger paid, and that the books do not have.
#[derive(Debug, Clone)]
pub struct Missing {
    /// The acceptance.
    pub closing: Closing,
    /// The line.
    pub line: Line,
}

/// The shared ledger's events since the books' progress.
struct Survey {
    cursor: Cursor,
    /// The closings that are booked as usual, in order.
    intact: Vec<ClosedBundle>,
    gaps: Vec<Gap>,
}

/// Consecutive bundles of a channel whose bookmarks are lost.
struct Gap {
    channel: Channel,
    /// The end of the last intact bookmark.
    after: Position,
    /// Where the channel has resumed, if it has.
    until: Option<Position>,
    /// The sequence number and the bookmark of the last bundle.
    last: (u64, Bookmark),
    /// The first closing. It stands for the payments that are in no bundle.
    first: Option<Closing>,
    /// The bundles' payments and returns.
    lines: Vec<(Closing, Line, Verdict)>,
    /// The bookmarks of the bundles that have not closed yet, by sequence number.
    open: BTreeMap<u64, Bookmark>,
    /// The bundles that withheld payments.
    withholding: Vec<(Closing, Bookmark)>,
}

/// The payments that the books have in a gap, each with the closing that decides it, and the paid lines that are left.
struct Matched {
    outcomes: Vec<(Closing, (Outgoing, Outcome))>,
    missing: Vec<Missing>,
}

impl Engine {
    /// What resuming would do. It changes nothing.
    ///
    /// # Errors
    /// A ledger cannot be read, or the books have no progress.
    pub async fn assess_loss(&self) -> Result<Loss, Fault> {
        let survey = self.survey().await?;
        let (mut loss, head) = (Loss::at(survey.cursor), self.head_of_books().await?);
        for gap in &survey.gaps {
            let mut matched = self.match_gap(gap, head).await?;
            let mut waiting = self.waiting_before(gap, &survey).await?;
            for (_, (payment, _)) in &matched.outcomes {
                waiting.remove(&identity(&payment.line));
            }
            let count = waiting.len();
            matched.missing.retain(|paid| !waiting.remove(&identity(&paid.line)));
            loss.settled += count - waiting.len();
            loss.returned += waiting.len();
            loss.add(gap, matched);
        }
        Ok(loss)
    }

    /// The payments that would wait on a gap's channel once its intact closings are booked.
    async fn waiting_before(&self, gap: &Gap, survey: &Survey) -> Result<BTreeSet<Identity>, Fault> {
        let mut waiting = self.between_attempts(gap.channel).await?;
        for bundle in survey.intact.iter().filter(|bundle| bundle.closing.channel == gap.channel) {
            let send = self.parts.shared.instruction(bundle.sent).await?;
            let (outcomes, may_wait) =
                self.outcomes_of(bundle, &send, self.decided_lines(bundle, &send).await?).await?;
            for ((attempt, _), (payment, until)) in
                outcomes.iter().zip(self.deadlines(&bundle.closing, &outcomes).await?)
            {
                let is_latest = self.log(|log| log.place_of(payment.mark.position) == Some(attempt.mark.position));
                waiting.extend((may_wait && is_latest && until.is_some()).then_some(payment));
            }
        }
        waiting.retain(|payment| payment.line.kind.moves_money());
        Ok(waiting.iter().map(|payment| identity(&payment.line)).collect())
    }

    /// Books everything that restored books lack and that can be booked. [`Self::resume`] must follow.
    ///
    /// # Errors
    /// The same, or a booking failed. Repeating the call is safe.
    pub async fn book_loss(&self) -> Result<Loss, Fault> {
        let (survey, mut fences) = (self.survey().await?, BTreeSet::new());
        if survey.gaps.is_empty() {
            return Ok(Loss::at(survey.cursor));
        }
        for gap in survey.gaps.iter().filter(|gap| gap.until.is_none()) {
            let (sequence, last) = (gap.last.0.saturating_add(1), gap.last.1);
            let format = last.format.min(Format::Version2);
            let fence = Bookmark { format, start: last.end.position, withheld: None, resumed_at: 0, ..last };
            self.send_empty(gap.channel, sequence, fence).await?;
            fences.insert((gap.channel, sequence));
        }
        let (survey, mut readmitted) = (self.survey().await?, Vec::new());
        // A lost bundle may have paid a payment that waits, so each of those joins the gap.
        for gap in survey.gaps.iter().filter(|gap| gap.until.is_none()) {
            for bundle in survey.intact.iter().filter(|bundle| bundle.closing.channel == gap.channel) {
                self.book_closing(bundle).await?;
            }
            self.repeat_all(gap.channel).await?;
        }
        // An incoming return needs its original to be settled, and an incoming payment may queue a return that a gap paid.
        for gap in &survey.gaps {
            readmitted.extend(self.readmit(gap, |line| line.kind == LineKind::Payment).await?);
            let mut outcomes = self.match_gap(gap, self.head_of_books().await?).await?.outcomes;
            outcomes.retain(|(_, (_, outcome))| *outcome == Outcome::Settled);
            self.book_outcomes(&outcomes).await?;
        }
        for bundle in &survey.intact {
            self.book_closing(bundle).await?;
        }
        for gap in &survey.gaps {
            readmitted.extend(self.readmit(gap, |_| true).await?);
        }
        for gap in survey.gaps.iter().filter(|gap| gap.until.is_none()) {
            self.parts.books.restore_rejections(&gap.rejections()).await?;
        }
        self.parts.books.require_rejections().await?;
        self.parts.books.expire_directory().await?;
        let (mut loss, head) = (Loss::at(survey.cursor), self.head_of_books().await?);
        self.check_fences(&survey, &fences).await?;
        for gap in &survey.gaps {
            let mut matched = self.match_gap(gap, head).await?;
            self.mark_repeats(gap.channel, &mut matched).await?;
            self.book_outcomes(&matched.outcomes).await?;
            loss.add(gap, matched);
            if gap.until.is_none() {
                let reset =
                    Bookmark { start: head.position, end: head, resumed_at: survey.cursor.height, ..gap.last.1 };
                loss.resets.push((gap.channel, gap.last.0.saturating_add(1), reset));
            }
        }
        // These are in the books again, but are reported as `assess_loss` found them.
        if self.has_core_system() {
            loss.settled = loss.settled.saturating_sub(readmitted.len());
            loss.missing.extend(readmitted.into_iter().filter(|own| own.line.kind.moves_money()));
        }
        Ok(loss)
    }

    /// Lets the gateways start again, with the result of [`Self::book_loss`].
    ///
    /// # Errors
    /// A ledger did not take a write. Begin again with [`Self::book_loss`].
    pub async fn resume(&self, loss: &Loss) -> Result<(), Fault> {
        if loss.channels.is_empty() {
            return Ok(());
        }
        for (channel, sequence, bookmark) in &loss.resets {
            self.send_empty(*channel, *sequence, *bookmark).await?;
        }
        self.verify_witness().await?;
        self.parts.books.record_progress(Progress { chain: self.chain()?, cursor: loss.cursor }).await
    }

    /// Reads up to the present, and further until every lost bundle has closed.
    async fn survey(&self) -> Result<Survey, Fault> {
        self.with(|state| *state = State::new(&self.settings));
        let unknown = || Fault::stopped("the books have no record of a gateway, so they cannot be resumed");
        let cursor = self.connect().await?.ok_or_else(unknown)?.cursor;
        let present = self.parts.shared.snapshot(cursor.height).await?.cursor;
        let mut survey = Survey { cursor, intact: Vec::new(), gaps: Vec::new() };
        // The gap of each lost bundle that is open.
        let mut open: BTreeMap<(Channel, u64), usize> = BTreeMap::new();
        while survey.cursor < present || !open.is_empty() {
            let changes = self.parts.shared.changes(survey.cursor).await?;
            for change in changes.changes.into_iter().filter(|change| change.concerns(self.bank())) {
                match change {
                    Change::Sent { bundle, previous, bookmark } if bundle.channel.from == self.bank() => {
                        let gap = self.place(&mut survey.gaps, bundle, &previous, &bookmark).await?;
                        open.extend(gap.map(|gap| ((bundle.channel, bundle.sequence), gap)));
                    }
                    Change::Closed(bundle) => {
                        let gap = open.remove(&(bundle.closing.channel, bundle.closing.sequence));
                        self.add_closing(&mut survey, bundle, gap).await?;
                    }
                    Change::Sent { .. } | Change::Deposited(_) | Change::DepositClosed(_) => {}
                }
            }
            survey.cursor = changes.cursor;
        }
        Ok(survey)
    }

    /// The index of a bundle's gap, if its bookmark is lost.
    async fn place(
        &self,
        gaps: &mut Vec<Gap>,
        bundle: OpenBundle,
        previous: &[u8],
        sealed: &[u8],
    ) -> Result<Option<usize>, Fault> {
        let OpenBundle { channel, sequence, .. } = bundle;
        let bookmark = self.open_bookmark(channel, sequence, sealed)?;
        if let Some((index, gap)) =
            gaps.iter_mut().enumerate().find(|(_, gap)| gap.channel == channel && gap.until.is_none())
        {
            // Any other bookmark continues the lost history.
            if bookmark.resumed_at != 0 && !self.is_lost(bookmark.end).await? {
                gap.until = Some(bookmark.start);
                return Ok(None);
            }
            gap.last = (sequence, bookmark);
            gap.open.insert(sequence, bookmark);
            return Ok(Some(index));
        }
        if !self.is_lost(bookmark.end).await? {
            return Ok(None);
        }
        if !self.with(|state| state.lanes.contains_key(&channel)) {
            return Err(Fault::stopped(format!(
                "{channel} has lost bundles: add its bank and currency to the configuration"
            )));
        }
        let intact = match sequence {
            FIRST_SEQUENCE => Mark::START,
            _ => self.open_bookmark(channel, sequence.saturating_sub(1), previous)?.end,
        };
        self.verify(intact).await?;
        self.advance_witness(intact).await?;
        let (after, last) = (intact.position, (sequence, bookmark));
        let (lines, open, withholding) = (Vec::new(), BTreeMap::from([last]), Vec::new());
        gaps.push(Gap { channel, after, until: None, last, first: None, lines, open, withholding });
        Ok(Some(gaps.len() - 1))
    }

    async fn add_closing(&self, survey: &mut Survey, bundle: ClosedBundle, gap: Option<usize>) -> Result<(), Fault> {
        self.check_order(&bundle)?;
        if let Some(gap) = gap.and_then(|index| survey.gaps.get_mut(index)) {
            gap.open.get(&bundle.closing.sequence).map_or(Ok(()), |bookmark| check_credits(&bundle, *bookmark))?;
            if bundle.ending != Ending::Empty {
                let send = self.parts.shared.instruction(bundle.sent).await?;
                let lines = self.decided_lines(&bundle, &send).await?.into_iter();
                let payments = lines.filter(|(line, _)| line.kind != LineKind::Enquiry);
                gap.lines.extend(payments.map(|(line, verdict)| (bundle.closing, line, verdict)));
            }
            let bookmark = gap.open.remove(&bundle.closing.sequence).filter(|own| own.withheld.is_some());
            gap.withholding.extend(bookmark.map(|bookmark| (bundle.closing, bookmark)));
            gap.first.get_or_insert(bundle.closing);
        } else if bundle.is_booked_by(self.bank()) {
            survey.intact.push(bundle);
        }
        Ok(())
    }

    async fn is_lost(&self, mark: Mark) -> Result<bool, Fault> {
        match self.verify(mark).await {
            Err(Fault::Stopped(_)) => Ok(true),
            verified => verified.map(|()| false),
        }
    }

    /// An end of the books that includes every booking so far.
    async fn head_of_books(&self) -> Result<Mark, Fault> {
        let head = self.parts.books.head(Position::default()).await?;
        if head.position < self.with(|state| state.witness.position) {
            return Err(Fault::unavailable("the server of the books is behind"));
        }
        Ok(head)
    }

    /// Checks that this call's empty bundles are still the last of their channels, before a payment is returned.
    async fn check_fences(&self, survey: &Survey, fences: &BTreeSet<(Channel, u64)>) -> Result<(), Fault> {
        let heads = self.parts.shared.snapshot(survey.cursor.height).await?.channels;
        for gap in survey.gaps.iter().filter(|gap| gap.until.is_none()) {
            let (channel, next_sequence) = (gap.channel, gap.last.0.saturating_add(1));
            let is_last = heads.iter().any(|head| (head.channel, head.next_sequence) == (channel, next_sequence));
            if !is_last || !fences.contains(&(channel, gap.last.0)) {
                return Err(Fault::unavailable(format!("another process has sent on {channel}: stop the gateways")));
            }
        }
        Ok(())
    }

    async fn match_gap(&self, gap: &Gap, head: Mark) -> Result<Matched, Fault> {
        let queue = Queue { channel: gap.channel, lanes: gap.last.1.lanes };
        let (mut after, until, mut payments) = (gap.after, gap.until.unwrap_or(head.position), Vec::new());
        while after < until {
            let page = self.read_queue(queue, after, Some(until)).await?;
            if page.end.position <= after {
                return Err(Fault::unavailable("the server of the books is behind"));
            }
            after = page.end.position;
            payments.extend(page.payments);
        }
        let first = gap.first.ok_or_else(|| Fault::stopped("a lost bundle has not closed"))?;
        Ok(gap.decide(payments, first))
    }

    async fn readmit(&self, gap: &Gap, is_wanted: fn(&Line) -> bool) -> Result<Vec<Missing>, Fault> {
        let mut missing = self.match_gap(gap, self.head_of_books().await?).await?.missing;
        missing.retain(|own| gap.until.is_none() && is_wanted(&own.line));
        let lines: Vec<Line> = missing.iter().map(|own| own.line.clone()).collect();
        if !lines.is_empty() {
            self.parts.books.readmit(gap.channel, &lines).await?;
        }
        Ok(missing)
    }

    /// Gives `AM05` to the unsent payments that repeat a lost one, so that nobody is told to pay them again. A pull that is
    /// booked again makes such a payment.
    async fn mark_repeats(&self, channel: Channel, matched: &mut Matched) -> Result<(), Fault> {
        let all = matched.outcomes.iter_mut().map(|(_, decided)| decided);
        let mut unsent: Vec<_> = all.filter(|(_, outcome)| *outcome == Outcome::Returned(Reason::MS03)).collect();
        for group in unsent.chunks_mut(LINES_MAX) {
            let payments: Vec<Outgoing> = group.iter().map(|decided| decided.0.clone()).collect();
            let repeats = self.parts.books.repeats(channel, &payments).await?;
            for decided in group.iter_mut().filter(|decided| repeats.contains(&decided.0.mark.position)) {
                decided.1 = Outcome::Returned(Reason::AM05);
            }
        }
        Ok(())
    }

    async fn book_outcomes(&self, outcomes: &[(Closing, (Outgoing, Outcome))]) -> Result<(), Fault> {
        let mut groups: Vec<(Closing, Vec<(Outgoing, Outcome)>)> = Vec::new();
        for (closing, outcome) in outcomes {
            match groups.last_mut() {
                Some((last, group)) if last == closing && group.len() < LINES_MAX => group.push(outcome.clone()),
                _ => groups.push((*closing, vec![outcome.clone()])),
            }
        }
        for (closing, group) in groups {
            self.conclude_attempts(&closing, &group, false).await?;
        }
        Ok(())
    }

    async fn send_empty(&self, channel: Channel, sequence: u64, bookmark: Bookmark) -> Result<(), Fault> {
        let (own, _) = self.own_key().await?;
        let bookmark = bookmark.seal(self.bundle_id(channel, sequence)?, own)?;
        let (mode, expires) = (self.settings.mode, self.now().saturating_add(VALIDITY_MILLISECONDS));
        let (total, root, body) = (Amount::ZERO, Digest::ZERO, Bytes::default());
        let send = Instruction::Send { channel, sequence, total, root, mode, expires, bookmark, note: None, body };
        match self.parts.shared.submit(send.into(), expires).await? {
            Submitted::Applied => Ok(()),
            Submitted::Refused { message, .. } => {
                Err(Fault::unavailable(format!("the shared ledger refused an empty bundle on {channel}: {message}")))
            }
        }
    }
}

/// What makes a payment the same as a line. A return that is queued again may have another reason.
type Identity = (Uetr, Amount, AccountId, AccountId);

const fn identity(line: &Line) -> Identity {
    (line.uetr, line.amount, line.payer.account, line.payee.account)
}

/// Whether a rejection ends a line. A return that failed for a temporary reason was queued again.
fn is_final(line: &Line, reason: Reason) -> bool {
    line.kind == LineKind::Payment || !is_temporary(reason)
}

impl Gap {
    /// The lines that were rejected for good, or that expired.
    fn rejections(&self) -> Vec<(Closing, Line, Reason)> {
        let rejections = self.lines.iter().filter_map(|(closing, line, verdict)| match *verdict {
            Verdict::Rejected(reason) if is_final(line, reason) => Some((*closing, line.clone(), final_reason(reason))),
            _ => None,
        });
        rejections.collect()
    }

    /// The bundle that withheld a payment, and why. A payment that is newer than a bundle only reuses a position in its range.
    fn withheld(&self, payment: &Outgoing) -> Option<(Closing, Reason)> {
        let position = payment.mark.position;
        let (closing, bookmark) = self.withholding.iter().find(|(closing, bookmark)| {
            bookmark.start < position && position <= bookmark.end.position && payment.time <= closing.time
        })?;
        bookmark.withheld.filter(|reason| is_final(&payment.line, *reason)).map(|reason| (*closing, reason))
    }

    /// Each paid line settles one payment. A payment that is in no line is returned with the closing `otherwise`.
    fn decide(&self, payments: Vec<Outgoing>, otherwise: Closing) -> Matched {
        let mut paid: BTreeMap<Identity, Vec<Missing>> = BTreeMap::new();
        let mut unpaid: BTreeMap<Identity, (Closing, Reason)> = BTreeMap::new();
        for (closing, line, verdict) in &self.lines {
            match verdict {
                Verdict::Accepted => {
                    paid.entry(identity(line)).or_default().push(Missing { closing: *closing, line: line.clone() });
                }
                // A return is parked instead of queued again: the lost history may have dealt with it.
                Verdict::Rejected(reason) if is_final(line, *reason) => {
                    unpaid.insert(identity(line), (*closing, *reason));
                }
                Verdict::Rejected(_) | Verdict::Answered(..) => {}
            }
        }
        let mut outcomes = Vec::new();
        for payment in payments {
            let key = identity(&payment.line);
            let (closing, outcome) = match (paid.get_mut(&key).and_then(Vec::pop), unpaid.get(&key)) {
                (Some(line), _) => (line.closing, Outcome::Settled),
                (None, Some((closing, reason))) => (*closing, Outcome::Returned(*reason)),
                (None, None) => {
                    let (closing, reason) = self.withheld(&payment).unwrap_or((otherwise, Reason::MS03));
                    (closing, Outcome::Returned(reason))
                }
            };
            outcomes.push((closing, (payment, outcome)));
        }
        Matched { outcomes, missing: paid.into_values().flatten().collect() }
    }
}

impl Loss {
    const fn at(cursor: Cursor) -> Self {
        Self { channels: BTreeSet::new(), settled: 0, returned: 0, missing: Vec::new(), cursor, resets: Vec::new() }
    }

    fn add(&mut self, gap: &Gap, mut matched: Matched) {
        matched.outcomes.retain(|(_, (payment, _))| payment.line.kind.moves_money());
        let settled = matched.outcomes.iter().filter(|(_, (_, outcome))| *outcome == Outcome::Settled).count();
        self.channels.insert(gap.channel);
        self.settled += settled;
        self.returned += matched.outcomes.len() - settled;
        self.missing.extend(matched.missing.into_iter().filter(|own| own.line.kind.moves_money()));
    }
}
