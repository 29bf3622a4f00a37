//! Real nodes under one seed, which draws the consortium, the workload and the faults. The same seed gives the same run.
//!
//! A run has a calm period, a storm, a recovery and a second calm period. Then a checker compares what the clients were told with
//! the blocks. `docs/internals/seeded-clusters.md` describes the faults and the checks.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what this can't do ends the run that asked for it")]

mod blocks;
mod changes;
mod checker;
mod clients;
mod history;
mod plan;
pub mod planted;
mod process;
mod storm;
mod world;

pub use process::Runner;

use crate::network::cluster::Cluster;
use history::Calm;
use plan::{Distance, Plan};
use rustix::process::Signal;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;
use std::rc::Rc;
use std::time::Duration;
use syndic_sim::simulation::random::Random;
use syndic_types::calendar::DAY;
use syndic_types::dated_keys::KeyDate;
use world::{ARCHIVE, World};

/// How long the nodes may take to recover once the faults have ended, in milliseconds.
const PATIENCE: u64 = 300_000;
/// How long a node may need to notice a mended link or a new distance, in milliseconds.
const SETTLING: u64 = 8_000;

/// A node that lacks fewer blocks than about this executes them, and takes no snapshot.
const STATE_SYNC_BLOCKS: usize = 270;

/// The kind of promise that a run broke.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Check {
    /// Two nodes have different blocks or states at one height.
    Fork,
    /// A client was told an outcome that the blocks do not have, or a transaction is in them twice.
    Outcome,
    /// A receipt or a read differs from the serial model.
    Serial,
    /// An answer without the mark of a stale node is too old.
    Stale,
    /// An accepted transaction was never executed.
    Stranded,
    /// A leader missed its slot in a calm period.
    MissedSlot,
    /// A validator was jailed or replaced in a calm period.
    LostSeat,
    /// A request failed or took too long in a calm period.
    Slow,
    /// The nodes did not recover.
    Stuck,
    /// A node ended by itself, panicked, or was banned.
    Crash,
}

/// Why a run failed.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Failure {
    /// What did not hold.
    pub check: Check,
    /// Where and when.
    pub detail: String,
}

impl Check {
    fn failed<T>(self, detail: String) -> Result<T, Failure> {
        Err(Failure { check: self, detail })
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}: {}", self.check, self.detail)
    }
}

/// What a run did.
#[derive(Debug, Clone, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct Report {
    /// The hash of all packets and journal writes.
    pub fingerprint: u64,
    /// Its virtual time.
    pub seconds: u64,
    /// How many requests the clients made.
    pub requests: usize,
    /// The kinds of fault and change that happened.
    pub kinds: BTreeSet<String>,
    /// Why it failed.
    pub failure: Option<String>,
}

/// Runs a seed in this process, which [`Runner`] has started. With `logs`, it prints each event, and copies the nodes' logs and
/// the clients' history there.
pub fn run(seed: u64, logs: Option<&Path>) -> Report {
    let mut random = Random::new(seed);
    let world = World::found(Plan::draw(&mut random), random, logs.is_some());
    let outcome = world.run(scenario(world.clone())).and_then(|()| world.check_logs());
    logs.inspect(|directory| world.save_logs(directory));
    Report {
        fingerprint: world.cluster.fingerprint(),
        seconds: world.now() / 1000,
        requests: world.history.borrow().calls.len(),
        kinds: world.kinds(),
        failure: outcome.err().map(|failure| failure.to_string()),
    }
}

async fn scenario(world: Rc<World>) -> Result<(), Failure> {
    let plan = world.plan.clone();
    (0..plan.founders).for_each(|founder| world.start(founder));
    world.until("the founders vote", async || are_settled(&world).await.is_ok()).await?;
    age(&world).await?;
    changes::add_second_machines(&world).await?;
    world.spawn(clients::read(world.clone()));
    calm(&world, plan.distances[0]).await?;
    storm::rage(&world).await?;
    calm(&world, plan.distances[1]).await?;
    clients::conclude(&world).await?;
    let blocks = blocks::read(&world).await?;
    checker::check(&world.history.borrow(), &blocks)
}

/// Gives the chain the days and the blocks that the plan wants before the first calm period.
async fn age(world: &World) -> Result<(), Failure> {
    for day in 1..=world.plan.days_old {
        for _ in 0..3 {
            clients::pay_once(world).await;
        }
        world.note("old chain", format_args!("a day passes"));
        // The last one ends about when the storm is, so that dated keys leave the window then.
        let until_midnight = KeyDate::of(world.cluster.now()).end_after(0).since(world.cluster.now());
        Cluster::skip(Duration::from_millis(if day < world.plan.days_old { DAY } else { until_midnight - 65_000 }));
        world.sleep(2_000).await;
    }
    let Some(absent) = world.plan.absent else { return Ok(()) };
    world.note("long absence", format_args!("{}", world.name(absent)));
    world.end(absent, Signal::KILL).await?;
    world.machines[absent].is_in_service.set(false);
    for _ in 0..STATE_SYNC_BLOCKS {
        clients::pay_once(world).await;
    }
    world.next_epoch().await?;
    world.start(absent);
    Ok(())
}

/// Waits until all is well at the start of an epoch, and then pays one payment at a time until the next epoch has begun. The
/// clocks differ within the tolerance.
async fn calm(world: &Rc<World>, distance: Distance) -> Result<(), Failure> {
    world.set_distance(distance);
    let clock_spread = world.skew_clocks();
    world.sleep(SETTLING).await;
    let deadline = world.now() + PATIENCE;
    loop {
        changes::unjail(world).await?;
        world.next_epoch().await?;
        // The others may enter the epoch a few message delays later.
        world.sleep(1_000).await;
        match are_settled(world).await {
            Ok(()) => break,
            Err(cause) if world.now() > deadline => return Check::Stuck.failed(cause),
            Err(cause) => world.say(format_args!("not settled: {cause}")),
        }
    }
    world.say(format_args!("calm: {distance:?}, clocks within {clock_spread} ms"));
    let (first, from) = (world.ask(ARCHIVE, "/v1/status").await?, world.now());
    let members_before = world.ask(ARCHIVE, "/v1/institutions").await?;
    let end = from + world.plan.epoch_length + 1_000;
    while world.now() < end {
        clients::pay_once(world).await;
        world.sleep(world.draw(0, world.plan.calm_pause_max)).await;
    }
    let (last, members_after) =
        (world.ask(ARCHIVE, "/v1/status").await?, world.ask(ARCHIVE, "/v1/institutions").await?);
    let calm = Calm {
        times: from..world.now(),
        heights: history::number(&first, "height")..history::number(&last, "height"),
        machines: world.machines_in_service().into_iter().map(|place| world.name(place)).collect(),
        members: [members_before, members_after],
        delay: distance.longest(),
        clock_spread,
    };
    world.history.borrow_mut().calms.push(calm);
    Ok(())
}

/// Whether every member validates with its registered key, and all its machines are current. The error says what is missing.
async fn are_settled(world: &Rc<World>) -> Result<(), String> {
    let mut voting = BTreeSet::new();
    for machine in world.machines_in_service() {
        let name = world.name(machine);
        let reply = world.get(machine, "/v1/status").await.ok_or(format!("{name} does not answer"))?;
        if reply.is_stale || reply.body["is_synced"] != true {
            return Err(format!("{name} is not current: {}", reply.body));
        }
        if reply.body["voting"]["state"] == "voting" {
            voting.insert(reply.body["voting"]["vote_key"].to_string());
        }
    }
    let members = world.ask(ARCHIVE, "/v1/institutions").await.map_err(|failure| failure.detail)?;
    let active = members["institutions"].as_array().unwrap().iter().filter(|member| member["status"] == "active");
    let candidates: BTreeSet<String> = active.map(|member: &Value| member["vote_key"].to_string()).collect();
    if voting == candidates { Ok(()) } else { Err(format!("the keys {voting:?} vote, but the members are {members}")) }
}
