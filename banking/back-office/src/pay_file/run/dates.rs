//! The declared rows whose dates contradict their periods or invoices. No date is part of an identity, so the ledger cannot tell.

use super::PayFile;
use super::stored::Plan;
use crate::calendar::local_text;
use crate::clock::now;
use crate::duplicates::rows::Findings;
use crate::failure::Failure;
use crate::pay_file::orders::Order;
use crate::pay_file::paid::Payments;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::duplicates::{PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status};
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::numbers::Timestamp;

/// Machines in different time zones put the start of a day up to so many milliseconds apart.
const ZONES_APART_MAX: u64 = 14 * 60 * 60 * 1000;
/// An invoice number that is due so long after its payment may be of another year.
const NEXT_YEAR_AFTER: u64 = 300 * DAY;

/// How long after a period's payment the payday of the next period is at the earliest, in milliseconds.
fn next_payday_after(period: &str) -> u64 {
    let is_short = period.contains('W') || period.len() > "2027-01".len();
    if is_short { 6 * DAY } else { 20 * DAY }
}

/// Whether a time is on the day that begins at `day`.
fn is_on_day(time: u64, day: u64) -> bool {
    (day.saturating_sub(ZONES_APART_MAX)..day.saturating_add(DAY)).contains(&time)
}

impl PayFile {
    /// Fails if the source has a stored file of another period for the payday of a new row, as it has when a mistyped
    /// period is corrected. The default run names the source and the period.
    pub(super) async fn check_other_periods(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        plan: &Plan,
        findings: &Findings,
    ) -> Result<(), Failure> {
        if self.allow_similar || !plan.stores_any() {
            return Ok(());
        }
        let run = payments.run.as_str();
        let mut paydays: BTreeMap<(AccountId, &str), BTreeSet<u64>> = BTreeMap::new();
        for (place, order) in orders.iter().enumerate() {
            let is_new = !findings.used.contains(&place)
                && findings.checks.get(&place).is_none_or(|check| check.status == Status::New);
            let own = order.declared.as_deref().filter(|own| is_new && own.invoice().is_none());
            let source = own.and_then(|own| run.strip_suffix(&*own.paid.subject));
            if let Some((source, day)) = source.zip(self.stored.day_of(order, plan)) {
                paydays.entry((order.payer, source)).or_default().insert(day.get());
            }
        }
        for ((payer, source), days) in paydays {
            for file in payments.client.stored_files(payer, None).await? {
                let other = file.header.run.0.as_str();
                let is_other_period = other != run
                    && other.strip_prefix(source).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
                let waits = file.status.is_live() && !self.stored.replace.contains(&file.payout.0);
                if is_other_period && waits && days.iter().any(|day| is_on_day(file.header.from.0, *day)) {
                    let error = format!("run {other} is stored for the same payday as run {run}; nothing was stored");
                    let hint = format!(
                        "if its period is wrong, add --replace {}; if both periods are due that day, add --allow-similar",
                        file.payout.0
                    );
                    return Err(Failure::usage(error).hint(hint).code("similar_order"));
                }
            }
        }
        Ok(())
    }

    /// The rows whose dates contradict the payment that has their identity, each with the reason.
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
            if check.status == Status::Paid {
                let paid = other.time?.0;
                let (gap, advice) = match own.invoice() {
                    Some(_) => (NEXT_YEAR_AFTER, "if it is another year's invoice, add the year to its number"),
                    None => (next_payday_after(&own.paid.subject), "check the period"),
                };
                return (due >= paid.saturating_add(gap)).then(|| {
                    format!("{} was paid at {}, but the row is due {}: {advice}", own.name(), text(paid), text(due))
                });
            }
            let (file, stored) = (other.file()?, other.due?.0);
            let is_waiting = check.status == Status::Pending && check.reason == Some(Reason::Identity);
            (is_waiting && !is_on_day(stored, due) && due.saturating_add(DAY) > now().get()).then(|| {
                let dates = format!("waits for {}, but the row is due {}", text(stored), text(due));
                format!("{} {dates}: to move that whole file, add --replace {file}", own.name())
            })
        };
        let checks = findings.checks.iter().chain(&findings.shown);
        checks.filter_map(|(place, check)| Some((*place, reason(orders.get(*place)?, check)?))).collect()
    }
}
