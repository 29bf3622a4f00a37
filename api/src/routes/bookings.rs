//! Bookings and payments: an account's statement entries, an institution's journal, and the search for payments.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, header};
use std::sync::Arc;
#[cfg(feature = "openapi")]
use syndic_api_schema::booking::BookingPage;
use syndic_api_schema::booking::{BOOKINGS, BookingsQuery, UnsealedBookingPage};
use syndic_api_schema::payment_record::{PAYMENTS, PaymentPage};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::reports::bookings;
use syndic_service::reports::bookings::RELEASED_STATEMENT_LIMIT;
use syndic_service::reports::bookings::Reader;

/// Lists or searches bookings, oldest first.
///
/// The filters by end-to-end id, order id, counterparty, amount, account and time use indexes. The first search after many
/// new blocks may answer `not-ready` while it indexes them; repeat it. A credential sees only the bookings of its accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BOOKINGS,
    tag = "accounts",
    params(BookingsQuery),
    responses((status = 200, description = "A page of bookings.", body = BookingPage), Problems)
))]
pub(crate) async fn list_bookings(
    State(api): State<Arc<Api>>,
    caller: Caller,
    headers: HeaderMap,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<UnsealedBookingPage>, Failure> {
    let names_providers = is_released_statement(&headers, &query);
    let reader = match names_providers {
        true => Reader::StatementOf020,
        false if is_statement_query(&query) => Reader::StatementOf030,
        false => Reader::Current,
    };
    let mut page = bookings::list_unsealed_bookings(api.service.clone(), caller, query, reader).await?;
    if accepts_anything(&headers) {
        page.bookings.iter_mut().for_each(|booking| booking.unsealed = None);
    }
    Ok(Json(page))
}

/// Whether a request has the `Accept` header of the Rust client of release 0.2.0, which refuses a booking with an unknown field.
fn accepts_anything(headers: &HeaderMap) -> bool {
    headers.get(header::ACCEPT).is_some_and(|accepted| accepted == "*/*")
}

/// Whether this is exactly the request of `syndic statement` of release 0.2.0, whose verifier accepts the credit of a conversion
/// only if it names the provider. Every other request gets the originator, also from that release: its `syndic return` pays the
/// counterparty.
fn is_released_statement(headers: &HeaderMap, query: &BookingsQuery) -> bool {
    !headers.contains_key(header::USER_AGENT)
        && accepts_anything(headers)
        && query.newest_first.is_none()
        && is_statement_query(query)
}

/// Whether this is the query of `syndic statement` up to release 0.4.0. Later releases ask for pages of another size.
fn is_statement_query(query: &BookingsQuery) -> bool {
    matches!(
        query,
        BookingsQuery {
            account: Some(_),
            from: Some(_),
            until: Some(_),
            limit: Some(RELEASED_STATEMENT_LIMIT),
            institution: None,
            transaction: None,
            end_to_end_id: None,
            order: None,
            run: None,
            counterparty: None,
            amount: None,
            ..
        }
    )
}

/// Lists or searches payments, oldest first.
///
/// Each payment is listed once, with its originator, its beneficiary and an id that names it alone. The filters, their indexes
/// and the paging are those of bookings. The filters by account, counterparty, asset and amount match a payment as a whole, or
/// one of its legs. A credential sees the payments in which one of its accounts takes part, and only that account's legs.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PAYMENTS,
    tag = "accounts",
    params(BookingsQuery),
    responses((status = 200, description = "A page of payments.", body = PaymentPage), Problems)
))]
pub(crate) async fn list_payments(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<PaymentPage>, Failure> {
    bookings::list_payments(service, caller, query).await.map(Json)
}
