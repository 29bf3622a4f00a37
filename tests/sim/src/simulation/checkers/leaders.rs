//! The order of the leaders in an epoch, computed anew; and that each leads as often as its weight says.

/// Who leads when.
#[derive(Debug)]
pub(super) struct Leaders {
    /// Leader and turn of each view from 1 on.
    views: Vec<(usize, u64)>,
    credits: Vec<i64>,
    turns: Vec<u64>,
}

impl Leaders {
    /// No view has begun.
    pub(super) fn new(validators: usize) -> Self {
        Self { views: Vec::new(), credits: vec![0; validators], turns: vec![0; validators] }
    }

    /// Everybody gains its weight; who has most leads, the first of equals, and pays the total.
    pub(super) fn of(&mut self, view: u64, weights: &[u64]) -> (usize, u64) {
        while (self.views.len() as u64) < view {
            self.credits.iter_mut().zip(weights).for_each(|(credit, weight)| *credit += *weight as i64);
            let most = *self.credits.iter().max().unwrap();
            let leader = self.credits.iter().position(|credit| *credit == most).unwrap();
            self.credits[leader] -= weights.iter().sum::<u64>() as i64;
            self.turns[leader] += 1;
            self.views.push((leader, self.turns[leader]));
        }
        self.views[view as usize - 1]
    }

    /// Leader and turn of the views up to one.
    pub(super) fn through(&mut self, view: u64, weights: &[u64]) -> &[(usize, u64)] {
        if view > 0 {
            self.of(view, weights);
        }
        &self.views[..view as usize]
    }
}

/// Whether somebody who leads a view as its turn of some number has had its weight's share of all views, to less than a
/// turn.
pub(super) fn is_fair(view: u64, turn: u64, weight: u64, weights: &[u64]) -> bool {
    let total = weights.iter().sum::<u64>();
    (turn * total).abs_diff(view * weight) < total
}
