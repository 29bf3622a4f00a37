//! The tasks that give money back. The node plans the refund, and a task checks, signs and follows it.

use super::error::TaskError;
use super::orders::{PLANS_MAX, was_overtaken};
use super::requests::{RefundOrder, ReturnPayment};
use super::result::{TaskOutcome, TaskResult};
use super::run::Call;
use super::values::{optional, required};
use crate::client::{Client, ClientError};
use crate::interbank::words::{self, Words};
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::duplicates::LACKS_HISTORY_STATUS;
use syndic_api_schema::families::idempotency::{CONFLICT, IdempotencyKeyText, KeyDateText};
use syndic_api_schema::families::payment_return::ReasonCode;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::{PAYMENTS, PaymentPage};
use syndic_api_schema::review::WORDS_LEFT_OUT;
use syndic_api_schema::tenders::{REFUND, RefundPlan, RefundPlanStatus, RefundQuery};
use syndic_api_schema::text::{AccountText, DigestText, ReasonText};
use syndic_types::families::card;
use syndic_types::families::payment_return::Action;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::{FamilyInstruction, Instruction};
use syndic_types::transaction::TransactionId;

/// The most returns of one payment that a task steps over.
const RETURNS_MAX: usize = 100;
/// The refusals which say that another refund came between a plan and its transaction.
const CHANGED: [&str; 5] =
    ["return_repeated", "return_exceeds_payment", "already_returned", "card_changed", "not_redeemed"];

/// The instructions of a plan; none if they do anything but refund the payment, or refund more than was asked for.
fn instructions_of(plan: &RefundPlan, query: &RefundQuery) -> Option<Vec<Instruction>> {
    let all: Vec<Instruction> = plan.instructions.iter().map(|each| each.try_into().ok()).collect::<Option<_>>()?;
    let (payment, is_return) = (plan.payment.as_ref()?, query.only_payment == Some(true));
    let named = query.payment.as_ref().is_none_or(|named| {
        let (transaction, index) = named.split('.').next().and_then(|id| id.split_once(':')).unzip();
        payment
            .split_once(':')
            .is_some_and(|own| own.0 == transaction.unwrap_or(named) && index.is_none_or(|index| index == own.1))
    });
    let returned = plan.resends.as_ref().unwrap_or(payment);
    let amount_of = |instruction: &Instruction| match (instruction, instruction.family()) {
        (Instruction::Idempotency(_), _) => Some(0),
        (Instruction::VoucherReverse { .. }, _) if !is_return => Some(0),
        (_, FamilyInstruction::Card(card::Instruction::Refund { amount, .. })) if !is_return => Some(amount.get()),
        (Instruction::PaymentReturn(own), _)
            if own.original.id.to_string() == *returned && own.original.payee == query.account.0 =>
        {
            match own.action {
                Action::Return { amount, .. } | Action::ReturnPart { amount, .. } => Some(amount.get()),
                Action::Recall => None,
            }
        }
        _ => None,
    };
    let sum = all.iter().try_fold(0_u64, |sum, each| sum.checked_add(amount_of(each)?))?;
    (named && query.amount.is_none_or(|asked| sum <= asked.0)).then_some(all)
}

/// The result of a plan that has nothing to send.
fn without_refund(plan: &RefundPlan) -> TaskResult {
    let first = plan.transaction.as_ref().map(|id| TransactionId(id.0));
    match plan.status {
        RefundPlanStatus::Done => TaskResult::already_done(first, true),
        RefundPlanStatus::KeyConflict => TaskResult::conflict(first, CONFLICT, Vec::new()),
        _ => TaskResult::refused(plan.code.as_deref().unwrap_or_default(), plan.message.clone().unwrap_or_default()),
    }
}

impl Client {
    /// Refunds a paid or captured order: first to its gift cards, then as money, and last its vouchers, which go back only whole.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn refund_order(&self, request: RefundOrder<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        let mut query = RefundQuery::new(AccountText(request.payee));
        query.order = Some(request.order.to_owned());
        self.task(&call, self.refund(&call, query, request.amount, (request.reason_code, request.reason))).await
    }

    /// Gives some or all of one payment back. The node must have the payment's block.
    ///
    /// # Errors
    /// Nothing was sent, for example because there is no such payment; see [`TaskError`].
    pub async fn return_payment(&self, request: ReturnPayment<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        let mut query = RefundQuery::new(AccountText(request.payee));
        (query.payment, query.only_payment) = (Some(request.payment.to_owned()), Some(true));
        self.task(&call, self.refund(&call, query, request.amount, (request.reason_code, request.reason))).await
    }

    async fn refund(
        &self,
        call: &Call<'_>,
        mut query: RefundQuery,
        amount: Option<&str>,
        (code, reason): (Option<&str>, Option<&str>),
    ) -> Result<TaskResult, TaskError> {
        let key = IdempotencyKeyText(required("idempotency_key", call.idempotency_key)?);
        query.reason_code = optional("reason_code", code.filter(|code| !code.is_empty()))?.map(ReasonCode);
        let reason: Option<Words> = optional("reason", reason.filter(|words| !words.is_empty()))?;
        if reason.is_some() {
            let signers: Vec<String> = call.signers.iter().map(|signer| signer.public().to_string()).collect();
            (query.has_reason, query.signers) = (Some(true), Some(signers.join(",")));
        }
        // The first plan gives the asset of the amount, and says whether the node may see the words.
        let first = self.refund_plan(call, &query).await?;
        if first.payment.is_none() {
            return Ok(without_refund(&first));
        }
        if let Some(amount) = amount {
            query.amount = Some(Whole(self.amount_of("amount", amount, self.answered_id(&first.asset)?).await?.get()));
        }
        query.reason = reason.clone().filter(|_| first.is_reason_public == Some(true)).map(ReasonText);
        (query.idempotency_key, query.key_date) = (Some(key), call.key_date.map(KeyDateText));
        let is_return = query.only_payment == Some(true);
        for _ in 0..if is_return { RETURNS_MAX } else { PLANS_MAX } {
            let plan = self.refund_plan(call, &query).await?;
            let mut result = without_refund(&plan);
            if plan.status == RefundPlanStatus::Ready {
                let (instructions, moment) =
                    (self.with_sealed_words(&plan, &query, reason.as_ref()).await?, self.moment().await?);
                result = match is_return {
                    true => self.perform_reviewed(call, moment, instructions, (true, false)).await?,
                    false => self.perform(call, moment, instructions, false).await?,
                };
                if was_overtaken(&result) || result.code.as_deref().is_some_and(|code| CHANGED.contains(&code)) {
                    continue;
                }
            }
            if let Some(payee) = &plan.remote_payee {
                // The return follows the two claims.
                result = self.delivered(call, result, (2, payee.0)).await;
            }
            if result.outcome != TaskOutcome::Refused {
                result.findings.extend(plan.findings.into_iter().filter(|finding| finding.code == WORDS_LEFT_OUT));
            }
            return Ok(result);
        }
        Ok(TaskResult::unknown(None, "other calls keep refunding the payment"))
    }

    /// The checked instructions of a plan, followed by the words under seal if it names readers.
    async fn with_sealed_words(
        &self,
        plan: &RefundPlan,
        query: &RefundQuery,
        reason: Option<&Words>,
    ) -> Result<Vec<Instruction>, TaskError> {
        let mut all = instructions_of(plan, query).ok_or_else(|| self.unreadable("the plan is no refund"))?;
        if let Some((reason, about)) = reason.zip(all.last()).filter(|_| !plan.readers.is_empty()) {
            let readers: Option<Vec<_>> = plan.readers.iter().map(|key| parse_hex::<32>(key)).collect();
            let readers = readers.ok_or_else(|| self.unreadable("the plan has an invalid sealing key"))?;
            let (chain, secret) = (self.chain().await?, words::random_secret().map_err(TaskError::Random)?);
            all.push(
                words::note(chain, about, reason, &readers, &secret)
                    .map_err(|error| TaskError::input("reason", error))?,
            );
        }
        Ok(all)
    }

    async fn refund_plan(&self, call: &Call<'_>, query: &RefundQuery) -> Result<RefundPlan, TaskError> {
        let error = match call.once_indexed(|| self.fetch(REFUND, query)).await {
            Ok(plan) => return Ok(plan),
            Err(error) => error,
        };
        let (ClientError::Problem(problem), Some(payment)) = (&error, &query.payment) else { return Err(error.into()) };
        if problem.field.as_deref() == Some("payment") {
            return Err(TaskError::input(
                "payment",
                format!("{payment}: {}", problem.detail.trim_start_matches("payment: ")),
            ));
        }
        let transaction = payment.split(':').next().and_then(|id| id.parse::<TransactionId>().ok());
        if let Some(id) = transaction.filter(|_| problem.status == LACKS_HISTORY_STATUS) {
            let (account, transaction) = (Some(query.account.clone()), Some(DigestText(id.0)));
            let page: PaymentPage =
                self.fetch(PAYMENTS, &BookingsQuery { account, transaction, ..BookingsQuery::default() }).await?;
            if let Some(through) = page.missing_through {
                return Err(TaskError::MissingHistory { through: through.0 });
            }
        }
        Err(error.into())
    }
}
