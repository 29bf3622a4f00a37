//! One fuzz target under libFuzzer, which keeps the inputs that reach new code. `scripts/fuzz-guided` builds and runs it.
//!
//! `SYNDIC_FUZZ_TARGET` names the target. Without it, the program writes the corpus of every target to a folder of its own
//! under `SYNDIC_FUZZ_CORPUS`.
#![no_main]
#![allow(clippy::unwrap_used, reason = "a panic is how a fuzzer reports")]

use std::path::PathBuf;
use std::sync::OnceLock;
use syndic_tests::fuzz::targets::{self, Target};

fn write_corpora() {
    let root = PathBuf::from(std::env::var_os("SYNDIC_FUZZ_CORPUS").expect("run scripts/fuzz-guided"));
    for target in targets::all() {
        let folder = root.join(&target.name);
        std::fs::create_dir_all(&folder).unwrap();
        for (number, input) in syndic_tests::fuzz::run::corpus(&target).into_iter().enumerate() {
            std::fs::write(folder.join(format!("seed-{number}")), input).unwrap();
        }
    }
}

fn target() -> &'static Target {
    static TARGET: OnceLock<&Target> = OnceLock::new();
    TARGET.get_or_init(|| {
        let name = std::env::var("SYNDIC_FUZZ_TARGET").unwrap();
        Box::leak(Box::new(targets::named(Some(&name)).into_iter().next().expect("no target has this name")))
    })
}

libfuzzer_sys::fuzz_target!(
    init: if std::env::var_os("SYNDIC_FUZZ_TARGET").is_none() {
        write_corpora();
        std::process::exit(0);
    },
    |input: &[u8]| {
        (target().run)(input);
    }
);
