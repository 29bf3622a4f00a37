//! Quotes: those that a payer can use, and how far one can be relied on.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::firm_quote::{QUOTE_STATUS, QuoteStatus, QuoteStatusQuery};
use syndic_api_schema::families::fx::{ProviderQuotesQuery, QUOTES, QuotePage};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::quotes;
use syndic_service::failure::Failure;

/// Lists the quotes that have not expired.
///
/// A quote that no payment could use now is left out: its provider is closed or frozen, has suspended it, may not receive the
/// asset or has nothing to pay with, or one of the assets is paused. A provider sees these by naming itself in `provider`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = QUOTES,
    tag = "settlement",
    params(ProviderQuotesQuery),
    responses((status = 200, description = "A page of quotes.", body = QuotePage), Problems)
))]
pub(crate) async fn list_quotes(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<ProviderQuotesQuery>,
) -> Result<Json<QuotePage>, Failure> {
    quotes::list_quotes(service, caller, query).await.map(Json)
}

/// Returns whether a quote is firm, and whether its provider can pay the whole remaining limit now.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = QUOTE_STATUS,
    tag = "settlement",
    params(QuoteStatusQuery),
    responses((status = 200, description = "The status of the quote.", body = QuoteStatus), Problems)
))]
pub(crate) async fn get_quote_status(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<QuoteStatusQuery>,
) -> Result<Json<QuoteStatus>, Failure> {
    quotes::get_quote_status(service, query).await.map(Json)
}
