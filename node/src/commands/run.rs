//! `syndic-node run`: runs the node.

use crate::logging;
use crate::run::{self, Ended};
use std::os::unix::process::CommandExt;
use std::time::{Duration, Instant};
use syndic_node_core::config::Config;
use syndic_node_core::process::clock;
use syndic_node_core::process::log_queue::{self, LogQueue};
use syndic_node_core::process::run_error::RunError;
use tokio::runtime::Runtime;

/// How long the end of the process waits for reads that still go on, such as an audit.
const READS_PATIENCE: Duration = Duration::from_secs(15);

/// Runs a node until it is stopped.
///
/// # Errors
/// It can't start, or it met a fault after which it must not go on.
pub fn execute(config: Config) -> Result<(), RunError> {
    let queue = LogQueue::start().map_err(|error| RunError::Said(error.to_string()))?;
    logging::start(&config, move || queue.clone());
    run::set_clock(&config);
    // Clients have workers of their own: however many requests wait, no vote waits behind them.
    let (work, api) = (runtime("work")?, runtime("api")?);
    let result = work.block_on(run::run(config, api.handle()));
    // Long reads end by themselves: a process that ended under them would crash in the storage engine.
    let begun = Instant::now();
    api.shutdown_timeout(READS_PATIENCE);
    work.shutdown_timeout(READS_PATIENCE.saturating_sub(begun.elapsed()));
    log_queue::flush();
    match result? {
        Ended::Stopped => Ok(()),
        Ended::ToStartAgain => Err(start_again()),
    }
}

fn runtime(name: &str) -> Result<Runtime, RunError> {
    // One processor is left to the threads that agree, execute and write: more workers would only take turns with them.
    let processors = syndic_storage::cores();
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(processors.saturating_sub(1).max(1))
        .enable_all()
        .thread_name(name)
        .build()
        .map_err(|error| RunError::Said(error.to_string()))
}

/// Becomes a new run of the same program with the same arguments, under the same process id: whoever supervises the
/// node sees nothing end. Files and sockets close as at any end of a process. Gives why it was not possible.
fn start_again() -> RunError {
    let mut arguments = std::env::args_os();
    let name = arguments.next().unwrap_or_default();
    // The program as it runs, also if its file was replaced meanwhile.
    let error =
        std::process::Command::new("/proc/self/exe").arg0(name).args(arguments).envs([clock::handover()]).exec();
    RunError::Said(format!("the node failed to restart itself: {error}; start it manually"))
}

/// Logs to standard error, for commands whose answer goes to standard output. Called once in a process.
pub fn start_logs(config: &Config) {
    logging::start(config, std::io::stderr);
}
