//! What a node's process takes, as the system says, and what the node says of itself in its metrics.
#![allow(clippy::unwrap_used, reason = "what this can't read ends the test that asked for it")]

use crate::network::processes::Node;
use std::time::{Duration, Instant};

/// The id of a node's process.
///
/// # Panics
/// It does not run.
pub fn process_of(node: &Node) -> u32 {
    node.process_id().unwrap_or_else(|| panic!("{} does not run:\n{}", node.code, node.log()))
}

/// The memory of a process that is resident, in bytes.
///
/// # Panics
/// It has ended.
pub fn resident_bytes(process: u32) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).unwrap();
    line.trim().trim_end_matches(" kB").trim().parse::<u64>().unwrap() * 1024
}

/// How many file handles a process has open.
///
/// # Panics
/// It has ended.
pub fn open_handles(process: u32) -> usize {
    std::fs::read_dir(format!("/proc/{process}/fd")).unwrap().count()
}

/// The processor time that a process has used.
///
/// # Panics
/// It has ended.
pub fn processor_time(process: u32) -> Duration {
    let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).unwrap();
    // The name in parentheses may have spaces in it.
    let (_, rest) = stat.rsplit_once(')').unwrap();
    let ticks = |place: usize| rest.split_whitespace().nth(place).unwrap().parse::<u64>().unwrap();
    // User and system time, the 14th and 15th field of all, in hundredths of a second.
    Duration::from_millis((ticks(11) + ticks(12)) * 10)
}

/// A figure of a node's metrics, without labels.
///
/// # Panics
/// It does not answer, or has no such metric.
pub fn metric(node: &Node, name: &str) -> u64 {
    let (status, text) = node.get("/metrics").unwrap();
    assert_eq!(status, 200, "{text}");
    let wanted = format!("syndic_{name} ");
    let value = text.lines().find_map(|line| line.strip_prefix(&wanted)?.parse().ok());
    value.unwrap_or_else(|| panic!("{} has no metric syndic_{name}", node.code))
}

/// The most memory and handles that some processes had while they were watched.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Peak {
    /// Resident bytes.
    pub resident: u64,
    /// Open handles.
    pub handles: usize,
}

/// Watches processes at each call.
#[derive(Debug)]
pub struct Watch {
    processes: Vec<u32>,
    peak: Peak,
    since: Instant,
}

impl Watch {
    /// Begins to watch the processes of some nodes.
    pub fn of<'a>(nodes: impl IntoIterator<Item = &'a Node>) -> Self {
        let processes = nodes.into_iter().map(process_of).collect();
        let mut watch = Self { processes, peak: Peak::default(), since: Instant::now() };
        watch.look();
        watch
    }

    /// Looks, and gives the most that was seen so far.
    pub fn look(&mut self) -> Peak {
        for process in &self.processes {
            self.peak.resident = self.peak.resident.max(resident_bytes(*process));
            self.peak.handles = self.peak.handles.max(open_handles(*process));
        }
        self.peak
    }

    /// Since when it watches.
    pub fn age(&self) -> Duration {
        self.since.elapsed()
    }

    /// What the processors have done since it watches: two looks make a stretch of time.
    ///
    /// # Panics
    /// A process has ended.
    pub fn work(&self) -> Work {
        let each = self.processes.iter().map(|process| processor_time(*process).as_secs_f64()).collect();
        Work { seconds: self.age().as_secs_f64(), each }
    }
}

/// What processors did over some stretches of time, in seconds.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Work {
    seconds: f64,
    /// For each watched process.
    each: Vec<f64>,
}

impl Work {
    /// Adds the stretch from one look to a later one.
    pub fn add(&mut self, from: &Self, to: &Self) {
        self.seconds += to.seconds - from.seconds;
        self.each.resize(to.each.len(), 0.0);
        for (sum, (from, to)) in self.each.iter_mut().zip(from.each.iter().zip(&to.each)) {
            *sum += to - from;
        }
    }

    /// How much of one processor the busiest of the watched processes took.
    pub fn busiest(&self) -> f64 {
        self.each.iter().copied().fold(0.0, f64::max) / self.seconds.max(f64::EPSILON)
    }
}
