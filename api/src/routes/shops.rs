//! The public names of shops. No other account's name is shown to a caller outside its scope.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::bank::{SHOPS, ShopList, ShopsQuery};
use syndic_service::Service;
use syndic_service::failure::Failure;
use syndic_service::objects::shops;

/// Returns the public names of those accounts that are shops.
///
/// A shop's name is the one that its institution granted to the account. With a grant to its key, it is the account's label,
/// while the label of that grant repeats it. Other accounts are left out, whether or not they exist.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SHOPS,
    tag = "bank",
    params(ShopsQuery),
    responses((status = 200, description = "The shops.", body = ShopList), Problems)
))]
pub(crate) async fn list_shops(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<ShopsQuery>,
) -> Result<Json<ShopList>, Failure> {
    shops::list_shops(service, query).await.map(Json)
}
