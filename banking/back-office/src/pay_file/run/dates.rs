//! The declared rows whose dates contradict the payment that has their identity. No date is part of an identity.

use super::PayFile;
use super::stored::Plan;
use crate::calendar::local_text;
use crate::clock::now;
use crate::duplicates::rows::Findings;
use crate::pay_file::orders::Order;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::{PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status};
use syndic_types::calendar::DAY;
use syndic_types::numbers::Timestamp;

/// Machines in different time zones put the start of a day up to so many milliseconds apart.
const ZONES_APART_MAX: u64 = 14 * 60 * 60 * 1000;

/// How long after a period's payment the payday of the next period is at the earliest, in milliseconds.
fn next_payday_after(period: &str) -> u64 {
    let is_short = period.contains('W') || period.len() > "2027-01".len();
    if is_short { 6 * DAY } else { 20 * DAY }
}

impl PayFile {
    /// The reason for each such row, by its place.
    pub(super) fn contradicted_dates(
        &self,
        orders: &[Order],
        plan: &Plan,
        findings: &Findings,
    ) -> BTreeMap<usize, String> {
        let text = |time: u64| local_text(Timestamp::new(time), plan.zone());
        let reason = |order: &Order, check: &PaymentCheck| {
            let (own, other) = (order.declared.as_deref()?, check.payment.as_deref()?);
            let due = self.stored.day_of(order, plan).filter(|_| !self.early)?.get();
            if check.status == Status::Paid && own.invoice().is_none() {
                let paid = other.time?.0;
                return (due >= paid.saturating_add(next_payday_after(&own.paid.subject))).then(|| {
                    format!(
                        "{} was paid at {}, but the row is due {}: check the period",
                        own.name(),
                        text(paid),
                        text(due)
                    )
                });
            }
            let (file, stored) = (other.file()?, other.due?.0);
            let is_waiting = check.status == Status::Pending && check.reason == Some(Reason::Identity);
            let is_that_day = (due.saturating_sub(ZONES_APART_MAX)..due.saturating_add(DAY)).contains(&stored);
            (is_waiting && !is_that_day && due.saturating_add(DAY) > now().get()).then(|| {
                let dates = format!("waits for {}, but the row is due {}", text(stored), text(due));
                format!("{} {dates}: to move that whole file, add --replace {file}", own.name())
            })
        };
        let checks = findings.checks.iter().chain(&findings.shown);
        checks.filter_map(|(place, check)| Some((*place, reason(orders.get(*place)?, check)?))).collect()
    }
}
