//! Bookings: an account's statement entries, an institution's journal, and the search for payments.

use super::accounts::read_place;
use super::openapi::Problems;
use crate::access::caller::{Caller, Scope};
use crate::query::Api;
use crate::query::bookings::BookingReader;
use crate::query::search::{amount_term, id_term, pair_term};
use crate::server::error::{Failure, parsed};
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::booking::{BOOKINGS, BOOKINGS_LIMIT_MAX, Booking, BookingPage, BookingsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::refusal::Direction;
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::transaction::TransactionId;

/// About how many transactions one page looks at, and how many blocks at most.
const READ_MAX: usize = 10_000;

/// A transaction, by its height and position.
type Place = (Height, u32);

/// Lists or searches bookings, oldest first.
///
/// The filters by end-to-end id, order id, counterparty, amount, account and time use indexes. The first search after many
/// new blocks may answer `not-ready` while it indexes them; repeat it. A credential sees only the bookings of its accounts.
#[utoipa::path(
    get,
    path = BOOKINGS,
    tag = "accounts",
    params(BookingsQuery),
    responses((status = 200, description = "A page of bookings.", body = BookingPage), Problems)
)]
pub(crate) async fn list_bookings(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<BookingsQuery>,
) -> Result<Json<BookingPage>, Failure> {
    let institution: Option<InstitutionCode> =
        query.institution.as_deref().map(|code| parsed("institution", code)).transpose()?;
    let named =
        query.account.iter().map(|account| Actor::Account(account.0)).chain(institution.map(Actor::Institution));
    named.into_iter().try_for_each(|actor| caller.scope.check(actor))?;
    let cursor = match query.after.as_deref().map(read_place) {
        None => None,
        Some(Ok((height, Some(position)))) => Some((height, position)),
        Some(_) => return Err(Failure::malformed("after: expected the `next` of a page").with_field("after")),
    };
    let search =
        Search { scope: caller.scope, institution, is_newest_first: query.newest_first == Some(true), cursor, query };
    api.scan(move |api| search.page(api)).await.map(Json)
}

struct Search {
    query: BookingsQuery,
    scope: Scope,
    institution: Option<InstitutionCode>,
    is_newest_first: bool,
    /// The last transaction of the page before.
    cursor: Option<Place>,
}

impl Search {
    fn page(&self, api: &Api) -> Result<BookingPage, Failure> {
        self.query.account.iter().try_for_each(|account| api.account_state(account.0).map(drop))?;
        let from = Timestamp::new(self.query.from.unwrap_or_default().0);
        let missing = api.shared.store.origin()?.filter(|origin| origin.timestamp >= from);
        let missing_through = missing.map(|origin| Whole(origin.height.get()));
        let mut page = BookingPage { bookings: Vec::new(), next: None, missing_through };
        let (mut reader, limit) =
            (BookingReader::new(api), self.query.limit.unwrap_or(100).clamp(1, BOOKINGS_LIMIT_MAX));
        let (places, stopped) = self.places(api, &mut reader, self.heights(api, from)?)?;
        let is_new = |place: &Place| {
            self.cursor.is_none_or(|last| if self.is_newest_first { *place < last } else { *place > last })
        };
        for place in places.into_iter().filter(is_new) {
            let mut found = reader.at(place, |account| self.shows(account))?;
            found.retain(|booking| self.matches(booking));
            if self.is_newest_first {
                found.reverse();
            }
            page.bookings.append(&mut found);
            if page.bookings.len() >= limit as usize {
                return Ok(BookingPage { next: Some(format!("{}:{}", place.0, place.1)), ..page });
            }
        }
        let last_position = if self.is_newest_first { 0 } else { u32::MAX };
        Ok(BookingPage { next: stopped.map(|height| format!("{height}:{last_position}")), ..page })
    }

    /// The blocks of the period that earlier pages have not finished.
    fn heights(&self, api: &Api, from: Timestamp) -> Result<Range<Height>, Failure> {
        let kept = api.heights_kept()?;
        let until = self.query.until.map(|until| api.first_height_from(Timestamp::new(until.0), &kept)).transpose()?;
        let (start, end) = (api.first_height_from(from, &kept)?, until.unwrap_or(kept.end));
        Ok(match self.cursor {
            None => start..end,
            Some((height, position)) if self.is_newest_first => {
                start..end.min(height.saturating_add(u64::from(position > 0)))
            }
            Some((height, position)) => start.max(height.saturating_add(u64::from(position == u32::MAX)))..end,
        })
    }

    /// The transactions to look at, in whole blocks; and the last of those blocks, if there may be more.
    fn places(
        &self,
        api: &Api,
        reader: &mut BookingReader<'_>,
        heights: Range<Height>,
    ) -> Result<(Vec<Place>, Option<Height>), Failure> {
        let (query, store) = (&self.query, &api.shared.store);
        let [account, other] =
            [&query.account, &query.counterparty].map(|given| given.as_ref().map(|account| account.0));
        let id = query.end_to_end_id.as_deref().or(query.order.as_deref()).map(id_term);
        let term = id
            .or(account.zip(other).map(|(own, other)| pair_term(own, other)))
            .or(query.amount.map(|units| amount_term(units.0)));
        let mut places = match (&query.transaction, term, account.or(other)) {
            _ if heights.is_empty() => Vec::new(),
            (Some(id), ..) => {
                Vec::from_iter(store.transaction_location(&TransactionId(id.0))?.map(|at| (at.height, at.position)))
            }
            (_, Some(term), _) => {
                api.indexed_below(heights.end)?.find(term, heights.clone(), self.is_newest_first, READ_MAX)?
            }
            (.., Some(account)) if self.is_newest_first => store.history(&account, Some(heights.end), READ_MAX)?,
            (.., Some(account)) => store.history_from(&account, heights.start, READ_MAX)?,
            (None, None, None) => return self.every_place(reader, heights),
        };
        places.retain(|(height, _)| heights.contains(height));
        let stopped = places.last().map(|(height, _)| *height).filter(|_| places.len() >= READ_MAX);
        Ok((places, stopped))
    }

    fn every_place(
        &self,
        reader: &mut BookingReader<'_>,
        heights: Range<Height>,
    ) -> Result<(Vec<Place>, Option<Height>), Failure> {
        let (mut places, mut left) = (Vec::new(), heights.start.get()..heights.end.get());
        for read in 1.. {
            let Some(height) = if self.is_newest_first { left.next_back() } else { left.next() }.map(Height::new)
            else {
                break;
            };
            let count = u32::try_from(reader.block(height)?.receipts.len()).unwrap_or(u32::MAX);
            places.extend(
                (0..count).map(|position| (height, if self.is_newest_first { count - 1 - position } else { position })),
            );
            if read >= READ_MAX || places.len() >= READ_MAX {
                return Ok((places, Some(height)));
            }
        }
        Ok((places, None))
    }

    fn shows(&self, account: AccountId) -> bool {
        self.scope.has(account)
            && self.query.account.as_ref().is_none_or(|wanted| wanted.0 == account)
            && self.institution.is_none_or(|code| code == account.institution)
    }

    fn matches(&self, booking: &Booking) -> bool {
        let query = &self.query;
        let is = |wanted: &Option<String>, found: &Option<String>| wanted.is_none() || wanted == found;
        // Its debit stands for it.
        let is_second_side = query.account.is_none()
            && query.institution.is_none()
            && query.counterparty.is_none()
            && booking.direction == Direction::Credit
            && booking.counterparty.as_ref().is_some_and(|payer| self.scope.has(payer.0));
        !is_second_side
            && is(&query.end_to_end_id, &booking.end_to_end_id)
            && is(&query.order, &booking.order)
            && is(&query.run, &booking.run)
            && (query.counterparty.is_none() || query.counterparty == booking.counterparty)
            && query.asset.as_ref().is_none_or(|asset| *asset == booking.asset)
            && query.amount.is_none_or(|amount| amount == booking.amount)
    }
}
