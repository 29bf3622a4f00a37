//! Fees: the tariffs that a bank offers, and a shop's bills.

use super::bank::has_operator_keys;
use super::openapi::Problems;
use crate::query::Api;
use crate::query::fees::offers::{Published, end_of, fee_accounts, mandates_of, offers_of, tariff_of};
use crate::query::ledger_view::LedgerView;
use crate::server::error::{Failure, unreadable};
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_api_schema::fees::{
    FEE_TARIFFS, FEES, FeeMandate, FeeOffer, FeeOffers, FeePage, FeeTariffsQuery, FeesQuery,
};
use syndic_api_schema::instruction::{InstructionFields, parse_actor};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText, IdText};
use syndic_types::account::AccountId;
use syndic_types::families::mandate::{Mandate, Status};
use syndic_types::instruction::Actor;
use syndic_types::state::StateKey;

/// Returns the tariffs that an account's bank offers, and what the account has accepted.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = FEE_TARIFFS,
    tag = "bank",
    params(FeeTariffsQuery),
    responses((status = 200, description = "The offers.", body = FeeOffers), Problems)
))]
pub(crate) async fn get_fee_tariffs(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<FeeTariffsQuery>,
) -> Result<Json<FeeOffers>, Failure> {
    let (bank, shop) = match parse_actor(&query.account) {
        Ok(Actor::Account(account)) => (account.institution, Some(account)),
        Ok(Actor::Institution(code)) => (code, None),
        Err(_) => return Err(Failure::malformed("account: expected an account or a bank's code").with_field("account")),
    };
    let read = move |api: &Api| {
        shop.map(|shop| api.account_state(shop)).transpose()?;
        let view = LedgerView::of(api)?;
        let (all, next_offer) = offers_of(&view.snapshot, bank)?;
        let mut newest = BTreeMap::new();
        for each in &all {
            newest.insert(each.offer.asset, each);
        }
        let offers = newest.values().map(|each| offered(api, &view, &all, each, shop)).collect::<Result<_, _>>()?;
        let is_banks = shop.map_or(Ok(false), |account| has_operator_keys(&api.shared, account))?;
        Ok(FeeOffers { offers, next_offer, has_operator_keys: is_banks })
    };
    api.scan(read).await.map(Json)
}

fn offered(
    api: &Api,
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
    let (now, mut mandates) = (view.snapshot.head().timestamp, mandates_of(&view.snapshot, shop, &accounts)?);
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
    if !json.is_accepted && has_operator_keys(&api.shared, offer.account)? {
        let instructions = offer.accept(shop, json.next_mandate, &json.mandates).unwrap_or_default();
        json.accept = instructions.iter().map(InstructionFields::from).collect();
    }
    Ok(json)
}

/// Lists a shop's fees and daily bills, oldest first.
///
/// The answer covers whole billing days. A node that lacks history on which they depend refuses. The first request after many
/// new blocks may answer `not-ready` while it indexes them; repeat it.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = FEES,
    tag = "bank",
    params(FeesQuery),
    responses((status = 200, description = "A page of fees.", body = FeePage), Problems)
))]
pub(crate) async fn list_fees(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<FeesQuery>,
) -> Result<Json<FeePage>, Failure> {
    api.await_current().await?;
    api.scan(move |api| api.fees(&query)).await.map(Json)
}
