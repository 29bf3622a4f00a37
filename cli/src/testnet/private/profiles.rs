//! The bank directory of a test network with private ledgers, and the public listeners that it names.
//!
//! A network of an earlier release has customers with any numbers, so nothing is published for it.

use super::{PrivateLedger, append};
use crate::terminal::output;
use crate::testnet::directory::{API_PORT_OFFSET, Members, Node, Testnet};
use crate::testnet::first_payment::Steps;
use crate::testnet::programs::{Programs, run};
use crate::testnet::{failed, file_error, process};
use std::net::SocketAddr;
use syndic_back_office::failure::Failure;

/// This leaves the shared ledger some short numbers, and some of a shop's seven digits.
const PRIVATE_NUMBERS: &str = "1-3999,5000-8999,10000-8999999,10000000-9999999999";
/// The port after those of a private ledger's nodes.
const PORT_OFFSET: u16 = 4;
/// The file with the URL of a ledger's public listener.
const URL_FILE: &str = "public-url";
const PROTOCOL_MIN: u64 = 5;

/// Gives the shared ledger's first node a public listener, on a spare port of the first private ledger.
pub(super) fn listen_on_shared(testnet: &Testnet, members: &Members, first_base_port: u16) -> Result<(), Failure> {
    if process::id(testnet, members.first()).is_some() {
        output::note("the first node opens its public listener when it is restarted");
    }
    listen(testnet, members.first(), first_base_port.saturating_add(PORT_OFFSET))
}

/// Gives a private ledger's first node a public listener.
pub(super) fn listen_on_private(ledger: &PrivateLedger, members: &Members) -> Result<(), Failure> {
    listen(&ledger.network, members.first(), ledger.base_port.saturating_add(API_PORT_OFFSET + PORT_OFFSET))
}

fn listen(network: &Testnet, node: &Node, port: u16) -> Result<(), Failure> {
    let (path, address) = (network.node_file(node, "node.toml"), SocketAddr::from(([127, 0, 0, 1], port)));
    if std::fs::read_to_string(&path).map_err(file_error(&path))?.lines().any(|line| line.starts_with("public")) {
        return Ok(());
    }
    process::check_port(address, "a public listener")?;
    // All browsers come from one address, and would share one visitor's limit.
    append(&path, &format!("\npublic = \"{address}\"\npublic_url = \"http://{address}\"\npublic_rate_limit = 0\n"))?;
    let path = network.path(URL_FILE);
    std::fs::write(&path, format!("http://{address}")).map_err(file_error(&path))
}

/// The URL of a ledger's public listener, if this release has configured one.
pub(super) fn url_of(network: &Testnet) -> Option<String> {
    std::fs::read_to_string(network.path(URL_FILE)).ok()
}

/// Publishes every member's profile. All ledgers are ready.
pub(super) fn publish(
    testnet: &Testnet,
    programs: &Programs,
    members: &Members,
    ledgers: &[PrivateLedger],
) -> Result<(), Failure> {
    let status = run(programs.syndic().args(["--node", &members.first().url(), "status", "--json"]))?;
    let status: serde_json::Value = serde_json::from_str(&status).map_err(failed)?;
    let protocol = status.pointer("/protocol/in_force").and_then(serde_json::Value::as_u64);
    if protocol < Some(PROTOCOL_MIN) || ledgers.iter().any(|ledger| url_of(&ledger.network).is_none()) {
        return Ok(());
    }
    let (steps, shared) = (Steps::of(testnet, programs, members)?, url_of(testnet).unwrap_or_default());
    for Node { code, number, .. } in &members.nodes {
        let ledger = ledgers.iter().find(|ledger| ledger.bank == *code);
        let own = ledger.and_then(|ledger| url_of(&ledger.network));
        let node = ledger.map(|ledger| ledger.network.members()).transpose()?.map(|members| members.first().url());
        let (ibans, url) = (format!("DEkk1{number:07}nnnnnnnnnn"), own.as_ref().unwrap_or(&shared));
        let mut command = vec!["directory", "publish", code, "--iban", &ibans, "--public-url", url, "--books"];
        if let Some(node) = &node {
            command.extend(["private-ledger", "--private-numbers", PRIVATE_NUMBERS, "--shared-url", &shared]);
            command.extend(["--private-node", node.as_str()]);
        } else {
            command.push("none");
        }
        steps.once(&format!("{code}-profile"), &[&testnet.key(code)], &command)?;
    }
    ledgers.iter().try_for_each(|ledger| ledger.first_gateway().run_command(programs, "upgrade"))
}
