//! Reading a voucher's terms and its asset.

use crate::Service as Api;
use crate::failure::Failure;
use syndic_api_schema::number::Whole;
use syndic_api_schema::voucher::{Voucher, VoucherTerms};
use syndic_storage::StatePrefix;
use syndic_types::asset::AssetCode;
use syndic_types::state::{AssetState, StateKey, StateValue};
use syndic_types::voucher::VoucherTermsState;

pub fn kind_of(api: &Api, asset: AssetCode) -> Result<VoucherTermsState, Failure> {
    match api.shared.store.state(&StateKey::VoucherTerms(asset))? {
        Some(StateValue::VoucherTerms(state)) => Ok(state),
        _ => Err(Failure::not_found(format!("{asset} is not a voucher"))),
    }
}

pub fn asset_of(api: &Api, code: AssetCode) -> Result<AssetState, Failure> {
    match api.shared.store.state(&StateKey::Asset(code))? {
        Some(StateValue::Asset(asset)) => Ok(asset),
        _ => Err(Failure::failed("the voucher's asset is missing from the state")),
    }
}

/// Every asset.
pub(crate) fn all_assets(api: &Api) -> Result<Vec<(AssetCode, AssetState)>, Failure> {
    let mut assets = Vec::new();
    for entry in api.shared.store.snapshot()?.scan(StatePrefix::Assets, None)? {
        if let (StateKey::Asset(code), StateValue::Asset(state)) = entry? {
            assets.push((code, state));
        }
    }
    Ok(assets)
}

/// The terms and the supply of every voucher, without its shops and totals.
pub(crate) fn all_vouchers(api: &Api) -> Result<Vec<Voucher>, Failure> {
    let mut vouchers = Vec::new();
    for entry in api.shared.store.snapshot()?.scan(StatePrefix::Vouchers, None)? {
        let (StateKey::VoucherTerms(code), StateValue::VoucherTerms(state)) = entry? else { continue };
        let asset = asset_of(api, code)?;
        vouchers.push(Voucher {
            asset: code.to_string(),
            name: asset.name.to_string(),
            issuer: asset.issuer.to_string(),
            decimals: asset.decimals,
            terms: VoucherTerms::from(&state.terms),
            supply: Whole(asset.supply.get()),
            redeemed: Whole(0),
            paid: Whole(0),
            shops: Vec::new(),
        });
    }
    Ok(vouchers)
}
