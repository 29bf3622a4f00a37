//! The cursor of a scan that passes over entries which the caller may not see.
//!
//! It is the position of the last listed entry. If the scan went further, `~` and the position where it stopped follow,
//! encrypted with a key of this process. Any other node resumes after the last listed entry, so nodes share no secret.
//! A node keeps the others' positions in the cursor, so that a scan also ends when nodes take turns.

use crate::failure::Failure;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use std::sync::LazyLock;
use syndic_node_core::process::entropy;

/// The most nodes whose positions a cursor holds.
const NODES_MAX: usize = 8;
/// Positions are padded to this length, so that the length of a cursor does not tell the kind of entry.
const POSITION_BYTES: usize = 192;

static KEY: LazyLock<Option<LessSafeKey>> =
    LazyLock::new(|| UnboundKey::new(&CHACHA20_POLY1305, &entropy::bytes::<32>().ok()?).ok().map(LessSafeKey::new));

/// The `after` of a request.
pub(crate) struct ScanCursor {
    /// Empty if nothing was listed yet.
    listed: String,
    /// Where this process stopped.
    own: Option<String>,
    /// Where other nodes stopped, encrypted.
    foreign: Vec<String>,
}

impl ScanCursor {
    pub(crate) fn read(after: Option<&str>) -> Self {
        let mut parts = after.unwrap_or_default().split('~');
        let mut cursor = Self { listed: parts.next().unwrap_or_default().to_owned(), own: None, foreign: Vec::new() };
        for part in parts.take(NODES_MAX) {
            match decrypt(part) {
                Some(position) => cursor.own = Some(position),
                None => cursor.foreign.push(part.to_owned()),
            }
        }
        cursor
    }

    /// The position after which this node resumes.
    pub(crate) fn position(&self) -> Option<&str> {
        Some(self.own.as_deref().unwrap_or(&self.listed)).filter(|position| !position.is_empty())
    }

    /// The `next` of a page, given the positions of its last listed entry and of the entry at which the scan stopped.
    pub(crate) fn next(self, listed: Option<String>, stopped: Option<String>) -> Result<Option<String>, Failure> {
        let hidden = match stopped {
            Some(position) if listed.as_ref() != Some(&position) => position,
            visible => return Ok(visible),
        };
        let own = encrypt(&hidden).ok_or_else(|| Failure::failed("the node cannot encrypt a cursor"))?;
        // The other nodes would list this page's entries again.
        let kept = if listed.is_some() { 0 } else { NODES_MAX - 1 };
        let mut parts = vec![listed.unwrap_or(self.listed), own];
        parts.extend(self.foreign.into_iter().take(kept));
        Ok(Some(parts.join("~")))
    }
}

fn encrypt(position: &str) -> Option<String> {
    let nonce = entropy::bytes::<NONCE_LEN>().ok()?;
    let mut bytes = format!("{position:POSITION_BYTES$}").into_bytes();
    KEY.as_ref()?.seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut bytes).ok()?;
    Some(hex::encode([nonce.as_slice(), bytes.as_slice()].concat()))
}

fn decrypt(text: &str) -> Option<String> {
    let mut bytes = hex::decode(text).ok()?;
    let (nonce, sealed) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
    let plain = KEY.as_ref()?.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed).ok()?;
    Some(std::str::from_utf8(plain).ok()?.trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::pagination::{PageLimit, key_cursor, scan_prefixes};
    use syndic_node_core::testing::{TestNode, account};
    use syndic_types::state::{KeyPrefix, StateKey};

    #[tokio::test]
    async fn a_scan_lists_each_own_entry_once_and_its_cursors_name_no_other() {
        let node = TestNode::new().await;
        let snapshot = node.shared.store.snapshot().unwrap();
        let limit = PageLimit { listed: 10, read: 1 };
        let [other, own] = [1, 2].map(|number| StateKey::Account(account(number)));
        let page = |after: Option<&str>| {
            scan_prefixes(&snapshot, &[KeyPrefix::Account], after, limit, |key, _| (key == own).then_some(key)).unwrap()
        };
        let (mut listed, mut next) = page(None);
        assert!(listed.is_empty());
        while let Some(cursor) = next {
            assert!(!cursor.contains(&key_cursor(&other)), "{cursor}");
            let (more, following) = page(Some(&cursor));
            listed.extend(more);
            next = following;
        }
        assert_eq!(listed, [own]);
    }

    #[test]
    fn the_position_of_another_node_is_kept_until_an_entry_is_listed() {
        let foreign = || ScanCursor::read(Some("first~elsewhere"));
        assert_eq!(foreign().position(), Some("first"));
        let next = |listed: Option<&str>| {
            foreign().next(listed.map(str::to_owned), Some("secret".to_owned())).unwrap().unwrap()
        };
        let empty = next(None);
        let full = next(Some("second"));
        assert!(empty.starts_with("first~") && empty.ends_with("~elsewhere") && !empty.contains("secret"));
        assert!(full.starts_with("second~") && !full.contains("elsewhere"));
        assert_eq!(ScanCursor::read(Some(&empty)).position(), Some("secret"));
    }
}
