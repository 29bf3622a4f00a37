//! The outcomes of payment requests and checkouts.
//!
//! A status follows from one snapshot and the time of its block, never from the node's clock or from history. Block times only
//! increase, so every status but `open` is final.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use crate::history::content::BatchReader;
use crate::history::outcome::postings_of;
use crate::state::top_k::TopK;
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::families::checkout::{Checkout, CheckoutList, CheckoutStatus, CheckoutsQuery};
use syndic_api_schema::offer::parse_id;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::families::checkout;
use syndic_types::families::declared::Referenced;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Place;
use syndic_types::request::RequestState;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{INSTRUCTIONS_MAX, TransactionId};

/// The most requests of an answer.
pub const LISTED_MAX: usize = 1_000;

/// The terms and the outcome of a request. `id` may be a transaction's id, for its first request.
pub async fn get_checkout(
    service: Arc<Service>,
    caller: Caller,
    id: &str,
    public_url: Option<String>,
) -> Result<Checkout, Failure> {
    let candidates: Vec<PaymentId> = match id.parse::<TransactionId>() {
        Ok(transaction) => {
            (0..u8::MAX).take(INSTRUCTIONS_MAX).map(|instruction| PaymentId { transaction, instruction }).collect()
        }
        Err(_) => vec![parse_id(id).map_err(Failure::malformed)?],
    };
    service.await_current().await?;
    let read = move |service: &Service| -> Result<Checkout, Failure> {
        let snapshot = service.shared.store.snapshot()?;
        let reader = CheckoutReader { service, snapshot: &snapshot, public_url: public_url.as_deref() };
        for id in candidates {
            let Some(StateValue::Request(state)) = snapshot.get(&StateKey::Request(id))? else { continue };
            let mut checkout = reader.describe(id, &state)?;
            if !caller.scope.has(state.request.to) && !caller.scope.has_named(checkout.payer.as_deref()) {
                checkout.payer = None;
                checkout.payment = None;
                return Ok(checkout);
            }
            return reader.read(id, &state);
        }
        Err(no_request())
    };
    service.long_read(read).await
}

/// A page of a payee's requests that can be paid once: the open ones first, and then the newest.
pub async fn list_checkouts(
    service: Arc<Service>,
    query: CheckoutsQuery,
    public_url: Option<String>,
) -> Result<CheckoutList, Failure> {
    let payee = query.account.0;
    let lifetime_min = query.lifetime_min.map_or(0, |least| least.0);
    let limit = query.limit.map_or(LISTED_MAX, |limit| (limit as usize).clamp(1, LISTED_MAX));
    let malformed = || Failure::malformed("after: expected the `next` of an earlier page").with_field("after");
    let after = query.after.as_deref().map(|cursor| position_of(cursor).ok_or_else(malformed)).transpose()?;
    let read = move |service: &Service| -> Result<CheckoutList, Failure> {
        let snapshot = service.shared.store.snapshot()?;
        // One more than the page shows whether another page follows.
        let mut found = TopK::new(limit + 1, |(position, _): &(Position, RequestState)| *position);
        for entry in snapshot.scan(StatePrefix::Requests, None)? {
            if let (StateKey::Request(id), StateValue::Request(state)) = entry?
                && state.request.to == payee
                && state.request.times == Some(1)
                && state.request.until.since(state.created) >= lifetime_min
            {
                let has_ended = CheckoutStatus::at(snapshot.head().timestamp, &state, None) != CheckoutStatus::Open;
                let position: Position = (has_ended, Reverse(state.created), id);
                if after.is_none_or(|after| position > after) {
                    found.add((position, *state));
                }
            }
        }
        let mut page = found.into_vec();
        let has_more = page.len() > limit;
        page.truncate(limit);
        let reader = CheckoutReader { service, snapshot: &snapshot, public_url: public_url.as_deref() };
        let mut list = CheckoutList::from(Vec::<Checkout>::new());
        for ((_, _, id), state) in &page {
            list.checkouts.push(reader.describe(*id, state)?);
        }
        list.next = page.last().filter(|_| has_more).map(|(position, _)| cursor_of(*position));
        Ok(list)
    };
    service.scan(read).await
}

/// The sort key of a list: whether a request has ended, its creation time and its id. It only increases, so paging skips none.
type Position = (bool, Reverse<Timestamp>, PaymentId);

fn cursor_of((has_ended, Reverse(created), id): Position) -> String {
    format!("{has_ended}.{}.{id}", created.get())
}

fn position_of(cursor: &str) -> Option<Position> {
    let (has_ended, rest) = cursor.split_once('.')?;
    let (created, id) = rest.split_once('.')?;
    Some((has_ended.parse().ok()?, Reverse(Timestamp::new(created.parse().ok()?)), id.parse().ok()?))
}

/// Describes the requests of one snapshot.
pub(crate) struct CheckoutReader<'a> {
    pub(crate) service: &'a Service,
    pub(crate) snapshot: &'a StateSnapshot<'a>,
    pub(crate) public_url: Option<&'a str>,
}

impl CheckoutReader<'_> {
    /// A request as its payee sees it.
    pub(crate) fn read(&self, id: PaymentId, state: &RequestState) -> Result<Checkout, Failure> {
        let mut checkout = self.describe(id, state)?;
        if let (CheckoutStatus::Done, None, Some((by, at))) = (checkout.status, &checkout.payment, state.last) {
            checkout.payment = last_payment(self.service, id, by, at)?.map(|payment| payment.to_string());
        }
        Ok(checkout)
    }

    /// The same without reading the history.
    fn describe(&self, id: PaymentId, state: &RequestState) -> Result<Checkout, Failure> {
        let offered = checkout_of(self.snapshot, id)?;
        let decimals = self.service.decimals_of(state.request.asset).unwrap_or_default();
        let mut checkout = Checkout::at(self.snapshot.head().timestamp, id, state, offered.as_ref(), decimals);
        checkout.to_label = label_of(self.snapshot, state.request.to)?;
        checkout.link = self.public_url.map(|url| format!("{url}/checkout#pay={id}"));
        Ok(checkout)
    }
}

pub fn no_request() -> Failure {
    Failure::not_found("payment request not found: it does not exist, or it ended and its retention period has passed")
}

pub fn checkout_of(snapshot: &StateSnapshot<'_>, id: PaymentId) -> Result<Option<checkout::State>, Failure> {
    let Some(StateValue::Checkout(state)) = snapshot.get(&StateKey::Checkout(checkout::Key(id)))? else {
        return Ok(None);
    };
    Ok(Some(*state))
}

pub fn label_of(snapshot: &StateSnapshot<'_>, account: AccountId) -> Result<Option<String>, Failure> {
    let Some(StateValue::Account(state)) = snapshot.get(&StateKey::Account(account))? else { return Ok(None) };
    Ok(Some(state.label.to_string()).filter(|label| !label.is_empty()))
}

/// The last payment of a request that stores only its payer and time; none if this node lacks the transaction.
fn last_payment(service: &Service, id: PaymentId, by: AccountId, at: Timestamp) -> Result<Option<PaymentId>, Failure> {
    let heights = service.heights_kept()?;
    let height = service.first_height_from(at, &heights)?;
    if !heights.contains(&height) {
        return Ok(None);
    }
    let mut block = None;
    let mut batches = BatchReader::new(service);
    let pays =
        |each: &Instruction| each.purpose().is_some_and(|purpose| purpose.referenced == Some(Referenced::Request(id)));
    for receipt in service.executed_after(&mut block, height)?.receipts.iter().rev() {
        // By postings, because a direct credit can name a request and fail.
        for posting in postings_of(receipt).iter().rev().filter(|posting| posting.place == Place::Account(by)) {
            let transaction = receipt.transaction;
            let instruction = posting.instruction;
            if batches.instructions(&transaction).and_then(|all| all.get(usize::from(instruction))).is_some_and(pays) {
                return Ok(Some(PaymentId { transaction, instruction }));
            }
        }
    }
    Ok(None)
}
