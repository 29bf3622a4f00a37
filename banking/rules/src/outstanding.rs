//! Outstanding payments: grouping them by their source, and describing them.

use crate::assets::Decimals;
use std::collections::BTreeMap;
use syndic_api_schema::outstanding::OutstandingPayment;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_types::account::AccountId;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::time_text::utc;

/// The payments of one source that have the same sender and state.
pub struct Group<'a> {
    pub first: &'a OutstandingPayment,
    pub all: &'a [OutstandingPayment],
}

pub fn groups(payments: &[OutstandingPayment]) -> Vec<Group<'_>> {
    let grouped = payments.chunk_by(|one, next| {
        (&one.source, &one.id, &one.reference, &one.state, sender(one))
            == (&next.source, &next.id, &next.reference, &next.state, sender(next))
    });
    grouped.filter_map(|all| Some(Group { first: all.first()?, all })).collect()
}

pub fn sender(payment: &OutstandingPayment) -> AccountId {
    payment.creditor.as_ref().unwrap_or(&payment.payer).0
}

/// Whether it needs no further approval.
pub fn is_authorised(payment: &OutstandingPayment) -> bool {
    matches!(payment.state.as_str(), "waiting" | "blocked")
}

/// When and how much it takes from its payer's available funds; none if it is reserved, or may never be due.
pub fn demand(payment: &OutstandingPayment) -> Option<(u64, u64)> {
    let is_expected = is_authorised(payment) || payment.state == "awaiting-approval" && payment.approval.is_some();
    // A conversion states the asset that its payee receives.
    let is_converted = payment.kind == Some(PaymentRecordKind::Conversion);
    (is_expected && !payment.is_reserved && !is_converted)
        .then_some((payment.due.unwrap_or_default().0, payment.amount?.0))
}

/// It as a pending payment, at the time of its source's creation; none without a payee.
pub fn tracked(payment: &OutstandingPayment) -> Option<TrackedPayment> {
    let time = Timestamp::new(payment.created.unwrap_or_default().0);
    let parties = (payment.payer.0, payment.payee.as_ref()?.0);
    let money = (payment.asset.0, Amount::new(payment.amount.unwrap_or_default().0));
    Some(TrackedPayment {
        creditor: payment.creditor.clone(),
        run: payment.run.clone(),
        order: payment.order.clone(),
        end_to_end_id: payment.end_to_end_id.clone(),
        remittance: payment.remittance.clone(),
        reason_code: payment.reason_code.clone(),
        reason: payment.reason.clone(),
        ..TrackedPayment::between(PaymentStatus::Pending, payment.kind?, time, parties, money)
    })
}

impl Group<'_> {
    /// The name by which commands address its source.
    pub fn name(&self) -> String {
        self.first.reference.clone().or_else(|| self.first.id.as_ref().map(|id| id.0.to_string())).unwrap_or_default()
    }

    pub fn text(&self, decimals: &Decimals) -> String {
        let first = self.first;
        let name = self.name();
        let mut totals = BTreeMap::<&str, Option<u64>>::new();
        for each in self.all {
            let total = totals.entry(each.asset.0.as_str()).or_insert(Some(0));
            *total = total.zip(each.amount).map(|(sum, amount)| sum.saturating_add(amount.0));
        }
        let totals: Vec<String> = totals
            .into_iter()
            .map(|(asset, sum)| sum.map_or_else(|| format!("an amount of {asset}"), |sum| decimals.text(sum, asset)))
            .collect();
        let source = match first.source.as_str() {
            "file" => format!("stored file {name} of run {}", first.run.as_deref().unwrap_or_default()),
            "approval" => format!("approval request {name}"),
            other => format!("{} {name}", other.replace('-', " ")),
        };
        let to = match self.all.len() {
            1 => first.payee.as_ref().map(|payee| format!(" to {}", payee.0)).unwrap_or_default(),
            count => format!(" in {count} payments"),
        };
        let due = first.due.map(|due| format!(", due {}", utc(Timestamp::new(due.0)))).unwrap_or_default();
        format!("{source}: {} from {}{to}{due}", totals.join(" and "), first.payer.0)
    }
}
