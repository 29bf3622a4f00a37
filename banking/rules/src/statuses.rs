//! The statuses of payments, and what a node could not tell about them.

use crate::assets::Decimals;
use crate::source::{Error, Result, Source, found};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::payment_status::{
    PAYMENT_STATUSES_MAX, PaymentStatus, PaymentStatusRequest, TrackedPayment, TrackedPaymentPage,
};
use syndic_api_schema::text::PaymentText;
use syndic_types::instruction::PaymentId;

/// Payments with their statuses, and what the node could not tell.
#[derive(Debug, Default)]
pub struct Statuses {
    pub payments: Vec<TrackedPayment>,
    /// The height up to which the node lacks history that it needed.
    pub missing_through: Option<u64>,
    /// Whether the node lacks the route: it is of an earlier release.
    pub is_unsupported: bool,
}

impl Statuses {
    /// Adds a page, and gives its cursor.
    pub fn add(&mut self, answer: Result<TrackedPaymentPage>) -> Result<Option<String>> {
        let Some(page) = found(answer)? else {
            self.is_unsupported = true;
            return Ok(None);
        };
        self.payments.extend(page.payments);
        self.missing_through = self.missing_through.max(page.missing_through.map(|height| height.0));
        Ok(page.next)
    }

    /// One payment of each instruction. The payments of an instruction share their references.
    pub fn by_instruction(self) -> BTreeMap<PaymentId, TrackedPayment> {
        self.payments.into_iter().filter_map(|payment| Some((payment.instruction()?, payment))).collect()
    }
}

/// The payments of some instructions, or only those that were returned or recalled.
pub async fn of(source: &dyn Source, mut ids: Vec<PaymentId>, only_returned: bool) -> Result<Statuses> {
    // Their order is kept: the node reads neighbours on the ledger together.
    let mut seen = BTreeSet::new();
    ids.retain(|id| seen.insert(*id));
    let mut statuses = Statuses::default();
    let mut rest = ids.as_slice();
    while !rest.is_empty() && !statuses.is_unsupported {
        let asked = rest.get(..PAYMENT_STATUSES_MAX).unwrap_or(rest);
        let request =
            PaymentStatusRequest { payments: asked.iter().copied().map(PaymentText).collect(), only_returned };
        let answered = match statuses.add(source.payment_statuses(request).await)? {
            None => Some(asked.len()),
            Some(next) => asked.iter().position(|id| id.to_string() == next).filter(|count| *count > 0),
        };
        let invalid = || Error::Invalid("the statuses do not continue the request".to_owned());
        rest = answered.and_then(|count| rest.get(count..)).ok_or_else(invalid)?;
    }
    Ok(statuses)
}

/// Which list of payments to read.
#[derive(Clone, Copy)]
pub(crate) enum List {
    Returned,
    Refused,
}

/// All pages of a list.
pub(crate) async fn list(source: &dyn Source, list: List, mut query: BookingsQuery) -> Result<Statuses> {
    let mut statuses = Statuses::default();
    loop {
        let page = match list {
            List::Returned => source.returned_payments(query.clone()).await,
            List::Refused => source.refused_payments(query.clone()).await,
        };
        query.after = statuses.add(page)?;
        if query.after.is_none() {
            return Ok(statuses);
        }
    }
}

/// A status in words, such as `returned in part, 5.00 EUR (AM05)`.
pub fn describe(payment: &TrackedPayment, decimals: &Decimals) -> String {
    let part = payment.returned.filter(|returned| *returned < payment.amount);
    let amount = part.map(|part| decimals.text(part.0, payment.asset.0.as_str()));
    let status = match (payment.status, amount) {
        (PaymentStatus::Returned, Some(amount)) => format!("returned in part, {amount}"),
        (PaymentStatus::Recalled, Some(amount)) => format!("recalled after a return of {amount}"),
        (PaymentStatus::InSuspense, Some(amount)) => format!("in-suspense after a return of {amount}"),
        (status, _) => status.name().to_owned(),
    };
    match &payment.reason_code {
        Some(code) => format!("{status} ({code})"),
        None => status,
    }
}
