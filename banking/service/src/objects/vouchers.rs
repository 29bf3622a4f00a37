//! Reading a voucher's terms and its asset.

use crate::Service as Api;
use crate::failure::Failure;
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
