//! `syndic-gateway`: joins a bank's private ledger or core banking system to the shared ledger.

use clap::{Args, CommandFactory, Parser, Subcommand};
use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use syndic_gateway::config::{BooksConfig, Config};
use syndic_gateway::fault::Fault;
use syndic_gateway::private;
use syndic_gateway::run::Gateway;
use syndic_gateway::upgrade::Upgrade;
use tokio::signal::unix::{SignalKind, signal};
use tracing_subscriber::EnvFilter;

const LOG_DEFAULT: &str = "info,tokio_postgres=warn";

/// These end a process by default, but mean nothing to the gateway. Log rotation sends SIGHUP or SIGUSR1.
const STRAY_SIGNALS: [SignalKind; 3] = [SignalKind::hangup(), SignalKind::user_defined1(), SignalKind::user_defined2()];

/// Join a bank's private ledger or core banking system to a Syndic network
#[derive(Debug, Parser)]
#[command(name = "syndic-gateway", version)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Send, answer and book payments until stopped; two gateways of a bank can run at once
    Run(ConfigArgument),
    /// Check the configuration and the files that it names, without connecting
    Check(ConfigArgument),
    /// Record the other banks and currencies on a private ledger, or print the commands that must run first
    Setup(ConfigArgument),
    /// Publish that the bank reads the newest lines. Stop its gateways of release 0.3.0 first: this cannot be undone
    Upgrade(ConfigArgument),
    /// Give everything that an old key controls on a private ledger to the configured key; repeat it until it succeeds
    ReplaceKey {
        #[command(flatten)]
        file: ConfigArgument,
        /// The key file that the gateway used on the private ledger until now
        #[arg(long, value_name = "FILE")]
        old_key: PathBuf,
    },
    /// Show what restored books have lost, and continue with them if they cannot be recovered
    Resume {
        #[command(flatten)]
        file: ConfigArgument,
        /// Book the outcomes, return the waiting payments, and let the gateways start; without it, nothing is changed
        #[arg(long)]
        accept_loss: bool,
    },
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
struct ConfigArgument {
    /// Configuration file
    #[arg(long, value_name = "FILE", default_value = "gateway.toml")]
    config: PathBuf,
}

#[tokio::main]
async fn main() -> ExitCode {
    let command = Arguments::parse().command;
    let filter = EnvFilter::try_from_env("SYNDIC_LOG").unwrap_or_else(|_| EnvFilter::new(LOG_DEFAULT));
    let log = tracing_subscriber::fmt().with_env_filter(filter).with_target(false);
    log.with_ansi(std::io::stderr().is_terminal()).with_writer(std::io::stderr).init();
    syndic_client::tls::install_provider();
    let result = match command {
        Command::Run(argument) => run(&argument.config).await,
        Command::Check(argument) => check(&argument.config).await,
        Command::Setup(argument) => setup(&argument.config).await,
        Command::Upgrade(argument) => upgrade(&argument.config).await,
        Command::ReplaceKey { file, old_key } => replace_key(&file.config, &old_key).await,
        Command::Resume { file, accept_loss } => resume(&file.config, accept_loss).await,
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Arguments::command(), "syndic-gateway", &mut script);
            print(&script)
        }
        Command::Manual { directory } => clap_mangen::generate_to(Arguments::command(), &directory)
            .map_err(|error| Fault::stopped(format!("{}: {error}", directory.display()))),
    };
    result.map_or_else(
        |error| {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        },
        |()| ExitCode::SUCCESS,
    )
}

async fn run(path: &Path) -> Result<(), Fault> {
    let handle = |kind| signal(kind).map_err(|error| Fault::stopped(format!("cannot handle signals: {error}")));
    // Tokio never removes a handler, so these signals stay ignored.
    STRAY_SIGNALS.into_iter().try_for_each(|kind| handle(kind).map(drop))?;
    let (mut terminate, mut interrupt) = (handle(SignalKind::terminate())?, handle(SignalKind::interrupt())?);
    let shutdown = async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
    };
    Gateway::new(&Config::read(path)?).await?.run(shutdown).await
}

async fn check(path: &Path) -> Result<(), Fault> {
    Gateway::new(&Config::read(path)?).await?;
    print(format!("{} is valid\n", path.display()).as_bytes())
}

async fn setup(path: &Path) -> Result<(), Fault> {
    let config = Config::read(path)?;
    let BooksConfig::Private(own, _) = &config.books else {
        return print(b"nothing to do: the gateway creates its PostgreSQL tables when it starts\n");
    };
    let report = private::setup(own, &config.settings.membership).await.map_err(Fault::stopped)?;
    print(format!("{}\n", report.trim_end()).as_bytes())
}

async fn upgrade(path: &Path) -> Result<(), Fault> {
    let report = Upgrade::new(&Config::read(path)?)?.publish().await?;
    print(format!("{report}\n").as_bytes())
}

async fn replace_key(path: &Path, old_key: &Path) -> Result<(), Fault> {
    let config = Config::read(path)?;
    let BooksConfig::Private(own, _) = &config.books else {
        return Err(Fault::stopped("this command replaces `private.key_file`, but the gateway has no private ledger"));
    };
    let report = private::replace_key(own, &config.settings.membership, old_key).await?;
    print(format!("{report}\n").as_bytes())
}

async fn resume(path: &Path, accepts_loss: bool) -> Result<(), Fault> {
    let engine = Gateway::new(&Config::read(path)?).await?.into_engine();
    syndic_gateway::resume::resume(&engine, accepts_loss, |text| print(text.as_bytes())).await
}

fn print(bytes: &[u8]) -> Result<(), Fault> {
    let written = std::io::stdout().write_all(bytes);
    written.map_err(|error| Fault::stopped(format!("cannot write to standard output: {error}")))
}
