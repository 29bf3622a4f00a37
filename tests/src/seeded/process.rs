//! Runs each seed in a process of its own, whose random numbers come from that seed (`entropy.c`).

use super::Report;
use crate::network::processes::programs;
use std::path::Path;
use std::process::{Command, Stdio};
use syndic_sim::mutated_copy::VARIABLE;
use tempfile::TempDir;

/// Starts the program `seeds`.
#[derive(Debug)]
pub struct Runner {
    directory: TempDir,
}

impl Runner {
    /// Compiles the library that replaces the system's random numbers.
    ///
    /// # Panics
    /// There is no C compiler.
    pub fn compile() -> Self {
        let directory = tempfile::tempdir().unwrap();
        std::fs::write(directory.path().join("entropy.c"), include_str!("entropy.c")).unwrap();
        let mut cc = Command::new("cc");
        cc.args(["-shared", "-fPIC", "-pthread", "-o", "entropy.so", "entropy.c"]).current_dir(directory.path());
        assert!(cc.status().unwrap().success());
        Self { directory }
    }

    /// Runs a seed, with the planted fault of that name if the build has them. A failure ends with the command that replays it.
    /// `logs` is as for [`super::run`].
    ///
    /// # Panics
    /// The program is not built.
    pub fn run(&self, seed: u64, fault: Option<&str>, logs: Option<&Path>) -> Report {
        let counter = tempfile::NamedTempFile::new_in(self.directory.path()).unwrap();
        let mut command = Command::new(programs().join("seeds"));
        command.args(["inside", &seed.to_string()]).args(logs).stderr(Stdio::inherit());
        command.env("LD_PRELOAD", self.directory.path().join("entropy.so")).envs(fault.map(|name| (VARIABLE, name)));
        // A node's limits follow its cores, and a seed must give the same run on every machine.
        command.env("SYNDIC_CORES", "2");
        let output =
            command.env("ENTROPY_SEED", seed.to_string()).env("ENTROPY_COUNTER", counter.path()).output().unwrap();
        let mut report = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| Report {
            fingerprint: 0,
            seconds: 0,
            requests: 0,
            kinds: Default::default(),
            failure: Some(format!("the run ended with {}", output.status)),
        });
        if let Some(failure) = &mut report.failure {
            *failure += &format!("\n  replay it: scripts/soak-seeds replay {seed}");
        }
        report
    }
}
