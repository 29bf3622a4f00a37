//! The search itself: every state of the world that can be reached, breadth first.

use super::groups::{Actions, Groups};
use super::local::{self, Action, Locals};
use super::rules::{Ballots, Book, Numbers};
use crate::simulation::members;
use std::collections::{HashMap, HashSet, VecDeque};
use std::fmt;
use std::hash::{BuildHasherDefault, Hasher};
use std::time::{Duration, Instant};
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_types::hash::Digest;
use syndic_types::numbers::View;
use syndic_types::validator_set::ValidatorSet;

/// Validators of a search.
const VALIDATORS: u16 = 4;
/// How many of them make a quorum.
const QUORUM: usize = 3;

/// What to search.
#[derive(Debug, Clone)]
pub struct Bounds {
    /// Who lies.
    pub liars: Vec<u16>,
    /// Through how many views.
    pub views: u64,
    /// Whether processes are killed.
    pub restarts: bool,
    /// Whether every state is searched by itself: slow, and what the search by groups is compared with.
    pub is_plain: bool,
    /// How long at most.
    pub time: Duration,
}

/// What was found.
#[derive(Debug)]
pub struct Found {
    /// States of the world, or groups of them.
    pub states: usize,
    /// The different things that all together had signed in them.
    pub histories: usize,
    /// States of each honest node.
    pub locals: Vec<usize>,
    /// Whether there is no other state.
    pub is_complete: bool,
    /// The first rule that was broken, and what had happened by then.
    pub broken: Option<String>,
}

impl fmt::Display for Found {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let end = if self.is_complete { "all" } else { "not all, the time was over" };
        write!(formatter, "{} groups of states of the world ({end}), ", self.states)?;
        write!(formatter, "{} sets of signatures, states of the nodes {:?}", self.histories, self.locals)?;
        match &self.broken {
            Some(broken) => write!(formatter, "\nBROKEN: {broken}"),
            None => Ok(()),
        }
    }
}

/// The group of each honest node.
type World = [u32; QUORUM];

/// Numbers of states are mixed by a multiplication; they need no protection from an adversary.
#[derive(Default)]
struct Mixer(u64);

impl Hasher for Mixer {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.as_chunks().0.iter().for_each(|word| self.write_u64(u64::from(u32::from_le_bytes(*word))));
    }

    fn write_u64(&mut self, number: u64) {
        let mixed = (self.0 ^ number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ mixed >> 32;
    }
}

type Mixed = BuildHasherDefault<Mixer>;

struct Search {
    bounds: Bounds,
    set: ValidatorSet,
    schedule: LeaderSchedule,
    batches: Vec<Digest>,
    nodes: Vec<Groups>,
    book: Book,
    /// What may happen to anybody, by what has a quorum and what was proposed.
    actions: HashMap<(Numbers, Numbers), Actions, Mixed>,
    /// The sets of subjects with a quorum that were checked.
    checked: HashSet<Numbers, Mixed>,
}

/// Searches through every order of events.
pub fn search(bounds: Bounds) -> Found {
    let set = members::set(&[1; VALIDATORS as usize]);
    let batches = local::batches(u8::try_from(bounds.views).unwrap() + 3);
    let mut book = Book::default();
    let honest = (0..VALIDATORS).filter(|index| !bounds.liars.contains(index));
    let node = |own| Groups::new(Locals::new(own, &set, batches.clone(), &mut book), bounds.is_plain);
    let nodes: Vec<Groups> = honest.map(node).collect();
    let schedule = LeaderSchedule::new(&set);
    let batches = batches.iter().map(|batch| batch.digest).collect();
    let (actions, checked) = (HashMap::default(), HashSet::default());
    Search { bounds, set, schedule, batches, nodes, book, actions, checked }.run()
}

impl Search {
    fn run(mut self) -> Found {
        let began = Instant::now();
        let mut seen: HashSet<World, Mixed> = HashSet::default();
        let first = self.closed([0; QUORUM]);
        let mut waiting = VecDeque::from([first]);
        seen.insert(first);
        let mut broken = self.book.take_broken();
        while broken.is_none() && began.elapsed() < self.bounds.time {
            let Some(world) = waiting.pop_front() else { break };
            let actions = self.actions(world);
            for node in 0..self.nodes.len() {
                for next in self.nodes[node].steps(world[node], &actions, &mut self.book).next.iter() {
                    let mut reached = world;
                    reached[node] = *next;
                    let reached = self.closed(reached);
                    if seen.insert(reached) {
                        broken = broken.or_else(|| self.check(reached));
                        waiting.push_back(reached);
                    }
                }
            }
            broken = broken.or_else(|| self.book.take_broken());
        }
        let locals = self.nodes.iter().map(|node| node.locals.count()).collect();
        let histories: HashSet<Vec<&Ballots>> = seen.iter().map(|world| self.ballots(*world).collect()).collect();
        let is_complete = waiting.is_empty() && broken.is_none();
        Found { states: seen.len(), histories: histories.len(), locals, is_complete, broken }
    }

    /// The same with all that the nodes may do without signing anything.
    fn closed(&mut self, mut world: World) -> World {
        let actions = self.actions(world);
        for (group, node) in world.iter_mut().zip(&mut self.nodes) {
            *group = node.steps(*group, &actions, &mut self.book).closed;
        }
        world
    }

    fn ballots(&self, world: World) -> impl Iterator<Item = &Ballots> {
        self.nodes.iter().zip(world).map(|(node, group)| node.ballots(group))
    }

    /// What has a quorum, the liars' votes counted.
    fn certified(&self, world: World) -> Numbers {
        let mut votes = [Numbers::default(); VALIDATORS as usize];
        votes.iter_mut().zip(self.ballots(world)).for_each(|(votes, ballots)| *votes = ballots.votes);
        Numbers::in_at_least(&votes[..self.nodes.len()], QUORUM - self.bounds.liars.len())
    }

    /// What may happen to any node now.
    fn actions(&mut self, world: World) -> Actions {
        let certified = self.certified(world);
        let proposed = self.ballots(world).fold(Numbers::default(), |all, ballots| all.or(ballots.proposals));
        if let Some(known) = self.actions.get(&(certified, proposed)) {
            return known.clone();
        }
        let mut actions = vec![Action::Timer];
        if self.bounds.restarts {
            actions.push(Action::Restart);
        }
        let views = self.bounds.views;
        actions.extend(certified.iter().filter(|number| self.book.view(*number) <= views).map(Action::Certificate));
        let near = |number: &usize| self.book.proposal(*number).block.view.get() <= views;
        actions.extend(proposed.iter().filter(near).map(Action::Proposal));
        actions.extend(self.lies(certified));
        let actions: Actions = (u32::try_from(self.actions.len()).unwrap(), actions.into());
        self.actions.insert((certified, proposed), actions.clone());
        actions
    }

    /// The blocks that liars can propose by now: on the genesis, and on what is notarized.
    fn lies(&mut self, certified: Numbers) -> Vec<Action> {
        let mut lies = Vec::new();
        for view in 1..=self.bounds.views {
            let (leader, turn) = (self.schedule.leader(View::new(view)), self.schedule.turn(View::new(view)));
            if !self.bounds.liars.contains(&leader.0) {
                continue;
            }
            let mut parents = vec![local::genesis()];
            parents.extend(certified.iter().filter_map(|number| self.book.notarized(number)));
            for parent in parents.iter().filter(|parent| parent.view.get() < view) {
                let proposed = self.book.lies(view, parent, (leader, &self.set), (turn, &self.batches));
                lies.extend(proposed.map(Action::Proposal));
            }
        }
        lies
    }

    fn check(&mut self, world: World) -> Option<String> {
        let certified = self.certified(world);
        if !self.checked.insert(certified) {
            return None;
        }
        let (one, other) = certified.pair(|one, other| !self.book.agree(one, other))?;
        let said = self.ballots(world).map(|ballots| {
            let said = ballots.votes.iter().map(|number| format!("\n    {}", self.book.describe(number)));
            format!("\n  an honest one said{}", said.collect::<String>())
        });
        let (one, other) = (self.book.describe(one), self.book.describe(other));
        Some(format!("both have a quorum: {one} and {other}{}", said.collect::<String>()))
    }
}
