//! The `invoice` of the task `pay`: the node says whether it was paid, and which identity the payment claims.

use super::error::TaskError;
use super::other_banks::UNIDENTIFIED;
use super::requests::Pay;
use super::result::TaskResult;
use super::run::Call;
use super::values::required;
use crate::client::Client;
use crate::outbound::Delivery;
use crate::routing::Route;
use std::ops::ControlFlow;
use syndic_api_schema::duplicates::{
    IntendedPayment, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_api_schema::families::idempotency::{IdempotencyKeyText, KeyDateText};
use syndic_types::instruction::{Instruction, Transfer};

/// The refusal code of a payment whose identity another payment has claimed.
pub(super) const IDENTITY_PAID: &str = "identity_paid";

/// What a check means for a payment that must not be sent; none if it may be.
fn verdict(check: &PaymentCheck, allows_similar: bool) -> Option<TaskResult> {
    let first = check.payment.as_ref().and_then(|other| other.payment.as_ref()).map(|id| id.0.transaction);
    let refused =
        |code, message: &str| Some(TaskResult { transaction: first, ..TaskResult::refused(code, message.to_owned()) });
    let conflict = |code, message: &str| TaskResult {
        message: message.to_owned(),
        ..TaskResult::conflict(first, code, check.differs.clone())
    };
    match (check.status, check.reason) {
        (Status::KeyConflict, Some(Reason::Key)) if check.differs == ["invoice"] => Some(conflict(
            "idempotency_key_conflict",
            "the idempotency key paid another invoice, so nothing was done: use a new key only if both invoices are due",
        )),
        // The ledger answers a retry under its own key.
        (Status::New, _) | (Status::Paid | Status::KeyConflict, Some(Reason::Key)) => None,
        (Status::Resembles, _) if allows_similar => None,
        (Status::Resembles, Some(Reason::Returned)) => refused(
            "invoice_returned",
            "the invoice was paid, and returned in full: set `allow_similar` to pay it once more",
        ),
        (Status::Resembles, _) => refused(
            "similar_order",
            "an earlier payment names this invoice: set `allow_similar` only if that was for something else",
        ),
        (Status::Paid, _) => Some(TaskResult::already_done(first, true)),
        (Status::KeyConflict, _) => Some(conflict(
            IDENTITY_PAID,
            "the invoice is paid or waiting with another payee or amount, so nothing was done: set `part` for a further instalment",
        )),
        _ => refused("order_pending", "a stored file or an approval request will pay this invoice"),
    }
}

impl Client {
    /// Breaks with the task's result if its invoice must not be paid, and otherwise gives the claim that the payment makes.
    pub(super) async fn check_invoice(
        &self,
        request: Pay<'_>,
        transfer: &Transfer,
        route: &Route,
        call: &Call<'_>,
    ) -> Result<ControlFlow<TaskResult, Option<Instruction>>, TaskError> {
        if request.invoice.is_none() && request.supplier.is_none() && request.part.is_none() {
            return Ok(ControlFlow::Continue(None));
        }
        if route.is_deposit() {
            return Err(TaskError::input(
                "invoice",
                "the payee is sealed: pay it with `syndic transfer --identity-secret`",
            ));
        }
        let intended = Instruction::Transfer(transfer.clone()).intended();
        let mut checks = PaymentChecksRequest::default();
        for mut row in intended.iter().map(IntendedPayment::from) {
            (row.invoice, row.supplier) = (request.invoice.map(str::to_owned), request.supplier.map(str::to_owned));
            (row.part, row.idempotency_key) =
                (request.part, Some(IdempotencyKeyText(required("idempotency_key", call.idempotency_key)?)));
            row.key_date = call.key_date.map(KeyDateText);
            if let Some((argument, reason)) = row.declaration_fault(&Default::default()) {
                return Err(TaskError::input(argument, reason));
            }
            checks.payments.push(row);
        }
        let check = self.check_payments(&checks).await?.checks.pop().unwrap_or_default();
        Ok(match verdict(&check, request.allow_similar == Some(true)) {
            // A payment to another bank is not done while it is on its way.
            Some(result) if result.is_done() && *route != Route::Local => {
                let Some(first) = check.payment.and_then(|other| other.payment) else {
                    return Ok(ControlFlow::Break(result.pending(UNIDENTIFIED)));
                };
                let mut deliveries = [Delivery::new(first.0.into(), route.credited(request.payee))];
                self.await_deliveries(&mut deliveries, call.left()).await;
                let [delivery] = deliveries;
                ControlFlow::Break(result.after(&delivery))
            }
            Some(result) => ControlFlow::Break(result),
            None => ControlFlow::Continue(check.identity.map(|identity| identity.0.claim(request.payer))),
        })
    }
}
