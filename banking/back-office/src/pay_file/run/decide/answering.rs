//! The questions about cancelled and edited rows. Their answers do for one row what `--revive` and `--accept-changes` do for all.

use crate::duplicates::rows::Findings;
use crate::duplicates::{finding, refusal};
use crate::failure::Failure;
use crate::pay_file::orders::Order;
use crate::pay_file::paid::Payments;
use crate::pay_file::questions::{self, Answer, Question, Topic};
use crate::pay_file::run::PayFile;
use crate::pay_file::run::stored::Timing;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::duplicates::{PaymentCheck, PaymentCheckStatus as Status};
use syndic_client::api::families::payout::stored::StoredFileStatus;
use syndic_rules::duplicates::decisions::replacement_key;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency::Instruction::Claim;
use syndic_types::families::payout::PayoutId;
use syndic_types::instruction::{Actor, Instruction, PaymentId};

/// The checks of the rows that a person has cancelled.
pub(super) fn cancelled_among(findings: &Findings) -> BTreeMap<usize, PaymentCheck> {
    let cancelled = findings.checks.iter().filter(|(_, check)| check.status == Status::Cancelled);
    cancelled.map(|(place, check)| (*place, check.clone())).collect()
}

/// Leaves the rows cancelled that the clerk has not asked to pay, in findings for which all were revived.
pub(super) fn keep_cancelled(findings: &mut Findings, asked: &[Question<'_>]) {
    for question in asked.iter().filter(|question| question.answer != Some(Answer::Pay)) {
        findings.checks.insert(question.place, question.check.clone());
    }
}

/// Records that the cancelled files of which only some rows are revived were replaced. Otherwise a repeat of the command could
/// be taken for their correction, and pay the other rows.
pub(super) fn claims_of(asked: &[Question<'_>]) -> Vec<(AccountId, Instruction)> {
    let files = |is_revived: bool| -> BTreeSet<(AccountId, PaymentId)> {
        let own = asked
            .iter()
            .filter(|each| each.topic == Topic::Cancelled && (each.answer == Some(Answer::Pay)) == is_revived);
        own.filter_map(|each| {
            let line = each.check.payment.as_ref().filter(|line| line.replaced_by.is_none())?;
            Some((each.order.payer, line.file()?.parse().ok()?))
        })
        .collect()
    };
    let claim = |&(owner, file): &(AccountId, PaymentId)| {
        (owner, Claim { by: Actor::Account(owner), key: replacement_key(file) }.into())
    };
    files(true).intersection(&files(false)).map(claim).collect()
}

/// Fails if an approved file would be replaced although a cancelled row has no answer, or although all rows stay cancelled.
pub(super) async fn check_replaceable(
    payments: &Payments<'_>,
    (orders, asked): (&[Order], &[Question<'_>]),
    timing: &Timing,
) -> Result<(), Failure> {
    let unpaid = || asked.iter().filter(|each| each.topic == Topic::Cancelled && each.answer != Some(Answer::Pay));
    for payer in unpaid().map(|each| each.order.payer).collect::<BTreeSet<_>>() {
        let own = || unpaid().filter(|each| each.order.payer == payer);
        let has_others = own().count() < orders.iter().filter(|order| order.payer == payer).count();
        if has_others && own().all(|each| each.answer.is_some()) {
            continue;
        }
        for &opened in &timing.replaced {
            let file = payments.client.stored_file(PayoutId { payer, opened }).await?;
            if file.is_some_and(|file| matches!(file.status, StoredFileStatus::Scheduled | StoredFileStatus::Running)) {
                let error = format!(
                    "rows of this export were cancelled or rejected before, so stored file {opened} was not replaced"
                );
                let hint = "answer `pay` for each row that is to be paid, also if that file has it: a row that you `skip` is paid by \
                            neither. To pay no row, use `syndic scheduled cancel`";
                return Err(refusal(&error, hint));
            }
        }
    }
    Ok(())
}

impl PayFile {
    /// Takes answers from the `--decisions` file, or else from a person at a terminal.
    pub(super) fn answer(
        &self,
        payments: &Payments<'_>,
        asked: &mut [Question<'_>],
        may_ask: bool,
    ) -> Result<(), Failure> {
        match &self.decisions {
            Some(path) => questions::read(path, payments.run.as_str(), asked)?,
            None if may_ask && !self.dry_run => self.clerk.ask(asked, payments.assets),
            None => {}
        }
        Ok(())
    }

    pub(super) fn ask_about_cancelled<'a>(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        cancelled: &'a BTreeMap<usize, PaymentCheck>,
    ) -> Result<Vec<Question<'a>>, Failure> {
        let question = |(&place, check): (&usize, &'a PaymentCheck)| {
            let order = orders.get(place)?.clone();
            let text = finding(&order.name(), check, "", payments.assets);
            Some(Question { place, order, check, text, topic: Topic::Cancelled, answer: None })
        };
        let mut asked: Vec<Question<'a>> = cancelled.iter().filter_map(question).collect();
        if !asked.is_empty() {
            self.answer(payments, &mut asked, true)?;
        }
        Ok(asked)
    }

    /// `edited` has the reason for each row, and `check` stands for the findings that such a row lacks.
    pub(super) fn ask_about_edited<'a, 'e>(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        edited: impl Iterator<Item = (&'e usize, &'e String)>,
        check: &'a PaymentCheck,
    ) -> Result<Vec<Question<'a>>, Failure> {
        let question = |(&place, text): (&usize, &String)| {
            let order = orders.get(place)?.clone();
            Some(Question { place, order, check, text: text.clone(), topic: Topic::Edited, answer: None })
        };
        let is_accepted = self.accept_changes || self.only_new;
        let mut asked: Vec<Question<'a>> = edited.filter(|_| !is_accepted).filter_map(question).collect();
        if !asked.is_empty() {
            self.answer(payments, &mut asked, true)?;
        }
        Ok(asked)
    }
}
