//! What the system says of processes and directories: processor time, memory, bytes written and stored.

use crate::network::processes::Node;
use std::path::Path;

/// In what the kernel counts processor time for programs (USER_HZ).
const TICKS_PER_SECOND: f64 = 100.0;

/// What one process has used.
#[derive(Debug, Clone, Copy, Default)]
pub struct Used {
    /// Seconds of processor time, user and system.
    pub cpu_seconds: f64,
    /// Bytes that were handed to the block device.
    pub written_bytes: u64,
}

impl Used {
    /// By a process; nothing once it is gone.
    pub fn by(process: u32) -> Self {
        let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).unwrap_or_default();
        // The name in parentheses may hold blanks; user and system time are the 12th and 13th fields behind it.
        let behind = stat.rsplit_once(')').map_or("", |(_, behind)| behind);
        let ticks: u64 = behind.split_whitespace().skip(11).take(2).filter_map(|field| field.parse::<u64>().ok()).sum();
        let io = std::fs::read_to_string(format!("/proc/{process}/io")).unwrap_or_default();
        Self { cpu_seconds: ticks as f64 / TICKS_PER_SECOND, written_bytes: field(&io, "write_bytes:") }
    }

    /// By all running nodes together.
    pub fn by_all(nodes: &[Node]) -> Self {
        nodes.iter().filter_map(Node::process_id).map(Self::by).fold(Self::default(), |sum, one| Self {
            cpu_seconds: sum.cpu_seconds + one.cpu_seconds,
            written_bytes: sum.written_bytes + one.written_bytes,
        })
    }
}

/// Seconds of processor time that the whole machine has spent on anything.
pub fn machine_cpu_seconds() -> f64 {
    let stat = std::fs::read_to_string("/proc/stat").unwrap_or_default();
    let line = stat.lines().next().unwrap_or_default();
    // user, nice, system, idle, iowait, irq, softirq
    let fields: Vec<u64> = line.split_whitespace().skip(1).filter_map(|field| field.parse().ok()).collect();
    let busy: u64 = fields.iter().take(3).chain(fields.iter().skip(5).take(2)).sum();
    busy as f64 / TICKS_PER_SECOND
}

/// The most memory that any of the nodes has had, in megabytes.
pub fn peak_memory(nodes: &[Node]) -> u64 {
    memory(nodes, "VmHWM:")
}

/// The most memory that any of the nodes has now, in megabytes.
pub fn present_memory(nodes: &[Node]) -> u64 {
    memory(nodes, "VmRSS:")
}

fn memory(nodes: &[Node], name: &str) -> u64 {
    nodes.iter().filter_map(Node::process_id).map(|process| memory_of(process, name)).max().unwrap_or_default()
}

/// The most memory that a running process has had, in megabytes.
pub fn peak_memory_of(process: u32) -> u64 {
    memory_of(process, "VmHWM:")
}

/// The memory that a running process has now, in megabytes.
pub fn present_memory_of(process: u32) -> u64 {
    memory_of(process, "VmRSS:")
}

fn memory_of(process: u32, name: &str) -> u64 {
    field(&std::fs::read_to_string(format!("/proc/{process}/status")).unwrap_or_default(), name) / 1024
}

fn field(text: &str, name: &str) -> u64 {
    let line = text.lines().find_map(|line| line.strip_prefix(name));
    line.and_then(|rest| rest.split_whitespace().next()?.parse().ok()).unwrap_or_default()
}

/// What the data directories of all nodes take on the disk, in bytes. Preallocated space that holds nothing yet
/// counts too.
pub fn stored_bytes(nodes: &[Node]) -> u64 {
    nodes.iter().map(|node| directory_bytes(&node.directory.join("data"))).sum()
}

fn directory_bytes(path: &Path) -> u64 {
    let entries = std::fs::read_dir(path).into_iter().flatten().flatten();
    let bytes = |entry: std::fs::DirEntry| match entry.metadata() {
        Ok(metadata) if metadata.is_dir() => directory_bytes(&entry.path()),
        Ok(metadata) => metadata.len(),
        // A file that was just removed takes nothing.
        Err(_) => 0,
    };
    entries.map(bytes).sum()
}
