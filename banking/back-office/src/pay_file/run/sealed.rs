//! The duplicate check of deposits. The node cannot read their payees, and compares tags that depend on a secret: the
//! account's for a declared source, which also blinds its ids, and otherwise the signing key's.
//!
//! - a row whose order key was used without blinding keeps that key;
//! - without the account's secret, another key continues a run only if the journal has each of its deposits unchanged;
//! - where tags differ, only a person decides that a row is an earlier payment, or a new one.

use crate::duplicates::Checker;
use crate::duplicates::blinded::has_blinded_ids;
use crate::duplicates::rows::{Findings, Rows};
use crate::duplicates::secret::unsealed_row;
use crate::failure::Failure;
use crate::feedback;
use crate::pay_file::orders::{Blinding, Order};
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::{Found, Payments};
use crate::sending::instructions_of;
use crate::statuses::Unreceived;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::identities::Namespace;
use syndic_client::api::duplicates::{
    IntendedPayment, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_client::api::payment_details::SEALED_TEXT;
use syndic_client::routing::{PayerSecret, Route};
use syndic_rules::duplicates::doubt_sealed;
use syndic_rules::duplicates::periods::Overlaps;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;

/// Bounds the memory of [`add_overlapping_payments`]: a month overlaps 38 periods, and a year 434.
const OVERLAPPING_ROWS_AT_ONCE: usize = 1_000;

fn is_new(findings: &Findings, place: &usize) -> bool {
    !findings.used.contains(place) && findings.checks.get(place).is_none_or(|own| own.status == Status::New)
}

/// Blinds the ids of the deposits that claim identities. Nothing else would find their payments in another run.
pub(super) fn blind(orders: &mut [Order], secret: &str, run: &str) {
    let secret = PayerSecret::of_account(secret);
    for order in orders.iter_mut().filter(|order| order.is_deposit() && order.identity().is_some()) {
        let id = secret.blind(order.payer, run, order.id.as_str());
        if let Some(routed) = &mut order.routed {
            routed.blinding = Some(Box::new(Blinding { secret, id, is_waived: false }));
        }
    }
    if orders.iter().any(|order| order.blinding().is_some()) {
        feedback::note(format_args!("note:  the ids of new deposits are blinded; the run label {run:?} is public"));
    }
}

/// Gives their own ids back to the rows that were paid under them, or that the journal says may still be.
pub(super) async fn keep_public_keys(payments: &Payments<'_>, orders: &mut [Order]) -> Result<(), Failure> {
    let blinded = orders.iter().enumerate().filter(|(_, order)| order.blinding().is_some());
    let mut plain: Vec<(usize, Order)> = blinded.map(|(place, order)| (place, order.clone())).collect();
    plain.iter_mut().for_each(|(_, order)| order.waive_blinding());
    let used = payments.find(&Vec::from_iter(plain.iter().map(|(place, order)| (*place, order)))).await?.outcomes;
    plain.retain(|(place, order)| used.contains_key(place) || payments.noted.open_until(order) > Timestamp::ZERO);
    let both: Vec<(usize, &Order)> =
        plain.iter().filter_map(|(place, _)| Some((*place, orders.get(*place)?))).collect();
    let used_blinded = payments.find(&both).await?.outcomes;
    for (place, _) in plain.iter().filter(|(place, _)| !used_blinded.contains_key(place)) {
        orders.get_mut(*place).into_iter().for_each(Order::waive_blinding);
    }
    Ok(())
}

/// Whether every member can read the ids of an order whose other party is sealed.
pub(super) fn has_public_ids(order: &Order) -> bool {
    let is_pull = order.debit.as_ref().and_then(|debit| debit.pull.as_ref()).is_some_and(Route::is_deposit);
    is_pull || (order.is_deposit() && order.identity().is_none())
}

/// Adds the questions and decisions about blinded payments, from a check that was made without ids.
pub(super) fn add_blinded_payments(orders: &[Order], findings: &mut Findings, mut without_ids: Findings) {
    without_ids.checks.retain(|_, check| {
        let Some(other) = check.payment.as_ref() else { return check.reason == Some(Reason::Decision) };
        has_blinded_ids(other)
    });
    add_questions(orders, findings, without_ids);
}

/// Adds the declared deposits that were paid before their payee moved from the shared ledger.
pub(super) async fn add_unsealed_payments(
    checker: Checker<'_>,
    orders: &[Order],
    findings: &mut Findings,
) -> Result<(), Failure> {
    let rows = orders.iter().enumerate().filter(|(place, _)| is_new(findings, place)).filter_map(|(place, order)| {
        let identity = order.identity().and(order.declared.as_ref()?.unsealed_identity)?;
        Some((place, unsealed_row(order.payer, order.payee, (order.asset, order.amount.get()), identity)))
    });
    let (places, rows): (Vec<usize>, Vec<IntendedPayment>) = rows.unzip();
    for (number, check) in checker.paid_unsealed(&rows).await? {
        findings.checks.extend(places.get(number).map(|place| (*place, check)));
    }
    Ok(())
}

/// Asks about the new deposits whose employee has a payment for an overlapping period, sealed or from before a move from the
/// shared ledger. The node cannot derive those identities, so each is looked up.
pub(super) async fn add_overlapping_payments(
    checker: Checker<'_>,
    (orders, rows): (&[Order], Rows<'_>),
    (source, secret): (&str, &str),
    replaced: &[String],
    findings: &mut Findings,
) -> Result<(), Failure> {
    let new = Vec::from_iter(
        orders.iter().enumerate().filter(|(place, order)| order.is_deposit() && is_new(findings, place)),
    );
    let (mut overlaps, mut from_state) = (Overlaps::default(), PaymentChecksRequest::default());
    (from_state.recorded_only, from_state.ignore) = (true, replaced.to_vec());
    for some in new.chunks(OVERLAPPING_ROWS_AT_ONCE) {
        let mut probes = Vec::new();
        for &(place, order) in some {
            let Some((own, row)) = order.declared.as_deref().zip(rows(place)) else { continue };
            let (Some(period), Some(bank)) = (own.period(), &row.payee) else { continue };
            for (identity, secret, payee) in [(own.identity, secret, bank.0), (own.unsealed_identity, "", order.payee)]
            {
                let Some(identity) = identity else { continue };
                let (names, employee) =
                    (Namespace { kind: OrderKind::Payment, secret }, (own.paid.party.as_deref(), order.payee));
                let others = overlaps.beside(identity, names, (source, period), employee).into_iter();
                probes.extend(others.map(|other| (place, order, payee, other)));
            }
        }
        let probe = |index: usize| {
            let &(_, order, payee, identity) = probes.get(index)?;
            Some(unsealed_row(order.payer, payee, (order.asset, order.amount.get()), identity))
        };
        let checks = checker.check(&from_state, &probe).await?.checks.into_iter();
        let used =
            Vec::from_iter(checks.filter(|(_, check)| check.reason == Some(Reason::Identity)).map(|(index, _)| index));
        // Only the history shows whether a payment was returned.
        for (number, found) in checker.paid_unsealed(&Vec::from_iter(used.iter().copied().filter_map(probe))).await? {
            let Some(&(place, ..)) = used.get(number).and_then(|index| probes.get(*index)) else { continue };
            rows(place)
                .into_iter()
                .for_each(|row| doubt_sealed(&row, findings.checks.entry(place).or_default(), found.clone()));
        }
    }
    Ok(())
}

/// Adds what a check of the deposits in another form has found about those that seem new.
fn add_questions(orders: &[Order], findings: &mut Findings, other_form: Findings) {
    for (place, mut check) in other_form.checks {
        let own = findings.checks.get(&place);
        let is_question = check.status == Status::Resembles && check.payment.is_some();
        let is_decided = check.reason == Some(Reason::Decision);
        if is_new(findings, &place) && orders.get(place).is_some_and(Order::is_deposit) && (is_question || is_decided) {
            if !is_decided {
                check.reason = Some(Reason::Amount);
            }
            // An id that is offered must follow from the one that the ledger is to see.
            check.free_order = own.and_then(|own| own.free_order.clone());
            findings.checks.insert(place, check);
        }
    }
}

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
        let Some(secret) = order.secret() else { continue };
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

/// Corrects the findings, and adds the questions of a check that was made without tags and without blinding.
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
    add_questions(orders, findings, untagged);
    if findings.checks.iter().any(|(place, check)| check.status == Status::Resembles && deposit(place).is_some()) {
        feedback::note(
            "note:  a payment to a bank's settlement account may have been for any of its customers: check your own records",
        );
    }
}
