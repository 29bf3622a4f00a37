//! Paying a customer of another bank from a private ledger: opening and confirming the payee, and waiting for the outcome.
//!
//! - The private ledger's receipt only shows that the payer was debited. The gateway knows the outcome.
//! - A payment is pending unless the gateway says, of this payment and this payee, that it is settled or returned.

use crate::client::{Client, ClientError};
use crate::interbank::Reason;
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;
use syndic_api_schema::gateway::{
    GatewayInfo, OUTBOUND_PER_REQUEST_MAX, OutboundId, OutboundPayment, OutboundRequest, OutboundState, PayeeAnswer,
    PayeeRequest,
};
use syndic_types::account::AccountId;
use tokio::time::{Instant, sleep};

/// The longest that one request asks the gateway to wait.
const WAIT_MAX: Duration = Duration::from_secs(5);
const PAUSE: Duration = Duration::from_millis(200);
/// How many payees are opened at once.
const OPENINGS_AT_ONCE: usize = 32;

/// A payment to another bank, and what is known about its outcome.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Delivery {
    /// Its id on the private ledger.
    pub payment: OutboundId,
    /// The account at the other bank.
    pub payee: AccountId,
    /// The gateway's latest answer about it.
    pub answer: Option<OutboundPayment>,
    /// Why the latest request got no answer.
    pub error: Option<String>,
    /// The account that this ledger paid: the payee, or the settlement account that takes a deposit for it.
    credited: AccountId,
}

impl Delivery {
    /// A payment about which the gateway has not been asked.
    pub const fn new(payment: OutboundId, payee: AccountId) -> Self {
        Self { payment, payee, answer: None, error: None, credited: payee }
    }

    /// The same for a payment that credits another account on this ledger. Internal to Syndic's crates.
    #[doc(hidden)]
    #[must_use]
    pub fn through(self, credited: AccountId) -> Self {
        Self { credited, ..self }
    }

    /// Whether the payee's bank has accepted it.
    pub fn is_settled(&self) -> bool {
        self.state() == Some(OutboundState::Settled)
    }

    /// Whether its amount goes back to the payer.
    pub fn is_returned(&self) -> bool {
        self.state() == Some(OutboundState::Returned)
    }

    /// Whether it is not known to be settled or returned.
    pub fn is_pending(&self) -> bool {
        !self.state().is_some_and(OutboundState::is_final)
    }

    /// Why it was returned. A missing or invalid code counts as `MS03`, no reason given. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn reason(&self) -> Option<Reason> {
        let code = self.answer.as_ref().filter(|_| self.is_returned())?.reason_code.as_deref();
        Some(code.and_then(|code| code.parse().ok()).unwrap_or(Reason::MS03))
    }

    fn state(&self) -> Option<OutboundState> {
        self.answer.as_ref().map(|answer| answer.state)
    }
}

/// The outcome in words, such as `returned with AC04 (the account is closed)`.
impl fmt::Display for Delivery {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bank = self.payee.institution;
        if let Some(reason) = self.reason() {
            return write!(formatter, "returned with {reason} ({})", reason.meaning());
        }
        match (self.state(), &self.error) {
            (Some(OutboundState::Settled), _) => write!(formatter, "settled with {bank}"),
            (_, Some(error)) => write!(formatter, "pending (its state cannot be read: {error})"),
            (Some(OutboundState::Sent), None) => write!(formatter, "pending ({bank} has not answered yet)"),
            (Some(_), None) => write!(formatter, "pending (it waits to be sent to {bank})"),
            (None, None) => formatter.write_str("pending (the gateway does not report it yet)"),
        }
    }
}

fn status_of(error: &ClientError) -> Option<u16> {
    error.problem().map(|problem| problem.status)
}

/// Whether the same request may succeed later.
fn is_temporary(error: &ClientError) -> bool {
    status_of(error).is_none_or(|status| status == 429 || status >= 500)
}

fn milliseconds(wait: Duration) -> u32 {
    u32::try_from(wait.min(WAIT_MAX).as_millis()).unwrap_or_default()
}

impl Client {
    /// The ledger's gateway, if it has one and there is a payment: even one within a bank can leave the ledger. The answer is
    /// not cached, because a payment to a bank that was added since would then be reported as done too early.
    ///
    /// # Errors
    /// No answer.
    pub async fn gateway_for(&self, parties: &[(AccountId, AccountId)]) -> Result<Option<GatewayInfo>, ClientError> {
        if parties.is_empty() {
            return Ok(None);
        }
        self.gateway().await
    }

    /// Opens the proxy account of a payee at another bank. With a name, it also asks that bank whether the name is the
    /// holder's. The answer has no `result` if the bank has not answered within `timeout`: call it again.
    ///
    /// # Errors
    /// No gateway answered within `timeout`, the payee is at no other bank, or the payer has made too many enquiries.
    pub async fn confirm_payee(
        &self,
        payer: AccountId,
        payee: AccountId,
        name: Option<&str>,
        timeout: Duration,
    ) -> Result<PayeeAnswer, ClientError> {
        let (started, mut request) = (Instant::now(), PayeeRequest::new(payer, payee, name.map(str::to_owned)));
        loop {
            request.wait = Some(milliseconds(timeout.saturating_sub(started.elapsed())));
            let answer = self.add_payee(&request).await;
            let is_last = started.elapsed() >= timeout;
            match answer {
                Ok(answer) => {
                    self.require_height(answer.height.0);
                    if name.is_none() || answer.result.is_some() || is_last {
                        return Ok(answer);
                    }
                }
                Err(error) => {
                    let is_over_limit = name.is_some() && status_of(&error) == Some(429);
                    if is_last || is_over_limit || !is_temporary(&error) {
                        return Err(error);
                    }
                }
            }
            sleep(PAUSE).await;
        }
    }

    /// Opens the proxy account of the second account of each pair, on behalf of the first. `timeout` applies to each.
    ///
    /// # Errors
    /// As [`Self::confirm_payee`]. Some of the accounts may have been opened.
    pub async fn open_payees(&self, parties: &[(AccountId, AccountId)], timeout: Duration) -> Result<(), ClientError> {
        let payers: BTreeMap<AccountId, AccountId> = parties.iter().map(|&(payer, payee)| (payee, payer)).collect();
        let mut openings = Vec::new();
        for (payee, payer) in payers {
            openings.push(self.confirm_payee(payer, payee, None, timeout));
            if openings.len() == OPENINGS_AT_ONCE {
                futures::future::try_join_all(std::mem::take(&mut openings)).await?;
            }
        }
        futures::future::try_join_all(openings).await.map(drop)
    }

    /// Waits until every payment is settled or returned, or until `timeout` passes without one more of them ending.
    pub async fn await_deliveries(&self, deliveries: &mut [Delivery], timeout: Duration) {
        let mut progress = Instant::now();
        let mut failure: Option<String> = None;
        for some in deliveries.chunks_mut(OUTBOUND_PER_REQUEST_MAX) {
            // After a failure, each further request would only fail slowly.
            while failure.is_none() {
                let pending = pending_of(some);
                if pending.is_empty() {
                    break;
                }
                let answers = self.states_of(&pending, timeout.saturating_sub(progress.elapsed())).await;
                let error = answers.map(|answers| take(some, answers)).err();
                let left = pending_of(some).len();
                if left < pending.len() {
                    progress = Instant::now();
                    continue;
                }
                let is_last = progress.elapsed() >= timeout;
                failure = error.filter(|error| is_last || !is_temporary(error)).map(|error| error.to_string());
                if is_last {
                    break;
                }
                sleep(PAUSE).await;
            }
            for delivery in some.iter_mut().filter(|delivery| delivery.is_pending()) {
                delivery.error.clone_from(&failure);
            }
        }
    }

    /// The answers about those of some payments that the gateway knows.
    async fn states_of(&self, payments: &[OutboundId], wait: Duration) -> Result<Vec<OutboundPayment>, ClientError> {
        let request = OutboundRequest::new(payments.iter().copied(), Some(milliseconds(wait)));
        match self.outbound_payments(&request).await {
            // A public listener takes only signed reads.
            Err(error) if status_of(&error) == Some(403) => {}
            answer => return answer.map(|answer| answer.payments),
        }
        let (started, wait, mut found) = (Instant::now(), wait.min(WAIT_MAX), Vec::new());
        for payment in payments {
            match self.outbound(*payment, wait.saturating_sub(started.elapsed())).await {
                Err(error) if status_of(&error) == Some(404) => {}
                answer => found.push(answer?),
            }
        }
        Ok(found)
    }
}

fn pending_of(deliveries: &[Delivery]) -> Vec<OutboundId> {
    deliveries.iter().filter(|delivery| delivery.is_pending()).map(|delivery| delivery.payment).collect()
}

fn take(deliveries: &mut [Delivery], answers: Vec<OutboundPayment>) {
    let answers: BTreeMap<OutboundId, OutboundPayment> =
        answers.into_iter().map(|answer| (answer.payment.0, answer)).collect();
    for delivery in deliveries.iter_mut().filter(|delivery| delivery.is_pending()) {
        if let Some(answer) = answers.get(&delivery.payment).filter(|answer| answer.payee.0 == delivery.credited) {
            delivery.answer = Some(answer.clone());
            delivery.error = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::test_server::serving;
    use serde_json::{Value, json};
    use syndic_api_schema::name::NameMatch;

    const PAYER: &str = "AB11-1001";
    const PAYEE: &str = "CD23-2002";
    const PATIENCE: Duration = Duration::from_secs(60);

    fn id(instruction: u8) -> String {
        format!("{}:{instruction}.0", "11".repeat(32))
    }

    fn answer(instruction: u8, state: &str, payee: &str) -> Value {
        json!({"payment": id(instruction), "state": state, "payer": PAYER, "payee": payee, "asset": "DEM", "amount": "5",
            "reason_code": "AC04"})
    }

    /// The outcomes of `count` payments, after the gateway has given these lists in turn.
    async fn check(count: u8, lists: &[Vec<Value>], timeout: Duration) -> Vec<String> {
        let (client, _) = serving(lists.iter().map(|list| json!({"payments": list}).to_string()).collect());
        let new = |instruction| Delivery::new(id(instruction).parse().unwrap(), PAYEE.parse().unwrap());
        let mut deliveries: Vec<Delivery> = (0..count).map(new).collect();
        client.await_deliveries(&mut deliveries, timeout).await;
        deliveries.iter().map(ToString::to_string).collect()
    }

    #[tokio::test]
    async fn each_payment_is_awaited_until_it_is_settled_or_returned() {
        let lists = [
            vec![],
            vec![answer(0, "sent", PAYEE), answer(1, "returned", PAYEE)],
            vec![answer(0, "settled", PAYEE), answer(1, "settled", PAYEE)],
        ];
        assert_eq!(check(2, &lists, PATIENCE).await, ["settled with CD", "returned with AC04 (the account is closed)"]);
    }

    #[tokio::test]
    async fn a_payment_without_a_final_answer_of_its_own_is_pending() {
        let lists = [vec![answer(0, "sent", PAYEE), answer(1, "settled", "CD11-6001"), answer(7, "settled", PAYEE)]];
        let unreported = "pending (the gateway does not report it yet)";
        assert_eq!(
            check(3, &lists, Duration::ZERO).await,
            ["pending (CD has not answered yet)", unreported, unreported]
        );
        let unreadable = check(1, &[vec![json!("settled")]], Duration::ZERO).await;
        assert!(unreadable[0].starts_with("pending (its state cannot be read: "), "{unreadable:?}");
    }

    #[tokio::test]
    async fn an_enquiry_is_repeated_until_the_bank_has_answered_about_this_payee() {
        let answers = [
            json!({"payee": PAYEE, "height": "9"}),
            json!({"payee": PAYEE, "height": "9", "result": "close-match"}),
            json!({"payee": "CD11-6001", "height": "9", "result": "match"}),
        ];
        let (client, requests) = serving(answers.iter().map(Value::to_string).collect());
        let (payer, payee) = (PAYER.parse().unwrap(), PAYEE.parse().unwrap());
        let answer = client.confirm_payee(payer, payee, Some("Bob"), PATIENCE).await.unwrap();
        assert_eq!(answer.result, Some(NameMatch::CloseMatch));
        assert!(requests.iter().nth(1).unwrap().to_lowercase().contains("syndic-min-height: 9"));
        assert!(client.confirm_payee(payer, payee, Some("Bob"), Duration::ZERO).await.is_err());
    }
}
