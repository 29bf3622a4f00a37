//! What a node's process takes, as the system says, and what the node says of itself in its metrics.
#![allow(clippy::unwrap_used, reason = "what this can't read ends the test that asked for it")]

use crate::bench::meters::machine_cpu_seconds;
use crate::processes::Node;
use std::time::{Duration, Instant};

/// Where others take nearly all processors, things may take so many times as long; beyond that a machine measures nothing.
const SLACK_MAX: f64 = 8.0;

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

/// A figure of a node's metrics, without labels; 0 if it has none of that name.
///
/// # Panics
/// It does not answer.
pub fn metric(node: &Node, name: &str) -> u64 {
    let (status, text) = node.get("/metrics").unwrap();
    assert_eq!(status, 200, "{text}");
    let wanted = format!("syndic_{name} ");
    text.lines().find_map(|line| line.strip_prefix(&wanted)?.parse().ok()).unwrap_or_default()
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
        Work { seconds: self.age().as_secs_f64(), each, machine: machine_cpu_seconds() }
    }
}

/// What processors did over some stretches of time, in seconds.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Work {
    seconds: f64,
    /// For each watched process.
    each: Vec<f64>,
    /// For anything, all processors together.
    machine: f64,
}

impl Work {
    /// Adds the stretch from one look to a later one.
    pub fn add(&mut self, from: &Self, to: &Self) {
        self.seconds += to.seconds - from.seconds;
        self.machine += to.machine - from.machine;
        self.each.resize(to.each.len(), 0.0);
        for (sum, (from, to)) in self.each.iter_mut().zip(from.each.iter().zip(&to.each)) {
            *sum += to - from;
        }
    }

    /// How much of one processor the busiest of the watched processes took.
    pub fn busiest(&self) -> f64 {
        self.each.iter().copied().fold(0.0, f64::max) / self.seconds.max(f64::EPSILON)
    }

    /// How many times as long something may take as where only the watched processes want the processors: others, who attack
    /// them or compile, took a part of the time.
    pub fn slack(&self) -> f64 {
        let processors = std::thread::available_parallelism().map_or(1, usize::from) as f64;
        if has_machine_alone() { 1.0 } else { self.slack_on(processors) }
    }

    fn slack_on(&self, processors: f64) -> f64 {
        let others = (self.machine - self.each.iter().sum::<f64>()) / (self.seconds.max(f64::EPSILON) * processors);
        1.0 / (1.0 - others.clamp(0.0, 1.0)).max(1.0 / SLACK_MAX)
    }
}

/// Whether nothing else runs, as in `scripts/soak`: then nothing is allowed for what others take.
pub(super) fn has_machine_alone() -> bool {
    std::env::var_os("SYNDIC_QUIET_MACHINE").is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_others_take_of_the_processors_gives_slack() {
        let look = |seconds, each: [f64; 2], machine| Work { seconds, each: each.to_vec(), machine };
        let slack = |machine: f64| {
            let mut work = Work::default();
            // Two stretches of two seconds, in which the nodes took a second together.
            work.add(&look(1.0, [5.0, 5.0], 10.0), &look(3.0, [5.25, 5.25], 10.0 + machine / 2.0));
            work.add(&look(7.0, [6.0, 6.0], 50.0), &look(9.0, [6.5, 6.0], 50.0 + machine / 2.0));
            assert!((work.busiest() - 0.75 / 4.0).abs() < 1e-9);
            work.slack_on(2.0)
        };
        assert!((slack(1.0) - 1.0).abs() < 1e-9, "nobody else did anything");
        assert!((slack(5.0) - 2.0).abs() < 1e-9, "others took half of two processors");
        assert!((slack(100.0) - SLACK_MAX).abs() < 1e-9, "the machine counts more than it has");
        assert!(slack(0.0) >= 1.0, "clocks are read one after the other");
    }
}
