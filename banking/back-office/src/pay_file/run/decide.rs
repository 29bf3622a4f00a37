//! The second stage of a run: deciding, before anything is sent, which rows were paid before, edited, moved or are new.

mod answering;
mod comparing;
mod dropped;
mod identities;
mod reviewing;
mod verdicts;

use super::PayFile;
use super::notes::{FAULTS_SHOWN, note_warnings};
use super::read::{Job, Traits, Work};
use super::rows::EarlierRows;
use super::stored::Timing;
use crate::clock::now;
use crate::failure::{Exit, Failure, NEW_ID_HINT};
use crate::feedback;
use crate::pay_file::columns::Fault;
use crate::pay_file::input::Input;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::{Found, Payments};
use crate::pay_file::questions::{self, Answer, Topic};
use crate::statuses::Unreceived;
use answering::{cancelled_among, claims_of, keep_cancelled};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use syndic_client::api::coverage::MISSING_HISTORY_HINT;
use syndic_client::api::duplicates::{DOUBTS_SINCE, PaymentCheck, PaymentCheckStatus};
use syndic_client::api::file_review::FileReview;
use syndic_client::time_text::utc;
use syndic_types::instruction::PaymentId;
use verdicts::Decided;

/// The decisions about a file. Rows are named by their place in its orders.
pub(super) struct Judged {
    /// The rows that are not to be sent.
    pub(super) outcomes: BTreeMap<usize, Outcome>,
    /// The rows that were paid before.
    pub(super) earlier: EarlierRows,
    /// How many rows say something else than when they were sent or paid.
    pub(super) edited: usize,
    pub(super) decided: Decided,
    pub(super) review: FileReview,
    /// Whether the other rows may be paid.
    pub(super) verdict: Result<(), Failure>,
}

/// Sends nothing. Open questions are written to their file.
pub(super) async fn decide(job: &Job<'_>, work: &mut Work) -> Result<Judged, Failure> {
    job.command
        .judge(&job.payments(), &mut work.orders, (&job.input, &mut work.timing, &job.written.questions), &job.traits)
        .await
}

impl PayFile {
    /// Compares the file with the ledger and the journal, and sends nothing. If the command stores rows, the pending ones get no
    /// outcome, because storing resumes them. Open questions are written to the file in `context`.
    async fn judge(
        &self,
        payments: &Payments<'_>,
        orders: &mut [Order],
        (input, timing, file): (&Input<'_>, &mut Timing, &Path),
        traits: &Traits,
    ) -> Result<Judged, Failure> {
        let mut checked = self.find_duplicates(payments, orders, (input, timing), traits, self.revive).await;
        let dropped = match &checked {
            Ok(findings) => dropped::find(payments, orders, findings, timing).await?,
            Err(_) => Vec::new(),
        };
        let mut about_dropped: Vec<_> = dropped.iter().map(|line| line.question(payments)).collect();
        let still_paid = match traits.rules.waiver(DOUBTS_SINCE) {
            Some(upgrade) => {
                about_dropped.drain(..).map(|each| format!("{}, which is still paid; {upgrade}", each.text)).collect()
            }
            None => Vec::new(),
        };
        if !about_dropped.is_empty() {
            self.answer(payments, &mut about_dropped, true)?;
            if dropped::apply(&dropped, &about_dropped, timing)? {
                checked = self.find_duplicates(payments, orders, (input, timing), traits, self.revive).await;
            }
        }
        let context @ (_, timing, _) = (input, &*timing, file);
        let (cancelled, no_finding) =
            (checked.as_ref().map(cancelled_among).unwrap_or_default(), PaymentCheck::default());
        let about_cancelled = self.ask_about_cancelled(payments, orders, &cancelled)?;
        if about_cancelled.iter().any(|question| question.answer == Some(Answer::Pay)) {
            checked = self.find_duplicates(payments, orders, (input, timing), traits, true).await;
            checked.iter_mut().for_each(|findings| keep_cancelled(findings, &about_cancelled));
        }
        // A key says nothing about the invoice or period that it paid.
        if let Err(failure) = &checked
            && orders.iter().any(|order| order.identity().is_some())
        {
            return Err(failure.clone());
        }
        let may_be_used = |place: &usize| match &checked {
            Ok(all) => {
                let has_key = |(order, own): (&Order, &PaymentCheck)| {
                    own.status != PaymentCheckStatus::New && !identities::ignores_own_key(order, own)
                };
                all.used.contains(place) || orders.get(*place).zip(all.checks.get(place)).is_some_and(has_key)
            }
            Err(_) => true,
        };
        let mut found =
            payments.find(&Vec::from_iter(orders.iter().enumerate().filter(|(place, _)| may_be_used(place)))).await?;
        self.check_compared(&found)?;
        for place in super::sealed::check_key(payments, orders, &mut found).await? {
            // The node saw another tag, and so another payment.
            if let Ok(findings) = &mut checked {
                findings.checks.remove(&place);
            }
        }
        // A file that is paid in full under its own keys needs no check.
        let paid =
            found.outcomes.values().filter(|own| matches!(own, Outcome::PaidBefore { .. } | Outcome::Unknown { .. }));
        let gap = checked.as_ref().err().filter(|_| paid.count() < orders.len()).cloned();
        let findings = checked.unwrap_or_default();
        if timing.stores_any() || !timing.replaced.is_empty() {
            found.outcomes.retain(|_, outcome| !matches!(outcome, Outcome::Pending { .. }));
        }
        let Found { mut outcomes, payments: paid, otherwise, pending_otherwise } = found;
        let mut earlier = EarlierRows { payments: paid, ..EarlierRows::default() };
        let open = about_dropped.iter().filter(|each| each.answer.is_none());
        open.take(FAULTS_SHOWN)
            .for_each(|each| feedback::note(format_args!("{}: {}", self.input.file.display(), each.text)));
        let mut asked = [about_cancelled, about_dropped].concat();
        let mut decided =
            self.decide((payments, &findings), &mut asked, orders, context, (&mut outcomes, &mut earlier))?;
        decided.warnings.extend(still_paid);
        for (owner, claim) in claims_of(&asked) {
            decided.claims.entry(owner).or_default().push(claim);
        }
        decided.claims.retain(|_, claims| !claims.is_empty());
        let mut edited = self.edited_rows(payments, orders, &decided.rows, &mut outcomes);
        let unreceived = Unreceived::among(payments.client, otherwise.values().copied().collect()).await;
        for (place, id) in otherwise {
            let (Some(own), Some(outcome)) = (unreceived.get(&id), outcomes.get_mut(&place)) else { continue };
            let leaves_ledger = orders.get(place).is_some_and(|order| order.routed.is_some());
            edited.extend(mark_unreceived(outcome, id, own, leaves_ledger).map(|reason| (place, reason)));
        }
        for place in pending_otherwise {
            if let Some(Outcome::Pending { detail }) = outcomes.get(&place) {
                edited.insert(place, detail.clone());
            }
        }
        let rows: BTreeMap<usize, &String> = edited
            .iter()
            .chain(&decided.questions)
            .filter_map(|(place, text)| Some((orders.get(*place)?.line, text)))
            .collect();
        self.show(input, rows.iter().map(|(line, reason)| Fault::on_line(*line, "", reason)));
        note_warnings(&decided.warnings);
        let review = self.review((payments, timing), (orders, &outcomes), &findings, &asked).await?;
        let mut verdict = gap.or(decided.stop.take()).map_or(Ok(()), Err);
        let replacing = answering::check_replaceable(payments, (orders, &asked), timing).await;
        if verdict.is_ok() {
            let undecided = edited.iter().filter(|(place, _)| !decided.rows.contains(place));
            asked.extend(self.ask_about_edited(payments, orders, undecided, &no_finding)?);
            verdict = self.check_answered(payments, asked, file).and(replacing);
        }
        if verdict.is_ok() {
            verdict = check_nothing_open(payments, orders, &outcomes).await;
        }
        Ok(Judged { outcomes, earlier, edited: edited.len(), decided, review, verdict })
    }

    /// Fails if a paid order cannot be compared with its row.
    fn check_compared(&self, found: &Found) -> Result<(), Failure> {
        let uncompared = found.outcomes.values().filter(|outcome| matches!(outcome, Outcome::Unknown { .. })).count();
        if uncompared == 0 || self.accept_changes {
            return Ok(());
        }
        let error = format!(
            "{uncompared} orders were already paid before protocol 4, but no node can confirm that the payments match the \
             file; no new payment was made"
        );
        Err(Failure::new(Exit::Unreachable, error).hint(format!(
            "{MISSING_HISTORY_HINT}. The credential must be allowed to read both sides of the payments. \
             --accept-changes reports these orders as unknown"
        )))
    }

    /// The rows that were edited since they were sent or paid, each with the reason.
    fn edited_rows(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        decided: &BTreeSet<usize>,
        outcomes: &mut BTreeMap<usize, Outcome>,
    ) -> BTreeMap<usize, String> {
        let comparison = payments.noted.compare(orders);
        let is_declared = orders.iter().any(|order| order.identity().is_some());
        for (id, payer) in comparison.gone.iter().take(FAULTS_SHOWN).filter(|_| !self.only_new && !is_declared) {
            feedback::note(format_args!("note:  order {id} of {payer} was sent earlier and is no longer in the file"));
        }
        let mut edited: BTreeMap<usize, String> = BTreeMap::new();
        for (place, outcome) in outcomes.iter() {
            if let Outcome::PaidOtherwise { detail, .. } = outcome {
                edited.insert(*place, format!("the order was already paid: {detail}"));
            }
        }
        for (place, sent) in comparison.changed {
            // What was paid is compared with its payment, whatever else was sent for it.
            let Some(order) = orders.get(place).filter(|_| !outcomes.contains_key(&place)) else { continue };
            // The ledger pays at most one version of it.
            if order.identity().is_some() {
                continue;
            }
            let Some(sent) = sent else {
                let reason = "the order was sent earlier with different details, and that version may still be paid";
                edited.insert(place, reason.to_owned());
                continue;
            };
            // The payer's own payments were compared by their details, which say more than a similar id.
            if (self.only_new || (!self.allow_similar && !decided.is_empty()))
                && sent.ends_with(&format!(" of {}", order.payer))
            {
                continue;
            }
            // The ledger knows an order by payer and id: under another of them it would pay the same row again.
            let detail = format!("not paid again: it was sent earlier as {sent}");
            edited.insert(place, detail.clone());
            outcomes.insert(place, Outcome::not_sent(detail));
        }
        edited
    }

    /// Saves the open questions about cancelled, edited and dropped rows. Only one about a cancelled row may stay open.
    fn check_answered(
        &self,
        payments: &Payments<'_>,
        asked: Vec<questions::Question<'_>>,
        file: &Path,
    ) -> Result<(), Failure> {
        let edited =
            asked.iter().filter(|each| each.topic == Topic::Edited && each.answer != Some(Answer::Same)).count();
        let has_cancelled = asked.iter().any(|each| each.topic == Topic::Cancelled && each.answer.is_none());
        let dropped = asked.iter().filter(|each| each.topic == Topic::Dropped && each.answer.is_none()).count();
        let is_saved = (edited + dropped > 0 || has_cancelled)
            && questions::save(file, payments.run.as_str(), asked, payments.assets);
        let answering =
            |word: &str| format!("write `{word}` in the first column of {0}, and add --decisions {0}", file.display());
        if has_cancelled && is_saved {
            feedback::note(format_args!("note:  to pay a cancelled row after all, {}", answering("pay")));
        }
        if dropped > 0 {
            let error = format!(
                "{}: a waiting file would still pay {dropped} row(s) that this export lacks",
                self.input.file.display()
            );
            let hint = format!(
                "if this export replaces that file, {}; write `pay` if the rows are still owed",
                answering("skip")
            );
            return Err(crate::duplicates::refusal(&error, &hint));
        }
        if edited == 0 {
            return Ok(());
        }
        let error = format!(
            "{}: {edited} rows were edited after they were sent; no new payment was made",
            self.input.file.display()
        );
        let each = if is_saved { format!(" (for single rows, {})", answering("accept")) } else { String::new() };
        let hint = format!(
            "restore the rows, or add --accept-changes to leave completed payments unchanged and pay the rest as the file \
             now specifies{each}; unless an order was returned, {NEW_ID_HINT}"
        );
        Err(Failure::usage(error).hint(hint).code("edited_rows"))
    }
}

/// Corrects the outcome of an edited row whose first version has not reached its payee, and gives that in words.
fn mark_unreceived(outcome: &mut Outcome, id: PaymentId, own: &Unreceived, leaves_ledger: bool) -> Option<String> {
    let Outcome::PaidOtherwise { transaction, height, detail, .. } = outcome else { return None };
    if **transaction != *id.transaction.to_string() {
        return None;
    }
    let reason = format!("the order was sent with other details, and is {}; {}", own.state, own.advice);
    detail.clone_from(&reason);
    if let Some(code) = own.code.as_deref().filter(|_| leaves_ledger) {
        *outcome = Outcome::Returned {
            transaction: transaction.clone(),
            height: *height,
            detail: reason.clone(),
            code: code.into(),
        };
    }
    Some(reason)
}

/// Fails while an earlier version of a row may still be paid, and another row that was never sent may be the same payment.
async fn check_nothing_open(
    payments: &Payments<'_>,
    orders: &[Order],
    outcomes: &BTreeMap<usize, Outcome>,
) -> Result<(), Failure> {
    let altered = payments.noted.open_and_altered(orders, now());
    if altered.is_empty() {
        return Ok(());
    }
    let unsent = orders
        .iter()
        .enumerate()
        .filter(|(place, order)| !outcomes.contains_key(place) && !payments.noted.has_sent(order));
    // Of two such rows, at least one has another key than any given order.
    let unsent: BTreeSet<(&str, String)> =
        unsent.take(2).map(|(_, order)| (order.key_id(), order.payer.to_string())).collect();
    if unsent.is_empty() {
        return Ok(());
    }
    let keys: Vec<(&str, &str)> = altered.iter().map(|&(id, payer, _)| (id, payer)).collect();
    let unpaid = payments.unpaid(&keys, orders.iter().any(|order| order.debit.is_some())).await?;
    let open = unpaid.into_iter().filter_map(|place| altered.get(place).copied());
    let open = open.filter(|(id, payer, _)| unsent.iter().any(|(own, owner)| own != id || owner.as_str() != *payer));
    let Some((id, payer, until)) = open.max_by_key(|(_, _, until)| *until) else { return Ok(()) };
    let error = format!(
        "an earlier version of order {id} of {payer} may still be paid until {}, and a new row may be the same payment; no new \
         payment was made",
        utc(until)
    );
    Err(Failure::new(Exit::Unknown, error).hint("run the same command again after that time"))
}
