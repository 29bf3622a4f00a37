//! `syndic-node dev`: a test network in one process. Internal to Syndic's crates.
//!
//! It has the mempool, executor, storage and API of an ordinary node. Consensus and gossip are absent: one thread holds
//! the vote keys of all four validators, orders the transactions and signs the certificates.

mod blocks;
mod control;
mod directory;
mod genesis;
mod wiring;

use directory::Directory;
use rustix::process::getppid;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use syndic_api::dev::Sockets;
use syndic_node_core::process::fd_limit;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_node_core::process::status::StatusBoard;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_types::genesis::PROTOCOL_NEWEST;
use tokio::signal::unix::{SignalKind, signal};

/// How often the process checks that its parent is still there.
const PARENT_EVERY: Duration = Duration::from_millis(200);
/// How long the end of the process waits for reads that still go on, such as an audit.
const READS_PATIENCE: Duration = Duration::from_secs(15);

/// The options of the command.
#[derive(Debug, clap::Args)]
pub struct Dev {
    /// The port of the HTTP API and the control routes, or 0 for a free one.
    #[arg(long, default_value_t = 7100)]
    port: u16,
    /// The port of the gRPC API, or 0 for a free one.
    #[arg(long, value_name = "PORT", default_value_t = 0)]
    grpc_port: u16,
    /// Keep the chain and the keys in this directory, and continue from it at the next start. By default they are in
    /// a temporary directory that is removed at the end.
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
    /// The protocol version of a new chain. Defaults to the newest.
    #[arg(long, value_name = "VERSION", value_parser = clap::value_parser!(u32).range(1..=i64::from(PROTOCOL_NEWEST)))]
    protocol: Option<u32>,
    /// Give a new chain the accounts and the first payment of `syndic testnet up`, which the manual's examples use.
    #[arg(long)]
    testnet_accounts: bool,
    /// Keep running when the parent process ends.
    #[arg(long)]
    outlive_parent: bool,
    /// How much to log to standard error: error, warn, info, debug or trace.
    #[arg(long, value_name = "LEVEL", default_value = "warn")]
    log_level: tracing::Level,
}

/// Runs a test network until it receives a signal or its parent ends.
///
/// # Errors
/// It cannot start, or its disk fails.
pub fn execute(dev: &Dev) -> Result<(), RunError> {
    // Standard error may be a pipe to a parent that has ended.
    let logs = tracing_subscriber::fmt().with_writer(std::io::stderr).with_ansi(false).log_internal_errors(false);
    logs.with_max_level(dev.log_level).init();
    if let Err(error) = fd_limit::prepare(2 * syndic_api::HANDLES_MAX, 0) {
        // Tests rarely open more than a few connections.
        tracing::info!("{error}");
    }
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().map_err(said)?;
    let board = Arc::new(StatusBoard::default());
    let (stopper, stopping) = Supervisor::new(board.clone());
    // Before the directory exists, so that no signal leaves it behind.
    runtime
        .block_on(async { stop_when_told(stopper.clone(), dev.outlive_parent) })
        .map_err(|error| said(format!("cannot install signal handlers: {error}")))?;
    let sockets = Sockets::bind(dev.port, dev.grpc_port)?;
    let directory = Directory::open(dev.dir.as_deref())?;
    let genesis = genesis::read_or_create(&directory, dev.protocol, dev.testnet_accounts)?;
    let result = runtime.block_on(wiring::run(&directory, genesis, sockets, board.clone(), &stopper, stopping));
    runtime.shutdown_timeout(READS_PATIENCE);
    board.fault().map_or(result, |fault| Err(RunError::Said(fault.report)))
}

/// Starts a task that stops the network on SIGTERM, SIGINT or SIGHUP, or when the parent process ends.
fn stop_when_told(stopper: Supervisor, outlives_parent: bool) -> std::io::Result<()> {
    let parent = getppid();
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut hangup = signal(SignalKind::hangup())?;
    tokio::spawn(async move {
        let orphaned = async {
            while getppid() == parent {
                tokio::time::sleep(PARENT_EVERY).await;
            }
        };
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
            // A terminal that closes sends it.
            _ = hangup.recv(), if !outlives_parent => {}
            () = orphaned, if !outlives_parent => {}
        }
        stopper.stop();
    });
    Ok(())
}
