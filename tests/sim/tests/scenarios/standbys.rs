//! Take-overs between an institution's two machines. Throughout, the checkers require that one machine signs for a seat in an
//! epoch, and that no seat contradicts itself.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use syndic_sim::simulation::members::PARAMETERS;
use syndic_sim::simulation::plan::Plan;
use syndic_sim::simulation::random::Random;
use syndic_sim::simulation::run::{reaches, run_world};
use syndic_sim::simulation::totals::Fault;
use syndic_sim::simulation::world::World;
use syndic_types::genesis::Parameters;

const EPOCH: u64 = 2_000;
/// The two machines of validator 0, where no other has a standby.
const FIRST: usize = 0;
const SECOND: usize = 4;

fn plan(standbys: Vec<usize>) -> Plan {
    let parameters = Parameters { epoch_length: EPOCH, ..PARAMETERS };
    Plan { parameters, batch_every: 20, ..Plan::calm(4) }.with_standbys(standbys)
}

/// Four validators, of which the first has a registered standby.
fn world() -> World {
    let mut world = World::new(plan(vec![0]), Random::new(1));
    let is_registered = |world: &World| world.knows_standby(SECOND, 0);
    world.run_until(5 * EPOCH, is_registered).unwrap();
    assert!(is_registered(&world));
    world
}

fn gets_the_seat(world: &mut World, node: usize) {
    let signs = |world: &World| world.checkers.seats.newest_signer(0) == Some(node);
    world.run_until(world.now + 10 * EPOCH, signs).unwrap();
    assert!(signs(world), "node {node} does not sign at {} ms", world.now);
}

fn goes_on(world: &mut World, nodes: &[usize]) {
    let goal = world.highest() + 20;
    reaches(world, goal, 30 * EPOCH, nodes);
}

#[test]
fn a_standby_replaces_a_dead_machine_which_returns_as_the_standby() {
    let mut world = world();
    world.crash(FIRST, None);
    gets_the_seat(&mut world, SECOND);
    // Without the second machine's votes there is no quorum now.
    world.crash(3, None);
    goes_on(&mut world, &[1, 2, SECOND]);
    world.boot(3);
    world.boot(FIRST);
    goes_on(&mut world, &[FIRST, 1, 2, 3, SECOND]);
    world.crash(SECOND, None);
    gets_the_seat(&mut world, FIRST);
    goes_on(&mut world, &[FIRST, 1, 2, 3]);
}

#[test]
fn a_machine_that_was_cut_off_finds_its_seat_taken() {
    let mut world = world();
    world.isolate(&[FIRST]);
    gets_the_seat(&mut world, SECOND);
    assert!(
        world.nodes[FIRST].epoch < world.nodes[SECOND].epoch,
        "the first machine is still in an epoch in which it signs"
    );
    world.isolate(&[]);
    goes_on(&mut world, &[FIRST, 1, 2, 3, SECOND]);
    assert_eq!(world.totals.evidence, 0);
}

#[test]
fn a_standby_that_is_cut_off_takes_nothing_over() {
    let mut world = world();
    world.isolate(&[SECOND]);
    world.takes_over.push(SECOND);
    world.run_until(world.now + 3 * EPOCH, |_| false).unwrap();
    world.takes_over.clear();
    assert_eq!(world.checkers.seats.newest_signer(0), Some(FIRST));
    world.isolate(&[]);
    goes_on(&mut world, &[FIRST, 1, 2, 3, SECOND]);
}

#[test]
fn a_take_over_at_the_end_of_an_epoch_moves_the_seat_whichever_epoch_records_it() {
    for before_end in [400, 200, 120, 80, 40, 0] {
        let mut world = world();
        let moment = (world.now / EPOCH + 2) * EPOCH - before_end;
        world.run_until(moment, |_| false).unwrap();
        world.takes_over.push(SECOND);
        gets_the_seat(&mut world, SECOND);
        goes_on(&mut world, &[FIRST, 1, 2, 3, SECOND]);
    }
}

#[test]
fn false_alarms_at_every_institution_are_harmless_under_partitions_and_power_failures() {
    let plan = Plan {
        partition_every: Some(700),
        crash_every: Some(900),
        loses_writes: true,
        faults_until: 6 * EPOCH,
        ..plan(vec![0, 1, 2, 3])
    };
    let mut moved = 0;
    for seed in 0..4 {
        let mut world = World::new(plan.clone(), Random::new(seed));
        run_world(&mut world, &plan).unwrap();
        moved += world.totals.faults.get(&Fault::OtherVoteKey).copied().unwrap_or_default();
    }
    assert!(moved > 0, "no seat moved to another machine");
}
