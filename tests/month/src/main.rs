//! One month in the life of a consortium. `docs/internals/testing.md` describes it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a panic fails the run")]

mod bank_store;
mod books;
mod changes;
mod checks;
mod consortium;
mod core_system;
mod days;
mod faults;
mod outages;
mod parties;
mod plan;
mod programs;
mod report;
mod uses;
mod world;

use clap::Parser;
use report::{Check, Report};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::process::ExitCode;
use std::rc::Rc;

/// Run four banks for a month, and compare the result with what everybody meant to pay. SYNDIC_BIN names the programs' directory
#[derive(Parser)]
struct Options {
    /// The first seed
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// How many seeds to run
    #[arg(long, default_value_t = 1)]
    seeds: u64,
    /// The length of the month
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u64).range(6..=31))]
    days: u64,
    /// Continue after a day with a failure
    #[arg(long)]
    keep_going: bool,
    /// Print each report as one line of JSON
    #[arg(long)]
    json: bool,
    /// Only write the source files with the planted faults into this copy of the checkout
    #[arg(long, value_name = "DIR")]
    plant: Option<PathBuf>,
    /// With the programs of that copy: expect a pass without a fault, and a failure with each
    #[arg(long)]
    faults: bool,
}

impl Options {
    fn run(&self, seed: u64, fault: Option<&'static str>) -> Rc<Report> {
        let report = Rc::new(Report::new(seed, self.days));
        let run = || days::run(&plan::draw(seed, self.days), &report, fault, self.keep_going);
        if let Err(panic) = catch_unwind(AssertUnwindSafe(run)) {
            report.fail(Check::Work, panic.downcast_ref::<String>().map_or("the run panicked", String::as_str));
        }
        println!("{}", if self.json { report.json().to_string() } else { report.summary() });
        report
    }
}

fn main() -> ExitCode {
    let options = Options::parse();
    if let Some(copy) = &options.plant {
        faults::plant(copy);
        return ExitCode::SUCCESS;
    }
    let mut has_passed = true;
    for seed in (options.seed..).take(options.seeds as usize) {
        has_passed &= options.run(seed, None).has_passed();
        for (fault, check) in faults::FAULTS.iter().filter(|_| options.faults) {
            let is_caught = options.run(seed, Some(fault.name)).has_failed(*check);
            eprintln!(
                "{} ({}): {} by the {check:?} check",
                fault.name,
                fault.why,
                if is_caught { "caught" } else { "MISSED" }
            );
            has_passed &= is_caught;
        }
    }
    ExitCode::from(u8::from(!has_passed))
}
