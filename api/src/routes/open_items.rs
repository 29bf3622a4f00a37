//! The accounts of an institution whose standing orders, approval requests, stored files or claims may need attention.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::open_item::{OPEN_ITEMS, OpenItemPage, OpenItemsQuery};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::open_items;

/// Lists the accounts of an institution that have a standing order near its end, an approval request or a stored file that has
/// not run, or an unpaid claim.
///
/// It spares a back office the four lists of every account: read them only for the accounts that it names.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = OPEN_ITEMS,
    tag = "accounts",
    params(OpenItemsQuery),
    responses((status = 200, description = "A page of open items.", body = OpenItemPage), Problems)
))]
pub(crate) async fn list_open_items(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<OpenItemsQuery>,
) -> Result<Json<OpenItemPage>, Failure> {
    open_items::list_open_items(service, caller, query).await.map(Json)
}
