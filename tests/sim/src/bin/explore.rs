//! Searches through every order of events of four validators, one of which lies.

use clap::Parser;
use rayon::prelude::*;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use syndic_sim::exhaustive::search::{Bounds, search};

/// Lets four validators, one of which lies, go through a few views in every order of events, and checks that no two blocks can
/// become final that exclude each other.
#[derive(Parser)]
struct Arguments {
    /// Through how many views.
    #[arg(long, default_value_t = 2)]
    views: u64,
    /// Whether processes are killed and start again.
    #[arg(long)]
    restarts: bool,
    /// Fail if the time is over before every state was seen.
    #[arg(long)]
    whole: bool,
    /// Who lies, from 0; every place after the other if not given.
    #[arg(long)]
    liar: Vec<u16>,
    /// How many minutes each search takes at most.
    #[arg(long, default_value_t = 10)]
    minutes: u64,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let places: Vec<Vec<u16>> =
        if arguments.liar.is_empty() { (0..4).map(|liar| vec![liar]).collect() } else { vec![arguments.liar] };
    let report = |liars: Vec<u16>| {
        let (began, time) = (Instant::now(), Duration::from_secs(60 * arguments.minutes));
        let (views, restarts) = (arguments.views, arguments.restarts);
        let found = search(Bounds { liars: liars.clone(), views, restarts, is_plain: false, time });
        let seconds = began.elapsed().as_secs_f64();
        println!("liar {liars:?}, {views} views, restarts {restarts}, {seconds:.1} s: {found}");
        found.broken.is_none() && (found.is_complete || !arguments.whole)
    };
    let is_sound = places.into_par_iter().map(report).reduce(|| true, |all, one| all && one);
    if is_sound { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
