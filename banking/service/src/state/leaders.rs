//! Who led which view, for any view of any epoch: a schedule can only be followed upwards, and pages and event streams ask at
//! many places at a time.
//!
//! - of a few epochs the schedules are kept;
//! - a schedule is kept every [`VIEWS_APART`] views up to the highest that was asked for, so nothing is followed from
//!   the start twice;
//! - a view near the last one asked for is a look-up, any other costs at most [`VIEWS_APART`] steps.

use std::collections::BTreeMap;
use std::sync::Mutex;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_types::numbers::{Epoch, View};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

/// Less takes more memory (some kilobytes for each), more takes more time.
const VIEWS_APART: u64 = 16_384;
/// How far back a schedule surely still knows the leaders without counting anew.
const VIEWS_BACK: u64 = 64;

/// Epochs whose schedules are kept: the one that was asked for last, and the newest of the others.
const EPOCHS_MAX: usize = 4;

/// The schedules.
#[derive(Default)]
pub struct Leaders(Mutex<BTreeMap<Epoch, Followed>>);

struct Followed {
    /// At the views 0, `VIEWS_APART`, twice that, and so on.
    marks: Vec<LeaderSchedule>,
    /// Where the last one asked for is.
    near: LeaderSchedule,
    at: u64,
}

impl Leaders {
    /// The leader of a view of a set's epoch; none of the genesis.
    pub fn of(&self, set: &ValidatorSet, view: View) -> Option<ValidatorIndex> {
        if view == View::ZERO {
            return None;
        }
        let mut epochs = self.0.lock().ok()?;
        if epochs.len() >= EPOCHS_MAX && !epochs.contains_key(&set.epoch()) {
            epochs.pop_first();
        }
        epochs.entry(set.epoch()).or_insert_with(|| Followed::new(set)).leader(view)
    }
}

impl Followed {
    fn new(set: &ValidatorSet) -> Self {
        let first = LeaderSchedule::new(set);
        Self { marks: vec![first.clone()], near: first, at: 0 }
    }

    fn leader(&mut self, view: View) -> Option<ValidatorIndex> {
        let wanted = view.get();
        let is_near = (self.at.saturating_sub(VIEWS_BACK)..self.at.saturating_add(VIEWS_APART)).contains(&wanted);
        if !is_near {
            self.near = self.mark_before(wanted)?;
            self.at = 0;
        }
        if wanted > self.at {
            self.near.move_to(view);
            self.at = wanted;
        }
        Some(self.near.leader(view))
    }

    /// The schedule at the last mark that is not after a view.
    fn mark_before(&mut self, view: u64) -> Option<LeaderSchedule> {
        let place = usize::try_from(view / VIEWS_APART).ok()?;
        while self.marks.len() <= place {
            let mut next = self.marks.last()?.clone();
            next.move_to(View::new(VIEWS_APART.saturating_mul(self.marks.len() as u64)));
            self.marks.push(next);
        }
        self.marks.get(place).cloned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::{Duration, Instant};
    use syndic_types::codec::{List, Version};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Weight;
    use syndic_types::reveal::RevealChain;
    use syndic_types::signature::SecretKey;
    use syndic_types::validator_set::{Validator, ValidatorSetContent};

    /// Weights without a common divisor, so that the leaders repeat after four million views only.
    fn uneven_set() -> ValidatorSet {
        let validator = |(code, weight): (&str, u64)| {
            let vote_key = SecretKey::from_seed(&[code.as_bytes()[0]; 32]);
            Validator {
                institution: code.parse().unwrap(),
                vote_key: vote_key.public(),
                weight: Weight::new(weight),
                reveal: RevealChain::of_vote_key(&vote_key, Epoch::ZERO, 64).anchor(),
                opened: 0,
            }
        };
        let weights = [("AA", 1_000_003), ("BB", 1_000_033), ("CC", 1_000_037), ("DD", 1_000_039)];
        let content = ValidatorSetContent {
            version: Version,
            chain: ChainId(Digest::ZERO),
            epoch: Epoch::ZERO,
            validators: List::try_from(weights.into_iter().map(validator).collect::<Vec<_>>()).unwrap(),
        };
        ValidatorSet::new(content).unwrap()
    }

    #[test]
    fn any_view_has_the_leader_that_the_schedule_gives_it() {
        let set = uneven_set();
        let (leaders, schedule) = (Leaders::default(), LeaderSchedule::new(&set));
        for view in [1, 64, 65, 40_000, 39_999, 39_900, 3, 16_384, 16_383, 16_385, 60_000, 59_936, 59_935] {
            assert_eq!(leaders.of(&set, View::new(view)), Some(schedule.leader(View::new(view))), "view {view}");
        }
        assert_eq!(leaders.of(&set, View::ZERO), None);
    }

    #[test] // Following the schedule from its start each time would take a minute and more.
    fn pages_far_from_the_start_and_from_each_other_take_no_time() {
        let (set, leaders) = (uneven_set(), Leaders::default());
        let begun = Instant::now();
        for page in 0..10 {
            for view in (0..1000).rev() {
                assert!(leaders.of(&set, View::new(3_000_000 - page * 200_000 - 70 * view)).is_some());
            }
        }
        assert!(begun.elapsed() < Duration::from_secs(20), "{:?}", begun.elapsed());
    }
}
