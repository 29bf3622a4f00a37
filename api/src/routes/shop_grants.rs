//! A bank's grants to shops: those to accounts, and those to keys, whose accounts the node must infer.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::rights::{SHOP_GRANTS, ShopGrantPage, ShopGrantsQuery};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::shop_grants;

/// Lists the rights to issue vouchers and points that a bank has granted, or those of one account.
///
/// A grant to a key belongs to the account whose number is in its prefix. With another prefix, it belongs to the account that
/// funds its vouchers, has its key, or has its name and changed keys, in this order. An account's list also has every grant
/// with such a prefix to one of its keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SHOP_GRANTS,
    tag = "bank",
    params(ShopGrantsQuery),
    responses((status = 200, description = "A page of grants.", body = ShopGrantPage), Problems)
))]
pub(crate) async fn list_shop_grants(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<ShopGrantsQuery>,
) -> Result<Json<ShopGrantPage>, Failure> {
    shop_grants::list_shop_grants(service, query).await.map(Json)
}
