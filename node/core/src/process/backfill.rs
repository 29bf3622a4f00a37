//! The target and the progress of the history backfill, shared by its thread, the reload and the API. Internal to Syndic's
//! crates.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::time_text;

/// The period that the check for duplicate payments needs, in milliseconds.
pub const DUPLICATE_WINDOW: u64 = 5 * 24 * 60 * 60 * 1000;

/// The `backfill` setting.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Target {
    /// No history is fetched.
    #[default]
    Off,
    /// The whole history is fetched.
    Genesis,
    /// The blocks from this time on are fetched.
    Since(Timestamp),
}

impl Target {
    /// Parses the setting.
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "off" => Some(Self::Off),
            "genesis" => Some(Self::Genesis),
            date => time_text::parse_utc(date).map(Self::Since),
        }
    }

    /// The time from which blocks are wanted, if any are.
    pub const fn time(self) -> Option<Timestamp> {
        match self {
            Self::Off => None,
            Self::Genesis => Some(Timestamp::ZERO),
            Self::Since(time) => Some(time),
        }
    }
}

impl std::fmt::Display for Target {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Off => formatter.write_str("off"),
            Self::Genesis => formatter.write_str("genesis"),
            Self::Since(time) => formatter.write_str(&time_text::utc(*time)),
        }
    }
}

/// The current activity of the backfill.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Phase {
    /// It is switched off.
    #[default]
    Off,
    /// It fetches recent history or missing batches.
    Fetching,
    /// It fetches and executes blocks.
    Executing,
    /// It adds the verified blocks to the node's history.
    Storing,
    /// Its last attempt failed.
    Stuck,
    /// The node holds the history that the target and `keep` call for.
    Done,
}

impl Phase {
    /// The name in the API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::Fetching => "fetching",
            Self::Executing => "executing",
            Self::Storing => "storing",
            Self::Stuck => "stuck",
            Self::Done => "done",
        }
    }
}

/// The progress of the backfill.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Report {
    /// The target that the report is about.
    pub target: Target,
    /// The current activity.
    pub phase: Phase,
    /// The last block that was executed again.
    pub executed: Option<Height>,
    /// Why it is stuck, and what to do.
    pub reason: Option<String>,
    /// Whether `keep` ends the history later than the target.
    pub is_limited_by_keep: bool,
}

/// The history that a node gets back without being asked.
#[derive(Debug, Clone, Copy, Default)]
pub struct Repair {
    /// The node once had all blocks after this time, and its operator has not set `backfill`.
    pub had_after: Option<Timestamp>,
    /// `keep` in milliseconds; 0 keeps everything.
    pub keep: u64,
}

impl Repair {
    /// The time after which blocks are lost, if the history now begins after `start`, and ends at `head`.
    pub fn lost_after(self, start: Timestamp, head: Timestamp) -> Option<Timestamp> {
        let kept = if self.keep == 0 { Timestamp::ZERO } else { head.saturating_sub(self.keep) };
        self.had_after.map(|after| after.max(kept)).filter(|after| *after < start)
    }
}

/// The configured target and the latest report.
#[derive(Debug, Default)]
pub struct Backfill {
    target: Mutex<Target>,
    repair: Mutex<Repair>,
    /// Whether the copy of the recent days has ended, so that older blocks may be fetched.
    is_repair_due: AtomicBool,
    report: Mutex<Report>,
    /// The report on recent history and missing batches, and whether readiness waits for them.
    recent: Mutex<(Option<Report>, bool)>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Backfill {
    /// The configured target, or else that of a repair which is due.
    pub fn target(&self) -> Target {
        match self.repair().had_after.filter(|_| self.is_repair_due.load(Ordering::Relaxed)) {
            None => *lock(&self.target),
            Some(Timestamp::ZERO) => Target::Genesis,
            Some(after) => Target::Since(after.saturating_add(1)),
        }
    }

    /// The history that the node gets back without being asked.
    pub fn repair(&self) -> Repair {
        *lock(&self.repair)
    }

    /// Changes that, at the start and at a reload.
    pub fn set_repair(&self, repair: Repair) {
        *lock(&self.repair) = repair;
    }

    /// Lets the backfill fetch what the copy of the recent days has not brought back.
    pub fn continue_repair(&self) {
        self.is_repair_due.store(true, Ordering::Relaxed);
    }

    /// Changes the target, at the start and at a reload.
    pub fn set_target(&self, target: Target) {
        *lock(&self.target) = target;
    }

    /// Replaces the report on recent history and missing batches.
    pub fn post_recent(&self, report: Option<Report>, is_awaited: bool) {
        *lock(&self.recent) = (report, is_awaited);
    }

    /// The progress of the history that readiness waits for.
    pub fn awaited(&self) -> Option<String> {
        let (report, is_awaited) = lock(&self.recent).clone();
        report.filter(|_| is_awaited)?.reason
    }

    /// Why recent history or missing batches cannot be fetched.
    pub fn recent_failure(&self) -> Option<String> {
        lock(&self.recent).0.clone().filter(|report| report.phase == Phase::Stuck)?.reason
    }

    /// The latest report of a running backfill, or else that on recent history and missing batches.
    pub fn report(&self) -> Report {
        let configured = lock(&self.report).clone();
        let recent = lock(&self.recent).0.clone();
        match recent {
            Some(recent) if configured.phase == Phase::Off => recent,
            Some(recent) if configured.phase == Phase::Done && recent.phase != Phase::Done => recent,
            _ => configured,
        }
    }

    /// Replaces the report.
    pub fn post(&self, report: Report) {
        *lock(&self.report) = report;
    }
}
