//! The tariffs between two kinds of points, as a customer and as a bank see them.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::{Failure, unreadable};
use crate::objects::vouchers::asset_of;
use std::sync::Arc;
use syndic_api_schema::mirror::Written;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{
    ConversionList, ConversionsQuery, CreditLines, ListedTariff, PointConversion, PointTerms, PointTermsQuery,
};
use syndic_api_schema::text::{AssetText, InstitutionText};
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{Bilateral, Key, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tags of [`Key::Clearing`], [`Key::Tariff`] and [`Key::ProposedTariff`].
const CLEARINGS_TAG: u8 = 0;
const TARIFFS_TAG: u8 = 5;
const PROPOSALS_TAG: u8 = 6;
/// The most conversions of an answer.
const CONVERSIONS_MAX: usize = 1_000;

fn entries(snapshot: &StateSnapshot<'_>, prefix: KeyPrefix) -> Result<Vec<(Key, State)>, Failure> {
    let mut all = Vec::new();
    for entry in snapshot.scan(StatePrefix::Of(prefix), None)? {
        if let (StateKey::Settlement(key), StateValue::Settlement(state)) = entry? {
            all.push((key, *state));
        }
    }
    Ok(all)
}

/// Lists the conversions of the points that a customer holds.
pub async fn list_conversions(service: Arc<Service>, query: ConversionsQuery) -> Result<ConversionList, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let mut list = ConversionList::default();
        for holding in snapshot.scan(StatePrefix::HoldingsOf(query.account.0), None)? {
            let (StateKey::Holding(_, asset), _) = holding? else { continue };
            for entry in entries(&snapshot, KeyPrefix::Settlement.then(&TARIFFS_TAG).then(&asset))? {
                let (Key::Tariff(from, to), State::Tariff(_, tariff)) = entry else { continue };
                let [takes, gives] = [tariff.takes, tariff.gives].map(|amount| Whole(amount.get()));
                list.conversions.push(PointConversion::new(AssetText(from), AssetText(to), takes, gives));
            }
        }
        list.conversions.truncate(CONVERSIONS_MAX);
        Ok(list)
    };
    service.scan(read).await
}

fn tariffs_of(
    service: &Service,
    snapshot: &StateSnapshot<'_>,
    bank: InstitutionCode,
) -> Result<Vec<ListedTariff>, Failure> {
    let side =
        |asset: AssetCode| asset_of(service, asset).map(|state| (AssetText(asset), InstitutionText(state.issuer)));
    let mut all = Vec::new();
    for tag in [TARIFFS_TAG, PROPOSALS_TAG] {
        for entry in entries(snapshot, KeyPrefix::Settlement.then(&tag))? {
            let (from, to, currency, tariff, proposer) = match entry {
                (Key::Tariff(from, to), State::Tariff(currency, tariff)) => (from, to, currency, tariff, None),
                (Key::ProposedTariff(from, to), State::ProposedTariff(own)) => {
                    let proposer = Actor::Institution(own.by);
                    let keys = service.shared.store.with_state(|state| syndic_ledger::keys_digest(state, proposer));
                    if keys.map_err(unreadable)? != Some(own.keys) {
                        continue;
                    }
                    (from, to, own.currency, own.tariff, Some(InstitutionText(own.by)))
                }
                _ => continue,
            };
            let mut listed = ListedTariff::new(side(from)?, side(to)?, AssetText(currency), Written::of(&tariff));
            listed.proposed_by = proposer;
            if [listed.from_issuer.0, listed.to_issuer.0].contains(&bank) {
                all.push(listed);
            }
        }
    }
    Ok(all)
}

fn bilateral(
    snapshot: &StateSnapshot<'_>,
    currency: AssetCode,
    member: InstitutionCode,
    other: InstitutionCode,
) -> Result<Option<Bilateral>, Failure> {
    let Some(StateValue::Settlement(state)) = snapshot.get(&StateKey::Settlement(Key::Member(currency, member)))?
    else {
        return Ok(None);
    };
    let State::Member(member) = *state else { return Ok(None) };
    Ok(member.bilaterals.iter().copied().find(|own| own.counterparty == other))
}

/// Returns a bank's tariffs, the proposals that concern it, and its credit lines.
pub async fn get_terms(service: Arc<Service>, caller: Caller, query: PointTermsQuery) -> Result<PointTerms, Failure> {
    let bank = query.institution.0;
    caller.scope.check(Actor::Institution(bank))?;
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let mut terms = PointTerms::default();
        terms.tariffs = tariffs_of(service, &snapshot, bank)?;
        for entry in entries(&snapshot, KeyPrefix::Settlement.then(&CLEARINGS_TAG))? {
            let (Key::Clearing(currency), State::Clearing(clearing)) = entry else { continue };
            if clearing.account_of(bank).is_none() {
                continue;
            }
            terms.currencies.push(AssetText(currency));
            for other in clearing.members.iter().map(|account| account.institution).filter(|other| *other != bank) {
                let own = bilateral(&snapshot, currency, bank, other)?;
                let mut lines = CreditLines::default();
                lines.currency = currency.to_string();
                lines.counterparty = other.to_string();
                lines.granted = Whole(own.map_or(0, |own| own.credit_line.get()));
                lines.payable = Whole(own.map_or(0, |own| own.owed.get()));
                lines.receivable = Whole(bilateral(&snapshot, currency, other, bank)?.map_or(0, |own| own.owed.get()));
                terms.credit_lines.push(lines);
            }
        }
        Ok(terms)
    };
    service.scan(read).await
}
