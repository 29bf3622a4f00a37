//! A page of the catalogue: the index finds the items, and the present state describes them.

use super::cards::Cards;
use super::index::{Good, Index, Item, SortKey};
use super::{auctions, offers};
use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use crate::objects::shops::public_name;
use crate::objects::vouchers::asset_of;
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::auction::AuctionStatus;
use syndic_api_schema::catalogue::{
    CATALOGUE_LIMIT_MAX, CatalogueAsset, CatalogueItem, CataloguePage, CatalogueQuery, CatalogueSection,
    SEARCH_BYTES_MAX, SEARCH_WORDS_MAX, VoucherStatus,
};
use syndic_api_schema::duplicates::spelling::fold_accents;
use syndic_api_schema::number::Whole;
use syndic_api_schema::offer::OfferStatus;
use syndic_api_schema::text::AssetText;
use syndic_node_core::process::clock;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

const LIMIT_DEFAULT: u32 = 20;
/// A page reads at most so many items for each that it may list. The others turn out to have ended.
const READS_PER_ITEM: usize = 5;

fn invalid(field: &str, reason: impl std::fmt::Display) -> Failure {
    Failure::malformed(format!("{field}: {reason}")).with_field(field)
}

fn words_of(search: &str) -> Result<Vec<String>, Failure> {
    if search.len() > SEARCH_BYTES_MAX || search.split_whitespace().count() > SEARCH_WORDS_MAX {
        return Err(invalid(
            "search",
            format_args!("expected at most {SEARCH_WORDS_MAX} words in {SEARCH_BYTES_MAX} bytes"),
        ));
    }
    Ok(search.split_whitespace().map(fold_accents).collect())
}

fn cursor_of((text, number, name): SortKey<'_>) -> String {
    format!("{number}~{name}~{text}")
}

fn key_of(cursor: &str) -> Option<SortKey<'_>> {
    let (number, rest) = cursor.split_once('~')?;
    let (name, text) = rest.split_once('~')?;
    Some((text, number.parse().ok()?, name))
}

/// Whether an item meets a query, as far as the index knows.
fn matches(index: &Index, item: &Item, query: &CatalogueQuery, words: &[String]) -> bool {
    let has = |test: &dyn Fn(&Good) -> bool| item.goods.iter().filter_map(|place| index.goods.get(*place)).any(test);
    query.sale.as_ref().is_none_or(|sale| item.sale == Some(sale.0))
        && query.includes.as_ref().is_none_or(|asset| has(&|good| good.code == asset.0))
        && query
            .shop
            .as_ref()
            .is_none_or(|shop| has(&|good| good.owner == Some(shop.0) || good.shops.contains(&(shop.0, true))))
        && query.redeemer.as_ref().is_none_or(|shop| has(&|good| good.shops.iter().any(|(own, _)| *own == shop.0)))
        && words.iter().all(|word| item.text.contains(word.as_str()) || has(&|good| good.text.contains(word.as_str())))
}

impl Cards<'_> {
    fn asset(&self, good: &Good, units: Amount) -> Result<CatalogueAsset, Failure> {
        let state = asset_of(self.service, good.code)?;
        let mut asset = CatalogueAsset::new(
            AssetText(good.code),
            state.name.to_string(),
            state.kind.into(),
            state.issuer.to_string(),
        );
        asset.decimals = state.decimals;
        asset.supply = Whole(state.supply.get());
        asset.shop = good.owner.map(|owner| self.shop(owner)).transpose()?;
        asset.voucher = (!good.shops.is_empty()).then(|| self.card(good.code, None, units)).transpose()?;
        Ok(asset)
    }

    /// Whether a budget no longer covers the least that somebody could buy of an asset.
    fn is_uncovered(&self, good: &Good, units: Amount) -> Result<bool, Failure> {
        let found = self.view.snapshot.get(&StateKey::VoucherTerms(good.code))?;
        Ok(matches!(found, Some(StateValue::VoucherTerms(kind)) if !kind.budget_covers(units)))
    }

    /// An item as it is now; none if it has ended.
    fn item(&self, index: &Index, item: &Item, with_ended: bool) -> Result<Option<CatalogueItem>, Failure> {
        let snapshot = &self.view.snapshot;
        let mut listed = CatalogueItem::default();
        // The units that it gives of each asset, and whether a buyer can take a part of them.
        let (mut given, mut is_divisible) = (Vec::new(), true);
        if let Some(id) = item.sale {
            match (snapshot.get(&StateKey::Offer(id))?, snapshot.get(&StateKey::Auction(id))?) {
                (Some(StateValue::Offer(state)), _) => {
                    let is_open = !offers::has_redeemed_leg(snapshot, &state)?;
                    listed.offer =
                        Some(offers::describe(&id, &state)).filter(|own| is_open && own.status == OfferStatus::Open);
                    let good = item.goods.first().and_then(|place| index.goods.get(*place));
                    let priced = good.and_then(|good| good.unit_price(&state.offer));
                    (listed.unit, listed.unit_price) =
                        priced.map(|(unit, price)| (Whole(unit.get()), Whole(price.get()))).unzip();
                    (given, is_divisible) = (state.left.to_vec(), state.offer.is_divisible);
                }
                (_, Some(StateValue::Auction(state))) => {
                    let auction = auctions::describe(&self.service.shared, &id, &state);
                    listed.auction = Some(auction)
                        .filter(|own| matches!(own.status, AuctionStatus::Open | AuctionStatus::Revealing));
                    listed.unit = Some(Whole(state.auction.lot.amount.get()));
                    listed.unit_price = state.least_bid(snapshot.head().timestamp).map(|least| Whole(least.get()));
                    (given, is_divisible) = (vec![state.auction.lot.amount], false);
                }
                _ => {}
            }
            if listed.offer.is_none() && listed.auction.is_none() {
                return Ok(None);
            }
            listed.seller_name = item.seller.map(|seller| public_name(self.service, seller)).transpose()?.flatten();
        }
        for (place, good) in item.goods.iter().filter_map(|place| index.goods.get(*place)).enumerate() {
            let units = given.get(place).copied().unwrap_or(Amount::new(1));
            let asset = self.asset(good, units)?;
            // A fund can buy back what nobody else could use.
            let is_bought_back = item.sale.is_some() && place >= given.len() && item.seller == good.owner;
            let is_useless = asset.voucher.as_ref().is_some_and(|card| card.status == VoucherStatus::Never)
                || self.is_uncovered(good, if is_divisible { Amount::new(1) } else { units })?;
            if is_useless && !with_ended && !is_bought_back {
                return Ok(None);
            }
            listed.assets.push(asset);
        }
        Ok(Some(listed))
    }
}

/// Lists a page of a section.
pub async fn list_catalogue(
    service: Arc<Service>,
    caller: Caller,
    query: CatalogueQuery,
) -> Result<CataloguePage, Failure> {
    let words = words_of(query.search.as_deref().unwrap_or_default())?;
    let limit = query.limit.unwrap_or(LIMIT_DEFAULT);
    if !(1..=CATALOGUE_LIMIT_MAX).contains(&limit) {
        return Err(invalid("limit", format_args!("expected 1 to {CATALOGUE_LIMIT_MAX}")));
    }
    let read = move |service: &Service| {
        let after = query
            .after
            .as_deref()
            .map(|cursor| key_of(cursor).ok_or_else(|| invalid("after", "expected the `next` of a page")));
        let after = after.transpose()?;
        let index = service.catalogue.index(service, query.includes.as_ref().map(|asset| asset.0))?;
        let view = LedgerView::of(service)?;
        let cards = Cards { service, view: &view, caller: &caller };
        let (order, with_ended, now) = (query.sort.unwrap_or_default(), query.ended.unwrap_or(false), clock::now());
        let is_shown = |item: &&Item| {
            item.buyer.is_none() || item.buyer.iter().chain(&item.seller).any(|own| caller.scope.has(*own))
        };
        let seller = query.seller.as_ref().map(|seller| seller.0);
        let (section, wants_auctions) = match query.section.unwrap_or_default() {
            CatalogueSection::Auctions => (CatalogueSection::Offers, Some(true)),
            section => (section, (query.with_auctions != Some(true)).then_some(false)),
        };
        let found = index.items(section, order, seller, after).filter(is_shown);
        let found = found.filter(|item| wants_auctions.is_none_or(|wanted| wanted == item.is_auction));
        let mut found =
            found.filter(|item| (with_ended || now < item.ends) && matches(&index, item, &query, &words)).peekable();
        let mut page = CataloguePage::default();
        for _ in 0..limit as usize * READS_PER_ITEM {
            let Some(item) = found.next() else { break };
            page.items.extend(cards.item(&index, item, with_ended)?);
            page.next = found.peek().map(|_| cursor_of(index.key(item, order)));
            if page.items.len() == limit as usize {
                break;
            }
        }
        Ok(page)
    };
    service.scan(read).await
}
