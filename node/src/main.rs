//! `syndic-node`: the node of one institution.

mod help;

use clap::{CommandFactory, Parser, Subcommand};
use std::path::PathBuf;
use std::process::ExitCode;
use syndic_node::commands::{
    accept_store, backup, certificate, check_backup, check_config, check_user, configure, dev, doctor, incremental,
    init, key_backup, move_journal, move_records, new_node_key, new_vote_key, promote, recover, restore, run,
    take_over, token, verify, wrap_keys,
};
use syndic_node::config::Config;
use syndic_node::run::RunError;
use syndic_node_core::process::signals;
use syndic_types::genesis::PROTOCOL_NEWEST;

/// For all of the process, the storage engine's C++ too: with the C library's allocator memory goes on growing for hours
/// under load, as each thread's share of the heap is broken into pieces.
#[cfg(feature = "jemalloc")]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// Run and maintain an institution's node in a Syndic network.
#[derive(Parser)]
#[command(name = "syndic-node", version, about, max_term_width = 100)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

/// The configuration file and its overrides.
#[derive(clap::Args)]
struct Place {
    /// The configuration file.
    #[arg(long, default_value = "node.toml", env = "SYNDIC_CONFIG", global = true)]
    config: PathBuf,
    /// Override a configuration key, as KEY=VALUE. Can be repeated.
    #[arg(long = "set", value_parser = read_pair, global = true)]
    set: Vec<(String, String)>,
}

#[derive(Subcommand)]
enum Command {
    /// Create the keys and the configuration file for a new node.
    #[command(after_help = "-h shows the common options, and --help shows all.")]
    Init {
        #[command(flatten)]
        init: Box<init::Init>,
        #[command(flatten)]
        listening: init::Listening,
        #[command(flatten)]
        machine: Box<init::Machine>,
    },
    /// Write one file with everything that a new member, or this bank's next replica or standby, needs.
    Invite {
        #[command(flatten)]
        place: Place,
        #[command(flatten)]
        options: init::Invite,
    },
    /// Create a replica or a standby from the file of `syndic-node invite`, or update this node from a network file.
    Join(Box<init::Join>),
    /// Change settings in the configuration file. Nothing is written if a key or value is invalid.
    Configure {
        /// The configuration file.
        #[arg(long, default_value = "node.toml", env = "SYNDIC_CONFIG")]
        config: PathBuf,
        /// KEY=VALUE sets a key. For a list, KEY+=ITEM adds an item and KEY-=ITEM removes one.
        #[arg(value_name = "CHANGE", required = true, value_parser = read_pair)]
        changes: Vec<(String, String)>,
    },
    /// Run the node until it receives SIGTERM or SIGINT. SIGHUP reloads peers, standby peers, published addresses, replicas,
    /// upstream nodes, backfill, log level, certificates, tokens and customer names.
    Run(Place),
    /// Run a test network in this process, with funded accounts, a controllable clock and injectable faults. Prints one
    /// line of JSON when it is ready. Listens on 127.0.0.1 only.
    Dev(dev::Dev),
    /// Make this running standby the validator from the next epoch, for maintenance of the other machine.
    TakeOver(Place),
    /// Check the node's health, configuration and machine, and say what to do about each finding.
    Doctor {
        #[command(flatten)]
        place: Place,
        /// Print one JSON object.
        #[arg(long)]
        json: bool,
        /// Only report whether the other validators keep a quorum if this machine stops; exit status 1 if they do not, or if
        /// the node cannot tell.
        #[arg(long)]
        if_stopped: bool,
        /// Exit with status 1 unless every check is ok, so also for a warning or a stopped node. Use it in a cron job.
        #[arg(long, conflicts_with = "if_stopped")]
        strict: bool,
    },
    /// Back up the keys and the configuration, encrypted with a passphrase or to an age key. Never includes the vote journal.
    BackupKeys {
        #[command(flatten)]
        place: Place,
        /// The new file.
        file: PathBuf,
        /// Encrypt the backup to this age public key (age1...). Can be repeated. Without it, the command asks for a
        /// passphrase, or reads the file that SYNDIC_PASSPHRASE_FILE names.
        #[arg(long, value_name = "RECIPIENT")]
        encrypt_to: Vec<age::x25519::Recipient>,
    },
    /// Restore the keys and the configuration from the file of `syndic-node backup-keys`. Replaces no file.
    RestoreKeys {
        /// The backup.
        file: PathBuf,
        /// The node's directory. Created if it does not exist.
        #[arg(long, default_value = ".")]
        dir: PathBuf,
        /// The age identity file, for a backup that was made with --encrypt-to.
        #[arg(long, value_name = "FILE")]
        identity: Option<PathBuf>,
    },
    /// Create, list and revoke API tokens.
    Token {
        #[command(flatten)]
        place: Place,
        #[command(subcommand)]
        command: token::TokenCommand,
    },
    /// Create TLS certificates for the node and its clients.
    Certificate {
        #[command(flatten)]
        place: Place,
        #[command(subcommand)]
        command: certificate::Certificate,
    },
    /// Renew the CA of `syndic-node certificate` for ten years. Certificates that it has issued stay valid.
    RenewCa(Place),
    /// Check the stored data by re-executing the chain and comparing every state root. Stop the node first.
    Verify(Place),
    /// Back up and verify the chain and its batches, even while the node runs. Backups never include keys or the vote
    /// journal.
    Backup {
        #[command(flatten)]
        place: Place,
        /// A new or empty directory for the backup. Only its owner will be able to read it. With --encrypt-to, `-`
        /// writes the backup to standard output.
        #[arg(value_name = "DIR")]
        directory: PathBuf,
        /// Encrypt the backup to this age public key (age1...). Can be repeated.
        #[arg(long, value_name = "RECIPIENT")]
        encrypt_to: Vec<age::x25519::Recipient>,
        /// Do not count this backup in the node's metrics. Run `syndic-node record-backup` once it is uploaded.
        #[arg(long)]
        no_record: bool,
        /// Leave out the bank's own records, for a backup that goes to another member. It does not count in the metrics.
        #[arg(long)]
        chain_only: bool,
        /// Add the backup to a repository, and check and store only the files that are new. DIR is then the same each
        /// time, and can be rclone:REMOTE:PATH.
        #[arg(long, conflicts_with = "no_record")]
        incremental: bool,
    },
    /// Count the last `backup --no-record` as successful in the node's metrics.
    RecordBackup(Place),
    /// Check that a backup is intact and print the history that it holds. Needs no node or configuration.
    CheckBackup {
        /// The backup's directory, its encrypted archive, or `-` for standard input. For an incremental backup, its file
        /// in the repository's backups/, or the repository for the newest.
        backup: PathBuf,
        /// The age identity file that decrypts an encrypted backup.
        #[arg(long, value_name = "FILE")]
        identity: Option<PathBuf>,
        /// A directory for temporary files, with room for an encrypted or incremental backup. Defaults to TMPDIR or /tmp.
        #[arg(long, value_name = "DIR")]
        scratch: Option<PathBuf>,
    },
    /// Restore the chain from a backup, leaving the vote journal unchanged. Stop the node first.
    Restore {
        #[command(flatten)]
        place: Place,
        /// The directory that `syndic-node backup` created, its encrypted archive, or `-` for standard input. For an
        /// incremental backup, its file in the repository's backups/, or the repository for the newest.
        #[arg(value_name = "DIR")]
        directory: PathBuf,
        /// The age identity file that decrypts an encrypted backup.
        #[arg(long, value_name = "FILE")]
        identity: Option<PathBuf>,
    },
    /// Create a new vote key and vote journal, to rotate the key or to replace a lost or damaged journal.
    NewVoteKey {
        #[command(flatten)]
        place: Place,
        /// Keep voting with the current key until the new key is elected, without stopping the node.
        #[arg(long)]
        while_running: bool,
    },
    /// Turn a stopped replica or observer into its institution's voting node, after that node was lost.
    Promote {
        #[command(flatten)]
        place: Place,
        #[command(flatten)]
        options: promote::Promotion,
    },
    /// Create a new node key, even while the node runs. The node keeps its current key until the members approve the
    /// new one.
    NewNodeKey(Place),
    /// Move the vote journal to the directory that the `journal` setting names. Stop the node first.
    MoveJournal {
        #[command(flatten)]
        place: Place,
        /// The directory in which the journal is now. Defaults to the data directory.
        #[arg(long, value_name = "DIR")]
        from: Option<PathBuf>,
    },
    /// Move the bank's records from the embedded store to the PostgreSQL database of `bank_database`. It can be repeated.
    MoveRecords {
        #[command(flatten)]
        place: Place,
        /// Also merge the records in another machine's data directory, or in a backup; repeat for several.
        #[arg(long, value_name = "DIR")]
        from: Vec<PathBuf>,
    },
    /// Accept a restored, empty or other database as the bank's store, for all its machines, and list what it lacks.
    AcceptStore {
        #[command(flatten)]
        place: Place,
        /// Only list what it lacks.
        #[arg(long)]
        dry_run: bool,
    },
    /// Wrap the vote, node and link keys with the PKCS#11 key that `key_wrap` names, and generate that key if it does not
    /// exist. Stop the node first.
    WrapKeys {
        #[command(flatten)]
        place: Place,
        /// Store the keys in plain form again.
        #[arg(long)]
        unwrap: bool,
    },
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
    /// Print a shell completion script.
    Completions {
        /// The shell.
        shell: clap_complete::Shell,
    },
    /// Write the manual pages into a directory.
    #[command(hide = true)]
    Manual { directory: PathBuf },
}

/// A manual page would not describe the options that `-h` hides.
fn for_manual(command: clap::Command) -> clap::Command {
    command.mut_args(|option| option.hide_short_help(false)).mut_subcommands(for_manual)
}

fn read_pair(text: &str) -> Result<(String, String), String> {
    let (key, value) = text.split_once('=').ok_or_else(|| "expected KEY=VALUE".to_owned())?;
    Ok((key.to_owned(), value.to_owned()))
}

fn load(place: &Place) -> Result<Config, RunError> {
    syndic_node::commands::load(&place.config, &place.set)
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
    if let Err(error) = signals::ignore_stray() {
        eprintln!("error: cannot install signal handlers: {error}");
        return ExitCode::FAILURE;
    }
    let result = match Arguments::try_parse().unwrap_or_else(|error| help::exit(error, Arguments::command())).command {
        Command::Init { init, listening, machine } => init::execute_for(&init, &listening, &machine),
        Command::Invite { place, options } => {
            load_for_stores(&place).and_then(|config| init::invite(&config, &options))
        }
        Command::Join(options) => init::join(*options),
        Command::AcceptStore { place, dry_run } => {
            load_for_stores(&place).and_then(|config| accept_store::execute(&config, dry_run))
        }
        Command::Configure { config, changes } => configure::execute(&config, &changes),
        Command::Dev(options) => dev::execute(&options),
        Command::TakeOver(place) => load_for_stores(&place).and_then(|config| take_over::execute(&config)),
        Command::Doctor { place, json, if_stopped: true, .. } => {
            load(&place).and_then(|config| doctor::if_stopped(&config, json))
        }
        Command::Doctor { place, json, strict: true, .. } => {
            load(&place).and_then(|config| doctor::execute_strictly(&config, json))
        }
        Command::Doctor { place, json, .. } => load(&place).and_then(|config| doctor::execute(&config, json)),
        Command::BackupKeys { place, file, encrypt_to } => {
            load(&place).and_then(|config| key_backup::back_up(&config, &file, &encrypt_to))
        }
        Command::RestoreKeys { file, dir, identity } => key_backup::restore(&file, identity.as_deref(), &dir),
        Command::Token { place, command } => {
            load_for_stores(&place).and_then(|config| token::execute_command(&config, &command))
        }
        Command::Certificate { place, command } => {
            load_for_stores(&place).and_then(|config| certificate::execute(&config, &command))
        }
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Arguments::command(), "syndic-node", &mut script);
            std::io::Write::write_all(&mut std::io::stdout(), &script)
                .map_err(|error| RunError::Said(error.to_string()))
        }
        Command::Manual { directory } => clap_mangen::generate_to(for_manual(Arguments::command()), &directory)
            .map_err(|error| RunError::Said(format!("{}: {error}", directory.display()))),
        Command::Run(place) => signals::survive_hangup()
            .map_err(|error| RunError::Said(format!("cannot install signal handlers: {error}")))
            .and_then(|()| load(&place))
            .and_then(run::execute),
        Command::Verify(place) => load_with_logs(&place).and_then(|config| verify::execute(&config)),
        Command::Backup { place, directory, encrypt_to, chain_only, incremental: true, .. } => load_with_logs(&place)
            .and_then(|config| incremental::execute(&config, &directory, &encrypt_to, !chain_only)),
        Command::Backup { place, directory, encrypt_to, no_record, chain_only, .. } => {
            let execute = if chain_only {
                backup::execute_for_chain
            } else if no_record {
                backup::execute_unrecorded
            } else {
                backup::execute_for
            };
            load_with_logs(&place).and_then(|config| execute(&config, &directory, &encrypt_to))
        }
        Command::RecordBackup(place) => load_for_stores(&place).and_then(|config| backup::record(&config)),
        Command::CheckBackup { backup, identity, scratch } => {
            check_backup::execute(&backup, identity.as_deref(), scratch.as_deref())
        }
        Command::Restore { place, directory, identity } => {
            load_with_logs(&place).and_then(|config| restore::execute_with(&config, &directory, identity.as_deref()))
        }
        Command::NewVoteKey { place, while_running } => {
            load_for_stores(&place).and_then(|config| new_vote_key::execute(&config, while_running))
        }
        Command::Promote { place, options } => {
            load_for_stores(&place).and_then(|config| promote::execute(&config, &options))
        }
        Command::NewNodeKey(place) => load(&place).and_then(|config| new_node_key::execute(&config)),
        Command::MoveJournal { place, from } => {
            load_for_stores(&place).and_then(|config| move_journal::execute(&config, from.as_deref()))
        }
        Command::MoveRecords { place, from } => {
            load_for_stores(&place).and_then(|config| move_records::execute(&config, &from))
        }
        Command::WrapKeys { place, unwrap } => {
            load_for_stores(&place).and_then(|config| wrap_keys::execute(&config, !unwrap))
        }
        Command::RenewCa(place) => load_for_stores(&place).and_then(|config| certificate::renew_authority(&config)),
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
