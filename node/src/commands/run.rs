//! `syndic-node run`: runs the node.

use crate::run::{self, Ended};
use std::os::unix::process::CommandExt;
use std::time::{Duration, Instant};
use syndic_node_core::config::{Config, LogFormat};
use syndic_node_core::process::clock;
use syndic_node_core::process::log_queue::{self, LogQueue};
use syndic_node_core::process::run_error::RunError;
use tokio::runtime::Runtime;
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::fmt::MakeWriter;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;

/// How long the end of the process waits for reads that still go on, such as an audit.
const READS_PATIENCE: Duration = Duration::from_secs(15);

/// Runs a node until it is stopped.
///
/// # Errors
/// It can't start, or it met a fault after which it must not go on.
pub fn execute(config: Config) -> Result<(), RunError> {
    let queue = LogQueue::start().map_err(|error| RunError::Said(error.to_string()))?;
    log_to(&config, move || queue.clone());
    config.chain_time.into_iter().for_each(clock::follow);
    if !config.follows_clock_jumps {
        clock::trust();
    }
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
    let processors = std::thread::available_parallelism().map_or(1, usize::from);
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
    log_to(config, std::io::stderr);
}

/// The network libraries log a line for each thing that a peer can cause, yamux
/// even as an error; what matters of it is said, with limits, by the network crate.
fn log_to(config: &Config, writer: impl for<'a> MakeWriter<'a> + Send + Sync + 'static) {
    let level = LevelFilter::from_level(config.log_level);
    let filter = Targets::new()
        .with_default(level)
        .with_target("libp2p", LevelFilter::ERROR)
        .with_target("yamux", LevelFilter::OFF);
    let registry = tracing_subscriber::registry().with(filter);
    let lines = tracing_subscriber::fmt::layer().with_writer(writer);
    match config.log_format {
        LogFormat::Text => registry.with(lines.with_ansi(false)).init(),
        LogFormat::Json => registry.with(lines.json()).init(),
    }
}
