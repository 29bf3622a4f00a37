//! The last stage of a run: following its payments, and writing the result file and the summary.

use super::decide::Judged;
use super::notes::note_opened;
use super::plan::{Planned, unsent};
use super::read::{Job, Work};
use super::rows::EarlierRows;
use super::{Finished, PayFile};
use crate::failure::{Exit, Failure, NEW_ID_HINT};
use crate::feedback;
use crate::pay_file::accounts::Accounts;
use crate::pay_file::columns::Fault;
use crate::pay_file::forecast::Forecast;
use crate::pay_file::input::Input;
use crate::pay_file::orders::Order;
use crate::pay_file::other_banks;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::pulls::{self, moved};
use crate::pay_file::report::{self, ResultFile, Summary};
use crate::pay_file::status_report::Results;
use crate::pay_file::stored_files::FileSummary;
use crate::statuses;
use crate::tables::selection::Selection;
use std::collections::BTreeMap;
use std::mem::take;
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_client::api::payment_status::PaymentStatus;
use syndic_types::asset::AssetCode;

/// Finds out what became of the payments, and puts the direct debits from other ledgers back among the orders.
async fn complete(job: &Job<'_>, work: &mut Work, Judged { outcomes, earlier, decided, .. }: &mut Judged) {
    let (command, payments) = (job.command, job.payments());
    command.follow((&payments, &work.accounts), (&work.orders, &job.written.result), outcomes, earlier).await;
    work.warnings.extend(command.track(&payments, &job.distant, &job.input, &mut work.pulled_before).await);
    work.warnings.extend(command.track(&payments, &work.orders, &job.input, earlier).await);
    if !job.distant.is_empty() {
        let (places, pull_places) = pulls::merge(&mut work.orders, job.distant.clone());
        *outcomes = moved(take(outcomes), &places);
        outcomes.extend(moved(take(&mut work.pulled), &pull_places));
        decided.resemblances = moved(take(&mut decided.resemblances), &places);
        earlier.merge(&places, take(&mut work.pulled_before), &pull_places);
    }
}

fn sum_up(job: &Job<'_>, work: Work, judged: Judged, opened: Vec<String>) -> Summary {
    let decimals_of = |asset: AssetCode| job.book.known_decimals(asset.as_str()).unwrap_or_default();
    let undone = judged.earlier.undone.keys().filter_map(|place| work.orders.get(*place));
    Summary {
        run: job.run.to_string(),
        skipped: job.faults.len(),
        edited: judged.edited,
        similar: judged.decided.questions.len(),
        returned: judged.earlier.returned,
        recalled: judged.earlier.recalled,
        warnings: work.warnings,
        opened,
        review: judged.review,
        returned_totals: report::totals(undone, &decimals_of),
        ..report::sum_up(&work.orders, &judged.outcomes, &decimals_of)
    }
}

/// The report of a dry run, with what the ledger would refuse.
pub(super) async fn predict(
    job: &Job<'_>,
    mut work: Work,
    mut judged: Judged,
    planned: Planned,
) -> Result<Finished, Failure> {
    let (command, Planned { verdict: allowed, opened, mut later }) = (job.command, planned);
    let mut to_send = unsent(&work.orders, &judged.outcomes);
    let due = work.timing.due_now(&to_send);
    work.timing.note_dry_run();
    let stored = command.store(&work.timing, &job.payments(), (&work.accounts, &job.keys), &mut to_send).await;
    let Forecast { mut refused, mut shortfalls } = Forecast::of(job.client, job.book, &work.accounts, &due).await?;
    refused.append(&mut later.refused);
    shortfalls.append(&mut later.shortfalls);
    let predicted = command.predict(&job.input, &work.orders, &refused);
    judged.outcomes.extend(refused.into_iter().map(|(place, detail)| (place, Outcome::not_sent(detail))));
    let is_open = |place: &&usize| !judged.decided.rows.contains(place) && !judged.outcomes.contains_key(place);
    let asked =
        Vec::from_iter(judged.decided.questions.keys().filter(is_open).filter_map(|place| work.orders.get(*place)));
    let decimals_of = |asset: AssetCode| job.book.known_decimals(asset.as_str()).unwrap_or_default();
    let (in_question, in_question_totals) = (asked.len(), report::totals(asked.into_iter(), &decimals_of));
    complete(job, &mut work, &mut judged).await;
    note_opened(&opened, "would be opened first");
    let summary =
        Summary { is_dry_run: true, in_question, in_question_totals, shortfalls, ..sum_up(job, work, judged, opened) };
    let cancelled = Summary { cancelled: summary.cancelled, ..Summary::default() };
    let verdict = allowed.and(stored.map(drop)).and(predicted).and(verdict(&cancelled, &job.written.result));
    Ok(Finished { summary, verdict })
}

/// The report of a run that has sent its rows. `columns` are those of the result file.
pub(super) async fn report(
    job: &Job<'_>,
    mut work: Work,
    mut judged: Judged,
    planned: Planned,
    (stored_files, columns, started): (Vec<FileSummary>, Selection, Instant),
) -> Result<Finished, Failure> {
    complete(job, &mut work, &mut judged).await;
    let decimals_of = |asset: AssetCode| job.book.known_decimals(asset.as_str()).unwrap_or_default();
    let (written, orders, Judged { outcomes, earlier, decided, .. }) = (&job.written, &work.orders, &mut judged);
    let (remarks, resemblances) = (take(&mut earlier.remarks), take(&mut decided.resemblances));
    let file = ResultFile { columns, remarks, resemblances, doubts: take(&mut work.doubts) };
    let is_declared = job.traits.rules.has_doubts() && orders.iter().any(|order| order.identity().is_some());
    let result = report::write_result(&written.result, orders, outcomes, &file, &decimals_of);
    let results = Results { run: job.run.as_str(), orders, outcomes, returned: &earlier.undone, faults: &job.faults };
    let reported = written.status_report.as_deref().map_or(Ok(()), |path| results.write(path, job.input.message()));
    let summary = Summary {
        result: result.is_ok().then(|| written.result.display().to_string()),
        status_report: written
            .status_report
            .as_ref()
            .filter(|_| reported.is_ok())
            .map(|path| path.display().to_string()),
        milliseconds: u64::try_from(started.elapsed().as_millis()).ok(),
        stored_files,
        ..sum_up(job, work, judged, planned.opened)
    };
    let mut verdict = verdict(&summary, &written.result);
    // The rows of a declared source need no new ids.
    if let Err(failure) = &mut verdict
        && is_declared
        && failure.exit == Exit::Refused
        && summary.cancelled == 0
    {
        let advice = "to pay one that is still owed, correct the cause and repeat the command, which pays no row twice";
        failure.hint = Some(format!("{} gives the reason for each order; {advice}", written.result.display()));
    }
    let verdict = result.and(reported).and(verdict);
    Ok(Finished { summary, verdict })
}

fn verdict(summary: &Summary, result: &Path) -> Result<(), Failure> {
    if summary.unknown > 0 {
        return Err(Failure::new(Exit::Unknown, format!("the outcome of {} orders is unknown", summary.unknown)).hint(
            "run the same command again; no order is paid twice. If this node lacks history, use an archive node",
        ));
    }
    if summary.in_transit > 0 {
        return Err(Failure::new(
            Exit::Unknown,
            format!("{} orders to other banks are debited, and still pending", summary.in_transit),
        )
        .hint("run the same command again to wait for their outcomes; no order is paid twice")
        .code("payment_pending"));
    }
    let returned =
        (summary.undelivered > 0).then(|| format!("{} orders to other banks were returned", summary.undelivered));
    let refused = (summary.refused > 0).then(|| format!("{} orders were refused", summary.refused));
    let cancelled =
        (summary.cancelled > 0).then(|| format!("{} orders were cancelled, and are not paid", summary.cancelled));
    let otherwise = (summary.paid_otherwise > 0)
        .then(|| format!("{} orders were already sent with details that differ from the file", summary.paid_otherwise));
    let left_out = (summary.skipped > 0)
        .then(|| format!("{} invalid rows were skipped; the --skip-bad file gives the reasons", summary.skipped));
    let wrong: Vec<String> =
        refused.into_iter().chain(cancelled).chain(returned).chain(otherwise).chain(left_out).collect();
    if wrong.is_empty() {
        return Ok(());
    }
    let advice = if summary.undelivered > 0 {
        "an order returned with AM05 was paid before; to pay any other returned order again, correct the cause and \
         give it a new order id; keep the ids of all other rows"
    } else if summary.cancelled > 0 {
        "answer `pay`, or add --revive for all, only if the cancelled orders are to be paid after all"
    } else {
        NEW_ID_HINT
    };
    Err(Failure::new(Exit::Refused, wrong.join("; "))
        .hint(format!("{} gives the reason for each order; {advice}", result.display())))
}

impl PayFile {
    /// Shows the refusals that a dry run predicts, and fails if there are any.
    fn predict(&self, input: &Input<'_>, orders: &[Order], refused: &BTreeMap<usize, String>) -> Result<(), Failure> {
        let line = |place: &usize| orders.get(*place).map_or(0, |order| order.line);
        self.show(
            input,
            refused
                .iter()
                .map(|(place, reason)| Fault::on_line(line(place), "", format!("would be refused: {reason}"))),
        );
        let consequence = if self.all_or_nothing { ", so none would be paid" } else { "" };
        match refused.len() {
            0 => Ok(()),
            count => Err(Failure::new(Exit::Refused, format!("{count} of the orders would be refused{consequence}"))),
        }
    }

    /// Waits for the rows that were paid to other banks; a dry run only looks. Those that are not settled no longer count
    /// as paid before.
    async fn follow(
        &self,
        (payments, accounts): (&Payments<'_>, &Accounts),
        (orders, result): (&[Order], &Path),
        outcomes: &mut BTreeMap<usize, Outcome>,
        earlier: &mut EarlierRows,
    ) {
        if accounts.gateway.is_none() && !orders.iter().any(Order::is_deposit) {
            return;
        }
        let timeout = if self.dry_run { Duration::ZERO } else { Duration::from_secs(self.timeout) };
        other_banks::follow((payments, accounts), (orders, earlier.payments.as_slice()), outcomes, timeout).await;
        other_banks::keep_final(result, orders, outcomes);
        earlier.payments.retain(|(place, _)| {
            !matches!(outcomes.get(place), Some(Outcome::InTransit { .. } | Outcome::Returned { .. }))
        });
    }

    /// Finds and shows the rows whose payment was returned or recalled since. Gives a warning if the node cannot tell.
    async fn track(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        input: &Input<'_>,
        earlier: &mut EarlierRows,
    ) -> Option<String> {
        if earlier.payments.is_empty() {
            return None;
        }
        let undone = match statuses::undone(payments.client, earlier.payments.iter().map(|(_, payment)| *payment)).await
        {
            Ok(undone) => undone,
            Err(failure) => {
                let warning = format!("returns and recalls of the orders paid before are not shown: {}", failure.error);
                feedback::note(format_args!("warning: {warning}"));
                return Some(warning);
            }
        };
        let mut lines = Vec::new();
        for (place, payment) in &earlier.payments {
            let (Some(tracked), Some(order)) = (undone.get(payment), orders.get(*place)) else { continue };
            let state = statuses::describe(tracked, payments.assets);
            if tracked.status != PaymentStatus::Recalled {
                earlier.returned += 1;
            } else {
                earlier.recalled += 1;
            }
            lines.push(Fault::on_line(order.line, "", format!("order {} was paid before, and is {state}", order.id)));
            if tracked.returned.is_some_and(|sum| sum.0 >= tracked.amount.0) {
                earlier.undone.insert(*place, format!("the order was paid, and then {state}"));
            }
            earlier.remarks.insert(*place, state);
        }
        self.show(input, lines.into_iter());
        if earlier.returned > 0 && orders.iter().all(|order| order.identity().is_none()) {
            feedback::note(
                "note:  a returned order is not paid again; to repay one that was returned in full, use a new order id, \
                 unless its code is AM05 (paid before)",
            );
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_that_was_paid_with_other_details_needs_a_new_id() {
        let summary = Summary { orders: 2, paid: 1, paid_otherwise: 1, ..Summary::default() };
        let failure = verdict(&summary, Path::new("r.csv")).unwrap_err();
        assert_eq!(failure.exit, Exit::Refused);
        assert!(failure.hint.unwrap().contains(NEW_ID_HINT));
    }

    #[test]
    fn a_file_is_not_done_while_an_order_to_another_bank_is_pending_or_returned() {
        let exit = |summary: Summary| verdict(&summary, Path::new("r.csv")).err().map(|failure| failure.exit);
        assert_eq!(exit(Summary { pending: 1, ..Summary::default() }), None);
        assert_eq!(
            exit(Summary { pending: 1, in_transit: 1, undelivered: 1, ..Summary::default() }),
            Some(Exit::Unknown)
        );
        assert_eq!(exit(Summary { undelivered: 1, ..Summary::default() }), Some(Exit::Refused));
        let returned = verdict(&Summary { undelivered: 1, ..Summary::default() }, Path::new("r.csv")).unwrap_err();
        let object = serde_json::to_string(&returned.object()).unwrap();
        assert!(object.contains("give it a new order id") && !object.contains(NEW_ID_HINT), "{object}");
    }

    #[test]
    fn a_file_of_which_rows_were_left_out_is_not_done() {
        let summary = Summary { orders: 2, paid: 2, skipped: 1, ..Summary::default() };
        let failure = verdict(&summary, Path::new("r.csv")).unwrap_err();
        assert_eq!(failure.exit, Exit::Refused);
        assert!(failure.error.contains("1 invalid rows were skipped"), "{}", failure.error);
        assert!(verdict(&Summary { skipped: 0, ..summary }, Path::new("r.csv")).is_ok());
    }
}
