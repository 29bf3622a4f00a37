//! The tasks for a checkout: ask a customer for a payment, a hold or a mandate, and learn the outcome.

use super::error::TaskError;
use super::requests::Request;
use super::result::TaskResult;
use super::run::{Call, Moment};
use super::values::{milliseconds, optional, required};
use crate::client::deadline::within;
use crate::client::{Client, ClientError};
use std::str::FromStr;
use std::time::Duration;
use syndic_api_schema::families::checkout::{CheckoutKind, CheckoutStatus};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::{DAY, Period};
use syndic_types::families::checkout::{self, Kind};
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::request::PaymentRequest;
use syndic_types::transaction::TransactionId;

const VALIDITY: Duration = Duration::from_secs(30 * 60);
const HOLD_FOR: Duration = Duration::from_millis(7 * DAY);

/// The result of asking a customer. Done means that the request exists, not that it is paid.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[must_use = "the request may not exist: check `result`"]
pub struct RequestResult {
    /// How the task ended.
    pub result: TaskResult,
    /// If it is done: the id for [`Client::request_outcome`].
    pub request: Option<PaymentId>,
    /// If it is done: the page for the customer.
    pub link: Option<String>,
}

/// What became of a request.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct RequestOutcome {
    /// Its id.
    pub request: PaymentId,
    /// Every status but open is final.
    pub status: CheckoutStatus,
    /// What it asks for.
    pub kind: CheckoutKind,
    /// The shop's account.
    pub payee: AccountId,
    /// The asset.
    pub asset: AssetCode,
    /// The amount, as a decimal.
    pub amount: Option<String>,
    /// The order number.
    pub reference: Option<String>,
    /// The customer's deadline.
    pub until: Timestamp,
    /// The customer, if the credential may read either party.
    pub payer: Option<AccountId>,
    /// The id for [`Client::return_payment`], if the node also has the payment's block.
    pub payment: Option<String>,
}

impl Client {
    /// Asks for one payment.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn request_payment(&self, request: Request<'_>, call: Call<'_>) -> Result<RequestResult, TaskError> {
        within(call.timeout, self.ask_customer(request, Kind::Payment, &call)).await
    }

    /// Asks for a hold, which lasts for `hold_for` after the request's deadline; 7 days by default.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn request_hold(
        &self,
        request: Request<'_>,
        hold_for: Option<Duration>,
        call: Call<'_>,
    ) -> Result<RequestResult, TaskError> {
        let kind = Kind::Hold { lasts: milliseconds("hold_for", hold_for.unwrap_or(HOLD_FOR))? };
        within(call.timeout, self.ask_customer(request, kind, &call)).await
    }

    /// Asks for a mandate of at most the amount in each `period`; a month by default.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn request_mandate(
        &self,
        request: Request<'_>,
        period: Option<Period>,
        call: Call<'_>,
    ) -> Result<RequestResult, TaskError> {
        let kind = Kind::Mandate { period: period.unwrap_or(Period::Month) };
        within(call.timeout, self.ask_customer(request, kind, &call)).await
    }

    /// Cancels an open request. Its payee signs.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn cancel_request(
        &self,
        payee: AccountId,
        request: PaymentId,
        call: Call<'_>,
    ) -> Result<TaskResult, TaskError> {
        within(call.timeout, self.run_fixed(&call, Actor::Account(payee), Instruction::RequestCancel { request })).await
    }

    /// Reads what became of a request.
    ///
    /// # Errors
    /// A read fails, or there is no such request.
    pub async fn request_outcome(&self, request: PaymentId) -> Result<RequestOutcome, TaskError> {
        let found = self.checkout(&request.to_string()).await?;
        self.check_subject("request", &request.to_string(), &found.request)?;
        Ok(RequestOutcome {
            request,
            status: found.status,
            kind: found.kind,
            payee: self.answered_id(&found.to)?,
            asset: self.answered_id(&found.asset)?,
            amount: found.amount.map(|units| Amount::new(units.0).to_decimal(found.decimals)),
            reference: found.reference,
            until: Timestamp::new(found.until.0),
            payer: found.payer.map(|payer| self.answered_id::<AccountId>(&payer)).transpose()?,
            payment: found.payment,
        })
    }

    async fn ask_customer(
        &self,
        request: Request<'_>,
        kind: Kind,
        call: &Call<'_>,
    ) -> Result<RequestResult, TaskError> {
        let Request { payee, asset, .. } = request;
        let valid_for = milliseconds("valid_for", request.valid_for.unwrap_or(VALIDITY))?;
        let return_url = optional("return_url", request.return_url)?;
        let offer = (return_url.is_some() || !matches!(kind, Kind::Payment)).then(|| {
            Instruction::from(checkout::Instruction::Offer { payee, kind, return_url: return_url.unwrap_or_default() })
        });
        let terms = PaymentRequest {
            to: payee,
            asset,
            from: None,
            times: Some(1),
            until: Timestamp::ZERO,
            reference: required("reference", request.reference)?,
            note: optional("note", request.note)?.unwrap_or_default(),
            amount: Some(self.amount_of("amount", request.amount, asset).await?),
        };
        if let Some(offer) = &offer
            && self.moment().await?.protocol < offer.since()
        {
            return Err(TaskError::input("request", "a return address, a hold or a mandate needs protocol 5"));
        }
        let at = |moment: Moment| {
            let terms = PaymentRequest { until: moment.now.saturating_add(valid_for), ..terms.clone() };
            std::iter::once(Instruction::RequestCreate(Box::new(terms))).chain(offer.clone()).collect::<Vec<_>>()
        };
        let result = self.run_timed(call, Actor::Account(payee), at).await?;
        if !result.is_done() {
            return Ok(RequestResult { result, request: None, link: None });
        }
        Ok(match self.request_made_by(result.transaction).await {
            Ok((request, link)) => RequestResult { result, request: Some(request), link: Some(link) },
            Err(error) => {
                let is_missing = error.problem().is_some_and(|problem| problem.status == 404);
                let hint = if is_missing { "; a node of release 0.3.0 or older has no checkout" } else { "" };
                let result =
                    TaskResult::unknown(result.transaction, format!("the request cannot be read: {error}{hint}"));
                RequestResult { result, request: None, link: None }
            }
        })
    }

    /// The id and the link of a transaction's request.
    async fn request_made_by(&self, transaction: Option<TransactionId>) -> Result<(PaymentId, String), ClientError> {
        let transaction = transaction.ok_or_else(|| self.unreadable("it names no transaction"))?;
        let found = self.checkout(&transaction.to_string()).await?;
        let request: PaymentId = self.answered_id(&found.request)?;
        self.check_subject("transaction", &transaction, &request.transaction)?;
        Ok((request, found.link.unwrap_or_else(|| format!("{}/checkout#pay={request}", self.node()))))
    }

    fn answered_id<T: FromStr>(&self, text: &str) -> Result<T, ClientError> {
        text.parse().map_err(|_| self.unreadable(&format!("{text:?} is no valid id")))
    }
}
