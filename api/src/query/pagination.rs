//! Pages of what there is one of for each asset. A member can create assets by the million, and give anybody some of each: no
//! answer has more than a page, or reads more.

use crate::server::error::{Failure, parsed};
use std::collections::BTreeMap;
use syndic_api_schema::page::{AfterQuery, PAGE_LIMIT_MAX};
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::asset::AssetCode;
use syndic_types::state::{StateKey, StateValue};

/// The entries of a page by their assets, and where to read on.
pub(crate) type Page = (BTreeMap<AssetCode, StateValue>, Option<String>);

/// The page that a query asks for, of the entries of a kind; `key` is that of an asset's.
pub(crate) fn by_asset(
    snapshot: &StateSnapshot<'_>,
    prefix: StatePrefix,
    key: impl Fn(AssetCode) -> StateKey,
    query: &AfterQuery,
) -> Result<Page, Failure> {
    let after = query.after.as_deref().map(|code| parsed("after", code)).transpose()?.map(key);
    let (mut found, mut last) = (BTreeMap::new(), None);
    for entry in snapshot.scan(prefix, after.as_ref())? {
        if found.len() >= PAGE_LIMIT_MAX as usize {
            return Ok((found, last.as_ref().map(ToString::to_string)));
        }
        if let (StateKey::Asset(code) | StateKey::Holding(_, code) | StateKey::VoucherTerms(code), value) = entry? {
            found.insert(code, value);
            last = Some(code);
        }
    }
    Ok((found, None))
}
