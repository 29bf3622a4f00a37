//! Runs the fuzz targets: `fuzz [--target NAME] [--runs N] [--seconds S] [--seed S] [--jobs N]`.
//!
//! Inputs run in processes of their own, so one that panics, aborts or hangs fails its target and ends nothing else.
//! It is written to `tests/fuzz/found/NAME-DIGEST`, and the program ends with status 1. That folder is not committed: with the
//! repair it moves to `tests/fuzz/corpus/NAME/`, and every run begins with it.

use clap::Parser;
use rayon::prelude::*;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use syndic_tests::fuzz::guard::{Note, limit_memory, noted};
use syndic_tests::fuzz::run::{Effort, Ran, folder, has_good_kept, run};
use syndic_tests::fuzz::targets;
use syndic_tests::fuzz::targets::Target;
use syndic_types::hash::{Context, hash};

/// Runs the fuzz targets.
#[derive(Parser)]
struct Arguments {
    /// Only this target, or those whose names begin so.
    #[arg(long)]
    target: Option<String>,
    /// Inputs per target.
    #[arg(long, default_value_t = 100_000)]
    runs: u64,
    /// At most so many seconds of one processor per target.
    #[arg(long, default_value_t = 10)]
    seconds: u64,
    /// Where the inputs start; printed, so that a finding can be repeated.
    #[arg(long)]
    seed: Option<u64>,
    /// Longest input, in bytes.
    #[arg(long, default_value_t = 8192)]
    bytes: usize,
    /// How many processes run at once; 0 for as many as there are processors.
    #[arg(long, default_value_t = 0)]
    jobs: usize,
    /// An input that takes more seconds than this hangs.
    #[arg(long, default_value_t = 10)]
    patience: u64,
    /// Only run what this file holds, such as something found.
    #[arg(long, value_name = "FILE")]
    input: Option<PathBuf>,
    /// Only write seeds of those targets into the kept corpus that accept nothing of what is there.
    #[arg(long)]
    keep: bool,
    /// Run the inputs in this process, each of them noted in this file: what the program calls itself with.
    #[arg(long, value_name = "FILE", hide = true)]
    note: Option<PathBuf>,
}

/// How many seeds of a target are kept, and how long they are at most: as long as inputs are.
const KEPT: usize = 4;
const KEPT_BYTES_MAX: usize = 8192;

/// So many inputs at most are run by one process, and the next begins with the corpus again. All processors share those
/// of a target, so that none is idle while another has a slow one to itself.
const PART_RUNS: u64 = 1_000_000;

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let chosen = targets::named(arguments.target.as_deref());
    if chosen.is_empty() {
        eprintln!("error: no target has this name; these are there:");
        targets::all().iter().for_each(|target| eprintln!("  {}", target.name));
        return ExitCode::from(2);
    }
    let passed = match (&arguments.note, &arguments.input) {
        _ if arguments.keep => keep(&chosen).map(|()| true),
        (Some(note), _) => run_here(&chosen, &arguments, note).map(|()| true),
        (None, Some(input)) => run_once(&chosen, input).map(|()| true),
        (None, None) => Ok(run_all(&chosen, &arguments)),
    };
    match passed {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(2)
        }
    }
}

/// What came of a target so far.
#[derive(Default)]
struct Tally {
    parts: u64,
    ran: Ran,
    time: Duration,
    has_failed: bool,
}

/// Runs all inputs of all targets, in parts; whether every target passed.
fn run_all(chosen: &[Target], arguments: &Arguments) -> bool {
    let fresh =
        std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).map_or(1, |time| time.as_nanos() as u64);
    let seed = arguments.seed.unwrap_or(fresh);
    let runs = arguments.runs.max(1);
    let parts = runs.div_ceil(PART_RUNS);
    let _ = rayon::ThreadPoolBuilder::new().num_threads(arguments.jobs).build_global();
    let tallies: Vec<(&str, Mutex<Tally>)> =
        chosen.iter().map(|target| (target.name.as_str(), Mutex::default())).collect();
    let in_order = tallies.iter().flat_map(|target| (0..parts).map(move |part| (target, part)));
    in_order.par_bridge().for_each(|((name, tally), part)| {
        let tally = || tally.lock().unwrap_or_else(PoisonError::into_inner);
        if tally().has_failed {
            return;
        }
        let part_runs = PART_RUNS.min(runs - part * PART_RUNS);
        let effort = Effort {
            runs: part_runs,
            time: Duration::from_secs(arguments.seconds.saturating_mul(part_runs).div_ceil(runs)),
            seed: seed.wrapping_add(part),
            bytes_max: arguments.bytes,
        };
        let started = Instant::now();
        let ran = run_apart(name, effort, arguments.patience);
        let mut tally = tally();
        tally.parts += 1;
        tally.time += started.elapsed();
        match ran {
            Ok(ran) => {
                tally.ran.runs += ran.runs;
                tally.ran.accepted += ran.accepted;
            }
            Err(reason) => {
                eprintln!("{name} FAILED: {reason}");
                tally.has_failed = true;
            }
        }
        if tally.parts == parts && !tally.has_failed {
            let Ran { runs, accepted } = tally.ran;
            let rate = runs as f64 / tally.time.as_secs_f64().max(0.001);
            println!("{name:<32} {runs:>10} inputs, {accepted:>9} accepted, {rate:>9.0} a second");
        }
    });
    let has_failed = |tally: &Mutex<Tally>| tally.lock().unwrap_or_else(PoisonError::into_inner).has_failed;
    let failed = tallies.iter().filter(|(_, tally)| has_failed(tally)).count();
    println!("seed {seed}: {} targets passed, {failed} failed", chosen.len() - failed);
    failed == 0
}

/// Runs inputs of a target in a process of its own; or says what went wrong, with the input that it was at.
fn run_apart(name: &str, effort: Effort, patience: u64) -> Result<Ran, String> {
    let directory = tempfile::tempdir().map_err(|error| error.to_string())?;
    let note = directory.path().join("input");
    let numbers = [
        ("--runs", effort.runs),
        ("--seconds", effort.time.as_secs()),
        ("--seed", effort.seed),
        ("--bytes", effort.bytes_max as u64),
        ("--patience", patience),
    ];
    // This very program, whatever is built in its place meanwhile.
    let output = Command::new("/proc/self/exe")
        .args(["--target", name])
        .args(numbers.iter().flat_map(|(option, number)| [(*option).to_owned(), number.to_string()]))
        .arg("--note")
        .arg(&note)
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| error.to_string())?;
    let answer = String::from_utf8_lossy(&output.stdout);
    let mut counts = answer.split_whitespace().map_while(|count| count.parse().ok());
    if let (true, Some(runs), Some(accepted)) = (output.status.success(), counts.next(), counts.next()) {
        return Ok(Ran { runs, accepted });
    }
    let Some((number, input)) = noted(&note) else { return Err(format!("{}, before its first input", output.status)) };
    let path = folder("found").join(format!("{name}-{}", hash(Context::Document, &input).short()));
    // If it can't be written, the seed still leads there.
    let _ = std::fs::create_dir_all(folder("found")).and_then(|()| std::fs::write(&path, &input));
    let (status, seed, path) = (output.status, effort.seed, path.display());
    Err(format!("{status}, with seed {seed}, input {number}: {path}\n  again: fuzz --target {name} --input {path}"))
}

/// Runs inputs in this process, and answers how many there were and how many of them were accepted.
fn run_here(chosen: &[Target], arguments: &Arguments, note: &Path) -> io::Result<()> {
    let effort = Effort {
        runs: arguments.runs,
        time: Duration::from_secs(arguments.seconds),
        seed: arguments.seed.unwrap_or_default(),
        bytes_max: arguments.bytes,
    };
    let mut note = Note::begin(note, Duration::from_secs(arguments.patience))?;
    for target in chosen {
        let ran = run(target, effort, &mut note)?;
        println!("{} {}", ran.runs, ran.accepted);
    }
    Ok(())
}

/// Runs one input in this process, where a debugger finds it, with as little memory as there was when it was found.
fn run_once(chosen: &[Target], input: &Path) -> io::Result<()> {
    let input = std::fs::read(input)?;
    limit_memory()?;
    for target in chosen {
        println!("{}: {}", target.name, if (target.run)(&input) { "accepted" } else { "refused" });
    }
    Ok(())
}

/// Writes short seeds of each target of which nothing good is kept, so that they outlast a change of what makes them.
fn keep(chosen: &[Target]) -> io::Result<()> {
    for target in chosen.iter().filter(|target| !has_good_kept(target)) {
        let is_good = |seed: &&Vec<u8>| seed.len() <= KEPT_BYTES_MAX && (target.run)(seed);
        let mut seeds: Vec<&Vec<u8>> = target.seeds.iter().filter(is_good).collect();
        seeds.sort_by_key(|seed| seed.len());
        seeds.dedup();
        let directory = folder("corpus").join(&target.name);
        std::fs::create_dir_all(&directory)?;
        for seed in seeds.iter().step_by((seeds.len() / KEPT).max(1)).take(KEPT) {
            std::fs::write(directory.join(hash(Context::Document, seed).short()), seed)?;
        }
        println!("{}", directory.display());
    }
    Ok(())
}
