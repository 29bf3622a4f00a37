//! The readiness probe's verdict.

use std::sync::atomic::{AtomicBool, Ordering};
use syndic_node_core::config::{BLOCKS_BEHIND_SYNCED, ReadyBounds};

/// Whether the node was ready when it was last asked: the bounds for becoming ready are tighter than those for
/// staying so, so that a node at a bound does not flap.
pub struct Readiness {
    bounds: ReadyBounds,
    was_ready: AtomicBool,
}

/// What readiness is judged by.
#[derive(Debug, Clone)]
pub struct Observed {
    pub stops: bool,
    pub fault: Option<String>,
    /// What the node lacks to catch up, or to follow a living chain.
    pub lack: Option<String>,
    pub blocks_behind: u64,
    /// How long ago the last block was made, in milliseconds.
    pub idle: u64,
    /// The consortium's idle interval, in milliseconds.
    pub idle_interval: u64,
}

impl Readiness {
    pub const fn new(bounds: ReadyBounds) -> Self {
        Self { bounds, was_ready: AtomicBool::new(false) }
    }

    /// Whether the node is ready, and if not, why.
    pub fn judge(&self, observed: &Observed) -> Result<(), String> {
        let verdict = judge(self.bounds, self.was_ready.load(Ordering::Relaxed), observed);
        self.was_ready.store(verdict.is_ok(), Ordering::Relaxed);
        verdict
    }
}

fn judge(bounds: ReadyBounds, was_ready: bool, observed: &Observed) -> Result<(), String> {
    let (behind_max, intervals) = if was_ready { (bounds.behind, 4) } else { (BLOCKS_BEHIND_SYNCED, 2) };
    let late_max = bounds.late.saturating_mul(1000);
    let idle_max = observed.idle_interval.saturating_mul(intervals).saturating_add(late_max);
    if let Some(fault) = &observed.fault {
        return Err(fault.clone());
    }
    if observed.stops {
        return Err("the node is shutting down".to_owned());
    }
    if let Some(lack) = &observed.lack {
        return Err(lack.clone());
    }
    if observed.blocks_behind > behind_max {
        return Err(format!("the node is {} blocks behind and catching up", observed.blocks_behind));
    }
    if observed.idle > idle_max {
        let seconds = observed.idle / 1000;
        return Err(format!("the last block is {seconds} seconds old: check the connected peers in /v1/status"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn observed(blocks_behind: u64, idle: u64) -> Observed {
        Observed { stops: false, fault: None, lack: None, blocks_behind, idle, idle_interval: 10_000 }
    }

    fn check(behind: u64, late: u64, asked: &[(u64, u64, bool)]) {
        let readiness = Readiness::new(ReadyBounds { behind, late });
        for (blocks_behind, idle, is_ready) in asked {
            let verdict = readiness.judge(&observed(*blocks_behind, *idle));
            assert_eq!(verdict.is_ok(), *is_ready, "{blocks_behind} behind, idle for {idle}: {verdict:?}");
        }
    }

    #[test]
    fn a_node_at_a_bound_does_not_flap() {
        let asked = [
            (0, 60_000, false),
            (3, 0, false),
            (2, 0, true),
            (20, 0, true),
            (21, 0, false),
            (20, 0, false),
            (0, 25_001, false),
            (0, 25_000, true),
            (0, 45_000, true),
            (0, 45_001, false),
        ];
        check(20, 5, &asked);
    }

    #[test]
    fn the_configuration_says_how_far_behind_and_how_late_a_ready_node_may_be() {
        check(2, 0, &[(3, 0, false), (2, 20_001, false), (2, 20_000, true), (3, 0, false)]);
        check(100, 60, &[(3, 0, false), (0, 80_000, true), (100, 100_000, true), (101, 0, false)]);
        // Two blocks behind again and again is no reason to go out of service.
        check(2, 5, &[(0, 0, true), (2, 1_000, true)].repeat(1_000));
    }

    #[test]
    fn a_node_that_stops_or_has_a_fault_is_not_ready_and_says_why() {
        let readiness = Readiness::new(ReadyBounds { behind: 20, late: 5 });
        let stops = Observed { stops: true, ..observed(0, 0) };
        assert_eq!(readiness.judge(&stops), Err("the node is shutting down".to_owned()));
        let fault = Observed { fault: Some("the disk is full".to_owned()), ..observed(0, 0) };
        assert_eq!(readiness.judge(&fault), Err("the disk is full".to_owned()));
        let lack = Observed { lack: Some("nobody has block 7".to_owned()), ..observed(9, 0) };
        assert_eq!(readiness.judge(&lack), Err("nobody has block 7".to_owned()));
    }
}
