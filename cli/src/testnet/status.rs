//! What the nodes of a test network report: waiting until they are ready, and the table of nodes.

use super::directory::{Members, Node, Testnet};
use super::private::{self, PrivateLedger};
use super::{poll, process};
use serde::Serialize;
use std::fmt;
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_client::api::number::Whole;
use syndic_client::api::status::{Status, VotingState};
use syndic_client::client::{Client, ClientError};
use tokio::runtime::Handle;

/// How long a node may take to answer a query. One that hangs must not hang the command that would stop it.
const QUERY_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a node may take to become ready, or to catch up.
const READY_TIMEOUT: Duration = Duration::from_secs(90);

/// Asks a node. Call it where the runtime's thread may block.
pub(crate) fn query<T>(node: &Node, ask: impl AsyncFnOnce(&Client) -> Result<T, ClientError>) -> Option<T> {
    let client = Client::new(&node.url()).ok()?;
    Handle::current().block_on(async { tokio::time::timeout(QUERY_TIMEOUT, ask(&client)).await.ok()?.ok() })
}

pub(crate) fn of(node: &Node) -> Option<Status> {
    query(node, async |client| client.status().await)
}

/// Whether the node follows the chain, and votes if it is elected.
pub(crate) fn is_ready(node: &Node) -> bool {
    of(node).is_some_and(|status| status.is_synced && status.voting.state != VotingState::NotVoting)
}

pub(crate) fn wait_ready(testnet: &Testnet, nodes: &[Node]) -> Result<(), Failure> {
    nodes.iter().try_for_each(|node| wait(testnet, node, "is not ready", || is_ready(node)))
}

/// Waits until every node has executed a block that none of them has now.
pub(crate) fn wait_in_sync(testnet: &Testnet, nodes: &[Node]) -> Result<(), Failure> {
    let height = |node| of(node).map_or(0, |status| status.height.0);
    let newest = nodes.iter().map(height).max().unwrap_or_default();
    let late = format!("has not finalized a block beyond {newest}");
    nodes.iter().try_for_each(|node| wait(testnet, node, &late, || height(node) > newest))
}

/// Waits until every node of a new network has all of its peers and the newest block. An idle network would take many seconds to
/// make another one.
pub(crate) fn wait_connected(testnet: &Testnet, nodes: &[Node]) -> Result<(), Failure> {
    let newest = nodes.iter().filter_map(of).map(|status| status.height.0).max().unwrap_or_default().max(1);
    let is_connected = |status: Status| {
        status.height.0 >= newest && status.peers.iter().filter(|peer| peer.is_connected).count() + 1 >= nodes.len()
    };
    let late = format!("lacks a peer or block {newest}");
    nodes.iter().try_for_each(|node| wait(testnet, node, &late, || of(node).is_some_and(is_connected)))
}

fn wait(testnet: &Testnet, node: &Node, otherwise: &str, condition: impl Fn() -> bool) -> Result<(), Failure> {
    let is_met = poll(READY_TIMEOUT, || match process::id(testnet, node) {
        Some(_) => Ok(condition()),
        None => Err(process::failure_with_log(testnet, node, "exited")),
    })?;
    if is_met {
        return Ok(());
    }
    let what = format!("{otherwise} after {} seconds", READY_TIMEOUT.as_secs());
    Err(process::failure_with_log(testnet, node, &what).hint(format!("syndic status --node {}", node.url())))
}

/// The state of every node.
#[derive(Debug, Serialize)]
pub(crate) struct Table {
    nodes: Vec<Row>,
    accounts_only: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    private: Vec<PrivateTable>,
}

/// The nodes and gateways of a bank's private ledger.
#[derive(Debug, Serialize)]
struct PrivateTable {
    bank: String,
    directory: String,
    #[serde(flatten)]
    table: Table,
    gateways: Vec<GatewayRow>,
}

#[derive(Debug, Serialize)]
struct GatewayRow {
    gateway: u16,
    metrics: String,
    process: Option<i32>,
    is_ready: bool,
}

impl PrivateTable {
    fn of(ledger: &PrivateLedger) -> Result<Self, Failure> {
        let mut gateways = Vec::new();
        for own in &ledger.gateways {
            let (process, metrics) = (own.process.id(), format!("http://{}", own.metrics));
            gateways.push(GatewayRow {
                gateway: own.number,
                metrics,
                process,
                is_ready: process.is_some() && own.is_ready(),
            });
        }
        let directory = ledger.network.shown.display().to_string();
        Ok(Self { bank: ledger.bank.clone(), directory, table: Table::of(&ledger.network)?, gateways })
    }
}

impl fmt::Display for PrivateTable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "\nprivate ledger of {}, in {}\n{}", self.bank, self.directory, self.table)?;
        self.gateways.iter().try_for_each(|GatewayRow { gateway, metrics, process, is_ready }| match process {
            Some(id) if *is_ready => writeln!(formatter, "gateway {gateway}: ready, process {id}"),
            Some(id) => writeln!(formatter, "gateway {gateway}: not ready, process {id}; see {metrics}/health/ready"),
            None => writeln!(formatter, "gateway {gateway}: stopped"),
        })
    }
}

/// A field is null where the node is stopped or does not answer.
#[derive(Debug, Serialize)]
struct Row {
    node: u16,
    institution: String,
    api: String,
    process: Option<i32>,
    voting: Option<VotingState>,
    height: Option<Whole>,
    peers: Option<usize>,
}

impl Table {
    pub(crate) fn of(testnet: &Testnet) -> Result<Self, Failure> {
        let Members { nodes, accounts_only } = testnet.members()?;
        let row = |node: Node| {
            let process = process::id(testnet, &node);
            let status = process.and_then(|_| of(&node));
            Row {
                node: node.number,
                api: node.url(),
                institution: node.code,
                process,
                voting: status.as_ref().map(|status| status.voting.state),
                height: status.as_ref().map(|status| status.height),
                peers: status.map(|status| status.peers.iter().filter(|peer| peer.is_connected).count()),
            }
        };
        let ledgers = private::ledgers(testnet)?;
        let private = ledgers.iter().filter(|ledger| ledger.network.exists()).map(PrivateTable::of);
        let private = private.collect::<Result<_, _>>()?;
        Ok(Self { nodes: nodes.into_iter().map(row).collect(), accounts_only, private })
    }
}

impl fmt::Display for Table {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut line = |[node, institution, role, api, height, peers, process]: [&str; 7]| {
            let line = format!("{node:<5} {institution:<12} {role:<10} {api:<24} {height:>8} {peers:>6} {process:>8}");
            writeln!(formatter, "{}", line.trim_end())
        };
        line(["node", "institution", "role", "API", "height", "peers", "process"])?;
        for row in &self.nodes {
            let role = if row.voting == Some(VotingState::Observer) { "observer" } else { "validator" };
            let height = row.height.map_or("-".to_owned(), |height| height.to_string());
            let peers = row.peers.map_or("-".to_owned(), |peers| peers.to_string());
            let process = row.process.map_or("stopped".to_owned(), |id| id.to_string());
            line([&row.node.to_string(), &row.institution, role, &row.api, &height, &peers, &process])?;
        }
        self.accounts_only.iter().try_for_each(|code| line(["-", code, "accounts", "", "", "", ""]))?;
        self.private.iter().try_for_each(|ledger| write!(formatter, "{ledger}"))
    }
}
