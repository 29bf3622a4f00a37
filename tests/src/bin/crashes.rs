//! Crashes and long runs of networks of real nodes: `crashes COMMAND [--rounds N] [--seed S] [--minutes M]`. Prints one
//! line of figures at the end; status 1 and the reason if something does not hold.

use clap::{Parser, Subcommand};
use std::time::Duration;
use syndic_tests::faults::crashes::faults;
use syndic_tests::faults::crashes::faults::Fault;
use syndic_tests::faults::crashes::{disks, long, rounds};

/// Crashes nodes and checks that nothing that was reported final is lost, changed or contradicted.
#[derive(Parser)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
    /// Where random instants start; printed, and fresh if not given.
    #[arg(long, global = true)]
    seed: Option<u64>,
}

#[derive(Subcommand)]
enum Command {
    /// Kills all four nodes at once under load
    AllKilled {
        /// How often
        #[arg(long, default_value_t = 200)]
        rounds: u64,
    },
    /// Kills one node at random instants of its start-up
    KilledStarting {
        /// How often
        #[arg(long, default_value_t = 200)]
        rounds: u64,
    },
    /// Cuts the power of all four nodes' disks under load
    PowerCuts {
        /// How often
        #[arg(long, default_value_t = 100)]
        rounds: u64,
        /// Meanwhile one node makes incremental backups on its disk
        #[arg(long)]
        backups: bool,
    },
    /// Makes one node's syncs and writes fail, fills its disk, makes it read-only
    DiskFaults {
        /// How often each
        #[arg(long, default_value_t = 1)]
        runs: u64,
    },
    /// Pays without end and watches memory, open files, write-ahead logs and what is written
    Load {
        /// How long
        #[arg(long, default_value_t = 60)]
        minutes: u64,
        /// How long each of the eight requests rests after its answer, in milliseconds
        #[arg(long, default_value_t = 200)]
        pause: u64,
    },
    /// Watches four idle nodes, also over an epoch's end if it is for ten minutes
    Idle {
        /// How long
        #[arg(long, default_value_t = 10)]
        minutes: u64,
    },
    /// Says whether power cuts and disk faults can be made on this machine
    CanFail,
}

fn main() {
    let arguments = Arguments::parse();
    let fresh =
        std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).map_or(1, |time| time.as_nanos() as u64);
    let seed = arguments.seed.unwrap_or(fresh);
    match arguments.command {
        Command::AllKilled { rounds } => println!("{}", rounds::all_killed(rounds, seed)),
        Command::KilledStarting { rounds } => println!("{}", rounds::killed_starting(rounds, seed)),
        Command::PowerCuts { rounds, backups } => println!("{}", rounds::power_cuts_with(rounds, seed, backups)),
        Command::DiskFaults { runs } => {
            for fault in Fault::ALL {
                (0..runs).for_each(|run| faults::one_node_fails(fault, seed.wrapping_add(run)));
                println!("{fault:?}: {runs} times stopped voting, served, went on after it was mended");
            }
        }
        Command::Load { minutes, pause } => {
            println!("{}", long::load(Duration::from_secs(60 * minutes), Duration::from_millis(pause), seed));
        }
        Command::Idle { minutes } => println!("{}", long::idle(Duration::from_secs(60 * minutes))),
        Command::CanFail => {
            let missing = disks::can_mount().and_then(|()| faults::can_make(Fault::Syncs));
            let missing = missing.and_then(|()| disks::need("setpriv", "util-linux"));
            if let Err(reason) = missing {
                println!("{reason}");
                std::process::exit(1);
            }
        }
    }
}
