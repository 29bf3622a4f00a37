//! The readers of files that a node wrote beside its stores or fetches, without the disk, for tests that feed them garbage.

use crate::commands::encrypted_backup;
use crate::replica::wire;
use crate::sync::state_sync::incoming::{Incoming, UNCOUNTED_BYTES_MAX, is_elsewhere};
use crate::tasks::backup::manifest::Manifest;
use std::path::{Path, PathBuf};
use syndic_node_core::chain::members::noted_keys;
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Height;
use syndic_types::snapshot::Snapshot;

/// Whether a text is the manifest of a backup of a chain.
pub fn backup_manifest(text: &str, chain: ChainId) -> bool {
    serde_json::from_str::<Manifest>(text).is_ok_and(|manifest| manifest.check(Path::new("backup"), chain).is_ok())
}

/// How many node keys a text notes of a chain.
pub fn known_nodes(text: &str, chain: ChainId) -> usize {
    noted_keys::parse(text, chain, Height::ZERO).len()
}

/// Whether bytes are taken as the part of a number of a snapshot, or as the word that its entries come elsewhere.
pub fn snapshot_part(bytes: &[u8], snapshot: &Snapshot, number: u32) -> bool {
    Incoming::new(UNCOUNTED_BYTES_MAX).admits(bytes, snapshot, number) || is_elsewhere(bytes, snapshot, number)
}

/// The paths in a decrypted backup, if it is accepted. Internal to Syndic's crates.
#[doc(hidden)]
pub fn backup_archive(bytes: &[u8]) -> Option<Vec<PathBuf>> {
    encrypted_backup::read_entries(bytes, |_| Ok(true)).ok()
}

/// A replica's `poll` or `transactions`, or an upstream's `update` or `answers`, decoded and encoded again. Internal to
/// Syndic's crates.
#[doc(hidden)]
pub fn replica_message(name: &str, bytes: &[u8]) -> Option<Vec<u8>> {
    wire::reencode(name, bytes)
}
