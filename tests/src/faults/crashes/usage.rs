//! What a running node takes: memory, what its data directory holds, and what reaches the device.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use crate::network::processes::Node;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

/// What the files below a directory take.
#[derive(Debug, Clone, Copy, Default)]
pub struct Files {
    /// How many there are.
    pub count: u64,
    /// What they hold, in bytes.
    pub held: u64,
    /// What they take on the disk, in bytes; more where files are made larger beforehand.
    pub allocated: u64,
    /// What write-ahead logs hold, in bytes.
    pub logs: u64,
}

impl Files {
    fn below(directory: &Path) -> Self {
        let mut sum = Self::default();
        // The store may delete a file while the directory is read.
        for entry in std::fs::read_dir(directory).into_iter().flatten().flatten() {
            let Ok(metadata) = entry.metadata() else { continue };
            let found = if metadata.is_dir() {
                Self::below(&entry.path())
            } else {
                let (held, is_log) = (metadata.len(), entry.path().extension().is_some_and(|ending| ending == "log"));
                Self { count: 1, held, allocated: metadata.blocks() * 512, logs: if is_log { held } else { 0 } }
            };
            sum.count += found.count;
            sum.held += found.held;
            sum.allocated += found.allocated;
            sum.logs += found.logs;
        }
        sum
    }
}

/// What a node takes at one moment.
#[derive(Debug, Clone, Copy)]
pub struct Usage {
    /// Memory, in kB.
    pub memory: u64,
    /// Of this, what the stores' write buffers and read caches hold, as the node says: each has a bound of its own.
    pub stores: u64,
    /// All files of its data directory.
    pub data: Files,
    /// Of these, those of snapshots for others.
    pub snapshots: Files,
    /// What it caused to be written to the device since it was started, in bytes.
    pub written: u64,
    /// Open files.
    pub handles: u64,
}

impl Usage {
    /// What a node takes now.
    ///
    /// # Panics
    /// It does not run.
    pub fn of(node: &Node) -> Self {
        let process = Path::new("/proc").join(node.process_id().unwrap().to_string());
        let number = |file: &str, name: &str| -> u64 {
            let text = std::fs::read_to_string(process.join(file)).unwrap();
            let line = text.lines().find_map(|line| line.strip_prefix(name)).unwrap();
            line.trim().trim_end_matches("kB").trim().parse().unwrap()
        };
        let data = node.directory.join("data");
        Self {
            memory: number("status", "VmRSS:"),
            stores: store_memory(node).iter().map(|(_, bytes)| bytes / 1024).sum(),
            data: Files::below(&data),
            snapshots: Files::below(&data.join("snapshots")),
            written: number("io", "write_bytes:"),
            handles: std::fs::read_dir(process.join("fd")).unwrap().count() as u64,
        }
    }
}

/// What a node's stores hold in memory, by part, in bytes; nothing if it does not answer.
pub fn store_memory(node: &Node) -> Vec<(String, u64)> {
    let Ok((_, text)) = node.get("/metrics") else { return Vec::new() };
    let lines = text.lines().filter_map(|line| line.strip_prefix("syndic_store_memory_bytes{part=\""));
    let part = |line: &str| {
        let (name, bytes) = line.split_once("\"} ")?;
        Some((name.to_owned(), bytes.split('.').next()?.parse().ok()?))
    };
    lines.filter_map(part).collect()
}

/// The middle one of some numbers.
///
/// # Panics
/// There are none.
pub fn median(mut numbers: Vec<u64>) -> u64 {
    numbers.sort_unstable();
    *numbers.get(numbers.len() / 2).unwrap()
}
