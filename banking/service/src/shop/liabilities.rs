//! What a shop owes its customers: gift cards, vouchers and points.

use super::ledger_lines::Content;
use super::papers_of;
use super::point_records::values_of;
use super::tills::sale_in_note;
use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::BookingReader;
use crate::history::terms::{conversion_term, converted_points};
use crate::objects::vouchers::asset_of;
use crate::search_index::LaterKind;
use std::collections::BTreeMap;
use std::ops::Range;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::shop_report::{CardTotals, PointTotals, REPORT_READS_MAX, ShopLine, VoucherTotals};
use syndic_api_schema::text::AssetText;
use syndic_rules::sale_numbers::tag_in;
use syndic_rules::{points, sales};
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::numbers::{Amount, Height};
use syndic_types::state::{AssetState, StateKey, StateValue};
use syndic_types::voucher::Worth;

/// The units of an asset that are not in its shop's own holding.
fn outstanding(
    snapshot: &StateSnapshot<'_>,
    shop: AccountId,
    asset: AssetCode,
    state: &AssetState,
) -> Result<Amount, Failure> {
    Ok(state.supply.saturating_sub(match snapshot.get(&StateKey::Holding(shop, asset))? {
        Some(StateValue::Holding(holding)) => holding.available.saturating_add(holding.held.get()).get(),
        _ => 0,
    }))
}

/// A shop's gift card campaigns. It owes every unit but those in its own holding, where only printed cards and
/// the links that tills have sold are customers'.
pub(super) fn cards_of(service: &Service, shop: AccountId, lines: &[ShopLine]) -> Result<Vec<CardTotals>, Failure> {
    let assets = service.catalogue.assets_of(service, shop)?;
    let snapshot = service.shared.store.snapshot()?;
    let now = snapshot.head().timestamp;
    let mut printed: BTreeMap<AssetCode, u64> = BTreeMap::new();
    for (_, paper) in papers_of(&snapshot, shop)?.into_iter().filter(|(_, paper)| paper.ended.is_none()) {
        let sum = printed.entry(paper.asset).or_default();
        *sum = sum.saturating_add(paper.left.get());
    }
    let mut after = None;
    loop {
        // Gifts come first among an account's reservations.
        let (keys, next) = service.shared.reservations.of_account(&service.shared.store, shop, after, 500)?;
        for key in keys {
            if let Some(StateValue::Gift(gift)) = snapshot.get(&key)?
                && !gift.left.is_empty()
                && tag_in(sale_in_note(gift.note.as_str())).is_some()
            {
                let sum = printed.entry(gift.asset).or_default();
                *sum = sum.saturating_add(gift.amount.get());
            }
        }
        after = next.filter(|key| matches!(key, StateKey::Gift(_)));
        if after.is_none() {
            break;
        }
    }
    let mut all = Vec::new();
    for asset in assets {
        let (Some(StateValue::VoucherTerms(kind)), Some(StateValue::Asset(state))) =
            (snapshot.get(&StateKey::VoucherTerms(asset))?, snapshot.get(&StateKey::Asset(asset))?)
        else {
            continue;
        };
        if kind.terms.worth != Worth::Balance {
            continue;
        }
        let printed = printed.get(&asset).copied().unwrap_or(0);
        let owed = outstanding(&snapshot, shop, asset, &state)?.saturating_add(printed);
        let mut totals = CardTotals::default();
        totals.asset = asset.to_string();
        totals.name = state.name.to_string();
        totals.currency = kind.terms.currency.to_string();
        totals.sold = sales::cards_sold(lines.iter().filter(|line| line.voucher == Some(AssetText(asset)))).to_string();
        totals.owed = if now < kind.terms.until { owed.get() } else { 0 }.to_string();
        all.push(totals);
    }
    Ok(all)
}

/// A shop's unexpired vouchers that are no gift cards.
pub(super) fn vouchers_of(service: &Service, shop: AccountId) -> Result<Vec<VoucherTotals>, Failure> {
    let assets = service.catalogue.assets_of(service, shop)?;
    let snapshot = service.shared.store.snapshot()?;
    let mut all = Vec::new();
    for asset in assets {
        let Some(StateValue::VoucherTerms(kind)) = snapshot.get(&StateKey::VoucherTerms(asset))? else { continue };
        let (Worth::Face(most) | Worth::Share { most, .. }) = kind.terms.worth else { continue };
        if kind.terms.until <= snapshot.head().timestamp {
            continue;
        }
        let state = asset_of(service, asset)?;
        let count = outstanding(&snapshot, shop, asset, &state)?.get();
        let mut totals = VoucherTotals::default();
        totals.asset = asset.to_string();
        totals.name = state.name.to_string();
        totals.currency = kind.terms.currency.to_string();
        totals.outstanding = count.to_string();
        totals.cost = (u128::from(count) * u128::from(most.get())).to_string();
        all.push(totals);
    }
    Ok(all)
}

/// A shop's points, with their conversions in some blocks.
pub(super) fn points_of(
    service: &Service,
    shop: AccountId,
    heights: Range<Height>,
) -> Result<Vec<PointTotals>, Failure> {
    let value = values_of(service, shop)?.pop().and_then(|(_, value)| value);
    let mut all = Vec::new();
    for asset in service.catalogue.assets_of(service, shop)? {
        let state = asset_of(service, asset)?;
        if state.kind != AssetKind::Points {
            continue;
        }
        let count = outstanding(&service.shared.store.snapshot()?, shop, asset, &state)?.get();
        let mut totals = PointTotals::default();
        totals.asset = asset.to_string();
        totals.name = state.name.to_string();
        totals.decimals = state.decimals;
        totals.outstanding = count.to_string();
        if let Some(value) = value.as_ref().filter(|value| value.asset.0 == asset) {
            totals.currency = Some(value.currency.0.to_string());
            totals.cost = Some(points::worth(value, count).to_string());
        }
        if let Some(sums) = conversions(service, asset, heights.clone())? {
            [totals.converted_in, totals.converted_out] = sums.map(|sum| Some(sum.to_string()));
        }
        all.push(totals);
    }
    Ok(all)
}

/// The points that conversions minted, and those that they burnt. None if the search index is being built, or if there are too many:
/// the rest of the report does not depend on them.
fn conversions(service: &Service, asset: AssetCode, heights: Range<Height>) -> Result<Option<[u128; 2]>, Failure> {
    let index = match service.indexed_with(Some(LaterKind::Conversions), &heights) {
        Err(failure) if failure.0.code == ProblemKind::NotReady => return Ok(None),
        index => index?,
    };
    let places = index.find(conversion_term(asset), heights, false, REPORT_READS_MAX)?;
    if places.len() >= REPORT_READS_MAX {
        return Ok(None);
    }
    let (mut minted, mut burnt, mut reader) = (0, 0, BookingReader::new(service));
    for place in places {
        let Some(content) = reader.any_at(place, Content::of)?.flatten() else { continue };
        let converts = |id| content.instruction(id).and_then(converted_points).is_some();
        let legs = content.payments.iter().filter(|each| converts(each.id.instruction)).flat_map(|each| &each.legs);
        for leg in legs.filter(|leg| leg.asset == asset) {
            minted += u128::from(leg.amount.get()) * u128::from(leg.from.is_none());
            burnt += u128::from(leg.amount.get()) * u128::from(leg.to.is_none());
        }
    }
    Ok(Some([minted, burnt]))
}
