//! A node whose clock is wrong.

use crate::network::cluster::Cluster;
use crate::network::preloaded_clock;
use crate::network::processes::Node;
use std::path::PathBuf;

/// The time of day of one node.
#[derive(Debug)]
pub struct Clock {
    directory: PathBuf,
    port: u16,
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
        if Cluster::current().is_none() {
            preloaded_clock::install(&node.directory);
            node.launcher.push("env".to_owned());
            node.launcher.extend(
                preloaded_clock::variables(&node.directory).map(|(name, path)| format!("{name}={}", path.display())),
            );
        }
        Self { directory: node.directory.clone(), port: node.listen }
    }

    /// Sets the clock of a node in virtual time so many milliseconds ahead.
    ///
    /// # Panics
    /// The node is a process.
    #[expect(clippy::expect_used, reason = "a mistake in the test")]
    pub fn set_milliseconds_ahead(&self, milliseconds: i64) {
        Cluster::current().expect("the node is a process").machine(self.port).set_clock_ahead(milliseconds);
    }

    /// Sets it so many seconds ahead of the machine's, also while the node runs.
    ///
    /// # Panics
    /// The node's directory is gone.
    pub fn set_ahead(&self, seconds: i64) {
        match Cluster::current() {
            Some(cluster) => cluster.machine(self.port).set_clock_ahead(seconds * 1000),
            None => preloaded_clock::set_ahead(&self.directory, seconds),
        }
    }
}
