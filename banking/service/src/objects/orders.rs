//! Order keys: whether an order was paid, and by which transaction.

use crate::Service as Api;
use crate::access::caller::Caller;
use crate::duplicates::order_keys::paid_order;
use crate::failure::{Failure, parsed};
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::order::{ORDERS_QUERY_MAX, OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::Order;

pub async fn look_up(
    api: &Arc<Api>,
    caller: &Caller,
    request: OrdersRequest,
    kind: OrderKind,
) -> Result<OrdersAnswer, Failure> {
    if request.orders.len() > ORDERS_QUERY_MAX {
        let detail = format!("orders: at most {ORDERS_QUERY_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("orders"));
    }
    for order in &request.orders {
        caller.scope.check(syndic_types::instruction::Actor::Account(parsed("payer", &order.payer)?))?;
    }
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let orders: Result<Vec<OrderState>, Failure> =
            request.orders.into_iter().map(|key| api.order(key, kind, &snapshot)).collect();
        Ok(OrdersAnswer { height: Whole(snapshot.head().height.get()), orders: orders? })
    };
    api.long_read(read).await
}

impl Api {
    pub fn order(
        &self,
        query: OrderQuery,
        kind: OrderKind,
        snapshot: &StateSnapshot<'_>,
    ) -> Result<OrderState, Failure> {
        let payer: AccountId = parsed("payer", &query.payer)?;
        let order = Order { run: parsed("run", &query.run)?, id: parsed("id", &query.id)? };
        let used = paid_order(snapshot, payer, kind, &order)?;
        let paid = used.as_ref();
        let location =
            paid.map(|paid| self.shared.store.transaction_location(&paid.payment.transaction)).transpose()?;
        Ok(OrderState {
            payer: query.payer,
            run: query.run,
            id: query.id,
            is_paid: paid.is_some(),
            transaction: paid.map(|paid| paid.payment.transaction.to_string()),
            instruction: paid.map(|paid| paid.payment.instruction),
            height: location.flatten().map(|at| Whole(at.height.get())),
            remembered_until: paid.map(|paid| Whole(paid.until.get())),
        })
    }
}
