//! States of one node that the others can't tell apart, taken together.
//!
//! Nodes know of each other only what they signed, and what may arrive only grows. So a step in which a node signs nothing changes
//! nothing for the others, and can come before or after any step of theirs. A group is all that a node may be in, given the order in
//! which all nodes signed so far; every choice of one state from each node's group is a state of the world, and there are no others
//! (the subset construction, with silent steps).

use super::local::{Action, Locals};
use super::rules::{Ballots, Book};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

/// What may happen to any node, with a number for just that.
pub type Actions = (u32, Rc<[Action]>);

/// What actions make of a group.
#[derive(Clone)]
pub struct Steps {
    /// The group with all that silent steps lead to.
    pub closed: u32,
    /// The groups that it is in after signing something.
    pub next: Rc<[u32]>,
}

/// All groups of one validator that were met. The first has the state in which it begins.
pub struct Groups {
    /// Their states.
    pub locals: Locals,
    /// Whether each state is a group of its own, and no step counts as silent.
    is_plain: bool,
    /// Each ascending.
    groups: Vec<Rc<[u32]>>,
    known: HashMap<Rc<[u32]>, u32>,
    /// By group and actions.
    steps: HashMap<(u32, u32), Steps>,
}

impl Groups {
    /// A validator that has done nothing.
    pub fn new(locals: Locals, is_plain: bool) -> Self {
        let mut groups = Self { locals, is_plain, groups: Vec::new(), known: HashMap::new(), steps: HashMap::new() };
        groups.number(BTreeSet::from([0]));
        groups
    }

    /// What the validator has said in all states of a group.
    pub fn ballots(&self, group: u32) -> &Ballots {
        self.locals.ballots(self.groups[group as usize][0])
    }

    /// What actions make of a group.
    pub fn steps(&mut self, group: u32, (number, actions): &Actions, book: &mut Book) -> Steps {
        if let Some(known) = self.steps.get(&(group, *number)) {
            return known.clone();
        }
        let said = *self.ballots(group);
        let mut waiting = self.groups[group as usize].to_vec();
        let mut closed = vec![false; self.locals.count()];
        waiting.iter().for_each(|state| closed[*state as usize] = true);
        let mut next: BTreeMap<(Ballots, Option<u32>), BTreeSet<u32>> = BTreeMap::new();
        while let Some(state) = waiting.pop() {
            for action in actions.iter() {
                let after = self.locals.after(state, *action, book);
                closed.resize(self.locals.count(), false);
                if closed[after as usize] {
                    continue;
                }
                let ballots = *self.locals.ballots(after);
                if ballots == said && !self.is_plain {
                    closed[after as usize] = true;
                    waiting.push(after);
                } else {
                    next.entry((ballots, self.is_plain.then_some(after))).or_default().insert(after);
                }
            }
        }
        let closed = self.number((0..).zip(closed).filter(|(_, is_in)| *is_in).map(|(state, _)| state).collect());
        let steps = Steps { closed, next: next.into_values().map(|states| self.number(states)).collect() };
        self.steps.insert((group, *number), steps.clone());
        self.steps.insert((closed, *number), steps.clone());
        steps
    }

    fn number(&mut self, states: BTreeSet<u32>) -> u32 {
        let (states, fresh): (Rc<[u32]>, _) = (states.into_iter().collect(), u32::try_from(self.groups.len()).unwrap());
        let number = *self.known.entry(states.clone()).or_insert(fresh);
        if number == fresh {
            self.groups.push(states);
        }
        number
    }
}
