//! Runs seeded schedules of faults through the agreement core and checks what must hold in each.

use clap::Parser;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};
use syndic_sim::simulation::latency::{Latency, Load, measure};
use syndic_sim::simulation::members::LARGE_SET_MAX;
use syndic_sim::simulation::random::Random;
use syndic_sim::simulation::run::run;
use syndic_sim::simulation::totals::Totals;
use syndic_sim::simulation::traffic::{Traffic, per_validator_and_block};

/// Simulates validators under faults: delay, loss, duplication, reordering, partition, crash, power failure, wrong
/// clocks, and validators that lie.
#[derive(Parser)]
struct Arguments {
    /// How many schedules to run.
    #[arg(long, default_value_t = 200)]
    schedules: u64,
    /// The seed from which the schedules' seeds are drawn; a fresh one if not given.
    #[arg(long)]
    seed: Option<u64>,
    /// Runs only the schedule of this seed.
    #[arg(long)]
    only: Option<u64>,
    /// Goes on for this many minutes, whatever `--schedules` says.
    #[arg(long)]
    minutes: Option<u64>,
    /// Runs no faults, and reports the traffic of one validator per block for sets of these sizes, such as 4,50,100.
    #[arg(long, value_delimiter = ',', value_parser = clap::value_parser!(u16).range(4..=LARGE_SET_MAX as i64))]
    traffic: Vec<u16>,
    /// Runs no faults, and reports the latency of sets of these sizes that are 100 ms apart and all submit, such as 16,50,100.
    #[arg(long, value_delimiter = ',', value_parser = clap::value_parser!(u16).range(4..=LARGE_SET_MAX as i64))]
    latency: Vec<u16>,
    /// The `block_batches_max` of `--latency`.
    #[arg(long, default_value_t = 64, requires = "latency", value_parser = clap::value_parser!(u16).range(1..=256))]
    block_batches_max: u16,
    /// How many threads.
    #[arg(long, default_value_t = 2)]
    threads: u64,
}

struct Shared {
    next: AtomicU64,
    has_failed: AtomicBool,
    totals: Mutex<(u64, Totals)>,
}

fn seed_of(base: u64, number: u64) -> u64 {
    Random::new(base ^ number.wrapping_mul(0x2545_f491_4f6c_dd1d)).next()
}

fn work(arguments: &Arguments, base: u64, began: Instant, shared: &Shared) {
    let limit = arguments.minutes.map(|minutes| Duration::from_secs(60 * minutes));
    while !shared.has_failed.load(Ordering::Relaxed) {
        let number = shared.next.fetch_add(1, Ordering::Relaxed);
        let is_over = match limit {
            Some(limit) => began.elapsed() >= limit,
            None => number >= arguments.schedules,
        };
        if is_over {
            return;
        }
        let seed = seed_of(base, number);
        match std::panic::catch_unwind(|| run(seed)) {
            Ok(Ok(schedule)) => note(shared, &schedule, began),
            Ok(Err(what)) => fail(shared, seed, &what),
            Err(_) => fail(shared, seed, "the core or the simulator panicked (see above)"),
        }
    }
}

fn note(shared: &Shared, schedule: &Totals, began: Instant) {
    let Ok(mut totals) = shared.totals.lock() else { return };
    totals.0 += 1;
    totals.1.add(schedule);
    if totals.0.is_multiple_of(100) {
        eprintln!("{} schedules, {} blocks, {:.0} s", totals.0, totals.1.blocks, began.elapsed().as_secs_f64());
    }
}

fn fail(shared: &Shared, seed: u64, what: &str) {
    shared.has_failed.store(true, Ordering::Relaxed);
    eprintln!("FAILED: seed {seed}: {what}");
    eprintln!("replay: cargo run --release -p syndic-sim --bin simulate -- --only {seed}");
}

fn report_traffic(sizes: &[u16]) -> ExitCode {
    println!("validators  messages  certificates     bytes  signature checks");
    for validators in sizes {
        match per_validator_and_block(usize::from(*validators)) {
            Ok(Traffic { messages, certificates, bytes, signature_checks }) => {
                println!("{validators:10}{messages:10}{certificates:14}{bytes:10}{signature_checks:18}");
            }
            Err(what) => {
                eprintln!("FAILED: {validators} validators: {what}");
                return ExitCode::FAILURE;
            }
        }
    }
    ExitCode::SUCCESS
}

fn report_latency(sizes: &[u16], block_batches_max: u16) -> ExitCode {
    println!("validators  mean ms, from 1.5 to 3 s  from 3 to 4.5 s");
    for validators in sizes {
        match measure(Load { validators: usize::from(*validators), delay: 100, block_batches_max, duration: 4_500 }) {
            Ok(Latency { middle, last }) => println!("{validators:10}{middle:26}{last:17}"),
            Err(what) => {
                eprintln!("FAILED: {validators} validators: {what}");
                return ExitCode::FAILURE;
            }
        }
    }
    ExitCode::SUCCESS
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    if !arguments.latency.is_empty() {
        return report_latency(&arguments.latency, arguments.block_batches_max);
    }
    if !arguments.traffic.is_empty() {
        return report_traffic(&arguments.traffic);
    }
    let began = Instant::now();
    if let Some(seed) = arguments.only {
        return match run(seed) {
            Ok(totals) => {
                println!("{totals}");
                ExitCode::SUCCESS
            }
            Err(what) => {
                eprintln!("FAILED: seed {seed}: {what}");
                ExitCode::FAILURE
            }
        };
    }
    let fresh = || getrandom::u64().unwrap_or(1);
    let base = arguments.seed.unwrap_or_else(fresh);
    println!("schedules from seed {base}");
    let shared = Shared { next: AtomicU64::new(0), has_failed: AtomicBool::new(false), totals: Mutex::default() };
    std::thread::scope(|scope| {
        for _ in 0..arguments.threads {
            scope.spawn(|| work(&arguments, base, began, &shared));
        }
    });
    let Ok(totals) = shared.totals.into_inner() else { return ExitCode::FAILURE };
    let (schedules, totals) = totals;
    println!("{totals}");
    let elapsed = began.elapsed().as_millis();
    println!("{schedules} schedules in {elapsed} ms, {} ms each", elapsed / u128::from(schedules.max(1)));
    let rate = |time: u64| u128::from(time) / elapsed.max(1);
    let (all, busy) = (rate(totals.time), rate(totals.time - totals.outages));
    println!("{all} simulated minutes in a real one, {busy} of them outside of outages");
    let rare = totals.too_rare(schedules);
    if !rare.is_empty() {
        eprintln!("FAILED: too few schedules with {rare:?}");
    }
    if shared.has_failed.load(Ordering::Relaxed) || !rare.is_empty() { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}
