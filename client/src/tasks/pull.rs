//! Collecting a direct debit from a customer on another bank's private ledger. Internal: shared with the command line.
//!
//! An attempt is a payment request and a pull that names it. Both claim idempotency keys that follow from the collection, so
//! a repeat finds them, and makes a new attempt only after the last one has ended unpaid.

use super::keys::first_use;
use crate::client::{Client, ClientError};
use crate::interbank::direct::{collection_reference, short_collection_reference};
use crate::interbank::{Line, LineKind, Party, Reason, Uetr};
use crate::routing::{PayerSecret, Route, RouteError};
use crate::signer::Signer;
use crate::submission::{SubmitError, fresh_reference};
use serde_json::json;
use std::time::Duration;
use syndic_api_schema::families::notice::{PULL, PullStatus};
use syndic_api_schema::request::RequestStatus;
use syndic_api_schema::routes::path;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::codec::{self, Text};
use syndic_types::families::directory::BooksKind;
use syndic_types::families::mandate::{Collect, MandateId};
use syndic_types::families::{direct, idempotency, notice};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::ORDER_ID_BYTES_MAX;
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::request::PaymentRequest;
use tokio::time::Instant;

/// How long the payer's bank has for an attempt, in milliseconds.
const LASTS: u64 = DAY;
const ATTEMPTS_MAX: u32 = 100;
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Why a collection stopped before the payer's bank was asked, or while a transaction's outcome was unknown.
#[derive(Debug, thiserror::Error)]
pub enum PullError {
    /// A read failed, or the pull cannot be made.
    #[error(transparent)]
    Route(#[from] RouteError),
    /// A transaction was not applied.
    #[error(transparent)]
    Submit(#[from] SubmitError),
}

impl From<ClientError> for PullError {
    fn from(error: ClientError) -> Self {
        Self::Route(error.into())
    }
}

/// How a collection stands. `request` is the payment request of its last attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pulled {
    /// The request.
    pub request: PaymentId,
    /// Its state.
    pub state: PullState,
}

/// The state of an attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PullState {
    /// It was paid during this call.
    Paid,
    /// It was paid before.
    PaidBefore,
    /// It has ended unpaid.
    Declined(Reason),
    /// It may still be paid. The text says why that is not known yet.
    Pending(String),
}

/// One collection.
pub struct Pull<'a> {
    /// A client of the creditor's ledger.
    pub client: &'a Client,
    /// The creditor's keys.
    pub signers: &'a [&'a dyn Signer],
    /// Their secret, if the route is a deposit.
    pub secret: Option<PayerSecret>,
    /// The route to the payer.
    pub route: &'a Route,
    /// The mandate.
    pub mandate: &'a MandateId,
    /// What to collect.
    pub collect: &'a Collect,
    /// The ledger's time.
    pub now: Timestamp,
    /// The validity of each transaction.
    pub valid_for: Duration,
    /// How long to wait for each transaction, and for the payer's bank.
    pub timeout: Duration,
}

impl Client {
    /// Whether the bank of a payer on another ledger keeps mandates, which only a private ledger does. Internal to
    /// Syndic's crates.
    ///
    /// # Errors
    /// No answer.
    #[doc(hidden)]
    pub async fn takes_pulls(&self, payer: AccountId) -> Result<bool, ClientError> {
        Ok(self
            .directory()
            .await?
            .get(payer.institution)
            .is_some_and(|profile| profile.books == BooksKind::PrivateLedger))
    }

    /// The payment that has paid the request of a pull; none if the node does not name it. Internal to Syndic's crates.
    #[doc(hidden)]
    pub async fn payment_of_request(&self, request: PaymentId) -> Option<PaymentId> {
        self.request_outcome(request).await.ok()?.payment?.parse().ok()
    }
}

impl Pull<'_> {
    /// Collects, unless that was done before, and waits for the outcome.
    ///
    /// # Errors
    /// See [`PullError`]. Repeating the call is safe.
    pub async fn run(&self) -> Result<Pulled, PullError> {
        let started = Instant::now();
        let mut reference = collection_reference(self.collect.amount);
        let short_reference = short_collection_reference(self.collect.amount);
        loop {
            let (request, was_paid) = self.open_request(started).await?;
            if was_paid {
                return Ok(Pulled { request, state: PullState::PaidBefore });
            }
            let key = format!("pull {:.32}", request.to_string());
            let (pull, is_new) = self.once(&key, self.instruction(request, reference.clone()).await?, started).await?;
            let state = match self.await_payment(request, pull, started).await {
                Ok(PullState::Declined(reason)) if is_outdated(reason, is_new) => continue,
                // A gateway of release 0.4.0 takes the whole amount for a malformed reference. The declined request
                // is over, so it cannot be paid too.
                Ok(PullState::Declined(Reason::FF01)) if self.route.is_deposit() && reference != short_reference => {
                    reference = short_reference.clone();
                    continue;
                }
                Ok(state) => state,
                Err(error) => PullState::Pending(error.to_string()),
            };
            return Ok(Pulled { request, state });
        }
    }

    /// The request of an earlier attempt that is open or paid, and whether it is paid. It sends nothing.
    ///
    /// # Errors
    /// No answer.
    pub async fn earlier_request(&self) -> Result<Option<(PaymentId, bool)>, PullError> {
        for attempt in 1..=ATTEMPTS_MAX {
            let claim = self.claim(&format!("{} {attempt}", self.name()))?;
            let Some(transaction) = first_use(self.client, &claim).await? else { break };
            let request = PaymentId { transaction, instruction: 1 };
            match self.status_of(request).await? {
                RequestStatus::Over => {}
                status => return Ok(Some((request, status == RequestStatus::Paid))),
            }
        }
        Ok(None)
    }

    /// How the keys of its attempts begin. They are public on the shared ledger, and must not reveal the payer. On a private
    /// ledger, all signers share them.
    pub fn name(&self) -> String {
        let Collect { order, asset, amount, .. } = self.collect;
        let secret = self.secret.filter(|_| self.route.is_deposit()).map(|secret| secret.0);
        format!(
            "collect {:.32}",
            hash::hash_of(Context::Name, &(secret, self.mandate, order, asset, amount)).to_string()
        )
    }

    /// The reference of its payment request, which the creditor's booking has as its end-to-end id.
    pub fn reference(&self) -> String {
        let order = shown_order_id(&self.collect.order.id, self.mandate.reference.as_str(), self.route.is_deposit());
        self.collect.end_to_end_id.as_ref().unwrap_or(&order).to_string()
    }

    async fn status_of(&self, request: PaymentId) -> Result<RequestStatus, ClientError> {
        match self.client.request(&request).await {
            Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(RequestStatus::Over),
            found => Ok(found?.status),
        }
    }

    /// The request that is open or paid, and whether it is paid.
    async fn open_request(&self, started: Instant) -> Result<(PaymentId, bool), PullError> {
        let terms = PaymentRequest {
            to: self.collect.payee,
            asset: self.collect.asset,
            amount: Some(self.collect.amount),
            from: None,
            times: Some(1),
            until: self.now.saturating_add(LASTS),
            reference: self.reference().parse().unwrap_or_default(),
            note: Text::default(),
        };
        for attempt in 1..=ATTEMPTS_MAX {
            let create = Instruction::RequestCreate(Box::new(terms.clone()));
            let (request, _) = self.once(&format!("{} {attempt}", self.name()), create, started).await?;
            let status = self.status_of(request).await?;
            if status != RequestStatus::Over {
                return Ok((request, status == RequestStatus::Paid));
            }
        }
        Err(RouteError::Unsupported(format!(
            "this collection has been tried {ATTEMPTS_MAX} times: ask the payer to pay"
        ))
        .into())
    }

    async fn instruction(
        &self,
        request: PaymentId,
        reference: Text<ORDER_ID_BYTES_MAX>,
    ) -> Result<Instruction, PullError> {
        let MandateId { payer, creditor, reference: mandate } = self.mandate.clone();
        let Collect { asset, amount, order, end_to_end_id, remittance, .. } = self.collect.clone();
        let pull = notice::Instruction::PullMandate {
            from: creditor,
            to: payer,
            asset,
            amount,
            request,
            mandate,
            run: order.run,
            order: order.id,
            end_to_end_id,
            remittance,
        };
        let Route::Deposit(address) = self.route else {
            self.client.confirm_payee(creditor, payer, None, self.timeout).await?;
            return Ok(pull.into());
        };
        // The ledger gives the line its UETR and its amount.
        let uetr = Uetr::of_return(Uetr([0; 16]));
        let mut line = Line::new(uetr, LineKind::Pull, Amount::ZERO, Party::new(creditor, ""), Party::new(payer, ""));
        line.details.object = codec::encode(&pull);
        let secret = self
            .secret
            .ok_or_else(|| RouteError::Unsupported("a pull is sealed, which needs a key of the creditor".to_owned()))?;
        let line = address.seal(creditor, &line, secret.hash(&("pull", line.to_bytes())).as_bytes())?;
        Ok(direct::Instruction::Message {
            payer: creditor,
            payee: address.account,
            currency: asset,
            reference,
            lasts: LASTS,
            line,
        }
        .into())
    }

    fn claim(&self, key: &str) -> Result<idempotency::Instruction, RouteError> {
        let key = key.parse().map_err(|reason| RouteError::Unsupported(format!("the key {key:?}: {reason}")))?;
        Ok(idempotency::Instruction::Claim { by: Actor::Account(self.mandate.creditor), key })
    }

    /// Runs an instruction unless its key is claimed, and gives the id under which it ran and whether that was now.
    async fn once(
        &self,
        key: &str,
        instruction: Instruction,
        started: Instant,
    ) -> Result<(PaymentId, bool), PullError> {
        let validity = u64::try_from((started.elapsed() + self.valid_for).as_millis()).unwrap_or(u64::MAX);
        let until = self.now.saturating_add(validity);
        let instructions = vec![self.claim(key)?.into(), instruction];
        let signed = self.client.build_and_sign(instructions, self.signers, fresh_reference(until), until).await?;
        let transaction = match self.client.submit(&signed, self.timeout).await {
            Ok(status) => {
                self.client.require_height(status.height.unwrap_or_default().0);
                signed.content.id()
            }
            Err(error) => {
                let refusal = match &error {
                    SubmitError::RefusedBeforeSending(problem) => problem.refusal.as_ref(),
                    SubmitError::Refused(status) => status.refusal.as_ref(),
                    _ => None,
                };
                let first = refusal.and_then(|refusal| refusal.payment_transaction.as_ref()?.parse().ok());
                first.ok_or(error)?
            }
        };
        Ok((PaymentId { transaction, instruction: 1 }, transaction == signed.content.id()))
    }

    async fn await_payment(
        &self,
        request: PaymentId,
        pull: PaymentId,
        started: Instant,
    ) -> Result<PullState, ClientError> {
        let query = json!({"account": self.mandate.creditor.to_string()});
        loop {
            let answer: PullStatus = self.client.fetch(&path(PULL, &pull.to_string()), &query).await?;
            let reason = answer.reason_code.and_then(|code| code.parse::<Reason>().ok());
            if reason.is_some() {
                // Whether or not this is applied, the request then tells the outcome.
                let key = format!("cancel {:.32}", request.to_string());
                let _ = self.once(&key, Instruction::RequestCancel { request }, started).await;
            }
            match self.client.request(&request).await?.status {
                RequestStatus::Paid => return Ok(PullState::Paid),
                RequestStatus::Over => return Ok(PullState::Declined(reason.unwrap_or(Reason::TM01))),
                RequestStatus::Open if started.elapsed() >= self.timeout => {
                    return Ok(PullState::Pending("the payer's bank has not answered yet".to_owned()));
                }
                RequestStatus::Open => tokio::time::sleep(POLL_INTERVAL).await,
            }
        }
    }
}

/// The order id for a request. It defaults to the mandate's reference, which can identify the payer and so is never public.
fn shown_order_id<const MAX: usize>(order: &Text<MAX>, mandate: &str, is_public: bool) -> Text<MAX> {
    if is_public && order.as_str() == mandate { Text::default() } else { order.clone() }
}

/// Whether an earlier call's attempt never reached the payer's bank, so that this call makes its own.
fn is_outdated(reason: Reason, is_new: bool) -> bool {
    reason == Reason::AB05 && !is_new
}

/// Why the payer's bank declined a collection, and what to do.
pub fn explain(reason: Reason) -> (String, &'static str) {
    let again = "once the cause is removed, repeat it with the same arguments";
    let (meaning, advice) = match reason {
        Reason::AM04 => ("insufficient funds", again),
        Reason::AM05 => (
            "the payer's bank has already made a collection with this run and order id",
            "if this repeats it with other keys, do not collect again: the payer was debited. Use a new order id or \
             idempotency key only for another payer or another debt, or if the payer got that collection back",
        ),
        Reason::AB05 => ("the payer's bank did not answer in time", again),
        _ => (reason.meaning(), again),
    };
    (format!("the collection was declined with {reason}: {meaning}"), advice)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_timeout_of_an_earlier_attempt_is_tried_again() {
        assert!(is_outdated(Reason::AB05, false));
        assert!(!is_outdated(Reason::AB05, true) && !is_outdated(Reason::AM05, false));
        assert!(explain(Reason::AB05).0.contains("the payer's bank"));
    }

    #[test]
    fn a_public_request_omits_the_reference_of_the_mandate() {
        for (order, is_public, shown) in [("M1", true, ""), ("M1", false, "M1"), ("bill-7", true, "bill-7")] {
            let order: Text<36> = order.parse().unwrap();
            assert_eq!(shown_order_id(&order, "M1", is_public).as_str(), shown);
        }
    }
}
