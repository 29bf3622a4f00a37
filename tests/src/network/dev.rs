//! `syndic-node dev` for tests that need no consensus: one process, whose clock a test advances instead of waiting.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::processes::{Network, programs, text};
use crate::network::shell::Shell;
use crate::network::{http, ports};
use serde_json::{Value, json};
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use syndic_cli::testnet::NodePlan;

/// The file in a network's directory with the value of `SYNDIC_CHAIN_TIME`, once its clock was advanced.
const CHAIN_TIME: &str = "chain-time";

/// Starts a network with the default accounts and further options of `dev`. Its only node is that of AB, and its genesis
/// and operator keys are where [`Network::found`] puts them.
///
/// # Panics
/// It does not start.
pub fn network(options: &[&str]) -> Network {
    let (directory, api) = (tempfile::tempdir().unwrap(), ports::lease());
    let (root, chain) = (directory.path().to_owned(), directory.path().join("dev"));
    let log = File::create(root.join("node.log")).unwrap();
    let mut process = command(&chain, api).args(options).stderr(log).spawn().unwrap();
    let is_ready = becomes_ready(&mut process);
    let plan = NodePlan { code: "AB".to_owned(), name: "AB".to_owned(), directory: root, listen: 0, api };
    let network = Network::of_process(directory, plan, process);
    assert!(is_ready, "syndic-node dev did not start");
    for file in ["genesis.json", "keys/AB.key", "keys/CD.key", "keys/EF.key", "keys/GH.key"] {
        std::fs::copy(chain.join(file), network.path(file.trim_start_matches("keys/"))).unwrap();
    }
    network
}

/// Advances the clock of such a network by a period such as `2h`, and executes the work that becomes due. Later commands
/// of `syndic` follow that clock.
///
/// # Panics
/// The network refuses.
pub fn advance(network: &Network, by: &str) {
    let clock = advance_clock(network.nodes.first().unwrap().api, &json!({ "by": by }));
    std::fs::write(network.path(CHAIN_TIME), text(&clock, "chain_time")).unwrap();
}

/// The environment variable with which `syndic` follows an advanced clock.
pub(super) fn chain_time(network: &Network) -> Option<(&'static str, String)> {
    std::fs::read_to_string(network.path(CHAIN_TIME)).ok().map(|time| ("SYNDIC_CHAIN_TIME", time))
}

/// The replacement for `syndic testnet up` in a shell. It ends when it is dropped.
#[derive(Debug)]
pub struct DevNode {
    process: Child,
    api: u16,
}

impl DevNode {
    /// Starts it in a directory of the shell, at the address that the shell's commands use.
    ///
    /// # Panics
    /// It does not start.
    pub fn start(shell: &Shell, directory: &str) -> Self {
        let api = shell.base_port + 100;
        let process = command(&shell.path(directory), api).arg("--testnet-accounts").spawn().unwrap();
        let mut node = Self { process, api };
        assert!(becomes_ready(&mut node.process), "syndic-node dev did not start");
        node
    }

    /// Advances the clock, and executes the work that is then due. The shell's commands keep the real time, so the total
    /// must stay well below the five minutes for which their transactions are valid.
    pub fn advance(&self, seconds: u64) {
        advance_clock(self.api, &json!({ "milliseconds": seconds * 1000 }));
    }

    /// The JSON answer to a GET, or to a POST of a body, whatever its status is.
    ///
    /// # Panics
    /// There is no such answer.
    pub fn ask(&self, path: &str, body: Option<&serde_json::Value>) -> serde_json::Value {
        let url = format!("http://127.0.0.1:{}{path}", self.api);
        let (_, answer) = super::http::call(|client| match body {
            Some(body) => client.post(url).header("content-type", "application/json").body(body.to_string()),
            None => client.get(url),
        })
        .unwrap();
        serde_json::from_str(&answer).unwrap()
    }

    /// Advances the clock by a duration such as `30d`, and gives the `SYNDIC_CHAIN_TIME` with which commands follow it.
    pub fn advance_far(&self, by: &str) -> String {
        text(&advance_clock(self.api, &json!({ "by": by })), "chain_time")
    }
}

impl Drop for DevNode {
    fn drop(&mut self) {
        _ = self.process.kill().and_then(|()| self.process.wait());
    }
}

fn command(directory: &Path, api: u16) -> Command {
    let mut command = Command::new(programs().join("syndic-node"));
    command.args(["dev", "--port", &api.to_string(), "--dir"]).arg(directory);
    command.stdin(Stdio::null()).stdout(Stdio::piped());
    command
}

/// Waits for the ready line or for the end of the process.
fn becomes_ready(process: &mut Child) -> bool {
    BufReader::new(process.stdout.take().unwrap()).read_line(&mut String::new()).is_ok_and(|bytes| bytes > 0)
}

fn advance_clock(api: u16, request: &Value) -> Value {
    let url = format!("http://127.0.0.1:{api}/dev/clock/advance");
    let (status, body) = http::call(|client| client.post(url).json(request)).unwrap();
    assert_eq!(status, 200, "{body}");
    serde_json::from_str(&body).unwrap()
}
