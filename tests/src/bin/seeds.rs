//! Runs real nodes under seeds: `docs/internals/seeded-clusters.md`. Start it with `scripts/soak-seeds`, which builds it.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the run")]

use clap::Parser;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;
use syndic_tests::seeded::{self, Report, Runner, planted};

/// A run that takes longer in real time is deadlocked.
const TIME_MAX: Duration = Duration::from_secs(600);

/// Runs real nodes in virtual time, with a workload and faults that a seed draws.
#[derive(Parser)]
enum Command {
    /// Runs consecutive seeds, one on each core
    Run {
        /// How many
        count: u64,
        /// The first one
        #[arg(long, default_value_t = 1)]
        seed: u64,
    },
    /// Runs one seed again, prints its faults, and keeps the nodes' logs and the clients' history
    Replay {
        /// The seed
        seed: u64,
        /// Where to keep them
        #[arg(long, default_value = "target/seeded")]
        logs: PathBuf,
    },
    /// Runs seeds against each planted fault until one fails. It needs programs that were built after `plant`
    Faults {
        /// The most seeds for each
        #[arg(long, default_value_t = 200)]
        seeds: u64,
        /// Only the faults with these names
        names: Vec<String>,
    },
    /// Writes the files with planted faults into a copy of the source
    Plant {
        /// The copy
        copy: PathBuf,
    },
    #[command(hide = true)]
    Inside { seed: u64, logs: Option<PathBuf> },
}

fn print(seed: u64, report: &Report) {
    let Report { fingerprint, seconds, requests, .. } = report;
    let outcome = report.failure.as_deref().unwrap_or("passed");
    println!("seed {seed}, {seconds} s, {requests} requests, hash {fingerprint:016x}: {outcome}");
}

fn run(first: u64, count: u64) -> bool {
    let runner = Runner::compile();
    let one = |seed| {
        let report = runner.run(seed, None, None);
        print(seed, &report);
        report
    };
    let reports: Vec<Report> = (first..first + count).par_bridge().map(one).collect();
    let mut kinds = BTreeMap::<&str, u64>::new();
    reports.iter().flat_map(|report| &report.kinds).for_each(|kind| *kinds.entry(kind).or_default() += 1);
    let failed = reports.iter().filter(|report| report.failure.is_some()).count();
    println!("runs with each kind of fault or change: {kinds:?}\n{failed} of {count} seeds failed");
    failed == 0
}

/// Whether each fault fails a seed that passes without it.
fn find_faults(seeds: u64, names: &[String]) -> bool {
    let runner = Runner::compile();
    let is_found = |name: &&str| {
        let last = planted::FOUND_BY.iter().filter(|(fault, _)| fault == name).map(|(_, seed)| *seed);
        let found = last.chain(1..=seeds).find_map(|seed| {
            let failure = runner.run(seed, Some(name), None).failure?;
            runner.run(seed, None, None).failure.is_none().then_some((seed, failure))
        });
        match &found {
            Some((seed, failure)) => println!("{name}: found by seed {seed}: {failure:.160}"),
            None => println!("{name}: not found by {seeds} seeds"),
        }
        found.is_some()
    };
    let all = planted::FAULTS.iter().map(|fault| fault.name);
    let chosen: Vec<&str> = all.filter(|name| names.is_empty() || names.iter().any(|wanted| wanted == name)).collect();
    let found = chosen.iter().copied().par_bridge().filter(is_found).count();
    println!("{found} of {} faults were found", chosen.len());
    found == chosen.len().max(names.len())
}

fn main() -> ExitCode {
    let has_passed = match Command::parse() {
        Command::Run { count, seed } => run(seed, count),
        Command::Replay { seed, logs } => {
            let report = Runner::compile().run(seed, None, Some(&logs));
            print(seed, &report);
            println!("the nodes' logs and the clients' history are in {}", logs.display());
            report.failure.is_none()
        }
        Command::Faults { seeds, names } => find_faults(seeds, &names),
        Command::Plant { copy } => {
            planted::plant(&copy);
            true
        }
        Command::Inside { seed, logs } => {
            std::thread::spawn(|| {
                std::thread::sleep(TIME_MAX);
                eprintln!("the run is deadlocked");
                std::process::exit(1);
            });
            println!("{}", serde_json::to_string(&seeded::run(seed, logs.as_deref())).unwrap());
            true
        }
    };
    ExitCode::from(u8::from(!has_passed))
}
