//! Gift cards, and the gifts that can become cards.

use super::vouchers::{asset_of, kind_of};
use crate::Service;
use crate::failure::{Failure, parsed};
use crate::state::cursor::ScanCursor;
use crate::state::pagination::{key_cursor, read_key_cursor};
use std::sync::Arc;
use syndic_api_schema::families::card::{Card, CardPage, CardStatus, CardsQuery};
use syndic_api_schema::page::PAGE_LIMIT_MAX;
use syndic_node_core::process::clock;
use syndic_storage::StatePrefix;
use syndic_types::families::card::{Ending, Key, LISTED_TAG, Paper};
use syndic_types::signature::PublicKey;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The most cards, and the most reservations, that a page reads.
const READ_MAX: usize = PAGE_LIMIT_MAX as usize / 2;

/// Returns a gift card.
pub async fn get_card(service: Arc<Service>, card: String) -> Result<Card, Failure> {
    let key: PublicKey = parsed("card", &card)?;
    let unknown = "gift card not found: it does not exist, or its retention period has passed";
    service.long_read(move |service: &Service| find(service, key)?.ok_or_else(|| Failure::not_found(unknown))).await
}

/// Lists the gift cards that a shop issued.
pub async fn list_cards(service: Arc<Service>, query: CardsQuery) -> Result<CardPage, Failure> {
    service.scan(move |service: &Service| page(service, &query)).await
}

fn page(service: &Service, query: &CardsQuery) -> Result<CardPage, Failure> {
    let store = &service.shared.store;
    let shop = query.account.0;
    let cursor = ScanCursor::read(query.after.as_deref());
    let mut after = cursor.position().map(read_key_cursor).transpose()?;
    let is_recent = |card: &Card| query.from.is_none_or(|from| from.0 <= card.created.0);
    let is_wanted = |card: &Card| {
        card.from.0 == shop
            && is_recent(card)
            && query.asset.as_ref().is_none_or(|asset| *asset == card.asset)
            && (query.sale.is_none() || query.sale == card.sale)
    };
    let mut cards = Vec::new();
    let mut last = None;
    if !matches!(after, Some(StateKey::Gift(_))) {
        if after.is_some_and(|key| !matches!(key, StateKey::Card(Key::Listed(owner, ..)) if owner == shop)) {
            return Err(Failure::malformed("after: expected the `next` of a page").with_field("after"));
        }
        let snapshot = store.snapshot()?;
        let start = after.take();
        let prefix = StatePrefix::Of(KeyPrefix::Card.then(&LISTED_TAG).then(&shop));
        for (read, entry) in (1..).zip(snapshot.scan(prefix, start.as_ref())?) {
            let (listed, _) = entry?;
            let StateKey::Card(Key::Listed(_, _, key)) = listed else { continue };
            let found = find(service, key)?;
            if found.as_ref().is_some_and(|card| !is_recent(card)) {
                break;
            }
            cards.extend(found.filter(is_wanted));
            last = Some(key_cursor(&listed));
            if READ_MAX <= read {
                return Ok(CardPage::new(cards, last));
            }
        }
    }
    // Gifts come first among an account's reservations.
    let (keys, next) = service.shared.reservations.of_account(store, shop, after, READ_MAX)?;
    for key in keys {
        if let StateKey::Gift(gift) = key {
            cards.extend(find(service, gift)?.filter(is_wanted));
            last = Some(key_cursor(&key));
        }
    }
    let next = next.filter(|key| matches!(key, StateKey::Gift(_)));
    Ok(CardPage::new(cards, cursor.next(last, next.as_ref().map(key_cursor))?))
}

pub fn paper_of(service: &Service, key: PublicKey) -> Result<Option<Paper>, Failure> {
    let Some(StateValue::Card(state)) = service.shared.store.state(&StateKey::Card(Key::Card(key)))? else {
        return Ok(None);
    };
    Ok(state.paper().cloned())
}

fn find(service: &Service, key: PublicKey) -> Result<Option<Card>, Failure> {
    let store = &service.shared.store;
    let now = clock::now();
    // The gift is read first: one that is converted in between must not look cancelled.
    let gift = store.state(&StateKey::Gift(key))?;
    if let Some(paper) = paper_of(service, key)? {
        let currency = kind_of(service, paper.asset)?.terms.currency;
        return Ok(Some(Card::of(key, &paper, &asset_of(service, paper.asset)?, currency, now)));
    }
    let Some(StateValue::Gift(gift)) = gift else { return Ok(None) };
    let Some(StateValue::VoucherTerms(voucher)) = store.state(&StateKey::VoucherTerms(gift.asset))? else {
        return Ok(None);
    };
    let Some(mut paper) = Paper::of_gift(key, &gift, &voucher.terms) else { return Ok(None) };
    paper.until = paper.until.min(gift.until);
    paper.ended = gift.claimed.first().map(|claim| (claim.at, Ending::Moved(claim.by)));
    let mut card = Card::of(key, &paper, &asset_of(service, paper.asset)?, voucher.terms.currency, now);
    card.is_link = true;
    if card.status == CardStatus::Active && !gift.returned.is_zero() {
        card.status = CardStatus::Cancelled;
    }
    Ok(Some(card))
}
