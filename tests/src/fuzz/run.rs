//! Runs a target: the kept corpus as it is, then inputs made from it, until there are enough.
//!
//! - the inputs follow from the seed alone;
//! - each is noted before it runs, so that it is known whatever it does;
//! - an input that is accepted may join what further ones are made from.

use super::guard::Note;
use super::mutator::{Material, next_input};
use super::targets::Target;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use syndic_sim::simulation::random::Random;

/// How many accepted inputs are kept as material beside the corpus.
const ACCEPTED_MAX: usize = 256;
/// How often the clock is read.
const CLOCK_EVERY: u64 = 256;

/// How long a target is run.
#[derive(Debug, Clone, Copy)]
pub struct Effort {
    /// Inputs at most.
    pub runs: u64,
    /// Time at most.
    pub time: Duration,
    /// Where the inputs start.
    pub seed: u64,
    /// The longest input.
    pub bytes_max: usize,
}

/// What came of it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Ran {
    /// How many inputs there were.
    pub runs: u64,
    /// How many of them were accepted.
    pub accepted: u64,
}

/// The folder of the kept corpus, or of findings.
pub fn folder(kind: &str) -> PathBuf {
    syndic_testkit::checkout().join("tests/fuzz").join(kind)
}

fn kept(target: &Target) -> impl Iterator<Item = Vec<u8>> {
    let kept = std::fs::read_dir(folder("corpus").join(&target.name)).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = kept.map(|entry| entry.path()).collect();
    paths.sort();
    paths.into_iter().filter_map(|path| std::fs::read(path).ok())
}

/// Whether an input is kept that the target accepts. After a change of a format there may be none.
pub fn has_good_kept(target: &Target) -> bool {
    kept(target).any(|input| (target.run)(&input))
}

/// The corpus of a target: the seeds that are made in code, and what is kept.
pub fn corpus(target: &Target) -> Vec<Vec<u8>> {
    target.seeds.iter().cloned().chain(kept(target)).collect()
}

/// Runs a target.
///
/// # Errors
/// An input can't be noted.
pub fn run(target: &Target, effort: Effort, note: &mut Note) -> std::io::Result<Ran> {
    let first = corpus(target);
    // What is longer than an input may be would be cut each time, and refused for nothing but its missing end.
    let mut corpus: Vec<Vec<u8>> = first.iter().filter(|seed| seed.len() <= effort.bytes_max).cloned().collect();
    let lasting = corpus.len();
    let mut random = Random::new(effort.seed);
    let deadline = Instant::now() + effort.time;
    let mut ran = Ran::default();
    while ran.runs < effort.runs && (!ran.runs.is_multiple_of(CLOCK_EVERY) || Instant::now() < deadline) {
        let place = usize::try_from(ran.runs).unwrap_or(usize::MAX);
        let material = Material { corpus: &corpus, words: target.words, bytes_max: effort.bytes_max };
        let input = first.get(place).cloned().unwrap_or_else(|| next_input(&mut random, material));
        note.take(ran.runs, &input)?;
        let is_accepted = (target.run)(&input);
        ran.runs += 1;
        ran.accepted += u64::from(is_accepted);
        if is_accepted && place >= first.len() && random.permille(100) {
            if corpus.len() < lasting + ACCEPTED_MAX {
                corpus.push(input);
            } else if let Some(old) = corpus.get_mut(lasting + random.below(ACCEPTED_MAX)) {
                *old = input;
            }
        }
    }
    Ok(ran)
}
