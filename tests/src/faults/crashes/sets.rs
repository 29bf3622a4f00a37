//! The validators of each epoch, as the chain store of a node has them that does not run.
#![allow(clippy::unwrap_used, reason = "what this can't read ends the test that asked for it")]

use crate::network::processes::Said;
use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use syndic_storage::ChainStore;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Epoch;
use syndic_types::validator_set::ValidatorSet;

/// Reads them from a copy of a node's chain: its next start finds what its last process left.
///
/// # Panics
/// There is no chain, or it does not open.
pub fn of(directory: &Path, genesis: &Genesis) -> BTreeMap<Epoch, ValidatorSet> {
    let copy = tempfile::tempdir().unwrap();
    Said::of(Command::new("cp").arg("-a").arg(directory.join("data/chain")).arg(copy.path())).done();
    let (store, _) = ChainStore::open(copy.path(), genesis).unwrap();
    // A chain that began with a snapshot does not have the first ones.
    let first = store.epoch(Epoch::ZERO).unwrap().or_else(|| store.epoch_after(Epoch::ZERO).unwrap());
    let all = std::iter::successors(first, |terms| store.epoch_after(terms.epoch()).unwrap());
    all.map(|terms| (terms.epoch(), terms.set().unwrap())).collect()
}
