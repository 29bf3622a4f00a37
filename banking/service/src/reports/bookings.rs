//! Bookings and payments: an account's statement entries, an institution's journal, and the search for payments.

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::{Failure, parsed};
use crate::history::bookings::{BookingReader, Posted};
use crate::history::terms::{amount_term, id_term, pair_term};
use crate::objects::accounts::read_place;
use crate::search_index::LaterKind;
use crate::statuses::tracking::Place;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::booking::{
    BOOKINGS_LIMIT_MAX, Booking, BookingPage, BookingsQuery, UnsealedBooking, UnsealedBookingPage,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::{Conversion, PaymentPage, PaymentRecord};
use syndic_api_schema::payment_status::TrackedPayment;
use syndic_api_schema::refusal::Direction;
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_rules::sale_numbers::is_found_by;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Amount, Height, Timestamp};
use syndic_types::payment_record::{Leg, Payment, PaymentKind};
use syndic_types::transaction::TransactionId;

/// About how many transactions one page looks at, and how many blocks at most.
const READ_MAX: usize = 10_000;
/// The page size with which `syndic statement` of release 0.2.0 reads bookings.
pub const RELEASED_STATEMENT_LIMIT: u32 = 5_000;

/// Who reads a list of bookings. Two released verifiers of statements refuse what the evidence does not prove, such as
/// the end-to-end id that a return inherits from its payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reader {
    Current,
    /// `syndic statement` of release 0.3.0.
    StatementOf030,
    /// `syndic statement` of release 0.2.0, which also needs the provider as the counterparty of a conversion's credit.
    StatementOf020,
}

/// Lists or searches bookings.
pub async fn list_bookings(
    service: Arc<Service>,
    caller: Caller,
    query: BookingsQuery,
    reader: Reader,
) -> Result<BookingPage, Failure> {
    let search = Search::new(caller.scope, query)?;
    service.scan(move |service| search.bookings(service, reader, false)).await.map(Into::into)
}

/// The same with the sealed lines that this node opens for the caller.
pub async fn list_unsealed_bookings(
    service: Arc<Service>,
    caller: Caller,
    query: BookingsQuery,
    reader: Reader,
) -> Result<UnsealedBookingPage, Failure> {
    let search = Search::new(caller.scope, query)?;
    service.scan(move |service| search.bookings(service, reader, reader == Reader::Current)).await
}

/// Lists or searches payments, oldest first.
pub async fn list_payments(
    service: Arc<Service>,
    caller: Caller,
    query: BookingsQuery,
) -> Result<PaymentPage, Failure> {
    let search = Search::new(caller.scope, query)?;
    service.scan(move |service| search.payments(service)).await
}

/// A page of bookings or payments.
struct Page<T> {
    items: Vec<T>,
    next: Option<String>,
    missing_through: Option<Whole>,
}

/// The filters of a query, within the scope of a credential.
pub struct Search {
    pub query: BookingsQuery,
    pub scope: Scope,
    institution: Option<InstitutionCode>,
    pub(crate) is_newest_first: bool,
    /// The last transaction of the page before.
    cursor: Option<Place>,
}

impl Search {
    pub fn new(scope: Scope, query: BookingsQuery) -> Result<Self, Failure> {
        let institution: Option<InstitutionCode> =
            query.institution.as_deref().map(|code| parsed("institution", code)).transpose()?;
        let named =
            query.account.iter().map(|account| Actor::Account(account.0)).chain(institution.map(Actor::Institution));
        named.into_iter().try_for_each(|actor| scope.check(actor))?;
        let cursor = match query.after.as_deref().map(read_place) {
            None => None,
            Some(Ok((height, Some(position)))) => Some((height, position)),
            Some(_) => return Err(Failure::malformed("after: expected the `next` of a page").with_field("after")),
        };
        Ok(Self { scope, institution, is_newest_first: query.newest_first == Some(true), cursor, query })
    }

    fn bookings(&self, service: &Service, reader: Reader, unseals: bool) -> Result<UnsealedBookingPage, Failure> {
        let account = self.query.account.as_ref().map(|account| account.0);
        let written = |(mut booking, leg): (Booking, Leg)| {
            if reader == Reader::StatementOf020 && booking.direction == Direction::Credit {
                booking.counterparty = leg.from.map(AccountText);
            }
            booking
        };
        let Page { items, next, missing_through } = self.page(service, |posted| {
            let mut all = posted.bookings(|account| self.shows(account));
            for (booking, _) in
                all.iter_mut().filter(|(booking, _)| reader != Reader::Current && booking.returns.is_some())
            {
                let own = posted.instructions.and_then(|all| all.get(usize::from(booking.payment.0.instruction)));
                booking.end_to_end_id = own.and_then(|own| own.purpose()?.end_to_end_id).map(Into::into);
            }
            all.retain(|(booking, leg)| self.matches_booking(posted, booking, leg));
            let lines = if unseals && !all.is_empty() { posted.unsealed(&self.scope, account) } else { Vec::new() };
            Ok(all.into_iter().map(written).map(|booking| UnsealedBooking::among(booking, &lines)).collect())
        })?;
        Ok(UnsealedBookingPage { bookings: items, next, missing_through })
    }

    fn payments(&self, service: &Service) -> Result<PaymentPage, Failure> {
        let mut incomplete = Vec::new();
        let Page { items, next, missing_through } = self.page(service, |posted| {
            let (payments, is_complete) = posted.record().unwrap_or_default();
            if !is_complete {
                incomplete.push(DigestText(posted.receipt.transaction.0));
            }
            let record = |payment: Payment| {
                PaymentRecord::of(posted.block, payment, |leg| self.scope.sees_leg(leg))
                    .ok_or_else(|| Failure::failed("a payment has a kind that this node cannot write"))
            };
            payments.into_iter().filter(|payment| self.matches_payment(payment)).map(record).collect()
        })?;
        Ok(PaymentPage { payments: items, next, missing_through, incomplete })
    }

    /// A page of what `read` finds in each transaction that posts to an account which is shown.
    fn page<T>(
        &self,
        service: &Service,
        mut read: impl FnMut(&Posted<'_>) -> Result<Vec<T>, Failure>,
    ) -> Result<Page<T>, Failure> {
        self.query.account.iter().try_for_each(|account| service.account_state(account.0).map(drop))?;
        let from = Timestamp::new(self.query.from.unwrap_or_default().0);
        let missing = service.shared.store.history_start()?.filter(|origin| origin.timestamp >= from);
        let missing_through = missing.map(|origin| Whole(origin.height.get()));
        let mut page = Page { items: Vec::new(), next: None, missing_through };
        let mut reader = BookingReader::new(service);
        let limit = self.query.limit.unwrap_or(100).clamp(1, BOOKINGS_LIMIT_MAX);
        let (places, stopped) = self.places(service, &mut reader, self.heights(service, from)?)?;
        for place in places.into_iter().filter(|place| self.is_new(*place)) {
            let mut found =
                reader.at(place, |account| self.shows(account), &mut read)?.transpose()?.unwrap_or_default();
            if self.is_newest_first {
                found.reverse();
            }
            page.items.append(&mut found);
            if page.items.len() >= limit as usize {
                return Ok(Page { next: Some(format!("{}:{}", place.0, place.1)), ..page });
            }
        }
        let last_position = if self.is_newest_first { 0 } else { u32::MAX };
        Ok(Page { next: stopped.map(|height| format!("{height}:{last_position}")), ..page })
    }

    /// Whether a transaction follows the page before.
    pub fn is_new(&self, place: Place) -> bool {
        self.cursor.is_none_or(|last| if self.is_newest_first { place < last } else { place > last })
    }

    /// The one account or institution that the query or the credential is limited to.
    pub fn party(&self) -> Option<Actor> {
        let scoped = if let Scope::Institution(code) = &self.scope { Some(*code) } else { None };
        let account = self.query.account.as_ref().map(|account| Actor::Account(account.0));
        account.or(self.institution.or(scoped).map(Actor::Institution))
    }

    /// The blocks of the period that earlier pages have not finished.
    pub fn heights(&self, service: &Service, from: Timestamp) -> Result<Range<Height>, Failure> {
        let kept = service.heights_kept()?;
        let until =
            self.query.until.map(|until| service.first_height_from(Timestamp::new(until.0), &kept)).transpose()?;
        let start = service.first_height_from(from, &kept)?;
        let end = until.unwrap_or(kept.end);
        Ok(match self.cursor {
            None => start..end,
            Some((height, position)) if self.is_newest_first => {
                start..end.min(height.saturating_add(u64::from(position > 0)))
            }
            Some((height, position)) => start.max(height.saturating_add(u64::from(position == u32::MAX)))..end,
        })
    }

    /// The transactions to look at, in whole blocks; and the last of those blocks, if there may be more.
    pub fn places(
        &self,
        service: &Service,
        reader: &mut BookingReader<'_>,
        heights: Range<Height>,
    ) -> Result<(Vec<Place>, Option<Height>), Failure> {
        let query = &self.query;
        let [account, other] =
            [&query.account, &query.counterparty].map(|given| given.as_ref().map(|account| account.0));
        let id = query.end_to_end_id.as_deref().or(query.order.as_deref()).map(id_term);
        let term = id
            .or(account.zip(other).map(|(own, other)| pair_term(own, other)))
            .or(query.amount.map(|units| amount_term(units.0)));
        let mut places = match (&query.transaction, term, account.or(other)) {
            _ if heights.is_empty() => Vec::new(),
            (Some(id), ..) => Vec::from_iter(service.locate(&TransactionId(id.0))?.map(|at| (at.height, at.position))),
            (_, Some(term), _) => {
                let index = service.indexed_with(LaterKind::of_query(query), &heights)?;
                index.find(term, heights.clone(), self.is_newest_first, READ_MAX)?
            }
            (.., Some(account)) if self.is_newest_first => {
                service.indexed_store()?.history(&account, Some(heights.end), READ_MAX)?
            }
            (.., Some(account)) => service.indexed_store()?.history_from(&account, heights.start, READ_MAX)?,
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
        let mut places = Vec::new();
        let mut left = heights.start.get()..heights.end.get();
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

    pub fn shows(&self, account: AccountId) -> bool {
        self.scope.has(account)
            && self.query.account.as_ref().is_none_or(|wanted| wanted.0 == account)
            && self.institution.is_none_or(|code| code == account.institution)
    }

    fn matches_booking(&self, posted: &Posted<'_>, booking: &Booking, leg: &Leg) -> bool {
        let query = &self.query;
        // An originator finds the debit of its conversion by the beneficiary too.
        let is_own_conversion = |each: Conversion| {
            (each.instruction, each.originator) == (booking.payment.0.instruction, booking.account.0)
                && self.matches_side(Some(each.beneficiary), leg.asset, leg.amount)
        };
        // Its debit stands for it.
        let is_second_side = query.account.is_none()
            && query.institution.is_none()
            && query.counterparty.is_none()
            && booking.direction == Direction::Credit
            && leg.from.is_some_and(|payer| self.scope.has(payer));
        !is_second_side
            && self.matches_references(
                [booking.end_to_end_id.as_deref(), booking.remittance.as_deref()],
                booking.run.as_deref(),
                booking.order.as_deref(),
            )
            && (self.matches_side(booking.counterparty.as_ref().map(|other| other.0), leg.asset, leg.amount)
                || (query.account.is_some()
                    && booking.direction == Direction::Debit
                    && Conversion::all_of(posted.receipt).any(is_own_conversion)))
    }

    fn matches_payment(&self, payment: &Payment) -> bool {
        let references = &payment.references;
        let (run, order) = references.order.as_ref().map(|order| (order.run.as_str(), order.id.as_str())).unzip();
        let whole = (payment.originator, payment.beneficiary, payment.asset, payment.amount);
        let mut movements = payment.legs.iter().map(|leg| (leg.from, leg.to, leg.asset, leg.amount)).chain([whole]);
        // A conversion's originator can also search by the beneficiary together with what it paid.
        let is_found_by_debit = payment.kind == PaymentKind::Conversion
            && payment.originator.is_some_and(|own| self.shows(own))
            && payment.legs.first().is_some_and(|leg| self.matches_side(payment.beneficiary, leg.asset, leg.amount));
        self.matches_references([references.end_to_end_id.as_deref(), references.remittance.as_deref()], run, order)
            && (is_found_by_debit
                || movements.any(|(from, to, asset, amount)| {
                    [(from, to), (to, from)].into_iter().any(|(own, other)| {
                        own.is_some_and(|own| self.shows(own)) && self.matches_side(other, asset, amount)
                    })
                }))
    }

    /// Whether a payment matches every filter but the period.
    pub(crate) fn matches_tracked(&self, payment: &TrackedPayment) -> bool {
        let transaction = payment.instruction().map(|id| id.transaction.0);
        let amount = Amount::new(payment.amount.0);
        self.query.transaction.as_ref().is_none_or(|wanted| Some(wanted.0) == transaction)
            && self.matches_references(
                [payment.end_to_end_id.as_deref(), payment.remittance.as_deref()],
                payment.run.as_deref(),
                payment.order.as_deref(),
            )
            && payment.sides().any(|(own, other)| self.shows(own) && self.matches_side(other, payment.asset.0, amount))
    }

    fn matches_references(
        &self,
        [end_to_end_id, text]: [Option<&str>; 2],
        run: Option<&str>,
        order: Option<&str>,
    ) -> bool {
        let query = &self.query;
        query.end_to_end_id.as_deref().is_none_or(|wanted| is_found_by(wanted, end_to_end_id, text))
            && [(&query.run, run), (&query.order, order)]
                .into_iter()
                .all(|(wanted, found)| wanted.is_none() || wanted.as_deref() == found)
    }

    fn matches_side(&self, counterparty: Option<AccountId>, asset: AssetCode, amount: Amount) -> bool {
        let query = &self.query;
        query.counterparty.as_ref().is_none_or(|wanted| Some(wanted.0) == counterparty)
            && query.asset.as_ref().is_none_or(|wanted| wanted.0 == asset)
            && query.amount.is_none_or(|wanted| wanted.0 == amount.get())
    }
}
