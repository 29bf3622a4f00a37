//! What the duplicate check's answers about identities mean for the rows of a declared source.

use crate::pay_file::orders::Order;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::{
    AdditionalPayment, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status,
};

/// Whether the payment that has a row's order key, if there is one, says nothing about the row.
pub(super) fn ignores_own_key(order: &Order, check: &PaymentCheck) -> bool {
    matches!(check.reason, Some(Reason::Identity | Reason::Returned))
        || check.additional.is_some()
        || (order.declared.is_some() && check.free_order.is_some() && check.status != Status::KeyConflict)
}

/// Whether a row says something else than the payment that has its identity.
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

/// Makes a row the additional payment that the clerk has asked for.
pub(super) fn add(order: &mut Order, additional: &AdditionalPayment) {
    order.declared.iter_mut().for_each(|own| own.identity = Some(additional.identity.0));
    additional.order.iter().for_each(|id| order.rename(id.0.clone(), true));
}

/// Two rows with one identity of which neither is a question. The node compares only the rows of one request.
pub(super) fn unnoticed_repeat(orders: &[Order], is_question: impl Fn(usize) -> bool) -> Option<[&Order; 2]> {
    let has_repeats = orders
        .iter()
        .any(|order| order.declared.as_ref().is_some_and(|own| own.is_repeat || own.paid.unread.is_some()));
    let mut firsts = BTreeMap::new();
    let mut rows = orders.iter().enumerate().filter(|(place, _)| has_repeats && !is_question(*place));
    rows.find_map(|(_, order)| Some([firsts.insert((order.payer, order.identity()?), order)?, order]))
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
