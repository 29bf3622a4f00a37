//! Runs the simulation on a copy of the agreement core in which a signature is a hash: the rules of agreement don't depend on
//! the curve, and most of a schedule's time is spent on it.

use clap::Parser;
use std::io;
use std::path::PathBuf;
use std::process::{Command, ExitCode, Stdio};
use syndic_sim::pure_copy::{Speed, cargo, prepare};

/// Runs `simulate` with hashes in place of signatures, for as many schedules as a night has.
#[derive(Parser)]
struct Arguments {
    /// Where the copy and its build go; kept, so that the next run builds less.
    #[arg(long)]
    dir: PathBuf,
    /// What `simulate` is given, after `--`.
    #[arg(last = true)]
    arguments: Vec<String>,
}

fn run(arguments: &Arguments) -> io::Result<ExitCode> {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
    prepare(&root, &arguments.dir, Speed::OfRuns)?;
    let built = cargo(&arguments.dir, &["build", "--bin", "simulate"]).stdin(Stdio::null()).status()?;
    if !built.success() {
        return Ok(ExitCode::FAILURE);
    }
    let mut simulate = Command::new(arguments.dir.join("target/release/simulate"));
    let status = simulate.args(&arguments.arguments).stdin(Stdio::null()).status()?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn main() -> io::Result<ExitCode> {
    run(&Arguments::parse())
}
