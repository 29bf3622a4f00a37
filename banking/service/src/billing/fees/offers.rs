//! What the state has about fees: a bank's offers, and a shop's mandates.

use super::terms::is_for_fees;
use crate::failure::Failure;
use std::collections::BTreeSet;
use syndic_api_schema::fees::{FeeTariff, OFFERS_MAX, Offer};
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::{Mandate, State, Status, Terms};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{AccountStatus, KeyPrefix, StateKey, StateValue};

/// The most mandates of a shop, and the most transactions about its fee mandates, that are read.
pub(super) const MANDATES_MAX: usize = 1_000;
/// The tag of `mandate::Key::Mandate`.
pub(crate) const MANDATES_TAG: u8 = 0;

/// An offer that a bank has made.
pub(crate) struct Published {
    pub offer: Offer,
    pub tariff: FeeTariff,
    pub time: Timestamp,
}

/// A bank's valid offers, oldest first, and the number of its next one.
///
/// The first offer in an asset fixes the offset, and the fee account until that is closed. A second open account would have
/// other order keys, and another offset other days, so that a payment could be billed twice.
pub(crate) fn offers_of(snapshot: &StateSnapshot<'_>, bank: InstitutionCode) -> Result<(Vec<Published>, u32), Failure> {
    let mut all: Vec<Published> = Vec::new();
    for number in 0..OFFERS_MAX {
        let [tariff, terms] = Offer::documents(number).map(|each| StateKey::Record(Actor::Institution(bank), each));
        let (text, terms) = match (snapshot.get(&tariff)?, snapshot.get(&terms)?) {
            (Some(StateValue::Record(text)), Some(StateValue::Record(terms))) => (text, terms),
            (None, None) => return Ok((all, number)),
            _ => continue,
        };
        let Some(offer) = Offer::read(text.topic.as_str(), terms.topic.as_str()) else { continue };
        let Some(StateValue::Asset(asset)) = snapshot.get(&StateKey::Asset(offer.asset))? else { continue };
        let first = all.iter().map(|each| &each.offer).find(|first| first.asset == offer.asset);
        if offer.account.institution == bank
            && first.is_none_or(|first| first.utc_offset == offer.utc_offset)
            && may_collect(snapshot, &fee_accounts(&all, offer.asset), offer.account)?
            && let Some(tariff) = FeeTariff::read(&offer.tariff, offer.asset, asset.decimals)
        {
            all.push(Published { offer, tariff, time: text.recorded.max(terms.recorded) });
        }
    }
    Ok((all, OFFERS_MAX))
}

/// The fee accounts in an asset, oldest first. All but the last are closed.
pub(crate) fn fee_accounts(offers: &[Published], asset: AssetCode) -> Vec<AccountId> {
    let mut seen = BTreeSet::new();
    let own = offers.iter().filter(|each| each.offer.asset == asset);
    own.map(|each| each.offer.account).filter(|account| seen.insert(*account)).collect()
}

fn may_collect(snapshot: &StateSnapshot<'_>, earlier: &[AccountId], account: AccountId) -> Result<bool, Failure> {
    let Some(last) = earlier.last().filter(|_| !earlier.contains(&account)) else { return Ok(true) };
    let found = snapshot.get(&StateKey::Account(*last))?;
    Ok(matches!(found, Some(StateValue::Account(state)) if state.status == AccountStatus::Closed))
}

/// The tariff of a mandate, if the bank had offered its terms when it was granted. A shop cannot write its own.
pub(crate) fn tariff_of(offers: &[Published], terms: &Terms, granted: Timestamp) -> Option<FeeTariff> {
    let plain = Terms { from: Timestamp::new(0), ..terms.clone() };
    let mut earlier = offers.iter().filter(|each| each.time <= granted && each.offer.tariff == terms.purpose.as_str());
    let offered = earlier.find(|each| each.offer.terms().as_ref() == Some(&plain));
    offered.filter(|_| terms.from <= granted).map(|each| each.tariff.clone())
}

/// A shop's fee mandates in all assets, with the ended ones that the state still has.
pub(crate) fn mandates_of(
    snapshot: &StateSnapshot<'_>,
    shop: AccountId,
    creditors: &[AccountId],
) -> Result<Vec<Mandate>, Failure> {
    let prefix = KeyPrefix::Mandate.then(&MANDATES_TAG).then(&shop);
    let mut found = Vec::new();
    for (read, entry) in snapshot.scan(StatePrefix::Of(prefix), None)?.enumerate() {
        if read >= MANDATES_MAX {
            return Err(too_many_mandates(shop));
        }
        if let StateValue::Mandate(state) = entry?.1
            && let State::Mandate(mandate) = *state
            && creditors.contains(&mandate.id.creditor)
            && is_for_fees(&mandate.id)
        {
            found.push(*mandate);
        }
    }
    Ok(found)
}

pub(super) fn too_many_mandates(shop: AccountId) -> Failure {
    Failure::malformed(format!("the fees of {shop} cannot be calculated: it has more than {MANDATES_MAX} mandates"))
}

/// When a mandate ends or ended.
pub(crate) const fn end_of(mandate: &Mandate) -> Timestamp {
    if let Status::Revoked(at) = mandate.status { at } else { mandate.terms.until }
}
