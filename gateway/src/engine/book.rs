//! The job that writes a closed bundle into the books. What it writes follows from the shared ledger and the books' history
//! alone, so every gateway writes the same, however often.

use super::Engine;
use super::direct::check_credits;
use super::state::Unbooked;
use crate::bookmark::{Bookmark, Format};
use crate::books::{Outcome, Outgoing, PENDING, Queue, is_temporary};
use crate::fault::Fault;
use crate::shared::{ClosedBundle, Ending};
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, LineKind, Opened, Reason, Sealed, Verdict};
use syndic_types::families::direct::Subject;
use syndic_types::families::interbank::{Channel, Instruction, LINES_MAX};

/// The most deposits that are booked at the same time.
const DEPOSITS_AT_ONCE: usize = 64;

impl Engine {
    pub(super) async fn book(&self, channel: Channel) -> Result<(), Fault> {
        let oldest: Vec<Unbooked> = self.with(|state| {
            let waiting = state.unbooked.iter().filter(|own| own.bundle.closing.channel == channel);
            let count = waiting.clone().take(DEPOSITS_AT_ONCE).take_while(|own| is_plain_deposit(&own.bundle)).count();
            waiting.take(count.max(1)).cloned().collect()
        });
        let mut result = Ok(());
        let bookings: Vec<_> = oldest.iter().map(|own| self.book_closing(&own.bundle)).collect();
        for (own, booked) in oldest.iter().zip(futures::future::join_all(bookings).await) {
            match booked {
                Ok(()) => self.with(|state| {
                    state.unbooked.retain(|other| other.bundle.closing != own.bundle.closing);
                    state.last_booked = state.last_booked.max(Some(own.resume));
                }),
                Err(Fault::Stopped(_)) => return booked,
                Err(Fault::Unavailable(_)) => result = booked,
            }
        }
        result
    }

    pub(super) async fn book_closing(&self, bundle: &ClosedBundle) -> Result<(), Fault> {
        if let Ending::Delivered(delivery) = &bundle.ending {
            let line = self.delivered_line(bundle, **delivery).await?;
            let is_flagged = delivery.subject == Subject::Return && self.is_flagged(**delivery, &line).await?;
            self.verify_witness().await?;
            return self.credit(bundle, vec![(line, Verdict::Accepted)], is_flagged).await;
        }
        let (send, verified) = futures::join!(self.parts.shared.instruction(bundle.sent), self.verify_witness());
        verified?;
        let send = send?;
        let lines = self.decided_lines(bundle, &send).await?;
        if bundle.closing.channel.from == self.bank() {
            let (outcomes, may_wait) = self.outcomes_of(bundle, &send, lines).await?;
            self.conclude(bundle, outcomes, may_wait).await
        } else {
            self.credit(bundle, lines, false).await
        }
    }

    /// The bundle's lines with their verdicts, which must explain the amount that the ledger moved.
    pub(super) async fn decided_lines(
        &self,
        bundle: &ClosedBundle,
        send: &Instruction,
    ) -> Result<Vec<(Line, Verdict)>, Fault> {
        if send.bundle() != (bundle.closing.channel, bundle.closing.sequence) {
            return Err(difference(bundle, "the node returned the instruction of another bundle"));
        }
        if let Ending::Direct(results) = &bundle.ending {
            return self.credited_lines(bundle, results).await;
        }
        let id = self.bundle_id(bundle.closing.channel, bundle.closing.sequence)?;
        let opened = Sealed::of(send).map(|sealed| sealed.open(id, &self.parts.keys)).transpose();
        let opened = opened.map_err(|error| difference(bundle, &format!("{error}; check `sealing_key_files`")))?;
        let mut lines: Vec<(Line, Verdict)> = Vec::new();
        if let Some(opened) = &opened {
            let verdicts = self.verdicts(bundle, opened).await?;
            lines.extend(opened.lines().iter().cloned().zip(verdicts));
        }
        let accepted = lines.iter().filter(|(_, verdict)| *verdict == Verdict::Accepted);
        if accepted.map(|(line, _)| u128::from(line.amount.get())).sum::<u128>() != u128::from(bundle.settled.get()) {
            return Err(difference(bundle, "its accepted lines do not add up to the amount that was settled"));
        }
        Ok(lines)
    }

    async fn verdicts(&self, bundle: &ClosedBundle, opened: &Opened) -> Result<Vec<Verdict>, Fault> {
        let all_rejected = |reason: Reason| vec![Verdict::Rejected(reason); opened.lines().len()];
        let rejected = match &bundle.ending {
            Ending::Accepted(rejected) => rejected,
            Ending::Rejected(reason) => return Ok(all_rejected(*reason)),
            Ending::Expired => return Ok(all_rejected(Reason::AB05)),
            Ending::Cancelled | Ending::Empty => return Ok(all_rejected(Reason::AG01)),
            Ending::Direct(_) | Ending::Delivered(_) => return Err(difference(bundle, "it cannot have a body")),
        };
        // The note has only reason codes and the results of enquiries, which the receiver does not need.
        let has_enquiry = opened.lines().iter().any(|line| line.kind == LineKind::Enquiry);
        let mut note = None;
        if bundle.closing.channel.from == self.bank() && (has_enquiry || !rejected.is_empty()) {
            let answer = self.parts.shared.instruction(bundle.closed).await?;
            if let Instruction::Accept { note: given, .. } = answer {
                note = given;
            }
        }
        Ok(opened.verdicts(rejected, note.as_ref(), &self.parts.keys))
    }

    async fn credit(&self, bundle: &ClosedBundle, lines: Vec<(Line, Verdict)>, is_flagged: bool) -> Result<(), Fault> {
        // A line that was not accepted may be repeated, so its hold stays.
        let ended = lines.iter().filter_map(|(line, verdict)| match *verdict {
            Verdict::Accepted => Some((line, Outcome::Settled)),
            Verdict::Rejected(_) | Verdict::Answered(..) => None,
        });
        let ended: Vec<(&Line, Outcome)> = ended.collect();
        self.end_holds(bundle.closing.channel.currency, ended).await?;
        let rejected = lines.iter().filter(|(_, verdict)| matches!(verdict, Verdict::Rejected(_))).count();
        let accepted = (0..=u8::MAX).zip(lines).filter(|(_, (_, verdict))| *verdict == Verdict::Accepted);
        let accepted: Vec<(u8, Line)> = accepted.map(|(index, (line, _))| (index, line)).collect();
        if !accepted.is_empty() {
            let mark = if is_flagged {
                self.parts.books.credit_flagged(&bundle.closing, &accepted).await?
            } else {
                self.parts.books.credit(&bundle.closing, &accepted).await?
            };
            self.advance_witness(mark).await?;
        }
        self.count_payments("incoming", "settled", accepted.len());
        self.count_payments("incoming", "returned", rejected);
        Ok(())
    }

    /// What an outgoing bundle decided for each payment in its range, and whether they may wait. They may not if a gateway
    /// of release 0.3.0 can read the bookmark, because it would refund them.
    pub(super) async fn outcomes_of(
        &self,
        bundle: &ClosedBundle,
        send: &Instruction,
        lines: Vec<(Line, Verdict)>,
    ) -> Result<(Vec<(Outgoing, Outcome)>, bool), Fault> {
        let (channel, sequence) = (bundle.closing.channel, bundle.closing.sequence);
        let Instruction::Send { bookmark, .. } = send else {
            return Err(difference(bundle, "the node returned an instruction that did not send it"));
        };
        let bookmark = self.open_bookmark(channel, sequence, bookmark)?;
        check_credits(bundle, bookmark)?;
        let (enquiries, sent): (Vec<_>, Vec<_>) =
            lines.into_iter().partition(|(line, _)| line.kind == LineKind::Enquiry);
        self.note_answers(&enquiries);
        let mut sent = sent.into_iter().peekable();
        let mut outcomes: Vec<(Outgoing, Outcome)> = Vec::new();
        for payment in self.covered(bundle, bookmark).await? {
            let outcome = match sent.next_if(|(line, _)| is_same(line, &payment.line)) {
                Some((_, Verdict::Accepted)) => Outcome::Settled,
                Some((_, Verdict::Rejected(reason))) => Outcome::Returned(reason),
                Some((_, Verdict::Answered(..))) | None => {
                    let invalid = payment.line.check(channel).err().map(|fault| fault.reason());
                    Outcome::Returned(invalid.or(bookmark.withheld).unwrap_or(Reason::MS03))
                }
            };
            outcomes.push((payment, outcome));
        }
        if let Some((line, _)) = sent.next() {
            let report = format!("the books do not have its payment {}; they were restored or changed", line.uetr);
            return Err(difference(bundle, &report));
        }
        Ok((outcomes, bookmark.format != Format::Version1))
    }

    async fn conclude(
        &self,
        bundle: &ClosedBundle,
        outcomes: Vec<(Outgoing, Outcome)>,
        may_wait: bool,
    ) -> Result<(), Fault> {
        let channel = bundle.closing.channel;
        // Before the booking, which queues such a return again.
        if outcomes.iter().any(|(payment, outcome)| is_queued_again(&payment.line, *outcome)) {
            let now = self.now();
            self.with(|state| state.update(channel, |lane| lane.delay_returns(now)));
        } else if outcomes.iter().any(|(_, outcome)| *outcome == Outcome::Settled) {
            self.with(|state| state.update(channel, |lane| lane.return_pause = 0));
        }
        let outcomes = self.conclude_attempts(&bundle.closing, &outcomes, may_wait).await?;
        let settled = outcomes.iter().filter(|(_, outcome)| *outcome == Outcome::Settled).count();
        self.count_payments("outgoing", "settled", settled);
        self.count_payments("outgoing", "returned", outcomes.len() - settled);
        Ok(())
    }

    /// The payments in a bookmark's range.
    async fn covered(&self, bundle: &ClosedBundle, bookmark: Bookmark) -> Result<Vec<Outgoing>, Fault> {
        let queue = Queue { channel: bundle.closing.channel, lanes: bookmark.lanes };
        let (mut after, end) = (bookmark.start, bookmark.end.position);
        let mut payments: Vec<Outgoing> = Vec::new();
        while after < end {
            let page = self.read_queue(queue, after, Some(end)).await?;
            if page.end.position <= after {
                self.verify(bookmark.end).await?;
                return Err(Fault::unavailable("the books have not reached the end of the bundle's range"));
            }
            after = page.end.position;
            payments.extend(page.payments);
            // A gateway of release 0.3.0 does not see the notices in its range. They fail, like any line that is withheld.
            if payments.iter().filter(|own| own.line.kind.moves_money()).count() > LINES_MAX {
                return Err(difference(bundle, "the books have more payments in its range than when it was sent"));
            }
        }
        if bookmark.start < end {
            self.verify(bookmark.end).await?;
        }
        Ok(payments)
    }

    fn note_answers(&self, enquiries: &[(Line, Verdict)]) {
        let now = self.now();
        for (line, verdict) in enquiries {
            let answer = match *verdict {
                Verdict::Answered(result, reason) => (result, reason),
                Verdict::Rejected(reason) => (NameMatch::NotAvailable, Some(reason)),
                Verdict::Accepted => (NameMatch::NotAvailable, None),
            };
            self.with(|state| state.enquiries.answer(line.uetr, answer, now));
        }
        if !enquiries.is_empty() {
            self.booked.send_replace(());
        }
    }

    pub(super) fn count_payments(&self, direction: &str, outcome: &str, count: usize) {
        self.parts.metrics.payments.with_label_values(&[direction, outcome]).inc_by(count as u64);
    }
}

/// Whether it is a payment from a shared account, whose booking depends on no other.
fn is_plain_deposit(bundle: &ClosedBundle) -> bool {
    matches!(&bundle.ending, Ending::Delivered(own) if own.subject == Subject::Payment && !own.amount.is_zero())
}

fn is_queued_again(line: &Line, outcome: Outcome) -> bool {
    // The log already paces a notice that waits, and its attempts use none of the daily limit.
    let is_waiting_notice = !line.kind.moves_money() && outcome == Outcome::Returned(PENDING);
    !is_waiting_notice
        && line.kind.subject().is_some()
        && matches!(outcome, Outcome::Returned(reason) if is_temporary(reason))
}

/// Whether two lines are the same payment. Names and addresses may have changed in the books since it was sent.
fn is_same(left: &Line, right: &Line) -> bool {
    let essentials = |line: &Line| (line.uetr, line.kind, line.amount, line.payer.account, line.payee.account);
    essentials(left) == essentials(right)
}

pub(super) fn difference(bundle: &ClosedBundle, report: &str) -> Fault {
    let closing = bundle.closing;
    Fault::stopped(format!(
        "cannot book bundle {} of {}, which closed in transaction {}: {report}",
        closing.sequence, closing.channel, closing.transaction
    ))
}
