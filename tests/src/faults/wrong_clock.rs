//! A node whose clock is wrong, by `scripts/clock.c`.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::processes::{Node, Said};
use std::path::PathBuf;
use std::process::Command;

/// The time of day of one node.
#[derive(Debug)]
pub struct Clock {
    link: PathBuf,
}

impl Clock {
    /// Gives a node a clock of its own from its next start on, which is right at first. The node follows its jumps.
    ///
    /// # Panics
    /// There is no C compiler.
    pub fn of(node: &mut Node) -> Self {
        node.configure("clock_jumps = \"follow\"");
        Self::distrusted(node)
    }

    /// The same for a node with the default setting.
    ///
    /// # Panics
    /// There is no C compiler.
    pub fn distrusted(node: &mut Node) -> Self {
        let [source, library, link] = ["clock.c", "clock.so", "clock"].map(|name| node.directory.join(name));
        std::fs::write(&source, include_str!("../../../scripts/clock.c")).unwrap();
        Said::of(Command::new("cc").args(["-shared", "-fPIC", "-o"]).arg(&library).arg(&source)).done();
        let variables = [format!("LD_PRELOAD={}", library.display()), format!("CLOCK_AHEAD_LINK={}", link.display())];
        node.launcher.push("env".to_owned());
        node.launcher.extend(variables);
        Self { link }
    }

    /// Sets it so many seconds ahead of the machine's, also while the node runs.
    ///
    /// # Panics
    /// The node's directory is gone.
    pub fn set_ahead(&self, seconds: i64) {
        let new = self.link.with_extension("new");
        std::os::unix::fs::symlink(seconds.to_string(), &new).unwrap();
        std::fs::rename(new, &self.link).unwrap();
    }
}
