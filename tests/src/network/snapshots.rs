//! The snapshots in a node's data, looked at and tampered with from outside.

use crate::network::processes::Node;
use std::path::PathBuf;

/// The height of the newest snapshot that a node has, or writes.
pub fn newest(node: &Node) -> Option<u64> {
    let heights = std::fs::read_dir(node.directory.join("data/snapshots")).ok()?;
    heights.flatten().filter_map(|entry| entry.file_name().to_string_lossy().parse().ok()).max()
}

/// The heights of the snapshots that a node has finished writing. The manifest is written last.
pub fn finished(node: &Node) -> Vec<u64> {
    let snapshots = std::fs::read_dir(node.directory.join("data/snapshots")).into_iter().flatten().flatten();
    let finished = snapshots.filter(|entry| entry.path().join("manifest").exists());
    finished.filter_map(|entry| entry.file_name().to_string_lossy().parse().ok()).collect()
}

/// The parts of all snapshots below a directory of a node's data: those that it offers, or what it has fetched so far.
pub fn parts_in(node: &Node, directory: &str) -> Vec<PathBuf> {
    let snapshots = std::fs::read_dir(node.directory.join(directory)).into_iter().flatten().flatten();
    let files = snapshots.flat_map(|snapshot| std::fs::read_dir(snapshot.path()).into_iter().flatten().flatten());
    files.map(|file| file.path()).filter(|path| path.extension().is_some_and(|end| end == "part")).collect()
}

/// Flips a bit in every part that a node offers.
pub fn falsify(node: &Node) {
    for path in parts_in(node, "data/snapshots") {
        // The node may be deleting an old snapshot, or writing a new one.
        let mut bytes = std::fs::read(&path).unwrap_or_default();
        let Some(last) = bytes.last_mut() else { continue };
        *last ^= 1;
        let _ = std::fs::write(&path, bytes);
    }
}
