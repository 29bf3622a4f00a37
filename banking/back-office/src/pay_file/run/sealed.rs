//! The duplicate check of deposits. The node cannot read their payees, and compares tags that depend on the signing key.
//!
//! - another key continues a run only if the journal has each of its deposits unchanged;
//! - where tags differ, only a person decides that a row is an earlier payment, or a new one.

use crate::duplicates::rows::Findings;
use crate::failure::Failure;
use crate::feedback;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::{Found, Payments};
use crate::sending::instructions_of;
use crate::statuses::Unreceived;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::{PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status};
use syndic_client::api::payment_details::SEALED_TEXT;
use syndic_types::instruction::Instruction;

fn has_other_tag(check: &PaymentCheck) -> bool {
    check.differs.iter().any(|name| name == "remittance")
}

/// Finds the rows whose payment another key has sealed, marks them as paid before, and gives their places. Fails unless the
/// journal shows that they are unchanged and that no deposit is new, because a new row could repeat one of them.
pub(super) async fn check_key(
    payments: &Payments<'_>,
    orders: &[Order],
    found: &mut Found,
) -> Result<Vec<usize>, Failure> {
    let has_new = orders.iter().any(|order| order.is_deposit() && !payments.noted.has_sent(order));
    let mut unchanged = Vec::new();
    for (place, outcome) in &mut found.outcomes {
        let (Some(order), Outcome::PaidOtherwise { transaction, height, .. }) = (orders.get(*place), &*outcome) else {
            continue;
        };
        let Some(secret) = order.routed.as_ref().and_then(|routed| routed.secret) else { continue };
        if !has_new && payments.noted.is_unchanged(order, transaction) == Some(true) {
            *outcome = Outcome::PaidBefore { transaction: transaction.clone(), height: *height };
            found.payments.extend(found.otherwise.remove(place).map(|id| (*place, id)));
            unchanged.push(*place);
            continue;
        }
        let paid = instructions_of(payments.client, transaction.parse().map_err(Failure::usage)?).await?;
        let mut texts = paid.iter().flat_map(Instruction::intended).filter_map(|payment| payment.remittance);
        if paid.is_empty() || texts.any(|text| text.starts_with(SEALED_TEXT) && !text.starts_with(&secret.mark())) {
            let unreceived = Unreceived::find(payments.client, found.otherwise.get(place).copied()).await;
            let error = format!(
                "order {} was already sent{}, but these keys cannot compare its sealed payee; no new payment was made",
                order.id,
                unreceived.map(|own| format!(" and is {}", own.state)).unwrap_or_default()
            );
            return Err(Failure::usage(error).code("sealed_with_other_key").hint(
                "repeat the command with the keys that began this run, at a node with its history; or keep its journal, \
                 leave the sent rows unchanged, and move the others into a file of their own",
            ));
        }
    }
    Ok(unchanged)
}

/// Corrects the findings, and adds the questions of a check that was made without tags.
pub(super) fn reconsider(orders: &[Order], findings: &mut Findings, untagged: Findings) {
    let deposit = |place: &usize| orders.get(*place).filter(|order| order.is_deposit());
    let mut counts = BTreeMap::new();
    for order in orders.iter().filter(|order| order.is_deposit()) {
        *counts.entry((order.payer, order.payee, order.amount)).or_insert(0_usize) += 1;
    }
    findings.checks.retain(|place, check| {
        let Some(order) = deposit(place) else { return true };
        if check.status == Status::Resembles && has_other_tag(check) {
            check.reason = Some(Reason::Amount);
        }
        let is_only_one = counts.get(&(order.payer, order.payee, order.amount)) == Some(&1);
        !(check.reason == Some(Reason::RepeatedRow) && check.free_order.is_none() && is_only_one)
    });
    for (place, mut check) in untagged.checks {
        let is_new =
            !findings.used.contains(&place) && findings.checks.get(&place).is_none_or(|own| own.status == Status::New);
        if is_new && deposit(&place).is_some() && check.status == Status::Resembles && check.payment.is_some() {
            check.reason = Some(Reason::Amount);
            findings.checks.insert(place, check);
        }
    }
    if findings.checks.iter().any(|(place, check)| check.status == Status::Resembles && deposit(place).is_some()) {
        feedback::note(
            "note:  a payment to a bank's settlement account may have been for any of its customers: check your own records",
        );
    }
}
