//! The clerk's review of a file, from the duplicate check, the answers and the files that it replaces.

use super::deciding::row_of;
use super::{FAULTS_SHOWN, PayFile};
use crate::duplicates::rows::Findings;
use crate::failure::Failure;
use crate::feedback;
use crate::pay_file::accounts::payers_of;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::questions::{Answer, Question};
use crate::pay_file::review::{Style, has_news};
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::IntendedPayment;
use syndic_client::api::families::payout::stored::StoredLineStatus;
use syndic_client::api::file_review::{FileReview, RowState};
use syndic_client::api::text::IdText;
use syndic_rules::file_review::Reviewer;
use syndic_types::families::payout::PayoutId;
use syndic_types::intended::Intended;

impl PayFile {
    /// Begins a review with the lines of the files that the command replaces.
    async fn reviewer(&self, payments: &Payments<'_>, orders: &[Order]) -> Result<Reviewer, Failure> {
        let mut reviewer = Reviewer::default();
        for &opened in &self.stored.replace {
            for payer in payers_of(orders) {
                let Some(file) = payments.client.stored_file(PayoutId { payer, opened }).await? else { continue };
                let page = payments.client.identified_lines(file.id()).await?;
                let identities = page.identities.into_iter().map(Some).chain(std::iter::repeat(None));
                let mandates = page.mandates.iter().map(|own| Some(own.0.to_string())).chain(std::iter::repeat(None));
                let open = page
                    .lines
                    .iter()
                    .zip(identities.zip(mandates))
                    .filter(|(each, _)| each.status != StoredLineStatus::Paid);
                let lines = open.map(|(each, (identity, mandate))| {
                    let mut row = IntendedPayment::from(&Intended::of_file_line(payer, &(&each.line).into()));
                    row.identity = identity;
                    (row, mandate)
                });
                reviewer.replace(file.payout.clone(), file.header.from, lines);
                break;
            }
        }
        Ok(reviewer)
    }

    /// Reviews the rows as they stand after the answers, and shows that unless all are new.
    pub(super) async fn review(
        &self,
        (payments, zone): (&Payments<'_>, &TimeZone),
        (orders, outcomes): (&[Order], &BTreeMap<usize, Outcome>),
        findings: &Findings,
        asked: &[Question<'_>],
    ) -> Result<FileReview, Failure> {
        let mut reviewer = self.reviewer(payments, orders).await?;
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
            reviewer.add(index, &(row, order.debit.as_ref().map(|debit| debit.mandate.to_string())), state, check);
        }
        let review = reviewer.finish(None);
        if has_news(&review) {
            let style = Style { assets: payments.assets, zone, rows_max: FAULTS_SHOWN, explains: false };
            style.text(&review).lines().for_each(feedback::note);
        }
        Ok(review)
    }
}
