//! The statuses of payments, and the lists of those that were returned, were refused or are pending.

use super::open_items::FILES_TAG;
use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::Failure;
use crate::history::terms::{refused_id_term, refused_term, reversed_term};
use crate::reports::bookings::Search;
use crate::search_index::LaterKind;
use crate::statuses::stored_files;
use crate::statuses::tracking::{Place, Tracked, Tracker};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{
    PAYMENT_STATUSES_MAX, PaymentStatusRequest, TrackedPayment, TrackedPaymentPage,
};
use syndic_api_schema::text::AccountText;
use syndic_storage::{StatePrefix, Term};
use syndic_types::families::payout::{File, Key, PayoutId, Progress};
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::state::{KeyPrefix, StateKey};
use syndic_types::transaction::TransactionId;

/// About how many transactions or state entries one page of a list reads.
const READ_MAX: usize = 2_000;
/// About how many payments an answer has at most.
const LISTED_MAX: usize = 10_000;

/// Returns the statuses of the payments that some instructions made or were refused.
pub async fn query_payment_statuses(
    service: Arc<Service>,
    caller: Caller,
    request: PaymentStatusRequest,
) -> Result<TrackedPaymentPage, Failure> {
    if request.payments.len() > PAYMENT_STATUSES_MAX {
        let detail = format!("payments: at most {PAYMENT_STATUSES_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("payments"));
    }
    service.scan(move |service| statuses(service, &caller.scope, &request)).await
}

/// Lists the payments that were returned, refunded or recalled in a period, with their own references.
pub async fn list_returned_payments(
    service: Arc<Service>,
    caller: Caller,
    query: BookingsQuery,
) -> Result<TrackedPaymentPage, Failure> {
    let search = Search::new(caller.scope, query)?;
    service.scan(move |service| returned(service, &search)).await
}

/// Lists the transfers, collections, lines of files and payments of standing orders that the ledger refused.
pub async fn list_refused_payments(
    service: Arc<Service>,
    caller: Caller,
    query: BookingsQuery,
) -> Result<TrackedPaymentPage, Failure> {
    let search = Search::new(caller.scope, query)?;
    let read = move |service: &Service| {
        let id = search.query.end_to_end_id.as_deref().or(search.query.order.as_deref());
        let term = id.map_or_else(|| refused_term(search.party()), refused_id_term);
        listed(service, &search, (term, LaterKind::of_query(&search.query)), |tracker, place| tracker.refused_at(place))
    };
    service.scan(read).await
}

/// Lists the lines that prepared and scheduled files may still pay, in no particular order.
pub async fn list_pending_payments(
    service: Arc<Service>,
    caller: Caller,
    query: BookingsQuery,
) -> Result<TrackedPaymentPage, Failure> {
    let malformed = || Failure::malformed("after: expected the `next` of a page").with_field("after");
    let after = query.after.as_deref().map(|text| read_chunk_cursor(text).ok_or_else(malformed)).transpose()?;
    let search = Search::new(caller.scope, BookingsQuery { after: None, ..query })?;
    service.scan(move |service| pending(service, &search, after)).await
}

fn statuses(service: &Service, scope: &Scope, request: &PaymentStatusRequest) -> Result<TrackedPaymentPage, Failure> {
    let mut tracker = Tracker::new(service, scope)?;
    let mut payments = Vec::new();
    let mut next = None;
    tracker.note_lacking(service.heights_kept()?)?;
    // A request in the ledger's order reads each transaction and each block once.
    for asked in request.payments.chunk_by(|one, other| one.0.transaction == other.0.transaction) {
        let Some(first) = asked.first().map(|id| id.0) else { continue };
        if payments.len() >= LISTED_MAX {
            next = Some(first.to_string());
            break;
        }
        let made = tracker.payments(first.transaction, request.only_returned)?;
        let mut found: Vec<TrackedPayment> = made.into_iter().map(|each| each.payment).collect();
        match tracker.place_of(first.transaction)? {
            Some(_) if request.only_returned => {}
            Some(place) => found.extend(tracker.refused_at(place)?),
            None => tracker.note_pruned(),
        }
        let is_asked = |id: PaymentId| asked.iter().any(|each| each.0 == id);
        found.retain(|each| each.instruction().is_some_and(is_asked) && each.sides().any(|(own, _)| scope.has(own)));
        payments.append(&mut found);
    }
    Ok(TrackedPaymentPage {
        payments,
        next,
        missing_through: tracker.missing_through.map(|height| Whole(height.get())),
    })
}

fn returned(service: &Service, search: &Search) -> Result<TrackedPaymentPage, Failure> {
    let kept = service.heights_kept()?;
    let end = search.query.until.map(|until| service.first_height_from(Timestamp::new(until.0), &kept)).transpose()?;
    let mut known: BTreeMap<TransactionId, Vec<Tracked>> = BTreeMap::new();
    listed(service, search, (reversed_term(search.party()), None), |tracker, place| {
        let mut originals: BTreeSet<TransactionId> =
            tracker.reversals_at(place)?.iter().map(|reversal| reversal.original.transaction).collect();
        originals.extend(tracker.concluded_at(place)?);
        let is_last = |each: &&Tracked| {
            each.changes.iter().rfind(|(height, _)| end.is_none_or(|end| *height < end)) == Some(&place)
        };
        let mut found = Vec::new();
        for original in originals {
            let all = match known.entry(original) {
                Entry::Occupied(entry) => entry.into_mut(),
                Entry::Vacant(entry) => entry.insert(tracker.payments(original, true)?),
            };
            found.extend(all.iter().filter(is_last).map(|each| each.payment.clone()));
        }
        Ok(found)
    })
}

/// A page of what `read` finds in the transactions that the index has under a term.
fn listed(
    service: &Service,
    search: &Search,
    (term, kind): (Term, Option<LaterKind>),
    mut read: impl FnMut(&mut Tracker<'_>, Place) -> Result<Vec<TrackedPayment>, Failure>,
) -> Result<TrackedPaymentPage, Failure> {
    let from = Timestamp::new(search.query.from.unwrap_or_default().0);
    // Before the heights, which a backfill may extend meanwhile.
    let missing = service.shared.store.history_start()?.filter(|origin| origin.timestamp >= from);
    // The heights come first, so that the index has them all.
    let heights = search.heights(service, from)?;
    let mut tracker = Tracker::new(service, &search.scope)?;
    tracker.missing_through = missing.map(|origin| origin.height);
    if service.shared.store.history_start()?.is_some_and(|origin| origin.timestamp >= from) {
        tracker.note_pruned();
    }
    let mut places = Vec::new();
    if !heights.is_empty() {
        service.indexed_with(kind, &heights)?;
        tracker.note_lacking(heights.clone())?;
        places = tracker.index.find(term, heights, search.is_newest_first, READ_MAX)?;
    }
    let last_position = if search.is_newest_first { 0 } else { u32::MAX };
    let mut next = places.last().filter(|_| places.len() >= READ_MAX).map(|(height, _)| (*height, last_position));
    let mut payments = Vec::new();
    for place in places.into_iter().filter(|place| search.is_new(*place)) {
        payments.extend(read(&mut tracker, place)?.into_iter().filter(|payment| search.matches_tracked(payment)));
        if payments.len() >= limit_of(search) {
            next = Some(place);
            break;
        }
    }
    Ok(TrackedPaymentPage {
        payments,
        next: next.map(|(height, position)| format!("{height}:{position}")),
        missing_through: tracker.missing_through.map(|height| Whole(height.get())),
    })
}

fn limit_of(search: &Search) -> usize {
    (search.query.limit.unwrap_or(100) as usize).clamp(1, LISTED_MAX)
}

/// A stored file, and the first of its chunks that is not read yet.
fn read_chunk_cursor(text: &str) -> Option<(PayoutId, u32)> {
    let [payer, opened, chunk]: [&str; 3] = text.split('.').collect::<Vec<_>>().try_into().ok()?;
    Some((PayoutId { payer: payer.parse().ok()?, opened: opened.parse().ok()? }, chunk.parse().ok()?))
}

/// The prefixes of the stored files that a search may read, in ascending order of their payers.
fn file_prefixes(search: &Search) -> Vec<KeyPrefix> {
    let all = KeyPrefix::Payout.then(&FILES_TAG);
    let mut prefixes = match (search.party(), &search.scope) {
        (Some(Actor::Account(payer)), _) => vec![stored_files::files_of(payer)],
        (Some(Actor::Institution(code)), _) => vec![all.then(&code)],
        (None, Scope::Accounts(accounts)) => accounts.iter().copied().map(stored_files::files_of).collect(),
        (None, _) => vec![all],
    };
    prefixes.sort_by(|one, other| one.as_bytes().cmp(other.as_bytes()));
    prefixes
}

fn pending(service: &Service, search: &Search, after: Option<(PayoutId, u32)>) -> Result<TrackedPaymentPage, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let query = &search.query;
    let mut payments = Vec::new();
    let mut read = 0usize;
    // Adds the lines of a file from a chunk on, and gives a cursor if the page is full.
    let mut add = |id: PayoutId, file: &File, first: u32| -> Result<Option<String>, Failure> {
        let due = file.header.from;
        let is_wanted = search.shows(id.payer)
            && query.run.as_deref().is_none_or(|run| run == file.header.run.as_str())
            && query.from.is_none_or(|from| from.0 <= due.get())
            && query.until.is_none_or(|until| due.get() < until.0)
            && stored_files::status_of(&snapshot, file)?.is_live();
        let end = if is_wanted { file.header.chunks() } else { 0 };
        for index in first..end {
            if read >= READ_MAX || payments.len() >= limit_of(search) {
                return Ok(Some(format!("{}.{}.{index}", id.payer, id.opened)));
            }
            read += 1;
            let chunk = stored_files::chunk(&snapshot, id, index)?;
            let Some((stored, mandates)) = chunk.filter(|(stored, _)| !matches!(stored.progress, Progress::Ran { .. }))
            else {
                continue;
            };
            let lines = stored.chunk.lines.iter().enumerate().map(|(place, line)| {
                let mut payment = TrackedPayment::pending(line, due);
                if let Some(mandate) = mandates.get(place) {
                    (payment.kind, payment.mandate) = (PaymentRecordKind::DirectDebit, Some(mandate.to_string()));
                    payment.creditor = Some(AccountText(id.payer));
                }
                payment
            });
            payments.extend(lines.filter(|payment| search.matches_tracked(payment)));
        }
        read += 1;
        Ok((read >= READ_MAX).then(|| format!("{}.{}.{}", id.payer, id.opened, u32::MAX)))
    };
    let mut prefixes = file_prefixes(search);
    let mut next = None;
    let mut last = after.map(|(id, _)| StateKey::Payout(Key::File(id)));
    if let Some((id, chunk)) = after {
        let own = stored_files::files_of(id.payer);
        let first = prefixes.iter().position(|prefix| own.as_bytes().starts_with(prefix.as_bytes()));
        prefixes = prefixes.split_off(first.unwrap_or(prefixes.len()));
        if let Some(file) = stored_files::file(&snapshot, id)? {
            next = add(id, &file, chunk)?;
        }
    }
    for prefix in prefixes {
        let start = last.take();
        for entry in snapshot.scan(StatePrefix::Of(prefix), start.as_ref())? {
            if next.is_some() {
                break;
            }
            let (key, value) = entry?;
            if let Some((id, file)) = stored_files::as_file(key, value) {
                next = add(id, &file, 0)?;
            }
        }
    }
    Ok(TrackedPaymentPage { payments, next, missing_through: None })
}
