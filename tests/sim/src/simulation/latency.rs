//! How long a payment takes over long links while every validator submits, in a network without faults.
//!
//! Each node seals as a real one does on long links: when its previous batch is executed, or after the seal interval.

use super::checkers::Broken;
use super::plan::Plan;
use super::random::Random;
use super::world::World;
use std::collections::BTreeMap;
use syndic_types::genesis::Parameters;
use syndic_types::hash::Digest;

/// How often the nodes look whether to seal, in milliseconds.
const TICK: u64 = 5;
/// Simulated milliseconds within which the network must start, and within which it must finish after the load.
const TIME_LIMIT: u64 = 60_000;

/// A network and its load.
#[derive(Debug, Clone, Copy)]
pub struct Load {
    /// How many validators there are.
    pub validators: usize,
    /// The one-way delay of every link, in milliseconds.
    pub delay: u64,
    /// The parameter of that name.
    pub block_batches_max: u16,
    /// For how many milliseconds each node receives a payment in every tick.
    pub duration: u64,
}

/// Mean milliseconds from a payment's arrival at a node until that node has executed it.
#[derive(Debug, Clone, Copy)]
pub struct Latency {
    /// Of the payments of the load's second third. The first third fills the pipeline.
    pub middle: u64,
    /// Of those of the last third. It is greater if a backlog grows.
    pub last: u64,
}

#[derive(Default)]
struct Author {
    /// When each unsealed payment arrived.
    waiting: Vec<u64>,
    /// The same for each batch that is not executed.
    sealed: BTreeMap<Digest, Vec<u64>>,
    /// The previous batch, and when the next one is due at the latest.
    previous: Option<(Digest, u64)>,
    /// How many blocks of the node's chain were read.
    blocks_read: usize,
}

/// Runs a load.
///
/// # Errors
/// A check of the simulation failed, or a payment was not executed.
pub fn measure(load: Load) -> Result<Latency, Broken> {
    let Load { validators, delay, block_batches_max, duration } = load;
    let parameters = Parameters { epoch_length: 0, protocol: 1, block_batches_max, ..Parameters::DEFAULT };
    let plan = Plan { parameters, remoteness: vec![delay; validators], ..Plan::calm(validators) }.without_load();
    let mut world = World::new(plan, Random::new(1));
    world.run_until(TIME_LIMIT, |world| world.lowest() >= 1)?;
    let began = world.now;
    let mut authors: Vec<Author> = (0..validators).map(|_| Author::default()).collect();
    let mut thirds = [(0, 0); 3];
    while world.now < began + duration || authors.iter().any(Author::has_payments) {
        if world.now > began + duration + TIME_LIMIT {
            return Err("some payments were never executed".to_owned());
        }
        let active = authors.iter().filter(|author| !author.sealed.is_empty()).count();
        for (node, author) in authors.iter_mut().enumerate() {
            for arrived in author.take_executed(&world, node) {
                let (sum, count) = &mut thirds[((arrived - began) * 3 / duration) as usize];
                *sum += world.now - arrived;
                *count += 1;
            }
            if world.now < began + duration {
                author.waiting.push(world.now);
            }
            let interval = world.distance_of(node).seal_interval(active, &parameters);
            author.seal_if_due(&mut world, node, interval.ok_or("the links are too short")?);
        }
        world.pass(TICK)?;
    }
    let [_, middle, last] = thirds.map(|(sum, count): (u64, u64)| sum / count.max(1));
    Ok(Latency { middle, last })
}

impl Author {
    fn has_payments(&self) -> bool {
        !(self.waiting.is_empty() && self.sealed.is_empty())
    }

    /// Removes the payments that the node has executed since the last call, and gives their times of arrival.
    fn take_executed(&mut self, world: &World, node: usize) -> Vec<u64> {
        let disk = &world.nodes[node].disk;
        let executed = &disk.chain[std::mem::replace(&mut self.blocks_read, disk.chain_synced)..disk.chain_synced];
        let batches = executed.iter().flat_map(|executed| &executed.block.batches);
        batches.filter_map(|batch| self.sealed.remove(batch)).flatten().collect()
    }

    fn seal_if_due(&mut self, world: &mut World, node: usize, interval: u64) {
        let is_paused = self.previous.is_some_and(|(batch, due)| self.sealed.contains_key(&batch) && world.now < due);
        if !is_paused && !self.waiting.is_empty() {
            let batch = world.seal_by(node);
            self.sealed.insert(batch, std::mem::take(&mut self.waiting));
            self.previous = Some((batch, world.now + interval));
        }
    }
}
