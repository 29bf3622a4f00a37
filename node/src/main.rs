//! `syndic-node`: the node of one institution.

use clap::{Parser, Subcommand};
use std::path::PathBuf;
use std::process::ExitCode;
use syndic_node::commands::{
    backup, check_config, check_user, init, new_node_key, new_vote_key, recover, restore, run, verify,
};
use syndic_node::config::Config;
use syndic_node::run::RunError;
use syndic_types::genesis::PROTOCOL_NEWEST;

/// For all of the process, the storage engine's C++ too: with the C library's allocator memory goes on growing for hours
/// under load, as each thread's share of the heap is broken into pieces.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// Run and maintain an institution's node in a Syndic network.
#[derive(Parser)]
#[command(name = "syndic-node", version, about)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

/// The configuration file and its overrides.
#[derive(clap::Args)]
struct Place {
    /// The configuration file.
    #[arg(long, default_value = "node.toml", env = "SYNDIC_CONFIG")]
    config: PathBuf,
    /// Override a configuration key, as KEY=VALUE. Can be repeated.
    #[arg(long = "set", value_parser = read_pair)]
    set: Vec<(String, String)>,
}

#[derive(Subcommand)]
enum Command {
    /// Create the keys and the configuration file for a new node.
    Init(init::Init),
    /// Run the node until it receives SIGTERM or SIGINT.
    Run(Place),
    /// Check the stored data by re-executing the chain and comparing every state root. Stop the node first.
    Verify(Place),
    /// Back up the chain and its batches, even while the node runs. Backups never include keys or the vote journal.
    Backup {
        #[command(flatten)]
        place: Place,
        /// A new or empty directory for the backup. Only its owner will be able to read it.
        #[arg(value_name = "DIR")]
        directory: PathBuf,
    },
    /// Restore the chain from a backup, leaving the vote journal unchanged. Stop the node first.
    Restore {
        #[command(flatten)]
        place: Place,
        /// The directory that `syndic-node backup` created.
        #[arg(value_name = "DIR")]
        directory: PathBuf,
    },
    /// Create a new vote key and vote journal, to rotate the key or to replace a lost or damaged journal.
    NewVoteKey {
        #[command(flatten)]
        place: Place,
        /// Keep voting with the current key until the new key is elected, without stopping the node.
        #[arg(long)]
        while_running: bool,
    },
    /// Create a new node key, even while the node runs. The node keeps its current key until the members approve the
    /// new one.
    NewNodeKey(Place),
    /// Apply a disaster recovery file after the quorum is lost permanently. Operators with more than two thirds of the
    /// stake must have signed it. Stop the node first.
    Recover {
        #[command(flatten)]
        place: Place,
        /// The recovery file, created with `syndic recovery new` and signed by the operators.
        file: PathBuf,
    },
    /// Validate the configuration and print each effective setting with its source.
    CheckConfig {
        #[command(flatten)]
        place: Place,
        /// List every configuration key with its description and default instead.
        #[arg(long)]
        keys: bool,
    },
    /// Print the release version and the supported protocol and format versions.
    Version,
}

fn read_pair(text: &str) -> Result<(String, String), String> {
    let (key, value) = text.split_once('=').ok_or_else(|| "expected KEY=VALUE".to_owned())?;
    Ok((key.to_owned(), value.to_owned()))
}

fn load(place: &Place) -> Result<Config, RunError> {
    // Other programs' variables need not be UTF-8.
    let text = |text: std::ffi::OsString| text.to_string_lossy().into_owned();
    let environment = std::env::vars_os().map(|(name, value)| (text(name), text(value)));
    Config::load(&place.config, environment, &place.set).map_err(|error| RunError::Said(error.to_string()))
}

/// The same for a command that writes into the stores.
fn load_for_stores(place: &Place) -> Result<Config, RunError> {
    let config = load(place)?;
    check_user(&config)?;
    Ok(config)
}

/// The same for one that opens them: what they warn of is shown.
fn load_with_logs(place: &Place) -> Result<Config, RunError> {
    load_for_stores(place).inspect(run::start_logs)
}

fn main() -> ExitCode {
    let result = match Arguments::parse().command {
        Command::Init(arguments) => init::execute(&arguments),
        Command::Run(place) => load(&place).and_then(run::execute),
        Command::Verify(place) => load_with_logs(&place).and_then(|config| verify::execute(&config)),
        Command::Backup { place, directory } => {
            load_with_logs(&place).and_then(|config| backup::execute(&config, &directory))
        }
        Command::Restore { place, directory } => {
            load_with_logs(&place).and_then(|config| restore::execute(&config, &directory))
        }
        Command::NewVoteKey { place, while_running } => {
            load_for_stores(&place).and_then(|config| new_vote_key::execute(&config, while_running))
        }
        Command::NewNodeKey(place) => load(&place).and_then(|config| new_node_key::execute(&config)),
        Command::Recover { place, file } => load_with_logs(&place).and_then(|config| recover::execute(&config, &file)),
        Command::CheckConfig { keys: true, .. } => {
            check_config::print_keys();
            Ok(())
        }
        Command::CheckConfig { place, .. } => load(&place).and_then(|config| check_config::execute(&config)),
        Command::Version => {
            println!(
                "syndic-node {} (protocol 1 to {PROTOCOL_NEWEST}, transaction 1, block 1, state 1)",
                env!("CARGO_PKG_VERSION")
            );
            Ok(())
        }
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
