//! Vouchers: their kinds, and what became of one that was shown.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use serde::Serialize;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::AfterQuery;
use syndic_api_schema::routes;
use syndic_api_schema::voucher::{Shop, ShownStatus, ShownVoucher, Voucher, VoucherList, VoucherTerms};
use syndic_node_core::process::clock;
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::failure::{Failure, parsed};
use syndic_service::objects::shops::public_name;
use syndic_service::objects::vouchers::asset_of;
use syndic_service::objects::vouchers::kind_of;
use syndic_service::state::pagination;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Shown, ShownCode, VoucherTermsState};

/// A [`Voucher`] with the field that only its JSON has.
#[derive(Serialize)]
pub(crate) struct VoucherAnswer {
    #[serde(flatten)]
    voucher: Voucher,
    #[serde(skip_serializing_if = "Option::is_none")]
    are_totals_hidden: Option<bool>,
}

/// A [`VoucherList`] of those.
#[derive(Serialize)]
pub(crate) struct VoucherAnswers {
    vouchers: Vec<VoucherAnswer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
}

/// Lists the voucher assets.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::VOUCHERS,
    tag = "vouchers",
    params(AfterQuery),
    responses((status = 200, description = "Up to 1000 voucher assets.", body = VoucherList), Problems)
))]
pub(crate) async fn list_vouchers(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<AfterQuery>,
) -> Result<Json<VoucherAnswers>, Failure> {
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let (found, next) = pagination::by_asset(&snapshot, StatePrefix::Vouchers, StateKey::VoucherTerms, &query)?;
        let mut vouchers = Vec::new();
        for entry in found {
            if let (asset, StateValue::VoucherTerms(state)) = entry {
                vouchers.push(describe(api, &caller, asset, &state)?);
            }
        }
        Ok(VoucherAnswers { vouchers, next })
    };
    api.scan(read).await.map(Json)
}

/// Returns a voucher asset with its terms and redemption totals.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::VOUCHER,
    tag = "vouchers",
    params(("asset" = String, Path, description = "The asset whose units are the vouchers.")),
    responses((status = 200, description = "The voucher.", body = Voucher), Problems)
))]
pub(crate) async fn get_voucher(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(asset): Path<String>,
) -> Result<Json<VoucherAnswer>, Failure> {
    let asset: AssetCode = parsed("asset", &asset)?;
    api.long_read(move |api| describe(api, &caller, asset, &kind_of(api, asset)?)).await.map(Json)
}

/// Looks up a voucher by its redemption code.
///
/// Reading does not redeem the voucher. Redemption requires the code's secret key and the merchant's keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::SHOWN,
    tag = "vouchers",
    params(("code" = String, Path, description = "The public key of the redemption code.")),
    responses((status = 200, description = "The voucher.", body = ShownVoucher), Problems)
))]
pub(crate) async fn get_shown(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(code): Path<String>,
) -> Result<Json<ShownVoucher>, Failure> {
    let code: ShownCode = parsed("code", &code)?;
    api.long_read(move |api| shown(api, &caller.scope, code)).await.map(Json)
}

/// Anybody can be listed, and can choose any label. Outside the scope only a name that a bank has approved is shown.
fn shops(api: &Api, scope: &Scope, state: &VoucherTermsState) -> Result<Vec<Shop>, Failure> {
    let shop = |account: &AccountId| {
        let label = if scope.has(*account) { api.label_of(*account)? } else { public_name(api, *account)? };
        Ok(Shop { account: account.to_string(), label })
    };
    state.terms.redeemers.iter().map(shop).collect()
}

fn describe(api: &Api, caller: &Caller, code: AssetCode, state: &VoucherTermsState) -> Result<VoucherAnswer, Failure> {
    let asset = asset_of(api, code)?;
    let is_hidden = caller.role.is_none() && !caller.scope.has(state.terms.fund);
    let (redeemed, paid) = if is_hidden { (0, 0) } else { (state.redeemed, state.paid.get()) };
    let voucher = Voucher {
        asset: code.to_string(),
        name: asset.name.to_string(),
        issuer: asset.issuer.to_string(),
        decimals: asset.decimals,
        terms: VoucherTerms::from(&state.terms),
        supply: Whole(asset.supply.get()),
        redeemed: Whole(redeemed),
        paid: Whole(paid),
        shops: shops(api, &caller.scope, state)?,
    };
    Ok(VoucherAnswer { voucher, are_totals_hidden: is_hidden.then_some(true) })
}

fn shown(api: &Api, scope: &Scope, code: ShownCode) -> Result<ShownVoucher, Failure> {
    let Some(StateValue::Shown(state)) = api.shared.store.state(&StateKey::Shown(code))? else {
        return Err(Failure::not_found(
            "redemption code not found: it does not exist, or its retention period has passed",
        ));
    };
    let (status, redemption) = match state.shown {
        Shown::Open if clock::now() < state.until => (ShownStatus::Open, None),
        Shown::Open | Shown::Withdrawn => (ShownStatus::Withdrawn, None),
        Shown::Redeemed(redemption) => (ShownStatus::Redeemed, Some(redemption)),
        Shown::Reversed(redemption) => (ShownStatus::Reversed, Some(redemption)),
    };
    let (asset, kind) = (asset_of(api, state.asset)?, kind_of(api, state.asset)?);
    Ok(ShownVoucher {
        name: asset.name.to_string(),
        decimals: asset.decimals,
        shops: shops(api, scope, &kind)?,
        spend: redemption.as_ref().map(|redemption| Whole(redemption.spend.get())),
        code: code.to_string(),
        status,
        asset: state.asset.to_string(),
        amount: Whole(state.amount.get()),
        from: state.from.to_string(),
        until: Whole(state.until.get()),
        terms: VoucherTerms::from(&kind.terms),
        redeemed_by: redemption.as_ref().map(|redemption| redemption.by.to_string()),
        redeemed_at: redemption.as_ref().map(|redemption| Whole(redemption.at.get())),
        paid: redemption.as_ref().map(|redemption| Whole(redemption.paid.get())),
        sale: redemption.map(|redemption| redemption.sale.to_string()).filter(|sale| !sale.is_empty()),
    })
}
