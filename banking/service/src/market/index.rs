//! The catalogue's index: what each item can be found and sorted by. It has only public names.
//!
//! It is rebuilt after new blocks. A large one is rebuilt for at most a twentieth of the time, so a new item of a large market
//! is listed a little later, unless a request names its asset. A page always reads its items from the present state.

use super::consent::consent;
use crate::Service;
use crate::failure::Failure;
use crate::objects::shop_grants::SHOPS_TAG;
use crate::objects::shops::public_name;
use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::catalogue::{CatalogueOrder, CatalogueSection};
use syndic_api_schema::duplicates::spelling::fold_accents;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::families::rights;
use syndic_types::families::staff::shop_prefix;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Height, Timestamp};
use syndic_types::offer::{Leg, Offer};
use syndic_types::state::{AssetState, KeyPrefix, StateKey, StateValue};
use syndic_types::voucher::Worth;
use tokio::time::Instant;

/// An index with fewer assets, offers and auctions than this is never out of date.
const LARGE: usize = 5_000;
/// The share of the time that may go into building larger ones, as a divisor.
const REST_FACTOR: u32 = 20;
const ORDERS: [CatalogueOrder; 4] =
    [CatalogueOrder::Newest, CatalogueOrder::Ending, CatalogueOrder::Price, CatalogueOrder::Name];

/// An asset.
pub(super) struct Good {
    pub(super) code: AssetCode,
    name: String,
    decimals: u8,
    is_points: bool,
    is_stored_balance: bool,
    /// All that a search finds it by, folded.
    pub(super) text: String,
    /// The shop that owes the voucher, or issues the points.
    pub(super) owner: Option<AccountId>,
    /// The shops of a voucher's terms, each with whether it has agreed.
    pub(super) shops: Vec<(AccountId, bool)>,
}

/// An item of a section.
pub(super) struct Item {
    /// The asset's code, or the id of the offer or auction.
    pub(super) name: Box<str>,
    pub(super) sale: Option<PaymentId>,
    /// The places of its assets among the goods: first those that it gives.
    pub(super) goods: Vec<usize>,
    pub(super) seller: Option<AccountId>,
    /// The only account that can take an offer.
    pub(super) buyer: Option<AccountId>,
    /// The note and the seller's name, folded.
    pub(super) text: Box<str>,
    created: Timestamp,
    pub(super) ends: Timestamp,
    /// The price of one unit.
    price: Option<Leg>,
    pub(super) is_auction: bool,
}

impl Good {
    /// The unit of an offer that gives this first, and its price.
    pub(super) fn unit_price(&self, offer: &Offer) -> Option<(Amount, Amount)> {
        syndic_rules::market::unit_price(offer, self.decimals, self.is_stored_balance)
    }
}

/// An item's place in an order.
pub(super) type SortKey<'a> = (&'a str, u64, &'a str);

#[derive(Default)]
pub(super) struct Section {
    pub(super) items: Vec<Item>,
    /// The places of the items in each of the `ORDERS`.
    orders: [Vec<u32>; 4],
    /// The same by seller first, so that a shop's desk reads only its own.
    orders_by_seller: [Vec<u32>; 4],
}

#[derive(Default)]
pub(super) struct Index {
    pub(super) goods: Vec<Good>,
    /// The auctions are among the offers.
    sections: BTreeMap<CatalogueSection, Section>,
}

impl Index {
    pub(super) fn key<'a>(&'a self, item: &'a Item, order: CatalogueOrder) -> SortKey<'a> {
        let (text, number) = match order {
            CatalogueOrder::Ending => ("", item.ends.get()),
            CatalogueOrder::Price => item.price.as_ref().map_or(("", 0), |own| (own.asset.as_str(), own.amount.get())),
            CatalogueOrder::Name => {
                (item.goods.first().and_then(|first| self.goods.get(*first)).map_or("", |good| good.name.as_str()), 0)
            }
            _ => ("", u64::MAX - item.created.get()),
        };
        (text, number, &item.name)
    }

    /// A section's items, or one seller's, in an order and from behind a key.
    pub(super) fn items(
        &self,
        section: CatalogueSection,
        order: CatalogueOrder,
        seller: Option<AccountId>,
        after: Option<SortKey<'_>>,
    ) -> impl Iterator<Item = &Item> + use<'_> {
        let section = self.sections.get(&section);
        let orders = section.map(|own| if seller.is_some() { &own.orders_by_seller } else { &own.orders });
        let places = orders.and_then(|orders| ORDERS.iter().zip(orders).find(|(each, _)| **each == order));
        let mut places = places.map_or(&[][..], |(_, places)| places.as_slice());
        let item = move |place: &u32| section?.items.get(*place as usize);
        if seller.is_some() {
            let start = places.partition_point(|place| item(place).is_some_and(|own| own.seller < seller));
            let end = places.partition_point(|place| item(place).is_some_and(|own| own.seller <= seller));
            places = places.get(start..end).unwrap_or_default();
        }
        let start = places.partition_point(|place| item(place).is_some_and(|own| Some(self.key(own, order)) <= after));
        places.iter().skip(start).filter_map(item)
    }

    fn is_large(&self) -> bool {
        self.goods.len() + self.sections.get(&CatalogueSection::Offers).map_or(0, |own| own.items.len()) >= LARGE
    }

    fn sort(&mut self) {
        let mut sections = std::mem::take(&mut self.sections);
        for section in sections.values_mut() {
            section.orders = ORDERS.map(|order| {
                let mut keys: Vec<_> =
                    section.items.iter().map(|item| self.key(item, order)).zip(0..u32::MAX).collect();
                keys.sort_unstable();
                keys.into_iter().map(|(_, place)| place).collect()
            });
            section.orders_by_seller = section.orders.clone().map(|mut places| {
                places.sort_by_cached_key(|place| section.items.get(*place as usize).and_then(|item| item.seller));
                places
            });
        }
        self.sections = sections;
    }
}

struct Builder<'a> {
    service: &'a Service,
    snapshot: &'a StateSnapshot<'a>,
    index: Index,
    places: HashMap<AssetCode, usize>,
    names: HashMap<AccountId, String>,
    /// The shop to which each institution has granted a prefix of asset codes.
    prefixes: HashMap<(InstitutionCode, String), AccountId>,
}

impl Builder<'_> {
    fn name_of(&mut self, account: AccountId) -> Result<&str, Failure> {
        Ok(match self.names.entry(account) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(unknown) => unknown.insert(public_name(self.service, account)?.unwrap_or_default()),
        })
    }

    fn read_prefixes(&mut self) -> Result<(), Failure> {
        for entry in self.snapshot.scan(StatePrefix::Of(KeyPrefix::Rights.then(&SHOPS_TAG)), None)? {
            if let (StateKey::Rights(rights::Key::Shop(account)), StateValue::Rights(state)) = entry?
                && let rights::State::Shop(shop) = *state
            {
                self.prefixes.insert((account.institution, shop.asset_prefix.as_str().to_owned()), account);
            }
        }
        Ok(())
    }

    /// The shop whose prefix some points have. Before grants to accounts, the prefix was made of the account's number.
    fn issuing_shop(&mut self, code: AssetCode, issuer: InstitutionCode) -> Result<Option<AccountId>, Failure> {
        let starts = (1..=code.as_str().len()).rev().filter_map(|end| code.as_str().get(..end));
        if let Some(shop) = starts.filter_map(|start| self.prefixes.get(&(issuer, start.to_owned()))).next() {
            return Ok(Some(*shop));
        }
        let number = code.as_str().get(2..9).and_then(|digits| digits.parse::<u64>().ok());
        let account = number.map(|number| AccountId { institution: issuer, number: number.into() });
        match account.filter(|own| shop_prefix(*own).is_some_and(|prefix| code.as_str().starts_with(&prefix))) {
            Some(account) if !self.name_of(account)?.is_empty() => Ok(Some(account)),
            _ => Ok(None),
        }
    }

    fn add_asset(&mut self, code: AssetCode, state: &AssetState) -> Result<(), Failure> {
        let place = self.index.goods.len();
        let mut good = Good {
            code,
            name: fold_accents(state.name.as_str()),
            decimals: state.decimals,
            is_points: state.kind == AssetKind::Points,
            is_stored_balance: false,
            text: String::new(),
            owner: None,
            shops: Vec::new(),
        };
        let mut item = Item {
            name: code.as_str().into(),
            sale: None,
            goods: vec![place],
            seller: None,
            buyer: None,
            text: "".into(),
            created: Timestamp::ZERO,
            ends: Timestamp::MAX,
            price: None,
            is_auction: false,
        };
        let (section, words) = match (state.kind, self.snapshot.get(&StateKey::VoucherTerms(code))?) {
            (_, Some(StateValue::VoucherTerms(kind))) => {
                let terms = &kind.terms;
                for &shop in &terms.redeemers {
                    good.shops.push((shop, shop == terms.fund || consent(self.snapshot, shop, code)?.until.is_some()));
                }
                good.owner = Some(terms.fund);
                good.is_stored_balance = terms.worth == Worth::Balance;
                (item.created, item.ends) = (terms.from, terms.until);
                let (value, words) = match terms.worth {
                    Worth::Face(face) => (Some(face), "vouchers coupons 代金券 优惠券"),
                    Worth::Share { most, .. } => (Some(most), "discount vouchers coupons 折扣券 优惠券"),
                    Worth::Balance => (None, "gift cards 礼品卡 储值卡"),
                };
                item.price = value.map(|amount| Leg { asset: terms.currency, amount });
                (Some(CatalogueSection::Vouchers), words)
            }
            (AssetKind::Points, _) => {
                good.owner = self.issuing_shop(code, state.issuer)?;
                (Some(CatalogueSection::Points), "points 积分")
            }
            (AssetKind::Currency, _) => (Some(CatalogueSection::Currencies), ""),
            (AssetKind::Voucher, _) => (None, ""),
        };
        let mut text = format!("{} {code} {words}", state.name);
        let agreed = good.shops.iter().filter(|(_, has_agreed)| *has_agreed).map(|(shop, _)| *shop);
        for shop in good.owner.into_iter().chain(agreed) {
            text = format!("{text} {}", self.name_of(shop)?);
        }
        good.text = fold_accents(&text);
        item.seller = good.owner;
        self.places.insert(code, place);
        self.index.goods.push(good);
        if let Some(section) = section {
            self.index.sections.entry(section).or_default().items.push(item);
        }
        Ok(())
    }

    fn sale<'l>(
        &mut self,
        (id, seller, note): (PaymentId, AccountId, &str),
        legs: impl Iterator<Item = &'l Leg>,
        (created, ends): (Timestamp, Timestamp),
        price: Option<Leg>,
    ) -> Result<Item, Failure> {
        let text = fold_accents(&format!("{note} {}", self.name_of(seller)?)).into();
        let goods = legs.filter_map(|leg| self.places.get(&leg.asset).copied()).collect();
        Ok(Item {
            name: id.to_string().into(),
            sale: Some(id),
            goods,
            seller: Some(seller),
            buyer: None,
            text,
            created,
            ends,
            price,
            is_auction: false,
        })
    }

    fn add_sales(&mut self) -> Result<(), Failure> {
        let (snapshot, now) = (self.snapshot, self.snapshot.head().timestamp);
        for entry in snapshot.scan(StatePrefix::Offers, None)?.chain(snapshot.scan(StatePrefix::Auctions, None)?) {
            let item = match entry? {
                (StateKey::Offer(id), StateValue::Offer(state))
                    if !state.left.is_empty() && now < state.offer.until =>
                {
                    let offer = &state.offer;
                    let names = (id, offer.from, offer.note.as_str());
                    let legs = offer.give.iter().chain(&offer.want);
                    let item = self.sale(names, legs, (state.created, offer.until), None)?;
                    let unit = item.goods.first().and_then(|place| self.index.goods.get(*place)?.unit_price(offer));
                    let price = offer.want.first().zip(unit).map(|(want, (_, amount))| Leg { amount, ..*want });
                    Item { buyer: offer.to, price, ..item }
                }
                (StateKey::Auction(id), StateValue::Auction(state)) if !state.is_settled && now < state.end() => {
                    let auction = &state.auction;
                    let names = (id, auction.from, auction.note.as_str());
                    let price = state.least_bid(now).map(|amount| Leg { asset: auction.least.asset, amount });
                    let legs = [&auction.lot, &auction.least].into_iter();
                    Item { is_auction: true, ..self.sale(names, legs, (state.created, state.end()), price)? }
                }
                _ => continue,
            };
            self.index.sections.entry(CatalogueSection::Offers).or_default().items.push(item);
        }
        Ok(())
    }
}

fn build(service: &Service, snapshot: &StateSnapshot<'_>) -> Result<Index, Failure> {
    let (index, places, names, prefixes) = Default::default();
    let mut builder = Builder { service, snapshot, index, places, names, prefixes };
    builder.read_prefixes()?;
    for entry in snapshot.scan(StatePrefix::Assets, None)? {
        if let (StateKey::Asset(code), StateValue::Asset(state)) = entry? {
            builder.add_asset(code, &state)?;
        }
    }
    builder.add_sales()?;
    builder.index.sort();
    Ok(builder.index)
}

struct Built {
    index: Arc<Index>,
    height: Height,
    at: Instant,
    took: Duration,
}

/// The newest index.
#[derive(Default)]
pub(crate) struct Cache(Mutex<Option<Built>>);

impl Cache {
    /// The vouchers that a shop owes, and its points.
    pub(crate) fn assets_of(&self, service: &Service, shop: AccountId) -> Result<Vec<AssetCode>, Failure> {
        Ok(self
            .index(service, None)?
            .goods
            .iter()
            .filter(|good| good.owner == Some(shop))
            .map(|good| good.code)
            .collect())
    }

    /// The shops that issue the points among some assets.
    pub(crate) fn shops_of_points(
        &self,
        service: &Service,
        assets: &BTreeSet<AssetCode>,
    ) -> Result<Vec<AccountId>, Failure> {
        let index = self.index(service, None)?;
        Ok(index
            .goods
            .iter()
            .filter(|good| good.is_points && assets.contains(&good.code))
            .filter_map(|good| good.owner)
            .collect())
    }

    /// An index that has the asset `named`, if that exists.
    pub(super) fn index(&self, service: &Service, named: Option<AssetCode>) -> Result<Arc<Index>, Failure> {
        // Concurrent requests wait for this rebuild instead of starting their own.
        let mut built = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let snapshot = service.shared.store.snapshot()?;
        let height = snapshot.head().height;
        let state = named.map(|code| snapshot.get(&StateKey::Asset(code))).transpose()?.flatten();
        let has_named = |index: &Index| state.is_none() || index.goods.iter().any(|good| Some(good.code) == named);
        let rests = |own: &Built| {
            own.index.is_large() && own.at.elapsed() < own.took.saturating_mul(REST_FACTOR) && has_named(&own.index)
        };
        if let Some(known) = built.as_ref().filter(|own| own.height == height || rests(own)) {
            return Ok(Arc::clone(&known.index));
        }
        let start = Instant::now();
        let index = Arc::new(build(service, &snapshot)?);
        *built = Some(Built { index: Arc::clone(&index), height, at: Instant::now(), took: start.elapsed() });
        Ok(index)
    }
}
