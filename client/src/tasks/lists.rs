//! The lines of a list that must not be paid although their order keys are free.

use super::error::TaskError;
use super::keys::is_unavailable;
use super::payout::{line_conflict, pending};
use super::result::{TaskOutcome, TaskResult};
use crate::client::Client;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::duplicates::{
    IntendedPayment, PaymentCheck, PaymentCheckReason, PaymentCheckStatus, PaymentChecksRequest,
};
use syndic_api_schema::payment_check::KnownPayment;
use syndic_api_schema::payment_record::{PAYMENTS, PaymentPage};
use syndic_api_schema::payment_status::{
    PAYMENT_STATUSES, PAYMENT_STATUSES_MAX, PaymentStatusRequest, TrackedPaymentPage,
};
use syndic_api_schema::refusal::ORDER_REPEATED;
use syndic_api_schema::text::{AccountText, PaymentText};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payout::Line;
use syndic_types::instruction::PaymentId;
use syndic_types::intended::Intended;

const LINES_PER_CHECK: usize = 1_000;
const CANCELLED: &str = "a person cancelled or replaced this payment: ask that person before you pay it";

/// A line's payee, asset, amount and end-to-end id.
type Identity = (AccountId, AssetCode, u64, String);

fn identity(line: &Line) -> Option<Identity> {
    Some((line.payee, line.asset, line.amount.get(), line.end_to_end_id.as_ref()?.to_string()))
}

/// A line that was paid, and has an end-to-end id.
struct PaidLine {
    id: String,
    payment: PaymentId,
    identity: Identity,
}

/// A resemblance gives no result, because a task has no person to ask.
fn decided(check: PaymentCheck) -> Option<TaskResult> {
    let first = check.payment.and_then(|other| other.payment).map(|paid| paid.0.transaction);
    match check.status {
        PaymentCheckStatus::New | PaymentCheckStatus::Resembles => None,
        PaymentCheckStatus::Paid => Some(TaskResult::already_done(first, true)),
        PaymentCheckStatus::Pending => Some(pending(first)),
        PaymentCheckStatus::Cancelled => Some(TaskResult::refused("cancelled", CANCELLED.to_owned())),
        _ => Some(line_conflict(first, check.differs)),
    }
}

impl Client {
    /// Gives a result to each unpaid line that a person has cancelled, or has recorded to be another payment.
    pub(super) async fn check_decisions(
        &self,
        lines: &[Line],
        results: &mut [Option<TaskResult>],
    ) -> Result<(), TaskError> {
        let mut unpaid: Vec<_> = lines.iter().zip(results).collect();
        unpaid.retain(|(_, result)| result.as_ref().is_none_or(|result| result.outcome == TaskOutcome::KeyConflict));
        for some in unpaid.chunks_mut(LINES_PER_CHECK) {
            let mut request = PaymentChecksRequest::default();
            (request.payments, request.recorded_only) =
                (some.iter().map(|(line, _)| IntendedPayment::from(&Intended::of_line(line))).collect(), true);
            let checks = match self.check_payments(&request).await {
                Err(error) if is_unavailable(&error) => return Ok(()),
                answer => answer?.checks,
            };
            for ((_, result), check) in some.iter_mut().zip(checks) {
                if result.is_none() || check.reason == Some(PaymentCheckReason::Decision) {
                    **result = decided(check).or(result.take());
                }
            }
        }
        Ok(())
    }

    /// Gives a conflict to each unpaid line that repeats a paid, unreturned line which the list no longer has.
    pub(super) async fn check_renamed(
        &self,
        lines: &[Line],
        are_deposits: &[bool],
        results: &mut [Option<TaskResult>],
    ) -> Result<(), TaskError> {
        let unpaid: BTreeSet<Identity> = lines
            .iter()
            .zip(results.iter())
            .filter(|(_, result)| result.is_none())
            .filter_map(|(line, _)| identity(line))
            .collect();
        let Some(any) = lines.first().filter(|_| !unpaid.is_empty()) else { return Ok(()) };
        let listed: BTreeSet<&str> = lines.iter().map(|line| line.order.id.as_str()).collect();
        let mut twins = self.paid_lines(any).await?;
        twins.retain(|paid| unpaid.contains(&paid.identity) && !listed.contains(paid.id.as_str()));
        let mut returned = BTreeSet::new();
        for some in twins.chunks(PAYMENT_STATUSES_MAX) {
            let payments = some.iter().map(|paid| PaymentText(paid.payment)).collect();
            let page: TrackedPaymentPage =
                self.query(PAYMENT_STATUSES, &PaymentStatusRequest { payments, only_returned: true }).await?;
            returned.extend(
                page.payments
                    .iter()
                    .filter(|each| each.returned == Some(each.amount))
                    .filter_map(|each| each.instruction()),
            );
        }
        twins.retain(|paid| !returned.contains(&paid.payment));
        let twins: BTreeMap<&Identity, &PaidLine> = twins.iter().map(|paid| (&paid.identity, paid)).collect();
        let marked = lines.iter().zip(are_deposits);
        for ((line, is_deposit), result) in marked.zip(results).filter(|(_, result)| result.is_none()) {
            let Some(twin) = identity(line).and_then(|own| twins.get(&own).copied()) else { continue };
            // The ledger knows only the bank of a deposit's payee.
            let what = match is_deposit {
                true => {
                    "this amount and end-to-end id under this key to a customer of the same bank, who may be this payee"
                }
                false => "this payee, amount and end-to-end id under this key",
            };
            let message = format!(
                "line {} paid {what}: restore that id, or give a further payment its own end-to-end id",
                twin.id
            );
            let conflict = TaskResult::conflict(Some(twin.payment.transaction), ORDER_REPEATED, vec!["id".to_owned()]);
            *result = Some(TaskResult { message, ..conflict });
        }
        Ok(())
    }

    /// The paid lines with the payer and the run of this one. A node of release 0.2.0 lists none.
    async fn paid_lines(&self, Line { payer, order, .. }: &Line) -> Result<Vec<PaidLine>, TaskError> {
        let mut paid = Vec::new();
        let take = |known: KnownPayment| {
            if known.run.as_deref() == Some(order.run.as_str())
                && let Some((id, reference)) = known.id.zip(known.end_to_end_id)
            {
                let identity = (known.counterparty.0, known.asset.0, known.amount.0, reference);
                paid.push(PaidLine { id, payment: known.payment.0, identity });
            }
        };
        let has_old_keys = match self.run_orders(&[*payer], &order.run, false, take).await {
            Err(error) if is_unavailable(&error) => false,
            accounts => !accounts?.is_empty(),
        };
        // Only the history describes keys that are older than protocol 4.
        if has_old_keys {
            let query = BookingsQuery {
                account: Some(AccountText(*payer)),
                run: Some(order.run.to_string()),
                ..BookingsQuery::default()
            };
            let records = self.pages::<PaymentPage>(PAYMENTS, &query).all().await?.payments;
            paid.extend(records.into_iter().filter_map(|record| {
                let own = record.original().filter(|own| own.payer == *payer)?;
                let identity = (own.payee, own.asset, own.amount.get(), record.end_to_end_id?);
                Some(PaidLine { id: record.order?, payment: own.id, identity })
            }));
        }
        Ok(paid)
    }
}
