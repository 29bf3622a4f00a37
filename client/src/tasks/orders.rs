//! The tasks for a shop's orders. The node says what to send, and the ledger refuses that if the order has changed since.

use super::checkout::RequestResult;
use super::error::TaskError;
use super::requests::RefundOrder;
use super::result::{TaskOutcome, TaskResult};
use super::run::Call;
use super::values::required;
use crate::client::Client;
use syndic_api_schema::families::checkout::orders::{
    CHECKOUT_PLAN, CheckoutPlan, CheckoutPlanQuery, SHOP_ORDER, ShopOrder, ShopOrderQuery, ShopOrderStatus,
};
use syndic_api_schema::families::checkout::{Checkout, CheckoutKind, CheckoutStatus};
use syndic_api_schema::families::idempotency::{IdempotencyKeyText, KeyDateText};
use syndic_api_schema::number::Whole;
use syndic_api_schema::tenders::{REFUND_PLAN, RefundPlan, RefundPlanQuery, RefundPlanStatus};
use syndic_api_schema::text::{AccountText, PaymentText};
use syndic_types::account::AccountId;
use syndic_types::families::{card, idempotency, payment_return};
use syndic_types::instruction::{Actor, FamilyInstruction, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

/// The most plans that one call follows while other calls change the order.
const PLANS_MAX: usize = 4;

/// The state of an order. Amounts are decimals.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct OrderState {
    /// Its status.
    pub status: ShopOrderStatus,
    /// Its newest request.
    pub request: Option<PaymentId>,
    /// The page for the customer, while it is open.
    pub link: Option<String>,
    /// The amount of its newest request. Compare it with the basket before you ship.
    pub amount: Option<String>,
    /// The customer, once it has paid or agreed.
    pub payer: Option<AccountId>,
    /// The id for [`Client::return_payment`].
    pub payment: Option<String>,
    /// The amount still on hold.
    pub held: String,
    /// The amount paid or captured.
    pub paid: String,
    /// The amount refunded.
    pub refunded: String,
    /// The amount left to refund.
    pub refundable: String,
}

/// Whether another call, a payment or the deadline came between a plan and its transaction.
fn was_overtaken(result: &TaskResult) -> bool {
    matches!(result.outcome, TaskOutcome::AlreadyDone | TaskOutcome::KeyConflict)
        || matches!(result.code.as_deref(), Some("request_paid" | "request_over"))
}

/// The result of a plan that has nothing to send.
fn without_refund(plan: &RefundPlan) -> TaskResult {
    let first = plan.transaction.as_ref().map(|id| TransactionId(id.0));
    let left = Amount::new(plan.refundable.0).to_decimal(plan.decimals);
    match plan.status {
        RefundPlanStatus::Done => {
            TaskResult::new(TaskOutcome::AlreadyDone, first, "the refund was made before".to_owned())
        }
        RefundPlanStatus::KeyConflict => TaskResult {
            code: Some("idempotency_key_conflict".to_owned()),
            ..TaskResult::new(
                TaskOutcome::KeyConflict,
                first,
                "the idempotency key was used for another request".to_owned(),
            )
        },
        RefundPlanStatus::SplitsVoucher => TaskResult::refused(
            "refund_splits_voucher",
            format!("a voucher goes back only whole: refund less, or all {left}"),
        ),
        _ => TaskResult::refused("return_exceeds_payment", format!("only {left} {} can still be refunded", plan.asset)),
    }
}

/// The instructions of a plan; none if they do anything but refund the payment, or refund more than was asked for.
fn refund_instructions(plan: &RefundPlan, query: &RefundPlanQuery) -> Option<Vec<Instruction>> {
    let all: Vec<Instruction> = plan.instructions.iter().map(|each| each.try_into().ok()).collect::<Option<_>>()?;
    let amount_of = |instruction: &Instruction| match (instruction, instruction.family()) {
        (Instruction::Idempotency(_) | Instruction::VoucherReverse { .. }, _) => Some(0),
        (_, FamilyInstruction::Card(card::Instruction::Refund { amount, .. })) => Some(amount.get()),
        (Instruction::PaymentReturn(own), _) if own.original.id == query.payment.0 => match own.action {
            payment_return::Action::Return { amount, .. } => Some(amount.get()),
            _ => None,
        },
        _ => None,
    };
    let sum = all.iter().try_fold(0_u64, |sum, each| sum.checked_add(amount_of(each)?))?;
    query.amount.is_none_or(|asked| sum <= asked.0).then_some(all)
}

impl Client {
    /// Reads the state of an order. One that never had a link is unpaid.
    ///
    /// # Errors
    /// A read fails, or the node lacks the history of the order's payment.
    pub async fn get_order(&self, payee: AccountId, order: &str) -> Result<OrderState, TaskError> {
        let found: ShopOrder =
            self.fetch(SHOP_ORDER, &ShopOrderQuery::new(AccountText(payee), order.to_owned())).await?;
        let checkout = found.checkout.as_ref();
        let decimal = |units: Whole| Amount::new(units.0).to_decimal(checkout.map_or(0, |own| own.decimals));
        Ok(OrderState {
            status: found.status,
            request: checkout.map(|own| self.answered_id(&own.request)).transpose()?,
            link: checkout.filter(|own| own.status == CheckoutStatus::Open).map(|own| self.link_of(own)),
            amount: checkout.and_then(|own| own.amount).map(decimal),
            payer: checkout.and_then(|own| own.payer.as_deref()).map(|payer| self.answered_id(payer)).transpose()?,
            payment: found.payment.clone(),
            held: decimal(found.held),
            paid: decimal(found.paid),
            refunded: decimal(found.refunded),
            refundable: decimal(found.refundable),
        })
    }

    /// Refunds a paid order: first to its gift cards, then as money, and last its vouchers, which go back only whole.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn refund_order(&self, request: RefundOrder<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let payee = AccountText(request.payee);
            let order: ShopOrder =
                self.fetch(SHOP_ORDER, &ShopOrderQuery::new(payee.clone(), request.order.to_owned())).await?;
            let paid = order.checkout.filter(|own| own.kind == CheckoutKind::Payment).zip(order.payment);
            let Some((checkout, payment)) = paid else {
                return Ok(TaskResult::refused("order_not_paid", "no payment has paid this order".to_owned()));
            };
            let mut query = RefundPlanQuery::new(payee, PaymentText(self.answered_id(&payment)?));
            query.idempotency_key = Some(IdempotencyKeyText(required("idempotency_key", call.idempotency_key)?));
            query.key_date = call.key_date.map(KeyDateText);
            if let Some(amount) = request.amount {
                let asset = self.answered_id(&checkout.asset)?;
                query.amount = Some(Whole(self.amount_of("amount", amount, asset).await?.get()));
            }
            for _ in 0..PLANS_MAX {
                let plan: RefundPlan = self.fetch(REFUND_PLAN, &query).await?;
                if plan.status != RefundPlanStatus::Ready {
                    return Ok(without_refund(&plan));
                }
                let instructions =
                    refund_instructions(&plan, &query).ok_or_else(|| self.unreadable("the plan is no refund"))?;
                let result = self.perform(&call, self.moment().await?, instructions, false).await?;
                let is_changed = ["return_repeated", "return_exceeds_payment", "card_changed", "not_redeemed"];
                if !was_overtaken(&result) && !result.code.as_deref().is_some_and(|code| is_changed.contains(&code)) {
                    return Ok(result);
                }
            }
            Ok(TaskResult::unknown(None, "other calls keep refunding the order"))
        })
        .await
    }

    pub(super) fn link_of(&self, checkout: &Checkout) -> String {
        checkout.link.clone().unwrap_or_else(|| format!("{}/checkout#pay={}", self.node(), checkout.request))
    }

    /// Gives an order one payable link. `create` makes the request and its offer at a time, with a subscription's UTC offset.
    pub(super) async fn link_order(
        &self,
        query: &CheckoutPlanQuery,
        call: &Call<'_>,
        create: impl Fn(Timestamp, Option<i16>) -> Vec<Instruction>,
    ) -> Result<RequestResult, TaskError> {
        for _ in 0..PLANS_MAX {
            let plan: CheckoutPlan = self.fetch(CHECKOUT_PLAN, query).await?;
            if let Some(kept) = plan.checkout.as_ref().filter(|_| !plan.needs_link) {
                return self.kept_link(kept);
            }
            let key = plan.key.ok_or_else(|| self.unreadable("the plan has no key"))?.0;
            let moment = self.moment().await?;
            let cancel = plan.cancels.map(|request| Instruction::RequestCancel { request: request.0 });
            let claim = idempotency::Instruction::Claim { by: Actor::Account(query.account.0), key };
            let instructions = cancel.into_iter().chain(create(moment.now, plan.utc_offset)).chain([claim.into()]);
            let result = self.perform(call, moment, instructions.collect(), false).await?;
            if !was_overtaken(&result) {
                return Ok(self.with_request(result).await);
            }
        }
        Ok(RequestResult::of(TaskResult::unknown(None, "other calls keep changing the order")))
    }

    fn kept_link(&self, checkout: &Checkout) -> Result<RequestResult, TaskError> {
        let request: PaymentId = self.answered_id(&checkout.request)?;
        let (result, link) = if checkout.status == CheckoutStatus::Done {
            (
                TaskResult::refused("order_paid", "the order is paid or authorised, so it gets no new link".to_owned()),
                None,
            )
        } else {
            let message = "the order has an open link with these terms".to_owned();
            (
                TaskResult::new(TaskOutcome::AlreadyDone, Some(request.transaction), message),
                Some(self.link_of(checkout)),
            )
        };
        Ok(RequestResult { result, request: Some(request), link, status: Some(checkout.status) })
    }
}
