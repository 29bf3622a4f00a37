//! The tasks that pay, when the payee is a customer of another bank: they are done only once the payment is settled.

use super::error::TaskError;
use super::keys::order_states;
use super::payout::LineResult;
use super::requests::{PayOut, PayoutLine};
use super::result::{TaskOutcome, TaskResult};
use super::run::Call;
use crate::client::Client;
use crate::outbound::Delivery;
use crate::routing::{PayerSecret, Route, RouteError, Routes};
use std::time::Duration;
use syndic_api_schema::gateway::OutboundId;
use syndic_api_schema::location::ids_are_public;
use syndic_api_schema::order::{OrderQuery, OrderState};
use syndic_types::account::AccountId;
use syndic_types::instruction::{Instruction, PaymentId, RUN_LABEL_BYTES_MAX};

const NO_ACCOUNT: &str = "no_account";
/// The ledger compares a deposit's payee by a hash that depends on the signer.
pub(super) const OTHER_SIGNER: &str = "the idempotency key was used for another request, or for this one with other signers: \
                                       repeat the first call with its signers; a new key would make a second payment";
/// The same for a line of a list, where a new key would also pay the other lines again.
pub(super) const DEPOSIT_CONFLICT: &str = "this line was paid with other details, or with these details by other signers, so that a \
    new line id would pay it twice. Do not send the list under a new key: repeat the first call with its signers, or remove \
    this line and call again with the same key";
pub(super) const UNIDENTIFIED: &str = "pending (the node does not name the transaction that paid)";

/// Whether a payment was refused because an account, such as a proxy account, is not open.
pub(super) fn lacks_account(result: &TaskResult) -> bool {
    result.outcome == TaskOutcome::Refused && result.code.as_deref() == Some(NO_ACCOUNT)
}

fn payment_of(state: &OrderState) -> Option<OutboundId> {
    let transaction = state.transaction.as_deref()?.parse().ok()?;
    Some(PaymentId { transaction, instruction: state.instruction? }.into())
}

/// Puts the warning about public ids first among the findings of a deposit, or of a pull from the shared ledger,
/// unless it was not made. Says whether it did.
pub(super) fn warn(result: &mut TaskResult, route: &Route) -> bool {
    let is_made = route.is_deposit() && !matches!(result.outcome, TaskOutcome::Refused | TaskOutcome::KeyConflict);
    if is_made {
        result.findings.insert(0, ids_are_public());
    }
    is_made
}

impl From<RouteError> for TaskError {
    fn from(error: RouteError) -> Self {
        match error {
            RouteError::Client(error) => error.into(),
            other => Self::input("payee", other),
        }
    }
}

impl Call<'_> {
    /// The secret with which the signers seal deposits, whatever their order.
    pub(super) fn secret(&self) -> Result<PayerSecret, TaskError> {
        let signer = self.signers.iter().min_by_key(|signer| (signer.public().is_fingerprint(), signer.public()));
        let signer = signer.ok_or_else(|| TaskError::input("signers", "there is none"))?;
        let derive = || signer.sign(&PayerSecret::challenge()).map(|signature| PayerSecret::of(&signature));
        let secret = derive()?;
        if signer.public().is_fingerprint() && derive()? != secret {
            let reason = "a sealed payment needs a key with deterministic signatures, such as an Ed25519 key";
            return Err(TaskError::input("signers", reason));
        }
        Ok(secret)
    }
}

impl Client {
    /// Pays the lines that need deposits, one by one, and gives them their results. It stops at an unknown outcome.
    pub(super) async fn deposit_lines(
        &self,
        call: &Call<'_>,
        deposits: Vec<(Vec<Instruction>, &mut Option<TaskResult>)>,
    ) {
        let mut is_stopped = false;
        for (instructions, result) in deposits {
            let sent = async { self.perform(call, self.moment().await?, instructions, false).await };
            let mut own = match is_stopped {
                true => TaskResult::unknown(None, "not sent after an earlier line's unknown outcome"),
                false => sent.await.unwrap_or_else(|error| TaskResult::unknown(None, error)),
            };
            if own.outcome == TaskOutcome::KeyConflict {
                DEPOSIT_CONFLICT.clone_into(&mut own.message);
            }
            is_stopped = own.outcome == TaskOutcome::Unknown;
            *result = Some(own);
        }
    }

    /// The result of a task whose instruction with this index paid a proxy account.
    pub(super) async fn delivered(
        &self,
        call: &Call<'_>,
        result: TaskResult,
        (mut instruction, payee): (u8, AccountId),
    ) -> TaskResult {
        if !result.is_done() {
            return result;
        }
        let Some(transaction) = result.transaction else { return result.pending(UNIDENTIFIED) };
        // Another client may have put its key elsewhere.
        if result.outcome == TaskOutcome::AlreadyDone
            && let Ok(first) = self.transaction(transaction, None, Duration::ZERO).await
        {
            let account = Some(payee.to_string());
            instruction =
                first.postings.iter().find(|each| each.account == account).map_or(instruction, |each| each.instruction);
        }
        let mut deliveries = [Delivery::new(PaymentId { transaction, instruction }.into(), payee)];
        self.await_deliveries(&mut deliveries, call.left()).await;
        let [delivery] = deliveries;
        result.after(&delivery)
    }

    /// Completes the results of a list's lines to other banks. Lines have been paid, so it does not fail.
    pub(super) async fn deliver_lines(
        &self,
        routes: &Routes,
        (request, call): (PayOut<'_>, Call<'_>),
        results: &mut [LineResult],
    ) {
        let mut outbound = Vec::new();
        for (line, own) in request.lines.iter().zip(results) {
            if let Some(route) = routes.get(&(line.payee, request.asset)) {
                outbound.push((PayoutLine { payee: route.credited(line.payee), ..*line }, &mut own.result));
            }
        }
        if !routes.values().any(Route::is_deposit) {
            self.pay_new_payees(request, call, &mut outbound).await;
        }
        outbound.retain(|(_, result)| result.is_done());
        let (mut deliveries, mut awaited) = (Vec::new(), Vec::new());
        let run = call.short_key::<RUN_LABEL_BYTES_MAX>().map(|run| run.to_string()).unwrap_or_default();
        let mut orders = Vec::new();
        for (line, _) in &outbound {
            orders.push(OrderQuery { payer: request.payer.to_string(), run: run.clone(), id: line.id.to_owned() });
        }
        let states = order_states(self, &orders, false).await;
        for (index, (line, result)) in outbound.into_iter().enumerate() {
            match states.as_ref().map(|states| states.get(index).and_then(payment_of)) {
                Ok(Some(payment)) => {
                    deliveries.push(Delivery::new(payment, line.payee));
                    awaited.push(result);
                }
                Ok(None) => *result = result.pending(UNIDENTIFIED),
                Err(error) => *result = result.pending(format!("pending (its state cannot be read: {error})")),
            }
        }
        self.await_deliveries(&mut deliveries, call.timeout).await;
        for (result, delivery) in awaited.into_iter().zip(&deliveries) {
            *result = result.after(delivery);
        }
    }

    /// Opens the proxy accounts for whose lack lines were refused, and pays those lines.
    async fn pay_new_payees(
        &self,
        request: PayOut<'_>,
        call: Call<'_>,
        outbound: &mut [(PayoutLine<'_>, &mut TaskResult)],
    ) {
        let (mut lines, mut parties, mut refused) = (Vec::new(), Vec::new(), Vec::new());
        for (line, result) in outbound {
            if lacks_account(result) {
                lines.push(*line);
                parties.push((request.payer, line.payee));
                refused.push(&mut **result);
            }
        }
        if lines.is_empty() {
            return;
        }
        let paid = match self.open_payees(&parties, call.timeout).await {
            Ok(()) => {
                self.pay_list(&PayOut::new(request.payer, request.asset, &lines), &call, &Routes::new(), false).await
            }
            Err(error) => Err(error.into()),
        };
        match paid {
            Ok(paid) => refused.into_iter().zip(paid).for_each(|(result, line)| *result = line.result),
            Err(error) => {
                for result in refused {
                    result.message = format!("the first payment to this payee was not made ({error}): call again");
                }
            }
        }
    }
}
