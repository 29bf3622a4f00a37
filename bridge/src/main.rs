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
mod operations;
mod scope;
mod sinks;

use base64::Engine;
use clap::{Args, CommandFactory, Parser, Subcommand};
use cloud_event::Filter;
use config::Config;
use cursor::{CursorFiles, Start};
use error::{Context, Error};
use follow::{Source, follow};
use metrics::Metrics;
use nodes::Nodes;
use operations::{Named, print};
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
    /// Deliver events of a webhook or Kafka sink again, or skip some
    Replay {
        #[command(flatten)]
        sink: SinkArguments,
        /// Move the cursor, to deliver the events after it: HEIGHT:POSITION, 0:0 for all, or `now` for none that
        /// exist; its block must exist; stop the bridge first
        #[arg(long, value_name = "CURSOR", required_unless_present_any = ["event", "dead_letters"])]
        after: Option<Start>,
        /// Send this event once; the bridge can keep running
        #[arg(long, value_name = "ID", conflicts_with = "after")]
        event: Option<String>,
        /// Send each event of the dead-letter queue once; the bridge can keep running
        #[arg(long, conflicts_with_all = ["after", "event"])]
        dead_letters: bool,
    },
    /// Print a webhook's latest delivery attempts as JSON lines, oldest first
    Deliveries {
        #[command(flatten)]
        sink: SinkArguments,
        /// Only the attempts of this event
        #[arg(long, value_name = "ID")]
        event: Option<String>,
    },
    /// Print a sink's dead-letter queue as JSON lines, in ledger order
    DeadLetters {
        #[command(flatten)]
        sink: SinkArguments,
        /// Instead, remove this event from the queue without delivering it
        #[arg(long, value_name = "ID")]
        discard: Option<String>,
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

#[derive(Debug, Args)]
struct SinkArguments {
    /// Configuration file
    #[arg(long, value_name = "FILE", default_value = "bridge.toml")]
    config: PathBuf,
    /// Name of the sink
    #[arg(long, value_name = "NAME")]
    sink: String,
}

impl SinkArguments {
    fn read(&self) -> Result<Named, Error> {
        Named::read(&self.config, &self.sink)
    }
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
    syndic_client::tls::install_provider();
    let result = match command {
        Command::Run { config, standby } => run(&config, standby).await,
        Command::Replay { sink, after, event, dead_letters } => replay(&sink, after, event, dead_letters).await,
        Command::Deliveries { sink, event } => sink.read().and_then(|sink| sink.print_deliveries(event.as_deref())),
        Command::DeadLetters { sink, discard: None } => sink.read().and_then(|sink| sink.print_dead_letters()),
        Command::DeadLetters { sink, discard: Some(id) } => sink.read().and_then(|sink| sink.discard(&id)),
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
        let sink = Webhook::new(own, &config.data, cursors.of(&own.name))?;
        tasks.push(Box::pin(follow(sink, source(&own.after, own.filter()), metrics.of(&own.name))));
    }
    for own in &config.kafka {
        let sink = Kafka::new(own, &config.data, cursors.of(&own.name))?;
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

async fn replay(
    sink: &SinkArguments,
    after: Option<Start>,
    event: Option<String>,
    dead_letters: bool,
) -> Result<(), Error> {
    let sink = sink.read()?;
    match (after, event) {
        (Some(after), _) => sink.move_cursor(&after).await,
        (None, Some(id)) => sink.replay_event(&id).await,
        (None, None) if dead_letters => sink.replay_dead_letters().await,
        (None, None) => Err(Error::new("give --after, --event or --dead-letters")),
    }
}
