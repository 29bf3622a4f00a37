//! The others' node keys as the chain here names them, noted beside it for when it is replaced with a snapshot, lost, or put back from
//! a backup: after some years nobody uses the keys of the genesis any more, and who knows no others finds nobody.
//!
//! - they count as long as the chain here has not come as far as it had when they were noted;
//! - until then nothing is noted: what there is, is newer.

use super::NamedKeys;
use std::path::{Path, PathBuf};
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Height;

/// It begins with chain and height; then comes a node a line.
fn file(data: &Path) -> PathBuf {
    data.join("known-nodes")
}

/// Notes the keys that the chain names at a height.
/// Notes the keys.
pub fn write(data: &Path, chain: ChainId, height: Height, keys: &NamedKeys) {
    if !later_than(data, chain, height).is_empty() {
        return;
    }
    let lines: Vec<String> = keys.iter().map(|(code, key)| format!("{code}={key}\n")).collect();
    let (path, text) = (file(data), format!("{chain} {height}\n{}", lines.concat()));
    // Whole or not at all.
    let new = path.with_extension("new");
    if let Err(error) = std::fs::write(&new, text).and_then(|()| std::fs::rename(&new, &path)) {
        tracing::warn!("{}: {error}", path.display());
    }
}

/// The noted keys, if the chain was above a height when it named them.
pub(super) fn later_than(data: &Path, chain: ChainId, height: Height) -> NamedKeys {
    parse(&std::fs::read_to_string(file(data)).unwrap_or_default(), chain, height)
}

pub fn parse(text: &str, chain: ChainId, height: Height) -> NamedKeys {
    let mut lines = text.lines();
    let noted: Option<u64> = lines.next().and_then(|first| first.strip_prefix(&format!("{chain} "))?.parse().ok());
    if noted.is_none_or(|noted| noted <= height.get()) {
        return NamedKeys::new();
    }
    let node = |line: &str| {
        let (code, key) = line.split_once('=')?;
        Some((code.parse().ok()?, key.parse().ok()?))
    };
    lines.filter_map(node).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;
    use syndic_types::signature::SecretKey;

    #[test]
    fn noted_keys_count_until_the_chain_has_come_as_far_and_only_then_are_others_noted() {
        let directory = tempfile::tempdir().unwrap();
        let [chain, other] = [1, 2].map(|seed| ChainId(Digest::from_bytes([seed; 32])));
        let keys = |seed: u8| NamedKeys::from([("CD".parse().unwrap(), SecretKey::from_seed(&[seed; 32]).public())]);
        let noted = |chain: ChainId, height: u64| later_than(directory.path(), chain, Height::new(height));
        let note = |height: u64, seed: u8| write(directory.path(), chain, Height::new(height), &keys(seed));
        assert_eq!(noted(chain, 0), NamedKeys::new());
        note(500, 5);
        assert_eq!([0, 499, 500].map(|height| noted(chain, height)), [keys(5), keys(5), NamedKeys::new()]);
        assert_eq!(noted(other, 0), NamedKeys::new());
        // A backup takes the place of the chain, and catches up.
        note(300, 3);
        assert_eq!(noted(chain, 300), keys(5));
        note(500, 6);
        assert_eq!(noted(chain, 300), keys(6));
    }
}
