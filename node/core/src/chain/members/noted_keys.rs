//! The members' node keys as the chain here names them, noted beside it for when it is replaced with a snapshot, lost, or put back from
//! a backup: after some years nobody uses the keys of the genesis any more, and who knows no others finds nobody.
//!
//! - they count as long as the chain here has not come as far as it had when they were noted;
//! - until then nothing is noted: what there is, is newer;
//! - keys from a file have no height that could be trusted, so they count until the node is current.

use super::NamedKeys;
use super::standbys::Machine;
use std::collections::BTreeSet;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;

/// The members' machines, with the keys under which they connect. Internal to Syndic's crates.
#[doc(hidden)]
pub type Machines = BTreeSet<(Machine, PublicKey)>;

/// It begins with chain and height; then comes a machine a line.
fn file(data: &Path) -> PathBuf {
    data.join("known-nodes")
}

/// Notes the keys that the chain names at a height.
pub fn write(data: &Path, chain: ChainId, height: Height, keys: &NamedKeys) {
    let first = keys.iter().map(|&(institution, key)| (Machine { institution, is_second: false }, key));
    if !is_ahead(data, chain, height)
        && let Err(error) = replace(data, chain, height, &first.collect())
    {
        tracing::warn!("{}: {error}", file(data).display());
    }
}

/// Whether the note is from a file, or from a chain that was above a height. Internal to Syndic's crates.
#[doc(hidden)]
pub fn is_ahead(data: &Path, chain: ChainId, height: Height) -> bool {
    let first = std::fs::File::open(file(data)).ok().and_then(|file| BufReader::new(file).lines().next()?.ok());
    first.and_then(|line| parse_machines(&line, chain)).is_some_and(|(noted, _)| noted > height)
}

/// Replaces the note. The height of keys from a file is `Height::MAX`. Internal to Syndic's crates.
///
/// # Errors
/// The disk fails.
#[doc(hidden)]
pub fn replace(data: &Path, chain: ChainId, height: Height, machines: &Machines) -> std::io::Result<()> {
    let lines: Vec<String> = machines.iter().map(|(machine, key)| format!("{machine}={key}\n")).collect();
    // Whole or not at all.
    let new = file(data).with_extension("new");
    std::fs::write(&new, format!("{chain} {height}\n{}", lines.concat()))?;
    std::fs::rename(&new, file(data))
}

/// The noted machines, and the height at which the chain named them. Internal to Syndic's crates.
#[doc(hidden)]
pub fn read(data: &Path, chain: ChainId) -> Option<(Height, Machines)> {
    parse_machines(&std::fs::read_to_string(file(data)).ok()?, chain)
}

/// The noted keys, if the chain was above a height when it named them.
pub(super) fn later_than(data: &Path, chain: ChainId, height: Height) -> NamedKeys {
    parse(&std::fs::read_to_string(file(data)).unwrap_or_default(), chain, height)
}

pub fn parse(text: &str, chain: ChainId, height: Height) -> NamedKeys {
    let machines =
        parse_machines(text, chain).filter(|(noted, _)| *noted > height).into_iter().flat_map(|(_, all)| all);
    machines.filter(|(machine, _)| !machine.is_second).map(|(machine, key)| (machine.institution, key)).collect()
}

fn parse_machines(text: &str, chain: ChainId) -> Option<(Height, Machines)> {
    let mut lines = text.lines();
    let height = Height::new(lines.next()?.strip_prefix(&format!("{chain} "))?.parse().ok()?);
    let machine = |line: &str| {
        let (name, key) = line.split_once('=')?;
        Some((Machine::named(name)?, key.parse().ok()?))
    };
    Some((height, lines.filter_map(machine).collect()))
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
