//! The clerk's review of a file, from the duplicate check, the answers and the files that it replaces.

use crate::duplicates::rows::Findings;
use crate::failure::Failure;
use crate::feedback;
use crate::pay_file::accounts::payers_of;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::questions::{Answer, Question};
use crate::pay_file::review::{Style, has_news};
use crate::pay_file::run::PayFile;
use crate::pay_file::run::notes::FAULTS_SHOWN;
use crate::pay_file::run::rows::row_of;
use crate::pay_file::run::stored::Timing;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::IntendedPayment;
use syndic_client::api::families::payout::stored::{StoredFile, StoredFileStatus, StoredLine, StoredLineStatus};
use syndic_client::api::file_review::{FileReview, RowState};
use syndic_client::api::text::IdText;
use syndic_client::client::Client;
use syndic_rules::file_review::{Line, Reviewer};
use syndic_types::families::payout::PayoutId;
use syndic_types::intended::Intended;

/// The unpaid lines of a stored file, each with the reference of its mandate.
async fn unpaid_lines(client: &Client, file: PayoutId) -> Result<Vec<Line>, Failure> {
    let page = client.identified_lines(file).await?;
    let unpaid = page.lines.iter().enumerate().filter(|(_, each)| each.status != StoredLineStatus::Paid);
    let line = |(place, each): (usize, &StoredLine)| {
        let mut row = IntendedPayment::from(&Intended::of_file_line(file.payer, &(&each.line).into()));
        row.identity = page.identities.get(place).cloned();
        (row, page.mandates.get(place).map(|mandate| mandate.0.to_string()))
    };
    Ok(unpaid.map(line).collect())
}

/// Begins a review with the lines of the files that the command replaces. Beside a scheduled one, the others are left out, as they are
/// for the approvers.
async fn reviewer(payments: &Payments<'_>, orders: &[Order], timing: &Timing) -> Result<Reviewer, Failure> {
    let (mut reviewer, mut files) = (Reviewer::default(), Vec::new());
    for &opened in &timing.replaced {
        for payer in payers_of(orders) {
            let Some(file) = payments.client.stored_file(PayoutId { payer, opened }).await? else { continue };
            files.push(file);
            break;
        }
    }
    let is_scheduled = |file: &StoredFile| file.status == StoredFileStatus::Scheduled;
    let scheduled = Vec::from_iter(files.iter().filter(|file| is_scheduled(file)).map(|file| &file.header.payer));
    for file in files.iter().filter(|file| is_scheduled(file) || !scheduled.contains(&&file.header.payer)) {
        let lines = unpaid_lines(payments.client, file.id()).await?;
        reviewer.replace(file.payout.clone(), file.header.from, lines.into_iter());
    }
    Ok(reviewer)
}

impl PayFile {
    /// Reviews the rows as they stand after the answers, and shows that for a declared source or unless all are new.
    pub(super) async fn review(
        &self,
        (payments, timing): (&Payments<'_>, &Timing),
        (orders, outcomes): (&[Order], &BTreeMap<usize, Outcome>),
        findings: &Findings,
        asked: &[Question<'_>],
    ) -> Result<FileReview, Failure> {
        let mut reviewer = reviewer(payments, orders, timing).await?;
        let answers: BTreeMap<usize, Option<Answer>> = asked.iter().map(|each| (each.place, each.answer)).collect();
        for (index, (place, order)) in (0..u32::MAX).zip(orders.iter().enumerate()) {
            let check = findings.checks.get(&place).or(findings.shown.get(&place));
            let state = match (outcomes.get(&place), answers.get(&place)) {
                (Some(Outcome::PaidBefore { .. }), _) => RowState::Paid,
                (Some(Outcome::PaidOtherwise { .. } | Outcome::Returned { .. }), _) => RowState::Changed,
                (None, Some(Some(Answer::Pay))) => RowState::New,
                (Some(Outcome::Pending { .. }), _) if check.is_none_or(|own| own.differs.is_empty()) => {
                    RowState::Waiting
                }
                (None, _) => check.map_or(RowState::New, RowState::of),
                (Some(_), _) => {
                    check.map(RowState::of).filter(|own| *own == RowState::Changed).unwrap_or(RowState::InQuestion)
                }
            };
            if reviewer.only_counts(state, check.is_some()) {
                reviewer.count(state);
                continue;
            }
            let mut row = row_of(order, payments.run);
            row.identity.take_if(|_| order.identity().is_none());
            if order.blinding().is_some() {
                row.order = Some(IdText(order.id.clone()));
                row.end_to_end_id = order.end_to_end_id.as_ref().map(ToString::to_string);
            }
            if let Some(own) = &order.declared {
                row.invoice = own.invoice().map(str::to_owned);
                row.employee = own.period().and(own.paid.party.as_deref()).map(str::to_owned);
            }
            let line = (row, order.debit.as_ref().map(|debit| debit.mandate.to_string()));
            reviewer.add(index, (&line, order.payee_name.as_deref()), state, check);
        }
        let review = reviewer.finish(None);
        if has_news(&review) || orders.iter().any(|order| order.declared.is_some()) {
            let style = Style { assets: payments.assets, zone: &timing.zone, rows_max: FAULTS_SHOWN, explains: false };
            style.text(&review).lines().for_each(feedback::note);
        }
        Ok(review)
    }
}
