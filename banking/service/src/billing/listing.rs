//! Fees: the tariffs that a bank offers, and a shop's bills.

use crate::Service;
use crate::banks::profile::has_operator_keys;
use crate::billing::fees::offers::{Published, end_of, fee_accounts, mandates_of, offers_of, tariff_of};
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_api_schema::fees::{FeeMandate, FeeOffer, FeeOffers, FeePage, FeeTariffsQuery, FeesQuery};
use syndic_api_schema::instruction::{InstructionFields, parse_actor};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText, IdText};
use syndic_types::account::AccountId;
use syndic_types::families::mandate::{Mandate, Status};
use syndic_types::instruction::Actor;
use syndic_types::state::StateKey;

/// Returns the tariffs that an account's bank offers, and what the account has accepted.
pub async fn get_fee_tariffs(service: Arc<Service>, query: FeeTariffsQuery) -> Result<FeeOffers, Failure> {
    let (bank, shop) = match parse_actor(&query.account) {
        Ok(Actor::Account(account)) => (account.institution, Some(account)),
        Ok(Actor::Institution(code)) => (code, None),
        Err(_) => return Err(Failure::malformed("account: expected an account or a bank's code").with_field("account")),
    };
    let read = move |service: &Service| {
        shop.map(|shop| service.account_state(shop)).transpose()?;
        let view = LedgerView::of(service)?;
        let (all, next_offer) = offers_of(&view.snapshot, bank)?;
        let mut newest = BTreeMap::new();
        for each in &all {
            newest.insert(each.offer.asset, each);
        }
        let offers = newest.values().map(|each| offered(service, &view, &all, each, shop)).collect::<Result<_, _>>()?;
        let is_banks = shop.map_or(Ok(false), |account| has_operator_keys(&service.shared, account))?;
        Ok(FeeOffers { offers, next_offer, has_operator_keys: is_banks })
    };
    service.scan(read).await
}

fn offered(
    service: &Service,
    view: &LedgerView<'_>,
    all: &[Published],
    Published { offer, tariff, .. }: &Published,
    shop: Option<AccountId>,
) -> Result<FeeOffer, Failure> {
    let accounts = fee_accounts(all, offer.asset);
    let mut json = FeeOffer {
        asset: AssetText(offer.asset),
        fee_account: AccountText(offer.account),
        former_accounts: accounts.iter().copied().filter(|each| *each != offer.account).map(AccountText).collect(),
        tariff: tariff.clone(),
        monthly_limit: Whole(offer.monthly_limit.get()),
        utc_offset: offer.utc_offset,
        accepted: None,
        is_accepted: false,
        mandates: Vec::new(),
        next_mandate: 1,
        accept: Vec::new(),
    };
    let Some(shop) = shop.filter(|shop| *shop != offer.account) else { return Ok(json) };
    let now = view.snapshot.head().timestamp;
    let mut mandates = mandates_of(&view.snapshot, shop, &accounts)?;
    mandates.retain(|each| each.terms.asset == offer.asset);
    let number = |each: &Mandate| each.id.reference.as_str().rsplit_once('-')?.1.parse::<u32>().ok()?.checked_add(1);
    json.next_mandate = mandates.iter().filter_map(number).max().unwrap_or(1);
    mandates.retain(|each| now < end_of(each));
    json.mandates = mandates
        .iter()
        .map(|each| FeeMandate {
            creditor: AccountText(each.id.creditor),
            reference: IdText(each.id.reference.clone()),
        })
        .collect();
    if let [only] = mandates.as_slice() {
        json.accepted = tariff_of(all, &only.terms, only.granted);
        json.is_accepted = json.accepted.as_ref() == Some(tariff)
            && only.id.creditor == offer.account
            && only.each == offer.monthly_limit
            && only.meters.iter().map(|meter| meter.limit).eq([offer.limit()])
            && only.status == Status::Active
            && now < only.dormant_from()
            && !syndic_ledger::is_suspended(view, shop, StateKey::Mandate(only.id.key())).map_err(unreadable)?;
    }
    // A key that may only notarise for the bank can write an offer, but cannot direct the fees to itself.
    if !json.is_accepted && has_operator_keys(&service.shared, offer.account)? {
        let instructions = offer.accept(shop, json.next_mandate, &json.mandates).unwrap_or_default();
        json.accept = instructions.iter().map(InstructionFields::from).collect();
    }
    Ok(json)
}

/// Lists a shop's fees and daily bills, oldest first.
pub async fn list_fees(service: Arc<Service>, query: FeesQuery) -> Result<FeePage, Failure> {
    service.await_current().await?;
    service.scan(move |service| service.fees(&query)).await
}
