//! Payments that go on while a test network's membership or keys change. Every one of them must become final.

use super::directory::{Members, Testnet};
use super::programs::{Programs, run};
use super::{failed, status};
use crate::terminal::output;
use serde::Deserialize;
use std::process::Command;
use std::time::{Duration, Instant};
use syndic_back_office::failure::Failure;

/// One round is this many payments, at `RATE` a second.
const PAYMENTS: u64 = 250;
const RATE: u64 = 50;
/// A slower payment is reported as late. That is a failure only where `SYNDIC_QUIET_MACHINE` says that nothing else runs.
const LATE_MILLISECONDS: u64 = 1000;
const READY_WITHIN: Duration = Duration::from_secs(20);

/// Payments through all ready nodes but the one that joins or leaves.
#[derive(Debug)]
pub(crate) struct Traffic<'a> {
    pub(crate) testnet: &'a Testnet,
    pub(crate) programs: &'a Programs,
    pub(crate) members: &'a Members,
    pub(crate) without: Option<u16>,
}

/// The part of the answer of `syndic bench --json` that counts here.
#[derive(Deserialize)]
struct Round {
    #[serde(rename = "final")]
    applied: u64,
    latency_max_milliseconds: u64,
}

impl Traffic<'_> {
    /// Makes a round of payments while `work` runs.
    pub(crate) fn during(&self, work: impl FnOnce() -> Result<(), Failure>) -> Result<(), Failure> {
        let mut command = self.command()?;
        std::thread::scope(|scope| {
            let round = scope.spawn(move || pay(&mut command));
            work()?;
            round.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        })
    }

    /// Makes payments until `condition` holds. Returns false after `timeout`.
    pub(crate) fn until(&self, timeout: Duration, condition: impl Fn() -> bool) -> Result<bool, Failure> {
        let started = Instant::now();
        while !condition() {
            if started.elapsed() >= timeout {
                return Ok(false);
            }
            pay(&mut self.command()?)?;
        }
        Ok(true)
    }

    /// On a busy machine, all nodes can be behind for a moment.
    fn ready_nodes(&self) -> Result<Vec<String>, Failure> {
        let started = Instant::now();
        while started.elapsed() < READY_WITHIN {
            let nodes = self.members.nodes.iter().filter(|node| Some(node.number) != self.without);
            let urls: Vec<String> = nodes.filter(|node| status::is_ready(node)).map(|node| node.url()).collect();
            if !urls.is_empty() {
                return Ok(urls);
            }
            std::thread::sleep(Duration::from_millis(200));
        }
        Err(failed("no node of the network is ready").hint(self.testnet.command("up")))
    }

    fn command(&self) -> Result<Command, Failure> {
        let urls = self.ready_nodes()?;
        let payer = &self.members.first().code;
        let mut command = self.programs.syndic();
        command.args(["bench", "--json", "--node", &urls.join(","), "--institution", payer]);
        command.arg("--operator-key").arg(self.testnet.key(payer)).args(["--accounts", "10", "--batch", "5"]);
        command.args(["--transfers", &PAYMENTS.to_string(), "--rate", &RATE.to_string()]);
        Ok(command)
    }
}

fn pay(command: &mut Command) -> Result<(), Failure> {
    let Round { applied, latency_max_milliseconds: slowest } = serde_json::from_str(&run(command)?).map_err(failed)?;
    let is_late = slowest > LATE_MILLISECONDS;
    let mark = if is_late { " - LATE" } else { "" };
    output::note(format_args!(
        "{applied} payments were finalized at {RATE} per second; the slowest took {slowest} ms{mark}"
    ));
    if applied != PAYMENTS {
        return Err(failed(format!("only {applied} of {PAYMENTS} payments were finalized")));
    }
    if is_late && std::env::var_os("SYNDIC_QUIET_MACHINE").is_some_and(|value| !value.is_empty()) {
        return Err(failed(format!("a payment took {slowest} ms; the limit is {LATE_MILLISECONDS} ms")));
    }
    Ok(())
}
