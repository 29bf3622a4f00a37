//! The history that a node once had, noted beside its chain. If a repair or a resync replaces the chain, the note stays, and the node
//! fetches that history again.

use std::path::{Path, PathBuf};
use syndic_node_core::config::{Config, Source};
use syndic_node_core::context::NodeContext;
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Timestamp;

/// It has the chain, and the time after which the node had every block: 0 for all of them.
fn file(data: &Path) -> PathBuf {
    data.join("known-history")
}

pub(crate) fn read(data: &Path, chain: ChainId) -> Option<Timestamp> {
    let text = std::fs::read_to_string(file(data)).ok()?;
    text.trim_end().strip_prefix(&format!("{chain} "))?.parse().ok().map(Timestamp::new)
}

pub(crate) fn write(data: &Path, chain: ChainId, after: Timestamp) {
    let (path, new) = (file(data), file(data).with_extension("new"));
    let written = std::fs::create_dir_all(data)
        .and_then(|()| std::fs::write(&new, format!("{chain} {}\n", after.get())))
        .and_then(|()| std::fs::File::open(&new)?.sync_all())
        .and_then(|()| std::fs::rename(&new, &path));
    if let Err(error) = written {
        tracing::warn!("{}: {error}", path.display());
    }
}

/// A founder that needs state sync and has no note has lost its data directory, and with it the history from the genesis on.
pub(crate) fn assume_for_founder(config: &Config, chain: ChainId) {
    if config.founder && !config.is_replica() && read(&config.data, chain).is_none() {
        write(&config.data, chain, Timestamp::ZERO);
    }
}

/// Notes where the history begins now, if that is earlier than noted, or if pruning has given up what came before.
pub(crate) fn note(shared: &NodeContext, has_pruned: bool) {
    let Ok(origin) = shared.store.origin() else { return };
    let start = origin.map_or(Timestamp::ZERO, |origin| origin.timestamp);
    if has_pruned || read(&shared.data, shared.chain).is_none_or(|noted| start < noted) {
        write(&shared.data, shared.chain, start);
    }
}

/// The time after which the node should have every block without being told; `None` if its operator has set `backfill`.
pub(super) fn wanted_after(shared: &NodeContext, config: &Config) -> Option<Timestamp> {
    let is_chosen = config.effective.iter().any(|(key, _, source)| *key == "backfill" && *source != Source::Default);
    let noted = if config.from_genesis { Some(Timestamp::ZERO) } else { read(&shared.data, shared.chain) };
    let start = shared.store.origin().ok()??.timestamp;
    noted.filter(|noted| *noted < start && !is_chosen && config.has_indexes())
}
