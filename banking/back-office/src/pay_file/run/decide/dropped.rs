//! The waiting files of which an export is a new version, and their rows that it no longer has. Identities connect the two,
//! because each export may have its own run and ids.

use crate::duplicates::rows::Findings;
use crate::duplicates::{payment_text, refusal};
use crate::failure::Failure;
use crate::pay_file::orders::{Debit, Order};
use crate::pay_file::paid::Payments;
use crate::pay_file::questions::{Answer, Question, Topic};
use crate::pay_file::run::stored::Timing;
use crate::pay_file::stored_files::may_pay;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::duplicates::{
    ExistingPayment, ExistingState, IntendedPayment, PaymentCheck, PaymentCheckStatus,
};
use syndic_client::api::families::payout::stored::{StoredFileStatus, StoredLineStatus};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_types::account::AccountId;
use syndic_types::families::payout::{Line, Mode};
use syndic_types::instruction::PaymentId;
use syndic_types::intended::Intended;

/// A line that waits although the export lacks it.
pub(super) struct Dropped {
    file: PaymentId,
    order: Order,
    /// It has the line as its `payment`.
    check: PaymentCheck,
}

impl Dropped {
    fn of(owner: AccountId, (file, due): (PaymentId, Whole), line: &Line) -> Self {
        let row = IntendedPayment::from(&Intended::of_file_line(owner, line));
        let mut payment = ExistingPayment::of_intended(ExistingState::Pending, &row);
        (payment.kind, payment.source) = (Some(PaymentRecordKind::Payout), Some(file.to_string()));
        payment.due = Some(due).filter(|due| due.0 > 0);
        let mut check = PaymentCheck::default();
        check.payment = Some(Box::new(payment));
        let is_debit = line.payer != owner;
        let order = Order {
            line: 0,
            id: line.order.id.clone(),
            payer: owner,
            payee: if is_debit { line.payer } else { line.payee },
            asset: line.asset,
            amount: line.amount,
            remittance: line.remittance.clone(),
            end_to_end_id: line.end_to_end_id.clone(),
            debit: is_debit.then(|| Box::new(Debit { mandate: Default::default(), to: line.payee, pull: None })),
            execution: None,
            payee_name: None,
            routed: None,
            declared: None,
        };
        Self { file, order, check }
    }

    pub(super) fn question(&self, payments: &Payments<'_>) -> Question<'_> {
        let line = self.check.payment.as_ref().map(|line| payment_text(line, payments.assets)).unwrap_or_default();
        let text = format!("this export no longer has {line}");
        Question {
            place: usize::MAX,
            order: self.order.clone(),
            check: &self.check,
            text,
            topic: Topic::Dropped,
            answer: None,
        }
    }
}

/// The lines that no row has, of the waiting files that have some row's identity and are not being replaced.
pub(super) async fn find(
    payments: &Payments<'_>,
    orders: &[Order],
    findings: &Findings,
    timing: &Timing,
) -> Result<Vec<Dropped>, Failure> {
    let (mut payers, mut named) = (BTreeSet::new(), BTreeSet::new());
    for (place, check) in &findings.checks {
        let Some(line) = check.payment.as_deref().filter(|line| line.is_pending() && line.identity.is_some()) else {
            continue;
        };
        payers.extend(orders.get(*place).filter(|order| order.identity().is_some()).map(|order| order.payer));
        // A line with another identity, about which a row is asked, needs no second question.
        named.extend(line.file().zip(line.order.as_deref()).filter(|_| check.status != PaymentCheckStatus::New));
    }
    let mut dropped = Vec::new();
    for payer in payers {
        let own = orders.iter().enumerate().filter(|(_, order)| order.payer == payer);
        let adopted = |place: usize| Some(findings.checks.get(&place)?.identity.as_ref()?.0);
        let stated: BTreeSet<_> =
            own.filter_map(|(place, order)| Some(adopted(place).or(order.identity())?.with_attempt(0))).collect();
        for file in payments.client.directed_files(payer, None).await? {
            let (id, name) = (file.payout.0, file.payout.0.to_string());
            let is_waiting = may_pay(&file) && file.status != StoredFileStatus::Preparing && file.paid == 0;
            if !is_waiting || file.collects != (timing.mode == Mode::Collect) || timing.replaced.contains(&id) {
                continue;
            }
            let page = payments.client.identified_lines(file.id()).await?;
            let lines =
                page.lines.iter().zip(&page.identities).filter(|(each, _)| each.status == StoredLineStatus::Pending);
            let (found, others): (Vec<_>, Vec<_>) = lines.partition(|(_, own)| stated.contains(&own.0.with_attempt(0)));
            let lacking = others
                .iter()
                .filter(|(each, _)| !found.is_empty() && !named.contains(&(name.as_str(), each.line.order.0.as_str())));
            dropped
                .extend(lacking.map(|(each, _)| Dropped::of(payer, (id, file.header.from), &Line::from(&each.line))));
        }
    }
    Ok(dropped)
}

/// Replaces the files whose dropped rows are all skipped, and keeps those whose are all to be paid. Says whether it replaces any.
pub(super) fn apply(dropped: &[Dropped], asked: &[Question<'_>], timing: &mut Timing) -> Result<bool, Failure> {
    let mut answers: BTreeMap<PaymentId, Vec<Option<Answer>>> = BTreeMap::new();
    dropped.iter().zip(asked).for_each(|(line, question)| answers.entry(line.file).or_default().push(question.answer));
    let before = timing.replaced.len();
    for (file, given) in answers.into_iter().filter(|(_, given)| !given.contains(&None)) {
        match [Answer::Pay, Answer::Skip].map(|answer| given.contains(&Some(answer))) {
            [true, true] => {
                let error = format!("stored file {file} cannot pay only some of the rows that this export lacks");
                return Err(refusal(
                    &error,
                    "export the file again with the rows that are to be paid, and answer `skip` for the others",
                ));
            }
            [true, false] => timing.kept.push(file),
            _ => timing.replaced.push(file),
        }
    }
    Ok(timing.replaced.len() > before)
}
