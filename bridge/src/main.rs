//! `syndic-bridge`: follows a node's events and delivers them to webhooks, Kafka and PostgreSQL.
//!
//! It is a program of its own, so that no outside system can slow a validator. Each sink has its own stream and cursor, so
//! that none can slow another.

mod cloud_event;
mod config;
mod cursor;
mod error;
mod follow;
mod kinds;
mod metrics;
mod nodes;
mod scope;
mod sinks;

use base64::Engine;
use clap::{CommandFactory, Parser, Subcommand};
use cloud_event::Filter;
use config::Config;
use cursor::{CursorFiles, Position, Start};
use error::{Context, Error};
use follow::{Source, follow};
use metrics::Metrics;
use nodes::Nodes;
use sinks::{kafka::Kafka, postgres, postgres::Mirror, webhook::Webhook};
use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::JoinSet;
use tracing_subscriber::EnvFilter;

/// librdkafka reports each failure twice: once in its log, and once as an error.
const LOG_DEFAULT: &str = "info,tokio_postgres=warn,librdkafka=off";

/// These end a process by default, but mean nothing to the bridge. Log rotation sends SIGHUP or SIGUSR1.
const STRAY_SIGNALS: [SignalKind; 5] = [
    SignalKind::hangup(),
    SignalKind::user_defined1(),
    SignalKind::user_defined2(),
    SignalKind::alarm(),
    SignalKind::io(),
];

/// Deliver a Syndic node's events to webhooks, Kafka and PostgreSQL
#[derive(Debug, Parser)]
#[command(name = "syndic-bridge", version)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Deliver events until stopped; each sink resumes at its cursor
    Run {
        /// Configuration file
        #[arg(long, value_name = "FILE", default_value = "bridge.toml")]
        config: PathBuf,
        /// If another bridge is using the data directory, stand by until it ends instead of failing
        #[arg(long)]
        standby: bool,
    },
    /// Move the cursor of a webhook or Kafka sink, to deliver events again or to skip some; stop the bridge first
    Replay {
        /// Configuration file
        #[arg(long, value_name = "FILE", default_value = "bridge.toml")]
        config: PathBuf,
        /// Name of the sink
        #[arg(long, value_name = "NAME")]
        sink: String,
        /// Deliver the events after this cursor: HEIGHT:POSITION, 0:0 for all, or `now` for none that exist
        #[arg(long, value_name = "CURSOR")]
        after: Start,
    },
    /// Print the values that a sink's `kinds` accepts
    Kinds,
    /// Print a new secret for signing webhooks
    Secret,
    /// Print the SQL that creates the tables of the PostgreSQL mirror
    Schema,
    /// Print a shell completion script
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
    /// Write the manual pages into a directory
    #[command(hide = true)]
    Manual { directory: PathBuf },
}

#[tokio::main]
async fn main() -> ExitCode {
    // Tokio never removes a handler, so these signals stay ignored.
    if let Err(error) = STRAY_SIGNALS.iter().try_for_each(|kind| signal(*kind).map(drop)) {
        eprintln!("error: cannot install signal handlers: {error}");
        return ExitCode::FAILURE;
    }
    let command = Arguments::parse().command;
    let filter = EnvFilter::try_from_env("SYNDIC_LOG").unwrap_or_else(|_| EnvFilter::new(LOG_DEFAULT));
    let log = tracing_subscriber::fmt().with_env_filter(filter).with_target(false);
    log.with_ansi(std::io::stderr().is_terminal()).with_writer(std::io::stderr).init();
    let _ = rustls::crypto::ring::default_provider().install_default();
    let result = match command {
        Command::Run { config, standby } => run(&config, standby).await,
        Command::Replay { config, sink, after } => replay(&config, &sink, &after).await,
        Command::Kinds => print(&kind_list()),
        Command::Secret => new_secret().and_then(|secret| print(&secret)),
        Command::Schema => print(postgres::SCHEMA.trim_end()),
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Arguments::command(), "syndic-bridge", &mut script);
            std::io::stdout().write_all(&script).context("cannot write to standard output")
        }
        Command::Manual { directory } => clap_mangen::generate_to(Arguments::command(), &directory)
            .map_err(|error| Error::new(format!("{}: {error}", directory.display()))),
    };
    result.map_or_else(
        |error| {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        },
        |()| ExitCode::SUCCESS,
    )
}

fn print(text: &str) -> Result<(), Error> {
    writeln!(std::io::stdout(), "{text}").context("cannot write to standard output")
}

fn kind_list() -> String {
    let instructions = Vec::from_iter(kinds::of_instructions()).join("\n  ");
    format!("Kinds of bookings:\n  {}\nKinds of instructions:\n  {instructions}", kinds::OF_BOOKINGS.join("\n  "))
}

fn new_secret() -> Result<String, Error> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes).map_err(|error| Error::new(format!("cannot get random bytes: {error}")))?;
    Ok(format!("whsec_{}", base64::engine::general_purpose::STANDARD.encode(bytes)))
}

async fn run(path: &Path, may_stand_by: bool) -> Result<(), Error> {
    let config = Config::read(path)?;
    let (nodes, metrics) = (Nodes::of(&config)?, Metrics::new()?);
    let cursors = if may_stand_by {
        CursorFiles::open(&config.data)?
    } else {
        CursorFiles::lock(&config.data, "stop that first, or add --standby to wait for it")?
    };
    let mut sinks = JoinSet::new();
    // No task starts before every sink is known to be usable.
    let mut tasks: Vec<futures::future::BoxFuture<'static, Error>> = Vec::new();
    let source = |start: &Start, filter: Filter| Source { nodes: nodes.clone(), start: start.clone(), filter };
    for own in &config.webhook {
        let sink = Webhook::new(own, cursors.of(&own.name))?;
        tasks.push(Box::pin(follow(sink, source(&own.after, own.filter()), metrics.of(&own.name))));
    }
    for own in &config.kafka {
        let sink = Kafka::new(own, cursors.of(&own.name))?;
        tasks.push(Box::pin(follow(sink, source(&own.after, own.filter()), metrics.of(&own.name))));
    }
    for own in &config.postgres {
        tasks.push(Box::pin(follow(Mirror::new(own)?, source(&own.after, Filter::default()), metrics.of(&own.name))));
    }
    if let Some(address) = config.metrics {
        metrics.serve(address, nodes).await?;
    }
    sinks.extend(tasks);
    let mut terminate = signal(SignalKind::terminate()).context("cannot handle signals")?;
    // The bridge can stop at any moment, because a cursor is stored only after its events are delivered.
    tokio::select! {
        stopped = sinks.join_all() => Err(Error::new(stopped.iter().map(Error::to_string).collect::<Vec<_>>().join("\n       "))),
        _ = terminate.recv() => Ok(()),
        _ = tokio::signal::ctrl_c() => Ok(()),
    }
}

async fn replay(path: &Path, sink: &str, after: &Start) -> Result<(), Error> {
    let config = Config::read(path)?;
    if config.postgres.iter().any(|own| own.name == sink) {
        let reason = "its rows are written exactly once. To rebuild the mirror, drop its schema and start the bridge";
        return Err(Error::new(format!("the sink {sink} cannot be replayed: {reason}")));
    }
    if !config.names().any(|name| name == sink) {
        let names = config.names().collect::<Vec<_>>().join(", ");
        return Err(Error::new(format!("{} has no sink {sink:?}; its sinks are: {names}", path.display())));
    }
    let cursors = CursorFiles::lock(&config.data, "stop that first")?;
    let position = Position::at(after, &Nodes::of(&config)?.client(0)?).await?;
    cursors.of(sink).store(&position).await?;
    print(&format!("{sink} will deliver the events after {} when the bridge starts", position.cursor))
}
