//! Pulls, recalls and their refusals, read from the history.

use super::bookings::Search;
use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::{Failure, parsed};
use crate::history::bookings::{BookingReader, Posted};
use std::sync::Arc;
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::families::notice::{Notice, NoticeKind, NoticePage, PullQuery, PullStatus};
use syndic_api_schema::gateway::OutboundId;
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_api_schema::uetr::Uetr;
use syndic_types::account::AccountId;
use syndic_types::families::direct;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Outcome;

/// Lists pulls, recalls and their refusals, oldest first.
pub async fn list_notices(service: Arc<Service>, caller: Caller, query: BookingsQuery) -> Result<NoticePage, Failure> {
    let search = Search::new(caller.scope, query)?;
    let BookingsQuery {
        end_to_end_id: None,
        order: None,
        run: None,
        counterparty: None,
        asset: None,
        amount: None,
        ..
    } = search.query
    else {
        return Err(Failure::malformed("notices can be filtered only by account, institution, transaction and time"));
    };
    service.scan(move |service| notices(service, &search)).await
}

fn notices_in(posted: &Posted<'_>) -> Result<Vec<Notice>, Failure> {
    if posted.instructions.is_none() && matches!(posted.receipt.outcome, Outcome::Applied { .. }) {
        let detail = format!("this node lacks the content of transaction {}", posted.receipt.transaction);
        return Err(Failure::new(ProblemKind::NotReady, detail).with_hint("use a node with the full history"));
    }
    Ok(Notice::all_of(posted.block, posted.receipt, posted.instructions.unwrap_or_default()))
}

fn notices(service: &Service, search: &Search) -> Result<NoticePage, Failure> {
    let from = Timestamp::new(search.query.from.unwrap_or_default().0);
    let mut page = NoticePage::default();
    let missing = service.shared.store.history_start()?.filter(|origin| origin.timestamp >= from);
    page.missing_through = missing.map(|origin| Whole(origin.height.get()));
    let mut reader = BookingReader::new(service);
    let limit = search.query.limit.unwrap_or(100).clamp(1, BOOKINGS_LIMIT_MAX);
    let (places, stopped) = search.places(service, &mut reader, search.heights(service, from)?)?;
    page.next = stopped.map(|height| format!("{height}:{}", if search.is_newest_first { 0 } else { u32::MAX }));
    for place in places.into_iter().filter(|place| search.is_new(*place)) {
        let found = reader.any_at(place, notices_in)?.transpose()?.unwrap_or_default();
        page.notices.extend(found.into_iter().filter(|own| search.shows(own.from.0) || search.shows(own.to.0)));
        if page.notices.len() >= limit as usize {
            page.next = Some(format!("{}:{}", place.0, place.1));
            break;
        }
    }
    Ok(page)
}

/// Returns why a pull was refused, if it was.
pub async fn get_pull(service: Arc<Service>, id: String, query: PullQuery) -> Result<PullStatus, Failure> {
    let id = parsed("pull", &id)?;
    let mut status = PullStatus::default();
    status.reason_code = service.scan(move |service| refusal_of(service, id, query.account.0)).await?;
    Ok(status)
}

fn refusal_of(service: &Service, id: PaymentId, shop: AccountId) -> Result<Option<String>, Failure> {
    let deposit = crate::banks::deposits::find(&service.shared.store.snapshot()?, direct::uetr_of(id))?;
    if let Some(message) = deposit.filter(|own| own.payer.0 == shop) {
        return Ok(message.refusal.or(message.code).map(|code| code.0.to_string()));
    }
    let own = || BookingsQuery {
        account: Some(AccountText(shop)),
        limit: Some(BOOKINGS_LIMIT_MAX),
        ..BookingsQuery::default()
    };
    let sent = BookingsQuery { transaction: Some(DigestText(id.transaction.0)), ..own() };
    let mut sent = notices(service, &Search::new(Scope::All, sent)?)?.notices.into_iter();
    let pull = sent.find(|own| (own.id.0, own.kind, own.from.0) == (id, NoticeKind::Pull, shop));
    let pull = pull.ok_or_else(|| Failure::not_found(format!("{shop} has sent no pull {id}")))?;
    let uetr = Some(Uetr::of_payment(service.shared.chain, OutboundId::from(id).0).to_string());
    // The customer's proxy account has a much shorter history than the shop.
    let later = BookingsQuery { account: Some(pull.to.clone()), from: Some(pull.time), ..own() };
    let mut later = notices(service, &Search::new(Scope::All, later)?)?.notices.into_iter();
    Ok(later.find(|own| own.from == pull.to && own.original == uetr).and_then(|own| own.reason_code))
}
