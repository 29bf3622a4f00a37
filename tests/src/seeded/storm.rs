//! The faults of a seeded run. Up to three overlap, so the chain may halt; each ends by itself.

use super::plan::Distance;
use super::world::{ARCHIVE, World};
use super::{Check, Failure, changes, clients};
use futures::future::{try_join, try_join_all};
use rustix::process::Signal;
use std::cell::Cell;
use std::rc::Rc;
use syndic_node_core::process::host::Step;
use syndic_sim::simulation::random::Random;

const STEPS: [Step; 4] = [Step::Keep, Step::Listen, Step::Agree, Step::Execute];

/// Draws faults for the length of the storm, while clients pay and operators make their changes. Returns when all have ended.
pub(super) async fn rage(world: &Rc<World>) -> Result<(), Failure> {
    let (end, is_over) = (world.now() + world.plan.storm_length, Rc::new(Cell::new(false)));
    let seen = is_over.clone();
    world.spawn(clients::pay_until(world.clone(), move || seen.get()));
    let sequence = async || {
        while world.now() < end {
            world.sleep(pause(world)).await;
            strike(world).await?;
        }
        Ok(())
    };
    let faults = async {
        let ended =
            try_join_all(world.plan.sequences.iter().map(|own| world.drawing_from(own.clone(), sequence()))).await;
        is_over.set(true);
        ended
    };
    try_join(faults, changes::make(world)).await.map(drop)
}

/// The time until the next fault, in milliseconds. It ends early at the end of an epoch, when nodes have most to hand over.
fn pause(world: &World) -> u64 {
    let (drawn, now) = (world.draw(0, 5_000), world.cluster.now());
    drawn.min(world.parameters.epoch_end(now).since(now) + drawn % (6 * (world.usual_delay() + 20)))
}

/// A short, a middling or a long time, in milliseconds. Connections time out after 10 s.
fn duration(world: &World) -> u64 {
    let (low, high) = world.pick(&[(10, 1_000), (1_000, 8_000), (8_000, 30_000)]);
    world.draw(low, high)
}

/// Draws one fault, and returns when it has ended.
async fn strike(world: &World) -> Result<(), Failure> {
    let (all, time) = (world.machines_in_service(), duration(world));
    // Second machines have most to do when their first one fails.
    let first_machine = world.pick(&[world.plan.replica_of, world.plan.standby_of, None, None]);
    let (one, other) = (first_machine.unwrap_or_else(|| world.pick(&all)), world.pick(&all));
    let names = (world.name(one), world.name(other));
    // That machine alone, or its whole institution.
    let is_whole = world.chance(500);
    let is_struck =
        |place: usize| place == one || is_whole && world.machines[place].institution == world.machines[one].institution;
    let struck: Vec<bool> = (0..world.machines.len()).map(is_struck).collect();
    match world.draw(0, 15) {
        0 => {
            world.note("one-way cut", format_args!("{names:?} for {time} ms"));
            world.disturb(time, move |from, to| ((from, to) != (one, other)).then_some(0)).await;
        }
        1 => {
            world.note("cut", format_args!("{names:?} for {time} ms"));
            world
                .disturb(time, move |from, to| (![(one, other), (other, one)].contains(&(from, to))).then_some(0))
                .await;
        }
        2 | 3 => {
            let side: Vec<bool> = struck.iter().map(|is_struck| *is_struck || world.chance(150)).collect();
            world.note("partition", format_args!("{side:?} for {time} ms"));
            world.disturb(time, move |from, to| (side[from] == side[to]).then_some(0)).await;
        }
        4 => {
            let distance = Distance::draw(&mut world.random.borrow_mut(), world.plan.founders);
            world.note("distance", format_args!("{distance:?}"));
            world.set_distance(distance);
        }
        5 => {
            world.note("late links", format_args!("to {struck:?}"));
            // Each step is shorter than the time after which a connection ends, so messages keep arriving.
            for (delay, time) in [(7_000, 9_000), (14_000, 9_000), (21_000, 13_000)] {
                let struck = struck.clone();
                world.disturb(time, move |from, to| Some(if struck[to] && !struck[from] { delay } else { 0 })).await;
            }
        }
        6 => {
            let free: Vec<usize> = all.into_iter().filter(|place| !world.machines[*place].is_taken.get()).collect();
            world.note("all killed", format_args!("{free:?}"));
            try_join_all(free.iter().map(|place| alone(world, *place, restart(world, *place, Signal::KILL, 3_000))))
                .await?;
        }
        _ => alone(world, one, strike_machine(world, one, time)).await?,
    }
    Ok(())
}

/// Does something to a machine as soon as nothing else does.
pub(super) async fn alone<T>(world: &World, place: usize, work: impl Future<Output = T>) -> T {
    while world.machines[place].is_taken.replace(true) {
        world.sleep(100).await;
    }
    let result = work.await;
    // What it accepted while it was slow gets to its disk.
    world.sleep(200).await;
    world.machines[place].is_taken.set(false);
    result
}

async fn restart(world: &World, place: usize, signal: Signal, down_max: u64) -> Result<(), Failure> {
    world.end(place, signal).await?;
    world.sleep(world.draw(down_max / 4, down_max)).await;
    world.restart(place);
    Ok(())
}

async fn strike_machine(world: &World, place: usize, time: u64) -> Result<(), Failure> {
    let note = |kind: &str| world.note(kind, format_args!("{} for {time} ms", world.name(place)));
    match world.draw(0, if place == ARCHIVE { 7 } else { 9 }) {
        0 | 1 => {
            note("kill");
            restart(world, place, Signal::KILL, time).await?;
        }
        2 => {
            note("stop");
            restart(world, place, Signal::TERM, time).await?;
        }
        3 => {
            note("pause");
            world.host(place).signal(Signal::STOP);
            world.sleep(time).await;
            world.host(place).signal(Signal::CONT);
        }
        4 => {
            let error = world.pick(&[-60_000, -4_000, -1_000, -600, 600, 1_000, 4_000, 60_000]);
            world.note("wrong clock", format_args!("{} by {error} ms for {time} ms", world.name(place)));
            world.host(place).set_clock_ahead(error);
            world.sleep(time).await;
            world.host(place).set_clock_ahead(0);
        }
        5 | 6 => {
            let (mut random, permille) = (Random::new(world.draw(0, u64::MAX - 1)), world.draw(300, 900));
            note("slow steps");
            world.host(place).set_scheduler(Some(Box::new(move |_| random.permille(permille))));
            world.sleep(time).await;
            world.host(place).set_scheduler(None);
        }
        7 => {
            let stalled = world.pick(&[STEPS, [Step::Execute; 4]].concat());
            // The other steps share one thread with consensus here, so its queue must not fill.
            let time = if stalled == Step::Agree { time.min(3_000) } else { time };
            world.note("stalled step", format_args!("{stalled:?} of {} for {time} ms", world.name(place)));
            world.host(place).set_scheduler(Some(Box::new(move |step| step == stalled)));
            world.sleep(time).await;
            world.host(place).set_scheduler(None);
        }
        8 => {
            note("lost chain");
            lose_chain(world, place).await?;
            world.restart(place);
        }
        _ => {
            note("restore");
            restore(world, place, time).await?;
        }
    }
    Ok(())
}

/// Kills a node, and deletes its chain and its batches. Its vote journal stays.
async fn lose_chain(world: &World, place: usize) -> Result<(), Failure> {
    world.end(place, Signal::KILL).await?;
    world.may_lose(place, 0..world.now() + 1);
    let stores = ["chain", "batches"].map(|store| world.node(place).directory.join("data").join(store));
    stores.iter().filter(|store| store.exists()).for_each(|store| std::fs::remove_dir_all(store).unwrap());
    Ok(())
}

/// Backs a node up, lets it run for a time, and replaces its chain with the backup.
async fn restore(world: &World, place: usize, time: u64) -> Result<(), Failure> {
    // A node that is still joining has nothing to back up.
    if world.get(place, "/v1/status").await.is_none() {
        return Ok(());
    }
    let backup = world.network.argument(&format!("backup-{place}-{}", world.now()));
    let maintain = |command: &str| match world.node(place).maintain(&[command, &backup]) {
        said if said.status == 0 => Ok(()),
        said => Check::Crash.failed(format!("{command} of {}: {said:?}", world.name(place))),
    };
    world.end(place, Signal::TERM).await?;
    maintain("backup")?;
    world.restart(place);
    world.sleep(time).await;
    lose_chain(world, place).await?;
    maintain("restore")?;
    world.restart(place);
    Ok(())
}
