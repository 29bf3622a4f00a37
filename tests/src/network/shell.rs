//! A user's shell in a scratch directory, with ports of its own. The networks made there are deleted with it.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::ports;
use crate::network::processes::{Said, programs};
use std::path::PathBuf;
use std::process::Command;

pub use syndic_testkit::checkout;

/// The shell.
#[derive(Debug)]
pub struct Shell {
    directory: tempfile::TempDir,
    /// The first of its ports, which `syndic testnet` uses without being told.
    pub base_port: u16,
}

impl Shell {
    /// An empty directory, with the programs on the `PATH` as after `cargo install`.
    ///
    /// # Panics
    /// The directory can't be made.
    pub fn installed() -> Self {
        Self { directory: tempfile::tempdir().unwrap(), base_port: ports::lease_block() }
    }

    /// The same, with the checkout's `scripts` and `examples`.
    ///
    /// # Panics
    /// The directory can't be made.
    pub fn in_checkout() -> Self {
        let shell = Self::installed();
        for name in ["scripts", "examples"] {
            std::os::unix::fs::symlink(checkout().join(name), shell.path(name)).unwrap();
        }
        shell
    }

    /// A file in its directory.
    pub fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    /// Runs a script with bash.
    pub fn run(&self, script: &str) -> Said {
        let path = format!("{}:{}", programs().display(), std::env::var("PATH").unwrap_or_default());
        let mut command = Command::new("bash");
        command.arg("-c").arg(script).current_dir(self.directory.path());
        command.env("PATH", path).env("SYNDIC_BIN", programs());
        command.env("SYNDIC_TESTNET_BASE_PORT", self.base_port.to_string());
        // Joining and leaving wait for elections.
        command.env("SYNDIC_TESTNET_EPOCH", "8");
        command.env("SYNDIC_NODE", format!("http://127.0.0.1:{}", self.base_port + 100));
        Said::of(&mut command)
    }
}

impl Drop for Shell {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("{}", self.run("tail -n 15 */node-*/node.log").out);
        }
        self.run(r#"for marker in */.syndic-testnet; do syndic testnet reset --yes --dir "${marker%/*}"; done"#);
    }
}
