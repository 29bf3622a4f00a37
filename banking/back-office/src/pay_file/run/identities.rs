//! What the duplicate check's answers about identities mean for the rows of a declared source.

use super::PayFile;
use super::deciding::{outcome_of, row_of};
use crate::duplicates::Checker;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::duplicates::{
    PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};

/// Whether the payment that has a row's order key, if there is one, says nothing about the row.
pub(super) fn ignores_own_key(order: &Order, check: &PaymentCheck) -> bool {
    matches!(check.reason, Some(Reason::Identity | Reason::Returned))
        || (order.declared.is_some() && check.free_order.is_some() && check.status != Status::KeyConflict)
}

/// Whether a row says something else than the payment that has its identity. Nothing can pay it as it stands.
pub(super) fn is_changed(check: &PaymentCheck) -> bool {
    check.reason == Some(Reason::Identity) && !check.differs.is_empty()
}

/// Gives a row the attempt that it would claim, and a free order id if it is new and its own is taken.
pub(super) fn adopt(order: &mut Order, check: &PaymentCheck) {
    let Some(own) = &mut order.declared else { return };
    own.identity = check.identity.as_ref().map(|identity| identity.0).or(own.identity);
    if let Some(id) = check.free_order.as_ref().filter(|_| check.status == Status::New) {
        order.rename(id.0.clone(), true);
    }
}

/// Gives a row the ids of its line in a stored file of the same run, so that storing resumes that file. Says whether it has one.
pub(super) fn adopt_line(order: &mut Order, check: &PaymentCheck, run: &str) -> bool {
    let line = check
        .payment
        .as_ref()
        .filter(|own| own.is_pending() && own.file().is_some() && own.run.as_deref() == Some(run));
    let Some((line, id)) = line.and_then(|line| Some((line, line.order.as_ref()?.parse().ok()?))) else { return false };
    (order.id, order.end_to_end_id) = (id, line.end_to_end_id.as_ref().and_then(|id| id.parse().ok()));
    true
}

impl PayFile {
    /// Corrects the outcomes of the rows whose identity or order key another command took while this one was sending.
    pub(super) async fn settle_identities(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        sent: &mut BTreeMap<usize, Outcome>,
    ) {
        let was_overtaken = |outcome: &Outcome| match outcome {
            Outcome::Refused { code, .. } => code.as_deref() == Some("identity_paid"),
            other => matches!(other, Outcome::PaidBefore { .. } | Outcome::PaidOtherwise { .. }),
        };
        let overtaken = sent.iter().filter(|(_, outcome)| was_overtaken(outcome));
        let rows: Vec<(usize, &Order)> = overtaken
            .filter_map(|(place, _)| Some((*place, orders.get(*place).filter(|own| own.identity().is_some())?)))
            .collect();
        if rows.is_empty() {
            return;
        }
        let checker =
            Checker { client: payments.client, patience: Duration::from_secs(self.timeout), accepts_gaps: false };
        let row = |number: usize| rows.get(number).map(|(_, order)| row_of(order, payments.run));
        let findings = checker.check(&PaymentChecksRequest::default(), &row).await.ok();
        for (number, (place, order)) in rows.iter().enumerate() {
            let check = findings.as_ref().and_then(|all| all.checks.get(&number));
            let outcome = match check {
                _ if findings.as_ref().is_some_and(|all| all.used.contains(&number)) => continue,
                Some(check) if check.reason == Some(Reason::Identity) => outcome_of(order, check, payments.assets).0,
                _ => Outcome::Unknown {
                    transaction: None,
                    detail: "another command used its order id or its identity at the same time".to_owned(),
                },
            };
            sent.insert(*place, outcome);
        }
    }
}
