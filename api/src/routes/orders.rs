//! Order keys: whether an order was paid, and by which transaction.

use super::openapi::Problems;
use crate::access::caller::Caller;
use crate::query::Api;
use crate::query::order_keys::paid_order;
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::mandate::COLLECTIONS_QUERY;
use syndic_api_schema::number::Whole;
use syndic_api_schema::order::{ORDERS_QUERY_MAX, OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_api_schema::routes;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::Order;

/// Looks up an order by its idempotency key.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ORDERS,
    tag = "orders",
    params(OrderQuery),
    responses((status = 200, description = "The payment status of the order.", body = OrderState), Problems)
))]
pub(crate) async fn get_order(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<OrderQuery>,
) -> Result<Json<OrderState>, Failure> {
    api.order(query, OrderKind::Payment, &api.shared.store.snapshot()?).map(Json)
}

/// Looks up many orders by their idempotency keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::ORDERS_QUERY,
    tag = "orders",
    request_body = OrdersRequest,
    responses((status = 200, description = "The payment status of each order, in request order.", body = OrdersAnswer), Problems)
))]
pub(crate) async fn query_orders(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<OrdersRequest>,
) -> Result<Json<OrdersAnswer>, Failure> {
    look_up(&api, &caller, request, OrderKind::Payment).await
}

/// Looks up many collections by their idempotency keys.
///
/// The key of a collection belongs to its creditor, so `payer` is the creditor's account here.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = COLLECTIONS_QUERY,
    tag = "mandates",
    request_body = OrdersRequest,
    responses((status = 200, description = "The status of each collection, in request order.", body = OrdersAnswer), Problems)
))]
pub(crate) async fn query_collections(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<OrdersRequest>,
) -> Result<Json<OrdersAnswer>, Failure> {
    look_up(&api, &caller, request, OrderKind::Collection).await
}

async fn look_up(
    api: &Arc<Api>,
    caller: &Caller,
    request: OrdersRequest,
    kind: OrderKind,
) -> Result<Json<OrdersAnswer>, Failure> {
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
    api.long_read(read).await.map(Json)
}

impl Api {
    fn order(&self, query: OrderQuery, kind: OrderKind, snapshot: &StateSnapshot<'_>) -> Result<OrderState, Failure> {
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
