//! The fuzzer itself: every target knows good inputs, some are kept of each, and none that fails is lost.
#![allow(clippy::unwrap_used, reason = "a test that can't read the corpus has failed")]

use std::collections::BTreeSet;
use std::process::Command;
use syndic_tests::fuzz::faulty::BAD;
use syndic_tests::fuzz::run::{folder, has_good_kept};
use syndic_tests::fuzz::targets;
use syndic_tests::fuzz::targets::Target;
use syndic_tests::network::processes::Said;
use syndic_types::hash::{Context, hash};

#[test]
fn every_target_accepts_a_seed_of_its_own() {
    let refuses = |target: &Target| !target.seeds.iter().any(|seed| (target.run)(seed));
    let strict: Vec<String> = targets::all().into_iter().filter(refuses).map(|target| target.name).collect();
    assert!(strict.is_empty(), "nothing gets past the first check of {strict:?}: give them seeds that they accept");
}

#[test]
fn good_inputs_are_kept_of_every_target_and_of_nothing_else() {
    let all = targets::all();
    let missing: Vec<&String> = all.iter().filter(|target| !has_good_kept(target)).map(|target| &target.name).collect();
    assert!(
        missing.is_empty(),
        "{missing:?} accept nothing of what is kept, if anything is: \
         run `cargo run --release -p syndic-tests --bin fuzz -- --keep`, and commit tests/fuzz/corpus"
    );
    let names: BTreeSet<String> = all.into_iter().map(|target| target.name).collect();
    for entry in std::fs::read_dir(folder("corpus")).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        assert!(names.contains(&name), "tests/fuzz/corpus/{name} is of no target: delete it, or name it as its target");
    }
}

#[test]
fn an_input_that_panics_takes_too_much_memory_or_hangs_fails_its_target_and_is_found() {
    for name in ["faulty_panic", "faulty_memory", "faulty_hang"] {
        let found = folder("found").join(format!("{name}-{}", hash(Context::Document, BAD).short()));
        let _ = std::fs::remove_file(&found);
        let mut fuzz = Command::new(env!("CARGO_BIN_EXE_fuzz"));
        let output = fuzz.args(["--target", name, "--runs", "100", "--seed", "7", "--patience", "1"]).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(1), "{name}: {said}");
        assert!(said.contains("with seed 7, input 1: "), "{name}: {said}");
        assert_eq!(std::fs::read(&found).unwrap(), BAD, "{name}: {said}");
        std::fs::remove_file(&found).unwrap();
    }
}

/// `scripts/soak` tries millions of inputs from fresh seeds.
#[test]
fn no_target_fails_on_its_corpus_or_on_mutations_of_it() {
    let mut fuzz = Command::new(env!("CARGO_BIN_EXE_fuzz"));
    let runs = syndic_testkit::suite_or_soak("600", "10000");
    Said::of(fuzz.args(["--runs", runs, "--seed", "1", "--jobs", "1", "--patience", "60"])).done();
}
