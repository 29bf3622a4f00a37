//! Lateness: what payments take while a network changes, beside what they took when it was quiet just before.
//!
//! - late is a payment that takes over a second longer than the slowest one of the quiet phase, under the same load;
//! - each payment counts in one of the two phases;
//! - while a thread that does nothing but write a few bytes durably gets that done late, the machine holds up everybody, and
//!   that time is no payment's;
//! - the times are judged in virtual time and in a soak run.
#![allow(clippy::unwrap_used, reason = "what this can't measure ends the test that asked for it")]

use crate::faults::crashes::payer::Payer;
use crate::network::cluster::Cluster;
use crate::network::members::epoch;
use crate::network::processes::Network;
use crate::network::time;
use std::io::Write;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

/// How much longer a payment may take than the slowest one of the quiet phase.
const LATE_MAX: Duration = Duration::from_secs(1);
/// So many epochs end in the quiet phase: payments take longest then.
const QUIET_EPOCHS: u64 = 2;
/// How long the thread rests before each write.
const REST: Duration = Duration::from_millis(25);
/// What a rest and a write take at most where nothing holds them up. A payment needs a handful of writes, one after the other.
const WRITTEN_WITHIN: Duration = Duration::from_millis(100);

/// Measures payments, after a quiet phase.
#[derive(Debug)]
pub struct Lateness {
    held_up: HeldUp,
    quiet: Phase,
}

/// What payments took in a phase.
#[derive(Debug, Clone, Copy, Default)]
struct Phase {
    slowest: Duration,
    /// The same with what the machine held up.
    slowest_in_all: Duration,
}

impl Lateness {
    /// Measures until some epochs have ended in which nothing changes.
    ///
    /// # Panics
    /// Payments or epochs come to a halt.
    pub fn after_quiet(network: &Network, payer: &Payer) -> Self {
        let held_up = if Cluster::current().is_some() { HeldUp::default() } else { HeldUp::watch() };
        let mut lateness = Self { held_up, quiet: Phase::default() };
        if !time::is_reliable() {
            return lateness;
        }
        // The first payments of all may have met nodes that were still starting.
        payer.taken();
        let node = network.nodes.first().unwrap();
        let begun = epoch(node);
        network.wait("some quiet epochs end", || (epoch(node) >= begun + QUIET_EPOCHS).then_some(()));
        lateness.quiet = lateness.phase(payer);
        lateness
    }

    /// No payment was late since the quiet phase, or since this was asked last.
    ///
    /// # Panics
    /// One was.
    #[track_caller]
    pub fn check(&self, what: &str, payer: &Payer) {
        let (quiet, now) = (self.quiet, self.phase(payer));
        let allowed = quiet.slowest + LATE_MAX;
        let said = format!(
            "{what}: the slowest payment took {:.0?}, {:.0?} with what the machine held up; {:.0?} when it was quiet, so {allowed:.0?} \
             at most",
            now.slowest, now.slowest_in_all, quiet.slowest
        );
        println!("{said}");
        assert!(!time::is_reliable() || now.slowest <= allowed, "{said}");
    }

    /// Ends a phase; the next one begins.
    fn phase(&self, payer: &Payer) -> Phase {
        let taken = payer.taken();
        let held_up = |since: Instant, taken: Duration| self.held_up.between(since, since + taken);
        let slowest = taken.iter().map(|(since, taken)| taken.saturating_sub(held_up(*since, *taken))).max().unwrap();
        let slowest_in_all = taken.iter().map(|(_, taken)| *taken).max().unwrap();
        Phase { slowest, slowest_in_all }
    }
}

/// When the machine held up the thread that only writes: from when to when.
#[derive(Debug, Default)]
struct HeldUp(Arc<Mutex<Vec<(Instant, Instant)>>>);

impl HeldUp {
    /// Watches until it is dropped.
    fn watch() -> Self {
        let held_up = Self::default();
        // On the disk of the networks, whose directories are temporary ones too.
        let (noted, mut file) = (Arc::downgrade(&held_up.0), tempfile::tempfile().unwrap());
        std::thread::spawn(move || {
            while let Some(noted) = noted.upgrade() {
                let begun = Instant::now();
                std::thread::sleep(REST);
                file.write_all(&[0; 64]).unwrap();
                file.sync_data().unwrap();
                if begun.elapsed() > WRITTEN_WITHIN {
                    noted.lock().unwrap().push((begun, Instant::now()));
                }
            }
        });
        held_up
    }

    /// How much of a stretch of time it was held up.
    fn between(&self, from: Instant, to: Instant) -> Duration {
        let part = |(begun, ended): &(Instant, Instant)| (*ended).min(to).saturating_duration_since((*begun).max(from));
        self.0.lock().unwrap().iter().map(part).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_machine_held_up_is_no_payments_time() {
        let begun = Instant::now();
        let at = |seconds: u64| begun + Duration::from_secs(seconds);
        let held_up = HeldUp(Arc::new(Mutex::new(vec![(at(1), at(3)), (at(5), at(6))])));
        for (from, to, expected) in [(0, 1, 0), (0, 2, 1), (2, 9, 2), (3, 5, 0)] {
            assert_eq!(held_up.between(at(from), at(to)), Duration::from_secs(expected), "{from} to {to}");
        }
    }
}
