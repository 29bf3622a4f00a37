//! Gifts: what whoever has a link may know before claiming, and who got what.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::gift::{ClaimedShare, Gift, GiftStatus};
use syndic_api_schema::number::Whole;
use syndic_api_schema::routes;
use syndic_node_core::process::clock;
use syndic_service::failure::{Failure, parsed};
use syndic_service::objects::cards::paper_of;
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::families::campaign;
use syndic_types::families::card::{Ending, Paper};
use syndic_types::gift::{Claimed, GiftDivision, GiftState, Receiver};
use syndic_types::numbers::Amount;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

/// Returns a gift.
///
/// Reading a gift does not claim it. A gift is identified by the public key of the secret that follows `#` in its link.
/// Browsers never send that secret to the server. A gift card reads as a gift of its balance.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::GIFT,
    tag = "gifts",
    params(("gift" = String, Path, description = "The gift's public key.")),
    responses((status = 200, description = "The gift.", body = Gift), Problems)
))]
pub(crate) async fn get_gift(State(api): State<Arc<Api>>, Path(gift): Path<String>) -> Result<Json<Gift>, Failure> {
    let key: PublicKey = parsed("gift", &gift)?;
    let read = move |api: &Api| match (api.shared.store.state(&StateKey::Gift(key))?, paper_of(api, key)?) {
        (_, Some(paper)) => describe_card(api, key, paper),
        (Some(StateValue::Gift(state)), None) => describe(api, key, &state),
        _ => Err(Failure::not_found(
            "gift not found: it does not exist, or it ended and its retention period has passed",
        )),
    };
    api.long_read(read).await.map(Json)
}

fn describe_card(api: &Api, key: PublicKey, paper: Paper) -> Result<Gift, Failure> {
    let Paper { from, asset, left: amount, created, until, note, ended, .. } = paper;
    let (left, claimed, returned) = match ended {
        None => (vec![amount], Vec::new(), Amount::ZERO),
        Some((at, Ending::Moved(by))) => (Vec::new(), vec![Claimed { by, amount, at }], Amount::ZERO),
        Some(_) => (Vec::new(), Vec::new(), amount),
    };
    let state = GiftState {
        version: Version,
        from,
        asset,
        amount,
        shares: 1,
        division: GiftDivision::Equal,
        created,
        until,
        note,
        left: List::try_from(left).unwrap_or_default(),
        claimed: List::try_from(claimed).unwrap_or_default(),
        returned,
    };
    let gift = describe(api, key, &state)?;
    Ok(Gift { status: if amount.is_zero() { GiftStatus::Over } else { gift.status }, is_paused: false, ..gift })
}

fn describe(api: &Api, key: PublicKey, state: &GiftState) -> Result<Gift, Failure> {
    let store = &api.shared.store;
    let Some(StateValue::Asset(asset)) = store.state(&StateKey::Asset(state.asset))? else {
        return Err(Failure::failed("the gift's asset is missing from the state"));
    };
    let sponsored = match store.state(&StateKey::Sponsorship(state.from.institution))? {
        Some(StateValue::Sponsorship(sponsorship)) => sponsorship.accounts,
        _ => 0,
    };
    let is_over = clock::now() >= state.until || state.returned.get() > 0;
    let claimed = |share: &Claimed| {
        let (amount, at) = (Whole(share.amount.get()), Whole(share.at.get()));
        Ok(ClaimedShare { by: share.by.to_string(), label: nickname(api, share.by)?, amount, at })
    };
    // A hundred at most.
    let count = |shares: usize| u32::try_from(shares).unwrap_or(u32::MAX);
    Ok(Gift {
        gift: key.to_string(),
        status: match (state.left.is_empty(), is_over) {
            (true, _) if state.returned.get() == 0 => GiftStatus::Claimed,
            (_, true) => GiftStatus::Over,
            (_, false) => GiftStatus::Open,
        },
        from: state.from.to_string(),
        from_label: api.label_of(state.from)?,
        asset: state.asset.to_string(),
        asset_name: asset.name.to_string(),
        decimals: asset.decimals,
        amount: Whole(state.amount.get()),
        shares: u32::from(state.shares),
        shares_left: count(state.left.len()),
        is_random: state.division == GiftDivision::Random,
        note: Some(state.note.to_string()).filter(|note| !note.is_empty()),
        until: Whole(state.until.get()),
        claimed: state.claimed.iter().map(claimed).collect::<Result<_, Failure>>()?,
        is_paused: store.state(&StateKey::Campaign(campaign::Key(state.from, state.asset)))?.is_some(),
        returned: Whole(state.returned.get()),
        accounts_sponsored: sponsored,
    })
}

/// The name that a wallet chose for itself. Anyone can claim a share into any account, so the name of an account that a bank
/// opened must not be shown.
fn nickname(api: &Api, account: AccountId) -> Result<Option<String>, Failure> {
    // A claim for a customer in a bank's own books is listed under an id that is no account.
    let Some(StateValue::Account(state)) = api.shared.store.state(&StateKey::Account(account))? else {
        return Ok(None);
    };
    let is_wallet = Receiver::New { institution: account.institution, keys: state.keys }.account() == account;
    Ok(Some(state.label.to_string()).filter(|label| is_wallet && !label.is_empty()))
}
