//! Who leads which view: smooth weighted round robin.
//!
//! In every view each validator gains its weight in credit; the one with the most credit (ties: lowest index)
//! leads and pays the total. Over a period of `W / g` views (`g` the greatest common divisor of the weights)
//! each leads `weight / g` of them, spread as evenly as whole turns allow, and the credits are back at zero.
//! A validator that has declined to lead counts with weight zero.
//! Source: the load-balancing algorithm of nginx (2012).
//!
//! Queries within the window are look-ups; others are computed from the nearest of window and period start, so
//! they cost up to a period times the number of validators.

use std::collections::VecDeque;
use syndic_types::numbers::View;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

/// How many views before the one last moved to are kept.
const WINDOW_BEHIND: u64 = 128;
/// How many views after the one last moved to are computed ahead.
const WINDOW_AHEAD: u64 = 64;

/// The order in which the validators of an epoch lead.
#[derive(Debug, Clone)]
pub struct LeaderSchedule {
    /// Weights divided by their greatest common divisor.
    weights: Vec<u64>,
    /// Their sum, which is also the period.
    period: u64,
    /// The view before the window's first.
    before: u64,
    /// Leader and turn of each view of the window.
    window: VecDeque<(ValidatorIndex, u64)>,
    /// The round robin after the window's last view.
    robin: Robin,
}

/// The state of the round robin after some view.
#[derive(Debug, Clone)]
struct Robin {
    view: u64,
    credits: Vec<i128>,
    turns: Vec<u64>,
}

impl Robin {
    /// At the start of a period: after `view`, a multiple of the period.
    fn at_period_start(weights: &[u64], period: u64, view: u64) -> Self {
        let periods = view.checked_div(period).unwrap_or_default();
        let turns = weights.iter().map(|weight| weight.saturating_mul(periods)).collect();
        Self { view, credits: vec![0; weights.len()], turns }
    }

    /// Goes on by one view: its leader and the leader's turn number.
    fn advance(&mut self, weights: &[u64], period: u64) -> (ValidatorIndex, u64) {
        let mut best: Option<(usize, i128)> = None;
        for (place, (credit, weight)) in self.credits.iter_mut().zip(weights).enumerate() {
            // Credits stay between minus and plus the total, far from the ends of 128 bits.
            *credit = credit.saturating_add(i128::from(*weight));
            if best.is_none_or(|(_, most)| *credit > most) {
                best = Some((place, *credit));
            }
        }
        let place = best.map_or(0, |(place, _)| place);
        if let Some(credit) = self.credits.get_mut(place) {
            *credit = credit.saturating_sub(i128::from(period));
        }
        self.view = self.view.saturating_add(1);
        let turn = self.turns.get_mut(place).map_or(0, |turns| {
            *turns = turns.saturating_add(1);
            *turns
        });
        (ValidatorIndex(u16::try_from(place).unwrap_or(u16::MAX)), turn)
    }
}

fn greatest_common_divisor(left: u64, right: u64) -> u64 {
    match left.checked_rem(right) {
        None => left,
        Some(remainder) => greatest_common_divisor(right, remainder),
    }
}

impl LeaderSchedule {
    /// The schedule of a set, with its window at the first views.
    pub fn new(set: &ValidatorSet) -> Self {
        let all = || set.validators().iter().map(|validator| validator.leader_weight().get());
        let divisor = all().fold(0, greatest_common_divisor).max(1);
        let weights: Vec<u64> = all().filter_map(|weight| weight.checked_div(divisor)).collect();
        // No more than the total of the set, which fits.
        let period = weights.iter().fold(0u64, |sum, weight| sum.saturating_add(*weight)).max(1);
        let robin = Robin::at_period_start(&weights, period, 0);
        let mut schedule = Self { weights, period, before: 0, window: VecDeque::new(), robin };
        schedule.move_to(View::ZERO);
        schedule
    }

    /// The leader of a view.
    pub fn leader(&self, view: View) -> ValidatorIndex {
        self.at(view).0
    }

    /// Which turn of its leader a view is, from 1.
    pub fn turn(&self, view: View) -> u64 {
        self.at(view).1
    }

    /// How many turns each validator has had after a view, by index.
    pub fn turns_through(&self, view: View) -> Vec<u64> {
        self.robin_after(view.get()).turns
    }

    /// Moves the window so that queries near `view` are look-ups.
    pub fn move_to(&mut self, view: View) {
        let end = view.get().saturating_add(WINDOW_AHEAD);
        let start = view.get().saturating_sub(WINDOW_BEHIND);
        if start < self.before || start > self.robin.view {
            self.robin = self.robin_after(start);
            self.before = start;
            self.window.clear();
        }
        while self.robin.view < end {
            let next = self.robin.advance(&self.weights, self.period);
            self.window.push_back(next);
        }
        while self.before < start && self.window.pop_front().is_some() {
            self.before = self.before.saturating_add(1);
        }
    }

    fn at(&self, view: View) -> (ValidatorIndex, u64) {
        let place = view.get().checked_sub(self.before).and_then(|place| place.checked_sub(1));
        let known = place.and_then(|place| self.window.get(usize::try_from(place).ok()?));
        known.copied().unwrap_or_else(|| {
            let mut robin = self.robin_after(view.get().saturating_sub(1));
            robin.advance(&self.weights, self.period)
        })
    }

    /// The round robin after `view`, whatever that is.
    fn robin_after(&self, view: u64) -> Robin {
        let start = view.saturating_sub(view.checked_rem(self.period).unwrap_or_default());
        let mut robin = if (start..=view).contains(&self.robin.view) {
            self.robin.clone()
        } else {
            Robin::at_period_start(&self.weights, self.period, start)
        };
        while robin.view < view {
            robin.advance(&self.weights, self.period);
        }
        robin
    }
}

#[cfg(test)]
mod tests;
