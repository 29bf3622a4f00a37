//! The readers of files that a node wrote beside its stores, without the disk, for tests that feed them garbage.

use crate::backup::manifest::Manifest;
use crate::members::noted_keys;
use std::path::Path;
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Height;

/// Whether a text is the manifest of a backup of a chain.
pub fn backup_manifest(text: &str, chain: ChainId) -> bool {
    serde_json::from_str::<Manifest>(text).is_ok_and(|manifest| manifest.check(Path::new("backup"), chain).is_ok())
}

/// How many node keys a text notes of a chain.
pub fn known_nodes(text: &str, chain: ChainId) -> usize {
    noted_keys::parse(text, chain, Height::ZERO).len()
}
