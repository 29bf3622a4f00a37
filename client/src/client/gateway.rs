//! Payments from a private ledger to customers of other banks. A node of that ledger and a gateway answer alike.

use super::{Body, Client, ClientError, json};
use std::time::Duration;
use syndic_api_schema::gateway::{
    GATEWAY, GATEWAY_WAIT_MILLISECONDS_MAX, GatewayInfo, OUTBOUND, OUTBOUND_PROOF, OUTBOUND_QUERY, OutboundAnswer,
    OutboundId, OutboundPayment, OutboundProof, OutboundRequest, PAYEES, PayeeAnswer, PayeeRequest,
};
use syndic_api_schema::held::{HELD_DECISION, HELD_PAYMENTS, HeldDecision, HeldPayment, HeldPayments};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes::path;

/// The wait that a request is granted.
fn granted(milliseconds: Option<u32>) -> Duration {
    Duration::from_millis(milliseconds.unwrap_or_default().min(GATEWAY_WAIT_MILLISECONDS_MAX).into())
}

impl Client {
    /// The banks that are paid through a gateway; none if the node does not belong to a private ledger.
    ///
    /// # Errors
    /// No answer.
    pub async fn gateway(&self) -> Result<Option<GatewayInfo>, ClientError> {
        match self.get(GATEWAY).await {
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(None),
            answer => answer.map(Some),
        }
    }

    /// The payments that the bank's screening holds for review.
    ///
    /// # Errors
    /// No answer, or the credential's scope is not the whole bank.
    pub async fn held_payments(&self) -> Result<HeldPayments, ClientError> {
        self.get(HELD_PAYMENTS).await
    }

    /// Releases or rejects a held payment. Repeating the request is safe.
    ///
    /// # Errors
    /// No answer, the credential is not an operator's, or the payment no longer waits for this decision.
    pub async fn decide_held_payment(&self, decision: &HeldDecision) -> Result<HeldPayment, ClientError> {
        self.read(HELD_DECISION, json(decision), Duration::ZERO).await?.parse()
    }

    /// Opens the proxy account of a payee at another bank, and asks that bank about the name if there is one. Repeating the
    /// request is safe.
    ///
    /// # Errors
    /// No answer, an unknown bank, or too many enquiries.
    pub async fn add_payee(&self, request: &PayeeRequest) -> Result<PayeeAnswer, ClientError> {
        let wait = granted(request.wait);
        // A signed read covers only a URL, so the public listener takes the request as a query.
        let answer = if self.options.signs_reads_at(self.node()) {
            let (payer, payee) = (request.payer.0.to_string(), request.payee.0.to_string());
            let milliseconds = request.wait.map(|wait| wait.to_string());
            let pairs = [
                ("payer", Some(payer.as_str())),
                ("payee", Some(payee.as_str())),
                ("name", request.name.as_deref()),
                ("wait", milliseconds.as_deref()),
            ];
            self.read(&super::with_query(PAYEES, &pairs), Body::Nothing, wait).await?
        } else {
            self.read(PAYEES, json(request), wait).await?
        };
        let answer: PayeeAnswer = answer.parse()?;
        self.check_subject("payee", &request.payee.0, &answer.payee.0)?;
        Ok(answer)
    }

    /// The state of a payment to another bank. Waits until it is settled or returned, for at most `wait` and 30 seconds.
    ///
    /// # Errors
    /// No answer, or no such payment. While no gateway answers, the problem is `not-ready` and the payment is pending.
    pub async fn outbound(&self, payment: OutboundId, wait: Duration) -> Result<OutboundPayment, ClientError> {
        let wait = wait.min(granted(Some(u32::MAX)));
        let url = format!("{}?wait={}", path(OUTBOUND, &payment.to_string()), wait.as_millis());
        let answer: OutboundPayment = self.read(&url, Body::Nothing, wait).await?.parse()?;
        self.check_subject("payment", &payment, &answer.payment.0)?;
        Ok(answer)
    }

    /// The same for at most 1000 payments. The answer leaves out ids that name no payment to another bank.
    ///
    /// # Errors
    /// No answer.
    pub async fn outbound_payments(&self, request: &OutboundRequest) -> Result<OutboundAnswer, ClientError> {
        self.read(OUTBOUND_QUERY, json(request), granted(request.wait)).await?.parse()
    }

    /// The proof of a payment's outcome on the shared ledger. This does not verify it.
    ///
    /// # Errors
    /// No answer, no such payment, or no attested outcome yet.
    pub async fn outbound_proof(&self, payment: OutboundId) -> Result<OutboundProof, ClientError> {
        let answer: OutboundProof = self.get(&path(OUTBOUND_PROOF, &payment.to_string())).await?;
        self.check_subject("payment", &payment, &answer.payment.0)?;
        Ok(answer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::test_server::serving;
    use syndic_types::numbers::Amount;

    #[tokio::test]
    async fn the_state_of_another_payment_is_not_taken_for_the_answer() {
        let id = |part: u8| format!("{}:0.{part}", "a1".repeat(32)).parse::<OutboundId>().unwrap();
        let account = "AB11-1001".parse().unwrap();
        let answer = OutboundPayment::queued(id(1), account, account, "EUR".parse().unwrap(), Amount::new(5));
        let (client, requests) = serving(vec![serde_json::to_string(&answer).unwrap(); 2]);
        assert_eq!(client.outbound(id(1), Duration::from_secs(3_600)).await.unwrap(), answer);
        assert!(requests.recv().unwrap().contains("?wait=30000 "));
        assert!(matches!(client.outbound(id(2), Duration::ZERO).await, Err(ClientError::Answer { .. })));
    }
}
