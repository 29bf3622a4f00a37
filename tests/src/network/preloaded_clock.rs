//! Gives processes another date, with `scripts/clock.c`. The library and its setting are kept in one directory.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use std::path::{Path, PathBuf};
use std::process::Command;

/// Compiles the library.
pub(crate) fn install(directory: &Path) {
    std::fs::write(directory.join("clock.c"), include_str!("../../../scripts/clock.c")).unwrap();
    let compiled =
        Command::new("cc").args(["-shared", "-fPIC", "-o", "clock.so", "clock.c"]).current_dir(directory).status();
    assert!(compiled.unwrap().success());
}

/// The environment of a process that uses it.
pub(crate) fn variables(directory: &Path) -> [(&'static str, PathBuf); 2] {
    [("LD_PRELOAD", directory.join("clock.so")), ("CLOCK_AHEAD_LINK", directory.join("clock"))]
}

/// Sets the clock so many seconds ahead of the machine's, also for running processes.
pub(crate) fn set_ahead(directory: &Path, seconds: i64) {
    std::os::unix::fs::symlink(seconds.to_string(), directory.join("clock.new")).unwrap();
    std::fs::rename(directory.join("clock.new"), directory.join("clock")).unwrap();
}
