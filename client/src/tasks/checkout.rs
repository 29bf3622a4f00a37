//! The tasks for a checkout: ask a customer for a payment, a hold or a mandate, and learn the outcome.

use super::error::TaskError;
use super::requests::Request;
use super::result::{TaskOutcome, TaskResult};
use super::run::{Call, Moment};
use super::values::{milliseconds, optional, required};
use crate::client::{Client, ClientError};
use std::str::FromStr;
use std::time::Duration;
use syndic_api_schema::families::checkout::orders::{CHECKOUT_PLAN, CheckoutPlan, CheckoutPlanQuery};
use syndic_api_schema::families::checkout::{Checkout, CheckoutKind, CheckoutStatus, ReturnUrlText};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText, IdText, PeriodText, RemittanceText};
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
const ENDED: &str =
    "an earlier call made this link, which has expired or was cancelled: name an `order` to get a new one";
const CANCEL_FIRST: &str = "; the first link may still be paid, so cancel it first, or name an `order`";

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
    /// The status of that request. A repeated call can give a link that is no longer open.
    pub status: Option<CheckoutStatus>,
}

impl RequestResult {
    pub(super) const fn of(result: TaskResult) -> Self {
        Self { result, request: None, link: None, status: None }
    }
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
        let kind = if request.accept_vouchers == Some(true) { Kind::WithVouchers } else { Kind::Payment };
        self.ask_once(request, kind, call).await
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
        self.ask_once(request, kind, call).await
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
        self.ask_once(request, kind, call).await
    }

    async fn ask_once(&self, request: Request<'_>, kind: Kind, call: Call<'_>) -> Result<RequestResult, TaskError> {
        // An order's link does not use the caller's key.
        let call = Call { key_date: call.key_date.filter(|_| request.order.is_none()), ..call };
        self.task(&call, self.ask_customer(request, kind, &call)).await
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
        self.task(&call, self.run_fixed(&call, Actor::Account(payee), Instruction::RequestCancel { request })).await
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
        if request.accept_vouchers == Some(true) && kind != Kind::WithVouchers {
            return Err(TaskError::input("accept_vouchers", "only a payment can accept vouchers"));
        }
        let valid_for = milliseconds("valid_for", request.valid_for.unwrap_or(VALIDITY))?;
        let return_url = optional("return_url", request.return_url)?;
        let offer = |utc_offset: Option<i16>| {
            let kind = match (kind, utc_offset) {
                (Kind::Mandate { period }, Some(utc_offset)) => {
                    Kind::Subscription { period, utc_offset, arrears: request.arrears.unwrap_or(0) }
                }
                _ => kind,
            };
            let offer =
                checkout::Instruction::Offer { payee, kind, return_url: return_url.clone().unwrap_or_default() };
            (return_url.is_some() || kind != Kind::Payment).then(|| Instruction::from(offer))
        };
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
        if let Some(offer) = offer(None)
            && self.moment().await?.protocol < offer.since()
        {
            return Err(match kind {
                Kind::WithVouchers => TaskError::input("accept_vouchers", "it needs protocol 6"),
                _ => TaskError::input("request", "a return address, a hold or a mandate needs protocol 5"),
            });
        }
        let create = |now: Timestamp, utc_offset| {
            let terms = PaymentRequest { until: now.saturating_add(valid_for), ..terms.clone() };
            std::iter::once(Instruction::RequestCreate(Box::new(terms))).chain(offer(utc_offset)).collect::<Vec<_>>()
        };
        let mut query = plan_query(&terms, kind, return_url.clone());
        (query.order, query.time_zone) = (request.order.map(str::to_owned), request.time_zone.map(str::to_owned));
        query.arrears = request.arrears;
        if request.order.is_some() {
            return self.link_order(&query, call, create).await;
        }
        let utc_offset = match query.time_zone.is_some() || query.arrears.is_some() {
            true => self.fetch::<CheckoutPlan>(CHECKOUT_PLAN, &query).await?.utc_offset,
            false => None,
        };
        let mut result =
            self.run_timed(call, Actor::Account(payee), |moment: Moment| create(moment.now, utc_offset)).await?;
        if result.outcome == TaskOutcome::KeyConflict {
            result.message.push_str(CANCEL_FIRST);
        }
        Ok(self.with_request(result).await)
    }

    /// Adds the id, the link and the status of the request that a task has made.
    pub(super) async fn with_request(&self, mut result: TaskResult) -> RequestResult {
        if !result.is_done() {
            return RequestResult::of(result);
        }
        match self.request_made_by(result.transaction).await {
            Ok((request, found)) => {
                if matches!(found.status, CheckoutStatus::Expired | CheckoutStatus::Cancelled) {
                    ENDED.clone_into(&mut result.message);
                }
                RequestResult {
                    result,
                    request: Some(request),
                    link: Some(self.link_of(&found)),
                    status: Some(found.status),
                }
            }
            Err(error) => {
                let is_missing = error.problem().is_some_and(|problem| problem.status == 404);
                let hint = if is_missing { "; a node of release 0.3.0 or older has no checkout" } else { "" };
                RequestResult::of(TaskResult::unknown(
                    result.transaction,
                    format!("the request cannot be read: {error}{hint}"),
                ))
            }
        }
    }

    /// The request that a transaction has made.
    async fn request_made_by(&self, transaction: Option<TransactionId>) -> Result<(PaymentId, Checkout), ClientError> {
        let transaction = transaction.ok_or_else(|| self.unreadable("it names no transaction"))?;
        let found = self.checkout(&transaction.to_string()).await?;
        let request: PaymentId = self.answered_id(&found.request)?;
        self.check_subject("transaction", &transaction, &request.transaction)?;
        Ok((request, found))
    }

    pub(super) fn answered_id<T: FromStr>(&self, text: &str) -> Result<T, ClientError> {
        text.parse().map_err(|_| self.unreadable(&format!("{text:?} is no valid id")))
    }
}

fn plan_query(terms: &PaymentRequest, kind: Kind, return_url: Option<checkout::ReturnUrl>) -> CheckoutPlanQuery {
    let amount = Whole(terms.amount.unwrap_or_default().get());
    let mut query =
        CheckoutPlanQuery::new(AccountText(terms.to), AssetText(terms.asset), amount, IdText(terms.reference.clone()));
    query.note = Some(RemittanceText(terms.note.clone())).filter(|note| !note.0.as_str().is_empty());
    query.return_url = return_url.map(ReturnUrlText);
    match kind {
        Kind::Hold { lasts } => query.hold_for = Some(Whole(lasts)),
        Kind::Mandate { period } | Kind::Subscription { period, .. } => query.period = Some(PeriodText(period)),
        Kind::WithVouchers => query.accept_vouchers = Some(true),
        Kind::Payment => {}
    }
    query
}
