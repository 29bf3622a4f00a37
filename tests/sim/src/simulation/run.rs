//! One schedule from its seed: faults for a while, then a network that behaves, in which every honest node must get
//! on.

use super::plan::Plan;
use super::random::Random;
use super::totals::Totals;
use super::world::World;

/// After the faults have stopped, every honest node has a new final block within this many milliseconds: a timeout and a
/// resend interval at their caps, and views of a third of the leaders that give nothing.
const MOVES_WITHIN: u64 = 20_000;
/// And the height that the schedule aims at within this many.
const DONE_WITHIN: u64 = 240_000;

/// Who lost its disk executes everything up to the recovery anew, and here fetches the batches block by block, from peers drawn by
/// lot: so many milliseconds a block come first. Seed 1804754467385435810 took 20.2 s for 215 blocks.
const REPLAY_PER_BLOCK: u64 = 150;

/// Runs the schedule of a seed.
///
/// # Errors
/// What went wrong, for people.
pub fn run(seed: u64) -> Result<Totals, String> {
    let mut random = Random::new(seed);
    let plan = Plan::draw(&mut random);
    let describe = |what: String| format!("{what}\nplan: {plan:?}");
    let mut world = World::new(plan.clone(), random);
    run_world(&mut world, &plan).map_err(describe)?;
    Ok(world.totals)
}

/// Runs a world by its plan.
///
/// # Errors
/// What went wrong, for people.
pub fn run_world(world: &mut World, plan: &Plan) -> Result<(), String> {
    let at = |world: &World, what: String| {
        let nodes = world.nodes.iter().enumerate().map(|(index, node)| {
            let core = node.core.as_ref();
            let view = core.map(|core| core.view().get());
            let state = core.map(syndic_consensus::agreement::Simplex::voting_state);
            format!("  node {index}: height {} view {view:?} liar {:?} {state:?}", node.height(), node.liar)
        });
        format!("at {} ms: {what}\n{}", world.now, nodes.collect::<Vec<_>>().join("\n"))
    };
    world.run_until(plan.faults_until, |_| false).map_err(|what| at(world, what))?;
    if plan.loses_quorum {
        world.recover().map_err(|what| at(world, what))?;
    }
    if let Some(length) = plan.outage {
        world.cut_off(length).map_err(|what| at(world, what))?;
    }
    let recovered = world.nodes[0].disk.recovery.as_ref().map_or(0, |recovery| recovery.content.height.get());
    let stopped = world.now.max(plan.faults_until) + recovered * REPLAY_PER_BLOCK;
    let goal = world.highest() + 1;
    world.run_until(stopped + MOVES_WITHIN, |world| world.lowest() >= goal).map_err(|what| at(world, what))?;
    if world.lowest() < goal {
        if world.is_held_up_by_forgetting() {
            return Ok(());
        }
        return Err(at(world, format!("no new final block on every honest node {MOVES_WITHIN} ms after the faults")));
    }
    let goal = plan.blocks.max(goal + 10);
    world.run_until(stopped + DONE_WITHIN, |world| world.lowest() >= goal).map_err(|what| at(world, what))?;
    if world.lowest() < goal {
        return Err(at(world, format!("height {goal} not reached {DONE_WITHIN} ms after the faults")));
    }
    (world.totals.time, world.totals.blocks) = (world.now, world.highest());
    world.totals.contradictions = world.checkers.contradictions;
    Ok(())
}

/// Runs a plan to its end, with the luck of seed 1; for scenarios.
///
/// # Panics
/// A promise was broken.
pub fn runs(plan: &Plan) -> World {
    let mut world = World::new(plan.clone(), Random::new(1));
    run_world(&mut world, plan).unwrap();
    world
}

/// Goes on until these nodes have a height; for scenarios.
///
/// # Panics
/// They do not get there within so many milliseconds, or a promise was broken.
pub fn reaches(world: &mut World, height: u64, within: u64, nodes: &[usize]) {
    let is_there = |world: &World| nodes.iter().all(|node| world.nodes[*node].height() >= height);
    world.run_until(world.now + within, is_there).unwrap();
    let heights: Vec<u64> = world.nodes.iter().map(|node| node.height()).collect();
    assert!(is_there(world), "height {height} not reached within {within} ms: {heights:?} at {}", world.now);
}
