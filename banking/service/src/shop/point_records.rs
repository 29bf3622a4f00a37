//! The records in which a shop says what earns its points, and what they pay.

use crate::Service;
use crate::failure::Failure;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{EarningRule, PointsValue};
use syndic_api_schema::text::AssetText;
use syndic_rules::points::{self, POINTS_PERIOD};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetKind;
use syndic_types::instruction::{Actor, DocumentHash};
use syndic_types::numbers::Timestamp;
use syndic_types::payment_record::Payment;
use syndic_types::state::{StateKey, StateValue};

/// The most rules that a shop can set, and the most values.
const RECORDS_MAX: u32 = 1_000;

/// Terms with the times at which they were set, oldest first.
type Series<T> = Vec<(u64, Option<T>)>;

/// Reads a series. A record whose two `assets` are not points and a currency ends the terms before it.
fn series<T>(
    service: &Service,
    shop: AccountId,
    document: fn(u32) -> [u8; 32],
    read: fn(&str) -> Option<T>,
    assets: fn(&T) -> [&AssetText; 2],
) -> Result<Series<T>, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let is = |asset: &AssetText, kind: AssetKind| -> Result<bool, Failure> {
        Ok(matches!(snapshot.get(&StateKey::Asset(asset.0))?, Some(StateValue::Asset(state)) if state.kind == kind))
    };
    let mut all = Vec::new();
    for number in 0..RECORDS_MAX {
        let key = StateKey::Record(Actor::Account(shop), DocumentHash::Blake3(document(number)));
        let Some(StateValue::Record(record)) = snapshot.get(&key)? else { break };
        let mut terms = read(record.topic.as_str());
        if let Some([points, currency]) = terms.as_ref().map(assets)
            && !(is(points, AssetKind::Points)? && is(currency, AssetKind::Currency)?)
        {
            terms = None;
        }
        all.push((record.recorded.get(), terms));
    }
    Ok(all)
}

/// For how long a purchase can be awarded. Its order key must last as long, or it could be awarded again.
pub(super) fn award_time(service: &Service) -> u64 {
    POINTS_PERIOD.min(service.shared.epoch().terms.parameters.order_retention)
}

/// A shop's rules. A wait is cut so that as much time remains to make the award.
pub(super) fn rules_of(service: &Service, shop: AccountId) -> Result<Series<EarningRule>, Failure> {
    let mut rules = series(service, shop, points::rule_document, points::read_rule, |own| [&own.asset, &own.currency])?;
    let longest = award_time(service) / 2;
    for rule in rules.iter_mut().filter_map(|(_, rule)| rule.as_mut()) {
        rule.wait = rule.wait.map(|wait| Whole(wait.0.min(longest)));
    }
    Ok(rules)
}

pub(super) fn values_of(service: &Service, shop: AccountId) -> Result<Series<PointsValue>, Failure> {
    series(service, shop, points::value_document, points::read_value, |own| [&own.asset, &own.currency])
}

/// The value at which a payment of points paid a bill; none unless it is whole steps of the value that was in force.
pub(super) fn value_of<'a>(
    values: &'a Series<PointsValue>,
    payment: &Payment,
    time: Timestamp,
) -> Option<&'a PointsValue> {
    let (_, value) = values.iter().rfind(|(since, _)| *since <= time.get())?;
    value.as_ref().filter(|own| own.asset.0 == payment.asset && payment.amount.get().is_multiple_of(own.step_points.0))
}
