//! The title of a gift that anyone may read. It names a voucher and its shop, and never an amount, a note or a person.

use crate::Service;
use crate::failure::Failure;
use crate::objects::shops::public_name;
use syndic_types::asset::AssetKind;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

/// The title, in Chinese or English; none if the gift does not exist.
pub fn title_of(service: &Service, gift: PublicKey, is_chinese: bool) -> Result<Option<String>, Failure> {
    let store = &service.shared.store;
    let Some(StateValue::Gift(gift)) = store.state(&StateKey::Gift(gift))? else { return Ok(None) };
    let Some(StateValue::Asset(asset)) = store.state(&StateKey::Asset(gift.asset))? else { return Ok(None) };
    if asset.kind == AssetKind::Currency {
        return Ok(Some(if is_chinese { "送你一个红包" } else { "A red packet for you" }.to_owned()));
    }
    let shop = match store.state(&StateKey::VoucherTerms(gift.asset))? {
        Some(StateValue::VoucherTerms(voucher)) => public_name(service, voucher.terms.fund)?,
        _ => None,
    };
    let what = shop.map_or_else(|| asset.name.to_string(), |shop| format!("{} · {shop}", asset.name));
    Ok(Some(if is_chinese { format!("送你一份礼物：{what}") } else { format!("A gift for you: {what}") }))
}
