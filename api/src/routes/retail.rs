//! Mandates, notices, gifts and vouchers that name a customer of another bank: what a private ledger admits of them.

use super::gifts::get_gift;
use super::openapi::Problems;
use crate::access::allowances::Visitor;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::extract::{Path, State};
use axum::{Extension, Json};
use serde_json::json;
use std::sync::Arc;
use syndic_api_schema::families::notice::{Claimant, GIFT_CLAIMANTS, GIFT_DELIVERY, GiftDeliveryQuery};
use syndic_api_schema::gateway::{OutboundPayment, PAYEES, PayeeAnswer, PayeeRequest};
use syndic_api_schema::gift::GiftStatus;
use syndic_service::Service;
use syndic_service::admission::retail;
use syndic_service::banks::outbound::forward;
use syndic_service::failure::{Failure, parsed};
use tokio::time::Instant;

/// Lets a customer of another bank claim a gift of money on a private ledger.
///
/// It opens the customer's proxy account. Claim the gift into that account afterwards. Repeating the request is safe.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = GIFT_CLAIMANTS,
    tag = "gifts",
    params(("gift" = String, Path, description = "The gift's public key.")),
    request_body = Claimant,
    responses((status = 200, description = "The proxy account is open.", body = PayeeAnswer), Problems)
))]
pub(crate) async fn add_claimant(
    State(api): State<Arc<Api>>,
    visitor: Option<Extension<Visitor>>,
    Segment(gift): Segment,
    JsonBody(claimant): JsonBody<Claimant>,
) -> Result<Json<PayeeAnswer>, Failure> {
    let Json(gift) = get_gift(State(Arc::clone(&api)), Path(gift)).await?;
    if gift.status != GiftStatus::Open {
        return Err(Failure::malformed("the gift has no share left, or has ended"));
    }
    if let Some(reason) = api.asset_refusal(parsed("asset", &gift.asset)?)? {
        return Err(Failure::malformed(reason));
    }
    if let Some(Extension(Visitor(name))) = &visitor {
        api.access.allowances.account_requests.take(name, Instant::now())?;
    }
    let request = PayeeRequest::new(parsed("from", &gift.from)?, claimant.account.0, None);
    forward(&api, PAYEES.to_owned(), Some(json!(request)), None).await.map(Json)
}

/// Returns the state of a share that was claimed for an account on another ledger.
///
/// The claim's receipt is not the outcome: the share is pending until it is `settled`, or `returned` to the sender.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = GIFT_DELIVERY,
    tag = "gifts",
    params(("gift" = String, Path, description = "The gift's public key."), GiftDeliveryQuery),
    responses((status = 200, description = "The state of the payment.", body = OutboundPayment), Problems)
))]
pub(crate) async fn get_gift_delivery(
    State(service): State<Arc<Service>>,
    Segment(gift): Segment,
    Arguments(query): Arguments<GiftDeliveryQuery>,
) -> Result<Json<OutboundPayment>, Failure> {
    retail::get_gift_delivery(service, gift, query).await.map(Json)
}
