//! What the operators do in a seeded run. They sign the transactions that the commands would, and repeat them until they end.

use super::clients::{VALIDITY, sign};
use super::history::Reply;
use super::plan::{BANKS, CODES, Change};
use super::storm::alone;
use super::world::{ARCHIVE, Role, World};
use super::{Check, Failure};
use crate::network::ports;
use crate::network::processes::{Said, programs};
use axum::http::Method;
use serde::de::DeserializeOwned;
use std::process::Command;
use syndic_client::api::families::standby::StandbyFile;
use syndic_client::api::genesis_file::InstitutionEntry;
use syndic_types::codec::encode;
use syndic_types::families::standby;
use syndic_types::genesis::Parameters;
use syndic_types::governance::{self, ProposalNumber};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::protocol::PROTOCOL_NEWEST;

fn code(world: &World, place: usize) -> InstitutionCode {
    world.node(place).code.parse().unwrap()
}

fn file<T: DeserializeOwned>(world: &World, place: usize, name: &str) -> T {
    serde_json::from_slice(&std::fs::read(world.node(place).directory.join(name)).unwrap()).unwrap()
}

/// Has an institution's operator send an instruction through any machine, until it is applied.
async fn operate(world: &World, by: InstitutionCode, instruction: Instruction) -> Result<(), Failure> {
    let (key, what) = (world.network.operator_key(by.as_str()), format!("{instruction:?} is applied"));
    let bytes = encode(&sign(world, &key, vec![instruction], world.cluster.now().saturating_add(VALIDITY)));
    let mut last: Option<Reply> = None;
    let is_executed = async || {
        let place = world.pick(&world.machines_in_service());
        last = world.call(place, Method::POST, "/v1/transactions?wait=2000", bytes.clone()).await;
        last.as_ref().is_some_and(|reply| reply.status == 200)
    };
    match (world.until(&what, is_executed).await, last) {
        (Ok(()), Some(reply)) if reply.body["state"] == "applied" => Ok(()),
        (_, last) => Check::Stuck.failed(format!("waited in vain until {what}: {last:?}")),
    }
}

/// Starts the plan's standby and replica.
pub(super) async fn add_second_machines(world: &World) -> Result<(), Failure> {
    if let Some(place) = world.with_role(Role::Standby) {
        let (by, standby) = (code(world, place), file::<StandbyFile>(world, place, "standby.json").registration().ok());
        operate(world, by, standby::Instruction::Set { by, standby }.into()).await?;
    }
    for place in [Role::Standby, Role::Replica].into_iter().filter_map(|role| world.with_role(role)) {
        world.note(&format!("{:?}", world.machines[place].role).to_lowercase(), format_args!("{}", world.name(place)));
        world.start(place);
    }
    Ok(())
}

/// Asks for the release of every jailed member.
pub(super) async fn unjail(world: &World) -> Result<(), Failure> {
    world
        .until("the archive is current", async || {
            world.get(ARCHIVE, "/v1/status").await.is_some_and(|reply| !reply.is_stale)
        })
        .await?;
    let members = world.ask(ARCHIVE, "/v1/institutions").await?;
    for member in members["institutions"].as_array().unwrap() {
        if member["status"] == "active" && !member["jailed_since"].is_null() {
            let by = member["code"].as_str().unwrap().parse().unwrap();
            world.note("jail", format_args!("{by} asks for its release"));
            operate(world, by, Instruction::Unjail { by }).await?;
        }
    }
    Ok(())
}

/// The proposals so far, and how many members vote on the next.
struct Council {
    proposals: u64,
    members: usize,
}

impl Council {
    /// The first founder proposes a change, and the next ones approve until more than two thirds have.
    async fn decide(&mut self, world: &World, change: governance::Change) -> Result<(), Failure> {
        let (by, changes) = (code(world, 0), vec![change].try_into().unwrap());
        operate(world, by, Instruction::Propose { by, changes, reason: Default::default() }).await?;
        self.proposals += 1;
        let needed = self.members * usize::from(world.parameters.approval_share) / 10_000 + 1;
        for by in CODES[1..needed].iter().map(|code| code.parse().unwrap()) {
            operate(world, by, Instruction::Vote { by, proposal: ProposalNumber(self.proposals), approves: true })
                .await?;
        }
        Ok(())
    }
}

/// Runs a command that makes a key for a running node. Returns what it printed.
async fn make_key(world: &World, place: usize, arguments: &[&str]) -> String {
    let mut command = Command::new(programs().join("syndic-node"));
    // The node stands still meanwhile, so the command must not ask it for its role.
    command
        .args(arguments)
        .current_dir(&world.node(place).directory)
        .env("SYNDIC_API", format!("127.0.0.1:{}", ports::lease()));
    alone(world, place, async { Said::of(&mut command).done().out }).await
}

/// Makes the plan's changes, one after another.
pub(super) async fn make(world: &World) -> Result<(), Failure> {
    let plan = &world.plan;
    let mut council = Council { proposals: 0, members: plan.founders };
    // Keys are replaced where no second machine needs a copy.
    let single: Vec<usize> =
        (0..=BANKS).filter(|place| ![plan.standby_of, plan.replica_of].contains(&Some(*place))).collect();
    for change in &plan.changes {
        world.sleep(world.draw(0, plan.storm_length / plan.changes.len() as u64)).await;
        match change {
            Change::Join => {
                let place = world.with_role(Role::Newcomer).unwrap();
                world.note("join", format_args!("{}", world.name(place)));
                let [mut entry, founder] =
                    [place, 0].map(|place| file::<InstitutionEntry>(world, place, "institution.json"));
                entry.stake = founder.stake;
                council.decide(world, governance::Change::Admit(Box::new(entry.admission().unwrap()))).await?;
                council.members += 1;
                world.start(place);
            }
            Change::Leave => {
                let place = plan.founders - 1;
                world.note("leave", format_args!("{}", world.name(place)));
                world.may_lose(place, 0..u64::MAX);
                council.decide(world, governance::Change::Remove { institution: code(world, place) }).await?;
                council.members -= 1;
                world.machines[place].is_in_service.set(false);
            }
            Change::NewVoteKey => {
                let place = world.pick(&single);
                world.note("new vote key", format_args!("{}", world.name(place)));
                make_key(world, place, &["new-vote-key", "--while-running"]).await;
                let entry: InstitutionEntry = file(world, place, "institution.json");
                let (by, candidate) = (code(world, place), entry.admission().unwrap().candidate);
                operate(world, by, Instruction::Stand { by, candidate }).await?;
            }
            Change::NewNodeKey => {
                let place = world.pick(&single);
                world.note("new node key", format_args!("{}", world.name(place)));
                let said = make_key(world, place, &["new-node-key"]).await;
                let node_key =
                    said.split(' ').find(|word| word.starts_with("ed25519:")).map(|key| key.parse().unwrap());
                council
                    .decide(world, governance::Change::SetNodeKey { institution: code(world, place), node_key })
                    .await?;
            }
            Change::Upgrade => {
                world.note("upgrade", format_args!("to protocol {PROTOCOL_NEWEST}"));
                let to = Box::new(Parameters { protocol: PROTOCOL_NEWEST, ..world.parameters });
                council
                    .decide(world, governance::Change::UpdateParameters { from: Box::new(world.parameters), to })
                    .await?;
                let is_in_force = async || {
                    let status = world.get(world.pick(&world.machines_in_service()), "/v1/status").await;
                    status.is_some_and(|status| status.body["protocol"]["in_force"] == PROTOCOL_NEWEST)
                };
                world.until("the new protocol is in force", is_in_force).await?;
            }
        }
    }
    Ok(())
}
