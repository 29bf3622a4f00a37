//! The routes of the outcomes of payment requests and checkouts, and of shops' orders and subscriptions.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::families::checkout::orders::{
    Allowance, AllowanceQuery, CHECKOUT_PLAN, CheckoutPlan, CheckoutPlanQuery, MANDATE_ALLOWANCE, SHOP_ORDER,
    ShopOrder, ShopOrderQuery,
};
use syndic_api_schema::families::checkout::{CHECKOUT, CHECKOUTS, Checkout, CheckoutList, CheckoutsQuery};
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::{checkouts, mandates};
use syndic_service::shop::orders as shop_orders;

/// Returns the terms and the outcome of a checkout, or of any other payment request.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUT,
    tag = "requests",
    params(("request" = String, Path, description = "The request's id, or a transaction's id for its first request.")),
    responses((status = 200, description = "The terms and the outcome.", body = Checkout), Problems)
))]
pub(crate) async fn get_checkout(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<Checkout>, Failure> {
    checkouts::get_checkout(api.service.clone(), caller, &id, public_url(&api)).await.map(Json)
}

/// Lists a payee's requests that can be paid once, with their outcomes.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUTS,
    tag = "requests",
    params(CheckoutsQuery),
    responses((status = 200, description = "A page of up to 1000 requests.", body = CheckoutList), Problems)
))]
pub(crate) async fn list_checkouts(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<CheckoutsQuery>,
) -> Result<Json<CheckoutList>, Failure> {
    checkouts::list_checkouts(api.service.clone(), query, public_url(&api)).await.map(Json)
}

/// Returns the state of a shop's order, with what was paid, refunded and is left to refund.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SHOP_ORDER,
    tag = "requests",
    params(ShopOrderQuery),
    responses((status = 200, description = "The order. One that never had a link is `unpaid`.", body = ShopOrder), Problems)
))]
pub(crate) async fn get_shop_order(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<ShopOrderQuery>,
) -> Result<Json<ShopOrder>, Failure> {
    shop_orders::get_order(api.service.clone(), caller, query, public_url(&api)).await.map(Json)
}

/// Says what a shop has to send so that its order has one payable link with these terms.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHECKOUT_PLAN,
    tag = "requests",
    params(CheckoutPlanQuery),
    responses((status = 200, description = "The plan. It changes nothing.", body = CheckoutPlan), Problems)
))]
pub(crate) async fn plan_checkout(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<CheckoutPlanQuery>,
) -> Result<Json<CheckoutPlan>, Failure> {
    shop_orders::plan_checkout(api.service.clone(), query, public_url(&api)).await.map(Json)
}

/// Returns the present period of a mandate, what is left of it, and the arrears of a subscription.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = MANDATE_ALLOWANCE,
    tag = "mandates",
    params(AllowanceQuery),
    responses((status = 200, description = "What the periodic limits allow now.", body = Allowance), Problems)
))]
pub(crate) async fn get_mandate_allowance(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AllowanceQuery>,
) -> Result<Json<Allowance>, Failure> {
    mandates::get_allowance(api.service.clone(), query).await.map(Json)
}

fn public_url(api: &Api) -> Option<String> {
    api.access.config.public.as_ref().map(|public| public.url.to_string())
}
