//! A shop's report, points, payments with vouchers, and refunds.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::points::{
    ConversionList, ConversionsQuery, CustomerPoints, CustomerPointsQuery, PointTerms, PointTermsQuery, PointsQuery,
    ShopPoints,
};
use syndic_api_schema::shop_report::{ShopReport, ShopReportQuery};
use syndic_api_schema::tenders::{
    PaymentCodeQuery, PaymentCodeTerms, PaymentPlan, PaymentPlanQuery, RefundPlan, RefundPlanQuery, RefundQuery,
};
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::account_keys;
use syndic_service::shop::{payment_plan, point_terms, points, refund_plan, refund_routes, report};

/// Returns a shop's sales, refunds, fees, discounts, gift cards and closes for a period.
///
/// It includes the cash and card terminal sales that the tills have stored at this bank. Check `gaps` before you rely on it.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::shop_report::SHOP_REPORT,
    tag = "accounts",
    params(ShopReportQuery),
    responses((status = 200, description = "The report.", body = ShopReport), Problems)
))]
pub(crate) async fn get_shop_report(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<ShopReportQuery>,
) -> Result<Json<ShopReport>, Failure> {
    let records_kept = api.with_bank_store(|api, _| {
        let kept = api.retention()?.deletes_after().unwrap_or(u64::MAX);
        Ok(api.unshared_records()?.is_none().then_some(kept))
    });
    report::get_report(api.service.clone(), query, records_kept.await.unwrap_or(None)).await.map(Json)
}

/// Returns a shop's rule and value for points, and the awards that are due.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::points::SHOP_POINTS,
    tag = "vouchers",
    params(PointsQuery),
    responses((status = 200, description = "The rule and the awards.", body = ShopPoints), Problems)
))]
pub(crate) async fn get_shop_points(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<PointsQuery>,
) -> Result<Json<ShopPoints>, Failure> {
    points::get_points(api.service.clone(), query).await.map(Json)
}

/// Returns the rules and values of a customer's shops, and its awards there.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::points::CUSTOMER_POINTS,
    tag = "vouchers",
    params(CustomerPointsQuery),
    responses((status = 200, description = "The shops.", body = CustomerPoints), Problems)
))]
pub(crate) async fn get_customer_points(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<CustomerPointsQuery>,
) -> Result<Json<CustomerPoints>, Failure> {
    points::get_customer_points(api.service.clone(), query).await.map(Json)
}

/// Returns what a payment code may pay.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::tenders::PAYMENT_CODE,
    tag = "accounts",
    params(("key" = String, Path, description = "The public key of the code."), PaymentCodeQuery),
    responses((status = 200, description = "The terms.", body = PaymentCodeTerms), Problems)
))]
pub(crate) async fn get_payment_code(
    State(api): State<Arc<Api>>,
    Segment(key): Segment,
    Arguments(query): Arguments<PaymentCodeQuery>,
) -> Result<Json<PaymentCodeTerms>, Failure> {
    account_keys::get_payment_code(api.service.clone(), key, query).await.map(Json)
}

/// Lists the conversions of the points that an account holds.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::points::POINT_CONVERSIONS,
    tag = "vouchers",
    params(ConversionsQuery),
    responses((status = 200, description = "The conversions.", body = ConversionList), Problems)
))]
pub(crate) async fn list_point_conversions(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<ConversionsQuery>,
) -> Result<Json<ConversionList>, Failure> {
    point_terms::list_conversions(api.service.clone(), query).await.map(Json)
}

/// Returns a bank's tariffs for points, the proposals that concern it, and its credit lines.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::points::POINT_TERMS,
    tag = "settlement",
    params(PointTermsQuery),
    responses((status = 200, description = "The terms.", body = PointTerms), Problems)
))]
pub(crate) async fn get_point_terms(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<PointTermsQuery>,
) -> Result<Json<PointTerms>, Failure> {
    point_terms::get_terms(api.service.clone(), caller, query).await.map(Json)
}

/// Says which of a customer's vouchers can pay a request, and what is left for money.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::tenders::PAYMENT_PLAN,
    tag = "requests",
    params(PaymentPlanQuery),
    responses((status = 200, description = "The plan. It changes nothing.", body = PaymentPlan), Problems)
))]
pub(crate) async fn plan_payment(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<PaymentPlanQuery>,
) -> Result<Json<PaymentPlan>, Failure> {
    payment_plan::plan_payment(api.service.clone(), query).await.map(Json)
}

/// Says what to send to refund an order or a payment, or whether the refund that a key has made has arrived.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::tenders::REFUND,
    tag = "requests",
    params(RefundQuery),
    responses((status = 200, description = "The plan. It changes nothing.", body = RefundPlan), Problems)
))]
pub(crate) async fn get_refund(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<RefundQuery>,
) -> Result<Json<RefundPlan>, Failure> {
    refund_plan::plan_refund(api.service.clone(), caller, query).await.map(Json)
}

/// Does the same as `GET /v1/refund` for all parts of a payment, without a reason.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = syndic_api_schema::tenders::REFUND_PLAN,
    tag = "requests",
    params(RefundPlanQuery),
    responses((status = 200, description = "The plan. It changes nothing.", body = RefundPlan), Problems)
))]
pub(crate) async fn plan_refund(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<RefundPlanQuery>,
) -> Result<Json<RefundPlan>, Failure> {
    refund_routes::plan_payments_refund(api.service.clone(), caller, query).await.map(Json)
}
