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

/// The node of one institution of a Syndic consortium.
#[derive(Parser)]
#[command(name = "syndic-node", version, about)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

/// Where the configuration is.
#[derive(clap::Args)]
struct Place {
    /// The configuration file.
    #[arg(long, default_value = "node.toml", env = "SYNDIC_CONFIG")]
    config: PathBuf,
    /// Overrides a key: KEY=VALUE; repeat it for several.
    #[arg(long = "set", value_parser = read_pair)]
    set: Vec<(String, String)>,
}

#[derive(Subcommand)]
enum Command {
    /// Make the keys and the configuration of a new node.
    Init(init::Init),
    /// Run the node until SIGTERM.
    Run(Place),
    /// Read all that this node has, execute the chain again and compare every root; the node must not be running.
    Verify(Place),
    /// Save the chain and its batches, also while the node runs; neither the vote journal nor a key is ever saved.
    Backup {
        #[command(flatten)]
        place: Place,
        /// Where to: a new or empty directory, readable by its owner only.
        #[arg(value_name = "DIR")]
        directory: PathBuf,
    },
    /// Put a backup where a chain was lost; the node must not be running. The vote journal stays as it is.
    Restore {
        #[command(flatten)]
        place: Place,
        /// The directory that `syndic-node backup` made.
        #[arg(value_name = "DIR")]
        directory: PathBuf,
    },
    /// Begin a new vote journal with a new vote key: the old one is lost, damaged, or to be replaced.
    NewVoteKey {
        #[command(flatten)]
        place: Place,
        /// Keep the present key until the new one is elected: the node goes on running, and loses no vote.
        #[arg(long)]
        while_running: bool,
    },
    /// Make another node key, also while the node runs: it goes on with the present one until the members approve the new one.
    NewNodeKey(Place),
    /// Follow a recovery file: a quorum of the validators is lost for good, and operators with more than two thirds of the stake
    /// agreed how to go on; the node must not be running.
    Recover {
        #[command(flatten)]
        place: Place,
        /// The file that `syndic recovery new` made and the operators signed.
        file: PathBuf,
    },
    /// Say what is in force, where it comes from, and what is wrong.
    CheckConfig {
        #[command(flatten)]
        place: Place,
        /// List every key with its default and meaning instead.
        #[arg(long)]
        keys: bool,
    },
    /// Print the version and what it speaks.
    Version,
}

fn read_pair(text: &str) -> Result<(String, String), String> {
    let (key, value) = text.split_once('=').ok_or_else(|| "KEY=VALUE is wanted".to_owned())?;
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
