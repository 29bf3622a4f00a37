//! Pages of state entries. A member can create entries by the million, so no answer lists or reads more than a bounded number.

use super::cursor::ScanCursor;
use crate::failure::{Failure, parsed};
use std::collections::BTreeMap;
use syndic_api_schema::page::PAGE_LIMIT_DEFAULT;
use syndic_api_schema::page::{AfterQuery, PAGE_LIMIT_MAX};
use syndic_node_core::process::entropy;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::state::{KeyPrefix, STATE_ENTRY_BYTES_MAX, StateKey, StateValue};

/// Where a page ends.
#[derive(Debug, Clone, Copy)]
pub struct PageLimit {
    /// The most entries that it lists.
    pub listed: usize,
    /// The most entries that it reads. A filter may match none of them, so an empty page can have a successor.
    pub read: usize,
}

impl PageLimit {
    /// For a list whose filter, if any, matches most entries.
    pub(crate) const DENSE: Self = Self { listed: PAGE_LIMIT_MAX as usize, read: PAGE_LIMIT_MAX as usize };
    /// For a list of small entries whose filter may match few.
    pub(crate) const SPARSE: Self = Self { read: 50_000, ..Self::DENSE };
}

/// Lists the entries under `prefix` that follow the key `after`. Returns them, and the cursor of the next page unless the scan
/// reached the end.
///
/// `visit` returns an entry's cursor, with its JSON if the query selects it; or nothing for an entry of another kind.
/// If the caller may not see every entry under `prefix`, the cursor must pass through [`ScanCursor`].
pub(crate) fn scan_page<T, C>(
    snapshot: &StateSnapshot<'_>,
    prefix: KeyPrefix,
    after: Option<StateKey>,
    limit: PageLimit,
    visit: impl Fn(StateKey, StateValue) -> Option<(C, Option<T>)>,
) -> Result<(Vec<T>, Option<C>), Failure> {
    // With a fixed number, a caller could find a hidden key by bisection: it chooses the start, and sees whether a page follows.
    let [a, b, c, d] = entropy::bytes::<4>().map_err(|error| Failure::failed(error.to_string()))?;
    let jitter = |bytes| usize::from(u16::from_le_bytes(bytes)) % (limit.read / 4 + 1);
    let unlisted_max = limit.read - jitter([a, b]) - jitter([c, d]);
    let mut listed = Vec::new();
    for (read, entry) in (1..).zip(snapshot.scan(StatePrefix::Of(prefix), after.as_ref())?) {
        let (key, value) = entry?;
        let Some((cursor, json)) = visit(key, value) else { continue };
        listed.extend(json);
        if listed.len() >= limit.listed || read >= limit.read || read >= unlisted_max + listed.len() {
            return Ok((listed, Some(cursor)));
        }
    }
    Ok((listed, None))
}

/// Like [`scan_page`], for the entries under several prefixes in turn, none of which may begin with another. The cursor is
/// a [`ScanCursor`], which names only selected entries, and `limit.read` applies to each prefix.
pub fn scan_prefixes<T>(
    snapshot: &StateSnapshot<'_>,
    prefixes: &[KeyPrefix],
    after: Option<&str>,
    limit: PageLimit,
    select: impl Fn(StateKey, StateValue) -> Option<T>,
) -> Result<(Vec<T>, Option<String>), Failure> {
    let cursor = ScanCursor::read(after);
    let mut after = cursor.position().map(read_key_cursor).transpose()?;
    let first = match after.as_ref().map(codec::encode) {
        Some(key) => prefixes.iter().position(|prefix| key.starts_with(prefix.as_bytes())).ok_or_else(bad_cursor)?,
        None => 0,
    };
    let (mut listed, mut last) = (Vec::new(), None);
    for prefix in prefixes.iter().skip(first) {
        let rest = PageLimit { listed: limit.listed - listed.len(), ..limit };
        let (found, next) = scan_page(snapshot, *prefix, after.take(), rest, |key, value| {
            Some((key, select(key, value).map(|json| (key, json))))
        })?;
        last = found.last().map(|(key, _)| key_cursor(key)).or(last);
        listed.extend(found.into_iter().map(|(_, json)| json));
        if let Some(next) = next {
            return Ok((listed, cursor.next(last, Some(key_cursor(&next)))?));
        }
    }
    Ok((listed, None))
}

/// A state key as a cursor: its encoding in hexadecimal digits.
pub fn key_cursor(key: &StateKey) -> String {
    hex::encode(codec::encode(key))
}

pub(crate) fn read_key_cursor(text: &str) -> Result<StateKey, Failure> {
    hex::decode(text).ok().and_then(|bytes| codec::decode(&bytes, STATE_ENTRY_BYTES_MAX).ok()).ok_or_else(bad_cursor)
}

fn bad_cursor() -> Failure {
    Failure::malformed("after: expected the `next` of a page").with_field("after")
}

/// Reads a cursor that consists of `N` parts with dots between them.
pub(crate) fn dotted_cursor<const N: usize>(
    after: Option<&str>,
    key: impl Fn([&str; N]) -> Option<StateKey>,
) -> Result<Option<StateKey>, Failure> {
    let read = |text: &str| key(text.split('.').collect::<Vec<_>>().try_into().ok()?);
    after.map(|text| read(text).ok_or_else(bad_cursor)).transpose()
}

/// The entries of a page by their assets, and where to read on.
pub type Page = (BTreeMap<AssetCode, StateValue>, Option<String>);

/// The page that a query asks for, of the entries of a kind; `key` is that of an asset's.
pub fn by_asset(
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

/// How many entries a page has, for what its query asks.
pub fn page_limit(asked: Option<u32>) -> usize {
    let limit = asked.unwrap_or(PAGE_LIMIT_DEFAULT).clamp(1, PAGE_LIMIT_MAX);
    usize::try_from(limit).unwrap_or(usize::MAX)
}
