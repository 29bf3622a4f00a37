//! The tasks for a shop's orders. The node says what to send, and the ledger refuses that if the order has changed since.

use super::checkout::RequestResult;
use super::error::TaskError;
use super::result::{TaskOutcome, TaskResult};
use super::run::Call;
use crate::client::Client;
use syndic_api_schema::families::checkout::orders::{
    CHECKOUT_PLAN, CheckoutPlan, CheckoutPlanQuery, SHOP_ORDER, ShopOrder, ShopOrderQuery, ShopOrderStatus,
};
use syndic_api_schema::families::checkout::{Checkout, CheckoutStatus};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};

/// The most plans that one call follows while other calls change the order.
pub(super) const PLANS_MAX: usize = 4;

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
    /// The amount left to refund, including `refund_returned`.
    pub refundable: String,
    /// The refunds that are on their way to another bank.
    pub refund_pending: String,
    /// The refunds that came back from another bank, and were not sent again.
    pub refund_returned: String,
}

/// Whether another call, a payment or the deadline came between a plan and its transaction.
pub(super) fn was_overtaken(result: &TaskResult) -> bool {
    matches!(result.outcome, TaskOutcome::AlreadyDone | TaskOutcome::KeyConflict)
        || matches!(result.code.as_deref(), Some("request_paid" | "request_over"))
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
            refund_pending: decimal(found.refund_pending),
            refund_returned: decimal(found.refund_returned),
        })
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
